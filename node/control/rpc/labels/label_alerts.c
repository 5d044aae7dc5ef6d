#include "node/control/rpc/labels/label_alerts.h"

#include <stdio.h>

#include "node/state/home/certificate_expiry.h"
#include "store/model/codes/schemes.h"

/* One call scans SLICE_OFFERS offers. A participant counts as PARTICIPANT_COST offers. */
enum { SLICE_OFFERS = 4096, PARTICIPANT_COST = 32 };

const char *fc_alert_reason_name(enum fc_alert_reason reason)
{
    static const char *const names[] = {"expiring", "expired", "edited", "revoked"};
    return names[reason];
}

/* -- one attestation --------------------------------------------------------------------------- */

/* Whether `then_ms` is at most 30 days ago. fc_expiry_soon(a, b) tests whether `a` is at most that
 * long after `b`. */
static bool is_recent(uint64_t then_ms, uint64_t now_ms)
{
    return fc_expiry_soon(now_ms, then_ms);
}

/* Whether two attestations can stand in for each other: they have the same scheme in any edition,
 * and either both or neither are about the provider. */
static bool same_scheme(const struct fc_attestation *a, const struct fc_attestation *b)
{
    return a->scheme && b->scheme &&
           (a->kind == FC_ATTESTATION_PROVIDER) == (b->kind == FC_ATTESTATION_PROVIDER) &&
           fc_code_without_edition(a->scheme) == fc_code_without_edition(b->scheme);
}

/* Whether any attestation of the same scheme is current at `at_ms`. */
static bool is_covered(struct fc_attestations all, const struct fc_attestation *attestation,
                       uint64_t at_ms)
{
    for (uint32_t i = 0; i < all.count; i++)
        if (same_scheme(attestation, &all.items[i]) &&
            fc_attestation_state(&all.items[i], at_ms) == FC_ATTESTATION_CURRENT)
            return true;
    return false;
}

/* Returns whether the attestation needs an alert, and if so sets `*reason`. There are three cases:
 * - it expires soon;
 * - it expired recently;
 * - an edit or a revocation invalidated it, and its end date has yet to come.
 *
 * There is no alert if another attestation in `all` takes its place. Nor is a revocation reported
 * once the date of its status list (`list_ms`) is no longer recent. */
static bool find_reason(struct fc_attestations all, const struct fc_attestation *attestation,
                        uint64_t now_ms, enum fc_alert_reason *reason)
{
    switch (fc_attestation_state(attestation, now_ms)) {
    case FC_ATTESTATION_CURRENT:
    case FC_ATTESTATION_NOT_YET:
        *reason = FC_ALERT_EXPIRING;
        return attestation->until_ms > 0 && fc_expiry_soon(attestation->until_ms, now_ms) &&
               !is_covered(all, attestation, attestation->until_ms);
    case FC_ATTESTATION_EXPIRED:
        *reason = FC_ALERT_EXPIRED;
        /* A mirror that has fallen behind is nothing that the holder could renew. */
        return attestation->until_ms <= now_ms && is_recent(attestation->until_ms, now_ms) &&
               !is_covered(all, attestation, now_ms);
    case FC_ATTESTATION_ENDED:
        *reason = FC_ALERT_REVOKED;
        if (attestation->problem == FC_PROBLEM_OFFER_CHANGED ||
            attestation->problem == FC_PROBLEM_ENTRY_UNLISTED)
            *reason = FC_ALERT_EDITED;
        else if (attestation->list_ms > 0 && !is_recent(attestation->list_ms, now_ms))
            return false;
        return (attestation->until_ms == 0 || attestation->until_ms > now_ms) &&
               !is_covered(all, attestation, now_ms);
    case FC_ATTESTATION_INVALID:
        break;
    }
    return false;
}

/* -- the sum ----------------------------------------------------------------------------------- */

/* What is to be added to an alert: one attestation, or a whole alert from a response. */
struct finding {
    const struct fc_hash *participant;
    enum fc_alert_reason reason;
    const struct fc_code *scheme;
    struct fc_span issuer;
    bool of_offers;
    uint64_t count, until_ms;
};

static void copy_text(char *out, size_t size, struct fc_span text)
{
    (void)snprintf(out, size, "%.*s", (int)text.len, text.len > 0 ? (const char *)text.data : "");
}

static bool belongs_to(const struct fc_label_alert *alert, const struct finding *finding)
{
    return alert->reason == finding->reason && alert->scheme == finding->scheme &&
           alert->of_offers == finding->of_offers &&
           fc_hash_eq(&alert->participant, finding->participant) &&
           fc_span_eq(fc_span_str(alert->issuer), finding->issuer);
}

/* An end time of 0 means "never". */
static bool ends_earlier(uint64_t a_ms, uint64_t b_ms)
{
    return a_ms != 0 && (b_ms == 0 || a_ms < b_ms);
}

/* Adds a finding to its alert, and creates the alert if necessary. If there is no space for another
 * alert, the finding is only counted in `omitted`.
 *
 * An alert names one offer: the one whose attestation ends first. If the finding's offer now takes
 * that place, this returns the alert, and the caller must copy the offer's key into it. Otherwise
 * it returns NULL. */
