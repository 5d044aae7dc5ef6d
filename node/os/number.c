#include "node/os/number.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <string.h>

enum fc_err fc_number_read(const char *text, uint64_t max, uint64_t *out)
{
    char *end = NULL;
    if (!isdigit((unsigned char)text[0])) {
        return FC_E_FORMAT;
    }
    errno = 0;
    uintmax_t value = strtoumax(text, &end, 10);
    if (*end != 0) {
        return FC_E_FORMAT;
    }
    if (errno == ERANGE || value > max) {
        return FC_E_BOUND;
    }
    *out = value;
    return FC_OK;
}

/* A whole number and its unit, without a blank between. `units` ends with a NULL. */
struct unit {
    const char *name;
    uint64_t times;
};
static enum fc_err read_scaled(const char *text, const struct unit *units, uint64_t max,
                               uint64_t *out)
{
    char *end = NULL;
    if (!isdigit((unsigned char)text[0])) {
        return FC_E_FORMAT;
    }
    errno = 0;
    uintmax_t value = strtoumax(text, &end, 10);
    for (; units->name; units++) {
        if (strcmp(end, units->name) == 0) {
            if (errno == ERANGE || value > max / units->times) {
                return FC_E_BOUND;
            }
            *out = value * units->times;
            return FC_OK;
        }
    }
    return FC_E_FORMAT;
}

enum fc_err fc_number_duration(const char *text, uint64_t *out_ms)
{
    static const struct unit units[] = {{"ms", 1},      {"s", 1000},    {"m", 60000},
                                        {"min", 60000}, {"h", 3600000}, {"d", 86400000},
                                        {NULL, 0}};
    if (strcmp(text, "0") == 0) {
        *out_ms = 0;
        return FC_OK;
    }
    return read_scaled(text, units, INT64_MAX, out_ms) == FC_OK ? FC_OK : FC_E_FORMAT;
}

enum fc_err fc_number_size(const char *text, uint64_t max, uint64_t *out)
{
    static const struct unit units[] = {{"", 1},
                                        {"KB", 1000},
                                        {"MB", 1000000},
                                        {"GB", 1000000000},
                                        {"TB", 1000000000000},
                                        {"KiB", 1 << 10},
                                        {"MiB", 1 << 20},
                                        {"GiB", 1 << 30},
                                        {"TiB", 1ull << 40},
                                        {NULL, 0}};
    return read_scaled(text, units, max, out);
}

enum fc_err fc_number_share(const char *text, uint64_t *out, bool *percent)
{
    char number[24] = "";
    size_t len = strlen(text);
    *percent = len > 1 && text[len - 1] == '%';
    len -= *percent;
    if (len >= sizeof number)
        return FC_E_FORMAT;
    memcpy(number, text, len);
    return fc_number_read(number, *percent ? 100 : UINT32_MAX, out);
}
