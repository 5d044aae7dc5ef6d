/* The CKAN actions that return packages, which are CKAN's datasets. request->packages starts as the
 * set of all packages. Each action narrows that set, selects a page of it, and writes the page. */
#include <stdlib.h>

#include "node/http/ckan/actions.h"
#include "node/http/ckan/filter.h"
#include "node/http/interop/interop.h"
#include "node/http/interop/scanner.h"
#include "node/os/clock.h"
#include "store/util/ascii.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

#define SEPARATORS ", \t"

enum {
    DEFAULT_ROWS = 10,
    IDS_PER_CLOCK_CHECK = 256,
    /* How many bytes of documents one time slice may read to check quoted phrases. Reading them
     * takes much less than FC_HTTP_SLICE_US. */
    PHRASE_SLICE_BYTES = 512 * 1024,
    RANKED_START_MAX = 100000,
    GROUP_PACKAGES_MAX = 10, /* with include_datasets, as in CKAN */
};

/* One page of results: first what the client asked for, and then the packages that were
 * selected. */
struct page {
    uint64_t start, rows;      /* the offset and the size that were requested */
    unsigned fields;           /* the mask of fields that the parameter "fl" selects */
    struct fc_key_order order; /* the direction and, for BY_KEY, whether to sort by time or id */
    /* BY_KEY reads the store in its own order, by id or by time. The other two need a search. */
    enum { BY_KEY, BY_SCORE, BY_TITLE } sorting;
    /* The search text, the parameter "q", for ranking. It stays empty if "q" is in Solr's
     * syntax. */
    struct fc_query query;
    size_t count; /* of `packages` */
    struct fc_query_document packages[FC_CKAN_ROWS_MAX];
};

static struct fc_span next_word(const char **at)
{
    *at += strspn(*at, SEPARATORS);
    struct fc_span word = fc_span(*at, strcspn(*at, SEPARATORS));
    *at += word.len;
    return word;
}

static enum fc_err read_field_list(struct fc_ckan_request *request, struct page *page)
{
    for (size_t i = 0;; i++) {
        const char *at = fc_ckan_param_text(request, "fl", i);
        if (!at)
            break;
        for (struct fc_span name = next_word(&at); name.len > 0; name = next_word(&at)) {
            if (!fc_ckan_field_bit(name)) {
                return fc_ckan_refuse(request, FC_CKAN_SEARCH, nullptr,
                                      "fl supports id, name, title, notes, metadata_created, "
                                      "metadata_modified, state, type, url, version, license_id "
                                      "and owner_org. Leave it out to get whole packages.");
            }
            page->fields |= fc_ckan_field_bit(name);
        }
    }
    return FC_OK;
}

/* Sets the page's order from one key of the parameter "sort". `position` is 0 for the primary key,
 * and higher for a key that breaks ties. Returns false if the key is not supported in that
 * position. `page->sorting` starts as BY_KEY. */
static bool add_sort_key(struct page *page, unsigned position, struct fc_span field,
                         bool descending)
{
    bool modified = fc_ascii_eq(field, "metadata_modified");
    /* The only secondary key is the one that ranking applies anyway: among equal scores, the latest
     * arrival comes first. */
    if (position > 0)
        return page->sorting == BY_SCORE && modified && descending;
    page->order.descending = descending;
    if (modified || fc_ascii_eq(field, "id") || fc_ascii_eq(field, "name")) {
        page->order.by_time = modified;
        return true;
    }
    if (fc_ascii_eq(field, "score")) {
        page->sorting = BY_SCORE;
        return descending;
    }
    page->sorting = BY_TITLE;
    return fc_ascii_eq(field, "title_string") || fc_ascii_eq(field, "title");
}

/* Parses the parameter "sort", a list such as "score desc, metadata_modified desc". It must run
 * after apply_search_text, because "score" is skipped if there is no query to rank by. */
