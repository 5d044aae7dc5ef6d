/* Maintains the core's bootstrap list from its three sources: fedcat.yaml, bootstrap.json and the
 * DNS seeds that these two name. */
#ifndef FC_NODE_DAEMON_TASKS_BOOTSTRAPPER_H
#define FC_NODE_DAEMON_TASKS_BOOTSTRAPPER_H

#include <sys/stat.h>

#include "node/control/rpc/service.h"
#include "node/daemon/tasks/seed_poller.h"
#include "node/state/config/log.h"
#include "node/state/config/seed_record.h"

struct fc_bootstrapper { /* set `service` and `log`, and leave the rest zero */
    const struct fc_service *service;
    const struct fc_log *log;
    /* the peers and seeds from fedcat.yaml, and from bootstrap.json */
    struct fc_bootfile configured, file;
    struct stat file_stat; /* the status of bootstrap.json when it was last read */
    struct fc_seed_poller *seeds;
    uint32_t seed_count;
    bool seeds_stale, list_stale; /* `seeds`, or the core's list, must be rebuilt */
    uint64_t next_us;             /* when the next run is due */
    /* For bootstrap_report.c: */
    uint64_t isolated_us;   /* since when the node has had no peers; 0: it has some */
    uint64_t logged_us;     /* when a problem was last logged; 0: not since it had peers */
    uint64_t logged_states; /* a checksum of the peers' states at that time */
    bool posted_no_peers;   /* that condition is on the board */
};

/* Reads bootstrap.json, if there is one, and gives the core its first list. Errors: those of
 * fc_bootfile_load. Finish it either way. */
enum fc_err fc_bootstrapper_start(struct fc_bootstrapper *boot, const struct fc_config *config);

/* Adopts a reloaded configuration, and looks up all seeds again. */
void fc_bootstrapper_reload(struct fc_bootstrapper *boot, const struct fc_config *config);

/* Call between the core's steps, at least once a second. Notices a changed bootstrap.json. */
void fc_bootstrapper_run(struct fc_bootstrapper *boot, uint64_t now_us);

/* Whether there is neither a peer to dial nor a seed to ask. */
bool fc_bootstrapper_is_empty(const struct fc_bootstrapper *boot);

/* Returns whether another node runs or has run, as far as this one can tell. Nodes that were
 * admitted but have never announced themselves do not count. Otherwise the federation's first node
 * would wait for a peer that can only join through it. */
bool fc_bootstrapper_expects_peers(const struct fc_bootstrapper *boot);

/* Returns source number `index` and sets its name, or returns NULL after the last. The order is
 * fedcat.yaml, each DNS seed, and bootstrap.json. */
const struct fc_bootfile *fc_bootstrapper_source(const struct fc_bootstrapper *boot, uint32_t index,
                                                 const char **name);
void fc_bootstrapper_finish(struct fc_bootstrapper *boot);

/* Writes the object that monitoring.md describes. `ctx` is a struct fc_bootstrapper. */
void fc_bootstrap_report_json(const void *ctx, struct fc_json *json, const char *key);

/* Logs a new problem, and changes to it at most once a minute. */
void fc_bootstrap_report_log(struct fc_bootstrapper *boot, uint64_t now_us);

#endif
