#include "node/control/cli/names.h"

#include <string.h>

#include "store/util/text/nearest.h"
#include "store/util/text/words.h"

/* argp provides these. */
static const struct fc_option help_options[] = {
    {.name = "help", .letter = 'h', .kind = FC_OPTION_FLAG},
    {.name = "usage", .kind = FC_OPTION_FLAG},
    {0}};

const struct fc_command *fc_names_command(const struct fc_command_entry *commands, const char *name)
{
    for (const struct fc_command_entry *at = commands; at->command; at++)
        if (strcmp(at->command->name, name) == 0)
            return at->command;
    return nullptr;
}

const struct fc_option *fc_names_option_at(const struct fc_command *command, uint32_t index)
{
    const struct fc_option *tables[] = {nullptr, fc_cli_common_options(), help_options};
    uint32_t count = 0;
    if (command)
        tables[0] = command->options;
    for (size_t i = 0; i < sizeof tables / sizeof tables[0]; i++)
        for (const struct fc_option *at = tables[i]; at && at->kind != FC_OPTION_NONE; at++)
            if (at->name && count++ == index)
                return at;
    return nullptr;
}

static bool is_long_option(const char *word)
{
    return strncmp(word, "--", 2) == 0 && word[2] != '\0';
}

/* Like argp, it accepts the start of a name. */
static const struct fc_option *find_long_option(const struct fc_command *command, const char *word)
{
    const char *name = word + strlen("--");
    const size_t len = strcspn(name, "=");
    const struct fc_option *option, *abbreviated = nullptr;
    for (uint32_t i = 0; (option = fc_names_option_at(command, i)); i++) {
        if (strncmp(option->name, name, len) != 0)
            continue;
        if (option->name[len] == '\0')
            return option;
        abbreviated = option;
    }
    return abbreviated;
}

static const struct fc_option *find_letter(const struct fc_command *command, char letter)
{
    const struct fc_option *option;
    for (uint32_t i = 0; (option = fc_names_option_at(command, i)); i++)
        if (option->letter == letter)
            return option;
    return nullptr;
}

static bool needs_value(const struct fc_option *option)
{
    return option && option->arg && !(option->flags & OPTION_ARG_OPTIONAL);
}

bool fc_names_takes_next_word(const struct fc_command *command, const char *word)
{
    if (is_long_option(word))
        return !strchr(word, '=') && needs_value(find_long_option(command, word));
    if (word[0] != '-')
        return false;
    /* In "-qo", the first letter that has a value takes the rest of the word, or else the next. */
    for (const char *letter = word + 1; *letter; letter++) {
        const struct fc_option *option = find_letter(command, *letter);
        if (!option || option->arg)
            return needs_value(option) && letter[1] == '\0';
    }
    return false;
}

static const char *first_word_at(const void *ctx, uint32_t index)
{
    static const char *const others[] = {"help", "--help", "--version", nullptr};
    const struct fc_command_entry *commands = ctx;
    uint32_t count = 0;
    while (commands[count].command)
        count++;
    if (index < count)
        return commands[index].command->name;
    return others[index - count];
}

const char *fc_names_nearest_command(const struct fc_command_entry *commands, const char *typed)
{
    return fc_nearest(typed, first_word_at, commands);
}

static const char *option_name_at(const void *command, uint32_t index)
{
    const struct fc_option *option = fc_names_option_at(command, index);
    if (!option)
        return nullptr;
    return option->name;
}

static const char *nearest_long_option(const struct fc_command *command, const char *word)
{
    char name[FC_WORD_BYTES_MAX + 1];
    (void)snprintf(name, sizeof name, "%s", word + strlen("--"));
    name[strcspn(name, "=")] = '\0';
    return fc_nearest(name, option_name_at, command);
}

/* argp reads no options after these. */
static bool ends_options(const struct fc_command *command, const char *word)
{
    if (!is_long_option(word))
        return strcmp(word, "--") == 0 || strcmp(word, "-h") == 0 || strcmp(word, "-?") == 0;
    const struct fc_option *option = find_long_option(command, word);
    return option == &help_options[0] || option == &help_options[1];
}

const char *fc_names_nearest_option(const struct fc_command *command, int argc, char *const *argv,
                                    const char **typed)
{
    for (int i = 1; i < argc && !ends_options(command, argv[i]); i++) {
        if (is_long_option(argv[i]) && !find_long_option(command, argv[i])) {
            *typed = argv[i];
            return nearest_long_option(command, argv[i]);
        }
        if (fc_names_takes_next_word(command, argv[i]))
            i++;
    }
    return nullptr;
}
