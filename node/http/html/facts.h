/* What a document says, a line for each thing that the page has a name for. */
#ifndef FC_NODE_HTTP_HTML_FACTS_H
#define FC_NODE_HTTP_HTML_FACTS_H

#include "node/http/html/layout.h"
#include "store/json/json.h"

/* `about`: as fc_show_document_json has it; `provider`: its name, may be empty. Appends to the
 * page's main part. */
void fc_page_facts(struct fc_page *page, const struct fc_json_value *about,
                   struct fc_span provider);

/* What a reader's own connector has to be told, as a list of its own. `negotiation`: as
 * fc_dsp_negotiation has it; NULL: no more than that there is a connector. */
void fc_page_negotiation(struct fc_page *page, const struct fc_json_value *about,
                         const struct fc_json_value *negotiation);

#endif
