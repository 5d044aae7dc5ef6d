#include "node/ingest/lists/list_entries.h"

#include "node/ingest/publish/batch.h"
#include "node/ingest/publish/existing_entries.h"
#include "node/os/clock.h"
#include "store/derived/offers/exchange.h"

enum { RENEWAL_MS = 12 * 60 * 60 * 1000 };

struct sending {
    struct fc_publisher *publisher;
    bool is_refused;
};

static void warn_refused(void *ctx, const char *key, const char *text)
{
    struct sending *sending = ctx;
    sending->is_refused = true;
    fc_report_warning(&sending->publisher->reporter, "%s: the list will be shown as stale: %s", key,
                      text);
}

static enum fc_err send_entry(struct sending *sending, char *key, const struct fc_buf *content)
{
    const struct fc_batch_config config = {.ops_max = sending->publisher->ops_max,
                                           .publisher = sending->publisher,
                                           .ctx = sending,
                                           .fault = warn_refused,
                                           .review.input = FC_PLAN_OWN};
    char media_type[] = FC_LIST_MEDIA_TYPE;
    struct fc_batch *batch = nullptr;
    enum fc_err err = content->failed ? FC_E_NOMEM : fc_batch_create(&config, &batch);
    if (err == FC_OK)
        err = fc_batch_add_read(batch, key, fc_buf_span(content),
                                &(struct fc_document){.key = key, .media_type = media_type});
    if (err == FC_OK)
        err = fc_batch_flush(batch);
    fc_batch_destroy(batch);
    return err;
}

static void set_url(struct fc_list_entry *entry, const char *url)
{
    (void)snprintf(entry->url, sizeof entry->url, "%.*s", (int)strcspn(url, "?#"), url);
}

enum fc_err fc_list_entry_publish(struct fc_publisher *publisher, const char *url,
                                  struct fc_list_check check)
{
    char key[FC_LIST_KEY_BYTES];
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(fc_list_key(url, key)));
    struct fc_list_entry old, entry = {.check = check};
    struct fc_buf content = {};
    enum fc_err err = fc_held_content(publisher, &key_hash, &content);
    const bool exists = fc_list_entry_read(fc_buf_span(&content), &old);
    fc_buf_finish(&content);
    if (err != FC_OK && err != FC_E_MISSING && err != FC_E_WITHHELD)
        return err;

    set_url(&entry, url);
    if (check.checked_ms == 0 && exists)
        entry.check = (struct fc_list_check){old.check.checked_ms, check.max_age_days,
                                             check.is_import || old.check.is_import};
    const bool is_recent = old.check.checked_ms <= entry.check.checked_ms &&
                           entry.check.checked_ms - old.check.checked_ms < RENEWAL_MS;
    if (exists && is_recent && old.check.max_age_days == entry.check.max_age_days &&
        old.check.is_import == entry.check.is_import)
        return FC_OK;
    fc_list_entry_write(key, &entry, &content);
    err = send_entry(&(struct sending){publisher}, key, &content);
    fc_buf_finish(&content);
    return err;
}

enum fc_err fc_rates_publish(struct fc_publisher *publisher, const struct fc_price_list *list,
                             bool is_import, bool is_dry_run, struct fc_harvest_counts *counts)
{
    char key[] = FC_RATES_KEY;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    struct fc_list_entry entry = {.check = {fc_price_list_checked_ms(list, fc_clock_wall_ms()),
                                            list->settings.max_age_days, is_import}};
    struct sending sending = {publisher};
    struct fc_buf old = {}, content = {};
    set_url(&entry, list->settings.url ? list->settings.url : FC_RATES_URL);
    fc_rates_entry_write(&entry, &list->rates, &content);
    publisher->audience = (struct fc_audience){.is_public = true};
    enum fc_err err = fc_held_content(publisher, &key_hash, &old);
    const bool is_new = err == FC_E_MISSING || err == FC_E_WITHHELD;
    struct fc_error reason;
    const bool is_older = fc_exchange_check_order(fc_buf_span(&old), fc_buf_span(&content),
                                                  fc_clock_wall_ms(), &reason) != FC_OK;
    if (is_older)
        fc_report_warning(&publisher->reporter, "%s", reason.text);
    const bool stays =
        is_older || (err == FC_OK && fc_span_eq(fc_buf_span(&old), fc_buf_span(&content)));
    if (is_new)
        err = FC_OK;
    if (err == FC_OK && !stays && !is_dry_run)
        err = send_entry(&sending, key, &content);
    if (err != FC_OK || sending.is_refused)
        counts->failed++;
    else if (is_new)
        counts->fresh++;
    else if (stays)
        counts->unchanged++;
    else
        counts->changed++;
    fc_buf_finish(&old);
    fc_buf_finish(&content);
    return err;
}
