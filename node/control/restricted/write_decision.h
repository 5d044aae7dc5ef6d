/* Decides on every request to sign or prepare a delta: whether the asker may make the change, which
 * entries are protected, and who can read the result. It encrypts documents, maps real keys to the
 * keys of encrypted entries, takes a dataset's parts along, and adds the groups that need a new key
 * or have new readers. */
#ifndef FC_NODE_CONTROL_RESTRICTED_WRITE_DECISION_H
#define FC_NODE_CONTROL_RESTRICTED_WRITE_DECISION_H

#include "node/control/restricted/audience.h"
#include "node/control/restricted/context.h"
#include "node/control/restricted/group_check_cache.h"

struct fc_publish_request {
    const struct fc_author *author; /* with real keys and plain documents */
    enum fc_asker asker;
    struct fc_audience audience;
};

/* The operations and documents of the delta to sign. A zeroed struct is an empty batch. */
struct fc_encrypted_batch {
    bool uses_groups; /* the feed or the request involves groups */
    /* The batch owns `ops` and `contents`, but their keys and bytes may point into the request. */
    struct fc_op *ops;
    uint32_t op_count;
    struct fc_content *contents;
    uint32_t content_count;
    uint32_t extra_count; /* operations in addition to one per changed entry of the request */
    void **owned;         /* other allocations that are freed with the batch */
    size_t owned_count;
    struct fc_key made_key; /* the public key of a reading key generated for this delta, or zero */
    bool is_checked;        /* `check` may be cached once this delta is stored */
    struct fc_group_check check;
};

void fc_encrypted_batch_finish(struct fc_encrypted_batch *batch);

/* Call it if the delta was certainly not signed: deletes the reading key that was made for it. */
void fc_encrypted_batch_abandon(const struct fc_encrypted_batch *batch, const struct fc_home *home,
                                const struct fc_hash *participant);

/* Checks a request and turns it into a batch, which the caller finishes in any case. Writes nothing
 * to the replica, but may create a reading key in the home.
 *
 * Returns the store's errors or, with a message in `context`, FC_E_ARG, FC_E_DENIED,
 * FC_E_PROTECTED, FC_E_BOUND, or FC_E_AGAIN while the feed's documents are still arriving. */
FC_MUST_USE enum fc_err fc_write_decide(const struct fc_group_context *context,
                                        const struct fc_publish_request *request,
                                        struct fc_encrypted_batch *out);

/* Finds the encrypted entry of a restricted offer by the hash of its real key. The entry gets the
 * offer's own status, and its spans are empty. Returns FC_E_MISSING if there is none. */
FC_MUST_USE enum fc_err fc_encrypted_entry(const struct fc_group_context *context,
                                           const struct fc_hash *participant,
                                           const struct fc_hash *key_hash, struct fc_entry *out);

#endif
