#include "node/cmd/catalogue/ingest/publisher_setup.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/control/cli/client_status.h"
#include "node/control/cli/confirmation.h"
#include "node/control/cli/passphrase.h"
#include "node/control/render/show.h"
#include "node/formats/restricted/restricted.h"
#include "node/os/clock.h"
#include "node/state/config/config.h"
#include "node/state/home/certificate_expiry.h"
#include "node/state/home/foreign_heads.h"
#include "node/state/home/keyfile.h"
#include "store/rdf/graph/diagnostics.h"

static void print_event(void *ctx, const struct fc_report_event *event)
{
    /* Static, because standard error has one progress line. Its `cli` is NULL between tasks. */
    static struct fc_progress progress;
    const struct fc_cli *cli = ctx;
    switch (event->kind) {
    case FC_REPORT_WARNING:
        fc_cli_warn(cli, "%s", event->text);
        break;
    case FC_REPORT_NOTE:
        fc_cli_note(cli, "%s", event->text);
        break;
    case FC_REPORT_DIAGNOSTICS:
        fc_rdf_diagnostics_print(event->diagnostics, true);
        break;
    case FC_REPORT_BEGIN:
        fc_progress_start(&progress, cli, event->text);
        break;
    case FC_REPORT_STEP:
        if (progress.cli)
            fc_progress_show(&progress, event->done, event->total);
        break;
    case FC_REPORT_END:
        fc_progress_end(&progress);
        progress.cli = nullptr;
        break;
    }
}

struct fc_reporter fc_cli_reporter(struct fc_cli *cli)
{
    return (struct fc_reporter){cli, print_event, .wants_notes = !cli->quiet && !cli->json};
}

enum fc_err fc_context_folder(struct fc_cli *cli, char **folder)
{
    struct fc_config *config = nullptr;
    enum fc_err err = fc_cli_config(cli, &config);
    *folder = err == FC_OK ? strdup(config->contexts) : nullptr;
    fc_config_free(config);
    if (err != FC_OK || *folder)
        return err;
    fc_cli_config_fail(cli, FC_E_NOMEM, "");
    return FC_E_NOMEM;
}

/* -- publisher --------------------------------------------------------------------------------- */

enum fc_err fc_publisher_key_path(struct fc_cli *cli, const struct fc_publisher_options *options,
                                  char **path)
{
    struct fc_config *config = nullptr;
    *path = nullptr;
    if (options->key_file) {
        *path = strdup(options->key_file);
        if (!*path)
            fc_cli_fail(cli, FC_E_NOMEM, "cannot start");
        return *path ? FC_OK : FC_E_NOMEM;
    }

    enum fc_err err = FC_OK;
    if (!options->as)
        err = fc_cli_config(cli, &config);
    if (err != FC_OK)
        return err;
    const char *name = options->as ? options->as : config->operator_name;
    enum fc_exit status = fc_cli_key_path(cli, "feed", name, path);
    fc_config_free(config);
    return status == FC_EXIT_OK ? FC_OK : FC_E_ARG;
}

bool fc_publisher_has_key(const struct fc_home *home, const char *name)
{
    char *path = nullptr;
    bool exists = fc_home_key_path(home, "feed", name, &path) == FC_OK && access(path, F_OK) == 0;
    free(path);
    return exists;
}

/* Finds the file in keys/ that holds `feed_key`. `*path` must be NULL on entry; the caller frees
 * it. */
static enum fc_err find_key(struct fc_cli *cli, const struct fc_key *feed_key, char **path)
{
    char **names = nullptr;
    size_t count = 0;
    enum fc_err err = fc_home_keys(&cli->home, "feed", &names, &count);
    for (size_t i = 0; i < count && err == FC_OK && !*path; i++) {
        struct fc_keyfile key;
        err = fc_home_key_path(&cli->home, "feed", names[i], path);
        if (err == FC_OK &&
            (fc_keyfile_read(*path, &key) != FC_OK || !fc_key_eq(&key.public_key, feed_key))) {
            free(*path);
            *path = nullptr;
        }
    }
    fc_home_names_free(names, count);
    return err == FC_OK && !*path ? FC_E_MISSING : err;
}

/* A search for a participant by key name. `fedcat host` derives the name of a participant's key
 * files from its URL (fc_hosted_key), so the search derives the same name from each certificate. */
struct hosted_search {
    const char *name;
    struct fc_hash id; /* the last participant that matched */
    unsigned found;    /* the number of participants that matched */
    /* Whether `name` is also some participant's legal name, which takes precedence. */
    bool is_legal_name;
};

