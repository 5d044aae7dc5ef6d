/* The labels among the documents that a publisher has sent, and what it should know about them. */
#ifndef FC_NODE_INGEST_PUBLISH_SENT_LABELS_H
#define FC_NODE_INGEST_PUBLISH_SENT_LABELS_H

#include "store/util/arena.h"
#include "store/util/crypto.h"

struct fc_publisher;

struct fc_sent_labels { /* all zero is empty */
    uint64_t documents, labels;
    struct fc_buf offers;     /* the offers that the first few labels list */
    struct fc_buf public_ids; /* key hashes of all the ids that public labels list */
    struct fc_buf payload;    /* scratch space for a decoded JWT */
    struct fc_arena arena;
};

void fc_sent_labels_finish(struct fc_sent_labels *sent);

/* Only a document that may hold a label is parsed. */
void fc_sent_labels_add(struct fc_sent_labels *sent, const struct fc_hash *key_hash,
                        struct fc_span document, bool is_public);

/* Warns of those that reveal a restricted offer or do not count. After a large run it does not wait
 * for the node's checks, and names the command that shows them. Returns whether it has waited,
 * and the checks are done. */
bool fc_sent_labels_report(struct fc_sent_labels *sent, struct fc_publisher *publisher);

#endif
