/* Colleagues: the holders of tokens that have a role for one participant, as its administrators see
 * and change them. The caller decides who may do that, and makes one change at a time. */
#ifndef FC_NODE_STATE_ACCESS_COLLEAGUES_H
#define FC_NODE_STATE_ACCESS_COLLEAGUES_H

#include "node/state/access/grant.h"
#include "node/state/home/token.h"

enum { FC_COLLEAGUES_MAX = 500 }; /* of one participant, before an administrator can add no more */

struct fc_colleague {
    struct fc_hash user; /* fc_caller.id */
    char name[FC_CALLER_TEXT_BYTES];
    struct fc_token token;
    bool roles[FC_GRANT_ROLES]; /* for this participant, from the token itself or from grants */
    bool shared; /* the token has other roles too, and keeps them when the colleague is removed */
};

/* In the order of their tokens' names. The caller frees them either way. FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_colleagues_list(const struct fc_home *home,
                                           const struct fc_hash *participant,
                                           struct fc_colleague **colleagues, size_t *count);
/* Makes a token with the name and roles of `it`, for this participant alone, and sets the other
 * members. Errors of fc_token_new and fc_grant_add. */
FC_MUST_USE enum fc_err fc_colleague_add(const struct fc_home *home,
                                         const struct fc_hash *participant, struct fc_colleague *it,
                                         uint64_t now_ms, char text[FC_TOKEN_TEXT_BYTES]);
/* Takes away its roles for the participant, and revokes a token that is not shared. FC_E_IO,
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_colleague_remove(const struct fc_home *home,
                                            const struct fc_hash *participant,
                                            const struct fc_colleague *it);

/* Makes a token without any role, named PREFIX-RANDOM. Errors of
 * fc_token_new. */
FC_MUST_USE enum fc_err fc_user_token_new(const struct fc_home *home, const char *prefix,
                                          uint64_t now_ms, struct fc_token *token,
                                          char text[FC_TOKEN_TEXT_BYTES]);

#endif
