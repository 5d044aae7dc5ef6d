/* Makes sure that what was not understood never helps an offer. Every country beneath it is one of:
 * - placed: hosting.c has taken it as a site, or jurisdictions.c as a country whose law applies;
 * - harmless: its path shows that it is neither (walk.h);
 * - left over. It must then lie inside the set of an "-only" filter, but satisfies no filter.
 *   Beneath a company it affects only the law. If it cannot be read, the offer fails the filter.
 *
 * This step lists the leftovers, and the statements that other steps have marked as unread. */
#include <strings.h>

#include "store/model/description/services/name_hints.h"
#include "store/model/description/walk.h"
#include "store/model/document/country.h"
#include "store/model/document/country_set.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

enum { TEXT_BYTES = 200 };

struct leftovers {
    struct fc_describer *describer;
    struct fc_desc_list unread; /* struct fc_desc_unread */
    struct countries {
        struct fc_desc_list codes; /* the placed ones, and then the leftovers */
        uint32_t placed;
        bool has_unknown;
    } hosting, law;
};

static bool has_code(const struct countries *countries, uint32_t count, const char *code)
{
    const char *const *codes = (const char *const *)countries->codes.items;
    for (uint32_t i = 0; i < count; i++)
        if (strcmp(codes[i], code) == 0)
            return true;
    return false;
}

static void add_code(struct fc_describer *describer, struct countries *countries, const char *code)
{
    if (!code)
        countries->has_unknown = true;
    else if (!has_code(countries, countries->codes.count, code))
        fc_desc_add_string(describer, &countries->codes, code);
}

/* -- the list ---------------------------------------------------------------------------------- */

static const char *text_of(struct fc_describer *describer, const struct fc_walk_step *step)
{
    const char *text = step->target ? nullptr : fc_desc_scalar(describer, step->object);
    for (const enum fc_property *property =
             FC_PROPS(FC_PROP_COUNTRY, FC_PROP_LEGAL_NAME, FC_PROP_TITLE, FC_PROP_LABEL,
                      FC_PROP_LOCALITY, FC_PROP_VALUE);
         !text && *property; property++)
        text = fc_desc_first_scalar(describer, step->target, *property);
    if (!text)
        text = fc_desc_id(step->target);
    return fc_summary_truncate(describer, text ? text : "", TEXT_BYTES);
}

/* Whether the statement is part of one that a step could not read, and so is listed with that. */
static bool is_within_unread(const struct fc_walk_step *step, enum fc_unread_fact fact)
{
    for (step = step->above; step; step = step->above)
        if (step->object->unread == fact)
            return true;
    return false;
}

static void list_unread(struct leftovers *leftovers, const struct fc_walk_step *step,
                        enum fc_unread_fact fact)
{
    const struct fc_desc_unread *listed = leftovers->unread.items;
    if (leftovers->unread.count == FC_UNREAD_LISTED_MAX)
        return;
    const struct fc_desc_unread unread = {fact, fc_walk_path(leftovers->describer, step),
                                          text_of(leftovers->describer, step)};
    if (!unread.path || !unread.text)
        return;
    for (uint32_t i = 0; i < leftovers->unread.count; i++)
        if (listed[i].fact == fact && strcmp(listed[i].text, unread.text) == 0 &&
            strcmp(listed[i].path, unread.path) == 0)
            return;
    fc_desc_append(leftovers->describer, &leftovers->unread, &unread, sizeof unread);
}

/* -- leftovers --------------------------------------------------------------------------------- */

/* `code` is NULL if the country cannot be read. */
static void add_leftover_to(struct leftovers *leftovers, struct countries *countries,
                            const struct fc_walk_step *step, const char *code)
{
    const enum fc_unread_fact fact =
        countries == &leftovers->hosting ? FC_UNREAD_HOSTING : FC_UNREAD_JURISDICTION;
    if (code && has_code(countries, countries->placed, code))
        return;
    add_code(leftovers->describer, countries, code);
    if (code || !is_within_unread(step, fact))
        list_unread(leftovers, step, fact);
}

static void add_leftover(struct leftovers *leftovers, const struct fc_walk_step *step,
                         const char *code)
{
    if (step->context != FC_WALK_COMPANY)
        add_leftover_to(leftovers, &leftovers->hosting, step, code);
    /* A site bears on the law only if it may be outside the EEA (jurisdictions.c). */
    if (step->context != FC_WALK_SITE || !code || !fc_country_is_in(code, "EEA"))
        add_leftover_to(leftovers, &leftovers->law, step, code);
}

static bool is_place_property(enum fc_property property)
{
    return property == FC_PROP_COUNTRY || property == FC_PROP_ADDRESS ||
           property == FC_PROP_HEADQUARTERS || property == FC_PROP_LOCATION ||
           property == FC_PROP_HOSTING || property == FC_PROP_HOSTED_ON ||
           property == FC_PROP_JURISDICTION;
}

/* The value of a pair such as {"name": "Backup site", "value": "US"} goes by the pair's name. */
static const char *name_of(struct fc_describer *describer, const struct fc_walk_step *step)
{
    if (step->object->property == FC_PROP_OTHER)
        return step->object->name->local;
    if (step->above && step->above->object->property == FC_PROP_CHARACTERISTIC_VALUE)
        step = step->above;
    const char *title = fc_desc_first_scalar(describer, step->holder, FC_PROP_TITLE);
    return title ? title : "";
}

static enum fc_place_hint hint_of(struct fc_describer *describer, const struct fc_walk_step *step)
{
    if (is_place_property(step->object->property))
        return FC_HINT_PLACE;
    return fc_place_hint(name_of(describer, step));
}

