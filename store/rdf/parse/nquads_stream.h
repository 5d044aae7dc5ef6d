/* Streaming N-Triples and N-Quads parser: reads input of any length in chunks of bounded size. */
#ifndef FC_STORE_RDF_PARSE_NQUADS_STREAM_H
#define FC_STORE_RDF_PARSE_NQUADS_STREAM_H

#include <stdio.h>

#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"

enum { FC_RDF_CHUNK_BYTES = 1024 * 1024 };

/* The input and its consumer. All pointers are borrowed. */
struct fc_rdf_stream {
    FILE *in;
    enum fc_rdf_syntax syntax;
    const char *base;                       /* for relative IRIs; may be NULL */
    struct fc_rdf_diagnostics *diagnostics; /* an invalid line is skipped and reported here */
    bool strict; /* an invalid line is fatal, as in fc_rdf_read_strictly */
    void *ctx;
    /* Receives each chunk as a graph, which is destroyed after the call. Any result but FC_OK stops
     * the parser. */
    enum fc_err (*on_chunk)(void *ctx, struct fc_rdf *rdf);
};

/* Whether the start of an input can be parsed line by line: it is not UTF-16, and no line declares
 * a prefix or a base. */
bool fc_rdf_stream_is_line_based(struct fc_span text);

/* Parses to the end of the file. `text` holds the bytes already read from it, and is used as the
 * read buffer. Returns FC_E_BOUND with `error` for a line over 4 MiB, FC_E_IO (see errno),
 * FC_E_NOMEM, or an error of the parser or the callback. */
enum fc_err fc_rdf_stream_read(const struct fc_rdf_stream *stream, struct fc_buf *text,
                               struct fc_error *error);

#endif
