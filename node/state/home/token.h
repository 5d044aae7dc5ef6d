/* Bearer tokens: who may write over HTTP. A token is handed out once; a node keeps its hash, in
 * <home>/tokens/NAME.token with mode 0600, beside the participant whose feed it is good for. */
#ifndef FC_NODE_STATE_HOME_TOKEN_H
#define FC_NODE_STATE_HOME_TOKEN_H

#include "node/state/home/home.h"
#include "store/util/crypto.h"

enum { FC_TOKENS_MAX = 50000, FC_TOKEN_TEXT_BYTES = 72 };

/* All but a plain publisher's token have a file format that releases without roles reject. */
enum fc_token_role { FC_TOKEN_PUBLISHER, FC_TOKEN_GOVERNOR, FC_TOKEN_APPLICANT, FC_TOKEN_READER };
extern const char *const fc_token_role_names[]; /* by role; ends with NULL */

struct fc_token {
    char name[FC_HOME_NAME_BYTES_MAX + 1]; /* empty: none */
    bool any;                              /* every participant hosted here */
    struct fc_hash participant;
    enum fc_token_role role; /* only a publisher's has `any` or `participant` */
    struct fc_hash hash;     /* of its text; set when it is made or read */
    bool reads; /* a reader or publisher that sees the restricted offers of `participant` */
    uint64_t created_ms;
    uint64_t used_ms;  /* when it was last shown, within a minute: its file's time. 0: never */
    enum fc_err fault; /* of one that is listed: what is wrong with its file, and so with it */
};

/* Draws a token, keeps its hash, and writes the text to hand out: "fedcat_" and 64 digits.
 * FC_E_KNOWN: the name is taken; FC_E_ARG: it is no name; FC_E_BOUND: there are too many. */
enum fc_err fc_token_new(const struct fc_home *home, struct fc_token *token,
                         char text[FC_TOKEN_TEXT_BYTES]);
/* FC_E_MISSING, FC_E_ARG, FC_E_IO. */
enum fc_err fc_token_revoke(const struct fc_home *home, const char *name);
/* All there are, sorted by name; free them. Faults of files: FC_E_PERMISSION (others may read it),
 * FC_E_FORMAT, FC_E_IO. */
enum fc_err fc_token_list(const struct fc_home *home, struct fc_token **tokens,
                          size_t *count);
/* The token that was handed out as `text`. It is found through an index in memory, and its file is
 * read on every call: one that is open to others, damaged or gone counts for nothing. FC_E_DENIED
 * when it is none; FC_E_PERMISSION, with the token's name, when others may read its file. */
enum fc_err fc_token_check(const struct fc_home *home, struct fc_span text,
                           struct fc_token *token);
/* The token with this name. Errors as for the files of fc_token_list; FC_E_MISSING, FC_E_ARG. */
enum fc_err fc_token_read(const struct fc_home *home, const char *name,
                          struct fc_token *token);
/* Reads a token again that was checked before. FC_E_DENIED: it was revoked or replaced. */
enum fc_err fc_token_recheck(const struct fc_home *home, const char *name,
                             const struct fc_hash *hash, struct fc_token *token);

#endif
