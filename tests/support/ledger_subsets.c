/* A ledger whose pins come last holds the most records, so its outcome is the reference. Every
 * other order is compared with it, member by member, and a difference needs one of the exceptions.
 */
#include "tests/support/ledger_subsets.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/core/ledger/decisions/lapse.h"
#include "store/core/ledger/gaps.h"
#include "store/core/ledger/imposed.h"
#include "store/core/ledger/priv.h"
#include "store/core/ledger/rules.h"
#include "store/util/append.h"

enum { REISSUES_MAX = 8, ARRIVALS_MAX = FC_TEST_ITEMS_MAX + REISSUES_MAX, ID_DIGITS = 16 };

static void must(bool right, const char *what)
{
    if (right)
        return;
    (void)fprintf(stderr, "ledger subsets: %s\n", what);
    abort();
}

/* -- filling a ledger -------------------------------------------------------------------------- */

struct order {
    const struct fc_test_item *items[ARRIVALS_MAX];
    size_t count;
};

static bool is_pin(const struct fc_test_item *item)
{
    return item->record.len == 0;
}

/* Real signatures would take minutes. Every record here is properly signed, and the ledger still
 * checks who has signed it. */
static struct fc_ledger *create_ledger(const struct fc_test_universe *universe)
{
    const struct fc_verifier verifier = {nullptr, fc_test_accept_signatures};
    struct fc_ledger *ledger = nullptr;
    must(fc_ledger_create(&universe->founded.id, verifier, &ledger) == FC_OK, "memory");
    must(fc_test_ledger_add(ledger, &universe->founded.charter_record) == FC_OK, "charter 1");
    return ledger;
}

/* Returns false if the item must wait. A pin includes the charters before it, as on a node. */
static bool offer(struct fc_ledger *ledger, const struct fc_test_item *item)
{
    if (!is_pin(item))
        return fc_test_ledger_add(ledger, &item->record) != FC_E_UNKNOWN;
    const struct fc_held *charter = fc_ledger_find(ledger, &item->pin);
    if (!charter)
        return false;
    while (charter->charter.version > 1) {
        must(fc_ledger_pin(ledger, &charter->record.hash) == FC_OK, "pin");
        charter = fc_ledger_find(ledger, &charter->charter.previous);
    }
    return true;
}

/* After each arrival, those that wait are offered again. */
static struct fc_ledger *fill(const struct fc_test_universe *universe, const struct order *order)
{
    struct fc_ledger *ledger = create_ledger(universe);
    bool taken[ARRIVALS_MAX] = {false};
    for (size_t arrived = 0; arrived < order->count; arrived++) {
        taken[arrived] = offer(ledger, order->items[arrived]);
        bool again = taken[arrived];
        while (again) {
            again = false;
            for (size_t i = 0; i < arrived; i++)
                if (!taken[i] && offer(ledger, order->items[i]))
                    again = taken[i] = true;
        }
    }
    return ledger;
}

static struct order with_last(const struct order *order, size_t last)
{
    struct order moved = {};
    for (size_t i = 0; i < order->count; i++)
        if (i != last)
            moved.items[moved.count++] = order->items[i];
    moved.items[moved.count++] = order->items[last];
    return moved;
}

static struct order with_pins_last(const struct order *order)
{
    struct order moved = {};
    for (size_t i = 0; i < order->count; i++)
        if (!is_pin(order->items[i]))
            moved.items[moved.count++] = order->items[i];
    for (size_t i = 0; i < order->count; i++)
        if (is_pin(order->items[i]))
            moved.items[moved.count++] = order->items[i];
    return moved;
}

/* -- the outcome, as lines of text ------------------------------------------------------------- */

static enum fc_err dump_ruling(void *ctx, const struct fc_ruling *ruling)
{
    fc_buf_format(ctx, "rule %.16s, last lift %u\n", fc_hex_of(&ruling->held->record.hash),
                  (unsigned)ruling->last_lift);
    return FC_OK;
}

