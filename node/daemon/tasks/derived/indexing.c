#include "node/daemon/tasks/derived/indexing.h"

#include <inttypes.h>

#include "node/os/clock.h"
#include "store/index/postings/rebuild.h"
#include "store/search/read/joint_search.h"

enum {
    PAUSE_US = 2 * 1000,   /* between two batches */
    QUIET_US = 300 * 1000, /* the node is quiet after this long without a new record */
    SORT_POLL_US = 1000,   /* between checks whether the rebuild's background thread is done */
    LOG_INTERVAL_US = 10 * 1000 * 1000,
    WAIT_US = 500 * 1000, /* between checks whether a long reader is done */
};

/* Returns how long a batch may work before it commits. Longer batches need fewer commits and finish
 * the rebuild sooner, but publishers have to wait for each batch and its commit. So batches are
 * longer when the rebuild is urgent (offline), and when nobody is writing (quiet). */
static uint64_t batch_budget_us(bool is_offline, bool quiet)
{
    if (is_offline)
        return quiet ? 150 * 1000 : 30 * 1000;
    return quiet ? 24 * 1000 : 12 * 1000;
}

static bool is_searchable(const struct fc_indexing *indexing)
{
    return fc_replica_index_state(indexing->replica) == FC_INDEX_READY;
}

/* Whether a rebuild of either kind has yet to complete its index. This is false in the last phase
 * of an online rebuild, which only deletes the old index. */
static bool is_filling_index(const struct fc_indexing *indexing)
{
    return !is_searchable(indexing) ||
           fc_replica_index_renewal(indexing->replica) == FC_RENEWAL_FILLING;
}

uint64_t fc_indexing_due_us(const struct fc_indexing *indexing)
{
    /* There is nothing to do if the index is usable and no online rebuild is under way. */
    return is_searchable(indexing) && fc_replica_index_renewal(indexing->replica) == FC_RENEWAL_NONE
               ? UINT64_MAX
               : indexing->next_us;
}

static void log_progress(struct fc_indexing *indexing, uint64_t now_us, const char *prefix)
{
    struct fc_index_progress progress;
    indexing->logged_us = now_us;
    if (fc_replica_renewal_progress(indexing->replica, &progress) == FC_OK) {
        fc_log_say(indexing->log, FC_LOG_INFO, "%ssearch index: %" PRIu64 " of %" PRIu64 " entries",
                   prefix, progress.done, progress.total);
    }
}

/* Logs the start of a rebuild once, and again if an online rebuild becomes an offline one. */
static void log_start(struct fc_indexing *indexing, uint64_t now_us)
{
    if (!is_filling_index(indexing))
        return;
    const bool is_offline = !is_searchable(indexing);
    if (indexing->logged_us > 0 && indexing->is_offline == is_offline)
        return;
    indexing->is_offline = is_offline;

    /* FC_INDEX_STALE means that the offline rebuild has not begun. Otherwise it was interrupted. */
    const char *prefix;
    if (!is_offline)
        prefix = "building a new search index while the old one serves searches; ";
    else if (fc_replica_index_state(indexing->replica) == FC_INDEX_STALE)
        prefix = "rebuilding the search index, searches are refused meanwhile; ";
    else
        prefix = "resuming the search index rebuild, searches are refused meanwhile; ";
    log_progress(indexing, now_us, prefix);
}

static void log_after_batch(struct fc_indexing *indexing, uint64_t now_us)
{
    if (indexing->logged_us > 0 && !is_filling_index(indexing)) {
        log_progress(indexing, now_us,
                     indexing->is_offline ? "searches are available again; "
                                          : "switched to the new index; ");
        indexing->logged_us = 0;
    } else if (indexing->logged_us > 0 && now_us - indexing->logged_us >= LOG_INTERVAL_US) {
        log_progress(indexing, now_us, "");
    }
}

/* Measures the rate of an offline rebuild, from which clients are told when to return. */
static void measure_rate(struct fc_indexing *indexing, uint64_t now_us)
{
    struct fc_index_progress progress;
    if (is_searchable(indexing) ||
        fc_replica_index_progress(indexing->replica, &progress) != FC_OK) {
        indexing->timed_from_us = 0;
    } else if (indexing->timed_from_us == 0 || progress.done <= indexing->timed_from_entries) {
        indexing->timed_from_us = now_us;
        indexing->timed_from_entries = progress.done;
    } else {
        const uint64_t entries = progress.done - indexing->timed_from_entries;
        const uint64_t rate = entries * 1000000 / (now_us - indexing->timed_from_us + 1);
        fc_replica_note_index_rate(indexing->replica, rate > 0 ? (uint32_t)rate : 1);
    }
}

static bool has_time(void *ctx)
{
    const uint64_t *until_us = ctx;
    return fc_clock_mono_us() < *until_us;
}

/* Records whether anything has arrived, and returns true if nothing has for QUIET_US. */
static bool is_quiet(struct fc_indexing *indexing, uint64_t now_us)
{
    uint64_t arrivals = fc_replica_arrival_mark(indexing->replica).index;
    if (arrivals != indexing->arrivals) {
        indexing->arrivals = arrivals;
        indexing->arrival_us = now_us;
    }
    return now_us - indexing->arrival_us >= QUIET_US;
}

enum fc_err fc_indexing_run(struct fc_indexing *indexing, uint64_t now_us, bool long_reader)
{
    /* If no rebuild is under way, check whether to start one. The index gives each new version of
     * an entry the next document number, and searches fail when the numbers reach
     * FC_PART_PUBLIC_DOCS. A rebuild numbers from 0 again, so start an online one in good time,
     * when half of the numbers are used up. Later calls run its batches. */
    if (fc_indexing_due_us(indexing) == UINT64_MAX &&
        fc_replica_index_has_numbered(indexing->replica, FC_PART_PUBLIC_DOCS / 2))
        return fc_replica_index_renew(indexing->replica);

    /* Run no batch if there is no rebuild, or the pause after the last batch is not over. */
    if (now_us < fc_indexing_due_us(indexing))
        return FC_OK;
    if (long_reader) {
        indexing->next_us = now_us + WAIT_US;
        return FC_OK;
    }

    /* Work that cannot be divided into batches, such as a sort, runs on a background thread. The
     * rebuild cannot continue until that is done. */
    if (fc_replica_index_build_waits(indexing->replica)) {
        indexing->next_us = now_us + SORT_POLL_US;
        return FC_OK;
    }

    log_start(indexing, now_us);
    uint64_t until_us =
        now_us + batch_budget_us(!is_searchable(indexing), is_quiet(indexing, now_us));
    enum fc_err err = fc_replica_index_build_while(indexing->replica, has_time, &until_us);
    uint64_t end_us = fc_clock_mono_us();
    if (err != FC_OK)
        return err;

    /* Leave a gap, so that a command that sends several requests in a row does not have to wait for
     * a batch before each of them. */
    indexing->next_us = end_us + PAUSE_US;
    measure_rate(indexing, end_us);
    log_after_batch(indexing, end_us);
    return FC_OK;
}
