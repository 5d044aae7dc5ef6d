/* Fact rows by which a buyer chooses a service: hosting locations, jurisdictions, exit terms
 * and categories. Each public function adds the items of one row to the builder. Some also add a
 * short text to the card, which is the entry's summary in search results. */
#include <string.h>

#include "node/control/i18n/locale.h"
#include "node/control/render/dataset_files.h"
#include "node/control/rows/builder.h"
#include "store/util/append.h"

/* Returns the user interface text `key` in the reader's language, or NULL if there is none. */
static const char *message(const struct fc_row_builder *builder, const char *key)
{
    return fc_word(builder->reader->words, key);
}

/* -- hosting and jurisdictions ----------------------------------------------------------------- */

enum { TOWNS_SHOWN = 100 };

/* Adds where the service is hosted. `site_codes` names the sites whose place is not stated, such as
 * "fsn1". */
void fc_row_hosting(struct fc_row_builder *builder)
{
    const struct fc_description *description = builder->description;
    const char *places = description->hosting.count > 0
                             ? fc_row_format_places(builder, description->hosting)
                             : nullptr;
    const char *codes = description->site_codes.count > 0
                            ? fc_row_format_places(builder, description->site_codes)
                            : nullptr;
    const char *warning =
        description->hosting_incomplete ? message(builder, "hosting.incomplete") : nullptr;
    if (!places && !codes)
        return;
    fc_row_add(builder,
               (struct fc_row_item){
                   .text = places,
                   .note = codes ? fc_row_format_message(builder, "hosting.sites", codes) : nullptr,
                   .warning = warning});
    const char *towns = nullptr;
    for (uint32_t i = 0; i < description->site_count && i < TOWNS_SHOWN; i++)
        if (description->sites[i].country)
            towns = fc_row_join(builder, towns, ", ", description->sites[i].town);
    if (towns)
        fc_row_add(builder,
                   (struct fc_row_item){.text = description->site_count > TOWNS_SHOWN
                                                    ? fc_row_join(builder, towns, ", ", "…")
                                                    : towns});
    if (places)
        fc_row_add_card(builder,
                        fc_row_join(builder,
                                    fc_row_format_message(builder, "card.locations", places), ": ",
                                    towns),
                        0);
    if (places && warning)
        fc_row_add_card(builder, warning, 0);
}

/* Returns the display name of a role. A role is the way in which a country's law reaches the offer,
 * for example as the provider's seat or as the contract's governing law. */
static const char *role_label(const struct fc_row_builder *builder, unsigned role)
{
    return fc_row_message(builder, "jurisdiction",
                          fc_jurisdiction_role_name((enum fc_jurisdiction_role)role));
}

static void add_jurisdictions_of_role(struct fc_row_builder *builder, unsigned role)
{
    const struct fc_desc_jurisdictions *jurisdictions = &builder->description->jurisdictions;
    /* `none` has a bit for each role of which the document says that no country has it. */
    if (jurisdictions->none & (1U << role))
        fc_row_add_text(builder, fc_row_join(builder, role_label(builder, role), ": ",
                                             message(builder, "jurisdiction.none")));
    for (uint32_t i = 0; i < jurisdictions->count; i++) {
        const struct fc_desc_jurisdiction *jurisdiction = &jurisdictions->items[i];
        if (jurisdiction->role != role)
            continue;
        const char *country =
            jurisdiction->country
                ? fc_row_format_places(builder, (struct fc_desc_strings){&jurisdiction->country, 1})
                : nullptr;
        fc_row_add(builder,
                   (struct fc_row_item){
                       .text = fc_row_join(builder, role_label(builder, role), ": ", country),
                       .note = jurisdiction->party,
                       .warning = country ? nullptr : message(builder, "jurisdiction.unknown")});
    }
}

bool fc_row_repeats_country(const struct fc_desc_jurisdiction *items, uint32_t at)
{
    for (uint32_t i = 0; i < at; i++)
        if (items[i].country && strcmp(items[i].country, items[at].country) == 0)
            return true;
    return false;
}

static void add_countries_to_card(struct fc_row_builder *builder)
{
    enum { ON_CARD = 6 };
    const struct fc_desc_jurisdictions *jurisdictions = &builder->description->jurisdictions;
    const char *countries[ON_CARD];
    uint32_t count = 0, omitted = 0;
    /* an unresolved link may name a governing law */
    bool has_unknown = builder->description->law_unresolved;
    for (uint32_t i = 0; i < jurisdictions->count; i++) {
        const char *country = jurisdictions->items[i].country;
        if (!country) {
            has_unknown = true;
            continue;
        }
        if (fc_row_repeats_country(jurisdictions->items, i))
            continue;
        if (count < ON_CARD)
            countries[count++] = country;
        else
            omitted++;
    }

    if (count > 0) {
        const char *names =
            fc_row_format_places(builder, (struct fc_desc_strings){countries, count});
        fc_row_add_card(builder, fc_row_format_message(builder, "card.jurisdictions", names),
                        omitted);
    }
    if (has_unknown)
        fc_row_add_card(builder, message(builder, "card.jurisdiction_unknown"), 0);
}

