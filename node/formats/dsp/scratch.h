/* Zeroed memory and strings for converting one dataset, allocated from an arena. */
#ifndef FC_NODE_FORMATS_DSP_SCRATCH_H
#define FC_NODE_FORMATS_DSP_SCRATCH_H

#include "store/base/arena.h"

struct fc_dsp_known;
struct fc_dsp_scratch {         /* all zero is empty */
    struct fc_dsp_known *known; /* contexts from elsewhere (node/formats/dsp/known.h); NULL: none */
    struct fc_arena arena;
    bool failed; /* out of memory: from then on everything gives NULL */
};
void fc_dsp_scratch_finish(struct fc_dsp_scratch *scratch);
void *fc_dsp_scratch_take(struct fc_dsp_scratch *scratch, size_t size); /* all zero */
/* Two texts as one. */
const char *fc_dsp_scratch_join(struct fc_dsp_scratch *scratch, const char *a, const char *b);
/* The span as a text; NULL as well when there is a NUL in it. */
const char *fc_dsp_scratch_span(struct fc_dsp_scratch *scratch, struct fc_span span);

/* A sentence of parts, the last of which is NULL. Of each no more than fits in one is said, in
 * whole characters. */
const char *fc_dsp_scratch_say(struct fc_dsp_scratch *scratch, const char *const *parts);
#define FC_DSP_SAY(scratch, ...)                                                                   \
    fc_dsp_scratch_say(scratch, (const char *const[]){__VA_ARGS__, NULL})

#endif
