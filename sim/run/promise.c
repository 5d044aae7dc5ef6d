#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/run/bootstrap.h"
#include "sim/run/governance_invariants.h"
#include "sim/run/priv.h"
#include "store/core/ledger/pins.h"
#include "store/core/ledger/pool.h"
#include "store/core/ledger/frozen.h"
#include "store/util/list.h"

enum { VERIFIED_MAX = 16 }; /* replicas that are recomputed whole at the end */

static const struct fc_ledger *ledger_of(const struct fc_run *run, uint32_t node)
{
    return fc_replica_ledger(fc_world_replica(run->fleet.world, node));
}

void fc_promise_broken(struct fc_run *run, const char *format, ...)
{
    va_list args;
    if (run->failure[0] != 0)
        return;
    int len =
        snprintf(run->failure, sizeof run->failure, "%.6f s: ", (double)fc_run_now_us(run) / 1e6);
    va_start(args, format);
    vsnprintf(run->failure + len, sizeof run->failure - (size_t)len, format, args);
    va_end(args);
    fc_run_say(run, "BROKEN %s", run->failure);
}

void fc_promise_finish(struct fc_run *run)
{
    free(run->heads);
    fc_hash_map_finish(&run->head_index);
    fc_hash_map_finish(&run->first_head);
    fc_hash_map_finish(&run->verified);
}

/* -- nothing is held that was not signed; nobody honest signs twice --------------------------- */

static struct fc_hash place_of(uint32_t owner, fc_version version)
{
    uint8_t key[12];
    fc_put_be32(key, owner);
    fc_put_be64(key + 4, version);
    return fc_hash("fedcat.sim.1", fc_span(key, sizeof key));
}

static void report_fork(struct fc_run *run, uint32_t owner, fc_version version)
{
    enum fc_fork_cause cause = fc_excuses_note_fork(run, owner);
    if (cause != FC_FORK_EXCUSED)
        fc_promise_broken(run, "%s signed two heads at version %u.%llu%s",
                          fc_fleet_name(&run->fleet, owner), fc_version_incarnation(version),
                          (unsigned long long)fc_version_seq(version),
                          cause == FC_FORK_UNEXCUSED ? " after a rollback" : "");
}

void fc_promise_signed(struct fc_run *run, uint32_t owner, fc_version version,
                       const struct fc_hash *hash)
{
    struct fc_hash place = place_of(owner, version);
    uint32_t first = fc_numbers_get(&run->first_head, place.b);
    if (fc_numbers_get(&run->head_index, hash->b) != FC_NUMBERS_NONE)
        return;
    if (!fc_list_room(run->heads, run->head_count, run->head_cap))
        abort();
    run->heads[run->head_count] = (struct fc_signed){owner, version, *hash};
    fc_numbers_put(&run->head_index, hash->b, (uint32_t)run->head_count);
    if (first == FC_NUMBERS_NONE)
        fc_numbers_put(&run->first_head, place.b, (uint32_t)run->head_count);
    run->head_count++;
    uint32_t host = fc_fleet_host(&run->fleet, owner);
    if (first != FC_NUMBERS_NONE && run->honest && run->honest[host])
        report_fork(run, owner, version);
}

void fc_promise_accepted(struct fc_run *run, uint32_t node, uint32_t owner, fc_version version,
                         const struct fc_hash *hash)
{
    uint32_t at = fc_numbers_get(&run->head_index, hash->b);
    if (at == FC_NUMBERS_NONE || run->heads[at].owner != owner || run->heads[at].version != version)
        fc_promise_broken(run, "%s holds a head of %s, version %u.%llu, that was not signed",
                          fc_fleet_name(&run->fleet, node),
                          owner == FC_WORLD_NONE ? "nobody" : fc_fleet_name(&run->fleet, owner),
                          fc_version_incarnation(version),
                          (unsigned long long)fc_version_seq(version));
}

/* -- what was acknowledged is never lost ------------------------------------------------------ */

