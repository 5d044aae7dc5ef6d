/* Build tool that compiles the code lists (store/model/codes/README.md) into C tables. Usage:
 * fc-codes OUTPUT FOLDER
 *
 * A row of a list has the form "CODE | name | IRI | family | open = phrase, phrase", where the
 * phrases are other ways to write the code. The output, which codes.c includes, has the rows of all
 * lists, and one hash table from normalised phrases (keys) to rows (table.h). */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "store/model/codes/table.h"
#include "store/util/ascii.h"
#include "store/util/text/iso639.h"
#include "store/util/text/value_name.h"

static const char *const files[] = {
    [FC_CODES_LICENSE] = "licenses",    [FC_CODES_FORMAT] = "formats",
    [FC_CODES_LANGUAGE] = "languages",  [FC_CODES_FREQUENCY] = "frequencies",
    [FC_CODES_ACCESS] = "access",       [FC_CODES_LEGISLATION] = "legislation",
    [FC_CODES_HVD_CATEGORY] = "hvd",    [FC_CODES_LICENSE_WORD] = "license_words",
    [FC_CODES_SCHEME] = "schemes",      [FC_CODES_CATEGORY] = "categories",
    [FC_CODES_LIFECYCLE] = "lifecycle", [FC_CODES_PRICE_TERM] = "price_terms",
    [FC_CODES_STATUS] = "statuses"};

enum { LINE_BYTES = 512 };
enum column { CODE, NAME, IRI, FAMILY, OPEN, COLUMNS };

struct compiler {
    FILE *out;
    enum fc_code_list list;
    unsigned line;         /* the current line of the list's file; 0 outside a file */
    char base[LINE_BYTES]; /* for relative IRIs */
    struct fc_code_slot slots[FC_CODE_SLOTS];
    struct fc_buf keys; /* all keys, each followed by a NUL */
    unsigned slots_used;
    uint16_t row_count, row; /* `row` is the one that phrases are added to */
    uint64_t hash;           /* covers all rows and phrases; written as `lists_hash` */
    bool failed;
};

static void report_error(struct compiler *compiler, struct fc_span text, const char *problem)
{
    (void)fprintf(stderr, "%s.txt:%u: error: \"%.*s\": %s\n", files[compiler->list], compiler->line,
                  (int)text.len, text.data, problem);
    compiler->failed = true;
}

/* Returns the slot that has the key, or else the empty one where it belongs. */
static struct fc_code_slot *slot_for(struct compiler *compiler, const struct fc_code_key *key)
{
    size_t at = fc_code_slot_of(fc_fnv(FC_FNV_BASIS, fc_span(key->text, key->len)), compiler->list);
    while (compiler->slots[at].key &&
           (compiler->slots[at].list != compiler->list ||
            strcmp((char *)compiler->keys.data + compiler->slots[at].key, key->text) != 0)) {
        at = (at + 1) % FC_CODE_SLOTS;
    }
    return &compiler->slots[at];
}

/* Adds a phrase for the current row. If another row has it, that is an error, unless the phrase is
 * `optional`. */
static void add_phrase(struct compiler *compiler, struct fc_span text, bool optional)
{
    struct fc_code_key key;
    if (!fc_code_key_make(text, &key) || compiler->keys.failed)
        return;
    struct fc_code_slot *slot = slot_for(compiler, &key);
    /* The hash table is kept at most half full. */
    if (compiler->slots_used > FC_CODE_SLOTS / 2 ||
        (slot->key && slot->row != compiler->row && !optional)) {
        report_error(compiler, text,
                     slot->key ? "another row has this phrase" : "increase FC_CODE_SLOTS");
    } else if (!slot->key) {
        *slot = (struct fc_code_slot){(uint32_t)compiler->keys.len, compiler->row,
                                      (uint8_t)compiler->list};
        fc_buf_append(&compiler->keys, key.text, key.len + 1);
        compiler->hash = fc_fnv(compiler->hash + compiler->row, fc_span(key.text, key.len + 1));
        compiler->slots_used++;
    }
}

