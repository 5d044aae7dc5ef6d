#include <stdlib.h>
#include <string.h>

#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/control/cli/client_status.h"
#include "node/governance/governance.h"
#include "node/governance/next_charter.h"
#include "store/core/ledger/decisions/lapse.h"
#include "store/util/merkle.h"

/* `charter sign|show|rotate|refresh|pin`. */
enum { OMITTED_MAX = 64 };

struct input {
    struct fc_governance_input common;
    const char *verb, *target, *name;
    char *add[FC_GOVERNORS_MAX];
    char *drop[FC_GOVERNORS_MAX];
    char *omit[OMITTED_MAX];
    uint32_t add_count, drop_count, omit_count;
    uint64_t quorum, admit;
};

static const struct fc_option options[] = {
    {"name", 'n', "NAME", "With rotate: a new name for the federation", FC_TEXT(name)},
    {"add", 0, "NAME,COUNTRY,KEY", "With rotate: add a governor (may be repeated)",
     FC_TEXTS(add, add_count)},
    {"drop", 0, "NAME|KEY", "With rotate: remove a governor (may be repeated)",
     FC_TEXTS(drop, drop_count)},
    {"omit", 0, "HASH",
     "With rotate: do not carry this decision over, which undoes it; needs --allow-lapse (may be "
     "repeated)",
     FC_TEXTS(omit, omit_count)},
    {"quorum", 0, "N",
     "With rotate: signatures required for later changes of the charter (default: unchanged, or "
     "more than half if the number of governors changes)",
     FC_NUMBER(quorum, FC_GOVERNORS_MAX)},
    {"admit", 0, "N", "With rotate: signatures required to admit, revoke and take down",
     FC_NUMBER(admit, FC_GOVERNORS_MAX)},
    {"abandon", 0, "HASH",
     "Sign although this key has already signed another draft, HASH. Use this only if no copy of "
     "that draft is left",
     FC_TEXT(common.abandon)},
    {"allow-lapse", 0, NULL,
     "Sign a draft although it undoes decisions, which must then be signed again",
     FC_FLAG(common.allow_lapse)},
    {"allow-rival", 0, NULL,
     "Sign although a competing draft may have enough signatures. Two complete drafts halt "
     "governance",
     FC_FLAG(common.allow_rival)},
    FC_GOVERNANCE_OPTIONS,
    FC_ARGUMENT(verb, NULL),
    FC_ARGUMENT(target, NULL),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    fc_cli_check_subcommand(
        state, input->verb,
        (const char *const[]){"sign", "show", "rotate", "refresh", "pin", NULL});
    if (input->target && strcmp(input->verb, "rotate") == 0)
        argp_error(state, "charter rotate takes no argument: it starts from this node's current "
                          "charter, or from the one in --records FILE");
    if (input->omit_count && (strcmp(input->verb, "rotate") != 0 || !input->common.allow_lapse))
        argp_error(state, "--omit goes with charter rotate and --allow-lapse");
    if (strcmp(input->verb, "refresh") == 0 &&
        (input->name || input->add_count || input->drop_count || input->quorum || input->admit))
        argp_error(state,
                   "charter refresh keeps the draft's terms: to change them, use charter rotate");
    if (!input->target && (strcmp(input->verb, "sign") == 0 || strcmp(input->verb, "pin") == 0))
        argp_error(state, "missing argument: charter %s requires a %s", input->verb,
                   strcmp(input->verb, "pin") == 0 ? "hash" : "file");
}

static enum fc_exit show_record(struct fc_cli *cli, const struct fc_record *record,
                                const struct fc_ledger *ledger)
{
    if (!cli->json) {
        fc_record_print(record, ledger, stdout);
        return FC_EXIT_OK;
    }
    struct fc_json *json = fc_json_create();
    fc_record_json(json, NULL, record, ledger);
    return fc_cli_print_json(cli, json);
}

