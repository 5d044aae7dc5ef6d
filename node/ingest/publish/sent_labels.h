/* Finds the labels (signed attestations of offers) among the documents that a publisher has sent,
 * and warns about problems with them. */
#ifndef FC_NODE_INGEST_PUBLISH_SENT_LABELS_H
#define FC_NODE_INGEST_PUBLISH_SENT_LABELS_H

#include "store/util/arena.h"
#include "store/util/crypto.h"

struct fc_publisher;

struct fc_sent_labels {         /* all zero is empty */
    uint64_t documents, labels; /* how many of each were sent */
    struct fc_buf offers;       /* the offers that the first few labels list */
    struct fc_arena arena;
};

void fc_sent_labels_finish(struct fc_sent_labels *sent);

/* Records the labels in a document that was published. Only a document that may hold a label is
 * parsed. */
void fc_sent_labels_add(struct fc_sent_labels *sent, const struct fc_hash *key_hash,
                        struct fc_span document);

/* Warns of labels that do not count. It must wait until the node has validated the labels. After a
 * large run it does not wait, and names the command that shows the results. Returns true if it
 * waited and the validation has finished. */
bool fc_sent_labels_report(struct fc_sent_labels *sent, struct fc_publisher *publisher);

#endif
