/* A Solr query is evaluated by narrowing a set: each keep_* function removes from `docs` the
 * documents that do not match its node of the syntax tree. */
#include "node/http/ckan/filter.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/http/ckan/solr.h"
#include "node/http/interop/current_offers.h"

enum fc_err fc_ckan_find_all_packages(struct fc_replica *replica, struct fc_docs **docs)
{
    struct fc_query query;
    struct fc_query_result *result = nullptr;
    enum fc_err err = fc_current_offers_query(&query);
    if (err == FC_OK)
        err = fc_query_run_within(replica, &query, nullptr, nullptr, docs, &result);
    fc_query_result_destroy(result);
    return err;
}

enum fc_err fc_ckan_index_open(struct fc_replica *replica, struct fc_ckan_index *index)
{
    fc_query_init(&index->query);
    return fc_query_matches_open(replica, &index->query, &index->matches);
}

enum fc_err fc_ckan_filter_query(struct fc_ckan_request *request, const struct fc_query *query,
                                 struct fc_docs *docs)
{
    struct fc_query_result *result = nullptr;
    struct fc_docs *found = nullptr;
    enum fc_err err = fc_query_run_within(request->replica, query, docs, &request->phrase_budget,
                                          &found, &result);
    /* The search also tries the text of CKAN's parameter "q" as a complete title. If too many
     * titles would have to be compared, it gives up and sets `at_most`, which means that `found`
     * may contain false matches. Such a result is refused. */
    if (err == FC_OK && result->at_most) {
        err = fc_ckan_refuse(request, FC_CKAN_SEARCH, nullptr,
                             "Too many titles begin like q to compare them all. Put the words in "
                             "fq, or quote a title as title:\"...\".");
    }
    fc_docs_and(docs, found);
    fc_docs_destroy(found);
    fc_query_result_destroy(result);
    return err;
}

enum fc_err fc_ckan_filter_term(struct fc_ckan_request *request, enum fc_query_field field,
                                enum fc_query_match match, struct fc_span value,
                                struct fc_docs *docs)
{
    struct fc_query query;
    fc_query_init(&query);
    query.limit = 0; /* only the set of matches is wanted, not a page of hits */
    enum fc_err err = fc_query_clause(&query, false);
    if (err != FC_OK || fc_query_term(&query, field, match, value) != FC_OK) {
        return fc_ckan_refuse(request, FC_CKAN_SEARCH, nullptr, "A value must have 1 to %d bytes.",
                              FC_QUERY_TEXT_BYTES_MAX);
    }
    return fc_ckan_filter_query(request, &query, docs);
}

bool fc_ckan_organization_find(const struct fc_ledger *ledger, const char *text,
                               struct fc_ckan_organization *out)
{
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant participant;
        fc_ledger_participant_at(ledger, i, &participant);
        fc_ckan_organization(ledger, &participant.id, out);
        if (strcmp(text, out->id) == 0 || strcmp(text, out->name) == 0)
            return true;
    }
    return false;
}

/* Leaves `docs` unchanged if `condition` holds, and otherwise empties it. */
static enum fc_err keep_all_if(bool condition, struct fc_docs *docs)
{
    if (!condition)
        fc_docs_and(docs, nullptr); /* NULL is the empty set */
    return FC_OK;
}

/* Whether the term is * or [* TO *]. */
static bool is_wildcard(const struct fc_solr_node *node)
{
    if (node->kind == FC_SOLR_RANGE)
        return !node->low.value && !node->high.value;
    return node->kind == FC_SOLR_PREFIX && !node->value[0];
}

static bool sorts_before(const char *a, const char *b, bool or_equal)
{
    int order = strcmp(a, b);
    return or_equal ? order <= 0 : order < 0;
}

static bool text_matches(const struct fc_solr_node *node, const char *text)
{
    if (node->kind == FC_SOLR_PREFIX)
        return strncmp(text, node->value, strlen(node->value)) == 0;
    if (node->kind != FC_SOLR_RANGE)
        return strcmp(text, node->value) == 0;
    if (node->low.value && !sorts_before(node->low.value, text, node->low.included))
        return false;
    return !node->high.value || sorts_before(text, node->high.value, node->high.included);
}

static enum fc_err refuse_term(struct fc_ckan_request *request, const struct fc_solr_node *node,
                               const char *expected)
{
    return fc_ckan_refuse(request, FC_CKAN_SEARCH, nullptr, "The field %.60s takes %s.",
                          node->field, expected);
}