static void dump_member(const struct fc_ledger *ledger, const struct fc_participant *member,
                        struct fc_buf *out)
{
    const struct fc_held *base = fc_ledger_certificate_at(ledger, &member->id, 0);
    bool has_counting = false;
    for (size_t i = 1; base; i++) {
        const enum fc_imposed imposed = fc_ledger_imposes_now(ledger, base);
        has_counting = has_counting || fc_ledger_in_force(ledger, &base->record.hash);
        if (imposed != FC_IMPOSED_NOTHING)
            fc_buf_format(out, "mark %.16s %s on %.16s\n", fc_hex_of(&member->id),
                          fc_imposed_name(imposed), fc_hex_of(&base->record.hash));
        base = fc_ledger_certificate_at(ledger, &member->id, i);
    }
    must(has_counting != member->unsettled, "a member without a certificate that counts");
    must(fc_ledger_rulings(ledger, &member->id, dump_ruling, out) == FC_OK, "rules");
}

/* Whether a head is refused or waits makes no difference to what the node shows. */
static void dump_head(const struct fc_ledger *ledger, const struct fc_buf *bytes,
                      struct fc_buf *out)
{
    const struct fc_record record = fc_test_parse(bytes);
    struct fc_head head;
    must(fc_head_parse(&record, &head) == FC_OK, "head");
    const enum fc_err verdict = fc_test_ledger_judge(ledger, bytes);
    if (verdict == FC_OK || verdict == FC_E_FROZEN)
        fc_buf_format(out, "head %.16s %s under %s\n", fc_hex_of(&head.participant),
                      fc_err_name(verdict), fc_hex_of(&head.certificate));
}

/* The text ends in a NUL. */
static void dump(const struct fc_test_universe *universe, const struct fc_ledger *ledger,
                 struct fc_buf *out)
{
    struct fc_test_question question = {};
    for (size_t i = 0; i < universe->count && question.takedown_count < 4; i++) {
        struct fc_takedown takedown;
        if (is_pin(&universe->items[i]))
            continue;
        const struct fc_record record = fc_test_parse(&universe->items[i].record);
        if (record.type != FC_RECORD_TAKEDOWN || fc_takedown_parse(&record, &takedown) != FC_OK)
            continue;
        struct fc_hash *asked = question.takedowns[question.takedown_count++];
        asked[0] = takedown.participant;
        asked[1] = takedown.key;
        asked[2] = takedown.commitment;
    }
    fc_buf_clear(out);
    fc_test_ledger_dump(ledger, &question, out);
    must(fc_ledger_rulings(ledger, &universe->founded.id, dump_ruling, out) == FC_OK, "rules");
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        dump_member(ledger, &member, out);
    }
    for (size_t i = 0; i < universe->head_count; i++)
        dump_head(ledger, &universe->heads[i], out);
    fc_buf_append(out, "", 1);
    must(fc_buf_check(out) == FC_OK, "memory");
}

/* -- the exceptions ---------------------------------------------------------------------------- */

/* One line that only one of two outcomes has, and the ledger that holds all records. */
struct difference {
    const struct roll *roll;
    const struct party *party; /* whom the line names, or NULL */
    const char *line;
};

/* Whether a node that pinned first refuses the charter of this certificate. */
static bool is_beyond_rival(const struct roll *roll, const struct slot *certificate)
{
    const struct slot *charter =
        fc_ledger_held_charter(roll, &certificate->fact->held.certificate.charter);
    if (!charter)
        return false; /* a recovery that is held without its base */
    return fc_roll_excludes(roll,
                            fc_ledger_held_charter(roll, &charter->fact->held.charter.previous));
}

