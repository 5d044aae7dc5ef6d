/* Handlers of the verbs that read a participant's own groups and restricted offers. service.h lists
 * their arguments and responses.
 *
 * The node decrypts ("opens") both with the participant's reading key; see
 * node/control/restricted/group_owner.h. Clients know an offer by its real key, which the publisher
 * chose, while the feed stores it under an opaque key. The group index is the entry that lists a
 * participant's groups, so a participant without one has no groups. Here, FC_E_AGAIN means that a
 * document has not arrived from peers yet. */
#include "node/control/restricted/group_owner.h"
#include "node/control/restricted/reader_roster.h"
#include "node/control/rpc/call.h"
#include "node/control/rpc/groups/own_offer.h"
#include "node/control/rpc/write_request.h"
#include "node/formats/restricted/exported.h"
#include "store/util/list.h"

/* Checks that all arguments were read, and opens the participant's group index. The caller finishes
 * `owner` in any case. */
static enum fc_err open_owner(struct fc_call *call, const struct fc_hash *participant,
                              struct fc_group_owner *owner)
{
    *owner = (struct fc_group_owner){};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_group_owner_open(FC_CALL_GROUP_CONTEXT(call), participant, owner);
    if (err != FC_OK)
        return err;
    return fc_group_owner_check_index(owner);
}

/* Decrypts the entry `stored`, and appends it as a struct fc_own_offer. */
static enum fc_err put_offer(struct fc_group_owner *owner, const struct fc_entry *stored,
                             bool with_document, struct fc_buf *out)
{
    struct fc_restricted_opened opened;
    const char *group = nullptr;
    enum fc_err err = fc_group_owner_open_offer(owner, &stored->key_hash, &opened, &group);
    if (err != FC_OK)
        return err;
    struct fc_own_offer offer = {
        .entry = {owner->participant, *stored,
                  fc_replica_hidden(owner->context.replica, &owner->participant, stored->version)},
        .encrypted_key_hash = stored->key_hash,
        .group = fc_span_str(group),
        .document = with_document ? opened.offer.document : fc_span(nullptr, 0),
    };
    struct fc_entry *entry = &offer.entry.entry;
    entry->key = opened.offer.key;
    entry->key_hash = fc_key_hash(entry->key);
    entry->media_type = opened.offer.media_type;
    entry->size = opened.offer.document.len;
    entry->status = opened.offer.status;
    fc_own_offer_put(out, &offer);
    fc_restricted_opened_finish(&opened);
    return FC_OK;
}

/* The state of an OWN_OFFERS or OWN_EXPORT request. The page is the response that is being built.
 * It is filled from batches: a batch is a run of encrypted entries that are first collected from
 * the feed, and then decrypted one by one. */
struct listing {
    struct fc_page page;
    struct fc_group_owner owner;
    /* the current batch of encrypted entries; their spans are not valid */
    struct fc_entry *entries;
    size_t count;
    bool needs_next_batch; /* another batch should be read for this page */
    /* Appends an offer to the page and counts it, or skips it. */
    enum fc_err (*add)(struct listing *listing, const struct fc_entry *stored);
    uint32_t failed;     /* in an export: offers that could not be opened */
    const char *problem; /* why the last of them could not */
};

/* Adds an offer to a page of OWN_OFFERS. Skips one that cannot be decrypted. */
static enum fc_err add_listed(struct listing *listing, const struct fc_entry *stored)
{
    enum fc_err err = put_offer(&listing->owner, stored, false, &listing->page.items);
    if (err == FC_OK)
        listing->page.count++;
    return fc_group_error_is_fatal(err) || err == FC_E_AGAIN ? err : FC_OK;
}

static const char *explain_unopened(enum fc_err err)
{
    if (err == FC_E_AGAIN)
        return "the offer or its group has not arrived from peers yet: export again later";
    if (err == FC_E_WITHHELD)
        return "the offer was taken down or hidden: ask the governors to lift that";
    if (err == FC_E_DENIED)
        return "no key on this node opens the offer: add an earlier reading key "
               "with fedcat reading-key import, or delete the offer";
    return "the offer is damaged: publish it again, or delete it";
}

