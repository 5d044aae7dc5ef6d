/* /v1/session: who is signed in, signing in with a token, and signing out. */
#include <stdlib.h>

#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/http/server/access.h"
#include "node/http/server/cookies.h"
#include "node/http/server/privacy.h"
#include "node/http/v1/v1.h"
#include "node/state/access/grant.h"
#include "node/state/home/keyfile.h"
#include "store/util/sorted.h"

static void put_participant(struct fc_json *json, const struct fc_ledger *ledger,
                            const struct fc_hash *id)
{
    fc_json_object(json, nullptr);
    fc_json_hash(json, "participant", id);
    fc_show_span_json(json, "name", fc_record_name(ledger, id)); /* null: not admitted yet */
    fc_json_end(json);
}

/* Writes the participants whose feed key is in the node's home. It first collects the public keys
 * of the key files, and then looks for each participant's feed key among them. */
static enum fc_err put_hosted(struct fc_json *json, const struct fc_home *home,
                              const struct fc_ledger *ledger)
{
    char **names = nullptr;
    size_t name_count = 0, key_count = 0;
    enum fc_err err = fc_home_keys(home, "feed", &names, &name_count);
    struct fc_key *keys = calloc(name_count + 1, sizeof *keys);
    for (size_t i = 0; keys && i < name_count; i++) {
        struct fc_keyfile file;
        char *path = nullptr;
        if (fc_home_key_path(home, "feed", names[i], &path) == FC_OK &&
            fc_keyfile_read(path, &file) == FC_OK)
            keys[key_count++] = file.public_key;
        fc_wipe(&file, sizeof file);
        free(path);
    }
    fc_home_names_free(names, name_count);
    if (!keys)
        return FC_E_NOMEM;

    qsort(keys, key_count, sizeof *keys, fc_compare_keys);
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant participant;
        fc_ledger_participant_at(ledger, i, &participant);
        if (bsearch(&participant.certificate->certificate.feed_key, keys, key_count, sizeof *keys,
                    fc_compare_keys))
            put_participant(json, ledger, &participant.id);
    }
    free(keys);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Writes the participants of which the caller is an administrator. */
static enum fc_err put_administered(struct fc_json *json, const struct fc_home *home,
                                    const struct fc_ledger *ledger, const struct fc_caller *caller)
{
    struct fc_grant *grants = nullptr;
    size_t count = 0;
    enum fc_err err = fc_grant_list_for_user(home, &caller->id, &grants, &count);
    fc_json_array(json, "administers");
    for (size_t i = 0; i < count; i++)
        if (grants[i].role == FC_GRANT_ADMIN)
            put_participant(json, ledger, &grants[i].participant);
    fc_json_end(json);
    free(grants);
    return err;
}

static void put_settings(struct fc_json *json, const struct fc_http_call *call)
{
    const struct fc_config_sign_in *config = fc_http_sign_in(call);
    fc_json_bool(json, "oidc", config->oidc.issuer != nullptr);
    fc_json_bool(json, "secure", fc_http_is_secure(call));
    fc_json_object(json, "pages");
    fc_json_bool(json, "offers", config->offers);
    fc_json_bool(json, "apply", config->apply);
    fc_json_bool(json, "review", config->review);
    fc_json_end(json);
}

