#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/cmd/node/reindex.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/control/render/record_text.h"
#include "node/os/terminal.h"
#include "node/state/conditions/damage_mark.h"
#include "node/state/home/author.h"
#include "store/kv/lmdb/recovery.h"
#include "store/maintenance/repair_steps.h"

enum { LISTED_MAX = 1000 };

/* Journal repair: the part of `fedcat verify --repair` that runs after a store with a damaged
 * journal was rolled back. It starts a new epoch and reports what was lost. */

struct fc_journal_repair {
    struct fc_lmdb_damage damage; /* for opening the store */
    struct fc_buf losses;         /* distinct losses, collected while opening */
};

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

static enum fc_err draw_epoch(struct fc_replica *replica)
{
    enum fc_err err = fc_service_begin(replica, EPOCH_ROOM_BYTES);
    if (err == FC_OK)
        err = fc_replica_new_epoch(replica);
    return fc_service_end(replica, err);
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

/* For a store that was opened with damage.found. Draws a new epoch, because peers remember arrivals
 * that are gone, and calls `report` for the journal and for each loss. Errors are the store's. */
static enum fc_err journal_repair_run(const struct fc_journal_repair *repair,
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

/* After the whole store was verified: lets other commands open it again. FC_E_IO, FC_E_NOMEM. */
static enum fc_err journal_repair_end(const struct fc_home *home)
{
    char *path = fc_home_path(home, "store");
    enum fc_err err = path ? fc_lmdb_repair_end(path) : FC_E_NOMEM;
    free(path);
    return err;
}

struct input {
    bool repair;
    struct fc_journal_repair journal;
    /* Of a running node, which was asked first: */
    bool damaged;        /* there is something to repair, */
    bool index;          /* the search index, */
    struct fc_buf feeds; /* these participants' feeds, */
    bool whole;          /* or what a list does not tell */
};

static const struct fc_option options[] = {
    {"repair", 'r', NULL,
     "Rebuild damaged data; drop what cannot be rebuilt and fetch it again from peers",
     FC_FLAG(repair)},
    {0}};

struct damage {
    struct fc_span text;
    struct fc_hash participant, key_hash;
    bool repaired;
};

static struct damage read_damage(struct fc_unpack *in)
{
    struct damage damage;
    fc_unpack_array(in, 4, 4);
    damage.text = fc_unpack_str(in, FC_TEXT_BYTES_MAX);
    damage.participant = fc_message_get_hash(in);
    damage.key_hash = fc_message_get_hash(in);
    damage.repaired = fc_unpack_uint(in, 1) == 1;
    return damage;
}

static void damage_json(struct fc_json *json, const struct damage *damage)
{
    fc_json_object(json, NULL);
    fc_json_span(json, "damage", damage->text);
    if (!fc_hash_is_zero(&damage->participant))
        fc_json_hash(json, "participant", &damage->participant);
    if (!fc_hash_is_zero(&damage->key_hash))
        fc_json_hash(json, "key_hash", &damage->key_hash);
    fc_json_bool(json, "repaired", damage->repaired);
    fc_json_end(json);
}

static void damage_text(struct fc_client *client, const struct damage *damage)
{
    fc_terminal_put(stdout, damage->text, 200, false);
    if (!fc_hash_is_zero(&damage->participant))
        printf("  feed %.12s", fc_hex_of(&damage->participant));
    if (!fc_hash_is_zero(&damage->key_hash))
        printf("  entry %.12s", fc_hex_of(&damage->key_hash));
    printf("%s%s\n", damage->repaired ? "  (rebuilt)" : "",
           fc_client_name(client, &damage->participant).text);
}

static enum fc_exit report(struct fc_cli *cli, struct fc_client *client, struct fc_unpack *in,
                           bool repair)
{
    uint64_t open = 0;
    bool is_beyond_repair = false;
    struct fc_json *json = cli->json ? fc_json_create() : NULL;
    fc_unpack_array(in, 2, 2);
    uint32_t listed = fc_unpack_array(in, 0, UINT16_MAX);
    fc_json_object(json, NULL);
    fc_json_array(json, "found");
    for (uint32_t i = 0; i < listed && in->err == FC_OK; i++) {
        struct damage damage = read_damage(in);
        open += !damage.repaired;
        is_beyond_repair |= fc_span_eq(damage.text, fc_span_str(FC_DAMAGE_STRUCTURE));
        if (json)
            damage_json(json, &damage);
        else
            damage_text(client, &damage);
    }
    uint64_t count = fc_unpack_uint(in, UINT64_MAX);
    enum fc_err err = fc_unpack_end(in);
    if (err != FC_OK) {
        fc_json_destroy(json);
        return fc_cli_fail(cli, err, "answer");
    }
    const bool is_still_damaged = count > 0 && (!repair || is_beyond_repair);
    fc_damage_mark_put(&cli->home, is_still_damaged);
    enum fc_exit status = FC_EXIT_OK;
    if (json) {
        fc_json_end(json);
        fc_json_uint(json, "count", count);
        fc_json_bool(json, "repair", repair);
        fc_json_end(json);
        status = fc_cli_print_json(cli, json);
    } else if (count == 0) {
        printf("%ssound%s: every hash, signature, root and index entry is correct\n",
               fc_cli_green(cli), fc_cli_plain(cli));
    } else {
        printf("%s%" PRIu64 " damaged%s%s\n", fc_cli_red(cli), count, fc_cli_plain(cli),
               is_still_damaged ? "; run fedcat repair"
               : open           ? "; data that could not be rebuilt will be fetched from peers"
                                : "; all rebuilt");
    }
    return is_still_damaged ? FC_EXIT_FAILED : status;
}

/* -- a running node's repair ------------------------------------------------------------------- */

static void add_feed(struct input *input, const struct fc_hash *participant)
{
    for (size_t at = 0; at < input->feeds.len; at += sizeof *participant)
        if (memcmp(input->feeds.data + at, participant, sizeof *participant) == 0)
            return;
    fc_buf_append(&input->feeds, participant, sizeof *participant);
}

/* What there is to do by an answer, which is read once more afterwards. */
static void plan(struct input *input, struct fc_unpack in)
{
    fc_unpack_array(&in, 2, 2);
    uint32_t listed = fc_unpack_array(&in, 0, UINT16_MAX);
    for (uint32_t i = 0; i < listed && in.err == FC_OK; i++) {
        struct damage damage = read_damage(&in);
        input->index = input->index || fc_span_eq(damage.text, fc_span_str(FC_DAMAGE_INDEX));
        input->whole = input->whole || fc_span_eq(damage.text, fc_span_str(FC_DAMAGE_STRUCTURE));
        if (!fc_hash_is_zero(&damage.participant))
            add_feed(input, &damage.participant);
    }
    input->damaged = listed > 0;
    input->whole = input->whole || fc_unpack_uint(&in, UINT64_MAX) > listed;
}

struct found {
    struct fc_client *client;
    struct fc_buf list;
    uint32_t listed;
    uint64_t count;
};

static void list_damage(struct found *found, const struct damage *damage)
{
    if (found->listed == LISTED_MAX)
        return;
    found->listed++;
    fc_pack_array(&found->list, 4);
    fc_pack_str(&found->list, damage->text);
    fc_message_put_hash(&found->list, &damage->participant);
    fc_message_put_hash(&found->list, &damage->key_hash);
    fc_pack_uint(&found->list, damage->repaired);
}

static enum fc_err add_answer(struct found *found, struct fc_unpack *in)
{
    fc_unpack_array(in, 2, 2);
    uint32_t listed = fc_unpack_array(in, 0, UINT16_MAX);
    for (uint32_t i = 0; i < listed && in->err == FC_OK; i++) {
        struct damage damage = read_damage(in);
        list_damage(found, &damage);
    }
    found->count += fc_unpack_uint(in, UINT64_MAX);
    return fc_unpack_end(in);
}

/* `answer` becomes as if all had been found at once; it points into `out`. Finishes `found`. */
static enum fc_err merge_answers(struct found *found, enum fc_err err, struct fc_buf *out,
                                 struct fc_unpack *answer)
{
    fc_pack_array(out, 2);
    fc_pack_array(out, found->listed);
    fc_buf_append(out, found->list.data, found->list.len);
    fc_pack_uint(out, found->count);
    fc_unpack_init(answer, fc_buf_span(out));
    err = err == FC_OK && found->list.failed ? FC_E_NOMEM : err;
    fc_buf_finish(&found->list);
    return err == FC_OK ? fc_buf_check(out) : err;
}

static enum fc_err repair_part(struct found *found, enum fc_verify_part part,
                               const struct fc_hash *participant)
{
    struct fc_buf arguments = {0};
    struct fc_unpack in;
    fc_pack_array(&arguments, 2);
    fc_pack_uint(&arguments, part);
    fc_message_put_hash(&arguments, participant);
    enum fc_err err = fc_client_call(found->client, FC_VERB_REPAIR_PART, &arguments, &in);
    return err == FC_OK ? add_answer(found, &in) : err;
}

/* One part after another: between two the node does what else there is to do. */
static enum fc_err repair_parts(const struct input *input, struct found *found)
{
    const struct fc_hash none = {{0}};
    enum fc_err err = repair_part(found, FC_VERIFY_RECORDS, &none);
    for (size_t at = 0; at < input->feeds.len && err == FC_OK; at += sizeof none) {
        struct fc_hash participant;
        memcpy(&participant, input->feeds.data + at, sizeof participant);
        err = repair_part(found, FC_VERIFY_FEED, &participant);
    }
    if (err == FC_OK)
        err = repair_part(found, FC_VERIFY_ARRIVALS, &none);
    return err == FC_OK && input->index ? repair_part(found, FC_VERIFY_INDEX, &none) : err;
}

static enum fc_err repair_running(const struct input *input, struct fc_client *client,
                                  struct fc_buf *out, struct fc_unpack *answer)
{
    struct found found = {.client = client};
    return merge_answers(&found, repair_parts(input, &found), out, answer);
}

/* -- the command ------------------------------------------------------------------------------- */

static enum fc_err go_through(struct fc_cli *cli, struct fc_client *client, bool repair,
                              struct fc_unpack *answer)
{
    struct fc_buf arguments = {0};
    fc_pack_array(&arguments, 1);
    fc_pack_uint(&arguments, repair);
    return fc_client_call_long(cli, client, "entries verified:", FC_VERB_VERIFY, &arguments,
                               answer);
}

static void add_loss(void *ctx, const struct fc_damage *loss)
{
    struct found *found = ctx;
    found->count++;
    list_damage(found, &(struct damage){.text = fc_span_str(loss->text),
                                        .participant = loss->participant,
                                        .key_hash = loss->key_hash});
}

/* Of a store that went back to its last good commit when it was opened. */
static enum fc_err repair_rolled_back(struct fc_cli *cli, struct fc_client *client,
                                      const struct input *input, struct fc_buf *out,
                                      struct fc_unpack *answer)
{
    struct found found = {.client = client};
    enum fc_err err =
        journal_repair_run(&input->journal, fc_client_service(client), add_loss, &found);
    if (err == FC_OK)
        err = go_through(cli, client, true, answer);
    if (err == FC_OK)
        err = add_answer(&found, answer);
    if (err == FC_OK)
        err = journal_repair_end(&cli->home);
    return merge_answers(&found, err, out, answer);
}

static enum fc_exit verify(struct fc_cli *cli, struct fc_client *client, struct input *input)
{
    bool asks_first = input->repair && !input->damaged && fc_client_running(client);
    bool repair = input->repair && !asks_first;
    struct fc_buf merged = {0};
    struct fc_unpack in;
    enum fc_err err;
    if (input->journal.damage.found)
        err = repair_rolled_back(cli, client, input, &merged, &in);
    else if (input->damaged && !input->whole)
        err = repair_running(input, client, &merged, &in);
    else
        err = go_through(cli, client, repair, &in);
    if (err != FC_OK) {
        fc_buf_finish(&merged);
        return fc_client_fail(cli, client, err, "verify");
    }
    if (asks_first)
        plan(input, in);
    if (asks_first && input->damaged)
        return FC_EXIT_OK;
    /* A running node may have closed the connection after this long request. */
    struct fc_client *fresh = fc_client_running(client) ? fc_client_try(cli) : NULL;
    enum fc_exit status =
        report(cli, fc_client_running(client) ? fresh : client, &in, input->repair);
    fc_client_close(fresh);
    fc_buf_finish(&merged);
    /* Writing to a store that is beyond repair can crash the node. */
    if (!repair || status != FC_EXIT_OK)
        return status;
    uint64_t entries;
    err = fc_reindex(cli, client, &entries);
    return err == FC_OK ? status
                        : fc_client_fail(cli, client, err, "cannot rebuild the search index");
}

static enum fc_exit open_and_verify(struct fc_cli *cli, struct input *input)
{
    struct fc_client *client = NULL;
    input->journal.damage.repair = input->repair;
    enum fc_err err = fc_client_open_damaged(cli, &input->journal.damage, &client);
    enum fc_exit status = err == FC_OK ? verify(cli, client, input) : cli->status;
    fc_client_close(client);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    input.journal.damage =
        (struct fc_lmdb_damage){.lost_change = note_loss, .ctx = &input.journal.losses};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status == FC_EXIT_OK)
        status = open_and_verify(cli, &input);
    /* Nobody waits for a running node while it looks; for a repair they do, a part at a time. */
    if (status == FC_EXIT_OK && input.damaged)
        status = open_and_verify(cli, &input);
    fc_buf_finish(&input.journal.losses);
    fc_buf_finish(&input.feeds);
    return status;
}

const struct fc_command fc_command_verify = {
    .name = "verify",
    .summary = "Check the database for damage (fedcat validate checks files)",
    .help =
        "The exit status is 1 if something is damaged and --repair was not given, or if the "
        "database is beyond repair. If a crash left a damaged journal, --repair rolls back to the "
        "last good commit and reports what was lost.",
    .example = "fedcat verify --repair",
    .options = options,
    .run = run,
};
