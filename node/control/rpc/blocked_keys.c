/* Handlers for BLOCKS, LIFTED and COVERED: blocked keys, and the entries that a takedown covers.
 *
 * A block is a governors' rule that takes down every version of an entry and of its parts, until
 * another rule lifts it. Rules are stored as takedown records, and a ruling is the rule in force
 * for one key (protocol.md, 11.10). */
#include <stdlib.h>

#include "node/control/rpc/call.h"
#include "node/control/rpc/expiring_certificates.h"
#include "node/control/rpc/withheld.h"
#include "node/state/home/local_members.h"
#include "store/core/ledger/rules.h"

enum { PAGE_BLOCKS = 1000 };

struct listing {
    struct fc_replica *replica;
    struct fc_json *json;     /* an open array; if NULL, only `blocked_entries` is counted */
    uint32_t count;           /* of the blocks in it */
    uint64_t skip;            /* the number of blocks that earlier pages have listed */
    uint64_t blocked_entries; /* the number of blocked keys under which the feed has an entry */
    struct fc_span name;      /* of the current participant */
};

/* `ruling->held` is the takedown record that carries the rule. */
static void put_block(struct listing *listing, const struct fc_ruling *ruling, struct fc_span key)
{
    struct fc_json *json = listing->json;
    fc_json_object(json, nullptr);
    fc_json_hash(json, "participant", &ruling->held->takedown.participant);
    fc_json_span(json, "name", listing->name);
    if (key.len > 0)
        fc_json_span(json, "key", key);
    else
        fc_json_null(json, "key");
    fc_json_hash(json, "key_hash", &ruling->held->takedown.key);
    fc_json_span(json, "reason", ruling->rule.reason);
    fc_json_uint(json, "serial", ruling->rule.serial);
    fc_json_hash(json, "record", &ruling->held->record.hash);
    if (ruling->rule.kind == FC_RULE_LIFT)
        fc_json_bool(json, "lifted", true);
    fc_json_end(json);
    listing->count++;
}

/* Lists a block, or a lifted block whose document is still absent. FC_E_AGAIN means that the page
 * is full. */
static enum fc_err list_block(void *ctx, const struct fc_ruling *ruling)
{
    struct listing *listing = ctx;
    const struct fc_takedown *takedown = &ruling->held->takedown;
    struct fc_buf entry_buf = {};
    struct fc_entry entry;
    enum fc_err err = fc_replica_entry(listing->replica, &takedown->participant, &takedown->key,
                                       &entry_buf, &entry);
    bool has_entry = err == FC_OK, blocked = ruling->rule.kind == FC_RULE_BLOCK;
    bool listed =
        fc_withheld_block_of(listing->replica, &takedown->participant, &takedown->key) != 0;
    if (err == FC_E_MISSING)
        err = FC_OK;
    if (blocked && has_entry)
        listing->blocked_entries++;

    if (err == FC_OK && listed && listing->json) {
        if (listing->skip > 0)
            listing->skip--;
        else if (listing->count < PAGE_BLOCKS)
            put_block(listing, ruling, has_entry ? entry.key : fc_span_str(""));
        else
            err = FC_E_AGAIN;
    }
    fc_buf_finish(&entry_buf);
    return err;
}

/* Lists the participants' blocks. If `only` is not NULL, lists those of that participant alone. If
 * `home` is not NULL, skips participants whose feed key is not in that home. */
static enum fc_err list_blocks(struct listing *listing, const struct fc_hash *only,
                               const struct fc_home *home)
{
    const struct fc_ledger *ledger = fc_replica_ledger(listing->replica);
    struct fc_local_members hosted = {};
    enum fc_err err = home ? fc_local_members_hosted(home, ledger, &hosted) : FC_OK;
    const size_t count = home ? hosted.count : fc_ledger_participant_count(ledger);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_participant member;
        if (home)
            member = hosted.list[i];
        else
            fc_ledger_participant_at(ledger, i, &member);
        if ((only && !fc_hash_eq(only, &member.id)) || !fc_ledger_has_rules(ledger, &member.id))
            continue;
        listing->name = member.certificate->certificate.name;
        err = fc_ledger_rulings(ledger, &member.id, list_block, listing);
    }
    free(hosted.list);
    return err;
}

