/* Keeps what is derived for each offer up to date (store/derived/offers): the text that it takes
 * from the entries that it links to, and its attestations, which rest on "evidence" such as labels
 * and status lists. A thread computes one batch at a time, and the event loop stores it. */
#ifndef FC_NODE_DAEMON_TASKS_DERIVED_OFFER_WORKER_H
#define FC_NODE_DAEMON_TASKS_DERIVED_OFFER_WORKER_H

#include "node/state/config/log.h"
#include "store/core/replica/reader.h"

struct fc_offer_worker;

/* The arguments are borrowed. Fails only with FC_E_NOMEM. */
enum fc_err fc_offer_worker_create(struct fc_replica *replica, struct fc_readers *readers,
                                   const struct fc_log *log, struct fc_offer_worker **out);
void fc_offer_worker_destroy(struct fc_offer_worker *worker); /* NULL is fine */

/* Returns a descriptor that becomes readable when a batch is computed, or -1 if none is under
 * way. */
int fc_offer_worker_fd(const struct fc_offer_worker *worker);

/* When the next batch is due; UINT64_MAX: there is nothing to do. */
uint64_t fc_offer_worker_due_us(const struct fc_offer_worker *worker);

/* Stores a finished batch and starts the next if one is due. A failure is logged and retried. */
void fc_offer_worker_run(struct fc_offer_worker *worker, uint64_t now_us);

/* Offers hold copies of text from the entries that they link to. An erasure polls this function to
 * wait until the copies of removed text are gone (`drop_copies` in scrubbing.h). `worker` is a
 * struct fc_offer_worker, and `request` is a number that identifies the erasure request.
 *
 * Returns FC_E_AGAIN until the work is done that was due at the first call with that number, and
 * then FC_OK. May also return a store error. If new changes keep the worker busy for a minute, the
 * call does the remaining work itself, so that no publisher can put an erasure off. */
enum fc_err fc_offer_worker_settle(void *worker, uint64_t request);

/* Returns an issuer's status list that this node knows but that is no longer an entry of any feed,
 * so that the caller can publish it again (list_republish.h). Returns an empty span if there is
 * none. The span is valid until the next fc_offer_worker_run. */
struct fc_span fc_offer_worker_uncarried_list(const struct fc_offer_worker *worker);

/* Whether the entries that the node held when it had caught up, since its start or the last rebuild
 * of its index, are assembled. Later changes do not make it false. Call it in every turn. */
bool fc_offer_worker_is_complete(struct fc_offer_worker *worker, bool (*has_caught_up)(void *ctx),
                                 void *ctx);

#endif
