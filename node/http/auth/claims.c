#include "node/http/auth/claims.h"

#include <strings.h>

#include "node/http/auth/jws.h"
#include "store/util/append.h"
#include "store/util/ascii.h"

enum { CLOCK_SKEW_S = 60 };

/* first_value and next_value iterate over a claim, which may be a single value or an array. */
static const struct fc_json_view *first_value(const struct fc_json_view *claim)
{
    return claim && claim->kind == FC_JSON_ARRAY ? claim->first : claim;
}

static const struct fc_json_view *next_value(const struct fc_json_view *claim,
                                             const struct fc_json_view *value)
{
    return value == claim ? nullptr : value->next;
}

/* Whether the claim is or contains `wanted`. Integers and booleans are compared as text. */
static bool has_value(const struct fc_json_view *claim, const char *wanted)
{
    for (const struct fc_json_view *value = first_value(claim); value;
         value = next_value(claim, value)) {
        bool has_text = value->kind == FC_JSON_TEXT || value->kind == FC_JSON_INT;
        if (has_text && fc_span_eq(value->text, fc_span_str(wanted)))
            return true;
        if (value->kind == FC_JSON_BOOL && strcmp(wanted, value->truth ? "true" : "false") == 0)
            return true;
    }
    return false;
}

static bool text_is(const struct fc_json_view *claims, const char *name, const char *wanted)
{
    return fc_span_eq(fc_jws_string_member(claims, name), fc_span_str(wanted));
}

static bool read_time(const struct fc_json_view *claims, const char *name, double *seconds)
{
    const struct fc_json_view *value = fc_json_view_get(claims, name);
    bool is_number = value && (value->kind == FC_JSON_INT || value->kind == FC_JSON_REAL);
    if (is_number)
        *seconds = fc_json_view_real(value);
    return is_number;
}

const char *fc_claims_rejection_reason(const struct fc_config_oidc *config,
                                       const struct fc_json_view *claims, const char *nonce,
                                       uint64_t now_ms)
{
    const struct fc_json_view *audience = fc_json_view_get(claims, "aud");
    /* A `nonce` is given only for an ID token, which is addressed to the node's client id. A bearer
     * token is addressed to the configured audience, if there is one. */
    const char *expected_audience =
        !nonce && config->audience ? config->audience : config->client_id;
    struct fc_span subject = fc_jws_string_member(claims, "sub");
    double now_s = (double)now_ms / 1000, time_s = 0;

    if (!text_is(claims, "iss", config->issuer))
        return "it is from another issuer (iss)";
    if (!has_value(audience, expected_audience))
        return "it is for another audience (aud)";
    /* An ID token with several audiences must say in "azp" (authorized party) which client it was
     * issued to. Whenever an ID token has that claim, it must name this node's client. */
    bool has_several_audiences = audience->kind == FC_JSON_ARRAY && audience->count > 1;
    if (nonce && (has_several_audiences || fc_json_view_get(claims, "azp")) &&
        !text_is(claims, "azp", expected_audience))
        return "it was issued to another client (azp)";
    if (nonce && !text_is(claims, "nonce", nonce))
        return "it belongs to another sign-in (nonce)";

    if (subject.len == 0 || subject.len >= FC_CALLER_TEXT_BYTES)
        return "it names no user (sub)";
    if (!read_time(claims, "exp", &time_s))
        return "it has no expiry time (exp)";
    if (time_s + CLOCK_SKEW_S <= now_s)
        return "it has expired (exp)";
    if (read_time(claims, "nbf", &time_s) && time_s - CLOCK_SKEW_S > now_s)
        return "it is not valid yet (nbf)";
    return nullptr;
}

/* Whether the node's own OIDC client is among a token's audiences, or requested the token.
 * Providers name the requesting client in "azp", "client_id" or "cid". */
static bool names_own_client(const struct fc_config_oidc *config, const struct fc_json_view *claims)
{
    return has_value(fc_json_view_get(claims, "aud"), config->client_id) ||
           text_is(claims, "azp", config->client_id) ||
           text_is(claims, "client_id", config->client_id) ||
           text_is(claims, "cid", config->client_id);
}

