/* Reads back what sim/results/csv.h writes. */
#ifndef TESTS_SUPPORT_CSV_H
#define TESTS_SUPPORT_CSV_H

#include "store/util/bytes.h"

enum { FC_CSV_COLUMNS_MAX = 128, FC_CSV_LINE_MAX = 64 * 1024 };
struct fc_csv { /* reads; init with the whole text */
    struct fc_span rest;
    uint32_t line; /* of the row that was read last, from 1 */
    uint32_t count;
    struct fc_span fields[FC_CSV_COLUMNS_MAX]; /* borrowed from the text or from `room` */
    char room[FC_CSV_LINE_MAX];                /* fields that had quotes */
};
void fc_csv_init(struct fc_csv *csv, struct fc_span text);
/* The next row. FC_E_MISSING at the end, FC_E_FORMAT (a quote out of place), FC_E_BOUND. */
enum fc_err fc_csv_next(struct fc_csv *csv);

#endif
