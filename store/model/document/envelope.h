/* A document's envelope: the JWTs, presentations and credentials around its subjects. It is read
 * from the JSON as written, because an entry's key follows from it and must not depend on which
 * contexts a node knows. */
#ifndef FC_STORE_MODEL_DOCUMENT_ENVELOPE_H
#define FC_STORE_MODEL_DOCUMENT_ENVELOPE_H

#include "store/model/document/json_members.h"
#include "store/model/document/statements.h"

enum {
    FC_ENVELOPE_TOKENS_MAX = 64, /* JWTs in one document */
    FC_ENVELOPE_WRAPS_MAX = 4,   /* levels of nesting: a JWT in a presentation in a JWT ... */
};

/* A JSON-LD document, credential or subject within the envelope. */
struct fc_envelope_part {
    struct fc_envelope_part *next;
    const struct fc_json_view *json;       /* an object; a subject may also be just its id */
    const struct fc_json_view *credential; /* the credential around a subject; may be NULL */
    struct fc_span token;                  /* a credential's JWT, if it came from one */
};

struct fc_envelope_parts {
    struct fc_envelope_part *first, *last;
    uint32_t count;
};

struct fc_envelope {
    const struct fc_json_view *root;         /* the document, or the payload if that is a JWT */
    const struct fc_json_view *presentation; /* the outermost one; may be NULL */
    struct fc_envelope_parts texts;          /* the JSON-LD documents: the root, and one per JWT */
    struct fc_envelope_parts credentials, subjects;
    bool bare_jwt;  /* the whole document is a JWT */
    bool jwt;       /* it contains a JWT as a string */
    bool enveloped; /* it contains a JWT in a data: URL */
    bool selective; /* one of its JWTs is an SD-JWT */
};

/* Parses a document and decodes its JWTs, without checking signatures. The result lives in the
 * arena, but a token may point into `document`. `strict` and the errors are as for
 * fc_statements_read. `error` must be cleared or NULL. */
FC_MUST_USE enum fc_err fc_envelope_open(struct fc_span document, bool strict,
                                         struct fc_arena *arena, struct fc_envelope *envelope,
                                         struct fc_error *error);

/* Sets the media type, proof, `did`, key and `id_bytes` (identity.c). Fails with FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_envelope_identify(const struct fc_envelope *envelope,
                                             struct fc_arena *arena, struct fc_statements *out);

#endif
