/* Lossless JSON-LD expansion, for callers that must not drop what a publisher wrote. It differs
 * from the lenient mode of store/rdf/jsonld/jsonld.h as follows:
 * - An undefined key becomes a property whose `iri` is the key as written.
 * - The keys "id" and "type" are read as @id and @type, unless a context defines them or the object
 *   also has the real keyword. Such a guessed id is stored in the item's `id`, and is marked by
 *   `has_id` being false.
 * - An object whose keys are all language tags is a language map.
 * - An undefined prefix such as "dct" has its conventional meaning.
 * - An object with @value, @list or @set may not have properties. If it has some, they are kept in
 *   an extra node, which follows the value or list.
 * - A context with errors has no effect.
 * The reader (struct fc_ld) caches all processed contexts, inline ones too, for later documents. */
#ifndef FC_STORE_RDF_JSONLD_LOSSLESS_H
#define FC_STORE_RDF_JSONLD_LOSSLESS_H

#include "store/rdf/jsonld/jsonld.h"

/* The options and callbacks for one document. */
struct fc_ld_lossless {
    /* Reads the document with a quarter of the usual limits on memory and work. Set this for a
     * reader that is reused. If the document then exceeds a limit, read it again with a new reader,
     * without this flag.
     *
     * The reason is that cached contexts save work, but whether a document is accepted must not
     * depend on earlier documents. The cache holds at most another quarter of the work limit, so a
     * document that passes a trial would also pass with an empty cache and the full limits. */
    bool trial;
    bool ignore_contexts; /* report each "@context", but do not apply it */
    void *ctx;            /* passed to the callbacks */
    /* Called for each "@context" in the document. */
    enum fc_err (*context)(void *ctx, const struct fc_json_view *context);
    /* Called for each use of a remote context that cannot be loaded. */
    enum fc_err (*unknown)(void *ctx, struct fc_span url);
};

/* Begins a document, which may consist of several JSON texts. `bytes` is their total size, and
 * determines the limits. The reader must have been created with a warning callback (the option
 * `odd`), and cannot be used in other modes afterwards. `mode` must outlive the document. */
void fc_ld_lossless_begin(struct fc_ld *ld, const struct fc_ld_lossless *mode, size_t bytes);

/* Expands a value from store/util/json/view_load.h. The items are valid until the next document.
 * Returns FC_E_BOUND, FC_E_NOMEM or a callback's error; after any error, destroy the reader. */
enum fc_err fc_ld_lossless_expand(struct fc_ld *ld, const struct fc_json_view *value,
                                  struct fc_ld_items *items);

/* Frees the document's items. Returns true if the reader can be reused, and false if its context
 * cache has grown too large for that. */
bool fc_ld_lossless_end(struct fc_ld *ld);

#endif
