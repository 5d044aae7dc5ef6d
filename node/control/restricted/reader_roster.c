#include "node/control/restricted/reader_roster.h"

#include <stdlib.h>

#include "node/control/restricted/audience.h"
#include "node/formats/restricted/reading_key.h"
#include "node/state/conditions/board.h"
#include "node/state/home/marks.h"
#include "store/core/local/imposed_keys.h"
#include "store/util/sorted.h"

struct fc_roster_row {
    struct fc_hash participant; /* must be first, for fc_compare_hashes */
    enum fc_reader_state state;
    bool is_loaded; /* the reading key has been looked up */
    struct fc_key key;
};

const char *fc_reader_state_name(enum fc_reader_state state)
{
    static const char *const names[] = {"reads",   "no-reading-key", "revoked",
                                        "expired", "contested",      "not-a-member",
                                        "pending", "unconfirmed",    "behind"};
    return names[state];
}

static enum fc_reader_state state_by_ledger(const struct fc_ledger *ledger,
                                            const struct fc_participant *member, uint64_t now_ms)
{
    if (member->revocation)
        return FC_READER_REVOKED;
    /* Two more cases count as contested. One is a member with conflicting key recoveries
     * (`recovery_frozen`). The other is a member that may lose its membership when a dispute
     * between charters is settled by pinning one of them. Retired governors can start such a
     * dispute, and settling it would not undo what the member had read by then. */
    if (member->contested || member->recovery_frozen ||
        fc_ledger_pin_may_expel(ledger, &member->id))
        return FC_READER_CONTESTED;
    return now_ms > member->certificate->certificate.not_after_ms ? FC_READER_EXPIRED
                                                                  : FC_READER_READS;
}

enum fc_err fc_roster_published_key(struct fc_replica *replica, const struct fc_hash *participant,
                                    struct fc_key *key)
{
    struct fc_hash key_hash = fc_key_hash(fc_span_str(FC_READING_KEY_ENTRY));
    struct fc_buf bytes = {};
    struct fc_entry entry;
    *key = (struct fc_key){};
    enum fc_err err = fc_replica_entry(replica, participant, &key_hash, &bytes, &entry);
    if (err == FC_OK) {
        fc_buf_clear(&bytes);
        err = fc_replica_content(replica, participant, &key_hash, &bytes);
        if (err == FC_E_MISSING)
            err = FC_E_AGAIN;
    }
    if (err == FC_OK)
        err = fc_reading_key_entry_parse(fc_buf_span(&bytes), key, nullptr);
    fc_buf_finish(&bytes);
    return err;
}

struct fingerprint {
    struct fc_hasher hasher;
    struct fc_replica *replica;
    const struct fc_ledger *ledger;
    uint64_t now_ms;
};

/* Adds an imposition, which is a certificate with imposed keys, to the hasher in `ctx`. */
static enum fc_err hash_imposition(void *ctx, const struct fc_imposition *imposition)
{
    const struct fc_hash *hash = &imposition->certificate->record.hash;
    fc_hasher_add(ctx, fc_span(hash->b, sizeof hash->b));
    return FC_OK;
}

/* If the participant can read, adds its id, the hash of its reading key's document and its imposed
 * certificates to the fingerprint. */
static enum fc_err hash_key_entry(void *ctx, const struct fc_hash *participant,
                                  const struct fc_entry *entry)
{
    struct fingerprint *fingerprint = ctx;
    struct fc_participant member;
    if (fc_ledger_participant(fingerprint->ledger, participant, &member) == FC_OK &&
        state_by_ledger(fingerprint->ledger, &member, fingerprint->now_ms) == FC_READER_READS &&
        entry->state == FC_CONTENT_PRESENT) {
        fc_hasher_add(&fingerprint->hasher, fc_span(participant->b, sizeof participant->b));
        fc_hasher_add(&fingerprint->hasher,
                      fc_span(entry->commitment.b, sizeof entry->commitment.b));
        return fc_impositions_each(fingerprint->replica, participant, hash_imposition,
                                   &fingerprint->hasher);
    }
    return FC_OK;
}

