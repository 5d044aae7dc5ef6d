/* Stores a plan's changes and findings, and releases the changes that are not held. */
#include "node/control/change/internal.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "node/formats/sheet/sheet.h"
#include "store/util/os/resident_budget.h"

enum {
    KEY_BYTES = 16, /* of a key's hash, in the plan's `keys` */
    TEXT_COUNT = 6,
};

/* An interruption between two stages leaves no size without its service. */
enum stage { OTHER_PUTS, SIZES, RESTRICTED_SERVICES, DELETED_SIZES, OTHER_CHANGES };
static_assert((int)DELETED_SIZES == FC_PLAN_PUT_STAGES && OTHER_CHANGES + 1 == FC_PLAN_STAGES);

/* -- items ------------------------------------------------------------------------------------- */

struct fc_plan_key *fc_plan_key(const struct fc_plan *plan, const struct fc_hash *key_hash)
{
    return fc_hash_map_get(&plan->keys, fc_span(key_hash->b, KEY_BYTES));
}

enum fc_err fc_plan_add_key(struct fc_plan *plan, const struct fc_hash *key_hash, uint32_t item,
                            const char *place)
{
    alignas(struct fc_plan_key) char value[sizeof(struct fc_plan_key) + FC_KEY_BYTES_MAX + 1];
    struct fc_plan_key *key = (struct fc_plan_key *)(void *)value;
    const size_t place_len = place ? strnlen(place, FC_KEY_BYTES_MAX) : 0;
    key->item = item;
    *(char *)mempcpy(key->place, place ? place : "", place_len) = 0;
    return fc_hash_map_add(&plan->keys, fc_span(key_hash->b, KEY_BYTES), key,
                           sizeof *key + place_len + 1);
}

const char *fc_plan_place(const struct fc_plan *plan, const struct fc_hash *key_hash)
{
    const struct fc_plan_key *key = fc_plan_key(plan, key_hash);
    return key ? key->place : nullptr;
}

struct fc_plan_item *fc_plan_item_of(const struct fc_plan *plan, const struct fc_hash *key_hash)
{
    const struct fc_plan_key *key = fc_plan_key(plan, key_hash);
    return key && key->item != FC_PLAN_NO_ITEM ? &plan->items[key->item] : nullptr;
}

const char *fc_plan_key_of(const struct fc_plan *plan, const struct fc_plan_item *item)
{
    return (const char *)plan->texts.bytes + item->texts;
}

struct fc_span fc_plan_document_of(const struct fc_plan *plan, const struct fc_plan_item *item)
{
    return fc_span(plan->texts.bytes + item->document, item->document_len);
}

static enum fc_err store_text(struct fc_plan *plan, const char *text)
{
    return fc_spill_text_add(&plan->texts, text ? fc_span(text, strlen(text) + 1) : fc_span("", 1));
}

enum fc_err fc_plan_keep_old(struct fc_plan *plan, struct fc_plan_item *item,
                             const struct fc_feed_item *old)
{
    item->old_texts = plan->texts.len;
    enum fc_err err = fc_spill_text_add(&plan->texts, old->media_type);
    if (err == FC_OK)
        err = store_text(plan, nullptr);
    if (err == FC_OK)
        err = fc_spill_text_add(&plan->texts, old->document);
    item->old_document_len = err == FC_OK ? old->document.len : 0;
    return err;
}

bool fc_plan_only_moves(const struct fc_plan_item *item)
{
    const fc_hazards of_the_edit =
        FC_HAZARD_PRICE | FC_HAZARD_LOSES | FC_HAZARD_UNREAD | FC_HAZARD_HIDDEN;
    return item->held && !(item->held & ~of_the_edit) && fc_plan_restricts(item) &&
           item->old_document_len > 0;
}

uint8_t fc_plan_stage_of(const struct fc_plan_item *item)
{
    if (item->kind != FC_OP_PUT)
        return item->is_size ? DELETED_SIZES : OTHER_CHANGES;
    if (item->service)
        return SIZES;
    return item->has_sizes ? RESTRICTED_SERVICES : OTHER_PUTS;
}

static unsigned effects_of(const struct fc_plan_item *item)
{
    if (item->kind != FC_OP_PUT)
        return FC_CHANGE_EDITS;
    if (!item->exists || item->was_withheld)
        return FC_CHANGE_NEW;
    if (item->audience == item->old_audience)
        return FC_CHANGE_EDITS;
    return item->held ? FC_CHANGE_MOVES : FC_CHANGE_EDITS | FC_CHANGE_MOVES;
}

struct fc_change fc_plan_change_of(const struct fc_plan *plan, const struct fc_plan_item *item)
{
    struct fc_change change = {.kind = item->kind,
                               .document = fc_plan_document_of(plan, item),
                               .status = item->status,
                               .row = item->row,
                               .names_its_entry = item->names_its_entry,
                               .key_hash = item->key_hash,
                               .effects = effects_of(item),
                               .group = fc_plan_feed_group(plan->feed, item->audience),
                               .stage = fc_plan_stage_of(item)};
    const char **texts[TEXT_COUNT] = {&change.key,   &change.media_type, &change.place,
                                      &change.title, &change.worksheet,  &change.fields};
    const char *at = fc_plan_key_of(plan, item);
    for (size_t i = 0; i < TEXT_COUNT; i++) {
        *texts[i] = at;
        at += strlen(at) + 1;
    }
    if (item->old_document_len > 0 && (item->document_len == 0 || item->held)) {
        change.media_type = (const char *)plan->texts.bytes + item->old_texts;
        change.document = fc_span(strchr(change.media_type, 0) + 1, item->old_document_len);
    }
    return change;
}

