/* Entry parts. A dataset's description may exceed the size of one entry; the rest is stored in
 * parts, which are entries of the same feed that the dataset's main entry refers to. Parts are
 * replicated, signed and proven like other entries, but searches, lists and interfaces skip them,
 * unless they belong to nothing (store/derived/strays/strays.h).
 *
 * A part's key is the main entry's key, "#" (or "/" if that key has a "#"), "fedcat-part-" and
 * binary digits. The digits identify the part: a part "01" that grows too large is split into "010"
 * and "011". */
#ifndef FC_STORE_CORE_RECORD_PART_H
#define FC_STORE_CORE_RECORD_PART_H

#include "store/util/bytes.h"

enum { FC_PART_DIGITS_MAX = 64 };

/* If `key` is the key of a part, returns the key of its main entry, which borrows from `key`.
 * Returns an empty span for any other key. */
struct fc_span fc_part_whole(struct fc_span key);

static inline bool fc_part_is(struct fc_span key)
{
    return fc_part_whole(key).len > 0;
}

/* Whether an entry with this key can have parts: parts cannot, nor can restricted offers, groups
 * and reading keys. */
bool fc_part_can_belong_to(struct fc_span main_key);

/* The digits of a part's key, borrowed from it. */
struct fc_span fc_part_digits(struct fc_span key);

/* Returns a part's key as a string that the caller frees, or NULL if out of memory. Its digits are
 * the `count` most significant bits of `bits`. */
char *fc_part_key(struct fc_span main_key, uint64_t bits, unsigned count);

/* Calls back for each reference to a part of `main_key` in its document, including repeated ones;
 * keys are borrowed from the document. A return other than FC_OK stops and is returned. */
enum fc_err fc_part_each_reference(struct fc_span main_key, struct fc_span document,
                                   enum fc_err (*each)(void *ctx, struct fc_span key), void *ctx);

/* Whether the document refers to any part of `main_key`. */
bool fc_part_has(struct fc_span main_key, struct fc_span document);

/* Advances `text` past its next reference to a part, and borrows that part's digits. Returns false
 * if there is none. Only the end of a key is looked for, so that a client which writes the IRI in
 * another way, as with escaped slashes, does not lose the part. */
bool fc_part_next_reference(struct fc_span *text, struct fc_span *digits);

#endif
