#include "node/control/cli/client.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/control/cli/child_node.h"
#include "node/control/restricted/group_check_cache.h"
#include "node/os/clock.h"
#include "node/os/socket.h"
#include "node/os/terminal.h"
#include "node/state/conditions/damage_mark.h"
#include "node/state/config/config.h"
#include "node/state/config/thesaurus_files.h"
#include "node/state/home/cursor_tag.h"
#include "node/state/home/keyfile.h"
#include "node/state/home/node_operator.h"
#include "node/state/restricted/private_views.h"
#include "store/core/replica/damage.h"
#include "store/index/postings/observer.h"
#include "store/kv/lmdb/files.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/rdf/contexts/operator_folder.h"
#include "store/search/thesaurus/slot.h"
#include "store/util/os/entropy.h"
#include "store/util/os/file.h"
#include "store/util/os/temporary_file.h"

enum {
    BUSY_WAIT_MS = 20000,
    BUSY_PAUSE_MS = 100,
    BUSY_TELL_MS = 1000, /* who waits longer hears why */
    PROBE_TIMEOUT_S = 10,
    LOCK_WAIT_MS = 10000,
    LOCK_PAUSE_MS = 20,
    GONE_LOOKS = 25, /* for a node that has hung up to close its socket too */
};

struct fc_client {
    struct fc_cli *cli;
    int fd; /* -1: the store is open here */
    struct fc_replica *replica;
    struct fc_thesaurus_slot *thesaurus;
    struct fc_service service;
    struct fc_group_checks group_checks;
    struct fc_buf request, response;
    unsigned timeout_s; /* how long the daemon may stay silent; 0: for ever */
    bool timed_out, cut_off;
    bool is_other_release; /* the node that listens on the socket */
    struct fc_hash reader; /* zero: only public entries are read */
    struct fc_private_views *views;
    char text[1025];
    pid_t child;     /* the node, if it runs only for this client */
    int reservation; /* of that node; 0: none */
};

bool fc_journal_error_print(struct fc_cli *cli, enum fc_err err,
                            const struct fc_lmdb_damage *damage)
{
    const char *text = "the journal is damaged or incomplete; run fedcat repair";
    if (err == FC_E_LOCKED && damage->shared) {
        char who[32] = "another process";
        if (damage->shared_pid > 0)
            (void)snprintf(who, sizeof who, "process %d", damage->shared_pid);
        fc_cli_warn(cli,
                    "%s/store/data.mdb: cannot recover from a crash while %s has the file open; "
                    "stop that process or wait for it, then try again",
                    cli->home.path, who);
        cli->status = fc_cli_exit(err);
        return true;
    }
    if (damage->uncopied) {
        fc_cli_warn(cli,
                    "%s/store is read-only and was not closed, and there is no room in %s for a "
                    "copy in which to replay its journal; set TMPDIR to a writable folder that "
                    "can hold data.mdb, or make the home writable",
                    cli->home.path, fc_temporary_file_folder());
        cli->status = fc_cli_exit(err);
        return true;
    }
    if (err != FC_E_CORRUPT || !damage->found)
        return false;
    if (damage->repair) {
        text =
            "the journal is damaged, and data.mdb has no intact commit to roll back to; fedcat repair "
            "replaces the database";
    } else if (damage->resumed) {
        text =
            "the repair of the damaged journal was interrupted; run fedcat repair again";
    }
    fc_cli_warn(cli, "%s/store/journal: %s", cli->home.path, text);
    cli->status = fc_cli_exit(err);
    return true;
}

/* Without a daemon, the first search that expands words reads the thesauri. */
static struct fc_thesaurus *load_thesaurus(void *ctx)
{
    const struct fc_cli *cli = ctx;
    struct fc_thesaurus_files files = {0};
    struct fc_config *config = NULL;
    enum fc_err err = fc_config_load(&cli->home, &config, &files.error);
    err = err == FC_OK ? fc_thesaurus_files_list(&files, &cli->home, config) : err;
    err = err == FC_OK ? fc_thesaurus_files_load_cached(&files, &cli->home) : err;
    if (err != FC_OK) {
        fc_cli_warn(cli, "searching without thesauri: %s/fedcat.yaml: %s", cli->home.path,
                    files.error.text[0] ? files.error.text : fc_err_text(err));
    }
    struct fc_thesaurus *thesaurus = files.thesaurus;
    files.thesaurus = NULL;
    fc_thesaurus_files_finish(&files);
    fc_config_free(config);
    return thesaurus;
}