enum fc_err fc_roster_fingerprint(struct fc_replica *replica, const struct fc_home *home,
                                  struct fc_board *board, uint64_t now_ms, struct fc_hash *out)
{
    struct fc_hash key_hash = fc_key_hash(fc_span_str(FC_READING_KEY_ENTRY));
    struct fingerprint fingerprint = {
        .replica = replica, .ledger = fc_replica_ledger(replica), .now_ms = now_ms};
    fc_hasher_init(&fingerprint.hasher, "fedcat.roster.1");

    /* Participants whose feeds wait for disk space cannot read (FC_READER_BEHIND), so they affect
     * the result too. */
    struct fc_waiting_feeds waiting;
    enum fc_err err = fc_board_waiting_feeds(board, home, &waiting);
    for (size_t i = 0; i < waiting.count; i++)
        fc_hasher_add(&fingerprint.hasher,
                      fc_span(waiting.list[i].participant.b, sizeof(struct fc_hash)));
    free(waiting.list);

    /* Visit the reading key's entry in every feed that has one. */
    if (err == FC_OK)
        err = fc_replica_holders(replica, &key_hash, hash_key_entry, &fingerprint);
    *out = fc_hasher_end(&fingerprint.hasher);
    return err;
}

void fc_roster_finish(struct fc_roster *roster)
{
    free(roster->rows);
    roster->rows = nullptr;
    roster->count = 0;
}

/* On first use, creates a row for each participant, in order of id. */
static enum fc_err load_rows(struct fc_roster *roster)
{
    const struct fc_ledger *ledger = fc_replica_ledger(roster->replica);
    if (roster->rows)
        return FC_OK;

    size_t count = fc_ledger_participant_count(ledger);
    struct fc_waiting_feeds waiting;
    const enum fc_err err = fc_board_waiting_feeds(roster->board, roster->home, &waiting);
    roster->rows = err == FC_OK ? calloc(count + 1, sizeof *roster->rows) : nullptr;
    if (!roster->rows) {
        free(waiting.list);
        return err == FC_OK ? FC_E_NOMEM : err;
    }

    for (size_t i = 0; i < count; i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        roster->rows[i].participant = member.id;
        roster->rows[i].state = state_by_ledger(ledger, &member, roster->now_ms);
        if (roster->rows[i].state == FC_READER_READS && waiting.count > 0 &&
            bsearch(&member.id, waiting.list, waiting.count, sizeof *waiting.list,
                    fc_compare_hashes))
            roster->rows[i].state = FC_READER_BEHIND;
    }
    free(waiting.list);
    roster->count = count;
    return FC_OK;
}

static enum fc_err load_reading_key(const struct fc_roster *roster, struct fc_roster_row *row)
{
    if (row->is_loaded || row->state != FC_READER_READS)
        return FC_OK;
    enum fc_err err = fc_roster_published_key(roster->replica, &row->participant, &row->key);
    if (err == FC_E_NOMEM || err == FC_E_IO)
        return err;
    row->is_loaded = true;
    row->state = err == FC_OK ? FC_READER_READS : FC_READER_NO_KEY;
    return FC_OK;
}

static enum fc_err find_row(struct fc_roster *roster, const struct fc_hash *participant,
                            enum fc_reader_state *state, struct fc_key *key)
{
    *state = FC_READER_UNKNOWN;
    *key = (struct fc_key){};
    enum fc_err err = load_rows(roster);
    if (err != FC_OK)
        return err;

    struct fc_roster_row *row =
        bsearch(participant, roster->rows, roster->count, sizeof *row, fc_compare_hashes);
    if (!row)
        return FC_OK;
    err = load_reading_key(roster, row);
    if (err != FC_OK)
        return err;

    *state = row->state;
    *key = row->key;
    return FC_OK;
}

/* A provider's consent to keys that the governors imposed on a member is kept as a marker file in
 * the home, one for each imposition. */
