#include "store/util/os/output_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "store/util/crypto.h"

#define MARK_ATTRIBUTE "user.fedcat.output"

enum { LINKS_FOLLOWED = 40 }; /* as in the kernel */

/* -- paths ------------------------------------------------------------------------------------- */

static enum fc_err fail_with(int error)
{
    errno = error;
    return fc_file_error(error);
}

/* The length of the path up to and including its last slash. */
static int folder_len(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash ? (int)(slash - path) + 1 : 0;
}

/* Returns the open descriptor that `path` names, or -1. */
static int descriptor_of(const char *path)
{
    static const char *const folders[] = {"/dev/fd/", "/proc/self/fd/"};
    if (strcmp(path, "-") == 0)
        return STDOUT_FILENO;
    for (size_t i = 0; i < sizeof folders / sizeof folders[0]; i++) {
        const size_t len = strlen(folders[i]);
        char *end = nullptr;
        if (strncmp(path, folders[i], len) != 0)
            continue;
        const long number = strtol(path + len, &end, 10);
        if (end > path + len && *end == '\0' && number >= 0 && number <= INT_MAX)
            return (int)number;
    }
    return -1;
}

/* Neither a regular file, nor a name that one could get. */
static bool is_stream(const char *path)
{
    struct stat status;
    return descriptor_of(path) >= 0 || (stat(path, &status) == 0 && !S_ISREG(status.st_mode));
}

/* Unlike realpath, this follows a link to a file that does not exist yet. It stops at a descriptor,
 * because the file behind /dev/stdout is the shell's, and may be open for appending. */
static enum fc_err follow_links(const char *path, char out[PATH_MAX])
{
    if (snprintf(out, PATH_MAX, "%s", path) >= PATH_MAX)
        return fail_with(ENAMETOOLONG);
    for (int i = 0; i < LINKS_FOLLOWED; i++) {
        char target[PATH_MAX];
        const ssize_t len = is_stream(out) ? -1 : readlink(out, target, sizeof target);
        if (len <= 0)
            return FC_OK;
        const size_t start = target[0] == '/' ? 0 : (size_t)folder_len(out);
        if (start + (size_t)len >= PATH_MAX)
            return fail_with(ENAMETOOLONG);
        memcpy(out + start, target, (size_t)len);
        out[start + (size_t)len] = '\0';
    }
    return fail_with(ELOOP);
}

/* -- marks ------------------------------------------------------------------------------------- */

static enum fc_err hash_file(const char *path, struct fc_hash *out)
{
    uint8_t block[32768];
    struct fc_hasher hasher;
    FILE *file = fopen(path, "re");
    if (!file)
        return fc_file_error(errno);
    fc_hasher_init(&hasher, "fedcat.output");
    for (size_t len = sizeof block; len == sizeof block;) {
        len = fread(block, 1, sizeof block, file);
        fc_hasher_add(&hasher, fc_span(block, len));
    }
    const int error = ferror(file) ? EIO : 0;
    (void)fclose(file);
    *out = fc_hasher_end(&hasher);
    return error ? fail_with(error) : FC_OK;
}

static struct fc_hash mark_of(const struct fc_output_rule *rule, const struct fc_hash *contents)
{
    return fc_hash2("fedcat.output", fc_span(contents->b, sizeof contents->b),
                    fc_span_str(rule->command));
}

static bool name_mark_file(const char *path, char out[PATH_MAX])
{
    const int len = folder_len(path);
    return snprintf(out, PATH_MAX, "%.*s.%s.fedcat", len, path, path + len) < PATH_MAX;
}

static bool has_mark(const char *path, struct fc_hash mark)
{
    char name[PATH_MAX];
    struct fc_hash found;
    struct fc_buf bytes = {};
    if (getxattr(path, MARK_ATTRIBUTE, found.b, sizeof found.b) == sizeof found.b)
        return fc_hash_eq(&found, &mark);
    const bool matches = name_mark_file(path, name) &&
                         fc_file_read(name, sizeof mark.b, &bytes) == FC_OK &&
                         fc_span_eq(fc_buf_span(&bytes), fc_span(mark.b, sizeof mark.b));
    fc_buf_finish(&bytes);
    return matches;
}

