#include "node/cmd/catalogue/search/answer_text.h"

#include <inttypes.h>

#include "node/cmd/catalogue/search/hit_text.h"
#include "node/cmd/catalogue/search/table.h"
#include "node/control/search/labels.h"
#include "node/os/terminal.h"
#include "store/search/run/query.h"
#include "store/util/json/members.h"

enum { WORD_COLUMNS = 60 };

/* -- the sentence ------------------------------------------------------------------------------ */

static void put_query(FILE *out, const char *before, struct fc_span text)
{
    (void)fputs(before, out);
    fc_terminal_put(out, text, FC_QUERY_TYPED_BYTES_MAX, false);
}

static void print_not_applied(FILE *out, struct fc_span typed, const struct fc_json_value *offered)
{
    put_query(out, "Not applied: ", typed);
    for (size_t i = 0; i < fc_json_count(offered); i++) {
        const struct fc_json_value *offer = fc_json_at(offered, i);
        if (fc_span_eq(fc_json_span_of(offer, "typed"), typed)) {
            put_query(out, " (to ask for it, write ", fc_json_span_of(offer, "other"));
            (void)fputc(')', out);
            break;
        }
    }
    (void)fputc('\n', out);
}

void fc_search_reading_print(FILE *out, const struct fc_json_value *answer, struct fc_span typed)
{
    const struct fc_json_value *reading = fc_json_get(answer, "interpreted");
    const struct fc_json_value *not_applied = fc_json_get(reading, "not_applied");
    const struct fc_span query = fc_json_span_of(reading, "query");
    if (!reading || (!fc_json_bool_of(reading, "sentence") && fc_span_eq(query, typed)))
        return;
    put_query(out, "Read as: ", query);
    (void)fputc('\n', out);
    for (size_t i = 0; i < fc_json_count(not_applied); i++)
        print_not_applied(out, fc_span_str(fc_json_as_text(fc_json_at(not_applied, i))),
                          fc_json_get(reading, "offered"));
}

/* -- hits, counts and suggestions -------------------------------------------------------------- */

static void print_total(const struct fc_json_value *answer)
{
    const struct fc_json_value *reading = fc_json_get(answer, "interpreted");
    printf("%s%" PRIu64 " of %" PRIu64 " entries%s\n",
           fc_json_bool_of(answer, "at_most") ? "at most " : "", fc_json_uint_of(answer, "total"),
           fc_json_uint_of(answer, "entries"),
           fc_json_count(fc_json_get(reading, "not_applied")) > 0 ? " match the rest" : "");
}

static enum fc_err print_hits(const struct fc_cli *cli, const struct fc_json_value *hits,
                              enum fc_search_form form)
{
    bool has_partial = false;
    if (form == FC_SEARCH_TABLE && fc_search_table_fits(hits))
        return fc_search_table_print(cli, hits);
    for (size_t i = 0; i < fc_json_count(hits); i++) {
        const struct fc_json_value *hit = fc_json_at(hits, i);
        if (fc_json_bool_of(hit, "partial") && !has_partial) {
            puts("-- with some of the words:");
            has_partial = true;
        }
        fc_search_hit_print(cli, hit, form == FC_SEARCH_TABLE);
    }
    return FC_OK;
}

static void print_facet(const struct fc_cli *cli, const char *name,
                        const struct fc_json_value *facet)
{
    const struct fc_json_value *values = fc_json_get(facet, "values");
    if (fc_json_count(values) == 0)
        return;
    printf("%s%s%s", fc_cli_bold(cli), name, fc_cli_plain(cli));
    for (size_t i = 0; i < fc_json_count(values); i++) {
        const struct fc_json_value *value = fc_json_at(values, i);
        (void)fputs(i > 0 ? ", " : "  ", stdout);
        fc_terminal_put(stdout, fc_json_span_of(value, "name"), WORD_COLUMNS, false);
        printf(" %" PRIu64, fc_json_uint_of(value, "count"));
    }
    if (fc_json_uint_of(facet, "others") > 0)
        printf(", and %" PRIu64 " more", fc_json_uint_of(facet, "others"));
    putchar('\n');
}

