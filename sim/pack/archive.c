#include "sim/pack/archive.h"

#include <archive.h>
#include <archive_entry.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/output/rule.h"
#include "sim/sweep/checksum.h"
#include "sim/sweep/errors.h"
#include "sim/sweep/inputs.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

struct fc_archive {
    const char *path;
    char folder[128];           /* the one folder in the archive, named after its file */
    struct fc_output_file file; /* it gets the name `path` at the end */
    struct archive *tar;
    struct fc_buf sums; /* the text of SHA256SUMS so far */
    uint32_t files;
};

/* Prints libarchive's error, and returns false, as all the fc_fail functions do. */
static bool fail_tar(struct archive *tar, const char *path)
{
    const char *text = archive_error_string(tar);
    return fc_fail("%s: %s", path, text ? text : "the archive is damaged");
}

/* -- writing ---------------------------------------------------------------------------------- */

struct fc_archive *fc_archive_create(const char *path)
{
    struct fc_archive *archive = calloc(1, sizeof *archive);
    enum fc_err err = FC_E_NOMEM;
    if (archive)
        err = fc_output_file_open(path, fc_sim_output_rule("pack"), &archive->file);
    if (err != FC_OK) {
        (void)fc_fail_file(path, err);
        free(archive);
        return nullptr;
    }

    const char *slash = strrchr(path, '/'), *name = slash ? slash + 1 : path;
    archive->path = path;
    fc_archive_portable_name(name, archive->folder, sizeof archive->folder);
    char *ending = strstr(archive->folder, ".tar.gz");
    if (!ending)
        ending = strstr(archive->folder, ".tgz");
    if (ending)
        *ending = 0;

    struct archive *tar = archive_write_new();
    archive->tar = tar;
    /* Without times, the same results give the same bytes. */
    if (tar && archive_write_set_format_pax_restricted(tar) == ARCHIVE_OK &&
        archive_write_add_filter_gzip(tar) == ARCHIVE_OK &&
        archive_write_set_filter_option(tar, "gzip", "timestamp", nullptr) == ARCHIVE_OK &&
        archive_write_set_bytes_in_last_block(tar, 1) == ARCHIVE_OK &&
        archive_write_open_FILE(tar, archive->file.draft.stream) == ARCHIVE_OK)
        return archive;

    if (tar)
        (void)fail_tar(tar, path);
    else
        (void)fc_fail_memory();
    (void)fc_archive_close(archive, false);
    return nullptr;
}

static bool put_file(struct fc_archive *archive, const char *name, struct fc_span bytes)
{
    enum { YEAR_2000 = 946684800 }; /* tar warns about a time of zero */
    struct archive_entry *entry = archive_entry_new();
    char *path = fc_path_join(archive->folder, name);
    bool ok = (entry && path) || fc_fail_memory();
    if (ok) {
        archive_entry_set_pathname(entry, path);
        archive_entry_set_mode(entry, AE_IFREG | 0644);
        archive_entry_set_size(entry, (la_int64_t)bytes.len);
        archive_entry_set_mtime(entry, YEAR_2000, 0);
        ok = archive_write_header(archive->tar, entry) == ARCHIVE_OK;
        if (ok && bytes.len > 0)
            ok = archive_write_data(archive->tar, bytes.data, bytes.len) == (la_ssize_t)bytes.len;
        if (!ok)
            (void)fail_tar(archive->tar, archive->path);
    }
    archive_entry_free(entry);
    free(path);
    return ok;
}

bool fc_archive_add(struct fc_archive *archive, const char *name, struct fc_span bytes)
{
    struct fc_checksum sum = fc_checksum_of(bytes);
    struct fc_buf *sums = &archive->sums;
    size_t start = sums->len, digits = strlen(sum.hex);
    /* One file is reserved for SHA256SUMS. */
    if (bytes.len > FC_STUDY_FILE_BYTES_MAX || archive->files + 1 == FC_ARCHIVE_FILES_MAX)
        return fc_fail("%s: an archive holds at most %d files of up to 1 GiB each", name,
                       FC_ARCHIVE_FILES_MAX);
    fc_buf_format(sums, "%s  %s\n", sum.hex, name);
    if (sums->failed)
        return fc_fail_memory();

    /* Find out whether the name is in the archive already. Each line is a checksum and then the
     * name, so search the earlier lines for the new line without its checksum. */
    const uint8_t *same_name =
        memmem(sums->data, start, sums->data + start + digits, sums->len - start - digits);
    if (!same_name) {
        archive->files++;
        return put_file(archive, name, bytes);
    }
    sums->len = start; /* take the new line back */
    if (memcmp(same_name - digits, sum.hex, digits) != 0)
        return fc_fail("two different files would be stored as %s; rename one", name);
    return true;
}

bool fc_archive_close(struct fc_archive *archive, bool complete)
{
    bool ok = complete && put_file(archive, "SHA256SUMS", fc_buf_span(&archive->sums));
    if (ok && archive_write_close(archive->tar) != ARCHIVE_OK)
        ok = fail_tar(archive->tar, archive->path);
    archive_write_free(archive->tar);
    enum fc_err err = fc_output_file_close(&archive->file, ok);
    if (ok && err != FC_OK)
        ok = fc_fail_file(archive->path, err);
    fc_buf_finish(&archive->sums);
    free(archive);
    return ok;
}

/* -- unpacking -------------------------------------------------------------------------------- */

