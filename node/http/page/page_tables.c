/* web_assets.cmake has this file and the tables in the assets' version. node/web/js/facets.d.ts has
 * the types. */
#include "node/http/page/page_tables.h"

#include <pthread.h>
#include <stdio.h>

#include "node/control/i18n/search_layout.h"
#include "store/search/parse/filter_syntax.h"

#define FACET(id, name, ...) "\"" name "\", "
#define GROUP(name, scope, is_rare)                                                                \
    "[\"" name "\", { scope: \"" scope "\", isRare: " #is_rare " }], "
#define QUOTED(...)    #__VA_ARGS__
#define EXPANDED(list) QUOTED(list)
#define COLUMN(id, name, label, sort, is_optional)                                                 \
    "{ name: \"" name "\", label: \"" label "\", sort: \"" sort "\", isOptional: " #is_optional    \
    " }, "

/* clang-format off */
static const char start[] =
    "export const facets = [" FC_FACET_TABLE(FACET) "];\n"
    "export const filterGroups = new Map([" FC_FILTER_GROUP_TABLE(GROUP) "]);\n"
    "export const certificateFacets = [" EXPANDED(FC_CERTIFICATE_FACETS) "];\n"
    "export const machineColumns = [" FC_MACHINE_COLUMN_TABLE(COLUMN) "];\n"
    "export const attributes = [\n";
/* clang-format on */

enum { ATTRIBUTE_BYTES = 160 };

static char module[sizeof start + ((size_t)FC_ATTRIBUTES * ATTRIBUTE_BYTES)];
static pthread_once_t once = PTHREAD_ONCE_INIT;

static void write_module(void)
{
    memcpy(module, start, sizeof start);
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        const struct fc_attribute_definition *attribute = &fc_attributes[i];
        (void)snprintf(module + strlen(module), ATTRIBUTE_BYTES,
                       "  { name: \"%s\", isQuantity: %s, unit: \"%s\", bound: \"%s\" },\n%s",
                       attribute->name, attribute->type == FC_ATTRIBUTE_QUANTITY ? "true" : "false",
                       fc_attribute_unit_symbol((enum fc_attribute)i),
                       attribute->lower_is_better ? "max" : "min",
                       i + 1 < FC_ATTRIBUTES ? "" : "];\n");
    }
}

struct fc_span fc_page_tables(void)
{
    pthread_once(&once, write_module);
    return fc_span_str(module);
}
