/* Turns the nodes as the file listed them into the topology's sites. A site has a unique name. It
 * may also have an ISO country code, valid coordinates, and another site as its hub. */
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/import/builder.h"
#include "store/model/document/country.h"
#include "store/util/ascii.h"
#include "store/util/text.h"

static const char *text_of(const struct fc_builder *builder, size_t node, enum fc_role role)
{
    return builder->nodes[node].text[role - FC_ROLE_NAME];
}

/* -- names ------------------------------------------------------------------------------------ */

/* Writes as much of `label` as fits, made printable, and then `suffix`. */
static void compose_name(char name[FC_TOPOLOGY_NAME_MAX], const char *label, const char *suffix)
{
    char cut[FC_TOPOLOGY_NAME_MAX];
    size_t len = fc_utf8_fit(fc_span_str(label), sizeof cut - 1 - strlen(suffix));
    memcpy(cut, label, len);
    cut[len] = 0;
    fc_import_make_printable(cut);
    struct fc_span trimmed = fc_ascii_trim(fc_span_str(cut));
    if (trimmed.len == 0)
        trimmed = fc_span_str("n");
    memcpy(name, trimmed.data, trimmed.len);
    memcpy(name + trimmed.len, suffix, strlen(suffix) + 1);
}

/* Adds the node to `names`, which maps each name to the first node that has it. Returns false if
 * the name is taken. */
static bool claim_name(struct fc_builder *builder, struct fc_hash_map *names, uint32_t node)
{
    struct fc_span name = fc_span_str(builder->out->sites[node].name);
    if (fc_hash_map_get(names, name))
        return false;
    fc_builder_check_alloc(builder, fc_hash_map_add(names, name, &node, sizeof node) == FC_OK);
    return true;
}

/* Makes a name unique by appending "-2", "-3" and so on. If node n was the first with that name,
 * `suffixes_used[n]` counts the suffixes tried so far, so that the next duplicate continues from
 * there. */
static void rename_site(struct fc_builder *builder, struct fc_hash_map *names, uint32_t node,
                        uint32_t *suffixes_used)
{
    char *name = builder->out->sites[node].name, label[FC_TOPOLOGY_NAME_MAX], suffix[16];
    const uint32_t *first_node = fc_hash_map_get(names, fc_span_str(name));
    uint32_t *used = &suffixes_used[*first_node];
    memcpy(label, name, sizeof label);
    do {
        (*used)++;
        snprintf(suffix, sizeof suffix, "-%u", *used + 1);
        compose_name(name, label, suffix);
    } while (!claim_name(builder, names, node));
}

static void name_sites(struct fc_builder *builder, struct fc_hash_map *names)
{
    struct fc_site *sites = builder->out->sites;
    uint64_t changed = 0, renamed = 0;
    const char *changed_example = "", *renamed_example = "";
    uint32_t *suffixes_used = calloc(builder->node_count, sizeof *suffixes_used);
    if (!fc_builder_check_alloc(builder, suffixes_used != nullptr))
        return;

    for (uint32_t i = 0; i < builder->node_count; i++) {
        const char *label = text_of(builder, i, FC_ROLE_NAME);
        if (!label)
            label = text_of(builder, i, FC_ROLE_ID);
        if (label)
            compose_name(sites[i].name, label, "");
        else
            snprintf(sites[i].name, sizeof sites[i].name, "n%u", i + 1);
        if (label && strcmp(label, sites[i].name) != 0 && changed++ == 0)
            changed_example = sites[i].name;
        claim_name(builder, names, i);
    }

    /* Duplicates are renamed last, so that they cannot take a name that is in the file. */
    for (uint32_t i = 0; i < builder->node_count && builder->err == FC_OK; i++) {
        if (*(const uint32_t *)fc_hash_map_get(names, fc_span_str(sites[i].name)) == i)
            continue; /* this node is the first with its name */
        rename_site(builder, names, i, suffixes_used);
        if (renamed++ == 0)
            renamed_example = sites[i].name;
    }
    free(suffixes_used);

    fc_builder_note(builder, "changed-names", changed,
                    "names cut to %d bytes or cleared of control characters: %" PRIu64
                    ", such as '%s'",
                    FC_TOPOLOGY_NAME_MAX - 1, changed, changed_example);
    fc_builder_note(builder, "duplicate-names", renamed,
                    "nodes renamed because another has the same name: %" PRIu64 ", such as '%s'",
                    renamed, renamed_example);
}

