/* Each scheme has a table of pages (pages.h). A document's record there is a list of periods, each
 * a start and an exclusive end in 32-bit Unix seconds, and a 32-bit tag. */
#include "store/derived/offers/tables/periods.h"
#include "store/kv/core/scan.h"
#include "store/model/codes/schemes.h"
#include "store/util/sorted.h"

enum { PAGE_BITS = 9, PERIOD_BYTES = 12 };

/* The tags of a label without a caveat, and of any attestation with a caveat that is stored. */
enum { TAG_LABEL, TAG_CAVEAT };

uint32_t fc_periods_issuer_tag(const struct fc_hash *participant)
{
    return fc_get_be32(participant->b) | 1U << 31;
}

static uint32_t tag_of(const struct fc_attestation *attestation)
{
    if (fc_attestation_caveats(attestation, 0) != 0)
        return TAG_CAVEAT;
    return attestation->kind == FC_ATTESTATION_LABEL
               ? TAG_LABEL
               : fc_periods_issuer_tag(&attestation->participant);
}

/* Returns the key prefix of a list of schemes. Attestations of offers have lists 0 and 1, and those
 * of providers have lists 2 and 3.
 *
 * The second list of each pair is `counted`: facets read only that one, so an attestation is in it
 * once, under its scheme without the edition. The first list has the attestation under its edition
 * and under any broader scheme. Filters read both lists. For example, an attestation for
 * "iso-27001:2022" is under "iso-27001" in the counted list, and under "iso-27001:2022" in the
 * other. */
static struct fc_index_key list_key(bool of_provider, bool counted)
{
    struct fc_index_key key = fc_offer_key(FC_OFFER_ROW_PERIODS);
    uint8_t list = of_provider ? 2 : 0;
    if (counted)
        list++;
    key.b[key.len++] = list;
    return key;
}

static struct fc_page_table table_of(bool of_provider, bool counted, const struct fc_code *scheme)
{
    struct fc_page_table table = {list_key(of_provider, counted), PAGE_BITS};
    fc_offer_key_append(&table.prefix, scheme->code, strlen(scheme->code) + 1);
    return table;
}

static uint32_t seconds_of(uint64_t ms)
{
    return ms / 1000 < UINT32_MAX ? (uint32_t)(ms / 1000) : UINT32_MAX;
}

void fc_periods_write(struct fc_page_writer *writer, uint32_t doc,
                      struct fc_attestations attestations, bool remove)
{
    for (uint32_t i = 0; i < attestations.count; i++) {
        const struct fc_attestation *attestation = &attestations.items[i];
        uint8_t period[PERIOD_BYTES];
        if (attestation->problem != FC_PROBLEM_NONE)
            continue;
        const uint64_t end_ms = fc_attestation_end_ms(attestation);
        fc_put_be32(period, seconds_of(fc_attestation_start_ms(attestation)));
        fc_put_be32(period + 4, end_ms > 0 ? seconds_of(end_ms) : UINT32_MAX);
        fc_put_be32(period + 8, tag_of(attestation));
        /* File the period under the scheme and under each broader one. Adding an empty span deletes
         * the document's record. */
        const struct fc_scheme_matches matches = fc_scheme_matches(attestation->scheme);
        for (size_t k = 0; k < matches.count; k++) {
            const struct fc_code *code = matches.items[k];
            const struct fc_page_table table =
                table_of(attestation->kind == FC_ATTESTATION_PROVIDER,
                         code == fc_code_without_edition(attestation->scheme), code);
            fc_page_writer_add(writer, &table, doc, fc_span(period, remove ? 0 : sizeof period));
        }
    }
}

/* Collects the documents that are attested at `now`, in Unix seconds. Document numbers are grouped
 * into chunks of 65,536. The matches of one chunk are gathered in a plain bitmap, which is added to
 * `docs` when the scan moves on to another chunk. */
struct collector {
    const struct fc_periods_query *query;
    uint32_t now, chunk;
    uint32_t seconds_to_change; /* from `now` + 1 to the next start or end */
    struct fc_docs_bits bits;   /* the matches in `chunk` that are not yet in `docs` */
    struct fc_docs *docs;
};

