#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/index/analyser/filter_values.h"
#include "store/index/postings/facet_columns.h"
#include "store/model/description/document.h"
#include "store/model/document/text.h"
#include "store/search/read/facet_cache.h"
#include "store/search/read/facet_display_names.h"
#include "store/search/read/facet_tally.h"
#include "store/search/read/places.h"
#include "store/search/read/values.h"
#include "store/search/run/priv.h"
#include "store/util/hash_table.h"
#include "store/util/text/theme.h"

enum {
    VALUES_READ_MAX = 4096, /* of one facet and chunk: a feed that makes values up without end slows
                               nobody's search down */
    AHEAD = 8,              /* documents, that memory is fetched before it is read */
    DENSE_MIN = 8192,       /* documents of a chunk that bitmaps count sooner than columns */
};

/* -- values in columns ------------------------------------------------------------------------- */

struct columns {
    struct fc_search_run *run;
    struct fc_tally *tallies;
    uint32_t *counts[FC_FACETS], caps[FC_FACETS]; /* by number */
    uint32_t page;
    uint32_t unmapped;      /* facets that are counted from columns even in dense chunks */
    uint32_t unbounded;     /* those with so many values that dense chunks count only the first */
    struct fc_docs *cached; /* the chunks that were counted from the cache */
    struct fc_span ahead;   /* of the page; empty: none is read yet */
    struct fc_span row;     /* of what is being counted */
};

static enum fc_err count_number(void *ctx, unsigned facet, uint32_t number, uint32_t count)
{
    struct columns *columns = ctx;
    uint32_t cap = columns->caps[facet] ? columns->caps[facet] : 256;
    const struct fc_counted value = {.number = number};
    if (number == 0)
        return FC_E_CORRUPT;
    if (number >= FC_FACET_COLUMNS_FAR)
        return fc_tally_add(&columns->tallies[facet], &value, count);
    while (cap <= number)
        cap *= 2;
    if (cap > columns->caps[facet]) {
        uint32_t *counts = realloc(columns->counts[facet], cap * sizeof *counts);
        if (!counts)
            return FC_E_NOMEM;
        memset(counts + columns->caps[facet], 0, (cap - columns->caps[facet]) * sizeof *counts);
        columns->counts[facet] = counts;
        columns->caps[facet] = cap;
    }
    columns->counts[facet][number] += count;
    return FC_OK;
}

static enum fc_err count_code(struct columns *columns, unsigned facet, uint32_t code)
{
    struct fc_span list;
    if (code < FC_FACET_COLUMNS_FAR)
        return count_number(columns, facet, code, 1);
    enum fc_err err = fc_facet_columns_list(columns->row, code, &list);
    for (size_t i = 0; err == FC_OK && i < list.len / 4; i++)
        err = count_number(columns, facet, fc_facet_columns_number(list, i), 1);
    return err;
}

static enum fc_err turn_to(struct columns *columns, uint32_t doc)
{
    if (columns->ahead.len > 0 && columns->page == doc / FC_FACET_COLUMNS_DOCS)
        return FC_OK;
    struct fc_index_key key = fc_facet_columns_key(doc);
    enum fc_err err = fc_run_get(columns->run, &key, &columns->ahead);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    columns->page = doc / FC_FACET_COLUMNS_DOCS;
    return fc_facet_columns_valid(columns->ahead) ? FC_OK : FC_E_CORRUPT;
}

static enum fc_err count_doc(struct columns *columns, const uint8_t *doc, const unsigned *facets,
                             unsigned wanted)
{
    enum fc_err err = FC_OK;
    for (unsigned k = 0; k < wanted && err == FC_OK; k++) {
        uint32_t code = fc_facet_columns_code(doc, facets[k]);
        if (code > 0 && code < columns->caps[facets[k]]) /* never beyond FC_SHEET_FAR */
            columns->counts[facets[k]][code]++;
        else if (code > 0)
            err = count_code(columns, facets[k], code);
    }
    return err;
}

