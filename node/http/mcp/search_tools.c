/* The tools `search` and `list_facet_values`, over GET /v1/search. */
#include "node/http/mcp/remarks.h"
#include "node/http/mcp/tool.h"
#include "store/search/run/query.h"

enum { MCP_HITS_MAX = 50 };

/* These macros turn the rows of the search index's tables of facets and filters into tool
 * arguments. FILTER and DATE make arguments with a description, for the `search` tool. The BARE_
 * forms make arguments without one, for `list_facet_values`.
 *
 * A filter's description normally comes from the column `values` of its row. For the provider and
 * the place, that text describes the query syntax, in which a single word matches too. A filter
 * argument needs the whole value, so FILTER_TEXT substitutes other texts for those two at compile
 * time. */
#define WHOLE_VALUE(field, values)                                                                 \
    "Filter: " values ". For words of a name, put " field ":word in `query` instead."
#define PROVIDER_TEXT WHOLE_VALUE("provider", "the whole IRI or name")
#define PLACE_TEXT                                                                                 \
    WHOLE_VALUE("place", "a country, whole name or IRI of a place that the data covers")
#define PLACE_OR_TABLE_TEXT(facet, values)                                                         \
    __builtin_choose_expr((facet) == FC_FACET_PLACE, PLACE_TEXT, "Filter: " values ".")
#define FILTER_TEXT(facet, values)                                                                 \
    __builtin_choose_expr((facet) == FC_FACET_PROVIDER, PROVIDER_TEXT,                             \
                          PLACE_OR_TABLE_TEXT(facet, values))

