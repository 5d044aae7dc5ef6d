/* Routes with which a participant's administrator lists, adds and removes colleagues, and replaces
 * their tokens. A colleague is the holder of a token that has a role for that participant. An
 * administrator can grant only the roles that they have themselves.
 *
 * Tokens and grants are files, so every handler passes its work to a job thread with fc_http_work.
 * There run_job does the work, and afterwards reply_with_result answers the call. */
#include <pthread.h>
#include <stdlib.h>

#include "node/http/v1/v1.h"
#include "node/state/access/audit_log.h"
#include "node/state/access/colleagues.h"
#include "store/util/text.h"

enum { BODY_BYTES = 2048 };

/* Two administrators must not remove each other at the same time. */
static pthread_mutex_t change_mutex = PTHREAD_MUTEX_INITIALIZER; /* guards tokens and grants */

/* One request. Replacing a token sets both `adds` and `removes`; listing sets neither. */
struct job {
    const struct fc_home *home;
    struct fc_caller admin; /* who made the request */
    struct fc_hash participant;
    uint64_t now_ms;
    /* `adds` creates a token for `added`, and `removes` takes the roles away from `removed`. */
    bool adds, removes;
    /* `colleagues` lists the participant's `count` colleagues as they were before the change. */
    struct fc_colleague added, removed, *colleagues;
    size_t count;
    char token[FC_TOKEN_TEXT_BYTES]; /* the new token's secret, if `adds` is set */
    enum fc_err err;
};

static void job_destroy(void *arg)
{
    struct job *job = arg;
    fc_wipe(job->token, sizeof job->token);
    free(job->colleagues);
    free(job);
}

/* Creates a job that the call owns, and that fc_http_kept returns later. `adds` and `removes`
 * select the operation: neither lists the colleagues, and both together replace a token. Returns
 * NULL if it has answered the call with an error. */
static struct job *job_create(struct fc_http_call *call, bool adds, bool removes)
{
    if ((adds || removes) && fc_http_sign_in(call)->oidc.issuer) {
        fc_http_fail(call, 403, "SIGN_IN", "Access is managed at this node's identity provider.");
        return nullptr;
    }
    struct job *job = fc_http_keep_new(call, sizeof *job, job_destroy);
    if (!job || !fc_http_param_hash(call, "participant", &job->participant) ||
        (removes && !fc_http_param_hash(call, "user", &job->removed.user)))
        return nullptr;
    job->home = fc_http_home(call);
    job->admin = *fc_http_caller(call);
    job->now_ms = fc_http_now_ms(call);
    job->adds = adds;
    job->removes = removes;
    return job;
}

/* Completes job->removed, of which the request gave only the user id, from the list of colleagues.
 * The colleague is also copied to job->added, so that a replacement token keeps the name and
 * roles. */
static enum fc_err load_colleague_to_remove(struct job *job)
{
    for (size_t i = 0; i < job->count; i++) {
        if (fc_hash_eq(&job->colleagues[i].user, &job->removed.user)) {
            job->added = job->removed = job->colleagues[i];
            return FC_OK;
        }
    }
    return FC_E_MISSING;
}

/* Whether the administrator has this role for the participant, and may therefore pass it on. */
static bool may_grant(const struct job *job, enum fc_grant_role role)
{
    switch (role) {
    case FC_GRANT_PUBLISHER:
        return fc_caller_publishes(&job->admin, &job->participant);
    case FC_GRANT_READER:
        return fc_caller_reads(&job->admin, &job->participant);
    case FC_GRANT_ADMIN:
        break;
    }
    return fc_grant_has(job->home, &job->admin.id, &job->participant, role);
}

/* Lists the colleagues, and then adds, removes or replaces one. The new token is created first, so
 * that a failure locks nobody out. */
static enum fc_err list_and_apply_change(struct job *job)
{
    if (!may_grant(job, FC_GRANT_ADMIN))
        return FC_E_DENIED; /* the caller has lost the role since the access check */
    enum fc_err err =
        fc_colleagues_list(job->home, &job->participant, &job->colleagues, &job->count);
    if (err == FC_OK && job->removes)
        err = load_colleague_to_remove(job);
    if (err != FC_OK)
        return err;

    /* An administrator may add a colleague, or replace a colleague's token, only if they have all
     * of that colleague's roles. Removing another administrator needs the same, because a role
     * could otherwise be left that nobody can grant. job->added has the roles to check even for a
     * removal, since load_colleague_to_remove() copies them there. */
    const bool must_check_roles = job->adds || job->removed.roles[FC_GRANT_ADMIN];
    for (enum fc_grant_role role = 0; must_check_roles && role < FC_GRANT_ROLES; role++)
        if (job->added.roles[role] && !may_grant(job, role))
            return FC_E_DENIED;
    if (job->adds && !job->removes && job->count >= FC_COLLEAGUES_MAX)
        return FC_E_BOUND;

    if (job->adds)
        err = fc_colleague_add(job->home, &job->participant, &job->added, job->now_ms, job->token);
    if (err == FC_OK && job->removes)
        return fc_colleague_remove(job->home, &job->participant, &job->removed);
    return err;
}

static void run_job(void *arg)
{
    struct job *job = arg;
    pthread_mutex_lock(&change_mutex);
    job->err = list_and_apply_change(job);
    pthread_mutex_unlock(&change_mutex);
}

