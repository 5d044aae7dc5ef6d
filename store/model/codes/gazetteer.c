#include "store/model/codes/gazetteer.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/model/document/country.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"
#include "store/util/quick_hash.h"
#include "store/util/text/words.h"

/* A city or country in GeoNames. */
struct geoname {
    uint32_t id;
    char country[3];
    const char *name; /* NULL if the place is the country itself */
    const char *nuts; /* a city's regions of level 2, separated by a blank; may be NULL */
};

/* GeoNames numbered its first places country by country, so a range of ids implies a country. */
struct id_range {
    uint32_t first, last;
    char country[3];
};

static const struct geoname geonames_by_id[] = {
#include "places.inc"
};

static const struct id_range id_ranges[] = {
#include "place_ranges.inc"
};

/* Pairs of code and name, sorted by code. The codes include those of NUTS ("DE21"), the keys of
 * German states ("09"), and the GeoNames ids of continents. */
static const char *const regions[][2] = {
#include "regions.inc"
};

static int compare_region(const void *code, const void *row)
{
    return strcmp(code, *(const char *const *)row);
}

enum {
    CITIES = sizeof geonames_by_id / sizeof geonames_by_id[0],
    REGIONS = sizeof regions / sizeof regions[0]
};

/* The lengths of NUTS codes ("DE2", "DE21") and of the key of a German state ("09"). */
enum { NUTS_1_LEN = 3, NUTS_2_LEN = 4, STATE_KEY_LEN = 2 };

/* Returns the row of `regions` with this code, or NULL. Element 0 of a row is the code, and element
 * 1 the name. */
static const char *const *find_region(const char *code)
{
    return bsearch(code, regions, REGIONS, sizeof regions[0], compare_region);
}

static const char *region_name(const char *code)
{
    const char *const *row = find_region(code);
    return row ? row[1] : nullptr;
}

/* Adds the region whose code is the first `len` characters of `code`. */
static void add_region(struct fc_gazetteer_place *place, const char *code, size_t len)
{
    char prefix[NUTS_2_LEN + 1] = "";
    memcpy(prefix, code, strnlen(code, len));
    const char *const *row = find_region(prefix);
    if (row && place->region_count < FC_GAZETTEER_REGIONS)
        place->regions[place->region_count++] = (struct fc_gazetteer_region){row[0], row[1]};
}

/* A NUTS code begins with those of the regions around it. */
static void add_regions_around(struct fc_gazetteer_place *place, const char *code)
{
    for (size_t len = NUTS_2_LEN; len >= NUTS_1_LEN; len--)
        if (strlen(code) > len)
            add_region(place, code, len);
}

static struct fc_gazetteer_place place_of_geoname(const struct geoname *row)
{
    struct fc_gazetteer_place place = {
        .country = row->country, .name = row->name, .is_country = !row->name};
    const char *code = row->nuts;
    while (code && *code) {
        add_region(&place, code, NUTS_2_LEN);
        add_region(&place, code, NUTS_1_LEN);
        code += NUTS_2_LEN;
        if (*code == ' ')
            code++;
    }
    return place;
}

static int compare_geoname(const void *id, const void *row)
{
    unsigned long wanted = *(const unsigned long *)id;
    uint32_t found = ((const struct geoname *)row)->id;
    return (wanted > found) - (wanted < found);
}

/* `path` is what follows "geonames.org/" in an IRI, and begins with the place's id. */
static struct fc_gazetteer_place find_geoname(const char *path)
{
    unsigned long id = fc_ascii_digit(*path) ? strtoul(path, nullptr, 10) : 0;
    const struct geoname *row =
        bsearch(&id, geonames_by_id, sizeof geonames_by_id / sizeof geonames_by_id[0],
                sizeof geonames_by_id[0], compare_geoname);
    if (row)
        return place_of_geoname(row);
    for (size_t i = 0; i < sizeof id_ranges / sizeof id_ranges[0]; i++)
        if (id >= id_ranges[i].first && id <= id_ranges[i].last)
            return (struct fc_gazetteer_place){.country = id_ranges[i].country};

    /* Continents are in `regions` under their ids. Codes of two digits there are German states. */
    char code[24];
    snprintf(code, sizeof code, "%lu", id);
    return (struct fc_gazetteer_place){.name = id > 99 ? region_name(code) : nullptr};
}