/* Writes a struct fc_code_row and makes it the current row. A code, its name and its IRI also
 * become phrases. */
static void add_row(struct compiler *compiler, enum fc_code_role role,
                    const char *const columns[COLUMNS])
{
    compiler->row = compiler->row_count++;
    (void)fputs("{{", compiler->out);
    for (int i = CODE; i < OPEN; i++) {
        char text[2 * LINE_BYTES];
        bool relative = i == IRI && columns[i][0] && !strchr(columns[i], ':');
        (void)snprintf(text, sizeof text, "%s%s", relative ? compiler->base : "", columns[i]);
        /* An empty column is written as NULL; its "%s" then prints nothing. */
        (void)fprintf(compiler->out, text[0] ? "\"%s\", " : "NULL%s, ", text);
        compiler->hash = fc_fnv(compiler->hash, fc_span(text, strlen(text) + 1));
        /* The code must be unique, but another row may already have the name or the IRI. */
        if (role == FC_CODE_VALUE && i != FAMILY)
            add_phrase(compiler, fc_span_str(text), i != CODE);
    }
    (void)fprintf(compiler->out, "%s}, %d},\n", columns[OPEN][0] ? "true" : "false", (int)role);
    compiler->hash = fc_fnv_byte(compiler->hash, (uint8_t)columns[OPEN][0]);
}

/* Makes the row of `code` the current one. Returns false if there is none, or `code` is NULL. */
static bool select_row(struct compiler *compiler, const char *code)
{
    struct fc_code_key key;
    if (!code || !fc_code_key_make(fc_span_str(code), &key))
        return false;
    const struct fc_code_slot *slot = slot_for(compiler, &key);
    if (!slot->key)
        return false;
    compiler->row = slot->row;
    return true;
}

/* Removes the text up to the next separator from `*rest` and returns it trimmed. */
static const char *next_field(char **rest, const char *separator)
{
    char *field = strsep(rest, separator);
    if (!field)
        return "";
    field += strspn(field, " ");
    field[fc_ascii_trim(fc_span_str(field)).len] = 0;
    return field;
}

/* A line sets the base IRI, returns to an earlier row ("+CODE"), continues the current row
 * (indented), or starts a new one. Phrases follow, separated by commas. */
static void read_line(struct compiler *compiler, char *line)
{
    static const char *const roles[] = {[FC_CODE_FILLER] = "@filler",
                                        [FC_CODE_VERSION] = "@version",
                                        [FC_CODE_PORT] = "@port",
                                        [FC_CODE_ELEMENT] = "@element",
                                        [FC_CODE_LEVEL] = "@level"};
    const char *columns[COLUMNS];
    enum fc_code_role role = FC_CODE_VALUE;
    if (strncmp(line, "@base ", 6) == 0) {
        (void)snprintf(compiler->base, sizeof compiler->base, "%s", line + 6);
        return;
    }

    if (line[0] == '+') {
        /* The "+" need not be removed, because a key ignores punctuation. */
        const char *code = next_field(&line, "=");
        if (!select_row(compiler, code))
            report_error(compiler, fc_span_str(code), "no earlier row has this code");
    } else if (line[0] != ' ') {
        for (int i = FC_CODE_FILLER; i <= FC_CODE_LEVEL; i++) {
            if (strncmp(line, roles[i], strlen(roles[i])) == 0) {
                role = (enum fc_code_role)i;
                line += strlen(roles[i]);
            }
        }
        char *row = strsep(&line, "=");
        for (int i = CODE; i < COLUMNS; i++)
            columns[i] = next_field(&row, "|");
        add_row(compiler, role, columns);
    }

    while (line)
        add_phrase(compiler, fc_span_str(next_field(&line, ",")), false);
}

static void read_list(struct compiler *compiler, const char *folder)
{
    char path[4096], line[LINE_BYTES];
    (void)snprintf(path, sizeof path, "%s/%s.txt", folder, files[compiler->list]);
    FILE *in = fopen(path, "r");
    if (!in) {
        perror(path);
        compiler->failed = true;
        return;
    }
    for (compiler->line = 1; fgets(line, sizeof line, in); compiler->line++) {
        line[strcspn(line, "\r\n")] = 0;
        if (line[0] && line[0] != '#')
            read_line(compiler, line);
    }
    compiler->line = 0;
    (void)fclose(in);
}

