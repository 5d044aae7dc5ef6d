/* Publishes the status lists that the old node kept (store/derived/offers/kept_lists.h). The member
 * who carried the newest list may not move, and an older one would revive a revoked label. */
#include "node/cmd/node/move/internal.h"

#include "node/state/home/marks.h"
#include "store/model/description/document.h"
#include "store/util/append.h"

/* Whether the list is one of the mover's own entries, and so moves anyway. */
static bool is_own_entry(const struct fc_copy *copy, const char *key, struct fc_span list)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    struct fc_buf own = {};
    const bool is_same = fc_client_content(copy->move->origin.client, &copy->mover->old_id,
                                           &key_hash, &own) == FC_OK &&
                         fc_span_eq(fc_buf_span(&own), list);
    fc_buf_finish(&own);
    return is_same;
}

/* One feed is enough to carry a list, so its mark is not tied to a mover. */
static enum fc_err copy_list(struct fc_copy *copy, struct fc_span list)
{
    const struct fc_home *home = &copy->move->cli->home;
    const struct fc_hash digest = fc_sha256(list);
    const size_t left_before = copy->left_count;
    uint64_t *count = &copy->mover->counts.status_lists;
    struct fc_document document;
    char key[96];
    if (fc_mark_find(home, FC_MARK_COPIED, digest.b) == FC_OK)
        return FC_OK;
    enum fc_err err = fc_document_read(list, &document, nullptr);
    if (err != FC_OK)
        return err;

    (void)snprintf(key, sizeof key, "urn:fedcat:status-list:%s", fc_hex_of(&digest));
    const struct fc_entry entry = {.key = fc_span_str(key),
                                   .media_type = fc_span_str(document.media_type),
                                   .status = FC_STATUS_ACTIVE};
    if (!is_own_entry(copy, document.key, list)) {
        err = fc_copy_begin(copy, nullptr);
        if (err == FC_OK)
            err = fc_copy_add(copy, &entry, list, count);
        err = fc_copy_end(copy, err, count);
    }
    fc_document_finish(&document);
    if (err != FC_OK || !copy->publisher || copy->left_count > left_before)
        return err;
    return fc_mark_set(home, FC_MARK_COPIED, digest.b);
}

enum fc_err fc_copy_status_lists(struct fc_copy *copy)
{
    struct fc_move *move = copy->move;
    if (!copy->publisher && move->has_previewed_lists)
        return FC_OK;
    move->has_previewed_lists = true;

    enum fc_err err = FC_OK;
    for (uint64_t index = 0; err == FC_OK; index++) {
        struct fc_buf arguments = {}, list = {};
        struct fc_unpack in;
        fc_pack_array(&arguments, 1);
        fc_pack_uint(&arguments, index);
        err = fc_client_call(move->origin.client, FC_VERB_KEPT_LIST, &arguments, &in);
        if (err != FC_OK)
            return err == FC_E_MISSING ? FC_OK : err;
        fc_unpack_array(&in, 1, 1);
        fc_buf_put(&list, fc_unpack_bin(&in, FC_RESPONSE_BYTES_MAX));
        err = list.failed ? FC_E_NOMEM : fc_unpack_end(&in);
        if (err == FC_OK)
            err = copy_list(copy, fc_buf_span(&list));
        fc_buf_finish(&list);
    }
    return err;
}