/* The last charter in a file, in force or on its way to be. */
static enum fc_exit show_file(struct fc_cli *cli, const struct input *input, const char *path)
{
    struct fc_record_file file;
    struct fc_ledger *ledger = NULL;
    enum fc_err err = fc_record_file_read(path, &file);
    if (err != FC_OK)
        return fc_governance_unread(cli, err, path);
    const struct fc_record *record = fc_record_file_last(&file, FC_RECORD_CHARTER);
    enum fc_exit status = FC_EXIT_USAGE;
    if (!record || fc_record_check_body(record) != FC_OK) {
        fc_cli_warn(cli, "%s contains no charter", path);
    } else {
        fc_governance_try(cli, input->common.records, &ledger);
        status = show_record(cli, record, ledger);
    }
    if (status == FC_EXIT_OK)
        status = fc_governance_lacks(cli, path, record, ledger);
    fc_ledger_destroy(ledger);
    fc_record_file_finish(&file);
    return status;
}

static enum fc_exit show(struct fc_cli *cli, const struct input *input)
{
    struct fc_ledger *ledger = NULL;
    bool disputed = false;
    if (input->target)
        return show_file(cli, input, input->target);
    enum fc_exit status = fc_governance_open(cli, input->common.records, &ledger);
    if (status != FC_EXIT_OK)
        return status;
    const struct fc_held *held = fc_ledger_charter(ledger, &disputed);
    if (held) {
        status = show_record(cli, &held->record, ledger);
    } else {
        fc_cli_warn(cli, "no charter is in force on this node yet: have the governors sign it with "
                         "fedcat review, or wait for the first peer to send it");
        status = FC_EXIT_MISSING;
    }
    if (disputed)
        fc_cli_warn(
            cli,
            "governance is halted: two rival charters follow this one; compare them (fedcat log "
            "--type charter --full) and choose one for this node with fedcat charter pin HASH");
    fc_ledger_destroy(ledger);
    return status;
}

static enum fc_exit check_omitted(struct fc_cli *cli, const struct input *input,
                                  const struct fc_ledger *ledger)
{
    struct fc_hash hash;
    for (uint32_t i = 0; i < input->omit_count; i++) {
        if (fc_cli_hash(input->omit[i], &hash) == FC_OK && fc_ledger_in_force(ledger, &hash))
            continue;
        fc_cli_warn(cli, "--omit %.80s: not the hash of a decision in force; see fedcat log --full",
                    input->omit[i]);
        return FC_EXIT_USAGE;
    }
    return FC_EXIT_OK;
}

static void remove_omitted(const struct input *input, struct fc_buf *hashes)
{
    struct fc_hash omitted;
    size_t kept = 0;
    for (size_t at = 0; at < hashes->len; at += sizeof omitted.b) {
        bool stays = true;
        for (uint32_t i = 0; stays && i < input->omit_count; i++)
            stays = fc_cli_hash(input->omit[i], &omitted) != FC_OK ||
                    memcmp(omitted.b, hashes->data + at, sizeof omitted.b) != 0;
        memmove(hashes->data + kept, hashes->data + at, sizeof omitted.b);
        kept += stays ? sizeof omitted.b : 0;
    }
    hashes->len = kept;
}

/* Certificates, revocations and takedowns that count today: what the next charter takes along. */
static enum fc_err carry_over(const struct input *input, const struct fc_ledger *ledger,
                              struct fc_charter *next, struct fc_buf *record)
{
    struct fc_buf hashes = {0}, body = {0};
    enum fc_err err = fc_ledger_carry_over(ledger, FC_CARRIED_MAX, &hashes);
    remove_omitted(input, &hashes);
    if (err == FC_OK && hashes.len > 0) {
        next->carried_count = (uint32_t)(hashes.len / 32);
        next->carried = fc_merkle_root(fc_buf_span(&hashes));
        struct fc_carry carry = {.federation = next->federation,
                                 .version = next->version,
                                 .count = next->carried_count,
                                 .hashes = fc_buf_span(&hashes)};
        err = fc_carry_body(&carry, &body);
        if (err == FC_OK)
            err = fc_record_write(FC_RECORD_CARRY, fc_buf_span(&body), NULL, 0, record);
    }
    fc_buf_finish(&hashes);
    fc_buf_finish(&body);
    return err;
}

