/* The keys and documents of simulated entries, and the entries that feeds have before a run. */
#include <stdio.h>
#include <stdlib.h>

#include "sim/world/priv.h"

/* The initial entries are published in deltas of at most this many operations and bytes. */
enum { DELTA_OPS = 1000, DELTA_BYTES = 8 * 1024 * 1024 };

void fc_world_entry_key(uint32_t feed, uint32_t serial, char key[FC_WORLD_KEY_SIZE])
{
    snprintf(key, FC_WORLD_KEY_SIZE, "urn:example:%u:%u", feed, serial);
}

/* With `out` NULL, only advances the generator as if the bytes had been written. */
void fc_world_random_content(struct fc_rng *rng, uint8_t *out, size_t len)
{
    for (size_t i = 0; i < len; i += sizeof(uint64_t)) {
        const uint64_t word = fc_rng_next(rng);
        if (out)
            memcpy(out + i, &word, len - i < sizeof word ? len - i : sizeof word);
    }
}

/* Publishes the initial entries of the feed of node `owner` into `replica`. `member` gives their
 * number and size, and their contents are pseudo-random. */
enum fc_err fc_world_add_entries(struct fc_world *world, struct fc_replica *replica, uint32_t owner,
                                 const struct fc_world_member *member)
{
    const size_t entry_bytes = member->entry_bytes;
    if (member->entries == 0)
        return FC_OK;

    const uint32_t ops_per_delta =
        entry_bytes * DELTA_OPS > DELTA_BYTES ? (uint32_t)(DELTA_BYTES / entry_bytes) : DELTA_OPS;
    struct fc_world_op *ops = calloc(ops_per_delta, sizeof *ops);
    char (*keys)[FC_WORLD_KEY_SIZE] = calloc(ops_per_delta, sizeof *keys);
    uint8_t *contents = malloc(ops_per_delta * entry_bytes);
    enum fc_err err = ops && keys && contents ? FC_OK : FC_E_NOMEM;

    uint8_t seed[32];
    struct fc_rng rng;
    fc_world_derive(world, "entries", owner, 0, seed);
    fc_rng_init(&rng, seed);

    for (uint32_t serial = 0; err == FC_OK && serial < member->entries;) {
        uint32_t count = 0;
        for (; count < ops_per_delta && serial < member->entries; count++, serial++) {
            uint8_t *content = contents + (count * entry_bytes);
            fc_world_entry_key(owner, serial, keys[count]);
            fc_world_random_content(&rng, content, entry_bytes);
            ops[count] = (struct fc_world_op){keys[count], (const char *)content, entry_bytes};
        }
        world->nodes[owner]->counter++; /* the version to sign */
        err = fc_world_author(world, owner, replica, ops, count, FC_WORLD_EPOCH_MS);
    }

    free(ops);
    free(keys);
    free(contents);
    return err;
}

fc_version fc_world_last_signed(const struct fc_world *world, uint32_t owner)
{
    return world->nodes[owner]->counter;
}
