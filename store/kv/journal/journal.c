/* The journal tracks the commits from the current base to the latest, with the place of each one's
 * record. A new record names as its base the latest commit that the syncer has made durable. The
 * commits before that base are then released, and the space of their records is reused.
 *
 * A commit that cannot get a record, for example because it is too large, bypasses the journal: the
 * store syncs it itself. If a record was written but its commit failed, the record is "in doubt",
 * and must be invalidated before anything else is committed. */
#include "store/kv/journal/journal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "store/kv/journal/syncer.h"
#include "store/util/os/path.h"

/* The file is extended with zeros: syncs are fastest on blocks that were written before. */
enum { GROWTH_BYTES = 128 * 1024 };

/* With less free disk space, commits bypass the journal, because replaying them after a crash needs
 * space. */
enum { FREE_BYTES_MIN = 64 * 1024 * 1024 };

/* The space for one batch, which is contiguous. It is a little under half of the file, so that one
 * batch can be synced while the next grows. */
enum { BATCH_BYTES = FC_JOURNAL_FILE_BYTES_MAX / 16 * 7 };

struct commit {
    struct fc_journal_state state;
    void *pin;          /* NULL if pinning failed; it then never becomes a base */
    size_t offset, len; /* of its record in the file */
};

struct fc_journal {
    struct fc_journal_store store;
    struct fc_syncer syncer;
    int fd; /* of the journal file, or -1 if there is none */
    size_t file_bytes;
    /* The mark in the store's file. After a failed write of the mark, it is the higher of the old
     * and the new one, since either may be on disk. */
    enum fc_journal_mark mark;
    /* commits[0] is the base that the latest record names, and the others are all later commits, in
     * order. `count` is 0 if the store synced its last commit itself. */
    struct commit commits[FC_JOURNAL_COMMITS_MAX + 1];
    uint32_t count;
    /* The commit between fc_journal_begin and fc_journal_end. Its `len` is 0 if it is not
     * journalled. */
    struct commit next;
    uint32_t next_base;   /* the index in `commits` of its record's base */
    bool in_doubt;        /* the record of `next` may be on disk but was not committed */
    bool bypass_next;     /* a commit failed: the next bypasses the journal */
    int sticky_error;     /* a sync or the file's removal failed: the state on disk is unknown */
    struct fc_buf blocks; /* the encoded record of `next` */
    /* The deferred commits, which will become one commit of the store's file. Each has a record,
     * called a part. An empty closing part is added just before the store commits them. */
    struct batch {
        size_t offset, len; /* of its parts in the file */
        uint16_t parts;     /* 0 if there is no batch */
        bool full;          /* only the closing part may still be added */
        bool closed;        /* the closing part is on disk */
    } batch;
};

static int open_journal_file(const char *dir, int flags, int *fd)
{
    char *path = fc_path_join(dir, "journal");
    *fd = path ? open(path, flags | O_CLOEXEC | O_NOFOLLOW, 0600) : -1;
    int rc = *fd < 0 ? errno : 0;
    free(path);
    return rc;
}

static int write_synced(int fd, struct fc_span bytes, size_t offset)
{
    for (size_t done = 0; done < bytes.len;) {
        ssize_t wrote = pwrite(fd, bytes.data + done, bytes.len - done, (off_t)(offset + done));
        if (wrote < 0 && errno != EINTR)
            return errno;
        if (wrote > 0)
            done += (size_t)wrote;
    }
    return fdatasync(fd) == 0 ? 0 : errno;
}

static int write_zeros(int fd, size_t offset, size_t len)
{
    uint8_t *zeros = calloc(1, len);
    int rc = zeros ? write_synced(fd, fc_span(zeros, len), offset) : ENOMEM;
    free(zeros);
    return rc;
}

/* Writes the mark into the store's file. Call it only while the syncer has no work, because the
 * kernel reports a failed sync to one caller alone. */
