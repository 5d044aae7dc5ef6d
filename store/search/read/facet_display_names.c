#include "store/search/read/facet_display_names.h"

#include <string.h>

#include "store/index/analyser/filter_values.h"
#include "store/model/document/text.h"

enum {
    SAMPLE_DOCS = 8,
    CACHED_COMMITS = 1000,
    NAME_BYTES = 200, /* longer values are shown in folded form */
};

struct spelling {
    uint64_t commit; /* the one that was sampled */
    size_t len;
    char name[];
};

const struct fc_cache_kind fc_spelling_cache = {.bytes_max = (size_t)1024 * 1024, .sets = 2048};

/* -- sampling ---------------------------------------------------------------------------------- */

/* The spellings found in the sampled documents, at most one from each. */
struct votes {
    char names[SAMPLE_DOCS][NAME_BYTES];
    uint32_t count;
};

/* `texts` are one document's labels or themes. Finds the first that the index would store as
 * `value`, and adds it to the votes. For an IRI, the index uses only the last segment. */
static void add_vote(enum fc_facet facet, struct fc_span value, char *const *texts, uint32_t count,
                     struct votes *votes)
{
    char folded[FC_INDEX_VALUE_BYTES];
    for (uint32_t i = 0; i < count; i++) {
        const char *text = fc_iri_ok(texts[i]) ? fc_iri_local(texts[i]) : texts[i];
        size_t len = fc_index_facet_value(facet, fc_span_str(text), folded);
        size_t size = strlen(texts[i]) + 1;
        if (size > NAME_BYTES || !fc_span_eq(fc_span(folded, len), value))
            continue;
        memcpy(votes->names[votes->count++], texts[i], size);
        return;
    }
}

static void add_provider_vote(struct fc_span value, const struct fc_document *document,
                              struct votes *votes)
{
    const char *name = document->provider_name;
    if (name && name[0] && strlen(name) < NAME_BYTES && document->provider &&
        fc_span_eq(fc_span_str(document->provider), value))
        memcpy(votes->names[votes->count++], name, strlen(name) + 1);
}

static enum fc_err sample_document(struct fc_search_run *run, uint32_t doc, enum fc_facet facet,
                                   struct fc_span value, struct votes *votes)
{
    struct fc_run_text text = {};
    struct fc_document document = {};
    enum fc_err err = fc_run_content(run, doc, &text);
    bool is_parsed =
        err == FC_OK && fc_run_text_read(run, &text, &document, nullptr, nullptr) == FC_OK;
    if (is_parsed && facet == FC_FACET_PROVIDER)
        add_provider_vote(value, &document, votes);
    else if (is_parsed && facet == FC_FACET_LABEL)
        add_vote(facet, value, document.labels, document.label_count, votes);
    else if (is_parsed)
        add_vote(facet, value, document.themes, document.theme_count, votes);
    fc_document_finish(&document);
    fc_run_text_finish(&text);
    return err;
}

/* On a tie, the newest document wins. Returns NULL if there are no votes. */
static const char *most_common_spelling(const struct votes *votes)
{
    uint32_t best = 0, most = 0;
    for (uint32_t i = 0; i < votes->count; i++) {
        uint32_t same = 0;
        for (uint32_t k = i; k < votes->count; k++)
            if (strcmp(votes->names[i], votes->names[k]) == 0)
                same++;
        if (same > most) {
            best = i;
            most = same;
        }
    }
    return votes->count > 0 ? votes->names[best] : nullptr;
}

static enum fc_err sample_documents(struct fc_search_run *run, enum fc_facet facet,
                                    struct fc_span value, struct votes *votes)
{
    uint32_t list[SAMPLE_DOCS];
    struct fc_docs *docs = fc_docs_create();
    char shortened[FC_INDEX_VALUE_BYTES];
    bool is_provider = facet == FC_FACET_PROVIDER;
    if (!docs)
        return FC_E_NOMEM;

    /* Find the documents that have the value, by looking up its term in the index (fc_run_item).
     * For a provider, use the special term of the documents that give both its IRI and a name. Then
     * keep only those that are visible to this search (`seen`). */
    enum fc_err err;
    if (is_provider) {
        const struct fc_filter_item named =
            fc_filter_item(FC_FILTER_NAMED_PROVIDER, fc_facet_shorten(value, shortened));
        err = fc_run_item(run, FC_TAG_FILTER, fc_span(named.bytes, named.len), docs);
    } else {
        err = fc_run_item(run, (uint8_t)(FC_TAG_FACET + facet), value, docs);
    }
    fc_docs_and(docs, run->seen);

    /* A provider is named by its oldest document, so that later ones cannot rename it. Other values
     * are sampled from the newest documents. Documents are numbered in order of arrival; fc_docs_up
     * lists the lowest numbers of a set, and fc_docs_down the highest. */
    size_t count;
    if (is_provider)
        count = fc_docs_up(docs, 0, list, 1);
    else
        count = fc_docs_down(docs, UINT32_MAX, list, SAMPLE_DOCS);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = sample_document(run, list[i], facet, value, votes);
    fc_docs_destroy(docs);
    return err;
}

/* -- caching ----------------------------------------------------------------------------------- */

static void cache_spelling(struct fc_search_run *run, struct fc_span key, struct fc_span name)
{
    struct spelling *cached =
        fc_cache_add(&run->memory->spellings, key, sizeof *cached + name.len, 0);
    if (cached) {
        *cached = (struct spelling){run->number, name.len};
        memcpy(cached->name, name.data, name.len);
    }
}

/* Returns a facet value's display name in `*name`, from the cache or by sampling documents. */
enum fc_err fc_run_spelled(struct fc_search_run *run, enum fc_facet facet, struct fc_span value,
                           struct fc_span *name)
{
    uint8_t bytes[1 + FC_INDEX_PROVIDER_BYTES];
    *name = value;
    if (value.len == 0 || value.len > FC_INDEX_PROVIDER_BYTES)
        return FC_OK;

    /* The cache key is the facet followed by the value. `run->number` is the number of the commit
     * being searched, or 0 if it has none. */
    bytes[0] = (uint8_t)facet;
    memcpy(bytes + 1, value.data, value.len);
    struct fc_span key = fc_span(bytes, 1 + value.len);
    const struct spelling *cached = fc_cache_find(&run->memory->spellings, key);
    if (cached && run->number - cached->commit < CACHED_COMMITS) {
        *name = fc_run_keep(run, fc_span(cached->name, cached->len));
        return run->err;
    }

    struct votes votes = {.count = 0};
    enum fc_err err = sample_documents(run, facet, value, &votes);
    const char *written = most_common_spelling(&votes);
    if (err == FC_OK && written)
        *name = fc_run_keep(run, fc_span_str(written));
    if (err == FC_OK && run->err == FC_OK && run->number > 0)
        cache_spelling(run, key, *name);
    return err == FC_OK ? run->err : err;
}
