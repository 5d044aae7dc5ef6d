#include "node/cmd/node/withdraw.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/cmd/node/descriptor.h"
#include "node/control/cli/cli.h"
#include "node/state/sources/source.h"
#include "store/core/ledger/ledger.h"
#include "store/core/rules/section.h"

enum { POLL_MS = 200, DELETES_PER_DELTA = 512 /* with the longest keys, these fit one delta */ };

/* Whether the source publishes to the publisher's feed. Its `as` names a feed key or a participant,
 * and is empty for the operator. */
static bool publishes_to(struct fc_cli *cli, const struct fc_publisher *publisher,
                         const struct fc_source *source)
{
    const struct fc_publisher_options as = {.as = source->as[0] ? source->as : nullptr};
    struct fc_keyfile key;
    struct fc_hash id;
    char *path = nullptr;
    bool has_key_file =
        fc_publisher_key_path(cli, &as, &path) == FC_OK && fc_keyfile_read(path, &key) == FC_OK;
    free(path);
    if (has_key_file)
        return fc_key_eq(&key.public_key, &publisher->feed_key);
    return as.as && fc_client_find_participant(cli, publisher->client, as.as, &id) == FC_OK &&
           fc_hash_eq(&id, &publisher->participant);
}

/* Waits until no harvest holds the source's lock. Returns false on a timeout. */
static bool wait_until_idle(const struct fc_home *home, const char *name, uint64_t timeout_ms)
{
    char *path = fc_source_path(home, name, "lock");
    int fd = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    free(path);
    if (fd < 0)
        return true;
    bool idle = flock(fd, LOCK_EX | LOCK_NB) == 0;
    for (uint64_t waited_ms = 0; !idle && waited_ms < timeout_ms; waited_ms += POLL_MS) {
        usleep(POLL_MS * 1000);
        idle = flock(fd, LOCK_EX | LOCK_NB) == 0;
    }
    close(fd);
    return idle;
}

enum fc_exit fc_withdraw_sources(struct fc_cli *cli, const struct fc_publisher *publisher,
                                 uint64_t timeout_ms, uint64_t *paused)
{
    struct fc_source *sources = nullptr;
    size_t count = 0;
    enum fc_err err = fc_source_list(&cli->home, &sources, &count);
    enum fc_exit status = err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "sources");
    for (size_t i = 0; i < count && status == FC_EXIT_OK; i++) {
        struct fc_source *source = &sources[i];
        if (!publishes_to(cli, publisher, source))
            continue;
        if (!source->paused)
            (*paused)++;
        fc_source_pause(source);
        err = fc_source_write(&cli->home, source, false);
        if (err != FC_OK) {
            status = fc_cli_fail(cli, err, "cannot pause the source %s", source->name);
        } else if (!wait_until_idle(&cli->home, source->name, timeout_ms)) {
            fc_cli_warn(cli, "the source %s is still being harvested: run this command again later",
                        source->name);
            status = FC_EXIT_BUSY;
        }
    }
    free(sources);
    return status;
}

struct key_list {
    struct fc_buf bytes; /* the keys, as consecutive MessagePack strings */
    uint64_t count;
};

/* Whether the entry holds a piece of the federation's rules. Those are kept, because the node would
 * publish them again. */
static bool carries_rules(const struct fc_message_entry *entry)
{
    struct fc_hash piece;
    return fc_carrier_piece(entry->entry.key, &piece);
}

/* A feed that has no version yet is missing from the store, and counts as empty. */
static enum fc_err list_entries(const struct fc_publisher *publisher,
                                enum fc_err (*each)(void *ctx,
                                                    const struct fc_message_entry *entry),
                                void *ctx)
{
    enum fc_err err = fc_client_entries_all(publisher->client, &publisher->participant, each, ctx);
    if (err == FC_E_MISSING)
        return FC_OK;
    return err;
}

static enum fc_err count_entry(void *ctx, const struct fc_message_entry *entry)
{
    uint64_t *count = ctx;
    if (!carries_rules(entry))
        (*count)++;
    return FC_OK;
}

enum fc_err fc_withdraw_count_entries(const struct fc_publisher *publisher, uint64_t *count)
{
    *count = 0;
    return list_entries(publisher, count_entry, count);
}

static enum fc_err collect_key(void *ctx, const struct fc_message_entry *entry)
{
    struct key_list *keys = ctx;
    if (carries_rules(entry))
        return FC_OK;
    fc_pack_bin(&keys->bytes, entry->entry.key);
    keys->count++;
    return fc_buf_check(&keys->bytes);
}

static enum fc_err delete_keys(struct fc_publisher *publisher, const struct key_list *keys,
                               uint64_t *deleted)
{
    struct fc_op *ops = calloc(DELETES_PER_DELTA, sizeof *ops);
    struct fc_unpack in;
    uint32_t count = 0;
    enum fc_err err = ops ? FC_OK : FC_E_NOMEM;
    fc_unpack_init(&in, fc_buf_span(&keys->bytes));
    for (uint64_t i = 0; i < keys->count && err == FC_OK; i++) {
        struct fc_span key = fc_unpack_bin(&in, FC_KEY_BYTES_MAX);
        ops[count++] =
            (struct fc_op){.kind = FC_OP_DELETE, .key = key, .key_hash = fc_key_hash(key)};
        const bool is_full = count >= DELETES_PER_DELTA || count >= publisher->ops_max;
        const bool is_last = i + 1 == keys->count;
        if (!is_full && !is_last)
            continue;
        err = fc_publisher_send_all(publisher, ops, count, deleted);
        count = 0;
    }
    free(ops);
    return err;
}

enum fc_exit fc_withdraw_entries(struct fc_cli *cli, struct fc_publisher *publisher,
                                 uint64_t *deleted)
{
    struct key_list keys = {};
    /* This also allows deleting the entries that hold groups and the reading key. */
    publisher->forces = true;
    enum fc_err err = list_entries(publisher, collect_key, &keys);
    if (err == FC_OK)
        err = delete_keys(publisher, &keys, deleted);
    fc_buf_finish(&keys.bytes);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_client_fail(cli, publisher->client, err, "cannot delete the entries");
}

enum fc_exit fc_withdraw_node(struct fc_cli *cli, const struct fc_publisher *publisher,
                              const struct fc_keyfile *feed, const struct fc_ledger *ledger,
                              const struct fc_certificate *certificate, const struct fc_node *node)
{
    const struct fc_descriptor descriptor = {
        .node_key = node->key, .region = fc_span_str(""), .retired = true};
    struct fc_buf record = {};
    struct fc_hash hash;
    enum fc_err err = fc_descriptor_sign(ledger, certificate, &descriptor, &feed->sign, &record);
    if (err == FC_OK)
        err = fc_client_submit_record(publisher->client, fc_buf_span(&record), &hash);
    fc_buf_finish(&record);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_client_fail(cli, publisher->client, err, "cannot retire a node");
}
