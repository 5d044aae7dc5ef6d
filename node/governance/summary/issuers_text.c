#include "node/governance/summary/issuers_text.h"

#include <limits.h>

#include "node/formats/vc_jwt/public_keys.h"
#include "node/os/terminal.h"
#include "store/util/append.h"

static void print_escaped(FILE *out, const char *text)
{
    fc_terminal_put(out, fc_span_str(text), INT_MAX, false);
}

static void print_schemes(const struct fc_issuer *issuer, const struct fc_issuer *before,
                          const char *indent, FILE *out)
{
    fprintf(out, "%smay attest ", indent);
    for (uint32_t i = 0; i < issuer->scheme_count; i++) {
        fputs(i > 0 ? ", " : "", out);
        print_escaped(out, issuer->schemes[i]);
        fputs(fc_issuer_has_scheme(before, issuer->schemes[i]) ? "" : " (new)", out);
    }
    for (uint32_t i = 0; i < before->scheme_count; i++) {
        if (fc_issuer_has_scheme(issuer, before->schemes[i]))
            continue;
        fputs(", ", out);
        print_escaped(out, before->schemes[i]);
        fputs(" (removed)", out);
    }
    fputc('\n', out);
}

static void print_keys(const struct fc_issuer *issuer, const struct fc_issuer *before,
                       const char *indent, FILE *out)
{
    for (uint32_t i = 0; i < issuer->key_count; i++) {
        const char *key = issuer->keys[i].fingerprint;
        fprintf(out, "%skey %s%s\n", indent, key, fc_issuer_has_key(before, key) ? "" : " (new)");
    }
    for (uint32_t i = 0; i < before->key_count; i++)
        if (!fc_issuer_has_key(issuer, before->keys[i].fingerprint))
            fprintf(out, "%skey %s (removed)\n", indent, before->keys[i].fingerprint);
}

void fc_issuer_print(const struct fc_issuer *issuer, const struct fc_issuer *before,
                     const char *indent, FILE *out)
{
    /* Compared with itself, the issuer shows no changes. */
    if (!before)
        before = issuer;
    print_escaped(out, issuer->name);
    if (strcmp(issuer->name, before->name) != 0) {
        fprintf(out, "\n%sformerly ", indent);
        print_escaped(out, before->name);
    }
    fprintf(out, "\n%s%s", indent, issuer->is_participant ? "register of participant " : "");
    print_escaped(out, issuer->id);
    fputc('\n', out);
    print_schemes(issuer, before, indent, out);
    print_keys(issuer, before, indent, out);
}

void fc_issuer_json(const struct fc_issuer *issuer, struct fc_json *json)
{
    fc_json_text(json, "name", issuer->name);
    fc_json_text(json, issuer->is_participant ? "participant" : "id", issuer->id);
    fc_json_array(json, "schemes");
    for (uint32_t i = 0; i < issuer->scheme_count; i++)
        fc_json_text(json, nullptr, issuer->schemes[i]);
    fc_json_end(json);
    fc_json_array(json, "keys");
    for (uint32_t i = 0; i < issuer->key_count; i++)
        fc_json_text(json, nullptr, issuer->keys[i].fingerprint);
    fc_json_end(json);
}

/* For an issuer that is a participant, appends a warning if the ledger disagrees with the list of
 * issuers. Otherwise appends nothing. */
static void append_participant_problem(const struct fc_issuer *issuer,
                                       const struct fc_ledger *ledger, struct fc_buf *out)
{
    struct fc_participant member;
    if (fc_ledger_participant(ledger, &issuer->participant, &member) != FC_OK) {
        fc_buf_format(out, "\"%s\" is no member that this node knows", issuer->name);
        return;
    }
    const struct fc_span certified = member.certificate->certificate.name;
    if (member.revocation)
        fc_buf_format(out, "\"%s\" is revoked, so its register does not count", issuer->name);
    else if (!fc_span_eq(certified, fc_span_str(issuer->name)))
        fc_buf_format(out, "\"%s\" is the member whose certified name is \"%.*s\"", issuer->name,
                      (int)certified.len, (const char *)certified.data);
}

static void flush_warning(struct fc_buf *sentence, fc_issuer_warn *warn, void *ctx)
{
    if (sentence->len > 0)
        warn(ctx, fc_buf_span(sentence));
    fc_buf_clear(sentence);
}

void fc_issuer_warnings(const struct fc_issuer *issuer, const struct fc_ledger *ledger,
                        fc_issuer_warn *warn, void *ctx)
{
    struct fc_buf sentence = {};
    if (issuer->is_participant)
        append_participant_problem(issuer, ledger, &sentence);
    flush_warning(&sentence, warn, ctx);
    for (uint32_t i = 0; i < issuer->scheme_count; i++) {
        const char *code = issuer->schemes[i];
        const struct fc_code *known = fc_code_find(FC_CODES_SCHEME, fc_span_str(code));
        if (!known || strcmp(known->code, code) != 0)
            fc_buf_format(&sentence, "this release has no scheme with the code \"%s\"", code);
        flush_warning(&sentence, warn, ctx);
    }
    for (uint32_t i = 0; i < issuer->key_count; i++) {
        if (!fc_public_key_is_usable(issuer->keys[i].jwk))
            fc_buf_format(&sentence, "this release cannot use the key %s",
                          issuer->keys[i].fingerprint);
        flush_warning(&sentence, warn, ctx);
    }
    fc_buf_finish(&sentence);
}

void fc_issuer_print_warning(void *out, struct fc_span sentence)
{
    fputs("    WARNING: ", out);
    fc_terminal_put(out, sentence, INT_MAX, false);
    fputc('\n', out);
}
