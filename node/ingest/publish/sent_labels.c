#include "node/ingest/publish/sent_labels.h"

#include <inttypes.h>

#include "node/control/cli/client_offers.h"
#include "node/control/cli/client_restricted.h"
#include "node/control/render/label_text.h"
#include "node/ingest/publish/publisher.h"
#include "node/os/clock.h"
#include "store/derived/offers/label.h"
#include "store/model/document/text.h"
#include "store/util/json/base64.h"
#include "store/util/sorted.h"

/* The report waits for the node's validation only if a run stays within the first two limits.
 * NAMED_MAX is the most revealed offers that get a warning of their own. */
enum { CHECKED_LABELS_MAX = 20, CHECKED_DOCUMENTS_MAX = 1000, NAMED_MAX = 5 };

/* The key hashes of the entry that carries a label, and of an offer that the label lists. */
struct listed_offer {
    struct fc_hash carrier, offer;
};

void fc_sent_labels_finish(struct fc_sent_labels *sent)
{
    fc_buf_finish(&sent->offers);
    fc_buf_finish(&sent->public_ids);
    fc_buf_finish(&sent->payload);
    fc_arena_finish(&sent->arena);
}

/* -- finding them ------------------------------------------------------------------------------ */

static bool contains(struct fc_span text, const char *word)
{
    return text.len > 0 && memmem(text.data, text.len, word, strlen(word));
}

/* A quick test that saves parsing. It looks for the credential types that fc_label_read accepts,
 * where "ompliance" matches with either "c" or "C". It also looks for "eyJ", with which an enclosed
 * JWT begins. If the document is itself a JWT, its decoded payload is searched. */
static bool may_hold_label(struct fc_sent_labels *sent, struct fc_span document)
{
    struct fc_jwt jwt;
    if (document.len > 0 && document.data[0] != '{' && fc_jwt_split(document, &jwt)) {
        fc_buf_clear(&sent->payload);
        if (fc_base64url_decode(jwt.payload, &sent->payload) != FC_OK)
            return false;
        document = fc_buf_span(&sent->payload);
    }
    return contains(document, "LabelCredential") || contains(document, "ompliance") ||
           contains(document, "eyJ");
}

static void add_label(struct fc_sent_labels *sent, const struct fc_hash *key_hash,
                      const struct fc_label *label, bool is_public)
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
        if (is_public)
            fc_buf_append(&sent->public_ids, &listed.offer, sizeof listed.offer);
        if (sent->labels <= CHECKED_LABELS_MAX && (is_subject || label->items[i].may_be_offer))
            fc_buf_append(&sent->offers, &listed, sizeof listed);
    }
}

void fc_sent_labels_add(struct fc_sent_labels *sent, const struct fc_hash *key_hash,
                        struct fc_span document, bool is_public)
{
    struct fc_signed_credentials credentials;
    sent->documents++;
    if (!may_hold_label(sent, document))
        return;
    fc_arena_clear(&sent->arena);
    if (fc_signed_credentials_read(document, &sent->arena, &credentials) != FC_OK)
        return;
    for (uint32_t i = 0; i < credentials.count; i++) {
        struct fc_label label;
        if (fc_label_read(&credentials.items[i], &sent->arena, &label) == FC_OK)
            add_label(sent, key_hash, &label, is_public);
    }
}

/* -- restricted offers that they reveal -------------------------------------------------------- */

struct revealed {
    const struct fc_reporter *reporter;
    const void *ids; /* the sorted hashes from `public_ids` */
    size_t id_count;
    uint64_t count;
};

static enum fc_err warn_if_revealed(void *ctx, const struct fc_own_offer *offer)
{
    struct revealed *revealed = ctx;
    const struct fc_span key = offer->entry.entry.key;
    const struct fc_hash hash = fc_key_hash(key);
    if (!bsearch(&hash, revealed->ids, revealed->id_count, sizeof hash, fc_compare_hashes))
        return FC_OK;
    revealed->count++;
    if (revealed->count <= NAMED_MAX)
        fc_report_warning(revealed->reporter,
                          "a public label lists your restricted offer %.*s, so everyone can read "
                          "that identifier. To hide it from now on, publish the label with --for "
                          "GROUP",
                          (int)key.len, (const char *)key.data);
    return FC_OK;
}

static void report_revealed(struct fc_sent_labels *sent, struct fc_publisher *publisher)
{
    const size_t size = sizeof(struct fc_hash);
    struct revealed revealed = {.reporter = &publisher->reporter, .ids = sent->public_ids.data};
    revealed.id_count =
        fc_sort_unique(sent->public_ids.data, sent->public_ids.len / size, size, fc_compare_hashes);
    /* Errors are ignored: without the reading key, there is nothing to compare with. */
    if (revealed.id_count > 0)
        (void)!fc_client_own_offers(publisher->client, &publisher->participant, warn_if_revealed,
                                    &revealed);
    if (revealed.count > NAMED_MAX)
        fc_report_warning(&publisher->reporter,
                          "public labels reveal the identifiers of %" PRIu64
                          " restricted offers in all",
                          revealed.count);
}

/* -- whether they count ------------------------------------------------------------------------ */

/* Looks at the attestations that the offer has received from the label's entry, and warns of each
 * one that does not count. Returns the number of these attestations, whether they count or not. */
static uint32_t report_offer(struct fc_sent_labels *sent, struct fc_publisher *publisher,
                             const struct listed_offer *listed)
{
    struct fc_offer_extras extras = {0};
    struct fc_attestations attestations = {0};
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
    report_revealed(sent, publisher);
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
