#include "store/kv/journal/journal.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#include "store/util/os/path.h"
#include "store/util/thread.h"

/* The file is extended with zeros: syncs are fastest on blocks that were written before. */
enum { GROWTH_BYTES = 128 * 1024 };
/* With less free disk space, commits bypass the journal: a store cannot be opened without room to
 * replay them. */
enum { FREE_BYTES_LEAST = 64 * 1024 * 1024 };
/* A batch is contiguous. Two of them fit in the file, since one is synced while the next grows. */
enum { BATCH_BYTES = FC_JOURNAL_FILE_BYTES_MAX / 16 * 7 };

struct commit {
    struct fc_journal_state state;
    void *held;     /* NULL: too late to pin, so this one never becomes a base */
    size_t at, len; /* of its record in the file */
};

/* Background syncer: a thread that syncs the store's file when commits pause, so that the next one
 * finds the disk idle, or when many are unsynced.
 *
 * A failed sync may have dropped its pages, and the next sync would not report that, so the first
 * error is sticky. Errors come from errno. */

struct fc_syncer {
    int fd;
    struct fc_thread thread;
    pthread_mutex_t syncing; /* guards a sync and its result */
    pthread_mutex_t mutex;   /* guards the wait for `wake` */
    pthread_cond_t wake;
    atomic_bool ending;
    atomic_int failure;
    _Atomic uint64_t written, synced; /* numbers of commits */
};

enum { MOMENT_NS = 3 * 1000 * 1000, MANY_COMMITS = 16 };

static void syncer_init(struct fc_syncer *syncer, int fd)
{
    *syncer = (struct fc_syncer){.fd = fd,
                                 .syncing = PTHREAD_MUTEX_INITIALIZER,
                                 .mutex = PTHREAD_MUTEX_INITIALIZER,
                                 .wake = PTHREAD_COND_INITIALIZER};
}

static void wake(struct fc_syncer *syncer)
{
    pthread_mutex_lock(&syncer->mutex);
    pthread_cond_signal(&syncer->wake);
    pthread_mutex_unlock(&syncer->mutex);
}

/* pending commits are not synced */
static void syncer_finish(struct fc_syncer *syncer)
{
    syncer->ending = true;
    wake(syncer);
    fc_thread_join(&syncer->thread);
    pthread_cond_destroy(&syncer->wake);
    pthread_mutex_destroy(&syncer->mutex);
    pthread_mutex_destroy(&syncer->syncing);
}

static bool has_work(const struct fc_syncer *syncer)
{
    return syncer->synced < syncer->written && !syncer->failure;
}

/* Syncs pending commits now. */
static int syncer_catch_up(struct fc_syncer *syncer)
{
    pthread_mutex_lock(&syncer->syncing);
    if (has_work(syncer)) {
        uint64_t written = syncer->written;
        if (fdatasync(syncer->fd) == 0)
            syncer->synced = written;
        else
            syncer->failure = errno;
    }
    pthread_mutex_unlock(&syncer->syncing);
    return syncer->failure;
}

/* False when the thread should exit. */
static bool await_work(struct fc_syncer *syncer)
{
    pthread_mutex_lock(&syncer->mutex);
    while (!syncer->ending && !has_work(syncer))
        pthread_cond_wait(&syncer->wake, &syncer->mutex);
    pthread_mutex_unlock(&syncer->mutex);
    return !syncer->ending;
}

static void *run(void *arg)
{
    const struct timespec moment = {.tv_nsec = MOMENT_NS};
    struct fc_syncer *syncer = arg;
    while (await_work(syncer)) {
        uint64_t before = syncer->written;
        bool many = before >= syncer->synced + MANY_COMMITS;
        if (!many)
            nanosleep(&moment, NULL);
        if (!syncer->ending && (many || syncer->written == before))
            (void)syncer_catch_up(syncer);
    }
    return NULL;
}

/* Records that this commit and all earlier ones were written to the file. */
static void syncer_written(struct fc_syncer *syncer, uint64_t number)
{
    if (syncer->synced == syncer->written) /* any commits in between were synced by the store */
        syncer->synced = number - 1;
    syncer->written = number;
    if (syncer->thread.started ||
        fc_thread_start(&syncer->thread, "journal-sync", FC_THREAD_STORAGE, run, syncer))
        wake(syncer);
    else
        (void)syncer_catch_up(syncer);
}

/* The last of those that is on disk; 0 before the first. */
static uint64_t syncer_synced(const struct fc_syncer *syncer)
{
    return syncer->synced;
}

static int syncer_failure(const struct fc_syncer *syncer)
{
    return syncer->failure;
}