void fc_promise_started(struct fc_run *run, uint32_t node)
{
    for (uint32_t feed = node; run->fleet.world && run->feeds && feed < run->fleet.feeds;
         feed += run->fleet.nodes) {
        struct fc_hash owner = fc_world_participant(run->fleet.world, feed);
        struct fc_feed held = {0};
        fc_version acknowledged = run->feeds[feed].acknowledged;
        struct fc_freeze freeze;
        if ((feed < run->total && run->left[feed]) ||
            fc_frozen_by(ledger_of(run, node), &owner, acknowledged, &freeze))
            continue; /* governors took it back, or its owner did with a new key */
        /* A later head that a recovery rolled back is hidden, but its entries are still stored. */
        enum fc_err err =
            fc_replica_feed_kept(fc_world_replica(run->fleet.world, node), &owner, &held);
        if (acknowledged != 0 && (err != FC_OK || held.version < acknowledged))
            fc_promise_broken(run, "%s lost version %u.%llu, which it had acknowledged",
                              fc_fleet_name(&run->fleet, node),
                              fc_version_incarnation(acknowledged),
                              (unsigned long long)fc_version_seq(acknowledged));
    }
}

const char *fc_promise_verdict(const struct fc_run *run, uint32_t node, uint32_t holder,
                               const struct fc_hash *participant)
{
    struct fc_world *world = run->fleet.world;
    struct fc_buf bytes = {0};
    struct fc_record record;
    struct fc_head head;
    struct fc_key key;
    bool has_ops;
    enum fc_err err =
        fc_replica_head(fc_world_replica(world, holder), participant, &bytes, NULL, &has_ops);
    if (err == FC_OK)
        err = fc_record_parse(fc_buf_span(&bytes), &record);
    if (err == FC_OK)
        err = fc_head_parse(&record, &head);
    if (err == FC_OK)
        err = fc_replica_judge(fc_world_replica(world, node), &record, &head, head.time_ms, &key);
    fc_buf_finish(&bytes);
    return fc_err_text(err);
}

/* -- convergence ------------------------------------------------------------------------------ */

struct view {
    const struct fc_run *run;
    struct fc_replica *replica;
    const struct fc_ledger *ledger;
    bool withholds; /* there are takedowns */
    struct fc_hasher heads, contested;
    uint64_t missing;
};

/* What was taken down for a while only may be held by nobody any more; or else by all. */
static bool was_taken_down(const struct fc_ledger *ledger, const struct fc_hash *participant)
{
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (held->record.type == FC_RECORD_TAKEDOWN &&
            fc_hash_eq(&held->takedown.participant, participant))
            return true;
    }
    return false;
}

static enum fc_err add_withheld(void *ctx, const struct fc_entry *entry)
{
    struct view *view = ctx;
    if (entry->state == FC_CONTENT_PRESENT)
        return FC_OK;
    fc_hasher_add(&view->heads, fc_span(entry->key_hash.b, sizeof entry->key_hash.b));
    fc_hasher_add(&view->heads, fc_span_str(entry->state == FC_CONTENT_REFUSED ? "r" : "m"));
    return FC_OK;
}

/* A forking node never sends the document of its second head. If a recovery then builds on that
 * head, no honest node can get the document. */
static enum fc_err count_missing(void *ctx, const struct fc_entry *entry)
{
    struct view *view = ctx;
    view->missing +=
        entry->state == FC_CONTENT_MISSING && !fc_span_eq(entry->key, fc_span_str(FC_LIE_FORK_KEY));
    return FC_OK;
}

