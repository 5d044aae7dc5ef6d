/* The single-byte encodings in which spreadsheet programs save CSV files in Europe. */
#ifndef FC_NODE_FORMATS_TABLE_CODE_PAGE_H
#define FC_NODE_FORMATS_TABLE_CODE_PAGE_H

#include "store/util/bytes.h"

#define FC_CODE_PAGE_NAMES "windows-1250, -1251, -1252, -1253, -1257 or iso-8859-2"

/* Finds a code page by its name or number: "windows-1250", "cp1250" or "1250". Returns its static
 * name for fc_decode_as, or NULL if it is unknown. */
const char *fc_code_page_named(const char *name);

struct fc_code_page_guess {
    const char *name;  /* static */
    const char *rival; /* another code page that is as likely and gives another text, or NULL */
};

/* Finds the code page in which the text looks most like a European language. `language` is the
 * two-letter code of the expected language, which gets a small bonus. It may be NULL. Can fail with
 * FC_E_NOMEM. */
enum fc_err fc_code_page_detect(struct fc_span text, const char *language,
                                struct fc_code_page_guess *guess);

#endif
