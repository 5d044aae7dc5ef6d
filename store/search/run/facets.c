#include <stdlib.h>
#include <string.h>

#include "store/base/hash_table.h"
#include "store/base/list.h"
#include "store/base/quick_hash.h"
#include "store/description/document.h"
#include "store/index/analyser/filter_values.h"
#include "store/index/postings/facet_columns.h"
#include "store/search/read/places.h"
#include "store/search/read/spellings.h"
#include "store/search/read/values.h"
#include "store/search/run/priv.h"
#include "store/text/theme.h"

/* Values seen while counting. Those that columns count come first, each once; a table, which grows
 * and is made when it is asked, finds what comes otherwise. */
struct counted {
    uint64_t count;
    uint32_t number; /* of a provider or a generation; else 0, once its text is known */
    struct fc_span text;
};
struct tally {
    struct counted *list;
    uint32_t count, last;
    size_t cap;
    struct fc_hash_table table; /* indexes the first table.count values of the list */
};
enum {
    VALUES_READ_MAX = 4096, /* of one facet and chunk: a feed that makes values up without end slows
                               nobody's search down */
    AHEAD = 8,              /* documents, that memory is fetched before it is read */
    DENSE_MIN = 8192,       /* documents of a chunk that bitmaps count sooner than columns */
};

static uint32_t hash_of(const struct counted *value)
{
    return (uint32_t)fc_quick_hash(value->number, value->text);
}

static bool equal(const struct counted *a, const struct counted *b)
{
    return a->number == b->number && fc_span_eq(a->text, b->text);
}

static enum fc_err tally_append(struct tally *tally, struct counted value)
{
    if (!fc_list_room(tally->list, tally->count, tally->cap))
        return FC_E_NOMEM;
    tally->list[tally->count++] = value;
    return FC_OK;
}

static enum fc_err tally_add(struct tally *tally, const struct counted *value, uint64_t count)
{
    if (tally->count > 0 && equal(&tally->list[tally->last], value)) {
        tally->list[tally->last].count += count;
        return FC_OK;
    }
    if (fc_hash_table_reserve(&tally->table, tally->count - tally->table.count) != FC_OK)
        return FC_E_NOMEM;
    for (uint32_t i = tally->table.count; i < tally->count; i++)
        fc_hash_table_add(&tally->table, hash_of(&tally->list[i]), i);
    struct fc_hash_probe probe = fc_hash_table_probe(&tally->table, hash_of(value));
    while (fc_hash_probe_next(&probe)) {
        if (equal(&tally->list[probe.value], value)) {
            tally->last = probe.value;
            tally->list[tally->last].count += count;
            return FC_OK;
        }
    }
    enum fc_err err = tally_append(tally, (struct counted){count, value->number, value->text});
    if (err == FC_OK)
        tally->last = tally->count - 1;
    return err;
}

static enum fc_err tally_text(struct tally *tally, struct fc_span text, uint64_t count)
{
    const struct counted value = {.text = text};
    return count > 0 ? tally_add(tally, &value, count) : FC_OK;
}

static void tally_finish(struct tally *tally)
{
    free(tally->list);
    fc_hash_table_finish(&tally->table);
}

/* -- values in columns ------------------------------------------------------------------------- */

struct columns {
    struct fc_run *run;
    struct tally *tallies;
    uint32_t *counts[FC_FACETS], caps[FC_FACETS]; /* by number */
    uint32_t page;
    uint32_t unmapped;    /* facets that are counted from columns even in dense chunks */
    struct fc_span ahead; /* of the page; empty: none is read yet */
    struct fc_span row;   /* of what is being counted */
};

static enum fc_err count_number(struct columns *columns, unsigned facet, uint32_t number)
{
    uint32_t cap = columns->caps[facet] ? columns->caps[facet] : 256;
    const struct counted value = {.number = number};
    if (number == 0)
        return FC_E_CORRUPT;
    if (number >= FC_FACET_COLUMNS_FAR)
        return tally_add(&columns->tallies[facet], &value, 1);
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
    columns->counts[facet][number]++;
    return FC_OK;
}

static enum fc_err count_code(struct columns *columns, unsigned facet, uint32_t code)
{
    struct fc_span list;
    if (code < FC_FACET_COLUMNS_FAR)
        return count_number(columns, facet, code);
    enum fc_err err = fc_facet_columns_list(columns->row, code, &list);
    for (size_t i = 0; err == FC_OK && i < list.len / 4; i++)
        err = count_number(columns, facet, fc_facet_columns_number(list, i));
    return err;
}