/* There is no standard way to tell, so the first of these rules that applies decides:
 * 1. A stated type is believed. Keycloak, Cognito and RFC 9068 tokens have one.
 * 2. A c_hash, the hash of an authorization code, marks an ID token.
 * 3. An at_hash, the hash of an access token, marks an ID token only if the token names the node's
 * own client. The reason is that the provider Dex puts at_hash in its access tokens too.
 * 4. A nonce without a scope marks an ID token. */
bool fc_claims_are_id_token(const struct fc_config_oidc *config, const struct fc_json_view *header,
                            const struct fc_json_view *claims)
{
    const struct fc_span type = fc_jws_string_member(header, "typ");
    if (text_is(claims, "typ", "ID") || text_is(claims, "token_use", "id"))
        return true;
    if (fc_ascii_eq(type, "at+jwt") || fc_ascii_eq(type, "application/at+jwt") ||
        text_is(claims, "typ", "Bearer") || text_is(claims, "token_use", "access"))
        return false;
    if (fc_json_view_get(claims, "c_hash"))
        return true;
    if (fc_json_view_get(claims, "at_hash"))
        return names_own_client(config, claims);
    return fc_json_view_get(claims, "nonce") && !fc_json_view_get(claims, "scope") &&
           !fc_json_view_get(claims, "scp");
}

bool fc_claims_match_sign_in(const struct fc_config_oidc *config, const struct fc_json_view *claims,
                             struct fc_span subject)
{
    return text_is(claims, "iss", config->issuer) &&
           fc_span_eq(fc_jws_string_member(claims, "sub"), subject) &&
           names_own_client(config, claims);
}

void fc_claims_init_caller(const struct fc_config_oidc *config, const struct fc_json_view *claims,
                           struct fc_caller *caller)
{
    struct fc_span subject = fc_jws_string_member(claims, "sub");
    /* The issuer is hashed with its NUL, which separates it from the subject. */
    struct fc_span terminated_issuer = fc_span(config->issuer, strlen(config->issuer) + 1);
    *caller = (struct fc_caller){.method = FC_CALLER_OIDC, .may_apply = true};
    caller->id = fc_hash2("fedcat.user.1", terminated_issuer, subject);
    fc_caller_set_text(caller->issuer, fc_span_str(config->issuer));
    fc_caller_set_text(caller->subject, subject);
    fc_caller_set_text(caller->name, subject);
}

/* Finds a claim by a dotted path such as "realm_access.roles". A name may itself contain dots, as
 * URLs do. */
static const struct fc_json_view *find_claim(const struct fc_json_view *object, const char *path)
{
    const struct fc_json_view *found = fc_json_view_get(object, path);
    if (found || object->kind != FC_JSON_OBJECT)
        return found;
    for (const struct fc_json_view *member = object->first; member && !found; member = member->next)
        if (member->name.len < strlen(path) && path[member->name.len] == '.' &&
            fc_span_begins(fc_span_str(path), member->name))
            found = find_claim(member, path + member->name.len + 1);
    return found;
}

/* Users can often type any address into their profile, so only a verified one counts. */
static struct fc_span verified_email(const struct fc_json_view *claims)
{
    return has_value(fc_json_view_get(claims, "email_verified"), "true")
               ? fc_jws_string_member(claims, "email")
               : fc_span_str("");
}

/* `wanted` is an address, or "@" and a domain. */
static bool email_matches(struct fc_span email, const char *wanted)
{
    size_t len = strlen(wanted);
    bool is_domain = wanted[0] == '@';
    bool length_fits = is_domain ? email.len > len : email.len == len;
    return length_fits && strncasecmp((const char *)email.data + email.len - len, wanted, len) == 0;
}

/* Whether a space-separated list contains `wanted`. */
static bool has_word(struct fc_span words, const char *wanted)
{
    for (size_t start = 0, end = 0; start < words.len; start = ++end) {
        while (end < words.len && words.data[end] != ' ')
            end++;
        if (fc_span_eq(fc_span(words.data + start, end - start), fc_span_str(wanted)))
            return true;
    }
    return false;
}

/* Whether the claims satisfy a configured rule, "this claim has this value". An e-mail address must
 * be verified, and may match by its domain. A scope may be a space-separated list. */
static bool role_matches(const struct fc_config_role *role, const struct fc_json_view *claims)
{
    if (strcmp(role->claim, "email") == 0)
        return email_matches(verified_email(claims), role->value);
    bool is_scope = strcmp(role->claim, "scope") == 0 || strcmp(role->claim, "scp") == 0;
    return has_value(find_claim(claims, role->claim), role->value) ||
           (is_scope && has_word(fc_jws_string_member(claims, role->claim), role->value));
}

