#include "node/ingest/publish/publisher.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/control/cli/passphrase.h"
#include "node/control/cli/rules_client.h"
#include "node/control/render/show.h"
#include "node/os/clock.h"
#include "node/state/config/config.h"
#include "node/state/home/expiry.h"
#include "node/state/home/keyfile.h"
#include "store/util/date.h"

static enum fc_err fail(struct fc_cli *cli, enum fc_err err, const char *what)
{
    fc_cli_fail(cli, err, "%s", what);
    return err;
}

enum fc_err fc_publisher_key_path(struct fc_cli *cli, const struct fc_publisher_options *options,
                                  char **path)
{
    struct fc_config *config = NULL;
    char fault[200];
    *path = NULL;
    if (options->key_file) {
        *path = strdup(options->key_file);
        return *path ? FC_OK : fail(cli, FC_E_NOMEM, "cannot start");
    }
    enum fc_err err = FC_OK;
    if (!options->as) {
        err = fc_config_load(&cli->home, &config, fault, sizeof fault);
        if (err != FC_OK) {
            fc_cli_warn(cli, "%s/fedcat.yaml: %s", cli->home.path,
                        fault[0] ? fault : fc_err_text(err));
            cli->status = fc_cli_exit(err);
            return err;
        }
    }
    const char *name = options->as ? options->as : config->operator_name;
    enum fc_exit status = fc_cli_key_path(cli, "feed", name, path);
    fc_config_free(config);
    return status == FC_EXIT_OK ? FC_OK : FC_E_ARG;
}

static bool is_key(const struct fc_home *home, const char *name)
{
    char *path = NULL;
    bool is = fc_home_key_path(home, "feed", name, &path) == FC_OK && access(path, F_OK) == 0;
    free(path);
    return is;
}

/* The file in keys/ with the feed key of a participant's certificate. */
static enum fc_err find_key(struct fc_cli *cli, const struct fc_key *feed_key, char **path)
{
    char **names = NULL;
    size_t count = 0;
    enum fc_err err = fc_home_keys(&cli->home, "feed", &names, &count);
    for (size_t i = 0; i < count && err == FC_OK && !*path; i++) {
        struct fc_keyfile key;
        err = fc_home_key_path(&cli->home, "feed", names[i], path);
        if (err == FC_OK &&
            (fc_keyfile_read(*path, &key) != FC_OK || !fc_key_eq(&key.public_key, feed_key))) {
            free(*path);
            *path = NULL;
        }
    }
    fc_home_names_free(names, count);
    return err == FC_OK && !*path ? FC_E_MISSING : err;
}

struct hosted_search {
    const char *name;
    struct fc_hash id;
    unsigned found;
    bool legal; /* it is also a participant's legal name, which takes precedence */
};

static enum fc_err match_hosted(void *ctx, const struct fc_message_participant *participant)
{
    struct hosted_search *search = ctx;
    struct fc_record record;
    struct fc_certificate certificate;
    char url[FC_TEXT_BYTES_MAX + 1], name[FC_HOME_NAME_BYTES_MAX + 1];
    if (fc_record_parse(participant->certificate, &record) != FC_OK ||
        fc_certificate_parse(&record, &certificate) != FC_OK)
        return FC_OK;
    snprintf(url, sizeof url, "%.*s", (int)certificate.url.len, (const char *)certificate.url.data);
    fc_hosted_key(url, name);
    search->legal = search->legal || fc_span_eq(certificate.name, fc_span_str(search->name));
    if (strcmp(name, search->name) == 0) {
        search->id = participant->id;
        search->found++;
    }
    return FC_OK;
}

/* Also by the name that `fedcat host` gives its key, which may be on another node. */
static enum fc_err find_named(struct fc_cli *cli, struct fc_client *client, const char *name,
                              struct fc_hash *id)
{
    struct hosted_search search = {.name = name};
    if (fc_client_participants(client, match_hosted, &search) != FC_OK || search.found != 1 ||
        search.legal)
        return fc_client_find_participant(cli, client, name, id);
    *id = search.id;
    return FC_OK;
}