static int set_mark(struct fc_journal *journal, enum fc_journal_mark mark, bool sync)
{
    int rc = journal->store.mark(journal->store.fd, mark);
    if (rc == 0 && sync && fdatasync(journal->store.fd) != 0)
        rc = errno;
    /* A failed write may still have reached the disk, so remember the higher mark. */
    if (rc == 0 || mark > journal->mark)
        journal->mark = mark;
    if (rc != 0)
        journal->sticky_error = rc;
    return rc;
}

/* Marks the store, then creates the journal file. Syncing the mark also makes durable a store that
 * was just copied here, and is about to become a base. */
static int create_file(struct fc_journal *journal)
{
    if (set_mark(journal, FC_JOURNAL_IDLE, true) != 0)
        return journal->sticky_error;

    journal->fd = -1;
    journal->file_bytes = 0;
    int dir = open(journal->store.dir, O_RDONLY | O_CLOEXEC);
    if (dir < 0)
        return errno;

    int fd = -1;
    int rc = open_journal_file(journal->store.dir, O_RDWR | O_CREAT, &fd);
    if (rc == 0 && fsync(dir) != 0) {
        rc = errno;
        close(fd);
    }
    close(dir);
    if (rc == 0)
        journal->fd = fd;
    return rc;
}

/* Creates or extends the file to at least `end` bytes. Returns false if that fails, or if the disk
 * is nearly full. */
static bool ensure_file_size(struct fc_journal *journal, size_t end)
{
    struct statvfs disk;
    if (fstatvfs(journal->store.fd, &disk) != 0 ||
        (uint64_t)disk.f_bavail * disk.f_frsize < FREE_BYTES_MIN)
        return false;
    if (end > FC_JOURNAL_FILE_BYTES_MAX || (journal->fd < 0 && create_file(journal) != 0))
        return false;
    if (end <= journal->file_bytes)
        return true;

    size_t bytes = (end + GROWTH_BYTES - 1) / GROWTH_BYTES * GROWTH_BYTES;
    if (write_zeros(journal->fd, journal->file_bytes, bytes - journal->file_bytes) != 0)
        return false;
    journal->file_bytes = bytes;
    return true;
}

static int read_file(int fd, struct fc_buf *file)
{
    struct stat stat;
    if (fstat(fd, &stat) != 0)
        return errno;
    size_t len =
        stat.st_size < FC_JOURNAL_FILE_BYTES_MAX ? (size_t)stat.st_size : FC_JOURNAL_FILE_BYTES_MAX;
    if (len > 0 && !fc_buf_extend(file, len))
        return ENOMEM;

    for (size_t done = 0; done < len;) {
        ssize_t got = pread(fd, file->data + done, len - done, (off_t)done);
        if (got == 0)
            return EIO;
        if (got < 0 && errno != EINTR)
            return errno;
        if (got > 0)
            done += (size_t)got;
    }
    return 0;
}

int fc_journal_read(const char *dir, struct fc_journal_left *contents)
{
    struct fc_buf file = {};
    int fd;
    *contents = (struct fc_journal_left){};
    int rc = open_journal_file(dir, O_RDONLY, &fd);
    if (rc != 0)
        return rc == ENOENT ? 0 : rc;
    rc = read_file(fd, &file);
    close(fd);
    if (rc == 0 && fc_journal_records_read(fc_buf_span(&file), contents) != FC_OK)
        rc = ENOMEM;
    fc_buf_finish(&file);
    return rc;
}

/* Truncates and syncs the file first: it may reappear after a power cut, but its records must
 * not. */
int fc_journal_remove(const char *dir)
{
    int fd;
    int rc = open_journal_file(dir, O_WRONLY, &fd);
    if (rc != 0)
        return rc == ENOENT ? 0 : rc;
    if (ftruncate(fd, 0) != 0 || fsync(fd) != 0)
        rc = errno;
    close(fd);
    char *path = rc == 0 ? fc_path_join(dir, "journal") : nullptr;
    if (path)
        unlink(path);
    free(path);
    return rc;
}

