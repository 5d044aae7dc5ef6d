#include "node/ingest/publish/reporter.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

void fc_report(const struct fc_reporter *reporter, struct fc_report_event event)
{
    const bool is_note = event.kind == FC_REPORT_NOTE || event.kind == FC_REPORT_DIAGNOSTICS;
    if (reporter->report && (!is_note || reporter->wants_notes))
        reporter->report(reporter->ctx, &event);
}

__attribute__((format(printf, 3, 0))) static void report_text(const struct fc_reporter *reporter,
                                                              enum fc_report_kind kind,
                                                              const char *format, va_list args)
{
    char *text = nullptr;
    if (vasprintf(&text, format, args) < 0)
        text = nullptr;
    fc_report(reporter,
              (struct fc_report_event){.kind = kind, .text = text ? text : "out of memory"});
    free(text);
}

void fc_report_warning(const struct fc_reporter *reporter, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    report_text(reporter, FC_REPORT_WARNING, format, args);
    va_end(args);
}

void fc_report_note(const struct fc_reporter *reporter, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    report_text(reporter, FC_REPORT_NOTE, format, args);
    va_end(args);
}

void fc_report_begin(const struct fc_reporter *reporter, const char *counted)
{
    fc_report(reporter, (struct fc_report_event){.kind = FC_REPORT_BEGIN, .text = counted});
}

void fc_report_step(const struct fc_reporter *reporter, uint64_t done, uint64_t total)
{
    fc_report(reporter,
              (struct fc_report_event){.kind = FC_REPORT_STEP, .done = done, .total = total});
}

void fc_report_end(const struct fc_reporter *reporter)
{
    fc_report(reporter, (struct fc_report_event){.kind = FC_REPORT_END});
}