struct fc_journal {
    struct fc_journal_store store;
    struct fc_syncer syncer;
    int fd; /* -1: there is no file */
    size_t file_bytes;
    enum fc_journal_mark mark; /* the highest that the store's file may carry */
    /* The base that the latest record names, and all later commits. Empty: the store synced its
     * last commit itself. */
    struct commit commits[FC_JOURNAL_COMMITS_MAX + 1];
    uint32_t count;
    struct commit next; /* between begin and end; `len` is 0 if it is not journalled */
    uint32_t next_base; /* which of the commits its record names */
    bool in_doubt;      /* the record of `next` may be on disk but was not committed */
    bool wary;          /* a commit failed: the next bypasses the journal */
    int failure;        /* a sync or the file's removal failed: the state on disk is unknown */
    struct fc_buf blocks;
    struct batch {
        size_t at, len; /* of its parts in the file */
        uint16_t parts; /* 0: there is no batch */
        bool full;      /* it takes no part but the closing one */
        bool closed;    /* that one is on disk */
    } batch;
};

/* the file */

static int open_in(const char *dir, int flags, int *fd)
{
    char *path = fc_path_join(dir, "journal");
    *fd = path ? open(path, flags | O_CLOEXEC | O_NOFOLLOW, 0600) : -1;
    int rc = *fd < 0 ? errno : 0;
    free(path);
    return rc;
}

static int write_synced(int fd, struct fc_span bytes, size_t at)
{
    for (size_t done = 0; done < bytes.len;) {
        ssize_t wrote = pwrite(fd, bytes.data + done, bytes.len - done, (off_t)(at + done));
        if (wrote < 0 && errno != EINTR)
            return errno;
        done += wrote > 0 ? (size_t)wrote : 0;
    }
    return fdatasync(fd) == 0 ? 0 : errno;
}

static int write_zeros(int fd, size_t at, size_t len)
{
    uint8_t *zeros = calloc(1, len);
    int rc = zeros ? write_synced(fd, fc_span(zeros, len), at) : ENOMEM;
    free(zeros);
    return rc;
}

/* Only while the syncer has no work: a failed sync is reported to one caller alone. */
static int set_mark(struct fc_journal *journal, enum fc_journal_mark mark, bool sync)
{
    int rc = journal->store.mark(journal->store.fd, mark);
    if (rc == 0 && sync && fdatasync(journal->store.fd) != 0)
        rc = errno;
    if (rc == 0 || mark > journal->mark)
        journal->mark = mark;
    if (rc != 0)
        journal->failure = rc;
    return rc;
}

/* The sync also covers a store that was just copied here and will be a base. */
static int make_file(struct fc_journal *journal)
{
    if (set_mark(journal, FC_JOURNAL_IDLE, true) != 0)
        return journal->failure;
    int dir = open(journal->store.dir, O_RDONLY | O_CLOEXEC), fd = -1;
    int rc = dir < 0 ? errno : open_in(journal->store.dir, O_RDWR | O_CREAT, &fd);
    if (rc == 0 && fsync(dir) != 0) {
        rc = errno;
        close(fd);
    }
    if (dir >= 0)
        close(dir);
    journal->fd = rc == 0 ? fd : -1;
    journal->file_bytes = 0;
    return rc;
}

static bool make_room(struct fc_journal *journal, size_t end)
{
    struct statvfs disk;
    if (fstatvfs(journal->store.fd, &disk) != 0 ||
        (uint64_t)disk.f_bavail * disk.f_frsize < FREE_BYTES_LEAST)
        return false;
    if (end > FC_JOURNAL_FILE_BYTES_MAX || (journal->fd < 0 && make_file(journal) != 0))
        return false;
    if (end <= journal->file_bytes)
        return true;
    size_t bytes = (end + GROWTH_BYTES - 1) / GROWTH_BYTES * GROWTH_BYTES;
    if (write_zeros(journal->fd, journal->file_bytes, bytes - journal->file_bytes) != 0)
        return false;
    journal->file_bytes = bytes;
    return true;
}

static int read_whole(int fd, struct fc_buf *file)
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
        if (got == 0 || (got < 0 && errno != EINTR))
            return got == 0 ? EIO : errno;
        done += got > 0 ? (size_t)got : 0;
    }
    return 0;
}

int fc_journal_read(const char *dir, struct fc_journal_left *left)
{
    struct fc_buf file = {0};
    int fd;
    *left = (struct fc_journal_left){0};
    int rc = open_in(dir, O_RDONLY, &fd);
    if (rc != 0)
        return rc == ENOENT ? 0 : rc;
    rc = read_whole(fd, &file);
    close(fd);
    if (rc == 0 && fc_journal_records_read(fc_buf_span(&file), left) != FC_OK)
        rc = ENOMEM;
    fc_buf_finish(&file);
    return rc;
}

