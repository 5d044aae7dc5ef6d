#include "node/control/cli/subcommands.h"

#include <ctype.h>
#include <string.h>

#include "node/control/cli/names.h"
#include "store/util/append.h"
#include "store/util/arena.h"

enum { WORDS_MAX = 2, OPTIONS_MAX = 48 };

void fc_command_usage(const struct fc_command *command, const char *separator, struct fc_buf *out)
{
    if (command->args)
        fc_buf_text(out, command->args);
    for (const struct fc_subcommand *at = command->subcommands; at && at->form; at++)
        fc_buf_format(out, "%s%s", at == command->subcommands ? "" : separator, at->form);
    fc_buf_append(out, "", 1);
}

/* -- which subcommands are meant --------------------------------------------------------------- */

struct request {
    const char *words[WORDS_MAX]; /* the first arguments */
    size_t word_count;
    bool wants_help;
};

static struct request read_request(const struct fc_command *command, int argc, char **argv)
{
    struct request request = {};
    for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++)
        if (fc_is_one_of(argv[i], (const char *const[]){"--help", "-h", "-?", nullptr}))
            request.wants_help = true;
        else if (fc_names_takes_next_word(command, argv[i]))
            i++;
        else if (argv[i][0] != '-' && request.word_count < WORDS_MAX)
            request.words[request.word_count++] = argv[i];
    return request;
}

/* "issuer" means all of "issuer add", "issuer remove" and "issuer list". */
static bool is_meant(const struct fc_subcommand *subcommand, const struct request *request)
{
    struct fc_span form = fc_span_str(subcommand->form);
    for (size_t i = 0; i < request->word_count; i++) {
        const struct fc_span word = fc_span_take(&form, ' ');
        if (word.len == 0 || !fc_span_is_made_of(word, "abcdefghijklmnopqrstuvwxyz"))
            break; /* its arguments begin */
        if (!fc_span_eq(word, fc_span_str(request->words[i])))
            return false;
    }
    return request->word_count > 0;
}

/* -- their help -------------------------------------------------------------------------------- */

static bool has_word(struct fc_span words, const char *word)
{
    while (words.len > 0)
        if (fc_span_eq(fc_span_take(&words, ' '), fc_span_str(word)))
            return true;
    return false;
}

/* Drops a start such as "With add or check: ", which only the whole command's help needs. */
static const char *without_subcommands(struct fc_arena *arena, const char *doc)
{
    const size_t len = strspn(doc, "With abcdefghijklmnopqrstuvwxyz");
    if (strncmp(doc, "With ", strlen("With ")) != 0 || strncmp(doc + len, ": ", 2) != 0)
        return doc;
    char *rest = (char *)fc_arena_copy(arena, fc_span_str(doc + len + 2));
    if (!rest)
        return doc;
    rest[0] = (char)toupper((unsigned char)rest[0]);
    return rest;
}

static void print_help(const struct fc_command *command, const char *program, const char *forms,
                       const char *doc, struct fc_span option_names)
{
    struct fc_option options[OPTIONS_MAX + 1] = {};
    struct fc_arena arena = {};
    size_t count = 0;
    for (const struct fc_option *at = command->options; at && at->kind != FC_OPTION_NONE; at++) {
        if (!at->name || !has_word(option_names, at->name) || count == OPTIONS_MAX)
            continue;
        options[count] = *at;
        options[count].group = 0;
        options[count].doc = without_subcommands(&arena, at->doc);
        count++;
    }
    fc_options_print_help(&(struct fc_options){.args = forms, .doc = doc, .own = options}, program);
    fc_arena_finish(&arena);
}

static void add_closing_lines(const struct fc_command *command, struct fc_buf *doc)
{
    fc_buf_text(doc, "\vCommon options:");
    for (const struct fc_option *at = fc_cli_common_options(); at->kind != FC_OPTION_NONE; at++)
        fc_buf_format(doc, " --%s%s%s", at->name, at->arg ? "=" : "", at->arg ? at->arg : "");
    fc_buf_format(doc, "\nfedcat help %s explains more.", command->name);
    fc_buf_append(doc, "", 1);
}

bool fc_subcommand_help(const struct fc_command *command, int argc, char **argv)
{
    if (!command->subcommands)
        return false;
    const struct request request = read_request(command, argc, argv);
    struct fc_buf forms = {}, doc = {}, option_names = {};
    for (const struct fc_subcommand *at = command->subcommands; at->form; at++) {
        if (!request.wants_help || !is_meant(at, &request))
            continue;
        const char *separator = forms.len > 0 ? "\n" : "";
        fc_buf_format(&forms, "%s%s", separator, at->form);
        fc_buf_format(&doc, "%s%s.", separator, at->summary);
        fc_buf_format(&option_names, "%s ", at->options);
    }
    bool is_printed = forms.len > 0;
    fc_buf_append(&forms, "", 1);
    add_closing_lines(command, &doc);
    is_printed = is_printed && !forms.failed && !doc.failed && !option_names.failed;
    if (is_printed)
        print_help(command, argv[0], (const char *)forms.data, (const char *)doc.data,
                   fc_buf_span(&option_names));
    fc_buf_finish(&forms);
    fc_buf_finish(&doc);
    fc_buf_finish(&option_names);
    return is_printed;
}
