#include "store/model/description/prices/charge_conditions.h"

#include <math.h>
#include <stdlib.h>

#include "store/model/description/prices/charge_flaws.h"
#include "store/model/description/prices/charge_quantity.h"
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

/* -- dates ------------------------------------------------------------------------------------- */

/* A price that ends at midnight has ended on the day before, when its successor starts. */
static bool is_midnight(const char *text)
{
    struct fc_date date;
    return fc_date_parse(fc_span_str(text), FC_DATE_ISO8601, &date) &&
           date.precision == FC_DATE_TIME && date.hour + date.minute + date.second == 0;
}

enum date_role { FIRST_DAY, LAST_DAY };

/* All dates hold, so the latest start and the earliest end are kept. Returns false, and changes
 * nothing, if `date` is not a date or would leave no day on which the price is valid. */
static bool narrow_validity(struct fc_price_conditions *conditions, const char *date,
                            enum date_role role)
{
    struct fc_price_conditions narrowed = *conditions;
    int32_t day = 0;
    if (!fc_desc_day(date, role == LAST_DAY, &day))
        return false;
    if (role == LAST_DAY) {
        if (is_midnight(date))
            day--;
        if (!narrowed.valid_until || day < narrowed.last_day) {
            narrowed.valid_until = date;
            narrowed.last_day = day;
        }
    } else if (!narrowed.valid_from || day > narrowed.first_day) {
        narrowed.valid_from = date;
        narrowed.first_day = day;
    }
    if (narrowed.valid_from && narrowed.valid_until && narrowed.first_day > narrowed.last_day)
        return false;
    *conditions = narrowed;
    return true;
}

/* `node` is the price itself or its period of validity, and may be NULL. */
static void read_dates(const struct reader *reader, const struct fc_desc_node *node,
                       enum fc_property property, enum date_role role)
{
    const struct fc_desc_objects dates = fc_desc_objects_of(reader->describer, node, property);
    for (uint32_t i = 0; i < dates.count; i++) {
        struct fc_desc_object *object = &dates.items[i];
        const char *date =
            fc_desc_iso_date(reader->describer, fc_desc_scalar(reader->describer, object));
        if (!is_empty(object) && !narrow_validity(reader->conditions, date, role))
            fc_desc_void_charge(reader->charge, object);
    }
}

/* A period must be a node whose members are all known. A text such as "this summer" is not. */
static bool is_unclear_period(const struct fc_desc_object *period)
{
    if (period->node)
        return fc_desc_has(period->node, FC_PROP_OTHER);
    return !is_empty(period);
}

