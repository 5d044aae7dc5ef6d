#include "node/daemon/tasks/signing/list_republish.h"

#include <stdio.h>

#include "node/daemon/tasks/signing/republish.h"
#include "node/os/clock.h"
#include "store/model/description/document.h"

static constexpr uint64_t SECOND_US = 1000ULL * 1000;
enum { RETRY_SECONDS = 3600 }; /* after a refusal, or if the entry was taken down or deleted */

/* Publishes the list in the operator's feed. The entry's key is derived from the list's issuer and
 * id, so a newer version of the list replaces the entry. */
static enum fc_err publish(struct fc_service *service, struct fc_span list, enum fc_err *refusal)
{
    struct fc_document document;
    char key[96];
    *refusal = fc_document_read(list, &document, nullptr);
    if (*refusal != FC_OK)
        return FC_OK;
    const char *issuer = document.issuer ? document.issuer : "";
    const struct fc_hash name =
        fc_hash2("fedcat.status.1", fc_span(issuer, strlen(issuer) + 1), fc_span_str(document.key));
    (void)snprintf(key, sizeof key, "urn:fedcat:status-list:%s", fc_hex_of(&name));
    const enum fc_err err = fc_republish(service, fc_span_str(key), document.media_type, list,
                                         fc_clock_wall_ms(), refusal);
    fc_document_finish(&document);
    return err;
}

enum fc_err fc_list_republisher_run(struct fc_list_republisher *republisher,
                                    struct fc_service *service, const struct fc_log *log,
                                    struct fc_span list, uint64_t now_us)
{
    enum fc_err refusal;
    if (list.len == 0 || now_us < republisher->check_us)
        return FC_OK;
    /* While a list has no carrier, this point is reached about twice a second. A longer gap means
     * that the caller passed no list meanwhile, because some feed carried it. The wait for this
     * node's turn then starts again, as it does for a different list. */
    const bool was_uncarried = now_us < republisher->check_us + (2 * SECOND_US);
    const struct fc_hash hash = fc_sha256(list);
    republisher->check_us = now_us + (SECOND_US / 2);
    if (!was_uncarried || !fc_hash_eq(&hash, &republisher->list)) {
        republisher->list = hash;
        republisher->due_us = now_us + ((1 + fc_republish_delay_seconds(service)) * SECOND_US);
    }
    if (now_us < republisher->due_us)
        return FC_OK;
    republisher->due_us = now_us + (RETRY_SECONDS * SECOND_US);
    const enum fc_err err = publish(service, list, &refusal);
    if (err == FC_OK && refusal == FC_OK)
        fc_log_say(log, FC_LOG_INFO,
                   "published an issuer's status list, which no feed carried any more");
    else if (err == FC_OK)
        fc_log_say(log, FC_LOG_WARNING,
                   "no feed carries an issuer's newest status list, and this node cannot: %s",
                   fc_err_text(refusal));
    return err;
}
