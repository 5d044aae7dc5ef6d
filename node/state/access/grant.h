/* A grant gives a signed-in user a role for a participant, whatever the identity provider's claims
 * say. Each grant is a file HOME/grants/USER/PARTICIPANT with the suffix .grant for a publisher,
 * .read for a reader or .admin for an administrator. The files are read on every request, so that a
 * change applies at once. */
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
    /* The user's details, copied from struct fc_caller. */
    char issuer[FC_CALLER_TEXT_BYTES], subject[FC_CALLER_TEXT_BYTES], name[FC_CALLER_TEXT_BYTES];
    uint64_t created_ms;
};

/* Gives the caller a role for the participant, using only the caller's id, issuer, subject and
 * name. Adding a grant again is no error. Returns FC_E_BOUND if the user already has
 * FC_CALLER_PARTICIPANTS_MAX grants of that role; also fails with FC_E_FULL, FC_E_IO or
 * FC_E_NOMEM. */
enum fc_err fc_grant_add(const struct fc_home *home, const struct fc_caller *caller,
                         const struct fc_hash *participant, enum fc_grant_role role,
                         uint64_t now_ms);

/* Returns FC_E_MISSING if there is no such grant; also fails with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_grant_revoke(const struct fc_home *home, const struct fc_grant *grant);

/* Lists all grants, sorted by user, role and participant. The caller frees `*grants`. Fails with
 * FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_grant_list(const struct fc_home *home, struct fc_grant **grants, size_t *count);

/* Appends one user's grants to `*grants`, which the caller frees even on failure. Fails with
 * FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_grant_list_for_user(const struct fc_home *home, const struct fc_hash *user,
                                   struct fc_grant **grants, size_t *count);
bool fc_grant_has(const struct fc_home *home, const struct fc_hash *user,
                  const struct fc_hash *participant, enum fc_grant_role role);

/* Adds to `caller` the participants that its grants let it publish and read for. The holder of a
 * token also gets the name stored in the grants. Fails with FC_E_BOUND, FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_grant_apply(const struct fc_home *home, struct fc_caller *caller);

#endif
