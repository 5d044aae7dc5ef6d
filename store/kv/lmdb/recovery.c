#include "store/kv/lmdb/recovery.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#include "store/kv/journal/changes.h"
#include "store/kv/journal/records.h"
#include "store/kv/lmdb/files.h"
#include "store/kv/lmdb/pages.h"

static enum fc_err sync_data(const struct fc_lmdb_recovery *recovery)
{
    if (fdatasync(recovery->fd) == 0)
        return FC_OK;
    return fc_lmdb_errno(errno);
}

static enum fc_err set_mark(const struct fc_lmdb_recovery *recovery, enum fc_journal_mark mark)
{
    enum fc_err err = fc_lmdb_errno(fc_lmdb_pages_mark(recovery->fd, mark));
    if (err)
        return err;
    return sync_data(recovery);
}

enum fc_err fc_lmdb_recovery_unmark(const struct fc_lmdb_recovery *recovery)
{
    return fc_lmdb_errno(fc_lmdb_pages_mark(recovery->fd, FC_JOURNAL_NONE));
}

enum fc_err fc_lmdb_recovery_mark(const struct fc_lmdb_recovery *recovery)
{
    return set_mark(recovery, FC_JOURNAL_NEEDED);
}

/* Opens the data file, and reads its mark, its newest commit and the journal. A commit's `head` is
 * the contents of its LMDB meta page, from which all its other pages are reached. */
static enum fc_err read_files(struct fc_lmdb_recovery *recovery, const char *data, int access_mode,
                              struct fc_journal_state *newest)
{
    recovery->fd = open(data, access_mode | O_CLOEXEC);
    enum fc_err err = recovery->fd < 0 ? fc_lmdb_errno(errno) : FC_OK;
    if (!err)
        err = fc_lmdb_pages_marked(recovery->fd, &recovery->mark);
    if (!err)
        err = fc_lmdb_pages_head(recovery->fd, &newest->number, newest->head);
    if (err)
        return err;
    return fc_lmdb_errno(fc_journal_read(recovery->dir, &recovery->journal));
}

/* Whether commit number `newest` lies between the journal's base and its last record. `last` is 0
 * if the journal has no records. */
static bool journal_covers(const struct fc_journal_left *journal, uint64_t newest)
{
    return journal->last > 0 && newest >= journal->base.number && newest <= journal->last;
}

/* Whether the data file depends on the journal. Normally its mark says so. Version 0.2 set no mark,
 * so an unmarked file is also taken to depend on a journal that covers it. If such a file is ahead
 * of the journal, it ended with a commit that the store synced itself. If it is behind the base,
 * the journal belongs to another file. */
static bool needs_journal(const struct fc_lmdb_recovery *recovery, uint64_t newest)
{
    return recovery->mark == FC_JOURNAL_NEEDED ||
           (recovery->mark == FC_JOURNAL_NONE && journal_covers(&recovery->journal, newest));
}

/* Makes the journal's base the data file's last commit again. The records to replay are the
 * `intact` ones, which follow the base without a gap. */
static enum fc_err roll_back_to_base(struct fc_lmdb_recovery *recovery)
{
    enum fc_err err = fc_lmdb_recovery_mark(recovery);
    recovery->mark = FC_JOURNAL_NEEDED;
    recovery->replay_count = recovery->journal.intact;
    if (!err)
        err = fc_lmdb_pages_return(recovery->fd, recovery->journal.base.head);
    if (err)
        return err;
    return sync_data(recovery);
}

/* -- repair ------------------------------------------------------------------------------------ */

/* Chooses what a repair keeps: the journal's base (`*to_base`) or the file's newest commit.
 *
 * If the journal reaches the newest commit, its base is known to be complete, while the newest
 * commit may consist of any mixture of pages. Otherwise later commits may have reused the base's
 * pages, and the newest commit is the better candidate. If the preferred one fails a check of all
 * pages, the other is tried. */
static enum fc_err choose_commit(const struct fc_lmdb_recovery *recovery,
                                 const struct fc_journal_state *newest, bool *to_base)
{
    const struct fc_journal_left *journal = &recovery->journal;
    *to_base = journal_covers(journal, newest->number);
    enum fc_err err = fc_lmdb_pages_check_head(
        recovery->fd, *to_base ? journal->base.head : newest->head, FC_LMDB_PAGES_ALL);
    /* The other candidate is tried only if the journal has a base, and that is not ahead of the
     * file. */
    if (err != FC_E_CORRUPT || journal->last == 0 || journal->base.number > newest->number)
        return err;

    *to_base = !*to_base;
    return fc_lmdb_pages_check_head(recovery->fd, *to_base ? journal->base.head : newest->head,
                                    FC_LMDB_PAGES_ALL);
}

static void report_lost_changes(const struct fc_journal_left *journal,
                                const struct fc_lmdb_damage *damage)
{
    for (uint32_t i = 0; i < FC_JOURNAL_COMMITS_MAX && damage->lost_change; i++) {
        struct fc_span changes = fc_buf_span(&journal->changes[i]);
        struct fc_journal_change change;
        /* Element i holds commit base + i + 1. Skip the commits that are kept. */
        if (journal->base.number + i < damage->kept)
            continue;
        while (fc_journal_change_take(&changes, &change) && change.table < FC_TABLE_COUNT)
            damage->lost_change(damage->ctx, (enum fc_table)change.table, change.key);
    }
}