/* Lets the caller publish for each participant whose id the claim lists in hexadecimal. */
static enum fc_err add_listed_participants(const struct fc_json_view *claim,
                                           struct fc_caller *caller)
{
    enum fc_err err = FC_OK;
    for (const struct fc_json_view *value = first_value(claim); value && err == FC_OK;
         value = next_value(claim, value)) {
        struct fc_hash participant;
        if (value->kind == FC_JSON_TEXT &&
            fc_span_unhex(value->text, participant.b, sizeof participant.b))
            err = fc_caller_add_participant(caller, &participant);
    }
    return err;
}

static void set_name_and_email(const struct fc_json_view *claims, struct fc_caller *caller)
{
    const struct fc_span email = verified_email(claims);
    const struct fc_span names[] = {fc_jws_string_member(claims, "name"),
                                    fc_jws_string_member(claims, "preferred_username"), email};
    if (email.len > 0 && email.len < FC_CALLER_TEXT_BYTES)
        fc_caller_set_text(caller->email, email);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (names[i].len > 0) {
            fc_caller_set_text(caller->name, names[i]);
            return;
        }
    }
}

enum fc_err fc_claims_apply(const struct fc_config_oidc *config, const struct fc_json_view *claims,
                            struct fc_caller *caller)
{
    enum fc_err err = FC_OK;
    set_name_and_email(claims, caller);
    if (config->participants_claim)
        err = add_listed_participants(find_claim(claims, config->participants_claim), caller);
    for (uint32_t i = 0; i < config->role_count && err == FC_OK; i++) {
        const struct fc_config_role *role = &config->roles[i];
        if (!role_matches(role, claims))
            continue;
        /* A rule that sets none of these flags gives the publisher role. */
        if (role->governor)
            caller->governor = true;
        else if (role->reads_restricted)
            err = fc_caller_add_reader_role(caller, &role->participant);
        else if (role->reader)
            caller->reader = true;
        else
            err = fc_caller_add_participant(caller, &role->participant);
    }
    return err;
}

bool fc_claims_are_complete(const struct fc_config_oidc *config, const struct fc_json_view *claims)
{
    for (uint32_t i = 0; i < config->role_count; i++)
        if (!find_claim(claims, config->roles[i].claim))
            return false;
    return fc_json_view_get(claims, "name") && fc_json_view_get(claims, "email_verified") &&
           (!config->participants_claim || find_claim(claims, config->participants_claim));
}

static bool has_claim(const struct fc_claim_sets *sets, const char *name)
{
    for (size_t i = 0; i < sets->count; i++)
        if (find_claim(sets->list[i], name))
            return true;
    return false;
}

static bool has_verified_email(const struct fc_claim_sets *sets)
{
    for (size_t i = 0; i < sets->count; i++)
        if (verified_email(sets->list[i]).len > 0)
            return true;
    return false;
}

static void explain_claim(const struct fc_claim_sets *sets, const char *name, struct fc_buf *out)
{
    fc_buf_text(out, out->len > 0 ? "; " : "");
    if (!has_claim(sets, name))
        fc_buf_format(out, "the provider sent no claim \"%s\"", name);
    else if (strcmp(name, "email") == 0 && !has_verified_email(sets))
        fc_buf_text(out, "the e-mail address is not verified (email_verified)");
    else
        fc_buf_format(out, "the claim \"%s\" has no value that gives one", name);
}

/* Whether no earlier role uses the same claim. This lets each claim be explained only once. */
static bool is_first_with_its_claim(const struct fc_config_oidc *config, uint32_t role)
{
    for (uint32_t i = 0; i < role; i++)
        if (strcmp(config->roles[i].claim, config->roles[role].claim) == 0)
            return false;
    return true;
}

void fc_claims_explain_no_role(const struct fc_config_oidc *config,
                               const struct fc_claim_sets *sets, struct fc_buf *out)
{
    for (uint32_t i = 0; i < config->role_count; i++)
        if (is_first_with_its_claim(config, i))
            explain_claim(sets, config->roles[i].claim, out);
    if (config->participants_claim)
        explain_claim(sets, config->participants_claim, out);
    if (out->len == 0)
        fc_buf_text(out, "the configuration has no \"roles\"");
}
