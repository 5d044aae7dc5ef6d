/* Non-cryptographic hash functions. For digests that are signed or sent, see crypto.h. */
#ifndef FC_STORE_UTIL_QUICK_HASH_H
#define FC_STORE_UTIL_QUICK_HASH_H

#include "store/util/bytes.h"

/* XOR of the two halves of the 128-bit product. */
static inline uint64_t fc_quick_hash_fold(uint64_t a, uint64_t b)
{
    __extension__ typedef unsigned __int128 wide;
    wide product = (wide)a * b;
    return (uint64_t)product ^ (uint64_t)(product >> 64);
}

static inline uint64_t fc_quick_hash_load(const uint8_t *at)
{
    uint64_t word;
    memcpy(&word, at, sizeof word);
    return word;
}

/* Hashes 16 bytes per multiplication, in the manner of wyhash. With a secret random key, colliding
 * inputs are hard to choose; SipHash is three times slower. `seed` may be the hash of the preceding
 * field. The value depends on the machine's byte order: never send it, and store it only where a
 * mismatch is harmless. */
static inline uint64_t fc_quick_hash_keyed(const uint64_t key[2], struct fc_span bytes,
                                           uint64_t seed)
{
    const uint8_t *at = bytes.data;
    size_t len = bytes.len;
    uint64_t hash = seed ^ len;
    /* fc_bytes_word packs a short input into one 64-bit word. */
    if (len < 8)
        return fc_quick_hash_fold(fc_bytes_word(at, len) ^ key[0], key[1] ^ hash);
    for (; len > 16; at += 16, len -= 16) {
        hash = fc_quick_hash_fold(fc_quick_hash_load(at) ^ key[0],
                                  fc_quick_hash_load(at + 8) ^ key[1] ^ hash);
    }
    /* Finish with the last 16 bytes, which may overlap those already hashed. For an input of 8 to
     * 15 bytes, the two words overlap each other. */
    const uint8_t *last = bytes.len < 16 ? at : at + len - 16;
    return fc_quick_hash_fold(fc_quick_hash_load(last) ^ key[1],
                              fc_quick_hash_load(at + len - 8) ^ key[0] ^ hash);
}

/* The same with a fixed key. `seed` separates kinds of input, such as fields or languages. All bits
 * of the result are well mixed, so it may be truncated. */
static inline uint64_t fc_quick_hash(uint64_t seed, struct fc_span bytes)
{
    /* Input equal to a key word would zero a product. Neither word is valid UTF-8. */
    static const uint64_t key[2] = {0xff51afd7ed558ccdU, 0xc4ceb9fe1a85ec53U};
    uint64_t hash = fc_quick_hash_keyed(key, bytes, seed * 0x9e3779b97f4a7c15U);
    return fc_quick_hash_fold(hash, key[0]);
}

/* 64-bit FNV-1a. Use it for values that must be the same on every machine and in every release,
 * such as those in generated tables and the fingerprint of the search index. */
#define FC_FNV_BASIS 0xcbf29ce484222325U

static inline uint64_t fc_fnv_byte(uint64_t hash, uint8_t byte)
{
    return (hash ^ byte) * 0x100000001b3U;
}

static inline uint64_t fc_fnv(uint64_t hash, struct fc_span bytes)
{
    for (size_t i = 0; i < bytes.len; i++)
        hash = fc_fnv_byte(hash, bytes.data[i]);
    return hash;
}

#endif