struct fc_gazetteer_place fc_gazetteer_find(const char *iri)
{
    static const char geonames[] = "geonames.org/";
    /* The registers of places that are recognised by a part of their IRIs. The first match counts.
     * The IRI's last segment is the place's code, such as "DE21" or "DEU_BER". */
    static const struct {
        const char *iri_part, *country;
        /* If `country` is NULL, this many letters at the start of the last segment name it. */
        size_t country_letters;
    } registers[] = {{"/nuts/", nullptr, 2},
                     {"/authority/continent/EUROPE", "EU", 0},
                     {"/authority/continent/", nullptr, 0},
                     {"/authority/place/", nullptr, 3},
                     {"/authority/atu/", nullptr, 3},
                     {"//dcat-ap.de/def/politicalGeocoding/", "DE", 0},
                     {"//datos.gob.es/recurso/sector-publico/territorio/", "ES", 0}};

    const char *host = strstr(iri, geonames);
    if (host)
        return find_geoname(host + sizeof geonames - 1);
    for (size_t i = 0; i < sizeof registers / sizeof registers[0]; i++) {
        if (!strstr(iri, registers[i].iri_part))
            continue;
        const char *code = fc_iri_local(iri);
        const char *country = registers[i].country;
        if (!country && fc_ascii_upper(code[0]) && fc_ascii_upper(code[1]))
            country = fc_country_find(fc_span(code, strnlen(code, registers[i].country_letters)));
        struct fc_gazetteer_place place = {.country = country, .name = region_name(code)};
        /* Both a NUTS code and a German municipality's key begin with the code of the larger
         * region. */
        if (strstr(iri, "/nuts/"))
            add_regions_around(&place, code);
        else if (strstr(iri, "politicalGeocoding/") && strlen(code) > STATE_KEY_LEN &&
                 fc_ascii_digit(code[0]))
            add_region(&place, code, STATE_KEY_LEN);
        return place;
    }
    return (struct fc_gazetteer_place){};
}

bool fc_gazetteer_next_name(const char **names, struct fc_span *name)
{
    static const char separator[] = " / ";
    if (!*names)
        return false;
    const char *end = strstr(*names, separator);
    *name = end ? fc_span(*names, (size_t)(end - *names)) : fc_span_str(*names);
    *names = end ? end + strlen(separator) : nullptr;
    return true;
}

static uint64_t hash_of_name(struct fc_span name)
{
    char folded[128];
    return fc_fnv(FC_FNV_BASIS, fc_span(folded, fc_fold(name, folded, sizeof folded)));
}

/* The hashes of the names without case and accents, computed on first use and constant afterwards.
 * A region has two, for the alternatives in a name such as "Attiki / Αττική". */
static pthread_once_t hashed = PTHREAD_ONCE_INIT;
static uint64_t city_hashes[CITIES], region_hashes[REGIONS][2];

static void hash_names(void)
{
    for (size_t i = 0; i < CITIES; i++)
        city_hashes[i] =
            geonames_by_id[i].name ? hash_of_name(fc_span_str(geonames_by_id[i].name)) : 0;
    for (size_t i = 0; i < REGIONS; i++) {
        const char *names = regions[i][1];
        struct fc_span name;
        for (size_t k = 0; k < 2 && fc_gazetteer_next_name(&names, &name); k++)
            region_hashes[i][k] = hash_of_name(name);
    }
}

static bool is_nuts_code(const char *code)
{
    const size_t len = strlen(code);
    return len >= NUTS_1_LEN && len <= NUTS_2_LEN && fc_ascii_upper(code[0]) &&
           fc_ascii_upper(code[1]);
}

void fc_gazetteer_each_match(struct fc_span text,
                             void (*each)(void *ctx, const struct fc_gazetteer_place *place),
                             void *ctx)
{
    char iri[256];
    (void)snprintf(iri, sizeof iri, "%.*s", (int)text.len, (const char *)text.data);
    if (fc_iri_ok(iri)) {
        const struct fc_gazetteer_place place = fc_gazetteer_find(iri);
        each(ctx, &place);
        return;
    }

    /* The text is a name or a NUTS code. Names are compared only by their hashes. */
    const uint64_t hash = hash_of_name(text);
    pthread_once(&hashed, hash_names);
    for (size_t i = 0; i < CITIES; i++) {
        if (city_hashes[i] == hash) {
            const struct fc_gazetteer_place place = place_of_geoname(&geonames_by_id[i]);
            each(ctx, &place);
        }
    }
    const char *const *named_by_code = find_region(iri);
    for (size_t i = 0; i < REGIONS; i++) {
        const char *code = regions[i][0];
        const bool matches = region_hashes[i][0] == hash || region_hashes[i][1] == hash ||
                             regions[i] == named_by_code;
        if (matches && is_nuts_code(code)) {
            struct fc_gazetteer_place place = {.country = fc_country_find(fc_span(code, 2)),
                                               .name = regions[i][1]};
            add_regions_around(&place, code);
            each(ctx, &place);
        }
    }
}