static enum fc_err read_sort(struct fc_ckan_request *request, struct page *page)
{
    const char *at = fc_ckan_param_text(request, "sort", 0);
    unsigned position = 0;
    if (!at || strcmp(at, "rank") == 0)
        at = "score desc, metadata_modified desc";
    for (struct fc_span field = next_word(&at); field.len > 0; field = next_word(&at)) {
        const struct fc_span direction = next_word(&at);
        bool descending = fc_ascii_eq(direction, "desc");
        bool valid_direction = descending || fc_ascii_eq(direction, "asc");
        if (valid_direction && fc_ascii_eq(field, "score") && page->query.clause_count == 0)
            continue; /* all scores are equal */
        if (!valid_direction || !add_sort_key(page, position++, field, descending)) {
            return fc_ckan_refuse(
                request, FC_CKAN_SEARCH, nullptr,
                "sort must be \"score desc\", or metadata_modified, "
                "title_string, name or id with asc or desc. "
                "Only score may be followed by another key: metadata_modified desc.");
        }
        if (fc_ascii_eq(field, "id") || fc_ascii_eq(field, "name"))
            break; /* there are no ties left */
    }
    return FC_OK;
}

/* Narrows `docs` by the parameter q. Plain words and phrases are parsed as a fedcat query, which
 * stays in `page->query` for ranking. As in CKAN, a q with a colon is in Solr's syntax; so is one
 * with another Solr operator, or without any word. Such a q filters but does not rank. */
static enum fc_err apply_search_text(struct fc_ckan_request *request, struct page *page,
                                     struct fc_docs *docs)
{
    const char *text = fc_ckan_param_text(request, "q", 0);
    struct fc_query_fault error = {};
    if (!text || strcmp(text, "\"\"") == 0 || strcmp(text, "''") == 0)
        return FC_OK;
    if (strpbrk(text, ":()[]{}^~&|\\") || !fc_query_has_word(fc_span_str(text)))
        return fc_ckan_filter_solr(request, "q", text, docs);
    enum fc_err err = fc_query_parse(&page->query, fc_span_str(text), &error);
    /* This note means that a phrase stands next to OR. fedcat's syntax cannot express that, so the
     * text is read in Solr's syntax instead. */
    if (error.note == FC_QUERY_NOTE_APART) {
        fc_query_init(&page->query);
        return fc_ckan_filter_solr(request, "q", text, docs);
    }
    if (err != FC_OK || error.text[0])
        return fc_ckan_refuse(request, FC_CKAN_SEARCH, nullptr, "q cannot be read. %s", error.text);
    return fc_ckan_filter_query(request, &page->query, docs);
}

/* Narrows `docs` by the bounding box, and by each filter query ("fq") in Solr's syntax. */
static enum fc_err apply_filters(struct fc_ckan_request *request, struct fc_docs *docs)
{
    static const char *const names[] = {"fq", "fq_list"};
    const char *box = fc_ckan_param_text(request, "ext_bbox", 0);
    struct fc_span parsed_box;
    enum fc_err err = FC_OK;
    if (box && !fc_query_value(FC_QUERY_BBOX, fc_span_str(box), &parsed_box)) {
        return fc_ckan_refuse(request, FC_CKAN_VALIDATION, "ext_bbox",
                              "Must be west,south,east,north in degrees.");
    }
    if (box)
        err = fc_ckan_filter_term(request, FC_QUERY_BBOX, FC_QUERY_EQUAL, parsed_box, docs);

    for (size_t k = 0; k < sizeof names / sizeof names[0]; k++) {
        for (size_t i = 0; err == FC_OK; i++) {
            const char *text = fc_ckan_param_text(request, names[k], i);
            if (!text)
                break;
            err = fc_ckan_filter_solr(request, names[k], text, docs);
        }
    }
    return err;
}