struct consent {
    const struct fc_home *home;
    const struct fc_hash *provider;
    uint32_t count; /* of impositions */
};

static struct fc_hash consent_id(const struct consent *consent,
                                 const struct fc_imposition *imposition)
{
    const struct fc_hash keys = fc_imposition_id(&imposition->certificate->certificate);
    return fc_hash2("fedcat.consent.1", fc_span(consent->provider->b, sizeof consent->provider->b),
                    fc_span(keys.b, sizeof keys.b));
}

/* Returns FC_E_DENIED, which stops the iteration, if the provider has not confirmed this
 * imposition. */
static enum fc_err check_consent(void *ctx, const struct fc_imposition *imposition)
{
    const struct consent *consent = ctx;
    const struct fc_hash id = consent_id(consent, imposition);
    if (consent->home && fc_mark_find(consent->home, FC_MARK_CONFIRMED, id.b) == FC_OK)
        return FC_OK;
    return FC_E_DENIED;
}

static enum fc_err record_consent(void *ctx, const struct fc_imposition *imposition)
{
    struct consent *consent = ctx;
    const struct fc_hash id = consent_id(consent, imposition);
    consent->count++;
    return fc_mark_set(consent->home, FC_MARK_CONFIRMED, id.b);
}

/* -- awaited members --------------------------------------------------------------------------- */

/* The first bytes of a listed key that stands for an awaited member. The rest is a hash. */
static const char awaited_tag[] = "awaited";

struct fc_key fc_roster_awaiting(const struct fc_hash *participant, const struct fc_key *expected)
{
    const struct fc_hash hash =
        fc_hash2("fedcat.awaited.1", fc_span(participant, sizeof *participant),
                 fc_span(expected, sizeof *expected));
    struct fc_key listed;
    memcpy(listed.b, hash.b, sizeof listed.b);
    memcpy(listed.b, awaited_tag, sizeof awaited_tag);
    listed.b[sizeof listed.b - 1] &= 0x3f; /* a group lists only valid X25519 keys */
    return listed;
}

bool fc_roster_is_awaited(const struct fc_restricted_member *member)
{
    return memcmp(member->reading_key.b, awaited_tag, sizeof awaited_tag) == 0;
}

static struct fc_hash key_consent_id(const struct fc_hash *provider,
                                     const struct fc_hash *participant, const struct fc_key *key)
{
    const struct fc_key both = fc_roster_awaiting(participant, key);
    return fc_hash2("fedcat.consent.2", fc_span(provider, sizeof *provider),
                    fc_span(&both, sizeof both));
}

static bool accepts_awaited(const struct fc_roster *roster, const struct fc_hash *provider,
                            const struct fc_restricted_member *listed, const struct fc_key *key)
{
    const struct fc_key expected = fc_roster_awaiting(&listed->participant, key);
    const struct fc_hash consent = key_consent_id(provider, &listed->participant, key);
    return fc_key_eq(&listed->reading_key, &expected) ||
           (roster->home && fc_mark_find(roster->home, FC_MARK_CONFIRMED, consent.b) == FC_OK);
}

/* -- who may read ------------------------------------------------------------------------------ */

enum fc_err fc_roster_confirm(const struct fc_roster *roster, const struct fc_hash *provider,
                              const struct fc_hash *participant, const struct fc_key *reading_key,
                              bool *had_imposed)
{
    struct consent consent = {.home = roster->home, .provider = provider};
    const struct fc_hash id = key_consent_id(provider, participant, reading_key);
    const enum fc_err err =
        fc_impositions_each(roster->replica, participant, record_consent, &consent);
    *had_imposed = consent.count > 0;
    if (err != FC_OK)
        return err;
    return fc_mark_set(roster->home, FC_MARK_CONFIRMED, id.b);
}

