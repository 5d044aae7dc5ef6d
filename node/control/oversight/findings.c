/* Terms, from protocol.md, 11.2: the chain is the sequence of charters that this node follows, from
 * the first to the one in force. Two charters with the same predecessor are rivals. An operator
 * decides between them by pinning one, and a charter is settled once it and all before it are
 * pinned. Other nodes' checkpoints show which charter they follow. */
#include "node/control/oversight/findings.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>

#include "node/control/oversight/claimants.h"
#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/os/metrics.h"
#include "node/state/access/privacy_state.h"
#include "store/core/ledger/pins.h"
#include "store/core/ledger/traits.h"
#include "store/core/local/imposed_keys.h"
#include "store/core/local/settling.h"
#include "store/core/replica/gap_notes.h"
#include "store/util/sorted.h"

/* How long newly imposed keys are reported, and how long a checkpoint is taken to show which
 * charter its operator follows. */
static constexpr uint64_t recent_ms = 7ull * 24 * 3600 * 1000;
enum { TEXT_BYTES = 1024 };

const char *fc_finding_name(enum fc_finding_kind kind)
{
    static const char *const names[FC_FINDING_KINDS] = {"missing_charter", "rival_charter",
                                                        "split",           "privacy_rule",
                                                        "imposed_keys",    "claimed_node"};
    return names[kind];
}

struct inspection {
    const struct fc_home *home;
    struct fc_replica *replica;
    const struct fc_ledger *ledger;
    uint64_t now_ms;
    fc_finding_visitor *visit;
    void *ctx;
};

__attribute__((format(printf, 4, 5))) static void report(const struct inspection *inspection,
                                                         enum fc_finding_kind kind,
                                                         const uint8_t subject[32],
                                                         const char *format, ...)
{
    char text[TEXT_BYTES];
    struct fc_finding finding = {.kind = kind, .text = text};
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    memcpy(finding.subject.b, subject, sizeof finding.subject.b);
    inspection->visit(inspection->ctx, &finding);
}

/* -- charters ---------------------------------------------------------------------------------- */

static void report_missing_charter(const struct inspection *inspection,
                                   const struct fc_settlement *settlement)
{
    if (!fc_hash_is_zero(&settlement->awaited))
        report(
            inspection, FC_FINDING_MISSING_CHARTER, settlement->awaited.b,
            "no peer has sent the charter %s, which was given with --charter; the node is not "
            "ready until one does. If that hash is wrong, choose another with fedcat charter pin",
            fc_hex_of(&settlement->awaited));
    else if (fc_ledger_lacks_pinned_list(inspection->ledger))
        report(
            inspection, FC_FINDING_MISSING_CHARTER,
            fc_ledger_charter(inspection->ledger, nullptr)->record.hash.b,
            "the list of decisions that a pinned charter keeps in force has not arrived yet; the "
            "node is not ready until a peer sends it, or the charter's file is submitted here");
}

/* Reports new rivals of settled charters. Returns whether there is any rival, even one that the
 * operator has acknowledged. */
static bool report_rivals(const struct inspection *inspection)
{
    bool has_rival = false;
    for (uint64_t version = 2; version <= fc_ledger_settled_version(inspection->ledger);
         version++) {
        const struct fc_held *charter = fc_ledger_charter_version(inspection->ledger, version);
        struct fc_hash rival;
        has_rival = has_rival || fc_ledger_rival_count(inspection->ledger, charter, &rival) > 0;
        if (fc_settling_has_new_rival(inspection->replica, charter, &rival))
            report(inspection, FC_FINDING_RIVAL_CHARTER, rival.b,
                   "retired governor keys have signed %s, a rival of the settled charter %" PRIu64
                   ". It has no effect here. Tell the governors, then acknowledge it with fedcat "
                   "charter pin %s",
                   fc_hex_of(&rival), version, fc_hex_of(&charter->record.hash));
    }
    return has_rival;
}

