/* `fedcat setup`: founds a federation and its first node.
 *
 * The first run creates the keys and writes the "draft", HOME/founding.fcr: the first charter and
 * the operator's certificate, signed by the founding governor. If more signatures are needed, the
 * other governors sign a copy, and `fedcat setup FILE` merges it into the draft. The run that finds
 * the draft fully signed creates the store. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/cmd/node/setup/bind_federation.h"
#include "node/cmd/node/setup/founding_draft.h"
#include "node/cmd/node/setup/next_steps.h"
#include "node/cmd/node/setup/operator_details.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/control/cli/passphrase.h"
#include "node/control/i18n/control_sentence.h"
#include "node/governance/founding_charter.h"
#include "node/governance/governance.h"
#include "node/governance/signature_tally.h"
#include "node/governance/signing.h"
#include "store/core/proof/proof.h"

struct input {
    /* `federation` and `governor` are the names of the federation and of the founding governor, and
     * `key` is the value of --key. `signed_copy` is the FILE argument: a copy of the draft that
     * other governors have signed. */
    const char *federation, *governor, *key, *signed_copy;
    char *other_governors[FC_GOVERNORS_MAX - 1]; /* each is NAME,COUNTRY,KEY */
    uint32_t other_count;
    uint64_t quorum, admit; /* 0 if the option was not given */
    struct fc_operator operator;
};

static const struct fc_option options[] = {
    {"federation", 'f', "NAME", "Name of the federation", FC_TEXT(federation)},
    FC_OPERATOR_OPTIONS,
    {"governor-name", 0, "NAME", "Your name as a governor (default: the legal name)",
     FC_TEXT(governor)},
    {"key", 'k', "KEY", "Your existing governor key, if any: a file, or a name in keys/",
     FC_TEXT(key)},
    {"governor", 'g', "NAME,COUNTRY,KEY",
     "Another governor; KEY is 64 hexadecimal digits or a key file (may be repeated)",
     FC_TEXTS(other_governors, other_count)},
    {"quorum", 0, "N", "Signatures required for the next charter (default: more than half)",
     FC_NUMBER(quorum, FC_GOVERNORS_MAX)},
    {"admit", 0, "N", "Signatures required to admit, revoke and take down (default: the quorum)",
     FC_NUMBER(admit, FC_GOVERNORS_MAX)},
    FC_ARGUMENT(signed_copy, nullptr),
    {0}};

/* -- prompts ----------------------------------------------------------------------------------- */

/* Prompts for the founder's name as a governor and, unless --governor was given, for the other
 * governors. A struct fc_question lists the option, the prompt, the default answer and a
 * validator. */
static void ask_governors(struct fc_ask *ask, struct input *input)
{
    static const struct fc_question more = {
        "--governor", "Another governor, as NAME,COUNTRY,KEY (Enter: no more)", "", nullptr};
    const struct fc_question self = {"--governor-name", "Your name as a governor",
                                     input->operator.name, fc_governance_text};
    fc_ask_text(ask, &self, &input->governor);

    bool given = input->other_count > 0;
    while (ask->terminal && !given && ask->status == FC_EXIT_OK &&
           input->other_count < FC_GOVERNORS_MAX - 1) {
        const char *text = nullptr;
        fc_ask_text(ask, &more, &text);
        if (!text || !*text)
            break;
        char *scratch = strdup(text); /* parsing modifies it */
        /* fc_governance_governor parses the answer. It reports an invalid one, and the loop asks
         * again. */
        struct fc_governor governor;
        if (scratch && fc_governance_governor(ask->cli, scratch, &governor) == FC_EXIT_OK) {
            /* `text` points into the latest answer, which `ask` owns. The list needs the same
             * address without const, because the text is later parsed in place. */
            char *answer = ask->answers[ask->count - 1];
            input->other_governors[input->other_count++] = answer + (text - answer);
        }
        free(scratch);
    }
}

