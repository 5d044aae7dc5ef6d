/* Localised price formatting: "2,40 € je Stunde". */
#ifndef FC_NODE_HTTP_I18N_PRICE_H
#define FC_NODE_HTTP_I18N_PRICE_H

#include "node/http/i18n/markup.h"
#include "store/model/description/description.h"

/* Appends markup, or nothing if there is no price. */
void fc_page_price(const struct fc_desc_price *of, const struct fc_words *words,
                   struct fc_buf *out);

#endif
