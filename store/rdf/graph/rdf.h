/* RDF statements (RDF 1.1 Concepts), for catalogues of others: terms are held once, and statements
 * are triples of their numbers. They may be more than there is memory for (store/util/os/spill.h).
 * Some may stand in graphs that have names; all functions that do not say so speak of the default
 * graph, which has none. */
#ifndef FC_STORE_RDF_GRAPH_RDF_H
#define FC_STORE_RDF_GRAPH_RDF_H

#include "store/util/crypto.h"

enum { FC_RDF_TERM_BYTES_MAX = 1024 * 1024 };
#define FC_RDF_TERMS_MAX                                                                           \
    (UINT32_MAX - 1) /* different ones in a graph; of statements there is no end */

enum fc_rdf_kind { FC_RDF_IRI = 1, FC_RDF_BLANK, FC_RDF_LITERAL };
struct fc_rdf_term {
    enum fc_rdf_kind kind;
    struct fc_span text;     /* the IRI, the blank node's label, the literal's text */
    struct fc_span datatype; /* of a literal: an IRI; empty for a plain one */
    struct fc_span language; /* of a literal; empty: none */
};
struct fc_rdf_term fc_rdf_iri(const char *iri); /* borrows the text, as the next */
struct fc_rdf_term fc_rdf_blank(const char *label);

typedef uint32_t fc_rdf_id; /* of a term in one graph */
#define FC_RDF_NONE UINT32_MAX
struct fc_rdf_triple {
    fc_rdf_id s, p, o;
};
struct fc_rdf_quad {
    struct fc_rdf_triple triple;
    fc_rdf_id graph; /* its name, an IRI or a blank node */
};

struct fc_rdf;
/* FC_E_NOMEM, FC_E_IO (no entropy for its table). */
enum fc_err fc_rdf_create(struct fc_rdf **rdf);
void fc_rdf_destroy(struct fc_rdf *rdf); /* NULL is fine */

/* A graph for a part of another, or for one after the other: it borrows their terms, of which
 * nothing is copied or looked at again. The whole stays as it is meanwhile. FC_E_NOMEM. */
enum fc_err fc_rdf_create_part(const struct fc_rdf *whole, struct fc_rdf **part);
/* Adds one of the whole's statements; its terms get numbers of the part's own, in the order in
 * which they come. Others may be added as to any graph. FC_E_NOMEM. */
enum fc_err fc_rdf_borrow(struct fc_rdf *part, const struct fc_rdf *whole,
                          const struct fc_rdf_triple *triple);
/* For the next part, or for another text. FC_E_NOMEM. */
enum fc_err fc_rdf_empty(struct fc_rdf *part);

/* xsd:string is a plain literal, and a literal with a language has no datatype. FC_E_FORMAT: an IRI
 * or datatype that is none, text that is not UTF-8, a literal in the wrong place; FC_E_BOUND;
 * FC_E_NOMEM. Statements may be there twice until the graph is sorted. */
enum fc_err fc_rdf_add(struct fc_rdf *rdf, const struct fc_rdf_term *s,
                       const struct fc_rdf_term *p, const struct fc_rdf_term *o);
enum fc_err fc_rdf_add_ids(struct fc_rdf *rdf, fc_rdf_id s, fc_rdf_id p, fc_rdf_id o);
enum fc_err fc_rdf_intern(struct fc_rdf *rdf, const struct fc_rdf_term *term,
                          fc_rdf_id *id);
/* Whether an IRI is one that was interned lately, as nearly all are in most texts; quick, and else
 * says nothing. */
bool fc_rdf_recall(struct fc_rdf *rdf, struct fc_span iri, fc_rdf_id *id);
/* That a term is interned soon: what is needed for it comes from memory meanwhile. */
void fc_rdf_foresee(const struct fc_rdf *rdf, const struct fc_rdf_term *term);
/* Counts the text of a term that is given once more; false: it goes beyond the bound. */
bool fc_rdf_again(struct fc_rdf *rdf, fc_rdf_id id);
enum fc_err fc_rdf_intern_iri(struct fc_rdf *rdf, const char *iri, fc_rdf_id *id);
/* How many bytes of text the graph takes from here on, those of terms it has counted again;
 * UINT64_MAX: any number. */
