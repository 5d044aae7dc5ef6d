/* Streams a participant's own restricted offers, decrypted, as newline-delimited JSON. The offers
 * are read in batches, called pages, and each page is sent as one chunk of the response. */
#include <stdlib.h>

#include "node/http/offers/offers.h"
#include "node/http/v1/own_offers.h"
#include "node/http/v1/v1.h"

struct download {
    struct fc_own_export export; /* `export.lines` is the page that has not been sent yet */
    struct fc_buf lines_buf;     /* the memory that `export.lines` points into */
};

static void destroy_download(void *arg)
{
    struct download *download = arg;
    fc_buf_finish(&download->lines_buf);
    free(download);
}

/* Sends the next page. On an error it appends nothing, which aborts the download. */
static void produce_chunk(struct fc_http_call *call, struct fc_buf *out)
{
    struct download *download = fc_http_kept(call);
    struct fc_own_export *export = &download->export;
    struct fc_own_feed feed;
    /* The handler has already read the first page. Later ones are read here. */
    if (export->lines.len == 0) {
        if (!fc_own_feed_open(call, &export->participant, &feed))
            return;
        if (fc_own_feed_export(&feed, export, &download->lines_buf) != FC_OK)
            return;
    }
    fc_buf_append(out, export->lines.data, export->lines.len);
    export->lines.len = 0;
    if (export->is_done)
        fc_http_stream_end(call);
}

void fc_offers_get_restricted(struct fc_http_call *call)
{
    struct fc_own_feed feed;
    const struct fc_certificate *certificate = fc_offers_certificate(call);
    if (!certificate || !fc_own_feed_open(call, &certificate->participant, &feed))
        return;
    if (!feed.readable) { /* as in the editor, they do not exist for this caller */
        fc_http_fail(call, 404, "MISSING",
                     "You need the right to read this participant's restricted offers. Ask the "
                     "node's operator for it.");
        return;
    }

    /* The first page is read here, while an error can still be sent as a status. */
    struct download *download = fc_http_keep_new(call, sizeof *download, destroy_download);
    if (!download)
        return;
    download->export.participant = feed.participant;
    enum fc_err err = fc_own_feed_export(&feed, &download->export, &download->lines_buf);
    if (err == FC_E_MISSING) {
        fc_http_fail(call, 404, "MISSING",
                     "This node lacks the participant's reading key. Its operator can add it with "
                     "fedcat reading-key import.");
    } else if (err != FC_OK) {
        fc_http_fail_err(call, err, "the restricted offers cannot be read");
    } else if (download->export.count == 0) {
        fc_http_fail(call, 404, "MISSING", "This participant has no restricted offers.");
    } else {
        fc_http_set(call, "Content-Disposition",
                    "attachment; filename=\"restricted-offers.ndjson\"");
        fc_http_stream_download(call, "application/x-ndjson", produce_chunk);
    }
}