static bool leaves(const struct fc_governor *governor, const struct input *input)
{
    for (uint32_t i = 0; i < input->drop_count; i++)
        if (strcmp(fc_hex_of(&governor->key), input->drop[i]) == 0 ||
            fc_span_eq(governor->name, fc_span_str(input->drop[i])))
            return true;
    return false;
}

static int by_key(const void *a, const void *b)
{
    return fc_key_cmp(&((const struct fc_governor *)a)->key, &((const struct fc_governor *)b)->key);
}

static enum fc_exit change_governors(struct fc_cli *cli, struct input *input,
                                     struct fc_charter *next)
{
    uint32_t kept = 0, left = 0;
    for (uint32_t i = 0; i < next->governor_count; i++)
        if (leaves(&next->governors[i], input))
            left++;
        else
            next->governors[kept++] = next->governors[i];
    if (left != input->drop_count) {
        fc_cli_warn(cli,
                    "--drop was given %u times but matches %u governors in the charter: check "
                    "fedcat charter show, or specify the key",
                    input->drop_count, left);
        return FC_EXIT_USAGE;
    }
    for (uint32_t i = 0; i < input->add_count; i++) {
        if (kept == FC_GOVERNORS_MAX)
            return fc_cli_fail(cli, FC_E_BOUND, "%u governors", kept + 1);
        enum fc_exit status = fc_governance_governor(cli, input->add[i], &next->governors[kept++]);
        if (status != FC_EXIT_OK)
            return status;
    }
    bool changed = kept != next->governor_count;
    next->governor_count = kept;
    qsort(next->governors, kept, sizeof next->governors[0], by_key);
    if (input->quorum || changed)
        next->quorum = input->quorum ? (uint32_t)input->quorum : kept / 2 + 1;
    if (input->admit)
        next->admit = (uint32_t)input->admit;
    else if (next->admit > kept)
        next->admit = kept;
    return FC_EXIT_OK;
}

/* A node that came lately, or is cut off, may not know of participants whom others admitted. */
static void warn_if_apart(struct fc_cli *cli, const struct fc_ledger *ledger)
{
    struct fc_client *client = NULL;
    struct fc_client_status status;
    if (fc_client_open(cli, &client) != FC_OK)
        return;
    bool apart = fc_client_status(client, &status) == FC_OK && status.running &&
                 status.in_sync_with == 0 && fc_ledger_node_count(ledger) != 1;
    if (apart)
        fc_cli_warn(cli, "this node is not in sync with any peer: participants that only other "
                         "nodes know will be missing from the next charter (see fedcat status)");
    fc_client_close(client);
}

/* Gives `next` the list of what counts today, and has it signed and written. */
static enum fc_exit issue(struct fc_cli *cli, const struct input *input,
                          const struct fc_ledger *ledger, struct fc_charter *next, const char *path)
{
    struct fc_buf body = {0}, carry = {0};
    enum fc_exit status = FC_EXIT_REFUSED;
    if (!input->common.records)
        warn_if_apart(cli, ledger);
    next->carried_count = 0;
    next->carried = (struct fc_hash){{0}};
    enum fc_err err = carry_over(input, ledger, next, &carry);
    if (err == FC_OK)
        err = fc_charter_body(next, &body);
    if (err == FC_E_BOUND)
        fc_cli_warn(cli,
                    "the next charter cannot carry over all participants, removals and "
                    "takedowns: there are more than %d",
                    FC_CARRIED_MAX);
    else if (err != FC_OK)
        status = fc_cli_fail(cli, err, "cannot create the next charter");
    else if (input->common.records && next->carried_count == 0 && !input->common.allow_lapse)
        fc_cli_warn(cli,
                    "%s has no certificate, so the next charter would drop every participant: "
                    "get all records with fedcat records",
                    input->common.records);
    else
        status = fc_governance_issue(cli, &input->common, ledger, FC_RECORD_CHARTER,
                                     fc_buf_span(&body), fc_buf_span(&carry), path);
    fc_buf_finish(&body);
    fc_buf_finish(&carry);
    return status;
}

