#include "node/control/render/label_text.h"

#include <inttypes.h>
#include <stdio.h>

#include "node/state/home/certificate_expiry.h"
#include "store/core/record/entry.h"
#include "store/model/codes/schemes.h"
#include "store/util/date.h"

/* -- why an attestation does not count --------------------------------------------------------- */

/* An explanation, as the text before and after the attestation's `detail`, which names the entry,
 * status list or issuer concerned. If `after` is NULL, `before` is the whole explanation. */
struct sentence {
    const char *before, *after;
};

static struct sentence sentence_with_detail(const struct fc_attestation *attestation)
{
    if (attestation->problem == FC_PROBLEM_ENTRY_UNLISTED)
        return (struct sentence){
            "The offer uses ", ", which the label does not list as it is now. Publish the version "
                               "that was labelled, or ask the issuer for a new label."};
    if (attestation->problem == FC_PROBLEM_REVOKED)
        return (struct sentence){"The issuer has revoked it in the status list ",
                                 ". Ask the issuer for a new label."};
    if (attestation->problem == FC_PROBLEM_SUSPENDED)
        return (struct sentence){"The issuer has suspended it in the status list ",
                                 ". When the issuer lifts that, publish the new list."};
    if (attestation->problem == FC_PROBLEM_COPY)
        return (struct sentence){"The offer is issued by ",
                                 ", which your membership certificate does not name, so it counts "
                                 "as a copy. Publish it in that member's feed. If it is yours, ask "
                                 "the governors to record it with fedcat rules identity set."};
    /* The remaining problem is FC_PROBLEM_LIST_MISSING. */
    return (struct sentence){
        "The catalogue has no valid copy of the status list ",
        " that covers it. Get the signed list from the issuer and publish it."};
}

static struct sentence sentence_of(const struct fc_attestation *attestation)
{
    const char *text = "";
    switch (attestation->problem) {
    case FC_PROBLEM_NONE:
        break;
    case FC_PROBLEM_REVOKED:
    case FC_PROBLEM_SUSPENDED:
    case FC_PROBLEM_ENTRY_UNLISTED:
        return sentence_with_detail(attestation);
    case FC_PROBLEM_LIST_MISSING:
        if (attestation->detail)
            return sentence_with_detail(attestation);
        text = "Its credentialStatus cannot be read, so nobody can tell whether it is revoked. Ask "
               "the issuer for a label with a Bitstring Status List entry.";
        break;
    case FC_PROBLEM_COPY:
        if (attestation->detail)
            return sentence_with_detail(attestation);
        text = "The offer's credential names no issuer, so it counts as a copy. Issue it under the "
               "DID in your membership certificate, and ask for a new label.";
        break;
    case FC_PROBLEM_WITHDRAWN:
        text = "The issuer has withdrawn the row from its register. Ask the issuer to restore it.";
        break;
    case FC_PROBLEM_ABSENT:
        text = "The register no longer lists it. It counts again if it returns there.";
        break;
    case FC_PROBLEM_LIST_UNCHECKED:
        text = "The mirror has not read the whole register without errors yet. Ask its keeper to "
               "check fedcat source list.";
        break;
    case FC_PROBLEM_NOT_UNDERSTOOD:
        text = "The label lists the offer with a type that this release does not understand, such "
               "as gx:ComplianceEvidence. Ask the issuer for a label whose gx:compliantCredentials "
               "give each credential its own type.";
        break;
    case FC_PROBLEM_TOO_MANY_DEPENDENCIES:
        text = "The offer depends on more than 16,383 entries, labels and status lists, so nobody "
               "can tell whether it still holds. Delete labels and links that you do not need.";
        break;
    case FC_PROBLEM_OFFER_CHANGED:
        text = "The offer differs from the version that the label lists. Publish that version, or "
               "ask the issuer for a new label.";
        break;
    case FC_PROBLEM_OTHER_PROVIDER:
        text = "The offer names a provider other than you. Name yourself as its provider, as in "
               "your membership certificate, or ask the issuer to correct the row.";
        break;
    case FC_PROBLEM_OWN_OFFER:
        text = "No issuer may attest its own offers, under any of its DIDs. Ask another issuer; "
               "see fedcat rules issuer "
               "list.";
        break;
    case FC_PROBLEM_ISSUER_FROZEN:
        text = "The issuer's feed is frozen or contested. It counts again once the issuer and the "
               "governors have resolved that.";
        break;
    case FC_PROBLEM_SCHEME:
        text = "The governors have not permitted this issuer to attest this scheme or level. Ask "
               "them to, or ask another issuer; see fedcat rules issuer list.";
        break;
    case FC_PROBLEM_NO_DIGEST:
        text = "The label names the offer without a digest, so it would fit any text. Ask the "
               "issuer for a label that lists the offer's credential with its digest.";
        break;
    case FC_PROBLEM_SIGNATURE:
        text = "Its signature does not verify with the keys that the governors list for the "
               "issuer. Publish the label exactly as it was issued; if the issuer has a new key, "
               "ask the governors to add it.";
        break;
    case FC_PROBLEM_ISSUER_UNKNOWN:
        text = "Its issuer is not among the trusted ones that this node knows. Ask the governors "
               "to add it, or ask another issuer; see fedcat rules issuer list.";
        break;
    }
    return (struct sentence){text, nullptr};
}

