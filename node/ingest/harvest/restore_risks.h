/* Finds and describes the harm that a harvest could do with settings that were restored from a
 * backup. restored_source.h decides what follows from it. */
#ifndef FC_NODE_INGEST_HARVEST_RESTORE_RISKS_H
#define FC_NODE_INGEST_HARVEST_RESTORE_RISKS_H

#include "node/ingest/harvest/ownership.h"

/* To a node that cannot decrypt them, restricted entries look deleted. */
#define FC_DELETED_OR_RESTRICTED_TEXT                                                              \
    "deleted or restricted since the backup; without the reading key, this node cannot tell which"

struct fc_restore_risks { /* all zero: none */
    /* Whether the node could decrypt the participant's restricted offers. If not, an entry in
     * `deleted` may only have become restricted. */
    bool is_certain;
    struct fc_harvest_names deleted; /* the keys of deleted entries that it would bring back */
};

void fc_restore_risks_finish(struct fc_restore_risks *risks);

/* Finds the deleted entries that the source would bring back. The
 * other two risks are already in `ownership`, as `disclosed` and `regrouped`. Changes nothing on
 * disk. */
enum fc_err fc_restore_risks_find(const struct fc_ownership_request *request,
                                  const struct fc_ownership *ownership,
                                  struct fc_restore_risks *risks);

/* Adds the keys that the feed has deleted after version `since`, as far as this node has its
 * history. */
enum fc_err fc_keys_deleted_since(const struct fc_publisher *publisher, fc_version since,
                                  struct fc_harvest_keys *keys);

/* Describes the risks in a clause such as "it would bring back 1 entry deleted since the backup",
 * or writes "" if there are none. The risks in the bit mask `ignored` are left out. Returns the
 * mask of the risks that were described. */
unsigned fc_restore_risks_describe(const struct fc_restore_risks *risks,
                                   const struct fc_ownership *ownership, unsigned ignored,
                                   char out[FC_SOURCE_TEXT_BYTES]);

#endif
