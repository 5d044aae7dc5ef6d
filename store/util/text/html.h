/* HTML to plain text, for descriptions saved by the rich text editors of portals. */
#ifndef FC_STORE_UTIL_TEXT_HTML_H
#define FC_STORE_UTIL_TEXT_HTML_H

#include "store/util/bytes.h"

/* Converts `text` (`len` bytes) in place and returns the new length, which is never larger. Tags of
 * standard HTML elements are removed, blocks end a line, and character references (HTML 4 section
 * 24, and numeric) are decoded. Other text is unchanged, including "<name>". */
size_t fc_html_to_text(char *text, size_t len);

/* Fast check: whether the conversion might change anything. */
bool fc_html_may_have_markup(struct fc_span text);

#endif