/* Prints "also for Krankenhaus: hôpital, ziekenhuis". A word without a language corrects a typo. */
static void print_also(const struct fc_json_value *list)
{
    const struct fc_json_value *previous = nullptr;
    for (size_t i = 0; i < fc_json_count(list); i++) {
        const struct fc_json_value *also = fc_json_at(list, i);
        const struct fc_span typed = fc_json_span_of(also, "typed");
        const bool is_synonym = fc_json_has(also, "language");
        if (previous && fc_span_eq(typed, fc_json_span_of(previous, "typed")) &&
            is_synonym == fc_json_has(previous, "language")) {
            (void)fputs(", ", stdout);
        } else {
            printf("%s%s", previous ? "\n" : "", is_synonym ? "also for " : "no match for ");
            fc_terminal_put(stdout, typed, WORD_COLUMNS, false);
            (void)fputs(is_synonym ? ": " : ", searched for: ", stdout);
        }
        fc_terminal_put(stdout, fc_json_span_of(also, "word"), WORD_COLUMNS, false);
        previous = also;
    }
    if (previous)
        putchar('\n');
}

/* Prints them in the syntax of a query. */
static void print_suggested_filters(const struct fc_json_value *filters)
{
    for (size_t i = 0; i < fc_json_count(filters); i++) {
        const struct fc_json_value *filter = fc_json_at(filters, i);
        const char *quote = strchr(fc_json_text_of(filter, "value"), ' ') ? "\"" : "";
        printf("%s%s:%s", i == 0 ? "narrow with " : ", ", fc_json_text_of(filter, "field"), quote);
        fc_terminal_put(stdout, fc_json_span_of(filter, "value"), FC_QUERY_SNIPPET_BYTES, false);
        printf("%s (%" PRIu64 ")", quote, fc_json_uint_of(filter, "count"));
    }
    if (fc_json_count(filters) > 0)
        putchar('\n');
}

/* -- what the answer leaves out ---------------------------------------------------------------- */

static void print_left_out_counts(const struct fc_json_value *answer)
{
    const uint64_t truncated = fc_json_uint_of(answer, "truncated_entries");
    const uint64_t loose = fc_json_uint_of(answer, "loose_matches");
    if (truncated > 0)
        printf("entries of which only the first %d distinct words were searched: %" PRIu64 "\n",
               FC_INDEX_TERMS_MAX, truncated);
    if (loose > 0)
        printf("looser matches: %" PRIu64 " (add match:all to see them)\n", loose);
}

static void print_pending_verdicts(const struct fc_json_value *pending)
{
    const int64_t count = fc_json_as_int(pending);
    if (fc_json_kind(pending) == FC_JSON_NULL)
        puts("the federation has no validation rules, so no entry has a verdict");
    else if (count > 0)
        printf("incomplete: %" PRId64 " %s not checked against the rules in force yet\n", count,
               fc_cli_entries((uint64_t)count));
}

static void print_offers_progress(const struct fc_json_value *answer)
{
    static const struct {
        enum fc_issuers_state state;
        const char *text;
    } reasons[] = {
        {FC_ISSUERS_NONE, "the governors have not named any issuers"},
        {FC_ISSUERS_UNAVAILABLE, "the governors' list of issuers has not arrived"},
        {FC_ISSUERS_MALFORMED, "the governors' list of issuers is malformed"},
    };
    const uint64_t pending = fc_json_uint_of(answer, "pending_offers");
    for (size_t i = 0; i < sizeof reasons / sizeof reasons[0]; i++)
        if (fc_json_text_is(answer, "issuers", fc_issuers_state_name(reasons[i].state)))
            printf("%s, so nothing is attested\n", reasons[i].text);
    if (fc_json_has(answer, "other_currencies"))
        printf("left out because their monthly cost is in another currency: %" PRIu64 "\n",
               fc_json_uint_of(answer, "other_currencies"));
    if (pending > 0)
        printf("incomplete: the links and labels of about %" PRIu64 " %s are still being read\n",
               pending, fc_cli_entries(pending));
}

