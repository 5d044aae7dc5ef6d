/* The federation's nodes, and how each stands to this one. */
#ifndef FC_NODE_HTTP_HTML_MEMBERS_NODE_TABLE_H
#define FC_NODE_HTTP_HTML_MEMBERS_NODE_TABLE_H

#include "node/control/reports/status.h"
#include "node/http/html/parts.h"

struct fc_shown_node;

struct fc_node_table {
    struct fc_html_page *page;
    const struct fc_ledger *ledger;
    const struct fc_node_status *status;
    /* This node comes first, then those that several members claim, then its neighbours. */
    struct fc_shown_node *nodes;
    size_t count, linked, in_sync;
};

/* The table is empty if memory runs out, and the page then fails. */
void fc_node_table_init(struct fc_node_table *table, struct fc_html_page *page,
                        const struct fc_service *node, const struct fc_node_status *status);
void fc_node_table_finish(struct fc_node_table *table);

/* Appends the table, with the data from which node/web/js/map.js draws the map. */
void fc_page_node_table(const struct fc_node_table *table);

/* Whether it is so large that it should be refreshed rarely. */
bool fc_node_table_is_large(const struct fc_node_table *table);

#endif
