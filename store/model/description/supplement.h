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

struct fc_linked_entry {
    struct fc_span iri; /* by which it is linked */
    struct fc_span key;
    struct fc_hash commitment;
    bool is_restricted;
    struct fc_span issuer;     /* of its credential; may be empty */
    struct fc_span statements; /* store/model/document/graft.h; empty: a limit left them out */
};
void fc_supplement_append(struct fc_buf *supplement, const struct fc_linked_entry *entry);
/* Reads the first entry, which borrows from `*rest`, and moves past it. False at the end, or where
 * it is malformed; then `rest->len` is not 0. */
bool fc_supplement_next(struct fc_span *rest, struct fc_linked_entry *out);

/* What a stored entry is described with besides its own document. All zero is nothing. */
struct fc_document_extras {
    struct fc_span supplement;
    struct fc_span attestations; /* fc_attestation_pack */
    /* To make a supplement instead: `find` looks a link up, and those that were used are appended
     * to `made`. */
    bool (*find)(void *ctx, const char *iri, struct fc_linked_entry *out);
    void *ctx;
    struct fc_buf *made;
};

#endif
