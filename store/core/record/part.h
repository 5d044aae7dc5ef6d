/* Entry parts. A dataset's description may exceed the size of one entry; the rest is stored in
 * parts, which are entries of the same feed that the dataset's main entry refers to. Parts are
 * replicated, signed and proven like other entries, but never shown on their own: searches, lists
 * and interfaces skip them.
 *
 * A part's key is the main entry's key, "#" (or "/" if that key has a "#"), "fedcat-part-" and
 * binary digits. The digits identify the part: a part "01" that grows too large is split into "010"
 * and "011". */
#ifndef FC_STORE_CORE_RECORD_PART_H
#define FC_STORE_CORE_RECORD_PART_H

#include "store/util/bytes.h"

enum { FC_PART_DIGITS_MAX = 64 };

/* The main entry's key, borrowed from a part's key; empty for all other keys. */
struct fc_span fc_part_whole(struct fc_span key);
static inline bool fc_part_is(struct fc_span key)
{
    return fc_part_whole(key).len > 0;
}
/* A part's key, NUL-terminated; free it. The digits are the first `count` bits of `place`. NULL:
 * out of memory. */
char *fc_part_key(struct fc_span whole, uint64_t place, unsigned count);

/* Calls back for each reference to a part of `whole` in its document, including repeated ones; keys
 * are borrowed from the document. A return other than FC_OK stops and is returned. */
FC_MUST_USE enum fc_err fc_part_named(struct fc_span whole, struct fc_span document,
                                      enum fc_err (*each)(void *ctx, struct fc_span key),
                                      void *ctx);
bool fc_part_has(struct fc_span whole,
                 struct fc_span document); /* whether it refers to any parts */

#endif
