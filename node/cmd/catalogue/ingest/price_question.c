#include "node/cmd/catalogue/ingest/price_question.h"

#include <strings.h>

#include "node/control/cli/prompt.h"

static bool is_answer(const char *text, const char *word)
{
    return strcasecmp(text, word) == 0;
}

static enum fc_exit check_answer(struct fc_cli *cli, const char *what, const char *text)
{
    static const char *const answers[] = {"yes", "y", "no", "n", "all", "none"};
    (void)what;
    for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++)
        if (is_answer(text, answers[i]))
            return FC_EXIT_OK;
    fc_cli_warn(cli, "answer yes or no for this offer, or all or none for the remaining ones too");
    return FC_EXIT_USAGE;
}

static bool confirm(void *ctx, const char *key, const char *text)
{
    static const struct fc_question prompt = {.text = "Publish this price? (yes, no, all, none)",
                                              .default_answer = "no",
                                              .check = check_answer};
    struct fc_price_question *question = ctx;
    if (question->accepts_all || question->holds_all)
        return question->accepts_all;

    struct fc_ask ask;
    const char *answer = nullptr;
    fc_ask_begin(&ask, question->cli);
    fc_cli_warn(question->cli, "%s: %s", key, text);
    fc_ask_text(&ask, &prompt, &answer);
    if (!answer) /* the input has ended */
        answer = "none";
    question->accepts_all = is_answer(answer, "all");
    question->holds_all = is_answer(answer, "none");
    const bool is_accepted =
        question->accepts_all || is_answer(answer, "yes") || is_answer(answer, "y");
    fc_ask_finish(&ask);
    return is_accepted;
}

void fc_price_question_attach(struct fc_price_question *question, struct fc_cli *cli,
                              struct fc_publisher *publisher)
{
    struct fc_ask ask;
    fc_ask_begin(&ask, cli);
    *question = (struct fc_price_question){.cli = cli};
    if (!ask.terminal)
        return;
    publisher->review.confirm = confirm;
    publisher->review.ctx = question;
}