/* Few documents stand far apart: several are on their way while one is counted. */
static enum fc_err count_list(struct columns *columns, const uint32_t *list, size_t count,
                              const unsigned *facets, unsigned wanted)
{
    struct {
        struct fc_span row;
        const uint8_t *doc;
    } coming[AHEAD];
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count + AHEAD && err == FC_OK; i++) {
        size_t at = i % AHEAD;
        if (i >= AHEAD && i - AHEAD < count) {
            columns->row = coming[at].row;
            err = count_doc(columns, coming[at].doc, facets, wanted);
        }
        if (err == FC_OK && i < count)
            err = turn_to(columns, list[i]);
        if (err == FC_OK && i < count) {
            coming[at].row = columns->ahead;
            coming[at].doc =
                fc_facet_columns_doc(columns->ahead, list[i]);
            __builtin_prefetch(coming[at].doc);
        }
    }
    return err;
}

/* Of the documents of one chunk the facets in `which`. */
static enum fc_err count_columns(struct columns *columns, const struct fc_docs *docs,
                                 uint32_t chunk, uint32_t which)
{
    uint32_t list[1024], from = chunk << FC_DOCS_CHUNK_BITS, last = from | (FC_DOCS_CHUNK - 1);
    unsigned facets[FC_FACETS], wanted = 0;
    enum fc_err err = FC_OK;
    for (unsigned facet = 0; facet < FC_FACETS; facet++)
        if (which & 1u << facet)
            facets[wanted++] = facet;
    for (bool more = wanted > 0; more && err == FC_OK;) {
        size_t count = fc_docs_up(docs, from, list, sizeof list / sizeof list[0]);
        more = count > 0 && list[count - 1] < last;
        while (count > 0 && list[count - 1] > last)
            count--;
        err = count_list(columns, list, count, facets, wanted);
        if (more)
            from = list[count - 1] + 1;
    }
    return err;
}

/* Lists what was counted by number; those found in tails alone, which are greater, are there. */
static enum fc_err list_counts(struct columns *columns, unsigned facet)
{
    struct fc_tally *tally = &columns->tallies[facet];
    enum fc_err err = FC_OK;
    for (uint32_t number = 1; number < columns->caps[facet] && err == FC_OK; number++) {
        uint32_t count = columns->counts[facet][number];
        if (count > 0)
            err = fc_tally_append(tally, (struct fc_counted){.number = number, .count = count});
    }
    return err;
}