/* Whoever names a participant, as `fedcat participants` lists them, means its key. */
static enum fc_err key_of_participant(struct fc_cli *cli, struct fc_client *client,
                                      const char *name, char **path)
{
    struct fc_hash id;
    struct fc_message_participant participant;
    struct fc_record record;
    struct fc_certificate certificate;
    enum fc_err err = find_named(cli, client, name, &id);
    if (err != FC_OK)
        return err;
    err = fc_client_participant(client, &id, &participant);
    if (err == FC_OK)
        err = fc_record_parse(participant.certificate, &record);
    if (err == FC_OK)
        err = fc_certificate_parse(&record, &certificate);
    if (err == FC_OK)
        err = find_key(cli, &certificate.feed_key, path);
    if (err == FC_E_MISSING) {
        fc_cli_warn(cli,
                    "the feed key of \"%s\" was not found on this node (see fedcat key list); to "
                    "publish from here, run fedcat takeover --recovery KEY",
                    name);
        cli->status = FC_EXIT_MISSING;
    } else if (err != FC_OK) {
        fc_client_fail(cli, client, err, name);
    }
    return err;
}

struct former_key {
    struct fc_key key;
    struct fc_hash participant; /* zero: no certificate has named it */
};

static enum fc_err note_holder(void *ctx, uint64_t index, const struct fc_record *record)
{
    struct former_key *former = ctx;
    struct fc_certificate certificate;
    (void)index;
    if (record->type == FC_RECORD_CERTIFICATE &&
        fc_certificate_parse(record, &certificate) == FC_OK &&
        fc_key_eq(&certificate.feed_key, &former->key))
        former->participant = certificate.participant;
    return FC_OK;
}

/* Says so and returns true if a recovery has replaced the key. */
static bool explain_replaced(const struct fc_publisher *publisher)
{
    struct former_key former = {.key = publisher->feed_key};
    struct fc_message_participant now;
    struct fc_record record;
    struct fc_certificate standing;
    if (fc_client_records(publisher->client, note_holder, &former) != FC_OK ||
        fc_client_participant(publisher->client, &former.participant, &now) != FC_OK ||
        fc_record_parse(now.certificate, &record) != FC_OK ||
        fc_certificate_parse(&record, &standing) != FC_OK || standing.incarnation == 1 ||
        fc_key_eq(&standing.feed_key, &former.key))
        return false;
    fc_cli_warn(publisher->cli,
                "this feed key of %.*s was replaced with the recovery key and no longer signs: "
                "publish on the node that took over, or run fedcat takeover here",
                (int)standing.name.len, (const char *)standing.name.data);
    return true;
}

static enum fc_err find_participant(struct fc_publisher *publisher)
{
    struct fc_cli *cli = publisher->cli;
    struct fc_message_participant participant;
    struct fc_record record;
    struct fc_certificate certificate;
    enum fc_err err = fc_client_by_feed_key(publisher->client, &publisher->feed_key, &participant);
    if (err == FC_E_MISSING && explain_replaced(publisher)) {
        cli->status = FC_EXIT_REFUSED;
        return err;
    }
    if (err == FC_E_MISSING) {
        char hex[65];
        fc_hex(publisher->feed_key.b, 32, hex);
        fc_cli_warn(cli,
                    "no participant's certificate names the feed key %.16s...: it is not admitted "
                    "(fedcat apply), was replaced (fedcat recover), or this node has not received "
                    "the certificate yet",
                    hex);
        cli->status = FC_EXIT_REFUSED;
        return err;
    }
    if (err == FC_OK)
        err = fc_record_parse(participant.certificate, &record);
    if (err == FC_OK)
        err = fc_certificate_parse(&record, &certificate);
    if (err != FC_OK) {
        fc_client_fail(cli, publisher->client, err, "participant");
        return err;
    }
    uint64_t now_ms = fc_clock_wall_ms();
    if (fc_expiry_soon(certificate.not_after_ms, now_ms)) {
        char text[FC_EXPIRY_TEXT_BYTES];
        fc_cli_warn(cli, "the certificate of %.*s %s: governors can renew it with fedcat review",
                    (int)certificate.name.len, (const char *)certificate.name.data,
                    fc_expiry_text(certificate.not_after_ms, now_ms, text));
    }
    publisher->participant = participant.id;
    publisher->held_bytes = participant.feed.bytes;
    snprintf(publisher->name, sizeof publisher->name, "%.*s", (int)certificate.name.len,
             (const char *)certificate.name.data);
    publisher->ops_max = certificate.quota_ops && certificate.quota_ops < FC_OPS_MAX
                             ? certificate.quota_ops
                             : FC_OPS_MAX;
    return FC_OK;
}

