/* SQL LIKE patterns, in which % matches any run of characters and _ matches one. Matching takes
 * time linear in the length of the text. */
#ifndef FC_NODE_HTTP_DSP_LIKE_H
#define FC_NODE_HTTP_DSP_LIKE_H

#include "store/util/bytes.h"

struct fc_dsp_like;

/* Compiles a pattern. With `fold`, it ignores case and accents. The caller frees the result with
 * free(). Returns NULL if out of memory. */
struct fc_dsp_like *fc_dsp_like_create(struct fc_span pattern, bool fold);

/* Whether the whole text matches. Adds an estimate of the work to `*cost_ns`. */
bool fc_dsp_like_matches(const struct fc_dsp_like *like, struct fc_span text, uint64_t *cost_ns);

#endif
