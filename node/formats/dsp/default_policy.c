/* Default policy: the operator's ODRL policy for documents that have none. The file is converted
 * once to the Dataspace Protocol's form, a JSON array with one offer: [{"@id":"...", ...}]. An
 * offer belongs to one dataset, so each dataset then gets a copy of that text with its own
 * identifier. */
#include <string.h>

#include "node/formats/dsp/policy.h"
#include "store/util/os/file.h"

enum { FILE_BYTES_MAX = 64 * 1024 };

/* Converts the file by treating it as the only policy of a dummy entry, and appends the array to
 * `out`. `compact` is the file's JSON on one line. */
static enum fc_err read_default(struct fc_span compact, struct fc_buf *out, struct fc_error *error)
{
    const struct fc_statements_options options = {.strict = false};
    /* `shared` says that the policy is for many datasets, so its own identifier cannot be the
     * offer's. A new one is derived from `seed`. */
    const struct fc_dsp_own own = {.shared = true, .seed = compact};
    struct fc_statements statements;
    struct fc_dsp_scratch scratch = {};
    struct fc_dsp_policies policies = {.count = 0};
    struct fc_dsp_property property = {.local = "hasPolicy"};
    const struct fc_dsp_value entry = {.kind = FC_DSP_NODE, .properties = &property};

    enum fc_err err = fc_statements_read(compact, &options, &scratch.arena, &statements, nullptr);
    if (err == FC_OK) {
        property.values = fc_dsp_policy_frame(&scratch, &statements, nullptr);
        if (scratch.failed)
            err = FC_E_NOMEM;
        else
            err = fc_dsp_policies_write(&scratch, &entry, &own, fc_span_str("default"), &policies);
    } else if (err != FC_E_NOMEM) {
        err = FC_OK; /* reported below */
    }

    /* `count` policies were found, and `written` of them could be converted. `why` explains the
     * first that could not. */
    if (err == FC_OK && (policies.count != 1 || policies.written != 1)) {
        err = fc_error_set(
            error, FC_E_FORMAT,
            "not a valid ODRL offer (%s): it needs a permission or prohibition with an "
            "action, no target, and constraints with leftOperand, operator and rightOperand",
            policies.why ? policies.why : "exactly one policy is required");
    }
    if (err == FC_OK) {
        fc_buf_append(out, policies.offers.data, policies.offers.len);
        err = fc_buf_check(out);
    }
    fc_dsp_policies_finish(&policies);
    fc_dsp_scratch_finish(&scratch);
    return err;
}

enum fc_err fc_dsp_policy_default(struct fc_span file, struct fc_buf *out, struct fc_error *error)
{
    struct fc_json_value *value = nullptr;
    struct fc_error parse_error = {};
    struct fc_buf compact = {};
    enum fc_err err = fc_json_parse(file, &value, &parse_error);
    if (err != FC_OK)
        return fc_error_set(error, err, "line %u, column %u: %s", parse_error.line,
                            parse_error.column, parse_error.text);
    /* An array of one policy is accepted too. */
    err = fc_json_dump(fc_json_count(value) == 1 ? fc_json_at(value, 0) : value, &compact);
    if (err == FC_OK)
        err = read_default(fc_buf_span(&compact), out, error);
    fc_json_free(value);
    fc_buf_finish(&compact);
    return err;
}

enum fc_err fc_dsp_policy_load(const char *path, struct fc_buf *out, struct fc_error *error)
{
    struct fc_buf file = {};
    struct fc_error cause = {};
    enum fc_err err = fc_file_read(path, FILE_BYTES_MAX, &file);
    if (err == FC_OK)
        err = fc_dsp_policy_default(fc_buf_span(&file), out, &cause);
    if (err != FC_OK) {
        (void)fc_error_set(error, err, "dsp_default_policy: %s: %s", path,
                           cause.text[0] ? cause.text : fc_file_err_text(err));
    }
    fc_buf_finish(&file);
    return err;
}

/* `policy` is JSON text that starts with its offer's identifier. This copies it, with an identifier
 * for the dataset `key` in place of that one. */
enum fc_err fc_dsp_policy_default_write(struct fc_json *json, struct fc_span policy,
                                        struct fc_span key)
{
    static const char prefix[] = "[{\"@id\":\"";
    struct fc_buf offers = {};
    /* The copy consists of the prefix, the new identifier, and everything from the old identifier's
     * closing quotation mark. */
    struct fc_span rest = fc_span(policy.data + sizeof prefix - 1, policy.len - sizeof prefix + 1);
    const uint8_t *id_end = memchr(rest.data, '"', rest.len);
    fc_buf_append(&offers, prefix, sizeof prefix - 1);
    enum fc_err err = fc_dsp_offer_id(key, policy, nullptr, &offers);
    fc_buf_append(&offers, id_end, rest.len - (size_t)(id_end - rest.data));
    if (err == FC_OK)
        err = fc_buf_check(&offers);
    if (err == FC_OK)
        fc_json_made(json, "hasPolicy", fc_buf_span(&offers)); /* inserts the JSON verbatim */
    fc_buf_finish(&offers);
    return err;
}
