/* Documents that hold one term. */
#include <string.h>

#include "store/derived/offers/tables/rows.h"
#include "store/model/document/country_set.h"
#include "store/search/read/names.h"
#include "store/search/read/places.h"
#include "store/search/read/renamed.h"
#include "store/search/run/priv.h"

static enum fc_err equal_provider(struct fc_search_run *run, struct fc_span value,
                                  struct fc_docs *docs)
{
    uint8_t item[FC_INDEX_EQUAL_BYTES];
    fc_index_equal_term(value, item);
    enum fc_err err = fc_run_item(run, FC_TIER_PROVIDER, fc_span(item, sizeof item), docs);
    return err == FC_OK ? fc_run_renamed_to(run, value, docs) : err;
}

static enum fc_err facet_docs(struct fc_search_run *run, enum fc_facet facet, struct fc_span value,
                              struct fc_docs *docs)
{
    char kept[FC_INDEX_VALUE_BYTES];
    struct fc_span item = fc_span(kept, fc_index_facet_value(facet, value, kept));
    if (item.len == 0)
        return FC_OK;
    if (facet == FC_FACET_STATE)
        return fc_run_state(run, item, docs);
    return fc_run_item(run, (uint8_t)(FC_TAG_FACET + facet), item, docs);
}

/* Also those that are there because their provider is, or who published them. */
static enum fc_err country_docs(struct fc_search_run *run, struct fc_span value,
                                struct fc_docs *docs)
{
    const struct fc_located *list;
    const char *part;
    char code[FC_INDEX_VALUE_BYTES + 1];
    uint32_t count;
    code[fc_index_facet_value(FC_FACET_COUNTRY, value, code)] = '\0';
    enum fc_err err = fc_run_located(run, &list, &count);
    for (size_t k = 0; err == FC_OK && (part = fc_country_part(code, k)); k++) {
        err = facet_docs(run, FC_FACET_COUNTRY, fc_span_str(part), docs);
        for (uint32_t i = 0; i < count; i++)
            if (strcmp(list[i].country, part) == 0)
                fc_docs_or(docs, list[i].docs);
    }
    return err;
}

static enum fc_err document_facet_docs(struct fc_search_run *run, enum fc_facet facet,
                                       struct fc_span value, struct fc_docs *docs)
{
    if (facet == FC_FACET_COUNTRY)
        return country_docs(run, value, docs);
    enum fc_err err = facet_docs(run, facet, value, docs);
    return err == FC_OK && facet == FC_FACET_LABEL ? fc_run_label_scheme(run, value, docs) : err;
}

/* -- feeds ------------------------------------------------------------------------------------- */

struct members {
    struct fc_search_run *run;
    const struct fc_query_term *term;
    struct fc_docs *docs;
};

static bool words_in(struct fc_span words, struct fc_span text)
{
    struct fc_word_reader wanted = fc_word_reader(words);
    struct fc_word word, other;
    while (fc_word_next(&wanted, &word)) {
        struct fc_word_reader reader = fc_word_reader(text);
        bool found = false;
        while (!found && fc_word_next(&reader, &other))
            found = other.len == word.len && memcmp(other.text, word.text, word.len) == 0;
        if (!found)
            return false;
    }
    return true;
}

static bool is_meant(const struct members *members, const struct fc_hash *participant)
{
    struct fc_span value = fc_run_value(members->run, members->term);
    struct fc_participant who;
    if (members->term->match == FC_QUERY_EQUAL)
        return value.len >= 8 && value.len <= 64 &&
               strncasecmp((const char *)value.data, fc_hex_of(participant), value.len) == 0;
    return fc_ledger_participant(members->run->replica->ledger, participant, &who) == FC_OK &&
           words_in(value, who.certificate->certificate.name);
}

/* A key, or its hash in 64 digits, which is no key: those are IRIs. */
static struct fc_hash meant_key(struct fc_span value)
{
    struct fc_hash terms;
    return fc_span_unhex(value, terms.b, sizeof terms.b) ? terms : fc_key_hash(value);
}

