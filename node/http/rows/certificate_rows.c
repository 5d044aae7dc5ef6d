/* The rows of certificates: what is attested, what is only claimed, and what has ended. */
#include <string.h>

#include "node/control/render/dataset_files.h"
#include "node/http/rows/builder.h"
#include "store/model/document/text.h"
#include "store/util/date.h"

static const char *word(const struct fc_row_builder *b, const char *key)
{
    return fc_word(b->reader->words, key);
}

static void set_standing(const struct fc_row_builder *b, struct fc_row_item *item,
                         enum fc_row_standing standing)
{
    item->standing = standing;
    item->standing_text = fc_row_word(b, "standing", fc_row_standing_name(standing));
}

/* -- one attestation --------------------------------------------------------------------------- */

/* A message with the day of a moment, in UTC. */
static const char *with_day(struct fc_row_builder *b, const char *key, uint64_t at_ms)
{
    char time[FC_DATE_TEXT_BYTES];
    fc_time_text((int64_t)(at_ms / 1000), time);
    return fc_row_fill(b, key, fc_row_day(b, time));
}

/* The end of a period is exclusive, so one that ends at midnight has its last day before that. */
static uint64_t last_moment_ms(const struct fc_attestation *one)
{
    return one->until_ms - 1;
}

static enum fc_row_standing standing_of(const struct fc_row_builder *b,
                                        const struct fc_attestation *one)
{
    switch (fc_attestation_state(one, b->reader->now_ms)) {
    case FC_ATTESTATION_CURRENT:
        return one->kind == FC_ATTESTATION_PROVIDER ? FC_ROW_PROVIDER : FC_ROW_ATTESTED;
    case FC_ATTESTATION_NOT_YET:
        return FC_ROW_FUTURE;
    case FC_ATTESTATION_EXPIRED:
    case FC_ATTESTATION_ENDED:
        return FC_ROW_ENDED;
    case FC_ATTESTATION_INVALID:
        break;
    }
    return FC_ROW_INVALID;
}

static const char *attestation_warning(struct fc_row_builder *b, const struct fc_attestation *one)
{
    switch (fc_attestation_state(one, b->reader->now_ms)) {
    case FC_ATTESTATION_CURRENT:
        return one->edited ? word(b, "attestation.edited") : NULL;
    case FC_ATTESTATION_NOT_YET:
        return with_day(b, "signature.not_yet", one->from_ms);
    case FC_ATTESTATION_EXPIRED:
        return with_day(b, "signature.expired", last_moment_ms(one));
    case FC_ATTESTATION_ENDED:
    case FC_ATTESTATION_INVALID:
        break;
    }
    return fc_row_word(b, "attestation.problem", fc_attestation_problem_name(one->problem));
}

static const char *attestation_note(struct fc_row_builder *b, const struct fc_attestation *one)
{
    const char *issuer = one->issuer_name ? one->issuer_name : one->issuer;
    const char *note = issuer ? fc_row_join(b, word(b, "field.issuer"), ": ", issuer) : NULL;
    const bool is_current = fc_attestation_state(one, b->reader->now_ms) == FC_ATTESTATION_CURRENT;
    if (is_current && one->until_ms > 0)
        note = fc_row_join(b, note, " · ", with_day(b, "rule.until", last_moment_ms(one)));
    if (one->list_ms > 0)
        note = fc_row_join(b, note, " · ", with_day(b, "attestation.status_list", one->list_ms));
    if (one->scope)
        note = fc_row_join(b, note, " · ", fc_row_fill(b, "attestation.scope", one->scope));
    if (one->problem == FC_PROBLEM_ENTRY_UNLISTED || one->problem == FC_PROBLEM_LIST_MISSING)
        note = fc_row_join(b, one->detail, " · ", note);
    return note;
}

static struct fc_row_item attestation_item(struct fc_row_builder *b,
                                           const struct fc_attestation *one)
{
    const bool is_label = one->kind == FC_ATTESTATION_LABEL;
    struct fc_row_item item = {
        .text = fc_row_join(b, one->scheme ? one->scheme->name : NULL, " – ", one->service),
        .note = attestation_note(b, one),
        .warning = attestation_warning(b, one),
        .evidence = {.text = word(b, is_label ? "attestation.view_label" : "attestation.view_row"),
                     .href = fc_row_entry_path(b, &one->participant, one->key),
                     .key = one->key}};
    set_standing(b, &item, standing_of(b, one));
    return item;
}

