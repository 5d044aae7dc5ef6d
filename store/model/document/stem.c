#include "store/model/document/stem.h"

#include <libstemmer.h>
#include <stdlib.h>
#include <string.h>

#include "store/model/document/stem_probes.h"
#include "store/util/quick_hash.h"
#include "store/util/text.h"
#include "store/util/text/iso639.h"

/* ISO 639-1, as libstemmer takes them; and those that it does not have. */
enum { SNOWBALL = FC_STEM_LANGUAGES - FC_ENDINGS_LANGUAGES };
#define ENDING(code) code,
static const char *const languages[FC_STEM_LANGUAGES] = {
    "en", "de", "fr", "nl", "it", "es", "pt", "da", "sv", "no",
    "fi", "hu", "ro", "el", "ga", "lt", "tr", "ru", "ca", FC_ENDINGS_TABLE(ENDING)};

/* Greek, Russian and Bulgarian endings have no ASCII letter: such a word is its own stem. */
enum { GERMAN = 1, DUTCH = 3, SPANISH = 5, GREEK = 13, IRISH = 14, RUSSIAN = 17, BULGARIAN = 24 };

enum { SLOTS = 64 * 1024, WORD_MAX = 24 };

/* What was asked before: the same words come again and again. A stem is how its word begins, but
 * for its last letter perhaps. */
struct slot {
    uint32_t hash;
    int8_t language;
    uint8_t word_len, stem_len;
    char last;
    char word[WORD_MAX];
};
struct fc_stemmer {
    struct sb_stemmer *algorithms[SNOWBALL];
    struct slot *slots;
    char stem[WORD_MAX]; /* the one given last */
};

enum fc_err fc_stemmer_create(struct fc_stemmer **out)
{
    struct fc_stemmer *stemmer = calloc(1, sizeof *stemmer);
    *out = stemmer;
    if (!stemmer)
        return FC_E_NOMEM;
    stemmer->slots = calloc(SLOTS, sizeof *stemmer->slots);
    bool whole = stemmer->slots != NULL;
    for (int i = 0; i < SNOWBALL && whole; i++) {
        stemmer->algorithms[i] = sb_stemmer_new(languages[i], NULL);
        whole = stemmer->algorithms[i] != NULL;
    }
    if (whole)
        return FC_OK;
    fc_stemmer_destroy(stemmer);
    *out = NULL;
    return FC_E_NOMEM;
}

void fc_stemmer_destroy(struct fc_stemmer *stemmer)
{
    if (!stemmer)
        return;
    for (int i = 0; i < SNOWBALL; i++)
        if (stemmer->algorithms[i])
            sb_stemmer_delete(stemmer->algorithms[i]);
    free(stemmer->slots);
    free(stemmer);
}

int fc_stem_language(const char *tag)
{
    char code[4] = "";
    if (!tag)
        return 0;
    for (size_t i = 0; i < 3 && tag[i] && tag[i] != '-' && tag[i] != '_'; i++)
        code[i] = (char)(tag[i] | 0x20);
    const char *two = code[2] ? fc_iso639_alpha2(code) : code;
    if (two && two[0] == 'n' && (two[1] == 'b' || two[1] == 'n'))
        two = "no";
    for (int i = 0; two && i < FC_STEM_LANGUAGES; i++)
        if (memcmp(two, languages[i], 2) == 0)
            return i;
    return -1;
}

const char *fc_stem_language_code(int language)
{
    return languages[language];
}

const char *fc_stem_language_known(struct fc_span code)
{
    for (int i = 0; i < FC_STEM_LANGUAGES; i++)
        if (fc_span_eq(code, fc_span_str(languages[i])))
            return languages[i];
    return NULL;
}

/* Irish marks case and number at the beginning of a word, and its stemmer takes that away. */
bool fc_stem_keeps_first(int language)
{
    return language != IRISH;
}

