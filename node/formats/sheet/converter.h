/* Sheets as catalogues, for sources and validation. `fedcat import` does not use this, because it
 * applies rows to the entries that exist. */
#ifndef FC_NODE_FORMATS_SHEET_CONVERTER_H
#define FC_NODE_FORMATS_SHEET_CONVERTER_H

#include "node/formats/dcat_import/converter.h"

extern const struct fc_converter fc_sheet_converter;

#endif
