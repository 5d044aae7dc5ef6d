#include "node/daemon/tasks/store/store_watch.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "node/control/render/record_text.h"
#include "node/daemon/tasks/store/damage_findings.h"
#include "node/daemon/tasks/store/weekly_check.h"
#include "node/os/call_queue.h"
#include "node/os/clock.h"
#include "node/state/conditions/damage_mark.h"
#include "store/maintenance/repair_steps.h"
#include "store/maintenance/slow_check.h"
#include "store/util/sorted_set.h"

enum {
    REVIEW_US = 1000 * 1000,
    POLL_US = 100 * 1000, /* a finished call does not wake the loop */
    PAUSE_FACTOR = 4,     /* between verifications, in the last one's durations */
};
static constexpr uint64_t hour_us = 3600ULL * 1000 * 1000;
static constexpr uint64_t day_us = 24 * 3600ULL * 1000 * 1000;

enum job { JOB_NONE, JOB_BATCH, JOB_REST, JOB_ALL };

struct fc_store_watch {
    struct fc_store_watch_setup setup;

    pthread_mutex_t mutex;  /* guards the next two, which any thread may add to */
    struct fc_buf reported; /* a sorted set of struct fc_entry_id */
    bool has_vague_report;  /* of damage in an unknown place */

    /* The job's thread has these to itself while `job` is set. */
    struct fc_weekly_check weekly;
    struct fc_reader *reader;
    struct fc_damage_findings found;
    enum fc_err job_err;

    enum job job;
    struct fc_background_call call;
    uint64_t job_us; /* when it began */

    struct fc_damage_findings known; /* from the last verification */
    size_t refetched_feeds;          /* that were repaired, and wait for a peer's copy */
    bool needs_verification, was_repair_refused;
    bool has_stray_words; /* a damaged document was removed before it could be healed */
    /* A vague report waits for a verification, has led to the last one, and was unfounded. */
    bool is_suspected, was_suspected, was_false_alarm;
    uint64_t verified_us, verify_us; /* when the last one ended, and when the next may begin */
    uint64_t review_us, due_us;
    bool is_marked;                           /* HOME/damaged existed at the last review */
    bool has_healed;                          /* something since the last review */
    uint64_t healed_us;                       /* 0: store_repaired is not raised */
    uint64_t repair_us[FC_STORE_REPAIRS_MAX]; /* the latest repairs, oldest first */
};

static void receive_report(void *ctx, const struct fc_entry_id *document)
{
    struct fc_store_watch *watch = ctx;
    pthread_mutex_lock(&watch->mutex);
    if (document && watch->reported.len < FC_DAMAGED_DOCUMENTS_MAX * sizeof *document)
        (void)fc_sorted_set_add(&watch->reported, document, sizeof *document);
    else
        watch->has_vague_report = true;
    pthread_mutex_unlock(&watch->mutex);
}

enum fc_err fc_store_watch_create(const struct fc_store_watch_setup *setup,
                                  struct fc_store_watch **out)
{
    struct fc_store_watch *watch = calloc(1, sizeof *watch);
    *out = watch;
    if (!watch)
        return FC_E_NOMEM;
    watch->setup = *setup;
    pthread_mutex_init(&watch->mutex, nullptr);
    fc_weekly_check_init(&watch->weekly, setup->service->home);
    fc_damage_listen(setup->service->replica, (struct fc_damage_listener){receive_report, watch});
    return FC_OK;
}

void fc_store_watch_destroy(struct fc_store_watch *watch)
{
    if (!watch)
        return;
    while (!fc_call_is_done(&watch->call)) {
        fc_reader_cut(watch->reader); /* again, because the job may not have begun to read */
        nanosleep(&(struct timespec){.tv_nsec = 1000L * 1000}, nullptr);
    }
    fc_call_wait(&watch->call);
    fc_reader_close(watch->reader);
    fc_damage_listen(watch->setup.service->replica, (struct fc_damage_listener){});
    fc_weekly_check_finish(&watch->weekly);
    fc_damage_findings_finish(&watch->found);
    fc_damage_findings_finish(&watch->known);
    fc_buf_finish(&watch->reported);
    pthread_mutex_destroy(&watch->mutex);
    free(watch);
}

/* -- what is known ----------------------------------------------------------------------------- */

static bool is_damaged(const struct fc_store_watch *watch)
{
    return fc_damaged_documents_count(watch->setup.service->replica) > 0 ||
           watch->refetched_feeds > 0 || fc_damage_findings_has_rows(&watch->known);
}

