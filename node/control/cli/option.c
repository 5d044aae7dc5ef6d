#include "node/control/cli/option.h"

#include <stdlib.h>

#include "node/os/number.h"

enum { OWN = 0x1000, COMMON = 0x2000 }; /* keys of options without a letter */

static size_t count(const struct fc_option *options)
{
    size_t at = 0;
    while (options && options[at].kind != FC_OPTION_NONE) {
        at++;
    }
    return at;
}

static int key_of(const struct fc_option *options, size_t at, int first)
{
    return options[at].letter ? options[at].letter : first + (int)at;
}

/* Appends them as argp wants them; returns the next place. */
static struct argp_option *convert(const struct fc_option *options, int first,
                                   struct argp_option *out)
{
    for (size_t i = 0; i < count(options); i++) {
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
    for (size_t i = 0; i < count(options); i++) {
        if (options[i].name && key_of(options, i, first) == key) {
            return &options[i];
        }
    }
    return NULL;
}

static const struct fc_option *argument(const struct fc_option *options, unsigned turn)
{
    for (size_t i = 0; i < count(options); i++) {
        if (!options[i].name && turn-- == 0) {
            return &options[i];
        }
    }
    return NULL;
}

static void take_text(const struct fc_option *option, char *arg, char *input,
                      struct argp_state *state)
{
    uint32_t *have = (void *)(input + option->count_place);
    if (*have == option->max) {
        argp_error(state, "more than %u times --%s", *have, option->name);
    } else {
        ((const char **)(void *)(input + option->place))[(*have)++] = arg;
    }
}

static error_t take(const struct fc_option *option, char *arg, char *input,
                    struct argp_state *state)
{
    void *place = input + option->place;
    unsigned long long max = option->max;
    switch (option->kind) {
    case FC_OPTION_NONE:
    case FC_OPTION_REST:
        return ARGP_ERR_UNKNOWN; /* argp comes again with all that are left */
    case FC_OPTION_FLAG:
        *(bool *)place = true;
        break;
    case FC_OPTION_TEXT:
        *(const char **)place = arg ? arg : "";
        break;
    case FC_OPTION_TEXTS:
        take_text(option, arg, input, state);
        break;
    case FC_OPTION_NUMBER:
        if (fc_number_read(arg, max, place) != FC_OK) {
            argp_error(state, "\"%s\" is not a number up to %llu, in digits alone", arg, max);
        }
        break;
    case FC_OPTION_SIZE:
        if (fc_number_size(arg, max, place) != FC_OK) {
            argp_error(state, "\"%s\" is no size: 500MB, 4GiB or a number of bytes", arg);
        }
        break;
    case FC_OPTION_DURATION:
        if (fc_number_duration(arg, place) != FC_OK || *(uint64_t *)place > max) {
            argp_error(state, "\"%s\" is no duration: 6h, 30min, 90d", arg);
        }
        break;
    }
    return 0;
}

static error_t take_rest(const struct fc_options *options, struct argp_state *state)
{
    const struct fc_option *option = argument(options->own, state->arg_num);
    if (!option || option->kind != FC_OPTION_REST) {
        return ARGP_ERR_UNKNOWN;
    }
    *(char ***)(void *)((char *)options->input + option->place) = state->argv + state->next;
    *(int *)(void *)((char *)options->input + option->count_place) = state->argc - state->next;
    return 0;
}

static error_t end(const struct fc_options *options, struct argp_state *state)
{
    const struct fc_option *missing;
    for (unsigned turn = state->arg_num; (missing = argument(options->own, turn)); turn++) {
        if (missing->doc) {
            argp_error(state, "%s", missing->doc);
        }
    }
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
    if (!list) {
        return ENOMEM;
    }
    struct argp_option *at = convert(options->own, OWN, list);
    *at++ = (struct argp_option){.doc = "Common options:", .group = 90};
    at = convert(options->common, COMMON, at);
    *at = (struct argp_option){.key = 'h', .flags = OPTION_HIDDEN, .doc = "As --help", .group = 90};
    const struct argp argp = {
        .options = list, .parser = parse, .args_doc = options->args, .doc = options->doc};
    error_t error = argp_parse(&argp, argc, argv, 0, NULL, options);
    free(list);
    return error;
}