static enum fc_err add_feed(void *ctx, const struct fc_feed *feed)
{
    struct view *view = ctx;
    struct fc_participant party;
    uint8_t version[8];
    if (fc_excuses_may_diverge(view->run, &feed->participant))
        return FC_OK;
    fc_put_be64(version, feed->version);
    bool contested = fc_ledger_participant(view->ledger, &feed->participant, &party) == FC_OK &&
                     (party.contested || party.recovery_frozen);
    struct fc_hasher *hasher = contested ? &view->contested : &view->heads;
    fc_hasher_add(hasher, fc_span(feed->participant.b, sizeof feed->participant.b));
    if (!contested) {
        fc_hasher_add(hasher, fc_span(version, sizeof version));
        fc_hasher_add(hasher, fc_span(feed->head_hash.b, sizeof feed->head_hash.b));
        if (view->withholds && was_taken_down(view->ledger, &feed->participant))
            return fc_replica_entries(view->replica, &feed->participant, NULL, add_withheld, view);
        if (feed->missing > 0)
            return fc_replica_entries(view->replica, &feed->participant, NULL, count_missing, view);
    }
    return FC_OK;
}

/* A node that pinned early has refused what others hold of an excluded charter. */
static bool is_common(const struct fc_ledger *ledger, const struct fc_held *held)
{
    if (held->record.type == FC_RECORD_CHARTER)
        return held->charter.version == 1 || fc_ledger_is_in_chain(ledger, &held->charter.previous);
    if (held->record.type == FC_RECORD_CARRY)
        return fc_ledger_carry(ledger, held->carry.version) == held;
    return held->record.type != FC_RECORD_CHECKPOINT;
}

static struct fc_hash sum_of_common_records(const struct fc_ledger *ledger)
{
    struct fc_hash sum = {{0}};
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (!is_common(ledger, held))
            continue;
        for (size_t j = 0; j < sizeof sum.b; j++)
            sum.b[j] ^= held->record.hash.b[j];
    }
    return sum;
}

/* Who may speak decides what readers see of the feeds: shown, hidden, taken down, unsettled. */
static void add_ledger(struct view *view)
{
    bool disputed = false;
    const struct fc_held *charter = fc_ledger_charter(view->ledger, &disputed);
    const struct fc_hash digest = sum_of_common_records(view->ledger);
    fc_hasher_add(&view->heads, fc_span(digest.b, sizeof digest.b));
    if (charter)
        fc_hasher_add(&view->heads, fc_span(charter->record.hash.b, sizeof charter->record.hash.b));
    fc_hasher_add(&view->heads, fc_span(disputed ? "d" : "-", 1));
    for (size_t i = 0; i < fc_ledger_record_count(view->ledger) && !view->withholds; i++)
        view->withholds = fc_ledger_record_at(view->ledger, i)->record.type == FC_RECORD_TAKEDOWN;
}

/* What a node holds of feeds nobody contests, with the ledger, and which are contested. */
static bool look(struct fc_run *run, uint32_t node, struct fc_hash out[2])
{
    struct fc_replica *replica = fc_world_replica(run->fleet.world, node);
    struct view view = {.run = run, .replica = replica, .ledger = fc_replica_ledger(replica)};
    fc_hasher_init(&view.heads, "fedcat.sim.1");
    fc_hasher_init(&view.contested, "fedcat.sim.1");
    add_ledger(&view);
    if (fc_replica_feeds(replica, add_feed, &view) != FC_OK)
        return false;
    out[0] = fc_hasher_end(&view.heads);
    out[1] = fc_hasher_end(&view.contested);
    return view.missing == 0;
}

static uint64_t charter_version(const struct fc_ledger *ledger)
{
    const struct fc_held *held = fc_ledger_charter(ledger, NULL);
    return held ? held->charter.version : 0;
}

/* The ledger of one that knows the charter in force: a rotation that did not carry a member over
 * leaves it outside, and it may never hear of that. When all who knew it have gone, the newest that
 * is known counts. NULL: nobody honest is up. */
static const struct fc_ledger *present_ledger(struct fc_run *run)
{
    struct fc_world *world = run->fleet.world;
    const struct fc_ledger *newest = NULL;
    for (uint32_t i = 0; i < fc_world_count(world); i++) {
        if (!run->honest[i] || run->left[i] || !fc_world_is_up(world, i) ||
            fc_eclipse_is_cut_off(run, i))
            continue; /* who was revoked may never hear of it */
        const struct fc_ledger *ledger = ledger_of(run, i);
        if (fc_world_can_govern(world, i))
            return ledger;
        if (!newest || charter_version(ledger) > charter_version(newest))
            newest = ledger;
    }
    return newest;
}