static enum fc_exit rotate(struct fc_cli *cli, struct input *input, const struct fc_ledger *ledger,
                           const struct fc_held *held)
{
    struct fc_charter next = held->charter;
    next.version++;
    next.previous = held->record.hash;
    next.federation = held->charter.version == 1 ? held->record.hash : held->charter.federation;
    if (input->name)
        next.name = fc_span_str(input->name);
    enum fc_exit status = input->name ? fc_governance_text(cli, "--name", input->name) : FC_EXIT_OK;
    if (status == FC_EXIT_OK)
        status = check_omitted(cli, input, ledger);
    if (status == FC_EXIT_OK)
        status = change_governors(cli, input, &next);
    if (status == FC_EXIT_OK)
        status = fc_governance_terms(cli, &next);
    if (status == FC_EXIT_OK && next.quorum == next.governor_count)
        fc_cli_note(cli, "every governor must sign the charter after this one: if one key is lost, "
                         "the governors can never be changed again");
    return status == FC_EXIT_OK ? issue(cli, input, ledger, &next, "charter-next.fcr") : status;
}

/* A draft that is up to date keeps its signatures. */
static enum fc_exit redraft(struct fc_cli *cli, const struct input *input,
                            const struct fc_ledger *ledger, struct fc_next_charter *draft,
                            const char *path)
{
    struct fc_decisions omitted;
    struct fc_buf same = {0};
    enum fc_err err = fc_ledger_omitted(ledger, draft->hashes, &omitted);
    free(omitted.list);
    if (err == FC_OK && omitted.count > 0) {
        fc_cli_note(cli,
                    "the new draft carries over %zu more; it needs every signature again, and "
                    "all copies of the old draft must be deleted",
                    omitted.count);
        return issue(cli, input, ledger, &draft->charter, path);
    }
    fc_buf_append(&same, draft->carry.data, draft->carry.len);
    fc_buf_append(&same, draft->record->bytes.data, draft->record->bytes.len);
    if (err == FC_OK)
        err = fc_buf_check(&same);
    if (err == FC_OK)
        fc_cli_note(cli, "the draft is up to date, and keeps its signatures");
    enum fc_exit status = err == FC_OK ? fc_governance_issue_all(cli, &input->common, ledger,
                                                                 fc_buf_span(&same), path)
                                       : fc_cli_fail(cli, err, "cannot check the next charter");
    fc_buf_finish(&same);
    return status;
}

/* Without a file, it takes the draft that was last seen in this home. */
static enum fc_exit refresh(struct fc_cli *cli, struct input *input, const struct fc_ledger *ledger,
                            const struct fc_held *held)
{
    struct fc_record_file file = {0};
    struct fc_next_charter draft;
    char *path = input->target ? strdup(input->target) : fc_drafts_path(cli, NULL);
    enum fc_err err = path ? fc_record_file_read(path, &file) : FC_E_NOMEM;
    const struct fc_record *record = fc_record_file_last(&file, FC_RECORD_CHARTER);
    enum fc_exit status = FC_EXIT_REFUSED;
    if (err == FC_E_MISSING && !input->target) {
        fc_cli_warn(cli, "no draft is known here: name its file, or use fedcat charter rotate");
        status = FC_EXIT_MISSING;
    } else if (err != FC_OK) {
        status = fc_governance_unread(cli, err, path ? path : "drafts");
    } else if (!record || !fc_next_charter_read(record, fc_buf_span(&file.bytes), &draft)) {
        fc_cli_warn(cli, "%s contains no draft of a next charter", path);
        status = FC_EXIT_USAGE;
    } else if (!fc_hash_eq(&draft.charter.previous, &held->record.hash)) {
        fc_cli_warn(cli,
                    "the draft in %s does not follow the charter in force: start again with "
                    "fedcat charter rotate",
                    path);
    } else if (fc_next_charter_complete(record, ledger)) {
        fc_cli_warn(cli,
                    "the charter is already complete, and a second one would be its rival: run "
                    "fedcat review %s, which also offers what lapses",
                    path);
    } else {
        bool alone = input->target && file.count == (draft.carry.len > 0 ? 2u : 1u);
        /* Only the draft that is being refreshed may be replaced without a copy. */
        input->common.replaces_draft = alone && !input->common.out;
        status = redraft(cli, input, ledger, &draft, alone ? path : "charter-next.fcr");
    }
    fc_record_file_finish(&file);
    free(path);
    return status;
}

