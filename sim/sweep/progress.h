/* Progress of a batch of runs, with an estimate of the remaining time. On a terminal it is one line
 * that is overwritten; in a log it is a new line for each tenth of the runs, or each minute. */
#ifndef FC_SIM_SWEEP_PROGRESS_H
#define FC_SIM_SWEEP_PROGRESS_H

#include <stdint.h>
#include <stdio.h>

struct fc_eta {
    FILE *out; /* NULL: show nothing */
    bool terminal;
    /* `total` is the number of runs. `resumed` of them were done by an earlier invocation, and do
     * not count towards the estimate. */
    uint32_t total, resumed;
    /* The remaining members are state, and start as zero. `shown_s` is the elapsed time at the last
     * output. */
    double shown_s;
    uint32_t shown_tenth; /* the tenths of the runs that were done at the last output */
    bool line_open;       /* the terminal shows a line that must be erased */
};

/* Shows the progress if an update is due. `done` runs have ended in `elapsed_s`, not counting the
 * resumed ones. */
void fc_eta_show(struct fc_eta *progress, uint32_t done, double elapsed_s);

/* Erases the terminal's line, before other output. */
void fc_eta_clear(struct fc_eta *progress);

#endif