/* Which members can link to each other, given that dial-only nodes accept no connections. */

/* Whether `ledger` lists a full node under its real operator. Another member's false claim keeps
 * the node of a removed member in the ledger, but without an endpoint at which to dial it. */
static bool reach_is_member(const struct fc_run *run, const struct fc_ledger *ledger, uint32_t node)
{
    struct fc_key key = fc_world_node_key(run->fleet.world, node);
    struct fc_hash operator_id = fc_world_participant(run->fleet.world, node);
    struct fc_node known;
    return fc_ledger_own_node(ledger, &key, &operator_id, &known) == FC_OK &&
           fc_hash_eq(&known.participant, &operator_id);
}

/* The peer is a running honest member that the node knows of, and one of them can be dialled. */
static bool knows_peer(const struct fc_run *run, const struct fc_ledger *present, uint32_t node,
                       uint32_t peer)
{
    const struct fc_world *world = run->fleet.world;
    if (peer == node || !run->honest[peer] || !fc_world_is_up(world, peer) ||
        (fc_fleet_dials_only(&run->fleet, node) && fc_fleet_dials_only(&run->fleet, peer)) ||
        !reach_is_member(run, present, peer))
        return false;
    return reach_is_member(run, ledger_of(run, node), peer) ||
           (!run->left[peer] && fc_world_is_contact(world, node, peer));
}

static bool knows_any_peer(const struct fc_run *run, const struct fc_ledger *present, uint32_t node)
{
    for (uint32_t peer = 0; peer < fc_world_count(run->fleet.world); peer++)
        if (knows_peer(run, present, node, peer))
            return true;
    return false;
}

static bool is_known_elsewhere(const struct fc_run *run, uint32_t node)
{
    const struct fc_world *world = run->fleet.world;
    for (uint32_t other = 0; other < fc_world_count(world); other++)
        if (other != node && run->honest[other] && fc_world_is_up(world, other) &&
            reach_is_member(run, ledger_of(run, other), node))
            return true;
    return false;
}

/* Whether a running node knows of an honest, running member that it can link to. `present` is the
 * ledger that decides membership. A node without one is stranded: no protocol could update it. A
 * peer refuses a node until it learns of its membership. It never does if it knows no honest
 * member, like an eclipsed newcomer, or if the records are left only on the node itself. */
static bool reach_has_peer(const struct fc_run *run, const struct fc_ledger *present, uint32_t node)
{
    for (uint32_t peer = 0; peer < fc_world_count(run->fleet.world); peer++)
        if (knows_peer(run, present, node, peer) &&
            (reach_is_member(run, ledger_of(run, peer), node) ||
             (knows_any_peer(run, present, peer) && is_known_elsewhere(run, node))))
            return true;
    return false;
}

enum { READ_WHOLE = 128 }; /* nodes: see is_like */

/* Honest, up, a member's, and not kept from the others by dishonest bootstrap peers. */
static bool takes_part(struct fc_run *run, const struct fc_ledger *present, uint32_t node)
{
    return present && fc_world_is_up(run->fleet.world, node) && run->honest[node] &&
           !fc_eclipse_is_cut_off(run, node) && reach_is_member(run, present, node);
}

static bool counts(struct fc_run *run, const struct fc_ledger *present, uint32_t node)
{
    return takes_part(run, present, node) && reach_has_peer(run, present, node);
}

static void warn_of_stranded(struct fc_run *run)
{
    const struct fc_ledger *present = present_ledger(run);
    uint32_t members = 0, stranded = 0;
    for (uint32_t i = 0; i < fc_world_count(run->fleet.world); i++) {
        bool member = takes_part(run, present, i);
        members += member;
        stranded += member && !reach_has_peer(run, present, i);
    }
    fc_warn(&run->warnings, "stranded", members > 1 ? stranded : 0,
            "at the end a node knew no honest, running member that it could link to, so it was "
            "not required to converge");
}

