/* Starting and stopping a daemon. */
#include "node/daemon/loop/daemon.h"

#include <inttypes.h>
#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <unistd.h>

#include "net/spread/plumtree.h"
#include "net/view/registry.h"
#include "node/control/cli/client.h"
#include "node/control/cli/passphrase.h"
#include "node/daemon/loop/inside.h"
#include "node/os/clock.h"
#include "node/state/erasure/local_takedowns.h"
#include "node/state/home/cursor_tag.h"
#include "node/state/home/keyfile.h"
#include "node/state/home/restored.h"
#include "node/state/home/submissions.h"
#include "store/core/ledger/rules.h"
#include "store/core/local/unsigned_data.h"
#include "store/index/postings/observer.h"
#include "store/index/thesaurus/concepts.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/rdf/contexts/operator_folder.h"
#include "store/util/limits.h"
#include "store/util/os/address_space.h"
#include "store/util/os/entropy.h"
#include "store/util/os/library.h"
#include "store/util/text_encoding.h"

enum { LOCK_WAIT_MS = 10000 };

static bool admits(void *ctx, const struct fc_key *key)
{
    const struct fc_daemon *d = ctx;
    return d->core && fc_core_admits(d->core, key);
}

static enum fc_err catch_signals(struct fc_daemon *d)
{
    sigset_t set;
    sigemptyset(&set);
    sigaddset(&set, SIGTERM);
    sigaddset(&set, SIGINT);
    sigaddset(&set, SIGHUP);
    signal(SIGPIPE, SIG_IGN);
    signal(SIGXFSZ, SIG_IGN); /* a limit on file size then counts as a full disk */
    /* Before any thread starts: they inherit the mask. */
    if (sigprocmask(SIG_BLOCK, &set, NULL) != 0)
        return FC_E_IO;
    d->signal_fd = signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
    return d->signal_fd < 0 ? FC_E_IO : FC_OK;
}

static enum fc_err read_contexts(struct fc_daemon *d)
{
    enum fc_err err = fc_contexts_snapshot_take(d->config->contexts);
    if (err != FC_E_BOUND)
        return err;
    fc_log_condition(&d->log, FC_LOG_WARNING, FC_CONDITION_SETTING_UNUSABLE, "contexts",
               "contexts: %s has more than %d files or %d MiB, so searches do not use it: remove "
               "the files that are not JSON-LD contexts",
               d->config->contexts, FC_CONTEXT_FILES_MAX, FC_CONTEXT_FOLDER_BYTES_MAX >> 20);
    return FC_OK;
}

/* An earlier release may have judged feeds otherwise, or stored contents that are blocked and data
 * that nobody signed. A store that has replaced another lacks the local takedowns. */
static enum fc_err settle_feeds(struct fc_daemon *d)
{
    struct fc_replica *replica = d->replica;
    uint32_t dropped = 0;
    enum fc_err err = FC_E_MAP_FULL;
    fc_notify_start_step("checking the store against the governors' records");
    while (err == FC_E_MAP_FULL) {
        err = fc_replica_begin(replica);
        if (err == FC_OK)
            err = fc_unsigned_data_drop(replica, &dropped);
        if (err == FC_OK)
            err = fc_local_takedowns_restore(&d->cli->home, replica);
        if (err == FC_OK)
            err = fc_replica_settle(replica);
        if (err == FC_OK)
            err = fc_replica_commit(replica);
        fc_replica_abort(replica);
    }
    if (err == FC_OK && dropped > 0)
        fc_log_say(&d->log, FC_LOG_WARNING,
                   "removed data that no signature commits to from %u stored records", dropped);
    return err == FC_OK ? fc_local_takedowns_save(&d->cli->home, replica) : err;
}

