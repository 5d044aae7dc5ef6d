/* Configuration reload. On a reload, and when the TLS files change, a new HTTP front end (front.c)
 * takes over the listening socket. The old one moves to `d->leaving`, keeps serving until
 * `d->leaves_us`, and is then closed on a background thread. */
#include <inttypes.h>
#include <string.h>

#include "node/daemon/loop/inside.h"
#include "node/daemon/loop/setting_problems.h"
#include "node/os/clock.h"
#include "node/os/outbound_proxy.h"

enum { GRACE_MS = 2000, STOP_TIMEOUT_MS = 5000 };

static bool is_wildcard(const char *endpoint)
{
    return strncmp(endpoint, "tcp://0.0.0.0:", 14) == 0 || strncmp(endpoint, "tcp://*:", 8) == 0 ||
           strncmp(endpoint, "tcp://[::]:", 11) == 0;
}

/* Chooses the endpoints to announce: the configured ones, or else the bound ones that are not
 * wildcards. */
void fc_daemon_announce(struct fc_daemon *d)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < d->config->announce_count && count < FC_ENDPOINTS_MAX; i++)
        d->announced[count++] = d->config->announce[i];
    for (uint32_t i = 0; d->config->announce_count == 0 && count < FC_ENDPOINTS_MAX; i++) {
        const char *bound = fc_transport_endpoint(d->transport, i);
        if (!bound)
            break;
        if (!is_wildcard(bound)) {
            d->announced[count++] = bound;
        } else {
            fc_log_condition(&d->log, FC_LOG_WARNING, FC_CONDITION_SETTING_UNUSABLE, bound,
                             "peers cannot connect to %s: set \"announce\" in fedcat.yaml", bound);
        }
    }
    d->service.announced = d->announced;
    d->service.announced_count = count;
}

static void close_old_front(void *arg)
{
    struct fc_daemon *d = arg;
    fc_http_stop(d->leaving.http, STOP_TIMEOUT_MS);
    fc_front_close(&d->leaving);
}

/* Drains the replaced front end, and returns true once it is gone. Newly accepted connections have
 * not sent their requests yet, so it keeps serving them briefly. */
bool fc_daemon_see_off(struct fc_daemon *d)
{
    static const struct fc_call_kind kind = {"http-close", FC_THREAD_BLOCKING};
    /* Either no front end was replaced, or the background thread is already closing it. */
    if (d->leaves_us == 0)
        return fc_call_is_done(&d->closing);
    fc_http_serve(d->leaving.http, d, fc_daemon_answer);
    if (fc_clock_mono_us() >= d->leaves_us) {
        d->leaves_us = 0;
        fc_call_start(&d->closing, &kind, close_old_front, d);
    }
    return false;
}

/* Closes the replaced front end, if any, without a grace period, and waits for that. */
void fc_daemon_leave(struct fc_daemon *d)
{
    if (d->leaves_us > 0)
        close_old_front(d);
    fc_call_wait(&d->closing);
    d->leaves_us = 0;
}

/* Returns the log settings. An option on the command line overrides the configuration; one that was
 * not given is negative. */
struct fc_config_log fc_daemon_log_config(const struct fc_daemon *d)
{
    const struct fc_log_options *options = &d->log_options;
    return (struct fc_config_log){
        options->format < 0 ? d->config->log.format : (enum fc_log_format)options->format,
        options->level < 0 ? d->config->log.level : (enum fc_log_level)options->level};
}

static void warn_of_setting(void *ctx, const char *text)
{
    const struct fc_daemon *d = ctx;
    fc_log_condition(&d->log, FC_LOG_WARNING, FC_CONDITION_SETTING_UNUSABLE, text, "%s", text);
}

void fc_daemon_warn_of_settings(struct fc_daemon *d)
{
    const struct fc_config *config = d->config;
    fc_setting_problems_each(&d->cli->home, config, warn_of_setting, d);

    /* The server has "moved" if its configured port was in use, so that it took another. */
    if (!d->front.http || !fc_http_has_moved(d->front.http))
        return;
    if (config->http.listen_from_environment)
        fc_log_condition(
            &d->log, FC_LOG_WARNING, FC_CONDITION_SETTING_UNUSABLE, "http.listen",
            "FEDCAT_HTTP_LISTEN: %s is in use, so the node listens at %s instead; free "
            "that port and restart the node",
            config->http.listen, fc_http_url(d->front.http));
    else
        fc_log_say(&d->log, FC_LOG_INFO,
                   "%s is in use, so the node takes a free port; to choose one, set http.listen",
                   config->http.listen);
}

/* Warns of the changed settings that a reload cannot apply. */
static void warn_of_unapplied(const struct fc_daemon *d, const struct fc_config *next)
{
    const char *key;
    for (size_t at = 0; (key = fc_config_next_restart_key(d->first_config, next, &at));)
        fc_log_condition(&d->log, FC_LOG_WARNING, FC_CONDITION_RESTART_NEEDED, key,
                         "fedcat.yaml: changes to %s take effect after a restart", key);
    if (d->log_options.format >= 0 && next->log.format != d->first_config->log.format)
        fc_log_say(&d->log, FC_LOG_WARNING,
                   "fedcat.yaml: changes to log.format need a restart without --log-format");
    if (d->log_options.level >= 0 && next->log.level != d->first_config->log.level)
        fc_log_say(&d->log, FC_LOG_WARNING,
                   "fedcat.yaml: changes to log.level need a restart without --log-level");
}

