#include "node/daemon/forward/destination.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/home/hash_folder.h"
#include "store/util/list.h"

enum { RETRY_FIRST_MS = 1000, RETRY_LONGEST_MS = 5 * 60 * 1000, RETRY_DOUBLINGS = 16 };

static void postpone(struct fc_retry *retry, uint64_t now_ms)
{
    uint64_t doublings = retry->failures < RETRY_DOUBLINGS ? retry->failures : RETRY_DOUBLINGS;
    uint64_t wait_ms = (uint64_t)RETRY_FIRST_MS << doublings;
    retry->failures++;
    retry->at_ms = now_ms + (wait_ms < RETRY_LONGEST_MS ? wait_ms : RETRY_LONGEST_MS);
}

/* A retry that is further ahead than the longest back-off is due too, because the clock must have
 * been set back. */
static bool is_retry_due(const struct fc_retry *retry, uint64_t now_ms)
{
    return retry->at_ms <= now_ms || retry->at_ms > now_ms + RETRY_LONGEST_MS;
}

static struct fc_destination_item *find_item(const struct fc_destination *destination,
                                             const struct fc_hash *version)
{
    for (size_t i = 0; i < destination->item_count; i++)
        if (fc_hash_eq(&destination->items[i].version, version))
            return &destination->items[i];
    return nullptr;
}

/* Returns NULL when out of memory, and the item is then sent again. */
static struct fc_destination_item *find_or_add_item(struct fc_destination *destination,
                                                    const struct fc_hash *version)
{
    struct fc_destination_item *item = find_item(destination, version);
    if (!item && fc_list_room_of(destination->items, destination->item_count)) {
        item = &destination->items[destination->item_count++];
        *item = (struct fc_destination_item){.version = *version};
    }
    return item;
}

static void read_retry(const struct fc_json_value *value, struct fc_retry *retry)
{
    if (fc_json_get_uint(value, "failures", &retry->failures) != FC_OK ||
        fc_json_get_uint(value, "retry_ms", &retry->at_ms) != FC_OK)
        *retry = (struct fc_retry){};
}

static void write_retry(struct fc_json *json, const struct fc_retry *retry)
{
    fc_json_uint(json, "failures", retry->failures);
    fc_json_uint(json, "retry_ms", retry->at_ms);
}

static void restore_state(struct fc_destination *destination, const struct fc_json_value *value)
{
    const struct fc_json_value *items = fc_json_get(value, "items");
    const char *failure = fc_json_get_text(value, "failure");
    const char *refusal = fc_json_get_text(value, "refusal");
    read_retry(value, &destination->retry);
    if (fc_json_get_uint(value, "recoveries", &destination->recoveries) != FC_OK)
        destination->recoveries = 0;
    snprintf(destination->failure, sizeof destination->failure, "%s", failure ? failure : "");
    snprintf(destination->refusal, sizeof destination->refusal, "%s", refusal ? refusal : "");
    for (size_t i = 0; i < fc_json_count(items); i++) {
        struct fc_hash version;
        if (fc_json_get_hex32(fc_json_at(items, i), "version", version.b) != FC_OK)
            continue;
        struct fc_destination_item *item = find_or_add_item(destination, &version);
        if (item)
            read_retry(fc_json_at(items, i), &item->retry);
    }
}

struct fc_destination *fc_destination_create(const struct fc_home *home,
                                             enum fc_destination_role role, const char *url)
{
    struct fc_destination *destination = calloc(1, sizeof *destination);
    char *copy = strdup(url);
    if (!destination || !copy) {
        free(destination);
        free(copy);
        return nullptr;
    }
    uint8_t tag = (uint8_t)role;
    destination->role = role;
    destination->url = copy;
    destination->name = fc_hash2("fedcat.dest.1", fc_span(&tag, 1), fc_span_str(url));
    struct fc_json_value *value =
        fc_hash_folder_read_json(home, &fc_folder_destinations, &destination->name);
    if (value)
        restore_state(destination, value);
    fc_json_free(value);
    return destination;
}

void fc_destination_destroy(struct fc_destination *destination)
{
    if (!destination)
        return;
    atomic_store(&destination->stop, true);
    fc_delivery_finish(&destination->delivery);
    free(destination->items);
    free(destination->url);
    free(destination);
}

enum fc_err fc_destination_save(struct fc_destination *destination, const struct fc_home *home)
{
    if (!destination->unsaved)
        return FC_OK;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    write_retry(json, &destination->retry);
    fc_json_uint(json, "recoveries", destination->recoveries);
    fc_json_text(json, "failure", destination->failure);
    fc_json_text(json, "refusal", destination->refusal);
    fc_json_array(json, "items");
    for (size_t i = 0; i < destination->item_count; i++) {
        fc_json_object(json, nullptr);
        fc_json_hash(json, "version", &destination->items[i].version);
        write_retry(json, &destination->items[i].retry);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);
    enum fc_err err =
        fc_hash_folder_write_json(home, &fc_folder_destinations, &destination->name, json);
    destination->unsaved = err != FC_OK;
    return err;
}

