/* Reads and writes packages: zip files of XML parts, the container of XLSX and ODS. Parts are
 * parsed while they are unpacked. */
#ifndef FC_NODE_FORMATS_TABLE_ZIP_PACKAGE_H
#define FC_NODE_FORMATS_TABLE_ZIP_PACKAGE_H

#include "node/formats/table/builder.h"

enum fc_package_kind { FC_PACKAGE_OTHER, FC_PACKAGE_XLSX, FC_PACKAGE_XLSB, FC_PACKAGE_ODS };
enum fc_package_kind fc_package_kind(struct fc_span zip);

/* Sets the builder's error if the package is damaged or declares more than FC_WORKBOOK_BYTES_MAX.
 * Nothing is unpacked. */
void fc_package_check(struct fc_workbook_builder *builder, struct fc_span zip);

/* Callbacks for the XML of a part. Element names come without their prefix, and `attributes` is a
 * NULL-terminated array of names and values. All are valid only during the call. `end` and `text`
 * may be NULL. */
struct fc_package_events {
    void *ctx;
    void (*start)(void *ctx, const char *name, const char **attributes);
    void (*end)(void *ctx, const char *name);
    void (*text)(void *ctx, struct fc_span text);
};

struct fc_package {
    struct fc_workbook_builder *builder;
    struct fc_span zip;      /* borrowed */
    uint64_t unpacked_bytes; /* the total of all parts parsed so far */
};

/* Parses a part, and stops when the builder has an error. Returns false only if there is no such
 * part. */
bool fc_package_parse(struct fc_package *package, const char *path,
                      const struct fc_package_events *events);

/* An attribute's value, by its name without a prefix; "" if it is absent. */
const char *fc_package_attribute(const char **attributes, const char *name);

struct fc_package_part {
    const char *path;
    struct fc_span bytes;
};

/* Appends a zip file to `out`. The same parts always give the same bytes. Fails only with
 * FC_E_NOMEM. */
enum fc_err fc_package_write(const struct fc_package_part *parts, size_t count, struct fc_buf *out);

#endif
