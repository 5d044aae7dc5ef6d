#include "node/cmd/catalogue/search/table.h"

#include <inttypes.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "node/cmd/catalogue/search/hit_text.h"
#include "node/control/i18n/title.h"
#include "node/control/rows/machine_columns.h"
#include "node/control/rows/machine_summary.h"
#include "node/control/rpc/entry_warnings.h"
#include "node/os/terminal.h"
#include "store/derived/rules/verdict.h"
#include "store/util/append.h"
#include "store/util/json/members.h"
#include "store/util/text.h"

/* The provider and the name come before the columns of node/control/rows. */
enum { PROVIDER, NAME, FIRST_CELL, COLUMNS = FIRST_CELL + FC_MACHINE_COLUMNS };
enum { TEXT_WIDTH_MIN = 6, TEXT_WIDTH_SHORT = 10, TEXT_WIDTH_EASY = 13 };
enum { GAP = 2, MARKS_WIDTH_MIN = 20, INDENT = 4 };

struct table {
    const struct fc_words *words;
    struct fc_machine_summary summary;
    unsigned screen_width;
    unsigned widths[COLUMNS]; /* 0 for a column that is left out */
    struct fc_buf marks;      /* of the line that is being printed */
};

/* A hit, and the cells and remarks of its rows, which borrow from it. */
struct line {
    const struct fc_json_value *hit;
    struct fc_fact_rows rows;
};

static void read_cells(const struct fc_json_value *hit, struct fc_fact_rows *rows)
{
    const struct fc_json_value *cells = fc_json_get(hit, "cells");
    for (unsigned i = 0; i < FC_MACHINE_COLUMNS; i++) {
        const struct fc_json_value *cell = fc_json_get(cells, fc_machine_column_name(i));
        rows->cells[i] = (struct fc_row_item){.text = fc_json_get_text(cell, "text"),
                                              .brief = fc_json_get_text(cell, "brief")};
    }
}

static enum fc_err read_line(const struct fc_json_value *hit, struct line *line)
{
    const struct fc_json_value *remarks = fc_json_get(hit, "remarks");
    const size_t count = fc_json_count(remarks);
    line->hit = hit;
    read_cells(hit, &line->rows);
    const char **texts =
        (const char **)fc_arena_alloc(&line->rows.arena, (count + 1) * sizeof *texts);
    if (!texts)
        return FC_E_NOMEM;
    line->rows.remarks.items = texts;
    for (size_t i = 0; i < count; i++)
        if (fc_json_as_text(fc_json_at(remarks, i)))
            texts[line->rows.remarks.count++] = fc_json_as_text(fc_json_at(remarks, i));
    return FC_OK;
}

bool fc_search_table_fits(const struct fc_json_value *hits)
{
    size_t machines = 0;
    for (size_t i = 0; i < fc_json_count(hits); i++) {
        struct fc_fact_rows rows = {};
        if (fc_json_bool_of(fc_json_at(hits, i), "partial")) /* a table could not set it apart */
            return false;
        read_cells(fc_json_at(hits, i), &rows);
        machines += fc_rows_are_machine(&rows);
    }
    return 2 * machines > fc_json_count(hits);
}

static unsigned screen_width(void)
{
    enum { USUAL = 80, LEAST = 20 };
    struct winsize size;
    if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || size.ws_col < LEAST)
        return USUAL;
    return size.ws_col;
}

static unsigned width_of(struct fc_span text)
{
    return (unsigned)fc_utf8_length(text);
}

/* Returns the heading if `line` is NULL. */
static struct fc_span text_of(const struct table *table, const struct line *line, unsigned column)
{
    if (!line && column == PROVIDER)
        return fc_span_str(fc_word(table->words, "field.provider"));
    if (!line && column == NAME)
        return fc_span_str(fc_word(table->words, "field.name"));
    if (!line)
        return fc_span_str(fc_machine_column_label(column - FIRST_CELL, table->words));
    if (column == PROVIDER)
        return fc_title_provider(fc_json_span_of(line->hit, "provider"),
                                 fc_json_span_of(line->hit, "participant_name"));
    if (column == NAME) {
        const struct fc_span name = fc_json_span_of(fc_json_get(line->hit, "name"), "text");
        return name.len > 0 ? name : fc_json_span_of(line->hit, "key");
    }
    return fc_span_str(fc_machine_cell_text(&line->rows.cells[column - FIRST_CELL]));
}

static bool is_number(unsigned column)
{
    return column >= FIRST_CELL && fc_machine_column_is_number(column - FIRST_CELL);
}

