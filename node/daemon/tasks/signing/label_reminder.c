#include "node/daemon/tasks/signing/label_reminder.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/control/render/label_text.h"
#include "node/control/reports/labels.h"

enum { MINUTE_MS = 60 * 1000, HOUR_MS = 60 * MINUTE_MS, DAY_MS = 24 * HOUR_MS };

struct fc_label_survey {
    struct fc_buf participants;
    struct fc_attested_scan scan;
    struct fc_label_alerts alerts;
};

static enum fc_err begin_survey(struct fc_label_reminder *reminder,
                                const struct fc_service *service)
{
    struct fc_label_survey *survey = calloc(1, sizeof *survey);
    reminder->survey = survey;
    if (!survey)
        return FC_E_NOMEM;
    const enum fc_err err = fc_service_label_holders(service, &survey->participants);
    survey->scan.participants = (const struct fc_hash *)(const void *)survey->participants.data;
    survey->scan.count = survey->participants.len / sizeof(struct fc_hash);
    return err;
}

static void log_alerts(const struct fc_label_alerts *alerts, const struct fc_ledger *ledger,
                       const struct fc_log *log, uint64_t now_ms)
{
    for (uint32_t i = 0; i < alerts->count; i++) {
        char text[FC_LABEL_TEXT_BYTES];
        struct fc_participant holder;
        if (fc_ledger_participant(ledger, &alerts->items[i].participant, &holder) != FC_OK)
            continue;
        const struct fc_span name = holder.certificate->certificate.name;
        fc_log_say(log, FC_LOG_WARNING, "labels of %.*s: %s; see fedcat labels", (int)name.len,
                   (const char *)name.data, fc_label_alert_text(&alerts->items[i], now_ms, text));
    }
    if (alerts->omitted > 0)
        fc_log_say(log, FC_LOG_WARNING, "%" PRIu64 " other labels need renewal; see fedcat labels",
                   alerts->omitted);
}

void fc_label_reminder_run(struct fc_label_reminder *reminder, const struct fc_service *service,
                           const struct fc_log *log, uint64_t now_ms)
{
    const bool clock_was_set_back = reminder->next_ms > now_ms + DAY_MS;
    if (!reminder->survey && now_ms < reminder->next_ms && !clock_was_set_back)
        return;
    enum fc_err err = FC_OK;
    if (!reminder->survey)
        err = begin_survey(reminder, service);
    struct fc_label_survey *survey = reminder->survey;
    if (err == FC_OK)
        err = fc_label_alerts_collect(&survey->alerts, &survey->scan, service->replica, now_ms);
    /* `scan.count` is the number of participants that are left. The next run continues with
     * them. */
    if (err == FC_OK && survey->scan.count > 0)
        return;

    const bool has_alerts = err == FC_OK && survey->alerts.count > 0;
    /* Check again sooner while there are alerts, so that the condition ends soon after a
     * renewal. */
    reminder->next_ms = now_ms + (has_alerts ? 5 * MINUTE_MS : HOUR_MS);
    if (err != FC_OK)
        fc_log_say(log, FC_LOG_WARNING, "cannot check which labels end: %s", fc_err_text(err));
    else if (has_alerts)
        fc_board_post(log->board, FC_CONDITION_LABELS_ENDING, "", "see fedcat labels --problems");
    else
        fc_board_withdraw(log->board, FC_CONDITION_LABELS_ENDING, nullptr);
    if (has_alerts && now_ms - reminder->logged_ms >= DAY_MS) {
        log_alerts(&survey->alerts, fc_replica_ledger(service->replica), log, now_ms);
        reminder->logged_ms = now_ms;
    }
    fc_label_reminder_finish(reminder);
}

void fc_label_reminder_finish(struct fc_label_reminder *reminder)
{
    if (reminder->survey)
        fc_buf_finish(&reminder->survey->participants);
    free(reminder->survey);
    reminder->survey = nullptr;
}