static bool lacks_first_certificate(const struct difference *difference)
{
    const struct slots *certificates = &difference->party->certificates;
    for (size_t i = 0; i < certificates->count; i++) {
        const struct fc_certificate *held = &certificates->list[i]->fact->held.certificate;
        const struct fc_hash id = fc_participant_id(&held->feed_key, &held->recovery_key);
        if (held->r == 0 && fc_hash_eq(&id, &held->participant) &&
            !is_beyond_rival(difference->roll, certificates->list[i]))
            return false;
    }
    return true;
}

/* The owner has replaced the key in force, and the governors have not followed. */
static bool lacks_replacement(const struct difference *difference)
{
    const struct party *party = difference->party;
    if (strncmp(difference->line, "mark ", 5) != 0 || !strstr(difference->line, "replaced_key"))
        return false;
    for (size_t i = 0; i < party->certificates.count; i++) {
        const struct slot *slot = party->certificates.list[i];
        const struct fc_certificate *recovery = &slot->fact->held.certificate;
        if (recovery->r > 0 && is_beyond_rival(difference->roll, slot) &&
            recovery->incarnation > party->certificate->fact->held.certificate.incarnation)
            return true;
    }
    return false;
}

static bool lacks_evidence(const struct difference *difference)
{
    const struct slots *evidence = &difference->party->evidence;
    if (strncmp(difference->line, "mark ", 5) == 0 || strncmp(difference->line, " node ", 6) == 0)
        return false;
    for (size_t i = 0; i < evidence->count; i++) {
        const struct about *about = evidence->list[i]->fact->about;
        if (about->type == FC_RECORD_HEAD && evidence->list[i]->counts &&
            is_beyond_rival(difference->roll,
                            fc_ledger_slot(difference->roll, &about->certificates[0])))
            return true;
    }
    return false;
}

static bool lacks_certificate_of_head(const struct difference *difference)
{
    const char *named = strstr(difference->line, " under ");
    struct fc_hash hash;
    if (strncmp(difference->line, "head ", 5) != 0 ||
        !fc_span_unhex(fc_span(named + 7, 2 * sizeof hash.b), hash.b, sizeof hash.b))
        return false;
    const struct slot *certificate = fc_ledger_slot(difference->roll, &hash);
    return certificate && is_beyond_rival(difference->roll, certificate);
}

static bool (*const exceptions[FC_TEST_EXCEPTIONS])(const struct difference *) = {
    [FC_TEST_FIRST_CERTIFICATE] = lacks_first_certificate,
    [FC_TEST_REPLACED_KEY] = lacks_replacement,
    [FC_TEST_EVIDENCE] = lacks_evidence,
    [FC_TEST_HEAD] = lacks_certificate_of_head,
};

/* -- comparing --------------------------------------------------------------------------------- */

struct verdict {
    bool is_unexplained;
    bool used[FC_TEST_EXCEPTIONS];
    bool only[FC_TEST_EXCEPTIONS]; /* it alone explains a line */
};

static const struct party *party_named(const struct roll *roll, const char *line)
{
    for (size_t i = 0; i < roll->certified_count; i++) {
        char digits[ID_DIGITS + 1];
        (void)snprintf(digits, sizeof digits, "%.16s", fc_hex_of(&roll->certified[i]->id));
        if (strstr(line, digits))
            return roll->certified[i];
    }
    return nullptr;
}

static void explain(const struct roll *roll, const char *line, struct verdict *verdict)
{
    /* This line sums up all evidence that is held. What it causes has lines of its own. */
    if (strncmp(line, " evidence ", 10) == 0 && roll->pin_count > 0)
        return;
    const struct difference difference = {roll, party_named(roll, line), line};
    size_t found = 0;
    size_t first = 0;
    for (size_t i = 0; difference.party && i < FC_TEST_EXCEPTIONS; i++)
        if (exceptions[i](&difference) && found++ == 0)
            first = i;
    verdict->is_unexplained = verdict->is_unexplained || found == 0;
    verdict->used[first] = verdict->used[first] || found > 0;
    verdict->only[first] = verdict->only[first] || found == 1;
}