static enum fc_err open_replica(struct fc_daemon *d)
{
    char *path = fc_home_path(&d->cli->home, "store");
    enum { DIRECT_COMMITS = 64 }; /* so that a quiet node's data file is always complete */
    struct fc_lmdb_damage damage = {.repair = false};
    struct fc_kv_lmdb_config kv_config = {.path = path,
                                          .journal = true,
                                          .defers = true,
                                          .direct_commits = DIRECT_COMMITS,
                                          .damage = &damage};
    struct fc_replica_config config = {.verifier = fc_verify_pool_verifier(d->pool),
                                       .observer = &fc_search_index,
                                       .budget = &d->budget};
    enum fc_err err = path ? fc_entropy_fill(config.seed, sizeof config.seed) : FC_E_NOMEM;
    if (err == FC_OK) {
        fc_notify_start_step("opening the store, and replaying its journal after a crash");
        err = fc_kv_lmdb_open(&kv_config, &config.kv);
        /* A command may be at work in the store, which ends soon; another node does not. */
        bool waits = err == FC_E_LOCKED && !fc_client_node_runs(d->cli);
        for (int waited_ms = 0; waits && err == FC_E_LOCKED && waited_ms < LOCK_WAIT_MS;
             waited_ms += 20) {
            usleep(20000);
            err = fc_kv_lmdb_open(&kv_config, &config.kv);
        }
    }
    if (err == FC_OK)
        err = read_contexts(d);
    if (err == FC_OK)
        err = fc_replica_open(&config, &d->replica);
    if (err == FC_OK)
        err = fc_cursor_tag_draw(d->replica);
    enum fc_err applied = err == FC_OK ? settle_feeds(d) : FC_OK;
    if (applied != FC_OK) { /* a node with a full disk still answers queries */
        fc_cli_warn(d->cli, "cannot check the store against the governors' records: %s",
                    fc_err_text(applied));
    }
    if (err == FC_E_MISSING) {
        fc_cli_warn(d->cli,
                    "%s: this node has not joined a federation yet (see fedcat init, fedcat join), "
                    "or has lost its database (see fedcat repair)",
                    d->cli->home.path);
        d->cli->status = FC_EXIT_MISSING;
    } else if (err != FC_OK && !fc_journal_error_print(d->cli, err, &damage)) {
        fc_cli_fail(d->cli, err, "%s", path);
    }
    free(path);
    return err;
}

static enum fc_err open_thesauri(struct fc_daemon *d)
{
    struct fc_error fault = {0};
    enum fc_err err = fc_thesaurus_loader_init(&d->thesauri, d->replica);
    if (err == FC_OK) {
        fc_thesaurus_loader_start(&d->thesauri, &d->cli->home, d->config);
        err = fc_thesaurus_loader_apply(&d->thesauri, &fault);
    }
    if (err == FC_OK)
        fc_thesaurus_loader_end(&d->thesauri, true, &d->log);
    else
        fc_cli_config_fail(d->cli, err, fault.text);
    return err;
}

static enum fc_err open_transport(struct fc_daemon *d)
{
    struct fc_keyfile key = {0};
    char *path = NULL;
    enum fc_exit status;
    struct fc_error fault;
    enum fc_err err = fc_home_key_path(&d->cli->home, "node", "", &path);
    if (err == FC_OK) {
        err = fc_passphrase_open_key(d->cli, path, &key, &status);
        d->cli->status = err == FC_OK ? d->cli->status : status;
    }
    free(path);
    if (err != FC_OK)
        return err;
    struct fc_transport_config config = {
        .secret = key.box,
        .bind = (const char *const *)(void *)d->config->listen,
        .bind_count = d->config->listen_count,
        .ctx = d,
        .admits = admits,
        .links_max = d->links_max,
    };
    d->service.node_key = key.public_key;
    err = fc_transport_create(&config, &d->transport, &fault);
    fc_wipe(&config.secret, sizeof config.secret);
    fc_keyfile_wipe(&key);
    if (err != FC_OK && fault.text[0]) {
        fc_cli_warn(d->cli, "listen: %s", fault.text);
        d->cli->status = fc_cli_exit(err);
    } else if (err != FC_OK) {
        fc_cli_fail(d->cli, err, "transport");
    }
    return err;
}

