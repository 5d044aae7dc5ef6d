#include "node/state/home/counter.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/state/home/feed_skip.h"
#include "store/util/os/file.h"
#include "store/util/pack.h"

/* A file: length of what follows (4, big-endian), a canonical array [format, key, serial,
 * participant, version, head hash, head record, ops, [[H(key), salt, compressed, bytes], ...]],
 * BLAKE2b-256 of the array. Bytes after that are left from a longer predecessor. An erased delta
 * has empty ops and no contents; no release can apply it, so none can mistake it for a whole one.
 */
enum {
    FORMAT = 1,
    FILE_BYTES_MAX = 16 * 1024 * 1024,
    CONTENT_FIELDS = 4,
    FIELDS = 9,
    FRONT_BYTES = 128, /* have the head's hash, and every file has them */
    LOCK_ATTEMPTS = 2000,
    LOCK_PAUSE_US = 5000,
};

struct fc_counter {
    bool may_skip;
    struct fc_key key;
    char *path[2];
    int fd[2];
    unsigned current; /* which file holds `state` */
    struct fc_counter_state state;
    struct fc_buf bytes;         /* what the state's spans point into */
    struct fc_content *contents; /* the state's */
};

static struct fc_hash checksum(struct fc_span bytes)
{
    return fc_hash("fedcat.count.1", bytes);
}

static void write_state(const struct fc_key *key, const struct fc_counter_state *state,
                        struct fc_buf *out)
{
    size_t start = out->len;
    uint8_t *length = fc_buf_extend(out, 4);
    if (!length)
        return;
    fc_pack_array(out, FIELDS);
    fc_pack_uint(out, FORMAT);
    fc_pack_bin(out, fc_span(key->b, sizeof key->b));
    fc_pack_uint(out, state->serial);
    fc_pack_bin(out, fc_span(state->participant.b, 32));
    fc_pack_uint(out, state->version);
    fc_pack_bin(out, fc_span(state->head_hash.b, 32));
    fc_pack_bin(out, state->head_record);
    fc_pack_bin(out, state->ops);
    fc_pack_array(out, state->content_count);
    for (uint32_t i = 0; i < state->content_count; i++) {
        const struct fc_content *content = &state->contents[i];
        fc_pack_array(out, CONTENT_FIELDS);
        fc_pack_bin(out, fc_span(content->key_hash.b, 32));
        fc_pack_bin(out, fc_span(content->salt, FC_SALT_BYTES));
        fc_pack_uint(out, content->compressed);
        fc_pack_bin(out, content->bytes);
    }
    if (out->failed)
        return;
    fc_put_be32(out->data + start, (uint32_t)(out->len - start - 4));
    struct fc_hash sum = checksum(fc_span(out->data + start + 4, out->len - start - 4));
    fc_buf_append(out, sum.b, sizeof sum.b);
}

static enum fc_err parse_contents(struct fc_unpack *in, struct fc_counter_state *state,
                                  struct fc_content **contents)
{
    /* The header's count was held against the bytes that are left, so it bounds the memory. */
    state->content_count = fc_unpack_array(in, 0, FC_OPS_MAX);
    *contents = calloc(state->content_count ? state->content_count : 1, sizeof **contents);
    if (!*contents)
        return FC_E_NOMEM;
    state->contents = *contents;
    for (uint32_t i = 0; i < state->content_count && in->err == FC_OK; i++) {
        struct fc_content *content = &(*contents)[i];
        fc_unpack_array(in, CONTENT_FIELDS, CONTENT_FIELDS);
        fc_unpack_fixed(in, content->key_hash.b, 32);
        fc_unpack_fixed(in, content->salt, FC_SALT_BYTES);
        content->compressed = fc_unpack_uint(in, 1) == 1;
        content->bytes = fc_unpack_bin(in, FC_CONTENT_BYTES_MAX + 1024);
    }
    return FC_OK;
}