/* Explains each line of `text` that `other` lacks. */
static void explain_missing(const struct roll *roll, const char *text, const char *other,
                            struct verdict *verdict)
{
    for (const char *end = strchr(text, '\n'); end; end = strchr(text, '\n')) {
        char line[512];
        (void)snprintf(line, sizeof line, "%.*s", (int)(end + 1 - text), text);
        const char *found = strstr(other, line);
        while (found && found != other && found[-1] != '\n')
            found = strstr(found + 1, line);
        if (!found)
            explain(roll, line, verdict);
        text = end + 1;
    }
}

/* Whether the ledger can tell its operator that it lacks something. */
static bool knows_gap(const struct fc_ledger *ledger, const struct order *order)
{
    for (size_t i = 0; i < order->count; i++) {
        struct fc_ledger_gap gap;
        if (is_pin(order->items[i]))
            continue;
        const struct fc_record record = fc_test_parse(&order->items[i]->record);
        if (fc_ledger_gap_find(ledger, &record, &gap))
            return true;
    }
    return false;
}

static bool has_no_removed_member(const struct fc_ledger *ledger)
{
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        if (member.revocation && member.revocation->revocation.mode == FC_REVOKE_REMOVE)
            return false;
    }
    return true;
}

static bool has_contested_feed(const struct fc_ledger *ledger)
{
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        if (member.contested)
            return true;
    }
    return false;
}

struct check {
    const struct fc_test_universe *universe;
    struct fc_buf expected, actual;
    struct fc_buf report; /* of the smallest subset that has failed */
    size_t report_count;  /* its items */
};

static void report(struct check *check, const struct order *order, const char *problem)
{
    if (check->report.len > 0 && order->count >= check->report_count)
        return;
    check->report_count = order->count;
    fc_buf_clear(&check->report);
    fc_buf_format(&check->report, "%s, in this order:\n", problem);
    for (size_t i = 0; i < order->count; i++)
        fc_buf_format(&check->report, "  %s\n", order->items[i]->name);
    fc_buf_text(&check->report, (const char *)check->actual.data);
    fc_buf_text(&check->report, "With the pins last, it is:\n");
    fc_buf_text(&check->report, (const char *)check->expected.data);
}

static void compare_order(struct check *check, const struct fc_ledger *reference,
                          const struct order *order, struct verdict *all)
{
    struct fc_ledger *ledger = fill(check->universe, order);
    struct verdict verdict = {};
    dump(check->universe, ledger, &check->actual);
    const char *expected = (const char *)check->expected.data;
    const char *actual = (const char *)check->actual.data;
    if (strcmp(expected, actual) != 0) {
        explain_missing(reference->roll, expected, actual, &verdict);
        explain_missing(reference->roll, actual, expected, &verdict);
    }
    if (verdict.is_unexplained)
        report(check, order, "The outcome differs");

    /* Three differences need no report. A head is replaced by the member's next, a recovery has
     * ended the conflict of an earlier incarnation, and a removed member has no feed or nodes. */
    const bool lasts = verdict.used[FC_TEST_FIRST_CERTIFICATE] ||
                       verdict.used[FC_TEST_REPLACED_KEY] ||
                       (verdict.used[FC_TEST_EVIDENCE] && has_contested_feed(reference));
    if (lasts && has_no_removed_member(reference) && !knows_gap(ledger, order)) {
        verdict.is_unexplained = true;
        report(check, order, "The ledger does not know what it lacks");
    }
    all->is_unexplained = all->is_unexplained || verdict.is_unexplained;
    for (size_t i = 0; i < FC_TEST_EXCEPTIONS; i++) {
        all->used[i] = all->used[i] || verdict.used[i];
        all->only[i] = all->only[i] || verdict.only[i];
    }
    fc_ledger_destroy(ledger);
}

