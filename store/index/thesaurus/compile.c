/* Thesaurus compiler: builds the concept table from the files in store/index/thesaurus/words/. It
 * runs during the build:
 *
 * fc-concepts TABLE small.yaml WORDS.yaml...
 *
 * The first file lists stop words, which are ignored in phrases. Each other file is a subject
 * field, with unindented "concept:" lines and, indented:
 *
 *   xx: a word, another     for each language; all mean the same. `?` marks one as ambiguous
 *   see: concept, concept   related concepts
 *   see xx: a word          related words that have no concept
 *   broader: concept        it is a kind of that one
 *   general: true           it usually only qualifies a query's subject: "monthly", "map"
 *
 * Any error is reported with its line and fails the build.
 *
 * Concepts in specific/ need not cover all languages and may repeat words of the other files. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/index/thesaurus/concepts.h"
#include "store/index/thesaurus/table.h"
#include "store/model/document/country.h"
#include "store/model/document/stem.h"
#include "store/util/text/theme.h"
#include "store/util/text/value_name.h"
#include "store/util/text/words.h"

/* Limits of the table's fields; see store/index/thesaurus/table.h. */
enum {
    CONCEPTS_MAX = 16 * 1024,
    WORDS_MAX = 512 * 1024,
    CONCEPT_WORDS_MAX = UINT8_MAX,
    SUBJECT_FIELDS = 64,
    LINE_MAX = 4096,
    TEXTS_MAX = 1 << 20
};

static const char *const official_languages[] = {"bg", "cs", "da", "de", "el", "en", "es", "et",
                                                 "fi", "fr", "ga", "hr", "hu", "it", "lt", "lv",
                                                 "mt", "nl", "pl", "pt", "ro", "sk", "sl", "sv"};
enum { OFFICIAL_LANGUAGES = sizeof official_languages / sizeof official_languages[0] };
enum { PAIR_BYTES = (FC_STEM_LANGUAGES << FC_PAIR_BITS) / 8 };

/* A concept is one meaning, such as "hospital", with its words in all languages. */
struct concept {
    uint32_t name;         /* an offset in the table's `texts` */
    uint32_t first, count; /* its range in `words` */
    uint32_t file, line;   /* where it is defined */
    uint32_t languages;    /* those in which it has a word */
    char *see, *broader;   /* names of concepts, as written; may be NULL */
    /* `specific` is set if its file is in words/specific/, and `general` by "general: true". */
    bool specific, general;
};

/* A word or phrase of a concept. */
struct word {
    /* `hash` is the hash of its stems, by which a query finds it in the table. `terms` is the hash
     * of its index terms, by which documents are then found. The two differ only where a stem is
     * too short to search for (phrase.h). */
    uint64_t hash, terms;
    uint32_t text, concept, language, line;
    /* A word is `related` if it comes from a "see xx:" line. It is `loose` if it is related, or
     * marked as ambiguous with `?`. It is a `variant` if an earlier word of the concept has the
     * same index terms. */
    bool loose, related, variant;
};

/* A form is a single word in lower case and without accents. This is a slot in their hash table;
 * the sets of languages have one bit for each. */
struct form {
    uint32_t text;           /* its offset plus 1, or 0 in a free slot */
    uint32_t languages;      /* in which it occurs in a concept */
    uint32_t stop_languages; /* in which it is a stop word */
};

struct table {
    struct concept *concepts;
    struct word *words;
    struct form *forms; /* a hash table with `slots` slots */
    uint32_t *stems;    /* a hash table of word indexes plus 1, with `stem_slots` slots */
    uint32_t *interned; /* a hash table of text offsets plus 1, with TEXTS_MAX slots */
    uint32_t concept_count, word_count, slots, stem_slots;
    struct fc_buf texts; /* strings, each after a length byte */
    uint8_t *pairs;      /* the Bloom filters of pairs.h */
    struct fc_stemmer *stemmer;
    char *const *files;
    uint32_t file, line; /* being read */
    uint32_t errors;
};

static void report_error(struct table *table, uint32_t file, uint32_t line, const char *what,
                         const char *detail)
{
    if (table->errors++ < 100)
        fprintf(stderr, "%s:%u: %s%s\n", table->files[file], line, what, detail);
}

