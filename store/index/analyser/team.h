/* Parallel text analysis. Entries are copied into batches, analysed on a thread pool and returned
 * in submission order. A small number of entries is analysed on the caller's thread. */
#ifndef FC_STORE_INDEX_ANALYSER_TEAM_H
#define FC_STORE_INDEX_ANALYSER_TEAM_H

#include "store/index/analyser/analyser.h"

struct fc_team;
/* `threads` at most, the caller's among them; 0: one for each online core. `own` is the caller's
 * and outlives the team. NULL without memory. */
struct fc_team *fc_team_create(uint32_t threads, struct fc_analyser *own);
/* The same for all cores, with room for half a chunk of small entries: enough to keep the workers
 * busy while the caller writes a chunk's words. */
struct fc_team *fc_team_create_deep(struct fc_analyser *own);
void fc_team_destroy(struct fc_team *team); /* NULL is fine; what is within is lost */

struct fc_team_entry {
    uint32_t doc, generation;
    struct fc_hash key_hash;
    struct fc_span row;   /* as fc_entry_parse takes it */
    struct fc_span frame; /* of its content; empty: there is none */
    struct fc_span plain; /* or what that holds, from who has it */
    struct fc_span supplement;
    size_t size;          /* of the content, plain */
    bool goes;            /* its terms are wanted whole, to take it out by */
};
bool fc_team_full(const struct fc_team *team); /* take until it is not */
/* Copies; it is not full. FC_E_NOMEM. */
enum fc_err fc_team_put(struct fc_team *team, const struct fc_team_entry *entry);

struct fc_team_terms {
    uint32_t doc, generation;
    struct fc_hash key_hash;
    uint32_t languages;
    bool goes;
    struct fc_span row, supplement;
    struct fc_span terms, words; /* as of fc_analyse_apart, or _frame; all until the next call */
};
/* Of the entry that was put first among those within; waits for it. FC_E_MISSING: there is none;
 * FC_E_NOMEM; FC_E_CORRUPT for a row that is none. */
enum fc_err fc_team_take(struct fc_team *team, struct fc_team_terms *terms);

#endif
