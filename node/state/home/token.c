#include "node/state/home/token.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/os/clock.h"
#include "store/util/list.h"
#include "store/util/os/entropy.h"
#include "store/util/os/file.h"

enum { FILE_BYTES_MAX = 1024, SECRET_BYTES = 32, UNUSED_MS = 1000, NOTED_MS = 60000 };
static const char lead[] = "fedcat_", suffix[] = ".token", reads_mark[] = ",reads:";
const char *const fc_token_role_names[] = {"publisher", "governor", "applicant", "reader", NULL};

static struct fc_hash hash_of(struct fc_span text)
{
    return fc_hash("fedcat.token.1", text);
}

/* -- files ------------------------------------------------------------------------------------- */

static enum fc_err path_of(const struct fc_home *home, const char *name, char **path)
{
    *path = NULL;
    if (!fc_home_name_fits(name))
        return FC_E_ARG;
    return asprintf(path, "%s/tokens/%s%s", home->path, name, suffix) < 0 ? FC_E_NOMEM : FC_OK;
}

static enum fc_err write_file(const char *path, const struct fc_token *token,
                              const struct fc_hash *hash)
{
    char scope[65], text[FILE_BYTES_MAX];
    fc_hex(token->participant.b, 32, scope);
    bool plain = token->role == FC_TOKEN_PUBLISHER && !token->reads;
    const char *feeds = token->any ? "any" : scope;
    int len = snprintf(text, sizeof text, "fedcat-token %d\nscope %s%s%s\ncreated %llu\nhash %s\n",
                       plain ? 1 : 2, plain ? feeds : fc_token_role_names[token->role],
                       token->reads ? reads_mark : "", token->reads ? scope : "",
                       (unsigned long long)token->created_ms, fc_hex_of(hash));
    return fc_file_write(path, fc_span(text, (size_t)len), 0600, true);
}

static enum fc_err read_scope(char format, const char *scope, struct fc_token *token)
{
    if (format == '1') {
        token->any = strcmp(scope, "any") == 0;
        if (token->any)
            return FC_OK;
        return fc_unhex(scope, token->participant.b, 32);
    }
    const char *mark = strstr(scope, reads_mark), *id = mark ? mark + strlen(reads_mark) : "";
    const struct fc_span name = fc_span(scope, mark ? (size_t)(mark - scope) : strlen(scope));
    unsigned role = 0;
    while (fc_token_role_names[role] && !fc_span_eq(name, fc_span_str(fc_token_role_names[role])))
        role++;
    if (format != '2' || !fc_token_role_names[role])
        return FC_E_FORMAT;
    token->role = (enum fc_token_role)role;
    token->reads = mark != NULL;
    if (!mark)
        return role == FC_TOKEN_PUBLISHER ? FC_E_FORMAT : FC_OK;
    bool may_read = role == FC_TOKEN_PUBLISHER || role == FC_TOKEN_READER;
    return may_read && strlen(id) == 64 ? fc_unhex(id, token->participant.b, 32) : FC_E_FORMAT;
}

/* FC_E_PERMISSION (all the same read), FC_E_FORMAT, FC_E_MISSING, FC_E_IO. */
static enum fc_err read_file(const char *path, struct fc_token *token, struct fc_hash *hash)
{
    struct fc_buf bytes = {0};
    struct stat status;
    char format = 0, scope[97], digits[65];
    unsigned long long created;
    int used = 0;
    if (stat(path, &status) != 0)
        return fc_file_error(errno);
    enum fc_err err = fc_file_read(path, FILE_BYTES_MAX, &bytes);
    if (err == FC_OK) {
        fc_buf_append(&bytes, "", 1);
        err = fc_buf_check(&bytes);
    }
    if (err == FC_OK &&
        (sscanf((char *)bytes.data, "fedcat-token %c\nscope %96s\ncreated %llu\nhash %64s\n%n",
                &format, scope, &created, digits, &used) != 4 ||
         used == 0 || bytes.data[used] != 0)) {
        err = FC_E_FORMAT;
    }
    fc_buf_finish(&bytes);
    if (err != FC_OK)
        return err == FC_E_BOUND ? FC_E_FORMAT : err;
    token->created_ms = created;
    uint64_t touched_ms = (uint64_t)status.st_mtim.tv_sec * 1000;
    token->used_ms = touched_ms > created + UNUSED_MS ? touched_ms : 0;
    err = fc_unhex(digits, hash->b, 32);
    if (err == FC_OK) {
        token->hash = *hash;
        err = read_scope(format, scope, token);
    }
    return err == FC_OK && (status.st_mode & 077) ? FC_E_PERMISSION : err;
}