[[noreturn]] static void exit_out_of_memory(void)
{
    fputs("fc-concepts: out of memory\n", stderr);
    exit(1);
}

static void *require_memory(void *memory)
{
    if (!memory)
        exit_out_of_memory();
    return memory;
}

/* -- texts ------------------------------------------------------------------------------------- */

static struct fc_span text_of(const struct table *table, uint32_t offset)
{
    return fc_span(table->texts.data + offset + 1, table->texts.data[offset]);
}

/* Returns the offset of `text` in `texts`, adding it only if it is new: many languages have the
 * same words. */
static uint32_t intern_text(struct table *table, struct fc_span text)
{
    uint32_t offset = (uint32_t)table->texts.len;
    uint32_t slot = fc_concept_slot(fc_concept_hash(text), TEXTS_MAX);
    for (; table->interned[slot]; slot = (slot + 1) & (TEXTS_MAX - 1))
        if (fc_span_eq(text_of(table, table->interned[slot] - 1), text))
            return table->interned[slot] - 1;

    table->interned[slot] = offset + 1;
    const uint8_t len = (uint8_t)text.len;
    fc_buf_append(&table->texts, &len, 1);
    if (len > 0)
        fc_buf_append(&table->texts, text.data, len);
    if (table->texts.failed)
        exit_out_of_memory();
    return offset;
}

static char *trim(char *text)
{
    text += strspn(text, " ");
    size_t len = strlen(text);
    while (len > 0 && strchr(" \r\n", text[len - 1]))
        text[--len] = '\0';
    return text;
}

/* -- words ------------------------------------------------------------------------------------- */

static struct form *find_or_add_form(struct table *table, struct fc_span word)
{
    uint32_t slot = fc_concept_slot(fc_concept_hash(word), table->slots);
    while (table->forms[slot].text &&
           !fc_span_eq(text_of(table, table->forms[slot].text - 1), word))
        slot = (slot + 1) & (table->slots - 1);
    if (!table->forms[slot].text)
        table->forms[slot].text = intern_text(table, word) + 1;
    return &table->forms[slot];
}

static bool is_stop_word(void *ctx, struct fc_span word, int language)
{
    return find_or_add_form(ctx, word)->stop_languages & 1u << language;
}

static void add_pair(struct table *table, uint64_t pair)
{
    uint32_t bit = fc_pair_bit(pair);
    table->pairs[bit / 8] |= (uint8_t)(1u << bit % 8);
}

static void add_stop_words(struct table *table, int language, const char *text)
{
    struct fc_word_reader reader = fc_word_reader(fc_span_str(text));
    struct fc_word word;
    while (fc_word_next(&reader, &word)) {
        find_or_add_form(table, fc_span(word.text, word.len))->stop_languages |= 1u << language;
        add_pair(table, fc_pair_of_stop_word(language, &word));
    }
}

/* Records that each word of the text, other than a stop word, belongs to the language. */
static void add_forms(struct table *table, int language, const char *text)
{
    struct fc_word_reader reader = fc_word_reader(fc_span_str(text));
    struct fc_word word;
    while (fc_word_next(&reader, &word)) {
        struct form *form = find_or_add_form(table, fc_span(word.text, word.len));
        if (!(form->stop_languages & 1u << language))
            form->languages |= 1u << language;
    }
}

/* Adds a word or phrase from the current line to `concept`. `related` says that the line is a "see
 * xx:" line. */