struct unpacker {
    struct archive *tar;
    const char *path, *into; /* the archive, and the folder to unpack it into */
    uint64_t bytes_left;
};

/* Creates the folders of a path that lie beyond its first `from` bytes. */
static bool make_parents(char *path, size_t from)
{
    for (char *slash = path + from; (slash = strchr(slash + 1, '/'));) {
        *slash = 0;
        bool ok = mkdir(path, 0777) == 0 || errno == EEXIST || fc_fail_file(path, FC_E_IO);
        *slash = '/';
        if (!ok)
            return false;
    }
    return true;
}

/* Counts what is really unpacked, since a header can claim any size. */
static bool copy_content(struct unpacker *unpacker, int fd, const char *target)
{
    uint8_t chunk[1 << 16];
    la_ssize_t len;
    while ((len = archive_read_data(unpacker->tar, chunk, sizeof chunk)) > 0) {
        if ((uint64_t)len > unpacker->bytes_left)
            return fc_fail("%s: the content is too large; if you trust it, raise --max-size",
                           unpacker->path);
        unpacker->bytes_left -= (uint64_t)len;
        enum fc_err err = fc_file_write_all(fd, fc_span(chunk, (size_t)len));
        if (err != FC_OK)
            return fc_fail_file(target, err);
    }
    return len == 0 || fail_tar(unpacker->tar, unpacker->path);
}

/* Writes the current entry, which is called `name`, to the new file `target`. */
static bool extract_file(struct unpacker *unpacker, const char *name, const char *target)
{
    int fd = open(target, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
    if (fd < 0)
        return fc_fail_file(name, FC_E_IO);
    bool ok = copy_content(unpacker, fd, target);
    if (close(fd) != 0 && ok)
        ok = fc_fail_file(target, FC_E_IO);
    return ok;
}

static bool unpack_entry(struct unpacker *unpacker, struct archive_entry *entry)
{
    enum { NAME_LEN = 400 }; /* which also limits the folders that one entry creates */
    const char *name = archive_entry_pathname(entry);
    mode_t type = archive_entry_filetype(entry);
    if (!name)
        name = "";
    else if (strncmp(name, "./", 2) == 0 && name[2] != 0)
        name += 2;

    if (!fc_archive_path_is_safe(name) || strlen(name) > NAME_LEN)
        return fc_fail("%s: refused: the path '%s' leaves the archive's folder or is too long",
                       unpacker->path, name);
    if (archive_entry_hardlink(entry) || (type != AE_IFREG && type != AE_IFDIR))
        return fc_fail("%s: refused: '%s' is a link or a special file", unpacker->path, name);
    /* A folder's entry is only validated. Folders are created when a file needs them. */
    if (type == AE_IFDIR)
        return archive_entry_size(entry) == 0 || fail_tar(unpacker->tar, unpacker->path);

    /* Strip the archive's top folder from the name. */
    const char *inside = strchr(name, '/');
    if (!inside)
        return fc_fail("%s: not an archive of `fedcat-sim pack`: '%s' is not in a folder",
                       unpacker->path, name);
    char *target = fc_path_join(unpacker->into, inside + 1);
    if (!target)
        return fc_fail_memory();
    bool ok = make_parents(target, strlen(unpacker->into)) && extract_file(unpacker, name, target);
    free(target);
    return ok;
}

bool fc_archive_unpack(const char *path, const char *into, uint64_t bytes_max)
{
    struct unpacker unpacker = {archive_read_new(), path, into, bytes_max};
    struct archive *tar = unpacker.tar;
    if (!tar)
        return fc_fail_memory();

    bool ok = true;
    if (access(path, R_OK) != 0)
        ok = fc_fail_file(path, FC_E_IO);
    else if (archive_read_support_format_tar(tar) != ARCHIVE_OK ||
             archive_read_support_filter_gzip(tar) != ARCHIVE_OK ||
             archive_read_open_filename(tar, path, 1 << 16) != ARCHIVE_OK)
        ok = fail_tar(tar, path);

    for (uint32_t entries = 0; ok; entries++) {
        struct archive_entry *entry;
        int status = archive_read_next_header(tar, &entry);
        if (status == ARCHIVE_EOF)
            break;
        if (entries == FC_ARCHIVE_FILES_MAX)
            ok = fc_fail("%s: refused: more than %d files", path, FC_ARCHIVE_FILES_MAX);
        else if (status != ARCHIVE_OK)
            ok = fail_tar(tar, path);
        else
            ok = unpack_entry(&unpacker, entry);
    }
    archive_read_free(tar);
    return ok;
}

/* -- names ------------------------------------------------------------------------------------ */

void fc_archive_portable_name(const char *name, char *out, size_t size)
{
    size_t len = strlen(name);
    snprintf(out, size, "%s", len >= size ? name + len - size + 1 : name); /* keep the ending */
    for (char *at = out; *at; at++)
        if (!strchr("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_+-.", *at) ||
            (at == out && (*at == '.' || *at == '-')))
            *at = '_';
}

bool fc_archive_path_is_safe(const char *path)
{
    if (path[0] == '/' || path[0] == 0)
        return false;
    while (*path) {
        size_t len = strcspn(path, "/");
        if (len == 2 && strncmp(path, "..", 2) == 0)
            return false;
        path += len;
        if (*path == '/')
            path++;
    }
    return true;
}