static enum fc_err each_feed(void *ctx, const struct fc_replica_row *row)
{
    struct members *members = ctx;
    struct fc_search_run *run = members->run;
    if (members->term->field == FC_QUERY_PARTICIPANT)
        return is_meant(members, &row->feed.participant)
                   ? fc_run_generation(run, row->feed.generation, members->docs)
                   : FC_OK;
    struct fc_hash key_hash = meant_key(fc_run_value(run, members->term));
    uint32_t doc;
    enum fc_err err = fc_index_doc_find(run->txn, row->feed.generation, &key_hash, &doc);
    if (err == FC_OK)
        fc_docs_add(members->docs, doc);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* -- all kinds --------------------------------------------------------------------------------- */

struct facet_value {
    enum fc_facet facet;
    struct fc_span value;
};

static enum fc_err part_facet_docs(struct fc_search_run *part, enum fc_facet facet,
                                   struct fc_span value, struct fc_docs *docs)
{
    return fc_facets[facet].form != FC_FACET_AS_FOLDED
               ? fc_run_filter_value(part, facet, value, docs)
               : document_facet_docs(part, facet, value, docs);
}

static enum fc_err facet_value_docs(struct fc_search_run *run, const void *ctx,
                                    struct fc_docs *docs)
{
    const struct facet_value *wanted = ctx;
    return part_facet_docs(run, wanted->facet, wanted->value, docs);
}

enum fc_err fc_run_facet(struct fc_search_run *run, enum fc_query_field field, struct fc_span value,
                         struct fc_docs *docs)
{
    const struct facet_value wanted = {fc_field_facet(field), value};
    return fc_run_gather(run, facet_value_docs, &wanted, docs);
}

static enum fc_err restricted_docs(const struct fc_search_run *run, struct fc_span value,
                                   struct fc_docs *docs)
{
    if (!fc_query_value(FC_QUERY_RESTRICTED, value, &value))
        return FC_E_ARG;
    if ((run->view > 0) == fc_span_eq(value, fc_span_str("yes")))
        fc_docs_or(docs, run->seen);
    return FC_OK;
}

static enum fc_err value_docs(struct fc_search_run *run, const void *ctx, struct fc_docs *docs)
{
    const struct fc_query_term *term = ctx;
    struct members members = {run, term, docs};
    struct fc_span value = fc_run_value(run, term);
    enum fc_facet facet = fc_field_facet(term->field);
    if (term->field == FC_QUERY_PROVIDER)
        return equal_provider(run, value, docs);
    if (fc_query_is_text(term->field))
        return FC_E_ARG;
    if (term->field == FC_QUERY_PARTICIPANT || term->field == FC_QUERY_KEY)
        return fc_replica_rows_each(run->replica, each_feed, &members);
    if (term->field == FC_QUERY_CONFORMS)
        return fc_run_verdict_docs(run, value, docs);
    if (term->field == FC_QUERY_RESTRICTED)
        return restricted_docs(run, value, docs);
    if ((unsigned)facet < FC_FACETS && fc_facets[facet].form == FC_FACET_AS_FOLDED)
        return document_facet_docs(run, facet, value, docs);
    return fc_run_filter(run, term, docs);
}

/* For a longer name, its words must match before any document is read. */
static enum fc_err have_words(struct fc_search_run *run, const struct fc_query_term *term,
                              struct fc_docs *docs)
{
    struct fc_query_term words = *term;
    struct fc_docs *having = NULL;
    words.match = FC_QUERY_EXACT;
    struct fc_span name = fc_run_value(run, term);
    if (!fc_query_has_word(name) || !memchr(name.data, ' ', name.len)) /* none, or a URL */
        return FC_OK;
    enum fc_err err = fc_run_words(run, &words, NULL, &having);
    if (err == FC_OK)
        fc_docs_and(docs, having);
    fc_docs_destroy(having);
    return err;
}

/* The index has the name as it is written, unless that may have been cut. */
static enum fc_err has_name(struct fc_search_run *run, uint32_t doc, struct fc_span folded,
                            uint32_t *reads_left, bool *is)
{
    enum { UNCUT_BYTES_MAX = FC_INDEX_WRITTEN_BYTES - 5 };
    char text[FC_QUERY_TEXT_BYTES_MAX + 1];
    struct fc_span name = {0};
    uint32_t own = doc;
    struct fc_search_run *part = fc_run_locate(run, &own);
    const enum fc_err err = fc_run_written_name(part, own, &name);
    const struct fc_span start = fc_span(text, fc_fold(name, text, sizeof text));
    *is = name.len <= UNCUT_BYTES_MAX ? fc_span_eq(start, folded) : fc_span_begins(folded, start);
    if (err != FC_OK || !*is || name.len <= UNCUT_BYTES_MAX)
        return err == FC_E_MISSING ? FC_OK : err;
    if (*reads_left == 0) {
        run->result->at_most = true;
        return FC_OK;
    }
    --*reads_left;
    return fc_run_is_named(run, doc, folded, is);
}

/* Documents whose name is this one, sign for sign; case, accents and blanks do not matter. */
static enum fc_err run_titled(struct fc_search_run *run, const struct fc_query_term *term,
                              struct fc_docs *docs)
{
    char folded[FC_QUERY_TEXT_BYTES_MAX], begin[FC_INDEX_NAME_BYTES];
    struct fc_span value = fc_run_value(run, term);
    struct fc_span name = fc_span(folded, fc_fold(value, folded, sizeof folded));
    struct fc_span kept = fc_span(begin, fc_fold(value, begin, sizeof begin));
    enum fc_err err = name.len > 0 ? fc_run_begin_so(run, kept, UINT32_MAX, docs) : FC_OK;
    if (err != FC_OK || name.len == kept.len || fc_docs_count(docs) == 0)
        return err;
    err = have_words(run, term, docs);
    uint32_t reads_left = FC_PHRASE_DOCS_MAX;
    for (struct fc_doc_walk walk = {.docs = docs}; err == FC_OK && fc_doc_walk_next(&walk);) {
        bool is;
        err = has_name(run, walk.doc, name, &reads_left, &is);
        if (err == FC_OK && !is)
            fc_docs_remove(docs, walk.doc);
    }
    return err;
}

enum fc_err fc_run_term(struct fc_search_run *run, const struct fc_query_term *term,
                        struct fc_unit *unit, struct fc_docs **docs)
{
    enum fc_err err;
    *docs = NULL;
    if (fc_query_is_text(term->field) && term->match != FC_QUERY_EQUAL) {
        err = fc_run_words(run, term, unit, docs);
    } else {
        *docs = fc_docs_create();
        if (!*docs)
            return FC_E_NOMEM;
        err = term->field == FC_QUERY_NAME ? run_titled(run, term, *docs)
                                           : fc_run_gather(run, value_docs, term, *docs);
    }
    if (err != FC_OK) {
        fc_docs_destroy(*docs);
        *docs = NULL;
    }
    return err;
}
