/* The mirror copies the catalogue into an external triple store ("the store"). This is its
 * interface to the event loop, which starts and stops the worker thread as the configuration
 * says. */
#ifndef FC_NODE_DAEMON_SPARQL_MIRROR_H
#define FC_NODE_DAEMON_SPARQL_MIRROR_H

#include "node/state/access/privacy_state.h"
#include "node/state/config/log.h"
#include "store/core/replica/reader.h"

struct fc_sparql_mirror;

/* The arguments are borrowed. Fails only with FC_E_NOMEM. */
enum fc_err fc_sparql_mirror_create(const struct fc_home *home, const struct fc_log *log,
                                    struct fc_readers *readers, struct fc_sparql_mirror **mirror);
void fc_sparql_mirror_destroy(struct fc_sparql_mirror *mirror); /* NULL is fine */

/* Passes the privacy state to the worker, and starts or restarts the worker if necessary. Call it
 * on every turn of the event loop, after any reload of the configuration and before the next commit
 * to the replica. It never waits for the triple store. */
void fc_sparql_mirror_run(struct fc_sparql_mirror *mirror, const struct fc_config *config,
                          const struct fc_privacy_state *privacy);

/* Checks that the file with the store's password or token can be used. Returns FC_E_IO if it
 * cannot, or FC_E_NOMEM. */
enum fc_err fc_sparql_check_credentials(const struct fc_config_sparql *config,
                                        const struct fc_home *home, struct fc_error *error);

#endif
