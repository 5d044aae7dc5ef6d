/* Warnings of a run: whatever it guessed, defaulted, dropped or capped. They are printed on the
 * terminal, kept in summary.json and shown in the report. docs/simulate/results.md lists the
 * codes.
 *
 *     fc_warn(&run->warnings, "queue-limit", dropped, "messages were dropped because ...");
 */
#ifndef FC_SIM_WARNINGS_H
#define FC_SIM_WARNINGS_H

#include <stdint.h>
#include <stdio.h>

enum {
    FC_WARNINGS_MAX = 40, /* the last entry counts those that did not fit */
    FC_WARNING_CODE_SIZE = 48,
    FC_WARNING_TEXT_SIZE = 448,
};

struct fc_warning {
    char code[FC_WARNING_CODE_SIZE]; /* stable, for scripts: "link-limit" */
    char text[FC_WARNING_TEXT_SIZE]; /* the problem and its remedy, in one line */
    uint64_t count;                  /* how often it happened */
};

struct fc_warnings { /* zero-initialised; owns no memory */
    struct fc_warning list[FC_WARNINGS_MAX];
    uint32_t count;
};

/* Adds `count` occurrences of a warning. There is one entry per code: it keeps the first text and
 * sums the counts. Does nothing if `count` is 0 or `warnings` is NULL. */
void fc_warn(struct fc_warnings *warnings, const char *code, uint64_t count, const char *format,
             ...) __attribute__((format(printf, 4, 5)));

/* Adds all warnings of another list. */
void fc_warnings_merge(struct fc_warnings *warnings, const struct fc_warnings *other);

/* NULL if there is no warning with this code. */
const struct fc_warning *fc_warnings_find(const struct fc_warnings *warnings, const char *code);

/* One line each: "fedcat-sim: warning: TEXT [CODE, 3 times]". */
void fc_warnings_print(const struct fc_warnings *warnings, FILE *out);

#endif
