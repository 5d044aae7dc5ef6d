#include "store/search/read/duplicates.h"

#include <string.h>

#include "store/search/read/joint_search.h"
#include "store/search/read/names.h"
#include "store/util/url.h"

enum { SOURCES_MAX = 8 }; /* examined for each document */

struct holding {
    struct fc_duplicate twin;
    struct fc_hash identity; /* hash of its identifier and publisher; zero: it lacks one of them */
    struct fc_span publisher, publisher_name;
    struct fc_span sources[SOURCES_MAX];
    uint32_t source_count;
    struct fc_span name, url; /* of its participant, as governors signed them */
    uint64_t since_ms;
    uint32_t group; /* the lowest index in its group of duplicates */
    bool named;     /* named by another participant's entry */
};

/* -- reading ----------------------------------------------------------------------------------- */

static void read_document(struct fc_search_run *run, struct holding *holding,
                          const struct fc_cached_hit *cached)
{
    holding->publisher = fc_run_keep(run, cached->provider);
    holding->publisher_name = fc_run_keep(run, cached->provider_name);
    struct fc_span by = cached->provider.len > 0 ? cached->provider : cached->provider_name;
    for (uint32_t i = 0; i < cached->fact_count; i++) {
        struct fc_span text = fc_span_str(cached->facts[i].text);
        if (cached->facts[i].field == FC_FIELD_IDENTIFIER && by.len > 0) {
            struct fc_hash who = fc_hash("fedcat.by.1", by);
            holding->identity = fc_hash2("fedcat.same.1", fc_span(who.b, sizeof who.b), text);
        }
        if (cached->facts[i].field == FC_FIELD_SOURCE && holding->source_count < SOURCES_MAX)
            holding->sources[holding->source_count++] = fc_run_keep(run, text);
    }
}

static void read_participant(struct fc_search_run *run, struct holding *holding)
{
    struct fc_participant who;
    if (fc_ledger_participant(run->replica->ledger, &holding->twin.origin.participant, &who) !=
        FC_OK)
        return;
    const struct fc_certificate *certificate = &who.certificate->certificate;
    holding->since_ms = certificate->not_before_ms;
    holding->url = certificate->url;
    holding->name = fc_run_keep(run, certificate->name);
    holding->twin.origin.member = holding->name;
}

/* `*holds` is false if the content is missing. */
static enum fc_err read_holding(struct fc_search_run *run, uint32_t doc, struct fc_run_text *text,
                                struct holding *holding, bool *holds)
{
    struct fc_index_doc place;
    struct fc_index_generation of;
    struct fc_entry entry;
    const struct fc_cached_hit *cached = NULL;
    *holding = (struct holding){.twin.doc = doc};
    run = fc_run_locate(run, &doc);
    enum fc_err err = fc_run_doc(run, doc, &place);
    if (err == FC_OK)
        err = fc_index_generation_get(run->txn, place.generation, &of);
    if (err == FC_OK)
        err = fc_run_entry(run, &place, &entry);
    if (err == FC_OK) {
        holding->twin.origin = (struct fc_query_origin){.participant = of.participant,
                                                        .key_hash = place.key_hash,
                                                        .key = fc_run_keep(run, entry.key),
                                                        .view = run->view};
        err = fc_run_cached_hit(run, doc, &place, &entry, text, &cached);
    }
    *holds = err == FC_OK && cached;
    if (*holds) {
        read_document(run, holding, cached);
        read_participant(run, holding);
    }
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

/* -- what belongs together --------------------------------------------------------------------- */

static bool has_source(const struct holding *a, const struct holding *b)
{
    for (uint32_t i = 0; i < a->source_count; i++)
        if (fc_span_eq(a->sources[i], b->twin.origin.key))
            return true;
    return false;
}

static bool is_same(const struct holding *a, const struct holding *b)
{
    return fc_hash_eq(&a->twin.origin.key_hash, &b->twin.origin.key_hash) || has_source(a, b) ||
           has_source(b, a) ||
           (!fc_hash_is_zero(&a->identity) && fc_hash_eq(&a->identity, &b->identity));
}

/* Whether `a` refers to the participant of `b`, and that is a different one. */
static bool names(const struct holding *a, const struct holding *b)
{
    if (fc_hash_eq(&a->twin.origin.participant, &b->twin.origin.participant))
        return false;
    for (uint32_t i = 0; i < a->source_count; i++)
        if (fc_domain_has(b->url, a->sources[i]))
            return true;
    return has_source(a, b) || fc_domain_has(b->url, a->twin.origin.key) ||
           fc_domain_has(b->url, a->publisher) ||
           (b->name.len > 0 && fc_span_eq(a->publisher_name, b->name));
}

static void join(struct holding *list, uint32_t count, uint32_t a, uint32_t b)
{
    uint32_t to = list[a].group < list[b].group ? list[a].group : list[b].group;
    uint32_t from = list[a].group + list[b].group - to;
    for (uint32_t i = 0; i < count; i++)
        if (list[i].group == from)
            list[i].group = to;
}

static void put_in_groups(struct holding *list, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        list[i].group = i;
    for (uint32_t i = 0; i < count; i++)
        for (uint32_t k = 0; k < i; k++)
            if (is_same(&list[i], &list[k]))
                join(list, count, i, k);
    for (uint32_t i = 0; i < count; i++)
        for (uint32_t k = 0; k < count; k++)
            if (list[i].group == list[k].group && names(&list[k], &list[i]))
                list[i].named = true;
}

static int compare(const struct holding *a, const struct holding *b)
{
    if (a->named != b->named)
        return a->named ? -1 : 1;
    if (a->since_ms != b->since_ms)
        return a->since_ms < b->since_ms ? -1 : 1;
    int order = fc_hash_cmp(&a->twin.origin.participant, &b->twin.origin.participant);
    return order ? order : fc_hash_cmp(&a->twin.origin.key_hash, &b->twin.origin.key_hash);
}

static void give(const struct holding *list, uint32_t count, uint32_t number,
                 struct fc_duplicate twins[FC_DUPLICATES_MAX], uint32_t *given)
{
    const struct holding *sorted[FC_DUPLICATES_MAX];
    *given = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (list[i].group != number)
            continue;
        uint32_t at = (*given)++;
        for (; at > 0 && compare(&list[i], sorted[at - 1]) < 0; at--)
            sorted[at] = sorted[at - 1];
        sorted[at] = &list[i];
    }
    for (uint32_t i = 0; i < *given; i++)
        twins[i] = sorted[i]->twin;
}

