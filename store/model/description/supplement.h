/* An offer often links to other entries by IRI, for example to its company, its addresses or its
 * prices. Its supplement is a stored copy of the RDF statements of those entries, so that the offer
 * can be described without looking them up. store/derived/offers builds and stores supplements, and
 * links.c uses them. */
#ifndef FC_STORE_MODEL_DESCRIPTION_SUPPLEMENT_H
#define FC_STORE_MODEL_DESCRIPTION_SUPPLEMENT_H

#include "store/model/description/service_status.h"
#include "store/util/crypto.h"

enum {
    FC_LINK_STEPS_MAX = 6,       /* the longest chain of links from the offer to an entry */
    FC_LINKED_ENTRIES_MAX = 128, /* entries whose statements one offer may use */
    FC_LINK_LOOKUPS_MAX = 512,   /* IRIs looked up for one offer, found or not */
    FC_SUPPLEMENT_BYTES_MAX = 256 * 1024,
};

/* One item of a supplement. The spans are borrowed. */
struct fc_linked_entry {
    struct fc_span iri;            /* the IRI by which the offer links to it */
    struct fc_span key;            /* the linked entry's key */
    struct fc_hash commitment;     /* the salted hash of its content, to detect changes */
    bool is_restricted;            /* the linked entry is encrypted for a group */
    bool is_secondary;             /* only the second round of links.c reaches it */
    bool is_service;               /* the offer is one of its sizes; it is secondary too */
    bool gives_only_status;        /* a service that exists, but cannot be inherited from */
    struct fc_span issuer;         /* of its credential; may be empty */
    struct fc_span name;           /* of a service; may be empty */
    enum fc_service_status status; /* of a service. Any other linked entry is active */
    /* Packed as in store/model/document/graft.h. Empty if a limit left them out, or the service is
     * taken down or gives only its status. */
    struct fc_span statements;
};

static inline void fc_linked_entry_keep_only_status(struct fc_linked_entry *service)
{
    service->statements = service->name = service->issuer = (struct fc_span){};
    service->gives_only_status = true;
}

void fc_supplement_append(struct fc_buf *supplement, const struct fc_linked_entry *entry);

/* Reads the first entry, which borrows from `*rest`, and moves past it. Returns false at the end,
 * or if the entry is malformed, in which case `rest->len` is not 0. */
bool fc_supplement_next(struct fc_span *rest, struct fc_linked_entry *out);

/* Input for describing a stored entry, besides its document. All members are optional and
 * borrowed. */
struct fc_document_extras {
    struct fc_span supplement;
    struct fc_span attestations; /* as written by fc_attestation_pack */
    struct fc_span provenance;   /* as written by fc_provenance_pack */
    /* The links have been looked up in the entry's feed, so a service that the supplement lacks is
     * missing. It is false for a draft, and while the lookup is pending. */
    bool is_assembled;
    /* Set the next three members to build a supplement instead of reading one. `find` looks up a
     * link and returns whether there is such an entry. With `is_service`, it gives what a size
     * inherits from it. */
    bool (*find)(void *ctx, const char *iri, bool is_service, struct fc_linked_entry *out);
    void *ctx;
    struct fc_buf *supplement_out; /* receives the entries that were found */
};

#endif
