#include "node/ingest/lists/list_entries.h"

#include "node/ingest/publish/batch.h"
#include "node/ingest/publish/existing_entries.h"

enum { RENEWAL_MS = 12 * 60 * 60 * 1000 };

static void warn_refused(void *publisher, const char *key, const char *text)
{
    fc_report_warning(&((struct fc_publisher *)publisher)->reporter,
                      "%s: the list will be shown as stale: %s", key, text);
}

static enum fc_err send_entry(struct fc_publisher *publisher, char *key,
                              const struct fc_list_entry *entry)
{
    const struct fc_batch_config config = {.ops_max = publisher->ops_max,
                                           .publisher = publisher,
                                           .ctx = publisher,
                                           .fault = warn_refused};
    char media_type[] = FC_LIST_MEDIA_TYPE;
    struct fc_batch *batch = NULL;
    struct fc_buf content = {0};
    fc_list_entry_write(key, entry, &content);
    enum fc_err err = content.failed ? FC_E_NOMEM : fc_batch_create(&config, &batch);
    if (err == FC_OK)
        err = fc_batch_add_read(batch, key, fc_buf_span(&content),
                                &(struct fc_document){.key = key, .media_type = media_type});
    if (err == FC_OK)
        err = fc_batch_flush(batch);
    fc_batch_destroy(batch);
    fc_buf_finish(&content);
    return err;
}

enum fc_err fc_list_entry_publish(struct fc_publisher *publisher, const char *url,
                                  struct fc_list_check check)
{
    char key[FC_LIST_KEY_BYTES];
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(fc_list_key(url, key)));
    struct fc_list_entry old, entry = {.check = check};
    struct fc_buf content = {0};
    const enum fc_err err = fc_held_content(publisher, &key_hash, &content);
    const bool exists = fc_list_entry_read(fc_buf_span(&content), &old);
    fc_buf_finish(&content);
    if (err != FC_OK && err != FC_E_MISSING && err != FC_E_WITHHELD)
        return err;

    (void)snprintf(entry.url, sizeof entry.url, "%.*s", (int)strcspn(url, "?#"), url);
    if (check.checked_ms == 0 && exists)
        entry.check = (struct fc_list_check){old.check.checked_ms, check.max_age_days,
                                             check.is_import || old.check.is_import};
    const bool is_recent = old.check.checked_ms <= entry.check.checked_ms &&
                           entry.check.checked_ms - old.check.checked_ms < RENEWAL_MS;
    if (exists && is_recent && old.check.max_age_days == entry.check.max_age_days &&
        old.check.is_import == entry.check.is_import)
        return FC_OK;
    return send_entry(publisher, key, &entry);
}
