/* Handlers for AS_READER and VIEWS.
 *
 * A private view is a replica that holds, decrypted, the restricted offers that one reading key
 * opens (node/state/restricted/private_views.h). AS_READER wraps another request, and answers it
 * from a participant's views together with the public replica. VIEWS reports the status of all
 * views. */

#include "node/control/rpc/call.h"
#include "node/control/rpc/entry_filter.h"
#include "node/control/rpc/offers.h"
#include "node/os/clock.h"
#include "node/state/restricted/private_views.h"
#include "store/derived/changelog/precedence.h"
#include "store/derived/rules/verdict.h"
#include "store/util/append.h"

/* How long a running node spends updating views before it answers FC_E_AGAIN. */
enum { PREPARE_US = 30 * 1000 };

/* The sources of a read are the private views, followed by the public replica, whose index is
 * therefore `view_count`. An entry in an earlier source hides the same entry in a later one. */
static struct fc_replica *source_at(const struct fc_call *call, size_t index)
{
    return index < call->view_count ? call->views[index] : call->replica;
}

/* Sets `*index` to the first view that has the entry, or else to the index of the public
 * replica. */
static enum fc_err find_source(const struct fc_call *call, const struct fc_hash *participant,
                               const struct fc_hash *key_hash, size_t *index)
{
    struct fc_buf entry_buf = {};
    struct fc_entry entry;
    enum fc_err err = FC_E_MISSING;
    for (*index = 0; *index < call->view_count; (*index)++) {
        err = fc_replica_entry(call->views[*index], participant, key_hash, &entry_buf, &entry);
        if (err != FC_E_MISSING)
            break;
    }
    fc_buf_finish(&entry_buf);
    return err == FC_E_MISSING ? FC_OK : err;
}

static void put_entry(const struct fc_call *call, size_t source, const struct fc_hash *participant,
                      const struct fc_entry *entry, struct fc_buf *out)
{
    const struct fc_message_entry message = {
        .participant = *participant,
        .entry = *entry,
        .hidden = fc_replica_hidden(call->replica, participant, entry->version),
        .opened = source < call->view_count};
    fc_message_put_entry(out, &message);
}

/* -- LIST -------------------------------------------------------------------------------------- */

/* The sources are merged in order of key hash: each step takes the lowest of their next entries. */
struct next_entry {
    const struct fc_call *call;
    struct fc_hash participant, key_hash;
    size_t source;        /* the index of the source that is being read */
    struct fc_buf packed; /* the lowest entry so far; empty if there is none */
    struct fc_entry_filter filter;
    bool is_sent; /* the filter passes that entry */
};

/* Keeps the entry if its key hash is the lowest so far. Returns FC_E_AGAIN to stop the scan,
 * because only the first entry of each source matters. */
static enum fc_err keep_lowest(void *ctx, const struct fc_entry *entry)
{
    struct next_entry *next = ctx;
    if (next->packed.len == 0 || fc_hash_cmp(&entry->key_hash, &next->key_hash) < 0) {
        next->key_hash = entry->key_hash;
        next->is_sent = fc_entry_filter_sends(&next->filter, entry);
        fc_buf_clear(&next->packed);
        put_entry(next->call, next->source, &next->participant, entry, &next->packed);
    }
    return FC_E_AGAIN;
}

/* Finds the entry with the lowest key hash after `after` in any source, and leaves it in
 * `next->packed`. If `after` is NULL, the search starts at the beginning. */
static enum fc_err find_next(struct next_entry *next, const struct fc_hash *after)
{
    fc_buf_clear(&next->packed);
    for (next->source = 0; next->source <= next->call->view_count; next->source++) {
        enum fc_err err = fc_replica_entries_all(source_at(next->call, next->source),
                                                 &next->participant, after, keep_lowest, next);
        if (err != FC_OK && err != FC_E_AGAIN && err != FC_E_MISSING)
            return err;
    }
    return fc_buf_check(&next->packed);
}

static enum fc_err handle_list(struct fc_call *call)
{
    struct fc_hash after;
    struct next_entry next = {.call = call, .participant = fc_message_get_hash(&call->in)};
    bool resumed = fc_message_get_hash_or_nil(&call->in, &after);
    struct fc_page page = {.call = call, .max = (uint32_t)fc_unpack_uint(&call->in, UINT16_MAX)};
    next.filter = fc_entry_filter_unpack(&call->in);
    enum fc_err err = fc_call_ready(call);
    for (; err == FC_OK; resumed = true) {
        err = find_next(&next, resumed ? &after : nullptr);
        if (err != FC_OK || next.packed.len == 0)
            break;
        after = next.key_hash;
        if (!next.is_sent)
            continue;
        if (!fc_page_room(&page))
            break;
        fc_buf_append(&page.items, next.packed.data, next.packed.len);
        page.count++;
    }
    fc_buf_finish(&next.packed);
    return fc_page_end(&page, err);
}