/* Handles a damaged journal: keeps as many commits as possible, and reports the loss in `damage`.
 * The file FC_LMDB_REPAIR records that a repair is under way. */
static enum fc_err repair(struct fc_lmdb_recovery *recovery, const struct fc_journal_state *newest,
                          struct fc_lmdb_damage *damage)
{
    const struct fc_journal_left *journal = &recovery->journal;
    bool to_base = false;
    enum fc_err err = choose_commit(recovery, newest, &to_base);
    if (!err)
        err = fc_lmdb_flag_set(recovery->dir, FC_LMDB_REPAIR, true);
    if (err)
        return err;

    /* The count is exact only if the journal is up to date, and holds no batch of deferred commits,
     * which share one commit number. */
    damage->counted = journal_covers(journal, newest->number) && !journal->batched;
    damage->kept = to_base ? journal->base.number + journal->intact : newest->number;
    damage->lost = (journal->last > newest->number ? journal->last : newest->number) - damage->kept;
    report_lost_changes(journal, damage);
    if (!to_base)
        return FC_OK;
    return roll_back_to_base(recovery);
}

enum fc_err fc_lmdb_repair_end(const char *dir)
{
    return fc_lmdb_flag_set(dir, FC_LMDB_REPAIR, false);
}

/* -- recovery ---------------------------------------------------------------------------------- */

enum fc_err fc_lmdb_recovery_is_needed(const char *dir, const char *data, bool *is_needed)
{
    struct fc_lmdb_recovery recovery = {.dir = dir, .fd = -1};
    struct fc_journal_state newest = {};
    bool is_repairing = false;
    enum fc_err err = read_files(&recovery, data, O_RDONLY, &newest);
    if (!err)
        err = fc_lmdb_flag_get(dir, FC_LMDB_REPAIR, &is_repairing);
    *is_needed =
        is_repairing || recovery.mark != FC_JOURNAL_NONE || needs_journal(&recovery, newest.number);
    fc_lmdb_recovery_finish(&recovery);
    return err;
}

/* Tells three cases apart:
 *
 * - The data file does not need the journal. Nothing is changed.
 * - It needs the journal, which has all records and a sound base. The file is rolled back to that
 *   base.
 * - It needs the journal, which is damaged. That is an error unless `damage->repair` is set. */
enum fc_err fc_lmdb_recovery_begin(struct fc_lmdb_recovery *recovery, const char *dir,
                                   const char *data, struct fc_lmdb_damage *damage)
{
    const struct fc_journal_left *journal = &recovery->journal;
    struct fc_lmdb_damage unreported = {};
    struct fc_journal_state newest = {};
    *recovery = (struct fc_lmdb_recovery){.dir = dir, .fd = -1};
    if (!damage)
        damage = &unreported;
    enum fc_err err = read_files(recovery, data, O_RDWR, &newest);
    if (!err)
        err = fc_lmdb_flag_get(dir, FC_LMDB_REPAIR, &damage->resumed);
    if (err)
        return err;

    bool needed = needs_journal(recovery, newest.number);
    /* No other process may have the file open. A rollback would change pages that it is reading,
     * and LMDB would continue from the commit number in the lock file, which it resets only when it
     * has the file to itself. */
    damage->shared = needed && fc_lmdb_is_shared(dir, &damage->shared_pid);
    if (damage->shared)
        return FC_E_LOCKED;

    /* `journal->count` is 0 if any record between the base and the last one is missing. */
    bool usable = needed && journal_covers(journal, newest.number) && journal->count > 0;
    if (usable) /* another program may have written over the base of an unmarked file */
        err = fc_lmdb_pages_check_head(recovery->fd, journal->base.head, FC_LMDB_PAGES_HEAD);
    if (err && err != FC_E_CORRUPT)
        return err;

    /* At this point `err` is FC_E_CORRUPT if the base failed its check, and otherwise FC_OK. */
    bool damaged = needed && (!usable || err);
    damage->found = damaged || damage->resumed;
    if (damage->found && !damage->repair)
        return FC_E_CORRUPT;
    if (damaged)
        return repair(recovery, &newest, damage);
    damage->kept = needed ? journal->last : newest.number;
    if (!needed)
        return FC_OK;
    return roll_back_to_base(recovery);
}

enum fc_err fc_lmdb_recovery_end(struct fc_lmdb_recovery *recovery)
{
    bool marked = recovery->mark != FC_JOURNAL_NONE;
    /* Sync even without a replay: the last process may have ended just after an unsynced commit. */
    enum fc_err err = marked || recovery->journal.last > 0 ? sync_data(recovery) : FC_OK;
    /* The mark IDLE says that the data file is complete, so that a crash during the journal's
     * removal does not look like damage. */
    if (!err && marked)
        err = set_mark(recovery, FC_JOURNAL_IDLE);
    if (!err)
        err = fc_lmdb_errno(fc_journal_remove(recovery->dir));
    if (!err && marked)
        return set_mark(recovery, FC_JOURNAL_NONE);
    return err;
}

void fc_lmdb_recovery_finish(struct fc_lmdb_recovery *recovery)
{
    if (recovery->fd >= 0)
        close(recovery->fd);
    fc_journal_left_finish(&recovery->journal);
}