/* The cursor stands at the value with this number; those asked for ascend, mostly by one. */
static enum fc_err go_to_value(struct fc_kv_cursor *cursor, unsigned facet, uint32_t number,
                               uint32_t before, struct fc_span *text)
{
    enum { STEPS_MAX = 4 };
    struct fc_index_key key = fc_value_key_number(facet, number);
    struct fc_span found = {0};
    enum fc_err err = FC_OK;
    bool near = before > 0 && number > before && number - before <= STEPS_MAX;
    for (uint32_t i = 0; near && err == FC_OK && i < number - before; i++) {
        err = fc_kv_next(cursor, &found, text);
        if (err == FC_OK && fc_span_eq(found, fc_index_span(&key)))
            return FC_OK;
    }
    err = fc_kv_seek(cursor, fc_index_span(&key), &found, text);
    if (err == FC_OK && !fc_span_eq(found, fc_index_span(&key)))
        err = FC_E_MISSING;
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

/* A facet's values by their texts. */
static enum fc_err read_values(struct columns *columns, unsigned facet)
{
    struct fc_tally *tally = &columns->tallies[facet];
    enum fc_err err = FC_OK;
    uint32_t before = 0;
    for (uint32_t i = 0; i < tally->count && err == FC_OK; i++) {
        struct fc_counted *value = &tally->list[i];
        if (facet == FC_FACET_STATE) {
            const char *name = fc_status_name((enum fc_status)value->number);
            err = name ? FC_OK : FC_E_CORRUPT;
            value->text = fc_span_str(name ? name : "");
        } else if (!fc_run_value_text(columns->run, facet, value->number, &value->text)) {
            err = go_to_value(columns->run->cursor, facet, value->number, before, &value->text);
            if (err == FC_OK)
                fc_run_keep_value(columns->run, facet, value->number, value->text);
            before = value->number; /* where the cursor stands */
        }
        value->number = 0;
    }
    fc_hash_table_clear(&tally->table); /* the hashes have changed */
    return err;
}

static bool in_bitmaps(unsigned facet)
{
    return facet != FC_FACET_PROVIDER && facet != FC_FACET_PARTICIPANT;
}

/* Adds the facets that have too many values to count a bitmap for each, as places may. */
static enum fc_err find_unmapped(struct columns *columns)
{
    enum fc_err err = FC_OK;
    for (unsigned facet = 0; facet < FC_FACETS && err == FC_OK; facet++) {
        uint32_t last = 0;
        if (in_bitmaps(facet) && columns->run->counting & 1u << facet)
            err = fc_value_last_number(columns->run->txn, facet, &last);
        if (!in_bitmaps(facet) || (last > VALUES_READ_MAX && last < FC_VALUES_NUMBERS_MAX))
            columns->unmapped |= 1u << facet;
        else if (last > VALUES_READ_MAX)
            columns->unbounded |= 1u << facet;
    }
    return err;
}

/* States change, so the cache does not have them. */
static enum fc_err count_states(struct columns *columns, const struct fc_docs *docs, uint32_t chunk)
{
    enum fc_err err = FC_OK;
    for (uint32_t state = FC_STATUS_ACTIVE; state <= FC_STATUS_REVOKED && err == FC_OK; state++) {
        struct fc_span name = fc_span_str(fc_status_name((enum fc_status)state));
        struct fc_docs *having = fc_docs_create();
        err = having ? fc_run_item_chunk(columns->run, FC_TAG_FACET + FC_FACET_STATE, chunk, name,
                                         having)
                     : FC_E_NOMEM;
        if (err == FC_OK)
            err = count_number(columns, FC_FACET_STATE, state,
                               (uint32_t)fc_docs_count_and(having, docs));
        fc_docs_destroy(having);
    }
    return err;
}

/* FC_E_MISSING: the cache does not serve this chunk. */
static enum fc_err count_cached(struct columns *columns, const struct fc_docs *docs, uint32_t chunk,
                                uint32_t which)
{
    const struct fc_facet_counter counter = {which & ~(1u << FC_FACET_STATE), count_number,
                                             columns};
    struct fc_facet_cache *cache = fc_run_facet_cache(columns->run);
    enum fc_err err =
        cache ? fc_facet_cache_count(cache, columns->run, docs, chunk, &counter) : FC_E_NOMEM;
    if (err != FC_OK)
        return err;
    fc_docs_add(columns->cached, chunk);
    return which & 1u << FC_FACET_STATE ? count_states(columns, docs, chunk) : FC_OK;
}

/* Counts `docs`, all merged, but for what is left to bitmaps. */
static enum fc_err count_documents(struct columns *columns, const struct fc_docs *docs)
{
    uint32_t wanted = columns->run->counting;
    enum fc_err err = fc_docs_count(docs) > DENSE_MIN ? find_unmapped(columns) : FC_OK;
    for (uint32_t chunk = 0; err == FC_OK; chunk++) {
        chunk = fc_docs_chunk(docs, chunk);
        if (chunk == UINT32_MAX)
            break;
        bool dense = fc_docs_count_chunk(docs, chunk) > DENSE_MIN;
        err = count_cached(columns, docs, chunk, dense ? wanted & ~columns->unbounded : wanted);
        if (err == FC_E_MISSING)
            err = count_columns(columns, docs, chunk, dense ? wanted & columns->unmapped : wanted);
    }
    for (unsigned facet = 0; facet < FC_FACETS && err == FC_OK; facet++) {
        err = list_counts(columns, facet);
        if (err == FC_OK && in_bitmaps(facet))
            err = read_values(columns, facet);
    }
    return err;
}

/* -- values in bitmaps ------------------------------------------------------------------------- */

enum fc_err fc_run_tally(struct fc_search_run *run, struct fc_tally *tally, struct fc_span text,
                         uint64_t count)
{
    uint32_t before = tally->count;
    enum fc_err err = fc_tally_text(tally, text, count);
    if (err == FC_OK && tally->count > before)
        tally->list[before].text = fc_run_keep(run, text);
    return err == FC_OK ? run->err : err;
}

static enum fc_err count_chunk(struct fc_search_run *run, enum fc_facet facet, uint32_t chunk,
                               const struct fc_docs_bits *bits, struct fc_tally *tally)
{
    struct fc_index_key from =
        fc_index_key_item((uint8_t)(FC_TAG_FACET + facet), chunk, (struct fc_span){0});
    uint32_t rows = 0, count;
    struct fc_kv_scan scan = fc_kv_scan_with(run->cursor, fc_index_span(&from));
    while (fc_kv_scan_next(&scan) && scan.key.len > from.len && rows++ < VALUES_READ_MAX) {
        struct fc_span text = fc_span(scan.key.data + from.len, scan.key.len - from.len);
        scan.err = fc_docs_common(bits, scan.value, &count);
        if (scan.err == FC_OK)
            scan.err = fc_run_tally(run, tally, text, count);
    }
    if (rows > VALUES_READ_MAX)
        run->result->caveats |= FC_QUERY_INEXACT_COUNTS;
    return fc_kv_scan_end(&scan);
}

static enum fc_err count_pending(struct fc_search_run *run, enum fc_facet facet,
                                 struct fc_tally *tally)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->pending_count && err == FC_OK; i++) {
        const struct fc_unmerged *pending = &run->pending[i];
        struct fc_span items = pending->terms.items, bytes;
        uint8_t tag;
        if (!fc_docs_has(run->found, pending->doc))
            continue;
        if (facet == FC_FACET_STATE) {
            const char *name = fc_status_name(pending->terms.status);
            err = fc_tally_text(tally, fc_span_str(name ? name : ""), name != NULL);
        }
        while (err == FC_OK && fc_terms_next(&items, &tag, &bytes))
            if (tag == FC_TAG_FACET + facet)
                err = fc_tally_text(tally, bytes, 1);
    }
    return err;
}