void fc_rdf_bound_text(struct fc_rdf *rdf, uint64_t bytes);
/* Makes room for what a text of so many bytes mostly says, so that little has to move while it is
 * read. */
void fc_rdf_expect(struct fc_rdf *rdf, size_t text_bytes);
/* Texts within these bytes, which stay, are UTF-8 without a zero byte: they are not looked at
 * again.
 */
void fc_rdf_trust_text(struct fc_rdf *rdf, struct fc_span bytes);
/* How many documents were read into the graph before: 0, 1, 2... */
uint32_t fc_rdf_next_document(struct fc_rdf *rdf);
/* A term's number, FC_RDF_NONE when the graph has not got it. */
fc_rdf_id fc_rdf_find(const struct fc_rdf *rdf, const struct fc_rdf_term *term);
fc_rdf_id fc_rdf_find_iri(const struct fc_rdf *rdf, const char *iri);
/* Its texts are valid as long as the graph, and end with a NUL. */
struct fc_rdf_term fc_rdf_term(const struct fc_rdf *rdf, fc_rdf_id id);
enum fc_rdf_kind fc_rdf_kind(const struct fc_rdf *rdf, fc_rdf_id id); /* the term's */
uint32_t fc_rdf_term_count(const struct fc_rdf *rdf);
/* Whether it is this IRI. */
bool fc_rdf_is(const struct fc_rdf *rdf, fc_rdf_id id, const char *iri);

/* Puts statements in order of subject (by number), predicate and object (by text), each once; those
 * in named graphs behind each other, graph by graph. */
void fc_rdf_sort(struct fc_rdf *rdf);
/* All statements, or those of one subject (sorted graphs only). Valid until one is added. */
const struct fc_rdf_triple *fc_rdf_all(const struct fc_rdf *rdf, size_t *count);
const struct fc_rdf_triple *fc_rdf_of(const struct fc_rdf *rdf, fc_rdf_id s, size_t *count);
/* The first object of a predicate; FC_RDF_NONE. */
fc_rdf_id fc_rdf_object(const struct fc_rdf *rdf, fc_rdf_id s, const char *predicate);
bool fc_rdf_has_type(const struct fc_rdf *rdf, fc_rdf_id s, const char *type);
/* Keeps the statements of which `keep` is true, in all graphs. */
void fc_rdf_filter(struct fc_rdf *rdf, bool (*keep)(void *ctx, const struct fc_rdf_triple *triple),
                   void *ctx);

/* Named graphs. `graph` is a name, or FC_RDF_NONE: the default graph. Else as fc_rdf_add_ids. */
enum fc_err fc_rdf_add_in(struct fc_rdf *rdf, fc_rdf_id graph, fc_rdf_id s, fc_rdf_id p,
                          fc_rdf_id o);
/* All statements in graphs that have names. Valid until one is added. */
const struct fc_rdf_quad *fc_rdf_named(const struct fc_rdf *rdf, size_t *count);
/* Puts them all into the default graph, for whom it is the same where a statement stands. The
 * graph is not sorted then. FC_E_NOMEM. */
enum fc_err fc_rdf_join_graphs(struct fc_rdf *rdf);

/* Whether a graph takes a text for an IRI, for a language (RFC 5646, as Turtle writes them). */
bool fc_rdf_iri_ok(struct fc_span text);
bool fc_rdf_language_ok(struct fc_span tag);

/* Calls nodes and graphs otherwise in all statements: names[id] instead of id, unless it is
 * FC_RDF_NONE. */
void fc_rdf_rename(struct fc_rdf *rdf, const fc_rdf_id *names);

/* As if the statements, which are all in the default graph, had been added to a new graph in their
 * order: terms get numbers in the order in which they come, and those that no statement has are
 * gone. The graph is not sorted then. FC_E_NOMEM. */
enum fc_err fc_rdf_renumber(struct fc_rdf *rdf);

/* By bytes: IRIs before blank nodes before literals. */
int fc_rdf_term_cmp(const struct fc_rdf_term *a, const struct fc_rdf_term *b);

/* Of the statements of the default graph in the order in which they were added, whatever their
 * blank nodes are called: equal ones say the same. For this machine alone. */
struct fc_hash fc_rdf_fingerprint(const struct fc_rdf *rdf);

#endif