struct fc_journal *fc_journal_create(const struct fc_journal_store *store)
{
    struct fc_journal *journal = calloc(1, sizeof *journal);
    if (!journal)
        return nullptr;
    journal->store = *store;
    journal->fd = -1;
    fc_syncer_init(&journal->syncer, store->fd);
    return journal;
}

/* Unpins the first `count` commits, and removes them from the list. */
static void release_commits(struct fc_journal *journal, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        if (journal->commits[i].pin)
            journal->store.unpin(journal->commits[i].pin);
    journal->count -= count;
    memmove(journal->commits, journal->commits + count, journal->count * sizeof *journal->commits);
}

void fc_journal_destroy(struct fc_journal *journal)
{
    if (!journal)
        return;
    fc_syncer_finish(&journal->syncer);
    release_commits(journal, journal->count);
    if (journal->fd >= 0)
        close(journal->fd);
    fc_buf_finish(&journal->blocks);
    free(journal);
}

static int pin_last_commit(const struct fc_journal *journal, struct commit *commit)
{
    int rc = journal->store.pin(journal->store.ctx, &commit->state, &commit->pin);
    if (rc != 0)
        commit->pin = nullptr;
    return rc;
}

/* Returns the index of the latest commit that is pinned and complete on disk. */
static uint32_t best_base(const struct fc_journal *journal)
{
    uint64_t synced = fc_syncer_last_synced(&journal->syncer);
    uint32_t base = journal->count - 1;
    while (base > 0 &&
           (!journal->commits[base].pin || journal->commits[base].state.number > synced))
        base--;
    return base;
}

/* Returns the first offset at which `len` bytes overlap no record that recovery would need. The
 * record of the base, commits[0], is not needed. */
static size_t find_free_offset(const struct fc_journal *journal, size_t len)
{
    size_t offset = 0;
    for (uint32_t i = 1; i < journal->count; i++) {
        const struct commit *commit = &journal->commits[i];
        if (offset < commit->offset + commit->len && commit->offset < offset + len) {
            offset = commit->offset + commit->len;
            i = 0; /* check all records again at the new offset */
        }
    }
    return offset;
}

/* Chooses a base, and encodes the next record into `journal->blocks`. `part` is its number in the
 * batch, or 0 for an ordinary commit. Returns false if the commit cannot be journalled. */
static bool encode_record(struct fc_journal *journal, const struct fc_buf *changes, uint16_t part)
{
    if (changes->failed || journal->bypass_next)
        return false;

    /* If the list is empty, the store's last commit becomes the base. */
    if (journal->count == 0) {
        if (pin_last_commit(journal, &journal->commits[0]) != 0)
            return false;
        journal->count = 1;
    }
    journal->next_base = best_base(journal);
    if (journal->count - journal->next_base > FC_JOURNAL_COMMITS_MAX)
        return false;

    uint64_t number = journal->commits[0].state.number + journal->count;
    fc_buf_clear(&journal->blocks);
    fc_journal_part_write(number, part, &journal->commits[journal->next_base].state,
                          fc_buf_span(changes), &journal->blocks);
    journal->next = (struct commit){.state.number = number};
    return !journal->blocks.failed;
}

/* Encodes the next commit's record and allocates space for it. Returns false if the commit must
 * bypass the journal. */
static bool prepare_record(struct fc_journal *journal, const struct fc_buf *changes)
{
    if (!encode_record(journal, changes, 0))
        return false;
    size_t offset = find_free_offset(journal, journal->blocks.len);
    if (!ensure_file_size(journal, offset + journal->blocks.len))
        return false;
    journal->next.offset = offset;
    journal->next.len = journal->blocks.len;
    return true;
}

