/* Place terms: what an entry covers, where its data is stored, and whose law it is under. A "value"
 * appears in a facet's counts, whereas an "alias" or a "filter" term only matches. The gazetteer is
 * the built-in list of cities and regions. */
#include "store/index/analyser/filter_terms.h"
#include "store/model/codes/gazetteer.h"
#include "store/model/document/country.h"
#include "store/model/document/country_set.h"
#include "store/util/ascii.h"

/* Returns the country if the text is a two-letter code in capitals, else NULL. */
static const char *country_code(const char *text)
{
    const bool is_code = fc_ascii_upper(text[0]) && fc_ascii_upper(text[1]) && text[2] == '\0';
    return is_code ? fc_country_find(fc_span_str(text)) : nullptr;
}

/* -- covered places ---------------------------------------------------------------------------- */

/* Calls `add` for each of the names in "Attiki / Αττική". */
static void for_each_name(struct fc_analyser *analyser, const char *names,
                          void (*add)(struct fc_analyser *analyser, struct fc_span name))
{
    for (struct fc_span name; fc_gazetteer_next_name(&names, &name);)
        add(analyser, name);
}

static void add_place_alias(struct fc_analyser *analyser, struct fc_span name)
{
    fc_terms_add_alias(analyser, FC_FACET_PLACE, name);
}

static void add_served_place(struct fc_analyser *analyser, struct fc_span name)
{
    char key[FC_INDEX_VALUE_BYTES];
    const size_t len = fc_facet_normalise_cached(&analyser->values, FC_FACET_PLACE, name, key);
    fc_terms_add_filter(analyser, FC_FILTER_SERVED, fc_span(key, len));
}

/* Adds what the gazetteer knows about a city or region. The entry is counted only under the place's
 * country, but filters also find it by the place's names and by the regions that contain the
 * place. */
static void add_known_place(struct fc_analyser *analyser, const struct fc_gazetteer_place *known)
{
    if (known->country)
        fc_terms_add_value(analyser, FC_FACET_PLACE, fc_span_str(known->country));
    if (known->name) {
        fc_terms_add_name(analyser, FC_FACET_PLACE, known->name, false);
        for_each_name(analyser, known->name, add_place_alias);
    }
    for (size_t i = 0; i < known->region_count; i++) {
        add_place_alias(analyser, fc_span_str(known->regions[i].code));
        for_each_name(analyser, known->regions[i].name, add_place_alias);
    }
}

/* Adds a place that the entry covers. If its first label is a country code, it is counted under
 * that instead of its name. */
static void add_covered_place(struct fc_analyser *analyser, const struct fc_description *about,
                              const struct fc_desc_value *place)
{
    const char *country =
        place->labels.count > 0 ? country_code(place->labels.items[0].text) : nullptr;
    const struct fc_gazetteer_place known =
        place->iri ? fc_gazetteer_find(place->iri) : (struct fc_gazetteer_place){};
    struct fc_desc_value without_code = *place;
    if (country) {
        fc_terms_add_value(analyser, FC_FACET_PLACE, fc_span_str(country));
        without_code.labels =
            (struct fc_desc_texts){place->labels.items + 1, place->labels.count - 1};
    }
    fc_terms_add_names(analyser, FC_FACET_PLACE, &without_code, about->language, !country);
    add_known_place(analyser, &known);

    /* A service that is offered in Germany should also be found by a search for Berlin. Its places
     * therefore get FC_FILTER_SERVED terms too, which a search looks up for the regions around the
     * place that it wants. */
    if (strcmp(about->kind, "service") != 0)
        return;
    for (uint32_t i = 0; i < place->labels.count; i++) {
        const struct fc_span label = fc_span_str(place->labels.items[i].text);
        const char *group = fc_country_of_site(label);
        /* Any name of the EEA is stored as "EEA", which is what searches look up. */
        add_served_place(analyser, group && strcmp(group, "EEA") == 0 ? fc_span_str(group) : label);
    }
    for_each_name(analyser, known.name, add_served_place);
}

/* -- sets of countries ------------------------------------------------------------------------- */

/* Adds the terms for the filter `hosting-only` or `jurisdiction-only`. The entry is counted under
 * each single country or group that contains all its countries: {DE} under DE, EU and EEA, but
 * {DE, NO} only under EEA. */
static void add_country_set(struct fc_analyser *analyser, enum fc_facet facet,
                            struct fc_desc_strings codes)
{
    if (codes.count == 0)
        return;
    const char *const supersets[] = {codes.items[0], "EU", "EEA"};
    for (uint32_t i = 0; i < codes.count; i++)
        fc_terms_add_filter(analyser, facet, fc_span_str(codes.items[i]));
    for (size_t i = 0; i < sizeof supersets / sizeof supersets[0]; i++)
        if (fc_countries_are_in(codes.items, codes.count, supersets[i]))
            fc_terms_add_value(analyser, facet, fc_span_str(supersets[i]));
}

/* Adds the sites where the entry's data is stored. A site is a country code or a free-text name. */
static void add_hosting(struct fc_analyser *analyser, const struct fc_description *about)
{
    const struct fc_desc_strings sites = about->hosting;
    for (uint32_t i = 0; i < sites.count; i++) {
        if (country_code(sites.items[i])) {
            fc_terms_add_value(analyser, FC_FACET_HOSTING, fc_span_str(sites.items[i]));
            continue;
        }
        fc_terms_add_name(analyser, FC_FACET_HOSTING, sites.items[i], true);
        if (fc_country_find_by_name(
                fc_span_str(sites.items[i]))) /* "Europe" may well be the Union */
            fc_terms_add_alias(analyser, FC_FACET_HOSTING, fc_span_str("EU"));
    }
}

static void add_jurisdictions(struct fc_analyser *analyser,
                              struct fc_desc_jurisdictions jurisdictions)
{
    for (uint32_t i = 0; i < jurisdictions.count; i++)
        if (jurisdictions.items[i].country)
            fc_terms_add_value(analyser, FC_FACET_JURISDICTION,
                               fc_span_str(jurisdictions.items[i].country));
}

void fc_place_terms_add(struct fc_analyser *analyser, const struct fc_description *about)
{
    for (uint32_t i = 0; i < about->places.count; i++)
        add_covered_place(analyser, about, &about->places.items[i]);
    add_hosting(analyser, about);
    add_jurisdictions(analyser, about->jurisdictions);
    add_country_set(analyser, FC_FACET_HOSTING_ONLY, about->hosting_only);
    add_country_set(analyser, FC_FACET_JURISDICTION_ONLY, about->jurisdiction_only);
}
