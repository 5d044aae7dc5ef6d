#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/cmd/catalogue/search/answer_text.h"
#include "node/cmd/catalogue/search/follow.h"
#include "node/cmd/node/reindex.h"
#include "node/control/cli/answer.h"
#include "node/control/cli/client_offers.h"
#include "node/control/search/csv.h"
#include "node/control/search/filters.h"
#include "node/state/config/config.h"
#include "store/util/append.h"

enum { LIMIT_DEFAULT = 20, LIMIT_ABSENT = FC_QUERY_LIMIT_MAX + 1 };

struct input {
    char **words;
    int word_count;
    struct fc_buf query; /* the words, a blank between them */
    uint64_t limit;
    uint32_t facets, attributes;
    enum fc_collapse collapse;
    const char *collapse_name, *facet_names, *cursor, *reader;
    bool exact, supporting, csv;
    const char *declined[FC_QUERY_DECLINED_MAX];
    uint32_t declined_count;
    bool follow;
    const char *interpret; /* "", "yes" or "no"; NULL if the option is absent */
};

static const struct fc_option options[] = {
    {"limit", 'n', "COUNT", "Maximum number of entries (default: 20; 0: counts only)",
     FC_NUMBER(limit, FC_QUERY_LIMIT_MAX)},
    {"facets", 'f', "LIST",
     "Also count by " FC_FACET_NAMES
     "as a comma-separated list, or by all of them if LIST is omitted",
     FC_TEXT(facet_names), .flags = OPTION_ARG_OPTIONAL},
    {"collapse", 0, "service|provider", "List only the cheapest match of each service or provider",
     FC_TEXT(collapse_name)},
    {"exact", 'e', NULL, "Match only entries with all the words, as typed or inflected",
     FC_FLAG(exact)},
    {"interpret", 0, "no",
     "Read a sentence as filters, which is the default at a terminal; with =no, search for its "
     "words",
     FC_TEXT(interpret), .flags = OPTION_ARG_OPTIONAL},
    {"supporting", 0, NULL,
     "Also list entries that only add facts to offers, such as labels and register rows. At a "
     "terminal, they are otherwise left out",
     FC_FLAG(supporting)},
    {"without", 'w', "WORD",
     "Do not search for this word, which fedcat has added to your query and shown after \"also "
     "for\" (may be repeated)",
     FC_TEXTS(declined, declined_count)},
    {"next", 'x', "CURSOR",
     "Show the next page; the cursor is on the last line of the previous one", FC_TEXT(cursor)},
    {"csv", 0, NULL, "Print up to 1,000 matches as CSV, with the columns of the page's download",
     FC_FLAG(csv)},
    {"follow", 'F', NULL, "Print new and changed entries as they arrive, until interrupted",
     FC_FLAG(follow)},
    {"reader", 0, "WHO", "Include the restricted offers that this participant's reading key opens",
     FC_TEXT_ONCE(reader)},
    FC_ARGUMENTS(words, word_count, NULL),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    const char *facets = input->facet_names;
    if (facets && !fc_search_facets(fc_span_str(facets[0] ? facets : "all"), &input->facets, &input->attributes)) {
        argp_error(state, "invalid --facets \"%s\": the facets are " FC_FACET_NAMES "or all",
                   facets);
    }
    if (input->collapse_name && !fc_collapse_find(fc_span_str(input->collapse_name), &input->collapse))
        argp_error(state, "invalid --collapse \"%s\": use service or provider", input->collapse_name);
    if (input->interpret && !fc_is_one_of(input->interpret, (const char *const[]){"", "yes", "no", NULL}))
        argp_error(state, "invalid --interpret \"%s\": give no value, or no", input->interpret);
    if (input->follow && (input->cursor || facets || input->reader))
        argp_error(state, "--follow cannot be combined with --next, --facets or --reader");
    if (input->csv && (input->follow || input->cursor || facets || input->limit != LIMIT_ABSENT))
        argp_error(state, "--csv cannot be combined with --follow, --next, --facets or --limit");
    for (int i = 0; i < input->word_count; i++) {
        fc_buf_append(&input->query, " ", i > 0);
        fc_buf_append(&input->query, input->words[i], strlen(input->words[i]));
    }
}

/* -- the request ------------------------------------------------------------------------------- */

/* Of the terminal: "de" of "de_AT.UTF-8". Empty: it has none. */
static struct fc_span own_language(void)
{
    const char *names[] = {"LC_ALL", "LC_MESSAGES", "LANG"};
    const char *value = NULL;
    for (size_t i = 0; i < 3 && (!value || !value[0]); i++)
        value = getenv(names[i]);
    size_t len = value ? strcspn(value, "_.@") : 0;
    return fc_span(value, len == 2 || len == 3 ? len : 0);
}

