/* Request handlers of the server-rendered pages. */
#ifndef FC_NODE_HTTP_HTML_PAGES_H
#define FC_NODE_HTTP_HTML_PAGES_H

#include "node/http/html/page_layout.h"
#include "node/http/v1/v1.h"

fc_http_handler fc_page_search, fc_page_provider, fc_page_entry, fc_page_participants,
    fc_page_participant, fc_page_sources, fc_page_source, fc_page_federation, fc_page_take_part,
    fc_page_help, fc_page_compare;

/* Downloads. */
fc_http_handler fc_page_machine_csv, fc_page_table_csv, fc_page_export_csv, fc_page_export_json,
    fc_page_compare_csv;

/* The API reference. */
fc_http_handler fc_page_api, fc_page_api_tag, fc_page_api_operation, fc_page_api_schemas,
    fc_page_api_schema;

/* Error pages: 404, and 503 while the search index is unavailable. */
fc_http_handler fc_page_not_found;
/* 503, while the search index is rebuilt. */
void fc_page_unavailable(struct fc_http_call *call, struct fc_replica *replica);
/* Says so within a page, and how far that is. Also sets Retry-After. */
void fc_page_index_progress(struct fc_html_page *page, struct fc_replica *replica);

#endif
