#include "node/ingest/publish/sent_labels.h"

#include "node/control/cli/client_offers.h"
#include "node/control/render/label_text.h"
#include "node/ingest/publish/publisher.h"
#include "node/os/clock.h"
#include "store/derived/offers/label.h"

/* The report waits for the node's validation only if a run stays within these limits. */
enum { CHECKED_LABELS_MAX = 20, CHECKED_DOCUMENTS_MAX = 1000 };

/* The key hashes of the entry that carries a label, and of an offer that the label lists. */
struct listed_offer {
    struct fc_hash carrier, offer;
};

void fc_sent_labels_finish(struct fc_sent_labels *sent)
{
    fc_buf_finish(&sent->offers);
    fc_arena_finish(&sent->arena);
}

/* -- finding them ------------------------------------------------------------------------------ */

static void add_label(struct fc_sent_labels *sent, const struct fc_hash *key_hash,
                      const struct fc_label *label)
{
    struct listed_offer listed = {.carrier = *key_hash};
    sent->labels++;
    /* A label names its subject and a list of items, such as the credentials that it covers. The
     * loop visits the items, and then the subject. */
    for (uint32_t i = 0; i <= label->item_count; i++) {
        const bool is_subject = i == label->item_count;
        const char *id = is_subject ? label->subject : label->items[i].id;
        if (!id)
            continue;
        listed.offer = fc_key_hash(fc_span_str(id));
        if (sent->labels <= CHECKED_LABELS_MAX && (is_subject || label->items[i].may_be_offer))
            fc_buf_append(&sent->offers, &listed, sizeof listed);
    }
}

void fc_sent_labels_add(struct fc_sent_labels *sent, const struct fc_hash *key_hash,
                        struct fc_span document)
{
    struct fc_signed_credentials credentials;
    sent->documents++;
    if (!fc_label_may_be_in(document))
        return;
    fc_arena_clear(&sent->arena);
    if (fc_signed_credentials_read(document, &sent->arena, &credentials) != FC_OK)
        return;
    for (uint32_t i = 0; i < credentials.count; i++) {
        struct fc_label label;
        if (fc_label_read(&credentials.items[i], &sent->arena, &label) == FC_OK)
            add_label(sent, key_hash, &label);
    }
}

/* -- whether they count ------------------------------------------------------------------------ */

/* Looks at the attestations that the offer has received from the label's entry, and warns of each
 * one that does not count. Returns the number of these attestations, whether they count or not. */
static uint32_t report_offer(struct fc_sent_labels *sent, struct fc_publisher *publisher,
                             const struct listed_offer *listed)
{
    struct fc_offer_extras extras = {};
    struct fc_attestations attestations = {};
    uint32_t found = 0;
    fc_arena_clear(&sent->arena);
    enum fc_err err =
        fc_client_extras(publisher->client, &publisher->participant, &listed->offer, &extras);
    if (err == FC_OK)
        err =
            fc_attestations_unpack(fc_buf_span(&extras.attestations), &sent->arena, &attestations);
    for (uint32_t i = 0; err == FC_OK && i < attestations.count; i++) {
        const struct fc_attestation *attestation = &attestations.items[i];
        const struct fc_hash carrier = fc_key_hash(fc_span_str(attestation->key));
        char text[FC_LABEL_TEXT_BYTES];
        if (!fc_hash_eq(&carrier, &listed->carrier) ||
            !fc_hash_eq(&attestation->participant, &publisher->participant))
            continue;
        found++;
        if (fc_label_explanation(attestation, fc_clock_wall_ms(), text))
            fc_report_warning(&publisher->reporter, "the label %s does not count. %s",
                              attestation->key, text);
    }
    fc_offer_extras_finish(&extras);
    return found;
}

bool fc_sent_labels_report(struct fc_sent_labels *sent, struct fc_publisher *publisher)
{
    const struct listed_offer *listed = (const struct listed_offer *)(void *)sent->offers.data;
    uint64_t found = 0;
    if (sent->labels == 0)
        return false;
    const bool checked = sent->labels <= CHECKED_LABELS_MAX &&
                         sent->documents <= CHECKED_DOCUMENTS_MAX &&
                         fc_client_await_offers(publisher->client, FC_AWAIT_LABELS_US);
    for (size_t i = 0; checked && i < sent->offers.len / sizeof *listed; i++)
        found += report_offer(sent, publisher, &listed[i]);
    if (found < sent->labels)
        fc_report_note(&publisher->reporter, "to see whether %s for your offers, run fedcat labels",
                       sent->labels == 1 ? "the label counts" : "the labels count");
    return checked;
}
