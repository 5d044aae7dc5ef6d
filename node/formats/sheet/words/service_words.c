#include "node/formats/sheet/words/service_words.h"

#include <pthread.h>

#include "store/util/quick_hash.h"
#include "store/util/text/words.h"

enum { PHRASE_BYTES = 128, SLOTS = 4096 };

/* The words are between bars, and the one for exports is first. */
static const struct {
    const char *language, *meaning, *words;
} rows[] = {
#include "service_words.inc"
};

enum { ROWS = sizeof rows / sizeof rows[0] };

static struct fc_span folded(struct fc_span text, char out[PHRASE_BYTES])
{
    return fc_span(out, fc_fold(text, out, PHRASE_BYTES));
}

/* A hash table of all words, filled once. It has several times as many slots as there are words. */
static struct slot {
    const char *meaning; /* NULL in a free slot */
    struct fc_span word;
} slots[SLOTS];

static pthread_once_t once = PTHREAD_ONCE_INIT;

static size_t first_slot(struct fc_span folded_word)
{
    return fc_quick_hash(0, folded_word) % SLOTS;
}

static void fill_slots(void)
{
    char bytes[PHRASE_BYTES];
    for (size_t i = 0; i < ROWS; i++) {
        for (struct fc_span rest = fc_span_str(rows[i].words + 1); rest.len > 0;) {
            const struct fc_span word = fc_span_take(&rest, '|');
            size_t at = first_slot(folded(word, bytes));
            while (slots[at].meaning)
                at = (at + 1) % SLOTS;
            slots[at] = (struct slot){rows[i].meaning, word};
        }
    }
}

/* Whether the text is a word with this meaning. Case and accents are ignored unless `exactly` is
 * set. */
static bool is_listed(struct fc_span text, const char *meaning, bool exactly)
{
    char wanted_bytes[PHRASE_BYTES], word_bytes[PHRASE_BYTES];
    if (text.len == 0 || text.len >= PHRASE_BYTES)
        return false;
    pthread_once(&once, fill_slots);
    const struct fc_span wanted = folded(text, wanted_bytes);
    for (size_t at = first_slot(wanted); slots[at].meaning; at = (at + 1) % SLOTS) {
        const struct fc_span word = slots[at].word;
        if (strcmp(slots[at].meaning, meaning) == 0 &&
            (exactly ? fc_span_eq(text, word) : fc_span_eq(wanted, folded(word, word_bytes))))
            return true;
    }
    return false;
}

bool fc_service_word_is(struct fc_span text, const char *meaning)
{
    return is_listed(text, meaning, false);
}

bool fc_service_word_is_and(struct fc_span text)
{
    return is_listed(text, "and", true);
}

struct fc_span fc_service_word(const char *language, const char *meaning)
{
    for (size_t i = 0; i < ROWS; i++)
        if (strcmp(rows[i].language, language) == 0 && strcmp(rows[i].meaning, meaning) == 0)
            return fc_span(rows[i].words + 1, strcspn(rows[i].words + 1, "|"));
    return fc_span_str("");
}