static enum fc_err open_own(struct fc_publisher *publisher, const char *path)
{
    struct fc_cli *cli = publisher->cli;
    enum fc_exit status = FC_EXIT_OK;
    enum fc_err err = fc_passphrase_open_key(cli, path, &publisher->key.key, &status);
    if (err != FC_OK) {
        cli->status = status;
        return err;
    }
    err = fc_counter_open(path, &publisher->feed_key, &publisher->key.counter);
    if (err == FC_E_COUNTER) {
        fc_cli_warn(cli,
                    "%s: its signing counter is missing, so it might sign the same version twice; "
                    "replace a key that has lost its counter with fedcat recover",
                    path);
        cli->status = FC_EXIT_REFUSED;
    } else if (err != FC_OK) {
        fc_cli_fail(cli, err, "%s", path);
    }
    return err;
}

static void read_status(struct fc_publisher *publisher)
{
    struct fc_message_status status;
    if (fc_client_status(publisher->client, &status) == FC_OK) {
        publisher->refused =
            status.health.membership != FC_MEMBERSHIP_MEMBER || fc_show_refused(&status);
        publisher->arrivals = status.arrivals;
    }
}

uint64_t fc_publisher_other_changes(struct fc_publisher *publisher)
{
    struct fc_message_status status;
    uint64_t known = publisher->arrivals;
    if (fc_client_status(publisher->client, &status) != FC_OK)
        return 0;
    publisher->arrivals = status.arrivals;
    return status.arrivals > known ? status.arrivals - known : 0;
}

enum fc_err fc_publisher_open(struct fc_cli *cli, struct fc_client *client,
                              const struct fc_publisher_options *options, struct fc_publisher *out)
{
    struct fc_keyfile about;
    char *path = NULL;
    *out = (struct fc_publisher){.cli = cli, .client = client};
    bool by_participant = !options->key_file && options->as && !is_key(&cli->home, options->as);
    enum fc_err err = by_participant ? key_of_participant(cli, client, options->as, &path)
                                     : fc_publisher_key_path(cli, options, &path);
    if (err == FC_OK) {
        err = fc_keyfile_read(path, &about);
        if (err == FC_OK && about.kind != FC_KEY_FEED) {
            err = FC_E_ARG;
            fc_cli_warn(cli, "%s: a %s key cannot sign entries; use a feed key", path,
                        fc_key_kind_name(about.kind));
            cli->status = FC_EXIT_USAGE;
        } else if (err != FC_OK) {
            fc_cli_fail(cli, err, "%s", path);
        }
    }
    if (err == FC_OK) {
        out->feed_key = about.public_key;
        err = find_participant(out);
    }
    if (err == FC_OK) {
        read_status(out);
        out->own = options->key_file || about.sealed;
        err = out->own ? open_own(out, path) : FC_OK;
    }
    free(path);
    if (err != FC_OK)
        fc_publisher_close(out);
    return err;
}

uint64_t fc_publisher_held_until(struct fc_publisher *publisher)
{
    struct fc_message_participant participant;
    if (publisher->version == 0 ||
        fc_client_participant(publisher->client, &publisher->participant, &participant) != FC_OK) {
        return 0;
    }
    return fc_held_back_until(participant.feed.time_ms, fc_clock_wall_ms());
}

