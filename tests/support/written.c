#include "tests/support/written.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_export/fast_path.h"
#include "store/model/description/document.h"
#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"

static struct fc_rdf *create(void)
{
    struct fc_rdf *rdf;
    if (fc_rdf_create(&rdf) != FC_OK)
        abort();
    return rdf;
}

static struct fc_rdf *read_json_ld(struct fc_span document)
{
    static const struct fc_rdf_from from = {};
    struct fc_rdf *rdf = create();
    struct fc_rdf_diagnostics odds = {};
    struct fc_error fault;
    enum fc_err err = fc_rdf_read_from(rdf, FC_RDF_JSON_LD, document, &from, &odds, &fault);
    fc_rdf_diagnostics_finish(&odds);
    if (err == FC_OK && fc_rdf_join_graphs(rdf) == FC_OK) {
        fc_rdf_sort(rdf);
        return rdf;
    }
    fc_rdf_destroy(rdf);
    return nullptr;
}

static bool is_same_term(const struct fc_rdf *a, fc_rdf_id x, const struct fc_rdf *b, fc_rdf_id y)
{
    struct fc_rdf_term left = fc_rdf_term(a, x), right = fc_rdf_term(b, y);
    return fc_rdf_term_cmp(&left, &right) == 0;
}

/* In the same order, too. */
static bool are_same(const struct fc_rdf *a, const struct fc_rdf *b)
{
    size_t count, other;
    const struct fc_rdf_triple *x = fc_rdf_all(a, &count), *y = fc_rdf_all(b, &other);
    for (size_t i = 0; i < count && count == other; i++)
        if (!is_same_term(a, x[i].s, b, y[i].s) || !is_same_term(a, x[i].p, b, y[i].p) ||
            !is_same_term(a, x[i].o, b, y[i].o))
            return false;
    return count == other;
}

static bool is_dcat(struct fc_span document)
{
    struct fc_document about;
    bool is = fc_document_read(document, &about, nullptr) == FC_OK && about.format &&
              strcmp(about.format, "dcat") == 0;
    fc_document_finish(&about);
    return is;
}

bool fc_test_written(struct fc_span key, struct fc_span document, const char **fault)
{
    struct fc_rdf *written = create(), *other = nullptr;
    bool read;
    *fault = nullptr;
    if (fc_dcat_written_read(written, key, document, &read) != FC_OK)
        abort();
    if (!read && fc_rdf_term_count(written) > 0)
        *fault = "something is left of what was not read";
    if (read) {
        other = read_json_ld(document);
        if (!other)
            *fault = "it is no JSON-LD";
        else if (!are_same(written, other))
            *fault = "it says something else, or in another order";
        else if (!is_dcat(document))
            *fault = "it is not taken for DCAT";
    }
    fc_rdf_destroy(written);
    fc_rdf_destroy(other);
    return read;
}
