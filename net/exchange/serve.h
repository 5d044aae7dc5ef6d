/* Serves peers' requests. A function that takes a struct fc_wire_NAME handles that message
 * (net/wire/wire.h). */
#ifndef FC_NET_SERVE_H
#define FC_NET_SERVE_H

#include "net/session/session.h"
#include "store/core/replica/large_version.h"

enum {
    FC_SERVED_MAX = 16,                        /* feeds served to one peer at once */
    FC_SERVED_STEP_BYTES = 2 * FC_BLOCK_BYTES, /* fc_serve_run stops after about this much */
    /* Blocks that are compressed as a whole are about this large at most. The peer's other messages
     * wait behind a block, for four seconds at 256 kbit/s. */
    FC_PACKED_BLOCK_BYTES = 128 * 1024,
};

/* A feed that is being sent to the peer in blocks. The peer grants credit for each block.
 *
 * The feed may change while it is read, so it is sent in passes. For example, if a pass starts at
 * version 7 and the feed is at version 9 when it ends, another pass sends the changes after 7. The
 * transfer is complete when the feed has not changed during a pass. */
struct fc_served {
    bool used, first; /* the slot is in use; the next block is the first */
    uint64_t id;      /* the peer's request id */
    struct fc_hash participant;
    fc_version since;       /* this pass sends the changes after this version */
    fc_version start;       /* the feed's version when this pass began; 0: not known yet */
    enum fc_wire_mode mode; /* such as the whole feed, or only its changes */
    struct fc_resume at;    /* the position at which the next block starts */
    uint32_t credit;        /* blocks that may still be sent */
    size_t plain_bytes;     /* what the next block is filled with, before it is compressed */

    /* If the transfer is of one large version (serve_large.h), `large.version` is not 0. */
    struct fc_large_version large;
    bool may_be_large;     /* that has yet to be decided */
    bool has_sent_entries; /* only the last, empty block is left */
    uint64_t answered_us;  /* when the last block was sent, or else the request arrived */
};

/* How well documents compress shows only afterwards. If a block has turned out too large, this
 * lowers `plain_bytes` and returns true; the block is then made once more. */
static inline bool fc_served_shrinks(struct fc_served *served, uint64_t plain_bytes,
                                     uint64_t packed_bytes)
{
    if (packed_bytes <= FC_PACKED_BLOCK_BYTES + (FC_PACKED_BLOCK_BYTES / 4))
        return false;
    served->plain_bytes = (size_t)(fc_earlier(plain_bytes, FC_BLOCK_OPEN_BYTES) *
                                   FC_PACKED_BLOCK_BYTES / packed_bytes) +
                          1;
    return true;
}

/* Sends one page of this node's arrival log, the numbered list of the records that it has accepted.
 * The page starts above the number `after`. */
void fc_serve_page(struct fc_core *core, struct fc_session *session, uint64_t after);
void fc_serve_sync(struct fc_core *core, struct fc_session *session,
                   const struct fc_wire_sync *sync);
void fc_serve_feed(struct fc_core *core, struct fc_session *session,
                   const struct fc_wire_feed *feed);
void fc_serve_rest(struct fc_core *core, struct fc_session *session,
                   const struct fc_wire_rest *rest);
void fc_serve_more(struct fc_core *core, struct fc_session *session,
                   const struct fc_wire_more *more);
void fc_serve_walk(struct fc_core *core, struct fc_session *session,
                   const struct fc_wire_walk *walk);
void fc_serve_want(struct fc_core *core, struct fc_session *session,
                   const struct fc_wire_want *want);

/* Sends a few blocks of the feeds being served, as their credit allows. */
void fc_serve_run(struct fc_core *core);

/* serve_compare.c */
void fc_serve_compare(struct fc_core *core, struct fc_session *session,
                      const struct fc_wire_compare *compare);
void fc_serve_fetch(struct fc_core *core, struct fc_session *session,
                    const struct fc_wire_fetch *fetch);

#endif