/* Prints the fact that a filter tests, as the end of "3 more do not state ...". */
static void print_fact(const char *filter)
{
    static const struct {
        const char *filter, *text;
    } facts[] = {
        {"arch", "their architecture"},
        {"monthly", "a monthly cost"},
        {"near", "a town"},
        {"hosting", "where data is stored"},
        {"hosting-only", "all places where data is stored"},
        {"jurisdiction", "whose law they are under"},
        {"jurisdiction-only", "all the law that they are under"},
    };
    for (size_t i = 0; i < sizeof facts / sizeof facts[0]; i++) {
        if (strcmp(filter, facts[i].filter) == 0) {
            (void)fputs(facts[i].text, stdout);
            return;
        }
    }
    enum fc_query_field field;
    const char *label = filter;
    if (fc_query_field_find(fc_span_str(filter), &field) == FC_OK)
        label = fc_search_label_fact(fc_words_choose("en"), field);
    printf("\"%s\"", label);
}

static void print_left_out(const char *filter, uint64_t count)
{
    printf("%" PRIu64 " more %s not state ", count, count == 1 ? "does" : "do");
    print_fact(filter);
    printf("; add unstated:%s to list %s\n", filter, count == 1 ? "it" : "them");
}

/* An entry that does not state a fact passes the negated filter. */
static void print_included(const char *filter, uint64_t count)
{
    printf("%" PRIu64 " of the matches %s not state ", count, count == 1 ? "does" : "do");
    print_fact(filter);
    printf(", and so %s -%s:", count == 1 ? "passes" : "pass", filter);
    if (strcmp(filter, "hosting") == 0 || strcmp(filter, "jurisdiction") == 0)
        printf("; %s-only: is stricter", filter);
    putchar('\n');
}

static void print_unstated(const struct fc_json_value *rows)
{
    for (size_t i = 0; i < fc_json_count(rows); i++) {
        const struct fc_json_value *row = fc_json_at(rows, i);
        const char *filter = fc_json_text_of(row, "filter");
        if (fc_json_uint_of(row, "included") > 0)
            print_included(filter, fc_json_uint_of(row, "included"));
        else
            print_left_out(filter, fc_json_uint_of(row, "left_out"));
    }
}

static void print_limit_reached(const char *name, bool has_facets)
{
    if (strcmp(name, "inexact_counts") == 0 && has_facets)
        puts("the facets' counts are not exact");
    else if (strcmp(name, "ungrouped") == 0)
        puts("not grouped: too many entries have the phrase's words to check them all");
    else if (strcmp(name, "folded_order") == 0)
        puts("sorted by the first letters, without accents: there are too many hits for more");
    else if (strcmp(name, "short_page") == 0)
        puts("checking the phrase took too long to fill this page; the next may have more hits");
}

/* -- the whole --------------------------------------------------------------------------------- */

enum fc_err fc_search_answer_print(const struct fc_cli *cli, const struct fc_json_value *answer,
                                   const struct fc_search_arguments *arguments)
{
    const struct fc_json_value *limits = fc_json_get(answer, "limits_reached"), *facet;
    const char *name;
    fc_search_reading_print(stdout, answer, arguments->text);
    print_total(answer);
    if (fc_json_uint_of(answer, "total") == 0 && arguments->hide_supporting)
        fc_cli_note(cli, "register rows and labels were left out; --supporting includes them");
    const enum fc_err err = print_hits(cli, fc_json_get(answer, "hits"), arguments->form);
    for (void *cursor = nullptr;
         (name = fc_json_next(fc_json_get(answer, "facets"), &cursor, &facet));)
        print_facet(cli, name, facet);
    print_also(fc_json_get(answer, "also"));
    print_suggested_filters(fc_json_get(answer, "suggested_filters"));
    print_left_out_counts(answer);
    print_pending_verdicts(fc_json_get(answer, "pending_verdicts"));
    print_offers_progress(answer);
    print_unstated(fc_json_get(answer, "unstated"));
    (void)fflush(stdout);
    if (fc_json_has(answer, "note"))
        fc_cli_note(cli, "%s", fc_json_text_of(answer, "note"));
    for (size_t i = 0; i < fc_json_count(limits); i++)
        print_limit_reached(fc_json_as_text(fc_json_at(limits, i)),
                            arguments->facets != 0 || arguments->attributes != 0);
    if (arguments->limit > 0 && fc_json_has(answer, "next"))
        printf("more: --next %s\n", fc_json_text_of(answer, "next"));
    else if (arguments->limit > 0 && fc_json_bool_of(answer, "at_most"))
        puts("no more hits");
    return err;
}
