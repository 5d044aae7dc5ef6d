/* The rows by which a buyer chooses a service: price, storage, law and leaving. */
#include <string.h>

#include "node/control/render/dataset_files.h"
#include "node/http/i18n/locale.h"
#include "node/http/rows/builder.h"
#include "store/util/append.h"

static const char *word(const struct fc_row_builder *b, const char *key)
{
    return fc_word(b->reader->words, key);
}

/* -- price ------------------------------------------------------------------------------------- */

static const char *amount_text(struct fc_row_builder *b, const struct fc_desc_charge *charge)
{
    const double largest = 1e15; /* that fc_name_sum takes */
    struct fc_buf out = {0};
    if (!charge->is_number || charge->value >= largest)
        return charge->amount;
    fc_name_sum(b->reader->words, charge->value, charge->currency, &out);
    return fc_row_keep_buf(b, &out);
}

/* "{price} per month", else "{price} (3 months)". */
static const char *per(struct fc_row_builder *b, const char *price, const char *unit,
                       bool translate)
{
    char key[48];
    (void)snprintf(key, sizeof key, "price.per.%s", strcmp(unit, "GB") == 0 ? "gigabyte" : unit);
    if (translate && word(b, key))
        return fc_row_fill(b, key, price);
    return fc_row_join(b, fc_row_join(b, price, " (", unit), "", ")");
}

static const char *charge_text(struct fc_row_builder *b, const struct fc_desc_charge *charge)
{
    if (!charge->amount)
        return word(b, "price.unknown_part");
    if (charge->on_request)
        return word(b, "price.on-request");
    const char *text = amount_text(b, charge);
    if (charge->periods > 1)
        return per(b, text, charge->written_unit, false);
    if (charge->unit)
        text = per(b, text, charge->unit, true);
    if (charge->period)
        return per(b, text, charge->period, true);
    if (charge->type == FC_CHARGE_ONCE)
        return fc_row_fill(b, "price.once", text);
    if (!charge->unit && charge->type != FC_CHARGE_UNSTATED)
        return fc_row_fill(
            b, charge->type == FC_CHARGE_USAGE ? "price.by_usage" : "price.recurring", text);
    return text;
}

static const char *plan_text(struct fc_row_builder *b, const struct fc_desc_plan *plan)
{
    struct fc_buf out = {0};
    if (fc_desc_plan_is_free(plan))
        return word(b, "price.free");
    for (int once = 0; once <= 1; once++) { /* what is due only once comes last */
        for (uint32_t i = 0; i < plan->count; i++) {
            if ((plan->charges[i].type == FC_CHARGE_ONCE) != once)
                continue;
            fc_buf_text(&out, out.len > 0 ? " + " : "");
            fc_buf_text(&out, charge_text(b, &plan->charges[i]));
        }
    }
    return fc_row_keep_buf(b, &out);
}

void fc_row_price(struct fc_row_builder *b)
{
    const struct fc_description *about = b->about;
    const char *details = about->price.details;
    for (uint32_t i = 0; i < about->plans.count; i++) {
        const struct fc_desc_plan *plan = &about->plans.items[i];
        const char *text = plan_text(b, plan);
        const char *name = plan->name || plan->count > 1 ? plan->name : plan->charges[0].name;
        fc_row_add(b, (struct fc_row_item){
                          .text = fc_row_join(b, i > 0 ? word(b, "rule.or") : NULL, " ", text),
                          .note = about->plans.count > 1 ? name : NULL});
        if (fc_desc_plan_has(plan, about->main_charge) || (i == 0 && !about->main_charge))
            fc_row_add_card(b, text, about->plans.count - 1);
    }
    if (about->plans.count == 0 && about->free == FC_DESC_YES) {
        fc_row_add_text(b, word(b, "price.free"));
        fc_row_add_card(b, word(b, "price.free"), 0);
    }
    if (fc_files_is_link(details))
        fc_row_add(b, (struct fc_row_item){.text = word(b, "offer.pricing"), .href = details});
    else
        fc_row_add_text(b, details);
}

/* -- storage and law --------------------------------------------------------------------------- */

void fc_row_hosting(struct fc_row_builder *b)
{
    const struct fc_description *about = b->about;
    const char *places = about->hosting.count > 0 ? fc_row_places(b, about->hosting) : NULL;
    const char *codes = about->site_codes.count > 0 ? fc_row_places(b, about->site_codes) : NULL;
    const char *warning = about->hosting_incomplete ? word(b, "hosting.incomplete") : NULL;
    if (!places && !codes)
        return;
    fc_row_add(b,
               (struct fc_row_item){.text = places,
                                    .note = codes ? fc_row_fill(b, "hosting.sites", codes) : NULL,
                                    .warning = warning});
    if (places)
        fc_row_add_card(b, fc_row_fill(b, "card.locations", places), 0);
    if (places && warning)
        fc_row_add_card(b, warning, 0);
}

