/* Reads the conditions of a charge. They are stated on its own node or on those above it, and all
 * of them hold. On the offer itself, dates and places describe the offer and not its price. */
#include <math.h>
#include <stdlib.h>

#include "store/model/description/prices/charge.h"
#include "store/model/document/text.h"
#include "store/util/date.h"
#include "store/util/decimal.h"

enum { NAME_BYTES = 120 }; /* of a place or an option */

struct reader {
    struct fc_describer *describer;
    const struct fc_desc_node *node;
    struct fc_charge *charge;
    struct fc_price_conditions *conditions;
};

static struct fc_desc_objects objects_of(const struct reader *reader, enum fc_property property)
{
    return fc_desc_objects_of(reader->describer, reader->node, property);
}

static bool is_empty(const struct fc_desc_object *object)
{
    return object->text && object->len == 0;
}

static void doubt(const struct reader *reader, struct fc_desc_object *cause)
{
    reader->conditions->is_doubtful = true;
    cause->unread = FC_UNREAD_PRICE;
}

/* -- dates ------------------------------------------------------------------------------------- */

/* A price that ends at midnight has ended on the day before, when its successor starts. */
static bool is_midnight(const char *text)
{
    struct fc_date date;
    return fc_date_parse(fc_span_str(text), FC_DATE_ISO8601, &date) &&
           date.precision == FC_DATE_TIME && date.hour + date.minute + date.second == 0;
}

static void read_dates(const struct reader *reader, struct fc_desc_objects dates, bool is_end)
{
    struct fc_price_conditions *conditions = reader->conditions;
    for (uint32_t i = 0; i < dates.count; i++) {
        struct fc_desc_object *object = &dates.items[i];
        const char *date =
            fc_desc_iso_date(reader->describer, fc_desc_scalar(reader->describer, object));
        struct fc_price_conditions narrowed = *conditions;
        int32_t day = 0;
        if (is_empty(object))
            continue;
        if (!fc_desc_day(date, is_end, &day)) {
            fc_desc_void_charge(reader->charge, object);
            continue;
        }
        if (is_end && is_midnight(date))
            day--;
        if (is_end && (!narrowed.valid_until || day < narrowed.last_day)) {
            narrowed.valid_until = date;
            narrowed.last_day = day;
        } else if (!is_end && (!narrowed.valid_from || day > narrowed.first_day)) {
            narrowed.valid_from = date;
            narrowed.first_day = day;
        }
        if (narrowed.valid_from && narrowed.valid_until && narrowed.first_day > narrowed.last_day)
            fc_desc_void_charge(reader->charge, object);
        else
            *conditions = narrowed;
    }
}

static void read_validity(const struct reader *reader)
{
    const struct fc_desc_objects periods = objects_of(reader, FC_PROP_VALIDITY);
    read_dates(reader, objects_of(reader, FC_PROP_VALID_FROM), false);
    read_dates(reader, objects_of(reader, FC_PROP_START), false);
    read_dates(reader, objects_of(reader, FC_PROP_VALID_UNTIL), true);
    read_dates(reader, objects_of(reader, FC_PROP_END), true);
    for (uint32_t i = 0; i < periods.count; i++) {
        const struct fc_desc_node *period = periods.items[i].node;
        if (period ? fc_desc_has(period, FC_PROP_OTHER) : !is_empty(&periods.items[i]))
            fc_desc_void_charge(reader->charge, &periods.items[i]);
        for (const enum fc_property *property =
                 FC_PROPS(FC_PROP_START, FC_PROP_VALID_FROM, FC_PROP_END, FC_PROP_VALID_UNTIL);
             *property; property++)
            read_dates(reader, fc_desc_objects_of(reader->describer, period, *property),
                       *property == FC_PROP_END || *property == FC_PROP_VALID_UNTIL);
    }
}

/* -- places and options ------------------------------------------------------------------------ */