static void note_delivery(void *board, const struct fc_key *from, const struct fc_arrival *head)
{
    if (from)
        fc_board_post_delivery(board, head->index,
                               &(struct fc_board_delivery){head->hash, *from, fc_clock_wall_ms()});
}

static enum fc_err open_core(struct fc_daemon *d)
{
    struct fc_core_config config = {
        .replica = d->replica,
        .batches = true,
        .verifier = fc_verify_pool_verifier(d->pool),
        .node_key = d->service.node_key,
        .view = &fc_view_registry,
        .spread = &fc_spread_plumtree,
        .peers_active_max = d->config->peers_max,
        .dial_only_max = d->config->dial_only_max,
        .links_max = d->links_max,
        .observer = {.ctx = d->log.board, .accepted = note_delivery},
    };
    config.participant = d->service.operator_id =
        fc_own_operator(&d->cli->home, fc_replica_ledger(d->replica), &d->service.node_key);
    fc_replica_set_operator(d->replica, &d->service.operator_id);
    enum fc_err err = fc_entropy_fill(config.seed, sizeof config.seed);
    if (err == FC_OK)
        err = fc_core_create(&config, &d->core);
    if (err == FC_OK) {
        err = fc_core_set_hubs(d->core, (const char *const *)(void *)d->config->hubs,
                               d->config->hubs_count);
    }
    if (err != FC_OK)
        fc_cli_fail(d->cli, err, "protocol");
    return err;
}

static enum fc_err start_bootstrapper(struct fc_daemon *d)
{
    d->boot = (struct fc_bootstrapper){.service = &d->service, .log = &d->log};
    d->service.bootstrap_report = fc_bootstrap_report_json;
    d->service.bootstrap_ctx = &d->boot;
    enum fc_err err = fc_bootstrapper_start(&d->boot, d->config);
    if (err != FC_OK)
        fc_cli_fail_bootstrap(d->cli, err);
    return err;
}

static enum fc_err open_private_views(struct fc_daemon *d)
{
    enum fc_err err = fc_private_views_create(&d->cli->home, d->replica, &d->private_views);
    if (err != FC_OK) {
        fc_cli_fail(d->cli, err, "cannot start");
        return err;
    }
    fc_private_views_log_to(d->private_views, &d->log);
    fc_private_views_run(d->private_views); /* reads the keys before any reader asks */
    d->view_scrubbing =
        (struct fc_view_scrubbing){.store = &d->scrubbing, .views = d->private_views};
    d->service.private_views = d->private_views;
    d->service.scrub = fc_view_scrubbing_answer;
    d->service.scrub_ctx = &d->view_scrubbing;
    return FC_OK;
}

static bool take_aside(void *ctx, struct fc_span request, int fd)
{
    const struct fc_daemon *d = ctx;
    return fc_background_job_take(d->aside, request, fd);
}

static bool prepare_long_read(void *ctx)
{
    const struct fc_daemon *d = ctx;
    return !d->scrubbing.pass && fc_background_job_prepare_read(d->aside);
}

