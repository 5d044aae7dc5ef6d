/* Authorisation: checks a route's declared access against the caller's roles.
 *
 * fc_http_check_access runs when the headers have arrived. fc_http_enter runs after the body,
 * checks again that the caller may read, and starts the handler. A check refuses by answering the
 * call, so `call->outcome == FC_HTTP_NOTHING` means that nothing has refused it so far. The
 * caller's identity is cached in `call->identity`; zeroing that makes the next check read the
 * credentials again.
 *
 * A bearer JWT may need the identity provider's keys, and fetching them blocks. The check then sets
 * `call->awaits_keys` instead of deciding. fc_http_enter fetches the keys on a job thread, and
 * repeats all checks. The flag stays set, so a call waits for keys only once. */
#include "node/http/server/access.h"

#include "node/http/auth/oidc_client.h"
#include "node/http/server/cookies.h"
#include "node/http/server/inside.h"
#include "node/http/server/privacy.h"
#include "node/os/clock.h"
#include "node/state/access/grant.h"
#include "store/util/append.h"
#include "store/util/url.h"

/* limit for the path, and the query, to return to after signing in */
enum { RETURN_URL_BYTES = 2000 };

/* Answers with an error. A group of routes may have its own format for it. */
static void refuse(struct fc_http_call *call, unsigned status, const char *code, const char *text)
{
    const struct fc_http_group *group = call->group;
    if (group && group->refuse)
        group->refuse(call, status, text);
    else
        fc_http_fail(call, status, code, "%s", text);
}

static void refuse_invalid(struct fc_http_call *call)
{
    char text[200] =
        "The token is not valid on this node. List the valid ones with fedcat token list.";
    if (call->identity.reason)
        (void)snprintf(text, sizeof text, "The JWT is not valid: %s.", call->identity.reason);
    fc_http_set(call, "WWW-Authenticate", "Bearer realm=\"fedcat\", error=\"invalid_token\"");
    refuse(call, 401, "TOKEN", text);
}

void fc_http_refuse_identity(struct fc_http_call *call, enum fc_identity_state state)
{
    switch (state) {
    case FC_IDENTITY_UNCHECKED:
    case FC_IDENTITY_VALID:
    case FC_IDENTITY_NONE:
        fc_http_set(call, "WWW-Authenticate", "Bearer realm=\"fedcat\"");
        refuse(call, 401, "TOKEN",
               fc_http_offers_sign_in(call)
                   ? "Sign in, or send a bearer token. Create one with fedcat token new."
                   : "A bearer token is required. Create one with fedcat token new.");
        break;
    case FC_IDENTITY_INVALID:
        refuse_invalid(call);
        break;
    case FC_IDENTITY_INSECURE:
        refuse(call, 403, "INSECURE",
               "This node accepts no sign-in over plain HTTP from another machine. Use HTTPS; "
               "behind a proxy, the operator must set http.public_url.");
        break;
    case FC_IDENTITY_CROSS_SITE:
        refuse(call, 403, "CSRF",
               "A browser's change must come from this node's page, with the " FC_CSRF_HEADER
               " header. Reload the page.");
        break;
    case FC_IDENTITY_NEEDS_KEYS:
        fc_http_fail_err(call, FC_E_AGAIN, "the identity provider's keys cannot be fetched");
        break;
    case FC_IDENTITY_FAILED:
        fc_http_fail_err(call, call->identity.err, call->identity.reason);
        break;
    }
}

/* Whether the configuration enables a route with these flags. FC_HTTP_IF_OFFERS, FC_HTTP_IF_APPLY
 * and FC_HTTP_IF_REVIEW each stand for a switch under http.sign_in, and FC_HTTP_IF_SIGN_IN is the
 * mask of all three.
 * - A route with all three exists whenever users can sign in, as on any private node.
 * - A route with none always exists.
 * - Any other route needs one of its switches to be on. */
