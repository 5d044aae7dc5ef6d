/* `fedcat rules`: the rule set for validation, the trusted issuers, mirrors and identities, and
 * other sections.
 *
 * The federation's rules consist of named "sections", each a block of data. That data is too large
 * for a record, so it is cut into "pieces", and a "manifest" lists their hashes. The manifest and
 * the pieces are published as entries ("carriers") in the proposer's feed. What the governors sign
 * is a "rule": a small record with the section's name, a serial number and the manifest's hash. A
 * rule supersedes those with lower serials, and the one in force is the "ruling".
 *
 * Each subcommand that changes something builds the section's new data and passes it to
 * propose(). */
#include <errno.h>
#include <inttypes.h>
#include <limits.h>

#include "node/cmd/governance/member_rules.h"
#include "node/cmd/governance/open_proposals.h"
#include "node/cmd/governance/privacy_report.h"
#include "node/cmd/governance/ruleset_draft.h"
#include "node/cmd/governance/ruleset_list.h"
#include "node/cmd/review/section_rule.h"
#include "node/control/cli/client.h"
#include "node/control/cli/rules/rules_client.h"
#include "node/control/restricted/group_check_cache.h"
#include "node/control/restricted/restricted_rule.h"
#include "node/governance/governance.h"
#include "node/governance/signing.h"
#include "node/state/sources/source.h"
#include "store/core/ledger/rules.h"
#include "store/core/rules/section.h"
#include "store/util/append.h"
#include "store/util/os/file.h"

/* The subcommands. The tables `actions` and `forms` follow this order. */
enum action {
    ADD,
    REMOVE,
    TRY,
    LIST,
    EXPORT,
    PRIVATE,
    RESTRICTED,
    ISSUER,
    MIRROR,
    IDENTITY,
    SET,
    GET
};
static const char *const actions[] = {"add",     "remove",     "try",    "list",   "export",
                                      "private", "restricted", "issuer", "mirror", "identity",
                                      "set",     "get",        nullptr};

struct input {
    struct fc_governance_input common;
    const char *action_name, *reason, *role;
    const char *kinds[FC_RULESET_KINDS], *removals[64];
    uint32_t kind_count;
    char **arguments;
    int argument_count;

    /* The check functions below derive the remaining members from the command line. */
    enum action action;
    const char *name; /* of the section */
    bool makes_private, forbids_restricted;
    struct fc_ruleset_edit edit;       /* for add, remove and try */
    struct fc_issuer_edit issuer;      /* for issuer */
    struct fc_member_rule_edit member; /* for mirror and identity */
};

static const struct fc_option options[] = {
    {"kind", 0, "KIND",
     "Apply the files to entries of this kind, such as dataset, service or data-service (may be "
     "repeated; default: as before, or every kind)",
     FC_TEXTS(kinds, kind_count)},
    {"as", 0, "shapes|vocabulary|context", "What the files are (default: detected)", FC_TEXT(role)},
    {"url", 0, "URL",
     "The URL by which documents or owl:imports refer to the file. With mirror add: the URL of the "
     "register",
     FC_TEXT(edit.url)},
    {"remove", 0, "NAME", "Also remove this file (may be repeated)",
     FC_TEXTS(removals, edit.removal_count)},
    {"name", 0, "NAME",
     "The name of the issuer or of the mirrored register (default for a participant: the name in "
     "its certificate)",
     FC_TEXT(issuer.name)},
    {"scheme", 0, "CODE",
     "A scheme that the issuer or mirror may attest, such as gaia-x-l2 or secnumcloud (may be "
     "repeated, or "
     "list several with commas)",
     FC_TEXTS(issuer.schemes, issuer.scheme_count)},
    {"keys", 0, "FILE",
     "The issuer's public keys: its DID document, a JWK, a JWK set, or PEM (may be repeated)",
     FC_TEXTS(issuer.key_files, issuer.key_file_count)},
    {"max-age", 0, "TIME",
     "How long a mirror stays valid after its member last read the register, in whole days "
     "(default: 14d)",
     FC_DURATION(member.max_age_ms)},
    {"number", 0, "KIND:NUMBER",
     "A member's company number: vat, lei, siren or uei (may be repeated)",
     FC_TEXTS(member.numbers, member.number_count)},
    {"domain", 0, "NAME", "A member's domain, with its sub-domains (may be repeated)",
     FC_TEXTS(member.domains, member.domain_count)},
    {"did", 0, "DID", "A member's DID, such as one on a wallet's host (may be repeated)",
     FC_TEXTS(member.dids, member.did_count)},
    {"amend", 0, "FILE",
     "Build on an earlier proposal instead of the rules in force. Give the proposal's file or its "
     "hash",
     FC_TEXT(edit.amend)},
    {"fresh", 0, nullptr, "Start from an empty rule set or list", FC_FLAG(edit.fresh)},
    {"reason", 0, "TEXT", "Reason for the change, visible to everyone", FC_TEXT(reason)},
    FC_GOVERNANCE_SIGNING_OPTIONS,
    FC_ARGUMENT(action_name, nullptr),
    FC_ARGUMENTS(arguments, argument_count, nullptr),
    {0}};