/* Whether a text says that there is no such place, or is a number or a web address instead. */
static bool is_no_place(const struct fc_walk_step *step, const char *text)
{
    if (!text[0] || strcasecmp(text, "none") == 0 || fc_span_ends(fc_span_str(text), "#nil"))
        return true;
    if (is_place_property(step->object->property))
        return false;
    return fc_desc_flag(text) != FC_DESC_UNKNOWN || fc_desc_is_web_url(text) ||
           text[strspn(text, "0123456789.")] == '\0';
}

static void check_value(struct leftovers *leftovers, const struct fc_walk_step *step)
{
    const struct fc_desc_object *object = step->object;
    const char *text = object->node ? fc_desc_id(object->node) : object->text;
    if (!text)
        return;
    const enum fc_place_hint hint = hint_of(leftovers->describer, step);
    const char *code = nullptr;
    if (hint != FC_HINT_NONE)
        code = fc_desc_country_of_text(text, hint == FC_HINT_PLACE);
    else if (object->len > 3 || strcmp(text, "USA") == 0)
        code = fc_country_find_by_name(fc_span_str(text));
    /* In an unknown property, a word of two small letters is no country: "no", "in". */
    if (code && object->len <= 3 && !is_place_property(object->property) &&
        !fc_ascii_upper(text[1]))
        code = nullptr;
    if (code || (hint == FC_HINT_PLACE && !is_no_place(step, text)))
        add_leftover(leftovers, step, code);
}

/* A gx:DatacenterAllocation names its data centre by gx:refersTo. */
static bool states_place(const struct fc_desc_object *object)
{
    return is_place_property(object->property) || object->property == FC_PROP_PART ||
           (strcmp(object->name->local, "refersTo") == 0 &&
            fc_desc_has(object->node, FC_PROP_LOCATION));
}

/* A place that is a node has its country in a statement of its own, which the walk will reach. */
static void check_place(struct leftovers *leftovers, const struct fc_walk_step *step)
{
    const struct fc_desc_node *node = step->target;
    for (uint32_t i = 0; i < node->objects.count; i++)
        if (states_place(&node->objects.items[i]))
            return;
    const char *title = fc_desc_first_scalar(leftovers->describer, node, FC_PROP_TITLE);
    const char *code = fc_desc_country_of_text(title, step->object->property == FC_PROP_COUNTRY);
    if (!code)
        code = fc_desc_country_of_text(fc_desc_id(node), true);
    if (code || is_place_property(step->object->property) || fc_desc_has(node, FC_PROP_LOCALITY))
        add_leftover(leftovers, step, code);
}

/* Whether hosting.c or jurisdictions.c has already judged the statement's own value. */
static bool was_judged(const struct fc_walk_step *step)
{
    const struct fc_desc_object *object = step->object;
    const bool is_reached = step->holder->is_site || step->holder->located;
    const bool is_unread = object->unread != FC_UNREAD_NONE && object->unread != FC_UNREAD_PRICE;
    return object->is_placed || is_unread ||
           (object->property == FC_PROP_HOSTED_ON && (is_reached || !step->above));
}

static void check_statement(void *ctx, const struct fc_walk_step *step)
{
    struct leftovers *leftovers = ctx;
    const enum fc_property property = step->object->property;
    if (step->context == FC_WALK_HARMLESS)
        return;
    if (step->object->unread != FC_UNREAD_NONE)
        list_unread(leftovers, step, step->object->unread);
    if (step->is_cut) {
        add_leftover(leftovers, step, nullptr);
        return;
    }
    const bool is_unknown = property == FC_PROP_OTHER || property == FC_PROP_VALUE ||
                            property == FC_PROP_CHARACTERISTIC_VALUE;
    if (was_judged(step) || !(is_unknown || is_place_property(property)))
        return;
    if (!step->target)
        check_value(leftovers, step);
    else if (step->target != leftovers->describer->subject)
        check_place(leftovers, step);
}

static struct fc_desc_strings only_set(const struct countries *countries)
{
    if (countries->has_unknown || countries->placed == 0)
        return (struct fc_desc_strings){};
    return (struct fc_desc_strings){(const char *const *)countries->codes.items,
                                    countries->codes.count};
}

void fc_describe_leftovers(struct fc_describer *describer)
{
    struct fc_description *about = describer->result;
    struct leftovers leftovers = {.describer = describer,
                                  .hosting.has_unknown = about->hosting_incomplete,
                                  .law.has_unknown = !about->jurisdictions.complete};
    const bool has_promises = about->hosting.count + about->site_codes.count > 0 ||
                              about->jurisdictions.count > 0 || about->certificates.count > 0 ||
                              about->plans.count > 0;
    if (!has_promises && strcmp(about->kind, "service") != 0)
        return;
    /* Place names can be many, and occur only if the sites are incomplete. */
    for (uint32_t i = 0; i < about->hosting.count; i++)
        if (fc_desc_country_of_text(about->hosting.items[i], false))
            add_code(describer, &leftovers.hosting, about->hosting.items[i]);
    for (uint32_t i = 0; i < about->jurisdictions.count; i++)
        add_code(describer, &leftovers.law, about->jurisdictions.items[i].country);
    leftovers.hosting.placed = leftovers.hosting.codes.count;
    leftovers.law.placed = leftovers.law.codes.count;

    fc_desc_walk(describer, check_statement, &leftovers);
    about->not_understood =
        (struct fc_desc_unreads){leftovers.unread.items, leftovers.unread.count};
    /* With the budget used up, the title of a place may have gone unread. */
    if (describer->budget > 0) {
        about->hosting_only = only_set(&leftovers.hosting);
        about->jurisdiction_only = only_set(&leftovers.law);
    }
}
