#include "node/control/i18n/messages.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/control/i18n/files.h"
#include "store/util/append.h"
#include "store/util/ascii.h"

enum { LANGUAGES_MAX = 64, KEY_BYTES = 80 };

struct fc_words {
    char language[4];
    struct fc_lazy_json messages, locale_data;
};

/* Read once for the whole process, and never freed. */
static struct fc_words catalogues[LANGUAGES_MAX];
static size_t catalogue_count;
static pthread_once_t once = PTHREAD_ONCE_INIT;

/* Adds a catalogue if the file has a name such as "i18n/de.json". */
static void register_messages(void *ctx, const char *name, struct fc_span bytes)
{
    static const char folder[] = "i18n/";
    const char *tag = name + sizeof folder - 1;
    (void)ctx;
    if (strncmp(name, folder, sizeof folder - 1) != 0 || strcspn(tag, ".") != 2 ||
        catalogue_count == LANGUAGES_MAX) {
        return;
    }
    struct fc_words *words = &catalogues[catalogue_count];
    memcpy(words->language, tag, 2);
    words->messages.bytes = bytes;
    catalogue_count++;
}

/* Attaches a file with a name such as "names/de.json" to the catalogue of its language. */
static void register_locale_data(void *ctx, const char *name, struct fc_span bytes)
{
    char expected_name[16];
    (void)ctx;
    for (size_t i = 0; i < catalogue_count; i++) {
        (void)snprintf(expected_name, sizeof expected_name, "names/%.2s.json",
                       catalogues[i].language);
        if (strcmp(name, expected_name) == 0)
            catalogues[i].locale_data.bytes = bytes;
    }
}

static void register_files(void)
{
    fc_page_files(register_messages, nullptr);
    fc_page_files(register_locale_data, nullptr);
}

const struct fc_words *fc_words_at(size_t index)
{
    pthread_once(&once, register_files);
    return index < catalogue_count ? &catalogues[index] : nullptr;
}

const char *fc_words_language(const struct fc_words *words)
{
    return words->language;
}

const struct fc_json_value *fc_words_locale_data(const struct fc_words *words)
{
    /* Indexing the table gives a pointer that is not const, as lazy parsing needs. */
    return fc_lazy_json_get(&catalogues[words - catalogues].locale_data);
}

/* Finds the messages for a tag's primary language: "de" for "de-AT". */
static const struct fc_words *find_catalogue(struct fc_span tag)
{
    bool has_two_letter_code = tag.len == 2 || (tag.len > 2 && tag.data[2] == '-');
    if (!has_two_letter_code)
        return nullptr;
    pthread_once(&once, register_files);
    for (size_t i = 0; i < catalogue_count; i++)
        if (strncasecmp(catalogues[i].language, (const char *)tag.data, 2) == 0)
            return &catalogues[i];
    return nullptr;
}

/* Parses the next element of an Accept-Language header, and advances `*rest`. Returns its tag, and
 * sets `*weight` in thousandths. */
static struct fc_span next_weighted_tag(const char **rest, unsigned *weight)
{
    const char *tag = *rest + strspn(*rest, " \t,");
    size_t len = strcspn(tag, " \t;,"), end = strcspn(tag, ",");
    const char *parameter = memmem(tag, end, "q=", 2);
    double quality = parameter ? strtod(parameter + 2, nullptr) : 1;
    if (quality >= 1)
        *weight = 1000;
    else if (quality > 0)
        *weight = (unsigned)(quality * 1000 + 0.5);
    else
        *weight = 0;
    *rest = tag + end;
    return fc_span(tag, len);
}

/* Appends a tag to the comma-separated list, unless it does not fit or is not a language tag, such
 * as "*". */
static void add_tag(char out[FC_LANGUAGE_LIST_BYTES], struct fc_span tag)
{
    size_t used = strlen(out), len = 0;
    while (len < tag.len && (tag.data[len] == '-' || fc_ascii_letter((char)tag.data[len]) ||
                             fc_ascii_digit((char)tag.data[len])))
        len++;
    /* The two extra bytes are for the comma and the terminating NUL. */
    if (len >= 2 && used + len + 2 <= FC_LANGUAGE_LIST_BYTES)
        snprintf(out + used, len + 2, "%s%.*s", used ? "," : "", (int)len, (const char *)tag.data);
}

void fc_languages_read(struct fc_span requested, const char *accept_language,
                       char out[FC_LANGUAGE_LIST_BYTES])
{
    unsigned weight, next_weight = 1000;
    out[0] = '\0';
    add_tag(out, requested);

    /* Each pass adds the tags of one weight, and finds the next lower weight. A tag takes at least
     * three bytes of the list, which bounds the useful passes. */
    for (unsigned pass = 0; next_weight > 0 && pass < FC_LANGUAGE_LIST_BYTES / 3; pass++) {
        const unsigned current_weight = next_weight;
        next_weight = 0;
        for (const char *rest = accept_language; rest && *rest;) {
            struct fc_span tag = next_weighted_tag(&rest, &weight);
            if (weight == current_weight)
                add_tag(out, tag);
            else if (weight < current_weight && weight > next_weight)
                next_weight = weight;
        }
    }
}

const struct fc_words *fc_words_choose(const char *languages)
{
    const struct fc_words *words = nullptr;
    unsigned weight;
    while (!words && *languages)
        words = find_catalogue(next_weighted_tag(&languages, &weight));
    return words ? words : find_catalogue(fc_span_str("en"));
}

static const char *look_up_message(const struct fc_words *words, const char *key)
{
    return fc_json_get_text(fc_lazy_json_get(&catalogues[words - catalogues].messages), key);
}

const char *fc_word(const struct fc_words *words, const char *key)
{
    const char *text = look_up_message(words, key);
    if (text)
        return text;
    const struct fc_words *english = find_catalogue(fc_span_str("en"));
    return english ? look_up_message(english, key) : nullptr;
}

const char *fc_word_of(const struct fc_words *words, const char *prefix, struct fc_span name)
{
    char key[KEY_BYTES];
    (void)snprintf(key, sizeof key, "%s.%.*s", prefix, FC_SPAN_ARGS(name));
    for (char *blank = strchr(key, ' '); blank; blank = strchr(blank, ' '))
        *blank = '_';
    return fc_word(words, key);
}

const char *fc_word_counted(const struct fc_words *words, const char *key, const char *category)
{
    char own[KEY_BYTES], other[KEY_BYTES];
    (void)snprintf(own, sizeof own, "%s.%s", key, category);
    (void)snprintf(other, sizeof other, "%s.other", key);
    /* A language may have one form where English has two. */
    const char *const keys[] = {own, other, key};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
        if (look_up_message(words, keys[i]))
            return look_up_message(words, keys[i]);
    const char *english = fc_word(words, other);
    return english ? english : fc_word(words, key);
}
