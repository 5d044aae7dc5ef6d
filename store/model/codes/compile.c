/* Build tool that compiles the code lists (store/model/codes/README.md) into C tables.
 *   fc-codes OUTPUT FOLDER */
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
    [FC_CODES_LIFECYCLE] = "lifecycle", [FC_CODES_PRICE_TERM] = "price_terms"};

enum { LINE_BYTES = 512 };
enum column { CODE, NAME, IRI, FAMILY, OPEN, COLUMNS };

struct compiler {
    FILE *out;
    enum fc_code_list list;
    unsigned line;         /* of the list; 0 before its first */
    char base[LINE_BYTES]; /* for relative IRIs */
    struct fc_code_slot slots[FC_CODE_SLOTS];
    struct fc_buf keys;
    unsigned used;
    uint16_t rows, row; /* `row` is the one that phrases are added to */
    uint64_t hash;
    bool failed;
};

static void fail(struct compiler *c, struct fc_span text, const char *problem)
{
    (void)fprintf(stderr, "%s.txt:%u: error: \"%.*s\": %s\n", files[c->list], c->line,
                  (int)text.len, text.data, problem);
    c->failed = true;
}

static struct fc_code_slot *slot_for(struct compiler *c, const struct fc_code_key *key)
{
    size_t at = fc_code_slot_of(fc_fnv(FC_FNV_BASIS, fc_span(key->text, key->len)), c->list);
    while (c->slots[at].key && (c->slots[at].list != c->list ||
                                strcmp((char *)c->keys.data + c->slots[at].key, key->text) != 0)) {
        at = (at + 1) % FC_CODE_SLOTS;
    }
    return &c->slots[at];
}

/* A phrase that another row has is an error, unless it is `optional`. */
static void add_phrase(struct compiler *c, struct fc_span text, bool optional)
{
    struct fc_code_key key;
    if (!fc_code_key_make(text, &key) || c->keys.failed)
        return;
    struct fc_code_slot *slot = slot_for(c, &key);
    if (c->used > FC_CODE_SLOTS / 2 || (slot->key && slot->row != c->row && !optional)) {
        fail(c, text, slot->key ? "another row has this phrase" : "increase FC_CODE_SLOTS");
    } else if (!slot->key) {
        *slot = (struct fc_code_slot){(uint32_t)c->keys.len, c->row, (uint8_t)c->list};
        fc_buf_append(&c->keys, key.text, key.len + 1);
        c->hash = fc_fnv(c->hash + c->row, fc_span(key.text, key.len + 1));
        c->used++;
    }
}

static void add_row(struct compiler *c, enum fc_code_role role, const char *const columns[COLUMNS])
{
    c->row = c->rows++;
    (void)fputs("{{", c->out);
    for (int i = CODE; i < OPEN; i++) {
        char text[2 * LINE_BYTES];
        bool relative = i == IRI && columns[i][0] && !strchr(columns[i], ':');
        (void)snprintf(text, sizeof text, "%s%s", relative ? c->base : "", columns[i]);
        (void)fprintf(c->out, text[0] ? "\"%s\", " : "NULL%s, ", text);
        c->hash = fc_fnv(c->hash, fc_span(text, strlen(text) + 1));
        if (role == FC_CODE_VALUE && i != FAMILY)
            add_phrase(c, fc_span_str(text), i != CODE);
    }
    (void)fprintf(c->out, "%s}, %d},\n", columns[OPEN][0] ? "true" : "false", (int)role);
    c->hash = fc_fnv_byte(c->hash, (uint8_t)columns[OPEN][0]);
}