static const char *role_word(const struct fc_row_builder *b, unsigned role)
{
    return fc_row_word(b, "jurisdiction",
                       fc_jurisdiction_role_name((enum fc_jurisdiction_role)role));
}

static void add_role(struct fc_row_builder *b, unsigned role)
{
    const struct fc_desc_jurisdictions *all = &b->about->jurisdictions;
    if (all->none >> role & 1)
        fc_row_add_text(b, fc_row_join(b, role_word(b, role), ": ", word(b, "jurisdiction.none")));
    for (uint32_t i = 0; i < all->count; i++) {
        const struct fc_desc_jurisdiction *one = &all->items[i];
        if (one->role != role)
            continue;
        const char *country =
            one->country ? fc_row_places(b, (struct fc_desc_strings){&one->country, 1}) : NULL;
        fc_row_add(
            b, (struct fc_row_item){.text = fc_row_join(b, role_word(b, role), ": ", country),
                                    .note = one->party,
                                    .warning = country ? NULL : word(b, "jurisdiction.unknown")});
    }
}

static void add_countries_to_card(struct fc_row_builder *b)
{
    enum { ON_CARD = 6 };
    const struct fc_desc_jurisdictions *all = &b->about->jurisdictions;
    const char *countries[ON_CARD];
    uint32_t count = 0, more = 0;
    bool has_unknown = b->about->law_unresolved;
    for (uint32_t i = 0; i < all->count; i++) {
        const char *country = all->items[i].country;
        bool listed = !country;
        has_unknown |= !country;
        for (uint32_t k = 0; !listed && k < count; k++)
            listed = strcmp(countries[k], country) == 0;
        if (!listed && count < ON_CARD)
            countries[count++] = country;
        else if (!listed)
            more++;
    }
    if (count > 0)
        fc_row_add_card(b,
                        fc_row_fill(b, "card.jurisdictions",
                                    fc_row_places(b, (struct fc_desc_strings){countries, count})),
                        more);
    if (has_unknown)
        fc_row_add_card(b, word(b, "card.jurisdiction_unknown"), 0);
}

/* "Not stated: ..."; NULL: there are no such roles. */
static const char *unstated_text(struct fc_row_builder *b, unsigned roles)
{
    const char *names = NULL;
    for (unsigned role = 0; role < FC_JURISDICTION_ROLES; role++)
        if (roles >> role & 1)
            names = fc_row_join(b, names, ", ", role_word(b, role));
    return names ? fc_row_fill(b, "jurisdiction.unstated", names) : NULL;
}

void fc_row_jurisdictions(struct fc_row_builder *b)
{
    const struct fc_desc_jurisdictions *all = &b->about->jurisdictions;
    for (unsigned role = 0; role < FC_JURISDICTION_ROLES; role++)
        add_role(b, role);
    if (all->unstated != 0)
        fc_row_add(b, (struct fc_row_item){.note = unstated_text(b, all->unstated)});
    add_countries_to_card(b);
    /* Beside "Law of France", "Not stated: governing law" would read as a contradiction. */
    const char *on_card = unstated_text(b, all->unstated & ~(1U << FC_JURISDICTION_LAW));
    if (on_card && all->count > 0)
        fc_row_add_card(b, on_card, 0);
}

/* -- leaving and categories -------------------------------------------------------------------- */

void fc_row_exit_terms(struct fc_row_builder *b)
{
    for (unsigned term = 0; term < FC_EXIT_TERMS; term++) {
        const char *label = fc_row_word(b, "exit", fc_exit_term_name((enum fc_exit_term)term));
        const struct fc_desc_strings values = b->about->exit_terms[term];
        struct fc_buf texts = {0};
        for (uint32_t i = 0; i < values.count; i++) {
            if (fc_files_is_link(values.items[i])) {
                fc_row_add(b, (struct fc_row_item){.text = label, .href = values.items[i]});
            } else {
                fc_buf_text(&texts, texts.len > 0 ? ", " : "");
                fc_name_duration(b->reader->words, values.items[i], &texts);
            }
        }
        if (texts.len > 0 || texts.failed)
            fc_row_add_text(b, fc_row_join(b, label, ": ", fc_row_keep_buf(b, &texts)));
    }
}

void fc_row_categories(struct fc_row_builder *b)
{
    for (uint32_t i = 0; i < b->about->categories.count; i++) {
        const struct fc_code *code = b->about->categories.items[i].code;
        const char *name = fc_row_word(b, "category", code->code);
        fc_row_add(
            b, (struct fc_row_item){.text = name ? name : code->name, .codes = {&code->code, 1}});
    }
}