static void add_word(struct table *table, struct concept *concept, int language, char *text,
                     bool related)
{
    struct fc_phrase_stems stems, terms;
    bool is_ambiguous = text[0] == '?';
    text = trim(is_ambiguous ? text + 1 : text);
    fc_phrase_stems(table->stemmer, language, fc_span_str(text), FC_PHRASE_STEMS, is_stop_word,
                    table, &stems);
    fc_phrase_stems(table->stemmer, language, fc_span_str(text), FC_PHRASE_TERMS, is_stop_word,
                    table, &terms);
    if (stems.words == 0 || stems.words > FC_CONCEPT_WORDS_MAX || strlen(text) > UINT8_MAX) {
        report_error(table, table->file, table->line, "expected one to five words, not: ", text);
        return;
    }

    add_forms(table, language, text);
    /* Register each two neighbouring words of a phrase, so that the index records them as a pair
     * wherever a text has them (pairs.h). */
    for (size_t i = 1; i < stems.words; i++)
        add_pair(table, fc_pair(language, stems.halves[i - 1], stems.halves[i]));

    uint64_t terms_hash = fc_concept_hash(fc_span(terms.text, terms.len));
    uint64_t hash = fc_concept_hash(fc_span(stems.text, stems.len));
    /* If an earlier word of the concept has the same language and index terms, this one finds no
     * further documents. It is then kept as a variant, which serves only to recognise this spelling
     * in queries. It is dropped altogether if it is merely related, or if it is a phrase with the
     * same stems as the earlier one. */
    bool variant = false;
    for (uint32_t i = concept->first; i < table->word_count; i++) {
        const struct word *other = &table->words[i];
        if (other->language != (uint32_t)language || other->terms != terms_hash)
            continue;
        if (related || (other->hash == hash && stems.words > 1))
            return; /* phrases are looked up by their stems alone */
        variant = true;
    }

    if (table->word_count == WORDS_MAX || concept->count == CONCEPT_WORDS_MAX) {
        report_error(table, table->file, table->line, "too many words: ", text);
        return;
    }
    table->words[table->word_count++] = (struct word){
        .text = intern_text(table, fc_span_str(text)),
        .hash = hash,
        .terms = terms_hash,
        .concept = (uint32_t)(concept - table->concepts),
        .language = (uint32_t)language,
        .line = table->line,
        .loose = is_ambiguous || related,
        .related = related,
        .variant = variant,
    };
    concept->count++;
}

/* -- files ------------------------------------------------------------------------------------- */

/* The stop words are written as a pseudo-concept with this name. */
static bool is_stop_word_list(const struct table *table, const struct concept *concept)
{
    return fc_span_eq(text_of(table, concept->name), fc_span_str("small words"));
}

static int official_language(const char *code)
{
    for (size_t i = 0; i < OFFICIAL_LANGUAGES; i++)
        if (strcmp(official_languages[i], code) == 0)
            return fc_stem_language(code);
    return -1;
}

/* Handles one indented "name: value" line of a concept. */
static void read_value(struct table *table, struct concept *concept, const char *name, char *value)
{
    const bool related = strncmp(name, "see ", 4) == 0;
    int language = official_language(name + (related ? 4 : 0));
    if (strcmp(name, "see") == 0) {
        concept->see = require_memory(strdup(value));
        return;
    }
    if (strcmp(name, "broader") == 0) {
        concept->broader = require_memory(strdup(value));
        return;
    }
    if (strcmp(name, "general") == 0 && strcmp(value, "true") == 0) {
        concept->general = true;
        return;
    }
    if (language < 0) {
        report_error(table, table->file, table->line, "not an official EU language: ", name);
        return;
    }

    if (!related)
        concept->languages |= 1u << language;
    if (is_stop_word_list(table, concept)) {
        add_stop_words(table, language, value);
        return;
    }
    while (value)
        add_word(table, concept, language, trim(strsep(&value, ",")), related);
}

static struct concept *begin_concept(struct table *table, const char *name)
{
    if (table->concept_count == CONCEPTS_MAX)
        exit_out_of_memory();
    for (uint32_t i = 0; i < table->concept_count; i++)
        if (fc_span_eq(text_of(table, table->concepts[i].name), fc_span_str(name)))
            report_error(table, table->file, table->line, "duplicate concept: ", name);
    struct concept *concept = &table->concepts[table->concept_count++];
    *concept = (struct concept){.name = intern_text(table, fc_span_str(name)),
                                .first = table->word_count,
                                .file = table->file,
                                .line = table->line};
    concept->specific = strstr(table->files[table->file], "words/specific/") != nullptr;
    return concept;
}

