#include "node/cmd/validate/report.h"

#include <inttypes.h>

#include "node/cmd/validate/frequent.h"
#include "node/cmd/validate/internal.h"

enum {
    NOTICES_SHOWN = 25, /* of each kind, except for unreadable inputs; the others are counted */
    /* A text report with at least this many findings ends with the most frequent ones. */
    LONG_REPORT = 10,
    TITLE_BYTES = 100,
    NAME_BYTES = 1000,
};

static const struct {
    const char *name, *plural;
} notice_kinds[] = {
#define NOTICE_ROW(kind, name, plural) {name, plural},
    FC_VALIDATE_NOTICE_TABLE(NOTICE_ROW)
#undef NOTICE_ROW
};

static uint64_t count_findings(const struct fc_validate_report *report)
{
    return report->counts[FC_SHACL_VIOLATION] + report->counts[FC_SHACL_WARNING] +
           report->counts[FC_SHACL_INFO];
}

static void record_error(struct fc_validate_report *report, enum fc_err err)
{
    if (report->err == FC_OK)
        report->err = err;
}

static void flush(struct fc_validate_report *report)
{
    struct fc_buf *text = &report->out.text;
    record_error(report, fc_buf_check(text));
    if (report->err == FC_OK && text->len > 0 &&
        fwrite(text->data, 1, text->len, stdout) != text->len)
        report->err = FC_E_IO;
    fc_buf_clear(text);
}

static void begin_report(struct fc_validate_report *report)
{
    if (!report->begun && report->format == FC_VALIDATE_TURTLE)
        fc_validate_turtle_begin(&report->out.text);
    if (!report->begun && report->format == FC_VALIDATE_JSON) {
        report->json = fc_json_create();
        fc_phrase_add(&report->out, "{\"results\":[");
    }
    report->begun = true;
}

/* Appends `text`, cut to `bytes`, between `before` and `after`. Appends nothing if `text` is
 * NULL. */
static void put_between(struct fc_violation_phrase *out, const char *before, const char *text,
                        size_t bytes, const char *after)
{
    if (!text)
        return;
    fc_phrase_add(out, before);
    fc_phrase_plain(out, fc_span_str(text), bytes);
    fc_phrase_add(out, after);
}

static void put_place(struct fc_violation_phrase *out, const struct fc_rdf_location *location)
{
    put_between(out, "", location->file, NAME_BYTES, "");
    if (location->line > 0) {
        fc_phrase_add(out, location->is_row ? ", row " : ":");
        fc_phrase_number(out, location->line);
    }
}

static void put_heading(struct fc_validate_report *report, const struct fc_validate_entry *entry)
{
    struct fc_violation_phrase *out = &report->out;
    fc_phrase_add(out, count_findings(report) > 0 ? "\n" : "");
    fc_phrase_add(out, fc_cli_bold(report->cli));
    put_between(out, "", entry->class_name ? entry->class_name : "resource", NAME_BYTES, "");
    put_between(out, " \"", entry->title, TITLE_BYTES, "\"");
    put_between(out, " <", entry->iri, NAME_BYTES, ">");
    fc_phrase_add(out, fc_cli_plain(report->cli));
    fc_phrase_add(out, "\n");
}

static void put_text(struct fc_validate_report *report, const struct fc_validate_finding *finding)
{
    const struct fc_violation *violation = &finding->violation;
    const bool is_violation = violation->severity == FC_SHACL_VIOLATION;
    struct fc_violation_phrase *out = &report->out;
    if (finding->first)
        put_heading(report, &finding->entry);
    fc_phrase_add(out, "  ");
    put_place(out, &finding->location);
    fc_phrase_add(out, ": ");
    fc_phrase_add(out, is_violation ? fc_cli_red(report->cli) : "");
    fc_phrase_add(out, fc_violation_severity_name(violation->severity));
    fc_phrase_add(out, is_violation ? fc_cli_plain(report->cli) : "");
    put_between(out, ": ", violation->problem, SIZE_MAX, "\n");

    /* Say where in the entry the problem is: in which nested node or, for a credential that breaks
     * the W3C data model, at which JSON pointer. */
    if (finding->nested) {
        put_between(out, "      in:      ",
                    violation->focus_class ? violation->focus_class : "a resource", NAME_BYTES, "");
        put_between(out, " <", violation->focus, NAME_BYTES, ">");
        fc_phrase_add(out, "\n");
    } else if (strcmp(violation->code, "credential") == 0 && violation->path[0]) {
        put_between(out, "      in:      ", violation->path, NAME_BYTES, "\n");
    }
    put_between(out, "      rule:    ", violation->message, SIZE_MAX, "\n");
    put_between(out, "      allowed: ", violation->expected, SIZE_MAX, "\n");
    put_between(out, "      fix:     ", violation->fix, SIZE_MAX, "\n");
}