/* Like prepare_record, for the batch's next part. Also reserves a block for the closing part. */
static bool prepare_part(struct fc_journal *journal, const struct fc_buf *changes)
{
    struct batch *batch = &journal->batch;
    if (batch->full || !encode_record(journal, changes, (uint16_t)(batch->parts + 1)))
        return false;
    if (batch->parts == 0)
        batch->offset = find_free_offset(journal, BATCH_BYTES);
    size_t len = batch->len + journal->blocks.len + FC_JOURNAL_BLOCK_BYTES;
    if (len > BATCH_BYTES || !ensure_file_size(journal, batch->offset + len))
        return false;
    journal->next.offset = batch->offset + batch->len;
    journal->next.len = journal->blocks.len;
    return true;
}

/* Makes sure that recovery will not replay the record in doubt, whose commit failed. Clears
 * `in_doubt` on success.
 *
 * Normally the record's first block is overwritten with zeros. That will not do for the journal's
 * only record: recovery takes the mark NEEDED without any record for damage. In that case the mark
 * is lowered to IDLE instead, so that recovery ignores the journal. */
static void invalidate_doubtful_record(struct fc_journal *journal)
{
    if (!journal->in_doubt)
        return;
    int rc;
    if (journal->count > 1 || journal->batch.parts > 0)
        rc = write_zeros(journal->fd, journal->next.offset, FC_JOURNAL_BLOCK_BYTES);
    else
        rc = set_mark(journal, FC_JOURNAL_IDLE, true);
    journal->in_doubt = rc != 0;
}

/* Syncs the store's file and removes the journal. The order of the steps makes a crash harmless at
 * any point: first all commits reach the disk, then the mark IDLE says that the journal is not
 * needed, then its file is removed, and finally the mark is cleared. */
int fc_journal_settle(struct fc_journal *journal)
{
    invalidate_doubtful_record(journal);
    if (journal->batch.parts > 0)
        return journal->sticky_error = EIO;

    int rc = fc_syncer_catch_up(&journal->syncer);
    /* Set the mark even if it is idle already, because it may not have been synced. */
    if (rc == 0 && journal->mark != FC_JOURNAL_NONE)
        rc = set_mark(journal, FC_JOURNAL_IDLE, true);
    if (rc == 0)
        rc = journal->sticky_error = fc_journal_remove(journal->store.dir);
    if (rc == 0 && journal->mark != FC_JOURNAL_NONE)
        rc = set_mark(journal, FC_JOURNAL_NONE, true);
    if (rc != 0)
        return rc;

    if (journal->fd >= 0)
        close(journal->fd);
    journal->fd = -1;
    journal->in_doubt = false;
    release_commits(journal, journal->count);
    return 0;
}

static int sticky_error(const struct fc_journal *journal)
{
    return journal->sticky_error ? journal->sticky_error : fc_syncer_error(&journal->syncer);
}

/* Prepares for a commit without a record. Earlier commits are synced first: if the store's own sync
 * failed, it would lose their pages too. The mark needs no sync here, because the store's sync
 * makes it durable before the commit is. */
static int prepare_bypass(struct fc_journal *journal)
{
    if (journal->sticky_error)
        return journal->sticky_error;
    int rc = fc_syncer_catch_up(&journal->syncer);
    if (rc == 0 && journal->mark == FC_JOURNAL_NEEDED)
        rc = set_mark(journal, FC_JOURNAL_IDLE, false);
    return rc;
}

/* Gets rid of a record that is in doubt. Without a batch, the whole journal is removed. A batch's
 * earlier parts must survive, so then only that record is erased. Returns 0 if the next record may
 * be written. */
static int resolve_doubtful_record(struct fc_journal *journal)
{
    if (journal->batch.parts == 0)
        return journal->in_doubt ? fc_journal_settle(journal) : sticky_error(journal);
    invalidate_doubtful_record(journal);
    return journal->in_doubt ? EIO : sticky_error(journal);
}

/* Writes and syncs the prepared record. The mark is raised to NEEDED only afterwards, so that
 * recovery never finds that mark without a record. */
