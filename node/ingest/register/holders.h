/* The participants that the sheet of a register can name as holders. A register is an issuer's list
 * of certifications, and a holder is the participant that a row certifies. */
#ifndef FC_NODE_INGEST_REGISTER_HOLDERS_H
#define FC_NODE_INGEST_REGISTER_HOLDERS_H

#include "node/control/cli/client.h"
#include "store/util/arena.h"

struct fc_holder {
    struct fc_hash id;
    const char *name;
    /* The forms that fc_holders_find compares. Folding removes differences of case and accents. */
    const char *id_hex, *folded_name, *folded_url;
    uint64_t entry_count;
};

struct fc_register_holders { /* all zero is empty */
    struct fc_holder *items; /* in order of id */
    size_t count;
    struct fc_arena arena;
};

/* Loads all participants. Returns the node's errors or FC_E_NOMEM. Finish `holders` in any case. */
enum fc_err fc_holders_load(struct fc_register_holders *holders, struct fc_client *client);
void fc_holders_finish(struct fc_register_holders *holders);

/* Finds participants by their id or at least 8 of its first digits, or by the name, URL or DID in
 * their certificate. Case, accents, "https://" and a final slash are ignored. Returns how many
 * match, and sets the first two. */
size_t fc_holders_find(const struct fc_register_holders *holders, const char *text,
                       const struct fc_holder *found[2]);

const struct fc_holder *fc_holders_find_id(const struct fc_register_holders *holders,
                                           const struct fc_hash *id); /* NULL if there is none */

/* Returns the participant whose name begins with the same word as `name`, if there is only one. */
const struct fc_holder *fc_holders_find_namesake(const struct fc_register_holders *holders,
                                                 const char *name);

/* Whether the text is the participant's name, as fc_holders_find compares it. */
bool fc_holder_has_name(const struct fc_holder *holder, const char *text);

#endif