static void put_colleague(struct fc_json *json, const char *key,
                          const struct fc_colleague *colleague)
{
    fc_json_object(json, key);
    fc_json_hash(json, "user", &colleague->user);
    fc_json_text(json, "name", colleague->name);
    for (size_t i = 0; i < FC_GRANT_ROLES; i++)
        fc_json_bool(json, fc_grant_role_names[i], colleague->roles[i]);
    fc_json_bool(json, "shared", colleague->shared);
    fc_json_time(json, "created", colleague->token.created_ms);
    fc_json_time(json, "used", colleague->token.used_ms);
    fc_json_end(json);
}

/* Tells the audit log whose access this request changes. */
static void set_audit_subject(struct fc_http_call *call, const struct job *job)
{
    const struct fc_colleague *colleague = job->adds ? &job->added : &job->removed;
    struct fc_audit_access access = {.user = colleague->user};
    memcpy(access.name, colleague->name, sizeof access.name);
    memcpy(access.roles, colleague->roles, sizeof access.roles);
    fc_http_audit_access(call, &access);
}

static void reply_error(struct fc_http_call *call, enum fc_err err)
{
    if (err == FC_E_DENIED)
        fc_http_fail(call, 403, "ROLE", "This needs a role that you do not have yourself.");
    else if (err == FC_E_MISSING)
        fc_http_fail(call, 404, "MISSING", "This participant has no colleague with this user id.");
    else if (err == FC_E_BOUND)
        fc_http_fail(call, 409, "COLLEAGUES",
                     "A participant has at most %d colleagues, and a node %d tokens; remove one.",
                     FC_COLLEAGUES_MAX, FC_TOKENS_MAX);
    else
        fc_http_fail_err(call, err, "the tokens and grants cannot be read or written");
}

static void reply_with_result(struct fc_http_call *call)
{
    const struct job *job = fc_http_kept(call);
    if (job->adds || job->removes)
        set_audit_subject(call, job);
    if (job->err != FC_OK) {
        reply_error(call, job->err);
        return;
    }
    if (job->removes && !job->adds) {
        fc_http_reply_empty(call, 204);
        return;
    }

    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    if (job->adds) {
        put_colleague(json, "colleague", &job->added);
        fc_json_text(json, "token", job->token);
    } else {
        fc_json_array(json, "colleagues");
        for (size_t i = 0; i < job->count; i++)
            put_colleague(json, nullptr, &job->colleagues[i]);
        fc_json_end(json);
        fc_json_object(json, "may_grant");
        for (enum fc_grant_role role = 0; role < FC_GRANT_ROLES; role++)
            fc_json_bool(json, fc_grant_role_names[role], may_grant(job, role));
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_http_reply_json(call, job->adds ? 201 : 200, json);
}

static void get_colleagues(struct fc_http_call *call)
{
    if (job_create(call, false, false))
        fc_http_work(call, run_job, reply_with_result);
}

/* Reads a name and roles from the body. Returns false if it has answered the call with an error. */
static bool read_colleague(struct fc_http_call *call, struct fc_colleague *out)
{
    struct fc_json_value *body = nullptr;
    bool parsed = fc_json_parse(fc_http_body(call), &body, nullptr) == FC_OK;
    bool has_role = false;
    const char *name = fc_json_get_text(body, "name");
    bool has_name = name && fc_text_valid(fc_span_str(name), 1, sizeof out->name - 1) &&
                    name[strspn(name, " ")]; /* not only spaces */
    for (size_t i = 0; i < FC_GRANT_ROLES; i++) {
        out->roles[i] = fc_json_as_bool(fc_json_get(body, fc_grant_role_names[i]));
        has_role = has_role || out->roles[i];
    }

    if (!parsed)
        fc_http_fail(call, 400, "JSON", "The body must be JSON with a name and roles.");
    else if (!has_name)
        fc_http_fail(call, 422, "NAME", "name must be one line of 1 to %zu bytes.",
                     sizeof out->name - 1);
    else if (!has_role)
        fc_http_fail(call, 422, "ROLES", "One of publisher, reader and admin must be true.");
    else
        fc_caller_set_text(out->name, fc_span_str(name));
    fc_json_free(body);
    return has_name && has_role;
}

static void post_colleague(struct fc_http_call *call)
{
    struct job *job = job_create(call, true, false);
    if (!job || !read_colleague(call, &job->added))
        return;
    set_audit_subject(call, job); /* in case the client leaves before the answer */
    fc_http_work(call, run_job, reply_with_result);
}

/* Replaces a colleague's token, by adding a new one and removing the old one. */
static void post_token(struct fc_http_call *call)
{
    if (job_create(call, true, true))
        fc_http_work(call, run_job, reply_with_result);
}

static void delete_colleague(struct fc_http_call *call)
{
    const struct job *job = job_create(call, false, true);
    if (job && fc_hash_eq(&job->removed.user, &job->admin.id))
        fc_http_fail(call, 409, "SELF",
                     "Another administrator must remove you, so that one stays.");
    else if (job)
        fc_http_work(call, run_job, reply_with_result);
}

enum { ADMIN = FC_HTTP_ADMINISTRATOR | FC_HTTP_IF_SIGN_IN };

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/v1/account/participants/{participant}/colleagues", get_colleagues, 0, ADMIN},
    {FC_HTTP_POST, "/v1/account/participants/{participant}/colleagues", post_colleague, BODY_BYTES,
     ADMIN},
    {FC_HTTP_POST, "/v1/account/participants/{participant}/colleagues/{user}/token", post_token, 0,
     ADMIN},
    {FC_HTTP_DELETE, "/v1/account/participants/{participant}/colleagues/{user}", delete_colleague,
     0, ADMIN},
};

const struct fc_http_group fc_colleague_routes = {"colleagues", routes,
                                                  sizeof routes / sizeof routes[0]};