static void read_line(struct table *table, struct concept **concept, char *line)
{
    bool indented = line[0] == ' ';
    char *name = trim(line), *colon = strchr(name, ':');
    if (name[0] == '\0' || name[0] == '#')
        return;
    if (!colon || (indented && !*concept) || (!indented && colon[1] != '\0')) {
        report_error(table, table->file, table->line, "invalid line in a concept: ", name);
        return;
    }
    *colon = '\0';
    if (indented)
        read_value(table, *concept, name, trim(colon + 1));
    else
        *concept = begin_concept(table, name);
}

static void read_file(struct table *table, uint32_t file)
{
    char line[LINE_MAX];
    struct concept *concept = nullptr;
    FILE *in = fopen(table->files[file], "r");
    if (!in) {
        perror(table->files[file]);
        exit(1);
    }
    if (file >= SUBJECT_FIELDS)
        report_error(table, file, 1, "too many word files", "");
    table->file = file;
    for (table->line = 1; fgets(line, sizeof line, in); table->line++)
        read_line(table, &concept, line);
    fclose(in);
}

/* -- checks across all files ------------------------------------------------------------------- */

static void check_languages(struct table *table, const struct concept *concept)
{
    for (size_t i = 0; i < OFFICIAL_LANGUAGES && !concept->specific; i++)
        if (!(concept->languages & 1u << fc_stem_language(official_languages[i])))
            report_error(table, concept->file, concept->line, "this concept has no word in ",
                         official_languages[i]);
}

static bool equal_when_folded(struct fc_span a, struct fc_span b)
{
    char one[UINT8_MAX], other[UINT8_MAX];
    return fc_span_eq(fc_span(one, fc_fold(a, one, sizeof one)),
                      fc_span(other, fc_fold(b, other, sizeof other)));
}

/* Within a language, a word may belong to two concepts only if both mark it as ambiguous. Variants
 * and related words are exempt, and a specific concept may repeat an ordinary one's word. */
static void check_ambiguity(struct table *table, const struct word *word, const struct word *other)
{
    char text[2 * UINT8_MAX];
    if (other->language != word->language || other->concept == word->concept)
        return;
    if (word->loose && other->loose)
        return;
    if (word->variant || other->variant || word->related || other->related)
        return;
    if (table->concepts[word->concept].specific != table->concepts[other->concept].specific)
        return;
    if (!equal_when_folded(text_of(table, word->text), text_of(table, other->text)))
        return;

    struct fc_span spelling = text_of(table, word->text);
    struct fc_span other_concept = text_of(table, table->concepts[other->concept].name);
    snprintf(text, sizeof text, "%.*s, which is also in \"%.*s\"", (int)spelling.len,
             (const char *)spelling.data, (int)other_concept.len, (const char *)other_concept.data);
    report_error(table, table->concepts[word->concept].file, word->line,
                 "write ? before it in both, or keep it in one: ", text);
}

/* Keeps a quarter of the slots free. */
static uint32_t slots_for(uint32_t count)
{
    return 4 * count / 3 + 1;
}

/* Builds `table->stems`, which finds words by the hash of their stems. Words with equal stems meet
 * while probing for a free slot, so this also checks them for undeclared ambiguity. */
static void build_stem_table(struct table *table)
{
    table->stem_slots = slots_for(table->word_count);
    table->stems = require_memory(calloc(table->stem_slots, sizeof *table->stems));
    for (uint32_t i = 0; i < table->word_count; i++) {
        const struct word *word = &table->words[i];
        uint32_t slot = fc_concept_slot(word->hash, table->stem_slots);
        for (; table->stems[slot] > 0; slot = (slot + 1) % table->stem_slots)
            if (table->words[table->stems[slot] - 1].hash == word->hash)
                check_ambiguity(table, word, &table->words[table->stems[slot] - 1]);
        table->stems[slot] = i + 1;
    }
}

static uint16_t find_concept(struct table *table, const struct concept *from, const char *name)
{
    for (uint32_t i = 0; i < table->concept_count; i++)
        if (fc_span_eq(text_of(table, table->concepts[i].name), fc_span_str(name)))
            return (uint16_t)i;
    report_error(table, from->file, from->line, "a link refers to an unknown concept: ", name);
    return FC_CONCEPT_NONE;
}

/* -- writing ----------------------------------------------------------------------------------- */