enum fc_err fc_roster_find(struct fc_roster *roster, const struct fc_hash *provider,
                           const struct fc_restricted_group *group,
                           const struct fc_hash *participant, enum fc_reader_state *state,
                           struct fc_key *key)
{
    const struct fc_restricted_member *listed = fc_roster_find_group_member(group, participant);
    enum fc_err err = find_row(roster, participant, state, key);
    /* No consent is needed for the built-in group, which governors can read anyway by admitting
     * anyone, nor for a key that the group already lists. */
    if (err != FC_OK || *state != FC_READER_READS || strcmp(group->name, FC_GROUP_OF_MEMBERS) == 0)
        return err;
    if (listed && fc_roster_is_awaited(listed))
        err = accepts_awaited(roster, provider, listed, key) ? FC_OK : FC_E_DENIED;
    else if (!listed || !fc_key_eq(&listed->reading_key, key))
        err = fc_impositions_each(roster->replica, participant, check_consent,
                                  &(struct consent){.home = roster->home, .provider = provider});
    if (err != FC_OK) {
        *state = FC_READER_UNCONFIRMED;
        *key = (struct fc_key){};
    }
    return err == FC_E_DENIED ? FC_OK : err;
}

struct fc_restricted_member *fc_roster_find_group_member(const struct fc_restricted_group *group,
                                                         const struct fc_hash *participant)
{
    if (group->member_count == 0)
        return nullptr;
    return bsearch(participant, group->members, group->member_count, sizeof *group->members,
                   fc_compare_hashes);
}

void fc_roster_sort_group_members(struct fc_restricted_group *group)
{
    if (group->member_count > 1)
        qsort(group->members, group->member_count, sizeof *group->members, fc_compare_hashes);
}

/* Replaces the members of the built-in group with all participants who can read, except the
 * provider. Sets `*grew` if one of them is new. */
static enum fc_err rebuild_built_in_group(struct fc_roster *roster, const struct fc_hash *provider,
                                          struct fc_restricted_group *group, bool *grew)
{
    enum fc_err err = load_rows(roster);
    struct fc_restricted_member *members = calloc(roster->count + 1, sizeof *members);
    size_t count = 0;
    if (err == FC_OK && !members)
        err = FC_E_NOMEM;
    for (size_t i = 0; i < roster->count && err == FC_OK; i++) {
        struct fc_roster_row *row = &roster->rows[i];
        err = load_reading_key(roster, row);
        if (row->state == FC_READER_READS && !fc_hash_eq(&row->participant, provider)) {
            *grew = *grew || !fc_roster_find_group_member(group, &row->participant);
            members[count++] = (struct fc_restricted_member){row->participant, row->key};
        }
    }
    if (err != FC_OK) {
        free(members);
        return err;
    }
    free(group->members);
    group->members = members;
    group->member_count = count;
    return FC_OK;
}

enum fc_err fc_roster_update(struct fc_roster *roster, const struct fc_hash *provider,
                             struct fc_restricted_group *group, enum fc_roster_change *change)
{
    bool grew = false, shrank = false;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < group->member_count && err == FC_OK; i++) {
        struct fc_restricted_member *member = &group->members[i];
        enum fc_reader_state state;
        struct fc_key key;
        err = fc_roster_find(roster, provider, group, &member->participant, &state, &key);
        /* An awaited member stays so until it can read, and has never had access. */
        if (fc_roster_is_awaited(member) && state != FC_READER_READS)
            continue;
        if (fc_roster_is_awaited(member))
            member->reading_key = (struct fc_key){};
        /* The member's key has changed. A zero key means no access. A change from zero only adds a
         * reader. Any other change takes access away from the old key, so it counts as shrinking,
         * which takes precedence over `grew` below. */
        if (!fc_key_eq(&key, &member->reading_key)) {
            grew = true;
            shrank = shrank || !fc_key_is_zero(&member->reading_key);
            member->reading_key = key;
        }
    }
    if (err == FC_OK && strcmp(group->name, FC_GROUP_OF_MEMBERS) == 0)
        err = rebuild_built_in_group(roster, provider, group, &grew);

    if (shrank)
        *change = FC_ROSTER_SHRANK;
    else if (grew)
        *change = FC_ROSTER_GREW;
    else
        *change = FC_ROSTER_SAME;
    return err;
}