static void mark_damage(void *cli, const struct fc_entry_id *document)
{
    (void)document;
    if (!((struct fc_cli *)cli)->only_reads)
        fc_damage_mark_put(&((struct fc_cli *)cli)->home, true);
}

static enum fc_err open_store(struct fc_cli *cli, struct fc_lmdb_damage *damage,
                              struct fc_client *client)
{
    char *path = fc_home_path(&cli->home, "store");
    struct fc_kv_lmdb_config kv_config = {
        .path = path, .if_read_only = FC_LMDB_READ, .never_writes = cli->only_reads, .damage = damage};
    struct fc_replica_config config = {.verifier = fc_verifier_plain(),
                                       .observer = &fc_search_index};
    enum fc_err err = path ? fc_entropy_fill(config.seed, sizeof config.seed) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_kv_lmdb_open(&kv_config, &config.kv);
    if (err == FC_OK)
        err = fc_replica_open(&config, &client->replica);
    if (err == FC_OK)
        fc_damage_listen(client->replica, (struct fc_damage_listener){mark_damage, cli});
    if (err == FC_OK)
        err = fc_cursor_tag_draw(client->replica);
    if (err == FC_OK)
        err = fc_thesaurus_slot_create(client->replica, &client->thesaurus);
    if (err == FC_OK) {
        fc_thesaurus_slot_defer(client->thesaurus, load_thesaurus, cli);
        err = fc_private_views_create(&cli->home, client->replica, &client->views);
    }
    free(path);
    return err;
}

/* What a node that does not run knows of itself. */
static void describe_self(struct fc_cli *cli, struct fc_client *client)
{
    struct fc_service *service = &client->service;
    struct fc_keyfile key;
    *service = (struct fc_service){
        .replica = client->replica, .home = &cli->home, .private_views = client->views};
    service->group_checks = &client->group_checks;
    if (fc_home_key_read(&cli->home, "node", "", &key) == FC_OK) {
        service->node_key = key.public_key;
        service->operator_id =
            fc_own_operator(&cli->home, fc_replica_ledger(client->replica), &key.public_key);
        fc_replica_set_operator(client->replica, &service->operator_id);
    }
}

/* What a command can do all the same for who has no node: governors and providers need none. */
static const char *without_node(const struct fc_command *command)
{
    static const struct {
        const char *option, *text;
    } ways[] = {
        {"records", ". To work without a node, pass the charter and later records with --records"},
        {"federation",
         ". To work without a node, pass the federation's id or charter with --federation"},
    };
    for (const struct fc_option *at = command->options; at && at->kind != FC_OPTION_NONE; at++) {
        for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++)
            if (at->name && strcmp(at->name, ways[i].option) == 0)
                return ways[i].text;
    }
    return "";
}

static enum fc_exit explain(struct fc_cli *cli, enum fc_err err)
{
    if (err == FC_E_MISSING) {
        fc_cli_warn(cli,
                    "%s: no node found (create one with fedcat setup or fedcat join, bring back a "
                    "lost one with fedcat repair, or choose another directory with --home)%s",
                    cli->home.path, without_node(cli->command));
        cli->status = FC_EXIT_MISSING;
        return cli->status;
    }
    return fc_cli_fail(cli, err, "%s", cli->home.path);
}

/* The command must describe entries as the node does, and open the index with the same contexts.
 * Errors are left to the node, which reports them when it starts. */
static enum fc_err read_contexts(const struct fc_cli *cli)
{
    struct fc_config *config = NULL;
    enum fc_err err = fc_config_load(&cli->home, &config, NULL);
    if (err == FC_OK)
        err = fc_contexts_snapshot_take(config->contexts);
    fc_config_free(config);
    return err == FC_E_NOMEM ? err : FC_OK;
}