/* Appends a big-endian number of `size` bytes. */
static void put_number(struct fc_buf *out, uint32_t value, size_t size)
{
    uint8_t bytes[4];
    fc_put_be32(bytes, value);
    fc_buf_append(out, bytes + 4 - size, size);
}

/* Appends the indexes of the comma-separated concepts in `names`, padded to `links_max`. */
static void put_links(struct table *table, const struct concept *concept, char *names,
                      size_t links_max, struct fc_buf *out)
{
    size_t count = 0;
    for (; names; count++) {
        char *name = strsep(&names, ",");
        if (count < links_max)
            put_number(out, find_concept(table, concept, trim(name)), 2);
        else
            report_error(table, concept->file, concept->line, "too many links: ", name);
    }
    for (; count < links_max; count++)
        put_number(out, FC_CONCEPT_NONE, 2);
}

static void put_word(const struct word *word, struct fc_buf *out)
{
    uint32_t flags = 0;
    if (word->loose)
        flags |= FC_CONCEPT_WORD_LOOSE;
    if (word->variant)
        flags |= FC_CONCEPT_WORD_VARIANT;
    if (word->related)
        flags |= FC_CONCEPT_WORD_RELATED;

    put_number(out, word->text, 3);
    put_number(out, word->concept, 2);
    put_number(out, word->language | flags, 1);
}

static void put_concept(struct table *table, const struct concept *concept, struct fc_buf *out)
{
    uint32_t flags = 0;
    if (concept->general)
        flags |= FC_CONCEPT_FLAG_GENERAL;
    if (concept->specific)
        flags |= FC_CONCEPT_FLAG_SPECIFIC;

    put_number(out, concept->name, 3);
    put_number(out, concept->first, 3);
    put_number(out, concept->count, 1);
    /* The number of the concept's file is its subject field. */
    put_number(out, concept->file | flags, 1);
    put_links(table, concept, concept->see, FC_CONCEPT_NEAR_MAX, out);
    put_links(table, concept, concept->broader, 1, out);
}

static uint32_t languages_of(const struct form *form, bool stop_words)
{
    return stop_words ? form->stop_languages : form->languages;
}

/* Appends the hash table of the concepts' words, or of the stop words, and sets `*slots` to its
 * size. */
static void put_forms(const struct table *table, bool stop_words, struct fc_buf *out,
                      uint32_t *slots)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < table->slots; i++)
        if (table->forms[i].text && languages_of(&table->forms[i], stop_words))
            count++;

    /* Every word of every text is looked up and most are absent, so probes must soon reach a free
     * slot. */
    *slots = (stop_words ? 4 : 2) * count + 1;
    struct row {
        uint32_t fingerprint, languages;
    };
    struct row *rows = require_memory(calloc(*slots, sizeof *rows));
    for (uint32_t i = 0; i < table->slots; i++) {
        const struct form *form = &table->forms[i];
        if (!form->text || !languages_of(form, stop_words))
            continue;
        uint64_t hash = fc_concept_hash(text_of(table, form->text - 1));
        uint32_t slot = fc_concept_slot(hash, *slots), fingerprint = fc_concept_fingerprint(hash);
        while (rows[slot].fingerprint && rows[slot].fingerprint != fingerprint)
            slot = (slot + 1) % *slots;
        rows[slot].fingerprint = fingerprint;
        rows[slot].languages |= languages_of(form, stop_words);
    }

    for (uint32_t i = 0; i < *slots; i++) {
        put_number(out, rows[i].fingerprint, 4);
        put_number(out, rows[i].languages, 4);
    }
    free(rows);
}

/* -- names of values --------------------------------------------------------------------------- */

struct name_set {
    uint32_t *fingerprints, slots, count;
};

/* Adds the names of a list such as "|a|b|". If the set has no slots yet, only counts them. */
static void add_names(struct name_set *names, const char *list)
{
    while (list[0]) {
        const char *name = list + 1;
        list = strchr(name, '|');
        if (!list)
            break;
        names->count++;
        if (names->slots == 0)
            continue;

        uint64_t hash = fc_concept_hash_words(fc_span(name, (size_t)(list - name)));
        uint32_t slot = fc_concept_slot(hash, names->slots);
        while (names->fingerprints[slot])
            slot = (slot + 1) % names->slots;
        names->fingerprints[slot] = fc_concept_fingerprint(hash);
    }
}