void fc_publisher_close(struct fc_publisher *publisher)
{
    char until[FC_DATE_TEXT_BYTES];
    uint64_t until_ms = fc_publisher_held_until(publisher);
    if (until_ms) {
        fc_cli_warn(publisher->cli,
                    "other nodes hold this feed back until %s: an earlier version was signed while "
                    "the clock was ahead. Governors can restart the feed; see fedcat status",
                    fc_date_text(until_ms, until));
    }
    if (publisher->refused && publisher->version != 0) {
        fc_cli_warn(
            publisher->cli,
            "peers refuse this node, so these changes reach no other node; see fedcat status");
    }
    if (publisher->sent_puts)
        fc_blocks_warn(publisher->cli, publisher->client, &publisher->participant);
    if (publisher->own)
        fc_author_key_finish(&publisher->key);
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
    return err == FC_E_STALE || err == FC_E_DENIED ? FC_OK : err;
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
    uint32_t fields = fc_unpack_array(&in, 3, 4);
    struct fc_span head_body = fc_unpack_bin(&in, FC_RECORD_BYTES_MAX);
    struct fc_span delta_ops = fc_unpack_bin(&in, FC_OPS_BYTES_MAX);
    enum fc_err err = fc_message_get_contents(&in, &contents, &count);
    uint32_t extra = fields > 3 ? (uint32_t)fc_unpack_uint(&in, FC_OPS_MAX) : 0;
    if (err == FC_OK)
        err = fc_unpack_end(&in);
    if (err == FC_OK)
        err = fc_ops_init(&ops, delta_ops);
    if (err == FC_OK)
        err = fc_author_sign_head(&publisher->key, head_body, delta_ops, contents, count, &record);
    if (err == FC_OK) {
        *changed = ops.count > extra ? ops.count - extra : 0;
        publisher->not_active += fc_ops_count_inactive(delta_ops);
        publisher->version = fc_counter_state(publisher->key.counter)->version;
        err = submit(publisher, fc_buf_span(&record), delta_ops, contents, count);
    }
    /* The key may be outside the home, where no erasure pass finds its counter. */
    if (err == FC_OK && fc_counter_erase_earlier(publisher->key.counter) != FC_OK)
        fc_cli_warn(publisher->cli, "cannot erase earlier documents from the key's counter");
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
    struct fc_record record;
    struct fc_certificate about;
    publisher->full[0] = '\0';
    if (fc_client_participant(publisher->client, &publisher->participant, &participant) != FC_OK ||
        fc_record_parse(participant.certificate, &record) != FC_OK ||
        fc_certificate_parse(&record, &about) != FC_OK)
        return;
    bool bytes = participant.feed.bytes + size > about.quota_bytes;
    char amount[32];
    if (bytes)
        say_bytes(about.quota_bytes, amount, sizeof amount);
    else
        snprintf(amount, sizeof amount, "%" PRIu64 " entries", about.quota_entries);
    snprintf(publisher->full, sizeof publisher->full,
             "the participant's quota of %s is full; governors can raise it with fedcat admit "
             "--quota-%s",
             amount, bytes ? "bytes" : "entries");
}

const char *fc_publisher_explain(const struct fc_publisher *publisher, enum fc_err err)
{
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
                                   .prepares = publisher->own};
    const enum fc_verb verb = fc_write_pack(&write, &batch);
    enum fc_err err = publisher->own ? send_own(publisher, verb, &batch, changed)
                                     : send_by_node(publisher, verb, &batch, changed);
    publisher->arrivals += err == FC_OK && *changed > 0;
    if (err == FC_OK && !publisher->own && *changed > 0 && content_count > 0)
        look_at_made(publisher);
    if (err == FC_E_QUOTA && op_count == 1)
        look_at_quota(publisher, ops->size);
    fc_buf_finish(&batch);
    return err;
}
