/* Loads a set of shape and vocabulary files, and resolves owl:imports among them. It does no I/O.
 *
 * An imported IRI is resolved to the first of these that exists:
 * - a file to which the caller gave that `iri`;
 * - the file at that file: URL;
 * - a file that declares the IRI as an owl:Ontology, an owl:versionIRI or a skos:ConceptScheme, or
 *   that has shapes and describes the IRI with Dublin Core;
 * - a file whose name is the IRI's last segment, if need be ignoring extensions. */
#ifndef FC_STORE_RDF_SHACL_REPORT_SHAPE_FILES_H
#define FC_STORE_RDF_SHACL_REPORT_SHAPE_FILES_H

#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/parse/read.h"
#include "store/rdf/shacl/report/short_names.h"
#include "store/util/arena.h"

struct fc_shape_file { /* everything is borrowed */
    const char *name;  /* its path or name; the syntax is detected from it and the content */
    const char *base;  /* for relative IRIs; may be NULL */
    /* If not NULL, the file resolves imports of this IRI, whatever IRI it declares itself. */
    const char *iri;
    struct fc_span bytes;
    bool optional; /* used only if it is imported */

    /* Set by the loader. */
    bool used;               /* it is required, or another used file imports it */
    bool has_shapes;         /* otherwise it is a vocabulary */
    const char *imported_as; /* the first import that it resolved; lives as long as the result */
};

struct fc_missing_import {
    const char *iri, *file; /* `file` imports it */
};

struct fc_shape_files {    /* all zero is empty */
    struct fc_rdf *shapes; /* the files that have shapes; sorted, for fc_shacl_compile */
    /* the other files, as the background graph; NULL if there are none */
    struct fc_rdf *vocabulary;
    struct fc_short_names names;       /* the prefixes that the files declare, for messages */
    struct fc_missing_import *missing; /* the imports that no file resolved */
    size_t missing_count;
    struct fc_rdf_diagnostics diagnostics; /* values that were repaired or skipped */
    const char *failed_file;               /* the name of the file that could not be read */
    struct fc_error error;                 /* and why */
    struct fc_arena texts;                 /* owns the IRIs of imports */
};

/* Loads the files that are not optional, and those that they import. `out` must be all zero, and
 * must be finished even after an error. `contexts` supplies the contexts that JSON-LD files refer
 * to, and may be NULL. Fails with FC_E_NOMEM, or with FC_E_FORMAT or FC_E_BOUND, for which `out`
 * names the file and the reason. */
enum fc_err fc_shape_files_load(struct fc_shape_file *files, size_t count,
                                const struct fc_contexts *contexts, struct fc_shape_files *out);
void fc_shape_files_finish(struct fc_shape_files *loaded);

#endif
