/* The options for price lists that import, convert and source share. */
#ifndef FC_NODE_CMD_CATALOGUE_INGEST_LIST_OPTIONS_H
#define FC_NODE_CMD_CATALOGUE_INGEST_LIST_OPTIONS_H

#include "node/control/cli/cli.h"
#include "node/formats/lists/price_list.h"
#include "store/util/config/option.h"

struct fc_list_options {
    const char *map, *service;
    uint64_t max_age_ms;
};

/* For an option table whose `struct input` has a struct fc_list_options named `list`. */
/* clang-format off */
#define FC_LIST_MAP_OPTION                                                                         \
    {"map", 0, "NAME|FILE",                                                                        \
     "Read a price list with this shipped mapping or jq file (default: detected)",                 \
     FC_TEXT(list.map)}
#define FC_LIST_OPTIONS                                                                            \
    FC_LIST_MAP_OPTION,                                                                            \
    {"service", 0, "KEY", "The published service that the price list's machine sizes belong to",    \
     FC_TEXT(list.service)},                                                                       \
    {"max-age", 0, "TIME",                                                                         \
     "The age at which a price list counts as stale, in whole days (default: 7d)",                 \
     FC_DURATION(list.max_age_ms)}
/* clang-format on */

/* Reports an invalid value as a usage error. */
void fc_list_options_check(struct argp_state *state, const struct fc_list_options *options);

static inline bool fc_list_options_given(const struct fc_list_options *options)
{
    return options->map || options->service || options->max_age_ms > 0;
}

/* A mapping from a jq file. The settings point into it. Start with a zeroed struct. */
struct fc_list_mapping_file {
    char name[64];
    struct fc_buf program;
};

/* Changes the settings that the options give. Prints any error. The caller finishes
 * `file->program`. */
enum fc_exit fc_list_options_apply(struct fc_cli *cli, const struct fc_list_options *options,
                                   struct fc_list_mapping_file *file,
                                   struct fc_list_settings *settings);

/* `fedcat source maps`: lists the shipped mappings, or prints the one with this name. */
enum fc_exit fc_list_print_mappings(struct fc_cli *cli, const char *name);

/* Prints a list's warnings, and how many records were skipped for each reason. */
void fc_list_print_notes(const struct fc_cli *cli, const char *name,
                         const struct fc_price_list *list);

/* Prints what a source with these settings will state about its provider's law, if anything. */
void fc_list_print_law(const struct fc_cli *cli, const char *name,
                       const struct fc_list_settings *settings);

#endif
