#include "node/daemon/sparql/mirror.h"

#include <stdlib.h>

#include "node/daemon/sparql/internal.h"
#include "node/state/sparql/status.h"
#include "store/util/thread.h"

struct fc_sparql_mirror {
    struct fc_sparql_setup setup;
    struct fc_thread thread;
    atomic_bool done; /* the worker has returned, so joining its thread will not block */
};

enum fc_err fc_sparql_mirror_create(const struct fc_home *home, const struct fc_log *log,
                                    struct fc_readers *readers, struct fc_sparql_mirror **out)
{
    struct fc_sparql_mirror *mirror = *out = calloc(1, sizeof *mirror);
    if (!mirror)
        return FC_E_NOMEM;
    mirror->setup.home = home;
    mirror->setup.log = log;
    mirror->setup.readers = readers;
    pthread_mutex_init(&mirror->setup.mutex, nullptr);
    fc_sparql_status_remove(home);
    return FC_OK;
}

static void end_worker(struct fc_sparql_mirror *mirror)
{
    mirror->setup.stop = true;
    fc_thread_join(&mirror->thread);
    fc_config_sparql_finish(&mirror->setup.config);
    free(mirror->setup.contexts);
    mirror->setup.contexts = nullptr;
    fc_sparql_status_remove(mirror->setup.home);
}

void fc_sparql_mirror_destroy(struct fc_sparql_mirror *mirror)
{
    if (!mirror)
        return;
    end_worker(mirror);
    pthread_mutex_destroy(&mirror->setup.mutex);
    free(mirror);
}

static void *run_worker(void *arg)
{
    struct fc_sparql_mirror *mirror = arg;
    fc_sparql_worker_main(&mirror->setup);
    mirror->done = true;
    return nullptr;
}

static void start_worker(struct fc_sparql_mirror *mirror, const struct fc_config *config)
{
    struct fc_sparql_setup *setup = &mirror->setup;
    setup->stop = mirror->done = false;
    setup->contexts = strdup(config->contexts);
    if (!setup->contexts || fc_config_sparql_copy(&config->sparql, &setup->config) != FC_OK ||
        !fc_thread_start(&mirror->thread, "sparql-mirror", FC_THREAD_READER, run_worker, mirror))
        end_worker(mirror); /* the next turn tries again */
}

void fc_sparql_mirror_run(struct fc_sparql_mirror *mirror, const struct fc_config *config,
                          const struct fc_privacy_state *privacy)
{
    struct fc_sparql_setup *setup = &mirror->setup;
    pthread_mutex_lock(&setup->mutex);
    setup->privacy = *privacy;
    setup->privacy.setting = config->http.privacy;
    pthread_mutex_unlock(&setup->mutex);
    /* If the settings have changed, ask the worker to stop. A later turn finds that it is done,
     * joins it, and starts a new one. */
    if (mirror->thread.started && (!fc_config_sparql_equal(&setup->config, &config->sparql) ||
                                   strcmp(setup->contexts, config->contexts) != 0))
        setup->stop = true;
    if (mirror->thread.started && mirror->done)
        end_worker(mirror);
    if (!mirror->thread.started && (config->sparql.update || config->sparql.graph_store))
        start_worker(mirror, config);
}
