/* Scrubbing: erases from the store's files every byte of the contents that were deleted, replaced,
 * withheld or removed before the pass began. A pass purges what is left of them in the tables, then
 * copies the remaining rows into a new file that replaces the old one (store/kv/README.md).
 *
 * For the store's writer, while no transaction is open. An error or a crash leaves the store as it
 * was, and still in need of a pass. */
#ifndef FC_STORE_MAINTENANCE_SCRUB_H
#define FC_STORE_MAINTENANCE_SCRUB_H

#include "store/core/replica/replica.h"

/* Whether anything was removed since the last pass. Survives restarts and reads nothing. Also true
 * for a store that never had a pass. */
bool fc_scrub_needed(const struct fc_replica *replica);

/* Checks the file's pages and runs a whole pass, needed or not. Returns FC_E_FULL if there is no
 * space for a second copy of the rows, FC_E_ARG if the store is in memory or its data file is a
 * symbolic link, FC_E_CORRUPT, FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_scrub_run(struct fc_replica *replica);

/* The cause of such an error and its remedy, as part of a sentence. */
const char *fc_scrub_error_text(enum fc_err err);

/* The same pass, without the check, in short steps between which the replica is used as usual. */
struct fc_scrub;
enum fc_err fc_scrub_create(struct fc_replica *replica, struct fc_scrub **scrub);
void fc_scrub_destroy(struct fc_scrub *scrub); /* abandons an unfinished pass; accepts NULL */

enum fc_scrub_state {
    FC_SCRUB_WORKING,
    FC_SCRUB_WAITING, /* only the switch to the new file is left; keep stepping */
    FC_SCRUB_DONE,
};

/* Copies about `bytes`, or does as much other work. The switch to the new file waits for readers,
 * so `long_reader` postpones it. After an error the pass can only be destroyed. */
enum fc_err fc_scrub_step(struct fc_scrub *scrub, size_t bytes, bool long_reader,
                          enum fc_scrub_state *state);

#endif
