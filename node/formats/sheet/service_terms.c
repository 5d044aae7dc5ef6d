#include "node/formats/sheet/service_terms.h"

const struct fc_code fc_service_sold_out = {.code = "sold out", .name = "Sold out"};

const struct fc_service_rule *fc_service_rule_at(size_t number)
{
    static const struct fc_service_rule rules[] = {
        {"prohibition", "sell"},   {"prohibition", "distribute"}, {"prohibition", "commercialize"},
        {"prohibition", "derive"}, {"obligation", "attribute"},   {"obligation", "compensate"},
        {"obligation", "delete"},  {"obligation", "inform"},
    };
    return number < sizeof rules / sizeof rules[0] ? &rules[number] : nullptr;
}
