/* Grants: a signed-in user has a role for a participant, whatever the identity provider's claims
 * say. One file each, HOME/grants/USER/PARTICIPANT.grant, .read or .admin, read on every request,
 * so that a change applies at once. */
#ifndef FC_NODE_STATE_ACCESS_GRANT_H
#define FC_NODE_STATE_ACCESS_GRANT_H

#include "node/state/access/caller.h"
#include "node/state/home/home.h"

enum fc_grant_role { FC_GRANT_PUBLISHER, FC_GRANT_READER, FC_GRANT_ADMIN };
#define FC_GRANT_ROLES (FC_GRANT_ADMIN + 1u)
extern const char *const fc_grant_role_names[FC_GRANT_ROLES];

struct fc_grant {
    enum fc_grant_role role;
    struct fc_hash user; /* fc_caller.id */
    struct fc_hash participant;
    char issuer[FC_CALLER_TEXT_BYTES], subject[FC_CALLER_TEXT_BYTES], name[FC_CALLER_TEXT_BYTES];
    uint64_t created_ms;
};

/* Uses only the caller's id, issuer, subject and name. Adding a grant again is no error.
 * FC_E_BOUND: the user has FC_CALLER_PARTICIPANTS_MAX grants; FC_E_FULL, FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_grant_add(const struct fc_home *home, const struct fc_caller *caller,
                                     const struct fc_hash *participant, enum fc_grant_role role,
                                     uint64_t now_ms);
/* FC_E_MISSING, FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_grant_revoke(const struct fc_home *home, const struct fc_grant *grant);
/* All grants, by user, role and participant. The caller frees them. FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_grant_list(const struct fc_home *home, struct fc_grant **grants,
                                      size_t *count);
/* Appends those of one user. The caller frees them either way. Errors as above. */
FC_MUST_USE enum fc_err fc_grant_list_of(const struct fc_home *home, const struct fc_hash *user,
                                         struct fc_grant **grants, size_t *count);
bool fc_grant_has(const struct fc_home *home, const struct fc_hash *user,
                  const struct fc_hash *participant, enum fc_grant_role role);
/* Adds the participants that the caller may publish and read for. The holder of a token also gets
 * the name that the grants were made out to. FC_E_BOUND, FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_grant_apply(const struct fc_home *home, struct fc_caller *caller);

#endif