/* Asks a node that has accepted the connection whether it is of this release. Doing so before any
 * other request keeps a refusal from passing for an empty answer. A node of another release may not
 * even be able to read the request. */
static enum fc_err greet(struct fc_client *client)
{
    const enum fc_err err = fc_client_call(client, FC_VERB_HELLO, NULL, NULL);
    client->is_other_release = err == FC_E_DENIED || err == FC_E_FORMAT;
    if (!client->is_other_release)
        return err;
    fc_cli_warn(client->cli, "%s: " FC_OTHER_RELEASE, client->cli->home.path);
    return FC_E_VERSION;
}

/* A store that is locked is a node on its way up or down, or another command: worth a wait. */
static enum fc_err reach(struct fc_cli *cli, struct fc_lmdb_damage *damage,
                         struct fc_client *client)
{
    uint64_t wait_ms = client->timeout_s ? client->timeout_s * 1000ull : LOCK_WAIT_MS;
    uint64_t until_us = fc_clock_mono_us() + wait_ms * 1000;
    if (read_contexts(cli) != FC_OK)
        return FC_E_NOMEM;
    for (;;) {
        while (!cli->has_reserved_node && fc_child_node_is_reserved(&cli->home)) {
            if (fc_clock_mono_us() > until_us)
                return FC_E_LOCKED;
            usleep(LOCK_PAUSE_MS * 1000);
        }
        char *path = fc_home_path(&cli->home, "fedcat.sock");
        enum fc_err err =
            path ? fc_socket_connect_within(path, client->timeout_s, &client->fd) : FC_E_NOMEM;
        /* Connecting needs write permission. The store's lock tells whether anybody listens. */
        const bool is_denied = err == FC_E_IO && errno == EACCES;
        free(path);
        client->timed_out = err == FC_E_AGAIN;
        if (err == FC_OK)
            return greet(client);
        if (err != FC_E_MISSING && !is_denied)
            return err;
        err = open_store(cli, damage, client);
        if (err == FC_E_LOCKED && is_denied) {
            errno = EACCES;
            return FC_E_IO;
        }
        if (err == FC_OK)
            describe_self(cli, client);
        if (err != FC_E_LOCKED || fc_clock_mono_us() > until_us)
            return err;
        usleep(LOCK_PAUSE_MS * 1000);
    }
}

enum fc_err fc_client_open(struct fc_cli *cli, struct fc_client **out)
{
    struct fc_lmdb_damage damage = {.repair = false};
    return fc_client_open_damaged(cli, &damage, out);
}

static enum fc_exit report_timeout(struct fc_cli *cli)
{
    fc_cli_warn(cli,
                "the node in %s has not responded for %d seconds: it is frozen or overloaded; see "
                "its log, and restart it if this lasts",
                cli->home.path, PROBE_TIMEOUT_S);
    cli->status = FC_EXIT_BUSY;
    return cli->status;
}

static enum fc_err open_client(struct fc_cli *cli, struct fc_lmdb_damage *damage,
                               unsigned timeout_s, bool expects_damage, struct fc_client **out)
{
    *out = NULL;
    struct fc_client *client = calloc(1, sizeof *client);
    enum fc_err err = FC_E_NOMEM;
    if (client) {
        *client = (struct fc_client){.cli = cli, .fd = -1, .timeout_s = timeout_s};
        err = reach(cli, damage, client);
    }
    if (err == FC_E_MISSING && fc_home_turn_to_system(&cli->home))
        err = reach(cli, damage, client);
    if (err != FC_OK) {
        if (client && client->timed_out)
            report_timeout(cli);
        else if (client && client->is_other_release)
            cli->status = fc_cli_exit(err);
        else if (!(expects_damage && err == FC_E_CORRUPT) && !fc_journal_error_print(cli, err, damage))
            explain(cli, err);
        fc_client_close(client);
        return err;
    }
    cli->cut_off_untold = false; /* the command has carried on */
    *out = client;
    return FC_OK;
}