#define FILTER(id, field, alias, values, ...)                                                      \
    {.name = (field),                                                                              \
     .type = FC_MCP_ARG_TEXTS,                                                                     \
     .description = FILTER_TEXT(FC_FACET_##id, values),                                            \
     .parameter = (field)},
#define BARE_FILTER(id, field, ...)                                                                \
    {.name = (field), .type = FC_MCP_ARG_TEXTS, .parameter = (field)},
#define DATE(id, field, alias, meaning, ...)                                                       \
    {.name = (field),                                                                              \
     .description = "Filter by " meaning ": `2024`, `2024-06-30`, `2020..2024` or `>=2024-06`.",   \
     .parameter = (field)},
#define RANGE(id, field, alias, meaning, ...)                                                      \
    {.name = (field), .description = "Filter by " meaning ".", .parameter = (field)},
#define BARE_RANGE(id, field, ...) {.name = (field), .parameter = (field)},

static const char *const orders[] = {"best",     "modified", "-modified", "newest", "oldest",
                                     "name",     "-name",    "price",     "-price", "monthly",
                                     "-monthly", "per-vcpu", "per-gb",    nullptr};
static const char *const collapses[] = {"service", "provider", nullptr};
static const char *const facets[] = {FC_FACET_TABLE(FC_FACET_NAME) nullptr};

static const struct fc_mcp_argument search_arguments[] = {
    {.name = "query",
     .description =
         "A few topic words in any European language; synonyms and translations are searched too. "
         "Operators: \"a phrase\", prefix*, a OR b, -word, name:word, provider:word, place:word, "
         "keyword:word for a tag, "
         "and -format:pdf to exclude a filter's value. Leave it out to browse by filters.",
     .parameter = "q"},
    /* clang-format off */
    FC_FACET_TABLE(FILTER)
    FC_FILTER_DATE_TABLE(DATE)
    FC_FILTER_VALUE_TABLE(RANGE, RANGE)
    /* clang-format on */
    {.name = "currency",
     .description = "Compare monthly costs in this currency, such as `EUR`. Always give it with "
                    "`monthly` or its order.",
     .parameter = "currency"},
    {.name = "unstated",
     .description = "List the offers that this filter left out for stating nothing.",
     .parameter = "unstated"},
    {.name = "exact",
     .type = FC_MCP_ARG_FLAG,
     .description = "Require every word itself, without synonyms, translations or corrections.",
     .parameter = "exact"},
    {.name = "interpret",
     .type = FC_MCP_ARG_FLAG,
     .description =
         "Read `query` as a buyer's sentence, such as `4 cores in Germany under 50 EUR`.",
     .parameter = "interpret"},
    {.name = "supporting",
     .type = FC_MCP_ARG_FLAG,
     .description = "Also find what only supports offers: rows of registers, labels, addresses.",
     .parameter = "supporting"},
    {.name = "collapse",
     .description =
         "List only the cheapest match of each service or provider; `more` counts the others.",
     .parameter = "collapse",
     .choices = collapses},
    {.name = "sort",
     .description = "`best` (default): by relevance. `modified`: the data's latest change first. "
                    "`newest`: the latest arrival at this node first. `monthly`: the lowest "
                    "monthly cost first. `price`: by listed price, within a unit. `-` reverses.",
     .parameter = "sort",
     .choices = orders},
    {.name = "lang",
     .description = "The user's language, such as `de`, for the query and the titles.",
     .parameter = "lang"},
    {.name = "limit",
     .type = FC_MCP_ARG_COUNT,
     .description = "Hits per page. For more, use `cursor`.",
     .parameter = "limit",
     .default_count = 10,
     .maximum = MCP_HITS_MAX},
    {.name = "cursor",
     .description = "`next` of the previous page. Repeat the other arguments unchanged.",
     .parameter = "cursor"},
    {0}};

static const struct fc_mcp_field attestation_fields[] = {
    {"name", FC_MCP_TEXT, .source = "text"},
    {"state", FC_MCP_ID, .description = "It counts only if this is current."},
    {"problem", FC_MCP_ID, .description = "Why it does not count."},
    {"kind", FC_MCP_ID, .description = "provider: it says nothing about this offer."},
    {.name = "issuer_name", .type = FC_MCP_TEXT},
    {.name = "valid_until", .type = FC_MCP_ID},
    {.name = "caveats", .type = FC_MCP_NAMES},
    {"mirror", FC_MCP_OBJECT, .description = "The member that copied it from the issuer's list."},
    {0}};

static const struct fc_mcp_field hit_fields[] = {
    {"key", FC_MCP_ID, .description = "With `participant`, identifies it for the other tools."},
    {"participant", FC_MCP_ID, .description = "The id of the member that published it."},
    {.name = "participant_name", .type = FC_MCP_TEXT},
    {"title", FC_MCP_TEXT, .source = "name.text"},
    {"snippet", FC_MCP_TEXT, .description = "An excerpt; get_entry has the whole description.",
     .source = "snippet.text"},
    {.name = "kind", .type = FC_MCP_ID},
    {.name = "provider", .type = FC_MCP_TEXT},
    {"country", FC_MCP_ID, .description = "The provider's country."},
    {.name = "licenses", .type = FC_MCP_NAMES},
    {.name = "formats", .type = FC_MCP_NAMES},
    {.name = "modified", .type = FC_MCP_ID},
    {"price", FC_MCP_TEXT, .source = "facts.price"},
    {"currency", FC_MCP_TEXT, .source = "facts.currency"},
    {"price_unit", FC_MCP_TEXT, .source = "facts.price_unit"},
    {"interruptible", FC_MCP_FLAG, .source = "facts.interruptible"},
    {"attributes", FC_MCP_OBJECT,
     .description = "Its size and the like, by the names of their filters."},
    {"disk_note", FC_MCP_TEXT, .word = fc_mcp_remark_disk},
    {"distance_km", FC_MCP_NUMBER},
    {"more", FC_MCP_NUMBER},
    {"origin", FC_MCP_TEXT, .description = "own if its provider has signed it, or else copy."},
    {"stated_by", FC_MCP_TEXT,
     .description = "Whose word all of a copy's facts are. Tell the user.",
     .word = fc_mcp_remark_copier},
    {"list", FC_MCP_OBJECT,
     .description = "The price list that it is from, and whether that is stale."},
    {"monthly", FC_MCP_OBJECT,
     .description = "What a month of continuous use costs. Compare this, not `price`, and tell the "
                    "user what it assumes and excludes."},
    {"attestations", FC_MCP_OBJECT_LIST, .items = attestation_fields},
    {"status", FC_MCP_ID, .description = "active, deprecated, ended or revoked."},
    {"warnings", FC_MCP_NAMES,
     .description = "Reasons for caution, such as expired. service_missing: its service is not in "
                    "the catalogue."},
    {.name = "valid_until", .type = FC_MCP_ID},
    {"credential_status", FC_MCP_ID, .description = "What its issuer's status list says."},
    {"contested", FC_MCP_FLAG, .description = "The participant's feed is frozen or in dispute."},
    {"restricted", FC_MCP_FLAG, .description = "Not public: visible because of the user's token."},
    {"partial", FC_MCP_FLAG, .description = "It has only some of the words, and is not counted."},
    {"url", FC_MCP_LINK, .description = "Its web page, to cite.", .source = "page"},
    {0}};

static const struct fc_mcp_field suggestion_fields[] = {{.name = "field", .type = FC_MCP_ID},
                                                        {.name = "value", .type = FC_MCP_ID},
                                                        {.name = "count", .type = FC_MCP_NUMBER},
                                                        {0}};

static const struct fc_mcp_field unstated_fields[] = {{.name = "filter", .type = FC_MCP_ID},
                                                      {.name = "left_out", .type = FC_MCP_NUMBER},
                                                      {.name = "included", .type = FC_MCP_NUMBER},
                                                      {0}};

static const struct fc_mcp_field count_fields[] = {
    {"total", FC_MCP_NUMBER, .description = "The number of entries that match in full."},
    {"at_most", FC_MCP_FLAG, .description = "`total` and any counts are upper bounds."},
    {"other_currencies", FC_MCP_NUMBER,
     .description = "Offers that `monthly` left out for their currency."},
    {"unstated", FC_MCP_OBJECT_LIST,
     .description = "Offers that state nothing about a filter's fact. Tell the user.",
     .items = unstated_fields},
    {"as_of", FC_MCP_ID, .description = "When the least current of the hits' feeds was signed."},
    {"note", FC_MCP_TEXT, .description = "A likely mistake in the query."},
    {0}};

static const struct fc_mcp_field search_fields[] = {
    {"hits", FC_MCP_OBJECT_LIST, .items = hit_fields},
    {"next", FC_MCP_ID,
     .description = "Pass it as `cursor` for more hits. The last page has none."},
    {"suggested_filters", FC_MCP_OBJECT_LIST,
     .description = "Filters that words of the query name.", .items = suggestion_fields},
    {"interpreted", FC_MCP_OBJECT,
     .description = "How the sentence was read. Tell the user what is `not_applied`."},
    {"hint", FC_MCP_TEXT, .description = "What to try next."},
    {0}};

/* Unlike /v1/search, the tools leave supporting entries out unless they are asked for. */
static void forward_arguments(const struct fc_mcp_argument *table, const struct fc_mcp_run *run,
                              struct fc_http_subrequest *request)
{
    fc_mcp_arguments_forward(table, run->arguments, request);
    if (fc_mcp_argument_is_absent(fc_json_get(run->arguments, "supporting")))
        fc_http_subrequest_add(request, "supporting", "false");
}

static void search(struct fc_mcp_run *run)
{
    struct fc_http_subrequest request = {.path = "/v1/search"};
    forward_arguments(search_arguments, run, &request);
    struct fc_json_value *page = fc_mcp_run_fetch_json(run, &request);
    if (!page)
        return;
    fc_mcp_result_copy(&run->result, count_fields, page);
    fc_mcp_result_copy(&run->result, search_fields, page);

    /* "total" counts only the entries that match in full, so it can be 0 although there are
     * hits. */
    bool has_hits = fc_json_count(fc_json_get(page, "hits")) > 0;
    if (has_hits && fc_json_as_int(fc_json_get(page, "total")) == 0)
        fc_json_text(run->result.json, "hint",
                     "No entry matches in full. These hits have only some of the words, or "
                     "related ones: check that they are relevant, or try other words.");
    else if (!has_hits && fc_json_as_text(fc_json_get(page, "next")))
        fc_json_text(run->result.json, "hint",
                     "No entry checked so far has the phrase. Pass `next` as `cursor` to go on.");
    else if (!has_hits && !fc_mcp_run_text(run, "cursor"))
        fc_json_text(run->result.json, "hint",
                     "Nothing matches. Use fewer or broader words, drop a filter, or call "
                     "list_facet_values to see which values a filter has. Rows of registers are "
                     "found only with `supporting`.");

    /* Loose matches are weak hits that a search leaves out by default. */
    long long loose = fc_json_as_int(fc_json_get(page, "loose_matches"));
    if (loose > 0)
        fc_mcp_result_note_truncation(
            &run->result, "hits: %lld loose matches left out; add match:all to the query", loose);
    fc_json_free(page);
}

const struct fc_mcp_tool fc_mcp_search = {
    "search",
    "Search the catalogue",
    "Finds datasets, services and organisations in the catalogue. Put the topic in `query` and "
    "conditions in the filters. A hit has one of the values of each filter given; an entry that "
    "does not state a property fails its filter. `country` is where the provider is, `place` what "
    "the data is about. Withdrawn entries are found too, unless `state` is [\"active\"]. "
    "list_facet_values shows the values that a filter has. Hits have no download links: pass a "
    "hit's `key` and `participant` to get_entry for its files and full description.",
    search_arguments,
    (const struct fc_mcp_field *const[]){count_fields, search_fields, nullptr},
    search};

static const struct fc_mcp_argument facet_arguments[] = {
    {.name = "facet",
     .description = "The filter whose values to list.",
     .parameter = "facets",
     .choices = facets,
     .required = true},
    {.name = "limit",
     .type = FC_MCP_ARG_COUNT,
     .description = "How many values to list.",
     .parameter = "facet_values",
     .default_count = 20,
     .maximum = FC_QUERY_FACET_VALUES_MAX},
    {.name = "query", .description = "Count only entries that match it.", .parameter = "q"},
    {.name = "exact", .type = FC_MCP_ARG_FLAG, .parameter = "exact"},
    {.name = "supporting", .type = FC_MCP_ARG_FLAG, .parameter = "supporting"},
    {.name = "lang", .parameter = "lang"},
    /* clang-format off */
    FC_FACET_TABLE(BARE_FILTER)
    FC_FILTER_TABLE(BARE_RANGE)
    /* clang-format on */
    {0}};

static const struct fc_mcp_field value_fields[] = {
    {"value", FC_MCP_ID, .description = "What to pass to the filter."},
    {"name", FC_MCP_TEXT, .description = "What to show to the user."},
    {"count", FC_MCP_NUMBER, .description = "The number of entries that have it."},
    {0}};

static const struct fc_mcp_field facet_fields[] = {{"values", FC_MCP_OBJECT_LIST,
                                                    .description = "The most frequent first.",
                                                    .items = value_fields},
                                                   {0}};

static void list_facet_values(struct fc_mcp_run *run)
{
    struct fc_http_subrequest request = {.path = "/v1/search"};
    forward_arguments(facet_arguments, run, &request);
    fc_http_subrequest_add(&request, "limit", "0");
    struct fc_json_value *page = fc_mcp_run_fetch_json(run, &request);
    if (!page)
        return;

    const struct fc_json_value *facet =
        fc_json_get(fc_json_get(page, "facets"), fc_mcp_run_text(run, "facet"));
    fc_mcp_result_copy(&run->result, count_fields, page);
    fc_mcp_result_copy(&run->result, facet_fields, facet);

    long long others = fc_json_as_int(fc_json_get(facet, "others"));
    if (others > 0)
        fc_mcp_result_note_truncation(
            &run->result,
            "values: %lld more left out; raise \"limit\" (at most %d), or "
            "narrow the query or the filters",
            others, FC_QUERY_FACET_VALUES_MAX);
    fc_json_free(page);
}

const struct fc_mcp_tool fc_mcp_list_facet_values = {
    "list_facet_values",
    "List a filter's values",
    "Lists the values of one search filter, such as the formats, licences, themes or providers in "
    "the catalogue, with the number of entries for each. Use it to choose filter values, and to "
    "answer \"how many\" and \"which\" without paging through hits. `query` and the filters narrow "
    "the entries that are counted, as in the search tool, but a filter on the listed facet itself "
    "is ignored. An entry counts for each of its values.",
    facet_arguments,
    (const struct fc_mcp_field *const[]){count_fields, facet_fields, nullptr},
    list_facet_values};
