#include "node/daemon/loop/inside.h"
#include "node/http/server/http.h"

/* Of two patterns that fit a path, that of the first group has the request. */
#define GROUPS(ROW)                                                                                \
    ROW(fc_api_v1_entries)                                                                         \
    ROW(fc_api_v1_files)                                                                           \
    ROW(fc_api_v1_verdicts)                                                                        \
    ROW(fc_api_v1_participants)                                                                    \
    ROW(fc_api_v1_changes)                                                                         \
    ROW(fc_api_v1_write)                                                                           \
    ROW(fc_api_v1_signed)                                                                          \
    ROW(fc_api_v1_applications)                                                                    \
    ROW(fc_api_v1_hosting)                                                                         \
    ROW(fc_offers_group)                                                                           \
    ROW(fc_api_v1_review)                                                                          \
    ROW(fc_colleague_routes)                                                                       \
    ROW(fc_session_routes)                                                                         \
    ROW(fc_oidc_routes)                                                                            \
    ROW(fc_api_v1_rules)                                                                           \
    ROW(fc_api_v1_node)                                                                            \
    ROW(fc_api_dcat)                                                                               \
    ROW(fc_ldes_group)                                                                             \
    ROW(fc_pmh_group)                                                                              \
    ROW(fc_dsp_group)                                                                              \
    ROW(fc_ces_group)                                                                              \
    ROW(fc_ckan_group)                                                                             \
    ROW(fc_xfsc_group)                                                                             \
    ROW(fc_mcp_group)                                                                              \
    ROW(fc_api_v1_search)                                                                          \
    ROW(fc_api_v1_nodes)                                                                           \
    ROW(fc_api_v1_sources)                                                                         \
    ROW(fc_page_feeds)                                                                             \
    ROW(fc_page_sitemaps)                                                                          \
    ROW(fc_page_assets)                                                                            \
    ROW(fc_page_routes)

#define DECLARE(group) extern const struct fc_http_group group;
GROUPS(DECLARE)

#define POINT(group) &group,
const struct fc_http_group *const fc_http_groups[] = {GROUPS(POINT) NULL};