/* All that stands before the delta. */
static void parse_front(struct fc_unpack *in, const struct fc_key *key,
                        struct fc_counter_state *state)
{
    struct fc_key owner = {{0}};
    fc_unpack_array(in, FIELDS, FIELDS);
    if (fc_unpack_uint(in, UINT64_MAX) != FORMAT)
        fc_unpack_fail(in, FC_E_FORMAT);
    fc_unpack_fixed(in, owner.b, sizeof owner.b);
    state->serial = fc_unpack_uint(in, UINT64_MAX - 1);
    fc_unpack_fixed(in, state->participant.b, 32);
    state->version = fc_unpack_uint(in, UINT64_MAX);
    fc_unpack_fixed(in, state->head_hash.b, 32);
    if (!fc_key_eq(&owner, key))
        fc_unpack_fail(in, FC_E_FORMAT);
}

/* What lies between length and hash. */
static enum fc_err parse_body(struct fc_span body, const struct fc_key *key,
                              struct fc_counter_state *state, struct fc_content **contents)
{
    struct fc_unpack in;
    fc_unpack_init(&in, body);
    parse_front(&in, key, state);
    state->head_record = fc_unpack_bin(&in, FC_RECORD_BYTES_MAX);
    state->ops = fc_unpack_bin(&in, FC_OPS_BYTES_MAX);
    enum fc_err err = parse_contents(&in, state, contents);
    return err == FC_OK ? fc_unpack_end(&in) : err;
}

static struct fc_span body_of(struct fc_span bytes)
{
    return fc_span(bytes.data + 4, fc_get_be32(bytes.data));
}

enum fc_err fc_counter_parse(struct fc_span bytes, const struct fc_key *key,
                             struct fc_counter_state *state, struct fc_content **contents)
{
    *state = (struct fc_counter_state){0};
    *contents = NULL;
    if (bytes.len < 36 || fc_get_be32(bytes.data) > bytes.len - 36)
        return FC_E_FORMAT;
    struct fc_span body = body_of(bytes);
    struct fc_hash sum = checksum(body);
    if (memcmp(sum.b, body.data + body.len, sizeof sum.b) != 0)
        return FC_E_FORMAT;
    return parse_body(body, key, state, contents);
}

static char *counter_path(const char *key_path, unsigned which)
{
    char *path = NULL;
    return asprintf(&path, "%s.count%u", key_path, which) < 0 ? NULL : path;
}

enum fc_err fc_counter_create(const char *key_path, const struct fc_key *key)
{
    struct fc_counter_state zero = {0};
    struct fc_buf bytes = {0};
    char *path = counter_path(key_path, 0), *other = counter_path(key_path, 1);
    enum fc_err err = path && other ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK && access(other, F_OK) == 0)
        err = FC_E_KNOWN;
    write_state(key, &zero, &bytes);
    if (err == FC_OK)
        err = fc_buf_check(&bytes);
    if (err == FC_OK)
        err = fc_file_write(path, fc_buf_span(&bytes), 0600, true);
    fc_buf_finish(&bytes);
    free(path);
    free(other);
    return err;
}

enum fc_err fc_counter_replace(const char *key_path, const struct fc_key *key)
{
    enum fc_err err = FC_OK;
    for (unsigned i = 0; i < 2 && (err == FC_OK || err == FC_E_MISSING); i++) {
        char *path = counter_path(key_path, i);
        err = path ? fc_file_remove(path) : FC_E_NOMEM;
        free(path);
    }
    return err == FC_OK || err == FC_E_MISSING ? fc_counter_create(key_path, key) : err;
}

static bool lock_patiently(int fd, int operation)
{
    for (int i = 0; flock(fd, operation | LOCK_NB) != 0; i++) {
        if (errno != EWOULDBLOCK || i == LOCK_ATTEMPTS)
            return false;
        usleep(LOCK_PAUSE_US);
    }
    return true;
}

/* An eraser locks the key's directory for the moment that it holds a counter. A signer that finds
 * the counter locked waits for the directory, so that erasure never makes it fail. Returns the
 * locked directory, or -1. */
