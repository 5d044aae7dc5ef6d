#include "node/daemon/tasks/derived/thesaurus_loader.h"

enum fc_err fc_thesaurus_loader_init(struct fc_thesaurus_loader *loader, struct fc_replica *replica)
{
    *loader = (struct fc_thesaurus_loader){};
    return fc_thesaurus_slot_create(replica, &loader->slot);
}

void fc_thesaurus_loader_finish(struct fc_thesaurus_loader *loader)
{
    fc_call_wait(&loader->loading);
    fc_thesaurus_files_finish(&loader->next);
    fc_thesaurus_slot_destroy(loader->slot);
}

static bool has_changed(const struct fc_thesaurus_loader *loader)
{
    return memcmp(&loader->stamp, &loader->next.fingerprint, sizeof loader->stamp) != 0;
}

static void load(void *arg)
{
    struct fc_thesaurus_loader *loader = arg;
    loader->err = fc_thesaurus_files_load(&loader->next);
}

void fc_thesaurus_loader_start(struct fc_thesaurus_loader *loader, const struct fc_home *home,
                               const struct fc_config *config)
{
    static const struct fc_call_kind kind = {"thesaurus", FC_THREAD_COMPUTE};
    loader->err = fc_thesaurus_files_list(&loader->next, home, config);
    if (loader->err != FC_OK || !has_changed(loader) || loader->next.count == 0)
        return;
    fc_call_start(&loader->loading, &kind, load, loader);
}

bool fc_thesaurus_loader_busy(const struct fc_thesaurus_loader *loader)
{
    return !fc_call_is_done(&loader->loading);
}

/* Exchanges the thesaurus in use with the one in `next`. A second call undoes that. */
static void swap(struct fc_thesaurus_loader *loader)
{
    loader->next.thesaurus = fc_thesaurus_slot_swap(loader->slot, loader->next.thesaurus);
}

enum fc_err fc_thesaurus_loader_apply(struct fc_thesaurus_loader *loader, struct fc_error *error)
{
    fc_call_wait(&loader->loading);
    if (loader->err != FC_OK) {
        (void)fc_error_set(error, loader->err, "%s", loader->next.error.text);
        fc_thesaurus_files_finish(&loader->next);
    } else if (has_changed(loader)) {
        swap(loader);
    }
    return loader->err;
}

void fc_thesaurus_loader_end(struct fc_thesaurus_loader *loader, bool keep,
                             const struct fc_log *log)
{
    const struct fc_thesaurus_files *next = &loader->next;
    if (has_changed(loader) && !keep) {
        swap(loader);
    } else if (has_changed(loader)) {
        if (next->warning[0])
            fc_log_say(log, FC_LOG_WARNING, "%s", next->warning);
        fc_log_say(log, FC_LOG_INFO, "%s", next->count ? next->summary : "thesauri: none in use");
        loader->stamp = next->fingerprint;
    }
    fc_thesaurus_files_finish(&loader->next);
}
