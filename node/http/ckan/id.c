#include "node/http/ckan/id.h"

#include "store/util/ascii.h"

/* The bits that mark a UUID as version 4, in bytes 6 and 8. CKAN accepts no other version. */
enum { UUID_VERSION = 0x40, UUID_VARIANT = 0x80 };
static constexpr uint64_t low_56_bits = UINT64_MAX >> 8;

struct fc_ckan_id fc_ckan_id(const struct fc_hash *scope, struct fc_span name)
{
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.ckan.1");
    if (scope)
        fc_hasher_add(&hasher, fc_span(scope->b, sizeof scope->b));
    fc_hasher_add(&hasher, name);
    struct fc_hash hash = fc_hasher_end(&hasher);
    hash.b[6] = (hash.b[6] & 0x0f) | UUID_VERSION;
    hash.b[8] = (hash.b[8] & 0x3f) | UUID_VARIANT;
    return (struct fc_ckan_id){fc_get_be64(hash.b), fc_get_be64(hash.b + 8)};
}

char *fc_ckan_id_text(struct fc_ckan_id id, char out[FC_CKAN_ID_BYTES])
{
    char *at = out;
    for (unsigned i = 0; i < 32; i++) {
        if (i == 8 || i == 12 || i == 16 || i == 20)
            *at++ = '-';
        uint64_t half = i < 16 ? id.high : id.low;
        unsigned shift = 60 - 4 * (i % 16);
        *at++ = "0123456789abcdef"[(half >> shift) & 0xf];
    }
    *at = '\0';
    return out;
}

/* Collects the hexadecimal digits, and validates the text by formatting them again. */
bool fc_ckan_id_read(const char *text, struct fc_ckan_id *id)
{
    char canonical[FC_CKAN_ID_BYTES];
    *id = (struct fc_ckan_id){0, 0};
    for (const char *at = text; *at; at++) {
        int digit = fc_ascii_hex((uint8_t)*at);
        if (digit >= 0) {
            id->high = (id->high << 4) | (id->low >> 60);
            id->low = (id->low << 4) | (unsigned)digit;
        }
    }
    return strcmp(fc_ckan_id_text(*id, canonical), text) == 0;
}

/* A package's id is pppppppp-pppp-40kk-80kk-kkkkkkkkkkkk. The digits p are the first 6 bytes of the
 * participant's id, and the digits k the first 8 bytes of the key hash. 40 and 80 are UUID_VERSION
 * and UUID_VARIANT. `high` is the first three groups, and `low` the last two. */
struct fc_ckan_id fc_ckan_package_id(const struct fc_query_document *package)
{
    uint64_t key = fc_get_be64(package->key_hash.b);
    uint64_t participant = fc_get_be64(package->participant.b) & ~UINT64_C(0xffff);
    return (struct fc_ckan_id){
        .high = participant | ((uint64_t)UUID_VERSION << 8) | (key >> 56),
        .low = ((uint64_t)UUID_VARIANT << 56) | (key & low_56_bits),
    };
}

bool fc_ckan_package_key(const char *text, struct fc_short_key *key)
{
    struct fc_ckan_id id;
    uint8_t high[8];
    bool is_uuid = fc_ckan_id_read(text, &id);
    fc_put_be64(high, id.high);
    memcpy(key->participant, high, sizeof key->participant);
    fc_put_be64(key->key_hash, (id.high << 56) | (id.low & low_56_bits));
    return is_uuid && high[6] == UUID_VERSION && (id.low >> 56) == UUID_VARIANT;
}