enum fc_err fc_client_open_damaged(struct fc_cli *cli, struct fc_lmdb_damage *damage,
                                   struct fc_client **out)
{
    return open_client(cli, damage, 0, false, out);
}

enum fc_err fc_client_open_unless_damaged(struct fc_cli *cli, struct fc_lmdb_damage *damage,
                                          struct fc_client **out)
{
    return open_client(cli, damage, 0, true, out);
}

struct fc_client *fc_client_try(struct fc_cli *cli)
{
    struct fc_client *client = cli->json ? NULL : malloc(sizeof *client);
    if (!client)
        return NULL;
    *client = (struct fc_client){.cli = cli, .fd = -1, .timeout_s = 3};
    if (reach(cli, &(struct fc_lmdb_damage){.repair = false}, client) == FC_OK)
        return client;
    fc_client_close(client);
    return NULL;
}

static void disconnect(struct fc_client *client)
{
    if (client->fd >= 0)
        close(client->fd);
    fc_group_checks_finish(&client->group_checks);
    fc_early_lists_finish(&client->service.early_lists);
    fc_private_views_destroy(client->views);
    fc_replica_close(client->replica);
    fc_thesaurus_slot_destroy(client->thesaurus);
    fc_buf_finish(&client->request);
    fc_buf_finish(&client->response);
}

enum fc_err fc_client_start_node(struct fc_client *client)
{
    struct fc_cli *cli = client->cli;
    const int reservation = fc_child_node_reserve(&cli->home);
    disconnect(client);
    *client = (struct fc_client){.cli = cli, .fd = -1, .reservation = reservation};
    cli->has_reserved_node = reservation > 0;
    (void)fc_child_node_start(cli, &client->child);
    return reach(cli, &(struct fc_lmdb_damage){.repair = false}, client);
}

void fc_client_close(struct fc_client *client)
{
    if (!client)
        return;
    disconnect(client);
    fc_child_node_stop(&client->child);
    if (client->reservation > 0) {
        close(client->reservation);
        client->cli->has_reserved_node = false;
    }
    free(client);
}

enum fc_exit fc_client_begin(struct fc_cli *cli, int argc, char **argv, void *input,
                             struct fc_client **client)
{
    enum fc_exit status = fc_cli_parse(cli, argc, argv, input);
    return status != FC_EXIT_OK || fc_client_open(cli, client) == FC_OK ? status : cli->status;
}

enum fc_exit fc_client_run(struct fc_cli *cli, int argc, char **argv, void *input,
                           enum fc_exit (*work)(struct fc_cli *cli, struct fc_client *client,
                                                void *input))
{
    struct fc_client *client = NULL;
    enum fc_exit status = fc_client_begin(cli, argc, argv, input, &client);
    if (status == FC_EXIT_OK)
        status = work(cli, client, input);
    fc_client_close(client);
    return status;
}

enum fc_exit fc_client_run_command(struct fc_cli *cli, int argc, char **argv)
{
    return fc_client_run(cli, argc, argv, cli->command->input, cli->command->work);
}

enum fc_exit fc_client_probe(struct fc_cli *cli, int argc, char **argv, void *input,
                             enum fc_exit (*work)(struct fc_cli *cli, struct fc_client *client,
                                                  void *input))
{
    struct fc_lmdb_damage damage = {.repair = false};
    struct fc_client *client = NULL;
    enum fc_exit status = fc_cli_parse(cli, argc, argv, input);
    if (status == FC_EXIT_OK)
        status = open_client(cli, &damage, PROBE_TIMEOUT_S, false, &client) == FC_OK
                     ? work(cli, client, input)
                     : cli->status;
    fc_client_close(client);
    return status;
}

bool fc_client_running(const struct fc_client *client)
{
    return client->fd >= 0;
}

struct fc_service *fc_client_service(struct fc_client *client)
{
    return client->fd >= 0 ? NULL : &client->service;
}

