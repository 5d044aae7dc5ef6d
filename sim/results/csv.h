/* Comma-separated values as RFC 4180 has them, with LF at line ends: a header first, quotes where a
 * field needs them. No field has control characters in it: the writer puts spaces in their place,
 * so a row is a line. */
#ifndef FC_SIM_CSV_H
#define FC_SIM_CSV_H

#include "store/util/bytes.h"

/* Appends a field; fc_csv_end ends the row. */
void fc_csv_text(struct fc_buf *out, const char *text);
void fc_csv_span(struct fc_buf *out, struct fc_span text);
void fc_csv_uint(struct fc_buf *out, uint64_t value);
void fc_csv_uint_if(struct fc_buf *out, bool known, uint64_t value);   /* else empty */
void fc_csv_real(struct fc_buf *out, double value, unsigned decimals); /* NAN: empty */
void fc_csv_micro(struct fc_buf *out, int64_t millionths); /* with a point and six decimals */
void fc_csv_end(struct fc_buf *out);

#endif
