/* The single-byte encodings in which spreadsheet programs save CSV files in Europe. */
#ifndef FC_NODE_FORMATS_TABLE_CODE_PAGE_H
#define FC_NODE_FORMATS_TABLE_CODE_PAGE_H

#include "store/util/bytes.h"

struct fc_code_page {
    const char *name;
    uint16_t upper_half[128]; /* code points of the bytes from 0x80; U+FFFD if unassigned */
};

#define FC_CODE_PAGE_NAMES "windows-1250, -1251, -1252, -1253, -1257 or iso-8859-2"

/* Finds a code page by its name or number: "windows-1250", "cp1250" or "1250". Returns NULL if it
 * is unknown. Code pages are static data. */
const struct fc_code_page *fc_code_page_named(const char *name);

/* Returns the code page in which the text looks most like a European language. `language` is the
 * two-letter code of the expected language, which gets a small bonus. It may be NULL. */
const struct fc_code_page *fc_code_page_detect(struct fc_span text, const char *language);

/* Appends the text as UTF-8. */
void fc_code_page_decode(const struct fc_code_page *page, struct fc_span text, struct fc_buf *out);

#endif
