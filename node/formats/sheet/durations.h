/* Lengths of time in prices, such as a minimum term. Their standard form is "12 months". */
#ifndef FC_NODE_FORMATS_SHEET_DURATIONS_H
#define FC_NODE_FORMATS_SHEET_DURATIONS_H

#include "node/formats/sheet/words/local.h"

/* Reads a whole number of days, weeks, months or years, in any language: "3 Jahre". */
bool fc_sheet_read_duration(struct fc_span text, char out[FC_LOCAL_BYTES]);

/* Reads one with a word for "minimum term" before or after it: "12 Monate Laufzeit". */
bool fc_sheet_read_term(struct fc_span text, char out[FC_LOCAL_BYTES]);

/* These convert between the standard form and an xsd:duration such as "P12M". */
bool fc_sheet_duration_to_iso(const char *duration, char out[FC_LOCAL_BYTES]);
bool fc_sheet_duration_from_iso(const char *iso, char out[FC_LOCAL_BYTES]);

#endif
