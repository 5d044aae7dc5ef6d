#include "node/control/cli/rules/signature.h"

#include "node/control/cli/rules/issuers_client.h"
#include "node/control/render/show.h"
#include "node/control/rpc/signature.h"
#include "node/formats/vc_proofs/credential_status.h"
#include "node/formats/vc_proofs/proofs.h"
#include "node/formats/vc_proofs/trusted_roots.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "node/state/config/config.h"

/* -- entries under a key ----------------------------------------------------------------------- */

struct search {
    struct fc_client *client;
    fc_signature_entry_fn *each;
    void *to;
};

static enum fc_err read_entry(void *ctx, const struct fc_message_entry *entry)
{
    struct search *search = ctx;
    struct fc_buf content = {0};
    if (entry->hidden || entry->entry.status != FC_STATUS_ACTIVE)
        return FC_OK;
    enum fc_err err =
        fc_client_content(search->client, &entry->participant, &entry->entry.key_hash, &content);
    if (err == FC_OK)
        err = search->each(search->to, &entry->participant, fc_buf_span(&content));
    fc_buf_finish(&content);
    return err == FC_E_MISSING || err == FC_E_WITHHELD ? FC_OK : err;
}

static enum fc_err read_entries(void *client, struct fc_span key, fc_signature_entry_fn *each,
                                void *to)
{
    struct search search = {client, each, to};
    enum fc_err err = fc_client_find(client, NULL, key, read_entry, &search);
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err add_candidate(void *client, const struct fc_hash *participant,
                                 struct fc_span content, struct fc_did_choice *choice)
{
    struct fc_message_participant message;
    struct fc_show_participant about = {0};
    enum fc_err err = fc_client_participant(client, participant, &message);
    if (err != FC_OK)
        return err;
    fc_show_participant_read(&message, &about);
    return fc_did_choice_add(choice, content, about.certificate.name, about.certificate.url);
}

/* -- what is said of a document ---------------------------------------------------------------- */

struct fc_roots *fc_signature_roots(struct fc_cli *cli)
{
    struct fc_config *config = NULL;
    struct fc_roots *roots = NULL;
    struct fc_error fault = {0};
    if (fc_config_load(&cli->home, &config, &fault) == FC_OK &&
        fc_roots_load(config->credential_roots, &roots, &fault) != FC_OK)
        fc_cli_warn(cli, "%s", fault.text);
    fc_config_free(config);
    return roots;
}

enum fc_err fc_signature_check(struct fc_client *client, struct fc_span content,
                               const struct fc_roots *roots, struct fc_credential *out)
{
    const uint64_t now_ms = fc_clock_wall_ms();
    struct fc_signature_store store = {client, read_entries, add_candidate};
    const struct fc_credential_resolver resolver = {&store, fc_signature_find_did,
                                                    fc_proofs_check_found, roots, now_ms};
    const struct fc_standing_source source = {&store, fc_signature_find_entries, &resolver, now_ms};
    enum fc_err err = fc_credential_check(content, &resolver, now_ms, out);
    if (err == FC_OK)
        err = fc_standing_check(&source, content, out);
    if (err != FC_OK || !fc_signature_needs_issuers(out))
        return err;
    struct fc_issuers issuers = {0};
    struct fc_error fault;
    if (fc_client_counting_issuers(client, &issuers, &fault) == FC_OK)
        err = fc_signature_try_issuers(&store, &issuers, content, now_ms, out);
    fc_issuers_finish(&issuers);
    return err;
}

static const char *period_name(enum fc_credential_period period)
{
    switch (period) {
    case FC_CREDENTIAL_CURRENT:
        return "current";
    case FC_CREDENTIAL_NOT_YET:
        return "not yet valid";
    case FC_CREDENTIAL_EXPIRED:
        return "expired";
    }
    return "?";
}

static void add_text(struct fc_json *json, const char *key, const char *text)
{
    fc_json_text(json, key, text[0] ? text : NULL);
}

static void add_why(struct fc_json *json, const struct fc_credential *credential)
{
    add_text(json, "why", credential->why);
    fc_json_text(json, "why_code", fc_credential_code_name(credential->code));
    fc_json_object(json, "why_about");
    for (unsigned at = 0; fc_credential_about_name(credential->code, at); at++)
        fc_json_text(json, fc_credential_about_name(credential->code, at), credential->about[at]);
    fc_json_end(json);
}

static void add_chain(struct fc_json *json, const struct fc_chain *chain)
{
    fc_json_text(json, "certificate", chain->count > 0 ? chain->subjects[0] : NULL);
    if (chain->address[0])
        fc_json_text(json, "certificates_url", chain->address);
    if (chain->state == FC_CHAIN_NONE)
        return;
    fc_json_text(json, "certificates_state", fc_chain_state_name(chain->state));
    fc_json_array(json, "certificates");
    for (uint32_t i = 0; i < chain->count; i++)
        fc_json_text(json, NULL, chain->subjects[i]);
    fc_json_end(json);
}

static void add_standing(struct fc_json *json, const struct fc_standing *standing)
{
    if (standing->state == FC_STANDING_NONE)
        return;
    fc_json_text(json, "status", fc_standing_state_name(standing->state));
    fc_json_text(json, "status_why", fc_standing_gap_name(standing->gap));
    fc_json_text(json, "status_list", standing->list);
}

bool fc_signature_is_valid(const struct fc_credential *credential)
{
    return credential->state == FC_CREDENTIAL_VERIFIED &&
           credential->period == FC_CREDENTIAL_CURRENT &&
           credential->standing.state < FC_STANDING_SUSPENDED;
}

void fc_signature_json(struct fc_json *json, const struct fc_credential *credential)
{
    fc_json_object(json, "signature");
    fc_json_text(json, "state", fc_credential_state_name(credential->state));
    add_why(json, credential);
    if (credential->state != FC_CREDENTIAL_UNSIGNED) {
        add_text(json, "issuer", credential->issuer);
        add_text(json, "key_id", credential->key_id);
        add_text(json, "algorithm", credential->algorithm);
        add_chain(json, &credential->chain);
        add_text(json, "key_published_by", credential->source.text);
        fc_json_bool(json, "key_vouched", credential->source.vouched);
        if (credential->source.listed)
            fc_json_bool(json, "key_listed", true);
        fc_json_time(json, "valid_from", credential->valid_from_ms);
        fc_json_time(json, "valid_until", credential->valid_until_ms);
        fc_json_text(json, "period", period_name(credential->period));
        fc_json_bool(json, "valid", fc_signature_is_valid(credential));
        fc_json_uint(json, "signatures", credential->tokens);
    }
    add_standing(json, &credential->standing);
    fc_json_end(json);
}

static void print_line(FILE *out, const char *name, const char *text)
{
    if (!text[0])
        return;
    fprintf(out, "%-14s", name);
    fc_terminal_put(out, fc_span_str(text), FC_KEY_BYTES_MAX, false);
    fputc('\n', out);
}

static void print_chain(const struct fc_chain *chain, FILE *out)
{
    static const char *const says[] = {
        [FC_CHAIN_NONE] = "",
        [FC_CHAIN_UNJUDGED] = "", /* as ever */
        [FC_CHAIN_TRUSTED] = "leads to a root that this node trusts",
        [FC_CHAIN_UNTRUSTED] = "does not lead to a root that this node trusts",
        [FC_CHAIN_EXPIRED] = "a certificate has expired or is not yet valid",
        [FC_CHAIN_OTHER_KEY] = "the certificate is for a different key",
        [FC_CHAIN_UNREADABLE] = "cannot be parsed",
    };
    for (uint32_t i = 0; i < chain->count; i++)
        print_line(out, i == 0 ? "  certificate" : "  issued by", chain->subjects[i]);
    print_line(out, "  chain", says[chain->state]);
    print_line(out, "  not fetched", chain->address);
}

static void print_standing(const struct fc_standing *standing, FILE *out)
{
    static const char *const gaps[FC_STANDING_GAPS] = {
        [FC_STANDING_MISSING] = "the list is not in the replica",
        [FC_STANDING_FORM] = "the entry is not a status list",
        [FC_STANDING_SIGNER] = "the list is not signed by the issuer",
        [FC_STANDING_PERIOD] = "the list has expired or is not yet valid",
        [FC_STANDING_UNVOUCHED] = "the list's key is not known to belong to the issuer",
        [FC_STANDING_PLACE] = "the list has no position for this credential",
        [FC_STANDING_MANY] = "the document names more status lists than are checked",
    };
    if (standing->state == FC_STANDING_NONE)
        return;
    fprintf(out, "%-14s%s%s", "  status", fc_standing_state_name(standing->state),
            standing->list[0] ? ", according to the list " : "");
    fc_terminal_put(out, fc_span_str(standing->list), FC_KEY_BYTES_MAX, false);
    fprintf(out, "%s%s\n", standing->gap ? ": " : "", standing->gap ? gaps[standing->gap] : "");
}

void fc_signature_print(const struct fc_credential *credential, FILE *out)
{
    const struct fc_credential_source *source = &credential->source;
    fprintf(out, "%-14s%s", "signature", fc_credential_state_name(credential->state));
    if (credential->why[0]) {
        fputs(": ", out);
        fc_terminal_put(out, fc_span_str(credential->why), FC_CREDENTIAL_WHY_BYTES, false);
    }
    fputc('\n', out);
    print_standing(&credential->standing, out);
    if (credential->state == FC_CREDENTIAL_UNSIGNED)
        return;
    print_line(out, "  key", credential->key_id);
    print_line(out, "  algorithm", credential->algorithm);
    print_chain(&credential->chain, out);
    if (source->listed)
        print_line(out, "  key from", "the governors' list of trusted issuers");
    if (source->text[0]) {
        fprintf(out, "%-14s", "  key from");
        fc_terminal_put(out, fc_span_str(source->text), sizeof source->text, false);
        fputs(source->vouched ? ", whose certificate names it\n"
                              : ", whose certificate does not name it\n",
              out);
    }
    if (credential->period != FC_CREDENTIAL_CURRENT)
        print_line(out, "  period", period_name(credential->period));
}
