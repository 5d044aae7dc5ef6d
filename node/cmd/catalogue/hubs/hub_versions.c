/* Compares each hub's head with this home's history, and sends the versions that the hub lacks.
 *
 * A running node learns from its peers that it was restored from an old backup, and stops signing.
 * This home has no peers, so it may have signed a second version under a number that it had used
 * before. A hub that receives both contests the feed for good. All hubs are therefore checked
 * before anything is sent to any of them. */
#include "node/cmd/catalogue/hubs/internal.h"
#include "node/control/render/record_text.h"
#include "node/control/uploads/version_stream.h"
#include "node/state/home/feed_skip.h"
#include "node/state/home/submissions.h"
#include "store/core/proof/proof.h"

/* -- checking a hub's head --------------------------------------------------------------------- */

/* Where a hub's head lies in relation to this home's history. */
enum head_position {
    IN_HISTORY,     /* the versions that follow it can be sent */
    BEFORE_HISTORY, /* the hub needs versions that this home does not have */
    UNKNOWN_HERE,   /* this home should know it and does not: a rollback, or a false claim */
};

static enum head_position locate_head(const struct fc_kept_versions *history,
                                      const struct fc_member_feed *feed)
{
    if (history->count == 0)
        return feed->version == 0 ? IN_HISTORY : UNKNOWN_HERE;
    for (uint32_t i = 0; i < history->count; i++)
        if (fc_hash_eq(&history->list[i].hash, &feed->head))
            return IN_HISTORY;

    /* `fedcat repair` gives up versions by skipping their numbers (feed_skip.h). If the hub has one
     * of those, its peers will replace it. */
    for (uint32_t i = 0; i + 1 < history->count; i++) {
        const fc_version later = history->list[i].version, earlier = history->list[i + 1].version;
        if (fc_skip_is_between(earlier, later) && earlier < feed->version && feed->version < later)
            return BEFORE_HISTORY;
    }

    /* The oldest head names the one before it. For a feed's first head that hash is zero, which is
     * also what a hub without the feed shows. */
    const struct fc_kept_version *oldest = &history->list[history->count - 1];
    if (fc_hash_eq(&oldest->previous, &feed->head))
        return IN_HISTORY;
    if (feed->version == 0 || feed->version + 1 < oldest->version)
        return BEFORE_HISTORY;
    return UNKNOWN_HERE;
}

/* A hub could claim any head. Only one that this feed's key has signed shows a rollback. */
static enum fc_exit report_unknown_head(struct fc_submission *submission, const struct fc_hub *hub)
{
    const struct fc_hash federation = fc_replica_federation(submission->replica);
    char version[FC_VERSION_TEXT_BYTES];
    struct fc_buf bytes = {};
    struct fc_proof proof;
    fc_version_text(hub->feed.version, version);
    const bool is_proven =
        fc_member_fetch_head_proof(hub->client, &submission->participant, &bytes) == FC_EXIT_OK &&
        fc_proof_check(fc_buf_span(&bytes), &federation, fc_verifier_plain(), &proof) == FC_OK &&
        fc_hash_eq(&proof.participant, &submission->participant) &&
        fc_hash_eq(&proof.head_hash, &hub->feed.head);
    fc_buf_finish(&bytes);
    if (!is_proven) {
        fc_cli_warn(submission->cli,
                    "%s claims a version %s of this feed that it cannot prove. Nothing was sent; "
                    "repeat the command without that hub",
                    hub->url, version);
        return FC_EXIT_REFUSED;
    }
    if (!submission->only_checks)
        fc_cli_warn(
            submission->cli,
            "%s has a version %s of this feed that this home does not know, so the home was "
            "restored from an old backup, or a copy of it has signed. Nothing was "
            "sent; " FC_ROLLED_BACK_REMEDY,
            hub->url, version);

    /* This is remembered, because the next run may name only a hub that is out of date. */
    const struct fc_home *home = &submission->cli->home;
    struct fc_submissions submissions = {.participant = submission->participant};
    (void)fc_submissions_read(home, &submissions);
    submissions.is_rolled_back = true;
    const enum fc_err err = fc_submissions_write(home, &submissions);
    if (err != FC_OK)
        return fc_cli_fail(submission->cli, err, "%s/submitted.json", home->path);
    return submission->only_checks ? FC_EXIT_OK : FC_EXIT_REFUSED;
}

static enum fc_exit check_hub(struct fc_submission *submission,
                              const struct fc_kept_versions *history, struct fc_hub *hub)
{
    const enum fc_exit status =
        fc_member_fetch_feed(hub->client, &submission->participant, &hub->feed);
    if (status != FC_EXIT_OK)
        return status;
    if (hub->feed.g == 0) {
        fc_cli_warn(submission->cli,
                    "%s does not know this participant yet. Nothing was sent; try again shortly",
                    hub->url);
        return FC_EXIT_BUSY;
    }
    const enum head_position position = locate_head(history, &hub->feed);
    hub->is_far_behind = position == BEFORE_HISTORY;
    if (position == UNKNOWN_HERE)
        return report_unknown_head(submission, hub);
    return FC_EXIT_OK;
}

