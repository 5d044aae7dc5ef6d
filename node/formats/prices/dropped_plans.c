/* Plans have no identifiers. An old plan lives on in a new one with the same name, places and unit,
 * and preferably with the same minimum term and end. */
#include "node/formats/prices/dropped_plans.h"

#include "store/util/append.h"

static const struct fc_charge *main_charge_of(const struct fc_price_plan *plan)
{
    const struct fc_charge *charge = fc_price_plan_main_charge(plan).charge;
    if (charge || plan->count == 0)
        return charge;
    return plan->charges[0];
}

static bool has_place(const struct fc_price_plan *plan, const char *place)
{
    for (uint32_t i = 0; i < plan->places.count; i++)
        if (strcmp(plan->places.items[i], place) == 0)
            return true;
    return false;
}

static bool has_same_unit(const struct fc_charge *a, const struct fc_charge *b)
{
    return fc_price_compare_texts(a->unit, b->unit) == 0 &&
           fc_price_compare_texts(a->period, b->period) == 0;
}

static bool is_similar(const struct fc_price_plan *old, const struct fc_price_plan *new)
{
    const struct fc_charge *old_charge = main_charge_of(old), *new_charge = main_charge_of(new);
    if (fc_price_compare_texts(old->name, new->name) != 0 || !old_charge || !new_charge)
        return false;
    for (uint32_t i = 0; i < old->places.count; i++)
        if (!has_place(new, old->places.items[i]))
            return false;
    return has_same_unit(old_charge, new_charge);
}

static bool is_same(const struct fc_price_plan *old, const struct fc_price_plan *new)
{
    return is_similar(old, new) && fc_price_plan_min_term(old) == fc_price_plan_min_term(new) &&
           (old->days.last == INT32_MAX) == (new->days.last == INT32_MAX) &&
           (old->places.count == 0) == (new->places.count == 0) &&
           fc_price_plan_is_interruptible(old) == fc_price_plan_is_interruptible(new);
}

static bool continues_any(struct fc_price_plans before, const struct fc_price_plan *new)
{
    for (uint32_t i = 0; i < before.count; i++)
        if (is_same(&before.items[i], new))
            return true;
    return false;
}

/* Returns NULL if the plan was dropped. */
static const struct fc_price_plan *find_successor(const struct fc_price_plan *old,
                                                  struct fc_price_plans before,
                                                  struct fc_price_plans after)
{
    for (uint32_t i = 0; i < after.count; i++)
        if (is_same(old, &after.items[i]))
            return &after.items[i];
    for (uint32_t i = 0; i < after.count; i++)
        if (is_similar(old, &after.items[i]) && !continues_any(before, &after.items[i]))
            return &after.items[i];
    return nullptr;
}

static void append_charge(struct fc_buf *out, const struct fc_charge *charge)
{
    if (charge->amount)
        fc_buf_format(out, " %.40s", charge->amount);
    if (charge->currency)
        fc_buf_format(out, " %.10s", charge->currency);
    if (charge->unit)
        fc_buf_format(out, "/%.40s", charge->unit);
    if (charge->period)
        fc_buf_format(out, "/%s", charge->period);
    if (charge->type == FC_CHARGE_ONCE)
        fc_buf_text(out, " once");
}

static void begin_item(struct fc_buf *out, const char *text)
{
    if (out->len > 0)
        fc_buf_text(out, "; ");
    fc_buf_text(out, text);
}

static void append_plan(struct fc_buf *out, const struct fc_price_plan *plan)
{
    fc_buf_text(out, "the plan");
    if (plan->name)
        fc_buf_format(out, " \"%.60s\"", plan->name);
    if (plan->count > 0)
        append_charge(out, main_charge_of(plan));
    for (uint32_t i = 0; i < plan->places.count; i++)
        fc_buf_format(out, "%s%.60s", i == 0 ? " in " : ", ", plan->places.items[i]);
}

static void add_item(struct fc_buf *out, const char *condition, const struct fc_price_plan *plan)
{
    begin_item(out, condition);
    append_plan(out, plan);
}

static bool has_charge_like(const struct fc_price_plan *plan, const struct fc_charge *charge)
{
    for (uint32_t i = 0; i < plan->count; i++)
        if (plan->charges[i]->role == charge->role && plan->charges[i]->type == charge->type &&
            has_same_unit(plan->charges[i], charge))
            return true;
    return false;
}

static void list_conditions(const struct fc_price_plan *old, const struct fc_price_plan *new,
                            struct fc_buf *out)
{
    const struct fc_charge *old_charge = main_charge_of(old), *new_charge = main_charge_of(new);
    if (old_charge->conditions.tax != FC_TAX_UNSTATED &&
        new_charge->conditions.tax == FC_TAX_UNSTATED)
        add_item(out, "the tax statement of ", old);
    if (fc_price_plan_min_term(old) > 0 && fc_price_plan_min_term(new) == 0)
        add_item(out, "the minimum term of ", old);
    if (old->days.first != INT32_MIN && new->days.first == INT32_MIN)
        add_item(out, "the start date of ", old);
    if (old->days.last != INT32_MAX && new->days.last == INT32_MAX)
        add_item(out, "the end date of ", old);
    if (old_charge->is_from && !new_charge->is_from)
        add_item(out, "the \"from\" or range of ", old);
    if (old_charge->conditions.band.basis != FC_BAND_NONE &&
        new_charge->conditions.band.basis == FC_BAND_NONE)
        add_item(out, "the tiers of ", old);
    if (fc_price_plan_is_interruptible(old) && !fc_price_plan_is_interruptible(new))
        add_item(out, "the condition \"interruptible\" of ", old);
    if (fc_price_plan_is_trial(old) && !fc_price_plan_is_trial(new))
        add_item(out, "the condition \"trial\" of ", old);
    for (uint32_t i = 0; i < old->count; i++) {
        if (old->charges[i] == old_charge || has_charge_like(new, old->charges[i]))
            continue;
        begin_item(out, "the charge");
        append_charge(out, old->charges[i]);
        fc_buf_text(out, " of ");
        append_plan(out, old);
    }
}

void fc_dropped_plans_list(struct fc_price_plans before, struct fc_price_plans after,
                           struct fc_buf *out)
{
    for (uint32_t i = 0; i < before.count; i++) {
        const struct fc_price_plan *old = &before.items[i];
        const struct fc_price_plan *new = find_successor(old, before, after);
        if (new)
            list_conditions(old, new, out);
        else
            add_item(out, "", old);
    }
}
