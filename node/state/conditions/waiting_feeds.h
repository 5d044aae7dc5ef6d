/* The list of feeds on which the node is behind for lack of disk space. The running node keeps it
 * on its board (board.h), and writes it to HOME/waiting-feeds.json for when it is stopped. It is
 * read before an offer is encrypted: a member whose feed is waiting may have replaced its reading
 * key unnoticed, so nothing new may be encrypted for that member. */
#ifndef FC_NODE_STATE_CONDITIONS_WAITING_FEEDS_H
#define FC_NODE_STATE_CONDITIONS_WAITING_FEEDS_H

#include "net/session/disk_space.h"
#include "node/state/home/home.h"

struct fc_waiting_feeds {         /* all zero is empty */
    struct fc_waiting_feed *list; /* sorted by participant */
    size_t count;
};

/* The list is empty if there is no file, or if `home` is NULL. The caller frees `out->list`, even
 * on failure. Fails with FC_E_JSON, FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_waiting_feeds_read(const struct fc_home *home, struct fc_waiting_feeds *out);

/* Replaces the file, or removes it if `count` is 0. Returns the file operation's error. */
enum fc_err fc_waiting_feeds_write(const struct fc_home *home, const struct fc_waiting_feed *list,
                                   size_t count);

#endif
