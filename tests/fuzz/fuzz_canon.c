/* Any bytes as TriG or N-Quads, as they are written or by the letter: what is understood has a
 * canonical form, and says the same in every form that we write. */
#include <stdlib.h>

#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"
#include "tests/support/rdf_forms.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fc_rdf *rdf;
    struct fc_error fault;
    if (size == 0)
        return 0;
    struct fc_rdf_diagnostics odds = {.skip_bad_lines = data[0] & 4};
    if (fc_rdf_create(&rdf) != FC_OK)
        abort();
    enum fc_err err =
        fc_rdf_read(rdf, data[0] & 1 ? FC_RDF_NQUADS : FC_RDF_TRIG, fc_span(data + 1, size - 1),
                    data[0] & 8 ? "https://e/" : nullptr, data[0] & 2 ? &odds : nullptr, &fault);
    if (err != FC_OK && !fault.text[0])
        abort();
    fc_rdf_sort(rdf);
    if (err == FC_OK && fc_test_rdf_forms(rdf))
        abort();
    fc_rdf_diagnostics_finish(&odds);
    fc_rdf_destroy(rdf);
    return 0;
}
