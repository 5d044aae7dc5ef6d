/* Messages to a provider about the attestations of its offers (labels and register rows), in
 * English and as JSON. An "alert" says that an attestation has ended or is about to expire. A
 * "loss" is a label that stops counting because of a change that the provider publishes. */
#ifndef FC_NODE_CONTROL_RENDER_LABEL_TEXT_H
#define FC_NODE_CONTROL_RENDER_LABEL_TEXT_H

#include "node/control/rpc/labels/label_alerts.h"
#include "node/control/rpc/labels/label_losses.h"
#include "store/util/json/json.h"

enum { FC_LABEL_TEXT_BYTES = 4096 };

/* Explains why an attestation does not count now, and what to do. Returns `out`, or NULL if it does
 * count. */
const char *fc_label_explanation(const struct fc_attestation *attestation, uint64_t now_ms,
                                 char out[FC_LABEL_TEXT_BYTES]);

/* Describes an alert in one line. Returns `out`. */
const char *fc_label_alert_text(const struct fc_label_alert *alert, uint64_t now_ms,
                                char out[FC_LABEL_TEXT_BYTES]);

/* Describes which label a change ends, or with `dry_run` would end. Returns `out`. */
const char *fc_label_loss_text(const struct fc_label_loss *loss, bool dry_run,
                               char out[FC_LABEL_TEXT_BYTES]);

/* Writes the members "label_alerts" and "more_label_alerts". */
void fc_label_alerts_json(struct fc_json *json, const struct fc_label_alerts *alerts);

/* Writes a member by the schema "LabelLosses" of openapi.json, unless there are none. */
void fc_label_losses_json(struct fc_json *json, const char *name, struct fc_label_losses *losses);

/* Returns a sentence for the provider. */
const char *fc_caveat_explanation(enum fc_caveat caveat);

#endif
