/* Counts the matches by attribute: those with each code, and those that state each quantity. */
#include <stdlib.h>

#include "store/index/analyser/machine_values.h"
#include "store/search/parse/machine_ranges.h"
#include "store/search/run/priv.h"

/* Of one chunk, so that a feed that makes up codes without end slows nobody's search down. */
enum { CODES_READ_MAX = 4096, VALUES_DEFAULT = 20 };

/* `value` is that of an item of the kind FC_FILTER_ATTRIBUTE. */
static enum fc_err count_item(struct fc_search_run *part, struct fc_tally *tallies,
                              struct fc_span value, uint32_t count)
{
    for (unsigned i = 0; count > 0 && value.len > 0 && i < FC_ATTRIBUTES; i++)
        if (fc_attributes[i].number == value.data[0])
            return fc_run_tally(
                part, &tallies[i],
                value.len > 1 ? fc_span_from(value, 1) : fc_span_str(FC_ATTRIBUTE_STATED), count);
    return FC_OK;
}

static enum fc_err count_chunk(struct fc_search_run *part, uint32_t chunk, struct fc_tally *tallies)
{
    const uint8_t kind = FC_FILTER_ATTRIBUTE;
    const struct fc_index_key from = fc_index_key_item(FC_TAG_FILTER, chunk, fc_span(&kind, 1));
    struct fc_docs_bits bits;
    struct fc_kv_scan scan = fc_kv_scan_with(part->cursor, fc_index_span(&from));
    for (uint32_t rows = 0, count; fc_kv_scan_next(&scan); rows++) {
        if (rows == CODES_READ_MAX) {
            part->result->caveats |= FC_QUERY_INEXACT_COUNTS;
            break;
        }
        if (rows == 0)
            fc_docs_open(part->found, chunk, &bits);
        scan.err = fc_docs_common(&bits, scan.value, &count);
        if (scan.err == FC_OK)
            scan.err = count_item(part, tallies, fc_span_from(scan.key, from.len), count);
    }
    return fc_kv_scan_end(&scan);
}

static enum fc_err count_part(struct fc_search_run *part, struct fc_tally *tallies)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < part->merged_count && err == FC_OK; i++)
        if (fc_docs_count_chunk(part->found, part->merged_chunks[i]) > 0)
            err = count_chunk(part, part->merged_chunks[i], tallies);
    for (uint32_t i = 0; i < part->pending_count && err == FC_OK; i++) {
        struct fc_span items = part->pending[i].terms.items, bytes;
        const bool is_found = fc_docs_has(part->found, part->pending[i].doc);
        for (uint8_t tag; is_found && err == FC_OK && fc_terms_next(&items, &tag, &bytes);)
            if (tag == FC_TAG_FILTER && bytes.len > 0 && bytes.data[0] == FC_FILTER_ATTRIBUTE)
                err = count_item(part, tallies, fc_span_from(bytes, 1), 1);
    }
    return err;
}

static int compare_values(const void *left, const void *right)
{
    const struct fc_query_value *a = left, *b = right;
    if (a->count != b->count)
        return a->count > b->count ? -1 : 1;
    return fc_span_cmp(a->value, b->value);
}

static enum fc_err list_values(struct fc_search_run *run, const struct fc_tally *tally,
                               struct fc_attribute_counts *out)
{
    const uint32_t most = run->query->facet_values > 0 ? run->query->facet_values : VALUES_DEFAULT;
    if (tally->count == 0)
        return FC_OK;
    out->values = fc_run_take(run, tally->count * sizeof *out->values);
    if (!out->values)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < tally->count; i++)
        out->values[i] = (struct fc_query_value){.value = tally->list[i].text,
                                                 .name = tally->list[i].text,
                                                 .count = tally->list[i].count};
    qsort(out->values, tally->count, sizeof *out->values, compare_values);
    out->value_count = tally->count < most ? tally->count : most;
    out->others = tally->count - out->value_count;
    return FC_OK;
}

enum fc_err fc_run_count_attributes(struct fc_search_run *run)
{
    struct fc_tally tallies[FC_ATTRIBUTES] = {};
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->part_count && err == FC_OK; i++) {
        err = fc_run_is_joint(run) ? fc_part_share_found(run->parts[i]) : FC_OK;
        if (err == FC_OK)
            err = count_part(run->parts[i], tallies);
    }
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        if (err == FC_OK && run->query->attributes >> i & 1)
            err = list_values(run, &tallies[i], &run->result->attributes[i]);
        fc_tally_finish(&tallies[i]);
    }
    return err;
}
