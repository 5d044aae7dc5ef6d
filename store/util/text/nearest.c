#include "store/util/text/nearest.h"

#include <string.h>

#include "store/util/text/words.h"

const char *fc_nearest(const char *name, const char *(*name_at)(const void *ctx, uint32_t index),
                       const void *ctx)
{
    const char *best = nullptr, *candidate;
    unsigned fewest_edits = ((unsigned)strlen(name) / 3) + 2; /* anything farther is not a typo */
    if (strlen(name) > FC_WORD_BYTES_MAX)
        return nullptr;
    for (uint32_t i = 0; (candidate = name_at(ctx, i)); i++) {
        if (strlen(candidate) > FC_WORD_BYTES_MAX)
            continue;
        unsigned edits = fc_word_edits(fc_span_str(name), fc_span_str(candidate), fewest_edits);
        /* The second test rejects a short candidate whose every character may have been
         * replaced. */
        if (edits < fewest_edits && edits < strlen(candidate)) {
            fewest_edits = edits;
            best = candidate;
        }
    }
    return best;
}

static const char *listed_at(const void *ctx, uint32_t index)
{
    const char *const *names = (const char *const *)ctx;
    return names[index];
}

const char *fc_nearest_of(const char *name, const char *const *names)
{
    return fc_nearest(name, listed_at, (const void *)names);
}
