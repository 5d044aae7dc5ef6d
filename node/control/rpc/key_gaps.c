#include "node/control/rpc/key_gaps.h"

#include <stdlib.h>
#include <unistd.h>

#include "node/control/restricted/reader_roster.h"
#include "node/control/rpc/call.h"
#include "node/state/home/key_problems.h"
#include "node/state/home/key_set.h"
#include "node/state/home/local_members.h"
#include "node/state/home/marks.h"
#include "node/state/restricted/reading_keys.h"

struct search {
    struct fc_replica *replica;
    const struct fc_home *home;
    struct fc_key_set feed, recovery, governor; /* the keys of each kind in the home */
    fc_key_gap_visitor *visit;
    void *ctx;
};

static void report_gap(struct search *search, enum fc_key_gap gap, const uint8_t id[32],
                       struct fc_span name)
{
    search->visit(search->ctx, gap, id, name);
}

/* Whether the key has never been exported. An export leaves a marker file in the home. */
static bool is_unsaved(const struct search *search, const struct fc_key *key)
{
    return fc_mark_find(search->home, FC_MARK_EXPORTED, key->b) != FC_OK;
}

static void check_participant(struct search *search, const struct fc_certificate *certificate)
{
    const struct fc_hash *id = &certificate->participant;
    struct fc_key key;
    enum fc_err lookup_err = fc_roster_published_key(search->replica, id, &key);
    char *path = lookup_err == FC_OK ? fc_reading_key_path(search->home, id, &key) : nullptr;
    bool has_reading_key = path && access(path, F_OK) == 0;
    free(path);

    /* These gaps matter only if this node signs for the participant. A recovery leaves marker files
     * in the home for the last two. */
    if (fc_key_set_find(&search->feed, &certificate->feed_key)) {
        if (lookup_err == FC_OK && !has_reading_key)
            report_gap(search, FC_GAP_READING_KEY_MISSING, id->b, certificate->name);
        if (lookup_err == FC_E_MISSING &&
            fc_mark_find(search->home, FC_MARK_STOLEN, id->b) == FC_OK)
            report_gap(search, FC_GAP_READING_KEY_WITHDRAWN, id->b, certificate->name);
        if (fc_mark_find(search->home, FC_MARK_UNCONFIRMED, id->b) == FC_OK)
            report_gap(search, FC_GAP_GROUPS_UNCONFIRMED, id->b, certificate->name);
    }

    if (has_reading_key && is_unsaved(search, &key))
        report_gap(search, FC_GAP_READING_KEY_UNSAVED, id->b, certificate->name);
    if (fc_key_set_find(&search->recovery, &certificate->recovery_key) &&
        is_unsaved(search, &certificate->recovery_key))
        report_gap(search, FC_GAP_RECOVERY_KEY_UNSAVED, id->b, certificate->name);
}

enum fc_err fc_key_gaps_each(const struct fc_home *home, struct fc_replica *replica,
                             fc_key_gap_visitor *visit, void *ctx)
{
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    const struct fc_held *charter = fc_ledger_charter(ledger, nullptr);
    struct search search = {.replica = replica, .home = home, .visit = visit, .ctx = ctx};
    enum fc_err err = fc_key_set_load(search.home, FC_KEY_FEED, &search.feed);
    if (err == FC_OK)
        err = fc_key_set_load(search.home, FC_KEY_RECOVERY, &search.recovery);
    if (err == FC_OK)
        err = fc_key_set_load(search.home, FC_KEY_GOVERNOR, &search.governor);

    struct fc_local_members members = {};
    if (err == FC_OK)
        err = fc_local_members_add(&members, ledger, &search.feed);
    if (err == FC_OK)
        err = fc_local_members_add(&members, ledger, &search.recovery);
    if (err == FC_OK)
        err = fc_local_members_add_readers(&members, ledger, home);
    for (size_t i = 0; err == FC_OK && i < members.count; i++)
        if (!members.list[i].revocation)
            check_participant(&search, &members.list[i].certificate->certificate);
    free(members.list);

    for (uint32_t i = 0; err == FC_OK && charter && i < charter->charter.governor_count; i++) {
        const struct fc_governor *governor = &charter->charter.governors[i];
        const struct fc_keyfile *file = fc_key_set_find(&search.governor, &governor->key);
        /* A key that signs through an external command has no secret here to export. */
        if (file && !file->has_command && is_unsaved(&search, &governor->key))
            report_gap(&search, FC_GAP_GOVERNOR_KEY_UNSAVED, governor->key.b, governor->name);
    }

    free(search.feed.list);
    free(search.recovery.list);
    free(search.governor.list);
    return err;
}

const char *fc_key_gap_name(enum fc_key_gap gap)
{
    static const char *const names[] = {[FC_GAP_READING_KEY_MISSING] = "reading-key-missing",
                                        [FC_GAP_READING_KEY_WITHDRAWN] = "reading-key-withdrawn",
                                        [FC_GAP_GROUPS_UNCONFIRMED] = "groups-unconfirmed",
                                        [FC_GAP_READING_KEY_UNSAVED] = "reading-key-unsaved",
                                        [FC_GAP_RECOVERY_KEY_UNSAVED] = "recovery-key-unsaved",
                                        [FC_GAP_GOVERNOR_KEY_UNSAVED] = "governor-key-unsaved"};
    return names[gap];
}

static void put_gap(void *json, enum fc_key_gap gap, const uint8_t id[32], struct fc_span name)
{
    fc_json_object(json, nullptr);
    fc_json_text(json, "gap", fc_key_gap_name(gap));
    fc_json_hex(json, gap == FC_GAP_GOVERNOR_KEY_UNSAVED ? "governor" : "participant", id, 32);
    fc_json_span(json, "name", name);
    fc_json_end(json);
}

enum fc_err fc_service_key_gaps(struct fc_call *call)
{
    struct fc_json *json = fc_call_json(call);
    const enum fc_err err = call->service->home ? fc_call_ready(call) : FC_E_MISSING;
    if (err != FC_OK)
        return err;
    fc_json_array(json, "key_gaps");
    return fc_key_gaps_each(call->service->home, call->replica, put_gap, json);
}
