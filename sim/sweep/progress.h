/* Progress of a batch of runs, with an estimate of the remaining time. On a terminal it is one line
 * that is overwritten; in a log it is a new line for each tenth of the runs, or each minute. */
#ifndef FC_SIM_SWEEP_PROGRESS_H
#define FC_SIM_SWEEP_PROGRESS_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

struct fc_eta {
    FILE *out; /* NULL: show nothing */
    bool terminal;
    uint32_t total, resumed; /* runs; those done earlier do not count towards the estimate */
    /* zero at first */
    double shown_s;
    uint32_t shown_tenth;
    bool line_open;
};
/* `done` runs have ended in `elapsed_s`, not counting the resumed ones. */
void fc_eta_show(struct fc_eta *progress, uint32_t done, double elapsed_s);
/* Erases the terminal's line, before other output. */
void fc_eta_clear(struct fc_eta *progress);

#endif
