#include "node/daemon/tasks/bootstrapper.h"

#include <stdlib.h>
#include <string.h>

#include "node/daemon/tasks/seed_poller.h"
#include "node/state/home/revocation.h"

enum { INTERVAL_US = 200 * 1000 };

const struct fc_bootfile *fc_bootstrapper_source(const struct fc_bootstrapper *boot, uint32_t index,
                                                 const char **name)
{
    if (index == 0) {
        *name = "fedcat.yaml";
        return &boot->configured;
    }
    if (index <= boot->seed_count) {
        *name = boot->seeds[index - 1].address.text;
        return &boot->seeds[index - 1].peers;
    }
    *name = "bootstrap.json";
    return index == boot->seed_count + 1 ? &boot->file : nullptr;
}

/* Gives the core a new list with the peers of all sources. */
static enum fc_err update_list(struct fc_bootstrapper *boot)
{
    const struct fc_bootfile *source;
    const char *name;
    uint32_t count = 0;
    for (uint32_t i = 0; (source = fc_bootstrapper_source(boot, i, &name)) != nullptr; i++)
        count += source->node_count;
    struct fc_bootstrap *list = calloc((size_t)count + 1, sizeof *list);
    if (!list)
        return FC_E_NOMEM;
    count = 0;
    for (uint32_t i = 0; (source = fc_bootstrapper_source(boot, i, &name)) != nullptr; i++)
        for (uint32_t j = 0; j < source->node_count; j++)
            list[count++] = (struct fc_bootstrap){
                .key = source->nodes[j].key, .endpoint = fc_span_str(source->nodes[j].endpoint)};
    enum fc_err err = fc_core_set_bootstrap(boot->service->core, list, count);
    free(list);
    return err;
}

static struct fc_seed_poller *find_seed(struct fc_seed_poller *seeds, uint32_t count,
                                        const struct fc_seed_address *address)
{
    for (uint32_t i = 0; i < count; i++)
        if (strcmp(seeds[i].address.text, address->text) == 0)
            return &seeds[i];
    return nullptr;
}

static void free_seeds(struct fc_bootstrapper *boot)
{
    for (uint32_t i = 0; i < boot->seed_count; i++)
        fc_seed_poller_finish(&boot->seeds[i]);
    free(boot->seeds);
}

/* Rebuilds `boot->seeds` with one poller for each distinct seed in fedcat.yaml and bootstrap.json.
 * An existing poller is moved over, so that it keeps its peers until the seed answers again. */
static enum fc_err update_seeds(struct fc_bootstrapper *boot)
{
    uint32_t configured_count = boot->configured.seed_count,
             total = configured_count + boot->file.seed_count, count = 0;
    struct fc_seed_poller *seeds = calloc((size_t)total + 1, sizeof *seeds);
    if (!seeds)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < total; i++) {
        const struct fc_seed_address *address = i < configured_count
                                                    ? &boot->configured.seeds[i]
                                                    : &boot->file.seeds[i - configured_count];
        if (find_seed(seeds, count, address))
            continue;
        struct fc_seed_poller *old = find_seed(boot->seeds, boot->seed_count, address);
        seeds[count].address = *address;
        if (old) {
            seeds[count] = *old;
            *old = (struct fc_seed_poller){};
        }
        fc_seed_poller_restart(&seeds[count++]);
    }
    free_seeds(boot);
    boot->seeds = seeds;
    boot->seed_count = count;
    return FC_OK;
}

/* Whatever fails for lack of memory stays stale, and is tried again. */
static void refresh_stale_lists(struct fc_bootstrapper *boot)
{
    if (boot->seeds_stale) {
        boot->seeds_stale = update_seeds(boot) != FC_OK;
        boot->list_stale = true;
    }
    if (boot->list_stale)
        boot->list_stale = update_list(boot) != FC_OK;
}

/* Returns whether bootstrap.json has changed since the last call, and remembers its status. It
 * compares the ctime rather than the mtime, to notice also when root has run `fedcat join` and
 * hands the file to the node's user. */
static bool file_changed(struct fc_bootstrapper *boot)
{
    struct stat now, old = boot->file_stat;
    char *path = fc_home_path(boot->service->home, "bootstrap.json");
    bool exists = path && stat(path, &now) == 0;
    free(path);
    if (!exists)
        return false;
    boot->file_stat = now;
    return now.st_ino != old.st_ino || now.st_size != old.st_size || now.st_uid != old.st_uid ||
           now.st_ctim.tv_sec != old.st_ctim.tv_sec || now.st_ctim.tv_nsec != old.st_ctim.tv_nsec;
}

