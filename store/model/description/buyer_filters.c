#include "store/model/description/buyer_filters.h"

#include <inttypes.h>

#include "store/model/document/country_set.h"
#include "store/util/append.h"

struct fc_price_classes fc_desc_price_classes(const struct fc_description *about,
                                              const struct fc_price_period *period)
{
    const bool has_cost = period->main_charge && fc_charge_has_cost(period->main_charge);
    /* `about->free` is what the document states: yes, no or nothing. The offer is free if it says
     * so and no price contradicts that, or if any of its plans is free. */
    const bool is_free = period->has_free_plan || (about->free == FC_DESC_YES && !about->has_cost);
    return (struct fc_price_classes){.is_free = is_free || about->is_partly_free,
                                     .is_paid = has_cost || about->is_partly_free ||
                                                (about->free == FC_DESC_NO && !is_free),
                                     .is_on_request = period->is_on_request,
                                     .is_interruptible = period->has_interruptible_plan,
                                     .is_wholly_free = is_free && !has_cost};
}

struct fc_monthly fc_desc_monthly(const struct fc_description *about,
                                  const struct fc_price_period *period)
{
    if (about->flavour_count > 0) /* no price belongs to any one of them */
        return (struct fc_monthly){};
    struct fc_monthly monthly = {.is_known = about->free == FC_DESC_YES && !about->has_cost};
    if (about->plans.count > 0)
        monthly = period->monthly;
    if (about->attributes) {
        const struct fc_attribute_value *disk = &about->attributes->of[FC_ATTRIBUTE_DISK];
        monthly.lacks_disk = disk->is_known && disk->steps == 0;
    }
    return monthly;
}

bool fc_desc_has_buyer_filters(const struct fc_description *about)
{
    return strcmp(about->kind, "service") == 0 ||
           about->hosting_only.count + about->jurisdiction_only.count > 0;
}

static void add_filter(struct fc_buf *out, const char *name, const char *value)
{
    fc_buf_format(out, "%s%s:%s", out->len > 0 ? " " : "", name, value);
}

static void add_set(struct fc_buf *out, const char *name, struct fc_desc_strings codes)
{
    static const char *const groups[] = {"EU", "EEA"};
    if (codes.count == 0)
        return;
    for (size_t i = 0; i < sizeof groups / sizeof groups[0]; i++) {
        if (fc_countries_are_in(codes.items, codes.count, groups[i])) {
            add_filter(out, name, groups[i]);
            return;
        }
    }
    add_filter(out, name, codes.items[0]);
    for (uint32_t i = 1; i < codes.count; i++)
        fc_buf_format(out, ",%s", codes.items[i]);
}

static void add_certificates(struct fc_buf *out, const struct fc_description *about,
                             uint64_t now_ms)
{
    const struct fc_desc_certificates certificates = about->certificates;
    struct fc_buf added = {}; /* the addresses of schemes; there are few */
    for (uint32_t i = 0; i < certificates.count; i++) {
        const struct fc_code *scheme = certificates.items[i].scheme;
        const struct fc_code *const *known = (const struct fc_code *const *)(void *)added.data;
        bool is_new = scheme != nullptr;
        for (size_t k = 0; is_new && k < added.len / sizeof *known; k++)
            is_new = known[k] != scheme;
        if (!is_new ||
            fc_desc_certificate_state(&certificates.items[i], now_ms) != FC_VALIDITY_CURRENT ||
            fc_attestations_find_withdrawal(about->attestations, scheme, now_ms))
            continue;
        fc_buf_append(&added, (const void *)&scheme, sizeof *known);
        add_filter(out, "certified", scheme->code);
    }
    fc_buf_finish(&added);
}

static void add_monthly(struct fc_buf *out, struct fc_monthly monthly)
{
    if (!monthly.is_known || !monthly.currency)
        return;
    add_filter(out, "monthly", "");
    fc_buf_format(out, "%" PRIu64 ".%02u%s min-term:%u", monthly.cents / 100,
                  (unsigned)(monthly.cents % 100), monthly.currency,
                  (unsigned)monthly.min_term_months);
}

static void add_attributes(struct fc_buf *out, const struct fc_attribute_values *values)
{
    char text[FC_ATTRIBUTE_TEXT_BYTES];
    for (unsigned i = 0; values && i < FC_ATTRIBUTES; i++)
        if (values->of[i].is_known)
            add_filter(out, fc_attributes[i].name,
                       fc_attribute_text((enum fc_attribute)i, &values->of[i], text));
}

/* For one offer, what store/search/run/filters/on_sale.c decides for all at once. */
static const char *lifecycle_at(const struct fc_description *about, enum fc_status status,
                                uint64_t now_ms)
{
    if (about->lifecycle)
        return about->lifecycle->code;
    if (status == FC_STATUS_ENDED || status == FC_STATUS_REVOKED ||
        fc_service_is_gone(about->service_status) ||
        fc_desc_period_state(about->valid_from, about->valid_until, now_ms) != FC_VALIDITY_CURRENT)
        return "unavailable";
    return "current";
}

void fc_desc_buyer_filters(const struct fc_description *about, enum fc_status status,
                           uint64_t now_ms, struct fc_buf *out)
{
    const struct fc_price_period *period = fc_price_period_on(about->prices, fc_day_of(now_ms));
    const struct fc_price_classes price = fc_desc_price_classes(about, period);
    add_attributes(out, about->attributes);
    add_set(out, "hosting-only", about->hosting_only);
    add_set(out, "jurisdiction-only", about->jurisdiction_only);
    add_certificates(out, about, now_ms);
    if (price.is_free)
        add_filter(out, "price", "free");
    if (price.is_paid)
        add_filter(out, "price", "paid");
    if (price.is_on_request)
        add_filter(out, "price", "on-request");
    if (price.is_interruptible)
        add_filter(out, "price", "interruptible");
    add_monthly(out, fc_desc_monthly(about, period));
    for (uint32_t i = 0; i < about->categories.count; i++)
        add_filter(out, "category", about->categories.items[i].code->code);
    if (fc_desc_has_exit_terms(about))
        add_filter(out, "exit", "stated");
    add_filter(out, "lifecycle", lifecycle_at(about, status, now_ms));
}