static enum fc_exit ask_all(struct fc_ask *ask, struct input *input)
{
    static const struct fc_question name = {"--federation", "Name of the new federation", nullptr,
                                            fc_governance_text};
    struct fc_cli *cli = ask->cli;
    if (ask->terminal)
        fprintf(stderr, "This founds a federation and creates its first node in %s.\n",
                cli->home.path);
    fc_ask_text(ask, &name, &input->federation);
    fc_operator_ask(ask, &input->operator, true);
    ask_governors(ask, input);
    if (!input->operator.sealed && !fc_home_exists(&cli->home))
        input->operator.sealed =
            ask->terminal &&
            fc_ask_yes(ask,
                       input->key ? "Protect the recovery key with a passphrase"
                                  : "Protect the governor and recovery keys with a passphrase",
                       true);
    return fc_ask_end(ask);
}

/* -- founding ---------------------------------------------------------------------------------- */

/* Appends the unsigned body of the first charter to `body`. The founder, whose key is in the file
 * `key_path`, is listed as the first governor. */
static enum fc_exit build_charter_body(struct fc_cli *cli, const struct input *input,
                                       const char *key_path, struct fc_buf *body)
{
    char *governors[FC_GOVERNORS_MAX] = {nullptr};
    struct fc_keyfile governor_key;
    enum fc_err err = fc_keyfile_read(key_path, &governor_key);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", key_path);

    const struct fc_founding terms = {.name = input->federation,
                                      .governors = governors,
                                      .governor_count = input->other_count + 1,
                                      .quorum = input->quorum,
                                      .admit = input->admit,
                                      .heartbeat_ms = FC_FOUNDING_HEARTBEAT_MS,
                                      .entries = FC_FOUNDING_ENTRIES,
                                      .bytes = FC_FOUNDING_BYTES,
                                      .ops = FC_OPS_MAX,
                                      .nodes = FC_FOUNDING_NODES};
    if (asprintf(&governors[0], "%s,%s,%s", input->governor, input->operator.country,
                 fc_hex_of(&governor_key.public_key)) < 0)
        return fc_cli_fail(cli, FC_E_NOMEM, "cannot create the charter");
    for (uint32_t i = 0; i < input->other_count; i++)
        governors[i + 1] = input->other_governors[i];
    enum fc_exit status = fc_founding_body(cli, &terms, body);
    free(governors[0]);
    return status;
}

/* Gets the path of the governor key given with --key. Without that option it is
 * keys/governor-operator.key, which is created if necessary. The caller frees the path. */
static enum fc_exit find_or_create_governor_key(struct fc_cli *cli, const struct input *input,
                                                char **path)
{
    struct fc_key public_key;
    const char *name = input->key ? input->key : "operator";
    if (input->key && fc_governance_is_file(name)) {
        *path = strdup(name);
        if (*path)
            return FC_EXIT_OK;
        return fc_cli_fail(cli, FC_E_NOMEM, "%s", name);
    }
    if (input->key) /* an existing key: never create one in its place */
        return fc_cli_key_path(cli, "governor", name, path);
    enum fc_exit status =
        fc_new_node_ensure_key(cli, FC_KEY_GOVERNOR, name, input->operator.sealed, &public_key);
    if (status == FC_EXIT_OK)
        fc_cli_note(cli,
                    "Your governor key is the file keys/governor-%s.key, as no --key was given.",
                    name);
    if (status != FC_EXIT_OK)
        return status;
    return fc_cli_key_path(cli, "governor", name, path);
}

/* Creates the node and the governor key, builds the charter and the operator's application, and
 * writes the draft with the founder's signature. The charter's hash is the federation's id. */
