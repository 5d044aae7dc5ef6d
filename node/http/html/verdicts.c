/* Shows whether entries conform to the rule set, and which rules they violate. The functions obtain
 * the JSON that the API would return, parse it, and render it as HTML. An "explanation" lists the
 * violations of one entry. A "report" covers many entries, and each of its rows has one violation,
 * the number of entries affected, and examples. "Advice" is a result whose severity is less than a
 * violation.
 *
 * node/web/js/verdict_view.js shows the same in the browser. */
#include "node/http/html/internal.h"

#include <inttypes.h>
#include <string.h>

#include "node/control/i18n/violation.h"
#include "node/control/rpc/verdicts.h"
#include "store/derived/rules/cache.h"

#define ADVICE_START "<details><summary>{verdict.advice}</summary>"

static const char section_start[] = "<section class=\"card stack\" aria-labelledby=\"verdict\"><h2 "
                                    "id=\"verdict\">{facet.name.conforms}</h2>\n";

static const char *verdict_label(const struct fc_html_page *page, enum fc_verdict verdict)
{
    char key[32];
    snprintf(key, sizeof key, "verdict.%s", fc_verdict_name(verdict));
    return fc_word(page->words, key);
}

static const char *badge_class(enum fc_verdict verdict)
{
    if (verdict == FC_VERDICT_YES)
        return " good";
    if (verdict == FC_VERDICT_NO)
        return " bad";
    return verdict == FC_VERDICT_UNCHECKED ? " warn" : "";
}

void fc_page_verdict_badge(struct fc_html_page *page, enum fc_verdict verdict)
{
    if (verdict != FC_VERDICT_NONE && verdict != FC_VERDICT_NO_RULE)
        fc_markup(&page->main, nullptr, "<p><span class=\"badge verdict%s\">%s</span></p>\n",
                  badge_class(verdict), verdict_label(page, verdict));
}

/* Appends a paragraph with the message `key`, filling in its "{count}". Appends nothing unless the
 * count is positive. */
static void put_count_message(struct fc_html_page *page, const char *key, int64_t count)
{
    const char *text = fc_word(page->words, key),
               *placeholder = text ? strstr(text, "{count}") : nullptr;
    char digits[24];
    snprintf(digits, sizeof digits, "%" PRId64, count);
    if (count > 0 && placeholder)
        fc_markup(&page->main, nullptr, "<p class=\"small\">%.*s%s%s</p>\n",
                  (int)(placeholder - text), text, digits, placeholder + strlen("{count}"));
}

void fc_page_verdict_note(struct fc_html_page *page, const struct fc_query_result *result)
{
    if (result->by_verdict && !result->has_rules)
        fc_markup(&page->main, page->words, "<p class=\"small\">{verdict.no_rules}</p>\n");
    put_count_message(page, "verdict.incomplete", (int64_t)result->pending_verdicts);
}

static int64_t number_of(const struct fc_json_value *object, const char *member)
{
    return fc_json_as_int(fc_json_get(object, member));
}

/* Opens a list item and describes the violation in it. The caller closes the item. */
static void put_violation(struct fc_html_page *page, const struct fc_json_value *violation,
                          bool is_advice)
{
    const char *message = fc_json_get_text(violation, "message");
    struct fc_violation_words text;
    fc_violation_words(page->words, violation, &text);
    fc_markup(&page->main, nullptr, "<li><p><strong><bdi>%.*s</bdi></strong></p>",
              FC_SPAN_ARGS(text.subject));
    if (is_advice)
        fc_markup(&page->main, page->words, "<p>{verdict.warning}: %.*s", FC_SPAN_ARGS(text.fix));
    else
        fc_markup(&page->main, nullptr, "<p>%.*s %.*s", FC_SPAN_ARGS(text.problem),
                  FC_SPAN_ARGS(text.fix));
    if (text.detail)
        fc_markup(&page->main, nullptr, " <span lang=\"en\">%s</span>", text.detail);
    fc_markup(&page->main, nullptr, "</p>");
    if (message && message[0])
        fc_markup(&page->main, nullptr, "<p class=\"small muted\"><q>%s</q></p>", message);
    fc_violation_words_finish(&text);
}

static void put_examples(struct fc_html_page *page, const char *participant,
                         const struct fc_json_value *row)
{
    const struct fc_json_value *examples = fc_json_get(row, "examples");
    put_count_message(page, "verdict.affected", number_of(row, "count"));
    fc_markup(&page->main, page->words, "<p class=\"small muted\">{verdict.examples}: ");
    for (size_t i = 0; i < fc_json_count(examples); i++) {
        const struct fc_json_value *example = fc_json_at(examples, i);
        const char *key = fc_json_get_text(example, "key");
        fc_markup(&page->main, nullptr, "%s<a href=\"%s/entry/%s/%s\"><bdi>%s</bdi></a>",
                  i > 0 ? ", " : "", page->root, participant, fc_json_get_text(example, "key_hash"),
                  key ? key : "");
    }
    fc_markup(&page->main, nullptr, "</p>");
}

/* Appends a list of violations. For an explanation, `participant` is NULL and each of `rows` is a
 * violation. For a report, `participant` is the id in hexadecimal, which the links to each row's
 * examples need.
 *
 * Advice comes last in `rows`. It goes into a second list, inside a collapsed <details> element. */
