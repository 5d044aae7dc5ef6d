/* Catalogues of others as statements. Nothing is fetched. */
#ifndef FC_STORE_RDF_PARSE_READ_H
#define FC_STORE_RDF_PARSE_READ_H

#include "store/rdf/graph/parse_error.h"
#include "store/rdf/graph/rdf.h"

struct fc_contexts;        /* store/rdf/contexts/contexts.h */
struct fc_rdf_diagnostics; /* store/rdf/graph/diagnostics.h */
struct fc_rdf_lines;       /* store/rdf/parse/source_locations.h */

enum fc_rdf_syntax {
    FC_RDF_TURTLE = 1,
    FC_RDF_NTRIPLES,
    FC_RDF_XML,
    FC_RDF_JSON_LD,
    FC_RDF_NQUADS,
    FC_RDF_TRIG,
};
/* By a name ("turtle", "ntriples", "rdfxml", "jsonld", "nquads", "trig"); 0 when it is none. */
enum fc_rdf_syntax fc_rdf_syntax(const char *name);
/* By a file's ending, else by its first bytes; 0 when neither tells. */
enum fc_rdf_syntax fc_rdf_guess(const char *path, struct fc_span bytes);

/* A prefix is written once and stands for as much as one likes. What a text expands to is limited
 * to so many bytes, plus so many times its size. */
enum { FC_RDF_EXPANDED_BYTES_MAX = 64 * 1024 * 1024, FC_RDF_EXPANSION_MAX = 128 };

/* Adds what the bytes say. FC_E_FORMAT and FC_E_BOUND with the fault, FC_E_NOMEM; the graph is then
 * of no use. `base`: what relative IRIs are relative to; NULL: they are a fault. With `odds` it is
 * taken as a text that people really wrote: an odd value costs that value and is told there, and
 * several documents may follow each other; NULL: it is a fault, but for what JSON-LD leaves out by
 * its specification. */
enum fc_err fc_rdf_read(struct fc_rdf *rdf, enum fc_rdf_syntax syntax,
                        struct fc_span bytes, const char *base,
                        struct fc_rdf_diagnostics *odds, struct fc_error *fault);

/* The same, with what a text cannot say itself. */
struct fc_rdf_from {
    const char *base;                   /* as above */
    const struct fc_contexts *contexts; /* where JSON-LD finds them; NULL: in the program alone */
    struct fc_rdf_lines *lines;         /* receives the line of each statement; may be NULL */
};
enum fc_err fc_rdf_read_from(struct fc_rdf *rdf, enum fc_rdf_syntax syntax,
                             struct fc_span bytes, const struct fc_rdf_from *from,
                             struct fc_rdf_diagnostics *odds, struct fc_error *fault);

/* Refuses a text of which anything would have to be mended or left out, also what JSON-LD leaves
 * out by its specification: FC_E_FORMAT, and all of it is in `odds`. What only the grammar forbids
 * is in the fault. */
enum fc_err fc_rdf_read_strictly(struct fc_rdf *rdf, enum fc_rdf_syntax syntax,
                                 struct fc_span bytes, const struct fc_rdf_from *from,
                                 struct fc_rdf_diagnostics *odds,
                                 struct fc_error *fault);

/* Whether all of an XML document is in these bytes of UTF-8: FC_E_FORMAT with the fault when its
 * document type declares entities that are elsewhere, or parameter entities, which might, or it
 * says that it is in another encoding. What is no XML is for its reader to refuse. `external`:
 * where it says that more of its type is elsewhere. */
enum fc_err fc_rdf_xml_prolog(struct fc_span bytes, struct fc_span *external,
                              struct fc_error *fault);
#endif
