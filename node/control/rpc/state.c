/* What a node holds of the federation, and where others find it. */

#include "net/core/bootstrap_contacts.h"
#include "node/control/rpc/call.h"
#include "node/state/config/bootfile.h"
#include "store/core/replica/bulk_reads.h"
#include "store/util/append.h"

enum fc_err fc_service_digest(struct fc_call *call)
{
    struct fc_digest digest;
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_replica_digest(call->replica, &digest);
    if (err == FC_OK) {
        struct fc_json *json = fc_call_json(call);
        fc_json_hash(json, "digest", &digest.hash);
        fc_json_uint(json, "feeds", digest.feeds);
        fc_json_uint(json, "entries", digest.entries);
        fc_json_uint(json, "bytes", digest.bytes);
    }
    return err;
}

static enum fc_err put_participant(struct fc_call *call, const struct fc_participant *participant,
                                   struct fc_buf *out)
{
    struct fc_message_participant message;
    enum fc_err err = fc_message_participant_of(call->replica, participant, &message);
    if (err == FC_OK)
        fc_message_put_participant(out, &message);
    return err;
}

enum fc_err fc_service_participants(struct fc_call *call)
{
    const struct fc_ledger *ledger = fc_replica_ledger(call->replica);
    struct fc_hash after;
    bool resumed = fc_message_get_hash_or_nil(&call->in, &after);
    struct fc_page page = {.call = call, .max = (uint32_t)fc_unpack_uint(&call->in, UINT16_MAX)};
    enum fc_err err = fc_call_ready(call);
    for (size_t i = 0; i < fc_ledger_participant_count(ledger) && err == FC_OK; i++) {
        struct fc_participant participant;
        fc_ledger_participant_at(ledger, i, &participant);
        if (resumed && fc_hash_cmp(&participant.id, &after) <= 0)
            continue;
        if (!fc_page_room(&page))
            break;
        err = put_participant(call, &participant, &page.items);
        page.count++;
    }
    return fc_page_end(&page, err);
}

enum fc_err fc_service_participant(struct fc_call *call)
{
    struct fc_hash id = fc_message_get_hash(&call->in);
    struct fc_participant participant;
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_ledger_participant(fc_replica_ledger(call->replica), &id, &participant);
    return err == FC_OK ? put_participant(call, &participant, &call->body) : err;
}

enum fc_err fc_service_by_feed_key(struct fc_call *call)
{
    const struct fc_ledger *ledger = fc_replica_ledger(call->replica);
    struct fc_key key;
    fc_unpack_fixed(&call->in, key.b, sizeof key.b);
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant participant;
        fc_ledger_participant_at(ledger, i, &participant);
        if (fc_key_eq(&participant.certificate->certificate.feed_key, &key))
            return put_participant(call, &participant, &call->body);
    }
    return FC_E_MISSING;
}

static enum fc_err put_arrival(void *ctx, const struct fc_arrival *arrival)
{
    struct fc_page *page = ctx;
    if (!fc_page_room(page))
        return FC_E_AGAIN;
    fc_pack_array(&page->items, 3);
    fc_pack_uint(&page->items, arrival->index);
    fc_pack_uint(&page->items, (uint64_t)arrival->type);
    fc_pack_bin(&page->items, arrival->record);
    page->count++;
    return FC_OK;
}

/* The third argument selects the types of record, as for fc_replica_arrivals_of. */
enum fc_err fc_service_records(struct fc_call *call)
{
    uint64_t after = fc_unpack_uint(&call->in, UINT64_MAX);
    struct fc_page page = {.call = call, .max = (uint32_t)fc_unpack_uint(&call->in, UINT16_MAX)};
    const uint32_t types = (uint32_t)fc_unpack_uint(&call->in, UINT32_MAX);
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_replica_arrivals_of(call->replica, types, after, put_arrival, &page);
    return fc_page_end(&page, err);
}

/* Returns NULL if the charter has no successor, or has rival ones. */
static const struct fc_held *only_successor(const struct fc_ledger *ledger,
                                            const struct fc_held *charter)
{
    const struct fc_held *found = NULL;
    const size_t count = fc_ledger_record_count(ledger);
    for (size_t i = 0; i < count; i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (held->record.type != FC_RECORD_CHARTER ||
            !fc_hash_eq(&held->charter.previous, &charter->record.hash))
            continue;
        if (found)
            return NULL;
        found = held;
    }
    return found;
}

/* See FC_CHARTER_LATEST. Returns NULL if there is no charter. */
static const struct fc_held *latest_charter(const struct fc_ledger *ledger)
{
    bool disputed = false;
    const struct fc_held *latest = fc_ledger_charter(ledger, &disputed);
    while (latest && !disputed) {
        const struct fc_held *next = only_successor(ledger, latest);
        if (!next)
            break;
        latest = next;
    }
    return latest;
}

enum fc_err fc_service_charter(struct fc_call *call)
{
    const struct fc_ledger *ledger = fc_replica_ledger(call->replica);
    uint64_t version = fc_unpack_uint(&call->in, UINT64_MAX);
    bool disputed = false;
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    const struct fc_held *held = fc_ledger_charter(ledger, &disputed);
    if (version == FC_CHARTER_LATEST)
        held = latest_charter(ledger);
    else if (version != 0)
        held = fc_ledger_charter_version(ledger, version);
    if (!held)
        return FC_E_MISSING;
    fc_pack_array(&call->body, 2);
    fc_pack_bin(&call->body, held->record.bytes);
    fc_pack_uint(&call->body, disputed);
    return FC_OK;
}

static enum fc_err add_node(struct fc_bootfile *file, const struct fc_key *key,
                            const struct fc_span *endpoints, uint32_t count)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < count && err == FC_OK; i++)
        err = fc_bootfile_add(file, key, endpoints[i]);
    return err;
}

/* This node first, then others that newcomers may well reach, a handful. */
static enum fc_err add_nodes(const struct fc_service *service, struct fc_bootfile *file)
{
    enum { NODES_MAX = 8 };
    const struct fc_ledger *ledger = fc_replica_ledger(service->replica);
    struct fc_span own[FC_ENDPOINTS_MAX];
    struct fc_node others[NODES_MAX], self;
    uint32_t own_count = 0, count = 0;
    for (; own_count < service->announced_count && own_count < FC_ENDPOINTS_MAX; own_count++)
        own[own_count] = fc_span_str(service->announced[own_count]);
    if (own_count == 0 && fc_ledger_node(ledger, &service->node_key, &self) == FC_OK)
        for (; own_count < self.endpoint_count; own_count++)
            own[own_count] = self.endpoints[own_count];
    enum fc_err err = fc_contacts(service->core, ledger, &service->node_key, others,
                                  NODES_MAX - (own_count > 0), &count);
    if (err == FC_OK)
        err = add_node(file, &service->node_key, own, own_count);
    for (uint32_t i = 0; i < count && err == FC_OK; i++)
        err = add_node(file, &others[i].key, others[i].endpoints, others[i].endpoint_count);
    return err;
}

enum fc_err fc_service_bootstrap(struct fc_call *call)
{
    const struct fc_held *charter = fc_ledger_charter_version(fc_replica_ledger(call->replica), 1);
    struct fc_bootfile file = {.federation = fc_replica_federation(call->replica)};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = add_nodes(call->service, &file);
    if (charter)
        fc_buf_put(&file.charter, charter->record.bytes);
    if (err == FC_OK)
        err = fc_buf_check(&file.charter);
    fc_bootfile_json(fc_call_json(call), &file);
    fc_bootfile_finish(&file);
    return err;
}
