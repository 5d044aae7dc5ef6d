/* Lists, adds and removes a participant's colleagues, on behalf of its administrators. A colleague
 * is a person whose access token has a role for that participant. These functions neither check
 * permissions nor lock, so their caller must do both. */
#ifndef FC_NODE_STATE_ACCESS_COLLEAGUES_H
#define FC_NODE_STATE_ACCESS_COLLEAGUES_H

#include "node/state/access/grant.h"
#include "node/state/home/token.h"

/* An administrator cannot add a colleague to a participant that has this many. */
enum { FC_COLLEAGUES_MAX = 500 };

struct fc_colleague {
    struct fc_hash user; /* fc_caller.id */
    char name[FC_CALLER_TEXT_BYTES];
    struct fc_token token;
    bool roles[FC_GRANT_ROLES]; /* for this participant, from the token itself or from grants */
    bool shared; /* the token has other roles too, and keeps them when the colleague is removed */
};

/* Lists the participant's colleagues in the order of their tokens' names. The caller frees
 * `*colleagues`, even on failure. Fails with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_colleagues_list(const struct fc_home *home, const struct fc_hash *participant,
                               struct fc_colleague **colleagues, size_t *count);

/* Creates a token with the name and roles given in `colleague`, for this participant alone, and
 * sets the struct's other members. `token_text` receives the secret. Returns the errors of
 * fc_token_new and fc_grant_add. */
enum fc_err fc_colleague_add(const struct fc_home *home, const struct fc_hash *participant,
                             struct fc_colleague *colleague, uint64_t now_ms,
                             char token_text[FC_TOKEN_TEXT_BYTES]);

/* Removes the colleague's roles for the participant, and revokes the token unless it is shared.
 * Fails with FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_colleague_remove(const struct fc_home *home, const struct fc_hash *participant,
                                const struct fc_colleague *colleague);

/* Creates a token without any role, named PREFIX-RANDOM. Returns the errors of fc_token_new. */
enum fc_err fc_colleague_create_token(const struct fc_home *home, const char *prefix,
                                      uint64_t now_ms, struct fc_token *token,
                                      char token_text[FC_TOKEN_TEXT_BYTES]);

#endif