static int lock_directory(const char *path, int operation)
{
    char *copy = strdup(path);
    int fd = copy ? open(dirname(copy), O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;
    free(copy);
    if (fd >= 0 && !lock_patiently(fd, operation)) {
        close(fd);
        return -1;
    }
    return fd;
}

int fc_counter_lock_directory(const char *key_path)
{
    return lock_directory(key_path, LOCK_EX);
}

static enum fc_err lock_counter(const struct fc_counter *counter)
{
    if (flock(counter->fd[0], LOCK_EX | LOCK_NB) == 0)
        return FC_OK;
    return errno == EWOULDBLOCK ? FC_E_LOCKED : FC_E_IO;
}

/* Whether the key got another name between opening and locking. The second file is not here then. */
static bool was_renamed(const struct fc_counter *counter)
{
    struct stat locked, named;
    return fstat(counter->fd[0], &locked) != 0 || stat(counter->path[0], &named) != 0 ||
           locked.st_ino != named.st_ino;
}

static enum fc_err open_files(struct fc_counter *counter, bool erasing)
{
    counter->fd[0] = open(counter->path[0], O_RDWR | O_CLOEXEC);
    if (counter->fd[0] < 0) {
        /* made with the key: without it, this is a copy of the key */
        return errno == ENOENT ? FC_E_COUNTER : FC_E_IO;
    }
    enum fc_err err = lock_counter(counter);
    if (err == FC_E_LOCKED && !erasing) {
        int directory = lock_directory(counter->path[0], LOCK_SH);
        err = lock_counter(counter);
        if (directory >= 0)
            close(directory);
    }
    if (err != FC_OK)
        return err;
    if (was_renamed(counter))
        return FC_E_LOCKED;
    /* Only now: the previous holder of the lock may have created it. */
    counter->fd[1] = open(counter->path[1], O_RDWR | O_CLOEXEC);
    return counter->fd[1] >= 0 || errno == ENOENT ? FC_OK : FC_E_IO;
}

/* The state with what it points into, in place of the one before. */
static void take(struct fc_counter *counter, unsigned which, const struct fc_counter_state *state,
                 const struct fc_buf *bytes, struct fc_content *contents)
{
    fc_buf_finish(&counter->bytes);
    free(counter->contents);
    counter->bytes = *bytes;
    counter->contents = contents;
    counter->state = *state;
    counter->current = which;
}

static enum fc_err read_at(int fd, size_t offset, size_t len, struct fc_buf *out)
{
    uint8_t *at = fc_buf_extend(out, len);
    ssize_t got = 1;
    for (size_t done = 0; at && done < len && got > 0; done += got > 0 ? (size_t)got : 0)
        got = pread(fd, at + done, len - done, (off_t)(offset + done));
    return !at ? FC_E_NOMEM : got > 0 ? FC_OK : got == 0 ? FC_E_FORMAT : FC_E_IO;
}

/* The file without what is left behind it of a longer predecessor, which may be megabytes. */
static enum fc_err read_written(int fd, struct fc_buf *out)
{
    struct stat stat;
    if (fstat(fd, &stat) != 0)
        return FC_E_IO;
    enum fc_err err = read_at(fd, 0, 4, out);
    size_t rest = err == FC_OK ? fc_get_be32(out->data) + sizeof(struct fc_hash) : 0;
    if (err == FC_OK && (rest > FILE_BYTES_MAX || (off_t)rest > stat.st_size - 4))
        err = FC_E_FORMAT;
    return err == FC_OK ? read_at(fd, 4, rest, out) : err;
}

/* What a file claims in its first bytes, unchecked. */
static struct fc_counter_state claim_of(const struct fc_counter *counter, unsigned which)
{
    /* Else it is to be read in any case, and what is wrong to be said then. */
    const struct fc_counter_state unknown = {.serial = UINT64_MAX};
    struct fc_counter_state claim = {0};
    uint8_t front[FRONT_BYTES];
    struct fc_unpack in;
    int fd = counter->fd[which];
    if (fd < 0 || pread(fd, front, sizeof front, 0) != (ssize_t)sizeof front)
        return unknown;
    fc_unpack_init(&in, fc_span(front + 4, sizeof front - 4));
    parse_front(&in, &counter->key, &claim);
    return in.err == FC_OK ? claim : unknown;
}

/* Takes the one of the two that is whole and whose serial is higher. Each may have megabytes: the
 * other is not read where it does not even claim to be later. A head is stored only after its file
 * was synced, so the one that names it was whole. */
static enum fc_err load(struct fc_counter *counter, const struct fc_hash *stored)
{
    const struct fc_counter_state claims[2] = {claim_of(counter, 0), claim_of(counter, 1)};
    const unsigned later = claims[1].serial > claims[0].serial;
    if (stored && !fc_hash_is_zero(stored) && fc_hash_eq(&claims[later].head_hash, stored)) {
        counter->state = claims[later];
        counter->current = later;
        return FC_OK;
    }
    bool found = false;
    enum fc_err err = FC_OK;
    for (unsigned turn = 0; turn < 2 && err == FC_OK; turn++) {
        unsigned i = turn ^ later;
        struct fc_buf bytes = {0};
        struct fc_content *contents = NULL;
        struct fc_counter_state state;
        if (counter->fd[i] < 0 || (found && claims[i].serial < counter->state.serial))
            continue;
        err = read_written(counter->fd[i], &bytes);
        if (err == FC_OK)
            err = fc_counter_parse(fc_buf_span(&bytes), &counter->key, &state, &contents);
        if (err == FC_OK && (!found || state.serial > counter->state.serial)) {
            take(counter, i, &state, &bytes, contents);
            found = true;
            continue;
        }
        free(contents);
        fc_buf_finish(&bytes);
        err = err == FC_E_FORMAT ? FC_OK : err; /* a write that was cut off */
    }
    return err != FC_OK ? err : found ? FC_OK : FC_E_COUNTER;
}

enum fc_err fc_counter_open(const char *key_path, const struct fc_key *key, struct fc_counter **out)
{
    return fc_counter_open_after(key_path, key, NULL, out);
}

/* The key of the first file that is whole. If there is none, loading fails as it should. */
static enum fc_err learn_key(struct fc_counter *counter)
{
    enum fc_err err = FC_E_FORMAT;
    for (unsigned i = 0; i < 2 && err == FC_E_FORMAT && counter->fd[i] >= 0; i++) {
        struct fc_buf bytes = {0};
        struct fc_content *contents = NULL;
        struct fc_counter_state state;
        struct fc_unpack in;
        err = read_written(counter->fd[i], &bytes);
        if (err == FC_OK) {
            fc_unpack_init(&in, body_of(fc_buf_span(&bytes)));
            fc_unpack_array(&in, FIELDS, FIELDS);
            fc_unpack_uint(&in, UINT64_MAX);
            fc_unpack_fixed(&in, counter->key.b, sizeof counter->key.b);
            err = fc_counter_parse(fc_buf_span(&bytes), &counter->key, &state, &contents);
        }
        free(contents);
        fc_buf_finish(&bytes);
    }
    return err == FC_E_FORMAT ? FC_OK : err;
}

/* In place and never shorter, so that the sync has only data to write. */
static enum fc_err write_synced(struct fc_counter *counter, unsigned which, off_t offset,
                                struct fc_span bytes)
{
    /* An earlier attempt may have created the second file and failed before it synced the name. */
    bool fresh = counter->fd[which] < 0 || (which == 1 && counter->state.serial <= 1);
    if (counter->fd[which] < 0) {
        counter->fd[which] = open(counter->path[which], O_RDWR | O_CREAT | O_CLOEXEC, 0600);
        if (counter->fd[which] < 0)
            return fc_file_error(errno);
    }
    if (lseek(counter->fd[which], offset, SEEK_SET) != offset)
        return FC_E_IO;
    enum fc_err err = fc_file_write_all(counter->fd[which], bytes);
    if (err == FC_OK && fdatasync(counter->fd[which]) != 0)
        err = fc_file_error(errno);
    if (err == FC_OK && fresh)
        err = fc_file_sync_directory(counter->path[which]);
    return err;
}

/* `key` is NULL for an eraser, which takes the key from the files. */
static enum fc_err open_counter(const char *key_path, const struct fc_key *key,
                                const struct fc_hash *stored, bool only_reads,
                                struct fc_counter **out)
{
    *out = NULL;
    struct fc_counter *counter = calloc(1, sizeof *counter);
    if (!counter)
        return FC_E_NOMEM;
    if (key)
        counter->key = *key;
    counter->fd[0] = counter->fd[1] = -1;
    counter->path[0] = counter_path(key_path, 0);
    counter->path[1] = counter_path(key_path, 1);
    enum fc_err err = counter->path[0] && counter->path[1] ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK)
        err = open_files(counter, !key);
    if (err == FC_OK && !key)
        err = learn_key(counter);
    if (err == FC_OK)
        err = load(counter, stored);
    /* What was read may be in the page cache alone: its writer was killed, or its sync failed. A
     * failed sync leaves the pages marked clean, so they have to be written again. */
    if (err == FC_OK && !only_reads && counter->state.serial > 0 && counter->bytes.len > 0)
        err = write_synced(counter, counter->current, 0, fc_buf_span(&counter->bytes));
    if (err != FC_OK) {
        fc_counter_close(counter);
        return err;
    }
    *out = counter;
    return FC_OK;
}

