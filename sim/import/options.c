/* The options for reading a topology file, shared by the command line and scenarios. */
#include <stdio.h>
#include <string.h>

#include "sim/import/builder.h"
#include "sim/topology/construction.h"

const char *const fc_format_names[FC_FORMATS + 1] = {"auto",   "graphml", "gml",   "json",
                                                     "sndlib", "caida",   "snap",  "rocketfuel",
                                                     "shadow", "edges",   "matrix"};
#define FORMATS "graphml, gml, json, sndlib, caida, snap, rocketfuel, shadow, edges or matrix"

const struct fc_import_param fc_import_params[FC_IMPORT_OPTIONS] = {
    [FC_IMPORT_FORMAT] = {"format", "from", "F",
                          "Input format: " FORMATS " (default: detected from the content)"},
    [FC_IMPORT_SEPARATOR] = {"separator", "separator", "TEXT",
                             "Column separator of an edge list or matrix: any text, tab or space "
                             "(default: detected)"},
    [FC_IMPORT_LATENCY_ATTRIBUTE] = {"latency_attribute", "latency-attribute", "NAME",
                                     "Attribute, column name or column number that holds the "
                                     "latencies, or none (default: found by its name)"},
    [FC_IMPORT_LATENCY_UNIT] = {"latency_unit", "latency-unit", "UNIT",
                                "Unit of latencies that are plain numbers: ns, us, ms or s "
                                "(default: as the file says, else guessed)"},
    [FC_IMPORT_ROUND_TRIP] = {"round_trip", "round-trip", "yes|no",
                              "Whether the latencies are round-trip times, which are halved "
                              "(default: only if they are named rtt or ping)"},
    [FC_IMPORT_BANDWIDTH_ATTRIBUTE] = {"bandwidth_attribute", "bandwidth-attribute", "NAME",
                                       "Attribute, column name or column number that holds the "
                                       "link speeds, or none (default: found by its name)"},
    [FC_IMPORT_BANDWIDTH_UNIT] = {"bandwidth_unit", "bandwidth-unit", "UNIT",
                                  "Unit of link speeds that are plain numbers, such as Mbit/s "
                                  "(default: as the file says, else guessed)"},
    [FC_IMPORT_LATENCY] = {"latency", "latency", "TIME",
                           "Latency of edges that have none: 10ms, 5ms..80ms or map (default: "
                           "estimated from coordinates or lengths, else 10ms)"},
    [FC_IMPORT_INFLATION] = {"inflation", "inflation", "X",
                             "Ratio of fibre length to distance, for estimated latencies "
                             "(default: 1.5)"},
    [FC_IMPORT_HOP] = {"hop", "hop", "TIME",
                       "Delay added to each estimated latency (default: 1ms)"},
};

static const char *parse_separator(const char *value)
{
    if (strcmp(value, "tab") == 0 || strcmp(value, "\\t") == 0)
        return "\t";
    return strcmp(value, "space") == 0 ? " " : value;
}

/* Parses one of the options before FC_IMPORT_LATENCY into `out`. Returns NULL on success, or else a
 * description of the valid values, for an error message. */
static const char *parse_option(enum fc_import_option option, const char *value,
                                struct fc_import_settings *out)
{
    if (option == FC_IMPORT_FORMAT) {
        int index = fc_span_index(fc_span_str(value), fc_format_names);
        out->format = index < 0 ? FC_FORMAT_AUTO : (enum fc_format)index;
        return index < 0 ? FORMATS : nullptr;
    }
    if (option == FC_IMPORT_LATENCY_UNIT) {
        out->unit[FC_ROLE_LATENCY] = fc_attribute_parse_unit(FC_ROLE_LATENCY, value);
        return out->unit[FC_ROLE_LATENCY] > 0 ? nullptr : "ns, us, ms or s";
    }
    if (option == FC_IMPORT_BANDWIDTH_UNIT) {
        out->unit[FC_ROLE_BANDWIDTH] = fc_attribute_parse_unit(FC_ROLE_BANDWIDTH, value);
        return out->unit[FC_ROLE_BANDWIDTH] > 0 ? nullptr : "a unit like bit/s, Mbit/s or Gbit/s";
    }
    if (option == FC_IMPORT_ROUND_TRIP) {
        bool yes = strcmp(value, "yes") == 0 || strcmp(value, "true") == 0;
        out->round_trip = yes ? FC_YES : FC_NO;
        return yes || strcmp(value, "no") == 0 || strcmp(value, "false") == 0 ? nullptr
                                                                              : "yes or no";
    }
    if (option == FC_IMPORT_SEPARATOR)
        out->separator = parse_separator(value);
    else if (option == FC_IMPORT_LATENCY_ATTRIBUTE)
        out->attribute[FC_ROLE_LATENCY] = value;
    else
        out->attribute[FC_ROLE_BANDWIDTH] = value;
    return nullptr;
}

enum fc_err fc_import_settings(const struct fc_import_options *options,
                               struct fc_import_settings *out, struct fc_topology_fault *error)
{
    /* The last three options (latency, inflation and hop) share their parser and defaults with the
     * topology generators. They are therefore parsed into the spec of a generator whose latencies
     * come from the map by default. Only `spec.latency` is used. */
    struct fc_topology_spec spec;
    fc_topology_spec_init(&spec, FC_TOPOLOGY_TWO_TIER);
    *out = (struct fc_import_settings){};
    for (int i = 0; options && i < FC_IMPORT_OPTIONS; i++) {
        const char *value = options->values[i], *key = fc_import_params[i].key;
        if (!*value)
            continue;
        if (i >= FC_IMPORT_LATENCY) {
            if (fc_topology_spec_set(&spec, key, value, error) != FC_OK)
                return FC_E_FORMAT;
            out->latency_stated |= i == FC_IMPORT_LATENCY;
            continue;
        }
        const char *expected = parse_option((enum fc_import_option)i, value, out);
        if (expected)
            return fc_topology_fail(error, FC_E_FORMAT, "%s must be %s, not '%s'", key, expected,
                                    value);
    }
    out->latency = spec.latency;
    return FC_OK;
}

enum fc_err fc_import_set(struct fc_import_options *options, enum fc_import_option option,
                          const char *value, struct fc_topology_fault *error)
{
    struct fc_import_options changed = *options;
    struct fc_import_settings settings;
    size_t size = sizeof changed.values[option];
    if (!*value || strlen(value) >= size)
        return fc_topology_fail(error, FC_E_FORMAT, "%s must have 1 to %zu bytes",
                                fc_import_params[option].key, size - 1);
    memset(changed.values[option], 0, size);
    snprintf(changed.values[option], size, "%s", value);
    enum fc_err err = fc_import_settings(&changed, &settings, error);
    if (err == FC_OK)
        *options = changed;
    return err;
}
