#include "store/index/analyser/service_guess.h"

#include <string.h>

#include "store/model/description/inheritance.h"

enum {
    /* After so many other entries, only one in so many is looked at, because that costs time on
     * the writer's thread. */
    OTHERS_BEFORE_SAMPLING = 32,
    REMEMBERED_BYTES = 32 * 1024 * 1024,
};

void fc_service_guesser_finish(struct fc_service_guesser *guesser)
{
    fc_hash_map_finish(&guesser->supplements);
    fc_arena_finish(&guesser->arena);
    fc_buf_finish(&guesser->size);
    fc_buf_finish(&guesser->service);
    fc_buf_finish(&guesser->row);
    *guesser = (struct fc_service_guesser){};
}

static struct fc_span take_quoted(struct fc_span *rest)
{
    (void)fc_span_take(rest, '"');
    return fc_span_take(rest, '"');
}

/* The first string after the property's name that is not the name of an id. Empty if there is
 * none. */
static struct fc_span find_service_iri(struct fc_span document)
{
    static const char property[] = "isVariantOf\"";
    const uint8_t *at = memmem(document.data, document.len, property, sizeof property - 1);
    if (!at)
        return (struct fc_span){};
    struct fc_span rest =
        fc_span_from(document, (size_t)(at - document.data) + sizeof property - 1);
    const struct fc_span first = take_quoted(&rest);
    const bool names_id =
        fc_span_eq(first, fc_span_str("@id")) || fc_span_eq(first, fc_span_str("id"));
    return names_id ? take_quoted(&rest) : first;
}

/* A damaged document is left empty. */
static enum fc_err unpack(struct fc_analyser *analyser, struct fc_span frame, size_t size,
                          struct fc_buf *out)
{
    fc_buf_clear(out);
    const enum fc_err err = fc_content_unpack(analyser->codec, frame, size, out);
    if (err != FC_OK)
        fc_buf_clear(out);
    return err == FC_E_NOMEM ? err : FC_OK;
}

/* Appends the supplement of the service's sizes, or nothing if they cannot inherit from it. */
static enum fc_err write_supplement(struct fc_analyser *analyser, const struct fc_entry *service,
                                    struct fc_span content, struct fc_buf *out)
{
    struct fc_document document;
    struct fc_buf packed = {};
    struct fc_linked_entry link = {.iri = service->key,
                                   .key = service->key,
                                   .commitment = service->commitment,
                                   .is_secondary = true,
                                   .is_service = true,
                                   .status = FC_SERVICE_ACTIVE};
    enum fc_err err =
        fc_document_index_cached(&analyser->names, content, nullptr, &document, nullptr, nullptr);
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_OK;
    err = fc_inheritance_link(&document, &packed, &link);
    if (err == FC_OK)
        fc_supplement_append(out, &link);
    fc_buf_finish(&packed);
    fc_document_finish(&document);
    return err == FC_E_NOMEM ? err : fc_buf_check(out);
}

static enum fc_err remember(struct fc_service_guesser *guesser, struct fc_analyser *analyser,
                            struct fc_span frame, const struct fc_entry *service, struct fc_span id)
{
    struct fc_buf supplement = {};
    if (guesser->arena.total_bytes > REMEMBERED_BYTES) {
        fc_hash_map_finish(&guesser->supplements);
        fc_arena_finish(&guesser->arena);
    }
    enum fc_err err = unpack(analyser, frame, (size_t)service->size, &guesser->service);
    if (err == FC_OK && guesser->service.len > 0)
        err = write_supplement(analyser, service, fc_buf_span(&guesser->service), &supplement);
    struct fc_span kept = {};
    if (err == FC_OK && supplement.len > 0) {
        kept = fc_span(fc_arena_copy(&guesser->arena, fc_buf_span(&supplement)), supplement.len);
        err = kept.data ? FC_OK : FC_E_NOMEM;
    }
    fc_buf_finish(&supplement);
    return err == FC_OK ? fc_hash_map_add(&guesser->supplements, id, &kept, sizeof kept) : err;
}

static enum fc_err find_supplement(struct fc_service_guesser *guesser, struct fc_analyser *analyser,
                                   struct fc_txn *txn, struct fc_span iri,
                                   struct fc_team_entry *size)
{
    struct fc_hash id[2] = {fc_key_hash(iri)};
    const struct fc_span key = fc_span(id, sizeof id);
    struct fc_entry service;
    fc_buf_clear(&guesser->row);
    enum fc_err err = fc_entry_get(txn, size->generation, &id[0], &guesser->row, &service);
    if (err != FC_OK)
        return err == FC_E_MISSING || err == FC_E_CORRUPT ? FC_OK : err;
    if (service.state != FC_CONTENT_PRESENT || service.status != FC_STATUS_ACTIVE ||
        service.size > FC_SUPPLEMENT_BYTES_MAX || fc_hash_eq(&id[0], &size->key_hash))
        return FC_OK;

    id[1] = service.commitment;
    if (!fc_hash_map_get(&guesser->supplements, key)) {
        struct fc_span frame;
        err = fc_entry_frame(txn, size->generation, &service, &frame);
        if (err == FC_OK)
            err = remember(guesser, analyser, frame, &service, key);
    }
    if (err == FC_OK)
        size->supplement = *(const struct fc_span *)fc_hash_map_get(&guesser->supplements, key);
    return err;
}

enum fc_err fc_service_guess(struct fc_service_guesser *guesser, struct fc_analyser *analyser,
                             struct fc_txn *txn, struct fc_team_entry *entry)
{
    const uint32_t others = guesser->others_in_a_row++;
    if (others > OTHERS_BEFORE_SAMPLING && others % OTHERS_BEFORE_SAMPLING != 0)
        return FC_OK;
    if (entry->plain.len == 0 && entry->frame.len > 0) {
        const enum fc_err err = unpack(analyser, entry->frame, entry->size, &guesser->size);
        if (err != FC_OK)
            return err;
        entry->plain = fc_buf_span(&guesser->size);
    }
    const struct fc_span iri =
        entry->plain.len > 0 ? find_service_iri(entry->plain) : (struct fc_span){};
    if (iri.len == 0)
        return FC_OK;
    guesser->others_in_a_row = 0;
    return find_supplement(guesser, analyser, txn, iri, entry);
}
