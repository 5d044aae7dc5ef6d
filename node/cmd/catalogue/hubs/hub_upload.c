/* Uploads versions to a hub in parts (protocol.md, section 18). The hub keeps the
 * parts, and says where to go on, so this home remembers nothing between runs. */
#include <stdlib.h>

#include "node/cmd/catalogue/hubs/internal.h"
#include "node/control/uploads/version_stream.h"
#include "node/governance/governance.h"
#include "node/os/clock.h"
#include "node/state/home/keyfile.h"

/* A part should take half a second. A broken line then loses little, and round trips cost little.
 */
enum {
    FIRST_PART_BYTES = 32 * 1024,
    LARGEST_PART_BYTES = 384 * 1024, /* leaves room for the head in FC_PART_BYTES_MAX */
    QUICK_PART_US = 250 * 1000,
    SLOW_PART_US = 1000 * 1000,
    STALLED_PARTS_MAX = 16, /* that do not take the upload any further */
};

struct upload {
    struct fc_submission *submission;
    struct fc_hub *hub;
    char path[sizeof "/v1/uploads/" + (2 * 65)];
    struct fc_codec *codec;
    size_t part_bytes, part_bytes_limit; /* compressed */
    size_t plain_per_byte;               /* how well the last part has compressed */
    uint32_t stalled_parts;
    struct fc_progress progress;
    uint64_t ops_done, ops_total;
};

/* The id differs for each hub, so that no hub learns under which id another is sent the parts. */
static enum fc_exit make_path(struct upload *upload)
{
    struct fc_cli *cli = upload->submission->cli;
    struct fc_keyfile key;
    char *path = nullptr;
    enum fc_err err = fc_home_key_path(&cli->home, "node", "", &path);
    if (err == FC_OK)
        err = fc_keyfile_open(path, fc_span(nullptr, 0), &key);
    free(path);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/keys/node.key", cli->home.path);
    const struct fc_hash id = fc_hash2("fedcat.upload.1", fc_span(key.box.b, sizeof key.box.b),
                                       fc_span_str(upload->hub->client->base));
    fc_keyfile_wipe(&key);
    (void)snprintf(upload->path, sizeof upload->path, "/v1/uploads/%s/%s",
                   fc_hex_of(&upload->submission->participant), fc_hex_of(&id));
    return FC_EXIT_OK;
}

/* How many bytes of the version the hub's answer to GET names. */
static uint64_t received_of(const struct fc_json_value *state, const struct fc_hash *head)
{
    const struct fc_json_value *versions = fc_json_get(state, "versions");
    for (size_t i = 0; i < fc_json_count(versions); i++) {
        struct fc_hash hash;
        uint64_t received;
        if (fc_json_get_hex32(fc_json_at(versions, i), "head", hash.b) == FC_OK &&
            fc_hash_eq(&hash, head) &&
            fc_json_get_uint(fc_json_at(versions, i), "received", &received) == FC_OK)
            return received;
    }
    return 0;
}

/* Compresses as much of `rest` as fits a part, and returns how much that is in `*plain_bytes`. */
static enum fc_err pack_block(struct upload *upload, struct fc_span rest, struct fc_buf *block,
                              size_t *plain_bytes)
{
    size_t wanted = upload->part_bytes * upload->plain_per_byte;
    for (;;) {
        const struct fc_span plain =
            fc_span_head(rest, wanted < FC_FRAME_BYTES_MAX ? wanted : FC_FRAME_BYTES_MAX);
        fc_buf_clear(block);
        const enum fc_err err = fc_block_pack(upload->codec, plain, block);
        if (err != FC_OK)
            return err;
        if (plain.len > block->len)
            upload->plain_per_byte = plain.len / block->len;
        if (block->len <= upload->part_bytes + (upload->part_bytes / 8)) {
            *plain_bytes = plain.len;
            return FC_OK;
        }
        wanted = plain.len * upload->part_bytes / block->len;
        upload->plain_per_byte = 1;
    }
}

static void adapt_size(struct upload *upload, const struct fc_member_request *request,
                       uint64_t took_us)
{
    if (request->wants_less && request->status == 413)
        upload->part_bytes_limit = upload->part_bytes / 2;
    if (request->wants_less)
        upload->part_bytes = FIRST_PART_BYTES;
    else if (took_us > SLOW_PART_US)
        upload->part_bytes /= 2;
    else if (took_us < QUICK_PART_US && request->body->len > upload->part_bytes / 2)
        upload->part_bytes *= 2;
    if (upload->part_bytes > upload->part_bytes_limit)
        upload->part_bytes = upload->part_bytes_limit;
    if (upload->part_bytes < FIRST_PART_BYTES)
        upload->part_bytes = FIRST_PART_BYTES;
}

