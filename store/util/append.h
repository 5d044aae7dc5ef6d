/* Appends strings and spans to a buffer. Like fc_buf_append, they record a failure in it. */
#ifndef FC_STORE_UTIL_APPEND_H
#define FC_STORE_UTIL_APPEND_H

#include "store/util/bytes.h"

static inline void fc_buf_text(struct fc_buf *out, const char *text) /* without the NUL */
{
    fc_buf_append(out, text, strlen(text));
}

static inline void fc_buf_put(struct fc_buf *out, struct fc_span bytes)
{
    fc_buf_append(out, bytes.data, bytes.len);
}

#endif
