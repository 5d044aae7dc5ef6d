/* When a command repeats a request to another node. A reverse proxy answers 502 while its node
 * restarts, and 429 or 503 at its rate limit. */
#ifndef FC_NODE_OS_FETCH_RETRY_H
#define FC_NODE_OS_FETCH_RETRY_H

#include "node/os/fetch.h"

/* The longest that one request is waited for, in all. */
enum {
    FC_RETRY_SECONDS_MAX = 15,
    FC_RETRY_KNOWN_SECONDS_MAX = 31,  /* if the node has answered before */
    FC_RETRY_ASKED_SECONDS_MAX = 120, /* if it says how long to wait */
};

/* Whether the response means "later". */
bool fc_fetch_says_later(unsigned status, const struct fc_fetch_head *head);

/* The attempts at one request. */
struct fc_fetch_retry {
    /* The node has answered another request. Only then is a failed connection tried again, so that
     * a wrong URL fails at once. */
    bool is_node_known;
    uint64_t waited_ms;
};

/* Takes the outcome of fc_fetch_ask, and returns how long to wait before the next attempt. Returns
 * 0 if there is to be none. */
uint64_t fc_fetch_retry_delay_ms(struct fc_fetch_retry *retry, enum fc_err err, unsigned status,
                                 const struct fc_fetch_head *head);

/* Says, for example, "is busy or unavailable (HTTP 503); try again in 600 s". */
void fc_fetch_explain_later(unsigned status, const struct fc_fetch_head *head, char *out,
                            size_t size);

#endif
