/* Reads lists whose items are documents already: schema.org's OfferCatalog, and the list of product
 * offerings of TM Forum's catalogue API (TMF620). Each item becomes an entry under its own id. */
#ifndef FC_NODE_FORMATS_LISTS_LISTED_OFFERS_H
#define FC_NODE_FORMATS_LISTS_LISTED_OFFERS_H

#include "node/formats/lists/price_list.h"

bool fc_listed_offers_detect(struct fc_span bytes);

/* Whether a parsed response is a page of TMF620, as opposed to a price or a specification. */
bool fc_listed_offers_is_page(const struct fc_json_value *response);

/* Finds where the price or specification is that an offering refers to. `member` is the name under
 * which `reference` stands. Returns false if it is no such reference, or is on another server. */
struct fc_offer_locator {
    void *ctx;
    bool (*locate)(void *ctx, const char *collection, const struct fc_json_value *reference,
                   char url[FC_URL_BYTES]);
};

/* Calls the locator for every reference in a response of TMF620. */
void fc_listed_offers_visit_links(const struct fc_json_value *response,
                                  const struct fc_offer_locator *locator);

/* Turns the list's responses into documents, and sets its results. What an offering refers to is
 * copied into it from the response with that URL; `locator` is NULL for saved lists. Errors are as
 * for fc_mapped_list_read. */
enum fc_err fc_listed_offers_read(struct fc_price_list *list,
                                  const struct fc_offer_locator *locator,
                                  const struct fc_list_sink *sink, struct fc_error *error);

#endif