/* Handles BLOCKS, whose arguments are [participant or nil, hosted, number of blocks to skip]. With
 * `hosted`, it lists only the blocks of participants whose feed keys are on this node. */
enum fc_err fc_service_blocks(struct fc_call *call)
{
    struct listing listing = {.replica = call->replica, .json = fc_call_json(call)};
    struct fc_hash participant;
    const struct fc_hash *only =
        fc_message_get_hash_or_nil(&call->in, &participant) ? &participant : nullptr;
    bool hosted = fc_unpack_uint(&call->in, 1) == 1;
    listing.skip = fc_unpack_uint(&call->in, UINT64_MAX);
    enum fc_err err = fc_call_ready(call);
    fc_json_array(listing.json, "blocks");
    if (err == FC_OK && (!hosted || call->service->home))
        err = list_blocks(&listing, only, hosted ? call->service->home : nullptr);
    fc_json_end(listing.json);
    fc_json_bool(listing.json, "more", err == FC_E_AGAIN);
    return err == FC_E_AGAIN ? FC_OK : err;
}

/* Counts the blocked entries of the participants whose feed keys are in `home`. */
enum fc_err fc_blocked_entries(struct fc_replica *replica, const struct fc_home *home,
                               uint64_t *count)
{
    struct listing listing = {.replica = replica};
    const enum fc_err err = home ? list_blocks(&listing, nullptr, home) : FC_OK;
    *count = err == FC_OK ? listing.blocked_entries : 0;
    return err;
}

/* Handles LIFTED, whose arguments are [participant, key hash]. */
enum fc_err fc_service_lifted(struct fc_call *call)
{
    const struct fc_hash participant = fc_message_get_hash(&call->in);
    const struct fc_hash key_hash = fc_message_get_hash(&call->in);
    const enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    fc_json_bool(fc_call_json(call), "lifted",
                 fc_withheld_is_lifted(call->replica, &participant, &key_hash));
    return FC_OK;
}

struct covered_listing {
    struct fc_page page;
    struct fc_hash participant, key_hash;
};

static enum fc_err put_entry(struct covered_listing *covered_listing, const struct fc_entry *entry)
{
    struct fc_message_entry item = {.participant = covered_listing->participant, .entry = *entry};
    if (!fc_page_room(&covered_listing->page))
        return FC_E_AGAIN;
    fc_message_put_entry(&covered_listing->page.items, &item);
    covered_listing->page.count++;
    return FC_OK;
}

static enum fc_err put_if_part(void *ctx, const struct fc_entry *entry)
{
    struct covered_listing *covered_listing = ctx;
    /* For a part of a large dataset, `subject` is the dataset's key hash. For any other entry it is
     * the entry's own. */
    struct fc_hash subject = fc_rule_subject(entry->key, &entry->key_hash);
    if (!fc_hash_eq(&subject, &covered_listing->key_hash) || fc_hash_eq(&subject, &entry->key_hash))
        return FC_OK;
    return put_entry(covered_listing, entry);
}

/* Handles COVERED, whose arguments are [participant, key hash, wants parts, cursor]. It lists
 * either the parts of that entry, or the entry itself. */
enum fc_err fc_service_covered(struct fc_call *call)
{
    struct covered_listing covered_listing = {.page = {.call = call, .max = UINT16_MAX}};
    struct fc_hash last;
    struct fc_buf entry_buf = {};
    struct fc_entry entry;
    covered_listing.participant = fc_message_get_hash(&call->in);
    covered_listing.key_hash = fc_message_get_hash(&call->in);
    const bool wants_parts = fc_unpack_uint(&call->in, 1) == 1;
    const struct fc_hash *after = fc_message_get_hash_or_nil(&call->in, &last) ? &last : nullptr;

    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK && wants_parts) {
        err = fc_replica_entries_all(call->replica, &covered_listing.participant, after,
                                     put_if_part, &covered_listing);
    } else if (err == FC_OK) {
        err = fc_replica_entry(call->replica, &covered_listing.participant,
                               &covered_listing.key_hash, &entry_buf, &entry);
        if (err == FC_OK)
            err = put_entry(&covered_listing, &entry);
    }
    fc_buf_finish(&entry_buf);
    return fc_page_end(&covered_listing.page, err == FC_E_MISSING ? FC_OK : err);
}