/* -- FIND -------------------------------------------------------------------------------------- */

struct search {
    const struct fc_call *call;
    const struct fc_hash *only; /* the participant whose entry is wanted, or NULL for all */
    size_t source;
    struct fc_buf found;
    uint32_t count;
};

/* Adds one participant's entry to the results, unless an earlier source has it too. */
static enum fc_err put_holder(void *ctx, const struct fc_hash *participant,
                              const struct fc_entry *entry)
{
    struct search *search = ctx;
    size_t first;
    if (search->only && !fc_hash_eq(search->only, participant))
        return FC_OK;
    enum fc_err err = find_source(search->call, participant, &entry->key_hash, &first);
    if (err == FC_OK && first == search->source) {
        put_entry(search->call, first, participant, entry, &search->found);
        search->count++;
    }
    if (err != FC_OK)
        return err;
    return fc_buf_check(&search->found);
}

static enum fc_err handle_find(struct fc_call *call)
{
    struct fc_hash participant;
    bool has_participant = fc_message_get_hash_or_nil(&call->in, &participant);
    struct fc_hash key_hash = fc_key_hash(fc_unpack_str(&call->in, FC_KEY_BYTES_MAX));
    struct search search = {.call = call, .only = has_participant ? &participant : nullptr};
    enum fc_err err = fc_call_ready(call);
    for (; search.source <= call->view_count && err == FC_OK; search.source++)
        err = fc_precedence_holders(source_at(call, search.source), &key_hash, put_holder, &search);
    fc_pack_array(&call->body, search.count);
    fc_buf_append(&call->body, search.found.data, search.found.len);
    fc_buf_finish(&search.found);
    return err == FC_OK && search.count == 0 ? FC_E_MISSING : err;
}

/* -- CONTENT, EXTRAS and VERDICT --------------------------------------------------------------- */

/* Finds the source of the entry that the arguments name, without consuming them. */
static enum fc_err peek_source(const struct fc_call *call, size_t *index)
{
    struct fc_unpack in = call->in;
    struct fc_hash participant = fc_message_get_hash(&in);
    struct fc_hash key_hash = fc_message_get_hash(&in);
    return find_source(call, &participant, &key_hash, index);
}

static enum fc_err handle_content(struct fc_call *call, struct fc_private_snapshot *snapshot)
{
    size_t source;
    enum fc_err err = peek_source(call, &source);
    if (err != FC_OK)
        return err;
    call->replica = source_at(call, source);
    err = fc_service_content(call);
    if (err != FC_E_CORRUPT || source == call->view_count)
        return err;
    /* A view is derived data, so report its damage and have the client try again. */
    fc_private_snapshot_report_damage(snapshot, source);
    return FC_E_AGAIN;
}

static enum fc_err handle_extras(struct fc_call *call)
{
    size_t source;
    const enum fc_err err = peek_source(call, &source);
    if (err != FC_OK)
        return err;
    call->replica = source_at(call, source);
    return fc_service_extras(call);
}

/* Restricted offers are not validated, so they get a fixed response. */
static enum fc_err handle_verdict(struct fc_call *call)
{
    static const char unchecked[] =
        "{\"conforms\":\"unchecked\",\"detail\":\"restricted offers are not checked against the "
        "rules\",\"results\":[]}";
    static const struct fc_hash nobody;
    enum fc_verdict state;
    size_t source;
    enum fc_err err = peek_source(call, &source);
    if (err != FC_OK)
        return err;
    if (source == call->view_count)
        return fc_service_verdict(call);

    /* Looking up a dummy entry shows whether any rules are in force. */
    err = fc_verdict_of(call->replica, &nobody, &nobody, &state);
    fc_buf_text(&call->body, state == FC_VERDICT_NONE ? "{}" : unchecked);
    return err;
}

/* -- AS_READER --------------------------------------------------------------------------------- */

static enum fc_err dispatch(struct fc_call *call, uint64_t verb,
                            struct fc_private_snapshot *snapshot)
{
    switch (verb) {
    case FC_VERB_SEARCH:
        return fc_service_search(call);
    case FC_VERB_LIST:
        return handle_list(call);
    case FC_VERB_FIND:
        return handle_find(call);
    case FC_VERB_CONTENT:
        return handle_content(call, snapshot);
    case FC_VERB_EXTRAS:
        return handle_extras(call);
    case FC_VERB_VERDICT:
        return handle_verdict(call);
    case FC_VERB_LABELS:
        return call->view_count > 0 ? fc_service_labels(call) : FC_E_DENIED;
    default:
        return FC_E_ARG;
    }
}

