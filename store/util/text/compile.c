/* Build tool that compiles a data table (store/util/text/README.md) into the rows of a C array.
 *   fc-table TABLE OUTPUT */
#include <regex.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "store/util/ascii.h"
#include "store/util/text.h"
#include "store/util/text/name_list.h"
#include "store/util/text/words.h"

enum { COLUMNS = 8, LINE_BYTES = 512 };
enum names { NO_NAMES, EXACT, FOLDED, WORDS };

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
    enum names names;
    bool sorted, grouped;

    char key[LINE_BYTES];           /* the first column of the last row */
    struct fc_buf keys, seen_names; /* each between bars */
    struct fc_buf members;          /* the second column of the first group, each with its NUL */
    size_t groups, next_member;     /* an offset in `members` */
};

__attribute__((format(printf, 2, 3))) static void fail(struct table *t, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)fprintf(t->errors, "%s:%u: error: ", t->path, t->line);
    (void)vfprintf(t->errors, format, arguments);
    (void)fputc('\n', t->errors);
    va_end(arguments);
    t->failed = true;
}

/* Removes the text up to the next unescaped separator from `*rest` and returns it trimmed. `*rest`
 * is NULL after the last field. */
static char *next_field(char **rest, char separator)
{
    char *field = *rest + strspn(*rest, " "), *from = field, *to = field;
    while (*from && *from != separator) {
        from += from[0] == '\\' && from[1] == separator;
        *to++ = *from++;
    }
    *rest = *from ? from + 1 : NULL;
    field[fc_ascii_trim(fc_span(field, (size_t)(to - field))).len] = '\0';
    return field;
}

/* False: the set has the text already. */
static bool add_once(struct fc_buf *set, const char *text)
{
    char barred[LINE_BYTES + 2];
    size_t len = (size_t)snprintf(barred, sizeof barred, "|%s|", text);
    bool known = set->len > 0 && memmem(set->data, set->len, barred, len);
    fc_buf_append(set, barred, len);
    return !known;
}

static void write_escaped(struct table *t, const char *text)
{
    for (; *text; text++) /* "?" could begin a trigraph */
        (void)fprintf(t->out, strchr("\"\\?", *text) ? "\\%c" : "%c", *text);
}

static void add_column(struct table *t, const char *pattern, bool number)
{
    struct column *column = &t->columns[t->column_count];
    char whole[LINE_BYTES + 4];
    (void)snprintf(whole, sizeof whole, "^(%s)$", pattern);
    if (t->column_count == COLUMNS) {
        fail(t, "a table has at most %d columns", COLUMNS);
    } else if (regcomp(&column->regex, whole, REG_EXTENDED | REG_NOSUB) != 0) {
        fail(t, "%s is not a regular expression", pattern);
    } else {
        (void)snprintf(column->pattern, sizeof column->pattern, "%s", pattern);
        column->number = number;
        t->column_count++;
    }
}

static void read_directive(struct table *t, const char *line)
{
    if (t->rows > 0)
        fail(t, "directives must come before the first row");
    else if (fc_ascii_begins(fc_span_str(line), "@text "))
        add_column(t, line + strlen("@text "), false);
    else if (strcmp(line, "@number") == 0)
        add_column(t, "[1-9][0-9]{0,8}", true);
    else if (strcmp(line, "@names exact") == 0)
        t->names = EXACT;
    else if (strcmp(line, "@names folded") == 0)
        t->names = FOLDED;
    else if (strcmp(line, "@names words") == 0)
        t->names = WORDS;
    else if (strcmp(line, "@sorted") == 0)
        t->sorted = true;
    else if (strcmp(line, "@grouped") == 0)
        t->grouped = true;
    else
        fail(t, "unknown directive %s", line);
}

/* Converts a name to the form in which lookups compare it. "": it is empty or too long. */
static const char *fold_name(enum names form, const char *name, char out[FC_LISTED_NAME_BYTES])
{
    if (form == FOLDED) {
        out[fc_fold(fc_span_str(name), out, FC_LISTED_NAME_BYTES - 1)] = '\0';
        return strlen(name) < FC_LISTED_NAME_BYTES ? out : "";
    }
    if (form == EXACT)
        return name;
    if (!fc_listed_name(fc_span_str(name), out))
        return "";
    out[strlen(out) - 1] = '\0';
    return out + 1;
}

static void read_names(struct table *t, char *rest)
{
    if (t->names == NO_NAMES || t->rows == 0)
        fail(t, "names need @names and a row before them");
    while (rest && !t->failed) {
        char folded[FC_LISTED_NAME_BYTES];
        const char *written = next_field(&rest, ',');
        const char *name = fold_name(t->names, written, folded);
        if (!name[0] || strpbrk(written, "|="))
            fail(t, "the name \"%s\" is empty, too long, or contains | or =", written);
        else if (t->names != EXACT && !add_once(&t->seen_names, name))
            fail(t, "the name \"%s\" is already in the table, as \"%s\"", written, name);
        write_escaped(t, name);
        (void)fputc('|', t->out);
    }
}