/* Selects a page in order of score or title, by running a search within `docs`. */
static enum fc_err select_ranked_page(struct fc_ckan_request *request, const struct fc_docs *docs,
                                      struct page *page)
{
    struct fc_query *query = &page->query;
    if (page->start > RANKED_START_MAX) {
        return fc_ckan_refuse(request, FC_CKAN_SEARCH, nullptr,
                              "start may be at most %d when sorting by score or title. Use "
                              "sort=id asc or sort=metadata_modified desc.",
                              RANKED_START_MAX);
    }
    if (page->sorting == BY_TITLE) {
        fc_query_init(query);
        query->sort = page->order.descending ? FC_QUERY_NAME_DOWN : FC_QUERY_NAME_UP;
    }

    /* `docs` is already filtered, and the query only ranks it. So phrases become plain words, which
     * need no texts to be read, and negated clauses are emptied. */
    for (uint16_t i = 0; i < query->term_count; i++)
        if (query->terms[i].match == FC_QUERY_PHRASE)
            query->terms[i].match = FC_QUERY_EXACT;
    for (uint16_t i = 0; i < query->clause_count; i++)
        if (query->clauses[i].negated)
            query->clauses[i].count = 0;
    return fc_query_page_within(request->replica, query, docs, (uint32_t)page->start,
                                page->packages, &page->count);
}

/* Fills in `page->packages` and `page->count`. */
static enum fc_err select_page(struct fc_ckan_request *request, const struct fc_docs *docs,
                               struct page *page)
{
    uint64_t total = fc_docs_count(docs);
    uint64_t remaining = total > page->start ? total - page->start : 0;
    struct fc_ckan_index index;
    page->count = (size_t)(remaining < page->rows ? remaining : page->rows);
    if (page->count == 0)
        return FC_OK;
    if (page->sorting != BY_KEY)
        return select_ranked_page(request, docs, page);
    page->order.few = FC_KEY_ORDER_FEW; /* a tuning threshold; it does not affect the result */
    enum fc_err err = fc_ckan_index_open(request->replica, &index);
    if (err == FC_OK) {
        err = fc_key_order_page(&index.matches, docs, page->order, page->start, page->count,
                                page->packages);
    }
    fc_query_matches_close(&index.matches);
    return err;
}

/* Writes the page's packages to an open array if `key` is NULL, or its only package under `key`. */
static enum fc_err write_packages(struct fc_ckan_request *request, const char *key,
                                  struct page *page)
{
    char base[FC_HTTP_BASE_BYTES];
    struct fc_buf content = {};
    enum fc_err err = FC_OK;
    size_t bytes = 0;
    fc_http_base(request->call, base);
    for (size_t i = 0; i < page->count && err == FC_OK; i++) {
        if (bytes > FC_CKAN_PAGE_BYTES_MAX) {
            err = fc_ckan_refuse(request, FC_CKAN_VALIDATION, "rows",
                                 "These packages exceed 64 MiB; ask for at most %zu.", i);
            break;
        }
        err = fc_ckan_package_write(request->json, key, request->replica, base, &page->packages[i],
                                    page->fields, &content);
        bytes += content.len;
    }
    fc_buf_finish(&content);
    return err;
}

static enum fc_err search_packages(struct fc_ckan_request *request, struct page *page)
{
    struct fc_docs *docs = request->packages;
    const char *sort = fc_ckan_param_text(request, "sort", 0);
    page->rows = DEFAULT_ROWS;
    fc_query_init(&page->query);
    page->query.limit = 0; /* filtering needs only the set of matches, not a page of hits */
    /* A loose match has only synonyms of the typed words, and only outside its title and keywords.
     * A search normally drops loose matches if it finds better ones. Always include them here, so
     * that adding a filter never adds matches. */
    page->query.loose = true;
    request->term_count = 0;
    /* The server remembers which phrases have been checked, so the next time slice gets further. */
    request->phrase_budget = (struct fc_phrase_slice){
        fc_interop_phrase_checks(fc_http_interop(request->call)), PHRASE_SLICE_BYTES};