static enum fc_err keep_words(struct fc_ckan_request *request, const struct fc_solr_node *node,
                              enum fc_query_field field, struct fc_docs *docs)
{
    if (is_wildcard(node) && field == FC_QUERY_ANY)
        return FC_OK;
    if (node->kind == FC_SOLR_RANGE || !fc_query_has_word(fc_span_str(node->value)))
        return refuse_term(request, node, "a word, a phrase or a prefix");
    enum fc_query_match match = FC_QUERY_WORD;
    if (node->kind == FC_SOLR_PREFIX)
        match = FC_QUERY_PREFIX;
    else if (node->kind == FC_SOLR_QUOTED)
        match = FC_QUERY_PHRASE;
    return fc_ckan_filter_term(request, field, match, fc_span_str(node->value), docs);
}

static enum fc_err keep_organization(struct fc_ckan_request *request,
                                     const struct fc_solr_node *node, struct fc_docs *docs)
{
    struct fc_ckan_organization owner;
    if (is_wildcard(node))
        return FC_OK;
    if (node->kind == FC_SOLR_RANGE || node->kind == FC_SOLR_PREFIX)
        return refuse_term(request, node, "a whole name or id from organization_list");
    if (!fc_ckan_organization_find(fc_replica_ledger(request->replica), node->value, &owner))
        return keep_all_if(false, docs);
    return fc_ckan_filter_term(request, FC_QUERY_PARTICIPANT, FC_QUERY_EQUAL,
                               fc_span_str(fc_hex_of(&owner.participant)), docs);
}

/* The search for the theme that a CKAN group's name stands for. */
struct group_search {
    const char *name;
    char theme[FC_INDEX_VALUE_BYTES + 1]; /* empty until it is found */
};

/* Visits a theme, and saves it if it gives the group name that is sought. */
static enum fc_err find_group(void *ctx, struct fc_span value, uint64_t count)
{
    struct group_search *group = ctx;
    char theme[sizeof group->theme], name[FC_CKAN_NAME_BYTES];
    (void)count;
    (void)snprintf(theme, sizeof theme, "%.*s", (int)value.len, (const char *)value.data);
    fc_ckan_group_name(theme, name);
    if (strcmp(name, group->name) == 0)
        memcpy(group->theme, theme, sizeof theme);
    return FC_OK;
}

/* Keeps the packages of one group. A group's name is a slug that cannot be converted back to its
 * theme, so fc_subset_count is used to visit every theme that occurs among `docs`. */
static enum fc_err keep_group(struct fc_ckan_request *request, const struct fc_solr_node *node,
                              struct fc_docs *docs)
{
    struct group_search group = {node->value, ""};
    if (node->kind == FC_SOLR_PREFIX)
        return refuse_term(request, node, "a whole name from group_list");
    enum fc_err err = fc_subset_count(request->replica, FC_FACET_THEME, docs, find_group, &group);
    if (err != FC_OK)
        return err;
    /* Match the whole theme, not a prefix. If the group is unknown, the theme is "". */
    return fc_subset_keep_value(request->replica, FC_FACET_THEME, fc_span_str(group.theme), false,
                                docs);
}

/* Evaluates a term on groups, tags, res_format or license_id. A wildcard means "has any value", and
 * is treated as an empty prefix. The boolean argument of fc_subset_keep_value selects matching by
 * prefix. */
static enum fc_err keep_facet_value(struct fc_ckan_request *request,
                                    const struct fc_solr_node *node, struct fc_docs *docs)
{
    bool wildcard = is_wildcard(node);
    if (node->kind == FC_SOLR_RANGE && !wildcard)
        return refuse_term(request, node, "a value or a prefix, not a range");
    enum fc_ckan_facet facet = fc_ckan_facet_find(node->field);
    const char *value = wildcard ? "" : node->value;
    bool prefix = wildcard || node->kind == FC_SOLR_PREFIX;
    if (facet == FC_CKAN_GROUPS) {
        if (!wildcard)
            return keep_group(request, node, docs);
        return fc_subset_keep_value(request->replica, FC_FACET_THEME, fc_span_str(""), true, docs);
    }
    if (facet == FC_CKAN_TAGS) {
        return fc_subset_keep_value(request->replica, FC_SUBSET_KEYWORDS, fc_span_str(value),
                                    prefix, docs);
    }
    enum fc_facet index_facet = facet == FC_CKAN_FORMAT ? FC_FACET_FORMAT : FC_FACET_LICENSE;
    if (prefix)
        return fc_subset_keep_value(request->replica, index_facet, fc_span_str(value), true, docs);
    return fc_ckan_filter_term(request, fc_facet_field(index_facet), FC_QUERY_EQUAL,
                               fc_span_str(value), docs);
}