static bool edits_a_list(enum action action)
{
    return action == ISSUER || action == MIRROR || action == IDENTITY;
}

/* Checks the options that edit the rule set, and completes `input->edit` from them. */
static void check_edit(struct argp_state *state, struct input *input)
{
    struct fc_ruleset_edit *edit = &input->edit;
    for (uint32_t i = 0; i < input->kind_count; i++) {
        int kind = fc_ruleset_kind_index(fc_span_str(input->kinds[i]));
        if (kind < 0)
            argp_error(state,
                       "unknown kind \"%s\": expected dataset, data-service, service, resource, "
                       "participant, compliance, credential, did or other",
                       input->kinds[i]);
        else
            edit->kinds |= 1U << kind;
    }

    for (enum fc_ruleset_role role = FC_RULESET_SHAPES; role <= FC_RULESET_CONTEXT; role++)
        if (input->role && strcmp(input->role, fc_ruleset_role_name(role)) == 0)
            edit->role = role;
    if (input->role && !edit->role)
        argp_error(state, "invalid --as: expected shapes, vocabulary or context");

    /* The arguments are files for add and try, and names for remove. --remove goes only with add
     * and try; --amend and --fresh also go with remove and the lists. */
    edit->removals = input->removals;
    if (input->action == ADD || input->action == TRY) {
        edit->paths = input->arguments;
        edit->path_count = input->argument_count;
    } else if (edit->removal_count > 0 ||
               (input->action != REMOVE && !edits_a_list(input->action) &&
                (edit->amend || edit->fresh))) {
        argp_error(state, "--remove, --amend and --fresh go with add or try");
    } else if (input->action == REMOVE) {
        edit->removals = (const char *const *)input->arguments;
        edit->removal_count = (uint32_t)input->argument_count;
    }

    if (edit->path_count == 0 &&
        (edit->kinds || edit->role || (edit->url && input->action != MIRROR)))
        argp_error(state, "--kind, --as and --url describe the files of add or try");
    if (edit->url && edit->path_count > 1)
        argp_error(state, "--url is for one file; write URL=FILE for each of several");
    if (edit->fresh && edit->amend)
        argp_error(state, "--fresh cannot be combined with --amend");
}

static void check_privacy(struct argp_state *state, struct input *input)
{
    if (input->action == SET && strcmp(input->name, FC_PRIVACY_SECTION) == 0)
        argp_error(state, "use fedcat rules private on|off for this section");
    if (input->action != PRIVATE)
        return;
    input->name = FC_PRIVACY_SECTION;
    input->makes_private = strcmp(input->arguments[0], "on") == 0;
    if (!input->makes_private && strcmp(input->arguments[0], "off") != 0)
        argp_error(state, "expected private on|off");
}

static void check_restricted(struct argp_state *state, struct input *input)
{
    if (input->action == SET && strcmp(input->name, FC_RESTRICTED_SECTION) == 0)
        argp_error(state, "use fedcat rules restricted forbid|allow for this section");
    if (input->action != RESTRICTED)
        return;
    input->name = FC_RESTRICTED_SECTION;
    input->forbids_restricted = strcmp(input->arguments[0], "forbid") == 0;
    if (!input->forbids_restricted && strcmp(input->arguments[0], "allow") != 0)
        argp_error(state, "expected restricted forbid|allow");
}

