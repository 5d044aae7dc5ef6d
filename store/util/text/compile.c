/* Build tool that compiles a data table (store/util/text/README.md) into the rows of a C array.
 * Usage: fc-table TABLE OUTPUT
 *
 * A table begins with directives ("@...") that declare its columns and checks. Each row has
 * columns, and may end in names, which indented lines continue. The row
 * "AT | AUT = Austria, Autriche" becomes {"AT", "AUT", "|austria|autriche|"}.
 *
 * The first column is the key, which must be unique. With @grouped, consecutive rows share a key
 * and form a group instead. Their second columns are the group's members, and every group must have
 * the same members in the same order. */
#include <regex.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "store/util/ascii.h"
#include "store/util/text.h"
#include "store/util/text/name_list.h"
#include "store/util/text/words.h"

enum { COLUMNS = 8, LINE_BYTES = 512 };
/* How names are written out: unchanged (EXACT), without case and accents (FOLDED), or also without
 * punctuation (WORDS). */
enum name_form { NO_NAMES, EXACT, FOLDED, WORDS };

struct column {
    char pattern[LINE_BYTES];
    regex_t regex;
    bool number;
};

struct table {
    const char *path;
    FILE *out, *errors;
    unsigned line, rows;
    bool failed;

    struct column columns[COLUMNS];
    size_t column_count;
    enum name_form names;
    bool sorted, grouped;

    char key[LINE_BYTES];           /* the first column of the last row */
    struct fc_buf keys, seen_names; /* the keys and names so far, as "|a||b|" */
    /* For @grouped: the second column of the first group, as NUL-terminated strings. Every other
     * group must repeat it. */
    struct fc_buf members;
    size_t groups, next_member; /* the groups so far, and the offset of the next expected member */
};

__attribute__((format(printf, 2, 3))) static void fail(struct table *table, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)fprintf(table->errors, "%s:%u: error: ", table->path, table->line);
    (void)vfprintf(table->errors, format, arguments);
    (void)fputc('\n', table->errors);
    va_end(arguments);
    table->failed = true;
}

/* Removes the text up to the next unescaped separator from `*rest` and returns it trimmed. `*rest`
 * is NULL after the last field. */
static char *next_field(char **rest, char separator)
{
    char *field = *rest + strspn(*rest, " "), *from = field, *to = field;
    while (*from && *from != separator) {
        if (from[0] == '\\' && from[1] == separator)
            from++;
        *to++ = *from++;
    }
    *rest = *from ? from + 1 : nullptr;
    field[fc_ascii_trim(fc_span(field, (size_t)(to - field))).len] = '\0';
    return field;
}

/* Adds `text` to the set. Returns false if it was there already. */
static bool add_once(struct fc_buf *set, const char *text)
{
    char delimited[LINE_BYTES + 2];
    size_t len = (size_t)snprintf(delimited, sizeof delimited, "|%s|", text);
    bool known = set->len > 0 && memmem(set->data, set->len, delimited, len);
    fc_buf_append(set, delimited, len);
    return !known;
}

static void write_escaped(struct table *table, const char *text)
{
    for (; *text; text++) /* "?" could begin a trigraph */
        (void)fprintf(table->out, strchr("\"\\?", *text) ? "\\%c" : "%c", *text);
}

static void add_column(struct table *table, const char *pattern, bool number)
{
    struct column *column = &table->columns[table->column_count];
    char anchored[LINE_BYTES + 4];
    (void)snprintf(anchored, sizeof anchored, "^(%s)$", pattern);
    if (table->column_count == COLUMNS) {
        fail(table, "a table has at most %d columns", COLUMNS);
    } else if (regcomp(&column->regex, anchored, REG_EXTENDED | REG_NOSUB) != 0) {
        fail(table, "%s is not a regular expression", pattern);
    } else {
        (void)snprintf(column->pattern, sizeof column->pattern, "%s", pattern);
        column->number = number;
        table->column_count++;
    }
}

