/* Overlay: the rows of commits that are in the journal but not yet in the store's file.
 *
 * One insert-only skip list per table, in which each row keeps a version per write (like LevelDB's
 * memtable). One thread writes. Others read without a lock, each as of a commit; commits count from
 * 1. Rows and values stay valid as long as the overlay does. */
#ifndef FC_STORE_KV_JOURNAL_OVERLAY_H
#define FC_STORE_KV_JOURNAL_OVERLAY_H

#include "store/kv/core/kv.h"

struct fc_overlay;

/* Creates an overlay with one reference. Returns NULL when out of memory. */
struct fc_overlay *fc_overlay_create(void);
struct fc_overlay *fc_overlay_retain(struct fc_overlay *overlay);
void fc_overlay_release(struct fc_overlay *overlay); /* NULL is fine */

struct fc_overlay_node;

struct fc_overlay_row {
    struct fc_span key, value;
    bool deleted;
    bool appended;                      /* written with fc_kv_append */
    const struct fc_overlay_node *node; /* in a result, NULL if no row was found */
};

/* For the writer. */

/* Copies a row into the next commit. Fails only with FC_E_NOMEM. */
enum fc_err fc_overlay_write(struct fc_overlay *overlay, enum fc_table table,
                             const struct fc_overlay_row *row);
void fc_overlay_commit(struct fc_overlay *overlay);
void fc_overlay_abort(struct fc_overlay *overlay);
size_t fc_overlay_bytes(const struct fc_overlay *overlay); /* memory in use, with aborted writes */

/* For any thread. Deleted rows are returned too, since they hide those of the file. */

struct fc_overlay_view {
    struct fc_overlay *overlay;
    /* The last commit that is visible. The writer may name its next one, to see its own writes. */
    uint32_t commit;
};

struct fc_overlay_row fc_overlay_get(struct fc_overlay_view view, enum fc_table table,
                                     struct fc_span key);

/* The first row at or after `key`. */
struct fc_overlay_row fc_overlay_seek(struct fc_overlay_view view, enum fc_table table,
                                      struct fc_span key);
struct fc_overlay_row fc_overlay_next(struct fc_overlay_view view,
                                      const struct fc_overlay_row *row);

/* The last row before `key`; an empty key means the last of all. */
struct fc_overlay_row fc_overlay_before(struct fc_overlay_view view, enum fc_table table,
                                        struct fc_span key);

#endif
