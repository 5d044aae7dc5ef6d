#include "node/cmd/catalogue/search_unjudged.h"

#include <inttypes.h>
#include <stdio.h>

#include "node/control/rpc/search/unjudged_json.h"
#include "node/http/v1/search_labels.h"
#include "node/os/terminal.h"

enum { NAME_COLUMNS = 60 };

/* Returns NULL for a text that is empty or invalid. */
static struct fc_json_value *parse_json(struct fc_span text)
{
    struct fc_json_value *value = nullptr;
    if (text.len == 0 || fc_json_parse(text, &value, nullptr) != FC_OK)
        return nullptr;
    return value;
}

static const char *text_or_empty(const struct fc_json_value *object, const char *name)
{
    const char *text = fc_json_get_text(object, name);
    return text ? text : "";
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

static void print_left_out(const char *filter, int64_t count)
{
    printf("%" PRId64 " more %s not state ", count, count == 1 ? "does" : "do");
    print_fact(filter);
    printf("; add unstated:%s to list %s\n", filter, count == 1 ? "it" : "them");
}

/* An entry that does not state a fact passes the negated filter. */
static void print_included(const char *filter, int64_t count)
{
    printf("%" PRId64 " of the matches %s not state ", count, count == 1 ? "does" : "do");
    print_fact(filter);
    printf(", and so %s -%s:", count == 1 ? "passes" : "pass", filter);
    if (strcmp(filter, "hosting") == 0 || strcmp(filter, "jurisdiction") == 0)
        printf("; %s-only: is stricter", filter);
    putchar('\n');
}

static void print_unstated(const struct fc_json_value *row)
{
    const char *filter = text_or_empty(row, "filter");
    const int64_t included = fc_json_as_int(fc_json_get(row, "included"));
    const int64_t left_out = fc_json_as_int(fc_json_get(row, "left_out"));
    if (included == 0)
        print_left_out(filter, left_out);
    else
        print_included(filter, included + left_out);
}

void fc_search_print_unjudged(const struct fc_cli *cli, struct fc_span unjudged)
{
    struct fc_json_value *value = parse_json(unjudged);
    const struct fc_json_value *rows = fc_json_get(value, "unstated");
    for (size_t i = 0; i < fc_json_count(rows); i++)
        print_unstated(fc_json_at(rows, i));
    (void)fflush(stdout);
    if (fc_json_get_text(value, "note"))
        fc_cli_note(cli, "%s", fc_json_get_text(value, "note"));
    fc_json_free(value);
}

void fc_search_copy_unjudged(struct fc_json *json, struct fc_span unjudged,
                             const struct fc_query_fault *parser_note)
{
    struct fc_json_value *value = parse_json(unjudged);
    struct fc_query_fault search_note = {};
    (void)snprintf(search_note.text, sizeof search_note.text, "%s", text_or_empty(value, "note"));
    const bool shows_parser_note = fc_query_note_to_show(parser_note, &search_note) == parser_note;
    struct fc_buf text = {};
    const struct fc_json_value *member;
    const char *name;
    for (void *cursor = nullptr; (name = fc_json_next(value, &cursor, &member));) {
        /* A note consists of "note", "note_code", "note_at" and so on. */
        const bool is_part_of_note = strncmp(name, "note", strlen("note")) == 0;
        if (is_part_of_note && shows_parser_note)
            continue;
        fc_buf_clear(&text);
        if (fc_json_dump(member, &text) == FC_OK)
            fc_json_made(json, name, fc_buf_span(&text));
    }
    if (shows_parser_note)
        fc_search_note_json(json, parser_note);
    fc_buf_finish(&text);
    fc_json_free(value);
}

void fc_search_print_converted(struct fc_span monthly)
{
    struct fc_json_value *cost = parse_json(monthly);
    const struct fc_json_value *converted = fc_json_get(cost, "converted");
    if (converted) {
        printf("  about %.2f %s a month (%.2f %s, rate %g of %s",
               fc_json_as_real(fc_json_get(converted, "amount")),
               text_or_empty(converted, "currency"), fc_json_as_real(fc_json_get(cost, "amount")),
               text_or_empty(cost, "currency"), fc_json_as_real(fc_json_get(converted, "rate")),
               text_or_empty(converted, "date"));
        if (fc_json_get_text(converted, "sender")) {
            (void)fputs(", ", stdout);
            fc_terminal_put(stdout, fc_span_str(text_or_empty(converted, "sender")), NAME_COLUMNS,
                            false);
        }
        (void)fputs(", signed by ", stdout);
        fc_terminal_put(stdout, fc_span_str(text_or_empty(converted, "participant_name")),
                        NAME_COLUMNS, false);
        puts(")");
    }
    fc_json_free(cost);
}
