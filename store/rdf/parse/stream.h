/* N-Triples and N-Quads of any length, in the memory that a piece takes. */
#ifndef FC_STORE_RDF_PARSE_STREAM_H
#define FC_STORE_RDF_PARSE_STREAM_H

#include <stdio.h>

#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"

enum { FC_RDF_PIECE_BYTES = 1024 * 1024 };

struct fc_rdf_stream {
    FILE *in;
    enum fc_rdf_syntax syntax;
    const char *base;                /* as fc_rdf_read has it */
    struct fc_rdf_diagnostics *odds; /* a line that cannot be read is left out and told there */
    bool strict;                     /* it ends the reading, as fc_rdf_read_strictly has it */
    void *ctx;
    /* Is given each piece as a graph; what it returns unless FC_OK ends the reading. */
    enum fc_err (*take)(void *ctx, struct fc_rdf *rdf);
};

/* Whether each line of a text stands for itself, as far as it is there: none declares a prefix. */
bool fc_rdf_is_lines(struct fc_span text);
/* `begun` has what was read of `in` already. FC_E_BOUND with the fault: a line of many MiB; FC_E_IO
 * (errno says more), FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_rdf_stream_read(const struct fc_rdf_stream *stream, struct fc_buf *begun,
                                           struct fc_rdf_fault *fault);

#endif
