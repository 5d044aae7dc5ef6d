/* How the search page is laid out, with and without JavaScript. The page's script gets both tables
 * as js/facets.js (page_tables.c). */
#ifndef FC_NODE_HTTP_I18N_SEARCH_LAYOUT_H
#define FC_NODE_HTTP_I18N_SEARCH_LAYOUT_H

/* The groups of filters, in their order: X(name, scope). A name is that of a facet, or "size" for
 * the attributes, or "date". The scope says which results the group applies to: "service", "data"
 * or "any". A facet without a row comes last, and applies to any. */
/* clang-format off */
#define FC_FILTER_GROUP_TABLE(X)                                                                   \
    X("kind", "any") X("restricted", "any") X("size", "service") X("attested", "any")              \
    X("attested-strict", "any") X("provider-attested", "any") X("category", "service") X("certified", "any")                   \
    X("hosting-only", "service") X("jurisdiction-only", "service") X("theme", "data")              \
    X("format", "data") X("open", "data") X("license", "data") X("place", "data")                  \
    X("date", "data") X("language", "data") X("access", "data") X("hvd", "data")                   \
    X("legislation", "data") X("price", "any") X("exit", "service") X("lifecycle", "any")          \
    X("country", "any") X("conforms", "any")

/* The columns of the table of machines, between the name and the marks: X(id, name, the message
 * key of its heading, the order that a click on it asks for first). */
#define FC_MACHINE_COLUMN_TABLE(X)                                                                 \
    X(VCPU, "vcpu", "field.vcpu", "vcpu")                                                          \
    X(RAM, "ram", "field.ram", "ram")                                                              \
    X(DISK, "disk", "field.disk", "disk")                                                          \
    X(GPU, "gpu", "machines.gpu", "-gpus")                                                         \
    X(SITE, "site", "machines.site", "")                                                           \
    X(MONTHLY, "monthly", "field.monthly", "monthly")
/* clang-format on */

enum fc_machine_column {
#define FC_MACHINE_COLUMN_ID(id, ...) FC_MACHINE_##id,
    FC_MACHINE_COLUMN_TABLE(FC_MACHINE_COLUMN_ID)
#undef FC_MACHINE_COLUMN_ID
        FC_MACHINE_COLUMNS
};

#endif
