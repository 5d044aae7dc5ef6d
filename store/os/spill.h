/* Memory for what may be larger than the machine's. Up to FC_SPILL_BYTES it is the process's own;
 * what is larger lies in a file without a name, in $TMPDIR or else /var/tmp, of which the kernel
 * holds as much as it has room for. Where there is no room for such a file, memory has to do. */
#ifndef FC_STORE_OS_SPILL_H
#define FC_STORE_OS_SPILL_H

#include <stdio.h>

#include "store/base/arena.h"

enum { FC_SPILL_BYTES = 32 * 1024 * 1024 };

/* Cleared. NULL: there is none. */
void *fc_spill_alloc(size_t bytes);
/* Keeps what is in it; what comes behind is not cleared. `before`: how many bytes it has; 0: none,
 * and `memory` is NULL. NULL: there is none, and it is as it was. */
void *fc_spill_grow(void *memory, size_t before, size_t bytes);
void fc_spill_free(void *memory, size_t bytes); /* back; NULL is fine */
/* Not needed for a while: what is larger than FC_SPILL_BYTES then counts no longer as this
 * process's memory, until it is touched again. */
void fc_spill_rest(void *memory, size_t bytes);

extern const struct fc_arena_source fc_spill_source; /* the same, for what is taken bit by bit */

/* As fc_list_room (store/base/list.h), for a list of such memory. */
#define fc_spill_room(list, count, cap)                                                            \
    ((count) < (cap) || ((cap) = fc_spill_double(&(list), sizeof *(list), (cap))) > (count))
size_t fc_spill_double(void *list, size_t item_bytes, size_t cap);
/* Makes room for so many items at once, where there is memory. It doubles at least, so that many
 * who expect a little do not move it each time. */
#define fc_spill_expect(list, count, cap)                                                          \
    ((cap) = fc_spill_reserve(&(list), sizeof *(list), (count), (cap)))
size_t fc_spill_reserve(void *list, size_t item_bytes, size_t count, size_t cap);

/* A text of any length. */
struct fc_spill_text { /* all zero is empty */
    uint8_t *bytes;
    size_t len, cap;
};
/* Appends what is left of a stream. FC_E_IO (errno says more), FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_spill_text_read(struct fc_spill_text *text, FILE *in);
/* The same of a file; "-" is standard input. FC_E_MISSING as well. */
FC_MUST_USE enum fc_err fc_spill_text_load(struct fc_spill_text *text, const char *path);
/* The same of a file that stays as it is meanwhile: what is large is not copied. `text` is empty.
 */
FC_MUST_USE enum fc_err fc_spill_text_map(struct fc_spill_text *text, const char *path);
FC_MUST_USE enum fc_err fc_spill_text_add(struct fc_spill_text *text, struct fc_span bytes);
static inline struct fc_span fc_spill_text_span(const struct fc_spill_text *text)
{
    return fc_span(text->bytes, text->len);
}
void fc_spill_text_finish(struct fc_spill_text *text);

#endif