bool fc_promise_is_member(struct fc_run *run, uint32_t node)
{
    const struct fc_ledger *present = present_ledger(run);
    struct fc_key key = fc_world_node_key(run->fleet.world, node);
    struct fc_node known;
    return present && fc_ledger_node(present, &key, &known) == FC_OK;
}

bool fc_promise_counts(struct fc_run *run, uint32_t node)
{
    return counts(run, present_ledger(run), node);
}

/* Two that count; else there is nobody to get anything from, or to differ with. */
static bool has_company(struct fc_run *run, const struct fc_ledger *present)
{
    uint32_t found = 0;
    for (uint32_t i = 0; present && found < 2 && i < fc_world_count(run->fleet.world); i++)
        found += counts(run, present, i);
    return found == 2;
}

/* Reading every feed of every node takes quadratic time. So beyond the first nodes, one is not read
 * if it lacks no document and has the digests and the ledger of one that was. */
static bool is_like(struct fc_run *run, uint32_t node, uint32_t read)
{
    const uint32_t nodes[2] = {node, read};
    struct fc_digest digests[2];
    struct fc_ledger_id ids[2];
    for (int i = 0; i < 2; i++) {
        struct fc_replica *replica = fc_world_replica(run->fleet.world, nodes[i]);
        uint64_t missing;
        if (node < READ_WHOLE || fc_replica_digest(replica, &digests[i]) != FC_OK ||
            fc_replica_missing(replica, &missing) != FC_OK || missing != 0)
            return false;
        ids[i] = fc_ledger_id(fc_replica_ledger(replica));
    }
    return fc_hash_eq(&digests[0].hash, &digests[1].hash) &&
           memcmp(&ids[0], &ids[1], sizeof ids[0]) == 0;
}

static bool is_world_converged(struct fc_run *run)
{
    struct fc_hash first[2], other[2];
    const struct fc_ledger *present = present_ledger(run);
    uint32_t before = 0;
    bool any = false;
    if (!has_company(run, present))
        return true;
    for (uint32_t i = 0; i < fc_world_count(run->fleet.world); i++) {
        if (!counts(run, present, i) || (any && is_like(run, i, before)))
            continue;
        bool whole = look(run, i, other);
        bool same = !any || (fc_hash_eq(&first[0], &other[0]) && fc_hash_eq(&first[1], &other[1]));
        if (!whole || !same) {
            run->apart[0] = same ? i : before;
            run->apart[1] = i;
            return false;
        }
        memcpy(first, other, sizeof first);
        before = i;
        any = true;
    }
    return true;
}

/* With run.probe: a full newcomer that is cut off although one of its bootstrap peers is honest and
 * has always been a member. FC_WORLD_NONE: there is none. */
static uint32_t find_victim(struct fc_run *run)
{
    const struct fc_bootstrap_run *all = run->bootstrap;
    for (uint32_t i = 0; all && run->scenario->probe && i < all->count; i++) {
        const struct fc_eclipse_row *row = &all->rows[i];
        if (!fc_fleet_is_up(&run->fleet, row->node) || run->left[row->node] ||
            !fc_eclipse_is_cut_off(run, row->node) || !fc_promise_is_member(run, row->node))
            continue;
        for (uint32_t j = 0; j < row->peer_count; j++)
            if (!run->left[row->peers[j]] && fc_promise_counts(run, row->peers[j]))
                return row->node;
    }
    return FC_WORLD_NONE;
}

bool fc_promise_is_converged(struct fc_run *run)
{
    bool measured = fc_results_is_converged(run->results);
    return run->fleet.light ? measured
                            : is_world_converged(run) && find_victim(run) == FC_WORLD_NONE;
}

/* -- what readers see ------------------------------------------------------------------------- */

struct reader {
    struct fc_replica *replica;
    struct fc_hash participant;
    struct fc_hasher hasher;
};

