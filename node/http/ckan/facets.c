/* Facets, and the actions that list their values: organisations, groups, tags and licences. A facet
 * is a field by which packages, CKAN's datasets, are counted. The counts come from the search
 * index, where a struct fc_docs is a set of packages. */
#include <assert.h>
#include <stdlib.h>

#include "node/http/ckan/actions.h"
#include "node/http/ckan/filter.h"
#include "store/index/analyser/filter_values.h"
#include "store/util/ascii.h"
#include "store/util/list.h"
#include "store/util/text/words.h"

enum { DEFAULT_FACET_LIMIT = 50 };

struct facet_value {
    enum fc_ckan_facet facet;
    /* CKAN's "name", by which clients refer to the value, and its "display_name". */
    const char *name, *title;
    /* The value as the search index stores it. For an organisation, this is the participant's id in
     * hexadecimal. */
    const char *key;
    uint64_t count;     /* packages with this value */
    const char *folded; /* the title without case and accents; set only to filter or sort a list */
};

/* The values of one or more facets, with their counts. */
struct tally {
    const struct fc_ckan_request *request;
    enum fc_ckan_facet facet; /* the one being counted */
    struct facet_value *values;
    size_t count, cap;
    struct fc_arena names; /* owns the values' strings */
};

static void tally_finish(struct tally *tally)
{
    free(tally->values);
    fc_arena_finish(&tally->names);
}

static void organization_of(const struct fc_ckan_request *request, const char *participant_hex,
                            struct fc_ckan_organization *out)
{
    struct fc_hash id = {};
    enum fc_err err = fc_unhex(participant_hex, id.b, sizeof id.b);
    assert(err == FC_OK);
    fc_ckan_organization(fc_replica_ledger(request->replica), &id, out);
}

/* The search index's facet for each enum fc_ckan_facet. */
static const unsigned index_facets[FC_CKAN_FACETS] = {
    FC_FACET_PARTICIPANT, FC_SUBSET_KEYWORDS, FC_FACET_THEME, FC_FACET_FORMAT, FC_FACET_LICENSE};

/* The callback of fc_subset_count, which reports that `count` packages have the value `key`. Adds
 * the value to the tally, with its CKAN name and title. */
static enum fc_err add_value(void *ctx, struct fc_span key, uint64_t count)
{
    struct tally *tally = ctx;
    struct fc_ckan_organization owner;
    char text[FC_CKAN_NAME_BYTES];
    if (tally->facet == FC_CKAN_ORGANIZATION) {
        fc_hex(key.data, key.len, text);
        key = fc_span_str(text);
    }
    const char *key_copy = fc_arena_copy(&tally->names, key);
    struct facet_value value = {.facet = tally->facet,
                                .name = key_copy,
                                .title = key_copy,
                                .key = key_copy,
                                .count = count};
    if (!key_copy || !fc_reserve(tally->values, tally->cap, tally->count + 1, 64))
        return FC_E_NOMEM;

    if (tally->facet == FC_CKAN_ORGANIZATION) {
        organization_of(tally->request, key_copy, &owner);
        value.name = fc_arena_copy(&tally->names, fc_span_str(owner.name));
        value.title = fc_arena_copy(&tally->names, owner.title);
    } else if (tally->facet == FC_CKAN_GROUPS) {
        value.title = fc_ckan_group_name(key_copy, text);
        value.name = fc_arena_copy(&tally->names, fc_span_str(text));
    } else if (tally->facet == FC_CKAN_LICENSE) {
        /* A licence from the built-in list of licences has a full name. */
        const struct fc_code *code = fc_facet_code(FC_FACET_LICENSE, key);
        value.title = code ? code->name : key_copy;
    }
    tally->values[tally->count++] = value;
    return value.name && value.title ? FC_OK : FC_E_NOMEM;
}

/* Counts the values that occur among `docs`. `facets` is a mask of 1 << enum fc_ckan_facet. Finish
 * the tally even after an error. */
static enum fc_err count_facet_values(struct fc_ckan_request *request, const struct fc_docs *docs,
                                      unsigned facets, struct tally *tally)
{
    enum fc_err err = FC_OK;
    *tally = (struct tally){.request = request};
    for (; err == FC_OK && tally->facet < FC_CKAN_FACETS; tally->facet++)
        if (facets & (1u << tally->facet))
            err = fc_subset_count(request->replica, index_facets[tally->facet], docs, add_value,
                                  tally);
    if (err != FC_OK)
        tally->count = 0;
    return err;
}

