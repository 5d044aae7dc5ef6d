#include "node/control/cli/rules/registers_client.h"

#include "node/control/cli/answer.h"

static void pack_row(struct fc_buf *out, const struct fc_register_row *row)
{
    fc_pack_array(out, 2 + row->company_numbers.count);
    fc_pack_bin(out, fc_span_str(row->holder_name ? row->holder_name : ""));
    fc_pack_bin(out, fc_span_str(row->website ? row->website : ""));
    for (uint32_t i = 0; i < row->company_numbers.count; i++)
        fc_pack_bin(out, fc_span_str(row->company_numbers.items[i]));
}

static enum fc_err request_holders(struct fc_client *client,
                                   const struct fc_holder_request *requests, uint32_t count)
{
    struct fc_buf arguments = {};
    struct fc_json_value *answer;
    fc_pack_array(&arguments, 1);
    fc_pack_array(&arguments, count);
    for (uint32_t i = 0; i < count; i++)
        pack_row(&arguments, requests[i].row);
    enum fc_err err = fc_client_answer(client, FC_VERB_ROW_HOLDERS, &arguments, &answer);
    for (uint32_t i = 0; i < count && err == FC_OK; i++) {
        const char *holder = fc_json_as_text(fc_json_at(fc_json_get(answer, "holders"), i));
        err = holder ? fc_cli_hash(holder, requests[i].holder) : FC_E_FORMAT;
    }
    fc_json_free(answer);
    return err;
}

enum fc_err fc_client_row_holders(struct fc_client *client,
                                  const struct fc_holder_request *requests, size_t count)
{
    struct fc_holder_request open[FC_ROW_HOLDERS_MAX];
    uint32_t open_count = 0;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        *requests[i].holder = requests[i].row->holder;
        if (fc_hash_is_zero(requests[i].holder))
            open[open_count++] = requests[i];
        if (open_count == FC_ROW_HOLDERS_MAX || (open_count > 0 && i + 1 == count)) {
            err = request_holders(client, open, open_count);
            open_count = 0;
        }
    }
    return err;
}

enum fc_err fc_client_linked_digest(struct fc_client *client, const struct fc_hash *participant,
                                    const char *key, struct fc_hash *out)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    struct fc_buf arguments = {};
    struct fc_json_value *answer;
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, participant);
    fc_message_put_hash(&arguments, &key_hash);
    const enum fc_err err = fc_client_answer(client, FC_VERB_LINKED_DIGEST, &arguments, &answer);
    *out = fc_json_hash_of(answer, "digest");
    fc_json_free(answer);
    return err;
}

enum fc_err fc_client_mirrors(struct fc_client *client, struct fc_mirrors *out)
{
    struct fc_unpack in;
    *out = (struct fc_mirrors){};
    enum fc_err err = fc_client_call(client, FC_VERB_MIRRORS, nullptr, &in);
    if (err != FC_OK)
        return err;
    fc_unpack_array(&in, 1, 1);
    const struct fc_span data = fc_unpack_bin(&in, FC_RESPONSE_BYTES_MAX);
    err = fc_unpack_end(&in);
    return err == FC_OK ? fc_mirrors_parse(data, out, nullptr) : err;
}