static enum fc_err rename_part(const char *from, const char *to, const char *suffix)
{
    char *old_path = NULL, *new_path = NULL;
    if (asprintf(&old_path, "%s%s", from, suffix) < 0)
        return FC_E_NOMEM;
    enum fc_err err = asprintf(&new_path, "%s%s", to, suffix) < 0 ? FC_E_NOMEM : FC_OK;
    if (err == FC_OK) {
        err = rename(old_path, new_path) == 0 || errno == ENOENT ? FC_OK : FC_E_IO;
        free(new_path);
    }
    free(old_path);
    return err;
}

enum fc_err fc_counter_rename_key(const char *from, const char *to)
{
    /* The first counter file goes last: without it the key cannot sign under its new name. */
    static const char *const suffixes[] = {"", ".count1", ".count0"};
    char *first = counter_path(from, 0);
    if (!first)
        return FC_E_NOMEM;
    const int directory = lock_directory(first, LOCK_EX);
    const int fd = open(first, O_RDONLY | O_CLOEXEC);
    enum fc_err err = FC_OK;
    if (fd >= 0 && !lock_patiently(fd, LOCK_EX))
        err = FC_E_LOCKED;
    for (size_t i = 0; i < sizeof suffixes / sizeof suffixes[0] && err == FC_OK; i++)
        err = rename_part(from, to, suffixes[i]);
    if (err == FC_OK)
        err = fc_file_sync_directory(to);
    if (fd >= 0)
        close(fd);
    if (directory >= 0)
        close(directory);
    free(first);
    return err;
}

