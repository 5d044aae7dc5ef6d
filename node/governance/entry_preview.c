/* A takedown record whose reason ends in a tag, such as "[rule 3: block this key]", is called a
 * rule (protocol.md, 11.10). fc_rule_shown() parses that tag. The kinds of record are:
 * - A plain takedown withholds one version of an entry. Its `commitment` is a hash that identifies
 *   the version.
 * - A block (a rule) does the same, and also covers the entry's other versions.
 * - A lift (a rule) ends a block. It names no version.
 * - A section rule replaces a "section" of the federation's settings, such as the rule set. Its
 *   `commitment` is the hash by which the new data is fetched. */
#include "node/governance/entry_preview.h"

#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#include "node/control/cli/rules/rules_client.h"
#include "node/governance/issuers_proposal.h"
#include "node/governance/member_section_proposal.h"
#include "node/governance/summary/ruleset_proposal.h"
#include "node/os/terminal.h"
#include "store/core/record/rule.h"
#include "store/core/rules/privacy.h"
#include "store/util/text.h"

enum { PREVIEW_BYTES = 2000 };

struct preview {
    FILE *out;
    bool found;                /* the node has the entry */
    struct fc_hash commitment; /* identifies the version that the node has */
};

static enum fc_err print_key(void *ctx, const struct fc_message_entry *entry)
{
    struct preview *preview = ctx;
    preview->found = true;
    preview->commitment = entry->entry.commitment;
    fputs("    entry: ", preview->out);
    fc_terminal_put(preview->out, entry->entry.key, FC_KEY_BYTES_MAX, false);
    fprintf(preview->out, " (%" PRIu64 " bytes)\n", entry->entry.size);
    return FC_OK;
}

/* Prints the start of the entry's document or, if `is_section`, of the section's new data. */
static void print_document(struct fc_client *client, const struct fc_takedown *takedown,
                           bool is_section, FILE *out)
{
    struct fc_buf content = {};
    enum fc_err err;
    if (is_section)
        err = fc_client_section(client, &takedown->commitment, &content);
    else
        err = fc_client_content(client, &takedown->participant, &takedown->key, &content);

    fputs("    document: ", out);
    if (err == FC_OK) {
        size_t shown = fc_utf8_fit(fc_buf_span(&content), PREVIEW_BYTES);
        fc_terminal_put_unwrapped(out, fc_span(content.data, shown));
        if (shown < content.len)
            fprintf(out, " ... (%zu more bytes)", content.len - shown);
        fputc('\n', out);
    } else {
        fputs(err == FC_E_WITHHELD ? "withheld on this node\n" : "not on this node\n", out);
    }
    fc_buf_finish(&content);
}

static void print_preview(struct fc_client *client, const struct fc_takedown *takedown, FILE *out)
{
    struct preview preview = {.out = out};
    struct fc_rule rule;
    fc_rule_shown(takedown, &rule);
    bool is_private;
    if (fc_privacy_rule_is(takedown, &is_private)) {
        fputs(is_private
                  ? "    this makes the federation private: nodes will require a sign-in for all "
                    "reading.\n"
                    "    fedcat nodes shows which of them do not know this rule, or override it\n"
                  : "    this makes the federation PUBLIC: anyone can then read all but restricted "
                    "offers\n",
              out);
        return;
    }
    if (fc_proposal_is_ruleset(takedown)) {
        fc_ruleset_proposal_print(client, &takedown->commitment, out);
        return;
    }
    if (rule.kind == FC_RULE_SECTION && client) {
        print_document(client, takedown, true, out);
        return;
    }

    /* The record has only the hash of the entry's key. Ask the node for the entry, which it passes
     * to print_key(). */
    enum fc_err err = FC_E_MISSING;
    if (client)
        err = fc_client_covered(client, &takedown->participant, &takedown->key, FC_COVERED_ENTRY,
                                print_key, &preview);
    if (err != FC_OK || !preview.found) {
        fputs("    entry: not available here; to see it, run fedcat show on a node that has it\n",
              out);
        return;
    }
    if (rule.kind != FC_RULE_LIFT && !fc_hash_eq(&preview.commitment, &takedown->commitment))
        fputs("    note: the record names another version than the one this node has\n", out);
    print_document(client, takedown, false, out);
}

/* Connects to this home's node, or returns NULL if there is none. Callers pass a copy of the cli,
 * so that a failure does not set the command's exit status. */
static struct fc_client *open_client(struct fc_cli *cli_copy)
{
    struct fc_client *client = nullptr;
    if (fc_home_has(&cli_copy->home, "store/data.mdb") &&
        fc_client_open(cli_copy, &client) != FC_OK)
        client = nullptr;
    return client;
}

