#include "node/state/pending/outbox.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/config/config.h"
#include "node/state/home/hash_folder.h"
#include "store/util/os/file.h"

static const char sponsor_file[] = "forwarding/applied-at";

bool fc_outbox_forwards(const struct fc_home *home)
{
    struct fc_config *config = nullptr;
    bool has_destinations =
        fc_config_load(home, &config, nullptr) == FC_OK && config->governance.forward_to_count > 0;
    fc_config_free(config);
    return has_destinations;
}

void fc_outbox_add(const struct fc_home *home, const struct fc_record *record)
{
    char sponsor[FC_OUTBOX_URL_BYTES];
    /* Only the first charter has no federation id. */
    bool successor = record->type == FC_RECORD_CHARTER && !fc_hash_is_zero(&record->federation);
    if (!home || !(successor || fc_record_is_governed(record->type)))
        return;
    if (!fc_outbox_sponsor(home, sponsor) && !fc_outbox_forwards(home))
        return;

    struct fc_hash_files queued;
    enum fc_err err = fc_hash_folder_list(home, &fc_folder_outbox, &queued);
    if (err == FC_OK && queued.count < FC_FINISHED_QUEUED_MAX)
        err = fc_hash_folder_write(home, &fc_folder_outbox, &record->hash, fc_span_str(""));
    (void)err;
    free(queued.files);
}

enum fc_err fc_outbox_set_sponsor(const struct fc_home *home, const char *url)
{
    size_t len = strlen(url);
    while (len > 0 && url[len - 1] == '/')
        len--;
    return fc_hash_folder_write_path(home, sponsor_file, fc_span(url, len));
}

bool fc_outbox_sponsor(const struct fc_home *home, char url[FC_OUTBOX_URL_BYTES])
{
    struct fc_buf bytes = {};
    url[0] = 0;
    if (fc_home_read(home, sponsor_file, FC_OUTBOX_URL_BYTES - 1, &bytes) == FC_OK && bytes.len > 0)
        snprintf(url, FC_OUTBOX_URL_BYTES, "%.*s", (int)bytes.len, (const char *)bytes.data);
    fc_buf_finish(&bytes);
    return fc_config_url_fits(url);
}