bool fc_counter_peek(const char *key_path, const struct fc_key *key, struct fc_counter_state *out)
{
    struct fc_counter counter = {.key = *key};
    bool found = false;
    for (unsigned i = 0; i < 2; i++) {
        char *path = counter_path(key_path, i);
        counter.fd[i] = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
        free(path);
        if (counter.fd[i] < 0)
            break; /* the second file is no counter without the first */
        struct fc_counter_state claim = claim_of(&counter, i);
        close(counter.fd[i]);
        if (claim.serial != UINT64_MAX && (!found || claim.serial > out->serial)) {
            *out = claim;
            found = true;
        }
    }
    return found;
}

bool fc_counter_peek_key(const char *key_path, struct fc_key *out)
{
    uint8_t front[FRONT_BYTES];
    char *path = counter_path(key_path, 0);
    const int fd = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    free(path);
    if (fd < 0)
        return false;
    const bool is_read = pread(fd, front, sizeof front, 0) == (ssize_t)sizeof front;
    close(fd);
    if (!is_read)
        return false;
    struct fc_unpack in;
    fc_unpack_init(&in, fc_span(front + 4, sizeof front - 4));
    fc_unpack_array(&in, FIELDS, FIELDS);
    fc_unpack_uint(&in, FORMAT);
    fc_unpack_fixed(&in, out->b, sizeof out->b);
    return in.err == FC_OK;
}

enum fc_err fc_counter_open_after(const char *key_path, const struct fc_key *key,
                                  const struct fc_hash *stored, struct fc_counter **out)
{
    return open_counter(key_path, key, stored, false, out);
}

