/* SHA-256 and SHA-384 for RDF canonicalization, which hashes millions of short strings. OpenSSL
 * uses the processor's SHA instructions; libsodium does not. */
#ifndef FC_STORE_RDF_GRAPH_CANON_HASHER_H
#define FC_STORE_RDF_GRAPH_CANON_HASHER_H

#include "store/util/bytes.h"

struct fc_canon_hasher;
struct fc_canon_hasher *fc_canon_hasher_create(bool sha384);  /* NULL: out of memory */
void fc_canon_hasher_destroy(struct fc_canon_hasher *hasher); /* NULL is fine */
/* Returns the length of the hash; 0: out of memory. */
size_t fc_canon_hasher_run(struct fc_canon_hasher *hasher, struct fc_span bytes, uint8_t out[48]);

#endif
