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

/* All zero is empty. */
struct fc_encrypted_batch {
    bool uses_groups;  /* false: neither the feed nor the request has to do with groups */
    struct fc_op *ops; /* from malloc; may borrow keys from the request, as `contents` may bytes */
    uint32_t op_count;
    struct fc_content *contents;
    uint32_t content_count;
    uint32_t extra_count; /* operations in addition to one per changed entry of the request */
    void **owned;
    size_t owned_count;
    struct fc_key made_key; /* of a reading key that was generated for this delta; else zero */
    bool is_checked;        /* `check` holds once this delta is stored */
    struct fc_group_check check;
};
void fc_encrypted_batch_finish(struct fc_encrypted_batch *batch);
/* Call it if the delta was certainly not signed: deletes the reading key that was made for it. */
void fc_encrypted_batch_abandon(const struct fc_encrypted_batch *batch, const struct fc_home *home,
                                const struct fc_hash *participant);

/* Writes nothing to the replica, but may create a reading key in the home. Errors come with a text
 * in `context`: FC_E_ARG, FC_E_DENIED, FC_E_PROTECTED, FC_E_BOUND, and FC_E_AGAIN while the feed's
 * documents are still arriving. Errors of the store. Finish `out` in any case. */
FC_MUST_USE enum fc_err fc_write_decide(const struct fc_group_context *context,
                                        const struct fc_publish_request *request,
                                        struct fc_encrypted_batch *out);
/* The encrypted entry of the restricted offer with this H(real key), with the offer's own status
 * and without spans. FC_E_MISSING. */
FC_MUST_USE enum fc_err fc_encrypted_entry(const struct fc_group_context *context,
                                           const struct fc_hash *participant,
                                           const struct fc_hash *key_hash, struct fc_entry *out);

#endif
