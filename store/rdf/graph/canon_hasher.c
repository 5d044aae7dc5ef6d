#include "store/rdf/graph/canon_hasher.h"

#include <openssl/evp.h>
#include <stdlib.h>

struct fc_canon_hasher {
    EVP_MD *algorithm;
    EVP_MD_CTX *context;
};

struct fc_canon_hasher *fc_canon_hasher_create(bool sha384)
{
    struct fc_canon_hasher *hasher = malloc(sizeof *hasher);
    if (!hasher)
        return NULL;
    hasher->algorithm = EVP_MD_fetch(NULL, sha384 ? "SHA384" : "SHA256", NULL);
    hasher->context = EVP_MD_CTX_new();
    if (hasher->algorithm && hasher->context)
        return hasher;
    fc_canon_hasher_destroy(hasher);
    return NULL;
}

void fc_canon_hasher_destroy(struct fc_canon_hasher *hasher)
{
    if (!hasher)
        return;
    EVP_MD_CTX_free(hasher->context);
    EVP_MD_free(hasher->algorithm);
    free(hasher);
}

size_t fc_canon_hasher_run(struct fc_canon_hasher *hasher, struct fc_span bytes, uint8_t out[48])
{
    unsigned len = 0;
    bool done = EVP_DigestInit_ex2(hasher->context, hasher->algorithm, NULL) == 1 &&
                EVP_DigestUpdate(hasher->context, bytes.data, bytes.len) == 1 &&
                EVP_DigestFinal_ex(hasher->context, out, &len) == 1;
    return done ? len : 0;
}
