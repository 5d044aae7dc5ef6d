/* Guesses the supplement of a size, so that it is analysed once, with what it inherits.
 *
 * Nearly every size names its service by the key of an entry in its own feed, and links nothing
 * else. Finding that name needs no parsing. The size's job (store/derived/offers) checks the guess,
 * and indexes the size again if it was wrong or missing. */
#ifndef FC_STORE_INDEX_ANALYSER_SERVICE_GUESS_H
#define FC_STORE_INDEX_ANALYSER_SERVICE_GUESS_H

#include "store/index/analyser/team.h"
#include "store/kv/core/kv.h"
#include "store/util/hash_map.h"

struct fc_service_guesser {           /* all zero is empty */
    struct fc_hash_map supplements;   /* by the hash of a service's key and its commitment */
    struct fc_arena arena;            /* holds them */
    struct fc_buf size, service, row; /* scratch space */
    uint32_t others_in_a_row;         /* entries that were no sizes */
};

void fc_service_guesser_finish(struct fc_service_guesser *guesser);

/* Sets `entry->supplement` if the entry seems to be a size of an active service, and may set
 * `entry->plain`. Both are valid until the next call. Fails with FC_E_NOMEM or a store error. */
enum fc_err fc_service_guess(struct fc_service_guesser *guesser, struct fc_analyser *analyser,
                             struct fc_txn *txn, struct fc_team_entry *entry);

#endif