static void reread_file(struct fc_bootstrapper *boot)
{
    struct fc_bootfile file;
    enum fc_err err = fc_bootfile_load(boot->service->home, &file);
    if (err != FC_OK) {
        fc_log_condition(
            boot->log, FC_LOG_WARNING, FC_CONDITION_TASK_FAILING, "bootstrap.json",
            "bootstrap.json: %s; keeping the previous peers (fedcat join rewrites the file)",
            fc_err_text(err));
        return;
    }
    fc_board_withdraw(boot->log->board, FC_CONDITION_TASK_FAILING, "bootstrap.json");
    fc_bootfile_finish(&boot->file);
    boot->file = file;
    boot->seeds_stale = true;
    fc_log_say(boot->log, FC_LOG_INFO, "bootstrap.json reloaded: %u peers, %u seeds",
               file.node_count, file.seed_count);
}

enum fc_err fc_bootstrapper_start(struct fc_bootstrapper *boot, const struct fc_config *config)
{
    enum fc_err err = FC_OK;
    if (file_changed(boot))
        err = fc_bootfile_load(boot->service->home, &boot->file);
    if (err == FC_OK)
        err = fc_bootfile_from_config(config, &boot->configured);
    boot->seeds_stale = true;
    if (err == FC_OK)
        refresh_stale_lists(boot);
    return err;
}

void fc_bootstrapper_reload(struct fc_bootstrapper *boot, const struct fc_config *config)
{
    struct fc_bootfile configured;
    enum fc_err err = fc_bootfile_from_config(config, &configured);
    if (err != FC_OK) {
        fc_log_say(boot->log, FC_LOG_ERROR, "cannot reload the bootstrap peers: %s",
                   fc_err_text(err));
        return;
    }
    fc_bootfile_finish(&boot->configured);
    boot->configured = configured;
    boot->seeds_stale = true;
    boot->next_us = 0;
}

void fc_bootstrapper_run(struct fc_bootstrapper *boot, uint64_t now_us)
{
    struct fc_core_status status;
    if (now_us < boot->next_us)
        return;
    boot->next_us = now_us + INTERVAL_US;
    struct fc_hash federation = fc_replica_federation(boot->service->replica);
    fc_core_get_status(boot->service->core, &status);
    if (status.open > 0)
        boot->isolated_us = 0;
    else if (boot->isolated_us == 0)
        boot->isolated_us = now_us;

    if (file_changed(boot))
        reread_file(boot);
    refresh_stale_lists(boot);
    for (uint32_t i = 0; i < boot->seed_count; i++)
        if (fc_seed_poller_run(&boot->seeds[i], &federation, status.open == 0, boot->log, now_us))
            boot->list_stale = true;
    refresh_stale_lists(boot);
}

bool fc_bootstrapper_is_empty(const struct fc_bootstrapper *boot)
{
    return boot->configured.node_count + boot->file.node_count + boot->seed_count == 0;
}

bool fc_bootstrapper_expects_peers(const struct fc_bootstrapper *boot)
{
    const struct fc_ledger *ledger = fc_replica_ledger(boot->service->replica);
    const struct fc_key *self = &boot->service->node_key;
    const struct fc_bootfile *source;
    const char *name;
    for (size_t i = 0; i < fc_ledger_node_count(ledger); i++) {
        struct fc_node node;
        fc_ledger_node_at(ledger, i, &node);
        if (node.descriptor && !fc_key_eq(&node.key, self))
            return true;
    }
    /* A seed that has not listed any peers yet may still do so, unless its name does not exist. */
    for (uint32_t i = 0; i < boot->seed_count; i++)
        if (boot->seeds[i].peers.node_count == 0 && !boot->seeds[i].does_not_exist)
            return true;
    for (uint32_t i = 0; (source = fc_bootstrapper_source(boot, i, &name)) != nullptr; i++)
        for (uint32_t j = 0; j < source->node_count; j++)
            if (!fc_key_eq(&source->nodes[j].key, self) &&
                !fc_revocation_of_node(ledger, &source->nodes[j].key))
                return true;
    return false;
}

void fc_bootstrapper_finish(struct fc_bootstrapper *boot)
{
    free_seeds(boot);
    fc_bootfile_finish(&boot->configured);
    fc_bootfile_finish(&boot->file);
    *boot = (struct fc_bootstrapper){};
}
