#include "node/cmd/validate/outcome.h"

#include <inttypes.h>
#include <stdarg.h>

#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/graph/parse_error.h"
#include "store/util/list.h"

void fc_validate_record_error(struct fc_validate_outcome *outcome, enum fc_err err)
{
    if (outcome->err == FC_OK)
        outcome->err = err;
}

const char *fc_validate_copy_text(struct fc_validate_outcome *outcome, const char *text)
{
    if (!text)
        return nullptr;
    const size_t size = strlen(text) + 1;
    char *copy = fc_arena_alloc(&outcome->arena, size);
    if (!copy) {
        fc_validate_record_error(outcome, FC_E_NOMEM);
        return nullptr;
    }
    return memcpy(copy, text, size);
}

void fc_validate_add_finding(struct fc_validate_outcome *outcome,
                             const struct fc_validate_finding *finding)
{
    if (outcome->err != FC_OK)
        return;
    if (outcome->direct) {
        outcome->direct(outcome->ctx, finding);
        fc_arena_clear(&outcome->arena);
    } else if (fc_list_room_of(outcome->findings, outcome->finding_count)) {
        struct fc_validate_finding *kept = &outcome->findings[outcome->finding_count++];
        *kept = *finding;
        kept->location.file = fc_validate_copy_text(outcome, finding->location.file);
        kept->entry.iri = fc_validate_copy_text(outcome, finding->entry.iri);
        kept->entry.title = fc_validate_copy_text(outcome, finding->entry.title);
        kept->entry.class_name = fc_validate_copy_text(outcome, finding->entry.class_name);
    } else {
        fc_validate_record_error(outcome, FC_E_NOMEM);
    }
}

void fc_validate_notice(struct fc_validate_outcome *outcome, enum fc_validate_notice_kind kind,
                        const char *format, ...)
{
    char *text = nullptr;
    va_list arguments;
    va_start(arguments, format);
    const int len = vasprintf(&text, format, arguments);
    va_end(arguments);
    if (len >= 0 && fc_list_room_of(outcome->notices, outcome->notice_count)) {
        outcome->notices[outcome->notice_count++] = (struct fc_validate_notice){kind, text};
        return;
    }
    if (len >= 0)
        free(text);
    fc_validate_record_error(outcome, FC_E_NOMEM);
}

static void add_diagnostic(struct fc_validate_outcome *outcome, enum fc_rdf_diagnostic_kind kind,
                           const struct fc_rdf_diagnostic *diagnostic)
{
    char text[600], line[16] = "", times[40] = "";
    fc_rdf_diagnostic_format(kind, fc_span_str(diagnostic->text), fc_span_str(diagnostic->instead),
                             text, sizeof text);
    if (diagnostic->line > 0)
        fc_rdf_snprintf(line, sizeof line, ":%u", diagnostic->line);
    if (diagnostic->count > 1)
        fc_rdf_snprintf(times, sizeof times, " (%" PRIu64 " times)", diagnostic->count);
    fc_validate_notice(
        outcome, kind == FC_RDF_DIAGNOSTIC_UNREAD ? FC_VALIDATE_UNREADABLE : FC_VALIDATE_INPUT,
        "%s%s: %s%s", diagnostic->file ? diagnostic->file : "input", line, text, times);
}

void fc_validate_diagnostics(struct fc_validate_outcome *outcome,
                             const struct fc_rdf_diagnostics *diagnostics)
{
    uint64_t more = 0;
    for (enum fc_rdf_diagnostic_kind kind = 0; kind < FC_RDF_DIAGNOSTIC_KINDS; kind++) {
        /* An invalid date is kept as it is, for the shapes to judge. The other two kinds are about
         * input that was deliberately not read, such as an archive's unrelated files. */
        if (kind == FC_RDF_DIAGNOSTIC_DATE || kind == FC_RDF_DIAGNOSTIC_SKIPPED ||
            kind == FC_RDF_DIAGNOSTIC_LEFT_OUT)
            continue;
        /* The parser keeps the first few diagnostics of each kind, and only counts the others. */
        for (size_t i = 0; i < FC_RDF_DIAGNOSTIC_KEPT && diagnostics->kept[kind][i].count > 0; i++)
            add_diagnostic(outcome, kind, &diagnostics->kept[kind][i]);
        more += diagnostics->omitted[kind];
    }
    if (more > 0)
        fc_validate_notice(outcome, FC_VALIDATE_INPUT,
                           "%s: %" PRIu64 " more values were repaired or skipped",
                           diagnostics->file ? diagnostics->file : "input", more);
}

void fc_validate_outcome_finish(struct fc_validate_outcome *outcome)
{
    for (size_t i = 0; i < outcome->notice_count; i++)
        free(outcome->notices[i].text);
    free(outcome->notices);
    free(outcome->findings);
    fc_arena_finish(&outcome->arena);
    *outcome = (struct fc_validate_outcome){};
}
