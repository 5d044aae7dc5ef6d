#include "node/state/home/key_name.h"

#include <string.h>

#include "store/core/record/record.h"

enum { HASH_DIGITS = 12 };

void fc_hosted_key(const char *url, char out[FC_HOME_NAME_BYTES_MAX + 1])
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyz0123456789.";
    const char *scheme = strstr(url, "://");
    const char *from = scheme ? scheme + 3 : url;
    size_t len = 0;
    from += strspn(from, "."); /* a key name cannot begin with a dot */
    for (; *from && len < FC_HOME_NAME_BYTES_MAX; from++) {
        char letter = (char)(*from >= 'A' && *from <= 'Z' ? *from - 'A' + 'a' : *from);
        if (strchr(plain, letter))
            out[len++] = letter;
        else if (len > 0 && out[len - 1] != '-')
            out[len++] = '-';
    }
    if (*from) { /* truncated: add a hash, as long URLs may differ only at the end */
        char hex[65];
        fc_hex(fc_key_hash(fc_span_str(url)).b, 32, hex);
        len -= HASH_DIGITS + 1;
        out[len++] = '-';
        memcpy(out + len, hex, HASH_DIGITS);
        len += HASH_DIGITS;
    }
    while (len > 0 && (out[len - 1] == '-' || out[len - 1] == '.'))
        len--;
    out[len] = 0;
}