/* Keeps the packages from `low` to `high`, inclusive. A short key is what a package's id encodes:
 * the first bytes of its participant and of its key hash. FC_KEY_ORDER_FEW is a tuning threshold
 * that does not affect the result. */
static enum fc_err keep_key_range(struct fc_ckan_request *request, struct fc_short_key low,
                                  struct fc_short_key high, struct fc_docs *docs)
{
    struct fc_ckan_index index;
    enum fc_err err = fc_ckan_index_open(request->replica, &index);
    if (err == FC_OK)
        err = fc_key_order_keep_keys(&index.matches, low, high, FC_KEY_ORDER_FEW, docs);
    fc_query_matches_close(&index.matches);
    return err;
}

enum fc_err fc_ckan_filter_id(struct fc_ckan_request *request, const char *id, struct fc_docs *docs)
{
    struct fc_short_key key;
    if (!fc_ckan_package_key(id, &key))
        return keep_all_if(false, docs);
    return keep_key_range(request, key, key, docs);
}

/* Removes the package at one end of a range, if that end is exclusive: {A TO B}. */
static enum fc_err drop_exclusive_bound(struct fc_ckan_request *request, struct fc_solr_bound bound,
                                        struct fc_docs *docs)
{
    if (!bound.value || bound.included)
        return FC_OK;
    struct fc_docs *at_bound = fc_docs_copy(docs);
    enum fc_err err = at_bound ? fc_ckan_filter_id(request, bound.value, at_bound) : FC_E_NOMEM;
    fc_docs_minus(docs, at_bound);
    fc_docs_destroy(at_bound);
    return err;
}

/* Evaluates a term on id or name; a package's name is the same as its id. The open ends of a range
 * default to the lowest and the highest key. */
static enum fc_err keep_ids(struct fc_ckan_request *request, const struct fc_solr_node *node,
                            struct fc_docs *docs)
{
    struct fc_short_key low = {}, high;
    memset(&high, 0xff, sizeof high);
    if (is_wildcard(node))
        return FC_OK;
    if (node->kind != FC_SOLR_RANGE && node->kind != FC_SOLR_PREFIX)
        return fc_ckan_filter_id(request, node->value, docs);
    if (node->kind == FC_SOLR_PREFIX ||
        (node->low.value && !fc_ckan_package_key(node->low.value, &low)) ||
        (node->high.value && !fc_ckan_package_key(node->high.value, &high))) {
        return refuse_term(request, node, "a package's whole id, or a range between such ids");
    }

    enum fc_err err = keep_key_range(request, low, high, docs);
    if (err == FC_OK)
        err = drop_exclusive_bound(request, node->low, docs);
    if (err != FC_OK)
        return err;
    return drop_exclusive_bound(request, node->high, docs);
}

/* Evaluates a term on metadata_modified. A single time is treated as a range of one instant. */
static enum fc_err keep_times(struct fc_ckan_request *request, const struct fc_solr_node *node,
                              struct fc_docs *docs)
{
    const struct fc_solr_bound exact = {node->value, true};
    const struct fc_solr_bound low = node->kind == FC_SOLR_RANGE ? node->low : exact;
    const struct fc_solr_bound high = node->kind == FC_SOLR_RANGE ? node->high : exact;
    int64_t now_ms = (int64_t)fc_http_now_ms(request->call);
    int64_t low_ms = -1, high_ms = INT64_MAX;
    struct fc_ckan_index index;
    if (is_wildcard(node))
        return FC_OK;
    if (node->kind == FC_SOLR_PREFIX || (low.value && !fc_solr_time(low.value, now_ms, &low_ms)) ||
        (high.value && !fc_solr_time(high.value, now_ms, &high_ms))) {
        return refuse_term(request, node, "times such as 2026-03-31T10:00:00Z or NOW-7DAYS");
    }

    enum fc_err err = fc_ckan_index_open(request->replica, &index);
    if (err == FC_OK) {
        int64_t first_ms = low.included ? low_ms : low_ms + 1;
        int64_t last_ms = high.included ? high_ms : high_ms - 1;
        err = fc_key_order_keep_times(&index.matches, first_ms, last_ms, FC_KEY_ORDER_FEW, docs);
    }
    fc_query_matches_close(&index.matches);
    return err;
}

static bool is_field(const struct fc_solr_node *node, const char *name)
{
    return strcmp(node->field, name) == 0;
}

