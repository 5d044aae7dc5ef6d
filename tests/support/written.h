/* Both ways in which documents of imports are read, side by side. */
#ifndef FC_TESTS_WRITTEN_H
#define FC_TESTS_WRITTEN_H

#include "store/util/bytes.h"

/* Whether node/formats/dcat_export/fast_path.h reads a document; NULL in `fault` when it says what
 * JSON-LD says and keeps its other promises, else what is wrong. */
bool fc_test_written(struct fc_span key, struct fc_span document, const char **fault);

#endif