const char *fc_client_explain(const struct fc_client *client, enum fc_err err)
{
    if (client->text[0])
        return client->text;
    return err == FC_E_CLOSED ? fc_cli_err_text(client->cli, err) : fc_err_text(err);
}

/* Passes on the result of using the socket, and records why if the node has hung up. A node that is
 * shut down removes its socket first; one that dies leaves it behind. */
static enum fc_err note_cut_off(struct fc_client *client, enum fc_err err)
{
    struct fc_cli *cli = client->cli;
    if (err != FC_E_CLOSED || client->cut_off)
        return err;
    client->cut_off = cli->cut_off_untold = true;
    bool runs = true;
    for (int i = 0; runs && i < GONE_LOOKS; i++) {
        usleep(LOCK_PAUSE_MS * 1000);
        runs = fc_client_node_runs(cli);
    }
    const char *cause = runs ? "hung up (it has restarted, or is serving too many commands)"
                        : fc_home_has(&cli->home, "fedcat.sock") ? "crashed or was killed"
                                                                 : "was shut down";
    snprintf(cli->cut_off, sizeof cli->cut_off, "the node %s before it answered; %s", cause,
             cli->changes_sent ? "some or all of the changes may have been made, and it is safe "
                                 "to run the command again"
                               : "it has changed nothing, so run the command again");
    return err;
}

static bool changes_store(enum fc_verb verb, struct fc_span arguments)
{
    if (verb == FC_VERB_VERIFY) /* [0] asks for no repair */
        return !fc_span_eq(arguments, fc_span("\x91\x00", 2));
    return fc_verb_writes(verb) || verb == FC_VERB_REINDEX || verb == FC_VERB_SCRUB;
}

static enum fc_err ask(struct fc_client *client)
{
    fc_buf_clear(&client->response);
    if (client->fd < 0) {
        enum fc_err err = fc_service_run(&client->service, fc_buf_span(&client->request),
                                         fc_clock_wall_ms(), &client->response);
        return client->response.len ? fc_buf_check(&client->response) : err;
    }
    /* After a timeout, a late response would be taken for that to the next request. */
    enum fc_err err =
        client->timed_out ? FC_E_AGAIN : fc_socket_send(client->fd, fc_buf_span(&client->request));
    if (err == FC_OK)
        err = fc_socket_receive(client->fd, FC_RESPONSE_BODY_BYTES_MAX + 4096, &client->response);
    client->timed_out = err == FC_E_AGAIN;
    return note_cut_off(client, err);
}

/* People at a terminal; a program gets the answer alone. *told: it was said already. */
static void tell_why(const struct fc_client *client, struct fc_span text, uint64_t started_us,
                     bool *told)
{
    if (*told || text.len == 0 || !isatty(STDERR_FILENO) ||
        fc_clock_mono_us() - started_us < BUSY_TELL_MS * 1000ull) {
        return;
    }
    *told = true;
    fc_cli_note(client->cli, "waiting up to %d seconds: %.*s", BUSY_WAIT_MS / 1000, (int)text.len,
                (const char *)text.data);
}

static void write_request(const struct fc_client *client, enum fc_verb verb,
                          struct fc_span arguments, struct fc_buf *request)
{
    bool reads = verb == FC_VERB_SEARCH || verb == FC_VERB_LIST || verb == FC_VERB_FIND ||
                 verb == FC_VERB_CONTENT || verb == FC_VERB_EXTRAS || verb == FC_VERB_VERDICT ||
                 verb == FC_VERB_LABELS;
    fc_buf_clear(request);
    if (!reads || fc_hash_is_zero(&client->reader)) {
        fc_service_request(verb, arguments, request);
        return;
    }
    struct fc_buf wrapped = {0};
    fc_pack_array(&wrapped, 3);
    fc_message_put_hash(&wrapped, &client->reader);
    fc_pack_uint(&wrapped, verb);
    fc_pack_bin(&wrapped, arguments);
    fc_service_request(FC_VERB_AS_READER, fc_buf_span(&wrapped), request);
    request->failed = request->failed || wrapped.failed;
    fc_buf_finish(&wrapped);
}

