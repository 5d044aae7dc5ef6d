/* Checks every request to sign or prepare a delta, and turns it into the operations of that delta.
 *
 * The checks cover the requester's rights, the entries that only the node may write, and who will
 * be able to read the result.
 *
 * A request has plain documents and names offers by their real keys, which the publisher chose. In
 * the delta, a restricted offer is encrypted and stored under an opaque key. The delta may also get
 * operations that were not requested: on the parts of a large dataset, and on groups whose readers
 * have changed. */
#ifndef FC_NODE_CONTROL_RESTRICTED_WRITE_DECISION_H
#define FC_NODE_CONTROL_RESTRICTED_WRITE_DECISION_H

#include "node/control/restricted/audience.h"
#include "node/control/restricted/context.h"
#include "node/control/restricted/group_check_cache.h"

struct fc_publish_request {
    /* the participant, and the requested operations and documents */
    const struct fc_author *author;
    enum fc_asker asker; /* the requester's rights */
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
    uint32_t extra_count; /* how many of `ops` the node added beyond one per changed entry */
    void **owned;         /* other allocations that are freed with the batch */
    size_t owned_count;
    struct fc_key made_key; /* the public key of a reading key generated for this delta, or zero */
    /* If set, the participant's groups are up to date once this delta is stored, and the caller may
     * then cache `check` (group_check_cache.h). */
    bool is_checked;
    struct fc_group_check check;
};

void fc_encrypted_batch_finish(struct fc_encrypted_batch *batch);

/* Deletes the reading key that was generated for the batch, if any. Call this only if it is certain
 * that the delta was not signed. */
void fc_encrypted_batch_abandon(const struct fc_encrypted_batch *batch, const struct fc_home *home,
                                const struct fc_hash *participant);

/* Checks a request and turns it into a batch, which the caller finishes in any case. Writes nothing
 * to the replica, but may create a reading key in the home.
 *
 * Returns the store's errors or, with a message in `context`, FC_E_ARG, FC_E_DENIED,
 * FC_E_PROTECTED, FC_E_BOUND, or FC_E_AGAIN while the feed's documents are still arriving. */
enum fc_err fc_write_decide(const struct fc_group_context *context,
                            const struct fc_publish_request *request,
                            struct fc_encrypted_batch *out);

/* Finds the encrypted entry of a restricted offer by the hash of its real key. The entry gets the
 * offer's own status, and its spans are empty. Returns FC_E_MISSING if there is none. */
enum fc_err fc_encrypted_entry(const struct fc_group_context *context,
                               const struct fc_hash *participant, const struct fc_hash *key_hash,
                               struct fc_entry *out);

#endif
