#include "node/ingest/publish/publisher.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/control/cli/client_signing.h"
#include "node/control/cli/client_status.h"
#include "node/control/cli/rules/rules_client.h"
#include "node/control/rpc/future_heads.h"
#include "node/control/rpc/groups/group_members.h"
#include "node/os/clock.h"
#include "node/state/home/submissions.h"
#include "store/util/date.h"

uint64_t fc_publisher_other_changes(struct fc_publisher *publisher)
{
    struct fc_client_status status;
    uint64_t known = publisher->arrivals;
    if (fc_client_status(publisher->client, &status) != FC_OK)
        return 0;
    publisher->arrivals = status.arrivals;
    return status.arrivals > known ? status.arrivals - known : 0;
}

uint64_t fc_publisher_held_until(struct fc_publisher *publisher)
{
    struct fc_message_participant participant;
    if (publisher->version == 0 ||
        fc_client_participant(publisher->client, &publisher->participant, &participant) != FC_OK) {
        return 0;
    }
    struct fc_signing_report signing;
    if (fc_client_signing(publisher->client, false, &signing) != FC_OK) {
        signing.others_time_ms = fc_clock_wall_ms();
    }
    return fc_held_back_until(participant.feed.time_ms, signing.others_time_ms);
}

static enum fc_err warn_blocked(void *ctx, const struct fc_json_value *block)
{
    const char *reason = fc_json_text_of(block, "reason");
    if (!fc_json_bool_of(block, "lifted") && fc_json_has(block, "key"))
        fc_report_warning(
            ctx,
            "%s was taken down by the governors (%s): every version of it is withheld "
            "until they lift the block",
            fc_json_text_of(block, "key"), reason[0] ? reason : "no reason given");
    return FC_OK;
}

void fc_publisher_close(struct fc_publisher *publisher)
{
    char until[FC_DATE_TEXT_BYTES];
    fc_filter_notes_close(&publisher->filter_notes, &publisher->reporter);
    uint64_t until_ms = fc_publisher_held_until(publisher);
    if (until_ms) {
        fc_report_warning(
            &publisher->reporter,
            "other nodes hold this feed back until %s: an earlier version was signed while "
            "the clock was ahead. fedcat repair leaves that date behind; see fedcat status",
            fc_date_text(until_ms, until));
    }
    struct fc_signing_report signing;
    if (publisher->version != 0 && fc_client_signing(publisher->client, false, &signing) == FC_OK &&
        signing.warning[0] && !publisher->refused) {
        fc_report_warning(&publisher->reporter, "%s", signing.warning);
    }
    if (publisher->version != 0 && fc_submissions_read(publisher->home, &(struct fc_submissions){0})) {
        fc_report_note(&publisher->reporter,
                       "the changes are signed; to send them, run fedcat submit --to URL");
    } else if (publisher->refused && publisher->version != 0) {
        fc_report_warning(
            &publisher->reporter,
            "peers refuse this node, so these changes reach no other node; see fedcat status");
    }
    if (publisher->unconfirmed) {
        fc_report_warning(&publisher->reporter,
                          "the outcome of the last change is unknown: it is signed, and may be "
                          "published with this key's next change. It is safe to try again");
    }
    if (publisher->sent_puts) /* a node that went away has been reported already */
        (void)!fc_client_blocks(publisher->client, &publisher->participant, false, warn_blocked,
                                &publisher->reporter);
    fc_label_warnings_report(publisher);
    fc_change_review_finish(&publisher->review);
    if (publisher->own)
        fc_author_key_finish(&publisher->key);
}

void fc_publisher_disconnect(struct fc_publisher *publisher)
{
    fc_publisher_close(publisher);
    fc_client_close(publisher->client);
    publisher->client = NULL;
}

static enum fc_err submit(struct fc_publisher *publisher, struct fc_span head_record,
                          struct fc_span ops, const struct fc_content *contents, uint32_t count)
{
    struct fc_buf delta = {0}, arguments = {0};
    enum fc_err err = fc_delta_write(head_record, ops, &delta);
    if (err == FC_OK) {
        fc_pack_array(&arguments, 2);
        fc_pack_bin(&arguments, fc_buf_span(&delta));
        fc_message_put_contents(&arguments, contents, count);
        err = fc_client_call(publisher->client, FC_VERB_SUBMIT_DELTA, &arguments, NULL);
    }
    fc_buf_finish(&delta);
    publisher->unconfirmed = err != FC_OK;
    return err;
}

/* What was signed before and never arrived goes first. */
static enum fc_err resume(struct fc_publisher *publisher)
{
    const struct fc_counter_state *last = fc_counter_state(publisher->key.counter);
    struct fc_message_participant participant;
    enum fc_err err =
        fc_client_participant(publisher->client, &publisher->participant, &participant);
    if (err != FC_OK || last->serial == 0 || participant.feed.version >= last->version ||
        !fc_hash_eq(&last->participant, &publisher->participant)) {
        return err;
    }
    if (fc_counter_is_erased(last))
        return FC_OK; /* the counter refuses the next head until peers have sent this one */
    err = submit(publisher, last->head_record, last->ops, last->contents, last->content_count);
    /* Of an incarnation that is over: nothing is owed to it. */
    publisher->unconfirmed = err != FC_OK && err != FC_E_STALE && err != FC_E_DENIED;
    return publisher->unconfirmed ? err : FC_OK;
}

