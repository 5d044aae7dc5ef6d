#include "store/index/analyser/filter_terms.h"

#include <string.h>

#include "store/base/quick_hash.h"
#include "store/document/text.h"

/* Appends an item unless the document has it. Returns whether it was new. */
static bool add_once(struct fc_analyser *analyser, uint8_t tag, struct fc_span bytes)
{
    struct fc_buf *terms = &analyser->terms;
    const uint8_t head[2] = {tag, (uint8_t)bytes.len};
    if (bytes.len == 0 || terms->failed)
        return false;
    uint32_t hash = (uint32_t)fc_quick_hash(tag, bytes), offset = (uint32_t)terms->len;
    struct fc_hash_probe probe = fc_hash_table_probe(&analyser->table, hash);
    while (fc_hash_probe_next(&probe)) {
        const uint8_t *there = terms->data + probe.value;
        if (memcmp(there, head, 2) == 0 && memcmp(there + 2, bytes.data, bytes.len) == 0)
            return false;
    }
    terms->failed |= fc_hash_table_reserve(&analyser->table, 1) != FC_OK;
    fc_buf_append(terms, head, sizeof head);
    fc_buf_append(terms, bytes.data, bytes.len);
    if (!terms->failed)
        fc_hash_table_add(&analyser->table, hash, offset);
    return true;
}

static bool add_facet(struct fc_analyser *analyser, enum fc_facet facet, const char *text)
{
    char value[FC_INDEX_VALUE_BYTES];
    if (!text)
        return false;
    if (fc_iri_ok(text))
        text = fc_iri_local(text);
    size_t len = fc_facet_values_get(&analyser->values, facet, fc_span_str(text), value);
    return add_once(analyser, (uint8_t)(FC_TAG_FACET + facet), fc_span(value, len));
}

void fc_filter_terms_add(struct fc_analyser *analyser, const struct fc_document *document)
{
    const struct {
        enum fc_facet facet;
        char *const *texts;
        uint32_t count;
    } facets[] = {
#define ONE(member)                        &document->member, 1
#define MANY(member)                       document->member##s, document->member##_count
#define FACET(id, name, other, found, ...) {FC_FACET_##id, found},
        FC_FACET_DOCUMENT_TABLE(FACET)
#undef FACET
#undef MANY
#undef ONE
    };
    for (size_t i = 0; i < sizeof facets / sizeof facets[0]; i++)
        for (uint32_t k = 0, added = 0; k < facets[i].count && added < FC_INDEX_FACETS_MAX; k++)
            added += add_facet(analyser, facets[i].facet, facets[i].texts[k]);
}
