#include "node/state/pending/uploads.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/util/os/file.h"

/* A file is named ID-VERSION-HEAD-PREVIOUS. Each block in it follows a header, which has its own
 * length and that of its plain bytes. */
enum {
    ID_DIGITS = 64,
    VERSION_DIGITS = 16,
    NAME_BYTES = (3 * (64 + 1)) + VERSION_DIGITS + 1,
    PATH_BYTES = sizeof "uploads/" + 64 + 1 + NAME_BYTES,
    HEADER_BYTES = 8,
};

/* -- names ------------------------------------------------------------------------------------- */

static bool parse_name(const char *name, struct fc_upload_version *out)
{
    struct fc_span rest = fc_span_str(name);
    uint8_t version[8];
    (void)fc_span_take(&rest, '-');
    if (!fc_span_unhex(fc_span_take(&rest, '-'), version, sizeof version) ||
        !fc_span_unhex(fc_span_take(&rest, '-'), out->head.b, sizeof out->head.b) ||
        !fc_span_unhex(rest, out->previous.b, sizeof out->previous.b))
        return false;
    out->version = fc_get_be64(version);
    return true;
}

/* The caller frees it. NULL: no memory. */
static char *path_of(const struct fc_upload *upload, const struct fc_upload_version *version)
{
    char path[PATH_BYTES];
    (void)snprintf(path, sizeof path, "uploads/%s/%s-%016" PRIx64 "-%s-%s",
                   fc_hex_of(&upload->participant), fc_hex_of(&upload->id), version->version,
                   fc_hex_of(&version->head), fc_hex_of(&version->previous));
    return fc_home_path(upload->home, path);
}

/* Lists the files of all the member's uploads. */
static enum fc_err list_files(const struct fc_upload *upload, struct fc_directory *out)
{
    char folder[PATH_BYTES];
    (void)snprintf(folder, sizeof folder, "uploads/%s", fc_hex_of(&upload->participant));
    return fc_home_list(upload->home, folder, "*", out);
}

static bool belongs_to(const struct fc_upload *upload, const struct fc_directory_entry *file)
{
    return strncmp(file->name, fc_hex_of(&upload->id), ID_DIGITS) == 0;
}

enum fc_err fc_upload_list(const struct fc_upload *upload, struct fc_upload_versions *out)
{
    struct fc_directory files = {};
    const enum fc_err err = list_files(upload, &files);
    out->count = 0;
    for (size_t i = 0; i < files.count && out->count < FC_UPLOAD_FILES_MAX; i++)
        if (belongs_to(upload, &files.entries[i]) &&
            parse_name(files.entries[i].name, &out->list[out->count]))
            out->count++;
    fc_directory_finish(&files);
    return err;
}

/* -- reading ----------------------------------------------------------------------------------- */

/* The whole blocks at the start of a file. A crash may have left a torn one behind them. */
struct extent {
    off_t file_bytes;
    uint64_t plain_bytes;
};

static struct extent measure(int fd)
{
    struct extent extent = {};
    struct stat status;
    uint8_t header[HEADER_BYTES];
    if (fstat(fd, &status) != 0)
        return extent;
    while (pread(fd, header, sizeof header, extent.file_bytes) == sizeof header) {
        const off_t end = extent.file_bytes + HEADER_BYTES + fc_get_be32(header);
        if (end > status.st_size || fc_get_be32(header) == 0)
            break;
        extent.file_bytes = end;
        extent.plain_bytes += fc_get_be32(header + 4);
    }
    return extent;
}

uint64_t fc_upload_received(const struct fc_upload *upload, const struct fc_upload_version *version)
{
    char *path = path_of(upload, version);
    const int fd = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    free(path);
    if (fd < 0)
        return 0;
    const uint64_t received = measure(fd).plain_bytes;
    close(fd);
    return received;
}

enum fc_err fc_upload_read(const struct fc_upload *upload, const struct fc_upload_version *version,
                           struct fc_codec *codec, size_t bytes_max, struct fc_buf *out)
{
    struct fc_buf file = {};
    char *path = path_of(upload, version);
    /* Blocks that do not compress are larger than their plain bytes. */
    enum fc_err err = path ? fc_file_read(path, 2 * bytes_max, &file) : FC_E_NOMEM;
    free(path);
    const size_t start = out->len;
    for (size_t at = 0; err == FC_OK && file.len - at >= HEADER_BYTES;) {
        const uint32_t block_bytes = fc_get_be32(file.data + at);
        at += HEADER_BYTES;
        if (block_bytes == 0 || block_bytes > file.len - at)
            break;
        err = fc_block_unpack(codec, fc_span(file.data + at, block_bytes),
                              bytes_max - (out->len - start), out);
        at += block_bytes;
    }
    fc_buf_finish(&file);
    return err == FC_E_BOUND || err == FC_E_MISSING ? FC_E_FORMAT : err;
}

/* -- writing ----------------------------------------------------------------------------------- */