/* The Dutch stemmer leaves plurals unlike their singulars: "zones", "locaties", "bruggen",
 * "huizen", "bedrijven". */
static struct fc_span dutch_singular(struct fc_stemmer *stemmer, struct fc_span stem)
{
    enum { SHORTEST = 3 };
    if (stem.len <= SHORTEST || stem.len > sizeof stemmer->stem)
        return stem;
    const uint8_t *end = stem.data + stem.len;
    if (end[-1] == end[-2] && end[-1] && strchr("bfglmnprs", end[-1])) {
        stem.len--;
        end--;
    }
    if (stem.len > SHORTEST + 1 && end[-1] == 's' && end[-2] == 'e')
        return fc_span(stem.data, stem.len - (end[-3] == 'i' ? 1 : 2));
    if (end[-1] != 'z' && end[-1] != 'v')
        return stem;
    memcpy(stemmer->stem, stem.data, stem.len);
    stemmer->stem[stem.len - 1] = end[-1] == 'z' ? 's' : 'f';
    return fc_span(stemmer->stem, stem.len);
}

static bool ends_with(struct fc_span word, const char *ending, size_t before)
{
    size_t len = strlen(ending);
    return word.len >= before + len && memcmp(word.data + word.len - len, ending, len) == 0;
}

/* The length of an ending that would keep a plural from getting its singular's stem:
 * "exportaciones", whose singular has lost its accent, "lugares", whose singular looks like a verb,
 * "parkeerplaatsen", whose singular looks like a plural, "Lehrerinnen" and "Ampeln". */
static size_t plural_ending(int language, struct fc_span word)
{
    if (language == SPANISH)
        return ends_with(word, "iones", 2) || ends_with(word, "ares", 3) ||
                       ends_with(word, "eres", 3)
                   ? 2
                   : 0;
    if (language == GERMAN)
        return ends_with(word, "erinnen", 3) ? 5 : ends_with(word, "eln", 3);
    return language == DUTCH && ends_with(word, "tsen", 3) ? 2 : 0;
}

static struct fc_span ask(struct fc_stemmer *stemmer, int language, struct fc_span word)
{
    if (language >= SNOWBALL)
        return fc_without_ending(language - SNOWBALL, word);
    word.len -= plural_ending(language, word);
    struct sb_stemmer *algorithm = stemmer->algorithms[language];
    const sb_symbol *stem = sb_stemmer_stem(algorithm, word.data, (int)word.len);
    int len = stem ? sb_stemmer_length(algorithm) : 0;
    if (len <= 0)
        return word;
    word = fc_span(stem, (size_t)len);
    if (language == GERMAN && len > 4 && stem[len - 1] == 's' &&
        (stem[len - 2] == 'a' || stem[len - 2] == 'o'))
        word.len--; /* "Kitas", "Autos" */
    return language == DUTCH ? dutch_singular(stemmer, word) : word;
}

static uint32_t mix(uint32_t sum, struct fc_span text)
{
    uint64_t hash = fc_fnv(FC_FNV_BASIS ^ 1, text);
    return sum * 0x01000193u + (uint32_t)(hash ^ hash >> 32);
}

_Static_assert(sizeof stem_probes / sizeof stem_probes[0] == SNOWBALL, "one for each language");

uint32_t fc_stemmer_fingerprint(struct fc_stemmer *stemmer)
{
    uint32_t sum = 0;
    for (const char **name = sb_stemmer_list(); *name; name++)
        sum = mix(sum, fc_span_str(*name));
    for (size_t i = 0; i < SNOWBALL; i++) {
        int language = fc_stem_language(stem_probes[i].language);
        for (const char *word = stem_probes[i].words; *word; word += strspn(word, " ")) {
            size_t len = strcspn(word, " ");
            sum = mix(sum, ask(stemmer, language, fc_span(word, len)));
            word += len;
        }
    }
    return sum;
}