    if (!fc_ckan_param_uint(request, "rows", INT64_MAX, &page->rows) ||
        !fc_ckan_param_uint(request, "start", UINT32_MAX, &page->start)) {
        return FC_E_ARG;
    }
    page->rows = page->rows < FC_CKAN_ROWS_MAX ? page->rows : FC_CKAN_ROWS_MAX; /* as in CKAN */

    fc_json_object(request->json, "result");
    enum fc_err err = read_field_list(request, page);
    if (err == FC_OK)
        err = apply_filters(request, docs);
    if (err == FC_OK)
        err = apply_search_text(request, page, docs);
    if (err == FC_OK)
        err = read_sort(request, page);
    if (err == FC_OK)
        err = fc_ckan_write_facets(request, docs);
    if (err == FC_OK)
        err = select_page(request, docs, page);

    fc_json_uint(request->json, "count", fc_docs_count(docs));
    fc_json_text(request->json, "sort", sort ? sort : "score desc, metadata_modified desc");
    fc_json_array(request->json, "results");
    if (err == FC_OK)
        err = write_packages(request, nullptr, page);
    fc_json_end(request->json);
    fc_json_end(request->json);
    return err;
}

static enum fc_err show_package(struct fc_ckan_request *request, struct page *page)
{
    const char *text = fc_ckan_param_text(request, "id", 0);
    if (!text)
        text = fc_ckan_param_text(request, "name_or_id", 0);
    if (!text)
        return fc_ckan_refuse(request, FC_CKAN_VALIDATION, "id", "Missing value");
    page->rows = 1;
    enum fc_err err = fc_ckan_filter_id(request, text, request->packages);
    if (err == FC_OK)
        err = select_page(request, request->packages, page);
    if (err == FC_OK && page->count == 0) {
        return fc_ckan_refuse(request, FC_CKAN_NOT_FOUND, nullptr,
                              "Not found. The id is a UUID, as package_search returns it.");
    }
    if (err != FC_OK)
        return err;
    return write_packages(request, "result", page);
}

/* A resource's id is a hash, which does not reveal its package. So the scanner, the server's
 * background thread, builds an index from resource ids to entries when a resource is first asked
 * for. This is one step of that task. */
static enum fc_err index_resources(void *index, struct fc_replica *replica, uint64_t until_us)
{
    return fc_name_index_update_marked(index, replica, FC_ACCESS_HAS_DISTRIBUTION, until_us,
                                       fc_ckan_index_resource_ids, nullptr);
}

/* Looks up which entry has the resource `id`. If the index does not know the id, starts a
 * background update of the index and returns FC_E_AGAIN; the action is run again when the update
 * has finished. If the id is still unknown then, returns FC_E_MISSING. */
static enum fc_err locate_resource(struct fc_ckan_request *request, struct fc_ckan_id id,
                                   struct fc_name_index_candidate *entry)
{
    struct fc_name_index *index = fc_interop_resource_index(fc_http_interop(request->call));
    enum fc_err err = request->indexing_task ? fc_scanner_result(request->indexing_task) : FC_OK;
    if (err != FC_OK)
        return err;
    uint32_t cursor = 0;
    if (fc_name_index_next(index, id.high, &cursor, entry))
        return FC_OK;
    /* The id is unknown. That is final only after this request has had the index updated. */
    if (request->indexing_task)
        return FC_E_MISSING;
    err = fc_scanner_start(fc_http_scanner(request->call), index_resources, index,
                           &request->indexing_task);
    return err == FC_OK ? FC_E_AGAIN : err;
}

/* The index of resource ids may be stale, so it only suggests a package. That package is then
 * looked up among the visible ones, and searched for the resource. */
