/* Regular syncs ("visits") with the bootstrap peers. They guard against eclipse attacks, in which
 * all of a node's neighbours collude to hide data from it.
 *
 * A node cannot tell which of its bootstrap peers is honest, so it visits every one. It does so
 * when it starts, retries until that has succeeded, and then repeats it less and less often. A
 * visit only opens a link, and does not make the peer a neighbour. See protocol.md, "Bootstrap
 * peers". */
#ifndef FC_NET_VIEW_BOOTSTRAP_VISITS_H
#define FC_NET_VIEW_BOOTSTRAP_VISITS_H

#include "net/view/view.h"

struct fc_visit;

struct fc_visits {
    const struct fc_view_host *host;
    /* Returns whether the view also uses the link or dial to this peer. If so, a visit that ends
     * leaves it to the view to drop it. */
    bool (*in_use)(void *ctx, const struct fc_key *key);
    void *ctx;
    struct fc_visit *list;
    uint32_t count;
    bool relist; /* the host's bootstrap list must be read again */
    uint64_t due_us;
};

/* `host` is borrowed. */
void fc_visits_init(struct fc_visits *visits, const struct fc_view_host *host,
                    bool (*in_use)(void *ctx, const struct fc_key *key), void *ctx);
void fc_visits_finish(struct fc_visits *visits);
void fc_visits_relist(struct fc_visits *visits); /* the host's bootstrap list has changed */

/* The view reports every link that opens, and every link or dial that ends. */
void fc_visits_opened(struct fc_visits *visits, const struct fc_key *key, uint64_t now_us);
void fc_visits_closed(struct fc_visits *visits, const struct fc_key *key, uint64_t now_us);

/* Whether a visit is under way, so that the link is not idle. */
bool fc_visits_holds(const struct fc_visits *visits, const struct fc_key *key);
bool fc_visits_any_syncing(const struct fc_visits *visits); /* with any peer */

/* Starts and ends visits. Does nothing before `visits->due_us`. */
void fc_visits_tick(struct fc_visits *visits, uint64_t now_us);

#endif
