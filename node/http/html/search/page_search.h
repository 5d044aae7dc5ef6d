/* The search that a page shows: how its address is read, the rows that it lists, and the addresses
 * of related searches. The search page, a provider's page and the downloads all go through it, so
 * an address gives the same rows everywhere. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_PAGE_SEARCH_H
#define FC_NODE_HTTP_HTML_SEARCH_PAGE_SEARCH_H

#include "node/control/rows/sources.h"
#include "node/control/rpc/signature.h"
#include "node/control/search/filters.h"
#include "node/control/search/parameters.h"
#include "node/control/search/reading.h"
#include "node/http/html/table_view.h"

enum { FC_PAGE_ROWS = 20 }; /* at first, and more with each click */

/* The parameters that keep a search to offers. */
#define FC_PAGE_OFFERS "kind=service&kind=dataset&kind=data-service&kind=resource"

enum fc_page_search_text {
    FC_PAGE_SEARCH_TYPED,   /* it may be a sentence, and its last word unfinished */
    FC_PAGE_SEARCH_LITERAL, /* it is a query as it stands, and an empty one has no order */
};

struct fc_page_hit {
    const struct fc_query_hit *hit;
    struct fc_hit_rows rows;
    uint32_t warnings;
};

struct fc_page_search {
    struct fc_html_page *page;
    struct fc_readable readable;

    /* What is asked. */
    struct fc_search_parameters parameters;
    struct fc_span text;
    bool keeps_words;    /* the reader has asked not to read a sentence */
    const char *filters; /* as a query string, in a fixed order */
    struct fc_table_view view;
    uint32_t limit;
    /* An order by a column of text, such as "-site", or NULL. The index has no such order, so the
     * page sorts the FC_QUERY_LIMIT_MAX cheapest rows itself. */
    const char *text_order;
    char fault[FC_SEARCH_FAULT_BYTES]; /* why the search is invalid; empty if it is not */

    /* How it is read. `reading` is NULL if the search is invalid. */
    struct fc_search_reading *reading;
    const char *query_text; /* what `note` refers to */
    struct fc_query query;
    struct fc_query_fault note;
    bool is_currency_chosen;

    bool wants_cards; /* the caller may set it, so that machines are no table */

    /* What is found. `result` is NULL until then. */
    struct fc_query_result *result;
    struct fc_page_hit *hits; /* one for each of the result's */
    struct fc_page_hit *listed[FC_QUERY_LIMIT_MAX];
    uint32_t listed_count;
    bool is_table;
    /* The address to which links add `sort` or `limit`. It is that of the search page, unless the
     * caller sets another. */
    const char *own_address;
};

/* Reads a search from a query string, and sets the page's currency. Returns FC_E_ARG if the search
 * is invalid, FC_E_MISSING while there is no index, or another error of a search. Finish the search
 * in any case. */
enum fc_err fc_page_search_read(struct fc_page_search *search, struct fc_html_page *page,
                                const struct fc_readable *readable, struct fc_span query_string,
                                enum fc_page_search_text manner);

/* Whether it has neither text nor a filter. */
bool fc_page_search_is_empty(const struct fc_page_search *search);
/* Whether it is the home page's: empty, and in no chosen order. */
bool fc_page_search_is_home(const struct fc_page_search *search);

/* The name of the order in which the rows come. `*is_chosen` is false if it follows from the
 * filters. */
const char *fc_page_search_order(const struct fc_page_search *search, bool *is_chosen);

/* The query string of the search as it was typed, with the view but without the order. */
const char *fc_page_search_as_typed(const struct fc_page_search *search);

/* The query string of a changed search, as the page has it once a control is touched: the parts of
 * its sentence have become parameters where they can. */
const char *fc_page_search_changed(const struct fc_page_search *search,
                                   struct fc_search_change change);

/* What a hit is called, and the name to show as its provider, which is empty if it states none. */
const char *fc_page_hit_title(struct fc_html_page *page, const struct fc_query_hit *hit);
struct fc_span fc_hit_offered_by(const struct fc_query_hit *hit);
/* The provider's country; empty if only that of another party, its publisher, is known. */
struct fc_span fc_hit_provider_country(const struct fc_query_hit *hit);

#endif