static int compare_names(const void *a, const void *b)
{
    return strcmp(((const struct facet_value *)a)->name, ((const struct facet_value *)b)->name);
}

static int compare_titles(const void *a, const void *b)
{
    const struct facet_value *left = a, *right = b;
    int order = strcmp(left->folded, right->folded);
    return order ? order : compare_names(a, b);
}

static int compare_counts(const void *a, const void *b) /* the most frequent first */
{
    const struct facet_value *left = a, *right = b;
    if (left->count != right->count)
        return left->count > right->count ? -1 : 1;
    return compare_names(a, b);
}

/* Moves the most frequent values of `facet` to the front of `tally->values`, in descending order.
 * Returns how many to report, which is at most `limit`. Values that fewer than `min_count` packages
 * have are left out. */
static size_t select_most_frequent(struct tally *tally, enum fc_ckan_facet facet,
                                   uint64_t min_count, uint64_t limit)
{
    enum { BUCKETS = 1024 };
    size_t histogram[BUCKETS] = {}, chosen = 0;

    /* To sort fewer values, raise `min_count` to the highest count that at least `limit` values
     * reach. histogram[n] is the number of values with the count n, and the last bucket also takes
     * all higher counts. */
    for (size_t i = 0; i < tally->count; i++) {
        uint64_t count = tally->values[i].count;
        if (tally->values[i].facet == facet)
            histogram[count < BUCKETS ? count : BUCKETS - 1]++;
    }
    size_t values_at_or_above = 0;
    for (size_t count = BUCKETS - 1; count > min_count; count--) {
        values_at_or_above += histogram[count];
        if (values_at_or_above >= limit) {
            min_count = count;
            break;
        }
    }

    /* Swap the chosen values to the front. The others must survive, because the tally is used
     * again. */
    for (size_t i = 0; i < tally->count; i++) {
        const struct facet_value value = tally->values[i];
        if (value.facet == facet && value.count >= min_count) {
            tally->values[i] = tally->values[chosen];
            tally->values[chosen++] = value;
        }
    }
    if (chosen > 0)
        qsort(tally->values, chosen, sizeof *tally->values, compare_counts);
    return chosen < limit ? chosen : (size_t)limit;
}

/* Writes a facet in the form of "search_facets" if `detailed`, and otherwise in that of
 * "facets". */
static void write_facet(struct fc_json *json, const char *field, const struct facet_value *values,
                        size_t count, bool detailed)
{
    fc_json_object(json, field);
    if (detailed) {
        fc_json_text(json, "title", field);
        fc_json_array(json, "items");
    }
    for (size_t i = 0; i < count; i++) {
        if (detailed) {
            fc_json_object(json, nullptr);
            fc_json_text(json, "name", values[i].name);
            fc_json_text(json, "display_name", values[i].title);
            fc_json_uint(json, "count", values[i].count);
            fc_json_end(json);
        } else {
            fc_json_uint(json, values[i].name, values[i].count);
        }
    }
    if (detailed)
        fc_json_end(json);
    fc_json_end(json);
}

enum fc_err fc_ckan_write_facets(struct fc_ckan_request *request, const struct fc_docs *docs)
{
    const char *fields[FC_CKAN_FACETS] = {}; /* the names of the requested facets */
    const char *limit_text = fc_ckan_param_text(request, "facet.limit", 0);
    bool unlimited = limit_text && strcmp(limit_text, "-1") == 0;
    uint64_t limit = unlimited ? UINT64_MAX : DEFAULT_FACET_LIMIT;
    uint64_t min_count = 1;
    struct tally tally = {};
    unsigned facets = 0;
    bool enabled = true;
    if (!fc_ckan_param_bool(request, "facet", &enabled) ||
        !fc_ckan_param_uint(request, "facet.mincount", UINT32_MAX, &min_count) ||
        (!unlimited && !fc_ckan_param_uint(request, "facet.limit", UINT32_MAX, &limit))) {
        return FC_E_ARG;
    }

    for (size_t i = 0; enabled; i++) {
        const char *field = fc_ckan_param_text(request, "facet.field", i);
        if (!field)
            break;
        enum fc_ckan_facet facet = fc_ckan_facet_find(field);
        if (facet == FC_CKAN_FACETS || min_count == 0) {
            return fc_ckan_refuse(request, FC_CKAN_SEARCH, nullptr,
                                  "facet.field supports organization, tags, groups, res_format "
                                  "and license_id, with a facet.mincount of 1 or more.");
        }
        fields[facet] = field;
        facets |= 1u << facet;
    }