/* What is contested is so beside its status. */
static enum fc_err count_contested(struct fc_search_run *run, struct fc_tally *tally)
{
    const uint8_t prefix[2] = {FC_INDEX_SET, FC_SET_CONTESTED};
    struct fc_docs *docs = fc_docs_create();
    enum fc_err err =
        docs ? fc_index_docs_read(run->cursor, fc_span(prefix, sizeof prefix), docs) : FC_E_NOMEM;
    for (uint32_t i = 0; i < run->pending_count && err == FC_OK; i++)
        if (run->pending[i].contested)
            fc_docs_add(docs, run->pending[i].doc);
    if (err == FC_OK)
        err = fc_tally_text(tally, fc_span_str("contested"), fc_docs_count_and(docs, run->found));
    fc_docs_destroy(docs);
    return err;
}

/* Those of chunks that have many documents of `docs`. */
static enum fc_err count_dense(struct columns *columns, const struct fc_docs *docs)
{
    struct fc_docs_bits bits;
    enum fc_err err = FC_OK;
    for (uint32_t chunk = 0; err == FC_OK; chunk++) {
        chunk = fc_docs_chunk(docs, chunk);
        if (chunk == UINT32_MAX)
            break;
        uint32_t left = fc_docs_has(columns->cached, chunk)
                            ? columns->unbounded
                            : columns->run->counting & ~columns->unmapped;
        if (left == 0 || fc_docs_count_chunk(docs, chunk) <= DENSE_MIN)
            continue;
        fc_docs_open(docs, chunk, &bits);
        for (unsigned facet = 0; facet < FC_FACETS && err == FC_OK; facet++)
            if (left & 1u << facet)
                err = count_chunk(columns->run, (enum fc_facet)facet, chunk, &bits,
                                  &columns->tallies[facet]);
    }
    return err;
}

/* Beside what documents say themselves. */
static enum fc_err count_located(struct fc_search_run *run, struct fc_tally *tally)
{
    const struct fc_located *list;
    uint32_t count;
    enum fc_err err = fc_run_located(run, &list, &count);
    for (uint32_t i = 0; i < count && err == FC_OK; i++)
        err = fc_tally_text(tally, fc_span_str(list[i].country),
                            fc_docs_count_and(list[i].docs, run->found));
    return err;
}