static void add_number(struct fc_hasher *hasher, uint64_t number)
{
    uint8_t bytes[8];
    fc_put_be64(bytes, number);
    fc_hasher_add(hasher, fc_span(bytes, sizeof bytes));
}

static enum fc_err add_entry(void *ctx, const struct fc_entry *entry)
{
    struct reader *reader = ctx;
    bool hidden = fc_replica_hidden(reader->replica, &reader->participant, entry->version);
    fc_hasher_add(&reader->hasher, fc_span(entry->key_hash.b, sizeof entry->key_hash.b));
    fc_hasher_add(&reader->hasher, fc_span(entry->commitment.b, sizeof entry->commitment.b));
    add_number(&reader->hasher, entry->version);
    add_number(&reader->hasher, (uint64_t)entry->status << 16 | entry->state << 8 | hidden);
    return FC_OK;
}

/* How a participant is shown at a node by a clock that is right, and each of its entries; of a
 * contested feed nodes may hold different ones. */
static struct fc_hash shown_of(const struct fc_run *run, uint32_t node, const struct fc_hash *id)
{
    struct reader reader = {.replica = fc_world_replica(run->fleet.world, node),
                            .participant = *id};
    const uint64_t now_ms =
        FC_WORLD_EPOCH_MS + fc_run_now_us(run) / 1000 * run->scenario->federation.pace;
    struct fc_participant party;
    fc_hasher_init(&reader.hasher, "fedcat.sim.1");
    if (fc_ledger_participant(fc_replica_ledger(reader.replica), id, &party) != FC_OK)
        return fc_hasher_end(&reader.hasher);
    const struct fc_certificate *certificate = &party.certificate->certificate;
    const struct fc_hash none = {{0}};
    const struct fc_hash *revocation = party.revocation ? &party.revocation->record.hash : &none;
    bool expired = now_ms > certificate->not_after_ms, early = now_ms < certificate->not_before_ms;
    bool contested = party.contested || party.recovery_frozen;
    fc_hasher_add(&reader.hasher, fc_span(party.certificate->record.hash.b, sizeof none.b));
    fc_hasher_add(&reader.hasher, fc_span(revocation->b, sizeof none.b));
    add_number(&reader.hasher, party.recovery_frozen << 4 | party.contested << 3 |
                                   party.unsettled << 2 | expired << 1 | early);
    enum fc_err err =
        contested ? FC_OK : fc_replica_entries(reader.replica, id, NULL, add_entry, &reader);
    add_number(&reader.hasher, err != FC_OK && err != FC_E_MISSING);
    return fc_hasher_end(&reader.hasher);
}

static void compare_readers(struct fc_run *run, uint32_t a, uint32_t b)
{
    struct fc_world *world = run->fleet.world;
    const struct fc_ledger *ledger = ledger_of(run, a);
    size_t count = fc_ledger_participant_count(ledger);
    if (fc_ledger_participant_count(ledger_of(run, b)) != count)
        fc_promise_broken(run, "%s and %s do not know the same participants",
                          fc_world_name(world, a), fc_world_name(world, b));
    for (size_t i = 0; i < count && run->failure[0] == 0; i++) {
        struct fc_participant party;
        fc_ledger_participant_at(ledger, i, &party);
        struct fc_hash one = shown_of(run, a, &party.id), other = shown_of(run, b, &party.id);
        if (!fc_hash_eq(&one, &other) && !fc_excuses_may_diverge(run, &party.id))
            fc_promise_broken(run, "readers' views of %s differ between %s and %s",
                              fc_world_owner_name(world, &party.id), fc_world_name(world, a),
                              fc_world_name(world, b));
    }
}

/* -- at the end ------------------------------------------------------------------------------- */

static void found(void *ctx, const struct fc_damage *damage)
{
    fc_promise_broken(ctx, "a replica failed verification: %s", damage->text);
}

struct shown {
    struct fc_run *run;
    uint32_t node;
};

