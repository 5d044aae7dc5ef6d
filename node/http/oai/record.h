/* OAI-PMH records. Each is made from an activity, which is the changelog's note of a key's last
 * creation, update or deletion, and from the entry's current content. */
#ifndef FC_NODE_HTTP_OAI_RECORD_H
#define FC_NODE_HTTP_OAI_RECORD_H

#include "node/control/rpc/feed_times.h"
#include "node/formats/dcat_export/export.h"
#include "node/http/interop/dcat_lookup.h"
#include "node/http/oai/request.h"
#include "store/derived/changelog/activity_log.h"

/* The state for writing records from one snapshot of the replica. The caller sets the first four
 * members, which are borrowed, and zeroes the rest. */
struct fc_pmh_records {
    struct fc_replica *replica;
    const char *base;     /* the node's URL */
    const char *contexts; /* the operator's folder of JSON-LD contexts */
    /* A record includes agents, such as the publisher, that are found through the search index.
     * While the index is being rebuilt they are left out, and `others.behind` is set. This flag
     * tells the caller to discard such a record and to try again later. */
    bool waits_for_index;
    /* Looks up the entries that a record refers to. It is initialised on first use. */
    struct fc_dcat_http_others others;
    struct fc_hash times_participant; /* whose feed `times` describes */
    struct fc_feed_times times;       /* when that feed's versions were signed */
    struct fc_buf entry_buf, content; /* `content` is the document of the last record */
};

void fc_pmh_records_finish(struct fc_pmh_records *records);

/* These append a <header> or a whole <record>. An entry that is no longer shown is a deleted record
 * at once, even before the changelog has its deletion.
 *
 * They return FC_E_MISSING if the content has not arrived yet; the changelog will list the entry
 * again when it does. Other errors are FC_E_NOMEM and the store's. */
enum fc_err fc_pmh_write_header(struct fc_pmh_records *records, const struct fc_activity *activity,
                                struct fc_buf *out);
enum fc_err fc_pmh_write_record(struct fc_pmh_records *records, const struct fc_activity *activity,
                                enum fc_pmh_format format, struct fc_buf *out);

#endif
