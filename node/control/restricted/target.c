/* Finds what a feed has under the key of an operation: a public entry or a restricted offer. */
#include "node/control/restricted/rewrite.h"

enum fc_err fc_rewrite_look_up(struct fc_group_rewrite *rewrite, struct fc_rewrite_target *target)
{
    struct fc_group_owner *owner = &rewrite->owner;
    struct fc_entry entry;
    /* First look for a public entry under the key itself. */
    enum fc_err err = fc_group_owner_entry(owner, &target->op->key_hash, &entry);
    target->is_public = err == FC_OK;
    target->status = target->is_public ? entry.status : 0;
    target->is_withheld = target->is_public && entry.state == FC_CONTENT_REFUSED;
    if (err != FC_OK && err != FC_E_MISSING)
        return err;

    /* Restricted offers can be found only with the group index, which holds the secret that their
     * entry keys are derived from. */
    if (!owner->has_index || owner->index_err != FC_OK)
        return FC_OK;

    /* Work out `target->id`, the key of the encrypted entry. Usually the operation has the key that
     * the publisher chose, from which the id is derived. If the operation names the encrypted entry
     * directly, the entry found above is that one, and is not public after all. The exception is a
     * forced deletion, which treats the entry as a public one so as not to decrypt it. */
    if (fc_restricted_kind(target->op->key) == FC_RESTRICTED_OFFER && !rewrite->is_forced) {
        target->is_public = false;
        memcpy(target->id.text, target->op->key.data, target->op->key.len);
    } else {
        target->id = fc_group_owner_offer_id(owner, &target->op->key_hash);
    }

    struct fc_hash encrypted_key_hash = fc_key_hash(fc_span_str(target->id.text));
    err = fc_group_owner_open_offer(owner, &encrypted_key_hash, &target->opened, &target->group);
    /* The offer exists even if it cannot be decrypted. */
    target->is_restricted = err != FC_E_MISSING;
    target->is_withheld |= err == FC_E_WITHHELD;
    if (err == FC_OK)
        target->status = target->opened.offer.status;
    /* An operation that names the encrypted entry is a deletion, which need not wait for the
     * document. */
    if (err == FC_E_AGAIN && !fc_restricted_is(target->op->key))
        return fc_group_owner_fail(owner, err,
                                   "the restricted offer has not arrived from peers yet");
    return fc_group_error_is_fatal(err) ? err : FC_OK;
}