    enum fc_err err = facets ? count_facet_values(request, docs, facets, &tally) : FC_OK;
    for (unsigned pass = 0; pass < 2 && err == FC_OK; pass++) {
        bool detailed = pass == 1; /* CKAN reports the same counts in two forms */
        fc_json_object(request->json, detailed ? "search_facets" : "facets");
        for (enum fc_ckan_facet facet = 0; facet < FC_CKAN_FACETS; facet++) {
            if (fields[facet]) {
                size_t count = select_most_frequent(&tally, facet, min_count, limit);
                write_facet(request->json, fields[facet], tally.values, count, detailed);
            }
        }
        fc_json_end(request->json);
    }
    tally_finish(&tally);
    return err;
}

/* Describes an organisation, group or tag in the JSON object that the caller has opened. */
static void write_value(struct fc_ckan_request *request, const struct facet_value *value)
{
    struct fc_ckan_organization owner;
    if (value->facet == FC_CKAN_TAGS) {
        fc_ckan_tag_write(request->json, value->name);
    } else if (value->facet == FC_CKAN_GROUPS) {
        fc_ckan_group_write(request->json, value->name, value->title);
    } else {
        organization_of(request, value->key, &owner);
        fc_ckan_organization_write(request->json, &owner);
        fc_json_array(request->json, "extras");
        fc_ckan_extra_write(request->json, "country", owner.country);
        fc_ckan_extra_write(request->json, "uri", owner.url);
        fc_ckan_extra_write(request->json, "fedcat_participant", fc_span_str(value->key));
        fc_json_end(request->json);
    }
    fc_json_uint(request->json, "package_count", value->count);
}

/* Sorts by the "sort" parameter. `*reversed` says whether the result must be read backwards. */
static enum fc_err sort_values(struct fc_ckan_request *request, struct tally *tally, bool *reversed)
{
    const char *sort = fc_ckan_param_text(request, "sort", 0);
    if (!sort)
        sort = "name";
    const struct fc_span field = fc_span(sort, strcspn(sort, " "));
    const struct fc_span direction = fc_ascii_trim(fc_span_str(sort + field.len));
    bool sorts_by_count = fc_ascii_eq(field, "package_count") || fc_ascii_eq(field, "packages");
    /* compare_counts sorts in descending order, and the other two in ascending order. */
    *reversed = fc_ascii_eq(direction, sorts_by_count ? "asc" : "desc");

    int (*compare)(const void *, const void *) = nullptr;
    if (sorts_by_count)
        compare = compare_counts;
    else if (fc_ascii_eq(field, "name"))
        compare = compare_names;
    else if (fc_ascii_eq(field, "title"))
        compare = compare_titles;

    bool valid_direction =
        direction.len == 0 || fc_ascii_eq(direction, "asc") || fc_ascii_eq(direction, "desc");
    if (!compare || !valid_direction) {
        return fc_ckan_refuse(request, FC_CKAN_VALIDATION, "sort",
                              "Must be name, title or package_count, with asc or desc.");
    }
    if (tally->values)
        qsort(tally->values, tally->count, sizeof *tally->values, compare);
    return FC_OK;
}

static const char *copy_folded(struct tally *tally, const char *text)
{
    char folded[1024];
    return fc_arena_copy(&tally->names,
                         fc_span(folded, fc_fold(fc_span_str(text), folded, sizeof folded)));
}

/* Keeps the values whose name or title contains `substring`, ignoring case and accents. Also stores
 * each value's folded title, which compare_titles needs. */
static enum fc_err fold_titles_and_filter(struct tally *tally, const char *substring)
{
    size_t kept = 0;
    substring = copy_folded(tally, substring);
    for (size_t i = 0; i < tally->count; i++) {
        struct facet_value value = tally->values[i];
        value.folded = copy_folded(tally, value.title);
        if (!substring || !value.folded)
            return FC_E_NOMEM;
        if (strstr(value.name, substring) || strstr(value.folded, substring))
            tally->values[kept++] = value;
    }
    tally->count = kept;
    return FC_OK;
}

enum fc_err fc_ckan_facet_list(struct fc_ckan_request *request)
{
    const enum fc_ckan_facet facet = request->action->facet;
    const char *substring = fc_ckan_param_text(request, "query", 0);
    uint64_t offset = 0, limit = 0;
    bool all_fields = false, reversed = false;
    struct tally tally;
    if (!fc_ckan_param_bool(request, "all_fields", &all_fields) ||
        !fc_ckan_param_uint(request, "limit", INT64_MAX, &limit) ||
        !fc_ckan_param_uint(request, "offset", UINT32_MAX, &offset)) {
        return FC_E_ARG;
    }

