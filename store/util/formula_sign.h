/* The signs that make a spreadsheet program run a cell as a formula (OWASP, CSV injection).
 * node/web/js/csv.js has the same list. */
#ifndef FC_STORE_UTIL_FORMULA_SIGN_H
#define FC_STORE_UTIL_FORMULA_SIGN_H

#include "store/util/bytes.h"

/* Whether UTF-8 text begins with =, +, - or @. Their full-width forms count too, because
 * spreadsheet programs for East Asian languages take them for the same signs. */
static inline bool fc_formula_sign_begins(struct fc_span text)
{
    static const char *const signs[] = {"=", "+", "-", "@", "＝", "＋", "－", "＠"};
    for (size_t i = 0; text.len > 0 && i < sizeof signs / sizeof signs[0]; i++)
        if (text.data[0] == (uint8_t)signs[i][0] && fc_span_begins(text, fc_span_str(signs[i])))
            return true;
    return false;
}

#endif
