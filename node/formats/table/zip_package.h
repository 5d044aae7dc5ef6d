/* Zip files of XML parts, as XLSX and ODS are. Parts are parsed while they are unpacked. */
#ifndef FC_NODE_FORMATS_TABLE_ZIP_PACKAGE_H
#define FC_NODE_FORMATS_TABLE_ZIP_PACKAGE_H

#include "node/formats/table/builder.h"

enum fc_package_kind { FC_PACKAGE_OTHER, FC_PACKAGE_XLSX, FC_PACKAGE_XLSB, FC_PACKAGE_ODS };
enum fc_package_kind fc_package_kind(struct fc_span zip);
/* Refuses a damaged package, and one that declares more than FC_WORKBOOK_BYTES_MAX, without
 * unpacking anything. */
void fc_package_check(struct fc_workbook_builder *builder, struct fc_span zip);

/* Element names are given without their prefix. `end` and `text` may be NULL. */
struct fc_part_events {
    void *ctx;
    void (*start)(void *ctx, const char *name, const char **attributes);
    void (*end)(void *ctx, const char *name);
    void (*text)(void *ctx, struct fc_span text);
};
struct fc_package {
    struct fc_workbook_builder *builder;
    struct fc_span zip;
    uint64_t unpacked_bytes;
};
/* Parses a part until the builder has an error. False: there is no such part. */
bool fc_package_parse(struct fc_package *package, const char *path,
                      const struct fc_part_events *events);
/* An attribute's value, by its name without a prefix; "" if it is absent. */
const char *fc_part_attribute(const char **attributes, const char *name);

struct fc_package_part {
    const char *path;
    struct fc_span bytes;
};
/* Appends a zip file; the same parts give the same bytes. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_package_write(const struct fc_package_part *parts, size_t count,
                                         struct fc_buf *out);

#endif
