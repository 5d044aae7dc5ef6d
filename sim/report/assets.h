/* Files of sim/assets that are part of the program. */
#ifndef FC_SIM_ASSETS_H
#define FC_SIM_ASSETS_H

#include "store/util/bytes.h"

struct fc_span fc_asset_page_css(void);
struct fc_span fc_asset_page_html(void); /* within <body> */
struct fc_span fc_asset_echarts(void);   /* Apache ECharts, minified */
struct fc_span fc_asset_europe(void);    /* outlines of countries, GeoJSON */
struct fc_span fc_asset_scripts(void);   /* the page's own, in the order in which they run */

#endif