/* Marks `file`, which is about to be called `path`. A failure costs only a needless copy later. */
static void set_mark(const char *file, const char *path, struct fc_hash mark, unsigned mode)
{
    char name[PATH_MAX];
    if (setxattr(file, MARK_ATTRIBUTE, mark.b, sizeof mark.b, 0) != 0 && name_mark_file(path, name))
        (void)!fc_file_write(name, fc_span(mark.b, sizeof mark.b), mode, false);
}

void fc_output_file_mark(const char *path, struct fc_output_rule rule)
{
    char real[PATH_MAX];
    struct fc_hash contents;
    if (follow_links(path, real) == FC_OK && !is_stream(real) &&
        hash_file(real, &contents) == FC_OK)
        set_mark(real, real, mark_of(&rule, &contents), rule.mode);
}

/* -- the old file ------------------------------------------------------------------------------ */

struct old_file {
    bool has_contents, needs_copy;
    struct fc_hash contents;
};

/* `path` has no links to follow. */
static enum fc_err inspect(const char *path, const struct fc_output_rule *rule,
                           struct old_file *old)
{
    struct stat status;
    *old = (struct old_file){};
    if (is_stream(path) || stat(path, &status) != 0 || status.st_size == 0)
        return FC_OK;
    const enum fc_err err = hash_file(path, &old->contents);
    if (err != FC_OK)
        return err;
    old->has_contents = true;
    if (rule->old == FC_OLD_UNKNOWN)
        old->needs_copy = !has_mark(path, mark_of(rule, &old->contents));
    else
        old->needs_copy = rule->old == FC_OLD_NEEDED;
    return FC_OK;
}

/* Gives the old file a second name, `copy`. Without hard links, it loses the first. An earlier copy
 * serves if it is equal and `*is_new` is then false. If it was edited, the next name is tried. */
static enum fc_err link_copy(const char *path, const struct old_file *old, char copy[PATH_MAX],
                             bool *is_new)
{
    for (struct fc_hash name = old->contents;; name = fc_sha256(fc_span(name.b, sizeof name.b))) {
        struct stat status;
        struct fc_hash found;
        char hex[9];
        fc_hex(name.b, 4, hex);
        if (snprintf(copy, PATH_MAX, "%s.%s.bak", path, hex) >= PATH_MAX)
            return fail_with(ENAMETOOLONG);
        *is_new = lstat(copy, &status) != 0;
        if (*is_new)
            break;
        if (S_ISREG(status.st_mode) && hash_file(copy, &found) == FC_OK &&
            fc_hash_eq(&found, &old->contents))
            return FC_OK;
    }
    if (link(path, copy) != 0 && (errno == EEXIST || rename(path, copy) != 0))
        return fc_file_error(errno);
    return fc_file_sync_directory(copy);
}

/* Applies the rule. `next` is the hash of the new contents, or NULL. */
static enum fc_err keep_old(const char *path, const struct fc_output_rule *rule,
                            const struct fc_hash *next)
{
    char copy[PATH_MAX];
    struct old_file old;
    bool is_new = false;
    enum fc_err err = inspect(path, rule, &old);
    if (err != FC_OK || !old.needs_copy || (next && fc_hash_eq(next, &old.contents)))
        return err;
    err = link_copy(path, &old, copy, &is_new);
    if (err == FC_OK)
        rule->kept(rule, path, copy);
    return err;
}

static enum fc_err unlink_if_any(const char *path)
{
    return unlink(path) == 0 || errno == ENOENT ? FC_OK : fc_file_error(errno);
}

enum fc_err fc_output_file_remove(const char *path, struct fc_output_rule rule)
{
    char real[PATH_MAX], mark_file[PATH_MAX];
    enum fc_err err = follow_links(path, real);
    if (err != FC_OK || is_stream(real))
        return err;
    err = keep_old(real, &rule, nullptr);
    if (err == FC_OK && name_mark_file(real, mark_file))
        (void)unlink(mark_file);
    return err == FC_OK ? unlink_if_any(real) : err;
}

/* -- whole files ------------------------------------------------------------------------------- */

static enum fc_err open_descriptor(int descriptor, FILE **stream)
{
    const int fd = fcntl(descriptor, F_DUPFD_CLOEXEC, 0);
    *stream = fd < 0 ? nullptr : fdopen(fd, "w");
    if (*stream)
        return FC_OK;
    const int error = errno;
    if (fd >= 0)
        close(fd);
    return fail_with(error);
}

