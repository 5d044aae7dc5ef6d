/* Parser for the response headers that callers of node/os/fetch.h use. Private to this folder. */
#ifndef FC_NODE_OS_FETCH_HEAD_H
#define FC_NODE_OS_FETCH_HEAD_H

#include "node/os/fetch.h"
#include "node/os/libcurl.h"

/* Fills an empty `head` from the handle's last response. */
void fc_fetch_head_read(CURL *curl, struct fc_fetch_head *head);

#endif
