/* Finds the subjects of a document, which are the things that it describes, and the envelope around
 * them.
 *
 * In the W3C's Verifiable Credentials, a subject is wrapped in a credential, and credentials may be
 * wrapped in a presentation. Either wrapper may be encoded as a JWT. The envelope is all of these
 * layers together. Plain JSON-LD has subjects but no wrappers.
 *
 * The envelope is read from the JSON as written, without JSON-LD processing. An entry's key is
 * derived from it, and must not depend on which contexts a node knows. */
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
    /* the parsed document; if the document is a JWT, its payload */
    const struct fc_json_view *root;
    const struct fc_json_view *presentation; /* the outermost one; may be NULL */
    struct fc_envelope_parts texts;          /* the JSON-LD documents: the root, and one per JWT */
    struct fc_envelope_parts credentials, subjects;
    bool is_bare_jwt;      /* the whole document is a JWT */
    bool has_jwt_string;   /* it contains a JWT as a string */
    bool has_jwt_data_url; /* it contains a JWT in a data: URL */
    bool has_sd_jwt;       /* one of its JWTs uses selective disclosure (sd_jwt.h) */
};

/* Parses a document and decodes its JWTs, without checking signatures. The result lives in the
 * arena, but a token may point into `document`. If `strict` is set, duplicate member names and
 * U+0000 are rejected.
 *
 * Fails with FC_E_JSON, FC_E_BOUND or FC_E_NOMEM. Details go to `error`, which must be cleared or
 * NULL. */
enum fc_err fc_envelope_open(struct fc_span document, bool strict, struct fc_arena *arena,
                             struct fc_envelope *envelope, struct fc_error *error);

/* Fills in the members of `out` that follow from the envelope alone: the entry's key and how it was
 * derived, the media type, the kind of proof, and whether the document is a DID document or a TM
 * Forum offering. The rules are in identity.c. Fails with FC_E_NOMEM. */
enum fc_err fc_envelope_identify(const struct fc_envelope *envelope, struct fc_arena *arena,
                                 struct fc_statements *out);

#endif
