/* A command's hand on one feed: which key signs, and how its operations reach the node. A key that
 * lies open in the node's home is used by the node itself, in one transaction; any other is used
 * here: the node prepares, this process signs under the key's counter, the node takes it in.
 * Opening one may need a passphrase, so it is in node/cmd/catalogue/ingest/publisher_setup.h. */
#ifndef FC_NODE_INGEST_PUBLISH_PUBLISHER_H
#define FC_NODE_INGEST_PUBLISH_PUBLISHER_H

#include "node/control/cli/client.h"
#include "node/control/rpc/write_request.h"
#include "node/ingest/publish/filter_notes.h"
#include "node/ingest/publish/label_warnings.h"
#include "node/ingest/publish/reporter.h"
#include "node/ingest/publish/review.h"
#include "node/state/home/author.h"

struct fc_publisher {
    const struct fc_home *home;
    struct fc_client *client;
    struct fc_reporter reporter;
    struct fc_hash participant;
    char name[FC_TEXT_BYTES_MAX + 1]; /* of the participant */
    uint32_t ops_max;                 /* in one delta */
    uint64_t held_bytes;              /* of the feed, when it was opened */
    struct fc_key feed_key;
    bool own;                 /* signs here */
    struct fc_author_key key; /* open when `own` */
    fc_version version;       /* of the last delta; 0: nothing was signed yet in this run */
    uint64_t not_active;      /* entries that got another content and are still revoked, ended... */
    uint64_t arrivals;        /* the node's at the last look, plus the deltas sent since */
    bool sent_puts;           /* documents were sent in this run */
    bool unconfirmed;         /* the own key has signed a delta that the node may not have */
    bool refused;             /* peers did not accept this node when it was opened */
    struct fc_audience audience; /* who may read what is sent; set it after opening */
    uint32_t keyless_members;    /* of the chosen group: those without a reading key */
    bool forces;                 /* may delete groups and the reading key */
    bool is_unattended;          /* see struct fc_write; set it after opening */
    bool accepts_unconfirmed;    /* see struct fc_write */
    char full[200];              /* which quota an entry did not fit into, and what helps; "" */
    struct fc_label_warnings *labels; /* NULL until something is sent or previewed */
    struct fc_filter_notes filter_notes;
    struct fc_change_review review; /* set it after opening */
};

/* Says so when others hold back what was signed, when entries are blocked, and what
 * became of labels. */
void fc_publisher_close(struct fc_publisher *publisher);
/* Until when they do, for the feed is dated ahead; 0: they do not, or nothing was signed. */
uint64_t fc_publisher_held_until(struct fc_publisher *publisher);
/* fc_publisher_close, and then closes its client. */
void fc_publisher_disconnect(struct fc_publisher *publisher);
/* One delta; whole or nothing. `*changed` is how many operations it holds: entries that are the
 * same already are left out, and when none is left nothing is signed. An entry that is there keeps
 * its status whatever a put says. */
enum fc_err fc_publisher_send(struct fc_publisher *publisher, const struct fc_op *ops,
                              uint32_t op_count, const struct fc_content *contents,
                              uint32_t content_count, uint32_t *changed);

/* Sends deletions or changes of status. With the parts of datasets they may exceed a delta, and
 * then take several. Adds the number of changed entries to `*changed`. */
enum fc_err fc_publisher_send_all(struct fc_publisher *publisher,
                                  const struct fc_op *ops, uint32_t count,
                                  uint64_t *changed);

/* Sets the publisher's audience, which is borrowed, after the node has accepted its group. Nothing
 * is published. A note says how many of the group's members have no reading key. On error
 * fc_publisher_explain gives the reason. */
enum fc_err fc_audience_choose(struct fc_publisher *publisher,
                               const struct fc_audience *audience);

/* How many changes of others the node has accepted since the last call, or since the opening. 0 if
 * it does not say. */
uint64_t fc_publisher_other_changes(struct fc_publisher *publisher);

/* Why a call failed, in words; a full quota with its figures. */
const char *fc_publisher_explain(const struct fc_publisher *publisher, enum fc_err err);

#endif
