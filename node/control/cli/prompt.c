#include "node/control/cli/prompt.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

void fc_ask_begin(struct fc_ask *ask, struct fc_cli *cli)
{
    *ask = (struct fc_ask){.cli = cli, .terminal = isatty(STDIN_FILENO) && isatty(STDERR_FILENO)};
}

void fc_ask_finish(struct fc_ask *ask)
{
    for (uint32_t i = 0; i < ask->count; i++)
        free(ask->answers[i]);
    ask->count = 0;
}

/* Reads a line and trims it; returns NULL at the end of input. */
static const char *read_answer(struct fc_ask *ask, const char *prompt, const char *default_answer)
{
    char *line = nullptr;
    size_t size = 0;
    fputs(prompt, stderr);
    if (default_answer && default_answer[0])
        fprintf(stderr, " [%s]", default_answer);
    fputs(": ", stderr);
    ssize_t len = ask->count < FC_ASK_ANSWERS_MAX ? getline(&line, &size, stdin) : -1;
    if (len < 0) {
        free(line);
        fputc('\n', stderr);
        fc_cli_warn(ask->cli, "cancelled: no answer was given");
        ask->status = FC_EXIT_USAGE;
        return nullptr;
    }
    while (len > 0 && strchr(" \t\r\n", line[len - 1]))
        line[--len] = 0;
    ask->answers[ask->count++] = line;
    return line + strspn(line, " \t");
}

static void add_missing_option(struct fc_ask *ask, const char *option)
{
    size_t len = strlen(ask->missing);
    snprintf(ask->missing + len, sizeof ask->missing - len, "%s%s", len ? ", " : "", option);
}

void fc_ask_text(struct fc_ask *ask, const struct fc_question *question, const char **value)
{
    fc_ask_check *check = question->check;
    if (ask->status != FC_EXIT_OK)
        return;
    /* Without a prompt: use the given value or else the default, and validate it unless it is
     * empty. */
    if (*value || !ask->terminal) {
        if (!*value && !question->default_answer)
            add_missing_option(ask, question->option);
        else if (!*value)
            *value = question->default_answer;
        if (*value && **value && check)
            ask->status = check(ask->cli, question->option, *value);
        return;
    }

    while (!*value) {
        const char *text = read_answer(ask, question->text, question->default_answer);
        if (!text)
            return;
        if (!*text && question->default_answer)
            text = question->default_answer;
        bool is_valid;
        if (!*text)
            is_valid = question->default_answer != nullptr;
        else
            is_valid = !check || check(ask->cli, question->option, text) == FC_EXIT_OK;
        if (is_valid)
            *value = text;
    }
}

bool fc_ask_yes(struct fc_ask *ask, const char *prompt, bool default_answer)
{
    if (ask->status != FC_EXIT_OK || !ask->terminal)
        return default_answer;
    for (;;) {
        const char *text = read_answer(ask, prompt, default_answer ? "yes" : "no");
        if (!text)
            return false;
        if (!*text)
            return default_answer;
        if (strcasecmp(text, "yes") == 0 || strcasecmp(text, "y") == 0)
            return true;
        if (strcasecmp(text, "no") == 0 || strcasecmp(text, "n") == 0)
            return false;
    }
}

enum fc_exit fc_ask_end(struct fc_ask *ask)
{
    if (ask->status == FC_EXIT_OK && ask->missing[0]) {
        fc_cli_warn(ask->cli, "no terminal to prompt on; specify %s", ask->missing);
        ask->status = FC_EXIT_USAGE;
    }
    return ask->status;
}