static enum fc_exit create_draft(struct fc_cli *cli, struct input *input, const char *draft_path)
{
    struct fc_buf charter = {}, application = {};
    struct fc_hash participant;
    char *key = nullptr;
    enum fc_exit status = fc_operator_make(cli, &input->operator);
    if (status == FC_EXIT_OK)
        status = find_or_create_governor_key(cli, input, &key);
    if (status == FC_EXIT_OK)
        status = build_charter_body(cli, input, key, &charter);
    if (status == FC_EXIT_OK) {
        struct fc_hash federation = fc_record_hash(FC_RECORD_CHARTER, fc_buf_span(&charter));
        status = fc_operator_apply(cli, &input->operator, &federation, &application, &participant);
    }
    if (status == FC_EXIT_OK)
        status = fc_founding_draft_write(cli, draft_path, fc_buf_span(&charter),
                                         fc_buf_span(&application), key,
                                         input->key ? FC_KEY_BY_OPTION : FC_KEY_BY_DEFAULT);
    fc_buf_finish(&charter);
    fc_buf_finish(&application);
    free(key);
    return status;
}

/* Enters the node into its federation with the fully signed records. */
static enum fc_exit enter_federation(struct fc_cli *cli, const char *path,
                                     const struct fc_founding_draft *draft)
{
    struct fc_bootfile boot = {.federation = draft->charter->hash};
    fc_buf_append(&boot.charter, draft->charter->bytes.data, draft->charter->bytes.len);
    enum fc_exit status = fc_federation_bind(cli, path, &boot);
    fc_bootfile_finish(&boot);
    if (status != FC_EXIT_OK)
        return status;
    bool quiet = cli->quiet;
    cli->quiet = true; /* "already stored" is expected */
    status = fc_governance_submit(cli, draft->certificate->bytes, nullptr);
    cli->quiet = quiet;
    return status;
}

/* -- output ------------------------------------------------------------------------------------ */

static enum fc_exit report_json(struct fc_cli *cli, const char *path,
                                const struct fc_founding_draft *draft)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "home", cli->home.path);
    fc_json_hash(json, "federation", &draft->charter->hash);
    fc_json_span(json, "name", draft->terms->name);
    fc_json_hash(json, "participant", &draft->operator_certificate->participant);
    fc_json_bool(json, "complete", fc_founding_draft_is_complete(draft));
    fc_json_text(json, "file", path);
    fc_json_uint(json, "signatures", draft->charter_tally.have);
    fc_json_uint(json, "needed", draft->charter_tally.need);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

/* Prints which governors have not signed the draft yet, and how to get their signatures. */
static void report_waiting(const char *path, const struct fc_founding_draft *draft)
{
    const struct fc_charter *terms = draft->terms;
    uint32_t charter_missing = fc_tally_missing(&draft->charter_tally);
    uint32_t certificate_missing = fc_tally_missing(&draft->certificate_tally);
    const char *name = strrchr(path, '/') ? strrchr(path, '/') + 1 : path;
    printf("%.*s needs signatures from %u more of its governors:", (int)terms->name.len,
           (const char *)terms->name.data,
           charter_missing > certificate_missing ? charter_missing : certificate_missing);
    for (uint32_t i = 0; i < terms->governor_count; i++)
        if (!fc_record_signed_by(draft->charter, &terms->governors[i].key))
            printf("\n  %.*s", (int)terms->governors[i].name.len,
                   (const char *)terms->governors[i].name.data);
    printf("\n\nSend them %s. Each reviews and signs it:\n  fedcat review %s --key KEY\nWhen you "
           "have it back, run:\n  fedcat setup %s\n",
           path, name, name);
}