static bool is_route_enabled(struct fc_http_call *call, unsigned flags)
{
    const struct fc_config_sign_in *config = fc_http_sign_in(call);
    if ((flags & FC_HTTP_IF_SIGN_IN) == FC_HTTP_IF_SIGN_IN)
        return fc_http_offers_sign_in(call);
    if (!(flags & FC_HTTP_IF_SIGN_IN))
        return true;
    return ((flags & FC_HTTP_IF_OFFERS) && config->offers) ||
           ((flags & FC_HTTP_IF_APPLY) && config->apply) ||
           ((flags & FC_HTTP_IF_REVIEW) && config->review);
}

static bool needs_sign_in(enum fc_http_access access)
{
    return access != FC_HTTP_READER && access != FC_HTTP_SIGNED_BODY && access != FC_HTTP_OPEN &&
           access != FC_HTTP_JOINING;
}

static void check_publisher(struct fc_http_call *call, const struct fc_caller *caller)
{
    struct fc_hash participant;
    if (!caller->any_participant && caller->participant_count == 0) {
        refuse(call, 403, "ROLE", "Only a participant's publisher may do this.");
        return;
    }

    /* Without a {participant} in the path, any publisher passes. If it is malformed,
     * fc_http_param_hash has answered the call. */
    if (!fc_http_param(call, "participant").data ||
        !fc_http_param_hash(call, "participant", &participant) ||
        fc_caller_publishes(caller, &participant))
        return;
    if (caller->session)
        refuse(call, 403, "DENIED", "You may not publish for this participant.");
    else
        refuse(call, 403, "TOKEN", "This token is for another participant's feed.");
}

/* Refuses anyone but the administrator of the participant in the path. These routes hand out new
 * tokens, so they also require a secure connection. */
static void check_administrator(struct fc_http_call *call, const struct fc_caller *caller)
{
    struct fc_hash participant;
    if (!fc_http_is_secure(call))
        fc_http_refuse_identity(call, FC_IDENTITY_INSECURE);
    else if (fc_http_param_hash(call, "participant", &participant) &&
             !fc_grant_has(fc_http_home(call), &caller->id, &participant, FC_GRANT_ADMIN))
        refuse(call, 403, "ROLE", "Only this participant's administrator may do this.");
}

static void check_role(struct fc_http_call *call, enum fc_http_access access,
                       const struct fc_caller *caller)
{
    switch (access) {
    case FC_HTTP_PUBLISHER:
        check_publisher(call, caller);
        break;
    case FC_HTTP_ADMINISTRATOR:
        check_administrator(call, caller);
        break;
    case FC_HTTP_GOVERNOR:
        if (!caller->governor)
            refuse(call, 403, "ROLE", "Only a governor may do this.");
        break;
    case FC_HTTP_APPLICANT:
        if (!caller->may_apply)
            refuse(call, 403, "ROLE", "A publisher's or reader's token cannot be used to apply.");
        break;
    case FC_HTTP_READER:
    case FC_HTTP_SIGNED_IN:
    case FC_HTTP_SIGNED_BODY:
    case FC_HTTP_OPEN:
    case FC_HTTP_JOINING:
        break;
    }
}

bool fc_http_wants_page(const struct fc_http_call *call)
{
    const char *accept = fc_http_header(call, "Accept");
    unsigned html_weight =
        accept && strstr(accept, "text/html") ? fc_accept_weight(accept, "text/html") : 0;
    return call->method == FC_HTTP_GET && html_weight > 0 &&
           html_weight >= fc_accept_weight(accept, "application/json");
}

/* Whether any of these participants is neither revoked nor expired. */
static bool has_current_member(struct fc_http_call *call, const struct fc_hash *ids, uint32_t count)
{
    struct fc_participant member;
    for (uint32_t i = 0; i < count && fc_http_begin_reading(call) == FC_OK; i++)
        if (fc_ledger_participant(fc_replica_ledger(call->replica), &ids[i], &member) == FC_OK &&
            !member.revocation && call->now_ms <= member.certificate->certificate.not_after_ms)
            return true;
    return false;
}

