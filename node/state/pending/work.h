/* Pending governance work of a node: what governors have yet to sign, and what other nodes have yet
 * to receive. It is collected from four places. applications/ has the applications and partly
 * signed records that arrived over HTTP, and to-sign.fcr those that `review` has saved. The others
 * are the charter drafts and the outbox of finished records.
 *
 * A "governed" record is one that needs the signatures of a number of governors (the charter's
 * `admit`), such as a certificate, revocation or takedown. A charter's "carry list" is a separate
 * record that names the earlier ones that stay in force. */
#ifndef FC_NODE_STATE_PENDING_WORK_H
#define FC_NODE_STATE_PENDING_WORK_H

#include "node/state/pending/receipt.h"

/* The kinds of work, in the order in which they are sent. */
enum fc_work_kind {
    FC_WORK_FINISHED,      /* a fully signed record that is yet to be forwarded */
    FC_WORK_PARTLY_SIGNED, /* a governed record that is collecting signatures */
    FC_WORK_CHARTER,       /* a draft of the next charter */
    FC_WORK_APPLICATION,   /* an application whose certificate nobody has begun to sign */
};

struct fc_work_item {
    enum fc_work_kind kind;
    /* The record. A charter draft is preceded by its carry list, and a pair's certificate is
     * followed by its continuation (pairs.h). */
    struct fc_buf bytes;
    struct fc_record record; /* points into `bytes` */
    struct fc_hash version;  /* changes whenever there is something new to forward */
    /* When the first and the latest copy were stored. */
    uint64_t since_ms, changed_ms;
    struct fc_application_receipt receipt; /* for an application: when it first arrived */
    bool repeated; /* another copy of a charter draft that is listed earlier */
};

struct fc_work {
    struct fc_work_item *items;
    size_t count;
};

/* Collects the work, merging the signatures of governed records, and deletes the queue files of
 * what is done or has expired. If `now_ms` is 0, nothing has expired. The caller finishes `out`,
 * even on failure. Fails with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_work_collect(const struct fc_home *home, const struct fc_ledger *ledger,
                            uint64_t now_ms, struct fc_work *out);
void fc_pending_work_finish(struct fc_work *work);

/* The id under which governors know a pending record. It is the same on every node, before and
 * after the first signature: a certificate has the hash of the application that asks for it, and
 * any other record its own hash. */
struct fc_hash fc_work_stable_id(const struct fc_record *record);

/* Whether the item counts as one decision that waits for governors. */
bool fc_work_is_decision(const struct fc_work_item *item);

/* Whether an FC_WORK_PARTLY_SIGNED item now has enough valid signatures, and can take effect
 * without a further check by a governor. */
bool fc_work_is_complete(const struct fc_ledger *ledger, const struct fc_work_item *item);

#endif
