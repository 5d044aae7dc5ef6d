#include "node/state/access/grant.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "node/state/home/hash_folder.h"
#include "store/util/json/json.h"
#include "store/util/list.h"
#include "store/util/os/file.h"

enum { FOLDER_BYTES = sizeof "grants/" + 64 }; /* followed by the user's id in hex */

const char *const fc_grant_role_names[] = {"publisher", "reader", "admin"};

/* Describes the files of a user's grants of one role: their folder, and the suffix that follows the
 * participant's id in their names. The result points into `path`. */
static struct fc_hash_folder grant_folder(const struct fc_hash *user, enum fc_grant_role role,
                                          char path[FOLDER_BYTES])
{
    static const char *const suffixes[FC_GRANT_ROLES] = {".grant", ".read", ".admin"};
    (void)snprintf(path, FOLDER_BYTES, "grants/%s", fc_hex_of(user));
    return (struct fc_hash_folder){.path = path, .suffix = suffixes[role]};
}

static enum fc_err write_grant(const struct fc_home *home, const struct fc_hash_folder *folder,
                               const struct fc_caller *caller, const struct fc_hash *participant,
                               uint64_t now_ms)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "issuer", caller->issuer);
    fc_json_text(json, "subject", caller->subject);
    fc_json_text(json, "name", caller->name);
    fc_json_uint(json, "created_ms", now_ms);
    fc_json_end(json);
    return fc_hash_folder_write_json(home, folder, participant, json);
}

enum fc_err fc_grant_add(const struct fc_home *home, const struct fc_caller *caller,
                         const struct fc_hash *participant, enum fc_grant_role role,
                         uint64_t now_ms)
{
    char path[FOLDER_BYTES];
    struct fc_hash_folder folder = grant_folder(&caller->id, role, path);
    struct fc_hash_files files = {};
    if (fc_hash_folder_has(home, &folder, participant))
        return FC_OK;
    enum fc_err err = fc_hash_folder_list(home, &folder, &files);
    free(files.files);
    if (err == FC_OK && files.count >= FC_CALLER_PARTICIPANTS_MAX)
        err = FC_E_BOUND;
    if (err != FC_OK)
        return err;
    return write_grant(home, &folder, caller, participant, now_ms);
}

enum fc_err fc_grant_revoke(const struct fc_home *home, const struct fc_grant *grant)
{
    char path[FOLDER_BYTES];
    struct fc_hash_folder folder = grant_folder(&grant->user, grant->role, path);
    char *file = fc_hash_folder_path(home, &folder, &grant->participant);
    if (!file)
        return FC_E_NOMEM;
    enum fc_err err = fc_file_remove(file);
    free(file);
    return err;
}

bool fc_grant_has(const struct fc_home *home, const struct fc_hash *user,
                  const struct fc_hash *participant, enum fc_grant_role role)
{
    char path[FOLDER_BYTES];
    const struct fc_hash_folder folder = grant_folder(user, role, path);
    return fc_hash_folder_has(home, &folder, participant);
}

static void read_text(const struct fc_json_value *value, const char *key,
                      char field[FC_CALLER_TEXT_BYTES])
{
    const char *text = fc_json_get_text(value, key);
    fc_caller_set_text(field, fc_span_str(text ? text : ""));
}

/* The file's name alone confers the role. If its content is damaged, the grant is listed without
 * the user's details. */
static void read_details(const struct fc_home *home, const struct fc_hash_folder *folder,
                         struct fc_grant *grant)
{
    struct fc_json_value *value = fc_hash_folder_read_json(home, folder, &grant->participant);
    if (fc_json_get_uint(value, "created_ms", &grant->created_ms) == FC_OK) {
        read_text(value, "issuer", grant->issuer);
        read_text(value, "subject", grant->subject);
        read_text(value, "name", grant->name);
    }
    fc_json_free(value);
}

static enum fc_err list_role(const struct fc_home *home, const struct fc_hash *user,
                             enum fc_grant_role role, struct fc_grant **grants, size_t *count)
{
    char path[FOLDER_BYTES];
    struct fc_hash_folder folder = grant_folder(user, role, path);
    struct fc_hash_files files = {};
    enum fc_err err = fc_hash_folder_list(home, &folder, &files);
    for (size_t i = 0; err == FC_OK && i < files.count; i++) {
        if (!fc_list_room_of(*grants, *count)) {
            err = FC_E_NOMEM;
            break;
        }
        struct fc_grant *grant = &(*grants)[(*count)++];
        *grant = (struct fc_grant){.role = role, .user = *user, .participant = files.files[i].name};
        read_details(home, &folder, grant);
    }
    free(files.files);
    return err;
}

enum fc_err fc_grant_list_for_user(const struct fc_home *home, const struct fc_hash *user,
                                   struct fc_grant **grants, size_t *count)
{
    enum fc_err err = FC_OK;
    for (enum fc_grant_role role = 0; role < FC_GRANT_ROLES && err == FC_OK; role++)
        err = list_role(home, user, role, grants, count);
    return err;
}

enum fc_err fc_grant_apply(const struct fc_home *home, struct fc_caller *caller)
{
    struct fc_grant *grants = nullptr;
    size_t count = 0;
    enum fc_err err = fc_grant_list_for_user(home, &caller->id, &grants, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        if (grants[i].role == FC_GRANT_PUBLISHER)
            err = fc_caller_add_participant(caller, &grants[i].participant);
        else if (grants[i].role == FC_GRANT_READER)
            err = fc_caller_add_reader_role(caller, &grants[i].participant);
        if (caller->method == FC_CALLER_TOKEN && grants[i].name[0])
            memcpy(caller->name, grants[i].name, sizeof caller->name);
    }
    free(grants);
    return err;
}

enum fc_err fc_grant_list(const struct fc_home *home, struct fc_grant **grants, size_t *count)
{
    static const struct fc_hash_folder users = {.path = "grants", .suffix = ""};
    struct fc_hash_files files = {};
    *grants = nullptr;
    *count = 0;
    enum fc_err err = fc_hash_folder_list(home, &users, &files);
    for (size_t i = 0; err == FC_OK && i < files.count; i++)
        err = fc_grant_list_for_user(home, &files.files[i].name, grants, count);
    free(files.files);
    if (err != FC_OK) {
        free(*grants);
        *grants = nullptr;
        *count = 0;
    }
    return err;
}