/* Reports that nodes which pinned later than this one see a member differently. */
static void report_gap(void *ctx, const struct fc_ledger_gap *gap)
{
    static const char *const texts[] = {
        [FC_LEDGER_GAP_FIRST_CERTIFICATE] =
            "is a member on other nodes but not here, because its first certificate was signed "
            "under a rival charter. The governors must sign that again, with fedcat review on a "
            "node that lists the member",
        [FC_LEDGER_GAP_REPLACED_KEY] =
            "says that it has replaced its feed key under a rival charter, which this node cannot "
            "check. The key in force may be lost or stolen. Its owner must run fedcat repair "
            "--stolen",
        [FC_LEDGER_GAP_EVIDENCE] =
            "has signed conflicting versions under a rival charter, so other nodes may show its "
            "feed as contested. Its owner must run fedcat repair --stolen",
    };
    const struct inspection *inspection = ctx;
    struct fc_participant member;
    struct fc_span name = {};
    if (fc_ledger_participant(inspection->ledger, &gap->participant, &member) == FC_OK)
        name = member.certificate->certificate.name;
    report(inspection, FC_FINDING_RIVAL_CHARTER, gap->participant.b, "participant %.8s%s %s",
           fc_hex_of(&gap->participant), fc_name_suffix(name).text, texts[gap->kind]);
}

/* An operator, and the charter that its checkpoint names. */
struct follower {
    struct fc_hash charter, operator_id;
};

static int compare_followers(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct follower));
}

/* Whether a node that follows `charter` disagrees with this node. It does if that charter is not in
 * our chain. It also does if the next charter in our chain has a rival, because the other node is
 * then stuck before a dispute that we have settled. */
static bool is_other_side(const struct fc_ledger *ledger, const struct fc_hash *charter)
{
    struct fc_hash rival;
    if (!fc_ledger_is_in_chain(ledger, charter))
        return true;
    const struct fc_held *next =
        fc_ledger_charter_version(ledger, fc_ledger_chain_version(ledger, charter) + 1);
    return next && fc_ledger_rival_count(ledger, next, &rival) > 0;
}

static void report_side(const struct inspection *inspection, const struct fc_hash *charter,
                        size_t count)
{
    report(inspection, FC_FINDING_SPLIT, charter->b, "%zu %s %s: %s", count,
           count == 1 ? "operator follows" : "operators follow", fc_hex_of(charter),
           fc_ledger_is_in_chain(inspection->ledger, charter)
               ? "they have not settled the dispute, and must run fedcat charter pin"
               : "agree on one charter, and have the other side run fedcat charter pin");
}

/* Reports each other charter that operators follow, with the number of those operators. */
static enum fc_err report_split(const struct inspection *inspection)
{
    const size_t total = fc_ledger_checkpoint_count(inspection->ledger);
    struct follower *followers = calloc(total + 1, sizeof *followers);
    size_t count = 0;
    if (!followers)
        return FC_E_NOMEM;

    for (size_t i = 0; i < total; i++) {
        const struct fc_checkpoint *checkpoint =
            &fc_ledger_checkpoint_at(inspection->ledger, i)->checkpoint;
        struct fc_node node;
        if (checkpoint->time_ms + recent_ms > inspection->now_ms &&
            fc_ledger_node(inspection->ledger, &checkpoint->node_key, &node) == FC_OK &&
            is_other_side(inspection->ledger, &checkpoint->charter))
            followers[count++] = (struct follower){checkpoint->charter, checkpoint->participant};
    }

    /* Sort by charter, keeping each operator once, and report each run of equal charters. */
    count = fc_sort_unique(followers, count, sizeof *followers, compare_followers);
    for (size_t first = 0, end = 0; first < count; first = end) {
        while (end < count && fc_hash_eq(&followers[end].charter, &followers[first].charter))
            end++;
        report_side(inspection, &followers[first].charter, end - first);
    }
    free(followers);
    return FC_OK;
}

/* Reports a "doubtful" rule: one that made the federation private and is no longer in force,
 * although no "private off" rule has replaced it. Nothing is reported during a dispute between
 * charters: the rules of both sides are then suspended, which `status` already says. */
static void report_privacy_rule(const struct inspection *inspection)
{
    const struct fc_hash federation = fc_replica_federation(inspection->replica);
    struct fc_privacy_state state = {};
    bool disputed = false;
    (void)fc_ledger_charter(inspection->ledger, &disputed);
    if (inspection->home)
        (void)fc_privacy_state_load(inspection->home, &state);
    const struct fc_privacy_memory memory = fc_privacy_state_memory(&state, inspection->ledger);
    const struct fc_privacy_rule rule = fc_privacy_rule(inspection->ledger, &federation, &memory);
    if (rule.doubtful && !disputed)
        report(inspection, FC_FINDING_PRIVACY_RULE, rule.doubtful->record.hash.b,
               "the rule %.12s, \"private on\", does not count under the charter in force. %s. The "
               "governors settle it with fedcat rules private on or off",
               fc_hex_of(&rule.doubtful->record.hash),
               rule.on ? "It may have lapsed in a rotation, so this node obeys it"
                       : "This node ignores it, but new nodes obey it");
}

