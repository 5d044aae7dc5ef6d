#include <string.h>

#include "node/control/cli/cli.h"
#include "node/control/cli/subcommands.h"

/* `manual`: the manual page, from the table of commands, so that it cannot say anything else than
 * --help. */

static void roff(const char *text)
{
    for (bool start = true; *text; text++) {
        if (start && (*text == '.' || *text == '\''))
            fputs("\\&", stdout);
        if (start && *text == '\n')
            fputs(".PP\n", stdout); /* an empty line separates paragraphs */
        else if (*text == '\\')
            fputs("\\e", stdout);
        else if (*text == '-')
            fputs("\\-", stdout);
        else
            putchar(*text);
        start = *text == '\n';
    }
}

static void print_options(const struct fc_option *option)
{
    for (; option && option->kind != FC_OPTION_NONE; option++) {
        if (!option->name)
            continue;
        fputs(".TP\n", stdout);
        if (option->letter)
            printf("\\fB\\-%c\\fR, ", option->letter);
        fputs("\\fB\\-\\-", stdout);
        roff(option->name);
        fputs("\\fR", stdout);
        if (option->flags & OPTION_ARG_OPTIONAL) {
            fputs("[=\\fI", stdout);
            roff(option->arg);
            fputs("\\fR]", stdout);
        } else if (option->arg) {
            fputs(" \\fI", stdout);
            roff(option->arg);
            fputs("\\fR", stdout);
        }
        putchar('\n');
        roff(option->doc);
        putchar('\n');
    }
}

static void print_command(const struct fc_command *command)
{
    fputs(".SS \"fedcat ", stdout);
    roff(command->name);
    struct fc_buf usage = {0};
    fc_command_usage(command, " | ", &usage);
    if (usage.len > 1 && !usage.failed) {
        putchar(' ');
        roff((const char *)usage.data);
    }
    fc_buf_finish(&usage);
    fputs("\"\n", stdout);
    roff(command->summary);
    fputs(".\n", stdout);
    if (command->help) {
        roff(command->help);
        putchar('\n');
    }
    print_options(command->options);
    fputs(".PP\nExample:\n.RS\n.nf\n", stdout);
    roff(command->example);
    fputs("\n.fi\n.RE\n", stdout);
}

static enum fc_exit manual(struct fc_cli *cli, int argc, char **argv)
{
    enum fc_exit status = fc_cli_parse(cli, argc, argv, NULL);
    if (status != FC_EXIT_OK)
        return status;
    puts(".TH FEDCAT 1 \"\" \"fedcat " FEDCAT_VERSION "\" \"User Commands\"\n"
         ".SH NAME\nfedcat \\- peer-to-peer node of a federated catalogue\n"
         ".SH SYNOPSIS\n.B fedcat\n\\fICOMMAND\\fR [\\fIOPTION\\fR...] [\\fIARGUMENT\\fR...]\n"
         ".SH DESCRIPTION\n"
         "A node holds a complete replica of the catalogue, publishes the entries of the\n"
         "participants it hosts as signed deltas, gossips them to its peers, and answers from its\n"
         "own disk. Commands work whether or not the node is running.");
    for (const struct fc_command_entry *at = cli->commands; at->command; at++) {
        if (at == cli->commands || strcmp(at->task, at[-1].task) != 0)
            printf(".SH COMMANDS: %s\n", at->task);
        print_command(at->command);
    }
    puts(".SH COMMON OPTIONS");
    print_options(fc_cli_common_options());
    puts(".SH EXIT STATUS");
    roff(fc_cli_exit_text());
    puts("\n.SH FILES\n"
         ".TP\n.I ~/.local/share/fedcat\nA node's directory: its configuration, replica and keys.\n"
         ".TP\n.I /var/lib/fedcat\nThe directory of the system-wide node.\n"
         ".SH SEE ALSO\n.BR fedcat.yaml (5)");
    return FC_EXIT_OK;
}

const struct fc_command fc_command_manual = {
    .name = "manual",
    .summary = "Print the manual page",
    .help = "The output is in man(7) format. Packages install it as fedcat(1).",
    .example = "fedcat manual | man -l -",
    .refuses_json = true,
    .run = manual,
};
