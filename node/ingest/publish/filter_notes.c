#include "node/ingest/publish/filter_notes.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/os/clock.h"
#include "store/core/record/record.h"
#include "store/model/description/buyer_filters.h"
#include "store/model/description/inheritance.h"
#include "store/model/description/list_entry.h"
#include "store/model/description/size_claims.h"

static void report_unread(const struct fc_reporter *reporter, const char *key,
                          const struct fc_desc_unread *unread)
{
    static const char *const effects[] = {
        [FC_UNREAD_HOSTING] = "counts against the filter hosting-only; state each site's country",
        [FC_UNREAD_JURISDICTION] =
            "counts against the filter jurisdiction-only; state each party's and site's country",
        [FC_UNREAD_CERTIFICATE] = "voids the certificate; give only its name, status and dates",
        [FC_UNREAD_PRICE] =
            "keeps its plan out of price filters; state only the conditions that the manual lists",
        [FC_UNREAD_LIFECYCLE] = "makes its lifecycle unknown; use a status such as \"active\""};
    fc_report_note(reporter, "warning: %s: not understood: \"%s\" in %s %s", key, unread->text,
                   unread->path, effects[unread->fact]);
}

static void report_offer(const struct fc_reporter *reporter, const char *key,
                         const struct fc_description *about, bool lists_all)
{
    struct fc_buf filters = {};
    /* The node adds the linked entries later, so only it can tell. */
    if (about->unresolved.count > 0) {
        fc_report_note(reporter,
                       "%s: its filters depend on the entries that it links; once those are "
                       "published, see fedcat get --about",
                       key);
        return;
    }
    for (uint32_t i = 0; i < about->not_understood.count; i++)
        report_unread(reporter, key, &about->not_understood.items[i]);
    fc_desc_buyer_filters(about, FC_STATUS_ACTIVE, fc_clock_wall_ms(), &filters);
    /* Every offer that states nothing passes this one. */
    const bool is_trivial = fc_span_eq(fc_buf_span(&filters), fc_span_str("lifecycle:current")) &&
                            about->not_understood.count == 0;
    if (!filters.failed && (lists_all || !is_trivial))
        fc_report_note(reporter, "%s: passes %.*s", key, (int)filters.len,
                       (const char *)filters.data);
    fc_buf_finish(&filters);
}

void fc_filter_notes_add(struct fc_filter_notes *notes, const struct fc_reporter *reporter,
                         const char *key, const struct fc_description *about)
{
    if (!reporter->wants_notes || !about->kind ||
        !(fc_desc_has_buyer_filters(about) || about->not_understood.count > 0))
        return;
    const bool is_unclear = about->not_understood.count > 0 && about->unresolved.count == 0;
    notes->offers++;
    notes->unclear_offers += is_unclear;
    if (notes->lists_all || notes->offers <= FC_FILTER_NOTES_MAX ||
        (is_unclear && notes->unclear_offers <= FC_FILTER_NOTES_MAX))
        report_offer(reporter, key, about, notes->lists_all);
    else
        notes->unlisted_offers++;
}

/* -- sizes ------------------------------------------------------------------------------------- */

enum { SERVICES_MAX = 1000 };

struct service {
    struct fc_span statements, claims; /* empty if it passes nothing on */
};

static struct fc_span keep(struct fc_filter_notes *notes, const struct fc_buf *bytes)
{
    const char *copy = bytes->len > 0 ? fc_arena_copy(&notes->arena, fc_buf_span(bytes)) : nullptr;
    return fc_span(copy, copy && !bytes->failed ? bytes->len : 0);
}

/* `document` is NULL if there is no such entry. Returns NULL if there is no room. */
static const struct service *add_service(struct fc_filter_notes *notes,
                                         const struct fc_hash *key_hash,
                                         const struct fc_document *document)
{
    const struct fc_span key = fc_span(key_hash->b, sizeof key_hash->b);
    struct fc_buf statements = {}, claims = {};
    struct service service = {};
    if (document && document->about.unresolved.count == 0 &&
        fc_inheritance_pack(document, &statements) == FC_OK) {
        fc_service_claims(&document->about, &claims);
        service = (struct service){keep(notes, &statements), keep(notes, &claims)};
    }
    fc_buf_finish(&statements);
    fc_buf_finish(&claims);
    struct service *known = fc_hash_map_get(&notes->services, key);
    if (known)
        *known = service;
    else if (fc_hash_map_add(&notes->services, key, &service, sizeof service) != FC_OK)
        return nullptr;
    return fc_hash_map_get(&notes->services, key);
}

