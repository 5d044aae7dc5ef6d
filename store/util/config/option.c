#include "store/util/config/option.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/config/quantity.h"

/* An option without a letter has its table's base plus its row index as its argp key. */
enum { OWN_KEY_BASE = 0x1000, COMMON_KEY_BASE = 0x2000 };

static size_t count_rows(const struct fc_option *options)
{
    size_t at = 0;
    while (options && options[at].kind != FC_OPTION_NONE)
        at++;
    return at;
}

static int key_of(const struct fc_option *options, size_t at, int key_base)
{
    return options[at].letter ? options[at].letter : key_base + (int)at;
}

/* Appends the options in argp's format; returns the next free entry. */
static struct argp_option *append_argp_options(const struct fc_option *options, int key_base,
                                               struct argp_option *out)
{
    for (size_t i = 0; options && options[i].kind != FC_OPTION_NONE; i++) {
        const struct fc_option *from = &options[i];
        if (from->name) {
            *out++ = (struct argp_option){from->name, key_of(options, i, key_base),
                                          from->arg,  from->flags,
                                          from->doc,  from->group};
        }
    }
    return out;
}

static const struct fc_option *find_option(const struct fc_option *options, int key, int key_base)
{
    for (size_t i = 0; i < count_rows(options); i++)
        if (options[i].name && key_of(options, i, key_base) == key)
            return &options[i];
    return nullptr;
}

/* Returns the row of the positional argument at `position` (from 0), or NULL. */
static const struct fc_option *find_positional(const struct fc_option *options, unsigned position)
{
    for (size_t i = 0; i < count_rows(options); i++) {
        if (options[i].name)
            continue;
        if (position == 0)
            return &options[i];
        position--;
    }
    return nullptr;
}

static void store_quantity(const struct fc_option *option, const char *arg, uint64_t *value,
                           struct argp_state *state)
{
    /* Durations are in milliseconds here, which is the base unit of FC_QUANTITY_OFFSET. That of
     * FC_QUANTITY_DURATION is the microsecond. */
    enum fc_quantity_kind kind = FC_QUANTITY_OFFSET;
    if (option->kind == FC_OPTION_NUMBER)
        kind = FC_QUANTITY_COUNT;
    else if (option->kind == FC_OPTION_SIZE)
        kind = FC_QUANTITY_SIZE;

    const char *dashes = option->name ? "--" : "";
    const char *name = option->name ? option->name : "argument";
    enum fc_err err = fc_quantity_read(kind, FC_QUANTITY_INTEGER, arg, option->max, value);
    if (err == FC_OK && *value >= option->min)
        return;
    if (kind == FC_QUANTITY_COUNT) {
        argp_error(state, "%s%s must be a number from %" PRIu64 " to %" PRIu64 ", not '%s'", dashes,
                   name, option->min, option->max, arg);
    } else {
        const char *problem = "not a duration such as 30min, 6h or 90d";
        if (err == FC_E_BOUND)
            problem = "too large";
        else if (kind == FC_QUANTITY_SIZE)
            problem = "not a size such as 500MB, 4GiB or 1024 (bytes)";
        argp_error(state, "%s%s: '%s' is %s", dashes, name, arg, problem);
    }
}

/* Stores an option's value in its member of the struct `input`. `count` is used only for
 * FC_OPTION_TEXTS. */
static error_t store_value(const struct fc_option *option, char *arg, char *input,
                           struct argp_state *state)
{
    void *member = input + option->place;
    uint32_t *count = (void *)(input + option->count_place);
    switch (option->kind) {
    case FC_OPTION_NONE:
    case FC_OPTION_REST:
        return ARGP_ERR_UNKNOWN; /* argp calls again with all remaining arguments */
    case FC_OPTION_FLAG:
        *(bool *)member = true;
        break;
    case FC_OPTION_TEXT:
        *(const char **)member = arg ? arg : "";
        break;
    case FC_OPTION_TEXTS:
        if (*count == option->max) {
            argp_error(state, "--%s is given more than %" PRIu64 " times", option->name,
                       option->max);
            return EINVAL;
        }
        ((const char **)member)[(*count)++] = arg;
        break;
    case FC_OPTION_NUMBER:
    case FC_OPTION_SIZE:
    case FC_OPTION_DURATION:
        store_quantity(option, arg, member, state);
        break;
    case FC_OPTION_CALL:
        state->input = input;
        option->call(option, arg, state);
        break;
    }
    return 0;
}