/* The NAME of "NAME.token"; false when the file is none. */
static bool name_of(const char *file, char name[FC_HOME_NAME_BYTES_MAX + 1])
{
    size_t len = strlen(file), end = sizeof suffix - 1;
    if (len <= end || len - end > FC_HOME_NAME_BYTES_MAX || strcmp(file + len - end, suffix) != 0)
        return false;
    memcpy(name, file, len - end);
    name[len - end] = 0;
    return fc_home_name_fits(name);
}

/* Calls back with the name of each token. */
static enum fc_err each(const struct fc_home *home, void *ctx,
                        enum fc_err (*found)(void *ctx, const struct fc_home *home,
                                             const char *name))
{
    struct fc_directory files;
    enum fc_err err = fc_home_list(home, "tokens", "*", &files);
    for (size_t i = 0; i < files.count && err == FC_OK; i++) {
        char name[FC_HOME_NAME_BYTES_MAX + 1];
        if (name_of(files.entries[i].name, name))
            err = found(ctx, home, name);
    }
    fc_directory_finish(&files);
    return err;
}

static enum fc_err read_named(const struct fc_home *home, const char *name, struct fc_token *token,
                              struct fc_hash *hash)
{
    char *path = NULL;
    *token = (struct fc_token){.any = false};
    snprintf(token->name, sizeof token->name, "%s", name);
    enum fc_err err = path_of(home, name, &path);
    if (err == FC_OK) {
        err = read_file(path, token, hash);
        free(path);
    }
    return err;
}

/* -- what is asked ----------------------------------------------------------------------------- */

static enum fc_err count_one(void *ctx, const struct fc_home *home, const char *name)
{
    unsigned *count = ctx;
    (void)home, (void)name;
    (*count)++;
    return FC_OK;
}

enum fc_err fc_token_new(const struct fc_home *home, struct fc_token *token,
                         char text[FC_TOKEN_TEXT_BYTES])
{
    uint8_t secret[SECRET_BYTES];
    char *path = NULL, *directory = NULL;
    unsigned count = 0;
    enum fc_err err = path_of(home, token->name, &path);
    if (err == FC_OK) {
        directory = fc_home_path(home, "tokens");
        err = directory ? FC_OK : FC_E_NOMEM;
    }
    if (err == FC_OK && mkdir(directory, 0700) != 0 && errno != EEXIST)
        err = fc_file_error(errno);
    if (err == FC_OK)
        err = each(home, &count, count_one);
    if (err == FC_OK && count >= FC_TOKENS_MAX)
        err = FC_E_BOUND;
    if (err == FC_OK)
        err = fc_entropy_fill(secret, sizeof secret);
    if (err == FC_OK) {
        memcpy(text, lead, sizeof lead);
        fc_hex(secret, sizeof secret, text + sizeof lead - 1);
        struct fc_token made = *token;
        made.created_ms = made.created_ms ? made.created_ms : fc_clock_wall_ms();
        token->hash = hash_of(fc_span_str(text));
        err = write_file(path, &made, &token->hash);
    }
    fc_wipe(secret, sizeof secret);
    free(directory);
    free(path);
    return err;
}

