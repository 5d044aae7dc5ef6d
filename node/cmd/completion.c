/* Finds the completions of a word from the tables of commands, options and search filters. */
#include "node/cmd/completion.h"

#include <string.h>

#include "node/control/cli/names.h"
#include "store/search/parse/query_types.h"
#include "store/util/append.h"

enum {
    ARGUMENTS_MAX = 3, /* as in "rules issuer add" */
    CANDIDATE_BYTES = 80,
};

/* What precedes the word that is completed. */
struct line {
    const struct fc_command *command;     /* NULL if there is none yet, or it is unknown */
    const char *arguments[ARGUMENTS_MAX]; /* the first words that are not options */
    size_t argument_count;
    bool has_double_dash;
    bool expects_value; /* of an option */
};

/* Bash makes separate words of the "=" in "--home=DIR" and the ":>=" in "vcpu:>=4". */
static bool is_separator(const char *word)
{
    return word[0] != '\0' && word[strspn(word, ":<>=")] == '\0';
}

static struct line read_line(const struct fc_command_entry *commands, char *const *words, int count)
{
    struct line line = {};
    for (int i = 0; i < count; i++) {
        if (line.expects_value) {
            line.expects_value = is_separator(words[i]);
        } else if (strcmp(words[i], "--") == 0) {
            line.has_double_dash = true;
        } else if (words[i][0] == '-' && !line.has_double_dash) {
            line.expects_value = fc_names_takes_next_word(line.command, words[i]);
        } else if (line.argument_count < ARGUMENTS_MAX) {
            line.arguments[line.argument_count++] = words[i];
            line.command = fc_names_command(commands, line.arguments[0]);
        }
    }
    return line;
}

/* Prints `prefix`, `name` and `suffix` as one word, if that word begins with `typed`. */
static void offer(const char *typed, const char *prefix, struct fc_span name, const char *suffix)
{
    char word[CANDIDATE_BYTES];
    (void)snprintf(word, sizeof word, "%s%.*s%s", prefix, FC_SPAN_ARGS(name), suffix);
    if (strncmp(word, typed, strlen(typed)) == 0)
        puts(word);
}

static void offer_options(const struct fc_command *command, const char *typed)
{
    const struct fc_option *option;
    for (uint32_t i = 0; (option = fc_names_option_at(command, i)); i++)
        if (!(option->flags & OPTION_HIDDEN))
            offer(typed, "--", fc_span_str(option->name), "");
}

static void offer_commands(const struct fc_command_entry *commands, const char *typed)
{
    for (const struct fc_command_entry *at = commands; at->command; at++)
        offer(typed, "", fc_span_str(at->command->name), "");
}

static void offer_filters(const char *typed)
{
    for (unsigned field = FC_QUERY_NAME; field < FC_QUERY_FIELDS; field++)
        offer(typed, "", fc_span_str(fc_query_field_name((enum fc_query_field)field)), ":");
}

/* Returns the subcommands that this form allows next, such as "add|remove". The result is empty if
 * the arguments so far do not match the form, or if its next word is a placeholder such as "ID". */
static struct fc_span next_subcommands(const struct line *line, struct fc_span form)
{
    for (size_t i = 1; i < line->argument_count; i++)
        if (!fc_span_eq(fc_span_take(&form, ' '), fc_span_str(line->arguments[i])))
            return fc_span_str("");
    const struct fc_span word = fc_span_take(&form, ' ');
    if (!fc_span_is_made_of(word, "abcdefghijklmnopqrstuvwxyz|"))
        return fc_span_str("");
    return word;
}

/* Returns whether a subcommand can come next, even if none begins with `typed`. */
static bool offer_subcommands(const struct line *line, const char *typed)
{
    struct fc_span previous = fc_span_str("");
    for (const struct fc_subcommand *at = line->command->subcommands; at && at->form; at++) {
        struct fc_span names = next_subcommands(line, fc_span_str(at->form));
        /* The forms of one subcommand are adjacent, so this is enough to offer it only once. */
        if (names.len == 0 || fc_span_eq(names, previous))
            continue;
        previous = names;
        while (names.len > 0)
            offer(typed, "", fc_span_take(&names, '|'), "");
    }
    return previous.len > 0;
}

bool fc_completion_print(const struct fc_command_entry *commands, char *const *words, int count)
{
    const struct line line = read_line(commands, words, count - 1);
    const char *typed = words[count - 1];
    const bool is_option = typed[0] == '-' && !line.has_double_dash;
    if (line.expects_value || (is_option && strchr(typed, '=')))
        return false;
    if (line.argument_count == 0) {
        offer_commands(commands, typed);
        offer(typed, "", fc_span_str("help"), "");
        if (is_option) {
            offer_options(nullptr, typed);
            offer(typed, "--", fc_span_str("version"), "");
        }
        return true;
    }
    if (strcmp(line.arguments[0], "help") == 0) {
        if (is_option)
            offer(typed, "--", fc_span_str("all"), "");
        else if (line.argument_count == 1)
            offer_commands(commands, typed);
        return true;
    }
    if (!line.command)
        return false;
    if (is_option) {
        offer_options(line.command, typed);
        return true;
    }
    if (strcmp(line.command->name, "search") == 0) {
        const bool is_filter_value = is_separator(words[count - 2]);
        if (!is_filter_value)
            offer_filters(typed);
        return true;
    }
    return offer_subcommands(&line, typed);
}
