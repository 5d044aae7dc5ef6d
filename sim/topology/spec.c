#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/topology/construction.h"
#include "sim/topology/europe.h"
#include "sim/topology/priv.h"
#include "store/util/config/quantity.h"

static const struct {
    const char *name, *summary;
} kinds[FC_TOPOLOGY_KINDS] = {
    [FC_TOPOLOGY_WHOLE] = {"whole", "any pair can connect; one latency for all"},
    [FC_TOPOLOGY_MAP] = {"map", "any pair can connect; locations in Europe"},
    [FC_TOPOLOGY_RING] = {"ring", "each node is linked to its two neighbours"},
    [FC_TOPOLOGY_TORUS] = {"torus", "a grid that wraps around in both directions"},
    [FC_TOPOLOGY_STAR] = {"star", "all nodes are linked to the first"},
    [FC_TOPOLOGY_ERDOS_RENYI] = {"erdos-renyi", "random edges, by probability or by number"},
    [FC_TOPOLOGY_REGULAR] = {"regular", "random, with the same degree for each node"},
    [FC_TOPOLOGY_BARABASI_ALBERT] = {"barabasi-albert",
                                     "preferential attachment to high-degree nodes"},
    [FC_TOPOLOGY_WATTS_STROGATZ] = {"watts-strogatz", "a ring lattice with some links rewired"},
    [FC_TOPOLOGY_TWO_TIER] = {"two-tier", "country hubs, with members linked to their hub"},
};

#define BIT(kind) (1u << FC_TOPOLOGY_##kind)
enum {
    ALL = (1 << FC_TOPOLOGY_KINDS) - 1,
    FALLS_APART =
        1 << FC_TOPOLOGY_ERDOS_RENYI | 1 << FC_TOPOLOGY_REGULAR | 1 << FC_TOPOLOGY_WATTS_STROGATZ,
};
#define AT(member) offsetof(struct fc_topology_spec, member)
const struct fc_topology_param fc_topology_params[] = {
    {"nodes", "N", "Number of nodes (default: 100)", ALL, FC_TOPOLOGY_COUNT, AT(nodes), 1,
     FC_TOPOLOGY_NODES_MAX},
    {"latency", "TIME",
     "One-way latency: a fixed value such as 10ms, a uniform range such as 5ms..80ms, or map to "
     "derive it from distances",
     ALL, FC_TOPOLOGY_LATENCY, AT(latency)},
    {"inflation", "X",
     "Ratio of fibre length to great-circle distance, for map latencies (default: 1.5)",
     ALL, FC_TOPOLOGY_FACTOR, AT(latency.inflation_permille)},
    {"hop", "TIME",
     "Delay added to each map latency for routers and the last mile (default: 1ms)", ALL,
     FC_TOPOLOGY_TIME, AT(latency.hop_us)},
    {"countries", "LIST",
     "Countries in which to place nodes, such as DE,FR,PT. EU stands for the 27 member states "
     "(default: all 32 countries of the map)", ALL,
     FC_TOPOLOGY_COUNTRIES, AT(countries)},
    {"hubs", "N",
     "Hubs per country. The default is 0 on a map, and 1 in a two-tier topology",
     BIT(MAP) | BIT(TWO_TIER),
     FC_TOPOLOGY_COUNT, AT(hubs), 0, 1000},
    {"hub-degree", "K",
     "Number of links from each hub to other hubs. The default, 0, links it to all of them",
     BIT(TWO_TIER),
     FC_TOPOLOGY_COUNT, AT(hub_degree), 0, 10000},
    {"rows", "N",
     "Number of rows, which must divide the number of nodes. By default, the grid is as nearly "
     "square as possible", BIT(TORUS),
     FC_TOPOLOGY_COUNT, AT(rows), 1, FC_TOPOLOGY_NODES_MAX},
    {"probability", "P",
     "In an Erdos-Renyi graph, the probability of each edge, by default 2 ln(n) / n for n sites. "
     "In a Watts-Strogatz graph, the probability of rewiring each end of an edge, by default 0.1",
     BIT(ERDOS_RENYI) | BIT(WATTS_STROGATZ), FC_TOPOLOGY_SHARE, AT(probability)},
    {"edges", "M", "Exact number of edges, instead of a probability", BIT(ERDOS_RENYI),
     FC_TOPOLOGY_WIDE, AT(edges), 1, FC_TOPOLOGY_EDGES_MAX},
    {"degree", "K",
     "Links per node, by default 4. In a Watts-Strogatz graph, this is the number before "
     "rewiring, and it must be even",
     BIT(REGULAR) | BIT(WATTS_STROGATZ), FC_TOPOLOGY_COUNT, AT(degree), 1, 10000},
    {"edges-per-node", "M", "Edges added by each new node, by default 3", BIT(BARABASI_ALBERT),
     FC_TOPOLOGY_COUNT, AT(edges_per_node), 1, 10000},
    {"giant", "yes|no",
     "If the graph is disconnected, keep its largest component instead of generating another "
     "graph",
     FALLS_APART, FC_TOPOLOGY_FLAG, AT(giant)},
    {0},
};