/* The languages of ISO 639-1, and their names in the European languages. */
static void add_languages(struct compiler *compiler)
{
    const struct fc_iso639 *language;
    /* Add a row for each language. Its IRI ends in its three-letter code in capitals. An item
     * without a name is only a second code, such as "ger" beside "deu". */
    for (size_t i = 0; (language = fc_iso639_at(i)); i++) {
        char upper[4] = "";
        for (size_t k = 0; k < 3; k++)
            upper[k] = (char)(language->alpha3[k] & ~0x20);
        if (language->name) {
            add_row(compiler, FC_CODE_VALUE,
                    (const char *const[]){language->alpha2, language->name, upper, "", ""});
        }
    }

    /* Add all three-letter codes as phrases. */
    for (size_t i = 0; (language = fc_iso639_at(i)); i++)
        if (select_row(compiler, language->alpha2))
            add_phrase(compiler, fc_span_str(language->alpha3), false);

    /* Add the languages' names as optional phrases. These lists also name other things than
     * languages, for which no row is selected. */
    const char *names;
    for (size_t i = 0; (names = fc_value_names(i)); i++) {
        names++; /* they are written as "|name|name|" */
        for (size_t len = strcspn(names, "|"); len > 0; len = strcspn(names, "|")) {
            /* Shorter names would be mistaken for codes. */
            if (len > 3 && select_row(compiler, fc_language_named(fc_span(names, len))))
                add_phrase(compiler, fc_span(names, len), true);
            names += len + 1;
        }
    }
}

static void write_table(const struct compiler *compiler)
{
    (void)fputs("static const struct fc_code_slot slots[FC_CODE_SLOTS] = {\n", compiler->out);
    for (size_t i = 0; i < FC_CODE_SLOTS; i++) {
        const struct fc_code_slot *slot = &compiler->slots[i];
        (void)fprintf(compiler->out, "{%" PRIu32 ", %d, %d},\n", slot->key, slot->row, slot->list);
    }
    (void)fputs("};\nstatic const char keys[] = {\n", compiler->out);
    /* Write the bytes as octal character constants. Each key's NUL is written as 0 and ends the
     * line. */
    for (size_t i = 0; i < compiler->keys.len; i++)
        (void)fprintf(compiler->out, compiler->keys.data[i] ? "'\\%o'," : "%o,\n",
                      compiler->keys.data[i]);
    (void)fprintf(compiler->out, "};\nstatic const uint64_t lists_hash = %" PRIu64 "U;\n",
                  compiler->hash);
}

int main(int argc, char **argv)
{
    struct compiler *compiler = calloc(1, sizeof *compiler);
    FILE *out = compiler && argc == 3 ? fopen(argv[1], "w") : nullptr;
    if (!out) {
        (void)fputs("cannot write the output; usage: fc-codes OUTPUT FOLDER\n", stderr);
        free(compiler);
        return 1;
    }

    compiler->out = out;
    fc_buf_append(&compiler->keys, "", 1); /* offset 0 marks an empty slot */
    (void)fputs("static const struct fc_code_row rows[] = {\n", out);
    for (size_t list = 0; list < sizeof files / sizeof files[0]; list++) {
        compiler->list = (enum fc_code_list)list;
        if (compiler->list == FC_CODES_LANGUAGE) {
            (void)snprintf(compiler->base, sizeof compiler->base,
                           "http://publications.europa.eu/resource/authority/language/");
            add_languages(compiler);
        }
        read_list(compiler, argv[2]);
    }
    (void)fputs("};\n", out);
    write_table(compiler);

    bool failed = fclose(out) != 0 || compiler->failed || compiler->keys.failed;
    if (failed)
        (void)remove(argv[1]);
    fc_buf_finish(&compiler->keys);
    free(compiler);
    return failed;
}
