#include "node/state/access/audit_log.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/util/json/json.h"
#include "store/util/os/file.h"

enum series { SIGNED_IN, ANONYMOUS };
static const char *const series_names[] = {"signed-in", "anonymous"};

/* Generation 0 is the newest file. */
static void format_log_path(const struct fc_home *home, const char *series, int generation,
                            char path[PATH_MAX])
{
    if (generation == 0)
        (void)snprintf(path, PATH_MAX, "%s/audit/%s.log", home->path, series);
    else
        (void)snprintf(path, PATH_MAX, "%s/audit/%s.log.%d", home->path, series, generation);
}

static void put_hash(struct fc_json *json, const char *name, const struct fc_hash *hash)
{
    if (fc_hash_is_zero(hash))
        fc_json_null(json, name);
    else
        fc_json_hash(json, name, hash);
}

static void put_access(struct fc_json *json, const struct fc_audit_access *access)
{
    if (!memchr(access->roles, true, sizeof access->roles))
        return;
    fc_json_object(json, "access");
    put_hash(json, "user", &access->user);
    fc_json_text(json, "name", access->name);
    for (size_t i = 0; i < FC_GRANT_ROLES; i++)
        fc_json_bool(json, fc_grant_role_names[i], access->roles[i]);
    fc_json_end(json);
}

static enum fc_err format_event(const struct fc_audit_event *event, struct fc_buf *line)
{
    static const char *const methods[] = {[FC_CALLER_ANONYMOUS] = "anonymous",
                                          [FC_CALLER_TOKEN] = "token",
                                          [FC_CALLER_OIDC] = "oidc"};
    static const struct fc_caller nobody;
    const struct fc_caller *caller = event->caller ? event->caller : &nobody;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_time(json, "time", event->time_ms); /* first: fc_audit_read merges by it */
    fc_json_text(json, "by", event->caller ? methods[caller->method] : "operator");
    fc_json_bool(json, "session", caller->session);
    put_hash(json, "user", &caller->id);
    fc_json_text(json, "issuer", caller->issuer[0] ? caller->issuer : nullptr);
    fc_json_text(json, "subject", caller->subject[0] ? caller->subject : nullptr);
    fc_json_text(json, "name", caller->name[0] ? caller->name : nullptr);
    fc_json_text(json, "method", event->method);
    fc_json_text(json, "path", event->path);
    put_hash(json, "participant", &event->participant);
    put_hash(json, "key_hash", &event->key);
    fc_json_uint(json, "status", event->status);
    put_access(json, &event->access);
    fc_json_end(json);

    enum fc_err err = fc_json_write(json, line);
    fc_json_destroy(json);
    fc_buf_append(line, "\n", 1);
    if (err != FC_OK)
        return err;
    return fc_buf_check(line);
}

static void rotate(const struct fc_home *home, const char *series)
{
    char from[PATH_MAX], to[PATH_MAX];
    for (int generation = FC_AUDIT_FILES_KEPT - 1; generation > 0; generation--) {
        format_log_path(home, series, generation - 1, from);
        format_log_path(home, series, generation, to);
        (void)rename(from, to); /* older generations may not exist yet */
    }
}

/* A line that a full disk cut short is removed, so that it does not spoil the next one. */
static enum fc_err append_line(const struct fc_home *home, const char *series, struct fc_span line)
{
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/audit", home->path);
    (void)mkdir(path, 0700);
    format_log_path(home, series, 0, path);
    int fd = open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600);
    if (fd < 0)
        return fc_file_error(errno);

    off_t size = lseek(fd, 0, SEEK_END);
    enum fc_err err = fc_file_write_all(fd, line);
    if (err != FC_OK && size >= 0 && ftruncate(fd, size) != 0)
        err = FC_E_IO;
    close(fd);
    if (size >= FC_AUDIT_FILE_BYTES_MAX)
        rotate(home, series);
    return err;
}

enum fc_err fc_audit_append(const struct fc_home *home, const struct fc_audit_event *event)
{
    static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER; /* guards the log files */
    struct fc_buf line = {};
    enum fc_err err = format_event(event, &line);
    if (err == FC_OK) {
        const bool anonymous = event->caller && event->caller->method == FC_CALLER_ANONYMOUS;
        pthread_mutex_lock(&mutex);
        err =
            append_line(home, series_names[anonymous ? ANONYMOUS : SIGNED_IN], fc_buf_span(&line));
        pthread_mutex_unlock(&mutex);
    }
    fc_buf_finish(&line);
    return err;
}

/* Reads the lines of one series, from its oldest file to its newest. */
struct cursor {
    const char *series;
    int generation; /* of the open file; counts down to 0 */
    FILE *file;
    char *line;
    size_t capacity;
    ssize_t len; /* length of `line`; negative once the series has ended */
};

/* NOLINTBEGIN(clang-analyzer-unix.Malloc): fc_audit_read frees both cursors' lines */
static enum fc_err read_next_line(const struct fc_home *home, struct cursor *cursor)
{
    char path[PATH_MAX];
    for (;;) {
        cursor->len = cursor->file ? getline(&cursor->line, &cursor->capacity, cursor->file) : -1;
        if (cursor->len > 0 || cursor->generation == 0)
            return cursor->file && ferror(cursor->file) ? FC_E_IO : FC_OK;

        if (cursor->file)
            (void)fclose(cursor->file);
        format_log_path(home, cursor->series, --cursor->generation, path);
        cursor->file = fopen(path, "re");
        if (!cursor->file && errno != ENOENT)
            return FC_E_IO;
    }
}

/* At least one cursor must have a line. Lines begin with their time, so they compare as text. */
static struct cursor *older_cursor(struct cursor *a, struct cursor *b)
{
    if (a->len <= 0)
        return b;
    if (b->len <= 0)
        return a;
    return strcmp(b->line, a->line) < 0 ? b : a;
}

enum fc_err fc_audit_read(const struct fc_home *home, void (*visit)(void *ctx, struct fc_span line),
                          void *ctx)
{
    struct cursor cursors[2] = {{.series = series_names[0], .generation = FC_AUDIT_FILES_KEPT},
                                {.series = series_names[1], .generation = FC_AUDIT_FILES_KEPT}};
    enum fc_err err = read_next_line(home, &cursors[0]);
    if (err == FC_OK)
        err = read_next_line(home, &cursors[1]);

    while (err == FC_OK && (cursors[0].len > 0 || cursors[1].len > 0)) {
        struct cursor *older = older_cursor(&cursors[0], &cursors[1]);
        visit(ctx, fc_span(older->line, strcspn(older->line, "\n")));
        err = read_next_line(home, older);
    }

    for (size_t i = 0; i < 2; i++) {
        if (cursors[i].file)
            (void)fclose(cursors[i].file);
        free(cursors[i].line);
    }
    return err;
}
/* NOLINTEND(clang-analyzer-unix.Malloc) */