static void check_lists(struct argp_state *state, struct input *input)
{
    struct fc_issuer_edit *edit = &input->issuer;
    struct fc_member_rule_edit *member = &input->member;
    const enum action action = input->action;
    edit->amend = input->edit.amend;
    edit->fresh = input->edit.fresh;
    if (action == ISSUER) {
        input->name = FC_ISSUERS_SECTION;
        fc_issuer_edit_check(edit, input->arguments, input->argument_count, state);
    } else if (edits_a_list(action)) {
        member->kind = action == MIRROR ? FC_SECTION_MIRRORS : FC_SECTION_IDENTITIES;
        member->common = edit;
        member->url = input->edit.url;
        input->name = fc_member_section_name(member->kind);
        fc_member_rule_check(member, input->arguments, input->argument_count, state);
    }
    const bool adds = edit->action == FC_ISSUER_ADD;
    if (!(adds && action == ISSUER) &&
        (edit->key_file_count > 0 ||
         (!(adds && action == MIRROR) && (edit->name || edit->scheme_count > 0))))
        argp_error(state, "--name, --scheme and --keys go with issuer add, and the first two with "
                          "mirror add");
    if (adds && action == MIRROR && member->url && fc_source_url_has_credential(member->url))
        argp_error(state, "--url is signed and shown to everyone, so leave out its password or API "
                          "key; the mirror adds its own with fedcat source add");
    if (!(adds && action == MIRROR) && member->max_age_ms > 0)
        argp_error(state, "--max-age goes with mirror add");
    if (!(adds && action == IDENTITY) &&
        member->number_count + member->domain_count + member->did_count > 0)
        argp_error(state, "--number, --domain and --did go with identity set");
}

