/* Any Turtle as shapes, data and background: validation ends within its budget, gives the same
 * report twice, and the outcome agrees with the results. */
#include <stdlib.h>

#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/shacl/form_fields.h"
#include "store/rdf/shacl/validator.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static struct fc_rdf *read_graph(struct fc_span text)
{
    struct fc_rdf *rdf;
    struct fc_error fault = {};
    struct fc_rdf_diagnostics diagnostics = {};
    if (fc_rdf_create(&rdf) != FC_OK)
        abort();
    enum fc_err err = fc_rdf_read(rdf, FC_RDF_TURTLE, text, "https://e/", &diagnostics, &fault);
    fc_rdf_diagnostics_finish(&diagnostics);
    if (err != FC_OK) {
        fc_rdf_destroy(rdf);
        return nullptr;
    }
    fc_rdf_sort(rdf);
    return rdf;
}

static void validate_twice(const struct fc_shacl_shapes *shapes, const struct fc_rdf *data)
{
    const struct fc_shacl_options options = {.work_max = 50000};
    struct fc_shacl_validator *validator;
    struct fc_shacl_report first, second;
    if (fc_shacl_validator_create(shapes, &validator) != FC_OK ||
        fc_shacl_validate(validator, data, &options, &first) != FC_OK ||
        fc_shacl_validate(validator, data, &options, &second) != FC_OK ||
        first.outcome != second.outcome || first.work != second.work ||
        first.result_count != second.result_count || first.work > options.work_max ||
        (first.outcome == FC_SHACL_CONFORMS) != (first.result_count == 0 && !first.limit)) {
        abort();
    }
    fc_shacl_validator_destroy(validator);
}

static void list_fields(const struct fc_shacl_shapes *shapes)
{
    size_t count, field_count;
    const char *const *classes = fc_shacl_target_classes(shapes, &count);
    for (size_t i = 0; i < count; i++) {
        struct fc_shacl_field *fields;
        if (fc_shacl_class_fields(shapes, classes[i], &fields, &field_count) != FC_OK)
            abort();
        free(fields);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fc_rdf *graph = read_graph(fc_span(data, size));
    struct fc_rdf *copy = read_graph(fc_span(data, size));
    struct fc_shacl_shapes *shapes = nullptr;
    if (graph && copy) {
        if (fc_shacl_compile(graph, size % 2 ? graph : nullptr, &shapes) != FC_OK)
            abort();
        validate_twice(shapes, graph);
        validate_twice(shapes, copy);
        list_fields(shapes);
    }
    fc_shacl_shapes_destroy(shapes);
    fc_rdf_destroy(graph);
    fc_rdf_destroy(copy);
    return 0;
}
