/* Declarations private to node/http/html. The fc_page_ functions append to the page's `main`. */
#ifndef FC_NODE_HTTP_HTML_INTERNAL_H
#define FC_NODE_HTTP_HTML_INTERNAL_H

#include "node/control/search/filters.h"
#include "node/http/html/page_layout.h"
#include "node/state/sources/source.h"
#include "store/search/read/query_result.h"
#include "store/search/run/query.h"

/* -- search_filter_form.c ---------------------------------------------------------------------- */

enum {
    /* The facets for which the search form shows checkboxes, as a bit mask for fc_query.facets. A
     * facet is a property, such as the licence, whose values a search counts among its hits. */
    FC_FORM_FACETS = 1 << FC_FACET_OPEN | 1 << FC_FACET_LICENSE | 1 << FC_FACET_FORMAT |
                     1 << FC_FACET_PLACE | 1 << FC_FACET_CONFORMS | 1 << FC_FACET_RESTRICTED |
                     1 << FC_FACET_CATEGORY | 1 << FC_FACET_CERTIFIED | 1 << FC_FACET_HOSTING_ONLY |
                     1 << FC_FACET_JURISDICTION_ONLY | 1 << FC_FACET_EXIT | 1 << FC_FACET_PRICE |
                     1 << FC_FACET_ATTESTED | 1 << FC_FACET_ATTESTED_STRICT |
                     1 << FC_FACET_PROVIDER_ATTESTED | 1 << FC_FACET_LIFECYCLE,
};

/* Appends the form of the filters, filled in from the search's parts. Those that have no field
 * become hidden fields. `result` supplies the counts, and may be NULL. */
void fc_page_filter_form(struct fc_html_page *page, const struct fc_query_result *result);

/* -- search.c ---------------------------------------------------------------------------------- */

/* Adds the request's search text (the parameter "q") and its filters to `query`. Returns false if
 * one of them is invalid; `filters` then holds the error message. */
bool fc_search_params_read(const struct fc_http_call *call, struct fc_query *query,
                           struct fc_search_filters *filters);

/* Makes the query search as the page does: in the reader's language, and in one currency. */
void fc_page_query_defaults(struct fc_html_page *page, struct fc_query *query);

/* -- verdicts.c -------------------------------------------------------------------------------- */

/* Appends a badge for the verdict, unless no rule applies. */
void fc_page_verdict_badge(struct fc_html_page *page, enum fc_verdict verdict);

/* Appends a notice if a search by verdict is incomplete, or if there are no rules. */
void fc_page_verdict_note(struct fc_html_page *page, const struct fc_query_result *result);

/* Appends a section with the entry's violations. */
void fc_page_entry_verdict(struct fc_html_page *page, struct fc_replica *replica,
                           const struct fc_hash *participant, const struct fc_hash *key_hash);

/* These append a section that summarises the violations of a participant's or a source's
 * entries. */
void fc_page_participant_violations(struct fc_html_page *page, struct fc_replica *replica,
                                    const struct fc_hash *participant);
void fc_page_source_violations(struct fc_html_page *page, struct fc_replica *replica,
                               const struct fc_source *source);

#endif