/* Lists those of the documents that are damaged, and returns how many of them are new. */
static size_t list_documents(struct fc_store_watch *watch, const struct fc_buf *ids)
{
    struct fc_service *service = watch->setup.service;
    size_t added = 0;
    for (size_t at = 0; at < ids->len; at += sizeof(struct fc_entry_id))
        added +=
            fc_damaged_documents_add(service->replica, (const void *)(ids->data + at)) == FC_OK;
    if (added > 0) {
        fc_log_say(watch->setup.log, FC_LOG_WARNING,
                   "found %zu damaged document%s in the store; asking peers for copies", added,
                   added == 1 ? "" : "s");
        service->changed = true; /* makes the core ask */
        watch->review_us = 0;
    }
    return added;
}

/* Readers may meet the same damage over and over, so a vague report is ignored for an hour after a
 * verification that found damage, or that showed such a report to be unfounded. */
static void take_reports(struct fc_store_watch *watch, uint64_t now_us)
{
    pthread_mutex_lock(&watch->mutex);
    struct fc_buf documents = watch->reported;
    const bool is_vague = watch->has_vague_report;
    watch->reported = (struct fc_buf){};
    watch->has_vague_report = false;
    pthread_mutex_unlock(&watch->mutex);

    if (list_documents(watch, &documents) > 0)
        watch->needs_verification = true;
    const bool is_explained =
        (watch->was_false_alarm || is_damaged(watch)) && now_us < watch->verified_us + hour_us;
    if (is_vague && !is_explained)
        watch->is_suspected = true;
    fc_buf_finish(&documents);
}

static enum fc_err count_refetched(void *ctx, const struct fc_feed *feed)
{
    *(size_t *)ctx += feed->damaged;
    return FC_OK;
}

static size_t count_refetched_feeds(const struct fc_store_watch *watch)
{
    size_t count = 0;
    (void)!fc_replica_feeds(watch->setup.service->replica, count_refetched, &count);
    return count;
}

/* -- conditions -------------------------------------------------------------------------------- */

static bool may_repair(const struct fc_store_watch *watch, uint64_t now_us)
{
    return !watch->was_repair_refused &&
           (watch->repair_us[0] == 0 || now_us - watch->repair_us[0] >= day_us);
}

static void post_damage(const struct fc_store_watch *watch, uint64_t now_us)
{
    struct fc_replica *replica = watch->setup.service->replica;
    const size_t documents = fc_damaged_documents_count(replica);
    struct fc_error detail; /* only a text buffer */
    if (documents > 0) {
        const struct fc_entry_id first = fc_damaged_documents_at(replica, 0);
        const struct fc_span name = fc_record_name(fc_replica_ledger(replica), &first.participant);
        (void)fc_error_set(
            &detail, FC_OK, "damaged documents: %zu, such as entry %.12s of feed %.8s%s", documents,
            fc_hex_of(&first.key_hash), fc_hex_of(&first.participant), fc_name_suffix(name).text);
    } else if (watch->refetched_feeds > 0) {
        (void)fc_error_set(&detail, FC_OK, "feeds that wait for a peer's copy: %zu",
                           watch->refetched_feeds);
    } else {
        const bool needs_operator = watch->known.has_other || !may_repair(watch, now_us);
        (void)fc_error_set(&detail, FC_OK, "%s%s", watch->known.text,
                           needs_operator ? "; the node will not repair that by itself" : "");
    }
    fc_board_post(watch->setup.log->board, FC_CONDITION_STORE_DAMAGED, "", detail.text);
}

static void update_conditions(struct fc_store_watch *watch, uint64_t now_us)
{
    const struct fc_log *log = watch->setup.log;
    if (is_damaged(watch))
        post_damage(watch, now_us);
    else if (!watch->has_stray_words)
        fc_board_withdraw(log->board, FC_CONDITION_STORE_DAMAGED, nullptr);

    if (watch->has_healed) {
        watch->has_healed = false;
        if (watch->healed_us == 0)
            fc_board_post(log->board, FC_CONDITION_STORE_REPAIRED, "",
                          "look for \"damage\" in the log");
        watch->healed_us = now_us;
    } else if (watch->healed_us != 0 && now_us - watch->healed_us >= day_us) {
        fc_board_withdraw(log->board, FC_CONDITION_STORE_REPAIRED, nullptr);
        watch->healed_us = 0;
    }
}

/* The mark is cleared only after a verification, so that a restart in between starts one. */
static void update_mark(struct fc_store_watch *watch)
{
    const struct fc_home *home = watch->setup.service->home;
    if (fc_damage_mark_is_set(home) != watch->is_marked)
        watch->needs_verification = true;
    else if (is_damaged(watch) || (!watch->needs_verification && watch->job != JOB_ALL))
        fc_damage_mark_put(home, is_damaged(watch));
    watch->is_marked = fc_damage_mark_is_set(home);
}