static enum fc_err sign_here(struct fc_publisher *publisher, struct fc_span prepared,
                             uint32_t *changed)
{
    struct fc_unpack in;
    struct fc_content *contents = NULL;
    struct fc_buf record = {0};
    struct fc_ops ops;
    uint32_t count = 0;
    fc_unpack_init(&in, prepared);
    fc_unpack_array(&in, 4, 4);
    struct fc_span head_body = fc_unpack_bin(&in, FC_RECORD_BYTES_MAX);
    struct fc_span delta_ops = fc_unpack_bin(&in, FC_OPS_BYTES_MAX);
    enum fc_err err = fc_message_get_contents(&in, &contents, &count);
    uint32_t extra = (uint32_t)fc_unpack_uint(&in, FC_OPS_MAX);
    if (err == FC_OK)
        err = fc_unpack_end(&in);
    if (err == FC_OK)
        err = fc_ops_init(&ops, delta_ops);
    if (err == FC_OK) {
        err = fc_author_sign_head(&publisher->key, head_body, delta_ops, contents, count, &record);
        publisher->unconfirmed = err == FC_E_IO || err == FC_E_FULL;
    }
    if (err == FC_OK)
        err = submit(publisher, fc_buf_span(&record), delta_ops, contents, count);
    if (err == FC_OK) {
        *changed = ops.count > extra ? ops.count - extra : 0;
        publisher->not_active += fc_ops_count_inactive(delta_ops);
        publisher->version = fc_counter_state(publisher->key.counter)->version;
    }
    /* The key may be outside the home, where no erasure pass finds its counter. */
    if (err == FC_OK && fc_counter_erase_earlier(publisher->key.counter) != FC_OK)
        fc_report_warning(&publisher->reporter,
                          "cannot erase earlier documents from the key's counter");
    fc_buf_finish(&record);
    free(contents);
    return err;
}

static enum fc_err send_own(struct fc_publisher *publisher, enum fc_verb verb, struct fc_buf *batch,
                            uint32_t *changed)
{
    struct fc_unpack in;
    struct fc_buf prepared = {0};
    enum fc_err err = resume(publisher);
    if (err == FC_OK)
        err = fc_client_call(publisher->client, verb, batch, &in);
    if (err == FC_E_KNOWN)
        return FC_OK;
    if (err == FC_OK) {
        fc_buf_append(&prepared, in.data, in.len);
        err = fc_buf_check(&prepared);
    }
    if (err == FC_OK)
        err = sign_here(publisher, fc_buf_span(&prepared), changed);
    fc_buf_finish(&prepared);
    return err;
}

/* The operations that the node made of a batch are in the feed's history. Without them there is a
 * hint less, and nothing else. */
static void look_at_made(struct fc_publisher *publisher)
{
    struct fc_unpack in;
    if (fc_client_history(publisher->client, &publisher->participant, publisher->version + 1, 1,
                          &in) != FC_OK) {
        return;
    }
    fc_unpack_array(&in, 1, 1);
    fc_unpack_array(&in, 2, 2);
    fc_unpack_bin(&in, FC_RECORD_BYTES_MAX);
    struct fc_span made = fc_unpack_bin(&in, FC_OPS_BYTES_MAX);
    if (in.err == FC_OK)
        publisher->not_active += fc_ops_count_inactive(made);
}

static enum fc_err send_by_node(struct fc_publisher *publisher, enum fc_verb verb,
                                struct fc_buf *batch, uint32_t *changed)
{
    struct fc_unpack in;
    enum fc_err err = fc_client_call(publisher->client, verb, batch, &in);
    if (err == FC_OK) {
        fc_unpack_array(&in, 2, 2);
        publisher->version = fc_unpack_uint(&in, UINT64_MAX);
        *changed = (uint32_t)fc_unpack_uint(&in, FC_OPS_MAX);
        err = fc_unpack_end(&in);
    }
    return err;
}

/* As governors gave it: "4 GiB". */
static void say_bytes(uint64_t bytes, char *out, size_t size)
{
    static const struct {
        uint64_t bytes;
        const char *name;
    } units[] = {{1u << 30, "GiB"}, {1000000000, "GB"}, {1u << 20, "MiB"},
                 {1000000, "MB"},   {1u << 10, "KiB"},  {1, "bytes"}};
    size_t unit = 0;
    while (bytes == 0 ? units[unit].bytes > 1 : bytes % units[unit].bytes > 0)
        unit++;
    snprintf(out, size, "%" PRIu64 " %s", bytes / units[unit].bytes, units[unit].name);
}

