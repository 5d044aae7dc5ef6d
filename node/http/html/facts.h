/* Details list of an entry page: one line for each document field that has a label. */
#ifndef FC_NODE_HTTP_HTML_FACTS_H
#define FC_NODE_HTTP_HTML_FACTS_H

#include "node/http/html/layout.h"
#include "store/json/json.h"

/* Appends to the page's main part. `about`: from fc_show_document_json; `provider`: its name, may
 * be empty. */
void fc_page_facts(struct fc_page *page, const struct fc_json_value *about,
                   struct fc_span provider);

/* Appends a separate list of the values that the reader's connector needs. `negotiation`: from
 * fc_dsp_negotiation; if NULL, only mentions that there is a connector. */
void fc_page_negotiation(struct fc_page *page, const struct fc_json_value *about,
                         const struct fc_json_value *negotiation);

#endif