const char *fc_topology_kind_name(enum fc_topology_kind kind)
{
    return kinds[kind].name;
}

const char *fc_topology_kind_summary(enum fc_topology_kind kind)
{
    return kinds[kind].summary;
}

enum fc_err fc_topology_kind_find(const char *name, enum fc_topology_kind *kind)
{
    for (int i = 0; i < FC_TOPOLOGY_KINDS; i++)
        if (strcmp(kinds[i].name, name) == 0) {
            *kind = (enum fc_topology_kind)i;
            return FC_OK;
        }
    return FC_E_MISSING;
}

void fc_topology_spec_init(struct fc_topology_spec *spec, enum fc_topology_kind kind)
{
    bool on_map = kind == FC_TOPOLOGY_MAP || kind == FC_TOPOLOGY_TWO_TIER;
    *spec = (struct fc_topology_spec){
        .kind = kind,
        .nodes = 100,
        .latency = {.kind = on_map ? FC_LATENCY_MAP : FC_LATENCY_CONSTANT,
                    .min_us = 10000,
                    .max_us = 10000,
                    .inflation_permille = 1500,
                    .hop_us = 1000},
        .probability = kind == FC_TOPOLOGY_WATTS_STROGATZ ? 0.1 : -1,
        .degree = 4,
        .edges_per_node = 3,
        .hubs = kind == FC_TOPOLOGY_TWO_TIER ? 1 : 0,
    };
}

/* -- values ----------------------------------------------------------------------------------- */

static bool read_quantity(enum fc_quantity_kind kind, const char *text, uint32_t min, uint32_t max,
                          uint32_t *out)
{
    uint64_t value;
    enum fc_quantity_syntax syntax =
        kind == FC_QUANTITY_COUNT ? FC_QUANTITY_INTEGER : FC_QUANTITY_DECIMAL;
    if (fc_quantity_read(kind, syntax, text, max, &value) != FC_OK || value < min)
        return false;
    *out = (uint32_t)value;
    return true;
}

static bool read_time(const char *text, uint32_t min_us, uint32_t *us)
{
    return read_quantity(FC_QUANTITY_DURATION, text, min_us, FC_TOPOLOGY_LATENCY_MAX_US, us);
}

/* "map", "10ms" or "5ms..80ms" */
static bool read_latency(const char *text, struct fc_latency *latency)
{
    const char *dots = strstr(text, "..");
    char first[64];
    if (strcmp(text, "map") == 0) {
        latency->kind = FC_LATENCY_MAP;
        return true;
    }
    latency->kind = dots ? FC_LATENCY_UNIFORM : FC_LATENCY_CONSTANT;
    snprintf(first, sizeof first, "%.*s", dots ? (int)(dots - text) : 0, text);
    return read_time(dots ? first : text, 1, &latency->min_us) &&
           read_time(dots ? dots + 2 : text, latency->min_us, &latency->max_us);
}

static bool read_probability(const char *text, double *out)
{
    char *end;
    if ((*text < '0' || *text > '9') && *text != '.')
        return false;
    if (text[0] == '0' && (text[1] == 'x' || text[1] == 'X'))
        return false;
    *out = strtod(text, &end);
    return *end == 0 && *out >= 0 && *out <= 1;
}