/* The file may reappear after a power cut, but its records must not. */
int fc_journal_remove(const char *dir)
{
    int fd;
    int rc = open_in(dir, O_WRONLY, &fd);
    if (rc != 0)
        return rc == ENOENT ? 0 : rc;
    if (ftruncate(fd, 0) != 0 || fsync(fd) != 0)
        rc = errno;
    close(fd);
    char *path = rc == 0 ? fc_path_join(dir, "journal") : NULL;
    if (path)
        unlink(path);
    free(path);
    return rc;
}

/* commits */

struct fc_journal *fc_journal_create(const struct fc_journal_store *store)
{
    struct fc_journal *journal = calloc(1, sizeof *journal);
    if (!journal)
        return NULL;
    journal->store = *store;
    journal->fd = -1;
    syncer_init(&journal->syncer, store->fd);
    return journal;
}

/* The first `count` commits. */
static void forget(struct fc_journal *journal, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        if (journal->commits[i].held)
            journal->store.release(journal->commits[i].held);
    journal->count -= count;
    memmove(journal->commits, journal->commits + count, journal->count * sizeof *journal->commits);
}

void fc_journal_destroy(struct fc_journal *journal)
{
    if (!journal)
        return;
    syncer_finish(&journal->syncer);
    forget(journal, journal->count);
    if (journal->fd >= 0)
        close(journal->fd);
    fc_buf_finish(&journal->blocks);
    free(journal);
}

static int hold(const struct fc_journal *journal, struct commit *commit)
{
    int rc = journal->store.hold(journal->store.ctx, &commit->state, &commit->held);
    if (rc != 0)
        commit->held = NULL;
    return rc;
}

/* The latest commit that is complete on disk. */
static uint32_t best_base(const struct fc_journal *journal)
{
    uint64_t synced = syncer_synced(&journal->syncer);
    uint32_t base = journal->count - 1;
    while (base > 0 &&
           (!journal->commits[base].held || journal->commits[base].state.number > synced))
        base--;
    return base;
}

/* The first offset where `len` bytes overlap no record that the latest one needs. */
static size_t find_place(const struct fc_journal *journal, size_t len)
{
    size_t at = 0;
    for (uint32_t i = 1; i < journal->count; i++) {
        const struct commit *commit = &journal->commits[i];
        if (at < commit->at + commit->len && commit->at < at + len) {
            at = commit->at + commit->len;
            i = 0; /* and all of them again */
        }
    }
    return at;
}

