#include "node/state/access/grant.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "node/state/pending/hash_folder.h"
#include "store/util/json/json.h"
#include "store/util/list.h"
#include "store/util/os/file.h"

enum { FOLDER_BYTES = sizeof "grants/" + 64 };

static struct fc_hash_folder folder_of(const struct fc_hash *user, enum fc_grant_role role,
                                       char path[FOLDER_BYTES])
{
    (void)snprintf(path, FOLDER_BYTES, "grants/%s", fc_hex_of(user));
    return (struct fc_hash_folder){.path = path,
                                   .suffix = role == FC_GRANT_READER ? ".read" : ".grant"};
}

static enum fc_err write_grant(const struct fc_home *home, const struct fc_hash_folder *folder,
                               const struct fc_caller *caller, const struct fc_hash *participant,
                               uint64_t now_ms)
{
    struct fc_buf bytes = {0};
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_text(json, "issuer", caller->issuer);
    fc_json_text(json, "subject", caller->subject);
    fc_json_text(json, "name", caller->name);
    fc_json_uint(json, "created_ms", now_ms);
    fc_json_end(json);
    enum fc_err err = fc_json_write(json, &bytes);
    if (err == FC_OK)
        err = fc_hash_folder_write(home, folder, participant, fc_buf_span(&bytes));
    fc_json_destroy(json);
    fc_buf_finish(&bytes);
    return err;
}

enum fc_err fc_grant_add(const struct fc_home *home, const struct fc_caller *caller,
                         const struct fc_hash *participant, enum fc_grant_role role,
                         uint64_t now_ms)
{
    char path[FOLDER_BYTES];
    struct fc_hash_folder folder = folder_of(&caller->id, role, path);
    struct fc_hash_files files = {0};
    if (fc_hash_folder_has(home, &folder, participant))
        return FC_OK;
    enum fc_err err = fc_hash_folder_list(home, &folder, &files);
    free(files.files);
    if (err == FC_OK && files.count >= FC_CALLER_PARTICIPANTS_MAX)
        err = FC_E_BOUND;
    return err == FC_OK ? write_grant(home, &folder, caller, participant, now_ms) : err;
}

enum fc_err fc_grant_revoke(const struct fc_home *home, const struct fc_grant *grant)
{
    char path[FOLDER_BYTES];
    struct fc_hash_folder folder = folder_of(&grant->user, grant->role, path);
    char *file = fc_hash_folder_path(home, &folder, &grant->participant);
    if (!file)
        return FC_E_NOMEM;
    enum fc_err err = fc_file_remove(file);
    free(file);
    return err;
}

static enum fc_err apply_role(const struct fc_home *home, enum fc_grant_role role,
                              struct fc_caller *caller)
{
    char path[FOLDER_BYTES];
    struct fc_hash_folder folder = folder_of(&caller->id, role, path);
    struct fc_hash_files files = {0};
    enum fc_err err = fc_hash_folder_list(home, &folder, &files);
    for (size_t i = 0; err == FC_OK && i < files.count; i++)
        err = role == FC_GRANT_READER ? fc_caller_add_reading(caller, &files.files[i].name)
                                      : fc_caller_add_participant(caller, &files.files[i].name);
    free(files.files);
    return err;
}

enum fc_err fc_grant_apply(const struct fc_home *home, struct fc_caller *caller)
{
    enum fc_err err = apply_role(home, FC_GRANT_PUBLISHER, caller);
    return err == FC_OK ? apply_role(home, FC_GRANT_READER, caller) : err;
}

static void read_text(const struct fc_json_value *value, const char *key,
                      char field[FC_CALLER_TEXT_BYTES])
{
    const char *text = fc_json_get_text(value, key);
    fc_caller_set_text(field, fc_span_str(text ? text : ""));
}

/* The file's name is the grant. If its content is damaged, the grant is listed without a name. */
static void read_details(const struct fc_home *home, const struct fc_hash_folder *folder,
                         struct fc_grant *grant)
{
    struct fc_buf bytes = {0};
    struct fc_json_value *value = NULL;
    if (fc_hash_folder_read(home, folder, &grant->participant, &bytes) == FC_OK &&
        fc_json_parse(fc_buf_span(&bytes), &value, NULL) == FC_OK &&
        fc_json_get_uint(value, "created_ms", &grant->created_ms) == FC_OK) {
        read_text(value, "issuer", grant->issuer);
        read_text(value, "subject", grant->subject);
        read_text(value, "name", grant->name);
    }
    fc_json_free(value);
    fc_buf_finish(&bytes);
}

static enum fc_err list_user(const struct fc_home *home, const struct fc_hash *user,
                             enum fc_grant_role role, struct fc_grant **grants, size_t *count)
{
    char path[FOLDER_BYTES];
    struct fc_hash_folder folder = folder_of(user, role, path);
    struct fc_hash_files files = {0};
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

enum fc_err fc_grant_list(const struct fc_home *home, struct fc_grant **grants, size_t *count)
{
    static const struct fc_hash_folder users = {.path = "grants", .suffix = ""};
    struct fc_hash_files files = {0};
    *grants = NULL;
    *count = 0;
    enum fc_err err = fc_hash_folder_list(home, &users, &files);
    for (size_t i = 0; err == FC_OK && i < files.count; i++) {
        err = list_user(home, &files.files[i].name, FC_GRANT_PUBLISHER, grants, count);
        if (err == FC_OK)
            err = list_user(home, &files.files[i].name, FC_GRANT_READER, grants, count);
    }
    free(files.files);
    if (err != FC_OK) {
        free(*grants);
        *grants = NULL;
        *count = 0;
    }
    return err;
}
