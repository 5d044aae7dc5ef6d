/* The lists of facts on an entry's page. All append to the page's main part, and leave out what
 * the description does not say. */
#ifndef FC_NODE_HTTP_HTML_FACTS_H
#define FC_NODE_HTTP_HTML_FACTS_H

#include "node/http/html/layout.h"
#include "store/model/description/description.h"
#include "store/util/json/json.h"

/* A dataset's licence, dates and coverage; else the price, certifications and location. */
void fc_page_key_facts(struct fc_html_page *page, const struct fc_description *about);
/* All other facts. `provider`: the name to show for it, which may be empty. `member`: the
 * participant's name. */
void fc_page_facts(struct fc_html_page *page, const struct fc_description *about,
                   struct fc_span provider, struct fc_span member);

/* The values that the reader's connector needs. `negotiation`: from fc_dsp_negotiation; if NULL,
 * only mentions that there is a connector. */
void fc_page_negotiation(struct fc_html_page *page, const struct fc_description *about,
                         const struct fc_json_value *negotiation);

#endif