void fc_upload_remove(const struct fc_upload *upload, const struct fc_upload_version *version)
{
    struct fc_directory files = {};
    (void)list_files(upload, &files);
    for (size_t i = 0; i < files.count; i++) {
        struct fc_upload_version found;
        const bool is_named = !version || (parse_name(files.entries[i].name, &found) &&
                                           fc_hash_eq(&found.head, &version->head));
        if (belongs_to(upload, &files.entries[i]) && is_named)
            (void)unlink(files.entries[i].path);
    }
    fc_directory_finish(&files);
}

struct usage {
    uint64_t files, bytes;
};

static bool is_within(struct usage usage, uint64_t quota_bytes)
{
    return usage.files <= FC_UPLOAD_FILES_MAX &&
           usage.bytes <= quota_bytes + (usage.files * FC_OPS_BYTES_MAX);
}

static enum fc_err make_room(const struct fc_upload *upload, size_t bytes, uint64_t quota_bytes)
{
    struct fc_directory files = {};
    struct usage own = {.bytes = bytes}, all = own;
    const enum fc_err err = list_files(upload, &files);
    for (size_t i = 0; i < files.count; i++) {
        struct stat status = {};
        (void)stat(files.entries[i].path, &status);
        all = (struct usage){all.files + 1, all.bytes + (uint64_t)status.st_size};
        if (belongs_to(upload, &files.entries[i]))
            own = (struct usage){own.files + 1, own.bytes + (uint64_t)status.st_size};
    }
    const bool own_fits = is_within(own, quota_bytes);
    if (!own_fits || !is_within(all, quota_bytes))
        for (size_t i = 0; i < files.count; i++)
            if (belongs_to(upload, &files.entries[i]) != own_fits)
                (void)unlink(files.entries[i].path);
    fc_directory_finish(&files);
    if (err != FC_OK)
        return err;
    return own_fits ? FC_OK : FC_E_QUOTA;
}

/* Creates the file and its two folders if necessary. */
static int open_for_writing(char *path)
{
    char *member_end = strrchr(path, '/');
    *member_end = 0;
    char *uploads_end = strrchr(path, '/');
    *uploads_end = 0;
    (void)mkdir(path, 0700);
    *uploads_end = '/';
    (void)mkdir(path, 0700);
    *member_end = '/';
    return open(path, O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
}

enum fc_err fc_upload_append(const struct fc_upload *upload,
                             const struct fc_upload_version *version, struct fc_span block,
                             uint32_t plain_bytes, uint64_t quota_bytes)
{
    char *path = path_of(upload, version);
    if (!path)
        return FC_E_NOMEM;
    const int fd = open_for_writing(path);
    enum fc_err err = fd >= 0 ? FC_OK : fc_file_error(errno);
    free(path);
    if (err != FC_OK)
        return err;

    uint8_t header[HEADER_BYTES];
    fc_put_be32(header, (uint32_t)block.len);
    fc_put_be32(header + 4, plain_bytes);
    err = make_room(upload, sizeof header + block.len, quota_bytes);
    if (err == FC_OK && ftruncate(fd, measure(fd).file_bytes) != 0)
        err = fc_file_error(errno);
    if (err == FC_OK)
        err = fc_file_write_all(fd, fc_span(header, sizeof header));
    if (err == FC_OK)
        err = fc_file_write_all(fd, block);
    close(fd);
    return err;
}

/* -- expiry ------------------------------------------------------------------------------------ */

/* A date far ahead counts as old too, or a clock that was set back would keep the file. */
static bool is_recent(const char *path, uint64_t now_ms)
{
    struct stat status;
    return stat(path, &status) == 0 &&
           llabs((long long)(now_ms / 1000) - status.st_mtime) < FC_UPLOAD_IDLE_HOURS_MAX * 3600LL;
}

static void sweep_member(const struct fc_directory_entry *folder, struct fc_replica *replica,
                         uint64_t now_ms)
{
    struct fc_directory files = {};
    struct fc_hash participant = {};
    struct fc_participant member;
    struct fc_feed feed = {};
    const bool is_member =
        fc_span_unhex(fc_span_str(folder->name), participant.b, sizeof participant.b) &&
        fc_ledger_participant(fc_replica_ledger(replica), &participant, &member) == FC_OK;
    if (fc_replica_feed_kept(replica, &participant, &feed) != FC_OK)
        feed.version = 0;
    (void)fc_directory_list_if_any(folder->path, "*", &files);
    bool is_active = false;
    for (size_t i = 0; i < files.count && is_member; i++)
        is_active = is_active || is_recent(files.entries[i].path, now_ms);
    for (size_t i = 0; i < files.count; i++) {
        struct fc_upload_version version;
        if (!is_active || !parse_name(files.entries[i].name, &version) ||
            version.version <= feed.version)
            (void)unlink(files.entries[i].path);
    }
    fc_directory_finish(&files);
    (void)rmdir(folder->path); /* fails unless it is empty */
}

void fc_uploads_sweep(const struct fc_home *home, struct fc_replica *replica, uint64_t now_ms)
{
    struct fc_directory folders = {};
    (void)fc_home_list(home, "uploads", FC_DIRECTORY_VISIBLE, &folders);
    for (size_t i = 0; i < folders.count; i++)
        sweep_member(&folders.entries[i], replica, now_ms);
    fc_directory_finish(&folders);
}
