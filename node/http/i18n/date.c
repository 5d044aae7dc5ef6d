#include "node/http/i18n/date.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

static const char days[] = "SunMonTueWedThuFriSat",
                  months[] = "JanFebMarAprMayJunJulAugSepOctNovDec";

char *fc_http_date(uint64_t time_ms, char out[FC_HTTP_DATE_BYTES])
{
    time_t seconds = (time_t)(time_ms / 1000);
    struct tm at;
    gmtime_r(&seconds, &at);
    snprintf(out, FC_HTTP_DATE_BYTES, "%.3s, %02d %.3s %04d %02d:%02d:%02d GMT",
             days + 3 * at.tm_wday, at.tm_mday, months + 3 * at.tm_mon, (at.tm_year + 1900) % 10000,
             at.tm_hour, at.tm_min, at.tm_sec);
    return out;
}

bool fc_http_date_read(const char *text, uint64_t *time_ms)
{
    struct tm at = {.tm_isdst = 0};
    char month[4] = "", zone[4] = "";
    int end = 0;
    if (sscanf(text, "%*3c, %2d %3s %4d %2d:%2d:%2d %3s%n", &at.tm_mday, month, &at.tm_year,
               &at.tm_hour, &at.tm_min, &at.tm_sec, zone, &end) != 7 ||
        text[end] != 0 || strcmp(zone, "GMT") != 0 || at.tm_year < 1970) {
        return false;
    }
    const char *found = strlen(month) == 3 ? strstr(months, month) : NULL;
    if (!found || (found - months) % 3 != 0) {
        return false;
    }
    at.tm_mon = (int)(found - months) / 3;
    at.tm_year -= 1900;
    time_t seconds = timegm(&at);
    *time_ms = (uint64_t)seconds * 1000;
    return seconds >= 0;
}