/* Adds an offer's line to a page of OWN_EXPORT. One that cannot be decrypted gets a line with the
 * error and the key of its encrypted entry. */
static enum fc_err add_exported(struct listing *listing, const struct fc_entry *stored)
{
    struct fc_group_owner *owner = &listing->owner;
    struct fc_replica *replica = owner->context.replica;
    struct fc_restricted_opened opened = {};
    struct fc_exported_offer line = {};
    struct fc_buf entry_buf = {};
    enum fc_err err = FC_E_WITHHELD;
    if (!fc_replica_hidden(replica, &owner->participant, stored->version))
        err = fc_group_owner_open_offer(owner, &stored->key_hash, &opened, &line.group);
    line.offer = opened.offer;
    if (err != FC_OK && !fc_group_error_is_fatal(err)) {
        struct fc_entry entry = {};
        line.error = listing->problem = explain_unopened(err);
        listing->failed++;
        err = fc_replica_entry(replica, &owner->participant, &stored->key_hash, &entry_buf, &entry);
        line.offer.key = entry.key;
    }
    if (err == FC_OK) {
        listing->page.count++;
        err = fc_exported_offer_write(&line, &listing->page.items);
    }
    fc_buf_finish(&entry_buf);
    fc_restricted_opened_finish(&opened);
    return err;
}

/* Adds an encrypted offer to the batch. Returns FC_E_CLOSED to end the scan when the batch is
 * full. */
static enum fc_err collect_offer(void *ctx, const struct fc_entry *entry)
{
    enum { ENTRIES_PER_PASS = 1024 };
    struct listing *listing = ctx;
    if (fc_restricted_kind(entry->key) != FC_RESTRICTED_OFFER)
        return FC_OK;
    if (listing->count == ENTRIES_PER_PASS) {
        listing->needs_next_batch = true;
        return FC_E_CLOSED;
    }
    if (!fc_list_room_of(listing->entries, listing->count))
        return FC_E_NOMEM;
    listing->entries[listing->count++] = *entry;
    return FC_OK;
}

/* Adds the next batch of offers to the page, and advances the cursor `after`. The entries are
 * collected first, because outside a transaction the replica cannot be read from a callback. */
static enum fc_err list_next_batch(struct listing *listing, struct fc_hash *after, bool has_after)
{
    struct fc_group_owner *owner = &listing->owner;
    listing->count = 0;
    listing->needs_next_batch = false;
    enum fc_err err = fc_replica_entries_all(owner->context.replica, &owner->participant,
                                             has_after ? after : nullptr, collect_offer, listing);
    if (err == FC_E_CLOSED)
        err = FC_OK;
    for (size_t i = 0; i < listing->count && err == FC_OK; i++) {
        if (!fc_page_room(&listing->page)) {
            listing->needs_next_batch = false;
            break;
        }
        *after = listing->entries[i].key_hash;
        err = listing->add(listing, &listing->entries[i]);
    }
    free(listing->entries);
    listing->entries = nullptr;
    return err;
}

/* Handles OWN_OFFERS, which lists one page of restricted offers without their documents. */
enum fc_err fc_service_own_offers(struct fc_call *call)
{
    struct listing listing = {.page = {.call = call}, .add = add_listed};
    struct fc_hash after, participant = fc_message_get_hash(&call->in);
    bool has_after = fc_message_get_hash_or_nil(&call->in, &after);
    listing.page.max = (uint32_t)fc_unpack_uint(&call->in, UINT16_MAX);
    enum fc_err err = open_owner(call, &participant, &listing.owner);
    listing.needs_next_batch = listing.owner.has_index;
    while (listing.needs_next_batch && err == FC_OK) {
        err = list_next_batch(&listing, &after, has_after);
        has_after = true;
    }
    fc_group_owner_finish(&listing.owner);
    if (err != FC_OK) { /* fc_page_end would take FC_E_AGAIN for a full page */
        fc_buf_finish(&listing.page.items);
        return err;
    }
    return fc_page_end(&listing.page, err);
}