/* Puts `next` into service, and starts the grace period of the current front end. A front end
 * without a server is closed at once. */
static void replace_front(struct fc_daemon *d, const struct fc_front *next)
{
    d->leaving = d->front;
    d->front = *next;
    d->leaves_us = d->leaving.http ? fc_clock_mono_us() + GRACE_MS * 1000 : 0;
    if (!d->leaving.http)
        fc_front_close(&d->leaving);
    fc_tls_watch_reset(&d->tls_watch);
}

/* Replaces the front end without changing the configuration, so that new TLS files take effect. */
enum fc_err fc_daemon_reopen_front(struct fc_daemon *d, struct fc_error *error)
{
    struct fc_front next;
    const enum fc_err err = fc_front_open(d, d->config, d->front.http, &next, error);
    if (err != FC_OK)
        return err;
    /* `front.config` owns the configuration, which stays in use. Move it to the new front end. */
    next.config = d->front.config;
    d->front.config = nullptr;
    replace_front(d, &next);
    return FC_OK;
}

static void apply_config(struct fc_daemon *d, struct fc_front *next)
{
    /* Clear the conditions that the old settings caused. Those that still apply are raised again
     * below. */
    fc_board_withdraw(d->log.board, FC_CONDITION_CONFIG_RELOAD_FAILED, nullptr);
    fc_board_withdraw(d->log.board, FC_CONDITION_SETTING_UNUSABLE, nullptr);
    fc_board_withdraw(d->log.board, FC_CONDITION_RESTART_NEEDED, nullptr);

    fc_outbound_proxy_set(next->config->outbound_proxy, next->config->no_proxy);
    warn_of_unapplied(d, next->config);
    d->config = d->upkeep.config = next->config;
    d->upkeep.checkpoint_due_ms = 0;
    fc_daemon_announce(d);
    fc_bootstrapper_reload(&d->boot, d->config);
    enum fc_err err = fc_core_set_hubs(d->core, (const char *const *)(void *)d->config->hubs,
                                       d->config->hubs_count);
    if (err != FC_OK)
        fc_log_say(&d->log, FC_LOG_ERROR, "hubs: %s; keeping the previous list", fc_err_text(err));

    const struct fc_config_log log = fc_daemon_log_config(d);
    fc_log_change(&d->log, &log);
    replace_front(d, next);
    fc_daemon_warn_of_settings(d);
}

/* Puts the newly loaded search thesauri into use, and opens the new front end. The thesauri change
 * first, so that the new front end caches no response made without them. */
static enum fc_err open_next_front(struct fc_daemon *d, const struct fc_config *config,
                                   struct fc_front *next, struct fc_error *error)
{
    enum fc_err err = fc_thesaurus_loader_apply(&d->thesauri, error);
    if (err == FC_OK) {
        err = fc_front_open(d, config, d->front.http, next, error);
        fc_thesaurus_loader_end(&d->thesauri, err == FC_OK, &d->log);
    }
    return err;
}

static enum fc_err begin_reload(struct fc_daemon *d, struct fc_error *error)
{
    d->reread = false; /* the request for a reload is being handled */
    fc_notify("RELOADING=1\nMONOTONIC_USEC=%" PRIu64, fc_clock_mono_us());
    enum fc_err err = fc_config_load(&d->cli->home, &d->next_config, error);
    if (err == FC_OK)
        fc_thesaurus_loader_start(&d->thesauri, &d->cli->home, d->next_config);
    return err;
}

/* Reloads the configuration in two phases, because the search thesauri load in the background. The
 * first call reads the file into `d->next_config` and starts loading them. The event loop calls
 * this again while `d->next_config` is set. Once the thesauri are loaded, the new configuration is
 * applied. After an error, the previous one stays in use. */
void fc_daemon_reread(struct fc_daemon *d)
{
    struct fc_front next = {};
    struct fc_error error = {};
    enum fc_err err = FC_OK;
    if (!d->next_config)
        err = begin_reload(d, &error);
    if (fc_thesaurus_loader_busy(&d->thesauri))
        return;

    struct fc_config *config = d->next_config;
    d->next_config = nullptr;
    if (err == FC_OK)
        err = open_next_front(d, config, &next, &error);
    if (err == FC_OK) {
        next.config = config;
        apply_config(d, &next);
        fc_log_say(&d->log, FC_LOG_INFO, "configuration reloaded%s%s",
                   d->front.http ? ", answers at " : "",
                   d->front.http ? fc_http_url(d->front.http) : "");
    } else {
        fc_config_free(config);
        fc_log_condition(&d->log, FC_LOG_ERROR, FC_CONDITION_CONFIG_RELOAD_FAILED, "",
                         "fedcat.yaml: %s; keeping the previous configuration",
                         error.text[0] ? error.text : fc_err_text(err));
    }
    fc_notify("READY=1");
}