static enum fc_err turn_to(struct columns *columns, uint32_t doc)
{
    struct fc_span found;
    if (columns->ahead.len > 0 && columns->page == doc / FC_FACET_COLUMNS_DOCS)
        return FC_OK;
    struct fc_index_key key = fc_facet_columns_key(doc);
    enum fc_err err =
        fc_kv_seek(columns->run->cursor, fc_index_span(&key), &found, &columns->ahead);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    columns->page = doc / FC_FACET_COLUMNS_DOCS;
    return fc_span_eq(found, fc_index_span(&key)) && fc_facet_columns_valid(columns->ahead)
               ? FC_OK
               : FC_E_CORRUPT;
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
                columns->ahead.data + list[i] % FC_FACET_COLUMNS_DOCS * FC_FACET_COLUMNS_DOC_BYTES;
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
    struct tally *tally = &columns->tallies[facet];
    enum fc_err err = FC_OK;
    for (uint32_t number = 1; number < columns->caps[facet] && err == FC_OK; number++) {
        uint32_t count = columns->counts[facet][number];
        if (count > 0)
            err = tally_append(tally, (struct counted){.number = number, .count = count});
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
    struct tally *tally = &columns->tallies[facet];
    enum fc_err err = FC_OK;
    uint32_t before = 0;
    for (uint32_t i = 0; i < tally->count && err == FC_OK; i++) {
        struct counted *value = &tally->list[i];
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
    }
    return err;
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

/* A text that does not outlast the next row. */
static enum fc_err tally_key(struct fc_run *run, struct tally *tally, struct fc_span text,
                             uint64_t count)
{
    uint32_t before = tally->count;
    enum fc_err err = tally_text(tally, text, count);
    if (err == FC_OK && tally->count > before)
        tally->list[before].text = fc_run_keep(run, text);
    return err == FC_OK ? run->err : err;
}

static enum fc_err count_chunk(struct fc_run *run, enum fc_facet facet, uint32_t chunk,
                               const struct fc_docs_bits *bits, struct tally *tally)
{
    struct fc_index_key from =
        fc_index_key_item((uint8_t)(FC_TAG_FACET + facet), chunk, (struct fc_span){0});
    uint32_t rows = 0, count;
    struct fc_kv_scan scan = fc_kv_scan_with(run->cursor, fc_index_span(&from));
    while (fc_kv_scan_next(&scan) && scan.key.len > from.len && rows++ < VALUES_READ_MAX) {
        struct fc_span text = fc_span(scan.key.data + from.len, scan.key.len - from.len);
        scan.err = fc_docs_common(bits, scan.value, &count);
        if (scan.err == FC_OK)
            scan.err = tally_key(run, tally, text, count);
    }
    return fc_kv_scan_end(&scan);
}

static enum fc_err count_pending(struct fc_run *run, enum fc_facet facet, struct tally *tally)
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
            err = tally_text(tally, fc_span_str(name ? name : ""), name != NULL);
        }
        while (err == FC_OK && fc_terms_next(&items, &tag, &bytes))
            if (tag == FC_TAG_FACET + facet)
                err = tally_text(tally, bytes, 1);
    }
    return err;
}

/* What is contested is so beside its status. */
static enum fc_err count_contested(struct fc_run *run, struct tally *tally)
{
    const uint8_t prefix[2] = {FC_INDEX_SET, FC_SET_CONTESTED};
    struct fc_docs *docs = fc_docs_create();
    enum fc_err err =
        docs ? fc_index_docs_read(run->cursor, fc_span(prefix, sizeof prefix), docs) : FC_E_NOMEM;
    for (uint32_t i = 0; i < run->pending_count && err == FC_OK; i++)
        if (run->pending[i].contested)
            fc_docs_add(docs, run->pending[i].doc);
    if (err == FC_OK)
        err = tally_text(tally, fc_span_str("contested"), fc_docs_count_and(docs, run->found));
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
        if (fc_docs_count_chunk(docs, chunk) <= DENSE_MIN)
            continue;
        fc_docs_open(docs, chunk, &bits);
        for (unsigned facet = 0; facet < FC_FACETS && err == FC_OK; facet++)
            if (columns->run->counting & ~columns->unmapped & 1u << facet)
                err = count_chunk(columns->run, (enum fc_facet)facet, chunk, &bits,
                                  &columns->tallies[facet]);
    }
    return err;
}

/* Beside what documents say themselves. */
static enum fc_err count_located(struct fc_run *run, struct tally *tally)
{
    const struct fc_located *list;
    uint32_t count;
    enum fc_err err = fc_run_located(run, &list, &count);
    for (uint32_t i = 0; i < count && err == FC_OK; i++)
        err = tally_text(tally, fc_span_str(list[i].country),
                         fc_docs_count_and(list[i].docs, run->found));
    return err;
}