static const struct service *find_service(struct fc_filter_notes *notes, const char *key)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    const struct service *service =
        fc_hash_map_get(&notes->services, fc_span(key_hash.b, sizeof key_hash.b));
    struct fc_buf bytes = {};
    struct fc_document document;
    if (service || !notes->read_entry)
        return service;
    const bool exists = notes->read_entry(notes->ctx, &key_hash, &bytes) == FC_OK &&
                        fc_document_index_cached(nullptr, fc_buf_span(&bytes), nullptr, &document,
                                                 nullptr, nullptr) == FC_OK;
    service = add_service(notes, &key_hash, exists ? &document : nullptr);
    if (exists)
        fc_document_finish(&document);
    fc_buf_finish(&bytes);
    return service;
}

static bool find_link(void *ctx, const char *iri, bool is_service, struct fc_linked_entry *out)
{
    const struct service *service = is_service ? find_service(ctx, iri) : nullptr;
    if (!service || service->statements.len == 0)
        return false;
    *out = (struct fc_linked_entry){
        .iri = fc_span_str(iri), .key = fc_span_str(iri), .statements = service->statements};
    return true;
}

static void check_size(struct fc_filter_notes *notes, const struct fc_reporter *reporter,
                       const struct fc_document *size)
{
    const struct service *service = find_service(notes, size->about.variant_of);
    const char *addition;
    /* The service that a mapping makes states no facts, and nobody attests it. */
    if (service &&
        !fc_span_begins(fc_span_str(size->about.variant_of), fc_span_str(FC_LIST_KEY_PREFIX)) &&
        fc_size_addition(service->claims, &size->about, &addition) == FC_OK && addition &&
        ++notes->straying_sizes <= FC_FILTER_NOTES_MAX)
        fc_report_note(
            reporter,
            "%s: it adds %s to its service, so the service's attestations will not count "
            "for it. If they should, state the same in the service",
            size->key, addition);
}

void fc_filter_notes_add_document(struct fc_filter_notes *notes, const struct fc_reporter *reporter,
                                  struct fc_span bytes)
{
    const struct fc_document_extras extras = {.find = find_link, .ctx = notes};
    struct fc_document document;
    if (!reporter->wants_notes)
        return;
    if (!notes->description_cache)
        notes->description_cache = calloc(1, sizeof *notes->description_cache);
    if (fc_document_index_cached(notes->description_cache, bytes, &extras, &document, nullptr,
                                 nullptr) != FC_OK)
        return;
    if (document.key)
        fc_filter_notes_add(notes, reporter, document.key, &document.about);
    if (document.key && document.about.has_inherited) {
        check_size(notes, reporter, &document);
    } else if (document.key && strcmp(document.kind, "service") == 0 &&
               !document.about.variant_of && notes->services.table.count < SERVICES_MAX) {
        const struct fc_hash key_hash = fc_key_hash(fc_span_str(document.key));
        (void)add_service(notes, &key_hash, &document);
    }
    fc_document_finish(&document);
}

void fc_filter_notes_close(struct fc_filter_notes *notes, const struct fc_reporter *reporter)
{
    if (notes->unlisted_offers > 0)
        fc_report_note(reporter,
                       "%" PRIu64 " more offers are not listed; %" PRIu64 " of all %" PRIu64
                       " have something that was not understood. See fedcat get --about KEY",
                       notes->unlisted_offers, notes->unclear_offers, notes->offers);
    fc_hash_map_finish(&notes->services);
    fc_arena_finish(&notes->arena);
    free(notes->description_cache);
    notes->description_cache = nullptr;
}