/* Handles OWN_EXPORT, which returns one page of decrypted offers as the lines of an export file.
 * Unlike OWN_OFFERS, it also reports offers whose group index is gone. */
enum fc_err fc_service_own_export(struct fc_call *call)
{
    enum { PAGE_OFFERS = 256 };
    struct listing listing = {.page = {.call = call, .max = PAGE_OFFERS}, .add = add_exported};
    struct fc_hash after, participant = fc_message_get_hash(&call->in);
    bool has_after = fc_message_get_hash_or_nil(&call->in, &after);
    enum fc_err err = open_owner(call, &participant, &listing.owner);
    listing.needs_next_batch = true;
    while (listing.needs_next_batch && err == FC_OK) {
        err = list_next_batch(&listing, &after, has_after);
        has_after = true;
    }

    fc_pack_array(&call->body, 5);
    fc_pack_bin(&call->body, fc_buf_span(&listing.page.items));
    fc_pack_uint(&call->body, listing.page.count);
    fc_pack_uint(&call->body, listing.failed);
    fc_pack_str(&call->body, fc_span_str(listing.problem ? listing.problem : ""));
    fc_message_put_hash_or_nil(&call->body, listing.page.more ? &after : nullptr);
    fc_buf_finish(&listing.page.items);
    fc_group_owner_finish(&listing.owner);
    /* FC_E_MISSING before any offer means that the feed is empty. */
    return err == FC_E_MISSING && listing.page.count == 0 ? FC_OK : err;
}

/* Appends the offer whose real key has this hash. */
static enum fc_err find_offer(struct fc_group_owner *owner, const struct fc_hash *key_hash,
                              bool with_document, struct fc_buf *out)
{
    struct fc_entry entry;
    if (!owner->has_index)
        return FC_E_MISSING;
    const struct fc_restricted_id id = fc_group_owner_offer_id(owner, key_hash);
    const struct fc_hash stored = fc_key_hash(fc_span_str(id.text));
    const enum fc_err err = fc_group_owner_entry(owner, &stored, &entry);
    return err == FC_OK ? put_offer(owner, &entry, with_document, out) : err;
}

/* Handles OWN_OFFER, which returns one offer with its document, given the hash of its real key. */
enum fc_err fc_service_own_offer(struct fc_call *call)
{
    struct fc_group_owner owner;
    struct fc_hash participant = fc_message_get_hash(&call->in);
    struct fc_hash key_hash = fc_message_get_hash(&call->in);
    enum fc_err err = open_owner(call, &participant, &owner);
    if (err == FC_OK)
        err = find_offer(&owner, &key_hash, true, &call->body);
    fc_group_owner_finish(&owner);
    return err;
}

/* Appends a public entry in the form of an offer without a group. A document that is missing, taken
 * down or damaged is left empty. */
static enum fc_err find_public(struct fc_call *call, const struct fc_hash *participant,
                               const struct fc_hash *key_hash, bool with_document,
                               struct fc_buf *out)
{
    struct fc_own_offer found = {.entry.participant = *participant,
                                 .encrypted_key_hash = *key_hash};
    struct fc_entry *entry = &found.entry.entry;
    struct fc_buf entry_buf = {}, content = {};
    enum fc_err err = fc_replica_entry(call->replica, participant, key_hash, &entry_buf, entry);
    if (err == FC_OK && with_document) {
        err = fc_replica_content(call->replica, participant, key_hash, &content);
        if (err == FC_OK)
            found.document = fc_buf_span(&content);
        else if (err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_CORRUPT)
            err = FC_OK;
    }
    if (err == FC_OK) {
        found.entry.hidden = fc_replica_hidden(call->replica, participant, entry->version);
        fc_own_offer_put(out, &found);
    }
    fc_buf_finish(&entry_buf);
    fc_buf_finish(&content);
    return err;
}

/* Handles OWN_ENTRIES, which finds entries of any audience by the hashes of their real keys. It
 * answers as many as fit into a page. A restricted offer that the node cannot open counts as
 * missing; fc_write_decide refuses to replace it. */