/* A script gets a search for the words unless it asks, and a note if they are a sentence. */
static enum fc_sentence_use sentence_use(const struct fc_cli *cli, const struct input *input)
{
    if (input->interpret)
        return strcmp(input->interpret, "no") == 0 ? FC_SENTENCE_AS_WORDS : FC_SENTENCE_READ;
    if (input->exact)
        return FC_SENTENCE_AS_WORDS;
    return !cli->json && isatty(STDOUT_FILENO) ? FC_SENTENCE_READ : FC_SENTENCE_NOTED;
}

static enum fc_search_form form_of(const struct fc_cli *cli, const struct input *input)
{
    if (input->csv)
        return FC_SEARCH_CSV;
    if (cli->json)
        return FC_SEARCH_HITS;
    return isatty(STDOUT_FILENO) ? FC_SEARCH_TABLE : FC_SEARCH_CARDS;
}

static struct fc_search_arguments arguments_of(const struct fc_cli *cli, const struct input *input)
{
    const enum fc_search_form form = form_of(cli, input);
    struct fc_search_arguments arguments = {
        .text = fc_buf_span(&input->query),
        .sentence = sentence_use(cli, input),
        .form = form,
        .limit = input->limit == LIMIT_ABSENT ? LIMIT_DEFAULT : (uint32_t)input->limit,
        .facets = input->facets,
        .attributes = input->attributes,
        .cursor = fc_span_str(input->cursor ? input->cursor : ""),
        .language = own_language(),
        .demands_all_words = input->exact,
        .together = !cli->json,
        /* Programs that read the hits get every entry. */
        .hide_supporting = !input->supporting && (form == FC_SEARCH_TABLE || form == FC_SEARCH_CSV),
        .collapse = input->collapse,
        .declined_count = input->declined_count};
    for (uint32_t i = 0; i < input->declined_count; i++)
        arguments.declined[i] = fc_span_str(input->declined[i]);
    return arguments;
}

static enum fc_err request(struct fc_client *client, const struct fc_search_arguments *arguments,
                           struct fc_json_value **answer)
{
    struct fc_buf packed = {0};
    fc_search_arguments_pack(arguments, &packed);
    return fc_client_answer(client, FC_VERB_SEARCH, &packed, answer);
}

/* -- the three outputs ------------------------------------------------------------------------- */

static enum fc_exit print_json(struct fc_cli *cli, struct fc_client *client,
                               const struct fc_search_arguments *arguments)
{
    struct fc_buf packed = {0};
    struct fc_unpack body;
    fc_search_arguments_pack(arguments, &packed);
    const enum fc_err err = fc_client_call(client, FC_VERB_SEARCH, &packed, &body);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, "search");
    return fc_client_print_answer(cli, &body);
}

static enum fc_exit print_text(struct fc_cli *cli, struct fc_client *client,
                               const struct fc_search_arguments *arguments)
{
    struct fc_json_value *answer;
    enum fc_err err = request(client, arguments, &answer);
    if (err == FC_OK)
        err = fc_search_answer_print(cli, answer, arguments);
    fc_json_free(answer);
    return err == FC_OK ? FC_EXIT_OK : fc_client_fail(cli, client, err, "search");
}

static enum fc_exit print_csv(struct fc_cli *cli, struct fc_client *client,
                              struct fc_search_arguments arguments)
{
    struct fc_config *config = NULL;
    struct fc_json_value *answer;
    if (fc_cli_config(cli, &config) != FC_OK)
        return cli->status;
    const char *main_url = config->http.catalogue_url;
    arguments.catalogue_url = fc_span_str(main_url[0] ? main_url : config->http.public_url);
    const enum fc_err err = request(client, &arguments, &answer);
    fc_config_free(config);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, "search");

    (void)fputs(fc_json_text_of(answer, "csv"), stdout);
    fc_search_reading_print(stderr, answer, arguments.text);
    if (fc_json_has(answer, "note"))
        fc_cli_note(cli, "%s", fc_json_text_of(answer, "note"));
    if (fc_json_uint_of(answer, "partial") > 0)
        fc_cli_warn(cli, "%u of the rows have only some of the words: --exact leaves them out",
                    (unsigned)fc_json_uint_of(answer, "partial"));
    if (fc_json_bool_of(answer, "cut"))
        fc_cli_warn(cli, "these are only the first %d matches: narrow the search",
                    FC_SEARCH_CSV_ROWS_MAX);
    fc_json_free(answer);
    return FC_EXIT_OK;
}

/* -- searching and following ------------------------------------------------------------------- */

static enum fc_exit search(struct fc_cli *cli, struct fc_client *client, const struct input *input)
{
    const struct fc_search_arguments arguments = arguments_of(cli, input);
    if (fc_client_read_as(cli, client, input->reader) != FC_OK)
        return cli->status;
    const enum fc_err err = fc_reindex_if_outdated(cli, client);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot rebuild the search index");
    fc_client_await_offers(client, FC_AWAIT_READ_US);
    if (input->csv)
        return print_csv(cli, client, arguments);
    return cli->json ? print_json(cli, client, &arguments) : print_text(cli, client, &arguments);
}