/* Sends one part, and takes from the answer the hub's version and the next `part->offset`. */
static enum fc_exit post_part(struct upload *upload, struct fc_stream_part *part)
{
    struct fc_hub *hub = upload->hub;
    struct fc_buf body = {};
    struct fc_json_value *answer = nullptr;
    const enum fc_err err = fc_stream_part_write(part, &body);
    const struct fc_span bytes = fc_buf_span(&body);
    struct fc_member_request request = {upload->path, &bytes,
                                        .can_shrink = upload->part_bytes > FIRST_PART_BYTES};
    const uint64_t begun_us = fc_clock_mono_us();
    enum fc_exit status = err == FC_OK ? fc_member_send_json(hub->client, &request, &answer)
                                       : fc_cli_fail(upload->submission->cli, err, "%s", hub->url);
    adapt_size(upload, &request, fc_clock_mono_us() - begun_us);

    const char *version = fc_json_get_text(answer, "version");
    const uint64_t offset = part->offset;
    if (answer && (fc_json_get_uint(answer, "received", &part->offset) != FC_OK ||
                   (version && fc_governance_version(version, &hub->feed.version) != FC_OK)))
        status = fc_member_fail_as_stranger(hub->client, upload->path);
    if (answer && part->offset <= offset)
        upload->stalled_parts++;
    fc_json_free(answer);
    fc_buf_finish(&body);
    return status;
}

/* Sends the stream from `offset` on, until the hub has all of it. After the newest version, that
 * is when the hub has applied the upload. */
static enum fc_exit send_stream(struct upload *upload, const struct fc_kept_version *version,
                                struct fc_span stream, uint64_t offset, bool is_newest)
{
    struct fc_cli *cli = upload->submission->cli;
    struct fc_delta delta = {};
    struct fc_buf block = {};
    enum fc_err err = fc_delta_parse(fc_buf_span(&version->delta), &delta);
    struct fc_stream_part part = {.head = delta.record.bytes, .offset = offset};
    enum fc_exit status = FC_EXIT_OK;
    while (err == FC_OK && status == FC_EXIT_OK && upload->hub->feed.version < version->version &&
           (is_newest || part.offset != stream.len)) {
        if (part.offset > stream.len || upload->stalled_parts > STALLED_PARTS_MAX) {
            fc_progress_end(&upload->progress);
            fc_cli_warn(cli, "%s does not keep what it is sent; use another hub", upload->hub->url);
            status = FC_EXIT_REFUSED;
            break;
        }
        fc_progress_show(&upload->progress,
                         upload->ops_done + (delta.list.count * part.offset / stream.len),
                         upload->ops_total);
        size_t plain_bytes = 0;
        err = pack_block(upload, fc_span_from(stream, part.offset), &block, &plain_bytes);
        part.block = fc_buf_span(&block);
        part.is_last = is_newest && part.offset + plain_bytes == stream.len;
        if (err == FC_OK)
            status = post_part(upload, &part);
    }
    upload->ops_done += delta.list.count;
    fc_buf_finish(&block);
    return err == FC_OK ? status : fc_cli_fail(cli, err, "cannot read a version to send");
}

static uint64_t count_ops(const struct fc_kept_versions *versions, uint32_t count)
{
    uint64_t total = 0;
    struct fc_delta delta;
    for (uint32_t i = 0; i < count; i++)
        if (fc_delta_parse(fc_buf_span(&versions->list[i].delta), &delta) == FC_OK)
            total += delta.list.count;
    return total;
}

enum fc_exit fc_hub_upload(struct fc_submission *submission, struct fc_hub *hub,
                           const struct fc_kept_versions *versions, uint32_t count,
                           bool *is_unsupported)
{
    struct upload upload = {.submission = submission,
                            .hub = hub,
                            .part_bytes = FIRST_PART_BYTES,
                            .part_bytes_limit = LARGEST_PART_BYTES,
                            .plain_per_byte = 1,
                            .ops_total = count_ops(versions, count)};
    struct fc_member_request request = {upload.path, .may_be_missing = true};
    struct fc_json_value *state = nullptr;
    struct fc_buf stream = {};
    const enum fc_err err = fc_replica_codec(submission->replica, &upload.codec);
    enum fc_exit status =
        err == FC_OK ? make_path(&upload) : fc_cli_fail(submission->cli, err, "%s", hub->url);
    if (status == FC_EXIT_OK)
        status = fc_member_send_json(hub->client, &request, &state);
    *is_unsupported = request.is_missing;

    fc_progress_start(&upload.progress, submission->cli, "sending changes:");
    hub->client->progress = &upload.progress;
    for (uint32_t i = count; state && status == FC_EXIT_OK && i-- > 0;) {
        const struct fc_kept_version *version = &versions->list[i];
        status = fc_kept_version_write(submission, version, FC_AS_STREAM, &stream);
        if (status == FC_EXIT_OK)
            status = send_stream(&upload, version, fc_buf_span(&stream),
                                 received_of(state, &version->hash), i == 0);
    }
    hub->client->progress = nullptr;
    fc_progress_end(&upload.progress);
    if (state && status == FC_EXIT_OK)
        hub->versions_sent += count;
    fc_json_free(state);
    fc_buf_finish(&stream);
    return status;
}