static error_t store_remaining_arguments(const struct fc_options *options, struct argp_state *state)
{
    const struct fc_option *option = find_positional(options->own, state->arg_num);
    if (!option || option->kind != FC_OPTION_REST)
        return ARGP_ERR_UNKNOWN;
    char *input = options->input;
    char ***arguments = (void *)(input + option->place);
    int *count = (void *)(input + option->count_place);
    *arguments = state->argv + state->next;
    *count = state->argc - state->next;
    return 0;
}

/* Reports missing positional arguments, then runs the command's own check. */
static error_t finish_parsing(const struct fc_options *options, struct argp_state *state)
{
    for (unsigned position = state->arg_num;; position++) {
        const struct fc_option *missing = find_positional(options->own, position);
        if (!missing)
            break;
        if (missing->doc)
            argp_error(state, "%s", missing->doc);
    }
    if (options->check) {
        state->input = options->input;
        options->check(state);
    }
    return 0;
}

/* The parser function that argp calls. */
static error_t handle_key(int key, char *arg, struct argp_state *state)
{
    struct fc_options *options = state->input;
    const struct fc_option *option;
    switch (key) {
    case 'h':
        argp_state_help(state, stdout, ARGP_HELP_STD_HELP);
        return ARGP_ERR_UNKNOWN;
    case ARGP_KEY_ARGS:
        return store_remaining_arguments(options, state);
    case ARGP_KEY_END:
        return finish_parsing(options, state);
    case ARGP_KEY_ARG:
        option = find_positional(options->own, state->arg_num);
        if (option)
            return store_value(option, arg, options->input, state);
        argp_error(state, "unexpected argument '%s'", arg);
        return ARGP_ERR_UNKNOWN;
    default:
        option = find_option(options->own, key, OWN_KEY_BASE);
        if (option)
            return store_value(option, arg, options->input, state);
        option = find_option(options->common, key, COMMON_KEY_BASE);
        if (option)
            return store_value(option, arg, options->common_input, state);
        return ARGP_ERR_UNKNOWN;
    }
}

error_t fc_options_read(struct fc_options *options, int argc, char **argv)
{
    /* The three extra rows are the heading of the common options, -h and the terminator. */
    struct argp_option *list =
        calloc(count_rows(options->own) + count_rows(options->common) + 3, sizeof *list);
    if (!list)
        return ENOMEM;

    struct argp_option *at = append_argp_options(options->own, OWN_KEY_BASE, list);
    if (options->common) {
        *at++ = (struct argp_option){.doc = options->common_title ? options->common_title
                                                                  : "Common options:",
                                     .group = FC_OPTION_GROUP_COMMON};
    }
    at = append_argp_options(options->common, COMMON_KEY_BASE, at);
    *at = (struct argp_option){.key = 'h', .flags = OPTION_HIDDEN, .doc = "Same as --help"};

    const struct argp argp = {
        .options = list, .parser = handle_key, .args_doc = options->args, .doc = options->doc};
    error_t error = argp_parse(&argp, argc, argv, 0, nullptr, options);
    free(list);
    return error;
}

void fc_options_print_help(const struct fc_options *options, const char *program)
{
    struct argp_option *list = calloc(count_rows(options->own) + 1, sizeof *list);
    if (list)
        append_argp_options(options->own, OWN_KEY_BASE, list);
    const struct argp argp = {.options = list, .args_doc = options->args, .doc = options->doc};
    argp_help(&argp, stdout, ARGP_HELP_SHORT_USAGE | ARGP_HELP_LONG | ARGP_HELP_DOC,
              (char *)(uintptr_t)program);
    free(list);
}

void fc_option_once(const struct fc_option *option, const char *arg, struct argp_state *state)
{
    const char **value = (void *)((char *)state->input + option->place);
    if (*value && strcmp(*value, arg) != 0)
        argp_error(state, "--%s can be given only once", option->name);
    *value = arg;
}