enum fc_err fc_counter_open_to_read(const char *key_path, const struct fc_key *key,
                                    struct fc_counter **out)
{
    return open_counter(key_path, key, NULL, true, out);
}

void fc_counter_close(struct fc_counter *counter)
{
    if (!counter)
        return;
    for (unsigned i = 0; i < 2; i++) {
        if (counter->fd[i] >= 0)
            close(counter->fd[i]);
        free(counter->path[i]);
    }
    fc_buf_finish(&counter->bytes);
    free(counter->contents);
    free(counter);
}

const struct fc_counter_state *fc_counter_state(const struct fc_counter *counter)
{
    return &counter->state;
}

static enum fc_err check_skip(const struct fc_counter_state *last, const struct fc_head *head)
{
    if (last->serial == 0)
        return FC_OK;
    const bool is_far_ahead =
        fc_version_incarnation(head->version) > fc_version_incarnation(last->version) ||
        fc_skip_is_between(last->version, head->version);
    return is_far_ahead && fc_hash_eq(&last->participant, &head->participant) ? FC_OK : FC_E_COUNTER;
}

void fc_counter_allow_skip(struct fc_counter *counter)
{
    counter->may_skip = true;
}

/* Whether `head` may be signed next: it follows the last signed one, or opens a later incarnation.
 * FC_E_COUNTER. */
static enum fc_err check(const struct fc_counter *counter, const struct fc_head *head)
{
    const struct fc_counter_state *last = &counter->state;
    if (counter->may_skip)
        return check_skip(last, head);
    if (last->serial == 0)
        return fc_hash_is_zero(&head->previous) ? FC_OK : FC_E_COUNTER;
    if (!fc_hash_eq(&last->participant, &head->participant))
        return FC_E_COUNTER;
    if (fc_version_incarnation(head->version) > fc_version_incarnation(last->version))
        return fc_hash_is_zero(&head->previous) ? FC_OK : FC_E_COUNTER;
    bool follows =
        head->version == last->version + 1 && fc_hash_eq(&head->previous, &last->head_hash);
    return follows ? FC_OK : FC_E_COUNTER;
}

/* The caller has just made the signature, and verifying it would take three times as long. */
static bool names_signer(const struct fc_record *record, const struct fc_key *key)
{
    struct fc_signature signature;
    if (record->signature_count != 1)
        return false;
    fc_record_signature(record, 0, &signature);
    return fc_key_eq(&signature.signer, key);
}

enum fc_err fc_counter_advance(struct fc_counter *counter, struct fc_span head_record,
                               struct fc_span ops, const struct fc_content *contents,
                               uint32_t count)
{
    struct fc_record record;
    struct fc_head head;
    if (fc_record_parse(head_record, &record) != FC_OK || record.type != FC_RECORD_HEAD ||
        fc_head_parse(&record, &head) != FC_OK || !names_signer(&record, &counter->key)) {
        return FC_E_FORMAT;
    }
    enum fc_err err = check(counter, &head);
    counter->may_skip = false;
    if (err != FC_OK)
        return err;
    struct fc_counter_state next = {
        .serial = counter->state.serial + 1,
        .participant = head.participant,
        .version = head.version,
        .head_hash = record.hash,
        .head_record = head_record,
        .ops = ops,
        .contents = contents,
        .content_count = count,
    };
    struct fc_buf bytes = {0};
    unsigned which = 1 - counter->current;
    struct fc_content *parsed = NULL;
    write_state(&counter->key, &next, &bytes);
    err = count > FC_OPS_MAX || bytes.len > FILE_BYTES_MAX ? FC_E_BOUND : fc_buf_check(&bytes);
    /* Reading back what will be written proves that it can be read after a crash. */
    struct fc_counter_state check = {0};
    if (err == FC_OK)
        err = parse_body(body_of(fc_buf_span(&bytes)), &counter->key, &check, &parsed);
    if (err == FC_OK)
        err = write_synced(counter, which, 0, fc_buf_span(&bytes));
    if (err != FC_OK) {
        fc_buf_finish(&bytes);
        free(parsed);
        return err;
    }
    take(counter, which, &check, &bytes, parsed);
    return FC_OK;
}

