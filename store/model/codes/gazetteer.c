#include "store/model/codes/gazetteer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/model/document/country.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

struct named {
    uint32_t id;
    char country[3];
    const char *name; /* NULL: the country itself */
};
/* GeoNames numbered its first places country by country. */
struct block {
    uint32_t first, last;
    char country[3];
};

static const struct named named[] = {
#include "places.inc"
};
static const struct block blocks[] = {
#include "place_ranges.inc"
};

static const char *const regions[][2] = {
#include "regions.inc"
};

static int compare_region(const void *code, const void *row)
{
    return strcmp(code, *(const char *const *)row);
}

static const char *region_name(const char *code)
{
    const char *const *row = bsearch(code, regions, sizeof regions / sizeof regions[0],
                                     sizeof regions[0], compare_region);
    return row ? row[1] : NULL;
}

static int compare_named(const void *id, const void *row)
{
    unsigned long wanted = *(const unsigned long *)id;
    uint32_t found = ((const struct named *)row)->id;
    return (wanted > found) - (wanted < found);
}

static struct fc_gazetteer_place find_geoname(const char *path)
{
    unsigned long id = fc_ascii_digit(*path) ? strtoul(path, NULL, 10) : 0;
    const struct named *row =
        bsearch(&id, named, sizeof named / sizeof named[0], sizeof named[0], compare_named);
    if (row)
        return (struct fc_gazetteer_place){row->country, row->name, !row->name};
    for (size_t i = 0; i < sizeof blocks / sizeof blocks[0]; i++)
        if (id >= blocks[i].first && id <= blocks[i].last)
            return (struct fc_gazetteer_place){.country = blocks[i].country};
    char code[24];
    snprintf(code, sizeof code, "%lu", id);
    return (struct fc_gazetteer_place){.name = id > 99 ? region_name(code) : NULL};
}

struct fc_gazetteer_place fc_gazetteer_find(const char *iri)
{
    static const char geonames[] = "geonames.org/";
    static const struct {
        const char *part, *country;
        size_t letters; /* without `country`: so many at the start of the last segment name it */
    } registers[] = {{"/nuts/", NULL, 2},
                     {"/authority/continent/EUROPE", "EU", 0},
                     {"/authority/continent/", NULL, 0},
                     {"/authority/place/", NULL, 3},
                     {"/authority/atu/", NULL, 3},
                     {"//dcat-ap.de/def/politicalGeocoding/", "DE", 0},
                     {"//datos.gob.es/recurso/sector-publico/territorio/", "ES", 0}};
    const char *host = strstr(iri, geonames);
    if (host)
        return find_geoname(host + sizeof geonames - 1);
    for (size_t i = 0; i < sizeof registers / sizeof registers[0]; i++) {
        if (!strstr(iri, registers[i].part))
            continue;
        const char *code = fc_iri_local(iri);
        const char *country = registers[i].country;
        if (!country && fc_ascii_upper(code[0]) && fc_ascii_upper(code[1]))
            country = fc_country_find(fc_span(code, strnlen(code, registers[i].letters)));
        return (struct fc_gazetteer_place){.country = country, .name = region_name(code)};
    }
    return (struct fc_gazetteer_place){0};
}
