/* Label alerts tell a provider which attestations (labels and register rows) it has to renew. They
 * cover the provider itself and its active public offers. */
#ifndef FC_NODE_CONTROL_RPC_LABELS_LABEL_ALERTS_H
#define FC_NODE_CONTROL_RPC_LABELS_LABEL_ALERTS_H

#include "store/derived/offers/attested_scan.h"
#include "store/util/json/members.h"
#include "store/util/limits.h"

/* Why an attestation has to be renewed.
 *
 * The node does not know when an edit or a withdrawal invalidated an attestation. It therefore
 * reports that until the attestation's end date has passed, or a valid one replaces it. */
enum fc_alert_reason {
    FC_ALERT_EXPIRING, /* within 30 days */
    FC_ALERT_EXPIRED,  /* in the last 30 days */
    FC_ALERT_EDITED,   /* the attested content has changed */
    FC_ALERT_REVOKED,  /* or suspended, or withdrawn */
};

const char *fc_alert_reason_name(enum fc_alert_reason reason); /* in the API */

/* Attestations are combined into one alert if they have the same participant, reason, scheme,
 * issuer and `of_offers`. */
struct fc_label_alert {
    struct fc_hash participant;
    enum fc_alert_reason reason;
    const struct fc_code *scheme;       /* the certification scheme */
    char issuer[FC_TEXT_BYTES_MAX + 1]; /* its name */
    bool of_offers;                     /* false if the alert is about the participant itself */
    uint64_t count;                     /* the number of attestations that were combined */
    uint64_t until_ms;                  /* the earliest end date, or 0 if there is none */
    char key[FC_KEY_BYTES_MAX + 1];     /* of the offer with that end */
};

enum { FC_LABEL_ALERTS_MAX = 32 };
struct fc_label_alerts { /* all zero is empty */
    struct fc_label_alert items[FC_LABEL_ALERTS_MAX];
    uint32_t count;
    uint64_t omitted; /* labels and register rows that did not fit into `items` */
};

/* Continues the scan for a few milliseconds, and adds the alerts that it finds. Call this until the
 * scan has no participants left. It overwrites the scan's callback. Returns the store's errors. */
enum fc_err fc_label_alerts_collect(struct fc_label_alerts *alerts, struct fc_attested_scan *scan,
                                    struct fc_replica *replica, uint64_t now_ms);

/* Merges what fc_label_alerts_json has written into `alerts`. */
void fc_label_alerts_merge(struct fc_label_alerts *alerts, const struct fc_json_value *page);

#endif