/* A GPU's name with its end cut off may be another GPU's, as "L4" of "L40S" is. */
static bool may_cut(unsigned column)
{
    return !is_number(column) && column != FIRST_CELL + FC_MACHINE_GPU;
}

/* -- widths ------------------------------------------------------------------------------------ */

static bool is_shown(const struct table *table, unsigned column)
{
    return column < FIRST_CELL || (table->summary.has_cells[column - FIRST_CELL] &&
                                   !fc_machine_column_is_optional(column - FIRST_CELL));
}

static void measure(struct table *table, const struct line *line)
{
    for (unsigned i = 0; i < COLUMNS; i++) {
        const unsigned width = width_of(text_of(table, line, i));
        if (is_shown(table, i) && width > table->widths[i])
            table->widths[i] = width;
    }
}

static unsigned total_width(const struct table *table)
{
    unsigned total = 0;
    for (unsigned i = 0; i < COLUMNS; i++)
        if (table->widths[i] > 0)
            total += table->widths[i] + GAP;
    return total - GAP;
}

/* Narrows the widest text, unless it is down to `least`, and returns whether it did. The name
 * counts half, because it tells the lines apart. */
static bool narrow(struct table *table, unsigned least)
{
    unsigned widest = COLUMNS, most = 0;
    for (unsigned i = 0; i < COLUMNS; i++) {
        const unsigned weight = i == NAME ? table->widths[i] : 2 * table->widths[i];
        if (may_cut(i) && weight > 2 * least && weight > most) {
            widest = i;
            most = weight;
        }
    }
    if (widest == COLUMNS)
        return false;
    table->widths[widest]--;
    return true;
}

static bool has_space_for_marks(const struct table *table)
{
    return total_width(table) + GAP + MARKS_WIDTH_MIN <= table->screen_width;
}

/* Figures are never cut. Beside a GPU, the site and the disk go before names get hard to read. */
static void fit(struct table *table)
{
    static const unsigned dispensable[] = {FIRST_CELL + FC_MACHINE_SITE,
                                           FIRST_CELL + FC_MACHINE_DISK, PROVIDER};
    size_t dropped = 0;
    struct table with_marks = *table;
    while (!has_space_for_marks(&with_marks))
        if (!narrow(&with_marks, TEXT_WIDTH_EASY))
            break;
    if (has_space_for_marks(&with_marks))
        *table = with_marks;
    while (total_width(table) > table->screen_width) {
        const bool has_spare_column = dropped < 2 && is_shown(table, FIRST_CELL + FC_MACHINE_GPU);
        if (narrow(table, has_spare_column ? TEXT_WIDTH_SHORT : TEXT_WIDTH_MIN))
            continue;
        if (dropped == sizeof dispensable / sizeof dispensable[0])
            return;
        table->widths[dispensable[dropped++]] = 0;
    }
}

/* -- printing ---------------------------------------------------------------------------------- */

/* Prints the text from the position `at`, and breaks it at blanks. Further lines are indented. */
static void print_wrapped(const struct table *table, struct fc_span text, unsigned at,
                          unsigned indent)
{
    for (bool is_first = true; text.len > 0; is_first = false) {
        const struct fc_span word = fc_span_take(&text, ' ');
        if (!is_first && at + 1 + width_of(word) > table->screen_width) {
            printf("\n%*s", (int)indent, "");
            at = indent;
        } else if (!is_first) {
            putchar(' ');
            at++;
        }
        fc_terminal_put(stdout, word, table->screen_width - at, false);
        at += width_of(word);
    }
    putchar('\n');
}

static void print_cells(const struct table *table, const struct line *line)
{
    int gap = 0;
    for (unsigned i = 0; i < COLUMNS; i++) {
        if (table->widths[i] == 0)
            continue;
        const struct fc_span text = text_of(table, line, i);
        if (is_number(i))
            gap += (int)(table->widths[i] - width_of(text));
        printf("%*s", gap, "");
        fc_terminal_put(stdout, text, table->widths[i], !is_number(i));
        gap = GAP;
    }
}

/* NULL adds nothing. */
static void add_mark(struct table *table, const char *text)
{
    if (!text)
        return;
    if (table->marks.len > 0)
        fc_buf_text(&table->marks, ", ");
    fc_buf_text(&table->marks, text);
}