/* Without its figures the error's own text has to do. */
static void look_at_quota(struct fc_publisher *publisher, uint64_t size)
{
    struct fc_message_participant participant;
    struct fc_certificate about;
    publisher->full[0] = '\0';
    if (fc_client_participant(publisher->client, &publisher->participant, &participant) != FC_OK ||
        fc_message_certificate(&participant, &about) != FC_OK)
        return;
    bool bytes = participant.feed.bytes + size > about.quota_bytes;
    char amount[32];
    if (bytes)
        say_bytes(about.quota_bytes, amount, sizeof amount);
    else
        snprintf(amount, sizeof amount, "%" PRIu64 " entries", about.quota_entries);
    snprintf(publisher->full, sizeof publisher->full,
             "the participant's quota of %s is full; governors can raise it with fedcat review "
             "--quota-%s",
             amount, bytes ? "bytes" : "entries");
}

const char *fc_publisher_explain(const struct fc_publisher *publisher, enum fc_err err)
{
    if (err == FC_E_COUNTER)
        return "the key's signing counter is missing or behind, as it is after a rollback to a "
               "snapshot: run fedcat repair";
    return err == FC_E_QUOTA && publisher->full[0] ? publisher->full
                                                   : fc_client_explain(publisher->client, err);
}

enum fc_err fc_publisher_send(struct fc_publisher *publisher, const struct fc_op *ops,
                              uint32_t op_count, const struct fc_content *contents,
                              uint32_t content_count, uint32_t *changed)
{
    publisher->sent_puts = publisher->sent_puts || content_count > 0;
    struct fc_buf batch = {0};
    *changed = 0;
    const struct fc_write write = {.asker = publisher->forces ? FC_ASKER_FORCING : FC_ASKER_OWNER,
                                   .participant = publisher->participant,
                                   .audience = publisher->audience,
                                   .ops = ops,
                                   .op_count = op_count,
                                   .contents = contents,
                                   .content_count = content_count,
                                   .is_unattended = publisher->is_unattended,
                                   .accepts_unconfirmed = publisher->accepts_unconfirmed,
                                   .prepares = publisher->own};
    const enum fc_verb verb = fc_write_pack(&write, &batch);
    enum fc_err err = publisher->own ? send_own(publisher, verb, &batch, changed)
                                     : send_by_node(publisher, verb, &batch, changed);
    if (err == FC_OK)
        fc_label_warnings_after_write(publisher, &write);
    publisher->arrivals += err == FC_OK && *changed > 0;
    if (err == FC_OK && !publisher->own && *changed > 0 && content_count > 0)
        look_at_made(publisher);
    if (err == FC_E_QUOTA && op_count == 1)
        look_at_quota(publisher, ops->size);
    fc_buf_finish(&batch);
    return err;
}

enum fc_err fc_publisher_send_all(struct fc_publisher *publisher, const struct fc_op *ops,
                                  uint32_t count, uint64_t *changed)
{
    enum fc_err err = FC_OK;
    for (uint32_t at = 0, step = count; at < count && err == FC_OK;) {
        uint32_t made = 0;
        step = step < count - at ? step : count - at;
        err = fc_publisher_send(publisher, ops + at, step, NULL, 0, &made);
        if (err == FC_E_BOUND && step > 1) {
            step /= 2;
            err = FC_OK;
            continue;
        }
        *changed += made;
        at += step;
    }
    return err;
}

static void note_keyless_members(struct fc_publisher *publisher, const char *group)
{
    char text[FC_GROUP_KEYLESS_TEXT_BYTES];
    struct fc_buf arguments = {0};
    struct fc_json_value *answer;
    fc_group_members_pack_request(&publisher->participant, fc_span_str(group), &arguments);
    if (fc_client_answer(publisher->client, FC_VERB_GROUP, &arguments, &answer) != FC_OK)
        return;
    const uint32_t unconfirmed = fc_group_members_count(answer, FC_READER_UNCONFIRMED);
    if (unconfirmed > 0) {
        fc_report_note(&publisher->reporter, "%s; see fedcat group show %s",
                       fc_group_members_unconfirmed_text(unconfirmed, text), group);
    }
    const uint32_t behind = fc_group_members_count(answer, FC_READER_BEHIND);
    if (behind > 0) {
        fc_report_note(&publisher->reporter, "%s; see fedcat status",
                       fc_group_members_behind_text(behind, text));
    }
    publisher->keyless_members = fc_group_members_count(answer, FC_READER_NO_KEY);
    fc_json_free(answer);
    if (publisher->keyless_members > 0) {
        fc_report_note(&publisher->reporter, "%s; see fedcat group show %s",
                       fc_group_members_keyless_text(publisher->keyless_members, text), group);
    }
}

enum fc_err fc_audience_choose(struct fc_publisher *publisher, const struct fc_audience *audience)
{
    publisher->audience = *audience;
    publisher->audience.otherwise = FC_AUDIENCE_PUBLIC_IF_NEW;
    if (!audience->group)
        return FC_OK;
    /* A request without operations only checks the group. */
    const fc_version before = publisher->version;
    uint32_t changed;
    enum fc_err err = fc_publisher_send(publisher, NULL, 0, NULL, 0, &changed);
    publisher->version = before;
    if (err == FC_OK)
        note_keyless_members(publisher, audience->group);
    return err;
}
