/* Dates and times: Gregorian calendar arithmetic, parsing and formatting. It reads no clock. */
#ifndef FC_STORE_UTIL_DATE_H
#define FC_STORE_UTIL_DATE_H

#include "store/util/bytes.h"

/* FC_DATE_LEAP_YEAR stands in for an unknown year, so that 29 February is valid. */
enum { FC_DATE_TEXT_BYTES = 32, FC_DATE_LEAP_YEAR = 2000 };

bool fc_date_valid(unsigned year, unsigned month, unsigned day);

/* Days since 1970-01-01. `month` is 1 to 12; a `day` past its end counts into the next month. */
int32_t fc_date_days(int32_t year, int32_t month, int32_t day);

/* Every syntax accepts a date such as 2026-03-31, with an optional time (T10:00:00.5) and an
 * optional zone (Z, +02:00). The comments list what each accepts in addition. */
enum fc_date_syntax {
    FC_DATE_XSD,     /* XML Schema 1.1, 3.3.7 and 3.3.9: also signed and longer years, 24:00:00 */
    FC_DATE_RFC3339, /* also "t" or a space for "T", "z", hour 24 and leap seconds */
    FC_DATE_ISO8601, /* also "t", a space, "z", 2026, 2026-03, 20260331, 10:00, +0200 and +02 */
    FC_DATE_PREFIX,  /* the date alone: a time is skipped, and every year has a 29 February */
};

struct fc_date {
    /* The smallest unit that the text gave. */
    enum { FC_DATE_YEAR, FC_DATE_MONTH, FC_DATE_DAY, FC_DATE_TIME } precision;
    unsigned year, month, day, hour, minute, second; /* the year without its sign */
    struct fc_span fraction;                         /* of a second, with its point: ".25" */
    char zone;                                       /* 'Z', '+', '-', or 0 if there is none */
    unsigned zone_hours, zone_minutes;
};

/* False if `text` is not a valid date in that syntax. `date->fraction` points into `text`. */
bool fc_date_parse(struct fc_span text, enum fc_date_syntax syntax, struct fc_date *date);

/* When a date begins, in Unix milliseconds (UTC if it has no zone); negative before 1970. */
int64_t fc_date_ms(const struct fc_date *date);

/* Parses FC_DATE_RFC3339 (UTC if it has no zone) to Unix milliseconds. Returns false if the text is
 * invalid or before 1970. */
bool fc_time_read(const char *text, uint64_t *out_ms);

/* Formats Unix seconds as "2026-03-01T12:00:00Z"; as "" if the year does not fit an int. */
void fc_time_text(int64_t seconds, char out[FC_DATE_TEXT_BYTES]);

/* Formats Unix milliseconds in the same way, and returns `out`. A time after the year 9999 is
 * written as "@" and the number. */
char *fc_date_text(uint64_t wall_ms, char out[FC_DATE_TEXT_BYTES]);

/* HTTP dates (RFC 9110, 5.6.7): "Sun, 06 Nov 1994 08:49:37 GMT", without the obsolete forms. */
char *fc_http_date(uint64_t time_ms, char out[FC_DATE_TEXT_BYTES]); /* returns `out` */
bool fc_http_date_read(const char *text, uint64_t *time_ms);

#endif