static int write_next_record(struct fc_journal *journal)
{
    int rc = write_synced(journal->fd, fc_buf_span(&journal->blocks), journal->next.offset);
    if (rc == 0 && journal->mark != FC_JOURNAL_NEEDED)
        rc = set_mark(journal, FC_JOURNAL_NEEDED, true);
    return rc;
}

int fc_journal_defer(struct fc_journal *journal, const struct fc_buf *changes, bool *journalled)
{
    struct batch *batch = &journal->batch;
    *journalled = false;
    int rc = resolve_doubtful_record(journal);
    if (rc != 0 || !prepare_part(journal, changes))
        return rc;

    rc = write_next_record(journal);
    if (rc == 0) {
        batch->parts++;
        batch->len += journal->next.len;
        release_commits(journal, journal->next_base);
    } else if (batch->parts > 0) {
        /* The earlier parts were acknowledged and must stay. Erase this one, and accept no more. */
        batch->full = journal->in_doubt = true;
        invalidate_doubtful_record(journal);
    } else {
        fc_journal_end(journal, false);
    }
    *journalled = rc == 0;
    return rc;
}

/* Writes the batch's closing part. That has no changes, so it does no harm if the batch's commit
 * then fails. */
static int close_batch(struct fc_journal *journal)
{
    struct batch *batch = &journal->batch;
    if (batch->closed)
        return 0;
    batch->full = true;
    if (!encode_record(journal, &(struct fc_buf){},
                       (uint16_t)(FC_JOURNAL_PART_CLOSES + batch->parts + 1)))
        return ENOMEM;

    int rc = write_synced(journal->fd, fc_buf_span(&journal->blocks), batch->offset + batch->len);
    /* From here on, `next` stands for the whole batch. */
    journal->next.offset = batch->offset;
    journal->next.len = batch->len + journal->blocks.len;
    batch->closed = rc == 0;
    return rc;
}

/* Prepares for one of three kinds of commit. If there is a batch, the store is about to write it to
 * its file, and only the closing part is needed. Otherwise the commit gets a record of its own if
 * possible, and else bypasses the journal. */
int fc_journal_begin(struct fc_journal *journal, const struct fc_buf *changes, bool *journalled)
{
    *journalled = false;
    int rc = resolve_doubtful_record(journal);
    if (rc != 0)
        return rc;

    if (journal->batch.parts > 0) {
        rc = close_batch(journal);
        *journalled = rc == 0;
        return rc;
    }

    journal->next = (struct commit){};
    if (!prepare_record(journal, changes))
        return prepare_bypass(journal);
    rc = write_next_record(journal);
    if (rc != 0)
        fc_journal_end(journal, false);
    *journalled = rc == 0;
    return rc;
}

void fc_journal_end(struct fc_journal *journal, bool committed)
{
    bool journalled = journal->next.len > 0;
    /* A batch whose commit failed stays in the journal, to be tried again. */
    if (!committed && journal->batch.parts > 0)
        return;

    journal->batch = (struct batch){};
    journal->bypass_next = !committed;
    if (!committed) {
        /* Give up the journal: on a full disk, its pinned pages may be the only free space. If this
         * fails with a record in doubt, resolve_doubtful_record tries again before the next commit.
         */
        journal->in_doubt = journalled;
        (void)!fc_journal_settle(journal);
        return;
    }

    /* Release the commits before the new record's base, or all of them if the store has synced
     * itself. */
    release_commits(journal, journalled ? journal->next_base : journal->count);
    if (!journalled)
        return;
    /* A failure is harmless, because the base's pin also protects this commit's pages. */
    (void)pin_last_commit(journal, &journal->next);
    journal->commits[journal->count++] = journal->next;
    fc_syncer_schedule(&journal->syncer, journal->commits[0].state.number + journal->count - 1);
}

bool fc_journal_failed(const struct fc_journal *journal)
{
    /* While a record is in doubt, the store must not be reopened: recovery would replay that
     * record. */
    return sticky_error(journal) != 0 && !journal->in_doubt;
}
