/* Caller: who made an HTTP request, and which roles they have. No role implies another. The struct
 * is plain data and may be copied; all zero is an anonymous caller. */
#ifndef FC_NODE_STATE_ACCESS_CALLER_H
#define FC_NODE_STATE_ACCESS_CALLER_H

#include "store/util/crypto.h"

enum { FC_CALLER_PARTICIPANTS_MAX = 64, FC_CALLER_TEXT_BYTES = 256 };

enum fc_caller_method { FC_CALLER_ANONYMOUS, FC_CALLER_TOKEN, FC_CALLER_OIDC };

struct fc_caller {
    enum fc_caller_method method;
    bool session; /* identified by a cookie rather than an Authorization header */
    /* Stable for one person or token. A new token under an old name has a new id. */
    struct fc_hash id;
    char issuer[FC_CALLER_TEXT_BYTES];  /* the OpenID Connect provider; empty for a token */
    char subject[FC_CALLER_TEXT_BYTES]; /* for a token, the token's name */
    char name[FC_CALLER_TEXT_BYTES];    /* for display only */
    char email[FC_CALLER_TEXT_BYTES];   /* empty unless the provider has verified it */
    uint64_t token_created_ms;

    /* May apply for admission and receive grants. False for a publisher's or reader's token. */
    bool may_apply;
    bool governor;
    bool any_participant; /* publishes for every participant whose key is on this node */
    uint32_t participant_count;
    struct fc_hash participants[FC_CALLER_PARTICIPANTS_MAX]; /* those it may publish for */

    /* May read a private node. This role is not tied to any participant's membership. */
    bool reader;
    uint32_t reads_for_count;
    /* The participants whose restricted offers it may read, sorted by id. */
    struct fc_hash reads_for[FC_CALLER_PARTICIPANTS_MAX];
};

struct fc_token;

/* Fills `caller` from a token that fc_token_check has returned. Roles that come from grants are not
 * included. */
void fc_caller_of_token(const struct fc_token *token, struct fc_caller *caller);

bool fc_caller_publishes(const struct fc_caller *caller, const struct fc_hash *participant);

/* Makes the caller a publisher of `participant`. Returns FC_E_BOUND if its list is full. */
enum fc_err fc_caller_add_participant(struct fc_caller *caller, const struct fc_hash *participant);

/* Whether the caller may see the restricted offers that the participant's reading key opens. */
bool fc_caller_reads(const struct fc_caller *caller, const struct fc_hash *participant);

/* Lets the caller read for `participant`. Returns FC_E_BOUND if its list is full. */
enum fc_err fc_caller_add_reader_role(struct fc_caller *caller, const struct fc_hash *participant);

/* False for anonymous callers, applicants, and users whose claims give them nothing. */
bool fc_caller_has_role(const struct fc_caller *caller);

/* Copies UTF-8 text into one of the caller's fields: control characters become spaces, and a text
 * that is too long is cut between two characters. */
void fc_caller_set_text(char field[FC_CALLER_TEXT_BYTES], struct fc_span text);

#endif