struct fc_hash fc_counter_previous_head(const struct fc_counter_state *state)
{
    struct fc_record record;
    struct fc_head head;
    if (fc_record_parse(state->head_record, &record) != FC_OK ||
        fc_head_parse(&record, &head) != FC_OK)
        return (struct fc_hash){{0}};
    return head.previous;
}

bool fc_counter_is_erased(const struct fc_counter_state *state)
{
    return state->serial > 0 && state->ops.len == 0;
}

static bool is_longer(int fd, size_t len)
{
    struct stat status;
    return fd >= 0 && (fstat(fd, &status) != 0 || status.st_size > (off_t)len);
}

static enum fc_err truncate_synced(int fd, size_t len)
{
    return fd < 0 || (ftruncate(fd, (off_t)len) == 0 && fdatasync(fd) == 0) ? FC_OK
                                                                            : fc_file_error(errno);
}

static enum fc_err erase_earlier(struct fc_counter *counter, bool *changed)
{
    int current = counter->fd[counter->current], other = counter->fd[1 - counter->current];
    if (counter->bytes.len == 0)
        return FC_E_ARG; /* fc_counter_open_after did not read the file */
    if (!is_longer(current, counter->bytes.len) && !is_longer(other, 0))
        return FC_OK;
    *changed = true;
    enum fc_err err = truncate_synced(current, counter->bytes.len);
    return err == FC_OK ? truncate_synced(other, 0) : err;
}

enum fc_err fc_counter_erase_earlier(struct fc_counter *counter)
{
    bool changed = false;
    return erase_earlier(counter, &changed);
}

/* Writes the state without its delta into the empty file, then empties the current one. The front
 * goes last, because load() trusts a front that names a stored head. */
static enum fc_err erase_last(struct fc_counter *counter)
{
    struct fc_counter_state next = counter->state;
    struct fc_buf bytes = {0};
    unsigned which = 1 - counter->current;
    next.serial++;
    next.ops = fc_span_str("");
    next.content_count = 0;
    write_state(&counter->key, &next, &bytes);
    enum fc_err err = fc_buf_check(&bytes);
    if (err == FC_OK) {
        err = write_synced(counter, which, FRONT_BYTES,
                           fc_span(bytes.data + FRONT_BYTES, bytes.len - FRONT_BYTES));
    }
    if (err == FC_OK)
        err = write_synced(counter, which, 0, fc_span(bytes.data, FRONT_BYTES));
    fc_buf_finish(&bytes);
    return err == FC_OK ? truncate_synced(counter->fd[counter->current], 0) : err;
}

/* Opens the counter for a moment, during which signers wait. `result` NULL: changes nothing. */
static enum fc_err visit(const char *key_path, const struct fc_hash *stored,
                         struct fc_counter_state *last, struct fc_counter_erasure *result)
{
    struct fc_counter *counter = NULL;
    int directory = lock_directory(key_path, LOCK_EX);
    enum fc_err err = open_counter(key_path, NULL, NULL, !result, &counter);
    if (err == FC_OK) {
        const struct fc_counter_state *state = &counter->state;
        *last = (struct fc_counter_state){.serial = state->serial,
                                          .participant = state->participant,
                                          .version = state->version,
                                          .head_hash = state->head_hash};
    }
    if (err == FC_OK && result) {
        *result = (struct fc_counter_erasure){.has_contents = counter->state.content_count > 0};
        err = erase_earlier(counter, &result->changed);
        if (err == FC_OK && result->has_contents && stored &&
            fc_hash_eq(stored, &last->head_hash)) {
            err = erase_last(counter);
            *result = (struct fc_counter_erasure){.changed = true};
        }
    }
    fc_counter_close(counter);
    if (directory >= 0)
        close(directory);
    return err;
}

enum fc_err fc_counter_read_last(const char *key_path, struct fc_counter_state *last)
{
    return visit(key_path, NULL, last, NULL);
}

enum fc_err fc_counter_erase(const char *key_path, const struct fc_hash *stored,
                             struct fc_counter_erasure *result)
{
    struct fc_counter_state last;
    return visit(key_path, stored, &last, result);
}