static void read_directive(struct table *table, const char *line)
{
    if (table->rows > 0)
        fail(table, "directives must come before the first row");
    else if (fc_ascii_begins(fc_span_str(line), "@text "))
        add_column(table, line + strlen("@text "), false);
    else if (strcmp(line, "@number") == 0)
        add_column(table, "[1-9][0-9]{0,8}", true);
    else if (strcmp(line, "@names exact") == 0)
        table->names = EXACT;
    else if (strcmp(line, "@names folded") == 0)
        table->names = FOLDED;
    else if (strcmp(line, "@names words") == 0)
        table->names = WORDS;
    else if (strcmp(line, "@sorted") == 0)
        table->sorted = true;
    else if (strcmp(line, "@grouped") == 0)
        table->grouped = true;
    else
        fail(table, "unknown directive %s", line);
}

/* Converts a name to the form in which lookups compare it. Returns "" if it is empty or too
 * long. */
static const char *fold_name(enum name_form form, const char *name, char out[FC_LISTED_NAME_BYTES])
{
    if (form == FOLDED) {
        out[fc_fold(fc_span_str(name), out, FC_LISTED_NAME_BYTES - 1)] = '\0';
        return strlen(name) < FC_LISTED_NAME_BYTES ? out : "";
    }
    if (form == EXACT)
        return name;
    if (!fc_listed_name(fc_span_str(name), out))
        return "";
    /* Remove the bars at both ends. */
    out[strlen(out) - 1] = '\0';
    return out + 1;
}

/* Writes a comma-separated list of names into the current row's open string. */
static void read_names(struct table *table, char *rest)
{
    if (table->names == NO_NAMES || table->rows == 0)
        fail(table, "names need @names and a row before them");
    while (rest && !table->failed) {
        char folded[FC_LISTED_NAME_BYTES];
        const char *written = next_field(&rest, ',');
        const char *name = fold_name(table->names, written, folded);
        if (!name[0] || strpbrk(written, "|="))
            fail(table, "the name \"%s\" is empty, too long, or contains | or =", written);
        else if (table->names != EXACT && !add_once(&table->seen_names, name))
            fail(table, "the name \"%s\" is already in the table, as \"%s\"", written, name);
        write_escaped(table, name);
        (void)fputc('|', table->out);
    }
}

static void check_key(struct table *table, const char *key)
{
    bool descends = table->columns[0].number
                        ? strtoul(key, nullptr, 10) < strtoul(table->key, nullptr, 10)
                        : strcmp(key, table->key) < 0;
    if (!add_once(&table->keys, key))
        fail(table, "%s is already in the table", key);
    else if (table->sorted && descends)
        fail(table, "%s must come before %s", key, table->key);
    (void)snprintf(table->key, sizeof table->key, "%s", key);
}

/* Returns the second column that the current group needs next, or NULL if the group is complete. */
static const char *next_member(const struct table *table)
{
    if (table->next_member < table->members.len)
        return (const char *)table->members.data + table->next_member;
    return nullptr;
}

static void end_group(struct table *table)
{
    if (next_member(table))
        fail(table, "the row \"%s | %s\" is missing", table->key, next_member(table));
}

/* Checks a row of a @grouped table. A new key starts a group. The first group defines the members,
 * and each later one must repeat them. */
static void check_member(struct table *table, const char *key, const char *member)
{
    if (strcmp(key, table->key) != 0) {
        end_group(table);
        check_key(table, key);
        table->groups++;
        table->next_member = 0;
    }
    if (table->groups == 1)
        fc_buf_append(&table->members, member, strlen(member) + 1);
    if (!next_member(table))
        fail(table, "%s has more rows than the first group", key);
    else if (strcmp(member, next_member(table)) != 0)
        fail(table, "expected the row \"%s | %s\"", key, next_member(table));
    table->next_member += strlen(member) + 1;
}

