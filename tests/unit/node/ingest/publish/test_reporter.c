/* Which events reach a reporter's callback. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "node/ingest/publish/reporter.h"

enum { LOG_BYTES = 200 };

static void log_event(void *ctx, const struct fc_report_event *event)
{
    static const char *const names[] = {"warning", "note", "diagnostics", "begin", "step", "end"};
    char *log = ctx;
    const size_t len = strlen(log);
    (void)snprintf(log + len, LOG_BYTES - len, "%s(%s,%u/%u) ", names[event->kind],
                   event->text ? event->text : "", (unsigned)event->done, (unsigned)event->total);
}

static void report_all(const struct fc_reporter *reporter)
{
    fc_report_begin(reporter, "pages");
    fc_report_warning(reporter, "%d%%", 5);
    fc_report_note(reporter, "%s", "%s");
    fc_report(reporter, (struct fc_report_event){.kind = FC_REPORT_DIAGNOSTICS});
    fc_report_step(reporter, 1, 2);
    fc_report_end(reporter);
}

static void notes_arrive_only_if_wanted(void **state)
{
    char all[LOG_BYTES] = "", quiet[LOG_BYTES] = "";
    (void)state;
    report_all(&(struct fc_reporter){all, log_event, true});
    report_all(&(struct fc_reporter){quiet, log_event, false});
    report_all(&(struct fc_reporter){.report = nullptr});
    assert_string_equal(all, "begin(pages,0/0) warning(5%,0/0) note(%s,0/0) diagnostics(,0/0) "
                             "step(,1/2) end(,0/0) ");
    assert_string_equal(quiet, "begin(pages,0/0) warning(5%,0/0) step(,1/2) end(,0/0) ");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(notes_arrive_only_if_wanted)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
