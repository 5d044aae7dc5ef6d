/* Units: the query words that affect ranking, each with its weight and its documents. A tier is a
 * field of a document, such as its name. A unit has a set of documents for each "place" where the
 * word can match: in each tier as itself, in each tier as a synonym (FC_TIERS + tier), or as a
 * related concept in the name (FC_PLACE_NEAR) or elsewhere (FC_PLACE_FAR). The functions are
 * declared in priv.h. */
#include "store/search/run/priv.h"

/* The places, best first. A word counts only in the first of them that has the document. */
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
        tiers[tier] = nullptr;
    }
}

static void move_docs(struct fc_docs **to, struct fc_docs **from)
{
    if (*to) {
        fc_docs_or(*to, *from);
        fc_docs_destroy(*from);
    } else {
        *to = *from;
    }
    *from = nullptr;
}

void fc_tiers_merge(struct fc_docs *to[FC_TIERS], struct fc_docs *from[FC_TIERS])
{
    for (unsigned tier = 0; tier < FC_TIERS; tier++)
        move_docs(&to[tier], &from[tier]);
}

/* Lowers the rank of matches: keywords count as text, and names as keywords. */
void fc_tiers_demote(struct fc_docs *tiers[FC_TIERS])
{
    move_docs(&tiers[FC_TIER_TEXT], &tiers[FC_TIER_KEYWORD]);
    move_docs(&tiers[FC_TIER_KEYWORD], &tiers[FC_TIER_NAME]);
}

bool fc_tiers_empty(struct fc_docs *const tiers[FC_TIERS])
{
    for (unsigned tier = 0; tier < FC_TIERS; tier++)
        if (fc_docs_count(tiers[tier]) > 0)
            return false;
    return true;
}

/* Returns the best place in which the document has the word, or FC_PLACES if there is none. */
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
        move_docs(&unit->tiers[place], &more->tiers[place]);
    move_docs(&unit->alike, &more->alike);
}

struct fc_docs *fc_unit_matches(const struct fc_unit *unit)
{
    struct fc_docs *docs = fc_docs_or_of(unit->tiers, FC_TIERS + FC_TIER_DETAIL);
    if (docs)
        fc_docs_or(docs, unit->alike);
    return docs;
}

/* 16 times the binary logarithm, rounded down. The mantissa is in [1, 2), with 31 fractional bits;
 * each squaring yields one more bit of the result. */
static uint32_t log2_sixteenths(uint64_t value)
{
    uint32_t integer = 63 - (uint32_t)__builtin_clzll(value | 1), fraction = 0;
    uint64_t mantissa = integer >= 31 ? value >> (integer - 31) : value << (31 - integer);
    for (unsigned bit = 0; bit < 4; bit++) {
        mantissa = mantissa * mantissa >> 31;
        fraction <<= 1;
        if (mantissa >> 32) {
            fraction |= 1;
            mantissa >>= 1;
        }
    }
    return 16 * integer + fraction;
}

/* The inverse document frequency of a word that `docs` have, among the visible (`seen`)
 * documents. */
uint32_t fc_run_rarity(const struct fc_search_run *run, const struct fc_docs *docs)
{
    uint64_t all = fc_docs_count(run->seen), with_word = fc_docs_count_and(docs, run->seen);
    uint32_t weight = log2_sixteenths(1 + all / (with_word + 1));
    return weight > 1000 ? 1000 : weight;
}

/* Moves the unit into `run->units`. If that array is full, the unit replaces the one with the
 * lowest weight, provided that its own weight is higher. */
static void insert_unit(struct fc_search_run *run, struct fc_unit *unit)
{
    uint32_t slot = run->unit_count;
    if (slot == FC_UNITS_MAX) {
        slot = 0;
        for (uint32_t i = 1; i < FC_UNITS_MAX; i++)
            if (run->units[i].weight < run->units[slot].weight)
                slot = i;
        if (run->units[slot].weight >= unit->weight)
            return;
        fc_unit_finish(&run->units[slot]);
    } else {
        run->unit_count++;
    }
    run->units[slot] = *unit;
    *unit = (struct fc_unit){};
}

void fc_unit_finish(struct fc_unit *unit)
{
    for (unsigned place = 0; place < FC_PLACES; place++)
        fc_docs_destroy(unit->tiers[place]);
    fc_docs_destroy(unit->alike);
    *unit = (struct fc_unit){};
}

static bool has_any_set(const struct fc_unit *unit)
{
    for (unsigned place = 0; place < FC_PLACES; place++)
        if (unit->tiers[place])
            return true;
    return false;
}

/* Lets a word take part in ranking, under the number (`group`) of the current word or phrase. The
 * unit's sets are taken over or freed. */
void fc_run_take_unit(struct fc_search_run *run, struct fc_unit *unit)
{
    unit->group = run->origin.group;
    if (has_any_set(unit))
        insert_unit(run, unit);
    fc_unit_finish(unit);
}