enum fc_err fc_service_own_entries(struct fc_call *call)
{
    struct fc_group_owner owner;
    struct fc_page page = {.call = call, .max = FC_OPS_MAX};
    struct fc_hash participant = fc_message_get_hash(&call->in), key_hash;
    const struct fc_span hashes = fc_unpack_bin(&call->in, FC_OPS_MAX * sizeof key_hash);
    const bool with_documents = fc_unpack_uint(&call->in, 1) == 1;
    enum fc_err err = fc_call_ready(call);
    const bool opens_offers = open_owner(call, &participant, &owner) == FC_OK;
    for (size_t i = 0; i < hashes.len / sizeof key_hash && err == FC_OK && fc_page_room(&page);
         i++) {
        memcpy(&key_hash, hashes.data + (i * sizeof key_hash), sizeof key_hash);
        err = find_public(call, &participant, &key_hash, with_documents, &page.items);
        if (err == FC_E_MISSING && opens_offers)
            err = find_offer(&owner, &key_hash, with_documents, &page.items);
        if (err != FC_OK && !fc_group_error_is_fatal(err)) {
            fc_pack_nil(&page.items);
            err = FC_OK;
        }
        page.count++;
    }
    fc_group_owner_finish(&owner);
    call->text[0] = 0;
    return fc_page_end(&page, err);
}

/* Handles ENCRYPTED_KEYS, which maps the hashes of real keys to the key hashes of the encrypted
 * entries. Both lists are hashes back to back. The result is empty if there are no groups. */
enum fc_err fc_service_encrypted_keys(struct fc_call *call)
{
    struct fc_group_owner owner;
    struct fc_hash participant = fc_message_get_hash(&call->in), key_hash;
    const struct fc_span keys = fc_unpack_bin(&call->in, FC_OPS_MAX * sizeof key_hash);
    struct fc_buf encrypted = {};
    enum fc_err err = open_owner(call, &participant, &owner);
    for (size_t at = 0; err == FC_OK && owner.has_index && at + sizeof key_hash <= keys.len;
         at += sizeof key_hash) {
        memcpy(key_hash.b, keys.data + at, sizeof key_hash);
        const struct fc_restricted_id id = fc_group_owner_offer_id(&owner, &key_hash);
        key_hash = fc_key_hash(fc_span_str(id.text));
        fc_buf_append(&encrypted, key_hash.b, sizeof key_hash);
    }
    if (err == FC_OK)
        err = fc_buf_check(&encrypted);
    if (err == FC_OK) {
        fc_pack_array(&call->body, 1);
        fc_pack_bin(&call->body, fc_buf_span(&encrypted));
    }
    fc_buf_finish(&encrypted);
    fc_group_owner_finish(&owner);
    return err;
}

static int compare_names(const void *a, const void *b)
{
    return strcmp(a, b);
}

/* Handles GROUPS, which lists the names of the groups in sorted order. */
enum fc_err fc_service_groups(struct fc_call *call)
{
    struct fc_group_owner owner;
    struct fc_hash participant = fc_message_get_hash(&call->in);
    enum fc_err err = open_owner(call, &participant, &owner);
    char (*names)[FC_RESTRICTED_NAME_BYTES_MAX + 1] =
        calloc(owner.index.member_count + 1, sizeof *names);
    uint32_t count = 0;
    if (err == FC_OK && !names)
        err = FC_E_NOMEM;
    /* The index has the form of a group, whose members are the key hashes of the groups'
     * entries. */
    for (size_t i = 0; i < owner.index.member_count && err == FC_OK; i++) {
        struct fc_restricted_group group;
        bool is_stale;
        err = fc_group_owner_load(&owner, &owner.index.members[i].participant, &group, &is_stale);
        if (err == FC_OK)
            memcpy(names[count++], group.name, sizeof *names);
        if (!fc_group_error_is_fatal(err) && err != FC_E_AGAIN)
            err = FC_OK; /* skip a group that cannot be opened */
        fc_restricted_group_finish(&group);
    }