enum fc_err fc_plan_store_item(struct fc_plan *plan, struct fc_plan_item item,
                               const struct fc_change *change)
{
    const char *const texts[TEXT_COUNT] = {change->key,   change->media_type, change->place,
                                           change->title, change->worksheet,  change->fields};
    enum fc_err err = FC_OK;
    if (plan->item_count == FC_PLAN_NO_ITEM ||
        !fc_spill_room(plan->items, plan->item_count, plan->item_cap))
        return FC_E_NOMEM;
    item.texts = plan->texts.len;
    for (size_t i = 0; i < TEXT_COUNT && err == FC_OK; i++)
        err = store_text(plan, texts[i]);
    item.document = plan->texts.len;
    item.document_len = change->document.len;
    if (err == FC_OK)
        err = fc_spill_text_add(&plan->texts, change->document);
    if (err == FC_OK)
        err = fc_plan_add_key(plan, &item.key_hash, (uint32_t)plan->item_count, change->place);
    if (err == FC_OK)
        plan->items[plan->item_count++] = item;
    fc_resident_step();
    return err;
}

void fc_plan_note_restricted(struct fc_plan *plan)
{
    plan->is_mixed = !fc_plan_states_audience(plan);
}

enum fc_err fc_plan_describe(struct fc_plan *plan, struct fc_span bytes,
                             const struct fc_document_extras *extras, struct fc_document *out)
{
    const enum fc_err err =
        fc_document_index_cached(&plan->names, bytes, extras, out, nullptr, nullptr);
    if (err != FC_OK)
        *out = (struct fc_document){};
    return err == FC_E_NOMEM ? err : FC_OK;
}

/* -- findings ---------------------------------------------------------------------------------- */

enum fc_err fc_plan_add_finding(struct fc_plan *plan, struct fc_plan_item *item,
                                const struct fc_hazard_finding *finding)
{
    if (!(plan->checked & finding->hazard))
        return FC_OK;
    if (item && !plan->is_deciding)
        item->found |= finding->hazard;
    else if (item)
        item->held |= finding->hazard & plan->holding;
    return fc_hazard_findings_add(&plan->findings, finding);
}

enum fc_err fc_plan_find(struct fc_plan *plan, struct fc_plan_item *item, enum fc_hazard hazard,
                         struct fc_sheet_problem problem, const char *format, ...)
{
    char message[FC_PLAN_MESSAGE_BYTES];
    const struct fc_change change = fc_plan_change_of(plan, item);
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    problem.message = fc_sheet_printable(message);
    problem.worksheet = change.worksheet;
    problem.row = change.row;
    return fc_plan_add_finding(plan, item,
                               &(struct fc_hazard_finding){hazard, change.key, problem});
}

/* -- releasing --------------------------------------------------------------------------------- */

static bool is_released(const struct fc_plan_item *item)
{
    return !item->is_void && !item->is_protected && (!item->held || fc_plan_only_moves(item));
}

bool fc_plan_release(const struct fc_plan *plan, struct fc_plan_cursor *cursor,
                     struct fc_change *out)
{
    while (cursor->stage < FC_PLAN_STAGES && !plan->is_stopped) {
        while (cursor->item < plan->item_count) {
            const struct fc_plan_item *item = &plan->items[cursor->item++];
            if (fc_plan_stage_of(item) != cursor->stage || item->audience != cursor->audience ||
                !is_released(item))
                continue;
            *out = fc_plan_change_of(plan, item);
            fc_resident_step();
            return true;
        }
        cursor->item = 0;
        if (++cursor->audience == fc_plan_feed_audience_count(plan->feed)) {
            cursor->audience = FC_PLAN_PUBLIC;
            cursor->stage++;
        }
    }
    return false;
}

struct fc_audience fc_plan_audience_of(const struct fc_plan *plan, const struct fc_change *change)
{
    struct fc_audience audience = {.otherwise = FC_AUDIENCE_PUBLIC_IF_NEW};
    if (change->kind != FC_OP_PUT)
        return audience;
    audience.group = change->group;
    /* The node would refuse to expose a restricted offer, even if the user has accepted that. */
    const bool accepts_exposure =
        (plan->checked & ~plan->holding & FC_HAZARD_EXPOSES) && plan->options.input != FC_PLAN_ROWS;
    audience.is_public = !change->group && (plan->options.audience.is_public || accepts_exposure);
    return audience;
}

struct fc_op fc_change_op(const struct fc_change *change)
{
    struct fc_op op = {.kind = change->kind,
                       .key = fc_span_str(change->key),
                       .key_hash = change->key_hash,
                       .status = change->status};
    if (change->kind == FC_OP_PUT) {
        op.media_type = fc_span_str(change->media_type);
        op.size = change->document.len;
    }
    return op;
}

enum fc_err fc_plan_each(const struct fc_plan *plan, fc_change_visit *each, void *ctx)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < plan->item_count && err == FC_OK; i++) {
        if (!is_released(&plan->items[i]))
            continue;
        const struct fc_change change = fc_plan_change_of(plan, &plan->items[i]);
        err = each(ctx, &change);
        fc_resident_step();
    }
    return err;
}

uint64_t fc_plan_unchanged(const struct fc_plan *plan)
{
    return plan->unchanged;
}
