/* Spill-to-disk allocator, for data that may exceed physical memory. Allocations up to
 * FC_SPILL_BYTES are ordinary memory; larger ones are mapped from an unnamed file in $TMPDIR
 * (default /var/tmp), which the kernel pages in and out. If that file cannot be created, ordinary
 * memory is used. Under a tight budget (store/util/os/resident_budget.h), files are used from 2
 * MiB.
 */
#ifndef FC_STORE_UTIL_OS_SPILL_H
#define FC_STORE_UTIL_OS_SPILL_H

#include <stdio.h>

#include "store/util/arena.h"

enum { FC_SPILL_BYTES = 16 * 1024 * 1024 };

/* Returns zero-filled memory, or NULL if there is none left. */
void *fc_spill_alloc(size_t bytes);

/* Like realloc: keeps the contents and does not clear the added bytes. `old_bytes` is 0 if `memory`
 * is NULL. If memory runs out, returns NULL and leaves `memory` unchanged. */
void *fc_spill_grow(void *memory, size_t old_bytes, size_t bytes);

/* `bytes` must be the size of the allocation. Accepts NULL. */
void fc_spill_free(void *memory, size_t bytes);

/* Marks memory as idle: an allocation above FC_SPILL_BYTES leaves the resident set until it is
 * touched again. */
void fc_spill_rest(void *memory, size_t bytes);

/* Lets an arena take its blocks from this allocator. */
extern const struct fc_arena_source fc_spill_source;

/* Reserves space for one more item of an array in spill memory, like fc_list_room
 * (store/util/list.h). Evaluates to false if memory runs out. */
#define fc_spill_room(list, count, cap)                                                            \
    ((count) < (cap) || ((cap) = fc_spill_double(&(list), sizeof *(list), (cap))) > (count))

/* Implements the macro above. Returns the new capacity, or `cap` on failure. */
size_t fc_spill_double(void *list, size_t item_bytes, size_t cap);

/* Reserves capacity for this many items, if memory allows. The capacity at least doubles, so that
 * many small reservations do not each move the array. */
#define fc_spill_expect(list, count, cap)                                                          \
    ((cap) = fc_spill_reserve(&(list), sizeof *(list), (count), (cap)))

/* Implements the macro above. Returns the new capacity, or `cap` if it did not grow. */
size_t fc_spill_reserve(void *list, size_t item_bytes, size_t count, size_t cap);

/* A text buffer of any length, in spill memory. */
struct fc_spill_text { /* all zero is empty */
    uint8_t *bytes;
    size_t len, cap;
};

/* Appends the rest of a stream. Fails with FC_E_NOMEM, or with FC_E_IO and errno set. */
enum fc_err fc_spill_text_read(struct fc_spill_text *text, FILE *in);

/* Appends the content of a file; "-" is standard input. Can also fail with FC_E_MISSING. */
enum fc_err fc_spill_text_load(struct fc_spill_text *text, const char *path);

/* As fc_spill_text_load, but a large file is mapped instead of copied, so it must not change while
 * `text` is in use. `text` must be empty. */
enum fc_err fc_spill_text_map(struct fc_spill_text *text, const char *path);
enum fc_err fc_spill_text_add(struct fc_spill_text *text, struct fc_span bytes);

static inline struct fc_span fc_spill_text_span(const struct fc_spill_text *text)
{
    return fc_span(text->bytes, text->len);
}

void fc_spill_text_finish(struct fc_spill_text *text);

#endif
