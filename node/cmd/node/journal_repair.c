#include "node/cmd/node/journal_repair.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/render/record_text.h"
#include "node/state/home/author.h"

enum { TEXT_BYTES = 200, EPOCH_ROOM_BYTES = 4 * 1024 * 1024, HASH_BYTES = sizeof(struct fc_hash) };

/* First bytes of the keys of local takedowns and pins in FC_TABLE_LOCAL. */
enum { LOCAL_TAKEDOWN = 'T', LOCAL_PIN = 'P' };

enum loss_kind { LOSS_FEED, LOSS_TAKEDOWN, LOSS_PIN, LOSS_RECORD };
static const char *const loss_texts[] = {
    [LOSS_FEED] = "lost recent changes of a feed",
    [LOSS_TAKEDOWN] = "lost a change to a local takedown, which peers do not have: repeat it",
    [LOSS_PIN] = "lost the pin of a charter, which peers do not have: repeat it",
    [LOSS_RECORD] = "lost recent records; submit again any that peers did not receive",
};

struct loss {
    uint8_t kind;
    struct fc_hash participant, key_hash;
};

struct reporter {
    void (*report)(void *ctx, const struct fc_damage *damage);
    void *ctx;
};

static bool read_loss(enum fc_table table, struct fc_span key, struct loss *loss)
{
    if (table == FC_TABLE_FEED && key.len == HASH_BYTES) {
        loss->kind = LOSS_FEED;
        memcpy(loss->participant.b, key.data, HASH_BYTES);
        return true;
    }
    if (table == FC_TABLE_LOCAL && key.data[0] == LOCAL_TAKEDOWN && key.len == 1 + 2 * HASH_BYTES) {
        loss->kind = LOSS_TAKEDOWN;
        memcpy(loss->participant.b, key.data + 1, HASH_BYTES);
        memcpy(loss->key_hash.b, key.data + 1 + HASH_BYTES, HASH_BYTES);
        return true;
    }
    loss->kind = table == FC_TABLE_RECORD ? LOSS_RECORD : LOSS_PIN;
    return table == FC_TABLE_RECORD || (table == FC_TABLE_LOCAL && key.data[0] == LOCAL_PIN);
}

static void note_loss(void *ctx, enum fc_table table, struct fc_span key)
{
    struct fc_buf *losses = ctx;
    struct loss loss = {0};
    if (!read_loss(table, key, &loss))
        return;
    for (size_t at = 0; at < losses->len; at += sizeof loss)
        if (memcmp(losses->data + at, &loss, sizeof loss) == 0)
            return;
    fc_buf_append(losses, &loss, sizeof loss);
}

void fc_journal_repair_init(struct fc_journal_repair *repair)
{
    *repair =
        (struct fc_journal_repair){.damage = {.lost_change = note_loss, .ctx = &repair->losses}};
}

void fc_journal_repair_finish(struct fc_journal_repair *repair)
{
    fc_buf_finish(&repair->losses);
}

static enum fc_err draw_epoch(struct fc_replica *replica)
{
    enum fc_err err = fc_kv_reserve(fc_replica_kv(replica), EPOCH_ROOM_BYTES);
    if (err == FC_OK)
        err = fc_replica_begin(replica);
    if (err == FC_OK)
        err = fc_replica_new_epoch(replica);
    if (err == FC_OK)
        return fc_replica_commit(replica);
    fc_replica_abort(replica);
    return err;
}

static void report_journal(const struct fc_lmdb_damage *damage, const struct reporter *reporter)
{
    char lost[TEXT_BYTES / 2], text[TEXT_BYTES];
    if (damage->lost > 0) {
        (void)snprintf(lost, sizeof lost, "lost %s%" PRIu64 " later commit%s",
                       damage->counted ? "" : "at least ", damage->lost,
                       damage->lost == 1 ? "" : "s");
    } else {
        (void)snprintf(lost, sizeof lost, "%s",
                       damage->resumed ? "any later ones were lost in an interrupted repair"
                                       : "none is known to be lost");
    }
    (void)snprintf(text, sizeof text,
                   "store/journal was damaged: the last good commit is number %" PRIu64 "; %s",
                   damage->kept, lost);
    reporter->report(reporter->ctx, &(struct fc_damage){.text = text});
}

static void report_behind(void *ctx, const struct fc_feed_behind *feed)
{
    const struct reporter *reporter = ctx;
    char here[FC_VERSION_TEXT_BYTES], signed_last[FC_VERSION_TEXT_BYTES], text[TEXT_BYTES];
    (void)snprintf(text, sizeof text,
                   "own feed is at version %s, but its key has signed %s: nothing new is "
                   "signed until the feed has caught up",
                   fc_version_text(feed->stored, here),
                   fc_version_text(feed->last_signed, signed_last));
    reporter->report(reporter->ctx,
                     &(struct fc_damage){.text = text, .participant = feed->participant});
}

enum fc_err fc_journal_repair_run(const struct fc_journal_repair *repair,
                                  const struct fc_service *service,
                                  void (*report)(void *ctx, const struct fc_damage *damage),
                                  void *ctx)
{
    struct reporter reporter = {report, ctx};
    enum fc_err err = fc_buf_check(&repair->losses);
    if (err == FC_OK)
        err = draw_epoch(service->replica);
    if (err != FC_OK)
        return err;
    report_journal(&repair->damage, &reporter);
    for (size_t at = 0; at < repair->losses.len; at += sizeof(struct loss)) {
        struct loss loss;
        memcpy(&loss, repair->losses.data + at, sizeof loss);
        report(ctx, &(struct fc_damage){.text = loss_texts[loss.kind],
                                        .participant = loss.participant,
                                        .key_hash = loss.key_hash});
    }
    return fc_author_each_behind(service->home, service->replica, report_behind, &reporter);
}

enum fc_err fc_journal_repair_end(const struct fc_home *home)
{
    char *path = fc_home_path(home, "store");
    enum fc_err err = path ? fc_lmdb_repair_end(path) : FC_E_NOMEM;
    free(path);
    return err;
}
