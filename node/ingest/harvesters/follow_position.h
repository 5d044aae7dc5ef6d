/* The position of `fedcat follow` in a list of credentials events, saved in follow/ in the node's
 * home: one file for each service, event type and feed. It holds event ids, but no documents. */
#ifndef FC_NODE_INGEST_HARVESTERS_FOLLOW_POSITION_H
#define FC_NODE_INGEST_HARVESTERS_FOLLOW_POSITION_H

#include "node/state/home/home.h"

enum { FC_FOLLOW_ID_BYTES_MAX = 512 }; /* of an event */
/* Bits for the command's options --pointers and --any-address. Their values are saved in the
 * file. */
enum { FC_FOLLOW_POINTERS = 1, FC_FOLLOW_ANY_ADDRESS = 2 };

struct fc_follow_position {
    /* What is followed; set by the caller. */
    const char *url, *type; /* `type` is NULL for events of any type */
    const struct fc_hash *participant;

    char *path;                               /* of the file; set by fc_follow_position_load */
    char last_id[FC_FOLLOW_ID_BYTES_MAX + 1]; /* the last event that was read; "": none */
    /* Since when the next page has been waiting for an unavailable document; 0 if it is not. */
    uint64_t waiting_since_ms;
    /* If events were skipped because an option was not given: those options, and the last event
     * before the first skipped one. */
    unsigned missing_options;
    char skipped_after_id[FC_FOLLOW_ID_BYTES_MAX + 1];
};

/* Loads the position. `options` are those given for this run. If an earlier run skipped events for
 * lack of one of them, the position is rewound to those events. Returns FC_E_FORMAT if the file is
 * damaged, or file errors. Free `path` in any case. */
enum fc_err fc_follow_position_load(struct fc_follow_position *position, const struct fc_home *home,
                                    unsigned options);
enum fc_err fc_follow_position_save(const struct fc_follow_position *position);

/* Records that an event of the next page is skipped for lack of an option. */
void fc_follow_position_note_skipped(struct fc_follow_position *position, unsigned option);

#endif
