#include "node/control/cli/client_restricted.h"

#include "node/state/home/keyfile.h"

/* Visits the offers of one response, [[offer...], more], and advances the cursor `after`. */
static enum fc_err visit_page(struct fc_span page, struct fc_hash *after, bool *more,
                              fc_own_offer_visit *each, void *ctx)
{
    struct fc_unpack in;
    enum fc_err err = FC_OK;
    fc_unpack_init(&in, page);
    fc_unpack_array(&in, 2, 2);
    uint32_t count = fc_unpack_array(&in, 0, UINT16_MAX);
    for (uint32_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_own_offer offer;
        fc_own_offer_get(&in, &offer);
        *after = offer.encrypted_key_hash;
        err = in.err == FC_OK ? each(ctx, &offer) : in.err;
    }
    *more = fc_unpack_uint(&in, 1) == 1;
    if (err != FC_OK)
        return err;
    return fc_unpack_end(&in);
}

enum fc_err fc_client_own_offers(struct fc_client *client, const struct fc_hash *participant,
                                 fc_own_offer_visit *each, void *ctx)
{
    struct fc_hash after = {};
    enum fc_err err = FC_OK;
    for (bool more = true, first = true; more && err == FC_OK; first = false) {
        struct fc_buf arguments = {}, page = {};
        struct fc_unpack in;
        fc_pack_array(&arguments, 3);
        fc_message_put_hash(&arguments, participant);
        fc_message_put_hash_or_nil(&arguments, first ? nullptr : &after);
        fc_pack_uint(&arguments, UINT16_MAX); /* the most offers to return */
        err = fc_client_call(client, FC_VERB_OWN_OFFERS, &arguments, &in);
        /* Copy the page, because a call from `each` would overwrite the response. */
        if (err == FC_OK) {
            fc_buf_append(&page, in.data, in.len);
            err = fc_buf_check(&page);
        }
        if (err == FC_OK)
            err = visit_page(fc_buf_span(&page), &after, &more, each, ctx);
        /* The page describes restricted offers, so erase it before freeing it. */
        fc_keyfile_wipe_buf(&page);
    }
    return err;
}

enum fc_err fc_client_own_offer(struct fc_client *client, const struct fc_hash *participant,
                                const struct fc_hash *key_hash, fc_own_offer_visit *each, void *ctx)
{
    struct fc_buf arguments = {};
    struct fc_unpack in;
    struct fc_own_offer offer;
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, participant);
    fc_message_put_hash(&arguments, key_hash);
    enum fc_err err = fc_client_call(client, FC_VERB_OWN_OFFER, &arguments, &in);
    if (err != FC_OK)
        return err;
    fc_own_offer_get(&in, &offer);
    err = fc_unpack_end(&in);
    if (err != FC_OK)
        return err;
    return each(ctx, &offer);
}

enum fc_err fc_client_encrypted_keys(struct fc_client *client, const struct fc_hash *participant,
                                     const struct fc_hash *key_hashes, size_t count,
                                     struct fc_buf *out)
{
    enum fc_err err = FC_OK;
    size_t done = 0;
    /* Make one call even if `count` is 0, so that the node's errors are still reported. */
    do {
        const size_t batch_count = count - done < FC_OPS_MAX ? count - done : FC_OPS_MAX;
        struct fc_buf arguments = {};
        struct fc_unpack in;
        fc_pack_array(&arguments, 2);
        fc_message_put_hash(&arguments, participant);
        fc_pack_bin(&arguments, fc_span(batch_count > 0 ? &key_hashes[done] : nullptr,
                                        batch_count * sizeof *key_hashes));
        err = fc_client_call(client, FC_VERB_ENCRYPTED_KEYS, &arguments, &in);
        if (err != FC_OK)
            return err;
        fc_unpack_array(&in, 1, 1);
        const struct fc_span hashes = fc_unpack_bin(&in, batch_count * sizeof *key_hashes);
        fc_buf_append(out, hashes.data, hashes.len);
        err = fc_unpack_end(&in);
        done += batch_count;
    } while (err == FC_OK && done < count);
    if (err != FC_OK)
        return err;
    return fc_buf_check(out);
}