    if (!substring)
        substring = fc_ckan_param_text(request, "q", 0);
    enum fc_err err = count_facet_values(request, request->packages, 1u << facet, &tally);
    /* A list that is only sorted is filtered by "", which keeps every value but folds the
     * titles. */
    if (err == FC_OK && (substring || fc_ckan_param_text(request, "sort", 0)))
        err = fold_titles_and_filter(&tally, substring ? substring : "");
    const size_t total = tally.count;
    if (err == FC_OK)
        err = sort_values(request, &tally, &reversed);

    fc_json_array(request->json, "result");
    for (size_t i = offset; err == FC_OK && i < total && (limit == 0 || i - offset < limit); i++) {
        const struct facet_value *value = &tally.values[reversed ? total - 1 - i : i];
        if (all_fields) {
            fc_json_object(request->json, nullptr);
            write_value(request, value);
            fc_json_end(request->json);
        } else {
            fc_json_text(request->json, nullptr, value->name);
        }
    }
    fc_json_end(request->json);
    tally_finish(&tally);
    return err;
}

static enum fc_err show_organization(struct fc_ckan_request *request, const char *text)
{
    struct fc_ckan_organization owner;
    if (!fc_ckan_organization_find(fc_replica_ledger(request->replica), text, &owner))
        return fc_ckan_refuse(request, FC_CKAN_NOT_FOUND, nullptr, "Not found");
    const char *id = fc_hex_of(&owner.participant);
    enum fc_err err = fc_ckan_filter_term(request, FC_QUERY_PARTICIPANT, FC_QUERY_EQUAL,
                                          fc_span_str(id), request->packages);
    write_value(request, &(struct facet_value){.facet = FC_CKAN_ORGANIZATION,
                                               .key = id,
                                               .count = fc_docs_count(request->packages)});
    return err;
}

/* Writes the organisation, group or tag that the parameter "id" names, and narrows
 * request->packages to its packages. A group's or tag's id is a hash of its name, so it is found by
 * trying every value in use. */
enum fc_err fc_ckan_write_facet_value(struct fc_ckan_request *request, enum fc_ckan_facet facet)
{
    const char *text = fc_ckan_param_text(request, "id", 0);
    const struct facet_value *found = nullptr;
    char id[FC_CKAN_ID_BYTES];
    struct tally tally;
    if (!text)
        return fc_ckan_refuse(request, FC_CKAN_VALIDATION, "id", "Missing value");
    if (facet == FC_CKAN_ORGANIZATION)
        return show_organization(request, text);

    enum fc_err err = count_facet_values(request, request->packages, 1u << facet, &tally);
    for (size_t i = 0; i < tally.count && !found; i++) {
        const char *name = tally.values[i].name;
        if (strcmp(text, name) == 0 ||
            strcmp(text, fc_ckan_id_text(fc_ckan_id(nullptr, fc_span_str(name)), id)) == 0) {
            found = &tally.values[i];
            err = fc_subset_keep_value(request->replica, index_facets[facet],
                                       fc_span_str(found->key), false, request->packages);
            write_value(request, found);
        }
    }
    if (err == FC_OK && !found)
        err = fc_ckan_refuse(request, FC_CKAN_NOT_FOUND, nullptr, "Not found");
    tally_finish(&tally);
    return err;
}

enum fc_err fc_ckan_license_list(struct fc_ckan_request *request)
{
    struct fc_json *json = request->json;
    const struct fc_code *code;
    size_t position = 0;
    fc_json_array(json, "result");
    while ((code = fc_code_next_with_iri(FC_CODES_LICENSE, &position))) {
        fc_json_object(json, nullptr);
        fc_json_text(json, "id", code->code);
        fc_json_text(json, "title", code->name);
        fc_json_text(json, "url", code->iri);
        fc_json_text(json, "family", code->family ? code->family : "");
        fc_json_text(json, "status", "active");
        fc_json_text(json, "od_conformance", code->open ? "approved" : "not reviewed");
        fc_json_text(json, "osd_conformance", "not reviewed");
        fc_json_bool(json, "is_okd_compliant", code->open);
        fc_json_end(json);
    }
    fc_json_end(json);
    return FC_OK;
}