bool fc_http_may_read(struct fc_http_call *call)
{
    if (fc_http_privacy(call) == FC_HTTP_PUBLIC)
        return true;
    const struct fc_caller *caller = fc_http_caller(call);
    /* A caller who publishes or reads for particular participants is admitted only while one of
     * them is still a member. */
    return caller->governor || caller->reader || caller->any_participant ||
           has_current_member(call, caller->participants, caller->participant_count) ||
           has_current_member(call, caller->reads_for, caller->reads_for_count);
}

static void redirect_to_sign_in(struct fc_http_call *call)
{
    struct fc_buf location = {};
    fc_buf_text(&location, "/account?next=");
    fc_percent_encode(call->path.len < RETURN_URL_BYTES ? call->path : fc_span_str("/"), &location);
    if (call->query.len > 0 && call->query.len < RETURN_URL_BYTES) {
        fc_buf_text(&location, "%3F");
        fc_percent_encode(call->query, &location);
    }
    fc_buf_append(&location, "", 1);
    fc_http_set(call, "Location", location.failed ? "/account" : (const char *)location.data);
    fc_http_reply_empty(call, 303);
    fc_buf_finish(&location);
}

void fc_http_refuse_reader(struct fc_http_call *call)
{
    const enum fc_http_privacy privacy = fc_http_privacy(call);
    const enum fc_identity_state state = call->identity.state;
    fc_http_set(call, "Cache-Control", "no-store");
    /* A public node refuses no reader, so this node cannot tell whether it is private. */
    if (privacy != FC_HTTP_PRIVATE) {
        fc_http_set(call, "Retry-After", "5");
        fc_http_fail(call, 503, "AGAIN", "%s",
                     privacy == FC_HTTP_UNDECIDED
                         ? "This node has not caught up yet, and its federation may be private."
                         : "The store cannot be read at the moment.");
    } else if (fc_http_wants_page(call) && !fc_http_header(call, "Authorization")) {
        redirect_to_sign_in(call);
    } else if (state == FC_IDENTITY_VALID) {
        refuse(call, 403, "PRIVATE",
               "This catalogue is private, and you have no right to read it. Ask this node's "
               "operator.");
    } else if (state == FC_IDENTITY_NONE) {
        fc_http_set(call, "WWW-Authenticate", "Bearer realm=\"fedcat\"");
        refuse(call, 401, "PRIVATE",
               "This catalogue is private. Sign in, or send a bearer token from this node's "
               "operator.");
    } else {
        fc_http_refuse_identity(call, state);
    }
}

static enum fc_http_access access_of(const struct fc_http_call *call)
{
    return (enum fc_http_access)(call->route->flags & FC_HTTP_ACCESS_MASK);
}

/* Whether the route reveals the catalogue's content. Publishers' routes show entries and rules too,
 * so a private node refuses a former member's publisher there. */
static bool shows_catalogue(const struct fc_http_call *call)
{
    return access_of(call) == FC_HTTP_READER || access_of(call) == FC_HTTP_PUBLISHER;
}

/* On a private node, refuses a caller who may not read the catalogue. If the caller's JWT needs the
 * identity provider's keys and `may_await_keys` is set, the function sets `call->awaits_keys`
 * instead of refusing.
 *
 * An FC_HTTP_JOINING route serves nodes that want to join. It may wait for keys too, but is never
 * refused here, because its handler decides what to show. Monitoring routes stay open while a new
 * node does not know yet whether it is private. */
static void check_reader(struct fc_http_call *call, bool may_await_keys)
{
    if (!shows_catalogue(call) && access_of(call) != FC_HTTP_JOINING)
        return;
    const enum fc_http_privacy privacy = fc_http_privacy(call);
    if (privacy == FC_HTTP_PUBLIC ||
        (privacy == FC_HTTP_UNDECIDED && (call->route->flags & FC_HTTP_MONITORING)) ||
        fc_http_may_read(call))
        return;

    if (call->identity.state == FC_IDENTITY_NEEDS_KEYS && may_await_keys)
        call->awaits_keys = true;
    else if (shows_catalogue(call))
        fc_http_refuse_reader(call);
}