/* Replaces the query by its reading, if it is a sentence and the user wants that. Following needs
 * no index, so the query stays as it is if its words cannot be looked up. */
static void read_before_following(struct fc_cli *cli, struct fc_client *client, struct input *input)
{
    struct fc_search_arguments arguments = arguments_of(cli, input);
    struct fc_json_value *answer;
    arguments.form = FC_SEARCH_READING;
    if (request(client, &arguments, &answer) != FC_OK)
        return;
    if (!cli->json)
        fc_search_reading_print(stdout, answer, arguments.text);
    if (fc_json_has(answer, "note"))
        fc_cli_note(cli, "%s", fc_json_text_of(answer, "note"));
    if (fc_json_has(answer, "interpreted")) {
        fc_buf_clear(&input->query);
        fc_buf_put(&input->query, fc_json_span_of(fc_json_get(answer, "interpreted"), "query"));
    }
    fc_json_free(answer);
}

static enum fc_exit search_or_follow(struct fc_cli *cli, struct input *input)
{
    struct fc_client *client = NULL;
    struct fc_query query;
    struct fc_query_fault fault;
    if (input->csv && cli->json) {
        fc_cli_warn(cli, "--csv cannot be combined with --json");
        return FC_EXIT_USAGE;
    }
    fc_query_init(&query);
    if (fc_query_parse(&query, fc_buf_span(&input->query), &fault) != FC_OK) {
        fc_cli_warn(cli, "%s", fault.text);
        return FC_EXIT_USAGE;
    }
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    if (!input->follow) {
        const enum fc_exit status = search(cli, client, input);
        fc_client_close(client);
        return status;
    }
    read_before_following(cli, client, input);
    fc_client_close(client);
    if (input->query.failed)
        return fc_cli_fail(cli, FC_E_NOMEM, "search");
    return fc_search_follow(cli, fc_buf_span(&input->query));
}

/* "-beta", which getopt would take for options that there are not. */
static bool is_word_left_out(const char *arg)
{
    uint32_t facets = 0;
    if (arg[0] != '-' || !isalpha((unsigned char)arg[1]) || !isalpha((unsigned char)arg[2]))
        return false;
    /* Only -f can have a value that begins with a letter. A cursor after -x begins with a digit. */
    return !(arg[1] == 'f' && fc_search_facets(fc_span_str(arg + 2), &facets, &facets));
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.limit = LIMIT_ABSENT};
    for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++) {
        if (is_word_left_out(argv[i])) {
            fc_cli_warn(cli,
                        "\"%.60s\" looks like an option: put -- before the words, or quote the "
                        "whole query: fedcat search -- %.60s",
                        argv[i], argv[i]);
            return FC_EXIT_USAGE;
        }
    }
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status == FC_EXIT_OK)
        status = search_or_follow(cli, &input);
    fc_buf_finish(&input.query);
    return status;
}

const struct fc_command fc_command_search = {
    .name = "search",
    .args = "[WORD|FIELD:VALUE|-WORD]...",
    .summary = "Search the entries by their content",
    .help = "You can search with a sentence in any of the EU's languages, such as '8 cores and 32 "
            "GB in Germany under 100 euros'. The sentence is read as filters.\n\n"
            "You can also write filters yourself, such as monthly:<50EUR hosting-only:EU "
            "certified:iso-27001 or license:open format:csv,json modified:>=2024. fedcat help "
            "filters lists them all. Note that country: is the provider's country, while place: is "
            "the area that the data covers.\n\n"
            "Words match in all languages and inflections, with or without accents. If few entries "
            "have all the words, entries with some of them fill the rest of the page. Write a AND "
            "b to require both words, a OR b for either, and NOT a or -a to exclude a word. Write "
            "\"in quotes\" for an exact phrase, stor* for a prefix, and wrod~ to tolerate typos. "
            "If any argument begins with a minus, put -- before the query.\n\n"
            "Results are sorted by relevance. For another order, add sort:monthly, sort:price, "
            "sort:name, sort:modified, or a quantity such as sort:ram. A minus reverses these "
            "orders, as in sort:-monthly. sort:newest and sort:oldest go by arrival at this node. "
            "Add currency:EUR to convert monthly costs at the node's exchange rates.\n\n"
            "A dataset that several participants offer is shown once, with all of those "
            "participants. With --json, each participant's entry is listed separately.\n\n"
            "--follow skips the existing entries, and prints those that arrive from now on. It "
            "goes on after a restart of the node. With --json, it prints one object per line.",
    .example = "fedcat search 'health provider:ovh country:FR \"object storage\" -beta'",
    .options = options,
    .check = check,
    .run = run,
};