static void check(struct argp_state *state)
{
    /* How many arguments each subcommand takes. */
    static const struct {
        int min, max;
        const char *usage;
    } forms[] = {{1, INT_MAX, "add FILE..."},
                 {1, INT_MAX, "remove NAME..."},
                 {0, INT_MAX, "try FILE..."},
                 {0, 0, "list"},
                 {1, 1, "export FOLDER"},
                 {1, 1, "private on|off"},
                 {1, 1, "restricted forbid|allow"},
                 {1, INT_MAX, "issuer add|remove|list"},
                 {1, INT_MAX, "mirror add|remove|list"},
                 {1, INT_MAX, "identity set|remove|list"},
                 {2, 2, "set SECTION FILE"},
                 {1, 1, "get SECTION"}};

    struct input *input = state->input;
    fc_cli_check_subcommand(state, input->action_name, actions);
    while (input->action < GET && strcmp(input->action_name, actions[input->action]) != 0)
        input->action++;
    if (input->argument_count < forms[input->action].min ||
        input->argument_count > forms[input->action].max)
        argp_error(state, "expected %s", forms[input->action].usage);
    check_edit(state, input);

    /* Choose the section. `set` and `get` name it, and the default is the rule set. The three calls
     * at the end replace that default for the other subcommands. */
    const bool names_section = input->action == SET || input->action == GET;
    input->name = names_section ? input->arguments[0] : FC_RULESET_SECTION;
    const char *name = input->name;
    size_t len = strlen(name);
    if (len == 0 || len > 64 || strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-.") != len)
        argp_error(state, "invalid section name: expected 1 to 64 of a-z, 0-9, \"-\" and \".\"");
    check_privacy(state, input);
    check_restricted(state, input);
    check_lists(state, input);
}

/* Returns the rule in force for the section `name`. The result's `held` is the rule's record, or
 * NULL if there is none. The hash of charter 1 is the federation's id. */
static struct fc_ruling find_ruling(const struct fc_ledger *ledger, const char *name)
{
    struct fc_hash name_hash = fc_key_hash(fc_span_str(name));
    return fc_ledger_ruling(ledger, &fc_ledger_charter_version(ledger, 1)->record.hash, &name_hash);
}

/* Appends the signed rule for `data` to `out`, and publishes the data. Signing comes first, so that
 * an unusable key leaves no entries behind. */
static enum fc_exit sign_and_publish(struct fc_cli *cli, struct fc_client *client,
                                     const struct input *input, const struct fc_ledger *ledger,
                                     const struct fc_signing *signing, struct fc_span data,
                                     struct fc_buf *out)
{
    const struct fc_section_proposal proposal = {
        .name = input->name,
        .reason = fc_span_str(input->reason ? input->reason : ""),
        .data = data};
    struct fc_buf unsigned_record = {};
    struct fc_record record;
    enum fc_exit status = fc_section_rule_write(cli, ledger, &proposal, &unsigned_record);
    if (status == FC_EXIT_OK) {
        const enum fc_err err = fc_record_parse(fc_buf_span(&unsigned_record), &record);
        if (err == FC_OK)
            status = fc_signing_add(cli, signing, &record, out);
        else
            status = fc_cli_fail(cli, err, "cannot create the rule");
    }
    if (status == FC_EXIT_OK)
        status = fc_section_rule_publish_data(cli, client, data);
    fc_buf_finish(&unsigned_record);
    return status;
}

/* The proposal that --amend names is part of the new one, and so needs no warning. */
static void warn_of_open_proposals(struct fc_cli *cli, const struct input *input,
                                   const struct fc_ledger *ledger, struct fc_span rule)
{
    struct fc_hash amended;
    if (input->edit.amend &&
        fc_amended_section(cli, input->edit.amend, input->name, &amended) == FC_EXIT_OK)
        fc_open_proposals_warn(cli, ledger, rule, &amended);
    else
        fc_open_proposals_warn(cli, ledger, rule, nullptr);
}

/* Publishes `data` as the section's new content, and writes the rule for governors to sign. Closes
 * the client, because submitting the rule opens another. */
static enum fc_exit propose(struct fc_cli *cli, struct fc_client *client, const struct input *input,
                            struct fc_span data)
{
    struct fc_governance_input common = input->common;
    struct fc_signing signing = {};
    struct fc_ledger *ledger = nullptr;
    struct fc_buf record = {};
    enum fc_exit status = fc_governance_from(cli, client, &ledger);
    if (status == FC_EXIT_OK && fc_governance_charter(cli, ledger, &status))
        status = fc_signing_open(cli, common.keys, common.key_count, FC_KEY_BY_OPTION, &signing);
    if (status == FC_EXIT_OK)
        status = sign_and_publish(cli, client, input, ledger, &signing, data, &record);
    fc_client_close(client);

    const bool published = status == FC_EXIT_OK;
    common.open_keys = &signing; /* so that the keys are not opened a second time */
    if (published) {
        warn_of_open_proposals(cli, input, ledger, fc_buf_span(&record));
        status = fc_governance_issue_all(cli, &common, ledger, fc_buf_span(&record), "rule.fcr");
    }
    if (published && input->makes_private)
        fc_privacy_warn_of_nodes(cli, ledger);
    fc_signing_close(&signing);
    fc_buf_finish(&record);
    fc_ledger_destroy(ledger);
    return status;
}

static enum fc_exit print_section(struct fc_cli *cli, struct fc_client *client,
                                  const struct input *input)
{
    struct fc_ledger *ledger = nullptr;
    struct fc_buf data = {};
    enum fc_exit status = fc_governance_from(cli, client, &ledger);
    if (status != FC_EXIT_OK)
        return status;
    struct fc_ruling ruling = find_ruling(ledger, input->name);
    enum fc_err err = FC_E_MISSING;
    if (ruling.rule.kind == FC_RULE_SECTION)
        err = fc_client_section(client, &ruling.held->takedown.commitment, &data);
    if (err == FC_E_MISSING) {
        fc_cli_warn(cli,
                    ruling.held ? "section %s has not arrived completely: try again later"
                                : "the rules have no section %s",
                    input->name);
        status = ruling.held ? FC_EXIT_BUSY : FC_EXIT_MISSING;
    } else if (err != FC_OK) {
        status = fc_cli_fail(cli, err, "section %s", input->name);
    } else if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, nullptr);
        fc_json_text(json, "section", input->name);
        fc_json_embed(json, "content", fc_buf_span(&data));
        fc_json_end(json);
        status = fc_cli_print_json(cli, json);
    } else if (data.len > 0 && fwrite(data.data, data.len, 1, stdout) != 1) {
        status = fc_cli_fail(cli, FC_E_IO, "standard output");
    }
    fc_buf_finish(&data);
    fc_ledger_destroy(ledger);
    return status;
}