static void get_session(struct fc_http_call *call)
{
    char csrf[65];
    const struct fc_caller *caller = fc_http_caller(call);
    const struct fc_replica *replica = fc_http_replica(call);
    if (!replica)
        return;
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    bool signed_in = caller->method != FC_CALLER_ANONYMOUS;
    struct fc_json *json = fc_json_create();
    fc_http_csrf_token(call, csrf);

    fc_json_object(json, nullptr);
    fc_json_bool(json, "signed_in", signed_in);
    put_settings(json, call);
    fc_show_id_json(json, "user", signed_in ? caller->id.b : nullptr);
    fc_json_text(json, "name", signed_in ? caller->name : nullptr);
    fc_json_text(json, "email", caller->email[0] ? caller->email : nullptr);
    fc_json_text(json, "csrf", caller->session ? csrf : nullptr);
    fc_json_bool(json, "private", fc_http_privacy(call) != FC_HTTP_PUBLIC);
    fc_json_bool(json, "may_read", fc_http_may_read(call));
    /* A reader may read a private node, or the restricted offers of some participant. */
    fc_json_bool(json, "reader", caller->reader || caller->reads_for_count > 0);
    fc_json_bool(json, "governor", caller->governor);
    fc_json_bool(json, "may_apply", caller->may_apply);

    fc_json_array(json, "participants");
    for (uint32_t i = 0; i < caller->participant_count; i++)
        put_participant(json, ledger, &caller->participants[i]);
    enum fc_err err = FC_OK;
    /* Such a caller may publish for every participant whose key is on this node. */
    if (caller->any_participant)
        err = put_hosted(json, fc_http_home(call), ledger);
    fc_json_end(json);
    if (err == FC_OK)
        err = put_administered(json, fc_http_home(call), ledger, caller);
    fc_json_end(json);

    fc_http_set(call, "Cache-Control", "private, no-store");
    fc_api_reply_json(call, json, err, "the node's keys or grants cannot be listed");
}

static void sign_in(struct fc_http_call *call, const char *token)
{
    struct fc_web_session session;
    const struct fc_identity *identity =
        fc_http_identify_token(call, fc_span_str(token), &session.credential_hash);
    if (identity->state != FC_IDENTITY_VALID) {
        fc_http_refuse_identity(call, identity->state);
        return;
    }
    session.caller = identity->caller;
    enum fc_err err = fc_http_start_session(call, &session);
    if (err == FC_OK)
        get_session(call);
    else
        fc_http_fail_err(call, err, "the session cannot be started");
}

/* There is no CSRF token before signing in. Requiring its header with any value is enough, because
 * no other site can send it. */
static void post_session(struct fc_http_call *call)
{
    struct fc_json_value *body = nullptr;
    if (!fc_http_is_secure(call))
        fc_http_refuse_identity(call, FC_IDENTITY_INSECURE);
    else if (!fc_http_is_same_origin(call) || !fc_http_header(call, FC_CSRF_HEADER))
        fc_http_refuse_identity(call, FC_IDENTITY_CROSS_SITE);
    else if (fc_json_parse(fc_http_body(call), &body, nullptr) != FC_OK ||
             !fc_json_get_text(body, "token"))
        fc_http_fail(call, 400, "BODY", "The body must be {\"token\": \"fedcat_...\"}.");
    else
        sign_in(call, fc_json_get_text(body, "token"));
    fc_json_free(body);
}

static void delete_session(struct fc_http_call *call)
{
    const struct fc_identity *identity = fc_http_identify(call);
    if (identity->caller.session) {
        fc_sessions_end(fc_http_sign_in_state(call).sessions, &identity->session_secret);
        fc_cookie_set(call, FC_COOKIE_SESSION, nullptr);
    }
    fc_http_reply_empty(call, 204);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/v1/session", get_session, 0, FC_HTTP_OPEN | FC_HTTP_IF_SIGN_IN},
    /* FC_HTTP_NO_CHANGE keeps the request itself out of the audit log. A sign-in is logged only
     * when it starts a session. */
    {FC_HTTP_POST, "/v1/session", post_session, 1024,
     FC_HTTP_OPEN | FC_HTTP_IF_SIGN_IN | FC_HTTP_NO_CHANGE},
    {FC_HTTP_DELETE, "/v1/session", delete_session, 0, FC_HTTP_SIGNED_IN | FC_HTTP_IF_SIGN_IN},
};

const struct fc_http_group fc_session_routes = {"session", routes,
                                                sizeof routes / sizeof routes[0]};