static void explain_error(struct fc_call *call, enum fc_err err)
{
    if (err == FC_E_DENIED)
        fc_call_say(call, "this node has no usable reading key of that participant: run fedcat "
                          "reading-key new, or import its key");
    else if (err == FC_E_AGAIN)
        fc_call_say(call, "the node is still opening this reader's offers: see fedcat status");
    else if (err == FC_E_BOUND)
        fc_call_say(call, "the reader has more than %d reading keys here: delete the old ones",
                    FC_PRIVATE_SNAPSHOT_VIEWS_MAX);
    else
        fc_call_say(call, "cannot update the reader's folder in views/");
}

/* Whether this call may use the views. Using a view also updates it, so the call must run on the
 * thread that writes the replica, and outside a write transaction. A commit number of 0 identifies
 * that thread, because only the read-only replicas of other threads have such a number. */
static bool may_use_views(const struct fc_call *call)
{
    return call->service->private_views && fc_replica_commit_number(call->replica) == 0 &&
           !fc_replica_writing(call->replica);
}

/* Handles AS_READER, whose arguments are [participant, the wrapped verb, that verb's packed
 * arguments]. */
enum fc_err fc_service_as_reader(struct fc_call *call)
{
    struct fc_private_views *views = call->service->private_views;
    struct fc_private_snapshot snapshot;
    struct fc_hash reader = fc_message_get_hash(&call->in);
    uint64_t verb = fc_unpack_uint(&call->in, INT16_MAX);
    struct fc_span arguments = fc_unpack_bin(&call->in, FC_REQUEST_BYTES_MAX);
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    if (!may_use_views(call))
        return FC_E_DENIED;

    fc_service_refresh_offers(call->service);
    /* Bring the reader's views up to date. A running node, which has a `core`, limits the time for
     * that so as not to block its event loop. */
    uint64_t deadline_us = call->service->core ? fc_clock_mono_us() + PREPARE_US : UINT64_MAX;
    err = fc_private_views_catch_up_participant(views, &reader, deadline_us);
    if (err == FC_OK)
        err = fc_private_snapshot_begin(views, call->replica, &reader, 1, &snapshot);
    if (err != FC_OK) {
        if (err == FC_E_MISSING)
            err = FC_E_DENIED;
        explain_error(call, err);
        return err;
    }

    /* Continue with the wrapped request's arguments. */
    call->views = snapshot.views;
    call->view_count = snapshot.count;
    fc_unpack_init(&call->in, arguments);
    fc_unpack_array(&call->in, 0, UINT8_MAX);
    err = dispatch(call, verb, &snapshot);
    call->views = nullptr;
    fc_private_snapshot_end(&snapshot);
    return err;
}

/* -- VIEWS ------------------------------------------------------------------------------------- */

static void put_view(void *ctx, const struct fc_private_view_status *status)
{
    struct fc_call *call = ctx;
    struct fc_json *json = fc_call_json(call);
    struct fc_participant member;
    const struct fc_ledger *ledger = fc_replica_ledger(call->replica);
    const bool is_known = fc_ledger_participant(ledger, &status->participant, &member) == FC_OK;
    fc_json_object(json, nullptr);
    fc_json_text(json, "name", status->name);
    fc_json_hash(json, "participant", &status->participant);
    if (is_known)
        fc_json_span(json, "participant_name", member.certificate->certificate.name);
    fc_json_uint(json, "entries", status->entries);
    fc_json_uint(json, "damaged", status->damaged);
    fc_json_uint(json, "waiting", status->waiting);
    if (call->service->core)
        fc_json_uint(json, "backlog_feeds", status->backlog);
    else
        fc_json_null(json, "backlog_feeds");
    fc_json_bool(json, "ready", status->ready);
    fc_json_text(json, "problem",
                 status->failure == FC_OK ? nullptr : fc_err_text(status->failure));
    fc_json_end(json);
}

enum fc_err fc_service_views(struct fc_call *call)
{
    enum fc_err err = fc_call_ready(call);
    fc_json_array(fc_call_json(call), "private_views");
    if (err == FC_OK && may_use_views(call))
        err = fc_private_views_status(call->service->private_views, call->service->core != nullptr,
                                      put_view, call);
    return err;
}