static void find_hubs(struct fc_builder *builder, const struct fc_hash_map *names)
{
    for (size_t i = 0; i < builder->node_count && builder->err == FC_OK; i++) {
        const char *hub = text_of(builder, i, FC_ROLE_HUB);
        const uint32_t *found = hub ? fc_hash_map_get(names, fc_span_str(hub)) : nullptr;
        builder->out->sites[i].hub = found ? *found : FC_TOPOLOGY_NONE;
        if (hub && !found)
            fc_builder_fail(builder, FC_E_FORMAT, "node '%s': there is no hub '%.60s'",
                            builder->out->sites[i].name, hub);
    }
}

/* -- countries -------------------------------------------------------------------------------- */

/* Abbreviates a country's name in the style of the table of countries, and returns its code, or
 * NULL. The table has "St. Vincent & Grenadines", not "Saint Vincent and the Grenadines". */
static const char *find_abbreviated(const char *text)
{
    static const char *const forms[][2] = {
        {"Saint ", "St. "}, {"St ", "St. "}, {" and the ", " & "}, {" and ", " & "}};
    char name[128];
    size_t len = 0;
    /* Keep space for the longest replacement, which has 4 bytes. */
    while (*text && len + 4 < sizeof name) {
        size_t form = 0, count = sizeof forms / sizeof forms[0];
        while (form < count && !fc_ascii_begins(fc_span_str(text), forms[form][0]))
            form++;
        if (form == count) {
            name[len++] = *text++;
            continue;
        }
        const char *long_form = forms[form][0], *short_form = forms[form][1];
        size_t added = strlen(short_form);
        memcpy(name + len, short_form, added);
        len += added;
        text += strlen(long_form);
    }
    return fc_country_find_by_name(fc_span(name, len));
}

/* Writes the country's ISO code in upper case. Leaves `code` unchanged if the country is
 * unknown. */
static void find_country(const char *text, char code[4])
{
    /* Names in published topologies that the table of countries lacks. */
    static const char *const others[][2] = {{"Macedonia", "MK"},
                                            {"Macau", "MO"},
                                            {"Turkey", "TR"},
                                            {"Bonaire, Saint Eustatius and Saba", "BQ"}};
    const char *found = fc_country_find(fc_span_str(text));
    if (!found)
        found = find_abbreviated(text);
    /* Try without a remark in brackets, as in "Myanmar [Burma]". */
    if (!found)
        found = fc_country_find_by_name(fc_ascii_trim(fc_span(text, strcspn(text, "[("))));
    for (size_t i = 0; !found && i < sizeof others / sizeof others[0]; i++)
        if (strcmp(text, others[i][0]) == 0)
            found = others[i][1];
    if (!found && strlen(text) == 2 && fc_ascii_letter((uint8_t)text[0]) &&
        fc_ascii_letter((uint8_t)text[1]))
        found = text; /* accept any two letters, as a user-defined code */
    for (int i = 0; found && i < 2; i++)
        code[i] = (char)(found[i] & ~0x20); /* to upper case */
}

