/* Finds damage in a running node's store, heals what it can, and raises conditions.
 *
 * Suspicion comes from readers, from commands (node/state/conditions/damage_mark.h) and from the
 * weekly check. A damaged document is requested from peers at once. Any new suspicion also starts a
 * verification of the whole store on another thread, because damage seldom comes alone, and so does
 * every repair, to confirm it. */
#ifndef FC_NODE_DAEMON_TASKS_STORE_STORE_WATCH_H
#define FC_NODE_DAEMON_TASKS_STORE_STORE_WATCH_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"
#include "store/core/replica/reader.h"

enum { FC_STORE_REPAIRS_MAX = 3 }; /* of rows or the index, in a day */

struct fc_store_watch_setup {
    struct fc_service *service;
    const struct fc_log *log;
    struct fc_readers *readers; /* none may have been opened yet */
    /* Readies the store for a read that may take minutes. Returns false if it must wait. */
    bool (*prepare_long_read)(void *ctx);
    void *ctx;
};

struct fc_store_watch;

/* Returns FC_E_NOMEM. */
enum fc_err fc_store_watch_create(const struct fc_store_watch_setup *setup,
                                  struct fc_store_watch **watch);

/* Call it after all other readers are closed, because they report to it. Accepts NULL. */
void fc_store_watch_destroy(struct fc_store_watch *watch);

/* Call in every turn of the loop. It writes nothing to the store. */
void fc_store_watch_run(struct fc_store_watch *watch, const struct fc_config *config,
                        uint64_t now_us);
uint64_t fc_store_watch_due_us(const struct fc_store_watch *watch);

/* Whether a long read is running. */
bool fc_store_watch_is_reading(const struct fc_store_watch *watch);

/* Whether damaged rows should be repaired now. The repair blocks for a time that grows with the
 * damaged feeds, and returns the store's errors. */
bool fc_store_watch_needs_repair(const struct fc_store_watch *watch, uint64_t now_us);
enum fc_err fc_store_watch_repair(struct fc_store_watch *watch, uint64_t now_us);

#endif
