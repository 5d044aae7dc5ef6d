/* Fact rows for certifications, such as ISO 27001. These are unrelated to the certificates with
 * which the governors admit participants.
 *
 * A claim is a certificate that the offer's own document lists. An attestation is a trusted
 * issuer's statement, in a signed label or a row of a register, about the offer or about its
 * provider. The "scheme" is the standard that is certified, and an item's "standing" says how far
 * it can be relied on.
 *
 * This file builds three rows:
 * - the offer's attestations, followed by the claims that none of them confirms;
 * - the provider's attestations;
 * - the invalid attestations.
 *
 * A few items also go on the card, the entry's summary in search results. A row's `basis` is a
 * sentence that tells the reader what evidence there is for its items. */
#include <string.h>

#include "node/control/render/dataset_files.h"
#include "node/control/rows/builder.h"
#include "store/model/codes/schemes.h"
#include "store/model/document/text.h"
#include "store/util/date.h"

/* Returns the user interface text `key` in the reader's language. */
static const char *message(const struct fc_row_builder *builder, const char *key)
{
    return fc_word(builder->reader->words, key);
}

static void set_standing(const struct fc_row_builder *builder, struct fc_row_item *item,
                         enum fc_row_standing standing)
{
    item->standing = standing;
    item->standing_text = fc_row_message(builder, "standing", fc_row_standing_name(standing));
}

/* -- one attestation --------------------------------------------------------------------------- */

/* Returns the message `key`, filled in with the UTC date of `at_ms`. */
static const char *message_with_date(struct fc_row_builder *builder, const char *key,
                                     uint64_t at_ms)
{
    char time[FC_DATE_TEXT_BYTES];
    fc_time_text((int64_t)(at_ms / 1000), time);
    return fc_row_format_message(builder, key, fc_row_format_date(builder, time));
}

/* Returns the last millisecond in which the attestation is valid. `until_ms` is exclusive: if it is
 * midnight, the last valid day is the day before. */
static uint64_t last_moment_ms(const struct fc_attestation *attestation)
{
    return attestation->until_ms - 1;
}