void fc_client_set_reader(struct fc_client *client, const struct fc_hash *participant)
{
    client->reader = *participant;
}

enum fc_err fc_client_call(struct fc_client *client, enum fc_verb verb, struct fc_buf *arguments,
                           struct fc_unpack *answer)
{
    static const uint8_t empty_array = 0x90;
    struct fc_span given = arguments ? fc_buf_span(arguments) : fc_span(&empty_array, 1);
    uint64_t started_us = fc_clock_mono_us();
    enum fc_err err, code = FC_OK;
    struct fc_span text = {0}, body = {0};
    bool told = false;
    if (!client->cli->changes_sent && changes_store(verb, given))
        client->cli->changes_sent = true;
    do {
        write_request(client, verb, given, &client->request);
        err = arguments && arguments->failed ? FC_E_NOMEM : fc_buf_check(&client->request);
        if (err == FC_OK)
            err = ask(client);
        if (err == FC_OK)
            err = fc_service_read(fc_buf_span(&client->response), &code, &text, &body);
        /* A node that has just started first hears from its peers what its feeds hold. */
        if (err == FC_OK && code == FC_E_AGAIN) {
            tell_why(client, text, started_us, &told);
            usleep(BUSY_PAUSE_MS * 1000);
        }
    } while (err == FC_OK && code == FC_E_AGAIN &&
             fc_clock_mono_us() - started_us < BUSY_WAIT_MS * 1000ull);
    if (code == FC_E_IO && text.len == 0 && client->replica &&
        fc_kv_lmdb_is_read_only(fc_replica_kv(client->replica)))
        text = fc_span_str("the home is read-only: check its mount and its permissions");
    size_t len = err == FC_OK && text.len < sizeof client->text ? text.len : 0;
    if (len)
        memcpy(client->text, text.data, len);
    client->text[len] = 0;
    if (answer)
        fc_unpack_init(answer, body);
    if (arguments)
        fc_buf_finish(arguments);
    return err == FC_OK ? code : err;
}

struct fc_buf fc_client_swap_answer(struct fc_client *client, struct fc_buf other)
{
    const struct fc_buf last = client->response;
    client->response = other;
    return last;
}

/* -- many questions ---------------------------------------------------------------------------- */

/* They wait in the socket until they are read, all of them: nobody may wait for the other. */
enum { QUESTIONS_BYTES = 32 * 1024, QUESTIONS_MAX = 256 };

static enum fc_err write_question(const struct fc_client_questions *questions, size_t index,
                                  struct fc_buf *request)
{
    struct fc_buf arguments = {0};
    questions->ask(questions->ctx, index, &arguments);
    fc_buf_clear(request);
    fc_service_request(questions->verb, fc_buf_span(&arguments), request);
    enum fc_err err = arguments.failed ? FC_E_NOMEM : fc_buf_check(request);
    fc_buf_finish(&arguments);
    return err;
}

static enum fc_err take_answer(const struct fc_client_questions *questions, size_t index,
                               struct fc_span response)
{
    enum fc_err code = FC_OK;
    struct fc_span text, body = {0};
    struct fc_unpack answer;
    enum fc_err err = fc_service_read(response, &code, &text, &body);
    fc_unpack_init(&answer, body);
    return err == FC_OK ? questions->answer(questions->ctx, index, code, &answer) : err;
}

/* Sends some, from `*at` on, and takes their answers. All of these are taken, whatever becomes of
 * one: the next call would take them for its own. */
static enum fc_err ask_some(struct fc_client *client, const struct fc_client_questions *questions,
                            struct fc_socket_frames *in, size_t *at)
{
    size_t first = *at;
    struct fc_buf out = {0};
    enum fc_err err = FC_OK, fault = FC_OK;
    while (*at < questions->count && *at - first < QUESTIONS_MAX && out.len < QUESTIONS_BYTES &&
           err == FC_OK) {
        err = write_question(questions, (*at)++, &client->request);
        fc_socket_frame(fc_buf_span(&client->request), &out);
    }
    if (err == FC_OK)
        err = fc_buf_check(&out);
    if (err == FC_OK)
        err = fc_socket_send_frames(client->fd, fc_buf_span(&out));
    fc_buf_finish(&out);
    for (size_t i = first; i < *at && err == FC_OK; i++) {
        struct fc_span response;
        err = fc_socket_next(in, FC_RESPONSE_BODY_BYTES_MAX + 4096, &response);
        if (err == FC_OK && fault == FC_OK)
            fault = take_answer(questions, i, response);
    }
    return err == FC_OK ? fault : note_cut_off(client, err);
}

