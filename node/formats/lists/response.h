/* Brings a response of a price API into one form, so that every version of jq reads it alike. */
#ifndef FC_NODE_FORMATS_LISTS_RESPONSE_H
#define FC_NODE_FORMATS_LISTS_RESPONSE_H

#include "store/util/bytes.h"

/* Appends JSON, which may be in a gzip file, as one line. Numbers get their shortest form, and
 * integers above 2^53 become strings. With `accepts_table`, a CSV file or a workbook becomes an
 * array of objects, whose names are its first row. Fails with FC_E_FORMAT or FC_E_BOUND and a
 * message, or with FC_E_NOMEM. */
enum fc_err fc_response_normalise(struct fc_span bytes, bool accepts_table, struct fc_buf *out,
                                  struct fc_error *error);

#endif