/* Reads the FILE of `set SECTION FILE`, and validates it if this release knows the section. */
static enum fc_exit read_section(struct fc_cli *cli, const struct input *input, struct fc_buf *data)
{
    const char *path = input->arguments[1];
    struct fc_ruleset *rules = nullptr;
    struct fc_error error;
    enum fc_err err = fc_file_read(path, FC_SECTION_BYTES_MAX, data);
    if (err == FC_E_BOUND)
        return fc_cli_fail(cli, err, "%s: a section has at most %d MiB", path,
                           FC_SECTION_BYTES_MAX >> 20);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", path);

    struct fc_member_section list = {};
    if (fc_member_section_named(input->name, &list.kind)) {
        const bool is_valid = fc_member_section_parse(&list, fc_buf_span(data));
        if (!is_valid)
            fc_cli_warn(cli, "%s: %s", path, list.problem.text);
        fc_member_section_finish(&list);
        return is_valid ? FC_EXIT_OK : FC_EXIT_USAGE;
    }
    if (strcmp(input->name, FC_ISSUERS_SECTION) == 0)
        return fc_issuers_check_file(cli, path, fc_buf_span(data));
    if (strcmp(input->name, FC_RULESET_SECTION) == 0 &&
        fc_ruleset_create(fc_buf_span(data), &rules, &error) != FC_OK) {
        fc_cli_warn(cli, "%s: %s. To propose shapes, use fedcat rules add", path, error.text);
        return FC_EXIT_USAGE;
    }
    fc_ruleset_release(rules);
    return FC_EXIT_OK;
}

/* Returns false if the draft is the rule set in force. */
static bool changes_rules(const struct fc_cli *cli, const struct fc_ruleset_draft *draft)
{
    if (draft->in_force) {
        const struct fc_hash old = fc_ruleset_hash(draft->in_force);
        const struct fc_hash new = fc_ruleset_hash(draft->rules);
        if (fc_hash_eq(&old, &new)) {
            fc_cli_warn(cli, "these rules are in force already; nothing was proposed");
            return false;
        }
    }
    return true;
}

/* Whether the subcommand has produced data to propose. One that edits a list leaves the data empty
 * if it only prints it, or changes nothing. */
static bool has_proposal(const struct fc_cli *cli, enum action action,
                         const struct fc_ruleset_draft *draft)
{
    if (action == ADD || action == REMOVE)
        return changes_rules(cli, draft);
    if (edits_a_list(action))
        return draft->data.len > 0;
    return action == SET || action == PRIVATE || action == RESTRICTED;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {};
    struct fc_client *client = nullptr;
    struct fc_ruleset_draft draft = {};
    enum fc_exit status = fc_client_begin(cli, argc, argv, &input, &client);
    if (status != FC_EXIT_OK)
        return status;

    /* A subcommand that changes a section puts the new content into `draft.data`. The last branch
     * is for add, remove and try, which alone use the rest of the draft. */
    const enum action action = input.action;
    if (action == GET)
        status = print_section(cli, client, &input);
    else if (action == LIST || action == EXPORT)
        status = fc_ruleset_list(cli, client, action == EXPORT ? input.arguments[0] : nullptr);
    else if (action == PRIVATE)
        fc_buf_put(&draft.data, fc_privacy_data(input.makes_private));
    else if (action == RESTRICTED)
        fc_buf_put(&draft.data, fc_span_str(fc_restricted_rule_data(input.forbids_restricted)));
    else if (action == ISSUER && input.issuer.action == FC_ISSUER_LIST)
        status = fc_issuers_list(cli, client);
    else if (action == ISSUER)
        status = fc_issuers_draft(cli, client, &input.issuer, &draft.data);
    else if (action == MIRROR || action == IDENTITY)
        status = fc_member_rule_run(cli, client, &input.member, &draft.data);
    else if (action == SET)
        status = read_section(cli, &input, &draft.data);
    else
        status = fc_ruleset_draft_init(&draft, cli, client, &input.edit);

    if (status == FC_EXIT_OK && draft.data.failed)
        status = fc_cli_fail(cli, FC_E_NOMEM, "section %s", input.name);
    if (status == FC_EXIT_OK && action == TRY)
        status = fc_ruleset_try(cli, client, &draft);
    if (status == FC_EXIT_OK && has_proposal(cli, action, &draft))
        status = propose(cli, client, &input, fc_buf_span(&draft.data));
    else
        fc_client_close(client);
    fc_ruleset_draft_finish(&draft);
    return status;
}

