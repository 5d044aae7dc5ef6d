/* Reporter: how node/ingest tells its caller what happens while it works. It prints nothing itself.
 * Outcomes are not reported, but returned. */
#ifndef FC_NODE_INGEST_PUBLISH_REPORTER_H
#define FC_NODE_INGEST_PUBLISH_REPORTER_H

#include <stdint.h>

/* The comments name the members of the event that each kind uses. */
enum fc_report_kind {
    FC_REPORT_WARNING,     /* `text` */
    FC_REPORT_NOTE,        /* `text`, of interest only to a person who watches */
    FC_REPORT_DIAGNOSTICS, /* `diagnostics`, also only for such a person */
    FC_REPORT_BEGIN,       /* a long task begins; `text` says what it counts, and outlives it */
    FC_REPORT_STEP,        /* `done` of `total` (0: unknown); also outside a task */
    FC_REPORT_END,
};

struct fc_rdf_diagnostics;

struct fc_report_event {
    enum fc_report_kind kind;
    const char *text;
    const struct fc_rdf_diagnostics *diagnostics;
    uint64_t done, total;
};

struct fc_reporter { /* all zero reports nothing */
    void *ctx;
    void (*report)(void *ctx, const struct fc_report_event *event);
    bool wants_notes; /* if not, notes and diagnostics are dropped, and need not be prepared */
};

void fc_report(const struct fc_reporter *reporter, struct fc_report_event event);
void fc_report_warning(const struct fc_reporter *reporter, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void fc_report_note(const struct fc_reporter *reporter, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void fc_report_begin(const struct fc_reporter *reporter, const char *counted);
void fc_report_step(const struct fc_reporter *reporter, uint64_t done, uint64_t total);
void fc_report_end(const struct fc_reporter *reporter);

#endif
