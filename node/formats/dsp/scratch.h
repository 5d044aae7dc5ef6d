/* Zeroed memory and strings for converting one dataset, allocated from an arena. */
#ifndef FC_NODE_FORMATS_DSP_SCRATCH_H
#define FC_NODE_FORMATS_DSP_SCRATCH_H

#include "store/util/arena.h"
#include "store/util/bytes.h"

/* A zeroed scratch is empty. All that it returns is freed by fc_dsp_scratch_finish. */
struct fc_dsp_scratch {
    struct fc_arena arena;
    bool failed; /* out of memory: all later calls return NULL */
};

void fc_dsp_scratch_finish(struct fc_dsp_scratch *scratch);

/* Allocates zeroed memory. */
void *fc_dsp_scratch_take(struct fc_dsp_scratch *scratch, size_t size);

/* Concatenates two strings. */
const char *fc_dsp_scratch_join(struct fc_dsp_scratch *scratch, const char *a, const char *b);

/* Copies the span to a string. Returns NULL if it contains a NUL, or memory ran out. */
const char *fc_dsp_scratch_span(struct fc_dsp_scratch *scratch, struct fc_span span);

/* Concatenates a NULL-terminated list of strings into a message. Long ones are truncated at a
 * character boundary. FC_DSP_SAY does the same for its arguments. */
const char *fc_dsp_scratch_message(struct fc_dsp_scratch *scratch, const char *const *parts);
#define FC_DSP_SAY(scratch, ...)                                                                   \
    fc_dsp_scratch_message(scratch, (const char *const[]){__VA_ARGS__, nullptr})

#endif