enum fc_exit fc_hub_versions_check(struct fc_submission *submission)
{
    struct fc_kept_versions history;
    enum fc_exit status = fc_kept_versions_read(submission, &history);
    for (uint32_t i = 0; i < submission->hub_count && status == FC_EXIT_OK; i++)
        status = check_hub(submission, &history, &submission->hubs[i]);
    fc_kept_versions_finish(&history);
    return status;
}

/* -- sending ----------------------------------------------------------------------------------- */

/* Versions up to this size go in one request each. A slow line carries that within a hub's timeout,
 * and little is lost if it breaks. */
enum { SMALL_VERSION_BYTES = 32 * 1024 };

/* How many of the newest versions the hub is to be sent. */
static uint32_t count_unsent(const struct fc_kept_versions *history, struct fc_hub *hub)
{
    uint32_t count = 0;
    for (; count < history->count && history->list[count].version > hub->feed.version; count++)
        /* A version that a node once fetched from its peers may lack its operations. */
        hub->is_far_behind = hub->is_far_behind || history->list[count].delta.len == 0;
    return hub->is_far_behind || hub->failure != FC_EXIT_OK ? 0 : count;
}

/* Finds the size of each of the `count` newest versions as one request. This also finds a damaged
 * document before anything is sent. */
static enum fc_exit measure(struct fc_submission *submission,
                            const struct fc_kept_versions *history, uint32_t count, size_t *sizes)
{
    struct fc_buf bundle = {};
    enum fc_exit status = FC_EXIT_OK;
    for (uint32_t i = 0; i < count && status == FC_EXIT_OK; i++) {
        status = fc_kept_version_write(submission, &history->list[i], FC_AS_BUNDLE, &bundle);
        sizes[i] = bundle.len;
    }
    fc_buf_finish(&bundle);
    return status;
}

/* Uploads the hub's unsent versions unless they are all small, or the hub takes no uploads. */
static void upload_if_large(struct fc_submission *submission, struct fc_hub *hub,
                            const struct fc_kept_versions *history, const size_t *sizes)
{
    const uint32_t count = count_unsent(history, hub);
    size_t largest = 0;
    for (uint32_t i = 0; i < count; i++)
        largest = sizes[i] > largest ? sizes[i] : largest;
    bool is_unsupported = false;
    if (largest > SMALL_VERSION_BYTES)
        hub->failure = fc_hub_upload(submission, hub, history, count, &is_unsupported);
    if (is_unsupported && largest > FC_PART_BYTES_MAX) {
        fc_cli_warn(submission->cli,
                    "%s cannot take a change of this size: ask its operator to upgrade fedcat, or "
                    "to let the proxy pass /v1/uploads on. Nothing was sent to it",
                    hub->url);
        hub->failure = FC_EXIT_REFUSED;
    }
}

/* All hubs get a version before any gets the next. They also pass it on among themselves, and one
 * that had heard of a later version in that way would refuse this one. */
static enum fc_exit post_version(struct fc_submission *submission,
                                 const struct fc_kept_versions *history, uint32_t index)
{
    struct fc_buf bundle = {};
    enum fc_exit status = FC_EXIT_OK;
    for (uint32_t i = 0; i < submission->hub_count; i++) {
        struct fc_hub *hub = &submission->hubs[i];
        if (count_unsent(history, hub) <= index)
            continue;
        if (bundle.len == 0)
            status =
                fc_kept_version_write(submission, &history->list[index], FC_AS_BUNDLE, &bundle);
        if (status != FC_EXIT_OK)
            break;
        hub->failure = fc_member_submit_delta(hub->client, fc_buf_span(&bundle));
        if (hub->failure == FC_EXIT_OK) {
            hub->feed.version = history->list[index].version;
            hub->versions_sent++;
        }
    }
    fc_buf_finish(&bundle);
    return status;
}

enum fc_exit fc_hub_versions_send(struct fc_submission *submission)
{
    struct fc_kept_versions history;
    size_t sizes[FC_HEADS_KEPT] = {};
    uint32_t most = 0;
    enum fc_exit status = fc_kept_versions_read(submission, &history);
    for (uint32_t i = 0; i < submission->hub_count; i++) {
        const uint32_t count = count_unsent(&history, &submission->hubs[i]);
        most = count > most ? count : most;
    }
    if (status == FC_EXIT_OK)
        status = measure(submission, &history, most, sizes);
    for (uint32_t i = 0; i < submission->hub_count && status == FC_EXIT_OK; i++)
        upload_if_large(submission, &submission->hubs[i], &history, sizes);
    for (uint32_t i = most; i-- > 0 && status == FC_EXIT_OK;)
        status = post_version(submission, &history, i);
    fc_kept_versions_finish(&history);
    return status;
}
