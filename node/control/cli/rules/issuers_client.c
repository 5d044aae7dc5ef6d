#include "node/control/cli/rules/issuers_client.h"

#include <limits.h>

#include "node/control/cli/rules/rules_client.h"
#include "node/os/terminal.h"
#include "store/core/ledger/rules.h"

/* Sets the message for a malformed list. `detail` may quote the list, whose text anyone can choose,
 * so it is first made safe for a terminal. */
static void set_malformed(const char *detail, struct fc_error *error)
{
    char safe[FC_ERROR_TEXT_BYTES] = "";
    FILE *stream = fmemopen(safe, sizeof safe - 1, "w");
    if (stream) {
        fc_terminal_put(stream, fc_span_str(detail), INT_MAX, false);
        (void)fclose(stream);
    }
    (void)fc_error_set(error, FC_E_FORMAT, "the list of issuers is malformed: %s", safe);
}

/* Sets the list's state and, if the list cannot be used, the matching message. `detail` is used
 * only for FC_ISSUERS_MALFORMED. */
static void set_state(struct fc_issuers *issuers, enum fc_issuers_state state, const char *detail,
                      struct fc_error *error)
{
    issuers->state = state;
    if (state == FC_ISSUERS_NONE)
        (void)fc_error_set(error, FC_E_MISSING, "the rules name no trusted issuers");
    else if (state == FC_ISSUERS_UNAVAILABLE)
        (void)fc_error_set(error, FC_E_AGAIN, "the list of issuers has not reached this node yet");
    else if (state == FC_ISSUERS_MALFORMED)
        set_malformed(detail, error);
}

static enum fc_err call_failed(struct fc_client *client, enum fc_err err, struct fc_issuers *out,
                               struct fc_error *error)
{
    out->state = FC_ISSUERS_UNAVAILABLE;
    return fc_error_set(error, err, "cannot read the list of issuers: %s",
                        fc_client_explain(client, err));
}

enum fc_err fc_client_issuers(struct fc_client *client, const struct fc_hash *manifest,
                              struct fc_issuers *out, struct fc_error *error)
{
    struct fc_buf data = {};
    /* This message stands if fetching the list fails; the parser has messages of its own. */
    struct fc_error detail = {.text = "its pieces do not match its manifest"};
    *out = (struct fc_issuers){};
    enum fc_err err = fc_client_section(client, manifest, &data);
    if (err == FC_OK)
        err = fc_issuers_parse(fc_buf_span(&data), out, &detail);
    fc_buf_finish(&data);
    if (err == FC_E_MISSING)
        set_state(out, FC_ISSUERS_UNAVAILABLE, nullptr, error);
    else if (err == FC_E_FORMAT || err == FC_E_BOUND || err == FC_E_SIGNATURE)
        set_state(out, FC_ISSUERS_MALFORMED, detail.text, error);
    else if (err != FC_OK)
        return call_failed(client, err, out, error);
    return FC_OK;
}

/* Fetches the issuers that "count": those whose attestations the node accepts now. */
enum fc_err fc_client_counting_issuers(struct fc_client *client, struct fc_issuers *out,
                                       struct fc_error *error)
{
    struct fc_unpack in;
    enum fc_err err = fc_client_call(client, FC_VERB_ISSUERS, nullptr, &in);
    if (err != FC_OK)
        return call_failed(client, err, out, error);
    /* The response is [state, list]. */
    fc_unpack_array(&in, 2, 2);
    const uint64_t state = fc_unpack_uint(&in, FC_ISSUERS_MALFORMED);
    const struct fc_span data = fc_unpack_bin(&in, FC_RESPONSE_BYTES_MAX);
    err = fc_unpack_end(&in);
    if (err == FC_OK)
        err = fc_issuers_parse(data, out, nullptr);
    if (err != FC_OK)
        return call_failed(client, err, out, error);
    set_state(out, (enum fc_issuers_state)state,
              "this release cannot read one of the versions that the dispute concerns", error);
    return FC_OK;
}

enum fc_err fc_client_issuers_in_force(struct fc_client *client, const struct fc_ledger *ledger,
                                       struct fc_issuers *out, struct fc_error *error)
{
    const struct fc_hash name = fc_key_hash(fc_span_str(FC_ISSUERS_SECTION));
    struct fc_ruling ruling = {};
    bool disputed = false;
    *out = (struct fc_issuers){};

    /* Find the governors' rule for the list. A rule for the whole federation is filed under the
     * federation's id, which is the hash of the first charter. */
    if (fc_ledger_charter(ledger, &disputed))
        ruling =
            fc_ledger_ruling(ledger, &fc_ledger_charter_version(ledger, 1)->record.hash, &name);
    if (!ruling.held || ruling.rule.kind != FC_RULE_SECTION) {
        set_state(out, FC_ISSUERS_NONE, nullptr, error);
        return FC_OK;
    }

    /* During a dispute, the node must compare several versions of the list. Otherwise the rule
     * names the list: a rule is stored as a takedown record, whose `commitment` is the hash of the
     * list's manifest. */
    if (disputed)
        return fc_client_counting_issuers(client, out, error);
    return fc_client_issuers(client, &ruling.held->takedown.commitment, out, error);
}