static void report_founded(struct fc_cli *cli, const struct fc_founding_draft *draft,
                           bool is_running)
{
    const struct fc_certificate *operator_certificate = draft->operator_certificate;
    char control[FC_CONTROL_SENTENCE_BYTES];
    fc_control_sentence(draft->terms, fc_words_choose("en"), control);
    printf("%.*s is founded, and this is its first node.\n  federation  %s\n  governors   %s\n"
           "  operator    %.*s (%.*s)\n  keys        %s/keys\n",
           (int)draft->terms->name.len, (const char *)draft->terms->name.data,
           fc_hex_of(&draft->charter->hash), control, (int)operator_certificate->name.len,
           (const char *)operator_certificate->name.data, (int)operator_certificate->country.len,
           (const char *)operator_certificate->country.data, cli->home.path);
    fc_next_start(cli, is_running);
    fc_next_line("publish offers/", "publish entries");
    fc_next_line("bootstrap -o join.json", "write the file that new nodes join with");
    fc_next_line("review", "admit applicants");
    if (!is_running)
        fc_next_line("status", "see what is left to do, such as backups");
    if (draft->terms->governor_count > 1)
        puts("\nOnce other governors run nodes, list their URLs under governance.forward_to in\n"
             "fedcat.yaml, and have them list this one: pending decisions then reach all of you.");
    fc_cli_note(cli,
                "\nMove the governor and recovery keys in keys/ off this machine (key export): "
                "you need them to admit participants and to replace a lost or stolen feed key.");
}

/* Enters the federation if the draft has enough signatures, and reports the state either way. */
static enum fc_exit finish_if_signed(struct fc_cli *cli, const char *path)
{
    struct fc_founding_draft draft;
    enum fc_exit status = fc_founding_draft_read(cli, path, &draft);
    if (status != FC_EXIT_OK)
        return status;
    bool complete = fc_founding_draft_is_complete(&draft), is_running = fc_client_node_runs(cli);
    if (complete && !is_running)
        status = enter_federation(cli, path, &draft);
    if (status == FC_EXIT_OK && cli->json)
        status = report_json(cli, path, &draft);
    else if (status == FC_EXIT_OK && complete)
        report_founded(cli, &draft, is_running);
    else if (status == FC_EXIT_OK)
        report_waiting(path, &draft);
    fc_founding_draft_finish(&draft);
    return status;
}

/* -- the command ------------------------------------------------------------------------------- */

/* Checks --key when a setup is resumed, and refuses a key that is not a governor's in the charter.
 * An unreadable key only causes a warning, because a resumed setup signs nothing, and the key may
 * have been moved off the machine. */
static enum fc_exit check_same_key(struct fc_cli *cli, const struct input *input,
                                   const struct fc_charter *terms)
{
    struct fc_keyfile key;
    char *key_path = nullptr;
    if (find_or_create_governor_key(cli, input, &key_path) != FC_EXIT_OK)
        return FC_EXIT_OK; /* it has printed the reason */
    enum fc_exit status = FC_EXIT_OK;
    enum fc_err err = fc_keyfile_read(key_path, &key);
    if (err != FC_OK) {
        fc_cli_warn(cli, "--key is ignored: cannot read %s: %s", key_path, fc_err_text(err));
    } else if (!fc_proof_governs(terms, &key.public_key)) {
        fc_cli_warn(cli,
                    "%s is not a governor's key in the charter that this setup began with. To "
                    "found a federation with it, use another --home",
                    input->key);
        status = FC_EXIT_USAGE;
    }
    free(key_path);
    return status;
}

static bool has_governor_named(const struct fc_charter *terms, const char *name)
{
    for (uint32_t i = 0; i < terms->governor_count; i++)
        if (fc_span_eq(terms->governors[i].name, fc_span_str(name)))
            return true;
    return false;
}

/* Whether the charter lists the governor that `text` describes as NAME,COUNTRY,KEY. Parsing
 * modifies `text`, and prints the reason if it is invalid. */
static bool has_governor(struct fc_cli *cli, const struct fc_charter *terms, char *text)
{
    struct fc_governor given;
    if (fc_governance_governor(cli, text, &given) != FC_EXIT_OK)
        return false;
    for (uint32_t i = 0; i < terms->governor_count; i++) {
        const struct fc_governor *listed = &terms->governors[i];
        if (memcmp(&listed->key, &given.key, sizeof given.key) == 0)
            return fc_span_eq(listed->name, given.name) &&
                   fc_span_eq(listed->country, given.country);
    }
    return false;
}

static void warn_ignored(const struct fc_cli *cli, const char *option)
{
    fc_cli_warn(cli,
                "%s is ignored: this setup keeps the charter that it began with. To found a "
                "different federation, use another --home",
                option);
}