static enum fc_err show_resource(struct fc_ckan_request *request, struct page *page)
{
    const char *text = fc_ckan_param_text(request, "id", 0);
    struct fc_query_document *package = page->packages;
    char package_id[FC_CKAN_ID_BYTES];
    struct fc_ckan_id id;
    struct fc_name_index_candidate entry;
    if (!text)
        return fc_ckan_refuse(request, FC_CKAN_VALIDATION, "id", "Missing value");

    enum fc_err err = FC_E_MISSING;
    if (fc_ckan_id_read(text, &id))
        err = locate_resource(request, id, &entry);
    if (err == FC_OK) {
        /* The index stores only the first 8 bytes of the key hash, which is enough for the
         * package's id. select_page then overwrites `package`, the page's first item, with the full
         * result. */
        package->participant = entry.participant;
        fc_put_be64(package->key_hash.b, entry.key_prefix);
        fc_ckan_id_text(fc_ckan_package_id(package), package_id);
        err = fc_ckan_filter_id(request, package_id, request->packages);
    }

    page->rows = 1;
    if (err == FC_OK)
        err = select_page(request, request->packages, page);
    if (err == FC_OK && page->count > 0)
        err = fc_ckan_resource_write(request->json, "result", request->replica, package, id);
    if (err == FC_E_MISSING || (err == FC_OK && page->count == 0))
        return fc_ckan_refuse(request, FC_CKAN_NOT_FOUND, nullptr, "Not found");
    return err;
}

/* Writes a page of request->packages, the most recently changed first, as an array under `key`. */
static enum fc_err write_recent(struct fc_ckan_request *request, const char *key, uint64_t start,
                                uint64_t rows)
{
    struct page *page = calloc(1, sizeof *page);
    if (!page)
        return FC_E_NOMEM;
    page->start = start;
    page->rows = rows;
    page->order = (struct fc_key_order){.by_time = true, .descending = true};
    enum fc_err err = select_page(request, request->packages, page);
    fc_json_array(request->json, key);
    if (err == FC_OK)
        err = write_packages(request, nullptr, page);
    fc_json_end(request->json);
    free(page);
    return err;
}

/* Answers a package_list that fits in one page. */
static enum fc_err write_short_list(struct fc_ckan_request *request, struct page *page)
{
    char name[FC_CKAN_ID_BYTES];
    page->start = request->offset;
    page->rows = request->limit;
    enum fc_err err = select_page(request, request->packages, page);
    fc_json_array(request->json, "result");
    for (size_t i = 0; err == FC_OK && i < page->count; i++) {
        fc_json_text(request->json, nullptr,
                     fc_ckan_id_text(fc_ckan_package_id(&page->packages[i]), name));
    }
    fc_json_end(request->json);
    return err;
}

/* Runs an action with a zeroed page, which is too large for the stack. */
static enum fc_err with_page(struct fc_ckan_request *request,
                             enum fc_err (*run)(struct fc_ckan_request *request, struct page *page))
{
    struct page *page = calloc(1, sizeof *page);
    enum fc_err err = page ? run(request, page) : FC_E_NOMEM;
    free(page);
    return err;
}

enum fc_err fc_ckan_package_search(struct fc_ckan_request *request)
{
    return with_page(request, search_packages);
}

enum fc_err fc_ckan_package_show(struct fc_ckan_request *request)
{
    return with_page(request, show_package);
}

enum fc_err fc_ckan_recent_packages(struct fc_ckan_request *request)
{
    uint64_t start = 0, rows = DEFAULT_ROWS;
    if (!fc_ckan_param_uint(request, "limit", FC_CKAN_ROWS_MAX, &rows) ||
        !fc_ckan_param_uint(request, "offset", UINT32_MAX, &start)) {
        return FC_E_ARG;
    }
    return write_recent(request, "result", start, rows);
}

enum fc_err fc_ckan_resource_show(struct fc_ckan_request *request)
{
    return with_page(request, show_resource);
}