static enum fc_err match_hosted(void *ctx, const struct fc_message_participant *participant)
{
    struct hosted_search *search = ctx;
    struct fc_certificate certificate;
    char url[FC_TEXT_BYTES_MAX + 1], name[FC_HOME_NAME_BYTES_MAX + 1];
    if (fc_message_certificate(participant, &certificate) != FC_OK)
        return FC_OK;
    snprintf(url, sizeof url, "%.*s", (int)certificate.url.len, (const char *)certificate.url.data);
    fc_hosted_key(url, name);
    search->is_legal_name =
        search->is_legal_name || fc_span_eq(certificate.name, fc_span_str(search->name));
    if (strcmp(name, search->name) == 0) {
        search->id = participant->id;
        search->found++;
    }
    return FC_OK;
}

/* Like fc_client_find_participant, but also accepts the name that `fedcat host` gives the
 * participant's key, which may be on another node. */
static enum fc_err find_participant_by_name(struct fc_cli *cli, struct fc_client *client,
                                            const char *name, struct fc_hash *id)
{
    struct hosted_search search = {.name = name};
    if (fc_client_participants(client, match_hosted, &search) != FC_OK || search.found != 1 ||
        search.is_legal_name)
        return fc_client_find_participant(cli, client, name, id);
    *id = search.id;
    return FC_OK;
}

/* Finds the feed key file for an --as that names a participant rather than a key. */
static enum fc_err key_of_participant(struct fc_cli *cli, struct fc_client *client,
                                      const char *name, char **path)
{
    struct fc_hash id;
    struct fc_message_participant participant;
    struct fc_certificate certificate;
    enum fc_err err = find_participant_by_name(cli, client, name, &id);
    if (err != FC_OK)
        return err;
    err = fc_client_participant(client, &id, &participant);
    if (err == FC_OK)
        err = fc_message_certificate(&participant, &certificate);
    if (err == FC_OK)
        err = find_key(cli, &certificate.feed_key, path);
    if (err == FC_E_MISSING) {
        fc_cli_warn(cli,
                    "the feed key of \"%s\" was not found on this node (see fedcat key list); to "
                    "publish from here, run fedcat repair --recovery KEY",
                    name);
        cli->status = FC_EXIT_MISSING;
    } else if (err != FC_OK) {
        fc_client_fail(cli, client, err, name);
    }
    return err;
}

/* A search of all certificates, including superseded ones, for the participant that had `key` as
 * its feed key. */
struct former_key {
    struct fc_key key;
    struct fc_hash participant; /* zero: no certificate has named it */
};

static enum fc_err match_former_key(void *ctx, uint64_t index, const struct fc_record *record)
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

/* If the publisher's key was once certified, and a recovery or the governors have replaced it,
 * prints an explanation and returns true. A feed in its first incarnation has never had its key
 * replaced. */
static bool explain_replaced(const struct fc_cli *cli, const struct fc_publisher *publisher)
{
    struct former_key former = {.key = publisher->feed_key};
    struct fc_message_participant participant;
    struct fc_certificate current_certificate;
    /* Find the participant that once had this key, and check that its current certificate has
     * another. */
    if (fc_client_records(publisher->client, match_former_key, &former) != FC_OK ||
        fc_client_participant(publisher->client, &former.participant, &participant) != FC_OK ||
        fc_message_certificate(&participant, &current_certificate) != FC_OK ||
        current_certificate.incarnation == 1 ||
        fc_key_eq(&current_certificate.feed_key, &former.key))
        return false;

    /* A key is "imposed" if the governors put it in the certificate without the participant's
     * consent. */
    if (participant.imposed.is_current) {
        fc_cli_warn(cli,
                    "the governors gave the feed of %.*s to another key: " FC_FOREIGN_HEADS_REMEDY,
                    (int)current_certificate.name.len, (const char *)current_certificate.name.data);
        return true;
    }
    fc_cli_warn(cli,
                "this feed key of %.*s was replaced with the recovery key and no longer signs: "
                "publish on the node that took over",
                (int)current_certificate.name.len, (const char *)current_certificate.name.data);
    return true;
}

/* Fills in the publisher from the certificate that names its feed key. */
static enum fc_err load_participant(struct fc_cli *cli, struct fc_publisher *publisher)
{
    struct fc_message_participant participant;
    struct fc_certificate certificate;
    enum fc_err err = fc_client_by_feed_key(publisher->client, &publisher->feed_key, &participant);
    if (err == FC_E_MISSING && explain_replaced(cli, publisher)) {
        cli->status = FC_EXIT_REFUSED;
        return err;
    }
    if (err == FC_E_MISSING) {
        fc_cli_warn(cli,
                    "no participant's certificate names the feed key %.16s...: it is not admitted "
                    "(fedcat apply), was replaced, or this node has not received "
                    "the certificate yet (fedcat run, or fedcat submit --to URL)",
                    fc_hex_of(&publisher->feed_key));
        cli->status = FC_EXIT_REFUSED;
        return err;
    }
    if (err == FC_OK)
        err = fc_message_certificate(&participant, &certificate);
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
    /* The certificate may lower the limit on operations per delta. A quota of 0 does not. */
    publisher->ops_max = certificate.quota_ops && certificate.quota_ops < FC_OPS_MAX
                             ? certificate.quota_ops
                             : FC_OPS_MAX;
    return FC_OK;
}

