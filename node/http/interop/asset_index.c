/* The search index keeps only a 32-bit hash of each identifier. So a look-up gets candidates from
 * the index, and reads each one's document to confirm the match. */
#include "node/http/interop/asset_index.h"

#include <stdlib.h>

#include "node/os/clock.h"
#include "store/index/postings/observer.h"
#include "store/search/read/key_order.h"
#include "store/search/run/identifiers.h"
#include "store/search/run/query.h"

enum { POLL_MS = 50 };

bool fc_asset_index_waits(struct fc_http_call *call, struct fc_replica *replica,
                          uint64_t timeout_ms, fc_http_handler *resume)
{
    if (fc_replica_index_state(replica) == FC_INDEX_READY || fc_http_stopping(call) ||
        fc_clock_wall_ms() >= fc_http_now_ms(call) + timeout_ms) {
        return false;
    }
    /* Resume when the replica changes, or after POLL_MS at the latest. */
    fc_http_wait(call, fc_replica_arrival_mark(replica), POLL_MS, resume);
    return true;
}

struct lookup {
    struct fc_replica *replica;
    const struct fc_hash *participant;
    const struct fc_hash *sha256; /* the hashes to find, or NULL to find `subject` */
    struct fc_span subject;
    fc_asset_found *each;
    void *ctx;
    struct fc_query query;
    struct fc_query_matches matches;  /* the indexed entries among which to look */
    struct fc_buf entry_buf, content; /* those of the current candidate */
    uint64_t read_bytes;              /* the total size of the documents read so far */
};

/* Opens `lookup->matches` on the entries of the participant, or on all entries. */
static enum fc_err open_index(struct lookup *lookup)
{
    char id[2 * sizeof(struct fc_hash) + 1];
    struct fc_query *query = &lookup->query;
    enum fc_err err = FC_OK;
    fc_query_init(query);
    if (lookup->participant) {
        fc_hex(lookup->participant->b, sizeof lookup->participant->b, id);
        err = fc_query_clause(query, false);
        if (err == FC_OK)
            err = fc_query_term(query, FC_QUERY_PARTICIPANT, FC_QUERY_EQUAL, fc_span_str(id));
    }
    if (err != FC_OK)
        return err;
    return fc_query_matches_open(lookup->replica, query, &lookup->matches);
}

/* Whether the content that was read has the identifier, and not only the same short hash. */
static bool has_identifier(const struct lookup *lookup, size_t identifier_index, struct fc_span key)
{
    struct fc_span content = fc_buf_span(&lookup->content);
    struct fc_document document;
    if (lookup->sha256) {
        const struct fc_hash sha256 = fc_sha256(content);
        return fc_hash_eq(&sha256, &lookup->sha256[identifier_index]);
    }
    if (fc_span_eq(key, lookup->subject) ||
        fc_document_index(content, &document, nullptr, nullptr) != FC_OK) {
        return false;
    }
    bool same = document.subject && fc_span_eq(fc_span_str(document.subject), lookup->subject);
    fc_document_finish(&document);
    return same;
}

/* Reads a candidate's document, and passes the entry to the callback if it has the identifier. */
static enum fc_err verify_candidate(struct lookup *lookup, size_t identifier_index,
                                    const struct fc_query_document *candidate)
{
    struct fc_entry entry;
    lookup->read_bytes += lookup->content.len; /* the previous candidate's document */
    if (lookup->read_bytes >= FC_ASSETS_READ_BYTES_MAX)
        return FC_E_BOUND;

    fc_buf_clear(&lookup->entry_buf);
    fc_buf_clear(&lookup->content);
    enum fc_err err = fc_replica_entry(lookup->replica, &candidate->participant,
                                       &candidate->key_hash, &lookup->entry_buf, &entry);
    if (err == FC_OK) {
        err = fc_replica_content(lookup->replica, &candidate->participant, &candidate->key_hash,
                                 &lookup->content);
    }

    if (err == FC_OK && has_identifier(lookup, identifier_index, entry.key))
        return lookup->each(lookup->ctx, &candidate->participant, &entry);
    bool no_content = err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_CORRUPT;
    return no_content ? FC_OK : err;
}

/* Verifies the candidates for one identifier in order of (participant, H(key)), up to
 * FC_ASSETS_FOUND_MAX of them. `docs` is the set of their numbers in the index. */
static enum fc_err verify_candidates(struct lookup *lookup, size_t identifier_index,
                                     const struct fc_docs *docs)
{
    uint64_t total = fc_docs_count(docs);
    size_t count = total < FC_ASSETS_FOUND_MAX ? (size_t)total : FC_ASSETS_FOUND_MAX;
    const struct fc_key_order order = {.few = FC_KEY_ORDER_FEW};
    struct fc_query_document *page = calloc(count + 1, sizeof *page);
    if (!page)
        return FC_E_NOMEM;
    enum fc_err err = fc_key_order_page(&lookup->matches, docs, order, 0, count, page);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = verify_candidate(lookup, identifier_index, &page[i]);
    free(page);
    return err;
}

/* Looks up `count` identifiers, and frees the buffers of `lookup`. `values` are their 32-bit
 * hashes, and `column` is the field of the index that holds such hashes. docs[i] receives the
 * candidates for identifier i. */
static enum fc_err run_lookup(struct lookup *lookup, enum fc_column column, const uint32_t *values,
                              size_t count)
{
    struct fc_docs **docs = (struct fc_docs **)calloc(count + 1, sizeof(struct fc_docs *));
    enum fc_err err = docs ? open_index(lookup) : FC_E_NOMEM;
    bool truncated = false;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        docs[i] = fc_docs_create();
        err = docs[i] ? FC_OK : FC_E_NOMEM;
    }

    if (err == FC_OK)
        err = fc_identifiers_find(&lookup->matches, column, values, count, docs);
    for (size_t i = 0; docs && i < count; i++) {
        if (err == FC_OK)
            err = verify_candidates(lookup, i, docs[i]);
        truncated = truncated || fc_docs_count(docs[i]) > FC_ASSETS_FOUND_MAX;
        fc_docs_destroy(docs[i]);
    }

    free((void *)docs);
    fc_query_matches_close(&lookup->matches);
    fc_buf_finish(&lookup->entry_buf);
    fc_buf_finish(&lookup->content);
    return err == FC_OK && truncated ? FC_E_BOUND : err;
}

enum fc_err fc_asset_index_hashes(struct fc_replica *replica, const struct fc_hash *sha256,
                                  size_t count, const struct fc_hash *participant,
                                  fc_asset_found *each, void *ctx)
{
    struct lookup lookup = {
        .replica = replica, .participant = participant, .sha256 = sha256, .each = each, .ctx = ctx};
    uint32_t *values = calloc(count + 1, sizeof *values);
    if (!values)
        return FC_E_NOMEM;
    for (size_t i = 0; i < count; i++)
        values[i] = fc_column_of_sha256(&sha256[i]);
    enum fc_err err = run_lookup(&lookup, FC_COLUMN_SHA256, values, count);
    free(values);
    return err;
}

enum fc_err fc_asset_index_subject(struct fc_replica *replica, struct fc_span subject,
                                   const struct fc_hash *participant, fc_asset_found *each,
                                   void *ctx)
{
    struct lookup lookup = {.replica = replica,
                            .participant = participant,
                            .subject = subject,
                            .each = each,
                            .ctx = ctx};
    const uint32_t value = fc_column_of_subject(subject);
    return run_lookup(&lookup, FC_COLUMN_SUBJECT, &value, 1);
}