/* Returns "DE", "Falkenstein (DE)", a name or an IRI; or NULL. */
static const char *place_name(struct fc_describer *describer, struct fc_desc_object *object)
{
    const struct fc_desc_node *node = fc_desc_node_of(describer, object);
    const struct fc_desc_objects addresses = fc_desc_objects_of(describer, node, FC_PROP_ADDRESS);
    const char *name = fc_desc_first_scalar(describer, node, FC_PROP_TITLE);
    const char *country = fc_desc_country(describer, node);
    if (!name)
        name = fc_desc_first_scalar(describer, addresses.count > 0 ? addresses.items->node : node,
                                    FC_PROP_LOCALITY);
    if (!name && !country)
        name = fc_desc_scalar(describer, object);
    if (name && !country && !strchr(name, '-') && fc_desc_country_of_text(name, false))
        return fc_desc_country_of_text(name, false);
    if (name && country)
        return fc_desc_printf(describer, "%s (%s)",
                              fc_summary_truncate(describer, name, NAME_BYTES), country);
    return name ? fc_summary_truncate(describer, name, NAME_BYTES) : country;
}

static int compare_strings(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* A node's own places replace those that it has inherited. */
static void read_places(const struct reader *reader, const enum fc_property *properties)
{
    struct fc_desc_list names = {0};
    for (; *properties && names.count == 0; properties++) {
        const struct fc_desc_objects places = objects_of(reader, *properties);
        for (uint32_t i = 0; i < places.count; i++) {
            const char *name = place_name(reader->describer, &places.items[i]);
            if (!name && !is_empty(&places.items[i]))
                doubt(reader, &places.items[i]);
            fc_desc_add_string(reader->describer, &names, name);
        }
    }
    if (names.count == 0)
        return;
    qsort(names.items, names.count, sizeof(const char *), compare_strings);
    const struct fc_desc_strings places = fc_desc_dedup_strings(reader->describer, &names);
    reader->conditions->places = (struct fc_price_places){places.items, places.count};
}

static const char *joined(struct fc_describer *describer, struct fc_desc_list *texts,
                          const char *separator)
{
    const char *text = fc_desc_join(describer, fc_desc_dedup_strings(describer, texts), separator);
    return fc_summary_truncate(describer, text, NAME_BYTES);
}

/* TM Forum ties a price to values of the product's characteristics. A price for a range of values
 * is multiplied by the one chosen, which is unknown here. */
static void read_option(const struct reader *reader)
{
    struct fc_describer *describer = reader->describer;
    const struct fc_desc_objects uses = objects_of(reader, FC_PROP_CHARACTERISTIC);
    struct fc_desc_list names = {0}, choices = {0};
    for (uint32_t i = 0; i < uses.count; i++) {
        const struct fc_desc_node *use = uses.items[i].node;
        const struct fc_desc_objects values =
            fc_desc_objects_of(describer, use, FC_PROP_CHARACTERISTIC_VALUE);
        const char *name = fc_desc_first_scalar(describer, use, FC_PROP_TITLE);
        struct fc_desc_list texts = {0};
        for (uint32_t k = 0; k < values.count; k++)
            fc_desc_add_string(describer, &texts, fc_desc_scalar(describer, &values.items[k]));
        if (texts.count == 0 || texts.count < values.count)
            doubt(reader, &uses.items[i]);
        if (texts.count == 0)
            continue;
        fc_desc_add_string(describer, &names, name ? name : fc_desc_id(use));
        fc_desc_add_string(describer, &choices, joined(describer, &texts, "/"));
    }
    if (choices.count == 0)
        return;
    reader->conditions->option_name = joined(describer, &names, ", ");
    reader->conditions->option = joined(describer, &choices, ", ");
}

/* -- quantities and durations ------------------------------------------------------------------ */

static bool read_number(const char *text, double *number)
{
    return fc_decimal_read(fc_span_str(text), number) && *number >= 0;
}

static void read_quantities(const struct reader *reader)
{
    const struct fc_desc_quantity quantity =
        fc_desc_read_quantity(reader->describer, objects_of(reader, FC_PROP_ELIGIBLE_QUANTITY));
    const char *from = quantity.min ? quantity.min : quantity.value;
    const char *to = quantity.max || quantity.min ? quantity.max : quantity.value;
    struct fc_price_band band = {FC_BAND_QUANTITY, 0, INFINITY, NULL};
    if (!quantity.object)
        return;
    if (quantity.unit)
        band.unit = fc_code_find(FC_CODES_PRICE_TERM, fc_span_str(quantity.unit));
    const char *own_unit = reader->charge->written_unit;
    const bool is_own_unit = quantity.unit && own_unit && strstr(own_unit, quantity.unit);
    if (quantity.is_unclear || (quantity.unit && !band.unit && !is_own_unit) ||
        (from && !read_number(from, &band.from)) || (to && !read_number(to, &band.to)) ||
        band.from > band.to)
        fc_desc_void_charge(reader->charge, quantity.object);
    else if (from || to)
        reader->conditions->band = band;
}

/* Reads "P12M", "12 months", or a number in `unit`, which may be NULL. */
static bool read_months(const char *text, const char *unit, double *months)
{
    if (!read_number(text, months)) {
        *months = fc_price_unit_months(fc_span_str(text));
        return *months > 0;
    }
    const double unit_months = unit ? fc_price_unit_months(fc_span_str(unit)) : 0;
    const bool is_known = unit_months > 0 || *months == 0;
    *months *= unit_months;
    return is_known;
}

struct duration {
    double value, min, max; /* in months; 0 if not stated */
};

/* A bare number is in `default_unit`. */
static struct duration read_duration(const struct reader *reader, struct fc_desc_objects objects,
                                     const char *default_unit)
{
    const struct fc_desc_quantity quantity = fc_desc_read_quantity(reader->describer, objects);
    const char *unit = quantity.unit ? quantity.unit : default_unit;
    struct duration duration = {0};
    if (quantity.is_unclear ||
        (quantity.value && !read_months(quantity.value, unit, &duration.value)) ||
        (quantity.min && !read_months(quantity.min, unit, &duration.min)) ||
        (quantity.max && !read_months(quantity.max, unit, &duration.max))) {
        fc_desc_void_charge(reader->charge, quantity.object);
        return (struct duration){0};
    }
    return duration;
}

static void extend_term(const struct reader *reader, double months)
{
    if (fc_price_whole_months(months) > reader->conditions->min_term_months)
        reader->conditions->min_term_months = fc_price_whole_months(months);
}

/* A charge has one band, so one that depends on quantities too keeps those. */
static void set_months(const struct reader *reader, double from, double length,
                       struct fc_desc_object *cause)
{
    if (reader->conditions->band.basis == FC_BAND_QUANTITY)
        doubt(reader, cause);
    else
        reader->conditions->band =
            (struct fc_price_band){FC_BAND_MONTHS, from, length > 0 ? from + length : INFINITY};
}

/* A duration with only an upper end is a trial. So is a fixed one without cost, which price.c
 * decides once it knows the amount. */
static void read_term(const struct reader *reader)
{
    const struct fc_desc_objects terms = objects_of(reader, FC_PROP_MIN_TERM);
    const struct duration term = read_duration(reader, terms, NULL);
    extend_term(reader, fmax(term.min, term.value));
    if (term.value > 0)
        reader->conditions->fixed_months = term.value;
    if (term.max > 0 && fmax(term.min, term.value) == 0) {
        set_months(reader, 0, term.max, terms.items);
        reader->conditions->is_trial = true;
    }

    /* Of TM Forum's terms, the longest counts, because the price may be that of any. */
    const struct fc_desc_objects contracts = objects_of(reader, FC_PROP_TERMS);
    for (uint32_t i = 0; i < contracts.count; i++) {
        const struct fc_desc_objects members =
            fc_desc_objects_of(reader->describer, contracts.items[i].node, FC_PROP_OTHER);
        for (uint32_t k = 0; k < members.count; k++)
            if (strcmp(members.items[k].name->local, "duration") == 0)
                extend_term(
                    reader,
                    read_duration(reader, (struct fc_desc_objects){&members.items[k], 1}, NULL)
                        .value);
    }
}

/* Reads when billing starts and how long it lasts, in the price's own periods by default. TM
 * Forum's period beside a price per hour says how often the hours are billed. */
static void read_billing(const struct reader *reader, bool has_used_duration)
{
    const struct fc_desc_objects starts = objects_of(reader, FC_PROP_BILLING_START);
    const struct fc_desc_objects durations =
        has_used_duration ? (struct fc_desc_objects){0} : objects_of(reader, FC_PROP_PRICE_PERIOD);
    const char *written = reader->charge->written_unit;
    if (starts.count + durations.count == 0 || !written)
        return;
    const char *period = fc_price_unit_read(fc_span_str(written)).period;
    const double start = read_duration(reader, starts, period).value;
    const double length = read_duration(reader, durations, period).value;
    double periods = 1;
    if (durations.count > 0 && strcmp(durations.items->name->local, "billingDuration") != 0) {
        const char *count =
            fc_desc_first_scalar(reader->describer, reader->node, FC_PROP_PRICE_PERIODS);
        extend_term(reader, count && read_number(count, &periods) ? periods * length : length);
    } else if (length > 0 && start == 0 && (reader->conditions->band.basis == FC_BAND_QUANTITY)) {
        extend_term(reader, length);
    } else if (start + length > 0) {
        set_months(reader, start, length, starts.count > 0 ? starts.items : durations.items);
    }
}

/* -- tax, and all other members ---------------------------------------------------------------- */

static void read_tax(const struct reader *reader)
{
    const struct fc_desc_objects flags = objects_of(reader, FC_PROP_TAX_INCLUDED);
    const char *text = flags.count > 0 ? fc_desc_scalar(reader->describer, flags.items) : NULL;
    if (fc_desc_flag(text) != FC_DESC_UNKNOWN)
        reader->conditions->tax =
            fc_desc_flag(text) == FC_DESC_YES ? FC_TAX_INCLUDED : FC_TAX_EXCLUDED;
    else if (text)
        doubt(reader, flags.items);
    /* TM Forum lists the taxes that are levied on a price. */
    if (reader->conditions->tax == FC_TAX_UNSTATED &&
        fc_stmt_values_named(reader->node->source, "tax"))
        reader->conditions->tax = FC_TAX_EXCLUDED;
}

/* Whether a member of a price may change what is due, and no step reads it. Members whose meaning
 * the vocabularies know are descriptive, apart from those listed here. */
static bool is_unread(struct fc_describer *describer, struct fc_desc_object *member)
{
    static const char *const descriptive[] = {"acceptedPaymentMethod",
                                              "availableDeliveryMethod",
                                              "businessFunction",
                                              "deliveryLeadTime",
                                              "gtin",
                                              "image",
                                              "ineligibleRegion",
                                              "inventoryLevel",
                                              "isBundle",
                                              "itemCondition",
                                              "itemOffered",
                                              "logo",
                                              "mpn",
                                              "offerCount",
                                              "aggregateRating",
                                              "review",
                                              "sameAs",
                                              "serialNumber",
                                              "tax",
                                              "taxRate",
                                              "taxCategory",
                                              "warranty",
                                              "potentialAction",
                                              "popRelationship",
                                              NULL};
    static const char *const anyone[] = {"Business", "Enduser", NULL};
    const enum fc_property property = member->property;
    const char *name = member->name->local;
    if (property == FC_PROP_CONSTRAINT || property == FC_PROP_PERIOD ||
        property == FC_PROP_MINIMUM || property == FC_PROP_MAXIMUM || property == FC_PROP_FREQUENCY)
        return !is_empty(member);
    if (property != FC_PROP_OTHER || is_empty(member) || fc_is_one_of(name, descriptive))
        return false;
    const bool was_used = member->is_used;
    const char *text = fc_desc_scalar(describer, member);
    member->is_used = was_used;
    if (text && strcmp(name, "eligibleCustomerType") == 0)
        return !fc_is_one_of(fc_iri_local(text), anyone);
    return !(text && strcmp(name, "billingIncrement") == 0 && strcmp(text, "1") == 0);
}

void fc_desc_read_conditions(struct fc_describer *describer, const struct fc_desc_node *node,
                             struct fc_charge *charge, bool has_used_duration)
{
    const struct reader reader = {describer, node, charge, &charge->conditions};
    const bool is_offer = node == describer->subject;
    read_dates(&reader, objects_of(&reader, FC_PROP_PRICE_UNTIL), true);
    read_quantities(&reader);
    read_term(&reader);
    read_billing(&reader, has_used_duration);
    read_tax(&reader);
    if (is_offer) {
        read_places(&reader, FC_PROPS(FC_PROP_PRICE_PLACE));
        return;
    }
    read_validity(&reader);
    read_places(&reader, FC_PROPS(FC_PROP_PRICE_PLACE, FC_PROP_LOCATION, FC_PROP_PLACE));
    read_option(&reader);
    for (uint32_t i = 0; i < node->objects.count && fc_desc_spend_budget(describer); i++)
        if (is_unread(describer, &node->objects.items[i]))
            doubt(&reader, &node->objects.items[i]);
}
