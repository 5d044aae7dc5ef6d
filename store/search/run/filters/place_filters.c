/* Filters on places: any of an entry's places, all of them, and where a service is offered. */
#include "store/index/analyser/filter_values.h"
#include "store/model/codes/gazetteer.h"
#include "store/model/document/country.h"
#include "store/model/document/country_set.h"
#include "store/search/run/priv.h"

/* Returns the code of the country, or group of countries, that the text names. Returns NULL for
 * anything else, including a region's code. Callers still look up the text itself, because a town
 * may have the same name. */
static const char *find_country(enum fc_facet facet, struct fc_span text)
{
    const struct fc_span name = fc_facet_text(facet, text);
    /* Up to three bytes are read as a code, and more as a name. If that fails, fc_country_of_site
     * is asked, because it also knows the EEA. Its other answers are ignored. */
    const char *country = name.len <= 3 ? fc_country_find(name) : fc_country_find_by_name(name);
    const char *group = country ? nullptr : fc_country_of_site(name);
    return group && strcmp(group, "EEA") == 0 ? group : country;
}

/* -- services offered in an enclosing place ---------------------------------------------------- */

struct service_lookup {
    struct fc_search_run *run;
    struct fc_docs *docs;
    enum fc_err err; /* the first error */
};

/* Adds the services that state this place as an area in which they are offered. */
static void add_served(struct service_lookup *lookup, struct fc_span name)
{
    char key[FC_INDEX_VALUE_BYTES];
    const size_t len = fc_index_facet_value(FC_FACET_PLACE, name, key);
    if (lookup->err == FC_OK)
        lookup->err =
            fc_run_filter_term(lookup->run, FC_FILTER_SERVED, fc_span(key, len), lookup->docs);
}

/* Adds the services that are offered in the country, in a group that it belongs to, or
 * everywhere. */
static void add_served_in_country(struct service_lookup *lookup, const char *country)
{
    static const char *const groups[] = {"EU", "EEA"};
    static const char *const everywhere[] = {"worldwide", "global", "world"};
    add_served(lookup, fc_span_str(country));
    for (size_t i = 0; i < sizeof groups / sizeof groups[0]; i++)
        if (fc_country_is_in(country, groups[i]))
            add_served(lookup, fc_span_str(groups[i]));
    for (size_t i = 0; i < sizeof everywhere / sizeof everywhere[0]; i++)
        add_served(lookup, fc_span_str(everywhere[i]));
}

/* Adds the services that are offered in the country or in any region that contains `place`. */
static void add_served_in_enclosing(void *ctx, const struct fc_gazetteer_place *place)
{
    if (place->country)
        add_served_in_country(ctx, place->country);
    for (size_t i = 0; i < place->region_count; i++) {
        const char *names = place->regions[i].name;
        for (struct fc_span name; fc_gazetteer_next_name(&names, &name);)
            add_served(ctx, name);
    }
}

/* Adds the services that are offered in a region, country or group that contains the place. Only
 * the places that a service itself states count; otherwise "Brittany" would find a service for
 * Toulouse, because both are in France. */
static enum fc_err add_enclosing_services(struct fc_search_run *run, struct fc_span text,
                                          const char *country, struct fc_docs *docs)
{
    struct service_lookup lookup = {run, docs, FC_OK};
    if (country)
        add_served_in_country(&lookup, country);
    else
        fc_gazetteer_each_match(text, add_served_in_enclosing, &lookup);
    return lookup.err;
}

/* Adds the documents that have the place among the facet's values. A group such as the EU also
 * matches each of its members. */
enum fc_err fc_run_any_place(struct fc_search_run *run, enum fc_facet facet, struct fc_span text,
                             struct fc_docs *docs)
{
    const char *country = find_country(facet, text);
    enum fc_err err = fc_run_named_value(run, facet, text, docs);
    for (size_t i = 0; err == FC_OK && country; i++) {
        const char *member = fc_country_part(country, i);
        if (!member)
            break;
        err = fc_run_item(run, (uint8_t)(FC_TAG_FACET + facet), fc_span_str(member), docs);
    }
    const struct fc_town town =
        facet == FC_FACET_HOSTING && !country ? fc_town_find(text, nullptr) : (struct fc_town){};
    if (err == FC_OK && town.country)
        err = fc_run_named_value(run, facet, town.name, docs);
    if (err == FC_OK && facet == FC_FACET_PLACE)
        err = add_enclosing_services(run, text, country, docs);
    return err;
}

/* -- all of an entry's countries --------------------------------------------------------------- */

/* Whether an index term, which is a country code, is in the struct fc_country_set `set`. */
static bool is_inside(struct fc_span term, const void *set)
{
    char code[4] = "";
    if (term.len < sizeof code)
        memcpy(code, term.data, term.len);
    return fc_country_set_has(set, code);
}

static bool is_outside(struct fc_span term, const void *set)
{
    return !is_inside(term, set);
}

struct wanted_set {
    enum fc_query_field field;
    struct fc_country_set countries;
};

/* Adds the documents that have a country inside the set and none outside. Only those whose
 * countries are all known have terms of this facet. */
static enum fc_err add_within(struct fc_search_run *run, const void *ctx, struct fc_docs *docs)
{
    const struct wanted_set *wanted = ctx;
    const uint8_t kind = (uint8_t)fc_field_facet(wanted->field);
    struct fc_docs *inside = fc_docs_create(), *outside = fc_docs_create();
    enum fc_err err = FC_E_NOMEM;
    if (inside && outside)
        err = fc_run_tested_terms(run, kind, is_inside, &wanted->countries, inside);
    if (err == FC_OK)
        err = fc_run_tested_terms(run, kind, is_outside, &wanted->countries, outside);
    if (err == FC_OK) {
        fc_docs_minus(inside, outside);
        fc_docs_or(docs, inside);
    }
    fc_docs_destroy(inside);
    fc_docs_destroy(outside);
    return err;
}

static enum fc_err add_cached_within(struct fc_search_run *part, const void *ctx,
                                     struct fc_docs *docs)
{
    const struct wanted_set *wanted = ctx;
    uint8_t key[1 + sizeof wanted->countries] = {(uint8_t)wanted->field};
    memcpy(key + 1, &wanted->countries, sizeof wanted->countries);
    return fc_run_cached_filter(part, fc_span(key, sizeof key), add_within, wanted, docs);
}

/* Adds the documents whose countries all lie in the set that the terms make together. The terms are
 * all of one field. */
enum fc_err fc_run_only_places(struct fc_search_run *run, const struct fc_query_term *terms,
                               size_t count, struct fc_docs *docs)
{
    struct wanted_set wanted = {.field = terms[0].field};
    /* A value that is not a country can be ignored, because that only makes the filter stricter. */
    for (size_t i = 0; i < count; i++)
        (void)fc_country_set_read(&wanted.countries, fc_run_value(run, &terms[i]));
    return fc_run_gather(run, add_cached_within, &wanted, docs);
}
