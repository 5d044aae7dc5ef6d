/* Converts a spreadsheet into a catalogue, for harvested sources and for validation. `fedcat
 * import` does not use this, because it applies rows to the existing entries. */
#ifndef FC_NODE_FORMATS_CONVERT_SHEET_H
#define FC_NODE_FORMATS_CONVERT_SHEET_H

#include "node/formats/convert/converter.h"

extern const struct fc_converter fc_sheet_converter;

#endif
