/* What a cell's number format says about its value: whether it is a date, the zeros that it keeps,
 * and its unit, such as a currency. */
#ifndef FC_NODE_FORMATS_TABLE_NUMBER_FORMAT_H
#define FC_NODE_FORMATS_TABLE_NUMBER_FORMAT_H

#include "store/util/bytes.h"

enum { FC_UNIT_BYTES = 48 };

enum fc_number_kind { FC_NUMBER_PLAIN, FC_NUMBER_DATE, FC_NUMBER_TIME };

struct fc_number_format {
    uint8_t kind;             /* an fc_number_kind */
    uint8_t digits, decimals; /* the minimum number of digits before and after the point */
};

/* Reads an XLSX format code (ECMA-376, part 1, 18.8.31). */
struct fc_number_format fc_number_format_parse(const char *code);

/* Returns the built-in format with this id (ECMA-376, part 1, 18.8.30). */
struct fc_number_format fc_number_format_built_in(unsigned id);

/* Writes the text that a format code shows beside positive numbers, such as the "€/month" of 0.00
 * "€/month". If the format gives a locale for an ambiguous currency symbol, the symbol is replaced
 * with the currency's code: a Canadian "$" becomes "CAD". */
void fc_number_format_unit(const char *code, char unit[FC_UNIT_BYTES]);

/* Writes the text that surrounds the digits of a displayed number. Unless `currency` is "", it
 * replaces the currency symbol. */
void fc_number_format_displayed_unit(struct fc_span displayed, const char *currency,
                                     char unit[FC_UNIT_BYTES]);

#endif
