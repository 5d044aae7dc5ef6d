/* The thread that keeps a triple store in step: finds the shards that changed, notices when the
 * store was emptied or restored, retries after errors, and reports its progress. */
#ifndef FC_NODE_DAEMON_SPARQL_WORKER_H
#define FC_NODE_DAEMON_SPARQL_WORKER_H

#include <pthread.h>
#include <stdatomic.h>

#include "node/state/access/privacy_state.h"
#include "node/state/config/log.h"
#include "store/core/replica/reader.h"

struct fc_sparql_setup {
    const struct fc_home *home;
    const struct fc_log *log;
    struct fc_readers *readers;
    struct fc_config_sparql config; /* these two are constant while the worker runs */
    char *contexts;
    atomic_bool stop;
    pthread_mutex_t mutex; /* guards `privacy` */
    struct fc_privacy_state privacy;
};

/* Takes a struct fc_sparql_setup, and returns when its `stop` is set. */
void fc_sparql_work(void *setup);

#endif