static void check_key(struct table *t, const char *key)
{
    bool descends = t->columns[0].number ? strtoul(key, NULL, 10) < strtoul(t->key, NULL, 10)
                                         : strcmp(key, t->key) < 0;
    if (!add_once(&t->keys, key))
        fail(t, "%s is already in the table", key);
    else if (t->sorted && descends)
        fail(t, "%s must come before %s", key, t->key);
    (void)snprintf(t->key, sizeof t->key, "%s", key);
}

/* The second column that the current group needs next; NULL: it is complete. */
static const char *next_member(const struct table *t)
{
    return t->next_member < t->members.len ? (const char *)t->members.data + t->next_member : NULL;
}

static void end_group(struct table *t)
{
    if (next_member(t))
        fail(t, "the row \"%s | %s\" is missing", t->key, next_member(t));
}

static void check_member(struct table *t, const char *key, const char *member)
{
    if (strcmp(key, t->key) != 0) {
        end_group(t);
        check_key(t, key);
        t->groups++;
        t->next_member = 0;
    }
    if (t->groups == 1)
        fc_buf_append(&t->members, member, strlen(member) + 1);
    if (!next_member(t))
        fail(t, "%s has more rows than the first group", key);
    else if (strcmp(member, next_member(t)) != 0)
        fail(t, "expected the row \"%s | %s\"", key, next_member(t));
    t->next_member += strlen(member) + 1;
}

static void write_value(struct table *t, size_t number, const char *value)
{
    const struct column *column = &t->columns[number];
    if (regexec(&column->regex, value, 0, NULL, 0) != 0) {
        fail(t, "column %zu is \"%s\", but must match %s", number + 1, value, column->pattern);
    } else if (column->number || !value[0]) {
        (void)fprintf(t->out, "%s, ", value[0] ? value : "NULL");
    } else {
        (void)fputc('"', t->out);
        write_escaped(t, value);
        (void)fputs("\", ", t->out);
    }
}

/* A row stays open until the next one, because more names may follow. */
static void end_row(struct table *t)
{
    if (t->rows > 0)
        (void)fputs(t->names == NO_NAMES ? "},\n" : "\"},\n", t->out);
}

static void read_row(struct table *t, char *line)
{
    const char *values[COLUMNS] = {"", ""};
    char *names = line, *rest = next_field(&names, '=');
    end_row(t);
    t->rows++;
    (void)fputc('{', t->out);
    for (size_t i = 0; i < t->column_count; i++) {
        values[i] = rest ? next_field(&rest, '|') : "";
        write_value(t, i, values[i]);
    }
    if (rest)
        fail(t, "the row has more than %zu columns", t->column_count);
    else if (t->grouped)
        check_member(t, values[0], values[1]);
    else
        check_key(t, values[0]);
    if (t->names != NO_NAMES)
        (void)fputs("\"|", t->out);
    if (names)
        read_names(t, names);
    else if (t->names != NO_NAMES)
        fail(t, "the row needs \"=\" and at least one name");
}

static void read_line(struct table *t, char *line)
{
    struct fc_span text = fc_span(line, strcspn(line, "\r\n"));
    line[text.len] = '\0';
    if (!fc_text_valid(text, 0, LINE_BYTES - 2))
        fail(t, "a line must be UTF-8 without tabs, of at most %d bytes", LINE_BYTES - 2);
    else if (line[0] == '#' || fc_ascii_trim(text).len == 0)
        return;
    else if (line[0] == '@')
        read_directive(t, line);
    else if (line[0] == ' ')
        read_names(t, line);
    else
        read_row(t, line);
}

/* Stops at the first line with a mistake, and describes it in `errors`. */
static bool compile_table(const char *path, FILE *in, FILE *out, FILE *errors)
{
    struct table t = {.path = path, .out = out, .errors = errors};
    char line[LINE_BYTES];
    while (!t.failed && fgets(line, sizeof line, in)) {
        t.line++;
        read_line(&t, line);
    }
    end_row(&t);
    if (!t.failed)
        end_group(&t);
    if (ferror(in) || t.keys.failed || t.seen_names.failed || t.members.failed)
        fail(&t, "cannot read the table");
    for (size_t i = 0; i < t.column_count; i++)
        regfree(&t.columns[i].regex);
    fc_buf_finish(&t.keys);
    fc_buf_finish(&t.seen_names);
    fc_buf_finish(&t.members);
    return !t.failed;
}

int main(int argc, char **argv)
{
    if (argc != 3) {
        (void)fputs("usage: fc-table TABLE OUTPUT\n", stderr);
        return 2;
    }
    FILE *in = fopen(argv[1], "r"), *out = in ? fopen(argv[2], "w") : NULL;
    if (!out)
        perror(argv[in ? 2 : 1]);
    bool compiled = out && compile_table(argv[1], in, out, stderr);
    if (in)
        (void)fclose(in);
    if (out && fclose(out) != 0) {
        perror(argv[2]);
        compiled = false;
    }
    if (!compiled)
        (void)remove(argv[2]);
    return !compiled;
}