/* The index finds the words of a removed document by reading it again, so it keeps some of a
 * damaged one. It does that later, and until then a verification would find nothing. */
static void blame_index(struct fc_store_watch *watch)
{
    if (!watch->has_stray_words || watch->job == JOB_ALL || is_damaged(watch))
        return;
    fc_damage_findings_add(
        &watch->known, &(struct fc_damage){.kind = FC_DAMAGE_IN_INDEX, .text = FC_DAMAGE_INDEX});
    watch->has_stray_words = false;
    watch->needs_verification = false; /* the repair starts one */
}

/* Notices what has been healed since the last review. */
static void review(struct fc_store_watch *watch, uint64_t now_us)
{
    struct fc_replica *replica = watch->setup.service->replica;
    const struct fc_damage_review documents = fc_damaged_documents_review(replica);
    const size_t resolved = documents.healed + documents.removed;
    const size_t refetched = watch->refetched_feeds > 0 ? count_refetched_feeds(watch) : 0;
    if (resolved > 0) {
        fc_log_say(watch->setup.log, FC_LOG_INFO, "%zu damaged document%s healed or gone", resolved,
                   resolved == 1 ? " is" : "s are");
        watch->has_healed = true;
    }
    const bool is_progress = resolved > 0 || refetched < watch->refetched_feeds;
    watch->refetched_feeds = refetched;
    if (is_progress && refetched == 0 && fc_damaged_documents_count(replica) == 0) {
        fc_damage_findings_finish(&watch->known); /* they were effects, or will be found again */
        watch->needs_verification = true;
    }
    watch->has_stray_words = watch->has_stray_words || documents.removed > 0;
    blame_index(watch);
    /* Damage that had to stay may have been overwritten since, as a feed's last head is. */
    if (is_damaged(watch) && watch->job != JOB_ALL && now_us >= watch->verified_us + (6 * hour_us))
        watch->needs_verification = true;
    update_conditions(watch, now_us);
    update_mark(watch);
}

/* -- jobs -------------------------------------------------------------------------------------- */

static void run_job(void *ctx)
{
    struct fc_store_watch *watch = ctx;
    struct fc_replica *replica;
    if (watch->job == JOB_BATCH) {
        fc_weekly_check_read_batch(&watch->weekly, watch->reader);
        return;
    }
    watch->job_err = fc_reader_begin(watch->reader, &replica);
    if (watch->job_err != FC_OK)
        return;
    if (watch->job == JOB_ALL)
        watch->job_err =
            fc_replica_verify(replica, false, fc_damage_findings_add, nullptr, &watch->found);
    else
        watch->job_err =
            fc_replica_verify_besides_feeds(replica, fc_damage_findings_add, &watch->found);
    fc_reader_end(watch->reader);
    if (watch->job_err == FC_E_CORRUPT) {
        fc_damage_findings_add(&watch->found,
                               &(struct fc_damage){.text = fc_err_text(FC_E_CORRUPT)});
        watch->job_err = FC_OK;
    }
}

static void accept_verification(struct fc_store_watch *watch, uint64_t now_us)
{
    const bool had_rows = fc_damage_findings_has_rows(&watch->known);
    fc_damage_findings_finish(&watch->known);
    watch->known = watch->found;
    watch->found = (struct fc_damage_findings){};
    watch->was_repair_refused = false;
    watch->refetched_feeds = count_refetched_feeds(watch);
    (void)list_documents(watch, &watch->known.documents);
    if (watch->known.documents.len > 0 &&
        fc_damaged_documents_count(watch->setup.service->replica) == 0) {
        fc_damage_findings_finish(&watch->known); /* they were healed meanwhile */
        watch->needs_verification = true;
    } else if (fc_damage_findings_has_rows(&watch->known) && !had_rows &&
               watch->known.documents.len == 0) {
        fc_log_say(watch->setup.log, FC_LOG_WARNING, "found damage in the store: %s",
                   watch->known.text);
    }
    watch->was_false_alarm = watch->was_suspected && !is_damaged(watch);
    watch->verified_us = now_us;
    watch->review_us = 0;
}