static bool select_row(struct compiler *c, const char *code)
{
    struct fc_code_key key;
    const struct fc_code_slot *slot =
        code && fc_code_key_make(fc_span_str(code), &key) ? slot_for(c, &key) : NULL;
    if (slot && slot->key)
        c->row = slot->row;
    return slot && slot->key;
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

static void read_line(struct compiler *c, char *line)
{
    static const char *const roles[] = {[FC_CODE_FILLER] = "@filler",
                                        [FC_CODE_VERSION] = "@version",
                                        [FC_CODE_PORT] = "@port",
                                        [FC_CODE_ELEMENT] = "@element"};
    const char *columns[COLUMNS];
    enum fc_code_role role = FC_CODE_VALUE;
    if (strncmp(line, "@base ", 6) == 0) {
        (void)snprintf(c->base, sizeof c->base, "%s", line + 6);
        return;
    }
    if (line[0] == '+') {
        const char *code = next_field(&line, "=");
        if (!select_row(c, code))
            fail(c, fc_span_str(code), "no earlier row has this code");
    } else if (line[0] != ' ') {
        for (int i = FC_CODE_FILLER; i <= FC_CODE_ELEMENT; i++) {
            if (strncmp(line, roles[i], strlen(roles[i])) == 0) {
                role = (enum fc_code_role)i;
                line += strlen(roles[i]);
            }
        }
        char *row = strsep(&line, "=");
        for (int i = CODE; i < COLUMNS; i++)
            columns[i] = next_field(&row, "|");
        add_row(c, role, columns);
    }
    while (line)
        add_phrase(c, fc_span_str(next_field(&line, ",")), false);
}

static void read_list(struct compiler *c, const char *folder)
{
    char path[4096], line[LINE_BYTES];
    (void)snprintf(path, sizeof path, "%s/%s.txt", folder, files[c->list]);
    FILE *in = fopen(path, "r");
    if (!in) {
        perror(path);
        c->failed = true;
        return;
    }
    for (c->line = 1; fgets(line, sizeof line, in); c->line++) {
        line[strcspn(line, "\r\n")] = 0;
        if (line[0] && line[0] != '#')
            read_line(c, line);
    }
    c->line = 0;
    (void)fclose(in);
}

/* The languages of ISO 639-1, and their names in the European languages. */
static void add_languages(struct compiler *c)
{
    const struct fc_iso639 *language;
    for (size_t i = 0; (language = fc_iso639_at(i)); i++) {
        char upper[4] = "";
        for (size_t k = 0; k < 3; k++)
            upper[k] = (char)(language->alpha3[k] & ~0x20);
        if (language->name) {
            add_row(c, FC_CODE_VALUE,
                    (const char *const[]){language->alpha2, language->name, upper, "", ""});
        }
    }
    for (size_t i = 0; (language = fc_iso639_at(i)); i++)
        if (select_row(c, language->alpha2))
            add_phrase(c, fc_span_str(language->alpha3), false);
    const char *names;
    for (size_t i = 0; (names = fc_value_names(i)); i++) {
        for (size_t len; (len = strcspn(++names, "|")) > 0; names += len) {
            /* Shorter names would be mistaken for codes. */
            if (len > 3 && select_row(c, fc_language_named(fc_span(names, len))))
                add_phrase(c, fc_span(names, len), true);
        }
    }
}

static void write_table(const struct compiler *c)
{
    (void)fputs("static const struct fc_code_slot slots[FC_CODE_SLOTS] = {\n", c->out);
    for (size_t i = 0; i < FC_CODE_SLOTS; i++) {
        const struct fc_code_slot *slot = &c->slots[i];
        (void)fprintf(c->out, "{%" PRIu32 ", %d, %d},\n", slot->key, slot->row, slot->list);
    }
    (void)fputs("};\nstatic const char keys[] = {\n", c->out);
    for (size_t i = 0; i < c->keys.len; i++)
        (void)fprintf(c->out, c->keys.data[i] ? "'\\%o'," : "%o,\n", c->keys.data[i]);
    (void)fprintf(c->out, "};\nstatic const uint64_t lists_hash = %" PRIu64 "U;\n", c->hash);
}

int main(int argc, char **argv)
{
    struct compiler *c = calloc(1, sizeof *c);
    FILE *out = c && argc == 3 ? fopen(argv[1], "w") : NULL;
    if (!out) {
        (void)fputs("cannot write the output; usage: fc-codes OUTPUT FOLDER\n", stderr);
        free(c);
        return 1;
    }
    c->out = out;
    fc_buf_append(&c->keys, "", 1); /* offset 0 marks an empty slot */
    (void)fputs("static const struct fc_code_row rows[] = {\n", out);
    for (size_t list = 0; list < sizeof files / sizeof files[0]; list++) {
        c->list = (enum fc_code_list)list;
        if (c->list == FC_CODES_LANGUAGE) {
            (void)snprintf(c->base, sizeof c->base,
                           "http://publications.europa.eu/resource/authority/language/");
            add_languages(c);
        }
        read_list(c, argv[2]);
    }
    (void)fputs("};\n", out);
    write_table(c);
    bool failed = fclose(out) != 0 || c->failed || c->keys.failed;
    if (failed)
        (void)remove(argv[1]);
    fc_buf_finish(&c->keys);
    free(c);
    return failed;
}
