/* Test helper: reads a catalogue file as an import does. Include it after cmocka.h. */
#ifndef FC_TESTS_UNIT_NODE_FORMATS_CONVERTED_H
#define FC_TESTS_UNIT_NODE_FORMATS_CONVERTED_H

#include <stdlib.h>

#include "node/formats/convert/schema_org.h"
#include "node/formats/dcat_import/split.h"
#include "node/formats/input/catalogue_file.h"

struct converted {
    enum fc_err err;
    size_t entries;
    uint64_t reports;
    bool left_out;
    char lines[16384]; /* "property value\n" for each statement, by the property's local name */
};

/* An apostrophe in the text stands for a quotation mark. The result lasts until the next call. */
static inline const struct converted *converted(const char *text)
{
    static struct converted result;
    struct fc_catalogue catalogue = {};
    struct fc_error fault;
    char *copy = strdup(text);
    assert_non_null(copy);
    for (char *at = copy; (at = strchr(at, '\''));)
        *at = '"';
    const struct fc_catalogue_file file = {"file", "https://p.example/file", fc_span_str(copy)};
    result = (struct converted){
        .err = fc_catalogue_file_add(&catalogue, &file, &(struct fc_file_format){}, &fault)};
    if (result.err == FC_OK) {
        size_t count;
        assert_int_equal(fc_schema_org_to_dcat(&catalogue), FC_OK);
        assert_int_equal(fc_catalogue_close(&catalogue), FC_OK);
        result.entries = fc_dcat_count(catalogue.rdf);
        result.reports = fc_rdf_diagnostics_count_lossy(&catalogue.odds);
        result.left_out = catalogue.odds.kept[FC_RDF_DIAGNOSTIC_LEFT_OUT][0].count > 0;
        const struct fc_rdf_triple *all = fc_rdf_all(catalogue.rdf, &count);
        for (size_t i = 0; i < count; i++) {
            const char *name = (const char *)fc_rdf_term(catalogue.rdf, all[i].p).text.data;
            size_t len = strlen(result.lines);
            fc_rdf_snprintf(result.lines + len, sizeof result.lines - len, "%s %s\n",
                            strrchr(name, strchr(name, '#') ? '#' : '/') + 1,
                            (const char *)fc_rdf_term(catalogue.rdf, all[i].o).text.data);
        }
    }
    fc_catalogue_finish(&catalogue);
    free(copy);
    return &result;
}

/* `wanted` is NULL-terminated. */
static inline void assert_converted_has(const struct converted *result, const char *const *wanted)
{
    for (; *wanted; wanted++)
        if (!strstr(result->lines, *wanted))
            fail_msg("no \"%s\" in:\n%s", *wanted, result->lines);
}
#define ASSERT_HAS(result, ...)                                                                    \
    assert_converted_has(result, (const char *const[]){__VA_ARGS__, nullptr})

#endif
