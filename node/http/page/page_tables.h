/* The module js/facets.js, which gives the page's script the node's tables of facets, attributes,
 * filter groups and columns. */
#ifndef FC_NODE_HTTP_PAGE_PAGE_TABLES_H
#define FC_NODE_HTTP_PAGE_PAGE_TABLES_H

#include "store/util/bytes.h"

struct fc_span fc_page_tables(void); /* static */

#endif
