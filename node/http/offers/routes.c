/* The routes behind "My offers". Single entries are written through /v1/participants. */
#include "node/http/offers/offers.h"

enum {
    /* The caller must be allowed to publish for the participant, and the route exists only if the
     * operator has enabled http.sign_in.offers. */
    PROVIDER = FC_HTTP_PUBLISHER | FC_HTTP_IF_OFFERS,
    PREVIEW = PROVIDER | FC_HTTP_NO_CHANGE, /* a POST that changes nothing, and is not audited */
    SOURCE_BODY_BYTES = 4096,
    ROW_BODY_BYTES = 4096,
};

static const char *const sheet_parameters[] = {"language", "dates",  "decimal",    "force", "plan",
                                               "for",      "public", "with_sizes", nullptr};
static const char *const source_parameters[] = {"for", "public", nullptr};

/* The columns are method, path, handler, largest body, flags and query parameters. */
static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/v1/account/forms", fc_offers_get_forms, 0, PROVIDER},
    {FC_HTTP_GET, "/v1/account/form", fc_offers_get_form, 0, PROVIDER},
    {FC_HTTP_POST, "/v1/account/row", fc_offers_post_row, ROW_BODY_BYTES, PREVIEW},
    {FC_HTTP_GET, "/v1/account/template", fc_offers_get_template, 0, PROVIDER},
    {FC_HTTP_GET, "/v1/account/participants/{participant}/entries/{key}", fc_offers_get_entry, 0,
     PROVIDER},
    {FC_HTTP_GET, "/v1/account/participants/{participant}/groups", fc_offers_get_groups, 0,
     PROVIDER},
    {FC_HTTP_GET, "/v1/account/participants/{participant}/labels", fc_offers_get_labels, 0,
     PROVIDER},
    {FC_HTTP_POST, "/v1/account/participants/{participant}/preview", fc_offers_post_preview,
     FC_CONTENT_BYTES_MAX, PREVIEW},
    {FC_HTTP_GET, "/v1/account/participants/{participant}/restricted", fc_offers_get_restricted, 0,
     PROVIDER},
    {FC_HTTP_GET, "/v1/account/participants/{participant}/sheet", fc_offers_get_sheet, 0, PROVIDER},
    {FC_HTTP_POST, "/v1/account/participants/{participant}/sheet/preview", fc_offers_preview_sheet,
     FC_OFFERS_SHEET_BYTES_MAX, PREVIEW, sheet_parameters},
    {FC_HTTP_POST, "/v1/account/participants/{participant}/sheet", fc_offers_publish_sheet,
     FC_OFFERS_SHEET_BYTES_MAX, PROVIDER, sheet_parameters},
    {FC_HTTP_GET, "/v1/account/participants/{participant}/sources", fc_offers_get_sources, 0,
     PROVIDER},
    {FC_HTTP_POST, "/v1/account/participants/{participant}/sources", fc_offers_add_source,
     SOURCE_BODY_BYTES, PROVIDER, source_parameters},
    {FC_HTTP_GET, "/v1/account/participants/{participant}/sources/{name}", fc_offers_get_source, 0,
     PROVIDER},
    {FC_HTTP_GET, "/v1/account/participants/{participant}/sources/{name}/violations",
     fc_offers_get_source_violations, 0, PROVIDER},
    {FC_HTTP_DELETE, "/v1/account/participants/{participant}/sources/{name}",
     fc_offers_remove_source, 0, PROVIDER},
    {FC_HTTP_POST, "/v1/account/participants/{participant}/sources/{name}/run",
     fc_offers_run_source, 0, PROVIDER},
};

const struct fc_http_group fc_offers_group = {"offers", routes, sizeof routes / sizeof routes[0]};