/* Returns "Not stated: ..." for the roles in the bit mask, or NULL if the mask is empty. */
static const char *unstated_text(struct fc_row_builder *builder, unsigned roles)
{
    const char *names = nullptr;
    for (unsigned role = 0; role < FC_JURISDICTION_ROLES; role++)
        if (roles & (1U << role))
            names = fc_row_join(builder, names, ", ", role_label(builder, role));
    return names ? fc_row_format_message(builder, "jurisdiction.unstated", names) : nullptr;
}

void fc_row_jurisdictions(struct fc_row_builder *builder)
{
    const struct fc_desc_jurisdictions *jurisdictions = &builder->description->jurisdictions;
    for (unsigned role = 0; role < FC_JURISDICTION_ROLES; role++)
        add_jurisdictions_of_role(builder, role);
    if (builder->items.len > 0)
        fc_row_cite(builder);
    /* `unstated` has a bit for each role that the document does not mention. */
    if (jurisdictions->unstated != 0)
        fc_row_add(builder,
                   (struct fc_row_item){.note = unstated_text(builder, jurisdictions->unstated)});

    add_countries_to_card(builder);
    /* Beside "Law of France", "Not stated: governing law" would read as a contradiction. */
    const char *on_card =
        unstated_text(builder, jurisdictions->unstated & ~(1U << FC_JURISDICTION_LAW));
    if (on_card && jurisdictions->count > 0 && builder->reader->asks_about_law)
        fc_row_add_card(builder, on_card, 0);
}

/* Tells the buyer why the offer may fail a filter that its other rows seem to pass. */
void fc_row_not_understood(struct fc_row_builder *builder)
{
    static const char *const labels[] = {[FC_UNREAD_HOSTING] = "field.locations",
                                         [FC_UNREAD_JURISDICTION] = "field.jurisdiction",
                                         [FC_UNREAD_CERTIFICATE] = "field.labels",
                                         [FC_UNREAD_PRICE] = "field.price",
                                         [FC_UNREAD_LIFECYCLE] = "field.lifecycle"};
    const struct fc_desc_unreads list = builder->description->not_understood;
    for (uint32_t i = 0; i < list.count; i++) {
        const struct fc_desc_unread *unread = &list.items[i];
        const char *text = fc_row_join(builder, message(builder, labels[unread->fact]), ": ",
                                       unread->text[0] ? unread->text : "?");
        fc_row_add(builder, (struct fc_row_item){.text = text, .note = unread->path});
    }
    if (list.count > 0)
        builder->basis = message(builder, "basis.not_understood");
}

/* -- exit terms and categories ----------------------------------------------------------------- */

/* Adds the terms for leaving the service, such as its notice period. Each URL becomes a link, and a
 * term's other values share one line. */
void fc_row_exit_terms(struct fc_row_builder *builder)
{
    for (unsigned term = 0; term < FC_EXIT_TERMS; term++) {
        const char *label =
            fc_row_message(builder, "exit", fc_exit_term_name((enum fc_exit_term)term));
        const struct fc_desc_strings values = builder->description->exit_terms[term];
        struct fc_buf texts = {};
        for (uint32_t i = 0; i < values.count; i++) {
            if (fc_files_is_link(values.items[i])) {
                fc_row_add(builder, (struct fc_row_item){.text = label, .href = values.items[i]});
            } else {
                fc_buf_text(&texts, texts.len > 0 ? ", " : "");
                fc_locale_append_duration(builder->reader->words, values.items[i], &texts);
            }
        }
        if (texts.len > 0 || texts.failed)
            fc_row_add_text(builder,
                            fc_row_join(builder, label, ": ", fc_row_take_buf(builder, &texts)));
    }
}

void fc_row_categories(struct fc_row_builder *builder)
{
    for (uint32_t i = 0; i < builder->description->categories.count; i++) {
        const struct fc_code *code = builder->description->categories.items[i].code;
        const char *name = fc_row_message(builder, "category", code->code);
        fc_row_add(builder, (struct fc_row_item){.text = name ? name : code->name,
                                                 .codes = {&code->code, 1}});
    }
}
