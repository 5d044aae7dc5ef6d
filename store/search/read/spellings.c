#include "store/search/read/spellings.h"

#include <stdlib.h>
#include <string.h>

#include "store/index/analyser/filter_values.h"
#include "store/model/document/text.h"
#include "store/util/quick_hash.h"

enum {
    DOCUMENTS = 8, /* sampled, newest first */
    COMMITS = 1000,
    SLOTS = 4096,
    NEAR = 8,         /* slots that a value may be in */
    NAME_BYTES = 200, /* longer values are shown in folded form */
};

struct slot {
    uint64_t number; /* of the commit that was sampled; 0: empty */
    enum fc_facet facet;
    uint8_t value_len, name_len;
    char value[FC_INDEX_PROVIDER_BYTES], name[NAME_BYTES];
};
struct fc_spellings {
    struct slot slots[SLOTS];
};

void fc_spellings_destroy(struct fc_spellings *spellings)
{
    free(spellings);
}

static bool is_of(const struct slot *slot, enum fc_facet facet, struct fc_span value)
{
    return slot->number > 0 && slot->facet == facet &&
           fc_span_eq(fc_span(slot->value, slot->value_len), value);
}

/* Finds a value's slot, or else the oldest of its candidate slots. */
static struct slot *slot_of(struct fc_spellings *spellings, enum fc_facet facet,
                            struct fc_span value)
{
    uint32_t first = (uint32_t)fc_quick_hash(facet, value);
    struct slot *oldest = &spellings->slots[first % SLOTS];
    for (uint32_t i = 0; i < NEAR; i++) {
        struct slot *slot = &spellings->slots[(first + i) % SLOTS];
        if (is_of(slot, facet, value))
            return slot;
        oldest = slot->number < oldest->number ? slot : oldest;
    }
    return oldest;
}

/* -- what documents say ------------------------------------------------------------------------ */

struct votes {
    char names[DOCUMENTS][NAME_BYTES];
    uint32_t count;
};

/* Adds the document's text that folds to `value`. */
static void add_vote(enum fc_facet facet, struct fc_span value, char *const *texts, uint32_t count,
                     struct votes *votes)
{
    char counted[FC_INDEX_VALUE_BYTES];
    for (uint32_t i = 0; i < count; i++) {
        const char *text = fc_iri_ok(texts[i]) ? fc_iri_local(texts[i]) : texts[i];
        size_t len = fc_index_facet_value(facet, fc_span_str(text), counted);
        size_t size = strlen(text) + 1;
        if (size > NAME_BYTES || !fc_span_eq(fc_span(counted, len), value))
            continue;
        memcpy(votes->names[votes->count++], text, size);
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

static enum fc_err ask_document(struct fc_search_run *run, uint32_t doc, enum fc_facet facet,
                                struct fc_span value, struct votes *votes)
{
    struct fc_buf plain = {0};
    struct fc_document document = {0};
    enum fc_err err = fc_run_content(run, doc, &plain);
    bool read = err == FC_OK && plain.len > 0 &&
                fc_document_index(fc_buf_span(&plain), &document, NULL, NULL) == FC_OK;
    if (read && facet == FC_FACET_PROVIDER)
        add_provider_vote(value, &document, votes);
    else if (read)
        add_vote(facet, value, facet == FC_FACET_LABEL ? document.labels : document.themes,
                 facet == FC_FACET_LABEL ? document.label_count : document.theme_count, votes);
    fc_document_finish(&document);
    fc_buf_finish(&plain);
    return err;
}

/* The most frequent spelling; on a tie, that of the newest document. NULL: there is none. */
static const char *commonest(const struct votes *votes)
{
    uint32_t best = 0, most = 0;
    for (uint32_t i = 0; i < votes->count; i++) {
        uint32_t same = 0;
        for (uint32_t k = i; k < votes->count; k++)
            same += strcmp(votes->names[i], votes->names[k]) == 0;
        best = same > most ? i : best;
        most = same > most ? same : most;
    }
    return votes->count > 0 ? votes->names[best] : NULL;
}

static enum fc_err ask(struct fc_search_run *run, enum fc_facet facet, struct fc_span value,
                       struct votes *votes)
{
    uint32_t list[DOCUMENTS];
    struct fc_docs *docs = fc_docs_create();
    char shortened[FC_INDEX_VALUE_BYTES];
    bool provider = facet == FC_FACET_PROVIDER;
    if (!docs)
        return FC_E_NOMEM;
    struct fc_filter_item named =
        fc_filter_item(FC_FILTER_NAMED_PROVIDER, fc_facet_shorten(value, shortened));
    enum fc_err err = provider
                          ? fc_run_item(run, FC_TAG_FILTER, fc_span(named.bytes, named.len), docs)
                          : fc_run_item(run, (uint8_t)(FC_TAG_FACET + facet), value, docs);
    fc_docs_and(docs, run->seen);
    /* A provider is named by its oldest document, so that later ones cannot rename it. */
    size_t count =
        provider ? fc_docs_up(docs, 0, list, 1) : fc_docs_down(docs, UINT32_MAX, list, DOCUMENTS);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = ask_document(run, list[i], facet, value, votes);
    fc_docs_destroy(docs);
    return err;
}

/* -- and is kept ------------------------------------------------------------------------------- */

static void keep(struct fc_search_run *run, enum fc_facet facet, struct fc_span value,
                 struct fc_span name)
{
    if (run->number == 0)
        return;
    struct slot *slot = slot_of(run->memory->spellings, facet, value);
    *slot = (struct slot){.number = run->number,
                          .facet = facet,
                          .value_len = (uint8_t)value.len,
                          .name_len = (uint8_t)name.len};
    memcpy(slot->value, value.data, value.len);
    memcpy(slot->name, name.data, name.len);
}

enum fc_err fc_run_spelled(struct fc_search_run *run, enum fc_facet facet, struct fc_span value,
                           struct fc_span *name)
{
    struct fc_query_memory *memory = run->memory;
    struct votes votes = {.count = 0};
    *name = value;
    if (value.len == 0 || value.len > FC_INDEX_PROVIDER_BYTES)
        return FC_OK;
    if (!memory->spellings && !(memory->spellings = calloc(1, sizeof *memory->spellings)))
        return FC_E_NOMEM;
    const struct slot *slot = slot_of(memory->spellings, facet, value);
    if (is_of(slot, facet, value) && run->number - slot->number < COMMITS) {
        *name = fc_run_keep(run, fc_span(slot->name, slot->name_len));
        return run->err;
    }
    enum fc_err err = ask(run, facet, value, &votes);
    const char *written = commonest(&votes);
    if (err == FC_OK && written)
        *name = fc_run_keep(run, fc_span_str(written));
    if (err == FC_OK && run->err == FC_OK)
        keep(run, facet, value, *name);
    return err == FC_OK ? run->err : err;
}
