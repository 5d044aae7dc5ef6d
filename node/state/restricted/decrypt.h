/* Decrypts ("opens") the restricted entries of the public replica into a private view, within one
 * write transaction of the view. A private view is a local replica with the plain text of the
 * offers that one reading key can open.
 *
 * There are two kinds of encrypted entry. A group holds group keys, which its members open with
 * their reading keys. An offer is encrypted with one of its provider's group keys, and is "locked"
 * if the view has none that fits.
 *
 * An offer has two entry keys. Its feed stores it under an opaque "outer" key. Its "real" key,
 * which the publisher chose, is inside the encrypted text. */
#ifndef FC_NODE_STATE_RESTRICTED_DECRYPT_H
#define FC_NODE_STATE_RESTRICTED_DECRYPT_H

#include "node/state/config/log.h"
#include "store/core/replica/replica.h"

/* At most this many of a provider's group keys are tried on each of its offers. */
enum { FC_OPENER_KEYS_MAX = 256 * 1024 };

struct fc_opened_totals {
    uint64_t damaged; /* offers and groups that cannot be opened because they are invalid */
    uint64_t waiting; /* those whose content has not arrived */
};

/* Reads the view's totals. Returns FC_E_MISSING if nothing was ever committed to the view. */
enum fc_err fc_opened_totals_get(struct fc_replica *view, struct fc_opened_totals *out);

/* Stores the totals. Needs the view's write transaction. */
enum fc_err fc_opened_totals_put(struct fc_replica *view, const struct fc_opened_totals *totals);

/* The caller sets the members up to `totals`, and zeroes the others. The pointers are borrowed. */
struct fc_decryptor {
    struct fc_replica *view, *source; /* the private view, and the public replica */
    const struct fc_box_key *secret;  /* the reading key */
    const struct fc_log *log;         /* or NULL */
    struct fc_opened_totals totals;
    struct fc_hash participant; /* see fc_decryptor_select */
    bool changed;               /* something was written to the view */
    bool gained_keys;           /* a group had a new key, so locked offers may open now */
    bool keys_loaded;           /* `keys` is up to date */
    struct fc_buf keys; /* an array of struct fc_group_key, from all of the participant's groups */
    struct fc_buf document; /* scratch */
};

void fc_decryptor_finish(struct fc_decryptor *decryptor);

/* Chooses the feed for the following calls. */
void fc_decryptor_select(struct fc_decryptor *decryptor, const struct fc_hash *participant);

/* Updates the view for one entry of the selected feed, which may be a group, an offer, or deleted.
 * A decrypted offer stays in the view while its entry is unchanged, even if its group can no longer
 * be opened. An unchanged locked offer is tried again only if `retry` is set. Returns the stores'
 * errors or FC_E_NOMEM. */
enum fc_err fc_decryptor_update(struct fc_decryptor *decryptor,
                                const struct fc_hash *outer_key_hash, bool retry);

#endif
