#include "store/derived/offers/unresolved_links.h"

#include "store/derived/offers/evidence.h"
#include "store/index/postings/column_pages.h"

/* The state of one attempt. `needs_parsing` is set as soon as a lookup finds anything. */
struct attempt {
    struct fc_offer_run *run;
    struct fc_offer_job *job;
    const struct fc_stored_entry *offer;
    bool needs_parsing;
};

/* The value is 0 if the document has none, or is not merged into the columns yet. */
static enum fc_err read_link_column(const struct attempt *attempt, unsigned index, uint32_t *value)
{
    const uint32_t doc = attempt->offer->doc;
    const struct fc_index_key key =
        fc_index_key_column(FC_COLUMN_LINKS + index, doc / FC_COLUMN_PAGE);
    struct fc_span row;
    const enum fc_err err = fc_offer_row_get(attempt->run->layers[0].txn, key, &row);
    *value = 0;
    if (err != FC_OK || row.len == 0)
        return err;
    return fc_column_page_value(row, doc, value);
}

/* Only the first four bytes of the key's hash are known. A collision merely costs the shortcut. */
static enum fc_err look_for_key(struct attempt *attempt, uint32_t hash)
{
    struct fc_index_key prefix = fc_index_key_doc(FC_INDEX_ENTRY, attempt->offer->generation);
    uint8_t bytes[sizeof hash];
    bool exists = false;
    fc_put_be32(bytes, hash);
    fc_offer_key_append(&prefix, bytes, sizeof bytes);
    const enum fc_err err = fc_offer_rows_exist(attempt->run->layers[0].txn, prefix, &exists);
    attempt->needs_parsing |= exists;
    return err;
}

static enum fc_err look_for_subject(struct attempt *attempt, uint32_t hash)
{
    uint32_t docs[FC_SAME_SUBJECT_MAX], count = 0;
    const enum fc_err err = fc_layer_find_by_subject(
        attempt->run->layers, attempt->offer->generation, hash, docs, &count);
    attempt->needs_parsing |= count > 0;
    return err;
}

/* Makes the same lookups as assembly.c, and watches the same names. */
static enum fc_err watch_links(struct attempt *attempt)
{
    for (unsigned index = 0; index < FC_LINK_COLUMNS && !attempt->needs_parsing; index++) {
        const enum fc_link_hash kind = index % FC_LINK_HASHES;
        uint32_t hash;
        enum fc_err err = read_link_column(attempt, index, &hash);
        if (err != FC_OK)
            return err;
        if (hash == 0 && kind == FC_LINK_AS_SUBJECT) {
            /* This hash is never 0, so the list has ended. An empty list means that the
             * analyser has left this document to a full job. */
            attempt->needs_parsing = index == 0;
            return FC_OK;
        }

        fc_offer_job_watch(attempt->job, fc_offer_name_in_feed(&attempt->offer->participant, hash));
        if (kind == FC_LINK_AS_SUBJECT)
            err = look_for_subject(attempt, hash);
        else
            err = look_for_key(attempt, hash);
        if (err != FC_OK)
            return err;
    }
    return FC_OK;
}

/* Makes the same lookups as attest.c. The credential's id is the key, if there is one. */
static enum fc_err watch_evidence(struct attempt *attempt)
{
    const struct fc_stored_entry *offer = attempt->offer;
    uint32_t subject = 0;
    bool has_any_evidence = false;
    enum fc_err err = fc_layer_subject(attempt->run->layers, offer->doc, &subject);
    if (err == FC_OK)
        err = fc_evidence_exists(attempt->run, nullptr, &has_any_evidence);

    const struct fc_offer_name names[] = {
        fc_offer_name_of_labelled(&offer->entry.key_hash),
        fc_offer_name_in_feed(&offer->participant, fc_get_be32(offer->entry.key_hash.b)),
        fc_offer_name_of_holder(&offer->participant),
        fc_offer_name_in_feed(&offer->participant, subject)};
    const size_t count = subject ? 4 : 3; /* 0 means that the offer has no separate subject */
    for (size_t i = 0; i < count && err == FC_OK && !attempt->needs_parsing; i++) {
        fc_offer_job_watch(attempt->job, names[i]);
        if (has_any_evidence)
            err = fc_evidence_exists(attempt->run, &names[i], &attempt->needs_parsing);
    }
    return err;
}

enum fc_err fc_unresolved_links_watch(struct fc_offer_run *run, struct fc_offer_job *job,
                                      const struct fc_stored_entry *located, bool *is_done)
{
    struct attempt attempt = {.run = run, .job = job, .offer = located};
    const size_t watched_len = job->watched.len;
    *is_done = false;
    /* A restricted offer may also link public entries, which are in another layer. */
    if (run->layer_count > 1)
        return FC_OK;

    enum fc_err err = watch_links(&attempt);
    if (err == FC_OK && !attempt.needs_parsing)
        err = watch_evidence(&attempt);
    *is_done = err == FC_OK && !attempt.needs_parsing;
    if (!*is_done)
        job->watched.len = watched_len;
    return err;
}