static void finish_job(struct fc_store_watch *watch, uint64_t now_us)
{
    const enum job job = watch->job;
    fc_call_wait(&watch->call);
    watch->job = JOB_NONE;
    if (job == JOB_BATCH)
        return;
    fc_reader_close(watch->reader); /* frees what the check of the index has cached */
    watch->reader = nullptr;
    watch->verify_us = now_us + (PAUSE_FACTOR * (now_us - watch->job_us));
    if (watch->job_err != FC_OK) {
        fc_log_say(watch->setup.log, FC_LOG_WARNING, "cannot check the store, and will retry: %s",
                   fc_err_text(watch->job_err));
        watch->needs_verification = watch->needs_verification || job == JOB_ALL;
        watch->verify_us += hour_us / 60;
    } else if (job == JOB_ALL) {
        accept_verification(watch, now_us);
    } else {
        fc_weekly_check_end(&watch->weekly);
        fc_log_say(watch->setup.log, FC_LOG_DEBUG, "finished the background check of the store");
        if (fc_damage_findings_has_rows(&watch->found) && !is_damaged(watch))
            watch->needs_verification = true;
    }
    fc_damage_findings_finish(&watch->found);
}

static enum job choose_job(struct fc_store_watch *watch, const struct fc_config *config,
                           uint64_t now_us)
{
    const bool is_enabled = config->verify_every_seconds != FC_CONFIG_NEVER;
    const bool may_verify = now_us >= watch->verify_us;
    if (may_verify && (watch->needs_verification || watch->is_suspected))
        return JOB_ALL;
    if (!is_enabled)
        return JOB_NONE;
    fc_weekly_check_schedule(&watch->weekly, config->verify_every_seconds * 1000ULL, now_us);
    if (watch->weekly.stage == FC_WEEKLY_IDLE)
        return JOB_NONE;
    if (now_us < watch->weekly.next_us) {
        watch->due_us = watch->weekly.next_us;
        return JOB_NONE;
    }
    if (watch->weekly.stage == FC_WEEKLY_FEEDS)
        return JOB_BATCH;
    return may_verify ? JOB_REST : JOB_NONE;
}

static void start_job(struct fc_store_watch *watch, enum job job, uint64_t now_us)
{
    static const struct fc_call_kind kind = {"store-check", FC_THREAD_READER};
    if (job == JOB_NONE ||
        (job != JOB_BATCH && !watch->setup.prepare_long_read(watch->setup.ctx)) ||
        (!watch->reader && fc_reader_open(watch->setup.readers, &watch->reader) != FC_OK))
        return;
    watch->job = job;
    watch->job_us = now_us;
    watch->call = (struct fc_background_call){&kind, run_job, watch};
    if (fc_call_submit(&watch->call) != FC_OK) {
        watch->job = JOB_NONE;
    } else if (job == JOB_ALL) {
        watch->was_suspected = watch->is_suspected;
        watch->needs_verification = watch->is_suspected = false;
    }
}

void fc_store_watch_run(struct fc_store_watch *watch, const struct fc_config *config,
                        uint64_t now_us)
{
    take_reports(watch, now_us);
    watch->due_us = UINT64_MAX;
    if (watch->job != JOB_NONE && fc_call_is_done(&watch->call))
        finish_job(watch, now_us);
    if (now_us >= watch->review_us) {
        watch->review_us = now_us + REVIEW_US;
        review(watch, now_us);
    }
    if (watch->job == JOB_NONE)
        start_job(watch, choose_job(watch, config, now_us), now_us);
    if (watch->job != JOB_NONE)
        watch->due_us = now_us + POLL_US;
}

uint64_t fc_store_watch_due_us(const struct fc_store_watch *watch)
{
    return watch->due_us;
}

bool fc_store_watch_is_reading(const struct fc_store_watch *watch)
{
    return watch->job == JOB_ALL || watch->job == JOB_REST;
}

/* -- repairs ----------------------------------------------------------------------------------- */

bool fc_store_watch_needs_repair(const struct fc_store_watch *watch, uint64_t now_us)
{
    return fc_damage_findings_has_rows(&watch->known) && !fc_store_watch_is_reading(watch) &&
           may_repair(watch, now_us) &&
           fc_damage_findings_are_repairable(&watch->known, watch->setup.service);
}

enum fc_err fc_store_watch_repair(struct fc_store_watch *watch, uint64_t now_us)
{
    const enum fc_err err = fc_damage_findings_repair(&watch->known, watch->setup.service);
    if (err == FC_E_STALE || err == FC_E_CORRUPT) {
        watch->was_repair_refused = true;
        return FC_OK;
    }
    if (err != FC_OK)
        return err;
    fc_log_say(watch->setup.log, FC_LOG_WARNING, "repaired damage in the store: %s",
               watch->known.text);
    memmove(watch->repair_us, watch->repair_us + 1, sizeof watch->repair_us - sizeof now_us);
    watch->repair_us[FC_STORE_REPAIRS_MAX - 1] = now_us;
    fc_damage_findings_finish(&watch->known);
    watch->refetched_feeds = count_refetched_feeds(watch);
    watch->has_healed = true;
    watch->needs_verification = watch->refetched_feeds == 0;
    watch->review_us = 0;
    return FC_OK;
}
