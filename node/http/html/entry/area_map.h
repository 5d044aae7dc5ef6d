/* The place for the map of the area that an entry covers. node/web/js/area_map.js draws it. */
#ifndef FC_NODE_HTTP_HTML_ENTRY_AREA_MAP_H
#define FC_NODE_HTTP_HTML_ENTRY_AREA_MAP_H

#include "node/http/html/entry/shown_entry.h"

/* Appends nothing if the entry has neither boxes nor sites nor, with `may_show_countries`,
 * countries. */
void fc_page_area_map(const struct fc_shown_entry *shown, bool may_show_countries);

#endif