/* With the key of the certificate that the head names, and by no verifier of the nodes. Each head
 * is looked at once. */
static void check_signature(struct fc_run *run, uint32_t node, const struct fc_feed *feed)
{
    struct fc_replica *replica = fc_world_replica(run->fleet.world, node);
    struct fc_buf bytes = {0};
    struct fc_record record;
    struct fc_signature signature;
    bool has_ops;
    if (fc_replica_head(replica, &feed->participant, &bytes, NULL, &has_ops) != FC_OK) {
        fc_promise_broken(run, "%s cannot read a head", fc_fleet_name(&run->fleet, node));
        return;
    }
    struct fc_hash whole = fc_hash("fedcat.sim.1", fc_buf_span(&bytes));
    if (fc_numbers_get(&run->verified, whole.b) == FC_NUMBERS_NONE) {
        const struct fc_held *held = fc_ledger_find(fc_replica_ledger(replica), &feed->certificate);
        bool valid = held && fc_record_parse(fc_buf_span(&bytes), &record) == FC_OK &&
                     record.signature_count == 1;
        if (valid)
            fc_record_signature(&record, 0, &signature);
        if (valid && fc_verify(&held->certificate.feed_key, &record.hash, &signature.sig))
            fc_numbers_put(&run->verified, whole.b, 0);
        else if (held)
            fc_promise_broken(run, "%s holds a head of %s whose signature does not verify",
                              fc_fleet_name(&run->fleet, node),
                              fc_world_owner_name(run->fleet.world, &feed->participant));
    }
    fc_buf_finish(&bytes);
}

static enum fc_err check_shown(void *ctx, const struct fc_feed *feed)
{
    struct shown *shown = ctx;
    struct fc_world *world = shown->run->fleet.world;
    if (feed->version == 0)
        return FC_OK;
    fc_promise_accepted(shown->run, shown->node, fc_world_owner_of(world, &feed->participant),
                        feed->version, &feed->head_hash);
    check_signature(shown->run, shown->node, feed);
    return FC_OK;
}

/* The answer to "am I in sync?" at rest, which may take a round of questions. Dishonest peers may
 * keep it from being given. FC_WORLD_NONE: all know. */
static uint32_t who_does_not_know(struct fc_run *run)
{
    const struct fc_ledger *present = present_ledger(run);
    struct fc_core_status status;
    for (uint32_t i = 0; present && i < fc_world_count(run->fleet.world); i++) {
        if (!counts(run, present, i))
            continue;
        fc_core_get_status(fc_world_core(run->fleet.world, i), &status);
        if (status.open != 0 && status.in_sync_with == 0)
            return i;
    }
    return FC_WORLD_NONE;
}

bool fc_promise_all_know(struct fc_run *run)
{
    return run->fleet.light || run->scenario->dishonest_count != 0 ||
           fc_excuses_has_far_head(run) || who_does_not_know(run) == FC_WORLD_NONE;
}

static void check_all(struct fc_run *run)
{
    const struct fc_ledger *present = present_ledger(run);
    uint32_t verified = 0, count = fc_world_count(run->fleet.world), before = FC_WORLD_NONE;
    uint32_t stride = count / VERIFIED_MAX + 1;
    for (uint32_t i = 0; i < count; i++) {
        struct shown shown = {run, i};
        struct fc_replica *replica = fc_world_replica(run->fleet.world, i);
        if (!counts(run, present, i))
            continue;
        if ((before == FC_WORLD_NONE || !is_like(run, i, before)) &&
 fc_replica_feeds(replica, check_shown, &shown) != FC_OK)
            fc_promise_broken(run, "%s cannot read its feeds", fc_fleet_name(&run->fleet, i));
        if (i % stride != 0 || verified++ >= VERIFIED_MAX)
            continue;
        const struct fc_hash *about;
        const char *violation = fc_governance_violation(run->fleet.world, i, &about);
        if (violation)
            fc_promise_broken(run, "%s %s (%s)", fc_fleet_name(&run->fleet, i), violation,
                              fc_world_owner_name(run->fleet.world, about));
        if (fc_replica_verify(replica, false, found, NULL, run) != FC_OK)
            fc_promise_broken(run, "%s cannot read its replica", fc_fleet_name(&run->fleet, i));
        if (before != FC_WORLD_NONE)
            compare_readers(run, before, i);
        before = i;
    }
}

