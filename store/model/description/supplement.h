/* An offer's supplement: the statements that it takes from the entries that it links, which may be
 * its company, its addresses or its prices. store/derived/offers makes and stores it. */
#ifndef FC_STORE_MODEL_DESCRIPTION_SUPPLEMENT_H
#define FC_STORE_MODEL_DESCRIPTION_SUPPLEMENT_H

#include "store/util/crypto.h"

enum {
    FC_LINK_STEPS_MAX = 6, /* from the offer to a linked entry */
    FC_LINKED_ENTRIES_MAX = 128,
    FC_LINK_LOOKUPS_MAX = 512,
    FC_SUPPLEMENT_BYTES_MAX = 256 * 1024,
};

/* One item of a supplement. The spans are borrowed. */
struct fc_linked_entry {
    struct fc_span iri; /* the IRI by which the offer links to it */
    struct fc_span key;
    struct fc_hash commitment; /* the salted hash of its content, to detect changes */
    bool is_restricted;
    struct fc_span issuer; /* of its credential; may be empty */
    /* Packed as in store/model/document/graft.h. Empty if a limit left them out. */
    struct fc_span statements;
};

void fc_supplement_append(struct fc_buf *supplement, const struct fc_linked_entry *entry);

/* Reads the first entry, which borrows from `*rest`, and moves past it. Returns false at the end,
 * or if the entry is malformed, in which case `rest->len` is not 0. */
bool fc_supplement_next(struct fc_span *rest, struct fc_linked_entry *out);

/* Input for describing a stored entry, besides its document. All members are optional and
 * borrowed. */
struct fc_document_extras {
    struct fc_span supplement;
    struct fc_span attestations; /* as written by fc_attestation_pack */
    /* Set these to build a supplement instead of reading one. `find` looks up a link and returns
     * whether there is such an entry. The entries found are appended to `made`. */
    bool (*find)(void *ctx, const char *iri, struct fc_linked_entry *out);
    void *ctx;
    struct fc_buf *made;
};

#endif