const char *fc_label_explanation(const struct fc_attestation *attestation, uint64_t now_ms,
                                 char out[FC_LABEL_TEXT_BYTES])
{
    char date[FC_DATE_TEXT_BYTES];
    const enum fc_attestation_state state = fc_attestation_state(attestation, now_ms);
    const struct sentence sentence = sentence_of(attestation);
    if (state == FC_ATTESTATION_CURRENT)
        return nullptr;
    if (state == FC_ATTESTATION_NOT_YET)
        (void)snprintf(out, FC_LABEL_TEXT_BYTES, "It will count from %s.",
                       fc_date_text(fc_attestation_start_ms(attestation), date));
    else if (state == FC_ATTESTATION_EXPIRED && fc_attestation_is_stale(attestation, now_ms))
        (void)snprintf(out, FC_LABEL_TEXT_BYTES,
                       "The mirror last checked the register at %s, which is too long ago. Ask its "
                       "keeper to check fedcat source list.",
                       fc_date_text(attestation->mirror.checked_ms, date));
    else if (state == FC_ATTESTATION_EXPIRED)
        (void)snprintf(out, FC_LABEL_TEXT_BYTES, "%s expired at %s. Ask the issuer to renew it.",
                       attestation->list_ms > 0 ? "The label or its status list" : "It",
                       fc_date_text(attestation->until_ms, date));
    else if (sentence.after)
        (void)snprintf(out, FC_LABEL_TEXT_BYTES, "%s%.*s%s", sentence.before, FC_KEY_BYTES_MAX,
                       attestation->detail ? attestation->detail : "(unnamed)", sentence.after);
    else
        (void)snprintf(out, FC_LABEL_TEXT_BYTES, "%s", sentence.before);
    return out;
}

const char *fc_caveat_explanation(enum fc_caveat caveat)
{
    static const char *const texts[FC_CAVEATS] = {
        [FC_CAVEAT_VIA_SERVICE] = "It is for the service, not for this size itself.",
        [FC_CAVEAT_ISSUER_EXPIRED] = "The issuer's membership has expired.",
        [FC_CAVEAT_ISSUER_SILENT] = "The issuer's node is silent, so a withdrawal may be missing.",
        [FC_CAVEAT_ISSUER_KEYS_IMPOSED] = "The governors have set the issuer's keys.",
        [FC_CAVEAT_EDITED] =
            "The offer was edited since it was listed. Ask the issuer to accept that.",
        [FC_CAVEAT_OFFER_UNSEEN] = "The issuer listed the offer without having seen it.",
        [FC_CAVEAT_MATCHED_BY_NAME] = "Only its title connects the offer with the register."};
    return texts[caveat];
}

