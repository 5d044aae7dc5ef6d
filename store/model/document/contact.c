#include "store/model/document/contact.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "store/util/pack.h"

/* Percent-decodes `text`, without its scheme, into `out`. Returns false if it had to be
 * truncated. */
static bool decode(const char *text, const char *scheme, char out[FC_CONTACT_BYTES])
{
    size_t len = 0;
    if (strncasecmp(text, scheme, strlen(scheme)) == 0)
        text += strlen(scheme);
    while (text[0] && len < FC_CONTACT_BYTES - 1) {
        if (text[0] == '%' && isxdigit((unsigned char)text[1]) &&
            isxdigit((unsigned char)text[2])) {
            const char digits[] = {text[1], text[2], '\0'};
            out[len++] = (char)strtoul(digits, nullptr, 16);
            text += 3;
        } else {
            out[len++] = *text++;
        }
    }
    out[len] = '\0';
    return text[0] == '\0';
}

/* The length of the prefix that has only letters, digits, `symbols` and non-ASCII characters. */
static size_t prefix_len(const char *text, const char *symbols)
{
    size_t len = 0;
    while (text[len] && ((unsigned char)text[len] >= 0x80 || isalnum((unsigned char)text[len]) ||
                         strchr(symbols, text[len])))
        len++;
    return len;
}

/* Terminates `value` after `len` bytes. Returns true if the address or number really ends there,
 * because a separator follows or the text ends. The end of the text counts only if `is_complete` is
 * set, which means that decode did not truncate it. */
static bool terminate_value(char *value, size_t len, bool is_complete)
{
    bool separated = value[len] ? strchr("?#&,;%\r\n", value[len]) != nullptr : is_complete;
    value[len] = '\0';
    return separated;
}

const char *fc_contact_email(const char *text, char out[FC_CONTACT_BYTES])
{
    bool is_complete = decode(text, "mailto:", out);
    size_t local_len = prefix_len(out, ".-_+'=&!$*~^`{|}");
    size_t domain_len = out[local_len] == '@' ? prefix_len(out + local_len + 1, ".-_") : 0;
    size_t len = local_len + 1 + domain_len;
    bool found = local_len > 0 && domain_len > 0 && terminate_value(out, len, is_complete);
    return found && fc_utf8_valid(fc_span(out, len)) ? out : nullptr;
}

const char *fc_contact_phone(const char *text, char out[FC_CONTACT_BYTES])
{
    enum { BYTES_MIN = 4 };
    bool is_complete = decode(text, "tel:", out);
    size_t len = strspn(out, "+0123456789 ()-./");
    bool has_digit = strcspn(out, "0123456789") < len;
    return len >= BYTES_MIN && has_digit && terminate_value(out, len, is_complete) ? out : nullptr;
}