/* -- values that wait -------------------------------------------------------------------------- */

/* A provider whose documents all wait has no number yet; FC_E_MISSING. */
static enum fc_err provider_number(struct fc_search_run *run, struct fc_span provider,
                                   uint32_t *number)
{
    struct fc_index_key key = fc_index_key_provider(provider);
    struct fc_span row;
    enum fc_err err = fc_kv_get(run->txn, FC_TABLE_INDEX, fc_index_span(&key), &row);
    if (err == FC_OK && row.len != 8)
        return FC_E_CORRUPT;
    if (err == FC_OK)
        *number = fc_get_be32(row.data);
    return err;
}

/* Providers that wait are numbered behind the others, by the first row that names them. */
enum { WAITING_NUMBER = 0x80000000u >> 1 };

static enum fc_err pending_provider(struct fc_search_run *run, uint32_t place, uint32_t *number)
{
    struct fc_span items = run->pending[place].terms.items, provider, other;
    uint8_t tag;
    *number = 0;
    while (fc_terms_next(&items, &tag, &provider))
        if (tag == FC_TAG_PROVIDER)
            break;
    if (items.len == 0 && tag != FC_TAG_PROVIDER)
        return FC_OK;
    enum fc_err err = tag == FC_TAG_PROVIDER ? provider_number(run, provider, number) : FC_OK;
    if (err != FC_E_MISSING)
        return err;
    for (uint32_t i = 0; i <= place; i++) {
        struct fc_span others = run->pending[i].terms.items;
        while (fc_terms_next(&others, &tag, &other))
            if (tag == FC_TAG_PROVIDER && fc_span_eq(other, provider)) {
                *number = WAITING_NUMBER + i;
                return FC_OK;
            }
    }
    return FC_OK;
}

static enum fc_err count_numbers(struct fc_search_run *run, enum fc_facet facet,
                                 struct fc_tally *tally)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->pending_count && err == FC_OK; i++) {
        struct fc_counted value = {.number = run->pending[i].terms.generation};
        if (!fc_docs_has(run->found, run->pending[i].doc))
            continue;
        if (facet == FC_FACET_PROVIDER)
            err = pending_provider(run, i, &value.number);
        if (err == FC_OK && value.number > 0)
            err = fc_tally_add(tally, &value, 1);
    }
    return err;
}

static enum fc_err count_waiting(struct fc_search_run *run, enum fc_facet facet,
                                 struct fc_tally *tally)
{
    if (!in_bitmaps(facet))
        return count_numbers(run, facet, tally);
    enum fc_err err = count_pending(run, facet, tally);
    if (err == FC_OK && facet == FC_FACET_COUNTRY)
        err = count_located(run, tally);
    if (err == FC_OK && facet == FC_FACET_LIFECYCLE)
        err = fc_run_recount_lifecycle(run, tally);
    if (err == FC_OK && facet == FC_FACET_PRICE)
        err = fc_run_recount_prices(run, tally);
    if (err == FC_OK && facet == FC_FACET_CERTIFIED)
        err = fc_run_uncount_lapsed(run, tally);
    if (err == FC_OK && facet == FC_FACET_CERTIFIED)
        err = fc_run_count_attested(run, facet, tally);
    return err == FC_OK && facet == FC_FACET_STATE ? count_contested(run, tally) : err;
}

/* -- the answer -------------------------------------------------------------------------------- */

/* An identifier stands in the documents; a name, perhaps, in the provider's own, else beside it. */
static enum fc_err name_by_entry(struct fc_search_run *run, struct fc_query_value *out)
{
    const struct fc_provider_place *place;
    struct fc_span name = {0};
    enum fc_err err = fc_run_place(run, out->value, FC_PLACE_NOWHERE, &place);
    if (err == FC_OK && place)
        err = fc_run_place_name(run, place, &name);
    if (err == FC_OK && name.len > 0)
        out->name = name;
    else if (err == FC_OK && out->value.len > 0 && memchr(out->value.data, ':', out->value.len))
        err = fc_run_spelled(run, FC_FACET_PROVIDER, out->value, &out->name);
    return err;
}