enum fc_err fc_token_revoke(const struct fc_home *home, const char *name)
{
    char *path = NULL;
    enum fc_err err = path_of(home, name, &path);
    if (err == FC_OK)
        err = fc_file_remove(path);
    free(path);
    return err;
}

struct listing {
    struct fc_token *tokens;
    size_t count;
};

static enum fc_err list_one(void *ctx, const struct fc_home *home, const char *name)
{
    struct listing *listing = ctx;
    struct fc_token token;
    struct fc_hash hash;
    enum fc_err err = read_named(home, name, &token, &hash);
    if (err == FC_E_MISSING)
        return FC_OK; /* revoked meanwhile */
    if (!fc_list_room_of(listing->tokens, listing->count))
        return FC_E_NOMEM;
    listing->tokens[listing->count] = token;
    listing->tokens[listing->count++].fault = err;
    return FC_OK;
}

static int by_name(const void *a, const void *b)
{
    return strcmp(((const struct fc_token *)a)->name, ((const struct fc_token *)b)->name);
}

enum fc_err fc_token_list(const struct fc_home *home, struct fc_token **tokens, size_t *count)
{
    struct listing listing = {.tokens = NULL};
    enum fc_err err = each(home, &listing, list_one);
    if (err != FC_OK) {
        free(listing.tokens);
        listing = (struct listing){0};
    }
    if (listing.count > 1)
        qsort(listing.tokens, listing.count, sizeof *listing.tokens, by_name);
    *tokens = listing.tokens;
    *count = listing.count;
    return err;
}

/* -- the index --------------------------------------------------------------------------------- */

/* Token names by hash, so that a request reads one file however many tokens there are. It only
 * says where to look, and is rebuilt when a token is not found and the directory may have changed.
 * The time of a search tells something of a hash, which does not help to guess a token. */
enum {
    INDEX_AGE_MS = 60000, /* a file that is edited in place does not change its directory */
    FINE_TICK_MS = 50,    /* two changes within one tick of the file system leave one time */
    COARSE_TICK_MS = 2000,
};
struct indexed {
    struct fc_hash hash;
    char name[FC_HOME_NAME_BYTES_MAX + 1];
};
static struct token_index {
    pthread_mutex_t mutex; /* guards the members below */
    struct indexed *rows;  /* sorted */
    size_t count;
    struct stat directory; /* as it was before it was read */
    uint64_t read_ms;
} known = {.mutex = PTHREAD_MUTEX_INITIALIZER};

static int by_hash(const void *a, const void *b)
{
    return memcmp(&((const struct indexed *)a)->hash, &((const struct indexed *)b)->hash,
                  sizeof(struct fc_hash));
}

static enum fc_err index_one(void *ctx, const struct fc_home *home, const char *name)
{
    struct token_index *index = ctx;
    struct fc_token token;
    struct indexed row;
    enum fc_err err = read_named(home, name, &token, &row.hash);
    if (err != FC_OK && err != FC_E_PERMISSION) {
        /* A file that could not be read just now is tried again with the next unknown token. */
        index->read_ms = err == FC_E_IO ? 0 : index->read_ms;
        return err == FC_E_NOMEM ? err : FC_OK;
    }
    if (!fc_list_room_of(index->rows, index->count))
        return FC_E_NOMEM;
    memcpy(row.name, token.name, sizeof row.name);
    index->rows[index->count++] = row;
    return FC_OK;
}

static bool is_current(const struct token_index *index, const struct stat *directory,
                       uint64_t now_ms)
{
    const struct timespec *was = &index->directory.st_ctim, *is = &directory->st_ctim;
    uint64_t changed_ms = (uint64_t)is->tv_sec * 1000 + (uint64_t)is->tv_nsec / 1000000;
    uint64_t tick_ms = is->tv_nsec ? FINE_TICK_MS : COARSE_TICK_MS;
    return index->directory.st_dev == directory->st_dev &&
           index->directory.st_ino == directory->st_ino && was->tv_sec == is->tv_sec &&
           was->tv_nsec == is->tv_nsec && now_ms - index->read_ms < INDEX_AGE_MS &&
           (index->read_ms > changed_ms + tick_ms || now_ms + tick_ms < changed_ms);
}