struct difference {
    struct fc_run *run;
    uint32_t a, b;
    char text[192];
};

static enum fc_err find_difference(void *ctx, const struct fc_feed *feed)
{
    struct difference *found = ctx;
    struct fc_world *world = found->run->fleet.world;
    struct fc_feed other = {0};
    uint32_t owner = fc_world_owner_of(world, &feed->participant);
    if (fc_replica_feed(fc_world_replica(world, found->b), &feed->participant, &other) != FC_OK)
        other.version = 0;
    if (other.version == feed->version && fc_hash_eq(&other.head_hash, &feed->head_hash) &&
        feed->missing == 0)
        return FC_OK;
    snprintf(
        found->text, sizeof found->text,
        ": feed %s is at %u.%llu (%llu documents missing) and at %u.%llu; the second's verdict: %s",
        owner == FC_WORLD_NONE ? "nobody" : fc_world_name(world, owner),
        fc_version_incarnation(feed->version), (unsigned long long)fc_version_seq(feed->version),
        (unsigned long long)feed->missing, fc_version_incarnation(other.version),
        (unsigned long long)fc_version_seq(other.version),
        fc_promise_verdict(found->run, found->b, found->a, &feed->participant));
    return FC_E_AGAIN;
}

/* The first record that one holds and the other does not. False: there is none. */
static bool find_record(struct difference *found)
{
    const struct fc_ledger *ledger = ledger_of(found->run, found->a);
    const struct fc_ledger *other = ledger_of(found->run, found->b);
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_record *record = &fc_ledger_record_at(ledger, i)->record;
        if (record->type == FC_RECORD_CHECKPOINT || fc_ledger_find(other, &record->hash))
            continue;
        snprintf(found->text, sizeof found->text, ": the second lacks a %s",
                 fc_record_type_name(record->type));
        return true;
    }
    return false;
}

/* Two nodes, and the first feed or record that they do not hold alike. */
static void tell_apart(struct fc_run *run)
{
    struct difference found;
    enum fc_err err = FC_OK;
    for (int side = 0; side < 2 && err == FC_OK; side++) {
        found = (struct difference){.run = run, .a = run->apart[side], .b = run->apart[1 - side]};
        err =
            fc_replica_feeds(fc_world_replica(run->fleet.world, found.a), find_difference, &found);
        if (err == FC_OK && find_record(&found))
            err = FC_E_AGAIN;
    }
    fc_promise_broken(run, "%s and %s still differ %.0f s after the run%s",
                      fc_fleet_name(&run->fleet, found.a), fc_fleet_name(&run->fleet, found.b),
                      (double)(fc_run_now_us(run) - run->scenario->run_us) / 1e6,
                      err == FC_E_AGAIN ? found.text : " in their contested feeds");
}

void fc_promise_end(struct fc_run *run, bool converged)
{
    if (!converged && run->failure[0] == 0 && fc_eclipse_find_captured(run))
        converged = fc_promise_is_converged(run);
    if (run->fleet.light || run->failure[0] != 0)
        return;
    warn_of_stranded(run);
    uint32_t victim = find_victim(run);
    if (victim != FC_WORLD_NONE) {
        fc_promise_broken(run, "%s is eclipsed although one of its bootstrap peers is honest",
                          fc_fleet_name(&run->fleet, victim));
        return;
    }
    if (!converged) {
        tell_apart(run);
        return;
    }
    check_all(run);
    if (!fc_promise_all_know(run))
        fc_promise_broken(run, "%s holds everything but does not report that it is in sync",
                          fc_fleet_name(&run->fleet, who_does_not_know(run)));
}
