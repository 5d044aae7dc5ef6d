/* Ranking words: the postings of each. */
#include "store/search/run/priv.h"

const uint8_t fc_places_by_weight[FC_PLACES] = {
    FC_TIER_NAME,
    FC_TIERS + FC_TIER_NAME,
    FC_TIER_KEYWORD,
    FC_TIERS + FC_TIER_KEYWORD,
    FC_TIER_PROVIDER,
    FC_TIER_TEXT,
    FC_TIERS + FC_TIER_TEXT,
    FC_TIERS + FC_TIER_PROVIDER,
    FC_TIER_DETAIL,
    FC_TIERS + FC_TIER_DETAIL,
    FC_PLACE_NEAR,
    FC_PLACE_FAR,
};

void fc_tiers_finish(struct fc_docs *tiers[FC_TIERS])
{
    for (unsigned tier = 0; tier < FC_TIERS; tier++) {
        fc_docs_destroy(tiers[tier]);
        tiers[tier] = NULL;
    }
}

static void move(struct fc_docs **to, struct fc_docs **from)
{
    if (*to) {
        fc_docs_or(*to, *from);
        fc_docs_destroy(*from);
    } else {
        *to = *from;
    }
    *from = NULL;
}

void fc_tiers_merge(struct fc_docs *to[FC_TIERS], struct fc_docs *from[FC_TIERS])
{
    for (unsigned tier = 0; tier < FC_TIERS; tier++)
        move(&to[tier], &from[tier]);
}

void fc_tiers_demote(struct fc_docs *tiers[FC_TIERS])
{
    move(&tiers[FC_TIER_TEXT], &tiers[FC_TIER_KEYWORD]);
    move(&tiers[FC_TIER_KEYWORD], &tiers[FC_TIER_NAME]);
}

bool fc_tiers_empty(struct fc_docs *const tiers[FC_TIERS])
{
    for (unsigned tier = 0; tier < FC_TIERS; tier++)
        if (fc_docs_count(tiers[tier]) > 0)
            return false;
    return true;
}

unsigned fc_unit_place(const struct fc_unit *unit, uint32_t doc)
{
    for (unsigned order = 0; order < FC_PLACES; order++)
        if (fc_docs_has(unit->tiers[fc_places_by_weight[order]], doc))
            return fc_places_by_weight[order];
    return FC_PLACES;
}

void fc_unit_merge(struct fc_unit *unit, struct fc_unit *more)
{
    for (unsigned place = 0; place < FC_PLACES; place++)
        move(&unit->tiers[place], &more->tiers[place]);
}

/* 16 times the binary logarithm, rounded down. */
static uint32_t log16(uint64_t value)
{
    uint32_t whole = 63 - (uint32_t)__builtin_clzll(value | 1), fraction = 0;
    uint64_t mantissa = whole >= 31 ? value >> (whole - 31) : value << (31 - whole);
    for (unsigned bit = 0; bit < 4; bit++) {
        mantissa = mantissa * mantissa >> 31;
        fraction <<= 1;
        if (mantissa >> 32) {
            fraction |= 1;
            mantissa >>= 1;
        }
    }
    return 16 * whole + fraction;
}

uint32_t fc_run_rarity(const struct fc_search_run *run, const struct fc_docs *docs)
{
    uint64_t all = fc_docs_count(run->seen), having = fc_docs_count_and(docs, run->seen);
    uint32_t weight = log16(1 + all / (having + 1));
    return weight > 1000 ? 1000 : weight;
}

/* When the list is full, a rarer word replaces the most frequent one. */
static void take_place(struct fc_search_run *run, struct fc_unit *unit)
{
    uint32_t place = run->unit_count;
    if (place == FC_UNITS_MAX) {
        place = 0;
        for (uint32_t i = 1; i < FC_UNITS_MAX; i++)
            if (run->units[i].weight < run->units[place].weight)
                place = i;
        if (run->units[place].weight >= unit->weight)
            return;
        fc_unit_finish(&run->units[place]);
    } else {
        run->unit_count++;
    }
    run->units[place] = *unit;
    *unit = (struct fc_unit){0};
}

void fc_unit_finish(struct fc_unit *unit)
{
    for (unsigned tier = 0; tier < FC_PLACES; tier++)
        fc_docs_destroy(unit->tiers[tier]);
    *unit = (struct fc_unit){0};
}

static bool has_tiers(const struct fc_unit *unit)
{
    for (unsigned tier = 0; tier < FC_PLACES; tier++)
        if (unit->tiers[tier])
            return true;
    return false;
}

void fc_run_take_unit(struct fc_search_run *run, struct fc_unit *unit)
{
    unit->group = run->origin.group;
    if (has_tiers(unit))
        take_place(run, unit);
    fc_unit_finish(unit);
}
