#include "node/http/interop/asset_index.h"

#include <stdlib.h>

#include "node/os/clock.h"
#include "store/index/postings/observer.h"
#include "store/search/read/key_order.h"
#include "store/search/run/identifiers.h"
#include "store/search/run/query.h"

enum { POLL_MS = 50 };

bool fc_asset_index_waits(struct fc_http_call *call, struct fc_replica *replica,
                          uint64_t patience_ms, fc_http_handler *again)
{
    if (fc_replica_index_state(replica) == FC_INDEX_READY || fc_http_stopping(call) ||
        fc_clock_wall_ms() >= fc_http_now_ms(call) + patience_ms) {
        return false;
    }
    fc_http_wait(call, fc_replica_arrival_mark(replica), POLL_MS, again);
    return true;
}

struct finding {
    struct fc_replica *replica;
    const struct fc_hash *participant;
    const struct fc_hash *sha256; /* one for each value; NULL: match by subject */
    struct fc_span subject;
    fc_asset_found *each;
    void *ctx;
    struct fc_query query;
    struct fc_query_matches matches;
    struct fc_buf row, content;
    uint64_t read_bytes;
};

static enum fc_err open_index(struct finding *finding)
{
    char id[2 * sizeof(struct fc_hash) + 1];
    struct fc_query *query = &finding->query;
    enum fc_err err = FC_OK;
    fc_query_init(query);
    if (finding->participant) {
        fc_hex(finding->participant->b, sizeof finding->participant->b, id);
        err = fc_query_clause(query, false);
        if (err == FC_OK)
            err = fc_query_term(query, FC_QUERY_PARTICIPANT, FC_QUERY_EQUAL, fc_span_str(id));
    }
    return err == FC_OK ? fc_query_matches_open(finding->replica, query, &finding->matches) : err;
}

/* Whether the content that was read has the identifier, and not only the same short hash. */
static bool has_identifier(const struct finding *finding, size_t which, struct fc_span key)
{
    struct fc_span content = fc_buf_span(&finding->content);
    struct fc_document document;
    if (finding->sha256) {
        const struct fc_hash sha256 = fc_sha256(content);
        return fc_hash_eq(&sha256, &finding->sha256[which]);
    }
    if (fc_span_eq(key, finding->subject) ||
        fc_document_index(content, &document, NULL, NULL) != FC_OK) {
        return false;
    }
    bool same = document.subject && fc_span_eq(fc_span_str(document.subject), finding->subject);
    fc_document_finish(&document);
    return same;
}

static enum fc_err check(struct finding *finding, size_t which, const struct fc_query_document *at)
{
    struct fc_entry entry;
    finding->read_bytes += finding->content.len;
    if (finding->read_bytes >= FC_ASSETS_READ_BYTES_MAX)
        return FC_E_BOUND;
    fc_buf_clear(&finding->row);
    fc_buf_clear(&finding->content);
    enum fc_err err =
        fc_replica_entry(finding->replica, &at->participant, &at->key_hash, &finding->row, &entry);
    if (err == FC_OK) {
        err = fc_replica_content(finding->replica, &at->participant, &at->key_hash,
                                 &finding->content);
    }
    if (err == FC_OK && has_identifier(finding, which, entry.key))
        return finding->each(finding->ctx, &at->participant, &entry);
    bool no_content = err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_CORRUPT;
    return no_content ? FC_OK : err;
}

static enum fc_err report(struct finding *finding, size_t which, const struct fc_docs *docs)
{
    uint64_t total = fc_docs_count(docs);
    size_t count = total < FC_ASSETS_FOUND_MAX ? (size_t)total : FC_ASSETS_FOUND_MAX;
    const struct fc_key_order order = {.few = FC_KEY_ORDER_FEW};
    struct fc_query_document *page = calloc(count + 1, sizeof *page);
    enum fc_err err =
        page ? fc_key_order_page(&finding->matches, docs, order, 0, count, page) : FC_E_NOMEM;
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = check(finding, which, &page[i]);
    free(page);
    return err;
}

static enum fc_err find(struct finding *finding, enum fc_column column, const uint32_t *values,
                        size_t count)
{
    struct fc_docs **docs = (struct fc_docs **)calloc(count + 1, sizeof(struct fc_docs *));
    enum fc_err err = docs ? open_index(finding) : FC_E_NOMEM;
    bool truncated = false;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        docs[i] = fc_docs_create();
        err = docs[i] ? FC_OK : FC_E_NOMEM;
    }
    err = err == FC_OK ? fc_identifiers_find(&finding->matches, column, values, count, docs) : err;
    for (size_t i = 0; docs && i < count; i++) {
        err = err == FC_OK ? report(finding, i, docs[i]) : err;
        truncated = truncated || fc_docs_count(docs[i]) > FC_ASSETS_FOUND_MAX;
        fc_docs_destroy(docs[i]);
    }
    free((void *)docs);
    fc_query_matches_close(&finding->matches);
    fc_buf_finish(&finding->row);
    fc_buf_finish(&finding->content);
    return err == FC_OK && truncated ? FC_E_BOUND : err;
}

enum fc_err fc_asset_index_hashes(struct fc_replica *replica, const struct fc_hash *sha256,
                                  size_t count, const struct fc_hash *participant,
                                  fc_asset_found *each, void *ctx)
{
    struct finding finding = {
        .replica = replica, .participant = participant, .sha256 = sha256, .each = each, .ctx = ctx};
    uint32_t *values = calloc(count + 1, sizeof *values);
    if (!values)
        return FC_E_NOMEM;
    for (size_t i = 0; i < count; i++)
        values[i] = fc_column_of_sha256(&sha256[i]);
    enum fc_err err = find(&finding, FC_COLUMN_SHA256, values, count);
    free(values);
    return err;
}

enum fc_err fc_asset_index_subject(struct fc_replica *replica, struct fc_span subject,
                                   const struct fc_hash *participant, fc_asset_found *each,
                                   void *ctx)
{
    struct finding finding = {.replica = replica,
                              .participant = participant,
                              .subject = subject,
                              .each = each,
                              .ctx = ctx};
    const uint32_t value = fc_column_of_subject(subject);
    return find(&finding, FC_COLUMN_SUBJECT, &value, 1);
}
