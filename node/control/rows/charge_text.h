/* Puts charges into the reader's words. builder.h says who owns the strings. */
#ifndef FC_NODE_CONTROL_ROWS_CHARGE_TEXT_H
#define FC_NODE_CONTROL_ROWS_CHARGE_TEXT_H

#include "node/control/rows/builder.h"

/* "€2 per gigabyte per month (≤ 50 GB), €1 per gigabyte per month (> 50 GB)" */
const char *fc_row_charge_text(struct fc_row_builder *builder, const struct fc_charge *charge,
                               bool with_name);

/* "€40 per month + €50 once excl. VAT" */
const char *fc_row_plan_text(struct fc_row_builder *builder, const struct fc_price_plan *plan);

/* Without a currency, it is only the number. */
const char *fc_row_money_text(struct fc_row_builder *builder, double amount, const char *currency);

/* Returns NULL if the tax is not stated. */
const char *fc_row_tax_text(const struct fc_row_builder *builder, enum fc_tax tax);

/* `unit` is a letter of ISO 8601's durations: Y, M, W, D or H. */
const char *fc_row_duration_text(struct fc_row_builder *builder, uint32_t count, char unit);

#endif