/* A resumed setup keeps its charter, so this reports the options that differ from it. */
static enum fc_exit check_same_charter(struct fc_cli *cli, struct input *input, const char *path)
{
    struct fc_founding_draft draft;
    enum fc_exit status = fc_founding_draft_read(cli, path, &draft);
    if (status != FC_EXIT_OK)
        return status;
    const struct fc_charter *terms = draft.terms;
    if (input->federation && !fc_span_eq(terms->name, fc_span_str(input->federation)))
        warn_ignored(cli, "--federation");
    if (input->quorum != 0 && input->quorum != terms->quorum)
        warn_ignored(cli, "--quorum");
    if (input->admit != 0 && input->admit != terms->admit)
        warn_ignored(cli, "--admit");
    if (input->governor && !has_governor_named(terms, input->governor))
        warn_ignored(cli, "--governor-name");
    for (uint32_t i = 0; i < input->other_count; i++) {
        if (!has_governor(cli, terms, input->other_governors[i])) {
            warn_ignored(cli, "--governor");
            break;
        }
    }
    if (input->key)
        status = check_same_key(cli, input, terms);
    fc_founding_draft_finish(&draft);
    return status;
}

static enum fc_exit set_up(struct fc_cli *cli, struct input *input, const char *draft_path)
{
    struct fc_ask ask;
    bool has_draft = access(draft_path, F_OK) == 0;
    if (!has_draft && fc_home_has(&cli->home, "bootstrap.json")) {
        fc_cli_warn(cli,
                    "%s: this node already belongs to a federation (see fedcat status); use a "
                    "different --home for a new one",
                    cli->home.path);
        return FC_EXIT_REFUSED;
    }
    if (!has_draft && input->signed_copy) {
        fc_cli_warn(cli,
                    "%s: no federation is being founded in %s; name the founder's home with --home",
                    input->signed_copy, cli->home.path);
        return FC_EXIT_MISSING;
    }

    enum fc_exit status = FC_EXIT_OK;
    if (has_draft)
        status = check_same_charter(cli, input, draft_path);
    if (status != FC_EXIT_OK)
        return status;
    if (!has_draft) {
        fc_ask_begin(&ask, cli);
        status = ask_all(&ask, input);
        if (status == FC_EXIT_OK)
            status = create_draft(cli, input, draft_path);
        fc_ask_finish(&ask);
    } else if (input->signed_copy) {
        status = fc_founding_draft_merge(cli, draft_path, input->signed_copy);
    }
    if (status != FC_EXIT_OK)
        return status;
    return finish_if_signed(cli, draft_path);
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {};
    struct fc_buf passphrase = {};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    char *draft_path = fc_home_path(&cli->home, "founding.fcr");
    if (!draft_path)
        return fc_cli_fail(cli, FC_E_NOMEM, "cannot start");
    /* Remember a typed passphrase, so that it is not asked for again for each key. */
    fc_passphrase_keep(cli, &passphrase);
    status = set_up(cli, &input, draft_path);
    fc_passphrase_forget(cli);
    free(draft_path);
    return status;
}

const struct fc_command fc_command_setup = {
    .name = "setup",
    .args = "[FILE]",
    .summary = "Create a federation, with this node as its first node",
    .help = "Prompts for missing options, then creates the keys, the configuration, the "
            "federation's charter and this operator's certificate. Existing files are kept, so "
            "running the command again resumes an unfinished setup.\n\n"
            "If there are several governors, the command writes a file for the others to sign. To "
            "finish the setup, pass the signed file as FILE.\n\n"
            "To join an existing federation, use fedcat join.",
    .example = "fedcat setup --federation \"Example Data Space\" --name \"Nimbus Cloud SAS\" "
               "--country FR --url https://nimbus.example --address catalogue.nimbus.example",
    .options = options,
    .home = FC_HOME_NEW_NODE,
    .run = run,
};
