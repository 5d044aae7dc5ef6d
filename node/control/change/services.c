/* The services that a plan's sizes name, and what they pass on to them. */
#include "node/control/change/internal.h"

#include <stdlib.h>
#include <string.h>

#include "store/model/description/inheritance.h"
#include "store/util/list.h"

void fc_plan_services_finish(struct fc_plan *plan)
{
    for (size_t i = 0; i < plan->service_count; i++) {
        free(plan->services[i].iri);
        fc_buf_finish(&plan->services[i].statements[0]);
        fc_buf_finish(&plan->services[i].statements[1]);
    }
    free(plan->services);
    fc_hash_map_finish(&plan->service_numbers);
}

bool fc_plan_is_service(const struct fc_document *document)
{
    return document->kind && strcmp(document->kind, "service") == 0 && !document->about.variant_of;
}

static uint32_t known_number(const struct fc_plan *plan, const struct fc_hash *iri_hash)
{
    const uint32_t *number =
        fc_hash_map_get(&plan->service_numbers, fc_span(iri_hash->b, sizeof iri_hash->b));
    return number ? *number : 0;
}

bool fc_plan_has_sizes_of(const struct fc_plan *plan, const struct fc_hash *key_hash)
{
    const uint32_t number = known_number(plan, key_hash);
    return number && plan->services[number - 1].is_named;
}

enum fc_err fc_plan_service_named(struct fc_plan *plan, const char *iri, uint32_t *number)
{
    const struct fc_hash iri_hash = fc_key_hash(fc_span_str(iri));
    *number = known_number(plan, &iri_hash);
    if (*number)
        return FC_OK;
    char *copy = strdup(iri);
    if (!copy || !fc_list_room(plan->services, plan->service_count, plan->service_cap)) {
        free(copy);
        return FC_E_NOMEM;
    }
    plan->services[plan->service_count++] =
        (struct fc_plan_service){.iri = copy, .key_hash = iri_hash};
    *number = (uint32_t)plan->service_count;
    return fc_hash_map_add(&plan->service_numbers, fc_span(iri_hash.b, sizeof iri_hash.b), number,
                           sizeof *number);
}

/* -- a size's link ----------------------------------------------------------------------------- */

static const char link_property[] = "isVariantOf\"";

/* Returns the number of a known service if a document's only link is plainly that service's IRI.
 * `rest` follows the name of the link's property. This spares most sizes the parser. */
static uint32_t plain_link(const struct fc_plan *plan, struct fc_span rest)
{
    if (fc_span_contains(rest, link_property))
        return 0;
    const struct fc_span before = fc_span_take(&rest, '"');
    struct fc_span iri = fc_span_take(&rest, '"');
    const bool is_object = fc_span_contains(before, "{");
    if (is_object) {
        if (!fc_span_eq(iri, fc_span_str("@id")) && !fc_span_eq(iri, fc_span_str("id")))
            return 0;
        (void)fc_span_take(&rest, '"');
        iri = fc_span_take(&rest, '"');
    }
    if (fc_span_contains(before, "[") ||
        (is_object && !fc_span_is_made_of(fc_span_take(&rest, '}'), " \t\r\n")))
        return 0;
    const struct fc_hash iri_hash = fc_key_hash(iri);
    return known_number(plan, &iri_hash);
}

enum fc_err fc_plan_service_of(struct fc_plan *plan, struct fc_span bytes, uint32_t *number)
{
    struct fc_document document;
    *number = 0;
    if (bytes.len == 0 || !(plan->checked & FC_HAZARD_ORPHANS))
        return FC_OK;
    const uint8_t *link = memmem(bytes.data, bytes.len, link_property, strlen(link_property));
    /* A signed token has its text encoded, so it may have any word. */
    if (!link && memchr(bytes.data, '{', bytes.len) && !fc_span_contains_short(bytes, "jwt,", 'j'))
        return FC_OK;
    if (link)
        *number = plain_link(
            plan, fc_span_from(bytes, (size_t)(link - bytes.data) + strlen(link_property)));
    if (*number)
        return FC_OK;
    const size_t known_count = plan->service_count;
    enum fc_err err = fc_plan_describe(
        plan, bytes, &(struct fc_document_extras){.is_assembled = true}, &document);
    if (err == FC_OK && document.about.variant_of)
        err = fc_plan_service_named(plan, document.about.variant_of, number);
    if (plan->service_count > known_count)
        plan->services[known_count].is_optional =
            document.about.service_status != FC_SERVICE_MISSING;
    fc_document_finish(&document);
    return err;
}

/* -- the service's entry ----------------------------------------------------------------------- */

struct resolution {
    struct fc_plan *plan;
    struct fc_plan_service *service;
};