static void write_value(struct table *table, size_t number, const char *value)
{
    const struct column *column = &table->columns[number];
    if (regexec(&column->regex, value, 0, nullptr, 0) != 0) {
        fail(table, "column %zu is \"%s\", but must match %s", number + 1, value, column->pattern);
    } else if (column->number || !value[0]) {
        (void)fprintf(table->out, "%s, ", value[0] ? value : "NULL");
    } else {
        (void)fputc('"', table->out);
        write_escaped(table, value);
        (void)fputs("\", ", table->out);
    }
}

/* A row stays open until the next one, because more names may follow. */
static void end_row(struct table *table)
{
    if (table->rows > 0)
        (void)fputs(table->names == NO_NAMES ? "},\n" : "\"},\n", table->out);
}

static void read_row(struct table *table, char *line)
{
    const char *values[COLUMNS] = {"", ""};
    /* Split the line at "=": `rest` gets the columns, and `names` what follows them, or NULL. */
    char *names = line, *rest = next_field(&names, '=');
    end_row(table);
    table->rows++;
    (void)fputc('{', table->out);
    for (size_t i = 0; i < table->column_count; i++) {
        values[i] = rest ? next_field(&rest, '|') : "";
        write_value(table, i, values[i]);
    }

    if (rest)
        fail(table, "the row has more than %zu columns", table->column_count);
    else if (table->grouped)
        check_member(table, values[0], values[1]);
    else
        check_key(table, values[0]);

    /* Open the string of names, which end_row closes. */
    if (table->names != NO_NAMES)
        (void)fputs("\"|", table->out);
    if (names)
        read_names(table, names);
    else if (table->names != NO_NAMES)
        fail(table, "the row needs \"=\" and at least one name");
}

static void read_line(struct table *table, char *line)
{
    struct fc_span text = fc_span(line, strcspn(line, "\r\n"));
    line[text.len] = '\0';
    if (!fc_text_valid(text, 0, LINE_BYTES - 2))
        fail(table, "a line must be UTF-8 without tabs, of at most %d bytes", LINE_BYTES - 2);
    else if (line[0] == '#' || fc_ascii_trim(text).len == 0)
        return;
    else if (line[0] == '@')
        read_directive(table, line);
    else if (line[0] == ' ')
        read_names(table, line);
    else
        read_row(table, line);
}

/* Stops at the first line with a mistake, and describes it in `errors`. */
static bool compile_table(const char *path, FILE *in, FILE *out, FILE *errors)
{
    struct table table = {.path = path, .out = out, .errors = errors};
    char line[LINE_BYTES];
    while (!table.failed && fgets(line, sizeof line, in)) {
        table.line++;
        read_line(&table, line);
    }
    end_row(&table);
    if (!table.failed)
        end_group(&table);
    if (ferror(in) || table.keys.failed || table.seen_names.failed || table.members.failed)
        fail(&table, "cannot read the table");

    for (size_t i = 0; i < table.column_count; i++)
        regfree(&table.columns[i].regex);
    fc_buf_finish(&table.keys);
    fc_buf_finish(&table.seen_names);
    fc_buf_finish(&table.members);
    return !table.failed;
}

int main(int argc, char **argv)
{
    if (argc != 3) {
        (void)fputs("usage: fc-table TABLE OUTPUT\n", stderr);
        return 2;
    }
    FILE *in = fopen(argv[1], "r"), *out = nullptr;
    if (in)
        out = fopen(argv[2], "w");
    if (!out)
        perror(in ? argv[2] : argv[1]);
    bool compiled = out && compile_table(argv[1], in, out, stderr);
    if (in)
        (void)fclose(in);
    if (out && fclose(out) != 0) {
        perror(argv[2]);
        compiled = false;
    }
    if (!compiled)
        (void)remove(argv[2]);
    return compiled ? 0 : 1;
}