static enum fc_err provider_text(struct fc_search_run *run, uint32_t number, struct fc_span *text)
{
    struct fc_index_key key = fc_index_key_doc(FC_INDEX_PROVIDER_NUMBER, number);
    enum fc_err err = FC_OK;
    uint8_t tag;
    if (fc_run_value_text(run, FC_FACET_PROVIDER, number, text)) {
        /* it is known */
    } else if (number >= WAITING_NUMBER) {
        struct fc_span items = run->pending[number - WAITING_NUMBER].terms.items;
        while (fc_terms_next(&items, &tag, text))
            if (tag == FC_TAG_PROVIDER)
                break;
    } else {
        err = fc_kv_get(run->txn, FC_TABLE_INDEX, fc_index_span(&key), text);
        if (err == FC_OK)
            fc_run_keep_value(run, FC_FACET_PROVIDER, number, *text);
    }
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

/* The bytes of its id. */
static enum fc_err participant_text(struct fc_search_run *run, uint32_t generation,
                                    struct fc_span *text)
{
    struct fc_index_generation row;
    enum fc_err err = fc_index_generation_get(run->txn, generation, &row);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    *text = fc_run_keep(run, fc_span(row.participant.b, sizeof row.participant.b));
    return run->err;
}

/* Replaces the number of a provider or participant, which only its part knows, with a text. */
static enum fc_err resolve(struct fc_search_run *part, enum fc_facet facet,
                           struct fc_counted *value)
{
    enum { RANKS = 1 << 24 }; /* for each part */
    uint32_t number = value->number;
    if (number == 0)
        return FC_OK;
    value->number = 0;
    value->rank = (part->view * RANKS + (number < RANKS ? number : RANKS - 1)) & 0xfffffffu;
    return facet == FC_FACET_PROVIDER ? provider_text(part, number, &value->text)
                                      : participant_text(part, number, &value->text);
}

static void name_participant(struct fc_search_run *run, struct fc_span text,
                             struct fc_query_value *out)
{
    struct fc_hash participant;
    struct fc_participant who;
    memcpy(participant.b, text.data, sizeof participant.b);
    const char *id = fc_hex_of(&participant);
    out->value = out->name = fc_run_keep(run, fc_span(id, 64));
    if (fc_ledger_participant(run->replica->ledger, &participant, &who) == FC_OK)
        out->name = fc_run_keep(run, who.certificate->certificate.name);
}

static enum fc_err name_as_spelled(struct fc_search_run *run, enum fc_facet facet,
                                   struct fc_query_value *out)
{
    char text[256];
    enum fc_err err = fc_run_spelled(run, facet, out->value, &out->name);
    if (err != FC_OK || out->name.len == 0)
        return err;
    snprintf(text, sizeof text, "%.*s", (int)out->name.len, (const char *)out->name.data);
    if (fc_iri_ok(text)) {
        out->iri = out->name;
        out->name = fc_run_keep(run, fc_span_str(fc_iri_local(text)));
    }
    return run->err;
}

/* Of themes and labels the index has no more than is counted. */
static enum fc_err name_text(struct fc_search_run *run, enum fc_facet facet, struct fc_span text,
                             struct fc_query_value *out)
{
    const char *theme = facet == FC_FACET_THEME ? fc_theme_english(text) : NULL;
    const struct fc_code *code =
        fc_facets[facet].form == FC_FACET_AS_NAMED ? fc_facet_code(facet, text) : NULL;
    out->value = out->name = fc_run_keep(run, text);
    if (code)
        out->name = fc_span_str(code->name);
    else if (theme)
        out->name = fc_span_str(theme);
    else if (facet == FC_FACET_PROVIDER)
        return name_by_entry(run, out);
    else if (facet == FC_FACET_THEME || facet == FC_FACET_LABEL)
        return name_as_spelled(run, facet, out);
    return FC_OK;
}

static enum fc_err answer(struct fc_search_run *run, enum fc_facet facet, struct fc_tally *tally)
{
    struct fc_query_facet *out = &run->result->facets[run->result->facet_count++];
    uint32_t max = run->query->facet_values ? run->query->facet_values : 20;
    enum fc_err err = FC_OK;
    *out = (struct fc_query_facet){.facet = facet};
    if (tally->count == 0)
        return FC_OK;
    uint32_t listed = tally->count < max ? tally->count : max;
    fc_tally_select(tally, max);
    out->values = fc_run_take(run, listed * sizeof *out->values);
    if (!out->values)
        return FC_E_NOMEM;
    out->value_count = listed;
    out->others = tally->count - listed;
    for (uint32_t i = 0; i < listed && err == FC_OK; i++) {
        struct fc_counted *value = &tally->list[i];
        struct fc_search_run *part = run->parts[value->part];
        out->values[i] = (struct fc_query_value){.count = value->count};
        err = resolve(part, facet, value);
        if (err == FC_OK && facet == FC_FACET_PARTICIPANT)
            name_participant(part, value->text, &out->values[i]);
        else if (err == FC_OK)
            err = name_text(part, facet, value->text, &out->values[i]);
    }
    return err;
}

/* The documents of `found` whose rows are merged; *made when it is not `found` itself. */
static const struct fc_docs *merged_of(struct fc_search_run *run, struct fc_docs **made)
{
    if (run->pending_count > 0) {
        *made = fc_docs_copy(run->found);
        for (uint32_t i = 0; *made && i < run->pending_count; i++)
            fc_docs_remove(*made, run->pending[i].doc);
    }
    return run->pending_count > 0 ? *made : run->found;
}

/* Counts a part's share of what is found. */
static enum fc_err count_part(struct fc_search_run *part, struct fc_tally tallies[FC_FACETS])
{
    struct columns columns = {.run = part, .tallies = tallies};
    struct fc_docs *made = NULL;
    part->counting = part->joint->counting;
    enum fc_err err = fc_part_share_found(part);
    if (err != FC_OK)
        return err;
    const struct fc_docs *docs = merged_of(part, &made);
    columns.cached = fc_docs_create();
    err = docs && columns.cached ? count_documents(&columns, docs) : FC_E_NOMEM;
    if (err == FC_OK)
        err = count_dense(&columns, docs);
    for (unsigned facet = 0; facet < FC_FACETS; facet++) {
        if (err == FC_OK && part->counting & 1u << facet)
            err = count_waiting(part, (enum fc_facet)facet, &tallies[facet]);
        free(columns.counts[facet]);
    }
    fc_docs_destroy(columns.cached);
    fc_docs_destroy(made);
    return err;
}

/* Adds a view's counts to those of the earlier parts. */
static enum fc_err add_counts(struct fc_search_run *part, enum fc_facet facet,
                              struct fc_tally *more, struct fc_tally *tally)
{
    enum fc_err err = FC_OK;
    if (more->count == 0)
        return FC_OK;
    for (uint32_t i = 0; i < tally->count && err == FC_OK; i++)
        err = resolve(fc_run_public(part), facet, &tally->list[i]);
    fc_hash_table_clear(&tally->table); /* the hashes have changed */
    for (uint32_t i = 0; i < more->count && err == FC_OK; i++) {
        struct fc_counted *value = &more->list[i];
        value->part = part->view & 0xfu;
        err = resolve(part, facet, value);
        if (err == FC_OK)
            err = fc_tally_add(tally, value, value->count);
    }
    return err;
}

/* Of what is found, the facets at hand. */
static enum fc_err count_facets(struct fc_search_run *run)
{
    struct fc_tally tallies[FC_FACETS] = {0};
    enum fc_err err = count_part(run->parts[0], tallies);
    for (uint32_t i = 1; i < run->part_count && err == FC_OK; i++) {
        struct fc_tally more[FC_FACETS] = {0};
        err = count_part(run->parts[i], more);
        for (unsigned facet = 0; facet < FC_FACETS; facet++) {
            if (err == FC_OK)
                err =
                    add_counts(run->parts[i], (enum fc_facet)facet, &more[facet], &tallies[facet]);
            fc_tally_finish(&more[facet]);
        }
    }
    for (unsigned facet = 0; facet < FC_FACETS; facet++) {
        if (err == FC_OK && run->counting & 1u << facet)
            err = answer(run, (enum fc_facet)facet, &tallies[facet]);
        fc_tally_finish(&tallies[facet]);
    }
    return err;
}

/* Without rules the facet is left out. */
static enum fc_err count_verdicts(struct fc_search_run *run)
{
    struct fc_tally tally = {0};
    uint64_t counts[FC_VERDICTS];
    if (!run->result->has_rules)
        return FC_OK;
    enum fc_err err = fc_run_verdict_counts(run, counts);
    for (enum fc_verdict one = FC_VERDICT_YES; one <= FC_VERDICT_PENDING && err == FC_OK; one++)
        err = fc_tally_text(&tally, fc_span_str(fc_verdict_name(one)), counts[one]);
    if (err == FC_OK)
        err = answer(run, FC_FACET_CONFORMS, &tally);
    fc_tally_finish(&tally);
    return err;
}

/* Without views the facet is left out. */
static enum fc_err count_restricted(struct fc_search_run *run)
{
    struct fc_tally tally = {0};
    if (!fc_run_is_joint(run))
        return FC_OK;
    uint64_t public = fc_docs_count_and(run->found, fc_run_public(run)->seen);
    enum fc_err err = fc_tally_text(&tally, fc_span_str("no"), public);
    if (err == FC_OK)
        err = fc_tally_text(&tally, fc_span_str("yes"), fc_docs_count(run->found) - public);
    if (err == FC_OK)
        err = answer(run, FC_FACET_RESTRICTED, &tally);
    fc_tally_finish(&tally);
    return err;
}

static enum fc_err count_attested(struct fc_search_run *run, enum fc_facet facet)
{
    struct fc_tally tally = {0};
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->part_count && err == FC_OK; i++) {
        err = fc_part_share_found(run->parts[i]);
        if (err == FC_OK)
            err = fc_run_count_attested(run->parts[i], facet, &tally);
    }
    if (err == FC_OK)
        err = answer(run, facet, &tally);
    fc_tally_finish(&tally);
    return err;
}

