#include "store/search/read/duplicates.h"

#include <string.h>

#include "store/search/read/joint_search.h"
#include "store/search/read/names.h"
#include "store/util/url.h"

enum { SOURCES_MAX = 8 }; /* examined for each document */

/* An entry that has the same name as the hit, and so may be a duplicate of it. */
struct candidate {
    struct fc_duplicate duplicate;
    /* A hash of the entry's identifier and publisher, or zero if it lacks either. */
    struct fc_hash identity;
    struct fc_span publisher, publisher_name;
    struct fc_span sources[SOURCES_MAX];
    uint32_t source_count;
    struct fc_span name, url; /* of its participant, as governors signed them */
    uint64_t admitted_ms;
    uint32_t group;         /* the lowest index in its group of duplicates */
    bool is_named_by_other; /* another participant's entry names its participant */
};

/* -- reading ----------------------------------------------------------------------------------- */

/* Fills in the publisher, identity and sources. A document's "facts" are its values by field, and
 * fc_run_keep copies a text into the result's memory. */
static void read_document(struct fc_search_run *run, struct candidate *candidate,
                          const struct fc_cached_hit *cached)
{
    candidate->publisher = fc_run_keep(run, cached->provider);
    candidate->publisher_name = fc_run_keep(run, cached->provider_name);
    struct fc_span publisher = cached->provider.len > 0 ? cached->provider : cached->provider_name;
    for (uint32_t i = 0; i < cached->fact_count; i++) {
        struct fc_span text = fc_span_str(cached->facts[i].text);
        if (cached->facts[i].field == FC_FIELD_IDENTIFIER && publisher.len > 0) {
            struct fc_hash publisher_hash = fc_hash("fedcat.by.1", publisher);
            candidate->identity =
                fc_hash2("fedcat.same.1", fc_span(publisher_hash.b, sizeof publisher_hash.b), text);
        }
        if (cached->facts[i].field == FC_FIELD_SOURCE && candidate->source_count < SOURCES_MAX)
            candidate->sources[candidate->source_count++] = fc_run_keep(run, text);
    }
}

static void read_participant(struct fc_search_run *run, struct candidate *candidate)
{
    struct fc_participant participant;
    if (fc_ledger_participant(run->replica->ledger, &candidate->duplicate.origin.participant,
                              &participant) != FC_OK)
        return;
    const struct fc_certificate *certificate = &participant.certificate->certificate;
    candidate->admitted_ms = certificate->not_before_ms;
    candidate->url = certificate->url;
    candidate->name = fc_run_keep(run, certificate->name);
    candidate->duplicate.origin.member = candidate->name;
}

/* Fills in `candidate` for the document `doc`. `text` is scratch space. Sets `*has_content` to
 * false if the node lacks the entry's content; the candidate is then incomplete. */
static enum fc_err read_candidate(struct fc_search_run *run, uint32_t doc, struct fc_run_text *text,
                                  struct candidate *candidate, bool *has_content)
{
    struct fc_index_doc location;
    struct fc_index_generation generation;
    struct fc_entry entry;
    const struct fc_cached_hit *cached = nullptr;
    *candidate = (struct candidate){.duplicate.doc = doc};
    /* A search can cover several replicas. Switch to the one that has the document, and to its
     * numbering. The document's record names its generation, that is, the stored copy of its feed,
     * which gives the participant. */
    run = fc_run_locate(run, &doc);
    enum fc_err err = fc_run_doc(run, doc, &location);
    if (err == FC_OK)
        err = fc_index_generation_get(run->txn, location.generation, &generation);
    if (err == FC_OK)
        err = fc_run_entry(run, &location, &entry);
    if (err == FC_OK) {
        candidate->duplicate.origin =
            (struct fc_query_origin){.participant = generation.participant,
                                     .key_hash = location.key_hash,
                                     .key = fc_run_keep(run, entry.key),
                                     .view = run->view};
        err = fc_run_cached_hit(run, doc, &location, &entry, text, &cached);
    }
    *has_content = err == FC_OK && cached;
    if (*has_content) {
        read_document(run, candidate, cached);
        read_participant(run, candidate);
    }
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

/* -- what belongs together --------------------------------------------------------------------- */

/* Whether `a` gives the key of `b` as a source. */
static bool has_source(const struct candidate *a, const struct candidate *b)
{
    for (uint32_t i = 0; i < a->source_count; i++)
        if (fc_span_eq(a->sources[i], b->duplicate.origin.key))
            return true;
    return false;
}

static bool is_same_dataset(const struct candidate *a, const struct candidate *b)
{
    return fc_hash_eq(&a->duplicate.origin.key_hash, &b->duplicate.origin.key_hash) ||
           has_source(a, b) || has_source(b, a) ||
           (!fc_hash_is_zero(&a->identity) && fc_hash_eq(&a->identity, &b->identity));
}

/* Whether entry `a` names the participant of `b`. It does if it has `b` as a source, if its key,
 * its publisher or one of its sources is a URL in that participant's domain, or if its publisher
 * has that participant's name. Entries of the same participant never count. */
static bool names_participant(const struct candidate *a, const struct candidate *b)
{
    if (fc_hash_eq(&a->duplicate.origin.participant, &b->duplicate.origin.participant))
        return false;
    for (uint32_t i = 0; i < a->source_count; i++)
        if (fc_url_domain_contains(b->url, a->sources[i]))
            return true;
    return has_source(a, b) || fc_url_domain_contains(b->url, a->duplicate.origin.key) ||
           fc_url_domain_contains(b->url, a->publisher) ||
           (b->name.len > 0 && fc_span_eq(a->publisher_name, b->name));
}

static void merge_groups(struct candidate *list, uint32_t count, uint32_t a, uint32_t b)
{
    uint32_t to = list[a].group < list[b].group ? list[a].group : list[b].group;
    uint32_t from = list[a].group < list[b].group ? list[b].group : list[a].group;
    for (uint32_t i = 0; i < count; i++)
        if (list[i].group == from)
            list[i].group = to;
}

/* Sets each candidate's `group` and `is_named_by_other`. */
static void put_in_groups(struct candidate *list, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        list[i].group = i;
    for (uint32_t i = 0; i < count; i++)
        for (uint32_t k = 0; k < i; k++)
            if (is_same_dataset(&list[i], &list[k]))
                merge_groups(list, count, i, k);
    for (uint32_t i = 0; i < count; i++)
        for (uint32_t k = 0; k < count; k++)
            if (list[i].group == list[k].group && names_participant(&list[k], &list[i]))
                list[i].is_named_by_other = true;
}

static int compare_preference(const struct candidate *a, const struct candidate *b)
{
    if (a->is_named_by_other != b->is_named_by_other)
        return a->is_named_by_other ? -1 : 1;
    if (a->admitted_ms != b->admitted_ms)
        return a->admitted_ms < b->admitted_ms ? -1 : 1;
    int order = fc_hash_cmp(&a->duplicate.origin.participant, &b->duplicate.origin.participant);
    return order ? order
                 : fc_hash_cmp(&a->duplicate.origin.key_hash, &b->duplicate.origin.key_hash);
}

/* Copies the members of a group to `duplicates`, sorted by insertion in order of preference. */
static void list_group(const struct candidate *list, uint32_t count, uint32_t group,
                       struct fc_duplicate duplicates[FC_DUPLICATES_MAX], uint32_t *group_size)
{
    const struct candidate *sorted[FC_DUPLICATES_MAX];
    *group_size = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (list[i].group != group)
            continue;
        uint32_t at = (*group_size)++;
        for (; at > 0 && compare_preference(&list[i], sorted[at - 1]) < 0; at--)
            sorted[at] = sorted[at - 1];
        sorted[at] = &list[i];
    }
    for (uint32_t i = 0; i < *group_size; i++)
        duplicates[i] = sorted[i]->duplicate;
}

