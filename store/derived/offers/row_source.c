#include "store/derived/offers/row_source.h"

enum { DAY_MS = 24 * 60 * 60 * 1000 };

struct fc_hash fc_row_evidence_digest(const struct fc_stored_entry *carrier,
                                      const struct fc_hash *holder)
{
    const struct fc_hash parties[] = {carrier->participant, *holder};
    return fc_hash2("fedcat.row.1", fc_span(parties, sizeof parties), carrier->content);
}

/* `*out` stays zero unless the mirror's feed has an active list entry. */
static enum fc_err read_list_entry(struct fc_offer_run *run, struct fc_offer_job *job,
                                   const struct fc_mirror *mirror, struct fc_list_entry *out)
{
    struct fc_offer_layer *layer = fc_offer_run_public_layer(run);
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(mirror->list_key));
    struct fc_arena arena = {};
    struct fc_stored_entry stored;
    uint32_t generation = 0, doc = 0;
    fc_offer_job_watch(job, fc_offer_name_of_key(&mirror->issuer.participant, mirror->list_key));
    enum fc_err err = fc_layer_generation(layer, &mirror->issuer.participant, &generation);
    if (err == FC_OK)
        err = fc_layer_find(layer, generation, &key_hash, &doc);
    if (err == FC_OK && layer == run->layers)
        fc_offer_job_watch(job, fc_offer_name_of_doc(doc));
    if (err == FC_OK)
        err = fc_layer_read(layer, doc, FC_SUPPLEMENT_BYTES_MAX, &arena, &stored);
    if (err == FC_OK && fc_docs_has(layer->active, doc) &&
        fc_span_eq(stored.entry.media_type, fc_span_str(FC_LIST_MEDIA_TYPE)))
        (void)fc_list_entry_read(stored.content, out);
    fc_arena_finish(&arena);
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err read_mirror(struct fc_offer_run *run, struct fc_offer_job *job,
                               const struct fc_mirror *mirror, struct fc_row_source *out)
{
    struct fc_list_entry list = {};
    const enum fc_err err = read_list_entry(run, job, mirror, &list);
    const struct fc_span url = fc_span(mirror->url, strcspn(mirror->url, "?#"));
    out->issuer = &mirror->issuer;
    out->mirror.url = mirror->url;
    if (fc_span_eq(url, fc_span_str(list.url)) && !list.check.is_import &&
        list.check.checked_ms > FC_LIST_CLOCK_SKEW_MS) {
        out->mirror.checked_ms = list.check.checked_ms - (list.check.checked_ms % 1000);
        out->mirror.until_ms = out->mirror.checked_ms + ((uint64_t)mirror->max_age_days * DAY_MS);
    }
    return err;
}

static bool keeps_a_mirror(const struct fc_offer_run *run, const struct fc_hash *participant)
{
    for (uint32_t i = 0; i < run->mirrors.count; i++)
        if (fc_hash_eq(&run->mirrors.items[i].issuer.participant, participant))
            return true;
    return false;
}

enum fc_err fc_row_source_read(struct fc_offer_run *run, struct fc_offer_job *job,
                               const struct fc_stored_entry *carrier, struct fc_arena *arena,
                               struct fc_register_row *row, struct fc_row_source *out)
{
    const char *id = fc_hex_of(&carrier->participant);
    *out = (struct fc_row_source){.issuer = fc_issuers_find(&run->issuers, id)};
    fc_offer_job_watch(job, fc_offer_name_of_issuer(id));
    if (!out->issuer && !keeps_a_mirror(run, &carrier->participant))
        return FC_E_MISSING;
    const enum fc_err err = fc_register_row_read(&carrier->entry, carrier->content, arena, row);
    if (err != FC_OK)
        return err == FC_E_FORMAT ? FC_E_MISSING : err;
    if (!row->list)
        return out->issuer ? FC_OK : FC_E_MISSING;
    const struct fc_mirror *mirror =
        fc_mirrors_find(&run->mirrors, &carrier->participant, row->list);
    return mirror ? read_mirror(run, job, mirror, out) : FC_E_MISSING;
}