static enum fc_err count_wanted(struct fc_search_run *run, uint32_t wanted)
{
    run->counting = wanted & ((1u << FC_FACETS_INDEXED) - 1);
    enum fc_err err = run->counting ? count_facets(run) : FC_OK;
    if (err == FC_OK && wanted & 1u << FC_FACET_CONFORMS)
        err = count_verdicts(run);
    for (enum fc_facet facet = FC_FACET_ATTESTED; fc_facet_is_attested(facet); facet++)
        if (err == FC_OK && wanted & 1u << facet)
            err = count_attested(run, facet);
    return err == FC_OK && wanted & 1u << FC_FACET_RESTRICTED ? count_restricted(run) : err;
}

/* A facet that values were chosen from, of what all else finds. */
static enum fc_err count_openly(struct fc_search_run *run, enum fc_facet facet)
{
    struct fc_docs *found = run->found, *wider = fc_docs_copy(run->open);
    if (!wider)
        return FC_E_NOMEM;
    for (unsigned other = 0; other < FC_FACETS; other++)
        if (other != facet && run->chosen[other])
            fc_docs_and(wider, run->chosen[other]);
    run->found = wider;
    enum fc_err err = count_wanted(run, 1u << facet);
    run->found = found;
    fc_docs_destroy(wider);
    return err;
}

static int compare_facets(const void *a, const void *b)
{
    const struct fc_query_facet *left = a, *right = b;
    return (left->facet > right->facet) - (left->facet < right->facet);
}

enum fc_err fc_run_facets(struct fc_search_run *run)
{
    uint32_t openly = 0;
    for (unsigned facet = 0; facet < FC_FACETS; facet++)
        if (run->chosen[facet])
            openly |= run->query->facets & 1u << facet;
    enum fc_err err = count_wanted(run, run->query->facets & ~openly);
    for (unsigned facet = 0; facet < FC_FACETS && err == FC_OK; facet++)
        if (openly & 1u << facet)
            err = count_openly(run, (enum fc_facet)facet);
    if (err == FC_OK)
        qsort(run->result->facets, run->result->facet_count, sizeof *run->result->facets,
              compare_facets);
    return err;
}