/* -- values that wait -------------------------------------------------------------------------- */

/* A provider whose documents all wait has no number yet; FC_E_MISSING. */
static enum fc_err provider_number(struct fc_run *run, struct fc_span provider, uint32_t *number)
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

static enum fc_err pending_provider(struct fc_run *run, uint32_t place, uint32_t *number)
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

static enum fc_err count_numbers(struct fc_run *run, enum fc_facet facet, struct tally *tally)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->pending_count && err == FC_OK; i++) {
        struct counted value = {.number = run->pending[i].terms.generation};
        if (!fc_docs_has(run->found, run->pending[i].doc))
            continue;
        if (facet == FC_FACET_PROVIDER)
            err = pending_provider(run, i, &value.number);
        if (err == FC_OK && value.number > 0)
            err = tally_add(tally, &value, 1);
    }
    return err;
}

static enum fc_err count_waiting(struct fc_run *run, enum fc_facet facet, struct tally *tally)
{
    if (!in_bitmaps(facet))
        return count_numbers(run, facet, tally);
    enum fc_err err = count_pending(run, facet, tally);
    if (err == FC_OK && facet == FC_FACET_COUNTRY)
        err = count_located(run, tally);
    return err == FC_OK && facet == FC_FACET_STATE ? count_contested(run, tally) : err;
}

/* -- the answer -------------------------------------------------------------------------------- */

static int compare_counted(const void *a, const void *b)
{
    const struct counted *left = a, *right = b;
    if (left->count != right->count)
        return left->count > right->count ? -1 : 1;
    if (left->number != right->number)
        return left->number < right->number ? -1 : 1;
    return fc_span_cmp(left->text, right->text);
}

/* Brings the first `max` of a list to its front, in order. */
static void select_first(struct counted *list, uint32_t count, uint32_t max)
{
    enum { INSERT_MAX = 32 };
    if (max > INSERT_MAX) {
        qsort(list, count, sizeof *list, compare_counted);
        return;
    }
    for (uint32_t i = 1; i < count; i++) {
        uint32_t at = i < max ? i : max - 1;
        struct counted value = list[i];
        if (i >= max && compare_counted(&list[at], &value) < 0)
            continue;
        if (i >= max)
            list[i] = list[at];
        for (; at > 0 && compare_counted(&value, &list[at - 1]) < 0; at--)
            list[at] = list[at - 1];
        list[at] = value;
    }
}

/* An identifier stands in the documents; a name, perhaps, in the provider's own, else beside it. */
static enum fc_err name_by_entry(struct fc_run *run, struct fc_query_value *out)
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

static enum fc_err name_provider(struct fc_run *run, uint32_t number, struct fc_query_value *out)
{
    struct fc_index_key key = fc_index_key_doc(FC_INDEX_PROVIDER_NUMBER, number);
    struct fc_span row = {0}, items;
    enum fc_err err = FC_OK;
    uint8_t tag;
    if (fc_run_value_text(run, FC_FACET_PROVIDER, number, &row)) {
        /* it is known */
    } else if (number >= WAITING_NUMBER) {
        items = run->pending[number - WAITING_NUMBER].terms.items;
        while (fc_terms_next(&items, &tag, &row))
            if (tag == FC_TAG_PROVIDER)
                break;
    } else {
        err = fc_kv_get(run->txn, FC_TABLE_INDEX, fc_index_span(&key), &row);
        if (err == FC_OK)
            fc_run_keep_value(run, FC_FACET_PROVIDER, number, row);
    }
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    out->value = out->name = fc_run_keep(run, row);
    return name_by_entry(run, out);
}

static enum fc_err name_participant(struct fc_run *run, uint32_t generation,
                                    struct fc_query_value *out)
{
    struct fc_index_generation row;
    struct fc_participant who;
    char id[65];
    enum fc_err err = fc_index_generation_get(run->txn, generation, &row);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    fc_hex(row.participant.b, sizeof row.participant.b, id);
    out->value = out->name = fc_run_keep(run, fc_span(id, 64));
    if (fc_ledger_participant(run->replica->ledger, &row.participant, &who) == FC_OK)
        out->name = fc_run_keep(run, who.certificate->certificate.name);
    return FC_OK;
}