static enum fc_err flush_chunk(struct collector *collector, uint32_t next_chunk)
{
    enum fc_err err = FC_OK;
    if (collector->bits.count > 0) {
        err = fc_docs_take(collector->docs, collector->chunk, &collector->bits);
        memset(&collector->bits, 0, sizeof collector->bits);
    }
    collector->chunk = next_chunk;
    return err;
}

static bool has_caveat(const struct fc_periods_query *query, uint32_t tag)
{
    const size_t count = query->doubtful.len / sizeof tag;
    return tag == TAG_CAVEAT ||
           (count > 0 && bsearch(&tag, query->doubtful.data, count, sizeof tag, fc_compare_u32));
}

/* Sets the bit of each document with a period that contains `now`. This is a search's inner loop,
 * so it avoids branches. */
static enum fc_err collect_page(struct collector *collector, struct fc_span key, struct fc_span row)
{
    struct fc_page_reader reader = fc_page_reader(key, row, PAGE_BITS);
    const uint32_t chunk = reader.first >> FC_DOCS_CHUNK_BITS, now = collector->now;
    const bool is_strict = collector->query->is_strict;
    const enum fc_err err = chunk == collector->chunk ? FC_OK : flush_chunk(collector, chunk);
    while (fc_page_next(&reader)) {
        uint64_t valid = 0;
        for (size_t at = 0; at + PERIOD_BYTES <= reader.record.len; at += PERIOD_BYTES) {
            const uint32_t from = fc_get_be32(reader.record.data + at);
            const uint32_t until = fc_get_be32(reader.record.data + at + 4);
            if (is_strict && has_caveat(collector->query, fc_get_be32(reader.record.data + at + 8)))
                continue;
            /* The period's next change is its start if that is still to come, and otherwise its
             * end. For a period that has ended, the subtraction wraps round to a large number.
             * Subtracting 1 makes that happen also if it ends exactly now. */
            const uint32_t wait = (from > now ? from : until) - now - 1;
            valid |= from <= now && now < until;
            if (wait < collector->seconds_to_change)
                collector->seconds_to_change = wait;
        }
        collector->bits.words[reader.doc % FC_DOCS_CHUNK / 64] |= valid << (reader.doc % 64);
    }
    collector->bits.count = 1; /* only marks the bitmap as needing a flush */
    return reader.rest.len > 0 ? FC_E_CORRUPT : err;
}

/* The documents of one table that are attested from the second `from` until before `until`. */
struct attested {
    struct fc_docs *docs;
    uint64_t from, until;
};

static void finish_attested(void *attested)
{
    fc_docs_destroy(((struct attested *)attested)->docs);
}

const struct fc_cache_kind fc_periods_cache = {FC_PERIODS_CACHE_BYTES_MAX, 256, finish_attested};

static enum fc_err read_attested(const struct fc_periods_query *query,
                                 const struct fc_page_table *table, uint32_t now,
                                 struct attested *out)
{
    struct collector collector = {
        .query = query, .now = now, .seconds_to_change = UINT32_MAX, .docs = fc_docs_create()};
    if (!collector.docs)
        return FC_E_NOMEM;
    struct fc_kv_scan scan = fc_kv_scan(query->txn, FC_TABLE_INDEX, fc_index_span(&table->prefix));
    while (fc_kv_scan_next(&scan))
        scan.err = collect_page(&collector, scan.key, scan.value);
    const enum fc_err err = fc_kv_scan_end(&scan);
    *out = (struct attested){collector.docs, now, (uint64_t)now + 1 + collector.seconds_to_change};
    return err == FC_OK ? flush_chunk(&collector, 0) : err;
}

/* `*out` is borrowed from the cache. */
static enum fc_err get_attested(const struct fc_periods_query *query,
                                const struct fc_page_table *table, struct fc_span key,
                                const struct attested **out)
{
    /* Without a clock, use the last possible second, which only periods without an end contain. */
    const uint32_t now = query->now_ms > 0 ? seconds_of(query->now_ms) : UINT32_MAX - 1;
    struct attested *cached = fc_cache_find(query->cache, key), read = {};
    *out = cached;
    if (cached && cached->from <= now && now < cached->until)
        return FC_OK;
    const enum fc_err err = read_attested(query, table, now, &read);
    cached = err == FC_OK ? fc_cache_add(query->cache, key, sizeof read, fc_docs_bytes(read.docs))
                          : nullptr;
    if (!cached) {
        finish_attested(&read);
        return err == FC_OK ? FC_E_NOMEM : err;
    }
    *cached = read;
    *out = cached;
    return FC_OK;
}

