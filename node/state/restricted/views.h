/* A node's private views: for each reading key, HOME/views/NAME holds the restricted offers that
 * the key opens, as a derived replica with its own search index (README.md). */
#ifndef FC_NODE_STATE_RESTRICTED_VIEWS_H
#define FC_NODE_STATE_RESTRICTED_VIEWS_H

#include "node/state/config/log.h"
#include "node/state/restricted/reading_keys.h"
#include "store/core/replica/reader.h"

enum {
    FC_PRIVATE_VIEWS_OPEN_MAX = 32, /* others are opened when needed, in place of unused ones */
    FC_PRIVATE_SNAPSHOT_VIEWS_MAX = 8,
};

struct fc_private_views;
struct fc_private_view;

/* -- on the thread that writes the public replica, while that has no open transaction ---------- */

/* Borrows `home` and `source`, and reads nothing yet. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_private_views_create(const struct fc_home *home,
                                                struct fc_replica *source,
                                                struct fc_private_views **views);
void fc_private_views_destroy(struct fc_private_views *views); /* NULL is fine */
void fc_private_views_log_to(struct fc_private_views *views, const struct fc_log *log);

/* When there is next something to do, on the monotonic clock. */
uint64_t fc_private_views_due_us(struct fc_private_views *views);
/* Does a short slice of work, if any is due. Failures are logged and retried. */
void fc_private_views_run(struct fc_private_views *views);
/* Reads the keys again, and brings all views up to date. Returns the first failure. */
FC_MUST_USE enum fc_err fc_private_views_catch_up(struct fc_private_views *views);
/* The same for one participant's views, until a deadline: then FC_E_AGAIN. FC_E_MISSING: it has no
 * reading key here. */
FC_MUST_USE enum fc_err fc_private_views_prepare(struct fc_private_views *views,
                                                 const struct fc_hash *participant,
                                                 uint64_t deadline_us);
/* Has the search index of every view rebuilt by later work. */
FC_MUST_USE enum fc_err fc_private_views_reindex(struct fc_private_views *views);
/* Catches up, and erases removed text from the files of all views. Errors of fc_scrub_run. */
FC_MUST_USE enum fc_err fc_private_views_scrub(struct fc_private_views *views);

struct fc_private_view_status {
    const char *name; /* of its key */
    struct fc_hash participant;
    uint64_t entries, damaged, waiting; /* see struct fc_opened_totals */
    uint64_t backlog;                   /* feeds with changes that it has yet to follow */
    bool ready;                         /* readers are served */
    enum fc_err failure;                /* of the last attempt to update it */
};
/* Calls back for each view, in order of name. Without `running`, the counts are read from the
 * views' files, and `backlog` and `ready` say nothing. */
FC_MUST_USE enum fc_err fc_private_views_status(
    struct fc_private_views *views, bool running,
    void (*each)(void *ctx, const struct fc_private_view_status *status), void *ctx);

/* -- on any thread ----------------------------------------------------------------------------- */

/* Deletes the views whose key files are gone, whether or not a node runs. FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_private_views_sweep(const struct fc_home *home);

struct fc_private_snapshot {
    struct fc_replica *views[FC_PRIVATE_SNAPSHOT_VIEWS_MAX];
    size_t count;
    /* Private: */
    struct fc_private_views *owner;
    struct fc_private_view *held[FC_PRIVATE_SNAPSHOT_VIEWS_MAX];
    struct fc_reader *readers[FC_PRIVATE_SNAPSHOT_VIEWS_MAX];
};
/* The last commit of each view of `participants`, in their order, attached to `source`
 * (store/derived/views/derived.h). Participants without a key file have none, and neither has NULL
 * `views`. After an error `out` is empty. FC_E_BOUND: too many keys. FC_E_AGAIN: a view is being
 * built, or cannot be kept up to date. FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_private_snapshot_begin(struct fc_private_views *views,
                                                  struct fc_replica *source,
                                                  const struct fc_hash *participants, size_t count,
                                                  struct fc_private_snapshot *out);
/* Call it before `source` ends or changes. An empty snapshot is fine. */
void fc_private_snapshot_end(struct fc_private_snapshot *snapshot);
/* Reports FC_E_CORRUPT from one of the views, which is then rebuilt. */
void fc_private_snapshot_report_damage(struct fc_private_snapshot *snapshot, size_t index);

#endif
