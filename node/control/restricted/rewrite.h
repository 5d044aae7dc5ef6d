/* Internal to this folder: the state of one publish request while it is rewritten. A request names
 * offers by their real keys, which the publisher chose, and carries plain documents. Rewriting
 * turns it into the operations of the delta, in which a restricted offer is an encrypted entry
 * under an opaque key.
 *
 * write_decision.c runs the steps: fc_rewrite_offers or fc_rewrite_action, then
 * fc_rewrite_refresh_groups, then fc_rewrite_write_groups. */
#ifndef FC_NODE_CONTROL_RESTRICTED_REWRITE_H
#define FC_NODE_CONTROL_RESTRICTED_REWRITE_H

#include "node/control/restricted/group_owner.h"
#include "node/control/restricted/reader_roster.h"
#include "node/control/restricted/write_decision.h"
#include "store/util/hash_map.h"

enum {
    /* The most groups that one participant can have. The group index (group_owner.h) keeps them in
     * a list of members, so it has that list's limit. */
    FC_PROVIDER_GROUPS_MAX = FC_RESTRICTED_MEMBERS_MAX - 1,
    /* The limit on the total size of a delta's documents. Together with the operations, they must
     * fit into the response to a PREPARE request. */
    FC_REWRITE_BYTES_MAX = 6 * 1024 * 1024,
};

/* A decrypted group that this delta uses or changes. */
struct fc_group_draft {
    struct fc_restricted_group group; /* with its members up to date */
    bool is_changed;                  /* its entry has to be written */
    bool has_new_key;                 /* keys[0] was made for this delta */
    struct fc_group_draft *next;
};

struct fc_group_rewrite {
    const struct fc_publish_request *request;
    struct fc_encrypted_batch *out; /* the batch: the delta's operations and documents so far */
    struct fc_group_owner owner;    /* the publisher's reading key and list of groups */
    struct fc_roster roster;        /* who may read now */
    bool has_puts;                  /* the request has a put */
    bool is_forced;   /* the request deletes encrypted entries directly, without decrypting them */
    uint32_t ops_max; /* the most operations that the delta may have */
    size_t bytes;     /* of the documents in `out` */
    struct fc_group_draft *drafts; /* a linked list, owned by the rewrite */
    bool index_is_changed;         /* the group index has to be written */
    /* the key hashes of the request's operations; filled when needed */
    struct fc_hash_map requested_keys;
};

#define FC_OFFER_NEEDS_AUDIENCE                                                                    \
    "the offer is restricted now: name its group with --for, or say --public to show it to "       \
    "everybody (over HTTP, for=GROUP or public=true)"

/* An operation, and what the feed has under its key now. */
struct fc_rewrite_target {
    const struct fc_op *op;
    const struct fc_content *content; /* the document of a put */
    /* The operation was not requested. It changes a part of a large dataset because the dataset
     * changes (dataset_parts.h). */
    bool follows_dataset;
    /* Whether the feed has a public entry, and whether it has a restricted offer, for this key. */
    bool is_public, is_restricted;
    bool is_withheld;           /* a takedown has erased its document */
    enum fc_status status;      /* of the entry; 0 if there is none, or it cannot be opened */
    struct fc_restricted_id id; /* the key that its encrypted entry has, or would have */
    struct fc_restricted_opened opened; /* the decrypted offer */
    const char *group;                  /* the name of its group; NULL unless it was decrypted */
};

/* Fills in the members from `is_public` on (target.c). The caller finishes `opened` in any case.
 * Returns FC_E_AGAIN, with a message, if the offer has not arrived yet, or the store's errors. */
enum fc_err fc_rewrite_look_up(struct fc_group_rewrite *rewrite, struct fc_rewrite_target *target);

/* The operations of the delta (delta_ops.c). All return FC_OK or FC_E_NOMEM. */

/* Adds an operation of the request as it is; `content` may be NULL. */
enum fc_err fc_rewrite_add_op(struct fc_group_rewrite *rewrite, const struct fc_op *op,
                              const struct fc_content *content);

/* Adds a put. Takes ownership of `document`, even on failure. */
enum fc_err fc_rewrite_put(struct fc_group_rewrite *rewrite, struct fc_span key,
                           const char *media_type, struct fc_buf *document);

/* Replaces `*bytes` with a copy that lasts as long as the batch. */
enum fc_err fc_rewrite_copy_into_batch(struct fc_group_rewrite *rewrite, struct fc_span *bytes);
/* Adds a deletion. Copies `key`. */
enum fc_err fc_rewrite_delete(struct fc_group_rewrite *rewrite, struct fc_span key);

/* Groups (group_updates.c). */

/* Makes sure that the owner has a published reading key in the home, generating one if needed. */
enum fc_err fc_rewrite_ensure_reading_key(struct fc_group_rewrite *rewrite);

/* Publishes the reading key in `owner.key` with this delta. */
enum fc_err fc_rewrite_publish_key(struct fc_group_rewrite *rewrite);

/* Gets the draft of an existing group, with its members checked against the roster. The built-in
 * group is created when first used. The rewrite owns the draft. */
enum fc_err fc_rewrite_use_group(struct fc_group_rewrite *rewrite, const char *name,
                                 struct fc_group_draft **out);

/* Creates the draft of a new group without members. */
enum fc_err fc_rewrite_new_group(struct fc_group_rewrite *rewrite, const char *name,
                                 struct fc_group_draft **out);

/* Gives the group a new key, once per delta. */
enum fc_err fc_rewrite_rotate_key(struct fc_group_draft *draft);

/* Adds a draft for each group that has none and whose readers have changed. Groups that do not fit
 * into this delta are left for a later one. */
enum fc_err fc_rewrite_refresh_groups(struct fc_group_rewrite *rewrite);

/* Adds the entries of changed groups and of the index to the delta. */
enum fc_err fc_rewrite_write_groups(struct fc_group_rewrite *rewrite);

/* Which group keys offers still use (key_use.c). */

/* Drops the older keys that no offer uses from the changed drafts. */
enum fc_err fc_rewrite_drop_unused_keys(struct fc_group_rewrite *rewrite);

/* Sets `*has_offers` if an offer uses one of the group's keys, or if that cannot be ruled out. */
enum fc_err fc_rewrite_group_has_offers(struct fc_group_rewrite *rewrite,
                                        const struct fc_restricted_group *group, bool *has_offers);

/* Carries out an action other than FC_GROUP_PUBLISH (group_actions.c). */
enum fc_err fc_rewrite_action(struct fc_group_rewrite *rewrite);

/* Rewrites the request's operations (offers.c). */
enum fc_err fc_rewrite_offers(struct fc_group_rewrite *rewrite);

#endif
