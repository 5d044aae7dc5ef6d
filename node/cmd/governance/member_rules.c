/* Prints the list of mirrors or identities, or drafts a new one. A draft applies one edit to the
 * list in force, to another proposal's list (--amend), or to an empty list (--fresh). */
#include "node/cmd/governance/member_rules.h"

#include "node/governance/governance.h"
#include "node/governance/summary/issuers_text.h"
#include "store/util/append.h"

/* Whether the section cannot be used. Its `problem` then says why. */
static bool has_problem(const struct fc_member_section *section)
{
    return section->problem.text[0] != '\0';
}

static enum fc_exit exit_status_of_problem(const struct fc_member_section *section)
{
    return section->state == FC_ISSUERS_UNAVAILABLE ? FC_EXIT_BUSY : FC_EXIT_FAILED;
}

/* -- list -------------------------------------------------------------------------------------- */

static enum fc_exit print_json(struct fc_cli *cli, const struct fc_member_section *section,
                               bool disputed)
{
    struct fc_json *json = fc_json_create();
    struct fc_buf item = {};
    fc_json_object(json, nullptr);
    fc_json_text(json, "state", fc_issuers_state_name(section->state));
    fc_json_text(json, "problem", has_problem(section) ? section->problem.text : nullptr);
    fc_json_bool(json, "disputed", disputed);
    fc_json_array(json, fc_member_section_name(section->kind));
    for (uint32_t i = 0; i < section->count; i++) {
        fc_buf_clear(&item);
        fc_member_section_write_item(section, i, &item);
        fc_json_embed(json, nullptr, fc_buf_span(&item));
    }
    fc_json_end(json);
    fc_json_end(json);
    fc_buf_finish(&item);
    return fc_cli_print_json(cli, json);
}

/* A mirror stays in the list when its member is removed or frozen, but attests nothing. */
static void warn_if_revoked(const struct fc_mirror *mirror, const struct fc_ledger *ledger)
{
    struct fc_participant member;
    if (fc_ledger_participant(ledger, &mirror->issuer.participant, &member) != FC_OK ||
        !member.revocation)
        return;
    const struct fc_span name = member.certificate->certificate.name;
    struct fc_buf sentence = {};
    fc_buf_format(&sentence, "\"%.*s\" is revoked, so its copy does not count", FC_SPAN_ARGS(name));
    fc_issuer_print_warning(stdout, fc_buf_span(&sentence));
    fc_buf_finish(&sentence);
}

static const char *empty_list_text(enum fc_member_section_kind kind)
{
    if (kind == FC_SECTION_MIRRORS)
        return "there are no mirrors; propose one with fedcat rules mirror add";
    return "no identities are recorded; propose some with fedcat rules identity set";
}

static enum fc_exit print_list(struct fc_cli *cli, const struct fc_member_section *section,
                               const struct fc_ledger *ledger)
{
    bool disputed = false;
    (void)fc_ledger_charter(ledger, &disputed);
    enum fc_exit status = FC_EXIT_OK;
    if (cli->json)
        status = print_json(cli, section, disputed);
    if (has_problem(section)) {
        fc_cli_warn(cli, "%s", section->problem.text);
        return exit_status_of_problem(section);
    }
    if (cli->json)
        return status;
    if (disputed && section->count > 0)
        (void)puts(
            "the charter is disputed: only what every later version of the list keeps counts");
    if (section->count == 0)
        (void)puts(empty_list_text(section->kind));
    for (uint32_t i = 0; i < section->count; i++) {
        fc_member_section_print_item(section, i, ledger, "", stdout);
        if (section->kind == FC_SECTION_MIRRORS)
            warn_if_revoked(&section->mirrors.items[i], ledger);
    }
    return status;
}

/* -- a new list -------------------------------------------------------------------------------- */

struct draft {
    struct fc_cli *cli;
    const struct fc_member_rule_edit *edit;
    struct fc_ledger *ledger;
    struct fc_member_section in_force;
    struct fc_member_section amended; /* the list that --amend names; stays empty with --fresh */
    struct fc_hash member;            /* the one whose items are edited */
};

/* Whether the edit replaces or removes the item. Without --url, it removes all of a member's
 * mirrors. */
static bool is_edited(const struct draft *draft, const struct fc_member_section *base,
                      uint32_t index)
{
    char key[FC_LIST_KEY_BYTES];
    const char *url = draft->edit->url;
    return fc_hash_eq(fc_member_section_participant(base, index), &draft->member) &&
           (!url || strcmp(base->mirrors.items[index].list_key, fc_list_key(url, key)) == 0);
}

/* A member that the ledger lacks can still be removed by its full id. */
static enum fc_exit find_member(struct draft *draft)
{
    const struct fc_issuer_edit *common = draft->edit->common;
    struct fc_participant member;
    if (common->action == FC_ISSUER_REMOVE && fc_cli_hash(common->issuer, &draft->member) == FC_OK)
        return FC_EXIT_OK;
    const enum fc_exit status =
        fc_governance_participant(draft->cli, draft->ledger, common->issuer, &member);
    if (status == FC_EXIT_OK)
        draft->member = member.id;
    return status;
}

