/* Unicode composition. It is in words.c, which wraps the library. */
#ifndef FC_STORE_UTIL_TEXT_COMPOSE_H
#define FC_STORE_UTIL_TEXT_COMPOSE_H

#include "store/util/bytes.h"

/* Converts the UTF-8 in `text`, from the byte `from` on, to NFC if it has combining accents, as
 * text from macOS often does. Invalid text stays as it is. */
void fc_text_compose(struct fc_buf *text, size_t from);

#endif