static enum fc_err keep_term(struct fc_ckan_request *request, const struct fc_solr_node *node,
                             struct fc_docs *docs)
{
    /* These fields have the same value in every package. */
    static const char *const constants[][2] = {{"dataset_type", "dataset"}, {"type", "dataset"},
                                               {"entity_type", "package"},  {"state", "active"},
                                               {"capacity", "public"},      {"private", "false"}};
    for (size_t i = 0; i < sizeof constants / sizeof constants[0]; i++)
        if (is_field(node, constants[i][0]))
            return keep_all_if(text_matches(node, constants[i][1]), docs);

    if (is_field(node, "text") || is_field(node, "*"))
        return keep_words(request, node, FC_QUERY_ANY, docs);
    if (is_field(node, "title"))
        return keep_words(request, node, FC_QUERY_NAME, docs);
    if (is_field(node, "notes"))
        return keep_words(request, node, FC_QUERY_DESCRIPTION, docs);
    if (is_field(node, "organization") || is_field(node, "owner_org"))
        return keep_organization(request, node, docs);
    if (is_field(node, "publisher")) {
        if (node->kind == FC_SOLR_RANGE || node->kind == FC_SOLR_PREFIX)
            return refuse_term(request, node, "a whole name or IRI");
        return fc_ckan_filter_term(request, FC_QUERY_PROVIDER, FC_QUERY_EQUAL,
                                   fc_span_str(node->value), docs);
    }
    if (is_field(node, "id") || is_field(node, "name"))
        return keep_ids(request, node, docs);
    if (is_field(node, "metadata_modified"))
        return keep_times(request, node, docs);
    if (fc_ckan_facet_find(node->field) < FC_CKAN_FACETS)
        return keep_facet_value(request, node, docs);
    return fc_ckan_refuse(request, FC_CKAN_SEARCH, nullptr,
                          "The field \"%.60s\" is not supported. Use text, title, notes, "
                          "organization, owner_org, tags, groups, res_format, license_id, id, "
                          "name, publisher, metadata_modified, dataset_type or state.",
                          node->field);
}

static enum fc_err keep_node(struct fc_ckan_request *request, const struct fc_solr_node *node,
                             struct fc_docs *docs);

/* Evaluates OR. Each alternative is tried only on the documents that no earlier one matched. */
static enum fc_err keep_any_of(struct fc_ckan_request *request, const struct fc_solr_node *first,
                               struct fc_docs *docs)
{
    struct fc_docs *unmatched = fc_docs_copy(docs);
    enum fc_err err = unmatched ? FC_OK : FC_E_NOMEM;
    for (const struct fc_solr_node *node = first; node && err == FC_OK; node = node->next) {
        struct fc_docs *matches = fc_docs_copy(unmatched);
        err = matches ? keep_node(request, node, matches) : FC_E_NOMEM;
        fc_docs_minus(unmatched, matches);
        fc_docs_destroy(matches);
    }
    fc_docs_minus(docs, unmatched);
    fc_docs_destroy(unmatched);
    return err;
}

/* Evaluates any node of the tree. A negated node is evaluated on a copy of `docs`, and its matches
 * are then subtracted. */
static enum fc_err keep_node(struct fc_ckan_request *request, const struct fc_solr_node *node,
                             struct fc_docs *docs)
{
    struct fc_docs *matches = node->negated ? fc_docs_copy(docs) : docs;
    enum fc_err err = FC_OK;
    if (!matches)
        err = FC_E_NOMEM;
    else if (node->kind == FC_SOLR_AND)
        for (const struct fc_solr_node *child = node->first; child && err == FC_OK;
             child = child->next)
            err = keep_node(request, child, matches);
    else if (node->kind == FC_SOLR_OR)
        err = keep_any_of(request, node->first, matches);
    else
        err = keep_term(request, node, matches);
    if (node->negated) {
        fc_docs_minus(docs, matches);
        fc_docs_destroy(matches);
    }
    return err;
}

enum fc_err fc_ckan_filter_solr(struct fc_ckan_request *request, const char *parameter,
                                const char *text, struct fc_docs *docs)
{
    struct fc_solr *solr = malloc(sizeof *solr);
    enum fc_err err = solr ? FC_OK : FC_E_NOMEM;
    if (solr && !fc_solr_parse(solr, text)) {
        err = fc_ckan_refuse(request, FC_CKAN_SEARCH, nullptr, "%s cannot be read. %s", parameter,
                             solr->error);
    }
    if (err == FC_OK)
        request->term_count += solr->term_count;
    if (err == FC_OK && request->term_count > FC_SOLR_TERMS_MAX) {
        err = fc_ckan_refuse(request, FC_CKAN_SEARCH, nullptr,
                             "All filters together may have at most %d terms.", FC_SOLR_TERMS_MAX);
    }
    if (err == FC_OK)
        err = keep_node(request, solr->root, docs);
    free(solr);
    return err;
}