/* -- lists of attestations --------------------------------------------------------------------- */

static bool is_same_text(const char *a, const char *b)
{
    return a == b || (a && b && strcmp(a, b) == 0);
}

/* Several members may carry one label. */
static bool repeats(const struct fc_row_item *item, const struct fc_buf *list)
{
    const struct fc_row_item *items = (const struct fc_row_item *)(const void *)list->data;
    for (size_t i = 0; i < list->len / sizeof *items; i++)
        if (items[i].standing == item->standing && is_same_text(items[i].text, item->text) &&
            is_same_text(items[i].warning, item->warning) &&
            is_same_text(items[i].note, item->note))
            return true;
    return false;
}

/* Whether this scheme, or an edition or level of it, has that standing. An attestation of a whole
 * family does not cover a level: "ENS" says less than "ENS High". */
static bool is_covered(const struct fc_row_builder *b, const struct fc_code *scheme,
                       enum fc_row_standing standing)
{
    const struct fc_attestations all = b->about->attestations;
    for (uint32_t i = 0; scheme && i < all.count; i++) {
        const struct fc_attestation *one = &all.items[i];
        if (standing_of(b, one) == standing &&
            (one->scheme == scheme || fc_code_narrows(one->scheme, scheme)))
            return true;
    }
    return false;
}

/* A card leaves out what has not begun, and what has ended but was renewed. */
static bool belongs_on_card(const struct fc_row_builder *b, const struct fc_attestation *one)
{
    const enum fc_row_standing standing = standing_of(b, one);
    if (standing != FC_ROW_ENDED)
        return standing == FC_ROW_ATTESTED || standing == FC_ROW_PROVIDER;
    return one->kind != FC_ATTESTATION_PROVIDER && !is_covered(b, one->scheme, FC_ROW_ATTESTED);
}

/* Adds those with this standing that are about the provider, or else those about the offer. */
static void add_attestations(struct fc_row_builder *b, enum fc_row_standing standing,
                             bool about_provider)
{
    enum { ON_CARD = 4 };
    const struct fc_attestations all = b->about->attestations;
    uint32_t for_card = 0;
    for (uint32_t i = 0; i < all.count; i++) {
        const struct fc_attestation *one = &all.items[i];
        if (standing_of(b, one) != standing ||
            (one->kind == FC_ATTESTATION_PROVIDER) != about_provider)
            continue;
        struct fc_row_item item = attestation_item(b, one);
        if (repeats(&item, &b->items))
            continue;
        fc_row_add(b, item);
        if (belongs_on_card(b, one) && for_card++ < ON_CARD) {
            item.text = fc_row_card_text(b, fc_row_join(b, item.standing_text, ": ", item.text), 0);
            fc_buf_append(&b->card_items, &item, sizeof item);
        }
    }
    if (for_card > ON_CARD && !b->card_items.failed) {
        struct fc_row_item *last =
            (struct fc_row_item *)(void *)(b->card_items.data + b->card_items.len) - 1;
        last->text = fc_row_card_text(b, last->text, for_card - ON_CARD);
    }
}

/* -- claims ------------------------------------------------------------------------------------ */

/* The document's own name for it, unless that is a mere level or address. */
static const char *certificate_name(const struct fc_row_builder *b,
                                    const struct fc_desc_certificate *certificate)
{
    const char *name = fc_desc_value_name(&certificate->name, b->reader->languages, b->language);
    const bool says_little = strlen(name) < 3 || fc_iri_ok(name);
    return certificate->scheme && says_little ? certificate->scheme->name : name;
}

static const char *certificate_warning(struct fc_row_builder *b,
                                       const struct fc_desc_certificate *certificate)
{
    switch (fc_desc_certificate_state(certificate, b->reader->now_ms)) {
    case FC_VALIDITY_EXPIRED:
        return fc_row_fill(b, "signature.expired", fc_row_day(b, certificate->valid_until));
    case FC_VALIDITY_NOT_YET:
        return fc_row_fill(b, "signature.not_yet", fc_row_day(b, certificate->valid_from));
    case FC_VALIDITY_INACTIVE:
        return word(b, "certificate.inactive");
    case FC_VALIDITY_CURRENT:
        break;
    }
    return NULL;
}