static void find_countries(struct fc_builder *builder)
{
    struct fc_hash_map cache = {}; /* a cache, because a search by name is slow */
    uint64_t unknown = 0, absent = 0;
    const char *example = "";
    for (size_t i = 0; i < builder->node_count && builder->err == FC_OK; i++) {
        const char *text = text_of(builder, i, FC_ROLE_COUNTRY);
        char *code = builder->out->sites[i].country;
        if (!text) {
            absent++;
            continue;
        }
        const char *cached = fc_hash_map_get(&cache, fc_span_str(text));
        if (cached) {
            memcpy(code, cached, 4);
        } else {
            find_country(text, code);
            fc_builder_check_alloc(builder,
                                   fc_hash_map_add(&cache, fc_span_str(text), code, 4) == FC_OK);
        }
        if (!code[0] && unknown++ == 0)
            example = text;
    }
    fc_hash_map_finish(&cache);

    fc_builder_note(builder, "unknown-countries", unknown,
                    "nodes whose country was not recognised and is dropped: %" PRIu64
                    ", such as '%.60s'; write its ISO 3166 code",
                    unknown, example);
    absent += unknown;
    if (absent < builder->node_count)
        fc_builder_note(builder, "no-country", absent,
                        "nodes without a country: %" PRIu64 " of %zu", absent, builder->node_count);
}

/* -- coordinates ------------------------------------------------------------------------------ */

static bool is_on_earth(const struct fc_raw_node *node)
{
    return fabs(node->latitude) <= 90 && fabs(node->longitude) <= 180;
}

static void place_sites(struct fc_builder *builder)
{
    /* Count the nodes that have any coordinate (`given`), those of them whose coordinates are
     * unusable (`invalid`), and those of these that have two numbers but are out of range
     * (`outside`). */
    uint64_t given = 0, invalid = 0, outside = 0;
    const char *example = "";
    for (size_t i = 0; i < builder->node_count; i++) {
        const struct fc_raw_node *node = &builder->nodes[i];
        if (isnan(node->latitude) && isnan(node->longitude))
            continue;
        given++;
        if (isfinite(node->latitude) && isfinite(node->longitude) && !is_on_earth(node))
            outside++;
        if (!is_on_earth(node) && invalid++ == 0)
            example = builder->out->sites[i].name;
    }

    /* One node out of range is probably a typing error. If there are several, and they are more
     * than a tenth, the numbers are not degrees. In a format that is also used for drawings, one is
     * enough. */
    bool many_outside = outside > 1 && outside * 10 > given;
    if (many_outside || (outside > 0 && builder->maybe_drawing)) {
        fc_builder_note(builder, "invalid-coordinates", given,
                        "all coordinates are dropped: %" PRIu64 " of %" PRIu64 " are out of range "
                        "for degrees, so they seem to be positions in a drawing",
                        outside, given);
        return;
    }
    fc_builder_note(builder, "invalid-coordinates", invalid,
                    "nodes whose coordinates are incomplete or out of range and are dropped: "
                    "%" PRIu64 ", such as '%s'",
                    invalid, example);
    if (builder->maybe_drawing)
        fc_builder_note(builder, "assumed-degrees", given,
                        "positions are assumed to be longitude and latitude in degrees");

    for (size_t i = 0; i < builder->node_count; i++) {
        struct fc_site *site = &builder->out->sites[i];
        site->placed = is_on_earth(&builder->nodes[i]);
        if (site->placed) {
            site->latitude_udeg = (int32_t)lround(builder->nodes[i].latitude * FC_UDEG);
            site->longitude_udeg = (int32_t)lround(builder->nodes[i].longitude * FC_UDEG);
        }
    }
}

void fc_import_build_sites(struct fc_builder *builder)
{
    struct fc_topology *out = builder->out;
    struct fc_hash_map names = {};
    if (builder->node_count == 0)
        fc_builder_fail(builder, FC_E_FORMAT, "the topology has no nodes");
    if (builder->err != FC_OK)
        return;
    out->sites = calloc(builder->node_count, sizeof *out->sites);
    if (!fc_builder_check_alloc(builder, out->sites != nullptr))
        return;
    out->node_count = (uint32_t)builder->node_count;

    name_sites(builder, &names);
    find_hubs(builder, &names);
    fc_hash_map_finish(&names);
    find_countries(builder);
    place_sites(builder);
}
