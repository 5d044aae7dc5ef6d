#include "node/control/cli/rules_client.h"

#include "store/core/rules/section.h"

static void get_block(struct fc_unpack *in, struct fc_block *block)
{
    fc_unpack_array(in, 8, 8);
    block->participant = fc_message_get_hash(in);
    block->key_hash = fc_message_get_hash(in);
    block->record = fc_message_get_hash(in);
    block->name = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
    block->key = fc_unpack_str(in, FC_KEY_BYTES_MAX);
    block->reason = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
    block->serial = fc_unpack_uint(in, FC_NUMBER_MAX);
    block->lifted = fc_unpack_uint(in, 1) == 1;
}

/* Reads the start of a paged response, [[item...], more], and returns its number of items. */
static uint32_t page_begin(struct fc_unpack *in)
{
    fc_unpack_array(in, 2, 2);
    return fc_unpack_array(in, 0, UINT32_MAX);
}

enum fc_err fc_client_blocks(struct fc_client *client, const struct fc_hash *participant,
                             bool hosted, fc_block_each *each, void *ctx)
{
    enum fc_err err = FC_OK;
    uint64_t offset = 0;
    for (bool more = true; more && err == FC_OK;) {
        struct fc_buf arguments = {};
        struct fc_unpack in;
        fc_pack_array(&arguments, 3);
        fc_message_put_hash_or_nil(&arguments, participant);
        fc_pack_uint(&arguments, hosted);
        fc_pack_uint(&arguments, offset);
        err = fc_client_call(client, FC_VERB_BLOCKS, &arguments, &in);
        if (err != FC_OK)
            return err;
        for (uint32_t left = page_begin(&in); left > 0 && err == FC_OK; left--, offset++) {
            struct fc_block block;
            get_block(&in, &block);
            err = in.err == FC_OK ? each(ctx, &block) : in.err;
        }
        more = fc_unpack_uint(&in, 1) == 1;
        if (err == FC_OK)
            err = fc_unpack_end(&in);
    }
    return err;
}

enum fc_err fc_client_mark_lifted(struct fc_client *client, struct fc_message_entry *entry)
{
    struct fc_buf arguments = {};
    struct fc_unpack in;
    entry->lifted = false;
    if (entry->entry.state != FC_CONTENT_REFUSED)
        return FC_OK;
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, &entry->participant);
    fc_message_put_hash(&arguments, &entry->entry.key_hash);
    const enum fc_err err = fc_client_call(client, FC_VERB_LIFTED, &arguments, &in);
    if (err != FC_OK)
        return err;
    fc_unpack_array(&in, 1, 1);
    entry->lifted = fc_unpack_uint(&in, 1) == 1;
    return fc_unpack_end(&in);
}

enum fc_err fc_client_decision_details(struct fc_client *client, const struct fc_hash *record,
                                       struct fc_decision_details *out)
{
    struct fc_buf arguments = {};
    struct fc_unpack in;
    *out = (struct fc_decision_details){};
    fc_pack_array(&arguments, 1);
    fc_message_put_hash(&arguments, record);
    enum fc_err err = fc_client_call(client, FC_VERB_DECISION, &arguments, &in);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    fc_unpack_array(&in, 4, 4);
    out->received.time_ms = fc_unpack_uint(&in, UINT64_MAX);
    out->received.exact = fc_unpack_uint(&in, 1) == 1;
    out->key = fc_unpack_str(&in, FC_KEY_BYTES_MAX);
    out->imposed = (enum fc_imposed)fc_unpack_uint(&in, FC_IMPOSED_REPLACED_KEY);
    return fc_unpack_end(&in);
}

enum fc_err fc_client_covered(struct fc_client *client, const struct fc_hash *participant,
                              const struct fc_hash *key_hash, enum fc_covered which,
                              enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry),
                              void *ctx)
{
    struct fc_message_entry entry = {};
    enum fc_err err = FC_OK;
    for (bool more = true, first = true; more && err == FC_OK; first = false) {
        struct fc_buf arguments = {};
        struct fc_unpack in;
        fc_pack_array(&arguments, 4);
        fc_message_put_hash(&arguments, participant);
        fc_message_put_hash(&arguments, key_hash);
        fc_pack_uint(&arguments, which == FC_COVERED_PARTS);
        /* The cursor is the key hash of the last entry of the previous page. */
        fc_message_put_hash_or_nil(&arguments, first ? nullptr : &entry.entry.key_hash);
        err = fc_client_call(client, FC_VERB_COVERED, &arguments, &in);
        if (err != FC_OK)
            return err;
        for (uint32_t left = page_begin(&in); left > 0 && err == FC_OK; left--) {
            fc_message_get_entry(&in, &entry);
            err = in.err == FC_OK ? each(ctx, &entry) : in.err;
        }
        more = fc_unpack_uint(&in, 1) == 1;
        if (err == FC_OK)
            err = fc_unpack_end(&in);
    }
    return err;
}

static enum fc_err fetch_piece(void *ctx, const struct fc_hash *hash, struct fc_buf *out)
{
    struct fc_buf arguments = {};
    struct fc_unpack in;
    fc_pack_array(&arguments, 1);
    fc_message_put_hash(&arguments, hash);
    enum fc_err err = fc_client_call(ctx, FC_VERB_PIECE, &arguments, &in);
    if (err != FC_OK)
        return err;
    fc_unpack_array(&in, 1, 1);
    struct fc_span piece = fc_unpack_bin(&in, FC_SECTION_PIECE_BYTES);
    fc_buf_append(out, piece.data, piece.len);
    if (out->failed)
        return FC_E_NOMEM;
    return fc_unpack_end(&in);
}

enum fc_err fc_client_section(struct fc_client *client, const struct fc_hash *manifest,
                              struct fc_buf *out)
{
    return fc_section_join(manifest, fetch_piece, client, out);
}

/* Gets the hash of the rule set in force. Returns FC_E_MISSING if there is none. */
static enum fc_err fetch_hash_in_force(struct fc_client *client, struct fc_hash *hash)
{
    struct fc_unpack in;
    enum fc_err err = fc_client_call(client, FC_VERB_RULESET, nullptr, &in);
    if (err != FC_OK)
        return err;
    fc_unpack_array(&in, 1, 1);
    *hash = fc_message_get_hash(&in);
    err = fc_unpack_end(&in);
    return err == FC_OK && fc_hash_is_zero(hash) ? FC_E_MISSING : err;
}

static const char *ruleset_error_text(struct fc_client *client, enum fc_err err)
{
    if (err == FC_E_MISSING)
        return "the federation has no rule set";
    if (err == FC_E_AGAIN)
        return "the rule set has not reached this node yet; try again later";
    return fc_client_explain(client, err);
}

enum fc_err fc_client_ruleset(struct fc_client *client, const struct fc_hash *hash,
                              struct fc_ruleset **out, struct fc_error *error)
{
    struct fc_hash current;
    struct fc_buf data = {};
    enum fc_err err = FC_OK;
    if (!hash)
        err = fetch_hash_in_force(client, &current);
    *out = nullptr;
    if (err == FC_OK) {
        err = fc_client_section(client, hash ? hash : &current, &data);
        /* The rule set exists, but some of its pieces have yet to arrive. */
        if (err == FC_E_MISSING)
            err = FC_E_AGAIN;
    }
    if (err == FC_OK)
        err = fc_ruleset_create(fc_buf_span(&data), out, error);
    else
        (void)fc_error_set(error, err, "%s", ruleset_error_text(client, err));
    fc_buf_finish(&data);
    return err;
}
