/* How the search page is laid out. */
#ifndef FC_NODE_CONTROL_I18N_SEARCH_LAYOUT_H
#define FC_NODE_CONTROL_I18N_SEARCH_LAYOUT_H

/* The groups of filters, in their order: X(name, scope, is_rare). A name is that of a facet or an
 * attribute, or "size" for the quantities, or "date", or "certificates". The scope says which
 * results the group applies to: "service", "data" or "any". A group stands behind "More filters" if
 * it is rare, or applies to under a third of the matches. One without a row is rare, and is last.
 */
/* clang-format off */
#define FC_FILTER_GROUP_TABLE(X)                                                                   \
    X("kind", "any", false)                                                                        \
    X("size", "service", false)                                                                    \
    X("price", "any", false)                                                                       \
    X("hosting-only", "service", false)                                                            \
    X("jurisdiction-only", "service", false)                                                       \
    X("certificates", "any", false)                                                                \
    X("category", "service", false)                                                                \
    X("arch", "service", false)                                                                    \
    X("gpu", "service", false)                                                                     \
    X("theme", "data", false)                                                                      \
    X("format", "data", false)                                                                     \
    X("open", "data", false)                                                                       \
    X("license", "data", false)                                                                    \
    X("place", "data", false)                                                                      \
    X("date", "data", false)                                                                       \
    X("provider", "any", false)                                                                    \
    X("restricted", "any", false)                                                                  \
    X("language", "data", true)                                                                    \
    X("access", "data", true)                                                                      \
    X("hvd", "data", true)                                                                         \
    X("legislation", "data", true)                                                                 \
    X("exit", "service", true)                                                                     \
    X("lifecycle", "any", true)                                                                    \
    X("country", "any", true)                                                                      \
    X("conforms", "any", true)

/* The facets of the group "certificates". The first that has values is shown first. */
#define FC_CERTIFICATE_FACETS "attested", "attested-strict", "provider-attested", "certified"

/* The columns of the table of machines, between the name and the marks: X(id, name, the message
 * key of its heading, the order that a click on it asks for first, whether the reader has to
 * add it). Each attribute that has no column here can be added too. */
#define FC_MACHINE_COLUMN_TABLE(X)                                                                 \
    X(VCPU, "vcpu", "field.vcpu", "vcpu", false)                                                   \
    X(RAM, "ram", "field.ram", "ram", false)                                                       \
    X(DISK, "disk", "field.disk", "disk", false)                                                   \
    X(GPU, "gpu", "machines.gpu", "-gpus", false)                                                  \
    X(SITE, "site", "machines.site", "", false)                                                    \
    X(LAW, "law", "machines.law", "", false)                                                       \
    X(MONTHLY, "monthly", "field.monthly", "monthly", false)                                       \
    X(PER_VCPU, "per-vcpu", "machines.per_vcpu", "per-vcpu", true)                                 \
    X(PER_GB, "per-gb", "machines.per_gb", "per-gb", true)
/* clang-format on */

enum fc_machine_column {
#define FC_MACHINE_COLUMN_ID(id, ...) FC_MACHINE_##id,
    FC_MACHINE_COLUMN_TABLE(FC_MACHINE_COLUMN_ID)
#undef FC_MACHINE_COLUMN_ID
        FC_MACHINE_COLUMNS
};

#endif