static enum fc_err refresh(struct token_index *index, const struct fc_home *home)
{
    struct stat directory;
    uint64_t now_ms = fc_clock_wall_ms();
    char *path = fc_home_path(home, "tokens");
    enum fc_err err = !path ? FC_E_NOMEM : stat(path, &directory) ? fc_file_error(errno) : FC_OK;
    free(path);
    if (err != FC_OK || is_current(index, &directory, now_ms))
        return err == FC_E_MISSING ? FC_OK : err;
    free(index->rows);
    index->rows = NULL;
    index->count = 0;
    index->directory = directory;
    index->read_ms = now_ms;
    err = each(home, index, index_one);
    index->read_ms = err == FC_OK ? index->read_ms : 0;
    if (index->count > 1)
        qsort(index->rows, index->count, sizeof *index->rows, by_hash);
    return err;
}

/* Reads the files that the index has for a hash: several, if one was copied. */
static enum fc_err look_up(const struct token_index *index, const struct fc_home *home,
                           const struct fc_hash *hash, struct fc_token *token)
{
    const struct indexed sought = {.hash = *hash};
    const struct indexed *row =
        index->count > 0 ? bsearch(&sought, index->rows, index->count, sizeof *row, by_hash) : NULL;
    enum fc_err result = FC_E_DENIED;
    while (row && row > index->rows && by_hash(row - 1, &sought) == 0)
        row--;
    for (; row && row < index->rows + index->count && by_hash(row, &sought) == 0 && result != FC_OK;
         row++) {
        struct fc_token found;
        struct fc_hash stored;
        enum fc_err err = read_named(home, row->name, &found, &stored);
        if ((err == FC_OK || err == FC_E_PERMISSION) && fc_hash_eq(&stored, hash)) {
            *token = found;
            result = err;
        }
    }
    return result;
}

/* The time of its file says when, without a write for each request; that of its making says that it
 * was not used yet. */
static void note_use(const struct fc_home *home, const struct fc_token *token)
{
    uint64_t now_ms = fc_clock_wall_ms(), least_ms = token->created_ms + UNUSED_MS + 1000;
    time_t seconds = (time_t)((now_ms > least_ms ? now_ms : least_ms) / 1000);
    const struct timespec times[2] = {{.tv_sec = seconds}, {.tv_sec = seconds}};
    char *path = NULL;
    bool noted = token->used_ms && now_ms < token->used_ms + NOTED_MS;
    if (!noted && path_of(home, token->name, &path) == FC_OK)
        (void)utimensat(AT_FDCWD, path, times, 0);
    free(path);
}

enum fc_err fc_token_check(const struct fc_home *home, struct fc_span text, struct fc_token *token)
{
    const struct fc_hash hash = hash_of(text);
    *token = (struct fc_token){.any = false};
    if (text.len != sizeof lead - 1 + 2 * SECRET_BYTES)
        return FC_E_DENIED;
    pthread_mutex_lock(&known.mutex);
    enum fc_err err = look_up(&known, home, &hash, token);
    if (err == FC_E_DENIED) {
        err = refresh(&known, home);
        err = err == FC_OK ? look_up(&known, home, &hash, token) : err;
    }
    pthread_mutex_unlock(&known.mutex);
    if (err == FC_OK)
        note_use(home, token);
    return err;
}

enum fc_err fc_token_read(const struct fc_home *home, const char *name, struct fc_token *token)
{
    return read_named(home, name, token, &token->hash);
}

enum fc_err fc_token_recheck(const struct fc_home *home, const char *name,
                             const struct fc_hash *hash, struct fc_token *token)
{
    struct fc_hash stored;
    if (read_named(home, name, token, &stored) != FC_OK || !fc_hash_eq(&stored, hash))
        return FC_E_DENIED;
    note_use(home, token);
    return FC_OK;
}
