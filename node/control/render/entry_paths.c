#include "node/control/render/entry_paths.h"

#include <string.h>

static char *put_hash(char *at, const struct fc_hash *hash)
{
    fc_hex(hash->b, sizeof hash->b, at);
    return at + 2 * sizeof hash->b;
}

char *fc_api_entry_path(const char *root, const struct fc_hash *participant,
                        const struct fc_hash *key_hash, char out[FC_API_ENTRY_PATH_BYTES])
{
    char *at = mempcpy(out, root, strnlen(root, FC_API_ROOT_BYTES));
    at = put_hash(stpcpy(at, "/v1/participants/"), participant);
    put_hash(stpcpy(at, "/entries/"), key_hash);
    return out;
}

char *fc_api_page_path(const struct fc_hash *participant, const struct fc_hash *key_hash,
                       char out[FC_API_PAGE_PATH_BYTES])
{
    char *at = put_hash(stpcpy(out, "/entry/"), participant);
    put_hash(stpcpy(at, "/"), key_hash);
    return out;
}