static enum fc_err open_clients(struct fc_daemon *d)
{
    char *path = fc_home_path(&d->cli->home, "fedcat.sock");
    struct fc_clients_config config = {
        .path = path, .ctx = d, .answer = fc_daemon_answer, .take = take_aside};
    enum fc_err err = path ? fc_readers_create(d->replica, &d->readers) : FC_E_NOMEM;
    if (err == FC_OK) {
        const struct fc_store_watch_setup setup = {&d->service, &d->log, d->readers,
                                                   prepare_long_read, d};
        err = fc_store_watch_create(&setup, &d->store_watch);
    }
    if (err == FC_OK)
        err = fc_snapshots_create(&d->snapshots);
    d->service.snapshots = d->snapshots;
    if (err == FC_OK)
        err = fc_background_job_create(&d->service, d->readers, &d->aside);
    if (err == FC_OK)
        err = fc_judging_create(d->replica, d->readers, &d->log, &d->judging);
    if (err == FC_OK)
        err = fc_offer_worker_create(d->replica, d->readers, &d->log, &d->offers);
    d->service.is_assembling = true;
    d->scrubbing.drop_copies = fc_offer_worker_settle;
    d->scrubbing.ctx = d->offers;
    if (err == FC_OK)
        err = fc_clients_create(&config, &d->clients);
    if (err == FC_OK)
        err = fc_harvests_create(&d->cli->home, &d->log, &d->harvests);
    if (err == FC_OK) {
        const struct fc_forwarder_setup setup = {&d->service, &d->log, fc_daemon_answer, d};
        err = fc_forwarder_create(&setup, &d->forwarder);
    }
    if (err == FC_OK)
        err = fc_condition_watch_create(&d->cli->home, &d->log, d->readers, d->snapshots, &d->conditions);
    if (err == FC_OK)
        err = fc_sparql_mirror_create(&d->cli->home, &d->log, d->readers, &d->sparql);
    if (err == FC_OK)
        err = fc_notifier_create(&d->cli->home, d->readers, &d->log, &d->notifier);
    if (err == FC_E_BOUND) {
        fc_cli_warn(d->cli, "%s: the socket path is too long (limit: 107 bytes)", path);
        d->cli->status = FC_EXIT_USAGE;
    } else if (err != FC_OK) {
        fc_cli_fail(d->cli, err, "%s", path);
    }
    free(path);
    return err;
}

static enum fc_err open_http(struct fc_daemon *d)
{
    struct fc_error fault = {0};
    enum fc_err err = fc_front_open(d, d->config, NULL, &d->front, &fault);
    if (err != FC_OK && fault.text[0]) {
        fc_cli_warn(d->cli, "http: %s", fault.text);
        d->cli->status = fc_cli_exit(err);
    } else if (err != FC_OK) {
        fc_cli_fail(d->cli, err, "http");
    }
    return err;
}

/* The daemon's budget of file descriptors. */

enum { FC_DESCRIPTORS_ADVISED = 8192 }; /* enough for FC_LINKS_MAX links and their handshakes */

enum {
    WANTED = 131072, /* as in the systemd unit: HTTP clients need descriptors too */
    OTHER_USES = 512,
    PER_LINK = 3, /* an inbound link takes one, an outbound link four */
    LINKS_LEAST = 64,
};
_Static_assert(OTHER_USES + (PER_LINK * FC_LINKS_MAX) <= FC_DESCRIPTORS_ADVISED,
               "the advised limit allows all links");

/* Raises the soft limit on open files as far as the hard limit allows, and returns it. */
static uint64_t descriptors_raise(void)
{
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0)
        return WANTED;
    struct rlimit raised = {.rlim_cur = limit.rlim_max < WANTED ? limit.rlim_max : WANTED,
                            .rlim_max = limit.rlim_max};
    if (raised.rlim_cur > limit.rlim_cur && setrlimit(RLIMIT_NOFILE, &raised) == 0)
        return raised.rlim_cur;
    return limit.rlim_cur;
}

/* How many links fit under such a limit, up to FC_LINKS_MAX. */
static uint32_t descriptors_links(uint64_t limit)
{
    uint64_t links = limit > OTHER_USES ? (limit - OTHER_USES) / PER_LINK : 0;
    if (links < LINKS_LEAST)
        return LINKS_LEAST;
    return links < FC_LINKS_MAX ? (uint32_t)links : FC_LINKS_MAX;
}

static void plan_links(struct fc_daemon *d)
{
    uint64_t limit = descriptors_raise();
    d->links_max = descriptors_links(limit);
    if (d->links_max < FC_LINKS_MAX && d->config->listen_count != 0) {
        fc_log_say(&d->log, FC_LOG_WARNING,
                   "the limit of %" PRIu64 " open files allows only %" PRIu32
                   " of %d links: to run "
                   "a hub, raise it to %d (LimitNOFILE in the systemd unit, or ulimit -n)",
                   limit, d->links_max, FC_LINKS_MAX, FC_DESCRIPTORS_ADVISED);
    }
}