static enum fc_exit draft_next(struct fc_cli *cli, struct input *input)
{
    struct fc_ledger *ledger = NULL;
    enum fc_exit status = fc_governance_open(cli, input->common.records, &ledger);
    const struct fc_held *held = ledger ? fc_governance_charter(cli, ledger, &status) : NULL;
    if (held)
        status = strcmp(input->verb, "rotate") == 0 ? rotate(cli, input, ledger, held)
                                                    : refresh(cli, input, ledger, held);
    fc_ledger_destroy(ledger);
    return status;
}

static enum fc_exit pin(struct fc_cli *cli, const struct input *input)
{
    struct fc_hash hash;
    if (fc_cli_hash(input->target, &hash) != FC_OK) {
        fc_cli_warn(cli, "\"%s\" is not a charter hash: expected 64 hexadecimal digits",
                    input->target);
        return FC_EXIT_USAGE;
    }
    struct fc_client *client = NULL;
    struct fc_buf arguments = {0};
    enum fc_exit status = FC_EXIT_OK;
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, &hash);
    fc_pack_uint(&arguments, false); /* the node must have it already */
    enum fc_err err = fc_client_call(client, FC_VERB_PIN, &arguments, NULL);
    if (err == FC_E_MISSING) {
        fc_cli_warn(cli, "this node has no charter with that hash; list its charters with fedcat "
                         "log --type charter --full");
        status = FC_EXIT_MISSING;
    } else if (err != FC_OK) {
        status = fc_client_fail(cli, client, err, input->target);
    } else if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_json_hash(json, "pinned", &hash);
        fc_json_end(json);
        status = fc_cli_print_json(cli, json);
    } else {
        fc_cli_note(cli, "pinned charter %.12s on this node only; every operator must choose for their own node", fc_hex_of(&hash));
    }
    fc_client_close(client);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    if (strcmp(input.verb, "sign") == 0)
        return fc_governance_cosign(cli, &input.common, input.target, FC_RECORD_CHARTER);
    if (strcmp(input.verb, "show") == 0)
        return show(cli, &input);
    if (strcmp(input.verb, "rotate") == 0 || strcmp(input.verb, "refresh") == 0)
        return draft_next(cli, &input);
    return pin(cli, &input);
}

static const struct fc_subcommand subcommands[] = {
    {"sign FILE", "Add signatures to a draft of a charter",
     "key out submit records abandon allow-lapse allow-rival"},
    {"show [FILE]", "Print the charter in force, or the one in FILE", "records"},
    {"rotate", "Write a draft of the next charter",
     "key out submit records abandon allow-lapse allow-rival add drop name quorum admit omit"},
    {"refresh [FILE]", "Rewrite a draft so that it keeps the decisions made since",
     "key out submit records abandon allow-lapse allow-rival"},
    {"pin HASH", "Make this node treat a charter as final", ""},
    {0}};

const struct fc_command fc_command_charter = {
    .name = "charter",
    .subcommands = subcommands,
    .summary = "Show the charter, or propose to change the governors",
    .help = "The charter names the federation's governors, and says how many of them must sign a "
            "decision.\n\n"
            "`rotate` writes a draft of the next charter, with the list of earlier decisions that "
            "stay in force. A quorum of the old governors and a quorum of the new governors must "
            "sign it. `refresh` rewrites a draft so that it also keeps the decisions that were "
            "made after it was drafted.\n\n"
            "`pin` makes this node treat a charter, and the charters before it, as final. The node "
            "then ignores any rival charter that competes with them. A node pins a charter by "
            "itself when it has seen no rival for 14 days (governance.settle_after).",
    .example = "fedcat charter rotate --add Dora,ES,keys/dora.key --drop Bruno --key alice "
               "-o charter-2.fcr",
    .options = options,
    .check = check,
    .run = run,
};
