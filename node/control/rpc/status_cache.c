#include "node/control/rpc/status_cache.h"

#include <stdlib.h>
#include <string.h>

enum { PLACES = 1024, KEPT_MS = 60 * 1000 };

struct fc_status_cache {
    uint64_t commit, since_ms;
    struct {
        struct fc_hash participant, key_hash;
        bool known;
        enum fc_standing_state state;
    } places[PLACES];
};

struct fc_status_cache *fc_status_cache_of(struct fc_replica *replica, uint64_t now_ms)
{
    uint64_t commit = fc_replica_commit_number(replica);
    struct fc_status_cache *standings = fc_replica_kept(replica);
    if (commit == 0)
        return NULL;
    if (!standings) {
        standings = malloc(sizeof *standings);
        if (!standings)
            return NULL;
        standings->commit = 0;
        fc_replica_keep(replica, standings, free);
    }
    if (standings->commit != commit || now_ms < standings->since_ms ||
        now_ms - standings->since_ms > KEPT_MS) {
        memset(standings, 0, sizeof *standings);
        standings->commit = commit;
        standings->since_ms = now_ms;
    }
    return standings;
}

static size_t place_of(const struct fc_query_hit *hit)
{
    return fc_get_be32(hit->key_hash.b) % PLACES;
}

bool fc_status_cache_find(const struct fc_status_cache *standings, const struct fc_query_hit *hit,
                          enum fc_standing_state *state)
{
    size_t at = place_of(hit);
    bool found = standings && standings->places[at].known &&
                 fc_hash_eq(&standings->places[at].key_hash, &hit->key_hash) &&
                 fc_hash_eq(&standings->places[at].participant, &hit->participant);
    if (found)
        *state = standings->places[at].state;
    return found;
}

void fc_status_cache_put(struct fc_status_cache *standings, const struct fc_query_hit *hit,
                         enum fc_standing_state state)
{
    size_t at = place_of(hit);
    if (standings) {
        standings->places[at].participant = hit->participant;
        standings->places[at].key_hash = hit->key_hash;
        standings->places[at].known = true;
        standings->places[at].state = state;
    }
}
