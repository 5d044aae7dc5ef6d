/* Ranks the participants that publish an entry with the same id. Those whose certificate names the
 * id's domain come first, and revoked participants come last. Among equals, the one whose
 * certificate starts earlier comes first.
 *
 * The order depends on certificates alone, so nobody can move ahead by publishing. Lookups, exports
 * and the changelog all use it. */
#ifndef FC_STORE_DERIVED_CHANGELOG_PRECEDENCE_H
#define FC_STORE_DERIVED_CHANGELOG_PRECEDENCE_H

#include "store/core/replica/replica.h"

struct fc_precedence {
    struct fc_hash participant;
    bool member;       /* has a certificate and is not revoked */
    bool owner;        /* a member whose certificate has the id's domain, or the id itself */
    uint64_t since_ms; /* start of its certificate */
};

/* For a participant that is not revoked, whose certificate has this URL and start. */
struct fc_precedence fc_precedence_of_member(const struct fc_hash *participant, struct fc_span url,
                                             uint64_t since_ms, struct fc_span id);
struct fc_precedence fc_precedence_of(const struct fc_ledger *ledger,
                                      const struct fc_hash *participant, struct fc_span id);

/* Negative if `a` comes first; 0 only for the same participant. */
int fc_precedence_compare(const struct fc_precedence *a, const struct fc_precedence *b);

/* The participants that publish one key. Set `ledger` and zero the rest. */
struct fc_precedence_list {
    const struct fc_ledger *ledger;
    struct fc_precedence *list; /* in order of precedence; the caller frees it */
    size_t count, cap;
};

/* Adds the participants that have this key in `replica`. Returns FC_E_NOMEM or the store's
 * errors. */
enum fc_err fc_precedence_list_add(struct fc_precedence_list *holders, struct fc_replica *replica,
                                   const struct fc_hash *key_hash);

/* Calls `each` for every participant that has an entry with this key, in order of precedence.
 * Returns FC_E_NOMEM, the store's errors, or the first error of `each`. */
enum fc_err fc_precedence_holders(struct fc_replica *replica, const struct fc_hash *key_hash,
                                  enum fc_err (*each)(void *ctx, const struct fc_hash *participant,
                                                      const struct fc_entry *entry),
                                  void *ctx);

#endif
