/* Any bytes as a file of documents: each that comes out lies within what was read, and is one. */
#include <stdlib.h>

#include "node/formats/input/documents.h"
#include "tests/support/require.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fc_buf hold = {}, again = {};
    struct fc_span document, same;
    struct fc_error fault;
    enum fc_err err = fc_documents_single(fc_span(data, size), &hold, &document, &fault);
    require(err == FC_OK || err == FC_E_JSON);
    require((fault.text[0] != '\0') == (err != FC_OK));
    if (err == FC_OK) { /* a sign of UTF-16 may take three bytes; one mark hides another */
        require(document.len <= size / 2 * 3 + 1);
        if (document.len > 0 && fc_documents_single(document, &again, &same, &fault) == FC_OK)
            require(same.len <= document.len / 2 * 3 + 1);
    }
    fc_buf_finish(&hold);
    fc_buf_finish(&again);
    return 0;
}