static struct verdict compare_orders(struct check *check, const struct order *order)
{
    const struct order pins_last = with_pins_last(order);
    struct fc_ledger *reference = fill(check->universe, &pins_last);
    struct verdict verdict = {};
    dump(check->universe, reference, &check->expected);
    for (size_t last = 0; last < order->count; last++) {
        const struct order moved = with_last(order, last);
        compare_order(check, reference, &moved, &verdict);
    }
    fc_ledger_destroy(reference);
    return verdict;
}

/* -- the governors' remedy --------------------------------------------------------------------- */

static void sign_again(const struct fc_test_federation *governors, const struct fc_ledger *ledger,
                       const struct fc_held *decision, struct fc_buf *out)
{
    struct fc_buf draft = {};
    struct fc_buf body = {};
    must(fc_ledger_reissue(ledger, &decision->record, &draft) == FC_OK, "reissue");
    fc_buf_put(&body, fc_test_parse(&draft).body);
    fc_test_sign(decision->record.type, &body, governors->governors, governors->charter.admit, out);
    fc_buf_finish(&body);
    fc_buf_finish(&draft);
}

/* The governors sign what has lapsed on the node that pinned last. Returns whether every order then
 * has the same members and marks, or true if they cannot sign. */
static bool is_repaired(struct check *check, const struct order *order, size_t *repaired)
{
    const struct fc_test_federation *governors = check->universe->governors;
    const struct order pins_last = with_pins_last(order);
    struct fc_ledger *ledger = fill(check->universe, &pins_last);
    struct fc_test_item reissues[REISSUES_MAX] = {};
    struct order longer = *order;
    const bool can_sign =
        governors && has_no_removed_member(ledger) &&
        fc_hash_eq(&fc_ledger_charter(ledger, nullptr)->record.hash, &governors->charter_hash);
    for (size_t i = 0; can_sign && i < REISSUES_MAX; i++) {
        struct fc_decisions lapsed;
        must(fc_ledger_lapsed(ledger, &lapsed) == FC_OK, "memory");
        if (lapsed.count > 0) {
            reissues[i].name = "a lapsed decision, signed again";
            sign_again(governors, ledger, lapsed.list[0], &reissues[i].record);
            must(fc_test_ledger_add(ledger, &reissues[i].record) == FC_OK, "a reissue is refused");
            longer.items[longer.count++] = &reissues[i];
        }
        free((void *)lapsed.list);
    }

    bool agrees = true;
    if (can_sign && has_no_removed_member(ledger)) {
        const struct verdict verdict = compare_orders(check, &longer);
        agrees = !verdict.is_unexplained && !verdict.used[FC_TEST_FIRST_CERTIFICATE];
        if (agrees)
            ++*repaired;
        else
            report(check, &longer, "Signing again does not help");
    }
    for (size_t i = 0; i < REISSUES_MAX; i++)
        fc_buf_finish(&reissues[i].record);
    fc_ledger_destroy(ledger);
    return agrees;
}

struct fc_test_subsets fc_test_check_subsets(const struct fc_test_universe *universe,
                                             unsigned stride)
{
    struct fc_test_subsets result = {};
    struct check check = {.universe = universe};
    for (unsigned subset = 0; subset < 1U << universe->count; subset += stride) {
        struct order order = {};
        for (size_t i = 0; i < universe->count; i++)
            if (subset & 1U << i)
                order.items[order.count++] = &universe->items[i];
        const struct verdict verdict = compare_orders(&check, &order);
        result.checked++;
        for (size_t i = 0; i < FC_TEST_EXCEPTIONS; i++)
            if (verdict.only[i])
                result.excepted[i]++;
        if (verdict.is_unexplained || (verdict.used[FC_TEST_FIRST_CERTIFICATE] &&
                                       !is_repaired(&check, &order, &result.repaired)))
            result.failed++;
    }
    if (result.failed > 0)
        (void)printf("%.*s", (int)check.report.len, (const char *)check.report.data);
    fc_buf_finish(&check.expected);
    fc_buf_finish(&check.actual);
    fc_buf_finish(&check.report);
    return result;
}
