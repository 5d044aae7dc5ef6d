/* Downloads of the empty spreadsheet template, and of a participant's offers as a spreadsheet. The
 * offers are collected in time slices, and the file is then written on a job thread. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/http/offers/offers.h"
#include "node/http/offers/upload_plan.h"
#include "node/http/v1/own_offers.h"
#include "node/http/v1/v1.h"
#include "node/os/clock.h"

struct download {
    enum fc_sheet_format format;
    char language[16];
    struct fc_sheet_export *export; /* NULL: the template */
    /* Whose offers are exported, and the entry after which the next time slice continues. */
    struct fc_hash participant, last_key_hash;
    size_t count, bytes; /* the entries visited so far, and the total size of their documents */
    struct fc_replica *replica; /* during one slice */
    uint64_t slice_end_us;
    /* The restricted offers are visited next, in the same way. */
    struct fc_own_feed feed; /* during one slice */
    size_t restricted_count;
    struct fc_sheet_omissions omitted;
    struct fc_buf file;
    enum fc_err err;
};

static void destroy_download(void *arg)
{
    struct download *download = arg;
    fc_sheet_export_destroy(download->export);
    fc_buf_finish(&download->file);
    free(download);
}

static void write_file(void *arg)
{
    struct download *download = arg;
    const char *language = download->language[0] ? download->language : nullptr;
    if (download->export)
        download->err = fc_sheet_export_write(download->export, language, &download->file);
    else
        download->err = fc_sheet_template(download->format, language, &download->file);
}

static void set_count_header(struct fc_http_call *call, const char *name, uint64_t count)
{
    char text[24];
    (void)snprintf(text, sizeof text, "%" PRIu64, count);
    if (count > 0)
        fc_http_set(call, name, text);
}

static void reply_with_file(struct fc_http_call *call)
{
    struct download *download = fc_http_kept(call);
    const bool is_csv = download->format == FC_SHEET_CSV;
    if (download->err == FC_E_ARG) {
        fc_http_fail(call, 400, "QUERY", "\"language\" must be one of the EU's, such as pl.");
    } else if (download->err == FC_E_BOUND) {
        fc_http_fail(call, 422, "TOO_MANY",
                     "A download may have up to %d offers and %d MiB of descriptions. Ask the "
                     "operator to use fedcat export.",
                     FC_UPLOAD_OFFERS_MAX, FC_UPLOAD_BYTES_MAX >> 20);
    } else if (download->err != FC_OK) {
        fc_http_fail_err(call, download->err, "the sheet cannot be written");
    } else {
        char disposition[64];
        (void)snprintf(disposition, sizeof disposition, "attachment; filename=\"%s.%s\"",
                       download->export ? "offers" : "template", is_csv ? "csv" : "xlsx");
        fc_http_set(call, "Content-Disposition", disposition);
        set_count_header(call, "Fedcat-Omitted-Sizes", download->omitted.sizes);
        set_count_header(call, "Fedcat-Omitted-Services", download->omitted.services);
        fc_http_reply(call, 200,
                      is_csv ? "text/csv; charset=utf-8"
                             : "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
                      &download->file);
    }
}

/* Adds an entry to the export, unless its content is unavailable. Stops the listing with FC_E_AGAIN
 * when the time slice is over. */
static enum fc_err add_entry(void *ctx, const struct fc_entry *entry)
{
    struct download *download = ctx;
    struct fc_buf content = {};
    download->count++;
    if (download->count > FC_UPLOAD_OFFERS_MAX || download->bytes > FC_UPLOAD_BYTES_MAX)
        return FC_E_BOUND;
    download->last_key_hash = entry->key_hash;

    char *key = strndup((const char *)entry->key.data, entry->key.len);
    enum fc_err err;
    if (!key)
        err = FC_E_NOMEM;
    else if (fc_replica_hidden(download->replica, &download->participant, entry->version))
        err = FC_E_WITHHELD;
    else
        err = fc_replica_content(download->replica, &download->participant, &entry->key_hash,
                                 &content);
    if (err == FC_OK) {
        download->bytes += content.len;
        err = fc_sheet_export_add(download->export, &download->participant, key, entry->version,
                                  fc_buf_span(&content));
    }
    free(key);
    fc_buf_finish(&content);