/* Opens the key and its signing counter, so that this process signs instead of the node. The
 * counter is a file that prevents the key from signing the same version twice. */
static enum fc_err open_local_signer(struct fc_cli *cli, struct fc_publisher *publisher,
                                     const char *path)
{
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
                    "put it back beside the key, or run fedcat repair",
                    path);
        cli->status = FC_EXIT_REFUSED;
    } else if (err != FC_OK) {
        fc_cli_fail(cli, err, "%s", path);
    }
    return err;
}

/* Stores in the publisher whether peers refuse this node as a member, and how many records the node
 * has accepted so far (`arrivals`). */
static void read_status(struct fc_publisher *publisher)
{
    struct fc_client_status status;
    if (fc_client_status(publisher->client, &status) == FC_OK) {
        publisher->refused = status.membership != FC_MEMBERSHIP_MEMBER || status.is_refused;
        publisher->arrivals = status.arrivals;
    }
}

enum fc_err fc_publisher_open(struct fc_cli *cli, struct fc_client *client,
                              const struct fc_publisher_options *options, struct fc_publisher *out)
{
    struct fc_keyfile key_info;
    char *path = nullptr;
    *out = (struct fc_publisher){
        .home = &cli->home, .client = client, .reporter = fc_cli_reporter(cli)};

    bool by_participant =
        !options->key_file && options->as && !fc_publisher_has_key(&cli->home, options->as);
    enum fc_err err;
    if (by_participant)
        err = key_of_participant(cli, client, options->as, &path);
    else
        err = fc_publisher_key_path(cli, options, &path);
    if (err == FC_OK) {
        err = fc_keyfile_read(path, &key_info);
        if (err == FC_OK && key_info.kind != FC_KEY_FEED) {
            err = FC_E_ARG;
            fc_cli_warn(cli, "%s: a %s key cannot sign entries; use a feed key", path,
                        fc_key_kind_name(key_info.kind));
            cli->status = FC_EXIT_USAGE;
        } else if (err != FC_OK) {
            fc_cli_fail(cli, err, "%s", path);
        }
    }

    if (err == FC_OK && !options->signs_nothing)
        err = fc_confirm_feeds(cli, client);
    if (err == FC_OK) {
        out->accepts_unconfirmed = cli->accepts_unconfirmed;
        out->feed_key = key_info.public_key;
        err = load_participant(cli, out);
    }
    if (err == FC_OK) {
        read_status(out);
        fc_change_review_ask_at_terminal(cli, out);
        /* The node can sign only with a key that is in its home and has no passphrase (is not
         * `sealed`). With any other key, `own` is set, and this process does the signing. */
        out->own = options->key_file || key_info.sealed;
        if (out->own)
            err = open_local_signer(cli, out, path);
    }
    free(path);
    if (err != FC_OK)
        fc_publisher_close(out);
    return err;
}

enum fc_err fc_publisher_connect(struct fc_cli *cli, const struct fc_publisher_options *options,
                                 struct fc_publisher *out)
{
    struct fc_client *client = nullptr;
    enum fc_err err = fc_client_open(cli, &client);
    if (err == FC_OK)
        err = fc_publisher_open(cli, client, options, out);
    if (err != FC_OK) {
        fc_client_close(client);
        out->client = nullptr;
    }
    return err;
}

/* -- audience ---------------------------------------------------------------------------------- */

void fc_audience_check_options(struct argp_state *state, const struct fc_audience *audience)
{
    if (audience->group && audience->is_public)
        argp_error(state, "--for and --public are mutually exclusive");
    if (audience->group &&
        (!audience->group[0] || strlen(audience->group) > FC_RESTRICTED_NAME_BYTES_MAX))
        argp_error(state, "--for needs the name of a group; see fedcat group list");
}

enum fc_exit fc_audience_apply(struct fc_cli *cli, struct fc_publisher *publisher,
                               const struct fc_audience *audience)
{
    enum fc_err err = fc_audience_choose(publisher, audience);
    if (err == FC_OK)
        return FC_EXIT_OK;
    fc_cli_warn(cli, "--for %s: %s; nothing was published", audience->group,
                fc_publisher_explain(publisher, err));
    return fc_cli_exit(err);
}

void fc_audience_print_limits(const struct fc_cli *cli, const char *group)
{
    fc_cli_note(cli,
                "only the group \"%s\" can read restricted offers. Everyone still sees that they "
                "exist, their rough size, and when they change",
                group);
    fc_cli_note(cli, "a member that is removed keeps what it could read, and a stolen reading key "
                     "opens everything that was ever encrypted to it");
}
