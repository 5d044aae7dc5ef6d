#include "node/daemon/tasks/indexing.h"

#include <inttypes.h>

#include "node/os/clock.h"

enum {
    PART_US = 20 * 1000, /* target time per batch; publishers wait for it */
    PAUSE_US = 4 * 1000,
    QUIET_US = 1000 * 1000, /* after this long without arrivals, batches are */
    QUIET_PARTS = 5,        /* this many times larger, to save commits */
    ENTRIES_FIRST = 256,
    ENTRIES_LEAST = 128, /* with fewer, a slow disk spends its time syncing */
    ENTRIES_MOST = 8192,
    TELL_US = 10 * 1000 * 1000,
    RETRY_US = 30 * 1000 * 1000,
    WAIT_US = 500 * 1000,
};

static bool is_asked(const struct fc_indexing *indexing)
{
    return fc_replica_index_state(indexing->replica) == FC_INDEX_READY;
}

static bool is_made(const struct fc_indexing *indexing)
{
    return !is_asked(indexing) || fc_replica_index_renewal(indexing->replica) == FC_RENEWAL_FILLING;
}

uint64_t fc_indexing_due_us(const struct fc_indexing *indexing)
{
    return is_asked(indexing) && fc_replica_index_renewal(indexing->replica) == FC_RENEWAL_NONE
               ? UINT64_MAX
               : indexing->next_us;
}

static void tell(struct fc_indexing *indexing, uint64_t now_us, const char *before)
{
    struct fc_index_progress at;
    indexing->told_us = now_us;
    if (fc_replica_renewal_progress(indexing->replica, &at) == FC_OK) {
        fc_log_say(indexing->log, FC_LOG_INFO, "%ssearch index: %" PRIu64 " of %" PRIu64 " entries",
                   before, at.done, at.total);
    }
}

/* Logs once per rebuild, and again if searches start to wait for it. */
static void tell_begin(struct fc_indexing *indexing, uint64_t now_us)
{
    if (!is_made(indexing) || (indexing->told_us > 0 && indexing->waited != is_asked(indexing))) {
        return;
    }
    indexing->waited = !is_asked(indexing);
    tell(indexing, now_us,
         !indexing->waited ? "building a new search index while the old one serves searches; "
         : fc_replica_index_state(indexing->replica) == FC_INDEX_STALE
             ? "rebuilding the search index, searches wait for it; "
             : "resuming the search index rebuild, searches wait for it; ");
}

static void tell_part(struct fc_indexing *indexing, uint64_t now_us)
{
    if (indexing->told_us > 0 && !is_made(indexing)) {
        tell(indexing, now_us,
             indexing->waited ? "searches are available again; " : "switched to the new index; ");
        indexing->told_us = 0;
    } else if (indexing->told_us > 0 && now_us - indexing->told_us >= TELL_US) {
        tell(indexing, now_us, "");
    }
}

static void fail(struct fc_indexing *indexing, uint64_t now_us, enum fc_err err)
{
    if (!indexing->failed) {
        fc_log_say(indexing->log, FC_LOG_ERROR,
                   "cannot rebuild the search index: %s; the node keeps running and will retry",
                   fc_err_text(err));
    }
    indexing->failed = true;
    indexing->next_us = now_us + RETRY_US;
}

/* The batch size that would have taken PART_US at the last batch's rate. */
static uint32_t fit(uint32_t entries, uint64_t took_us)
{
    uint64_t fits = (uint64_t)entries * PART_US / (took_us + 1);
    fits = fits > 2 * (uint64_t)entries ? 2 * (uint64_t)entries : fits;
    fits = fits < ENTRIES_MOST ? fits : ENTRIES_MOST;
    return fits > ENTRIES_LEAST ? (uint32_t)fits : ENTRIES_LEAST;
}

static bool is_quiet(struct fc_indexing *indexing, uint64_t now_us)
{
    uint64_t arrivals = fc_replica_arrival_mark(indexing->replica).index;
    if (arrivals != indexing->arrivals) {
        indexing->arrivals = arrivals;
        indexing->news_us = now_us;
    }
    return now_us - indexing->news_us >= QUIET_US;
}

void fc_indexing_run(struct fc_indexing *indexing, uint64_t now_us, bool waits)
{
    if (now_us < fc_indexing_due_us(indexing)) {
        return;
    }
    if (waits) {
        indexing->next_us = now_us + WAIT_US;
        return;
    }
    tell_begin(indexing, now_us);
    bool quiet = is_quiet(indexing, now_us);
    bool gentle = !quiet && is_asked(indexing); /* no search waits, and others are writing */
    uint32_t parts = quiet ? QUIET_PARTS : 1;
    uint32_t entries = gentle              ? ENTRIES_LEAST
                       : indexing->entries ? indexing->entries
                                           : ENTRIES_FIRST;
    enum fc_err err = fc_replica_index_build(indexing->replica, parts * entries);
    uint64_t end_us = fc_clock_mono_us();
    if (err != FC_OK) {
        fail(indexing, end_us, err);
        return;
    }
    indexing->failed = false;
    /* Pause, because a command sends several requests in a row. */
    indexing->next_us = end_us + PAUSE_US + (gentle ? (end_us - now_us) / 2 : 0);
    indexing->entries = fit(entries, (end_us - now_us) / parts);
    tell_part(indexing, end_us);
}
