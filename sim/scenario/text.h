/* String helpers for scenario input and messages. */
#ifndef FC_SIM_TEXT_H
#define FC_SIM_TEXT_H

#include "store/util/append.h"
#include "store/util/config/quantity.h"

/* Appends text as a double-quoted YAML scalar. */
void fc_buf_quoted(struct fc_buf *out, const char *text);
void fc_buf_quantity(struct fc_buf *out, enum fc_quantity_kind kind, uint64_t value);

/* The closest known name; NULL: none is close. */
const char *fc_nearest(const char *name, const char *(*known)(const void *ctx, uint32_t index),
                       const void *ctx);

/* Copies as much of a text as fits without splitting a character; invalid UTF-8 bytes become '?'.
 */
void fc_text_fit(const char *text, char *out, size_t out_bytes);
/* One line that every YAML reader takes in double quotes as it stands. */
bool fc_text_is_line(struct fc_span text, size_t len_min, size_t len_max);

#endif
