/* Plain questions at a terminal. Without one, what is missing is told by its option. */
#ifndef FC_NODE_CONTROL_CLI_PROMPT_H
#define FC_NODE_CONTROL_CLI_PROMPT_H

#include "node/control/cli/cli.h"

enum { FC_ASK_ANSWERS_MAX = 80 };
struct fc_ask {
    struct fc_cli *cli;
    bool terminal;
    enum fc_exit status; /* sticks: no more is asked after a failure */
    char missing[200];   /* options */
    char *answers[FC_ASK_ANSWERS_MAX];
    uint32_t count;
};
void fc_ask_begin(struct fc_ask *ask, struct fc_cli *cli);
/* The answers are gone then. */
void fc_ask_finish(struct fc_ask *ask);

/* Says what is wrong with a text, in one line; FC_EXIT_OK: nothing. */
typedef enum fc_exit fc_ask_check(struct fc_cli *cli, const char *what, const char *text);
struct fc_question {
    const char *option;    /* "--name" */
    const char *words;     /* what is asked, without ": " */
    const char *otherwise; /* what an empty answer means; NULL: there must be one */
    fc_ask_check *check;   /* or NULL */
};
/* Where *value is NULL, asks until the answer passes, and *value is that: "" where nothing was
 * answered and nothing is otherwise meant. Given values are checked once. */
void fc_ask_text(struct fc_ask *ask, const struct fc_question *question, const char **value);
/* Enter means `otherwise`; without a terminal that is what comes of it. */
bool fc_ask_yes(struct fc_ask *ask, const char *words, bool otherwise);
/* Prints what is missing; the status to go on with. */
enum fc_exit fc_ask_end(struct fc_ask *ask);

#endif
