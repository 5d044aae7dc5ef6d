/* The data of a section: a named part of the federation's rules, such as its shapes or its privacy
 * setting (protocol.md, section 11.10). It is cut into pieces, which a manifest lists by hash; the
 * governors sign the manifest's hash. The manifest and each piece travel as an entry of any feed,
 * the carrier, whose key follows from the hash. */
#ifndef FC_STORE_CORE_RULES_SECTION_H
#define FC_STORE_CORE_RULES_SECTION_H

#include "store/util/crypto.h"

enum {
    FC_SECTION_PIECE_BYTES = 256 * 1024,
    FC_SECTION_BYTES_MAX = 256 * FC_SECTION_PIECE_BYTES,
    FC_CARRIER_KEY_BYTES = 128,
};

#define FC_CARRIER_MEDIA_TYPE "application/octet-stream"

struct fc_manifest {
    uint64_t size;         /* of the data */
    uint32_t count;        /* of pieces */
    struct fc_span hashes; /* count x 32 bytes, borrowed */
};

/* Appends the manifest of `data`. Returns FC_E_BOUND above FC_SECTION_BYTES_MAX, or FC_E_NOMEM. */
enum fc_err fc_manifest_write(struct fc_span data, struct fc_buf *out);

/* Returns FC_E_FORMAT or FC_E_BOUND if `bytes` is not a valid manifest. */
enum fc_err fc_manifest_parse(struct fc_span bytes, struct fc_manifest *out);
/* Returns the hash of the piece at `index`, which must be less than the manifest's `count`. */
struct fc_hash fc_manifest_piece(const struct fc_manifest *manifest, uint32_t index);

/* Identifies a piece or a manifest. */
struct fc_hash fc_piece_hash(struct fc_span piece);

/* The piece of `data` that starts at index x FC_SECTION_PIECE_BYTES. */
struct fc_span fc_piece_at(struct fc_span data, uint32_t index);

/* Writes the key of the entry that carries a piece or manifest to `out`, and returns it. The key
 * has the form that is used for the parts of a large dataset (store/core/record/part.h), because
 * searches and exports leave such entries out. */
struct fc_span fc_carrier_key(const struct fc_hash *piece, char out[FC_CARRIER_KEY_BYTES]);

/* Extracts the piece's hash from such a key. Returns false for any other key. */
bool fc_carrier_piece(struct fc_span key, struct fc_hash *piece);

/* Appends the piece or manifest with this hash. */
typedef enum fc_err fc_piece_fetch(void *ctx, const struct fc_hash *hash, struct fc_buf *out);

/* Appends the data whose manifest has this hash. Returns FC_E_SIGNATURE if a piece does not match
 * its hash, FC_E_FORMAT, FC_E_BOUND, FC_E_NOMEM, or an error of `fetch`. */
enum fc_err fc_section_join(const struct fc_hash *manifest, fc_piece_fetch *fetch, void *ctx,
                            struct fc_buf *out);

#endif
