/* A load: what load.c and load_walk.c share. */
#ifndef FC_STORE_CORE_REPLICA_LOAD_PRIV_H
#define FC_STORE_CORE_REPLICA_LOAD_PRIV_H

#include "store/core/replica/priv.h"

/* What changes and walks gather before they touch the feed; keys, media types and frames lie back
 * to back in the load's `bytes`. */
struct fc_load_item {
    struct fc_hash key_hash;
    fc_version version;
    uint64_t size;
    struct fc_hash commitment;
    size_t offset;
    uint32_t frame_len;
    uint16_t key_len, media_type_len;
    uint8_t salt[FC_SALT_BYTES];
    uint8_t status;
    bool deleted;
};

/* Where a load continues after a restart (store/core/replica/load_saved.h). */
struct fc_load_saved {
    fc_version since;     /* 0: it is not saved */
    struct fc_hash after; /* the last staged H(key) */
    uint32_t starts;      /* of the node since that entry arrived */
};

struct fc_load {
    struct fc_replica *replica;
    struct fc_load *next;
    enum fc_load_mode mode;
    bool staged;               /* rows go under a generation of its own */
    bool built;                /* the staged generation's tree stands: it takes no more rows */
    bool touched;              /* staged rows in the open transaction */
    bool lost;                 /* that transaction was undone */
    struct fc_replica_row row; /* of the staged generation */
    struct fc_resume at;
    struct fc_load_saved saved;
    bool restored; /* from the store, and not taken by anyone yet */
    uint64_t entries_max, bytes_max;
    bool older_bounds;    /* of superseded certificates are in them */
    struct fc_span plain; /* the content of the item at hand */
    struct fc_load_item *items;
    size_t item_count, item_cap;
    struct fc_buf bytes;
    struct fc_buf queue; /* of struct fc_prefix: a walk's questions not asked yet */
};

enum {
    FC_LOAD_GATHER_BYTES_MAX = 32 * 1024 * 1024,
    FC_LOAD_LARGE =
        256, /* entries; what further ones say is worked out on all cores as they come */
};

/* The generation a load is compared with and applied to; 0 when the held feed is gone. */
uint32_t fc_load_generation(const struct fc_load *load);
/* FC_E_BOUND past FC_LOAD_GATHER_BYTES_MAX. */
enum fc_err fc_load_gather(struct fc_load *load, const struct fc_item *item,
                           struct fc_span frame);
/* Sets what a content that came along commits to. FC_E_SIGNATURE when its size is another. */
enum fc_err fc_load_commit(struct fc_replica *replica, struct fc_item *item,
                           struct fc_span frame);
void fc_load_forget_gathered(struct fc_load *load);
/* Appends the operations of `head` and returns true, if they can be derived from what was received.
 * `feed` is the row that the load is about to be applied to (load_ops.c). */
bool fc_load_rebuild_ops(const struct fc_load *load, const struct fc_feed *feed,
                         const struct fc_head *head, struct fc_buf *out);
/* Under an undo mark: applies what was gathered to `row`, checks the root and holds the head. */
enum fc_err fc_load_apply(struct fc_load *load, struct fc_replica_row *row,
                          const struct fc_record *record, const struct fc_head *head,
                          uint64_t now_ms);

#endif