    if (err == FC_OK) {
        qsort(names, count, sizeof *names, compare_names);
        fc_json_array(fc_call_json(call), "groups");
        for (uint32_t i = 0; i < count; i++)
            fc_json_text(fc_call_json(call), nullptr, names[i]);
    }
    free(names);
    fc_group_owner_finish(&owner);
    return err;
}

static enum fc_err put_member(struct fc_roster *roster, const struct fc_hash *provider,
                              const struct fc_restricted_group *group, const struct fc_hash *id,
                              struct fc_json *json)
{
    const struct fc_restricted_member *listed = fc_roster_find_group_member(group, id);
    struct fc_participant member;
    enum fc_reader_state state = FC_READER_UNKNOWN;
    struct fc_key key;
    enum fc_err err = fc_roster_find(roster, provider, group, id, &state, &key);
    /* A member that may read is pending until the group's entry lists its current key. A group
     * without keys is the built-in one before its first use, and has no entry to wait for. */
    if (state == FC_READER_READS && group->key_count > 0 &&
        (!listed || !fc_key_eq(&listed->reading_key, &key))) {
        state = FC_READER_PENDING;
    }
    bool is_known = fc_ledger_participant(fc_replica_ledger(roster->replica), id, &member) == FC_OK;
    fc_json_object(json, nullptr);
    fc_json_hash(json, "participant", id);
    fc_json_span(json, "name", is_known ? member.certificate->certificate.name : fc_span_str(""));
    fc_json_text(json, "state", fc_reader_state_name(state));
    fc_json_end(json);
    return err;
}

/* Leaves out the provider itself. The members of the built-in group are all participants that are
 * not revoked. */
static enum fc_err put_members(struct fc_call *call, const struct fc_hash *provider,
                               const struct fc_restricted_group *group, bool is_built_in)
{
    const struct fc_ledger *ledger = fc_replica_ledger(call->replica);
    struct fc_roster roster = {.replica = call->replica,
                               .home = call->service->home,
                               .board = call->service->board,
                               .now_ms = call->now_ms};
    struct fc_json *json = fc_call_json(call);
    enum fc_err err = FC_OK;
    fc_json_text(json, "name", group->name);
    fc_json_uint(json, "keys", group->key_count);
    fc_json_array(json, "members");
    size_t total = is_built_in ? fc_ledger_participant_count(ledger) : group->member_count;
    for (size_t i = 0; i < total && err == FC_OK; i++) {
        struct fc_participant member = {};
        if (is_built_in)
            fc_ledger_participant_at(ledger, i, &member);
        else
            member.id = group->members[i].participant;
        if (!member.revocation && !fc_hash_eq(&member.id, provider))
            err = put_member(&roster, provider, group, &member.id, json);
    }
    fc_roster_finish(&roster);
    return err;
}

/* Handles GROUP, which lists the members of one group and says whether each can read. */
enum fc_err fc_service_group(struct fc_call *call)
{
    struct fc_group_owner owner;
    struct fc_restricted_group group = {};
    struct fc_hash participant = fc_message_get_hash(&call->in);
    char *name = (char *)fc_span_dup(fc_unpack_str(&call->in, FC_TEXT_BYTES_MAX));
    bool is_stale, is_built_in = name && strcmp(name, FC_GROUP_OF_MEMBERS) == 0;
    enum fc_err err = open_owner(call, &participant, &owner);
    if (err == FC_OK && !name)
        err = FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_group_owner_load_named(&owner, name, &group, &is_stale);
    /* FC_E_ARG means that there is no such group. The built-in group has no entry until its first
     * use, so discard the error message and list its members anyway. */
    if (err == FC_E_ARG && is_built_in) {
        (void)snprintf(group.name, sizeof group.name, "%s", name);
        call->text[0] = '\0';
        err = FC_OK;
    }
    if (err == FC_OK)
        err = put_members(call, &participant, &group, is_built_in);
    free(name);
    fc_restricted_group_finish(&group);
    fc_group_owner_finish(&owner);
    return err;
}