/* Of themes and labels the index has no more than is counted. */
static enum fc_err name_text(struct fc_run *run, enum fc_facet facet, struct fc_span text,
                             struct fc_query_value *out)
{
    const char *theme = facet == FC_FACET_THEME ? fc_theme_english(text) : NULL;
    const struct fc_code *code = facet >= FC_FACET_LICENSE ? fc_facet_code(facet, text) : NULL;
    out->value = out->name = fc_run_keep(run, text);
    if (code)
        out->name = fc_span_str(code->name);
    else if (theme)
        out->name = fc_span_str(theme);
    else if (facet == FC_FACET_THEME || facet == FC_FACET_LABEL)
        return fc_run_spelled(run, facet, out->value, &out->name);
    return FC_OK;
}

static enum fc_err answer(struct fc_run *run, enum fc_facet facet, struct tally *tally)
{
    struct fc_query_facet *out = &run->result->facets[run->result->facet_count++];
    uint32_t max = run->query->facet_values ? run->query->facet_values : 20;
    enum fc_err err = FC_OK;
    *out = (struct fc_query_facet){.facet = facet};
    if (tally->count == 0)
        return FC_OK;
    uint32_t listed = tally->count < max ? tally->count : max;
    select_first(tally->list, tally->count, max);
    out->values = fc_run_take(run, listed * sizeof *out->values);
    if (!out->values)
        return FC_E_NOMEM;
    out->value_count = listed;
    out->others = tally->count - listed;
    for (uint32_t i = 0; i < listed && err == FC_OK; i++) {
        const struct counted *value = &tally->list[i];
        out->values[i] = (struct fc_query_value){.count = value->count};
        if (facet == FC_FACET_PROVIDER)
            err = name_provider(run, value->number, &out->values[i]);
        else if (facet == FC_FACET_PARTICIPANT)
            err = name_participant(run, value->number, &out->values[i]);
        else
            err = name_text(run, facet, value->text, &out->values[i]);
    }
    return err;
}

/* The documents of `found` whose rows are merged; *made when it is not `found` itself. */
static const struct fc_docs *merged_of(struct fc_run *run, struct fc_docs **made)
{
    if (run->pending_count > 0) {
        *made = fc_docs_copy(run->found);
        for (uint32_t i = 0; *made && i < run->pending_count; i++)
            fc_docs_remove(*made, run->pending[i].doc);
    }
    return run->pending_count > 0 ? *made : run->found;
}

/* Of what is found, the facets at hand. */
static enum fc_err count_facets(struct fc_run *run)
{
    struct tally tallies[FC_FACETS] = {0};
    struct columns columns = {.run = run, .tallies = tallies};
    struct fc_docs *made = NULL;
    const struct fc_docs *docs = merged_of(run, &made);
    enum fc_err err = docs ? count_documents(&columns, docs) : FC_E_NOMEM;
    if (err == FC_OK)
        err = count_dense(&columns, docs);
    for (unsigned facet = 0; facet < FC_FACETS; facet++) {
        if (err == FC_OK && run->counting & 1u << facet) {
            err = count_waiting(run, (enum fc_facet)facet, &tallies[facet]);
            if (err == FC_OK)
                err = answer(run, (enum fc_facet)facet, &tallies[facet]);
        }
        tally_finish(&tallies[facet]);
        free(columns.counts[facet]);
    }
    fc_docs_destroy(made);
    return err;
}

/* A facet that values were chosen from, of what all else finds. */
static enum fc_err count_openly(struct fc_run *run, enum fc_facet facet)
{
    struct fc_docs *found = run->found, *wider = fc_docs_copy(run->open);
    if (!wider)
        return FC_E_NOMEM;
    for (unsigned other = 0; other < FC_FACETS; other++)
        if (other != facet && run->chosen[other])
            fc_docs_and(wider, run->chosen[other]);
    run->found = wider;
    run->counting = 1u << facet;
    enum fc_err err = count_facets(run);
    run->found = found;
    fc_docs_destroy(wider);
    return err;
}

static int compare_facets(const void *a, const void *b)
{
    const struct fc_query_facet *left = a, *right = b;
    return (left->facet > right->facet) - (left->facet < right->facet);
}

enum fc_err fc_run_facets(struct fc_run *run)
{
    uint32_t openly = 0;
    enum fc_err err = FC_OK;
    for (unsigned facet = 0; facet < FC_FACETS; facet++)
        if (run->chosen[facet])
            openly |= run->query->facets & 1u << facet;
    run->counting = run->query->facets & ~openly;
    if (run->counting)
        err = count_facets(run);
    for (unsigned facet = 0; facet < FC_FACETS && err == FC_OK; facet++)
        if (openly & 1u << facet)
            err = count_openly(run, (enum fc_facet)facet);
    if (err == FC_OK)
        qsort(run->result->facets, run->result->facet_count, sizeof *run->result->facets,
              compare_facets);
    return err;
}
