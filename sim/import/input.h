/* From a file to its text: decompression and character encodings. */
#ifndef FC_SIM_IMPORT_INPUT_H
#define FC_SIM_IMPORT_INPUT_H

#include "sim/import/builder.h"

/* Reads a file, or standard input for "-", into an empty buffer, and decompresses it. FC_E_MISSING,
 * FC_E_IO, FC_E_FORMAT, FC_E_BOUND, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_input_read(const char *path, struct fc_buf *out,
                                      struct fc_topology_fault *fault);
/* Returns the bytes as UTF-8, which may be stored in `hold`; XML that declares a legacy encoding is
 * left to its parser. Fails the builder if the bytes are not text. */
struct fc_span fc_input_text(struct fc_builder *builder, struct fc_span bytes,
                             struct fc_buf hold[2]);

#endif