static enum fc_err read_countries(const char *text, struct fc_topology_spec *spec,
                                  struct fc_topology_fault *fault)
{
    if (strcmp(text, "EU") == 0)
        text = "AT,BE,BG,CY,CZ,DE,DK,EE,ES,FI,FR,GR,HR,HU,IE,IT,LT,LU,LV,MT,NL,PL,PT,RO,SE,SI,SK";
    size_t len = strlen(text);
    bool fine = len < sizeof spec->countries && len % 3 == 2;
    for (size_t i = 0; fine && i < len; i++)
        fine = i % 3 == 2 ? text[i] == ',' : text[i] >= 'A' && text[i] <= 'Z';
    if (!fine)
        return fc_topology_fail(fault, FC_E_FORMAT,
                                "countries must be a list of codes like DE,FR,PT, not '%.40s'",
                                text);
    for (size_t i = 0; i < len; i += 3) {
        if (!fc_europe_has(text + i))
            return fc_topology_fail(fault, FC_E_FORMAT, "the map has no country '%.2s'", text + i);
        for (size_t j = 0; j < i; j += 3)
            if (strncmp(text + j, text + i, 2) == 0)
                return fc_topology_fail(fault, FC_E_FORMAT, "countries lists %.2s twice", text + i);
    }
    memcpy(spec->countries, text, len + 1);
    return FC_OK;
}

static bool read_yes(const char *text, bool *out)
{
    *out = strcmp(text, "yes") == 0;
    return *out || strcmp(text, "no") == 0;
}

static const struct fc_topology_param *find_param(const char *name)
{
    const struct fc_topology_param *param = fc_topology_params;
    while (param->name && strcmp(param->name, name) != 0)
        param++;
    return param->name ? param : NULL;
}

static bool read_value(const struct fc_topology_param *param, uint64_t min, const char *text,
                       struct fc_topology_spec *spec)
{
    void *at = (uint8_t *)spec + param->offset;
    switch (param->type) {
    case FC_TOPOLOGY_COUNT:
        return read_quantity(FC_QUANTITY_COUNT, text, (uint32_t)min, (uint32_t)param->max, at);
    case FC_TOPOLOGY_WIDE:
        return fc_number_read(text, param->max, at) == FC_OK && *(uint64_t *)at >= min;
    case FC_TOPOLOGY_TIME:
        return read_time(text, 0, at);
    case FC_TOPOLOGY_LATENCY:
        return read_latency(text, at);
    case FC_TOPOLOGY_FACTOR:
        return read_quantity(FC_QUANTITY_FACTOR, text, 1000, 10000, at);
    case FC_TOPOLOGY_SHARE:
        return read_probability(text, at);
    case FC_TOPOLOGY_FLAG:
        return read_yes(text, at);
    case FC_TOPOLOGY_COUNTRIES:
        break; /* tells more when it fails */
    }
    return false;
}

enum fc_err fc_topology_spec_set(struct fc_topology_spec *spec, const char *name, const char *value,
                                 struct fc_topology_fault *fault)
{
    static const char *const forms[] = {
        [FC_TOPOLOGY_TIME] = "a time up to 60s like 1ms",
        [FC_TOPOLOGY_LATENCY] = "a time from 1us to 60s like 10ms, a range like 5ms..80ms, or map",
        [FC_TOPOLOGY_FACTOR] = "a factor from 1 to 10 like 1.5",
        [FC_TOPOLOGY_SHARE] = "a number from 0 to 1",
        [FC_TOPOLOGY_FLAG] = "yes or no"};
    const struct fc_topology_param *param = find_param(name);
    if (!param)
        return fc_topology_fail(fault, FC_E_MISSING, "unknown topology parameter '%.40s'", name);
    if (!(param->kinds & 1u << spec->kind))
        return fc_topology_fail(fault, FC_E_MISSING, "%s has no parameter '%s'",
                                fc_topology_kind_name(spec->kind), name);
    if (param->type == FC_TOPOLOGY_COUNTRIES)
        return read_countries(value, spec, fault);
    /* A map may do without hubs, its two tiers may not. */
    uint64_t min = strcmp(name, "hubs") == 0 ? spec->kind == FC_TOPOLOGY_TWO_TIER : param->min;
    if (read_value(param, min, value, spec))
        return FC_OK;
    if (param->max > 0)
        return fc_topology_fail(fault, FC_E_FORMAT,
                                "%s must be a number from %u to %u, not '%.40s'", name,
                                (unsigned)min, (unsigned)param->max, value);
    return fc_topology_fail(fault, FC_E_FORMAT, "%s must be %s, not '%.40s'", name,
                            forms[param->type], value);
}