/* Opens everything in order; prints what keeps it from starting. Finish it either way. */
/* Loads now what a command loads at its first use. Later that could fail and end the node: it may
 * have run out of file descriptors, or an upgrade may have removed the library. */
static void load_libraries(void)
{
    static const char *const files[] = {FC_LAZY_LIBRARIES};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++)
        fc_library_load(files[i]);
    /* iconv reads its list of converters only once, even if that fails. */
    struct fc_buf nothing = {};
    (void)fc_decode_as(fc_encoding_name(FC_ENCODING_UTF16_LE), fc_span("", 0), &nothing);
}

static enum fc_err start(struct fc_daemon *d)
{
    /* Later, any thread or allocation may be the one that meets the limit. */
    const char *limit = fc_address_space_problem();
    if (limit)
        fc_log_say(&d->log, FC_LOG_WARNING, "%s", limit);
    load_libraries();
    enum fc_err err = catch_signals(d);
    d->log.board = fc_board_create();
    d->tls_watch.log = &d->log;
    if (err == FC_OK)
        err = d->log.board ? fc_verify_pool_create(0, &d->pool) : FC_E_NOMEM;
    if (err != FC_OK) {
        fc_cli_fail(d->cli, err, "cannot start");
        return err;
    }
    plan_links(d);
    err = open_replica(d);
    if (err == FC_OK)
        err = open_thesauri(d);
    if (err == FC_OK)
        err = open_transport(d);
    if (err == FC_OK)
        err = open_core(d);
    if (err != FC_OK)
        return err;
    d->service.replica = d->replica;
    d->service.home = &d->cli->home;
    d->service.board = d->log.board;
    d->service.key_places = &d->key_places;
    d->service.core = d->core;
    d->service.transport = d->transport;
    d->service.started_ms = fc_clock_wall_ms();
    d->service.is_catching_up = getenv(FC_RESTORED_VARIABLE) != NULL;
    d->untidy = true; /* loads that a crash cut off */
    fc_early_send_look_back(d);
    fc_daemon_announce(d);
    d->peer_reports = (struct fc_peer_reports){.service = &d->service, .log = &d->log};
    d->troubles = (struct fc_alerts){.service = &d->service, .log = &d->log};
    d->erasure = (struct fc_erasure_schedule){.home = &d->cli->home, .log = &d->log};
    fc_space_watch_init(&d->space, &d->service, &d->log);
    fc_restore_watch_init(&d->restore_watch, &d->service, &d->log);
    d->first_sync = (struct fc_first_sync){
        .replica = d->replica, .core = d->core, .transport = d->transport, .log = &d->log};
    d->indexing = (struct fc_indexing){.replica = d->replica, .log = &d->log};
    d->scrubbing = (struct fc_scrubbing){.replica = d->replica, .log = &d->log};
    d->governance = (struct fc_governance_watch){.service = &d->service, .log = &d->log};
    d->telling = (struct fc_changelog_writer){.replica = d->replica};
    fc_upkeep_init(&d->upkeep, &d->service, d->config, &d->log, d->service.started_ms);
    err = start_bootstrapper(d);
    if (err == FC_OK) {
        d->service.expects_peers = fc_bootstrapper_expects_peers(&d->boot);
        fc_timekeeping_init(&d->timekeeping, &d->service, d->config, &d->log);
        err = open_private_views(d);
    }
    if (err == FC_OK)
        fc_privacy_watch_init(&d->privacy, &d->service, &d->log, d->config->http.privacy);
    err = err == FC_OK ? open_clients(d) : err;
    return err == FC_OK ? open_http(d) : err;
}