static struct fc_label_alert *add_finding(struct fc_label_alerts *alerts,
                                          const struct finding *finding)
{
    uint32_t at = 0;
    while (at < alerts->count && !belongs_to(&alerts->items[at], finding))
        at++;
    if (at == FC_LABEL_ALERTS_MAX) {
        alerts->omitted += finding->count;
        return nullptr;
    }

    struct fc_label_alert *alert = &alerts->items[at];
    const bool is_new = at == alerts->count;
    if (is_new) {
        *alert = (struct fc_label_alert){.participant = *finding->participant,
                                         .reason = finding->reason,
                                         .scheme = finding->scheme,
                                         .of_offers = finding->of_offers};
        copy_text(alert->issuer, sizeof alert->issuer, finding->issuer);
        alerts->count++;
    }
    alert->count += finding->count;
    if (!is_new && !ends_earlier(finding->until_ms, alert->until_ms))
        return nullptr;
    alert->until_ms = finding->until_ms;
    return alert;
}

struct collector {
    struct fc_label_alerts *alerts;
    uint64_t now_ms;
    uint32_t cost; /* the work done in this call, counted in offers */
};

/* Whether no earlier attestation of the same scheme needs an alert. An offer counts only once for
 * each scheme. */
static bool is_first_alert(struct fc_attestations all, uint32_t index, uint64_t now_ms)
{
    enum fc_alert_reason reason;
    for (uint32_t i = 0; i < index; i++)
        if (same_scheme(&all.items[i], &all.items[index]) &&
            find_reason(all, &all.items[i], now_ms, &reason))
            return false;
    return true;
}

static enum fc_err collect_attestation(struct collector *collector,
                                       const struct fc_attested_item *scanned, uint32_t index)
{
    const struct fc_attestations all = scanned->attestations;
    const struct fc_attestation *attestation = &all.items[index];
    struct finding finding = {.participant = scanned->participant,
                              .scheme = attestation->scheme,
                              .of_offers = scanned->is_offer,
                              .count = 1,
                              .until_ms = attestation->until_ms};
    /* An attestation about the provider comes with each of its offers, but counts only for the
     * participant. */
    const bool repeats_participant =
        scanned->is_offer && attestation->kind == FC_ATTESTATION_PROVIDER;
    if (!attestation->scheme || !attestation->issuer_name || repeats_participant ||
        !find_reason(all, attestation, collector->now_ms, &finding.reason) ||
        !is_first_alert(all, index, collector->now_ms))
        return FC_OK;

    finding.issuer = fc_span_str(attestation->issuer_name);
    struct fc_label_alert *alert = add_finding(collector->alerts, &finding);
    if (!alert)
        return FC_OK;

    const char *key = nullptr;
    const enum fc_err err = fc_attested_item_key(scanned, &key);
    if (err == FC_OK)
        copy_text(alert->key, sizeof alert->key, fc_span_str(key));
    return err;
}

/* The scan's callback. Returns FC_E_AGAIN to pause the scan once this call has done enough work. */
static enum fc_err collect_scanned(void *ctx, const struct fc_attested_item *scanned)
{
    struct collector *collector = ctx;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < scanned->attestations.count && scanned->is_active && err == FC_OK; i++)
        err = collect_attestation(collector, scanned, i);
    collector->cost += scanned->is_offer ? 1 : PARTICIPANT_COST;
    return err == FC_OK && collector->cost >= SLICE_OFFERS ? FC_E_AGAIN : err;
}

enum fc_err fc_label_alerts_collect(struct fc_label_alerts *alerts, struct fc_attested_scan *scan,
                                    struct fc_replica *replica, uint64_t now_ms)
{
    struct collector collector = {.alerts = alerts, .now_ms = now_ms};
    scan->each = collect_scanned;
    scan->ctx = &collector;
    const enum fc_err err = fc_attested_scan_run(scan, replica);
    scan->ctx = nullptr;
    return err;
}

/* -- from several pages ------------------------------------------------------------------------ */

static void merge_alert(struct fc_label_alerts *alerts, const struct fc_json_value *item)
{
    const struct fc_hash participant = fc_json_hash_of(item, "participant");
    const char *code = fc_json_has(item, "edition") ? "edition" : "scheme";
    struct finding finding = {.participant = &participant,
                              .scheme = fc_code_find(FC_CODES_SCHEME, fc_json_span_of(item, code)),
                              .issuer = fc_json_span_of(item, "issuer_name"),
                              .of_offers = fc_json_has(item, "key"),
                              .until_ms = fc_json_time_of(item, "valid_until")};
    finding.count = finding.of_offers ? fc_json_uint_of(item, "offers") : 1;
    for (enum fc_alert_reason reason = FC_ALERT_EXPIRING; reason <= FC_ALERT_REVOKED; reason++)
        if (fc_json_text_is(item, "reason", fc_alert_reason_name(reason)))
            finding.reason = reason;
    struct fc_label_alert *alert = finding.scheme ? add_finding(alerts, &finding) : nullptr;
    if (alert)
        copy_text(alert->key, sizeof alert->key, fc_json_span_of(item, "key"));
}

void fc_label_alerts_merge(struct fc_label_alerts *alerts, const struct fc_json_value *page)
{
    const struct fc_json_value *items = fc_json_get(page, "label_alerts");
    alerts->omitted += fc_json_uint_of(page, "more_label_alerts");
    for (size_t i = 0; i < fc_json_count(items); i++)
        merge_alert(alerts, fc_json_at(items, i));
}
