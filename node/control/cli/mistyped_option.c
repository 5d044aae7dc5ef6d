#include "node/control/cli/mistyped_option.h"

#include <string.h>
#include <sys/stat.h>

#include "store/util/text/audience_words.h"
#include "store/util/text/name_list.h"
#include "store/util/text/words.h"

/* The length of the dash at `text`, or 0. */
static size_t dash_length(const char *text)
{
    /* Hyphens, dashes and minus signs, also the small and the full-width ones. */
    static const char *const dashes[] = {"-",      "\u2010", "\u2011", "\u2012", "\u2013",
                                         "\u2014", "\u2015", "\u2043", "\u2212", "\u2500",
                                         "\u2e3a", "\ufe58", "\ufe63", "\uff0d"};
    for (size_t i = 0; i < sizeof dashes / sizeof dashes[0]; i++)
        if (strncmp(text, dashes[i], strlen(dashes[i])) == 0)
            return strlen(dashes[i]);
    return 0;
}

/* Whether a dash starts the argument or one of its words. Later words count because pasted text may
 * have a non-breaking space, at which the shell does not split. A dash on its own, as in "Prices -
 * 2026.json", does not count. */
static bool has_leading_dash(const char *argument)
{
    const struct fc_span text = fc_span_str(argument);
    bool starts_word = true;
    for (size_t at = 0; at < text.len;) {
        const size_t dash = dash_length(argument + at);
        if (dash > 0 && starts_word && (at == 0 || fc_blank_at(text, at + dash) == 0))
            return true;
        /* Both white space and invisible characters separate words. */
        size_t gap = fc_blank_at(text, at);
        gap = gap > 0 ? gap : fc_unseen_at(text, at);
        starts_word = gap > 0;
        at += gap > 0 ? gap : 1;
    }
    return false;
}

/* Case and punctuation are ignored, so "Dry_run" is "dry-run". */
static bool is_same_name(struct fc_span typed, const char *name)
{
    char folded[2][FC_LISTED_NAME_BYTES];
    return fc_listed_name(typed, folded[0]) && fc_listed_name(fc_span_str(name), folded[1]) &&
           strcmp(folded[0], folded[1]) == 0;
}

static bool is_in_table(struct fc_span typed, const struct fc_option *option)
{
    for (; option && option->kind != FC_OPTION_NONE; option++)
        if (option->name && is_same_name(typed, option->name))
            return true;
    return false;
}

static bool is_option_name(const struct fc_cli *cli, struct fc_span typed)
{
    /* These count even if the command has no such option, because the user expects them to limit
     * what it does. "fro" is a typo of "for". */
    static const char *const expected[] = {"as", "dry-run", "dryrun", "fro", "help"};
    for (size_t i = 0; i < sizeof expected / sizeof expected[0]; i++)
        if (is_same_name(typed, expected[i]))
            return true;
    return is_in_table(typed, cli->command->options) ||
           is_in_table(typed, fc_cli_common_options()) || fc_audience_is_mentioned(typed);
}

bool fc_mistyped_option_is(const struct fc_cli *cli, const char *argument)
{
    if (has_leading_dash(argument))
        return true;
    /* "for.json" and "public/" are paths, but "key=keys/feed.key" is an option with its value. */
    const size_t name_len = strcspn(argument, "=");
    if (strcspn(argument, "./") < name_len)
        return false;
    /* Also try the first word alone, as in the quoted argument "for partners". */
    return is_option_name(cli, fc_span(argument, name_len)) ||
           is_option_name(cli, fc_span(argument, strcspn(argument, "= ")));
}

enum fc_exit fc_mistyped_option_refuse(const struct fc_cli *cli, const char *argument,
                                       const char *expected)
{
    const bool takes_group = is_in_table(fc_span_str("for"), cli->command->options);
    fc_cli_warn(cli,
                "%s: no such %s, and it looks like a mistyped option, so nothing was changed. "
                "Options start with two hyphens%s; see fedcat help %s",
                argument, expected, takes_group ? ", as in --for GROUP" : "", cli->command->name);
    return FC_EXIT_USAGE;
}

enum fc_exit fc_mistyped_option_check_paths(const struct fc_cli *cli, char *const *paths, int count)
{
    struct stat info;
    for (int i = 0; i < count; i++)
        if (strcmp(paths[i], "-") != 0 && lstat(paths[i], &info) != 0 &&
            fc_mistyped_option_is(cli, paths[i]))
            return fc_mistyped_option_refuse(cli, paths[i], "file");
    return FC_EXIT_OK;
}
