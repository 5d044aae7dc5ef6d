#include "node/http/i18n/messages.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/http/i18n/files.h"

enum { LANGUAGES_MAX = 64 };
struct fc_words {
    char language[4];
    struct fc_lazy_json messages;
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

static void read_all(void)
{
    fc_page_files(add_file, NULL);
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
    *weight = mark ? (unsigned)(strtod(mark + 2, NULL) * 1000 + 0.5) : 1000;
    *rest = tag + end;
    return fc_span(tag, len);
}

const struct fc_words *fc_words_choose(struct fc_span asked, const char *accept_language)
{
    const struct fc_words *best = find(asked);
    unsigned best_weight = 0, weight;
    if (best)
        return best;
    for (const char *rest = accept_language; rest && *rest;) {
        const struct fc_words *words = find(next_wanted(&rest, &weight));
        if (words && weight > best_weight) {
            best = words;
            best_weight = weight;
        }
    }
    return best ? best : find(fc_span_str("en"));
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
