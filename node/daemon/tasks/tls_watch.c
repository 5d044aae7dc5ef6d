#include "node/daemon/tasks/tls_watch.h"

#include "node/os/clock.h"
#include "node/state/home/certificate_expiry.h"

enum { POLL_US = 2 * 1000 * 1000, ENDS_SOON_DAYS = 14 };

static void post_expiry(const struct fc_tls_watch *watch, const struct fc_config_http *config,
                        const struct fc_tls_files *served)
{
    const uint64_t end_ms = fc_tls_files_expiry_ms(served), now_ms = fc_clock_wall_ms();
    char text[FC_EXPIRY_TEXT_BYTES];
    struct fc_error detail;
    if (end_ms == 0 || end_ms > now_ms + (ENDS_SOON_DAYS * 86400ULL * 1000))
        return;
    (void)fc_error_set(&detail, FC_OK, "%s %s", config->tls_certificate,
                       fc_expiry_text(end_ms, now_ms, text));
    fc_board_post(watch->log->board, FC_CONDITION_TLS_CERTIFICATE_ENDING, "", detail.text);
}

/* A renewal writes two files, perhaps piece by piece, so a change counts only once two polls in a
 * row have found the same content. */
bool fc_tls_watch_run(struct fc_tls_watch *watch, const struct fc_config_http *config,
                      const struct fc_tls_files *served, uint64_t now_us)
{
    if (!served->certificate || now_us < watch->next_us)
        return false;
    watch->next_us = now_us + POLL_US;
    post_expiry(watch, config, served);

    struct fc_tls_files files;
    struct fc_error error = {};
    enum fc_err err = fc_tls_files_read(config, &files, &error);
    const bool is_steady = fc_hash_eq(&files.hash, &watch->last_seen);
    const bool is_served = fc_hash_eq(&files.hash, &served->hash);
    watch->last_seen = files.hash;
    watch->has_warned = watch->has_warned && is_steady;
    if (err == FC_OK && is_steady && !is_served)
        err = fc_tls_files_check(&files, config, &error);
    fc_tls_files_finish(&files);

    if (is_served)
        fc_board_withdraw(watch->log->board, FC_CONDITION_TLS_FILES_UNUSABLE, nullptr);
    else if (is_steady && err != FC_OK)
        fc_tls_watch_fail(watch, error.text[0] ? error.text : fc_err_text(err));
    return is_steady && !is_served && err == FC_OK;
}

void fc_tls_watch_reset(struct fc_tls_watch *watch)
{
    *watch = (struct fc_tls_watch){.log = watch->log};
    fc_board_withdraw(watch->log->board, FC_CONDITION_TLS_FILES_UNUSABLE, nullptr);
    fc_board_withdraw(watch->log->board, FC_CONDITION_TLS_CERTIFICATE_ENDING, nullptr);
}

void fc_tls_watch_fail(struct fc_tls_watch *watch, const char *problem)
{
    if (!watch->has_warned)
        fc_log_condition(watch->log, FC_LOG_ERROR, FC_CONDITION_TLS_FILES_UNUSABLE, "",
                         "%s; keeping the previous TLS certificate", problem);
    watch->has_warned = true;
}