static void add_all_names(struct name_set *names)
{
    const char *list, *code;
    char text[16];
    for (size_t i = 0; fc_country_names(i); i++)
        add_names(names, fc_country_names(i));
    for (size_t i = 0; fc_theme_names(i, &code, &list); i++) {
        snprintf(text, sizeof text, "|%s|", code);
        add_names(names, text);
        add_names(names, list);
    }
    for (size_t i = 0; fc_value_names(i); i++)
        add_names(names, fc_value_names(i));
}

/* Appends the hash set of the names of countries, themes, languages and kinds, and returns its
 * number of slots. The first pass only counts them. */
static uint32_t write_names(struct fc_buf *out)
{
    struct name_set names = {};
    add_all_names(&names);
    names.slots = slots_for(names.count);
    names.fingerprints = require_memory(calloc(names.slots, sizeof *names.fingerprints));
    add_all_names(&names);
    for (uint32_t i = 0; i < names.slots; i++)
        put_number(out, names.fingerprints[i], 4);
    free(names.fingerprints);
    return names.slots;
}

/* -- output files ------------------------------------------------------------------------------ */

/* Appends the section of strings. Only the names of concepts and the texts of words are needed at
 * run time. They are therefore interned again into an empty `table->texts`, and their offsets are
 * updated. The offsets in `table->forms` are invalid afterwards. */
static void put_texts(struct table *table, struct fc_buf *out)
{
    struct fc_buf texts = table->texts;
    table->texts = (struct fc_buf){};
    memset(table->interned, 0, TEXTS_MAX * sizeof *table->interned);
    for (uint32_t i = 0; i < table->concept_count + table->word_count; i++) {
        uint32_t *offset = i < table->concept_count ? &table->concepts[i].name
                                                    : &table->words[i - table->concept_count].text;
        *offset = intern_text(table, fc_span(texts.data + *offset + 1, texts.data[*offset]));
    }
    fc_buf_append(out, table->texts.data, table->texts.len);
    fc_buf_finish(&texts);
}

/* Appends all sections, in the order of table.h. `counts` gets the number of rows in each, except
 * the last, FC_CONCEPTS_TEXTS. */
static void put_table(struct table *table, struct fc_buf *out, uint32_t counts[FC_CONCEPTS_TEXTS])
{
    struct fc_buf texts = {}, forms = {}, stop_words = {};
    counts[FC_CONCEPTS_ROWS] = table->concept_count;
    counts[FC_CONCEPTS_WORDS] = table->word_count;
    counts[FC_CONCEPTS_STEMS] = table->stem_slots;
    /* The forms must be written first, because put_texts drops the strings that only they refer
     * to. */
    put_forms(table, false, &forms, &counts[FC_CONCEPTS_FORMS]);
    put_forms(table, true, &stop_words, &counts[FC_CONCEPTS_STOP_WORDS]);
    put_texts(table, &texts);

    for (uint32_t i = 0; i < table->concept_count; i++)
        put_concept(table, &table->concepts[i], out);
    for (uint32_t i = 0; i < table->word_count; i++)
        put_word(&table->words[i], out);
    for (uint32_t i = 0; i < table->stem_slots; i++) {
        uint32_t stored = table->stems[i]; /* the word's index plus 1 */
        put_number(out, stored, 3);
        put_number(out, stored ? fc_concept_fingerprint(table->words[stored - 1].hash) : 0, 1);
    }

    fc_buf_append(out, forms.data, forms.len);
    fc_buf_append(out, stop_words.data, stop_words.len);
    counts[FC_CONCEPTS_NAMES] = write_names(out);
    counts[FC_CONCEPTS_PAIRS] = PAIR_BYTES;
    fc_buf_append(out, table->pairs, PAIR_BYTES);
    fc_buf_append(out, texts.data, texts.len);
    if (out->failed || forms.failed || stop_words.failed || texts.failed)
        exit_out_of_memory();

    fc_buf_finish(&forms);
    fc_buf_finish(&stop_words);
    fc_buf_finish(&texts);
}

