/* What a command takes, as a table: each option and argument with its help, and the member of the
 * command's own `struct input` where its value goes. Help, the manual page, completion and the
 * parser follow from it. */
#ifndef FC_NODE_CONTROL_CLI_OPTION_H
#define FC_NODE_CONTROL_CLI_OPTION_H

#include <argp.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "store/base/limits.h"

struct fc_option {
    const char *name; /* "out" for --out; NULL: an argument, in its turn */
    char letter;      /* 'o' for -o as well; or 0 */
    const char *arg;  /* what it takes, as help shows it; NULL: nothing */
    const char *doc;  /* of an argument: what is said where it is missing; NULL: it may be */
    enum fc_option_kind {
        FC_OPTION_NONE, /* ends a table */
        FC_OPTION_FLAG,
        FC_OPTION_TEXT,  /* "" where `arg` may be left out, and is */
        FC_OPTION_TEXTS, /* each time one more */
        FC_OPTION_REST,  /* all arguments that are left */
        FC_OPTION_NUMBER,
        FC_OPTION_SIZE,
        FC_OPTION_DURATION,
    } kind;
    size_t place, count_place;
    uint64_t max;     /* of a number, size or duration; how many texts */
    int group, flags; /* as argp has them */
};

/* The place of a member, which must be of that type. */
#define FC_PLACE(type, member)                                                                     \
    (offsetof(struct input, member) + 0 * sizeof((type *){&((struct input *)0)->member}))
#define FC_FLAG(member)        FC_OPTION_FLAG, FC_PLACE(bool, member)
#define FC_TEXT(member)        FC_OPTION_TEXT, FC_PLACE(const char *, member)
#define FC_NUMBER(member, max) FC_OPTION_NUMBER, FC_PLACE(uint64_t, member), 0, max
#define FC_SIZE(member, max)   FC_OPTION_SIZE, FC_PLACE(uint64_t, member), 0, max
#define FC_DURATION(member)    FC_OPTION_DURATION, FC_PLACE(uint64_t, member), 0, FC_NUMBER_MAX
/* An array of texts, and how many it has. */
#define FC_TEXTS(member, count)                                                                    \
    FC_OPTION_TEXTS, offsetof(struct input, member), FC_PLACE(uint32_t, count),                    \
        sizeof(((struct input *)0)->member) / sizeof(char *)
#define FC_ARGUMENT(member, missing)                                                               \
    {                                                                                              \
        NULL, 0, NULL, missing, FC_TEXT(member)                                                    \
    }
/* `member` borrows them from the command line. */
#define FC_ARGUMENTS(member, count, missing)                                                       \
    {                                                                                              \
        NULL, 0, NULL, missing, FC_OPTION_REST, FC_PLACE(char **, member), FC_PLACE(int, count)    \
    }

/* A command line to be read; both tables end with {0}. */
struct fc_options {
    const char *args, *doc; /* for --help, as argp has them */
    const struct fc_option *own, *common;
    void *input, *common_input; /* where their places are */
    void (*check)(struct argp_state *state);
};
/* Usage faults and --help end the process, as argp does. */
error_t fc_options_read(struct fc_options *options, int argc, char **argv);

#endif