/* -- members ----------------------------------------------------------------------------------- */

/* Reports the members to whom the governors have recently given a key that the member did not
 * choose. FC_TRAIT_FOREIGN_KEYS narrows the search to those for whom that is possible. */
static enum fc_err report_imposed_keys(const struct inspection *inspection)
{
    static const char *const texts[] = {[FC_IMPOSED_FEED_KEY] = "a feed key that it did not choose",
                                        [FC_IMPOSED_RECOVERY_KEY] = "another recovery key",
                                        [FC_IMPOSED_REPLACED_KEY] =
                                            "a feed key that it had replaced"};
    enum fc_err err = FC_OK;
    struct fc_participant member;
    size_t cursor = 0;
    while (err == FC_OK &&
           fc_ledger_next_with_trait(inspection->ledger, FC_TRAIT_FOREIGN_KEYS, &cursor, &member)) {
        struct fc_imposition imposition;
        err = fc_imposition_latest(inspection->replica, &member.id, &imposition);
        if (err == FC_OK && imposition.since_ms != 0 &&
            imposition.since_ms + recent_ms > inspection->now_ms)
            report(
                inspection, FC_FINDING_IMPOSED_KEYS, member.id.b,
                FC_IMPOSED_TEXT
                ": participant %.8s%s got %s, by certificate %.12s. What was "
                "signed with those keys may not be its own. If you have restricted offers for it, "
                "check fedcat group show",
                fc_hex_of(&member.id), fc_name_suffix(member.certificate->certificate.name).text,
                texts[imposition.what], fc_hex_of(&imposition.certificate->record.hash));
    }
    return err;
}

static enum fc_err report_claimed_nodes(const struct inspection *inspection)
{
    struct fc_buf names = {};
    enum fc_err err = FC_OK;
    struct fc_node node;
    size_t cursor = 0;
    while (err == FC_OK && fc_ledger_next_claimed_twice(inspection->ledger, &cursor, &node)) {
        fc_buf_clear(&names);
        fc_claimants_append(inspection->ledger, &node, &names);
        err = fc_buf_check(&names);
        if (err == FC_OK)
            report(inspection, FC_FINDING_CLAIMED_NODE, node.key.b,
                   "node %.12s is %.*s. The false claimant must drop it, or the governors can "
                   "revoke that member",
                   fc_hex_of(&node.key), (int)names.len, (const char *)names.data);
    }
    fc_buf_finish(&names);
    return err;
}

enum fc_err fc_findings_each(const struct fc_home *home, struct fc_replica *replica,
                             uint64_t now_ms, fc_finding_visitor *visit, void *ctx)
{
    struct inspection inspection = {home, replica, fc_replica_ledger(replica), now_ms, visit, ctx};
    struct fc_settlement settlement;
    enum fc_err err = fc_settling_state(replica, &settlement);
    if (err != FC_OK)
        return err;
    report_missing_charter(&inspection, &settlement);
    /* Operators can follow different charters only if there are rivals. */
    if (report_rivals(&inspection)) {
        err = report_split(&inspection);
        if (err == FC_OK)
            err = fc_gap_notes_each(replica, report_gap, &inspection);
    }
    report_privacy_rule(&inspection);
    if (err == FC_OK)
        err = report_imposed_keys(&inspection);
    if (err != FC_OK)
        return err;
    return report_claimed_nodes(&inspection);
}

static void count_finding(void *ctx, const struct fc_finding *finding)
{
    ((uint64_t *)ctx)[finding->kind]++;
}

void fc_findings_metrics(const struct fc_home *home, struct fc_replica *replica, uint64_t now_ms,
                         struct fc_buf *out)
{
    uint64_t counts[FC_FINDING_KINDS] = {};
    if (fc_findings_each(home, replica, now_ms, count_finding, counts) != FC_OK)
        return;
    fc_metric_family(out, "fedcat_governance_warnings", "gauge",
                     "Warnings in status about charters, rules, imposed keys and node claims.");
    for (int kind = 0; kind < FC_FINDING_KINDS; kind++)
        fc_buf_format(out, "fedcat_governance_warnings{kind=\"%s\"} %" PRIu64 "\n",
                      fc_finding_name((enum fc_finding_kind)kind), counts[kind]);
}
