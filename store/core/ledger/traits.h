/* Finds the few participants and nodes that are out of the ordinary, without a look at the others.
 * The ledger keeps these lists current as records are added. */
#ifndef FC_STORE_CORE_LEDGER_TRAITS_H
#define FC_STORE_CORE_LEDGER_TRAITS_H

#include "store/core/ledger/ledger.h"

/* A participant that was only admitted and renewed has none of these. */
enum fc_trait {
    FC_TRAIT_REVOCATION = 1 << 0,   /* a revocation of it is held, in force or not */
    FC_TRAIT_EVIDENCE = 1 << 1,     /* evidence against it is held, in force or not */
    FC_TRAIT_RECOVERED = 1 << 2,    /* one of its certificates is not for the first incarnation */
    FC_TRAIT_RENAMED = 1 << 3,      /* its certificates differ in the name or the URL */
    FC_TRAIT_FOREIGN_KEYS = 1 << 4, /* governors may have imposed keys on it (imposed.h) */
};

/* The participant's traits as a bit mask; 0 also if it is unknown. */
unsigned fc_ledger_traits(const struct fc_ledger *ledger, const struct fc_hash *participant);

/* Iterates over the participants that have a certificate and this trait, in order of id. Start with
 * `*cursor` at 0. Returns false at the end. */
bool fc_ledger_next_with_trait(const struct fc_ledger *ledger, enum fc_trait trait, size_t *cursor,
                               struct fc_participant *out);

/* Iterates in the same way over the nodes that more than one participant has announced as its own,
 * in order of node key. */
bool fc_ledger_next_claimed_twice(const struct fc_ledger *ledger, size_t *cursor,
                                  struct fc_node *out);

#endif
