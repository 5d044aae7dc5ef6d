/* Reads the command line of `fedcat rules issuer`, and the key files that it names.
 *
 * An issuer is trusted to attest certification schemes, such as ISO 27001. It is either a DID
 * (decentralised identifier), whose keys sign labels, or a participant, which publishes a register
 * in its feed and needs no other keys. */
#include <unistd.h>

#include "node/cmd/governance/issuers.h"
#include "node/formats/vc_jwt/did.h"
#include "node/formats/vc_jwt/public_keys.h"
#include "node/governance/governance.h"
#include "store/model/codes/schemes.h"
#include "store/model/description/rates_entry.h"
#include "store/util/ascii.h"
#include "store/util/os/file.h"
#include "store/util/text.h"
#include "store/util/text_encoding.h"

static bool is_did(const char *text)
{
    return strncmp(text, "did:", 4) == 0;
}

/* Whether `text`, which starts with "did:", is a DID without path, query or fragment (DID Core 1.0,
 * section 3.1). */
static bool is_plain_did(const char *text)
{
    static const char method_chars[] = "abcdefghijklmnopqrstuvwxyz0123456789";
    static const char did_chars[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_:%";
    const size_t len = strlen(text), method_len = strspn(text + 4, method_chars);
    return method_len > 0 && text[4 + method_len] == ':' && strspn(text, did_chars) == len &&
           text[len - 1] != ':';
}

/* Treats an extra argument as a further value of --scheme or --keys, as in `--keys *.json`. */
static void add_extra_argument(struct fc_issuer_edit *edit, const char *word,
                               struct argp_state *state)
{
    const bool is_scheme = fc_code_find(FC_CODES_SCHEME, fc_span_str(word)) != nullptr;
    /* After --keys the word is taken as a file, unless it names a scheme and no such file
     * exists. */
    const bool is_file = edit->key_file_count > 0 && (!is_scheme || access(word, F_OK) == 0);
    if (is_file && edit->key_file_count < FC_ISSUER_KEYS_MAX)
        edit->key_files[edit->key_file_count++] = word;
    else if (!is_file && edit->scheme_count < FC_ISSUER_SCHEMES_MAX)
        edit->schemes[edit->scheme_count++] = word;
    else
        argp_error(state, "an issuer has at most %d keys and %d schemes", FC_ISSUER_KEYS_MAX,
                   FC_ISSUER_SCHEMES_MAX);
}

/* Checks that --name and --keys suit the kind of issuer that is added. */
static void check_add(const struct fc_issuer_edit *edit, struct argp_state *state)
{
    const char *id = edit->issuer;
    const bool has_keys = edit->key_file_count > 0;
    if (!is_did(id) && has_keys)
        argp_error(state, "--keys goes with a DID; a participant signs its register with its feed");
    else if (!is_did(id))
        return;
    else if (!is_plain_did(id) || strlen(id) > FC_ISSUER_ID_BYTES_MAX)
        argp_error(state,
                   "invalid DID: expected did:METHOD:NAME of at most %d bytes, without a fragment",
                   FC_ISSUER_ID_BYTES_MAX);
    else if (!edit->name)
        argp_error(state, "missing --name: what buyers should call this issuer");
    else if (fc_did_is_self_contained(id) && has_keys)
        argp_error(state, "this DID contains its key: leave out --keys");
    else if (!fc_did_is_self_contained(id) && !has_keys)
        argp_error(state, "missing --keys: get the DID document or public key from the issuer; "
                          "keys are never fetched or taken from the catalogue");
}

void fc_issuer_edit_check(struct fc_issuer_edit *edit, char *const *words, int count,
                          struct argp_state *state)
{
    static const char *const actions[] = {"add", "remove", "list", nullptr};
    fc_cli_check_subcommand(state, count > 0 ? words[0] : nullptr, actions);
    edit->action = (enum fc_issuer_action)fc_span_index(fc_span_str(words[0]), actions);
    edit->issuer = count > 1 ? words[1] : nullptr;
    if (edit->action == FC_ISSUER_LIST && (count > 1 || edit->amend || edit->fresh))
        argp_error(state, "expected issuer list, without --amend or --fresh");
    if (edit->action == FC_ISSUER_REMOVE && count != 2)
        argp_error(state, "expected issuer remove ISSUER");
    if (edit->action != FC_ISSUER_ADD)
        return;
    if (!edit->issuer || edit->scheme_count == 0) {
        argp_error(state, "expected issuer add DID|PARTICIPANT --scheme CODE");
        return;
    }
    for (int i = 2; i < count; i++)
        add_extra_argument(edit, words[i], state);
    check_add(edit, state);
}

static enum fc_exit add_scheme(struct fc_cli *cli, struct fc_span text, bool is_mirror,
                               struct fc_issuer *issuer)
{
    static const struct fc_code rates = {.code = FC_RATES_SCHEME};
    const bool is_rates = is_mirror && fc_ascii_eq(text, FC_RATES_SCHEME);
    const struct fc_code *scheme = is_rates ? &rates : fc_scheme_find_exact(text);
    if (!scheme) {
        fc_cli_warn(cli,
                    "unknown scheme \"%.*s\": give one such as gaia-x-l2, iso-27001, secnumcloud, "
                    "hds or c5",
                    (int)text.len, (const char *)text.data);
        return FC_EXIT_USAGE;
    }
    for (uint32_t i = 0; i < issuer->scheme_count; i++)
        if (strcmp(issuer->schemes[i], scheme->code) == 0)
            return FC_EXIT_OK;
    if (issuer->scheme_count == FC_ISSUER_SCHEMES_MAX) {
        fc_cli_warn(cli, "an issuer has at most %d schemes: name a family instead of its editions",
                    FC_ISSUER_SCHEMES_MAX);
        return FC_EXIT_USAGE;
    }
    issuer->schemes[issuer->scheme_count++] = scheme->code;
    return FC_EXIT_OK;
}

enum fc_exit fc_issuer_edit_read_schemes(const struct fc_issuer_edit *edit, struct fc_cli *cli,
                                         bool is_mirror, struct fc_issuer *issuer)
{
    enum fc_exit status = FC_EXIT_OK;
    for (uint32_t i = 0; i < edit->scheme_count && status == FC_EXIT_OK; i++) {
        struct fc_span rest = fc_span_str(edit->schemes[i]);
        do
            status = add_scheme(cli, fc_span_take(&rest, ','), is_mirror, issuer);
        while (rest.len > 0 && status == FC_EXIT_OK);
    }
    return status;
}

struct key_reader {
    struct fc_issuer *issuer;
    struct fc_error error;
};

/* Adds a key to the issuer, unless the issuer already has it. */
static enum fc_err add_key(void *ctx, const struct fc_json_view *jwk)
{
    struct key_reader *reader = ctx;
    struct fc_issuer *issuer = reader->issuer;
    struct fc_issuer_key key = {.jwk = jwk};
    const enum fc_err err = fc_issuer_key_fingerprint(jwk, key.fingerprint);
    if (err != FC_OK)
        return err;
    for (uint32_t i = 0; i < issuer->key_count; i++)
        if (strcmp(issuer->keys[i].fingerprint, key.fingerprint) == 0)
            return FC_OK;
    if (issuer->key_count == FC_ISSUER_KEYS_MAX)
        return fc_error_set(&reader->error, FC_E_FORMAT,
                            "an issuer has at most %d keys: give only those that sign labels",
                            FC_ISSUER_KEYS_MAX);
    issuer->keys[issuer->key_count++] = key;
    return FC_OK;
}

static enum fc_err read_key_file(const struct fc_public_keys *keys, const char *path,
                                 const char *did)
{
    struct fc_buf bytes = {}, decoded = {};
    struct fc_span text;
    enum fc_err err = fc_file_read(path, FC_CONTENT_BYTES_MAX, &bytes);
    if (err == FC_OK)
        err = fc_decode(fc_buf_span(&bytes), &decoded, &text);
    if (err == FC_OK)
        err = fc_public_keys_of_file(keys, text, did);
    fc_buf_finish(&bytes);
    fc_buf_finish(&decoded);
    return err;
}

/* Reads the issuer's keys from the --keys files. If there are none, check_add has made sure that
 * the DID itself contains the key, as a did:key does. */
static enum fc_exit read_keys(const struct fc_issuer_edit *edit, struct fc_cli *cli,
                              struct fc_arena *arena, struct fc_issuer *issuer)
{
    struct key_reader reader = {.issuer = issuer};
    const struct fc_public_keys keys = {arena, add_key, &reader, &reader.error};
    const char *source = issuer->id;
    enum fc_err err = FC_OK;
    if (edit->key_file_count == 0)
        err = fc_public_keys_of_did(&keys, issuer->id);
    for (uint32_t i = 0; i < edit->key_file_count && err == FC_OK; i++) {
        source = edit->key_files[i];
        err = read_key_file(&keys, source, issuer->id);
    }
    if (err == FC_OK)
        return FC_EXIT_OK;
    if (!reader.error.text[0])
        return fc_cli_fail(cli, err, "%s", source);
    fc_cli_warn(cli, "%s: %s", source, reader.error.text);
    return FC_EXIT_USAGE;
}

/* Finds the participant that the user's text in `issuer->id` names, and replaces that text with the
 * full id. */
static enum fc_exit read_participant(struct fc_cli *cli, const struct fc_ledger *ledger,
                                     struct fc_arena *arena, struct fc_issuer *issuer)
{
    struct fc_participant member;
    const enum fc_exit status = fc_governance_participant(cli, ledger, issuer->id, &member);
    if (status != FC_EXIT_OK)
        return status;
    issuer->is_participant = true;
    issuer->participant = member.id;
    issuer->id = fc_arena_copy(arena, fc_span_str(fc_hex_of(&member.id)));
    if (!issuer->name)
        issuer->name = fc_arena_copy(arena, member.certificate->certificate.name);
    if (issuer->id && issuer->name)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, FC_E_NOMEM, "the issuer");
}

enum fc_exit fc_issuer_edit_read(const struct fc_issuer_edit *edit, struct fc_cli *cli,
                                 const struct fc_ledger *ledger, struct fc_arena *arena,
                                 struct fc_issuer *out)
{
    *out = (struct fc_issuer){.id = edit->issuer, .name = edit->name};
    enum fc_exit status = fc_issuer_edit_read_schemes(edit, cli, false, out);
    if (status != FC_EXIT_OK)
        return status;
    if (is_did(edit->issuer))
        status = read_keys(edit, cli, arena, out);
    else
        status = read_participant(cli, ledger, arena, out);
    if (status != FC_EXIT_OK || fc_text_valid(fc_span_str(out->name), 1, FC_ISSUER_NAME_BYTES_MAX))
        return status;
    fc_cli_warn(cli, "give a --name of 1 to %d bytes, without control characters",
                FC_ISSUER_NAME_BYTES_MAX);
    return FC_EXIT_USAGE;
}
