/* Table-driven command-line parser, on top of argp. Each row describes an option or an argument
 * and names the member of the command's `struct input` that receives its value. The help, the
 * manual page and shell completion are generated from the same table. */
#ifndef FC_STORE_UTIL_CONFIG_OPTION_H
#define FC_STORE_UTIL_CONFIG_OPTION_H

#include <argp.h>
#include <stddef.h>
#include <stdint.h>

#include "store/util/limits.h"

struct fc_option {
    const char *name; /* "out" for --out; NULL for a positional argument */
    char letter;      /* 'o' for -o; or 0 */
    const char *arg;  /* the value's name in the help; NULL if there is no value */
    /* An option's help text. For a positional argument, the error message if it is missing, or NULL
     * if it is optional. */
    const char *doc;
    enum fc_option_kind {
        FC_OPTION_NONE, /* ends a table */
        FC_OPTION_FLAG,
        FC_OPTION_TEXT,  /* "" if an optional value is omitted */
        FC_OPTION_TEXTS, /* may be repeated */
        FC_OPTION_REST,  /* all remaining arguments */
        FC_OPTION_NUMBER,
        FC_OPTION_SIZE,
        FC_OPTION_DURATION, /* in milliseconds */
        FC_OPTION_CALL,     /* passes the value to `call` */
    } kind;
    /* The offsets in `struct input` of the value and, for a list, of its count. */
    size_t place, count_place;
    uint64_t max, min; /* of the value; for FC_OPTION_TEXTS, `max` is the array's length */
    int group, flags;  /* as in argp */
    /* Handles the value: `state->input` is the command's input, and argp_error() rejects it. */
    void (*call)(const struct fc_option *option, const char *arg, struct argp_state *state);
};

/* The offset of a member of `struct input`. The second term is 0: it only makes the compiler check
 * that the member has this type. */
#define FC_PLACE(type, member)                                                                     \
    (offsetof(struct input, member) + 0 * sizeof((type *){&((struct input *)0)->member}))

/* These macros fill in a row from `kind` onwards, for example
 * {"out", 'o', "FILE", "Write to FILE", FC_TEXT(out)}. */
#define FC_FLAG(member)        FC_OPTION_FLAG, FC_PLACE(bool, member)
#define FC_TEXT(member)        FC_OPTION_TEXT, FC_PLACE(const char *, member)
#define FC_NUMBER(member, max) FC_OPTION_NUMBER, FC_PLACE(uint64_t, member), 0, max
#define FC_SIZE(member, max)   FC_OPTION_SIZE, FC_PLACE(uint64_t, member), 0, max
#define FC_DURATION(member)    FC_OPTION_DURATION, FC_PLACE(uint64_t, member), 0, FC_NUMBER_MAX
#define FC_CALL(function)      FC_OPTION_CALL, .call = function

/* Like FC_TEXT, for a member that starts as NULL. A second, different value is a usage error. */
#define FC_TEXT_ONCE(member) FC_OPTION_CALL, FC_PLACE(const char *, member), .call = fc_option_once
void fc_option_once(const struct fc_option *option, const char *arg, struct argp_state *state);

/* An array of strings and its count. */
#define FC_TEXTS(member, count)                                                                    \
    FC_OPTION_TEXTS, offsetof(struct input, member), FC_PLACE(uint32_t, count),                    \
        sizeof(((struct input *)0)->member) / sizeof(char *)

/* A complete row for a positional argument. `missing` becomes its `doc`. */
#define FC_ARGUMENT(member, missing) {nullptr, 0, nullptr, missing, FC_TEXT(member)}

/* A complete row for all remaining arguments. `member` points into argv. */
#define FC_ARGUMENTS(member, count, missing)                                                       \
    {nullptr, 0, nullptr, missing, FC_OPTION_REST, FC_PLACE(char **, member), FC_PLACE(int, count)}

enum { FC_OPTION_GROUP_COMMON = 90 }; /* argp's help group for the common options */

/* A command's syntax. Each table ends with {0}, or is NULL. */
struct fc_options {
    const char *args, *doc;                  /* for --help, as in argp */
    const struct fc_option *own, *common;    /* `common` is shared with other commands */
    const char *common_title;                /* their heading; NULL for "Common options:" */
    void *input, *common_input;              /* the structs that the two tables fill */
    void (*check)(struct argp_state *state); /* called last, with `input` as `state->input` */
};

/* Parses the command line into the two inputs, whose strings point into `argv`. Usage errors and
 * --help exit the process, as in argp. */
error_t fc_options_read(struct fc_options *options, int argc, char **argv);

/* Prints the usage, the text and the own options, as --help does. */
void fc_options_print_help(const struct fc_options *options, const char *program);

#endif