/* The searchable documents with the same name; above FC_DUPLICATES_MAX, detection gives up. */
static enum fc_err list_namesakes(struct fc_search_run *run, uint32_t doc,
                                  uint32_t list[FC_DUPLICATES_MAX], size_t *count)
{
    enum { LOOKED_AT = 8 * FC_DUPLICATES_MAX }; /* including hidden ones */
    struct fc_index_doc place;
    struct fc_docs *docs = fc_docs_create();
    char name[FC_INDEX_NAME_BYTES];
    struct fc_search_run *part = fc_run_locate(run, &doc);
    enum fc_err err = docs ? fc_run_doc(part, doc, &place) : FC_E_NOMEM;
    size_t len = err == FC_OK ? place.name.len : 0;
    *count = 0;
    if (len > 0 && len <= sizeof name) {
        memcpy(name, place.name.data, len);
        err = fc_run_begin_so(run, fc_span(name, len), LOOKED_AT, docs);
    }
    if (err == FC_OK && fc_docs_count(docs) < LOOKED_AT) {
        fc_docs_and(docs, run->seen);
        *count = (size_t)fc_docs_count(docs);
    }
    if (*count <= FC_DUPLICATES_MAX)
        *count = fc_docs_up(docs, 0, list, *count);
    fc_docs_destroy(docs);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

enum fc_err fc_run_duplicates(struct fc_search_run *run, uint32_t doc,
                              struct fc_duplicate twins[FC_DUPLICATES_MAX], uint32_t *count)
{
    uint32_t docs[FC_DUPLICATES_MAX], held = 0, own = FC_DUPLICATES_MAX;
    struct holding list[FC_DUPLICATES_MAX];
    struct fc_run_text text = {0};
    size_t named;
    *count = 0;
    enum fc_err err = list_namesakes(run, doc, docs, &named);
    if (err != FC_OK || named < 2 || named > FC_DUPLICATES_MAX)
        return err;
    for (size_t i = 0; i < named && err == FC_OK; i++) {
        bool holds;
        err = read_holding(run, docs[i], &text, &list[held], &holds);
        if (holds && docs[i] == doc)
            own = held;
        held += holds;
    }
    fc_run_text_finish(&text);
    if (err == FC_OK)
        err = run->err;
    if (err != FC_OK || own == FC_DUPLICATES_MAX)
        return err;
    put_in_groups(list, held);
    give(list, held, list[own].group, twins, count);
    return FC_OK;
}
