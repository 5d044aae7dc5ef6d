/* Recognises the pages with which a firewall turns programs away. */
#ifndef FC_NODE_INGEST_CRAWL_BOT_CHECK_H
#define FC_NODE_INGEST_CRAWL_BOT_CHECK_H

#include "store/util/bytes.h"

/* Returns the explanation if the text is such a page, and otherwise NULL. */
const char *fc_bot_check_explain(struct fc_span text);

#endif