bool fc_http_may_continue(struct fc_http_call *call)
{
    if (!call->route || access_of(call) != FC_HTTP_READER ||
        fc_http_privacy(call) == FC_HTTP_PUBLIC)
        return true;

    /* Check the credentials against the current time, not the time at which the request began. */
    const uint64_t request_ms = call->now_ms;
    call->now_ms = fc_clock_wall_ms();
    call->identity = (struct fc_identity){};
    check_reader(call, false);
    call->now_ms = request_ms;
    return call->outcome != FC_HTTP_REPLY;
}

void fc_http_check_access(struct fc_http_call *call)
{
    const enum fc_http_access access = access_of(call);
    if (!is_route_enabled(call, call->route->flags)) {
        fc_http_fail(call, 404, "DISABLED",
                     "This function is turned off on this node. Its operator can turn it on under "
                     "http.sign_in in fedcat.yaml.");
        return;
    }
    if (!needs_sign_in(access)) {
        check_reader(call, !call->awaits_keys);
        return;
    }

    const struct fc_identity *identity = fc_http_identify(call);
    if (identity->state == FC_IDENTITY_VALID) {
        check_role(call, access, &identity->caller);
        if (call->outcome == FC_HTTP_NOTHING)
            check_reader(call, false);
    } else if (identity->state == FC_IDENTITY_NEEDS_KEYS && !call->awaits_keys) {
        call->awaits_keys = true;
    } else {
        fc_http_refuse_identity(call, identity->state);
    }
}

/* Identifies the caller on a route that may show restricted offers (FC_HTTP_VIEWS). Invalid
 * credentials count as none, because dataspace connectors send tokens that are not meant for this
 * node. Credentials that cannot be checked now cause an error, so that a reader never silently gets
 * only the public offers. */
static void identify_for_restricted_offers(struct fc_http_call *call)
{
    if (!(call->route->flags & FC_HTTP_VIEWS) || call->outcome != FC_HTTP_NOTHING)
        return;
    const enum fc_identity_state state = fc_http_identify(call)->state;
    if (state == FC_IDENTITY_NEEDS_KEYS && !call->awaits_keys)
        call->awaits_keys = true;
    else if (state == FC_IDENTITY_NEEDS_KEYS || state == FC_IDENTITY_FAILED)
        fc_http_refuse_identity(call, state);
    else if (state == FC_IDENTITY_INSECURE)
        fc_http_set(call, "Fedcat-Note",
                    "restricted offers are left out: signing in from another machine needs HTTPS");
}

/* Repeats all checks after the attempt to fetch the identity provider's keys, and runs the handler
 * if they pass. */
static void resume_after_key_refresh(struct fc_http_call *call)
{
    call->identity = (struct fc_identity){};
    fc_http_check_access(call);
    identify_for_restricted_offers(call);
    fc_http_check_write_query(call);
    if (call->outcome == FC_HTTP_NOTHING)
        call->route->handle(call);
}

void fc_http_enter(struct fc_http_call *call)
{
    if (!call->awaits_keys) {
        /* Receiving the body may have taken long. Meanwhile the credentials may have been revoked,
         * or the ledger may have changed. So the right to read is checked again, in the snapshot of
         * the replica that the handler will use. */
        if ((call->route->flags & FC_HTTP_VIEWS) && call->body.len > 0)
            call->identity = (struct fc_identity){};
        check_reader(call, false);
        identify_for_restricted_offers(call);
        fc_http_check_write_query(call);
    }

    if (call->outcome != FC_HTTP_NOTHING)
        return;
    /* identify_for_restricted_offers may just have set this flag. */
    if (!call->awaits_keys) {
        call->route->handle(call);
        return;
    }
    fc_http_call_provider(call, fc_oidc_refresh, call->server->oidc, resume_after_key_refresh);
}