/* Builds the next record. False: there can be none. */
static bool build(struct fc_journal *journal, const struct fc_buf *changes, uint16_t part)
{
    if (changes->failed || journal->wary)
        return false;
    if (journal->count == 0 && hold(journal, &journal->commits[0]) != 0)
        return false;
    journal->count += journal->count == 0;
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

/* Builds the next commit's record and allocates space for it. False: it bypasses the journal. */
static bool plan(struct fc_journal *journal, const struct fc_buf *changes)
{
    if (!build(journal, changes, 0))
        return false;
    size_t at = find_place(journal, journal->blocks.len);
    if (!make_room(journal, at + journal->blocks.len))
        return false;
    journal->next.at = at;
    journal->next.len = journal->blocks.len;
    return true;
}

/* The same for a part, and the closing part after it. */
static bool plan_part(struct fc_journal *journal, const struct fc_buf *changes)
{
    struct batch *batch = &journal->batch;
    if (batch->full || !build(journal, changes, (uint16_t)(batch->parts + 1)))
        return false;
    if (batch->parts == 0)
        batch->at = find_place(journal, BATCH_BYTES);
    size_t len = batch->len + journal->blocks.len + FC_JOURNAL_BLOCK_BYTES;
    if (len > BATCH_BYTES || !make_room(journal, batch->at + len))
        return false;
    journal->next.at = batch->at + batch->len;
    journal->next.len = journal->blocks.len;
    return true;
}

/* Otherwise recovery would replay a commit that was reported as failed, instead of the ones after
 * it. The only record is not erased but marked as not needed: a needed journal without records is
 * damaged. */
static void end_doubt(struct fc_journal *journal)
{
    if (!journal->in_doubt)
        return;
    int rc = journal->count > 1 || journal->batch.parts > 0
                 ? write_zeros(journal->fd, journal->next.at, FC_JOURNAL_BLOCK_BYTES)
                 : set_mark(journal, FC_JOURNAL_IDLE, true);
    journal->in_doubt = rc != 0;
}

int fc_journal_settle(struct fc_journal *journal)
{
    end_doubt(journal);
    if (journal->batch.parts > 0)
        return journal->failure = EIO;
    int rc = syncer_catch_up(&journal->syncer);
    /* Also if it is idle already: that mark may not have been synced. */
    if (rc == 0 && journal->mark != FC_JOURNAL_NONE)
        rc = set_mark(journal, FC_JOURNAL_IDLE, true);
    if (rc == 0)
        rc = journal->failure = fc_journal_remove(journal->store.dir);
    if (rc == 0 && journal->mark != FC_JOURNAL_NONE)
        rc = set_mark(journal, FC_JOURNAL_NONE, true);
    if (rc != 0)
        return rc;
    if (journal->fd >= 0)
        close(journal->fd);
    journal->fd = -1;
    journal->in_doubt = false;
    forget(journal, journal->count);
    return 0;
}

static int failure(const struct fc_journal *journal)
{
    return journal->failure ? journal->failure : syncer_failure(&journal->syncer);
}

/* Before a commit without a record. If the store's own sync failed, it would lose the pages of
 * earlier commits too. That sync makes the mark durable before the commit is. */
static int step_aside(struct fc_journal *journal)
{
    int rc = journal->failure ? journal->failure : syncer_catch_up(&journal->syncer);
    if (rc == 0 && journal->mark == FC_JOURNAL_NEEDED)
        rc = set_mark(journal, FC_JOURNAL_IDLE, false);
    return rc;
}

static int check_ready(struct fc_journal *journal)
{
    if (journal->batch.parts == 0)
        return journal->in_doubt ? fc_journal_settle(journal) : failure(journal);
    end_doubt(journal);
    return journal->in_doubt ? EIO : failure(journal);
}

static int write_next(struct fc_journal *journal)
{
    int rc = write_synced(journal->fd, fc_buf_span(&journal->blocks), journal->next.at);
    if (rc == 0 && journal->mark != FC_JOURNAL_NEEDED)
        rc = set_mark(journal, FC_JOURNAL_NEEDED, true);
    return rc;
}

int fc_journal_defer(struct fc_journal *journal, const struct fc_buf *changes, bool *noted)
{
    struct batch *batch = &journal->batch;
    *noted = false;
    int rc = check_ready(journal);
    if (rc != 0 || !plan_part(journal, changes))
        return rc;
    rc = write_next(journal);
    if (rc == 0) {
        batch->parts++;
        batch->len += journal->next.len;
        forget(journal, journal->next_base);
    } else if (batch->parts > 0) {
        batch->full = journal->in_doubt = true;
        end_doubt(journal);
    } else {
        fc_journal_end(journal, false);
    }
    *noted = rc == 0;
    return rc;
}

/* The closing part has no changes, so it does no harm if the batch's commit then fails. */
static int close_batch(struct fc_journal *journal)
{
    struct batch *batch = &journal->batch;
    if (batch->closed)
        return 0;
    batch->full = true;
    if (!build(journal, &(struct fc_buf){0}, (uint16_t)(FC_JOURNAL_PART_CLOSES + batch->parts + 1)))
        return ENOMEM;
    int rc = write_synced(journal->fd, fc_buf_span(&journal->blocks), batch->at + batch->len);
    journal->next.at = batch->at;
    journal->next.len = batch->len + journal->blocks.len;
    batch->closed = rc == 0;
    return rc;
}

int fc_journal_begin(struct fc_journal *journal, const struct fc_buf *changes, bool *noted)
{
    *noted = false;
    int rc = check_ready(journal);
    if (rc != 0)
        return rc;
    if (journal->batch.parts > 0) {
        rc = close_batch(journal);
        *noted = rc == 0;
        return rc;
    }
    journal->next = (struct commit){0};
    if (!plan(journal, changes))
        return step_aside(journal);
    rc = write_next(journal);
    if (rc != 0)
        fc_journal_end(journal, false);
    *noted = rc == 0;
    return rc;
}

void fc_journal_end(struct fc_journal *journal, bool committed)
{
    bool noted = journal->next.len > 0;
    if (!committed && journal->batch.parts > 0)
        return;
    journal->batch = (struct batch){0};
    journal->wary = !committed;
    if (!committed) { /* on a full disk, the pinned pages may be the only free space */
        journal->in_doubt = noted;
        (void)!fc_journal_settle(journal); /* or before the next commit */
        return;
    }
    forget(journal, noted ? journal->next_base : journal->count);
    if (!noted)
        return;
    (void)hold(journal, &journal->next); /* the base pins its pages too */
    journal->commits[journal->count++] = journal->next;
    syncer_written(&journal->syncer, journal->commits[0].state.number + journal->count - 1);
}

bool fc_journal_failed(const struct fc_journal *journal)
{
    return failure(journal) != 0 && !journal->in_doubt;
}