static const char *certificate_note(struct fc_row_builder *b,
                                    const struct fc_desc_certificate *certificate, bool current)
{
    const char *note =
        certificate->auditor ? fc_row_fill(b, "certificate.auditor", certificate->auditor) : NULL;
    if (current && certificate->valid_from)
        note = fc_row_join(
            b, note, " · ",
            fc_row_fill(b, "certificate.since", fc_row_day(b, certificate->valid_from)));
    if (current && certificate->valid_until)
        note = fc_row_join(b, note, " · ",
                           fc_row_fill(b, "rule.until", fc_row_day(b, certificate->valid_until)));
    return note;
}

static struct fc_row_item claim_item(struct fc_row_builder *b,
                                     const struct fc_desc_certificate *certificate)
{
    const enum fc_desc_validity state = fc_desc_certificate_state(certificate, b->reader->now_ms);
    struct fc_row_item item = {.text = certificate_name(b, certificate),
                               .href = fc_files_is_link(certificate->url) ? certificate->url : NULL,
                               .note =
                                   certificate_note(b, certificate, state == FC_VALIDITY_CURRENT),
                               .warning = certificate_warning(b, certificate)};
    set_standing(b, &item, FC_ROW_CLAIMED);
    if (state == FC_VALIDITY_EXPIRED || state == FC_VALIDITY_INACTIVE) {
        item.note = fc_row_join(b, item.standing_text, " · ", item.note); /* it was never more */
        set_standing(b, &item, FC_ROW_ENDED);
    }
    return item;
}

/* Returns whether there are any. */
static bool add_claims(struct fc_row_builder *b)
{
    enum { ON_CARD = 3 };
    const char *names = NULL;
    uint32_t current = 0;
    bool any = false;
    for (uint32_t i = 0; i < b->about->certificates.count; i++) {
        const struct fc_desc_certificate *certificate = &b->about->certificates.items[i];
        if (is_covered(b, certificate->scheme, FC_ROW_ATTESTED))
            continue;
        const struct fc_row_item item = claim_item(b, certificate);
        fc_row_add(b, item);
        any = true;
        if (!item.warning && !fc_files_is_link(item.text) && current++ < ON_CARD)
            names = fc_row_join(b, names, ", ", item.text);
    }
    if (names) {
        struct fc_row_item summary = {
            .text = fc_row_card_text(b, fc_row_fill(b, "card.claims", names),
                                     current > ON_CARD ? current - ON_CARD : 0)};
        set_standing(b, &summary, FC_ROW_CLAIMED);
        fc_buf_append(&b->card_items, &summary, sizeof summary);
    }
    return any;
}

/* -- the rows ---------------------------------------------------------------------------------- */

/* A label's own entry claims nothing. Whether the label counts depends on the offer. */
static void add_own_schemes(struct fc_row_builder *b)
{
    for (uint32_t i = 0; i < b->about->certificates.count; i++)
        fc_row_add_text(b, certificate_name(b, &b->about->certificates.items[i]));
    b->basis = word(b, "basis.label");
}

void fc_row_certificates(struct fc_row_builder *b)
{
    if (is_same_text(b->about->kind, "compliance") && b->about->attestations.count == 0) {
        add_own_schemes(b);
        return;
    }
    add_attestations(b, FC_ROW_ATTESTED, false);
    add_attestations(b, FC_ROW_FUTURE, false);
    add_attestations(b, FC_ROW_ENDED, false);
    const bool has_attestations = b->items.len > 0;
    if (!add_claims(b))
        return;
    b->basis = word(b, "basis.claimed");
    if (has_attestations) /* the sentence is not about those */
        b->basis = fc_row_join(b, word(b, "standing.claimed"), ": ", b->basis);
}

void fc_row_provider_attestations(struct fc_row_builder *b)
{
    add_attestations(b, FC_ROW_PROVIDER, true);
    add_attestations(b, FC_ROW_FUTURE, true);
    add_attestations(b, FC_ROW_ENDED, true);
}

void fc_row_invalid_attestations(struct fc_row_builder *b)
{
    add_attestations(b, FC_ROW_INVALID, false);
    add_attestations(b, FC_ROW_INVALID, true);
}
