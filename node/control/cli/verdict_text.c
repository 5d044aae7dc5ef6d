#include "node/control/cli/verdict_text.h"

#include <inttypes.h>
#include <string.h>

#include "node/control/cli/answer.h"
#include "node/os/terminal.h"

/* The columns at which values start in `get --about` and in `status`. */
enum { INDENT = 14, STATUS_INDENT = 12 };

static void print_member(const struct fc_json_value *object, const char *member)
{
    const char *text = fc_json_get_text(object, member);
    fc_terminal_put_unwrapped(stdout, fc_span_str(text ? text : ""));
}

static void print_line(const struct fc_json_value *object, const char *member, const char *label,
                       int indent)
{
    const char *text = fc_json_get_text(object, member);
    if (!text || !text[0])
        return;
    printf("%*s%s", indent, "", label);
    print_member(object, member);
    putchar('\n');
}

void fc_verdict_print_violation(const struct fc_json_value *violation, int indent)
{
    const char *severity = fc_json_get_text(violation, "severity");
    if (severity && strcmp(severity, "violation") != 0)
        printf("%s: ", severity);
    print_member(violation, "problem");
    putchar('\n');
    print_line(violation, "message", "rule: ", indent);
    print_line(violation, "expected", "expected: ", indent);
    print_line(violation, "fix", "fix: ", indent);
}

/* Fetches an entry's verdict as JSON, which the caller frees. `*verdict` is NULL if there is
 * nothing to show. */
static enum fc_err fetch_verdict(struct fc_client *client, const struct fc_message_entry *entry,
                                 struct fc_json_value **verdict)
{
    struct fc_buf arguments = {};
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, &entry->participant);
    fc_message_put_hash(&arguments, &entry->entry.key_hash);
    const enum fc_err err = fc_client_answer(client, FC_VERB_VERDICT, &arguments, verdict);
    if (err == FC_OK && !fc_json_get_text(*verdict, "conforms")) {
        fc_json_free(*verdict);
        *verdict = nullptr;
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_verdict_print_entry(struct fc_client *client, const struct fc_message_entry *entry)
{
    static const char *const words[FC_VERDICTS] = {
        [FC_VERDICT_NONE] = "unknown",
        [FC_VERDICT_YES] = "yes",
        [FC_VERDICT_NO] = "no",
        [FC_VERDICT_NO_RULE] = "no rule applies to this entry",
        [FC_VERDICT_UNCHECKED] = "could not be checked",
        [FC_VERDICT_PENDING] = "pending: not checked against the rules in force yet",
    };
    struct fc_json_value *verdict;
    enum fc_err err = fetch_verdict(client, entry, &verdict);
    if (!verdict)
        return err;
    const struct fc_json_value *results = fc_json_get(verdict, "results");
    int64_t total = fc_json_as_int(fc_json_get(verdict, "violations")) +
                    fc_json_as_int(fc_json_get(verdict, "warnings"));
    printf("%-*s%s\n", INDENT, "conforms",
           words[fc_verdict_find(fc_span_str(fc_json_get_text(verdict, "conforms")))]);
    print_line(verdict, "detail", "", INDENT);
    for (size_t i = 0; i < fc_json_count(results); i++) {
        printf("%*s- ", INDENT, "");
        fc_verdict_print_violation(fc_json_at(results, i), INDENT + 2);
    }
    if (total > (int64_t)fc_json_count(results))
        printf("%*sand %" PRId64 " more\n", INDENT, "", total - (int64_t)fc_json_count(results));
    fc_json_free(verdict);
    return FC_OK;
}

enum fc_err fc_verdict_entry_json(struct fc_json *json, struct fc_client *client,
                                  const struct fc_message_entry *entry)
{
    struct fc_json_value *verdict;
    const enum fc_err err = fetch_verdict(client, entry, &verdict);
    if (verdict) {
        fc_json_text(json, "conforms", fc_json_get_text(verdict, "conforms"));
        fc_json_copy(json, "validation", verdict);
    }
    fc_json_free(verdict);
    return err;
}

uint64_t fc_verdict_count_of(const struct fc_json_value *report, enum fc_verdict verdict)
{
    return fc_json_uint_of(fc_json_get(report, "entries"), fc_verdict_name(verdict));
}

void fc_verdict_print_counts(const struct fc_json_value *report)
{
    const uint64_t yes = fc_verdict_count_of(report, FC_VERDICT_YES);
    const uint64_t no = fc_verdict_count_of(report, FC_VERDICT_NO);
    const uint64_t no_rule = fc_verdict_count_of(report, FC_VERDICT_NO_RULE);
    const uint64_t unchecked = fc_verdict_count_of(report, FC_VERDICT_UNCHECKED);
    printf("%" PRIu64 " %s, %" PRIu64 " %s not", yes,
           yes == 1 ? "entry conforms" : "entries conform", no, no == 1 ? "does" : "do");
    if (no_rule > 0)
        printf(", no rule applies to %" PRIu64, no_rule);
    if (unchecked > 0)
        printf(", %" PRIu64 " could not be checked", unchecked);
    putchar('\n');
}

void fc_verdict_print_status(const struct fc_json_value *report, bool running)
{
    const uint64_t pending = fc_verdict_count_of(report, FC_VERDICT_PENDING);
    uint64_t total = 0;
    if (!report)
        return;
    for (enum fc_verdict verdict = FC_VERDICT_YES; verdict <= FC_VERDICT_PENDING; verdict++)
        total += fc_verdict_count_of(report, verdict);
    printf("%-*s", STATUS_INDENT, "validation");
    fc_verdict_print_counts(report);
    if (pending > 0)
        printf("%*s%" PRIu64 " of %" PRIu64 " entries checked so far; %s\n", STATUS_INDENT, "",
               total - pending, total,
               running ? "the others are pending" : "the node checks the others when it starts");
}