enum fc_err fc_ckan_facet_show(struct fc_ckan_request *request)
{
    const enum fc_ckan_facet facet = request->action->facet;
    const uint64_t rows = facet == FC_CKAN_TAGS ? FC_CKAN_ROWS_MAX : GROUP_PACKAGES_MAX;
    bool with_packages = false;
    if (!fc_ckan_param_bool(request, "include_datasets", &with_packages))
        return FC_E_ARG;
    fc_json_object(request->json, "result");
    enum fc_err err = fc_ckan_write_facet_value(request, facet);
    if (err == FC_OK && with_packages)
        err = write_recent(request, "packages", 0, rows);
    fc_json_end(request->json);
    return err;
}

/* Collects the ids of all packages for a package_list that exceeds one page. It works for one time
 * slice, and returns FC_E_AGAIN if there are more.
 *
 * Packages are visited in the order of their document numbers in the search index. An entry that
 * changes between slices gets a higher number, so it is never missed. It may be collected twice,
 * and fc_ckan_write_long_list removes the duplicate. */
static enum fc_err collect_ids(struct fc_ckan_request *request)
{
    struct fc_ckan_index index;
    struct fc_query_document package;
    uint64_t until_us =
        fc_http_stopping(request->call) ? UINT64_MAX : fc_clock_mono_us() + FC_HTTP_SLICE_US;
    enum fc_err err = fc_ckan_index_open(request->replica, &index);
    /* A rebuilt index numbers its documents differently, so start again. */
    if (err == FC_OK && request->index_epoch != index.matches.epoch) {
        request->index_epoch = index.matches.epoch;
        request->id_count = request->next_doc = 0;
    }

    /* fc_docs_up gets the next document number in the set, and fc_query_matches_from its entry. */
    uint32_t doc = 0;
    while (err == FC_OK && fc_docs_up(request->packages, request->next_doc, &doc, 1)) {
        if (fc_list_room(request->ids, request->id_count, request->id_cap))
            err = fc_query_matches_from(&index.matches, doc, &package);
        else
            err = FC_E_NOMEM;
        if (err == FC_OK) {
            request->ids[request->id_count++] = fc_ckan_package_id(&package);
            request->next_doc = doc + 1;
            if (request->id_count % IDS_PER_CLOCK_CHECK == 0 && fc_clock_mono_us() >= until_us)
                err = FC_E_AGAIN;
        }
    }
    fc_query_matches_close(&index.matches);
    return err;
}

enum fc_err fc_ckan_package_list(struct fc_ckan_request *request)
{
    /* A long list is in progress: continue it. */
    if (request->ids)
        return collect_ids(request);
    uint64_t total = fc_docs_count(request->packages);
    if (!fc_ckan_param_uint(request, "limit", INT64_MAX, &request->limit) ||
        !fc_ckan_param_uint(request, "offset", UINT32_MAX, &request->offset)) {
        return FC_E_ARG;
    }
    uint64_t remaining = total > request->offset ? total - request->offset : 0;
    if (request->limit == 0)
        request->limit = UINT64_MAX;
    if (request->limit <= FC_CKAN_ROWS_MAX || remaining <= FC_CKAN_ROWS_MAX)
        return with_page(request, write_short_list);
    return collect_ids(request);
}

static int compare_ids(const void *a, const void *b)
{
    const struct fc_ckan_id *left = a, *right = b;
    int order = (left->high > right->high) - (left->high < right->high);
    return order ? order : (left->low > right->low) - (left->low < right->low);
}

void fc_ckan_write_long_list(void *kept)
{
    struct fc_ckan_request *request = kept;
    char name[FC_CKAN_ID_BYTES];
    size_t count =
        fc_sort_unique(request->ids, request->id_count, sizeof *request->ids, compare_ids);
    fc_json_array(request->json, "result");
    for (size_t i = request->offset; i < count && i - request->offset < request->limit; i++)
        fc_json_text(request->json, nullptr, fc_ckan_id_text(request->ids[i], name));
    fc_json_end(request->json);
}