static void put_json(struct fc_validate_report *report, const struct fc_validate_finding *finding)
{
    struct fc_json *json = report->json;
    fc_json_object(json, nullptr);
    fc_json_text(json, "entry", finding->entry.iri);
    fc_json_text(json, "entry_title", finding->entry.title);
    fc_json_text(json, "file", finding->location.file);
    if (finding->location.line > 0)
        fc_json_uint(json, "line", finding->location.line);
    else
        fc_json_null(json, "line");
    if (finding->location.line > 0 && finding->location.is_row)
        fc_json_uint(json, "row", finding->location.line);
    else
        fc_json_null(json, "row");
    fc_violation_write_members(json, &finding->violation);
    fc_json_end(json);
    fc_phrase_add(&report->out, count_findings(report) > 0 ? ",\n" : "\n");
    record_error(report, fc_json_write(json, &report->out.text));
}

void fc_validate_report_finding(void *ctx, const struct fc_validate_finding *finding)
{
    struct fc_validate_report *report = ctx;
    begin_report(report);
    switch (report->format) {
    case FC_VALIDATE_TEXT:
        put_text(report, finding);
        record_error(report, fc_validate_frequent_add(&report->frequent, &finding->violation));
        break;
    case FC_VALIDATE_TURTLE:
        fc_buf_clear(&report->place.text);
        put_place(&report->place, &finding->location);
        record_error(report, fc_buf_check(&report->place.text));
        fc_validate_turtle_finding(&report->out.text, finding, fc_buf_span(&report->place.text));
        break;
    case FC_VALIDATE_JSON:
        put_json(report, finding);
        break;
    }
    report->counts[finding->violation.severity]++;
    if (finding->first)
        report->entries++;
    flush(report);
}

/* Prints a notice on standard error, without control characters, and saves it for the end of a JSON
 * or Turtle report. */
static void show_notice(struct fc_validate_report *report, enum fc_validate_notice_kind kind,
                        const char *text)
{
    struct fc_violation_phrase line = {.names = nullptr};
    fc_phrase_plain(&line, fc_span_str(text), SIZE_MAX);
    (void)fflush(stdout);
    if (!line.text.failed && line.text.len > 0)
        fc_cli_warn(report->cli, "%s%.*s",
                    kind == FC_VALIDATE_UNREADABLE ? "" : "warning: ", (int)line.text.len,
                    (const char *)line.text.data);
    fc_buf_finish(&line.text);
    fc_validate_notice(&report->shown, kind, "%s", text);
}

enum fc_err fc_validate_report_add_outcome(struct fc_validate_report *report,
                                           struct fc_validate_outcome *outcome)
{
    record_error(report, outcome->err);
    for (size_t i = 0; i < outcome->finding_count && report->err == FC_OK; i++)
        fc_validate_report_finding(report, &outcome->findings[i]);
    for (size_t i = 0; i < outcome->notice_count; i++) {
        const enum fc_validate_notice_kind kind = outcome->notices[i].kind;
        if (report->notice_counts[kind]++ < NOTICES_SHOWN || kind == FC_VALIDATE_UNREADABLE)
            show_notice(report, kind, outcome->notices[i].text);
    }
    report->checked += outcome->checked;
    fc_validate_outcome_finish(outcome);
    record_error(report, report->shown.err);
    return report->err;
}

static void put_count(struct fc_violation_phrase *out, const char *separator, uint64_t count,
                      const char *singular, const char *plural)
{
    fc_phrase_add(out, separator);
    fc_phrase_number(out, count);
    fc_phrase_add(out, " ");
    fc_phrase_add(out, count == 1 ? singular : plural);
}

static uint64_t count_notices(const struct fc_validate_report *report)
{
    uint64_t count = 0;
    for (size_t i = 0; i < FC_VALIDATE_NOTICE_KINDS; i++)
        count += report->notice_counts[i];
    return count;
}

static bool has_failed(const struct fc_validate_report *report)
{
    return report->allow_warnings ? report->counts[FC_SHACL_VIOLATION] > 0
                                  : count_findings(report) > 0;
}

static bool is_incomplete(const struct fc_validate_report *report)
{
    /* A federation need not have rules for every kind of entry, but shapes that the user names are
     * meant for all the input. */
    return report->checked == 0 || report->lacks_constraints ||
           report->notice_counts[FC_VALIDATE_UNREADABLE] > 0 ||
           report->notice_counts[FC_VALIDATE_INCOMPLETE] > 0 ||
           (!report->rules && report->notice_counts[FC_VALIDATE_NO_TARGET] > 0) ||
           (report->strict && count_notices(report) > 0);
}

static const char *verdict_text(const struct fc_validate_report *report)
{
    if (has_failed(report))
        return "Does not conform";
    if (report->checked == 0)
        return "Nothing was checked";
    return is_incomplete(report) ? "Not everything was checked" : "Conforms";
}

