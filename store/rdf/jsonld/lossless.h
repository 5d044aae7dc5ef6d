/* Lossless expansion, for readers that must not drop what a publisher wrote. It differs from the
 * lenient mode of store/rdf/jsonld/jsonld.h as follows:
 * - An undefined key becomes a property whose `iri` is the key as written.
 * - "id" and "type" are keywords unless a context defines them or the object has the keyword. Such
 *   an id is in the item's `id`, but `has_id` is false.
 * - An object whose keys are all language tags is a language map.
 * - An undefined prefix such as "dct" has its conventional meaning.
 * - The properties of a value, list or set object become a node after it.
 * - A context with errors has no effect.
 * All processed contexts, inline ones too, are cached for later documents. */
#ifndef FC_STORE_RDF_JSONLD_LOSSLESS_H
#define FC_STORE_RDF_JSONLD_LOSSLESS_H

#include "store/rdf/jsonld/jsonld.h"

struct fc_ld_lossless {
    /* Whether a document exceeds the limits must not depend on what earlier documents left in the
     * reader's cache. So a reused reader only makes a "trial", with a quarter of the usual limits.
     * The cache holds at most another quarter of work, so a document that passes a trial would also
     * pass with an empty cache. One that fails it should be read again by a new reader, without
     * this flag. */
    bool trial;
    bool ignore_contexts; /* report each "@context", but do not apply it */
    void *ctx;            /* passed to the callbacks */
    /* Called for each "@context" in the document. */
    enum fc_err (*context)(void *ctx, const struct fc_json_view *context);
    /* Called for each use of a remote context that cannot be loaded. */
    enum fc_err (*unknown)(void *ctx, struct fc_span url);
};

/* Begins a document of this size, which may consist of several JSON texts. The reader must have a
 * warning callback (`odd`), and cannot be used in other modes afterwards. `mode` must outlive the
 * document. */
void fc_ld_lossless_begin(struct fc_ld *ld, const struct fc_ld_lossless *mode, size_t bytes);

/* Expands a value from store/util/json/view_load.h. The items are valid until the next document.
 * Returns FC_E_BOUND, FC_E_NOMEM or a callback's error; after any error, destroy the reader. */
FC_MUST_USE enum fc_err fc_ld_lossless_expand(struct fc_ld *ld, const struct fc_json_view *value,
                                              struct fc_ld_items *items);

/* Frees the document's items. Returns false if the cache has outgrown its share, so that the reader
 * must not be used for another trial. */
bool fc_ld_lossless_end(struct fc_ld *ld);

#endif