static enum fc_err collect_attested(const struct fc_periods_query *query, bool counted,
                                    const struct fc_code *scheme, struct fc_docs *docs)
{
    const struct fc_page_table table = table_of(query->of_provider, counted, scheme);
    const struct attested *attested = nullptr;
    struct fc_buf key = {};
    fc_buf_append(&key, table.prefix.b, table.prefix.len);
    fc_buf_append(&key, &query->is_strict, sizeof query->is_strict);
    fc_buf_append(&key, query->doubtful.data, query->doubtful.len);
    enum fc_err err = fc_buf_check(&key);
    if (err == FC_OK)
        err = get_attested(query, &table, fc_buf_span(&key), &attested);
    fc_buf_finish(&key);
    if (err != FC_OK)
        return err;
    if (attested->until * 1000 < *query->next_change_ms)
        *query->next_change_ms = attested->until * 1000;
    fc_docs_or(docs, attested->docs);
    return FC_OK;
}

enum fc_err fc_periods_find_attested(const struct fc_periods_query *query,
                                     const struct fc_code *scheme, struct fc_docs *docs)
{
    /* A filter needs both the counted list and the other one; see list_key. */
    const enum fc_err err = collect_attested(query, true, scheme, docs);
    if (err != FC_OK)
        return err;
    return collect_attested(query, false, scheme, docs);
}

/* Finds the first scheme whose rows are at or after `from`, or NULL if there is none. A key
 * consists of the list's prefix of `prefix_len` bytes, the scheme's code, a NUL, and a 4-byte page
 * number. */
static enum fc_err next_scheme(struct fc_kv_cursor *cursor, const struct fc_index_key *from,
                               size_t prefix_len, const struct fc_code **scheme)
{
    enum { AFTER_CODE = 5 }; /* its NUL and the page */
    struct fc_span key, row;
    const enum fc_err err = fc_kv_seek(cursor, fc_index_span(from), &key, &row);
    *scheme = nullptr;
    if (err != FC_OK || !fc_span_begins(key, fc_span(from->b, prefix_len)))
        return err == FC_E_MISSING ? FC_OK : err;

    if (key.len <= prefix_len + AFTER_CODE)
        return FC_E_CORRUPT;
    const struct fc_span code = fc_span(key.data + prefix_len, key.len - prefix_len - AFTER_CODE);
    *scheme = fc_code_find(FC_CODES_SCHEME, code);
    const bool exact = *scheme && fc_span_eq(code, fc_span_str((*scheme)->code));
    return exact && key.data[key.len - AFTER_CODE] == 0 ? FC_OK : FC_E_CORRUPT;
}

enum fc_err fc_periods_each(const struct fc_periods_query *query,
                            enum fc_err (*each)(void *ctx, const struct fc_code *scheme,
                                                const struct fc_docs *docs),
                            void *ctx)
{
    struct fc_index_key from = list_key(query->of_provider, true); /* the counted list */
    const size_t prefix_len = from.len;
    struct fc_kv_cursor *cursor = nullptr;
    enum fc_err err = fc_kv_cursor_open(query->txn, FC_TABLE_INDEX, &cursor);
    while (err == FC_OK) {
        const struct fc_code *scheme;
        err = next_scheme(cursor, &from, prefix_len, &scheme);
        if (err != FC_OK || !scheme)
            break;
        struct fc_docs *docs = fc_docs_create();
        err = docs ? collect_attested(query, true, scheme, docs) : FC_E_NOMEM;
        if (err == FC_OK)
            err = each(ctx, scheme, docs);
        fc_docs_destroy(docs);
        from = table_of(query->of_provider, true, scheme).prefix;
        from.b[from.len - 1] = 1; /* replaces the code's NUL, to seek past the scheme's rows */
    }
    if (cursor)
        fc_kv_cursor_close(cursor);
    return err;
}