static void read_validity(const struct reader *reader)
{
    const struct fc_desc_objects periods = objects_of(reader, FC_PROP_VALIDITY);
    read_dates(reader, reader->node, FC_PROP_VALID_FROM, FIRST_DAY);
    read_dates(reader, reader->node, FC_PROP_START, FIRST_DAY);
    read_dates(reader, reader->node, FC_PROP_VALID_UNTIL, LAST_DAY);
    read_dates(reader, reader->node, FC_PROP_END, LAST_DAY);
    for (uint32_t i = 0; i < periods.count; i++) {
        struct fc_desc_object *period = &periods.items[i];
        if (is_unclear_period(period))
            fc_desc_void_charge(reader->charge, period);
        read_dates(reader, period->node, FC_PROP_START, FIRST_DAY);
        read_dates(reader, period->node, FC_PROP_VALID_FROM, FIRST_DAY);
        read_dates(reader, period->node, FC_PROP_END, LAST_DAY);
        read_dates(reader, period->node, FC_PROP_VALID_UNTIL, LAST_DAY);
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
    if (!name) {
        const struct fc_desc_node *address = addresses.count > 0 ? addresses.items[0].node : node;
        name = fc_desc_first_scalar(describer, address, FC_PROP_LOCALITY);
    }
    if (!name && !country)
        name = fc_desc_scalar(describer, object);
    if (!name)
        return country;
    if (country)
        return fc_desc_printf(describer, "%s (%s)",
                              fc_summary_truncate(describer, name, NAME_BYTES), country);
    /* "Germany" becomes "DE". A region such as "DE-BY" keeps its name, because two regions of one
     * country may have different prices. */
    if (!strchr(name, '-'))
        country = fc_desc_country_of_text(name, false);
    if (country)
        return country;
    return fc_summary_truncate(describer, name, NAME_BYTES);
}

static int compare_strings(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* Reads the first of `properties` that names any place. A node's own places replace those that it
 * has inherited. They are sorted, so that two charges' places can be compared one by one. */
static void read_places(const struct reader *reader, const enum fc_property *properties)
{
    struct fc_desc_list names = {};
    for (; *properties && names.count == 0; properties++) {
        const struct fc_desc_objects places = objects_of(reader, *properties);
        for (uint32_t i = 0; i < places.count; i++) {
            const char *name = place_name(reader->describer, &places.items[i]);
            if (!name && !is_empty(&places.items[i]))
                fc_desc_doubt_charge(reader->charge, &places.items[i]);
            fc_desc_add_string(reader->describer, &names, name);
        }
    }
    if (names.count == 0)
        return;
    qsort(names.items, names.count, sizeof(const char *), compare_strings);
    const struct fc_desc_strings places = fc_desc_dedup_strings(reader->describer, &names);
    reader->conditions->places = (struct fc_price_places){places.items, places.count};
}

static const char *join_distinct(struct fc_describer *describer, struct fc_desc_list *texts,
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
    struct fc_desc_list names = {}, choices = {};
    for (uint32_t i = 0; i < uses.count; i++) {
        const struct fc_desc_node *use = uses.items[i].node;
        const struct fc_desc_objects values =
            fc_desc_objects_of(describer, use, FC_PROP_CHARACTERISTIC_VALUE);
        const char *name = fc_desc_first_scalar(describer, use, FC_PROP_TITLE);
        struct fc_desc_list texts = {};
        for (uint32_t k = 0; k < values.count; k++)
            fc_desc_add_string(describer, &texts, fc_desc_scalar(describer, &values.items[k]));
        if (texts.count == 0 || texts.count < values.count)
            fc_desc_doubt_charge(reader->charge, &uses.items[i]);
        if (texts.count == 0)
            continue;
        fc_desc_add_string(describer, &names, name ? name : fc_desc_id(use));
        fc_desc_add_string(describer, &choices, join_distinct(describer, &texts, "/"));
    }
    if (choices.count == 0)
        return;
    reader->conditions->option_name = join_distinct(describer, &names, ", ");
    reader->conditions->option = join_distinct(describer, &choices, ", ");
}

/* -- quantities and durations ------------------------------------------------------------------ */

static bool read_number(const char *text, double *number)
{
    return fc_decimal_read(fc_span_str(text), number) && *number >= 0;
}

/* A band's unit must be a known one, or be part of the charge's own, as "core" is of "core-hour".
 */
static bool read_band_unit(const struct fc_charge *charge, const char *text,
                           struct fc_price_band *band)
{
    band->unit = fc_code_find(FC_CODES_PRICE_TERM, fc_span_str(text));
    return band->unit || (charge->written_unit && strstr(charge->written_unit, text));
}

/* Reads the quantities for which the price holds, such as {"minValue": 50, "unitCode": "E34"}. */
static void read_quantity_band(const struct reader *reader)
{
    const struct fc_desc_quantity quantity =
        fc_desc_read_quantity(reader->describer, objects_of(reader, FC_PROP_ELIGIBLE_QUANTITY));
    if (!quantity.object)
        return;
    /* A plain value stands for both ends, unless there is a minimum. */
    const char *from = quantity.min, *to = quantity.max;
    if (!quantity.min) {
        from = quantity.value;
        if (!quantity.max)
            to = quantity.value;
    }
    struct fc_price_band band = {.basis = FC_BAND_QUANTITY, .from = 0, .to = INFINITY};
    const bool is_understood =
        !quantity.is_unclear &&
        (!quantity.unit || read_band_unit(reader->charge, quantity.unit, &band)) &&
        (!from || read_number(from, &band.from)) && (!to || read_number(to, &band.to));
    if (!is_understood || band.from > band.to)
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
    const bool is_known = unit_months > 0 || *months == 0; /* zero needs no unit */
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
    struct duration duration = {};
    if (quantity.is_unclear ||
        (quantity.value && !read_months(quantity.value, unit, &duration.value)) ||
        (quantity.min && !read_months(quantity.min, unit, &duration.min)) ||
        (quantity.max && !read_months(quantity.max, unit, &duration.max))) {
        fc_desc_void_charge(reader->charge, quantity.object);
        return (struct duration){};
    }
    return duration;
}

static void raise_min_term(const struct reader *reader, double months)
{
    if (fc_price_whole_months(months) > reader->conditions->min_term_months)
        reader->conditions->min_term_months = fc_price_whole_months(months);
}

/* Limits the price to some months of the contract. A `length` of 0 means all that follow `from`.
 * A charge has only one band, so one that already has quantities keeps them and becomes doubtful.
 */
static void set_month_band(const struct reader *reader, double from, double length,
                           struct fc_desc_object *cause)
{
    if (reader->conditions->band.basis == FC_BAND_QUANTITY)
        fc_desc_doubt_charge(reader->charge, cause);
    else
        reader->conditions->band =
            (struct fc_price_band){FC_BAND_MONTHS, from, length > 0 ? from + length : INFINITY};
}

/* A duration with only an upper end is a trial. So is a fixed one without cost, which price.c
 * decides once it knows the amount. */
static void read_term(const struct reader *reader)
{
    const struct fc_desc_objects terms = objects_of(reader, FC_PROP_MIN_TERM);
    const struct duration term = read_duration(reader, terms, nullptr);
    raise_min_term(reader, fmax(term.min, term.value));
    if (term.value > 0)
        reader->conditions->fixed_months = term.value;
    if (term.max > 0 && fmax(term.min, term.value) == 0) {
        set_month_band(reader, 0, term.max, terms.items);
        reader->conditions->is_trial = true;
    }
}

/* Of TM Forum's terms, the longest counts, because the price may be that of any. */
static void read_contract_terms(const struct reader *reader)
{
    const struct fc_desc_objects contracts = objects_of(reader, FC_PROP_TERMS);
    for (uint32_t i = 0; i < contracts.count; i++) {
        const struct fc_desc_objects members =
            fc_desc_objects_of(reader->describer, contracts.items[i].node, FC_PROP_OTHER);
        for (uint32_t k = 0; k < members.count; k++) {
            const struct fc_desc_objects member = {&members.items[k], 1};
            if (strcmp(member.items->name->local, "duration") == 0)
                raise_min_term(reader, read_duration(reader, member, nullptr).value);
        }
    }
}

/* TM Forum states the number of periods in one bill separately. */
static double periods_per_bill(const struct reader *reader)
{
    const char *text = fc_desc_first_scalar(reader->describer, reader->node, FC_PROP_PRICE_PERIODS);
    double periods;
    if (text && read_number(text, &periods))
        return periods;
    return 1;
}

/* Reads when billing starts and how long it lasts. A bare number counts the price's own periods.
 *
 *     price         member                           meaning
 *     1 a month     billingDuration 3                it holds for the first three months
 *     40 a month    billingStart 3                   it holds after them
 *     0.02 an hour  recurringChargePeriodType month  the hours are billed monthly, so that is the
 *                                                    minimum term
 */
static void read_billing(const struct reader *reader, bool is_duration_in_unit)
{
    const struct fc_desc_objects starts = objects_of(reader, FC_PROP_BILLING_START);
    struct fc_desc_objects durations = {};
    if (!is_duration_in_unit)
        durations = objects_of(reader, FC_PROP_PRICE_PERIOD);
    const char *unit = reader->charge->written_unit;
    if (starts.count + durations.count == 0 || !unit)
        return;
    const char *period = fc_price_unit_read(fc_span_str(unit)).period;
    const double start = read_duration(reader, starts, period).value;
    const double length = read_duration(reader, durations, period).value;
    const bool is_billing_cycle =
        durations.count > 0 && strcmp(durations.items->name->local, "billingDuration") != 0;
    if (is_billing_cycle) {
        raise_min_term(reader, periods_per_bill(reader) * length);
    } else if (length > 0 && start == 0 && reader->conditions->band.basis == FC_BAND_QUANTITY) {
        /* The one band is taken, but months from the start can be kept as the contract's term. */
        raise_min_term(reader, length);
    } else if (start + length > 0) {
        set_month_band(reader, start, length, starts.count > 0 ? starts.items : durations.items);
    }
}

/* -- tax, and all other members ---------------------------------------------------------------- */

static void read_tax(const struct reader *reader)
{
    const struct fc_desc_objects flags = objects_of(reader, FC_PROP_TAX_INCLUDED);
    const char *text = flags.count > 0 ? fc_desc_scalar(reader->describer, flags.items) : nullptr;
    if (fc_desc_flag(text) == FC_DESC_YES)
        reader->conditions->tax = FC_TAX_INCLUDED;
    else if (fc_desc_flag(text) == FC_DESC_NO)
        reader->conditions->tax = FC_TAX_EXCLUDED;
    else if (text)
        fc_desc_doubt_charge(reader->charge, flags.items);
    /* TM Forum lists the taxes that are levied on a price. */
    if (reader->conditions->tax == FC_TAX_UNSTATED &&
        fc_stmt_values_named(reader->node->source, "tax"))
        reader->conditions->tax = FC_TAX_EXCLUDED;
}

/* Whether a member of a price may change what is due, and no step reads it. Of the properties that
 * the vocabularies know, only constraints, periods and bounds may. Any unknown member may, unless
 * it is listed here as descriptive, or its value restricts nothing. */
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
                                              nullptr};
    static const char *const anyone[] = {"Business", "Enduser", nullptr};
    const enum fc_property property = member->property;
    const char *name = member->name->local;
    if (property == FC_PROP_CONSTRAINT || property == FC_PROP_PERIOD ||
        property == FC_PROP_MINIMUM || property == FC_PROP_MAXIMUM || property == FC_PROP_FREQUENCY)
        return !is_empty(member);
    if (property != FC_PROP_OTHER || is_empty(member) || fc_is_one_of(name, descriptive))
        return false;
    /* Reading a value marks it as used, but this one is only being inspected. */
    const bool was_used = member->is_used;
    const char *text = fc_desc_scalar(describer, member);
    member->is_used = was_used;
    if (!text)
        return true;
    if (strcmp(name, "eligibleCustomerType") == 0)
        return !fc_is_one_of(fc_iri_local(text), anyone);
    if (strcmp(name, "billingIncrement") == 0)
        return strcmp(text, "1") != 0;
    return true;
}

void fc_desc_read_conditions(struct fc_describer *describer, const struct fc_desc_node *node,
                             struct fc_charge *charge, bool is_duration_in_unit)
{
    const struct reader reader = {describer, node, charge, &charge->conditions};
    const bool is_offer = node == describer->subject;
    read_dates(&reader, node, FC_PROP_PRICE_UNTIL, LAST_DAY);
    read_quantity_band(&reader);
    read_term(&reader);
    read_contract_terms(&reader);
    read_billing(&reader, is_duration_in_unit);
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
            fc_desc_doubt_charge(charge, &node->objects.items[i]);
}
