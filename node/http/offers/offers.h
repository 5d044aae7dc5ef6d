/* The HTTP handlers behind "My offers", the web page on which a signed-in user edits a
 * participant's offers, and the helpers that they share. routes.c gives the handlers' paths. */
#ifndef FC_NODE_HTTP_OFFERS_OFFERS_H
#define FC_NODE_HTTP_OFFERS_OFFERS_H

#include "node/formats/sheet/sheet.h"
#include "node/http/server/http.h"
#include "store/core/record/record.h"
#include "store/derived/offers/label_forecast.h"

enum {
    FC_OFFERS_SHEET_BYTES_MAX = 8 * 1024 * 1024,
    FC_OFFERS_SOURCES_MAX = 10, /* sources that one participant may add in the browser */
};

fc_http_handler fc_offers_get_forms, fc_offers_get_form, fc_offers_post_row;
fc_http_handler fc_offers_get_entry, fc_offers_post_preview, fc_offers_get_groups;
fc_http_handler fc_offers_get_labels;
fc_http_handler fc_offers_get_template, fc_offers_get_sheet, fc_offers_get_restricted;
fc_http_handler fc_offers_preview_sheet, fc_offers_publish_sheet;
fc_http_handler fc_offers_get_sources, fc_offers_get_source, fc_offers_add_source,
    fc_offers_run_source, fc_offers_remove_source, fc_offers_get_source_violations;

/* Returns the certificate of the participant in the path, valid during this handler. Returns NULL
 * if it has answered the call with an error. */
const struct fc_certificate *fc_offers_certificate(struct fc_http_call *call);

/* Copies a query parameter into `out`, or "" if it is absent. If it is too long or contains a NUL,
 * answers the call with 400 and returns false. */
bool fc_offers_query(struct fc_http_call *call, const char *name, char *out, size_t size);

/* Returns the locale with which a spreadsheet translates coded values, such as countries, as the
 * web page does. It uses the first supported language in `languages`, a comma-separated list. NULL
 * selects English. */
struct fc_sheet_locale fc_offers_locale(const char *languages);

/* Writes the labels that a change would end, for the editor to show before it is made. */
void fc_offers_label_losses_json(struct fc_http_call *call, const struct fc_hash *participant,
                                 struct fc_planned_change change, struct fc_json *json,
                                 const char *name);

#endif