void fc_entry_preview_record(const struct fc_cli *cli, const struct fc_record *record, FILE *out)
{
    struct fc_takedown takedown;
    struct fc_cli cli_copy = *cli;
    if (record->type != FC_RECORD_TAKEDOWN || fc_takedown_parse(record, &takedown) != FC_OK)
        return;
    struct fc_client *client = open_client(&cli_copy);
    struct fc_member_section_proposal list = {&cli_copy, client, .manifest = &takedown.commitment};
    if (fc_proposal_is_issuers(&takedown))
        fc_issuers_proposal_print(&cli_copy, client, &takedown.commitment, out);
    else if (fc_member_section_proposed(&takedown, &list.kind))
        (void)fc_member_section_proposal_print(&list, out);
    else
        print_preview(client, &takedown, out);
    fc_client_close(client);
}

/* The context of put_key(). `lift` says that the record ends a block, and so names no version to
 * compare. `found` is set if the node has the entry. */
struct json_preview {
    struct fc_json *json;
    const struct fc_takedown *takedown;
    bool lift, found;
};

static enum fc_err put_key(void *ctx, const struct fc_message_entry *entry)
{
    struct json_preview *preview = ctx;
    preview->found = true;
    fc_json_span(preview->json, "key", entry->entry.key);
    fc_json_bool(preview->json, "other_version",
                 !preview->lift &&
                     !fc_hash_eq(&entry->entry.commitment, &preview->takedown->commitment));
    return FC_OK;
}

/* Writes the whole comparison, where other sections have the start of their data. */
static void put_list_changes(const struct fc_member_section_proposal *list, struct fc_json *json)
{
    char *text = nullptr;
    size_t len = 0;
    FILE *stream = open_memstream(&text, &len);
    const bool is_readable = stream && fc_member_section_proposal_print(list, stream);
    if (stream && fclose(stream) == 0 && is_readable) {
        fc_json_uint(json, "bytes", len);
        fc_json_bool(json, "cut", false);
        fc_json_text(json, "text", text);
    }
    free(text);
}

void fc_entry_preview_json(const struct fc_cli *cli, const struct fc_record *record,
                           struct fc_json *json)
{
    struct fc_takedown takedown;
    struct fc_rule rule;
    struct fc_cli cli_copy = *cli;
    struct fc_buf content = {};
    if (record->type != FC_RECORD_TAKEDOWN || fc_takedown_parse(record, &takedown) != FC_OK)
        return;
    fc_rule_shown(&takedown, &rule);
    struct json_preview preview = {json, &takedown, rule.kind == FC_RULE_LIFT, false};
    struct fc_client *client = open_client(&cli_copy);
    enum fc_err err = FC_E_MISSING; /* becomes FC_OK if `content` is fetched */

    fc_json_object(json, "preview");
    if (rule.kind == FC_RULE_SECTION)
        fc_json_span(json, "section", rule.section);
    struct fc_member_section_proposal list = {&cli_copy, client, .manifest = &takedown.commitment};
    bool is_private;
    if (fc_proposal_is_issuers(&takedown))
        fc_issuers_proposal_json(&cli_copy, client, &takedown.commitment, json);
    else if (fc_member_section_proposed(&takedown, &list.kind))
        put_list_changes(&list, json);
    else if (fc_privacy_rule_is(&takedown, &is_private))
        fc_json_bool(json, "private", is_private);
    else if (fc_proposal_is_ruleset(&takedown))
        fc_ruleset_proposal_json(client, &takedown.commitment, json);
    else if (client && rule.kind == FC_RULE_SECTION)
        err = fc_client_section(client, &takedown.commitment, &content);
    else if (client &&
             fc_client_covered(client, &takedown.participant, &takedown.key, FC_COVERED_ENTRY,
                               put_key, &preview) == FC_OK &&
             preview.found)
        err = fc_client_content(client, &takedown.participant, &takedown.key, &content);

    if (err == FC_OK) {
        struct fc_span start =
            fc_span(content.data, fc_utf8_fit(fc_buf_span(&content), PREVIEW_BYTES));
        fc_json_uint(json, "bytes", content.len);
        fc_json_bool(json, "cut", start.len < content.len);
        if (fc_utf8_valid(start))
            fc_json_span(json, "text", start);
    }
    fc_json_end(json);
    fc_buf_finish(&content);
    fc_client_close(client);
}

bool fc_entry_preview_allows(const struct fc_cli *cli, const struct fc_record *record)
{
    struct fc_takedown takedown;
    struct fc_cli cli_copy = *cli;
    if (record->type != FC_RECORD_TAKEDOWN || fc_takedown_parse(record, &takedown) != FC_OK)
        return true;
    struct fc_member_section_proposal list = {.cli = &cli_copy, .manifest = &takedown.commitment};
    const bool is_issuers = fc_proposal_is_issuers(&takedown);
    const bool is_list = fc_member_section_proposed(&takedown, &list.kind);
    if (!is_issuers && !is_list && !fc_proposal_is_ruleset(&takedown))
        return true;
    struct fc_client *client = list.client = open_client(&cli_copy);
    bool allowed;
    if (is_list)
        allowed = fc_member_section_proposal_may_sign(&list);
    else if (is_issuers)
        allowed = fc_issuers_proposal_may_sign(cli, client, &takedown.commitment);
    else
        allowed = fc_ruleset_proposal_may_sign(cli, client, &takedown.commitment);
    fc_client_close(client);
    return allowed;
}
