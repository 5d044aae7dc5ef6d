/* `completion`: the shells' completion scripts. Each asks `completion words` what to offer, so all
 * shells offer the same, and a saved script stays right after an upgrade. A filter's name ends with
 * a colon, and no space may follow it. */
#include <string.h>

#include "node/cmd/completion.h"

static const char bash_script[] =
    "# bash completion for fedcat\n"
    "_fedcat() {\n"
    "    local program=${COMP_WORDS[0]/#\\~/$HOME} found\n"
    "    COMPREPLY=()\n"
    "    if ! found=$(\"$program\" completion words -- \"${COMP_WORDS[@]:1:COMP_CWORD}\" \\\n"
    "        2>/dev/null); then\n"
    "        compopt -o default 2>/dev/null\n"
    "    elif [[ $found ]]; then\n"
    "        mapfile -t COMPREPLY <<<\"$found\"\n"
    "        [[ $found != *: ]] || compopt -o nospace 2>/dev/null\n"
    "    fi\n"
    "    return 0\n"
    "}\n"
    "complete -F _fedcat fedcat\n";

static const char zsh_script[] =
    "#compdef fedcat\n"
    "local program=${${(Q)words[1]}/#\\~/$HOME} found\n"
    "if ! found=$($program completion words -- \"${(@Q)words[2,CURRENT-1]}\" \"$PREFIX\" \\\n"
    "    2>/dev/null); then\n"
    "    compset -P '--*='\n"
    "    _files\n"
    "elif [[ $found == *: ]]; then\n"
    "    compadd -S '' -- ${(f)found}\n"
    "else\n"
    "    compadd -- ${(f)found}\n"
    "fi\n";

static const char fish_script[] =
    "# fish completion for fedcat\n"
    "function __fedcat_words\n"
    "    set -l words (commandline -opc)\n"
    "    set -l typed (commandline -ct)\n"
    "    set -l program (string replace -r '^~' $HOME -- $words[1])\n"
    "    command -q $program; or return\n"
    "    $program completion words -- $words[2..] \"$typed\" 2>/dev/null\n"
    "end\n"
    "complete -c fedcat -n '__fedcat_words >/dev/null' -f -a '(__fedcat_words)'\n";

struct input {
    const char *verb;
    char **words;
    int word_count;
};

static const struct fc_option options[] = {
    FC_ARGUMENT(verb, nullptr), FC_ARGUMENTS(words, word_count, nullptr), {0}};

static void check(struct argp_state *state)
{
    const struct input *input = state->input;
    fc_cli_check_subcommand(state, input->verb,
                            (const char *const[]){"bash", "zsh", "fish", "words", nullptr});
    const bool takes_words = strcmp(input->verb, "words") == 0;
    if (takes_words && input->word_count == 0)
        argp_error(state, "missing argument: the word to complete, which may be empty");
    if (!takes_words && input->word_count > 0)
        argp_error(state, "%s takes no argument", input->verb);
}

static enum fc_exit completion(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.verb = "bash"};
    const enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;
    if (strcmp(input.verb, "bash") == 0)
        (void)fputs(bash_script, stdout);
    else if (strcmp(input.verb, "zsh") == 0)
        (void)fputs(zsh_script, stdout);
    else if (strcmp(input.verb, "fish") == 0)
        (void)fputs(fish_script, stdout);
    else if (!fc_completion_print(cli->commands, input.words, input.word_count))
        return FC_EXIT_MISSING;
    return FC_EXIT_OK;
}

static const struct fc_subcommand subcommands[] = {
    {"bash", "Print the script for bash, which is the default", ""},
    {"zsh", "Print the script for zsh", ""},
    {"fish", "Print the script for fish", ""},
    {"words -- WORD...", "Print what the last word may become; the scripts call this", ""},
    {0}};

const struct fc_command fc_command_completion = {
    .name = "completion",
    .subcommands = subcommands,
    .summary = "Print a shell's completion script",
    .help = "The default shell is bash. Packages install all three scripts where the shells find "
            "them.\n\n"
            "`words` is used by the scripts. It prints the possible completions of the last WORD "
            "of a command line. It exits with status 4 if that word is a file name or another "
            "value that it cannot complete.",
    .example = "fedcat completion fish > ~/.config/fish/completions/fedcat.fish",
    .options = options,
    .check = check,
    .refuses_json = true,
    .run = completion,
};
