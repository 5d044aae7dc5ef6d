/* `fedcat filters`, which is also `fedcat help filters`: prints each filter of a search with its
 * description and example from fc_filter_syntaxes. */
#include <string.h>

#include "node/control/cli/cli.h"
#include "store/search/parse/filter_syntax.h"

enum { INDENT = 4, LINE_COLUMNS = 80 };

/* The descriptions are written in Markdown, for the manual. */
static void print_without_markup(struct fc_span word)
{
    for (size_t i = 0; i < word.len; i++)
        if (word.data[i] != '`' && word.data[i] != '*')
            putchar(word.data[i]);
}

/* Ends the current line, and prints the text as an indented paragraph. */
static void print_description(const char *text)
{
    size_t column = 0;
    for (struct fc_span rest = fc_span_str(text); rest.len > 0;) {
        const struct fc_span word = fc_span_take(&rest, ' ');
        if (column == 0 || column + 1 + word.len > LINE_COLUMNS) {
            printf("\n%*s", INDENT, "");
            column = INDENT;
        } else {
            putchar(' ');
            column++;
        }
        print_without_markup(word);
        column += word.len;
    }
    putchar('\n');
}

static enum fc_exit print_json(struct fc_cli *cli)
{
    struct fc_json *json = fc_json_create();
    fc_json_array(json, nullptr);
    for (unsigned field = FC_QUERY_NAME; field < FC_QUERY_FIELDS; field++) {
        fc_json_object(json, nullptr);
        fc_json_text(json, "name", fc_query_field_name((enum fc_query_field)field));
        fc_json_text(json, "description", fc_filter_syntaxes[field].description);
        fc_json_text(json, "example", fc_filter_syntaxes[field].example);
        fc_json_end(json);
    }
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

static enum fc_exit filters(struct fc_cli *cli, int argc, char **argv)
{
    const enum fc_exit status = fc_cli_parse(cli, argc, argv, nullptr);
    if (status != FC_EXIT_OK)
        return status;
    if (cli->json)
        return print_json(cli);
    puts("Write a filter as NAME:VALUE. Put a query with < or > in quotes:\n"
         "fedcat search 'vcpu:>=8 monthly:<50EUR'");
    /* The loop skips FC_QUERY_ANY, which has no description. */
    for (unsigned field = FC_QUERY_NAME; field < FC_QUERY_FIELDS; field++) {
        const struct fc_filter_syntax *syntax = &fc_filter_syntaxes[field];
        const char *name = fc_query_field_name((enum fc_query_field)field);
        printf("\n%s", name);
        print_description(syntax->description);
        printf("%*sExample: %s:%s\n", INDENT, "", name, syntax->example);
    }
    return FC_EXIT_OK;
}

const struct fc_command fc_command_filters = {
    .name = "filters",
    .summary = "List the filters of a search, with examples",
    .help = "fedcat help filters prints the same list.",
    .example = "fedcat filters",
    .run = filters,
};
