#include "node/daemon/tasks/signing/identity_watch.h"

#include <stdlib.h>

#include "node/control/reports/labels.h"
#include "node/state/home/known_identities.h"
#include "store/core/ledger/traits.h"
#include "store/derived/offers/issuers/identities.h"
#include "store/util/append.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum { HOUR_MS = 60 * 60 * 1000, WARNING_MS = 7 * 24 * HOUR_MS, DETAIL_BYTES = 1000 };

struct check {
    const struct fc_ledger *ledger;
    const struct fc_log *log;
    uint64_t now_ms;
    struct fc_identities identities;
    struct fc_known_identities known;
    bool must_save;
};

/* A value that another member has too is left out, because it no longer counts. */
static void describe(const struct check *check, const struct fc_certificate *certificate,
                     struct fc_buf *out)
{
    const struct fc_member_identity *identity =
        fc_identities_of(&check->identities, &certificate->participant);
    fc_buf_put(out, certificate->name);
    fc_buf_text(out, certificate->url.len > 0 ? ", " : "");
    fc_buf_put(out, certificate->url);
    for (int kind = 0; identity && kind < FC_IDENTITY_KINDS; kind++)
        for (uint32_t i = 0; i < identity->values[kind].count; i++)
            if (fc_identities_owner(&check->identities,
                                    fc_span_str(identity->values[kind].items[i])))
                fc_buf_format(out, ", %s", identity->values[kind].items[i]);
}

static enum fc_err compare_member(struct check *check, struct fc_known_identity *known)
{
    struct fc_participant member;
    struct fc_buf now = {};
    if (fc_ledger_participant(check->ledger, &known->participant, &member) != FC_OK)
        return FC_OK;
    describe(check, &member.certificate->certificate, &now);
    enum fc_err err = fc_buf_check(&now);
    if (err == FC_OK && !fc_span_eq(fc_buf_span(&now), fc_span_str(known->description))) {
        const char *description = fc_arena_copy(&check->known.arena, fc_buf_span(&now));
        if (description)
            *known = (struct fc_known_identity){known->participant, description, known->description,
                                                check->now_ms};
        err = description ? FC_OK : FC_E_NOMEM;
        check->must_save = true;
    }
    fc_buf_finish(&now);
    return err;
}

/* Adds the members that the file lacks, which it must have sorted by id. */
static enum fc_err add_new_members(struct check *check, const struct fc_service *service)
{
    struct fc_known_identities *known = &check->known;
    const size_t sorted = known->count;
    struct fc_buf local = {};
    enum fc_err err = fc_service_local_members(service, &local);
    const struct fc_hash *ids = (const struct fc_hash *)(const void *)local.data;
    for (size_t i = 0; i < local.len / sizeof *ids && err == FC_OK; i++) {
        if (sorted > 0 &&
            bsearch(&ids[i], known->items, sorted, sizeof *known->items, fc_compare_hashes))
            continue;
        if (fc_list_room_of(known->items, known->count))
            known->items[known->count++] = (struct fc_known_identity){ids[i], "", "", 0};
        else
            err = FC_E_NOMEM;
    }
    known->count =
        fc_sort_unique(known->items, known->count, sizeof *known->items, fc_compare_hashes);
    fc_buf_finish(&local);
    return err;
}

static void post_warnings(const struct check *check)
{
    for (size_t i = 0; i < check->known.count; i++) {
        const struct fc_known_identity *known = &check->known.items[i];
        char detail[DETAIL_BYTES];
        if (!known->before[0])
            continue;
        (void)snprintf(detail, sizeof detail, "\"%.*s\" is now \"%.*s\"",
                       (int)fc_utf8_fit(fc_span_str(known->before), 450), known->before,
                       (int)fc_utf8_fit(fc_span_str(known->description), 450), known->description);
        if (check->now_ms < known->changed_ms + WARNING_MS)
            fc_board_post(check->log->board, FC_CONDITION_IDENTITY_CHANGED,
                          fc_hex_of(&known->participant), detail);
        else
            fc_board_withdraw(check->log->board, FC_CONDITION_IDENTITY_CHANGED,
                              fc_hex_of(&known->participant));
    }
}

/* Returns FC_E_AGAIN while the list of identities is on its way. */
static enum fc_err run_check(struct check *check, const struct fc_service *service)
{
    enum fc_err err = fc_identities_refresh(service->replica, &check->identities);
    if (err == FC_OK && check->identities.state == FC_ISSUERS_UNAVAILABLE)
        err = FC_E_AGAIN;
    if (err == FC_OK)
        err = fc_known_identities_read(service->home, &check->known);
    if (err == FC_OK)
        err = add_new_members(check, service);
    for (size_t i = 0; i < check->known.count && err == FC_OK; i++)
        err = compare_member(check, &check->known.items[i]);
    if (err == FC_OK)
        post_warnings(check);
    if (err == FC_OK && check->must_save)
        err = fc_known_identities_write(service->home, &check->known);
    return err;
}

static struct fc_hash hash_inputs(struct fc_replica *replica)
{
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    const struct fc_hash stamp = fc_trust_section_stamp(replica, FC_IDENTITIES_SECTION);
    const uint64_t count = fc_ledger_participant_count(ledger);
    struct fc_participant member;
    struct fc_hasher hasher;
    size_t cursor = 0;
    fc_hasher_init(&hasher, "fedcat.watch.1");
    fc_hasher_add(&hasher, fc_span(&stamp, sizeof stamp));
    fc_hasher_add(&hasher, fc_span(&count, sizeof count));
    while (fc_ledger_next_with_trait(ledger, FC_TRAIT_RENAMED, &cursor, &member))
        fc_hasher_add(&hasher, fc_span(&member.certificate->record.hash, sizeof(struct fc_hash)));
    return fc_hasher_end(&hasher);
}

void fc_identity_watch_run(struct fc_identity_watch *watch, const struct fc_service *service,
                           const struct fc_log *log, uint64_t pause_ms, uint64_t now_ms)
{
    const uint64_t age_ms = now_ms - watch->checked_ms; /* huge if the clock was set back */
    const struct fc_hash inputs = hash_inputs(service->replica);
    if (!service->home || age_ms < (fc_hash_eq(&inputs, &watch->inputs) ? HOUR_MS : pause_ms))
        return;
    struct check check = {
        .ledger = fc_replica_ledger(service->replica), .log = log, .now_ms = now_ms};
    const enum fc_err err = run_check(&check, service);
    watch->checked_ms = now_ms;
    if (err != FC_E_AGAIN)
        watch->inputs = inputs;
    if (err != FC_OK && err != FC_E_AGAIN)
        fc_log_say(log, FC_LOG_WARNING, "cannot check the members' identities: %s",
                   fc_err_text(err));
    fc_identities_finish(&check.identities);
    fc_known_identities_finish(&check.known);
}
