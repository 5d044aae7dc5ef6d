#include "store/util/config/option.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/config/quantity.h"

enum { OWN = 0x1000, COMMON = 0x2000 }; /* keys of options without a letter */

static size_t count(const struct fc_option *options)
{
    size_t at = 0;
    while (options && options[at].kind != FC_OPTION_NONE)
        at++;
    return at;
}

static int key_of(const struct fc_option *options, size_t at, int first)
{
    return options[at].letter ? options[at].letter : first + (int)at;
}

/* Appends the options in argp's format; returns the next free entry. */
static struct argp_option *convert(const struct fc_option *options, int first,
                                   struct argp_option *out)
{
    for (size_t i = 0; options && options[i].kind != FC_OPTION_NONE; i++) {
        const struct fc_option *from = &options[i];
        if (from->name) {
            *out++ = (struct argp_option){from->name, key_of(options, i, first),
                                          from->arg,  from->flags,
                                          from->doc,  from->group};
        }
    }
    return out;
}

static const struct fc_option *find(const struct fc_option *options, int key, int first)
{
    for (size_t i = 0; i < count(options); i++)
        if (options[i].name && key_of(options, i, first) == key)
            return &options[i];
    return NULL;
}

static const struct fc_option *argument(const struct fc_option *options, unsigned turn)
{
    for (size_t i = 0; i < count(options); i++)
        if (!options[i].name && turn-- == 0)
            return &options[i];
    return NULL;
}

static void take_quantity(const struct fc_option *option, const char *arg, uint64_t *value,
                          struct argp_state *state)
{
    enum fc_quantity_kind kind = option->kind == FC_OPTION_NUMBER ? FC_QUANTITY_COUNT
                                 : option->kind == FC_OPTION_SIZE ? FC_QUANTITY_SIZE
                                                                  : FC_QUANTITY_OFFSET;
    const char *dashes = option->name ? "--" : "", *name = option->name ? option->name : "argument";
    enum fc_err err = fc_quantity_read(kind, FC_QUANTITY_INTEGER, arg, option->max, value);
    if (err == FC_OK && *value >= option->min)
        return;
    if (kind == FC_QUANTITY_COUNT) {
        argp_error(state, "%s%s must be a number from %" PRIu64 " to %" PRIu64 ", not '%s'", dashes,
                   name, option->min, option->max, arg);
    } else {
        argp_error(state, "%s%s: '%s' is %s", dashes, name, arg,
                   err == FC_E_BOUND          ? "too large"
                   : kind == FC_QUANTITY_SIZE ? "not a size such as 500MB, 4GiB or 1024 (bytes)"
                                              : "not a duration such as 30min, 6h or 90d");
    }
}

static error_t take(const struct fc_option *option, char *arg, char *input,
                    struct argp_state *state)
{
    void *place = input + option->place, *count_place = input + option->count_place;
    switch (option->kind) {
    case FC_OPTION_NONE:
    case FC_OPTION_REST:
        return ARGP_ERR_UNKNOWN; /* argp calls again with all remaining arguments */
    case FC_OPTION_FLAG:
        *(bool *)place = true;
        break;
    case FC_OPTION_TEXT:
        *(const char **)place = arg ? arg : "";
        break;
    case FC_OPTION_TEXTS:
        if (*(uint32_t *)count_place == option->max) {
            argp_error(state, "--%s is given more than %" PRIu64 " times", option->name,
                       option->max);
            return EINVAL;
        }
        ((const char **)place)[(*(uint32_t *)count_place)++] = arg;
        break;
    case FC_OPTION_NUMBER:
    case FC_OPTION_SIZE:
    case FC_OPTION_DURATION:
        take_quantity(option, arg, place, state);
        break;
    case FC_OPTION_CALL:
        state->input = input;
        option->call(option, arg, state);
        break;
    }
    return 0;
}

static error_t take_rest(const struct fc_options *options, struct argp_state *state)
{
    const struct fc_option *option = argument(options->own, state->arg_num);
    if (!option || option->kind != FC_OPTION_REST)
        return ARGP_ERR_UNKNOWN;
    *(char ***)(void *)((char *)options->input + option->place) = state->argv + state->next;
    *(int *)(void *)((char *)options->input + option->count_place) = state->argc - state->next;
    return 0;
}

static error_t end(const struct fc_options *options, struct argp_state *state)
{
    const struct fc_option *missing;
    for (unsigned turn = state->arg_num; (missing = argument(options->own, turn)); turn++)
        if (missing->doc)
            argp_error(state, "%s", missing->doc);
    if (options->check) {
        state->input = options->input;
        options->check(state);
    }
    return 0;
}

static error_t parse(int key, char *arg, struct argp_state *state)
{
    struct fc_options *options = state->input;
    const struct fc_option *option = NULL;
    if (key == 'h') {
        argp_state_help(state, stdout, ARGP_HELP_STD_HELP);
    } else if (key == ARGP_KEY_ARGS) {
        return take_rest(options, state);
    } else if (key == ARGP_KEY_END) {
        return end(options, state);
    } else if (key == ARGP_KEY_ARG) {
        option = argument(options->own, state->arg_num);
        if (!option)
            argp_error(state, "unexpected argument '%s'", arg);
    } else if (!(option = find(options->own, key, OWN)) &&
               (option = find(options->common, key, COMMON))) {
        return take(option, arg, options->common_input, state);
    }
    return option ? take(option, arg, options->input, state) : ARGP_ERR_UNKNOWN;
}

error_t fc_options_read(struct fc_options *options, int argc, char **argv)
{
    struct argp_option *list =
        calloc(count(options->own) + count(options->common) + 3, sizeof *list);
    if (!list)
        return ENOMEM;
    struct argp_option *at = convert(options->own, OWN, list);
    if (options->common) {
        *at++ = (struct argp_option){.doc = options->common_title ? options->common_title
                                                                  : "Common options:",
                                     .group = FC_OPTION_GROUP_COMMON};
    }
    at = convert(options->common, COMMON, at);
    *at = (struct argp_option){.key = 'h', .flags = OPTION_HIDDEN, .doc = "Same as --help"};
    const struct argp argp = {
        .options = list, .parser = parse, .args_doc = options->args, .doc = options->doc};
    error_t error = argp_parse(&argp, argc, argv, 0, NULL, options);
    free(list);
    return error;
}

void fc_option_once(const struct fc_option *option, const char *arg, struct argp_state *state)
{
    const char **value = (void *)((char *)state->input + option->place);
    if (*value && strcmp(*value, arg) != 0)
        argp_error(state, "--%s can be given only once", option->name);
    *value = arg;
}
