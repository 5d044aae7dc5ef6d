/* A catalogue taken apart: each dataset, data service, dataset series and other resource with all
 * that describes it becomes one document. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_SPLIT_H
#define FC_NODE_FORMATS_DCAT_IMPORT_SPLIT_H

#include "store/rdf/graph/rdf.h"
#include "store/util/limits.h"

/* Raised when the same statements make other documents than before. */
#define FC_DCAT_DOCUMENTS "1"

/* What a document is made of: the same statements make the same one, with as much work. */
struct fc_dcat_source {
    struct fc_hash statements; /* fc_rdf_fingerprint */
    uint64_t work;
    bool plain; /* fc_dcat_is_subject, of a document that is not large */
};
struct fc_dcat_split {
    void *ctx;
    /* `document` is JSON-LD in canonical form: the same statements give the same bytes. A return
     * that is not FC_OK stops and is returned. */
    enum fc_err (*each)(void *ctx, const char *iri, struct fc_span document);
    /* One that cannot become a document; `name`: its IRI, else what tells it apart. */
    void (*fault)(void *ctx, const char *name, const char *text);
    /* NULL, or what can be done with a document before its turn comes, and by any thread. What this
     * returns goes with the document to `each_with`, whose it is then, or to `forget`; with NULL,
     * and where an entry is given in parts, a document goes to `each`. */
    void *(*ahead)(void *ctx, const char *iri, struct fc_span document,
                   const struct fc_dcat_source *source);
    enum fc_err (*each_with)(void *ctx, const char *iri, struct fc_span document, void *made);
    void (*forget)(void *made);
    /* NULL, or whether the document that these statements make is known, asked by any thread;
     * `source` gets its work then. It is not made, and goes to `each_known` when its turn comes. */
    bool (*is_known)(void *ctx, const char *iri, struct fc_dcat_source *source);
    enum fc_err (*each_known)(void *ctx, const char *iri);
    size_t bytes_max; /* of a document, at least 512 KiB; 0: FC_CONTENT_BYTES_MAX */
};
/* Gives every entry of a sorted graph, in order of IRI; of many, the next documents are made by
 * other threads meanwhile. A document holds the entry's statements, those of blank nodes it leads
 * to, and those of other nodes it leads to within two steps, save other entries, catalogues and
 * their records; one that would be too large is given in parts (node/formats/dcat_import/parts.h),
 * the entry itself behind them. An entry without an IRI is a fault unless it is in another's
 * document. FC_E_NOMEM and what `each` returned. */
enum fc_err fc_dcat_split(const struct fc_rdf *rdf, const struct fc_dcat_split *split);
/* Whether the graph has an entry of this IRI; how many have an IRI. */
bool fc_dcat_has(const struct fc_rdf *rdf, const char *iri);
size_t fc_dcat_count(const struct fc_rdf *rdf);
/* Whether a document was made here. */
bool fc_dcat_is_split(struct fc_span document);

/* Subject detection for imported documents, from their statements and without parsing them. */

#define FC_DCAT_DOCUMENT_TYPE "application/ld+json"

/* Whether the document reader (store/model/description/document.h) is certain to identify a
 * document with these statements by this dataset's or data service's IRI and type. False: the
 * document must be parsed to find out. */
bool fc_dcat_is_subject(const struct fc_rdf *rdf, fc_rdf_id entry);

#endif
