#include "node/http/i18n/messages.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/http/i18n/files.h"
#include "store/util/ascii.h"

enum { LANGUAGES_MAX = 64 };
struct fc_words {
    char language[4];
    struct fc_lazy_json messages, names;
};

/* Read once for the whole process, and never freed. */
static struct fc_words all[LANGUAGES_MAX];
static size_t count;
static pthread_once_t once = PTHREAD_ONCE_INIT;

/* "i18n/de.json" */
static void add_file(void *ctx, const char *name, struct fc_span bytes)
{
    static const char folder[] = "i18n/";
    const char *tag = name + sizeof folder - 1;
    (void)ctx;
    if (strncmp(name, folder, sizeof folder - 1) != 0 || strcspn(tag, ".") != 2 ||
        count == LANGUAGES_MAX) {
        return;
    }
    struct fc_words *words = &all[count];
    memcpy(words->language, tag, 2);
    words->messages.bytes = bytes;
    count++;
}

/* "names/de.json" */
static void add_names(void *ctx, const char *name, struct fc_span bytes)
{
    char wanted[16];
    (void)ctx;
    for (size_t i = 0; i < count; i++) {
        (void)snprintf(wanted, sizeof wanted, "names/%.2s.json", all[i].language);
        if (strcmp(name, wanted) == 0)
            all[i].names.bytes = bytes;
    }
}

static void read_all(void)
{
    fc_page_files(add_file, NULL);
    fc_page_files(add_names, NULL);
}

const struct fc_words *fc_words_at(size_t index)
{
    pthread_once(&once, read_all);
    return index < count ? &all[index] : NULL;
}

const char *fc_words_language(const struct fc_words *words)
{
    return words->language;
}

const struct fc_json_value *fc_words_names(const struct fc_words *words)
{
    return fc_lazy_json_get(&all[words - all].names);
}

/* Finds the messages for a tag's primary language: "de" for "de-AT". */
static const struct fc_words *find(struct fc_span tag)
{
    const struct fc_words *words;
    bool whole = tag.len == 2 || (tag.len > 2 && tag.data[2] == '-');
    for (size_t i = 0; whole && (words = fc_words_at(i)); i++)
        if (strncasecmp(words->language, (const char *)tag.data, 2) == 0)
            return words;
    return NULL;
}

/* One element of the header and its weight in thousandths. */
static struct fc_span next_wanted(const char **rest, unsigned *weight)
{
    const char *tag = *rest + strspn(*rest, " \t,");
    size_t len = strcspn(tag, " \t;,"), end = strcspn(tag, ",");
    const char *mark = memmem(tag, end, "q=", 2);
    double q = mark ? strtod(mark + 2, NULL) : 1;
    *weight = q >= 1 ? 1000 : q > 0 ? (unsigned)(q * 1000 + 0.5) : 0;
    *rest = tag + end;
    return fc_span(tag, len);
}

/* Leaves out what is not a language tag, such as "*". */
static void add_tag(char out[FC_LANGUAGE_LIST_BYTES], struct fc_span tag)
{
    size_t used = strlen(out), len = 0;
    while (len < tag.len && (tag.data[len] == '-' || fc_ascii_letter((char)tag.data[len]) ||
                             fc_ascii_digit((char)tag.data[len])))
        len++;
    if (len >= 2 && used + len + 2 <= FC_LANGUAGE_LIST_BYTES)
        snprintf(out + used, len + 2, "%s%.*s", used ? "," : "", (int)len, (const char *)tag.data);
}

void fc_languages_read(struct fc_span asked, const char *accept_language,
                       char out[FC_LANGUAGE_LIST_BYTES])
{
    unsigned weight, next = 1000;
    out[0] = '\0';
    add_tag(out, asked);
    for (unsigned pass = 0; next > 0 && pass < FC_LANGUAGE_LIST_BYTES / 3; pass++) {
        const unsigned current = next;
        next = 0;
        for (const char *rest = accept_language; rest && *rest;) {
            struct fc_span tag = next_wanted(&rest, &weight);
            if (weight == current)
                add_tag(out, tag);
            else if (weight < current && weight > next)
                next = weight;
        }
    }
}

const struct fc_words *fc_words_choose(const char *languages)
{
    const struct fc_words *words = NULL;
    unsigned weight;
    while (!words && *languages)
        words = find(next_wanted(&languages, &weight));
    return words ? words : find(fc_span_str("en"));
}

static const char *message(const struct fc_words *words, const char *key)
{
    return fc_json_get_text(fc_lazy_json_get(&all[words - all].messages), key);
}

const char *fc_word(const struct fc_words *words, const char *key)
{
    const char *text = message(words, key);
    const struct fc_words *english = text ? NULL : find(fc_span_str("en"));
    return english ? message(english, key) : text;
}
