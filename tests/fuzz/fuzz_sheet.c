/* Any bytes as a sheet, and as the XML of an XLSX or ODS worksheet with its styles. */
#include <stdlib.h>

#include "node/formats/sheet/sheet.h"
#include "node/formats/table/zip_package.h"
#include "store/util/crypto.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static const struct fc_hash participant;

static enum fc_err export_offer(void *ctx, const struct fc_sheet_offer *offer)
{
    if (offer->change != FC_SHEET_ADDED)
        return FC_OK;
    if (!fc_sheet_created_document(offer->document))
        abort();
    return fc_sheet_export_add(ctx, &participant, offer->key, 1, offer->document);
}

static void read_sheet(struct fc_span bytes)
{
    struct fc_sheet_sink sink = {.offer = export_offer};
    struct fc_sheet_export *export;
    struct fc_buf out = {};
    if (fc_sheet_export_create(FC_SHEET_CSV, &export) != FC_OK)
        abort();
    sink.ctx = export;
    (void)fc_sheet_is(bytes);
    if (fc_sheet_read(bytes, &(struct fc_sheet_options){.participant = &participant}, &sink) ==
            FC_OK &&
        fc_sheet_export_write(export, nullptr, &out) != FC_OK)
        abort();
    fc_buf_finish(&out);
    fc_sheet_export_destroy(export);
}

static void read_package(const struct fc_package_part *parts, size_t count)
{
    struct fc_buf zip = {};
    if (fc_package_write(parts, count, &zip) == FC_OK)
        read_sheet(fc_buf_span(&zip));
    fc_buf_finish(&zip);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct fc_span bytes = fc_span(data, size);
    const struct fc_package_part parts[] = {
        {"mimetype", fc_span_str("application/vnd.oasis.opendocument.spreadsheet")},
        {"content.xml", bytes},
        {"xl/workbook.xml", fc_span_str("<sheet id='1'/>")},
        {"xl/_rels/workbook.xml.rels",
         fc_span_str("<Relationship Id='1' Type='/worksheet' Target='/content.xml'/>"
                     "<Relationship Id='2' Type='/styles' Target='/content.xml'/>")},
    };
    read_sheet(bytes);
    if (size > 0 && data[0] == '<') {
        read_package(parts, 2);
        read_package(parts + 1, 3);
    }
    return 0;
}