static void add_states(struct table *table, const struct line *line)
{
    const uint32_t warnings = fc_warnings_read(line->hit);
    char key[48];
    for (unsigned i = 0; i < FC_WARNINGS; i++) {
        (void)snprintf(key, sizeof key, "state.%s", fc_warnings[i].name);
        if (warnings >> i & 1)
            add_mark(table, fc_word(table->words, key));
    }
    if (fc_search_hit_is_opened(line->hit))
        add_mark(table, "restricted");
    if (fc_json_text_is(line->hit, "conforms", fc_verdict_name(FC_VERDICT_NO)))
        add_mark(table, "does not conform");
}

static void collect_marks(struct table *table, const struct line *line)
{
    const struct fc_json_value *marks = fc_json_get(line->hit, "marks");
    struct fc_buf numbers = {};
    char more[32];
    fc_buf_clear(&table->marks);
    add_states(table, line);
    for (size_t i = 0; i < fc_json_count(marks); i++) {
        add_mark(table, fc_json_get_text(fc_json_at(marks, i), "text"));
        add_mark(table, fc_json_get_text(fc_json_at(marks, i), "warning"));
        add_mark(table, fc_json_get_text(fc_json_at(marks, i), "copied_by"));
    }
    (void)snprintf(more, sizeof more, "%" PRIu64 " more", fc_json_uint_of(line->hit, "more"));
    if (fc_json_has(line->hit, "more"))
        add_mark(table, more);
    fc_machine_summary_numbers(&table->summary, &line->rows, &numbers);
    if (numbers.len > 0 && table->marks.len > 0)
        fc_buf_text(&table->marks, " ");
    if (numbers.len > 0)
        fc_buf_format(&table->marks, "[%.*s]", FC_SPAN_ARGS(numbers));
    table->marks.failed |= numbers.failed;
    fc_buf_finish(&numbers);
}

/* Marks are never cut. They stand beside the cells if there is space, and else below them. */
static void print_marks(const struct table *table)
{
    const struct fc_span marks = fc_buf_span(&table->marks);
    const unsigned at = total_width(table) + GAP;
    if (marks.len == 0) {
        putchar('\n');
    } else if (has_space_for_marks(table) || at + width_of(marks) <= table->screen_width) {
        printf("%*s", GAP, "");
        print_wrapped(table, marks, at, at);
    } else {
        printf("\n%*s", INDENT, "");
        print_wrapped(table, marks, INDENT, INDENT);
    }
}

static enum fc_err print_footnotes(const struct table *table)
{
    struct fc_buf shared = {};
    fc_machine_summary_shared(&table->summary, table->words, &shared);
    if (shared.len > 0)
        print_wrapped(table, fc_buf_span(&shared), 0, INDENT);
    const char *text;
    for (unsigned i = 1; (text = fc_machine_summary_footnote(&table->summary, i)); i++) {
        const unsigned at = (unsigned)printf("[%u] ", i);
        print_wrapped(table, fc_span_str(text), at, at);
    }
    const enum fc_err err = fc_buf_check(&shared);
    fc_buf_finish(&shared);
    return err;
}

static enum fc_err print_lines(const struct fc_cli *cli, const struct line *lines, size_t count)
{
    struct table table = {.words = fc_words_choose("en"), .screen_width = screen_width()};
    for (size_t i = 0; i < count; i++)
        fc_machine_summary_add(&table.summary, &lines[i].rows);
    measure(&table, nullptr);
    for (size_t i = 0; i < count; i++)
        measure(&table, &lines[i]);
    fit(&table);

    (void)fputs(fc_cli_bold(cli), stdout);
    print_cells(&table, nullptr);
    puts(fc_cli_plain(cli));
    enum fc_err err = fc_buf_check(&table.summary.remarks);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        collect_marks(&table, &lines[i]);
        print_cells(&table, &lines[i]);
        print_marks(&table);
        err = fc_buf_check(&table.marks);
    }
    if (err == FC_OK)
        err = print_footnotes(&table);
    print_wrapped(&table, fc_span_str("for keys and details, add: --interpret | less"), 0, 0);
    fc_buf_finish(&table.marks);
    fc_machine_summary_finish(&table.summary);
    return err;
}

enum fc_err fc_search_table_print(const struct fc_cli *cli, const struct fc_json_value *hits)
{
    const size_t count = fc_json_count(hits);
    struct line *lines = calloc(count + 1, sizeof *lines);
    if (!lines)
        return FC_E_NOMEM;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = read_line(fc_json_at(hits, i), &lines[i]);
    if (err == FC_OK)
        err = print_lines(cli, lines, count);
    for (size_t i = 0; i < count; i++)
        fc_fact_rows_finish(&lines[i].rows);
    free(lines);
    return err;
}