enum fc_err fc_output_file_open(const char *path, struct fc_output_rule rule,
                                struct fc_output_file *file)
{
    *file = (struct fc_output_file){.rule = rule};
    enum fc_err err = follow_links(path, file->path);
    if (err != FC_OK)
        return err;
    if (descriptor_of(file->path) < 0)
        return fc_file_draft_open(file->path, &file->draft);
    err = open_descriptor(descriptor_of(file->path), &file->draft.stream);
    if (err == FC_OK)
        file->draft.fd = fileno(file->draft.stream);
    return err;
}

/* Marks the finished draft, and keeps the file that it will replace. */
static enum fc_err prepare_replacement(const struct fc_output_file *file)
{
    const struct fc_file_draft *draft = &file->draft;
    struct fc_hash contents;
    if (fflush(draft->stream) != 0)
        return fc_file_error(errno);
    if (ferror(draft->stream))
        return FC_E_IO;
    enum fc_err err = hash_file(draft->beside, &contents);
    if (err == FC_OK)
        err = keep_old(file->path, &file->rule, &contents);
    if (err == FC_OK)
        set_mark(draft->beside, file->path, mark_of(&file->rule, &contents), file->rule.mode);
    return err;
}

enum fc_err fc_output_file_close(struct fc_output_file *file, bool is_complete)
{
    const enum fc_err err = is_complete && file->draft.beside ? prepare_replacement(file) : FC_OK;
    const int error = errno;
    const enum fc_err closed =
        fc_file_draft_close(&file->draft, file->rule.mode, is_complete && err == FC_OK);
    if (err == FC_OK && is_complete)
        return closed;
    errno = error;
    return err;
}

enum fc_err fc_output_file_write(const char *path, struct fc_output_rule rule, struct fc_span bytes)
{
    struct fc_output_file file;
    enum fc_err err = fc_output_file_open(path, rule, &file);
    if (err != FC_OK)
        return err;
    err = fc_file_write_all(file.draft.fd, bytes);
    const enum fc_err closed = fc_output_file_close(&file, err == FC_OK);
    return err == FC_OK ? closed : err;
}

/* -- logs -------------------------------------------------------------------------------------- */

static enum fc_err move_to_copy(struct fc_output_log *log)
{
    char copy[PATH_MAX];
    struct old_file old;
    bool is_new = false;
    enum fc_err err = inspect(log->path, &log->rule, &old);
    if (err != FC_OK || !old.has_contents)
        return err;
    err = link_copy(log->path, &old, copy, &is_new);
    if (err != FC_OK)
        return err;
    if (old.needs_copy)
        log->rule.kept(&log->rule, log->path, copy);
    else if (is_new)
        memcpy(log->earlier, copy, strlen(copy) + 1);
    return unlink_if_any(log->path);
}

enum fc_err fc_output_log_open(const char *path, struct fc_output_rule rule, bool appends,
                               struct fc_output_log *log)
{
    char real[PATH_MAX];
    *log = (struct fc_output_log){.rule = rule};
    enum fc_err err = follow_links(path, real);
    if (err != FC_OK)
        return err;
    if (descriptor_of(real) >= 0)
        return open_descriptor(descriptor_of(real), &log->stream);
    if (!is_stream(real))
        memcpy(log->path, real, strlen(real) + 1);
    if (log->path[0] && !appends)
        err = move_to_copy(log);
    if (err != FC_OK)
        return err;
    log->stream = fopen(real, "ae");
    return log->stream ? FC_OK : fc_file_error(errno);
}

enum fc_err fc_output_log_close(struct fc_output_log *log, bool is_complete)
{
    if (!log->stream)
        return FC_OK;
    const bool was_written = !ferror(log->stream);
    const enum fc_err err = fclose(log->stream) == 0 ? FC_OK : fc_file_error(errno);
    const int error = errno;
    log->stream = nullptr;
    if (err == FC_OK && was_written && log->path[0])
        fc_output_file_mark(log->path, log->rule);
    if (log->earlier[0] && err == FC_OK && was_written && is_complete)
        (void)unlink(log->earlier);
    else if (log->earlier[0])
        log->rule.kept(&log->rule, log->path, log->earlier);
    errno = error;
    return err;
}
