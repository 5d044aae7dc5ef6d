/* Interactive prompts. Without a terminal, they report the missing options instead. */
#ifndef FC_NODE_CONTROL_CLI_PROMPT_H
#define FC_NODE_CONTROL_CLI_PROMPT_H

#include "node/control/cli/cli.h"

enum { FC_ASK_ANSWERS_MAX = 80 };

/* A series of prompts. It owns the answers that are typed. */
struct fc_ask {
    struct fc_cli *cli;
    bool terminal;       /* standard input and standard error are terminals */
    enum fc_exit status; /* sticky: no more prompts after a failure */
    char missing[200];   /* names of the missing options */
    char *answers[FC_ASK_ANSWERS_MAX];
    uint32_t count;
};

void fc_ask_begin(struct fc_ask *ask, struct fc_cli *cli);

/* Frees the answers. */
void fc_ask_finish(struct fc_ask *ask);

/* Validates an answer: prints a one-line error, or returns FC_EXIT_OK. */
typedef enum fc_exit fc_ask_check(struct fc_cli *cli, const char *what, const char *text);

struct fc_question {
    const char *option;         /* "--name" */
    const char *text;           /* the prompt, without ": " */
    const char *default_answer; /* used for an empty answer; NULL if an answer is required */
    fc_ask_check *check;        /* or NULL */
};

/* If *value is NULL, prompts until the answer is valid and stores it there; it is "" if both the
 * answer and the default are empty. A value that is already set is validated once. */
void fc_ask_text(struct fc_ask *ask, const struct fc_question *question, const char **value);

/* Asks a yes/no question. Returns `default_answer` on Enter or without a terminal, and false at the
 * end of input. */
bool fc_ask_yes(struct fc_ask *ask, const char *prompt, bool default_answer);

/* Call this after the last prompt. It prints the options that were missing for lack of a terminal,
 * and returns the status of the whole series. The answers stay valid until fc_ask_finish. */
enum fc_exit fc_ask_end(struct fc_ask *ask);

#endif
