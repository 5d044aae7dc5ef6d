/* Writes the rows of a register as a sheet. */
#include <stdio.h>

#include "node/formats/register/internal.h"

enum { HEADING_BYTES = 32, COLUMN_WIDTH = 24 };

void fc_register_sheet_write_headings(struct fc_table_writer *writer)
{
    char headings[FC_REGISTER_COLUMNS][HEADING_BYTES];
    const char *cells[FC_REGISTER_COLUMNS];
    for (enum fc_register_column i = FC_REGISTER_HOLDER; i < FC_REGISTER_COLUMNS; i++) {
        const struct fc_span heading = fc_register_words_heading(i);
        (void)snprintf(headings[i], HEADING_BYTES, "%.*s", (int)heading.len, heading.data);
        cells[i] = headings[i];
        fc_table_writer_column(writer,
                               (struct fc_table_column){.width = COLUMN_WIDTH, .is_text = true});
    }
    fc_table_writer_row(writer, cells, FC_REGISTER_COLUMNS);
}

enum fc_err fc_register_sheet_write_row(struct fc_table_writer *writer,
                                        const struct fc_register_row *row, const char *holder)
{
    struct fc_buf offers = {}, numbers = {};
    for (uint32_t i = 0; i < row->company_numbers.count; i++)
        fc_buf_format(&numbers, "%s%s", i > 0 ? "; " : "", row->company_numbers.items[i]);
    fc_buf_append(&numbers, "", 1);
    for (uint32_t i = 0; i < row->offer_count; i++)
        fc_buf_format(&offers, "%s%s", i > 0 ? "\n" : "", row->offers[i].key);
    fc_buf_append(&offers, "", 1);
    const char *const cells[FC_REGISTER_COLUMNS] = {
        [FC_REGISTER_HOLDER] = holder,
        [FC_REGISTER_SCHEME] = row->scheme->code,
        [FC_REGISTER_STATUS] = row->withdrawn ? "withdrawn" : "valid",
        [FC_REGISTER_SERVICE] = row->service,
        [FC_REGISTER_OFFERS] = (const char *)offers.data,
        [FC_REGISTER_VALID_FROM] = row->valid_from,
        [FC_REGISTER_VALID_UNTIL] = row->valid_until,
        [FC_REGISTER_SCOPE] = row->scope,
        [FC_REGISTER_NUMBER] = row->number,
        [FC_REGISTER_URL] = row->url,
        [FC_REGISTER_COMPANY_NUMBER] = (const char *)numbers.data,
        [FC_REGISTER_WEBSITE] = row->website};
    const enum fc_err err = numbers.failed ? FC_E_NOMEM : fc_buf_check(&offers);
    if (err == FC_OK)
        fc_table_writer_row(writer, cells, FC_REGISTER_COLUMNS);
    fc_buf_finish(&offers);
    fc_buf_finish(&numbers);
    return err;
}