static enum fc_row_standing standing_of(const struct fc_row_builder *builder,
                                        const struct fc_attestation *attestation)
{
    switch (fc_attestation_state(attestation, builder->reader->now_ms)) {
    case FC_ATTESTATION_CURRENT:
        return attestation->kind == FC_ATTESTATION_PROVIDER ? FC_ROW_PROVIDER : FC_ROW_ATTESTED;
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

/* `caveats` has a bit for each enum fc_caveat. */
static const char *caveats_text(struct fc_row_builder *builder, unsigned caveats)
{
    const char *text = nullptr;
    for (unsigned i = FC_CAVEATS; i-- > 0;)
        if (caveats >> i & 1)
            text = fc_row_join(
                builder, text, " · ",
                fc_row_message(builder, "attestation", fc_caveat_name((enum fc_caveat)i)));
    return text;
}

/* Returns NULL unless it is a mirror's row. */
static const char *copied_by(struct fc_row_builder *builder,
                             const struct fc_attestation_mirror *mirror)
{
    if (!mirror->url)
        return nullptr;
    return fc_row_format_message(builder, "attestation.mirror",
                                 mirror->keeper ? mirror->keeper : "?");
}

/* Says who copied the register, from where, and when. Returns NULL unless it is a mirror's row. */
static const char *mirror_text(struct fc_row_builder *builder,
                               const struct fc_attestation_mirror *mirror)
{
    if (!mirror->url)
        return nullptr;
    const char *text = fc_row_join(builder, copied_by(builder, mirror), " · ", mirror->url);
    return fc_row_join(builder, text, " · ",
                       mirror->checked_ms > 0
                           ? message_with_date(builder, "attestation.checked", mirror->checked_ms)
                           : nullptr);
}

/* Returns the warning to show beside an attestation, or NULL if it needs none. */
static const char *attestation_warning(struct fc_row_builder *builder,
                                       const struct fc_attestation *attestation)
{
    switch (fc_attestation_state(attestation, builder->reader->now_ms)) {
    case FC_ATTESTATION_CURRENT:
        return caveats_text(builder, fc_attestation_caveats(attestation, builder->reader->now_ms));
    case FC_ATTESTATION_NOT_YET:
        return message_with_date(builder, "signature.not_yet",
                                 fc_attestation_start_ms(attestation));
    case FC_ATTESTATION_EXPIRED:
        if (fc_attestation_end_ms(attestation) != attestation->until_ms)
            return message(builder, "attestation.stale");
        return message_with_date(builder, "signature.expired", last_moment_ms(attestation));
    case FC_ATTESTATION_ENDED:
    case FC_ATTESTATION_INVALID:
        break;
    }
    return fc_row_message(builder, "attestation.problem",
                          fc_attestation_problem_name(attestation->problem));
}

/* Returns the details shown below an attestation: its issuer, its end, the date of the revocation
 * list that was consulted, and its scope. */
static const char *attestation_note(struct fc_row_builder *builder,
                                    const struct fc_attestation *attestation)
{
    const char *issuer = attestation->issuer_name ? attestation->issuer_name : attestation->issuer;
    const char *note =
        issuer ? fc_row_join(builder, message(builder, "field.issuer"), ": ", issuer) : nullptr;
    note = fc_row_join(builder, note, " · ", mirror_text(builder, &attestation->mirror));
    const bool is_current =
        fc_attestation_state(attestation, builder->reader->now_ms) == FC_ATTESTATION_CURRENT;
    if (is_current && attestation->until_ms > 0)
        note = fc_row_join(builder, note, " · ",
                           message_with_date(builder, "rule.until", last_moment_ms(attestation)));
    if (attestation->list_ms > 0)
        note = fc_row_join(
            builder, note, " · ",
            message_with_date(builder, "attestation.status_list", attestation->list_ms));
    if (attestation->scope)
        note = fc_row_join(builder, note, " · ",
                           fc_row_format_message(builder, "attestation.scope", attestation->scope));
    if (attestation->problem == FC_PROBLEM_ENTRY_UNLISTED ||
        attestation->problem == FC_PROBLEM_LIST_MISSING)
        note = fc_row_join(builder, attestation->detail, " · ", note);
    return note;
}

static struct fc_row_item attestation_item(struct fc_row_builder *builder,
                                           const struct fc_attestation *attestation)
{
    const bool is_label = attestation->kind == FC_ATTESTATION_LABEL;
    struct fc_row_item item = {
        .text = fc_row_join(builder, attestation->scheme ? attestation->scheme->name : nullptr,
                            " – ", attestation->service),
        .note = attestation_note(builder, attestation),
        .warning = attestation_warning(builder, attestation),
        .copied_by = copied_by(builder, &attestation->mirror),
        .evidence = {
            .text = message(builder, is_label ? "attestation.view_label" : "attestation.view_row"),
            .href = fc_row_entry_path(builder, &attestation->participant, attestation->key),
            .key = attestation->key}};
    set_standing(builder, &item, standing_of(builder, attestation));
    return item;
}

/* Shortens an attestation's item for the table of machines. Sizes usually inherit theirs from the
 * service, so that is one of the details there, and no warning. */
static void add_attestation_mark(struct fc_row_builder *builder,
                                 const struct fc_attestation *attestation, struct fc_row_item mark)
{
    const unsigned inherited = 1U << FC_CAVEAT_VIA_SERVICE;
    const unsigned caveats = fc_attestation_caveats(attestation, builder->reader->now_ms);
    const char *name = attestation->scheme ? attestation->scheme->name : mark.text;
    mark.note = fc_row_join(builder, attestation->service, " · ", mark.note);
    mark.text = fc_row_join(builder, mark.standing_text, ": ", name);
    if (mark.standing == FC_ROW_ATTESTED) {
        mark.brief = name;
        mark.warning = caveats_text(builder, caveats & ~inherited);
        mark.note =
            fc_row_join(builder, caveats_text(builder, caveats & inherited), " · ", mark.note);
    }
    fc_buf_append(&builder->certificate_marks, &mark, sizeof mark);
}

/* -- lists of attestations --------------------------------------------------------------------- */

static bool is_same_text(const char *first, const char *second)
{
    return first == second || (first && second && strcmp(first, second) == 0);
}

/* Whether `list` already has an equal item. Several members may publish the same label. */
static bool is_duplicate(const struct fc_row_item *item, const struct fc_buf *list)
{
    const struct fc_row_item *items = (const struct fc_row_item *)(const void *)list->data;
    for (size_t i = 0; i < list->len / sizeof *items; i++)
        if (items[i].standing == item->standing && is_same_text(items[i].text, item->text) &&
            is_same_text(items[i].warning, item->warning) &&
            is_same_text(items[i].note, item->note))
            return true;
    return false;
}

/* Whether there is an attestation with this standing for the scheme, or for an edition or level of
 * it. An attestation of a whole family does not cover a level: "ENS" says less than "ENS High". */
static bool is_covered(const struct fc_row_builder *builder, const struct fc_code *scheme,
                       enum fc_row_standing standing)
{
    const struct fc_attestations attestations = builder->description->attestations;
    for (uint32_t i = 0; scheme && i < attestations.count; i++) {
        const struct fc_attestation *attestation = &attestations.items[i];
        if (standing_of(builder, attestation) == standing &&
            fc_scheme_satisfies(attestation->scheme, scheme))
            return true;
    }
    return false;
}

/* Whether the attestation is shown on the card. All current ones are. One that has ended is shown
 * only if it is about the offer, and no current attestation of the scheme has replaced it. */
static bool belongs_on_card(const struct fc_row_builder *builder,
                            const struct fc_attestation *attestation)
{
    const enum fc_row_standing standing = standing_of(builder, attestation);
    if (standing != FC_ROW_ENDED)
        return standing == FC_ROW_ATTESTED || standing == FC_ROW_PROVIDER;
    return attestation->kind != FC_ATTESTATION_PROVIDER &&
           !is_covered(builder, attestation->scheme, FC_ROW_ATTESTED);
}

/* A mirror's row for this offer is also about the provider, but is shown only once. */
static bool is_shown_for_offer(struct fc_attestations attestations,
                               const struct fc_attestation *about_provider)
{
    for (uint32_t i = 0; about_provider->mirror.url && i < attestations.count; i++)
        if (attestations.items[i].kind != FC_ATTESTATION_PROVIDER &&
            is_same_text(attestations.items[i].key, about_provider->key))
            return true;
    return false;
}

/* Adds the attestations with this standing: those about the provider if `about_provider`, otherwise
 * those about the offer. The first few also go on the search result card. */
static void add_attestations(struct fc_row_builder *builder, enum fc_row_standing standing,
                             bool about_provider)
{
    enum { CARD_ITEMS_MAX = 4 };
    const struct fc_attestations attestations = builder->description->attestations;
    uint32_t card_count = 0;
    for (uint32_t i = 0; i < attestations.count; i++) {
        const struct fc_attestation *attestation = &attestations.items[i];
        const bool is_about_provider = attestation->kind == FC_ATTESTATION_PROVIDER;
        if (standing_of(builder, attestation) != standing || is_about_provider != about_provider ||
            (is_about_provider && is_shown_for_offer(attestations, attestation)))
            continue;
        struct fc_row_item item = attestation_item(builder, attestation);
        if (is_duplicate(&item, &builder->items))
            continue;
        fc_row_add(builder, item);
        if (!belongs_on_card(builder, attestation))
            continue;
        card_count++;
        if (card_count <= CARD_ITEMS_MAX) {
            add_attestation_mark(builder, attestation, item);
            const char *text = fc_row_join(builder, item.standing_text, ": ", item.text);
            item.text = fc_row_card_text(builder, text, 0);
            fc_buf_append(&builder->card_items, &item, sizeof item);
        }
    }

    /* The last item on the card shows how many were left out. */
    if (card_count > CARD_ITEMS_MAX && !builder->card_items.failed) {
        struct fc_row_item *last =
            (struct fc_row_item *)(void *)(builder->card_items.data + builder->card_items.len) - 1;
        last->text = fc_row_card_text(builder, last->text, card_count - CARD_ITEMS_MAX);
        const struct fc_row_item more = {
            .text = fc_row_card_text(builder, last->standing_text, card_count - CARD_ITEMS_MAX)};
        fc_buf_append(&builder->certificate_marks, &more, sizeof more);
    }
}

/* -- claims ------------------------------------------------------------------------------------ */

/* Returns the document's own name for the certificate. The scheme's name is used instead if that is
 * an IRI, or is so short that it can only be a level, such as "L1". */
static const char *certificate_name(const struct fc_row_builder *builder,
                                    const struct fc_desc_certificate *certificate)
{
    const char *name =
        fc_desc_value_name(&certificate->name, builder->reader->languages, builder->language);
    const bool is_uninformative = strlen(name) < 3 || fc_iri_ok(name);
    return certificate->scheme && is_uninformative ? certificate->scheme->name : name;
}

static const char *certificate_warning(struct fc_row_builder *builder,
                                       const struct fc_desc_certificate *certificate)
{
    switch (fc_desc_certificate_state(certificate, builder->reader->now_ms)) {
    case FC_VALIDITY_EXPIRED:
        return fc_row_format_message(builder, "signature.expired",
                                     fc_row_format_date(builder, certificate->valid_until));
    case FC_VALIDITY_NOT_YET:
        return fc_row_format_message(builder, "signature.not_yet",
                                     fc_row_format_date(builder, certificate->valid_from));
    case FC_VALIDITY_INACTIVE:
        return message(builder, "certificate.inactive");
    case FC_VALIDITY_CURRENT:
        break;
    }
    return nullptr;
}

static const char *certificate_note(struct fc_row_builder *builder,
                                    const struct fc_desc_certificate *certificate, bool is_current)
{
    const char *note = certificate->auditor ? fc_row_format_message(builder, "certificate.auditor",
                                                                    certificate->auditor)
                                            : nullptr;
    if (is_current && certificate->valid_from)
        note = fc_row_join(
            builder, note, " · ",
            fc_row_format_message(builder, "certificate.since",
                                  fc_row_format_date(builder, certificate->valid_from)));
    if (is_current && certificate->valid_until)
        note = fc_row_join(
            builder, note, " · ",
            fc_row_format_message(builder, "rule.until",
                                  fc_row_format_date(builder, certificate->valid_until)));
    return note;
}

static struct fc_row_item claim_item(struct fc_row_builder *builder,
                                     const struct fc_desc_certificate *certificate)
{
    const enum fc_desc_validity state =
        fc_desc_certificate_state(certificate, builder->reader->now_ms);
    struct fc_row_item item = {
        .text = certificate_name(builder, certificate),
        .href = fc_files_is_link(certificate->url) ? certificate->url : nullptr,
        .note = certificate_note(builder, certificate, state == FC_VALIDITY_CURRENT),
        .warning = certificate_warning(builder, certificate)};
    set_standing(builder, &item, FC_ROW_CLAIMED);
    if (state == FC_VALIDITY_EXPIRED || state == FC_VALIDITY_INACTIVE) {
        /* The note still says that it was only ever claimed. */
        item.note = fc_row_join(builder, item.standing_text, " · ", item.note);
        set_standing(builder, &item, FC_ROW_ENDED);
    }
    return item;
}

/* Returns NULL unless an issuer has withdrawn what the offer claims. */
static const char *withdrawal_text(struct fc_row_builder *builder,
                                   const struct fc_desc_certificate *certificate)
{
    const struct fc_attestation *withdrawal = fc_attestations_find_withdrawal(
        builder->description->attestations, certificate->scheme, builder->reader->now_ms);
    return withdrawal && withdrawal->issuer_name
               ? fc_row_format_message(builder, "certificate.withdrawn_by", withdrawal->issuer_name)
               : nullptr;
}

/* Only the names are shortened, so that a signer's long name cannot push the rest off the card. */
static const char *claims_text(struct fc_row_builder *builder, const char *names,
                               uint32_t more_count)
{
    return fc_row_join(builder, fc_row_stated_by(builder), ": ",
                       fc_row_card_text(builder, names, more_count));
}

static void add_claims_mark(struct fc_row_builder *builder, const char *names, const char *warning)
{
    struct fc_row_item mark = {.note = fc_row_stated_by(builder), .warning = warning};
    set_standing(builder, &mark, FC_ROW_CLAIMED);
    mark.text = fc_row_join(builder, mark.standing_text, ": ", names);
    fc_buf_append(&builder->certificate_marks, &mark, sizeof mark);
}

/* A withdrawn claim gets its own place on the card, so that the warning is beside it. */
static void add_withdrawn_claim(struct fc_row_builder *builder, struct fc_row_item item,
                                const char *withdrawal)
{
    item.warning = withdrawal;
    fc_row_add(builder, item);
    struct fc_row_item on_card = {.text = claims_text(builder, item.text, 0),
                                  .warning = withdrawal};
    set_standing(builder, &on_card, FC_ROW_CLAIMED);
    fc_buf_append(&builder->card_items, &on_card, sizeof on_card);
    add_claims_mark(builder, fc_row_card_text(builder, item.text, 0), withdrawal);
}

/* Adds the certificates that the document claims and no issuer attests. Returns whether there are
 * any. */
static bool add_claims(struct fc_row_builder *builder)
{
    enum { CARD_ITEMS_MAX = 3 };
    const char *names = nullptr;
    uint32_t current_count = 0;
    bool has_claims = false;
    for (uint32_t i = 0; i < builder->description->certificates.count; i++) {
        const struct fc_desc_certificate *certificate =
            &builder->description->certificates.items[i];
        if (is_covered(builder, certificate->scheme, FC_ROW_ATTESTED))
            continue;
        const struct fc_row_item item = claim_item(builder, certificate);
        const char *withdrawal = item.warning ? nullptr : withdrawal_text(builder, certificate);
        has_claims = true;
        if (withdrawal) {
            add_withdrawn_claim(builder, item, withdrawal);
            continue;
        }
        fc_row_add(builder, item);
        /* The card names only the claims that are valid now, and whose name is not just a URL. */
        if (item.warning || fc_files_is_link(item.text))
            continue;
        current_count++;
        if (current_count <= CARD_ITEMS_MAX)
            names = fc_row_join(builder, names, ", ", item.text);
    }

    if (names) {
        const uint32_t omitted =
            current_count > CARD_ITEMS_MAX ? current_count - CARD_ITEMS_MAX : 0;
        struct fc_row_item summary = {.text = claims_text(builder, names, omitted)};
        set_standing(builder, &summary, FC_ROW_CLAIMED);
        fc_buf_append(&builder->card_items, &summary, sizeof summary);
        add_claims_mark(builder, fc_row_card_text(builder, names, omitted), nullptr);
    }
    return has_claims;
}

/* -- the rows ---------------------------------------------------------------------------------- */

/* Fills the row for an entry that is itself a label, not an offer. The schemes that the label
 * certifies are listed without a standing, because whether the label counts depends on the
 * offer. */
static void add_schemes_of_label(struct fc_row_builder *builder)
{
    for (uint32_t i = 0; i < builder->description->certificates.count; i++)
        fc_row_add_text(builder,
                        certificate_name(builder, &builder->description->certificates.items[i]));
    builder->basis = message(builder, "basis.label");
}

void fc_row_certificates(struct fc_row_builder *builder)
{
    /* "compliance" is the kind of entry that a label has. */
    if (is_same_text(builder->description->kind, "compliance") &&
        builder->description->attestations.count == 0) {
        add_schemes_of_label(builder);
        return;
    }

    /* The argument `false` selects the attestations about the offer, not its provider. */
    add_attestations(builder, FC_ROW_ATTESTED, false);
    add_attestations(builder, FC_ROW_FUTURE, false);
    add_attestations(builder, FC_ROW_ENDED, false);

    const bool has_attestations = builder->items.len > 0;
    if (!add_claims(builder))
        return;
    builder->basis = fc_row_claim_basis(builder);
    /* Make clear that the sentence is only about the claims. Without a signer it says so itself. */
    if (has_attestations && builder->description->provenance)
        builder->basis =
            fc_row_join(builder, message(builder, "standing.claimed"), ": ", builder->basis);
}

void fc_row_provider_attestations(struct fc_row_builder *builder)
{
    add_attestations(builder, FC_ROW_PROVIDER, true);
    add_attestations(builder, FC_ROW_FUTURE, true);
    add_attestations(builder, FC_ROW_ENDED, true);
}

/* Lists the invalid attestations about the offer, and then those about its provider. */
void fc_row_invalid_attestations(struct fc_row_builder *builder)
{
    add_attestations(builder, FC_ROW_INVALID, false);
    add_attestations(builder, FC_ROW_INVALID, true);
}
