/* The mirrors: members whom the governors trust to keep a copy of a public register, such as
 * FedRAMP's. They are the section "mirrors" of the federation's rules (protocol.md, section 11.10).
 * A member may keep several registers, each from its own URL. */
#ifndef FC_STORE_DERIVED_OFFERS_ISSUERS_MIRRORS_H
#define FC_STORE_DERIVED_OFFERS_ISSUERS_MIRRORS_H

#include "store/derived/offers/issuers/issuers.h"
#include "store/model/description/list_entry.h"

#define FC_MIRRORS_SECTION "mirrors"

enum { FC_MIRRORS_MAX = 200, FC_MIRROR_URL_BYTES_MAX = 2000 };

struct fc_mirror {
    struct fc_issuer issuer; /* the member that keeps the copy, under the register's name */
    const char *url;
    char list_key[FC_LIST_KEY_BYTES]; /* of the list entry for that URL */
    uint32_t max_age_days;
};

struct fc_mirrors { /* all zero: there are none */
    enum fc_issuers_state state;
    struct fc_mirror *items; /* none unless it is ready */
    uint32_t count;
    struct fc_arena arena;
};

void fc_mirrors_finish(struct fc_mirrors *mirrors);

/* Parses the section's JSON. Returns FC_E_FORMAT, with the reason in `error` unless that is NULL,
 * or FC_E_NOMEM. Finish `out` even after a failure. */
enum fc_err fc_mirrors_parse(struct fc_span data, struct fc_mirrors *out, struct fc_error *error);

/* Appends one item of the section's list, as JSON on one line. */
void fc_mirror_write(const struct fc_mirror *mirror, struct fc_buf *out);

void fc_mirrors_write(const struct fc_mirrors *mirrors, struct fc_buf *out); /* the whole section */

/* Loads the mirrors that count now, as fc_issuers_in_force does. In a dispute, the lowest maximum
 * age counts. */
enum fc_err fc_mirrors_in_force(struct fc_replica *replica, struct fc_mirrors *out);

/* Returns the member's mirror whose list entry has this key, or NULL. */
const struct fc_mirror *fc_mirrors_find(const struct fc_mirrors *mirrors,
                                        const struct fc_hash *participant, const char *list_key);

#endif