/* -- alerts ------------------------------------------------------------------------------------ */

const char *fc_label_alert_text(const struct fc_label_alert *alert, uint64_t now_ms,
                                char out[FC_LABEL_TEXT_BYTES])
{
    char expiry[FC_EXPIRY_TEXT_BYTES], others[64] = "";
    const char *what = fc_expiry_text(alert->until_ms, now_ms, expiry);
    if (alert->reason == FC_ALERT_EDITED)
        what = "was ended by an edit";
    else if (alert->reason == FC_ALERT_REVOKED)
        what = "was revoked, suspended or withdrawn";
    if (alert->count > 1)
        (void)snprintf(others, sizeof others, "; %" PRIu64 " offers are affected", alert->count);
    (void)snprintf(out, FC_LABEL_TEXT_BYTES, "%s from %s %s for %s%s", alert->scheme->name,
                   alert->issuer, what, alert->of_offers ? alert->key : "the participant itself",
                   others);
    return out;
}

void fc_label_alerts_json(struct fc_json *json, const struct fc_label_alerts *alerts)
{
    fc_json_array(json, "label_alerts");
    for (uint32_t i = 0; i < alerts->count; i++) {
        const struct fc_label_alert *alert = &alerts->items[i];
        fc_json_object(json, nullptr);
        fc_json_hash(json, "participant", &alert->participant);
        fc_json_text(json, "reason", fc_alert_reason_name(alert->reason));
        fc_json_text(json, "scheme", fc_code_without_edition(alert->scheme)->code);
        if (fc_code_without_edition(alert->scheme) != alert->scheme)
            fc_json_text(json, "edition", alert->scheme->code);
        fc_json_text(json, "text", alert->scheme->name);
        fc_json_text(json, "issuer_name", alert->issuer);
        fc_json_time(json, "valid_until", alert->until_ms);
        fc_json_uint(json, "offers", alert->of_offers ? alert->count : 0);
        if (alert->of_offers) {
            const struct fc_hash key_hash = fc_key_hash(fc_span_str(alert->key));
            fc_json_text(json, "key", alert->key);
            fc_json_hash(json, "key_hash", &key_hash);
        }
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_uint(json, "more_label_alerts", alerts->omitted);
}

/* -- losses ------------------------------------------------------------------------------------ */

const char *fc_label_loss_text(const struct fc_label_loss *loss, bool dry_run,
                               char out[FC_LABEL_TEXT_BYTES])
{
    /* The changed entry is the offer itself (FC_LOSS_OFFER), an entry that the offer uses, or the
     * entry that contains the label (FC_LOSS_CARRIER). */
    (void)snprintf(out, FC_LABEL_TEXT_BYTES, "the change to %s %s the label \"%s\" from %s on %s%s",
                   loss->entry, dry_run ? "would end" : "ends", loss->scheme, loss->issuer,
                   loss->cause == FC_LOSS_OFFER ? "that offer" : loss->offer,
                   loss->cause == FC_LOSS_CARRIER ? ", unless another member has a copy of it"
                                                  : "");
    return out;
}

void fc_label_losses_json(struct fc_json *json, const char *name, struct fc_label_losses *losses)
{
    /* Indexed by the loss's `cause`. */
    static const char *const causes[] = {"offer", "linked_entry", "label"};
    /* `named` lists the losses that are reported one by one. */
    if (losses->named_count == 0)
        return;
    fc_json_object(json, name);
    fc_json_uint(json, "offers", fc_label_losses_count(losses));
    fc_json_bool(json, "at_least", losses->is_truncated);
    fc_json_array(json, "labels");
    for (uint32_t i = 0; i < losses->named_count; i++) {
        const struct fc_label_loss *loss = &losses->named[i];
        fc_json_object(json, nullptr);
        fc_json_text(json, "offer", loss->offer);
        fc_json_text(json, "text", loss->scheme);
        fc_json_text(json, "issuer_name", loss->issuer);
        fc_json_text(json, "cause", causes[loss->cause]);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);
}