static enum fc_err take_entry(void *ctx, size_t, const struct fc_feed_item *item)
{
    const struct resolution *resolution = ctx;
    struct fc_plan_service *service = resolution->service;
    struct fc_document document;
    if (!item || service->exists)
        return FC_OK;
    enum fc_err err = fc_plan_describe(resolution->plan, item->document, nullptr, &document);
    if (strcmp(item->key, service->iri) == 0 ||
        (document.subject && strcmp(document.subject, service->iri) == 0)) {
        service->key_hash = item->entry.key_hash;
        service->audience = item->entry.audience;
        service->exists = true;
        /* An entry that was taken down cannot be examined. */
        service->is_service = item->document.len == 0 || fc_plan_is_service(&document);
        if (document.kind && fc_inheritance_pack(&document, &service->statements[0]) == FC_E_NOMEM)
            err = FC_E_NOMEM;
    }
    fc_document_finish(&document);
    return err;
}

/* A link names an entry by its key, or else by the subject of its credential. */
enum fc_err fc_plan_resolve_service(struct fc_plan *plan, uint32_t number)
{
    struct resolution resolution = {plan, &plan->services[number - 1]};
    struct fc_plan_service *service = resolution.service;
    const struct fc_hash key_hash = service->key_hash;
    if (service->is_resolved)
        return FC_OK;
    service->is_resolved = true;
    enum fc_err err = FC_OK;
    if (!fc_plan_feed_lacks(plan->feed, &key_hash))
        err = fc_plan_feed_read(plan->feed, &key_hash, 1, take_entry, &resolution);
    if (err != FC_OK || service->exists || fc_plan_place(plan, &key_hash))
        return err;

    uint32_t subject = fc_column_of_subject(fc_span_str(service->iri));
    struct fc_buf found = {};
    size_t count;
    err = fc_plan_feed_look_up(plan->feed, FC_LOOKUP_SUBJECT, &subject, 1, &found);
    const struct fc_hash *key_hashes = fc_hashes_in(&found, &count);
    if (err == FC_OK)
        err = fc_plan_feed_read(plan->feed, key_hashes, count, take_entry, &resolution);
    fc_buf_finish(&found);
    return err;
}

static enum fc_err add_withdrawn(struct fc_plan *plan, const struct fc_plan_item *item,
                                 const char *iri)
{
    uint32_t number;
    const enum fc_err err = fc_plan_service_named(plan, iri, &number);
    if (err != FC_OK)
        return err;
    struct fc_plan_service *service = &plan->services[number - 1];
    service->is_withdrawn = true;
    if (!service->exists) { /* it may be named by its subject */
        service->key_hash = item->key_hash;
        service->is_resolved = false;
    }
    return FC_OK;
}

enum fc_err fc_plan_note_withdrawal(struct fc_plan *plan, struct fc_plan_item *item,
                                    struct fc_span old_document)
{
    struct fc_document old;
    uint32_t service;
    if (!(plan->checked & FC_HAZARD_ORPHANS) || old_document.len == 0)
        return FC_OK;
    enum fc_err err = fc_plan_service_of(plan, old_document, &service);
    item->is_size = service != 0;
    if (err != FC_OK || item->is_size)
        return err;
    err = fc_plan_describe(plan, old_document, nullptr, &old);
    if (err == FC_OK && fc_plan_is_service(&old)) {
        err = add_withdrawn(plan, item, fc_plan_key_of(plan, item));
        if (err == FC_OK && old.subject)
            err = add_withdrawn(plan, item, old.subject);
    }
    fc_document_finish(&old);
    return err;
}

/* -- assembling -------------------------------------------------------------------------------- */

/* Works out what the service passes on after the change, and whether it is a service then. */
enum fc_err fc_plan_read_new_service(struct fc_plan *plan, uint32_t number)
{
    struct fc_document document;
    enum fc_err err = fc_plan_resolve_service(plan, number);
    struct fc_plan_service *service = &plan->services[number - 1];
    const struct fc_plan_item *item = fc_plan_item_of(plan, &service->key_hash);
    if (err != FC_OK || service->has_new_document || !item || item->document_len == 0)
        return err;
    service->has_new_document = true;
    err = fc_plan_describe(plan, fc_plan_document_of(plan, item), nullptr, &document);
    service->stays_service = fc_plan_is_service(&document);
    if (document.kind && fc_inheritance_pack(&document, &service->statements[1]) == FC_E_NOMEM)
        err = FC_E_NOMEM;
    fc_document_finish(&document);
    return err;
}

static bool find_link(void *statements, const char *iri, bool is_service,
                      struct fc_linked_entry *out)
{
    const struct fc_span packed = fc_buf_span(statements);
    if (!is_service || packed.len == 0)
        return false;
    *out = (struct fc_linked_entry){
        .iri = fc_span_str(iri), .key = fc_span_str(iri), .statements = packed};
    return true;
}

enum fc_err fc_plan_describe_assembled(struct fc_plan *plan, struct fc_span bytes, uint32_t number,
                                       bool is_after, struct fc_document *out)
{
    *out = (struct fc_document){};
    if (number == 0)
        return fc_plan_describe(plan, bytes, nullptr, out);
    const enum fc_err err = fc_plan_read_new_service(plan, number);
    struct fc_plan_service *service = &plan->services[number - 1];
    const struct fc_document_extras extras = {
        .find = find_link, .ctx = &service->statements[is_after && service->has_new_document]};
    return err == FC_OK ? fc_plan_describe(plan, bytes, &extras, out) : err;
}
