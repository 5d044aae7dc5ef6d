/* Quantities: numbers with units, such as 20 ms, 4 KB, 0.5 %, 10/min or 100 Mbit/s. Each kind is
 * stored as an integer of its base unit. Finer values are rejected, never rounded, and formatted
 * values parse back to the same integer. */
#ifndef FC_STORE_UTIL_CONFIG_QUANTITY_H
#define FC_STORE_UTIL_CONFIG_QUANTITY_H

#include "store/util/bytes.h"

/* Each comment names the base unit in which values are stored, and gives examples of input. */
enum fc_quantity_kind {
    FC_QUANTITY_COUNT,     /* 1000 */
    FC_QUANTITY_DURATION,  /* microseconds: 250 us, 20 ms, 10 s, 5 min, 1 h, 2 d */
    FC_QUANTITY_OFFSET,    /* milliseconds with a sign, as an int64_t: -5 s, 250 ms */
    FC_QUANTITY_SIZE,      /* bytes: 512, 4 KB (4000), 1 MiB (1048576) */
    FC_QUANTITY_SHARE,     /* parts per million: 20 %, 0.2 */
    FC_QUANTITY_RATIO,     /* millionths: 1.15 */
    FC_QUANTITY_FACTOR,    /* thousandths: 2.5 */
    FC_QUANTITY_RATE,      /* events per hour: 10/s, 1/min, 5/h */
    FC_QUANTITY_TURNOVER,  /* parts per million per hour: 20 %/h */
    FC_QUANTITY_BANDWIDTH, /* bits per second: 64 kbit/s, 100 Mbit/s */
    FC_QUANTITY_KINDS
};

const char *fc_quantity_name(enum fc_quantity_kind kind); /* "share" */

/* A description with examples: "a share: 20 % or 0.2". */
const char *fc_quantity_form(enum fc_quantity_kind kind);

enum fc_quantity_syntax {
    FC_QUANTITY_INTEGER, /* 20ms: no sign, spaces or point, so that 1.000 is never taken for 1 */
    FC_QUANTITY_DECIMAL, /* also 1.5s, .5s and 5.s */
    FC_QUANTITY_SPACED,  /* 1.5s or 1.5 s; an offset may have a sign */
};

/* Parses a quantity into its base unit. Zero needs no unit. Fails with FC_E_FORMAT if the text is
 * malformed, and with FC_E_BOUND if the value is above `max` or finer than the base unit. */
enum fc_err fc_quantity_read(enum fc_quantity_kind kind, enum fc_quantity_syntax syntax,
                             const char *text, uint64_t max, uint64_t *value);

/* As fc_quantity_read, for a count that is written in digits only. */
enum fc_err fc_number_read(const char *text, uint64_t max, uint64_t *out);

/* Parses a 32-bit count ("20") or a percentage up to 100 ("20%"). `*percent` says which it was. */
enum fc_err fc_number_share(const char *text, uint64_t *out, bool *percent);

/* Reads FC_QUANTITY_SPACED without a limit; on failure `error` has a message for the user. */
enum fc_err fc_quantity_parse(enum fc_quantity_kind kind, const char *text, uint64_t *value,
                              struct fc_error *error);

/* Formats a value in the largest unit that divides it. */
enum { FC_QUANTITY_TEXT_MAX = 48 };
void fc_quantity_write(enum fc_quantity_kind kind, uint64_t value, char out[FC_QUANTITY_TEXT_MAX]);

#endif