static bool is_ascii(struct fc_span word)
{
    uint8_t all = 0;
    for (size_t i = 0; i < word.len; i++)
        all |= word.data[i];
    return all < 0x80;
}

struct fc_span fc_stem(struct fc_stemmer *stemmer, int language, struct fc_span word)
{
    if (language < 0 || language >= FC_STEM_LANGUAGES || word.len < 3)
        return word;
    if ((language == GREEK || language == RUSSIAN || language == BULGARIAN) && is_ascii(word))
        return word;
    if (word.len > WORD_MAX)
        return ask(stemmer, language, word);
    /* A search stems a word in every language: those slots are neighbours in memory. */
    uint32_t hash = (uint32_t)fc_quick_hash(0, word) + (uint32_t)language;
    struct slot *slot = &stemmer->slots[hash % SLOTS];
    if (slot->hash == hash && slot->language == language && slot->word_len == word.len &&
        memcmp(slot->word, word.data, word.len) == 0) {
        memcpy(stemmer->stem, slot->word, sizeof stemmer->stem);
        stemmer->stem[slot->stem_len - 1] = slot->last;
        return fc_span(stemmer->stem, slot->stem_len);
    }
    struct fc_span stem = ask(stemmer, language, word);
    if (stem.len > word.len || memcmp(stem.data, word.data, stem.len - 1) != 0)
        return stem;
    slot->hash = hash;
    slot->language = (int8_t)language;
    slot->word_len = (uint8_t)word.len;
    slot->stem_len = (uint8_t)stem.len;
    slot->last = (char)stem.data[stem.len - 1];
    memcpy(slot->word, word.data, word.len);
    return stem;
}

/* -- endings ----------------------------------------------------------------------------------- */

/* The suffixes of each language, folded, longest first. A second row is stripped from what the
 * first leaves: Estonian case endings follow a linking vowel. */
static const char *const endings[FC_ENDINGS_LANGUAGES][2] = {
    {"owego owych owymi owemu iego iemu iami iach iej iem ami ach owi iom ymi imi ego emu ych ich "
     "owe owa owy om em ow ej ie ia ii iu ym im y i a e o u"},
    {"iho imu eho emu ami emi imi ymi ech ich ych ach ove ovi um em im ym ou ho mu a e i y o u"},
    {"ieho iemu iach iami emi ami imi ymi och ach ich ych eho emu ove ovi iam iou om em im ym am "
     "ov "
     "ou ia ie ii iu ej a e i y o u"},
    {"tvami tvah tvam tvijo tvi tve tev imi ega emu ami ema oma ih im em om am ah eh ov a e i o u"},
    {"ovima evima ijama ima ama oga ega omu emu ovi evi ova eva ih im em om og oj a e i o u"},
    {"ищата овете ията ието ите ата ото ища ове еве ята ия ие ът ят то те ии ят а я и о е у ю"},
    {"desse tesse delt telt dele tele dest test dega tega deks teks des tes ses sse te de le lt st "
     "ga ks d t s l",
     "a e i u"},
    {"ajiem ajai ajam ajas ajos ejiem iem am em im um ai ei ij as es is us os ie a e i o u s"},
    {"ijiet iet at in i a u"},
};

/* The list is sorted longest first, so the first match is stripped. */
static struct fc_span cut(const char *list, struct fc_span word, size_t shortest)
{
    for (const char *ending = list; ending && *ending;) {
        size_t len = strcspn(ending, " ");
        if (len < word.len && memcmp(word.data + word.len - len, ending, len) == 0 &&
            fc_utf8_length(fc_span(word.data, word.len - len)) >= shortest)
            return fc_span(word.data, word.len - len);
        ending += len + (ending[len] == ' ');
    }
    return word;
}

struct fc_span fc_without_ending(int language, struct fc_span word)
{
    const char *const *rows = endings[language];
    return rows[1] ? cut(rows[1], cut(rows[0], word, 4), 3) : cut(rows[0], word, 3);
}
