/* Keeps the daemon's thesaurus in step with the configuration. After a reload, changed files are
 * read on a background thread, so the node keeps syncing and answering meanwhile. */
#ifndef FC_NODE_DAEMON_TASKS_DERIVED_THESAURUS_LOADER_H
#define FC_NODE_DAEMON_TASKS_DERIVED_THESAURUS_LOADER_H

#include "node/os/call_queue.h"
#include "node/state/config/log.h"
#include "node/state/config/thesaurus_files.h"
#include "store/search/thesaurus/slot.h"

/* It is safe to finish a zeroed loader. */
struct fc_thesaurus_loader {
    struct fc_thesaurus_slot *slot; /* holds the thesaurus that searches use */
    struct fc_hash stamp;           /* the fingerprint of the files in use */
    struct fc_thesaurus_files next; /* those that are being loaded */
    enum fc_err err;                /* the result of loading them */
    struct fc_background_call loading;
};

/* Call it before any reader of the replica is opened. Fails only with FC_E_NOMEM. */
enum fc_err fc_thesaurus_loader_init(struct fc_thesaurus_loader *loader,
                                     struct fc_replica *replica);
void fc_thesaurus_loader_finish(struct fc_thesaurus_loader *loader);

/* Starts to load the configuration's files, unless they are the ones in use. */
void fc_thesaurus_loader_start(struct fc_thesaurus_loader *loader, const struct fc_home *home,
                               const struct fc_config *config);
bool fc_thesaurus_loader_busy(const struct fc_thesaurus_loader *loader);

/* Waits for the files and puts them in use. On an error, which `error` describes, the previous
 * thesaurus stays. After FC_OK, call fc_thesaurus_loader_end. */
enum fc_err fc_thesaurus_loader_apply(struct fc_thesaurus_loader *loader, struct fc_error *error);

/* Completes a reload after fc_thesaurus_loader_apply. With `keep`, the new thesaurus stays in use
 * and is logged. Otherwise the previous one is put back. */
void fc_thesaurus_loader_end(struct fc_thesaurus_loader *loader, bool keep,
                             const struct fc_log *log);

#endif