static void put_violations(struct fc_html_page *page, const struct fc_json_value *rows,
                           const char *participant)
{
    bool in_advice = false;
    for (size_t i = 0; i < fc_json_count(rows); i++) {
        const struct fc_json_value *row = fc_json_at(rows, i);
        const struct fc_json_value *violation = participant ? fc_json_get(row, "violation") : row;
        const char *severity = fc_json_get_text(violation, "severity");
        const bool starts_advice = !in_advice && severity && strcmp(severity, "violation") != 0;
        if (starts_advice) {
            fc_markup(&page->main, page->words, i > 0 ? "</ul>" ADVICE_START : ADVICE_START);
            in_advice = true;
        }
        const bool starts_list = i == 0 || starts_advice;
        fc_markup(&page->main, nullptr, starts_list ? "<ul class=\"lines violations\">\n" : "\n");
        put_violation(page, violation, in_advice);
        if (participant)
            put_examples(page, participant, row);
        fc_markup(&page->main, nullptr, i + 1 < fc_json_count(rows) ? "</li>" : "</li></ul>\n");
    }
    if (in_advice)
        fc_markup(&page->main, nullptr, "</details>\n");
}

/* Parses and frees `text`, which a call with the result `err` has written. Returns NULL after an
 * error, or if no rules are in force. The caller frees the result. */
static struct fc_json_value *parse_report(enum fc_err err, struct fc_buf *text)
{
    struct fc_json_value *value = nullptr;
    if (err == FC_OK && fc_json_parse(fc_buf_span(text), &value, nullptr) == FC_OK &&
        !fc_json_get_text(value, "rules")) {
        fc_json_free(value);
        value = nullptr;
    }
    fc_buf_finish(text);
    return value;
}

void fc_page_entry_verdict(struct fc_html_page *page, struct fc_replica *replica,
                           const struct fc_hash *participant, const struct fc_hash *key_hash)
{
    struct fc_buf text = {};
    /* Here and below, `true` means to wait if another thread is still compiling the rules. */
    const enum fc_err err = fc_verdict_explain(replica, participant, key_hash, true, &text);
    struct fc_json_value *explanation = parse_report(err, &text);
    if (!explanation)
        return;
    const struct fc_json_value *results = fc_json_get(explanation, "results");
    const char *detail = fc_json_get_text(explanation, "detail");
    bool has_section = fc_json_count(results) > 0 || detail;
    if (has_section)
        fc_markup(&page->main, page->words, section_start);
    fc_page_verdict_badge(page,
                          fc_verdict_find(fc_span_str(fc_json_get_text(explanation, "conforms"))));
    if (detail)
        fc_markup(&page->main, nullptr, "<p lang=\"en\">%s</p>\n", detail);
    put_violations(page, results, nullptr);
    /* The list may have been cut short, so say how many results it leaves out. */
    put_count_message(page, "verdict.more",
                      number_of(explanation, "violations") + number_of(explanation, "warnings") -
                          (int64_t)fc_json_count(results));
    if (has_section)
        fc_markup(&page->main, nullptr, "</section>\n");
    fc_json_free(explanation);
}

/* Appends a section for the report, and frees the report. Accepts NULL. */
static void put_report(struct fc_html_page *page, struct fc_json_value *report)
{
    if (!report)
        return;
    const struct fc_json_value *entries = fc_json_get(report, "entries");
    fc_markup(&page->main, page->words, section_start);
    fc_markup(&page->main, nullptr, "<p class=\"row\">");
    /* Show how many entries have each final verdict. Only the count of conforming entries is shown
     * even if it is 0. */
    for (enum fc_verdict verdict = FC_VERDICT_YES; verdict < FC_VERDICT_PENDING; verdict++) {
        int64_t count = number_of(entries, fc_verdict_name(verdict));
        char digits[24];
        snprintf(digits, sizeof digits, "%" PRId64, count);
        if (count > 0 || verdict == FC_VERDICT_YES)
            fc_markup(&page->main, nullptr, "<span class=\"badge verdict%s\">%s: %s</span> ",
                      badge_class(verdict), verdict_label(page, verdict), digits);
    }
    fc_markup(&page->main, nullptr, "</p>\n");
    put_count_message(page, "verdict.incomplete", number_of(entries, "pending"));
    put_violations(page, fc_json_get(report, "violations"),
                   fc_json_get_text(report, "participant"));
    put_count_message(page, "verdict.more", number_of(report, "others"));
    fc_markup(&page->main, nullptr, "</section>\n");
    fc_json_free(report);
}

void fc_page_participant_violations(struct fc_html_page *page, struct fc_replica *replica,
                                    const struct fc_hash *participant)
{
    const struct fc_verdict_scope scope = {*participant, nullptr, FC_VERDICT_REPORT_ROWS};
    struct fc_buf text = {};
    const enum fc_err err = fc_verdict_report(replica, &scope, true, &text);
    put_report(page, parse_report(err, &text));
}

void fc_page_source_violations(struct fc_html_page *page, struct fc_replica *replica,
                               const struct fc_source *source)
{
    struct fc_ruleset_ruling ruling;
    struct fc_buf text = {};
    /* Skip the work if no rule set is in force. */
    if (!fc_ruleset_ruling(fc_replica_ledger(replica), &ruling))
        return;
    const enum fc_err err = fc_verdicts_report_source(replica, fc_http_home(page->call), source,
                                                      FC_VERDICT_REPORT_ROWS, true, &text);
    put_report(page, parse_report(err, &text));
}
