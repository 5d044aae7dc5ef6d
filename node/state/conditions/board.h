/* The board holds what only the running node knows, mostly conditions such as a failed reload. The
 * component that detects a condition posts it, and withdraws it when it is over. All functions are
 * thread-safe, and do nothing if the board is NULL. */
#ifndef FC_NODE_STATE_CONDITIONS_BOARD_H
#define FC_NODE_STATE_CONDITIONS_BOARD_H

#include "node/state/conditions/conditions.h"
#include "node/state/conditions/waiting_feeds.h"

struct fc_board;
struct fc_board *fc_board_create(void); /* NULL if out of memory */
void fc_board_destroy(struct fc_board *board);

/* Posts one case of the condition. `subject` identifies the case and is not shown; posting the same
 * subject again replaces the earlier case. `detail` is the text that the operator sees. Both are
 * copied. */
void fc_board_post(struct fc_board *board, enum fc_condition condition, const char *subject,
                   const char *detail);

/* Like fc_board_post, for a one-off event: the case expires after an hour. */
void fc_board_post_event(struct fc_board *board, enum fc_condition condition, const char *subject,
                         const char *detail);

/* Withdraws that subject's case, or all cases of the condition if `subject` is NULL. */
void fc_board_withdraw(struct fc_board *board, enum fc_condition condition, const char *subject);

/* Adds the current postings to `conditions`. */
void fc_board_read(struct fc_board *board, struct fc_conditions *conditions);

/* The number of cases that the condition had when it was last known. A check that fails reports
 * that number. */
void fc_board_set_last_count(struct fc_board *board, enum fc_condition condition, uint64_t count);
uint64_t fc_board_last_count(struct fc_board *board, enum fc_condition condition);

/* Replaces the feeds that wait for disk space with a copy of `list`, which is sorted by
 * participant. If that fails, with FC_E_NOMEM, so does reading them until it succeeds. */
enum fc_err fc_board_post_waiting_feeds(struct fc_board *board, const struct fc_waiting_feed *list,
                                        size_t count);

/* Like fc_waiting_feeds_read, which it calls only if the node is stopped and so `board` is NULL. On
 * a full disk, the file of a running node is out of date. */
enum fc_err fc_board_waiting_feeds(struct fc_board *board, const struct fc_home *home,
                                   struct fc_waiting_feeds *out);

/* How a feed's head reached this node. The board remembers that for the latest arrivals only. */
struct fc_board_delivery {
    struct fc_hash head;
    struct fc_key peer;
    uint64_t time_ms; /* by this node's clock */
};
enum { FC_BOARD_DELIVERIES_KEPT = 2048 };

/* `index` is the head's position in the arrival log. */
void fc_board_post_delivery(struct fc_board *board, uint64_t index,
                            const struct fc_board_delivery *delivery);
/* Returns false if it is not known. */
bool fc_board_delivery(struct fc_board *board, uint64_t index, const struct fc_hash *head,
                       struct fc_board_delivery *out);

#endif