enum fc_err fc_client_ask(struct fc_client *client, const struct fc_client_questions *questions)
{
    struct fc_socket_frames in = {.fd = client->fd};
    enum fc_err err = FC_OK;
    client->text[0] = 0;
    for (size_t i = 0; i < questions->count && err == FC_OK;) {
        if (client->fd >= 0) {
            err = ask_some(client, questions, &in, &i);
            continue;
        }
        err = write_question(questions, i, &client->request);
        if (err == FC_OK)
            err = ask(client);
        if (err == FC_OK)
            err = take_answer(questions, i++, fc_buf_span(&client->response));
    }
    fc_buf_finish(&in.in);
    return err;
}

/* -- a copy of the store ------------------------------------------------------------------------
 */

/* The next of several responses to one request. */
static enum fc_err receive_part(struct fc_client *client, struct fc_span *part)
{
    enum fc_err code = FC_OK;
    struct fc_span text;
    fc_buf_clear(&client->response);
    enum fc_err err =
        fc_socket_receive(client->fd, FC_RESPONSE_BODY_BYTES_MAX + 4096, &client->response);
    if (err == FC_OK)
        err = fc_service_read(fc_buf_span(&client->response), &code, &text, part);
    return err == FC_OK ? code : note_cut_off(client, err);
}

static enum fc_err receive_copy(struct fc_client *client, const char *path)
{
    int fd;
    uint64_t sent = 0;
    struct fc_unpack first;
    enum fc_err err = fc_lmdb_draft_open(path, &fd);
    if (err != FC_OK)
        return err;
    err = fc_client_call(client, FC_VERB_COPY, NULL, &first);
    struct fc_span part = fc_span(first.data, first.len);
    while (err == FC_OK && part.len > 0) {
        err = fc_file_write_all(fd, part);
        if (err == FC_OK)
            err = fc_file_trickle(fd, &sent);
        if (err == FC_OK)
            err = receive_part(client, &part);
    }
    return fc_kv_lmdb_copy_end(path, fd, err);
}

enum fc_err fc_client_backup(struct fc_client *client, const char *path)
{
    client->text[0] = 0;
    return client->fd >= 0 ? receive_copy(client, path)
                           : fc_kv_backup(fc_replica_kv(client->replica), path);
}

enum fc_exit fc_client_fail(struct fc_cli *cli, const struct fc_client *client, enum fc_err err,
                            const char *what)
{
    errno = 0; /* the fault was at the other end, or is in the text */
    if (client && client->timed_out)
        return report_timeout(cli);
    /* The node knows the cause. The general text of FC_E_DENIED blames the certificate, that of
     * FC_E_STALE a version, and those of FC_E_WITHHELD and FC_E_PROTECTED add nothing. */
    if (client && client->text[0] &&
        (err == FC_E_DENIED || err == FC_E_STALE || err == FC_E_WITHHELD || err == FC_E_PROTECTED ||
         strstr(client->text, fc_err_text(err)))) {
        fprintf(stderr, "fedcat %s: %s: ", cli->command->name, what);
        fc_terminal_put_unwrapped(stderr, fc_span_str(client->text));
        fputc('\n', stderr);
        return cli->status = fc_cli_exit(err);
    }
    if (client && client->text[0])
        return fc_cli_fail(cli, err, "%s: %s", what, client->text);
    return fc_cli_fail(cli, err, "%s", what);
}

bool fc_client_node_runs(const struct fc_cli *cli)
{
    return fc_node_is_running(cli);
}
