/* The functions obtain the JSON that the API would return, and lay it out. An "explanation" lists
 * the violations of one entry. A "report" covers many entries, and each of its rows has one
 * violation, the number of entries affected, and examples. A "recommendation" is a result whose
 * severity is less than a violation. Those come last. */
#include "node/http/html/verdicts.h"

#include "node/control/i18n/violation.h"
#include "node/control/rpc/verdicts.h"
#include "store/derived/rules/cache.h"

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
        fc_page_put(page, "<span class=\"badge verdict%s\">%s</span> ", badge_class(verdict),
                    fc_page_word(page, "verdict", fc_verdict_name(verdict)));
}

/* Appends a paragraph with the message `key`, unless the count is 0 or less. */
static void put_count(struct fc_html_page *page, const char *key, int64_t count)
{
    if (count > 0)
        fc_page_put(page, "<p class=\"small\">%s</p>\n",
                    fc_page_counted(page, key, (uint64_t)count, nullptr));
}

static int64_t number_of(const struct fc_json_value *object, const char *member)
{
    return fc_json_as_int(fc_json_get(object, member));
}

static bool has_text(const struct fc_json_value *object, const char *member, const char *wanted)
{
    const char *text = fc_json_get_text(object, member);
    return text && strcmp(text, wanted) == 0;
}

/* A row of a report holds its violation, and one of an explanation is it. */
static const struct fc_json_value *violation_of(const struct fc_json_value *row)
{
    const struct fc_json_value *violation = fc_json_get(row, "violation");
    return violation ? violation : row;
}

static size_t error_count(const struct fc_json_value *rows)
{
    size_t count = 0;
    while (has_text(violation_of(fc_json_at(rows, count)), "severity", "violation"))
        count++;
    return count;
}

static void put_examples(struct fc_html_page *page, const char *participant,
                         const struct fc_json_value *row)
{
    const struct fc_json_value *examples = fc_json_get(row, "examples");
    put_count(page, "verdict.affected", number_of(row, "count"));
    fc_page_put(page, "<p class=\"small muted\">{verdict.examples}: ");
    for (size_t i = 0; i < fc_json_count(examples); i++) {
        const struct fc_json_value *example = fc_json_at(examples, i);
        fc_page_put(page, "%s<a href=\"%s/entry/%s/%s\"><bdi>%s</bdi></a>", i > 0 ? ", " : "",
                    page->root, participant, fc_json_get_text(example, "key_hash"),
                    fc_json_get_text(example, "key"));
    }
    fc_page_put(page, "</p>");
}

static void put_error(struct fc_html_page *page, const struct fc_json_value *violation)
{
    const char *message = fc_json_get_text(violation, "message");
    struct fc_violation_words text;
    fc_violation_words_labelled(page->words, violation, &text);
    fc_page_put(page, "<p><strong><bdi>%.*s</bdi></strong></p><p>%.*s %.*s",
                FC_SPAN_ARGS(text.subject), FC_SPAN_ARGS(text.problem), FC_SPAN_ARGS(text.fix));
    if (text.detail)
        fc_page_put(page, " <span lang=\"en\">%s</span>", text.detail);
    fc_page_put(page, "</p>");
    if (message && message[0])
        fc_page_put(page, "<p class=\"small muted\"><q>%s</q></p>", message);
    fc_violation_words_finish(&text);
}

/* `participant` is that of a report, and NULL for an explanation. */
static void put_errors(struct fc_html_page *page, const struct fc_json_value *rows,
                       const char *participant)
{
    const struct fc_page_block list =
        fc_page_block_begin(page, "<ul class=\"lines violations\">\n");
    const size_t count = error_count(rows);
    for (size_t i = 0; i < count; i++) {
        fc_page_put(page, "<li>");
        put_error(page, violation_of(fc_json_at(rows, i)));
        if (participant)
            put_examples(page, participant, fc_json_at(rows, i));
        fc_page_put(page, "</li>\n");
    }
    (void)fc_page_block_end(page, list, "</ul>\n");
}