static bool write_file(const char *path, struct fc_span bytes)
{
    FILE *to = fopen(path, "wb");
    bool written = to && fwrite(bytes.data, 1, bytes.len, to) == bytes.len;
    if (to && fclose(to) != 0)
        written = false;
    if (!written)
        perror(path);
    return written;
}

/* Writes a line such as "#define NAME {1, 2}", and returns its length. */
static size_t format_define(char *text, size_t size, const char *name, const uint32_t *list,
                            size_t count)
{
    size_t len = (size_t)snprintf(text, size, "#define %s", name);
    for (size_t i = 0; i < count; i++)
        len += (size_t)snprintf(text + len, size - len, "%s%" PRIu32, i ? ", " : " {", list[i]);
    return len + (size_t)snprintf(text + len, size - len, "}\n");
}

/* Writes TABLE.h, with the table's checksum and the row counts and offsets of its sections. */
static bool write_header(const char *table, struct fc_span bytes, uint32_t stemmer,
                         const uint32_t counts[FC_CONCEPTS_TEXTS])
{
    static const uint32_t sizes[] = FC_CONCEPTS_ROW_BYTES;
    uint32_t starts[FC_CONCEPTS_TEXTS + 1] = {};
    char path[4096], text[1024];
    uint64_t sum = fc_fnv(FC_FNV_BASIS, bytes);
    for (size_t i = 0; i < FC_CONCEPTS_TEXTS; i++)
        starts[i + 1] = starts[i] + sizes[i] * counts[i];

    snprintf(path, sizeof path, "%s.h", table);
    size_t len = (size_t)snprintf(text, sizeof text,
                                  "#define FC_CONCEPTS_SUM 0x%08" PRIx32 "u\n"
                                  "#define FC_CONCEPTS_STEMMER 0x%08" PRIx32 "u\n",
                                  (uint32_t)(sum ^ sum >> 32), stemmer);
    len += format_define(text + len, sizeof text - len, "FC_CONCEPTS_COUNTS", counts,
                         FC_CONCEPTS_TEXTS);
    len += format_define(text + len, sizeof text - len, "FC_CONCEPTS_STARTS", starts,
                         FC_CONCEPTS_TEXTS + 1);
    return write_file(path, fc_span(text, len));
}

static void free_table(struct table *table)
{
    for (uint32_t i = 0; i < table->concept_count; i++) {
        free(table->concepts[i].see);
        free(table->concepts[i].broader);
    }
    fc_stemmer_destroy(table->stemmer);
    fc_buf_finish(&table->texts);
    free(table->concepts);
    free(table->words);
    free(table->forms);
    free(table->stems);
    free(table->interned);
    free(table->pairs);
}

int main(int argc, char **argv)
{
    struct table table = {.files = argv + 2, .slots = 256 * 1024};
    struct fc_buf out = {};
    uint32_t counts[FC_CONCEPTS_TEXTS];
    if (argc < 3) {
        fputs("usage: fc-concepts TABLE small.yaml WORDS.yaml...\n", stderr);
        return 2;
    }

    table.concepts = require_memory(calloc(CONCEPTS_MAX, sizeof *table.concepts));
    table.words = require_memory(calloc(WORDS_MAX, sizeof *table.words));
    table.interned = require_memory(calloc(TEXTS_MAX, sizeof *table.interned));
    table.pairs = require_memory(calloc(PAIR_BYTES, 1));
    table.forms = require_memory(calloc(table.slots, sizeof *table.forms));
    if (fc_stemmer_create(&table.stemmer) != FC_OK)
        exit_out_of_memory();
    (void)intern_text(&table, (struct fc_span){}); /* offset 0 is the empty string */

    for (uint32_t file = 0; (int)file < argc - 2; file++)
        read_file(&table, file);
    for (uint32_t i = 0; i < table.concept_count; i++)
        check_languages(&table, &table.concepts[i]);
    build_stem_table(&table);

    put_table(&table, &out, counts);
    bool written =
        table.errors == 0 && write_file(argv[1], fc_buf_span(&out)) &&
        write_header(argv[1], fc_buf_span(&out), fc_stemmer_fingerprint(table.stemmer), counts);
    fc_buf_finish(&out);
    free_table(&table);
    return written ? 0 : 1;
}
