#include "node/state/config/config_number.h"

#include <ctype.h>
#include <inttypes.h>
#include <string.h>

#include "node/os/number.h"

bool fc_config_count(const char *text, uint64_t *out)
{
    text += strspn(text, " ");
    text += *text == '+';
    bool hexadecimal = text[0] == '0' && (text[1] == 'x' || text[1] == 'X');
    text += hexadecimal ? 2 : 0;
    size_t digits = strspn(text, hexadecimal ? "0123456789abcdefABCDEF" : "0123456789");
    if (digits == 0 || text[digits + strspn(text + digits, " ")] != 0) {
        return false;
    }
    if (!hexadecimal && digits > 1 && text[0] == '0') {
        return false; /* 010 is eight to one version of YAML and ten to the next */
    }
    *out = strtoumax(text, NULL, hexadecimal ? 16 : 10); /* at most the greatest there is */
    return true;
}

bool fc_config_seconds(const char *text, uint64_t *out)
{
    char joined[32] = "";
    uint64_t ms;
    size_t used = 0;
    if (fc_config_count(text, out)) {
        return true;
    }
    /* digits, then a unit, with blanks around each */
    const char *at = text + strspn(text, " "), *unit = at + strspn(at, "0123456789");
    unit += strspn(unit, " ");
    const char *rest = unit + strcspn(unit, " ");
    if (!isalpha((unsigned char)*unit) || rest[strspn(rest, " ")] != 0) {
        return false;
    }
    for (; at < rest && used < sizeof joined - 1; at++) {
        if (*at != ' ') {
            joined[used++] = *at;
        }
    }
    if (at < rest || fc_number_duration(joined, &ms) != FC_OK || ms % 1000 != 0) {
        return false;
    }
    *out = ms / 1000;
    return true;
}
