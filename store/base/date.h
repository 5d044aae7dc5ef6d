/* Dates and times: calendar arithmetic and text forms. It reads no clock. */
#ifndef FC_STORE_BASE_DATE_H
#define FC_STORE_BASE_DATE_H

#include <stdint.h>

enum { FC_DATE_TEXT_BYTES = 32 };
/* "2026-03-01T12:00:00Z"; returns `out`. */
char *fc_date_text(uint64_t wall_ms, char out[FC_DATE_TEXT_BYTES]);

#endif
