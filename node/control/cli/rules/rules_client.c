#include "node/control/cli/rules/rules_client.h"

#include "store/core/rules/section.h"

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
        struct fc_json_value *page;
        fc_pack_array(&arguments, 3);
        fc_message_put_hash_or_nil(&arguments, participant);
        fc_pack_uint(&arguments, hosted);
        fc_pack_uint(&arguments, offset);
        err = fc_client_answer(client, FC_VERB_BLOCKS, &arguments, &page);
        const struct fc_json_value *blocks = fc_json_get(page, "blocks");
        for (size_t i = 0; i < fc_json_count(blocks) && err == FC_OK; i++)
            err = each(ctx, fc_json_at(blocks, i));
        offset += fc_json_count(blocks);
        more = fc_json_bool_of(page, "more");
        fc_json_free(page);
    }
    return err;
}

enum fc_err fc_client_mark_lifted(struct fc_client *client, struct fc_message_entry *entry)
{
    struct fc_buf arguments = {};
    struct fc_json_value *answer;
    entry->lifted = false;
    if (entry->entry.state != FC_CONTENT_REFUSED)
        return FC_OK;
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, &entry->participant);
    fc_message_put_hash(&arguments, &entry->entry.key_hash);
    const enum fc_err err = fc_client_answer(client, FC_VERB_LIFTED, &arguments, &answer);
    entry->lifted = fc_json_bool_of(answer, "lifted");
    fc_json_free(answer);
    return err;
}

enum fc_err fc_client_decision_details(struct fc_client *client, const struct fc_hash *record,
                                       struct fc_json_value **answer,
                                       struct fc_decision_details *out)
{
    struct fc_buf arguments = {};
    fc_pack_array(&arguments, 1);
    fc_message_put_hash(&arguments, record);
    const enum fc_err err = fc_client_answer(client, FC_VERB_DECISION, &arguments, answer);
    *out = (struct fc_decision_details){
        .received = {.time_ms = fc_json_uint_of(*answer, "received_ms"),
                     .exact = fc_json_bool_of(*answer, "received_exact")},
        .key = fc_json_span_of(*answer, "key"),
        .imposed = (enum fc_imposed)fc_json_uint_of(*answer, "imposed")};
    return err == FC_E_MISSING ? FC_OK : err;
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
    struct fc_json_value *answer;
    const enum fc_err err = fc_client_answer(client, FC_VERB_RULESET, nullptr, &answer);
    *hash = fc_json_hash_of(answer, "rules");
    fc_json_free(answer);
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
