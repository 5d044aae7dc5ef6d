#include "tests/support/rdf_forms.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>

#include "store/rdf/graph/canon.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/nquads.h"
#include "store/rdf/graph/strict.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/write/write.h"
#include "tests/support/rdf.h"

static enum fc_err write_trig(FILE *out, struct fc_rdf *rdf)
{
    struct fc_rdf_turtle *turtle;
    enum fc_err err = fc_rdf_trig_create(out, &turtle);
    if (err == FC_OK)
        err = fc_rdf_turtle_add(turtle, rdf);
    if (err == FC_OK)
        err = fc_rdf_turtle_end(turtle);
    fc_rdf_turtle_destroy(turtle);
    return err;
}

static enum fc_err write_json(FILE *out, struct fc_rdf *rdf)
{
    return fc_rdf_json_print(rdf, out);
}

static enum fc_err write_nquads(FILE *out, struct fc_rdf *rdf)
{
    return fc_nquads_print(rdf, true, out);
}

/* Of the default graph; of what it cannot say nothing is written. */
static enum fc_err write_xml(FILE *out, struct fc_rdf *rdf)
{
    struct fc_rdf_diagnostics odds = {};
    size_t named;
    enum fc_err err = fc_rdf_write_xml(out, rdf, &odds);
    (void)fc_rdf_named(rdf, &named);
    if (err == FC_OK && (named > 0 || fc_rdf_diagnostics_count_lossy(&odds) > 0))
        err = FC_E_MISSING;
    fc_rdf_diagnostics_finish(&odds);
    return err;
}

static const struct {
    const char *name;
    enum fc_rdf_syntax syntax;
    enum fc_err (*write)(FILE *out, struct fc_rdf *rdf);
} forms[] = {
    {"N-Quads", FC_RDF_NQUADS, write_nquads},
    {"TriG", FC_RDF_TRIG, write_trig},
    {"JSON-LD", FC_RDF_JSON_LD, write_json},
    {"RDF/XML", FC_RDF_XML, write_xml},
};

static bool comes_back(size_t form, struct fc_rdf *rdf, struct fc_span canonical)
{
    struct fc_rdf *back;
    struct fc_error fault;
    struct fc_buf again = {};
    char *text = nullptr;
    size_t len = 0;
    FILE *out = open_memstream(&text, &len);
    assert(out);
    enum fc_err err = forms[form].write(out, rdf);
    bool same = err == FC_E_MISSING;
    (void)fclose(out);
    if (err == FC_OK && fc_rdf_create(&back) == FC_OK) {
        err = fc_rdf_read(back, forms[form].syntax, fc_span(text, len), nullptr, nullptr, &fault);
        fc_rdf_sort(back);
        same = err == FC_OK &&
               fc_canon(back, FC_CANON_SHA256, 2 * FC_CANON_WORK, &again, nullptr) == FC_OK &&
               fc_span_eq(canonical, fc_buf_span(&again));
        if (!same)
            (void)fprintf(stderr, "%s\n%u: %s\nis %.*s\nwanted %.*s\n", text, fault.line,
                          fault.text, (int)again.len, again.len ? (char *)again.data : "",
                          (int)canonical.len, canonical.len ? (const char *)canonical.data : "");
        fc_rdf_destroy(back);
    }
    fc_buf_finish(&again);
    free(text);
    return same;
}

const char *fc_test_rdf_forms(struct fc_rdf *rdf)
{
    struct fc_buf canonical = {};
    const char *wrong = nullptr;
    enum fc_err err = fc_rdf_strict(rdf, nullptr);
    err = err == FC_OK ? fc_canon(rdf, FC_CANON_SHA256, FC_CANON_WORK, &canonical, nullptr) : err;
    for (size_t i = 0; err == FC_OK && i < sizeof forms / sizeof forms[0] && !wrong; i++)
        if (!comes_back(i, rdf, fc_buf_span(&canonical)))
            wrong = forms[i].name;
    fc_buf_finish(&canonical);
    return wrong;
}
