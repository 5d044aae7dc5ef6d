#include "node/state/access/colleagues.h"

#include <stdio.h>
#include <stdlib.h>

#include "store/util/list.h"
#include "store/util/os/entropy.h"

enum { TOKEN_NAME_RANDOM_BYTES = 6 };

enum fc_err fc_colleague_create_token(const struct fc_home *home, const char *prefix,
                                      uint64_t now_ms, struct fc_token *token,
                                      char token_text[FC_TOKEN_TEXT_BYTES])
{
    uint8_t random[TOKEN_NAME_RANDOM_BYTES];
    char digits[2 * sizeof random + 1];
    enum fc_err err = fc_entropy_fill(random, sizeof random);
    if (err != FC_OK)
        return err;
    /* this role confers no rights beyond applying */
    *token = (struct fc_token){.role = FC_TOKEN_APPLICANT, .created_ms = now_ms};
    fc_hex(random, sizeof random, digits);
    (void)snprintf(token->name, sizeof token->name, "%s-%s", prefix, digits);
    return fc_token_new(home, token, token_text);
}

/* Determines the name of a token's holder and their roles for the participant, if any. */
static enum fc_err describe_token_holder(const struct fc_home *home,
                                         const struct fc_hash *participant,
                                         const struct fc_token *token, struct fc_colleague *out)
{
    struct fc_caller holder;
    struct fc_grant *grants = nullptr;
    size_t count = 0;
    fc_caller_of_token(token, &holder);
    *out = (struct fc_colleague){.user = holder.id, .token = *token};
    /* First the roles that are written into the token. A token for every participant (`any`) does
     * not make its holder a colleague. */
    out->roles[FC_GRANT_PUBLISHER] = !token->any && fc_caller_publishes(&holder, participant);
    out->roles[FC_GRANT_READER] = fc_caller_reads(&holder, participant);
    const bool token_has_role_here = out->roles[FC_GRANT_PUBLISHER] || out->roles[FC_GRANT_READER];

    enum fc_err err = fc_grant_list_for_user(home, &holder.id, &grants, &count);
    bool granted_elsewhere = false;
    /* A publisher's or reader's token (`may_apply` is false) can be granted only the admin role. */
    for (size_t i = 0; i < count; i++) {
        if (!fc_hash_eq(&grants[i].participant, participant))
            granted_elsewhere = true;
        else if (holder.may_apply || grants[i].role == FC_GRANT_ADMIN)
            out->roles[grants[i].role] = true;
        if (grants[i].name[0] && fc_hash_eq(&grants[i].participant, participant))
            memcpy(holder.name, grants[i].name, sizeof holder.name);
    }

    /* A shared token survives the colleague's removal, because it has other uses. That is
     * impossible if its role for this participant is written into the token, since only revoking
     * the token ends such a role. */
    out->shared = !token_has_role_here && (granted_elsewhere || fc_caller_has_role(&holder));
    memcpy(out->name, holder.name, sizeof out->name);
    free(grants);
    return err;
}

enum fc_err fc_colleagues_list(const struct fc_home *home, const struct fc_hash *participant,
                               struct fc_colleague **colleagues, size_t *count)
{
    struct fc_token *tokens = nullptr;
    size_t token_count = 0;
    *colleagues = nullptr;
    *count = 0;
    enum fc_err err = fc_token_list(home, &tokens, &token_count);
    for (size_t i = 0; i < token_count && err == FC_OK; i++) {
        struct fc_colleague colleague;
        /* Skip unusable tokens, except one whose file others can read: it works again after a
         * chmod, so it must be removable. */
        if (tokens[i].fault != FC_OK && tokens[i].fault != FC_E_PERMISSION)
            continue;
        err = describe_token_holder(home, participant, &tokens[i], &colleague);
        if (!colleague.roles[FC_GRANT_PUBLISHER] && !colleague.roles[FC_GRANT_READER] &&
            !colleague.roles[FC_GRANT_ADMIN])
            continue;
        if (fc_list_room_of(*colleagues, *count))
            (*colleagues)[(*count)++] = colleague;
        else
            err = FC_E_NOMEM;
    }
    free(tokens);
    return err;
}

/* The person's name is only in the grants: the names of tokens go into logs and backups. */
enum fc_err fc_colleague_add(const struct fc_home *home, const struct fc_hash *participant,
                             struct fc_colleague *colleague, uint64_t now_ms,
                             char token_text[FC_TOKEN_TEXT_BYTES])
{
    struct fc_caller holder;
    enum fc_err err =
        fc_colleague_create_token(home, "colleague", now_ms, &colleague->token, token_text);
    if (err != FC_OK)
        return err;

    fc_caller_of_token(&colleague->token, &holder);
    memcpy(holder.name, colleague->name, sizeof holder.name);
    colleague->user = holder.id;
    colleague->shared = false;
    for (enum fc_grant_role role = 0; role < FC_GRANT_ROLES && err == FC_OK; role++)
        if (colleague->roles[role])
            err = fc_grant_add(home, &holder, participant, role, now_ms);
    if (err != FC_OK)
        (void)!fc_colleague_remove(home, participant, colleague);
    return err;
}

enum fc_err fc_colleague_remove(const struct fc_home *home, const struct fc_hash *participant,
                                const struct fc_colleague *colleague)
{
    struct fc_grant grant = {.user = colleague->user, .participant = *participant};
    enum fc_err err = colleague->shared ? FC_OK : fc_token_revoke(home, colleague->token.name);
    /* Revoke every role. A token or grant that is already gone is no error. */
    for (; grant.role < FC_GRANT_ROLES && (err == FC_OK || err == FC_E_MISSING); grant.role++)
        err = fc_grant_revoke(home, &grant);
    return err == FC_E_MISSING ? FC_OK : err;
}