static void append_recommendation(struct fc_html_page *page, const struct fc_json_value *row,
                                  struct fc_buf *out)
{
    const struct fc_json_value *violation = violation_of(row);
    const char *value = fc_json_get_text(violation, "value");
    struct fc_violation_words text;
    fc_violation_words_labelled(page->words, violation, &text);
    fc_markup(out, nullptr, "<li><strong><bdi>%.*s</bdi></strong>: ", FC_SPAN_ARGS(text.subject));
    if (has_text(violation, "code", "min_count") && has_text(violation, "limit", "1"))
        fc_markup(out, page->words, "{verdict.recommended}");
    else
        fc_markup(out, page->words, "{verdict.warning}%s: %.*s %s",
                  value && value[0] ? fc_page_format(page, " (%s)", value) : "",
                  FC_SPAN_ARGS(text.fix), text.detail ? text.detail : "");
    if (row != violation)
        fc_markup(
            out, nullptr, " <span class=\"muted\">%s</span>",
            fc_page_counted(page, "verdict.affected", (uint64_t)number_of(row, "count"), nullptr));
    fc_markup(out, nullptr, "</li>\n");
    fc_violation_words_finish(&text);
}

/* Lists each wording once, folded away. Returns false if there is none. */
static bool put_recommendations(struct fc_html_page *page, const struct fc_json_value *rows,
                                int64_t unlisted)
{
    struct fc_buf items = {};
    uint64_t count = 0;
    for (size_t i = error_count(rows); i < fc_json_count(rows); i++) {
        const size_t start = items.len;
        append_recommendation(page, fc_json_at(rows, i), &items);
        if (!items.failed && memmem(items.data, start, items.data + start, items.len - start))
            items.len = start;
        else
            count++;
    }
    if (count > 0) {
        fc_page_put(page, "<details class=\"recommendations\"><summary>%s</summary><ul>\n",
                    fc_page_counted(page, "verdict.recommendations", count, nullptr));
        fc_buf_put(&page->main, fc_buf_span(&items));
        fc_page_put(page, "</ul>");
        put_count(page, "change.rest", unlisted);
        fc_page_put(page, "</details>\n");
    }
    page->main.failed |= items.failed;
    fc_buf_finish(&items);
    return count > 0;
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

struct fc_json_value *fc_verdict_explanation(struct fc_replica *replica,
                                             const struct fc_hash *participant,
                                             const struct fc_hash *key_hash)
{
    struct fc_buf text = {};
    /* Here and below, `true` means to wait if another thread is still compiling the rules. */
    return parse_report(fc_verdict_explain(replica, participant, key_hash, true, &text), &text);
}

static struct fc_page_block begin_section(struct fc_html_page *page)
{
    return fc_page_card_begin(page, "verdict", fc_word(page->words, "facet.name.conforms"));
}

void fc_page_entry_verdict(struct fc_html_page *page, const struct fc_json_value *explanation)
{
    const struct fc_json_value *results = fc_json_get(explanation, "results");
    const char *detail = fc_json_get_text(explanation, "detail");
    const int64_t errors = (int64_t)error_count(results);
    const int64_t recommendations = (int64_t)fc_json_count(results) - errors;
    const struct fc_page_block section = begin_section(page);
    if (detail)
        fc_page_put(page, "<p lang=\"en\">%s</p>\n", detail);
    put_errors(page, results, nullptr);
    /* The list may have been cut short. */
    put_count(page, "verdict.more", number_of(explanation, "violations") - errors);
    (void)put_recommendations(page, results, number_of(explanation, "warnings") - recommendations);
    (void)fc_page_block_end(page, section, "</section>\n");
}

/* Appends a section for the report, and frees the report. Accepts NULL. */
static void put_report(struct fc_html_page *page, struct fc_json_value *report)
{
    if (!report)
        return;
    const struct fc_json_value *entries = fc_json_get(report, "entries");
    const struct fc_json_value *rows = fc_json_get(report, "violations");
    (void)begin_section(page);
    fc_page_put(page, "<p class=\"row\">");
    for (enum fc_verdict verdict = FC_VERDICT_YES; verdict < FC_VERDICT_PENDING; verdict++) {
        const int64_t count = number_of(entries, fc_verdict_name(verdict));
        if (count > 0 || verdict == FC_VERDICT_YES)
            fc_page_put(page, "<span class=\"badge verdict%s\">%s: %s</span> ",
                        badge_class(verdict),
                        fc_page_word(page, "verdict", fc_verdict_name(verdict)),
                        fc_page_number(page, (uint64_t)count));
    }
    fc_page_put(page, "</p>\n");
    put_count(page, "verdict.incomplete", number_of(entries, "pending"));
    put_errors(page, rows, fc_json_get_text(report, "participant"));
    /* If it has got as far as a recommendation, then all that it omits are recommendations too. */
    if (!put_recommendations(page, rows, 0))
        put_count(page, "verdict.more", number_of(report, "others"));
    fc_page_put(page, "</section>\n");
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