static const char *display_name(const struct fc_destination *destination)
{
    return destination->role == FC_DESTINATION_WEBHOOK ? "webhook" : destination->url;
}

static void apply_delivery_results(struct fc_destination *destination, const struct fc_log *log,
                                   uint64_t now_ms)
{
    const struct fc_delivery *delivery = &destination->delivery;
    unsigned accepted = 0, newly_refused = 0;
    for (uint32_t i = 0; i < delivery->count; i++) {
        const struct fc_delivery_request *request = &delivery->requests[i];
        if (request->result == FC_DELIVERY_UNSENT)
            continue;
        struct fc_destination_item *item = find_or_add_item(destination, &request->version);
        if (!item)
            continue;
        if (request->result == FC_DELIVERY_ACCEPTED) {
            item->retry = (struct fc_retry){};
            accepted++;
        } else {
            if (item->retry.failures == 0)
                newly_refused++;
            postpone(&item->retry, now_ms);
        }
    }

    const char *name = display_name(destination);
    if (accepted > 0)
        fc_log_say(log, FC_LOG_INFO, "forwarding to %s: %u delivered", name, accepted);
    if (newly_refused > 0)
        fc_log_say(log, FC_LOG_WARNING, "forwarding to %s: %u refused: %s", name, newly_refused,
                   delivery->refusal);
    if (delivery->failure[0] && destination->retry.failures == 0)
        fc_log_say(log, FC_LOG_WARNING, "forwarding to %s failed and will be retried: %s", name,
                   delivery->failure);

    if (delivery->failure[0])
        postpone(&destination->retry, now_ms);
    else
        destination->retry = (struct fc_retry){};
    memcpy(destination->failure, delivery->failure, sizeof destination->failure);
    if (delivery->refusal[0])
        memcpy(destination->refusal, delivery->refusal, sizeof destination->refusal);
    destination->unsaved = true;
}

static bool is_still_pending(const struct fc_work *work, const struct fc_hash *version)
{
    for (size_t i = 0; i < work->count; i++)
        if (fc_hash_eq(&work->items[i].version, version))
            return true;
    return false;
}

void fc_destination_update(struct fc_destination *destination, const struct fc_work *work,
                           const struct fc_log *log, uint64_t now_ms)
{
    struct fc_delivery *delivery = &destination->delivery;
    if (delivery->count > 0 && fc_call_is_done(&delivery->call)) {
        apply_delivery_results(destination, log, now_ms);
        fc_delivery_finish(delivery);
    }

    size_t kept = 0;
    for (size_t i = 0; i < destination->item_count; i++)
        if (is_still_pending(work, &destination->items[i].version))
            destination->items[kept++] = destination->items[i];
    destination->unsaved = destination->unsaved || kept < destination->item_count;
    destination->item_count = kept;
}

void fc_destination_reset_after_recovery(struct fc_destination *destination, uint64_t recoveries)
{
    if (destination->role != FC_DESTINATION_GOVERNOR || destination->recoveries == recoveries ||
        destination->delivery.count > 0)
        return;
    destination->recoveries = recoveries;
    destination->item_count = 0;
    destination->retry.at_ms = 0;
    destination->unsaved = true;
}

bool fc_destination_needs(const struct fc_destination *destination, const struct fc_work_item *item)
{
    if (destination->role == FC_DESTINATION_SPONSOR && item->kind != FC_WORK_FINISHED)
        return false;
    if (destination->role == FC_DESTINATION_WEBHOOK && item->kind == FC_WORK_FINISHED)
        return false;
    const struct fc_destination_item *known = find_item(destination, &item->version);
    return !known || known->retry.failures > 0;
}

bool fc_destination_is_due(const struct fc_destination *destination,
                           const struct fc_work_item *item, uint64_t now_ms)
{
    const struct fc_destination_item *known = find_item(destination, &item->version);
    return fc_destination_needs(destination, item) && is_retry_due(&destination->retry, now_ms) &&
           (!known || is_retry_due(&known->retry, now_ms));
}

void fc_destination_summarise(const struct fc_destination *destination, const struct fc_work *work,
                              struct fc_pending_destination *out)
{
    bool refused = false;
    for (size_t i = 0; i < work->count; i++)
        if (fc_destination_needs(destination, &work->items[i]))
            out->undelivered++;
    for (size_t i = 0; i < destination->item_count; i++)
        refused = refused || destination->items[i].retry.failures > 0;
    snprintf(out->name, sizeof out->name, "%s", display_name(destination));
    if (out->undelivered > 0 && (destination->failure[0] || refused))
        snprintf(out->error, sizeof out->error, "%s",
                 destination->failure[0] ? destination->failure : destination->refusal);
}