static void end_text(struct fc_validate_report *report, uint64_t files)
{
    static const char *const words[][2] = {
        {"violation", "violations"}, {"warning", "warnings"}, {"info", "infos"}};
    struct fc_violation_phrase *out = &report->out;
    const char *separator = ": ";
    fc_phrase_add(out, count_findings(report) > 0 ? "\n" : "");
    if (count_findings(report) >= LONG_REPORT)
        fc_validate_frequent_put(&report->frequent, &out->text);

    fc_phrase_add(out, verdict_text(report));
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (report->counts[i] > 0) {
            put_count(out, separator, report->counts[i], words[i][0], words[i][1]);
            separator = ", ";
        }
    }
    if (count_findings(report) > 0)
        put_count(out, " in ", report->entries, "entry", "entries");

    if (report->checked > 0) {
        put_count(out, ". Checked ", report->checked, report->rules ? "entry" : "resource",
                  report->rules ? "entries" : "resources");
        put_count(out, " in ", files, "file", "files");
        fc_phrase_add(out, report->rules ? " against the federation's rules" : "");
    }
    if (count_notices(report) > 0 && report->checked > 0)
        put_count(out, "; see the ", count_notices(report), "message about what was not checked",
                  "messages about what was not checked");
    fc_phrase_add(out, ".\n");
    if (has_failed(report) && report->counts[FC_SHACL_VIOLATION] == 0)
        fc_phrase_add(out, "There are no violations: --allow-warnings accepts such data.\n");
}

static void end_json(struct fc_validate_report *report, uint64_t files, bool conforms)
{
    struct fc_json *json = report->json;
    struct fc_buf rest = {};
    fc_json_object(json, nullptr);
    fc_json_bool(json, "conforms", conforms);
    fc_json_uint(json, "violations", report->counts[FC_SHACL_VIOLATION]);
    fc_json_uint(json, "warnings", report->counts[FC_SHACL_WARNING]);
    fc_json_uint(json, "infos", report->counts[FC_SHACL_INFO]);
    fc_json_uint(json, "entries", report->entries);
    fc_json_uint(json, "checked", report->checked);
    fc_json_uint(json, "files", files);
    fc_json_array(json, "notices");
    for (size_t i = 0; i < report->shown.notice_count; i++) {
        fc_json_object(json, nullptr);
        fc_json_text(json, "kind", notice_kinds[report->shown.notices[i].kind].name);
        fc_json_text(json, "text", report->shown.notices[i].text);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);

    record_error(report, fc_json_write(json, &rest));
    fc_phrase_add(&report->out, count_findings(report) > 0 ? "\n]," : "],");
    /* skip the brace: these members continue the object that begin_report opened */
    if (report->err == FC_OK)
        fc_buf_append(&report->out.text, rest.data + 1, rest.len - 1);
    fc_phrase_add(&report->out, "\n");
    fc_buf_finish(&rest);
}

static void show_omitted(struct fc_validate_report *report)
{
    for (enum fc_validate_notice_kind kind = 0; kind < FC_VALIDATE_NOTICE_KINDS; kind++) {
        char text[120];
        if (report->notice_counts[kind] <= NOTICES_SHOWN || kind == FC_VALIDATE_UNREADABLE)
            continue;
        (void)snprintf(text, sizeof text, "%" PRIu64 " more messages about %s are not shown",
                       report->notice_counts[kind] - NOTICES_SHOWN, notice_kinds[kind].plural);
        show_notice(report, kind, text);
    }
}

enum fc_exit fc_validate_report_end(struct fc_validate_report *report, uint64_t files)
{
    const bool conforms = !has_failed(report) && !is_incomplete(report);
    begin_report(report);
    show_omitted(report);
    switch (report->format) {
    case FC_VALIDATE_TEXT:
        end_text(report, files);
        break;
    case FC_VALIDATE_TURTLE:
        for (size_t i = 0; i < report->shown.notice_count; i++)
            fc_validate_turtle_comment(&report->out.text, report->shown.notices[i].text);
        /* SHACL ties sh:conforms to the absence of results, whatever their severity. */
        fc_validate_turtle_end(&report->out.text, conforms && count_findings(report) == 0);
        break;
    case FC_VALIDATE_JSON:
        end_json(report, files, conforms);
        break;
    }

    flush(report);
    record_error(report, fflush(stdout) == 0 ? FC_OK : FC_E_IO);
    if (report->err != FC_OK)
        return fc_cli_fail(report->cli, report->err, "cannot write the report");
    if (report->notice_counts[FC_VALIDATE_UNREADABLE] > 0)
        return FC_EXIT_USAGE;
    return conforms ? FC_EXIT_OK : FC_EXIT_PARTLY;
}

void fc_validate_report_finish(struct fc_validate_report *report)
{
    fc_validate_outcome_finish(&report->shown);
    fc_validate_frequent_finish(&report->frequent);
    fc_buf_finish(&report->out.text);
    fc_buf_finish(&report->place.text);
    fc_json_destroy(report->json);
}
