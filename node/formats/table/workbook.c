/* Detection of a spreadsheet's format. */
#include "node/formats/table/workbook.h"

#include <strings.h>

#include "node/formats/table/builder.h"
#include "node/formats/table/zip_package.h"

static bool is_zip(struct fc_span bytes)
{
    return fc_span_begins(bytes, fc_span_str("PK\x03\x04"));
}

/* Whether this is a Microsoft compound file, the container of .xls and of encrypted .xlsx files. */
static bool is_compound(struct fc_span bytes)
{
    return fc_span_begins(bytes, fc_span_str("\xd0\xcf\x11\xe0"));
}

/* Searches a compound file for a stream's name, which is stored in UTF-16LE. */
static bool has_stream(struct fc_span bytes, const char *name)
{
    uint8_t utf16[64] = {};
    for (size_t i = 0; name[i]; i++)
        utf16[2 * i] = (uint8_t)name[i];
    return memmem(bytes.data, bytes.len, utf16, 2 * strlen(name)) != nullptr;
}

bool fc_workbook_detect(struct fc_span bytes)
{
    if (is_compound(bytes))
        return has_stream(bytes, "Workbook") || has_stream(bytes, "EncryptedPackage");
    return is_zip(bytes) && fc_package_kind(bytes) != FC_PACKAGE_OTHER;
}

bool fc_workbook_is_named(const char *path)
{
    static const char *const extensions[] = {".csv",  ".tsv", ".xlsx", ".xlsm",
                                             ".xlsb", ".xls", ".ods"};
    const char *dot = strrchr(path, '.');
    for (size_t i = 0; dot && i < sizeof extensions / sizeof extensions[0]; i++)
        if (strcasecmp(dot, extensions[i]) == 0)
            return true;
    return false;
}

static void refuse_binary(struct fc_workbook_builder *builder)
{
    fc_table_builder_fail(
        builder, "old_excel", 0,
        "this is a binary Excel file (.xls or .xlsb): open it and save it as .xlsx or "
        "as CSV");
}

static void read_package(struct fc_workbook_builder *builder, struct fc_span bytes)
{
    fc_package_check(builder, bytes);
    if (builder->err != FC_OK)
        return;
    switch (fc_package_kind(bytes)) {
    case FC_PACKAGE_XLSX:
        fc_table_read_xlsx(builder, bytes);
        break;
    case FC_PACKAGE_ODS:
        fc_table_read_ods(builder, bytes);
        break;
    case FC_PACKAGE_XLSB:
        refuse_binary(builder);
        break;
    case FC_PACKAGE_OTHER:
        fc_table_builder_fail(builder, "unreadable", 0,
                              "this is not a spreadsheet: save the table as .xlsx, .ods or CSV");
        break;
    }
}

enum fc_err fc_workbook_read(struct fc_span bytes, const struct fc_workbook_options *options,
                             struct fc_workbook *book)
{
    struct fc_workbook_builder builder = {.book = book};
    *book = (struct fc_workbook){};
    if (bytes.len > FC_WORKBOOK_BYTES_MAX)
        fc_table_builder_fail(&builder, "too_large", 0,
                              "it is larger than the limit of %d MiB: split it",
                              FC_WORKBOOK_BYTES_MAX >> 20);
    else if (is_compound(bytes) && has_stream(bytes, "EncryptedPackage"))
        fc_table_builder_fail(&builder, "unreadable", 0,
                              "the workbook is encrypted: save a copy without a password");
    else if (is_compound(bytes))
        refuse_binary(&builder);
    else if (is_zip(bytes))
        read_package(&builder, bytes);
    else
        fc_table_read_csv(&builder, bytes, options);
    fc_table_builder_finish(&builder);
    return builder.err;
}