static void finish(struct fc_daemon *d)
{
    fc_condition_watch_destroy(d->conditions);
    fc_erasure_schedule_finish(&d->erasure);
    fc_notifier_destroy(d->notifier);
    fc_sparql_mirror_destroy(d->sparql);
    fc_forwarder_destroy(d->forwarder);
    fc_harvests_destroy(d->harvests);
    fc_daemon_leave(d);
    fc_front_close(&d->front);
    fc_clients_destroy(d->clients);
    fc_background_job_destroy(d->aside);
    fc_judging_destroy(d->judging);
    fc_offer_worker_destroy(d->offers);
    fc_scrubbing_finish(&d->scrubbing);
    fc_view_scrubbing_finish(&d->view_scrubbing);
    fc_private_views_destroy(d->private_views);
    fc_snapshots_destroy(d->snapshots);
    fc_timekeeping_finish(&d->timekeeping);
    fc_upkeep_finish(&d->upkeep);
    fc_space_watch_finish(&d->space);
    fc_alerts_finish(&d->troubles);
    fc_peer_reports_finish(&d->peer_reports);
    fc_governance_watch_finish(&d->governance);
    fc_early_lists_finish(&d->service.early_lists);
    fc_author_places_finish(&d->key_places);
    fc_store_watch_destroy(d->store_watch);
    fc_readers_destroy(d->readers);
    fc_core_destroy(d->core);
    fc_transport_destroy(d->transport);
    fc_replica_close(d->replica);
    fc_thesaurus_loader_finish(&d->thesauri);
    fc_config_free(d->next_config);
    fc_verify_pool_destroy(d->pool);
    fc_effects_finish(&d->effects);
    fc_bootstrapper_finish(&d->boot);
    for (size_t i = 0; i < d->returned_count; i++)
        fc_buf_finish(&d->returned[i].bytes);
    free(d->returned);
    free(d->failed_dials);
    if (d->signal_fd >= 0)
        close(d->signal_fd);
    fc_board_destroy(d->log.board);
}

static void check_stemmer(struct fc_daemon *d)
{
    struct fc_stemmer *stemmer = NULL;
    if (fc_stemmer_create(&stemmer) == FC_OK && !fc_concepts_fit(stemmer)) {
        fc_log_say(&d->log, FC_LOG_WARNING,
                   "libstemmer differs from the one that this program was built with: searches "
                   "miss some translations and synonyms until fedcat is rebuilt against it");
    }
    fc_stemmer_destroy(stemmer);
}

enum fc_exit fc_daemon_run(struct fc_cli *cli, const struct fc_config *config,
                           struct fc_log_options log_options)
{
    struct fc_daemon d = {.cli = cli,
                          .config = config,
                          .first_config = config,
                          .log_options = log_options,
                          .budget.bytes_max = FC_CACHE_BUDGET_BYTES_MAX,
                          .signal_fd = -1};
    const struct fc_config_log log = fc_daemon_log_config(&d);
    fc_log_init(&d.log, &log);
    setvbuf(stderr, NULL, _IOLBF, 0);
    enum fc_err err = start(&d);
    enum fc_exit status = cli->status;
    if (err == FC_OK) {
        fc_log_say(&d.log, FC_LOG_INFO, "fedcat %s running in %s, node %s", FEDCAT_VERSION,
                   cli->home.path, fc_hex_of(&d.service.node_key));
        for (uint32_t i = 0; fc_transport_endpoint(d.transport, i); i++) {
            fc_log_say(&d.log, FC_LOG_INFO, "takes connections at %s",
                       fc_transport_endpoint(d.transport, i));
        }
        if (d.front.http)
            fc_log_say(&d.log, FC_LOG_INFO, "answers at %s", fc_http_url(d.front.http));
        if (!d.service.is_catching_up && fc_submissions_forget(&cli->home) != FC_OK)
            fc_log_say(&d.log, FC_LOG_WARNING, "cannot remove %s/submitted.json", cli->home.path);
        fc_daemon_warn_of_settings(&d);
        fc_alerts_revocation(&d.troubles);
        if (fc_hash_is_zero(&d.service.operator_id) && !d.troubles.revoked) {
            fc_log_say(&d.log, FC_LOG_INFO,
                       "no certificate yet: a peer will send it once the governors have signed");
        }
        check_stemmer(&d);
        err = fc_daemon_serve(&d);
        status = err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "stopped");
        fc_log_say(&d.log, FC_LOG_INFO, "stopped");
    }
    finish(&d);
    return status;
}
