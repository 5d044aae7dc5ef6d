#include "sim/sweep/progress.h"

static void print_duration(FILE *out, double seconds)
{
    unsigned long rounded = (unsigned long)(seconds + 0.5);
    if (rounded < 60)
        fprintf(out, "%lu s", rounded);
    else if (rounded < 3600)
        fprintf(out, "%lu min %lu s", rounded / 60, rounded % 60);
    else
        fprintf(out, "%lu h %lu min", rounded / 3600, rounded / 60 % 60);
}

void fc_eta_show(struct fc_eta *progress, uint32_t done, double elapsed_s)
{
    FILE *out = progress->out;
    if (!out || elapsed_s < 2 || progress->total == 0)
        return;

    uint32_t finished = progress->resumed + done;
    uint32_t percent = (uint32_t)((uint64_t)finished * 100 / progress->total);
    double pause_s = 60;
    if (progress->terminal)
        pause_s = 0.2;
    else if (percent / 10 > progress->shown_tenth)
        pause_s = 0;
    if (elapsed_s - progress->shown_s < pause_s)
        return;

    progress->shown_s = elapsed_s;
    progress->shown_tenth = percent / 10;
    progress->line_open = progress->terminal;
    fprintf(out, "%s%u of %u runs (%u %%) after ", progress->terminal ? "\r" : "", finished,
            progress->total, percent);
    print_duration(out, elapsed_s);
    if (done > 0 && finished < progress->total) {
        fputs(", about ", out);
        print_duration(out, elapsed_s * (progress->total - finished) / done);
        fputs(" left", out);
    }
    fputs(progress->terminal ? "\033[K" : "\n", out); /* the escape erases the rest of the line */
    (void)fflush(out);
}

void fc_eta_clear(struct fc_eta *progress)
{
    if (progress->line_open)
        fputs("\r\033[K", progress->out);
    progress->line_open = false;
}
