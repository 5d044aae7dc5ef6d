/* A node's private views. For each reading key, HOME/views/NAME holds the decrypted restricted
 * offers that the key opens. A view is a local replica with its own search index, which is computed
 * from the public replica and never sent to peers (README.md). It is unrelated to a node's view of
 * its peers. */
#ifndef FC_NODE_STATE_RESTRICTED_PRIVATE_VIEWS_H
#define FC_NODE_STATE_RESTRICTED_PRIVATE_VIEWS_H

#include "node/state/config/log.h"
#include "node/state/restricted/reading_keys.h"
#include "store/core/replica/reader.h"

enum {
    FC_PRIVATE_VIEWS_OPEN_MAX = 32, /* views open at once; an unused one is closed to make way */
    FC_PRIVATE_SNAPSHOT_VIEWS_MAX = 8,
};

struct fc_private_views;
struct fc_private_view;

/* -- on the thread that writes the public replica, while that has no open transaction ---------- */

/* Borrows `home` and `source`, the public replica, until it is destroyed. Reads nothing yet. Fails
 * only with FC_E_NOMEM. */
enum fc_err fc_private_views_create(const struct fc_home *home, struct fc_replica *source,
                                    struct fc_private_views **views);
void fc_private_views_destroy(struct fc_private_views *views); /* NULL is fine */
void fc_private_views_log_to(struct fc_private_views *views, const struct fc_log *log);

/* When there is next something to do, on the monotonic clock. */
uint64_t fc_private_views_due_us(struct fc_private_views *views);

/* Does a short slice of work, if any is due. Failures are logged and retried. */
void fc_private_views_run(struct fc_private_views *views);

/* Reads the keys again, and brings all views up to date. Returns the first failure. */
enum fc_err fc_private_views_catch_up(struct fc_private_views *views);

/* Brings one participant's views up to date. Returns FC_E_AGAIN if the deadline passes first, and
 * FC_E_MISSING if the participant has no reading key here. */
enum fc_err fc_private_views_catch_up_participant(struct fc_private_views *views,
                                                  const struct fc_hash *participant,
                                                  uint64_t deadline_us);

/* Schedules a rebuild of every view's search index. */
enum fc_err fc_private_views_reindex(struct fc_private_views *views);

/* Catches up, and erases removed text from the files of all views. Returns the errors of catching
 * up and of fc_scrub_run. */
enum fc_err fc_private_views_scrub(struct fc_private_views *views);

struct fc_private_view_status {
    const char *name; /* of its key */
    struct fc_hash participant;
    /* The number of decrypted offers, of invalid encrypted entries, and of encrypted entries whose
     * content has not arrived. */
    uint64_t entries, damaged, waiting;
    uint64_t backlog;    /* feeds with changes that it has yet to follow */
    bool ready;          /* readers are served */
    enum fc_err failure; /* of the last attempt to update it */
};

/* Calls `visit` for each view, in order of name. If the node is not `running`, the counts are read
 * from the views' files, and `backlog` and `ready` are meaningless. */
enum fc_err fc_private_views_status(struct fc_private_views *views, bool running,
                                    void (*visit)(void *ctx,
                                                  const struct fc_private_view_status *status),
                                    void *ctx);

/* -- on any thread ----------------------------------------------------------------------------- */

/* Deletes the views whose key files are gone, whether or not a node runs. Fails with FC_E_IO or
 * FC_E_NOMEM. */
enum fc_err fc_private_views_delete_orphans(const struct fc_home *home);

/* Read access to several views, each as it was at one commit. */
struct fc_private_snapshot {
    struct fc_replica *views[FC_PRIVATE_SNAPSHOT_VIEWS_MAX];
    size_t count;
    /* Private: */
    struct fc_private_views *owner;
    struct fc_private_view *held[FC_PRIVATE_SNAPSHOT_VIEWS_MAX];
    struct fc_reader *readers[FC_PRIVATE_SNAPSHOT_VIEWS_MAX];
};

/* Opens the views of `participants` for reading, in that order, each at its last commit. The views
 * borrow their ledger from `source`, the caller's handle on the public replica. A participant
 * without a reading key file adds no view. The snapshot is empty if `views` is NULL, and after an
 * error.
 *
 * Returns FC_E_BOUND if there are too many keys, and FC_E_AGAIN if a view is being built or cannot
 * be kept up to date. Also fails with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_private_snapshot_begin(struct fc_private_views *views, struct fc_replica *source,
                                      const struct fc_hash *participants, size_t count,
                                      struct fc_private_snapshot *out);

/* Call it before `source` ends or changes. An empty snapshot is fine. */
void fc_private_snapshot_end(struct fc_private_snapshot *snapshot);

/* Reports FC_E_CORRUPT from one of the views, which is then rebuilt. */
void fc_private_snapshot_report_damage(struct fc_private_snapshot *snapshot, size_t index);

#endif