    if (err != FC_OK && err != FC_E_MISSING && err != FC_E_WITHHELD)
        return err;
    return fc_clock_mono_us() > download->slice_end_us ? FC_E_AGAIN : FC_OK;
}

static enum fc_err omit_offer(void *ctx, const struct fc_own_offer *listed)
{
    struct download *download = ctx;
    struct fc_buf storage = {};
    struct fc_own_offer offer;
    download->restricted_count++;
    download->last_key_hash = listed->encrypted_key_hash;
    enum fc_err err =
        fc_own_feed_offer(&download->feed, &listed->entry.entry.key_hash, &storage, &offer);
    if (err == FC_OK)
        err = fc_sheet_export_omit(download->export, offer.entry.entry.key, offer.document,
                                   &download->omitted);
    fc_buf_finish(&storage);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    return fc_clock_mono_us() > download->slice_end_us ? FC_E_AGAIN : FC_OK;
}

/* Counts the omitted sizes and services for one time slice, if the caller may know of them. Then it
 * either pauses the request and is called again, or hands the export to a job thread that writes
 * the file. */
static void count_omissions(struct fc_http_call *call)
{
    struct download *download = fc_http_kept(call);
    const struct fc_hash after = download->last_key_hash;
    enum fc_err err = FC_OK;
    if (!fc_own_feed_open(call, &download->participant, &download->feed))
        return;
    download->slice_end_us = fc_clock_mono_us() + FC_HTTP_SLICE_US;
    if (download->feed.readable && fc_sheet_export_has_services(download->export))
        err = fc_own_feed_offers(&download->feed, download->restricted_count > 0 ? &after : nullptr,
                                 omit_offer, download);
    if (err == FC_E_AGAIN) {
        fc_http_pause(call, count_omissions);
        return;
    }
    /* Restricted offers that cannot be read must not withhold the public ones. */
    if (err != FC_OK)
        download->omitted = (struct fc_sheet_omissions){};
    fc_http_work(call, write_file, reply_with_file);
}

/* Adds entries to the export for one time slice. Then it either pauses the request and is called
 * again, or goes on to the restricted offers. */
static void collect_entries(struct fc_http_call *call)
{
    struct download *download = fc_http_kept(call);
    const struct fc_hash after = download->last_key_hash;
    download->replica = fc_http_replica(call);
    if (!download->replica)
        return;
    download->slice_end_us = fc_clock_mono_us() + FC_HTTP_SLICE_US;
    download->err = fc_replica_entries(download->replica, &download->participant,
                                       download->count > 0 ? &after : nullptr, add_entry, download);
    if (download->err == FC_E_AGAIN)
        fc_http_pause(call, collect_entries);
    else if (download->err == FC_OK || download->err == FC_E_MISSING)
        count_omissions(call);
    else
        reply_with_file(call);
}

/* Creates the call's state from the query. Returns NULL if it has answered the call with an
 * error. */
static struct download *create_download(struct fc_http_call *call)
{
    char format[8];
    struct download *download = fc_http_keep_new(call, sizeof *download, destroy_download);
    if (!download)
        return nullptr;
    if (!fc_offers_query(call, "format", format, sizeof format) ||
        !fc_offers_query(call, "language", download->language, sizeof download->language))
        return nullptr;
    if (format[0] && strcmp(format, "csv") != 0 && strcmp(format, "xlsx") != 0) {
        fc_http_fail(call, 400, "QUERY", "\"format\" must be xlsx or csv.");
        return nullptr;
    }
    download->format = strcmp(format, "csv") == 0 ? FC_SHEET_CSV : FC_SHEET_XLSX;
    return download;
}

void fc_offers_get_template(struct fc_http_call *call)
{
    if (create_download(call))
        fc_http_work(call, write_file, reply_with_file);
}

void fc_offers_get_sheet(struct fc_http_call *call)
{
    struct download *download = create_download(call);
    if (!download || !fc_http_param_hash(call, "participant", &download->participant))
        return;
    download->err = fc_sheet_export_create(download->format, &download->export);
    if (download->err != FC_OK) {
        reply_with_file(call);
        return;
    }
    fc_sheet_export_set_locale(download->export, fc_offers_locale(download->language));
    collect_entries(call);
}