/* Lists the visible documents with the same indexed name as `doc`. If there are too many, `list` is
 * not filled, and `*count` is 0 or above FC_DUPLICATES_MAX. */
static enum fc_err list_namesakes(struct fc_search_run *run, uint32_t doc,
                                  uint32_t list[FC_DUPLICATES_MAX], size_t *count)
{
    enum { EXAMINED_MAX = 8 * FC_DUPLICATES_MAX }; /* including hidden ones */
    struct fc_index_doc location;
    struct fc_docs *docs = fc_docs_create();
    char name[FC_INDEX_NAME_BYTES];
    struct fc_search_run *part = fc_run_locate(run, &doc);
    enum fc_err err = FC_E_NOMEM;
    if (docs)
        err = fc_run_doc(part, doc, &location);
    size_t len = err == FC_OK ? location.name.len : 0;
    *count = 0;
    if (len > 0 && len <= sizeof name) {
        memcpy(name, location.name.data, len);
        /* Look the name up in the index of names. */
        err = fc_run_begin_so(run, fc_span(name, len), EXAMINED_MAX, docs);
    }

    if (err == FC_OK && fc_docs_count(docs) < EXAMINED_MAX) {
        /* `seen` holds the documents that are visible to this search. */
        fc_docs_and(docs, run->seen);
        *count = (size_t)fc_docs_count(docs);
    }
    if (*count <= FC_DUPLICATES_MAX)
        /* Copy the set's numbers into the list. */
        *count = fc_docs_up(docs, 0, list, *count);
    fc_docs_destroy(docs);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

enum fc_err fc_run_duplicates(struct fc_search_run *run, uint32_t doc,
                              struct fc_duplicate duplicates[FC_DUPLICATES_MAX], uint32_t *count)
{
    /* `own_index` is the position of `doc` in `list`. It stays FC_DUPLICATES_MAX if `doc` is not
     * among the candidates. */
    uint32_t docs[FC_DUPLICATES_MAX], candidate_count = 0, own_index = FC_DUPLICATES_MAX;
    struct candidate list[FC_DUPLICATES_MAX];
    struct fc_run_text text = {};
    size_t namesake_count;
    *count = 0;
    enum fc_err err = list_namesakes(run, doc, docs, &namesake_count);
    if (err != FC_OK || namesake_count < 2 || namesake_count > FC_DUPLICATES_MAX)
        return err;

    for (size_t i = 0; i < namesake_count && err == FC_OK; i++) {
        bool has_content;
        err = read_candidate(run, docs[i], &text, &list[candidate_count], &has_content);
        if (!has_content)
            continue;
        if (docs[i] == doc)
            own_index = candidate_count;
        candidate_count++;
    }
    fc_run_text_finish(&text);
    if (err == FC_OK)
        err = run->err;
    if (err != FC_OK || own_index == FC_DUPLICATES_MAX)
        return err;

    put_in_groups(list, candidate_count);
    list_group(list, candidate_count, list[own_index].group, duplicates, count);
    return FC_OK;
}