static void begin_item(struct fc_buf *data, uint32_t items_before)
{
    fc_buf_text(data, items_before > 0 ? ",\n" : "\n");
}

/* Appends `base` as JSON, with the edit applied. */
static enum fc_exit write_list(const struct draft *draft, const struct fc_member_section *base,
                               struct fc_buf *data)
{
    const struct fc_issuer_edit *common = draft->edit->common;
    const char *name = fc_member_section_name(base->kind);
    enum fc_exit status = FC_EXIT_OK;
    uint32_t kept = 0;
    fc_buf_format(data, "{\"version\":%d,\"%s\":[", FC_TRUST_SECTION_VERSION, name);
    for (uint32_t i = 0; i < base->count; i++) {
        if (is_edited(draft, base, i))
            continue;
        begin_item(data, kept);
        fc_member_section_write_item(base, i, data);
        kept++;
    }
    if (common->action == FC_ISSUER_ADD) {
        begin_item(data, kept);
        status = fc_member_rule_write_item(draft->cli, draft->edit, &draft->member, data);
    } else if (kept == base->count) {
        fc_cli_warn(draft->cli, "%s is not in the list of %s%s", common->issuer, name,
                    draft->edit->url ? " with that URL" : "");
        status = FC_EXIT_MISSING;
    }
    fc_buf_text(data, "\n]}\n");
    return status;
}

/* Shows how the list differs from the one in force, unless --json or --quiet is given. */
static uint32_t show_and_count_changes(const struct draft *draft,
                                       const struct fc_member_section *list)
{
    FILE *out = draft->cli->json || draft->cli->quiet ? nullptr : stderr;
    return fc_member_section_compare(&draft->in_force, list, draft->ledger, out);
}

/* Reads the new list back, and shows what it changes. Empties `data` if it changes nothing. To
 * replace a list that cannot be used always counts as a change. */
static enum fc_exit check_list(const struct draft *draft, struct fc_buf *data)
{
    struct fc_member_section list = {.kind = draft->edit->kind};
    enum fc_exit status = FC_EXIT_OK;
    if (!fc_member_section_parse(&list, fc_buf_span(data))) {
        fc_cli_warn(draft->cli, "%s; nothing was proposed", list.problem.text);
        status = FC_EXIT_USAGE;
    } else if (show_and_count_changes(draft, &list) == 0 && !has_problem(&draft->in_force)) {
        fc_cli_warn(draft->cli, "these %s are in force already; nothing was proposed",
                    fc_member_section_name(list.kind));
        fc_buf_clear(data);
    }
    fc_member_section_finish(&list);
    return status;
}

static enum fc_exit load_amended(struct draft *draft, struct fc_client *client)
{
    const char *path = draft->edit->common->amend;
    struct fc_hash manifest;
    const enum fc_exit status =
        fc_amended_section(draft->cli, path, fc_member_section_name(draft->edit->kind), &manifest);
    if (status != FC_EXIT_OK)
        return status;
    if (fc_member_section_fetch(&draft->amended, client, &manifest))
        return FC_EXIT_OK;
    fc_cli_warn(draft->cli, "%s: %s; nothing was proposed", path, draft->amended.problem.text);
    return exit_status_of_problem(&draft->amended);
}

static enum fc_exit draft_list(struct draft *draft, struct fc_client *client, struct fc_buf *data)
{
    const struct fc_issuer_edit *common = draft->edit->common;
    const bool edits_list_in_force = !common->amend && !common->fresh;
    const struct fc_member_section *base = edits_list_in_force ? &draft->in_force : &draft->amended;
    if (edits_list_in_force && has_problem(&draft->in_force)) {
        fc_cli_warn(draft->cli, "%s. To replace the whole list in force, use --fresh",
                    draft->in_force.problem.text);
        return exit_status_of_problem(&draft->in_force);
    }
    enum fc_exit status = FC_EXIT_OK;
    if (common->amend)
        status = load_amended(draft, client);
    if (status == FC_EXIT_OK)
        status = find_member(draft);
    if (status == FC_EXIT_OK)
        status = write_list(draft, base, data);
    if (status == FC_EXIT_OK)
        status = check_list(draft, data);
    return status;
}

enum fc_exit fc_member_rule_run(struct fc_cli *cli, struct fc_client *client,
                                const struct fc_member_rule_edit *edit, struct fc_buf *data)
{
    struct draft draft = {
        .cli = cli, .edit = edit, .in_force.kind = edit->kind, .amended.kind = edit->kind};
    enum fc_exit status = fc_governance_from(cli, client, &draft.ledger);
    if (status != FC_EXIT_OK)
        return status;
    (void)fc_member_section_fetch_in_force(&draft.in_force, client, draft.ledger);
    if (edit->common->action == FC_ISSUER_LIST)
        status = print_list(cli, &draft.in_force, draft.ledger);
    else
        status = draft_list(&draft, client, data);
    fc_member_section_finish(&draft.in_force);
    fc_member_section_finish(&draft.amended);
    fc_ledger_destroy(draft.ledger);
    return status;
}
