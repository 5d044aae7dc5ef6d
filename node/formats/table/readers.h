/* The readers of each spreadsheet format. Errors go to the builder. */
#ifndef FC_NODE_FORMATS_TABLE_READERS_H
#define FC_NODE_FORMATS_TABLE_READERS_H

#include "node/formats/table/builder.h"

void fc_read_delimited(struct fc_workbook_builder *builder, struct fc_span bytes,
                       const struct fc_workbook_options *options);
void fc_read_xlsx(struct fc_workbook_builder *builder, struct fc_span bytes);
void fc_read_ods(struct fc_workbook_builder *builder, struct fc_span bytes);

#endif