static const struct fc_subcommand subcommands[] = {
    {"add FILE...", "Propose shapes, vocabularies and contexts",
     "key out submit reason amend fresh as kind url remove"},
    {"remove NAME...", "Propose to remove files from the rule set",
     "key out submit reason amend fresh"},
    {"try [FILE...]", "Report which entries would not conform", "amend fresh as kind url remove"},
    {"list", "List the rule set in force", ""},
    {"export FOLDER", "Write the rule set's files", ""},
    {"private on|off", "Propose that every node requires a sign-in, or no longer does",
     "key out submit reason"},
    {"restricted forbid|allow", "Propose to forbid or to allow restricted offers",
     "key out submit reason"},
    {"issuer add DID|PARTICIPANT", "Propose to trust an issuer for some schemes",
     "key out submit reason amend fresh scheme name keys"},
    {"issuer remove ISSUER", "Propose to stop trusting an issuer",
     "key out submit reason amend fresh"},
    {"issuer list", "List the trusted issuers", ""},
    {"mirror add MEMBER", "Propose that a member keeps a copy of a public register",
     "key out submit reason amend fresh scheme name url max-age"},
    {"mirror remove MEMBER", "Propose to end a member's mirror",
     "key out submit reason amend fresh"},
    {"mirror list", "List the mirrors", ""},
    {"identity set MEMBER", "Propose a member's company numbers, domains and DIDs",
     "key out submit reason amend fresh number domain did"},
    {"identity remove MEMBER", "Propose to remove a member's identity",
     "key out submit reason amend fresh"},
    {"identity list", "List the members' identities", ""},
    {"set SECTION FILE", "Propose any other section of the rules", "key out submit reason"},
    {"get SECTION", "Print a section of the rules", ""},
    {0}};

const struct fc_command fc_command_rules = {
    .name = "rules",
    .subcommands = subcommands,
    .summary = "Propose, try or print the federation's signed rules",
    .help = "Rules apply to the whole federation, so the governors must sign every change. The "
            "subcommands that change a rule write a proposal for them to sign.\n\n"
            "`add` proposes SHACL shapes, vocabularies and JSON-LD contexts, against which every "
            "node validates every entry. A new file replaces an existing file of the same name. "
            "For a context or an imported file, write URL=FILE. `add` and `remove` also publish "
            "the new rule set in the operator's feed. `try` takes the same files and options, but "
            "only reports which entries would not conform. `list` and `export` show the rule set "
            "that is in force.\n\n"
            "`private on` proposes that every node requires a sign-in for reading, and lists the "
            "nodes that might not comply. `restricted forbid` proposes that nodes refuse to "
            "publish restricted offers.\n\n"
            "`issuer add` proposes to trust an issuer for the schemes that you give with --scheme. "
            "An issuer is either a DID that signs labels, for which you also give --name and "
            "--keys, or a participant that keeps a register. `issuer remove` proposes to stop "
            "trusting an issuer, and `issuer list` shows the trusted issuers.\n\n"
            "`mirror add` proposes that a member keeps a copy of the public register at --url. "
            "`identity set` proposes the complete list of a member's company numbers, domains and "
            "DIDs. Registers and labels are matched to the member through these.\n\n"
            "`set` proposes any other section of the rules, and `get` prints one. Nodes pass on a "
            "section even if they do not know its name.",
    .example = "fedcat rules add shapes.ttl --kind dataset --key alice.key",
    .options = options,
    .check = check,
    .run = run,
};
