/* Detection decodes a sample once for each pair of language and code page, and scores how plausible
 * each non-ASCII character is between its neighbours. The pair with the highest total wins.
 * uchardet cannot replace this: in a table of a few rows it often takes Spanish, Italian or Dutch
 * for a language of Central or Baltic Europe. It is only asked whether a tie is in doubt. */
#include "node/formats/table/code_page.h"

#include <strings.h>
#include <uchar.h>

#include "node/os/libuchardet.h"
#include "store/rdf/graph/characters.h"
#include "store/util/ascii.h"
#include "store/util/text_encoding.h"

/* Indexes into `pages`. */
enum { WESTERN, CENTRAL, CYRILLIC, GREEK, BALTIC, LATIN_2, PAGES };

static const char *const pages[PAGES] = {"windows-1252", "windows-1250", "windows-1251",
                                         "windows-1253", "windows-1257", "iso-8859-2"};

/* The code point of each byte in one code page. */
struct byte_table {
    uint16_t points[UINT8_MAX + 1];
};

/* Each language's non-ASCII letters, in lower case. If scores are equal, the earlier alphabet
 * wins. */
static const struct alphabet {
    char language[3];
    uint8_t page;
    const char16_t *common, *rare;
} alphabets[] = {
    {"de", WESTERN, u"äöüß", u"é"},
    {"fr", WESTERN, u"éèàçêô", u"âîûùëïœü"},
    {"es", WESTERN, u"áéíóúñ", u"üçàèòï"},
    {"pt", WESTERN, u"ãçáéíóõúê", u"âôà"},
    {"it", WESTERN, u"àèùòì", u"é"},
    {"sv", WESTERN, u"åäö", u"éü"},
    {"da", WESTERN, u"æøå", u"éü"},
    {"nl", WESTERN, u"ëéï", u"èöü"},
    {"et", WESTERN, u"õäöü", u"šž"},
    {"is", WESTERN, u"áíóúéöæ", u"ðþý"},
    {"pl", CENTRAL, u"ąćęłńóśż", u"ź"},
    {"cs", CENTRAL, u"áčéěířšůýž", u"úňóďť"},
    {"sk", CENTRAL, u"áčéíľšťúýž", u"äôňóďĺŕ"},
    {"hu", CENTRAL, u"áéíóöőüú", u"ű"},
    {"hr", CENTRAL, u"čćšž", u"đ"},
    {"sl", CENTRAL, u"čšž", u"ćđ"},
    {"ro", CENTRAL, u"ăîşţâ", u""},
    {"lt", BALTIC, u"ąčęėįšųūž", u""},
    {"lv", BALTIC, u"āēīšūņļž", u"čģķ"},
    {"et", BALTIC, u"õäöü", u"šž"},
    {"bg", CYRILLIC, u"абвгдезиклмнопрстучъя", u"жйфхцшщьюыэёіїє"},
    {"el", GREEK, u"αάγδεέηήιίκλμνοόπρσςτυύωώ", u"βζθξφχψϊϋΐ"},
    {"pl", LATIN_2, u"ąćęłńóśż", u"ź"},
    {"cs", LATIN_2, u"áčéěířšůýž", u"úňóďťľ"},
};

enum { ALPHABETS = sizeof alphabets / sizeof alphabets[0] };

const char *fc_code_page_named(const char *name)
{
    size_t len = strlen(name);
    if (strcasecmp(name, "latin1") == 0 || strcasecmp(name, "iso-8859-1") == 0)
        return pages[WESTERN];
    /* Accept any name that ends in the code page's number, such as "1250" or "8859-2". */
    for (size_t i = 0; i < PAGES; i++) {
        const char *number = strchr(pages[i], '-') + 1;
        if (len >= strlen(number) && strcmp(name + len - strlen(number), number) == 0)
            return pages[i];
    }
    return nullptr;
}

static enum fc_err fill_byte_table(const char *page, struct byte_table *table)
{
    uint8_t bytes[UINT8_MAX + 1];
    struct fc_buf decoded = {};
    for (size_t i = 0; i < sizeof bytes; i++)
        bytes[i] = (uint8_t)i;
    const enum fc_err err = fc_decode_as(page, fc_span(bytes, sizeof bytes), &decoded);
    struct fc_span rest = fc_buf_span(&decoded);
    for (size_t i = 0; i < sizeof bytes; i++) {
        unsigned len;
        table->points[i] = (uint16_t)fc_char_decode(rest, &len);
        rest = fc_span_from(rest, len);
    }
    fc_buf_finish(&decoded);
    return err;
}

static bool contains(const char16_t *list, uint16_t point)
{
    while (*list && *list != point)
        list++;
    return *list != 0;
}

/* Converts to lower case. It covers only the letters of these code pages. */
static uint16_t to_lower(uint16_t point)
{
    /* Greek capitals with an accent (tonos) are at no fixed distance from their small letters. */
    static const char16_t upper_tonos[] = u"ΆΈΉΊΌΎΏ", lower_tonos[] = u"άέήίόύώ";
    for (size_t i = 0; point >= 0x386 && upper_tonos[i]; i++)
        if (point == upper_tonos[i])
            return lower_tonos[i];

    const bool is_latin1_upper = point >= u'À' && point <= u'Þ' && point != u'×';
    const bool is_greek_upper = point >= 0x391 && point <= 0x3ab;
    const bool is_cyrillic_upper = point >= 0x410 && point <= 0x42f;
    if (fc_ascii_upper(point) || is_latin1_upper || is_greek_upper || is_cyrillic_upper)
        return point + 0x20;
    if (point >= 0x400 && point <= 0x40f) /* further Cyrillic capitals, such as Ё */
        return point + 0x50;

    /* In Latin Extended-A, each capital is followed by its small letter. The capitals have even
     * code points, except in two ranges where they have odd ones. */
    if (point < 0x100 || point > 0x17e)
        return point;
    const bool odd_is_upper = (point >= 0x139 && point <= 0x148) || point >= 0x179;
    const bool is_odd = point % 2 == 1;
    return is_odd == odd_is_upper ? point + 1 : point;
}

/* Whether a code point is a Latin, Greek or Cyrillic letter. */
static bool is_letter(uint16_t point)
{
    return fc_ascii_letter(point) || (point >= 0xc0 && point < 0x2b0 && point != 0xd7) ||
           (point >= 0x386 && point < 0x500);
}

/* Apostrophes, dashes and the like are plausible anywhere, and other common symbols only outside
 * words. */
static int score_symbol(uint16_t before, uint16_t point, uint16_t after)
{
    if (contains(u"’–—…\u00a0", point))
        return 4;
    if (!contains(u"€„“”‘«»°§©®•·²³£µ×ºª¿¡½", point) || (is_letter(before) && is_letter(after)))
        return -6;
    return is_letter(before) || is_letter(after) ? 2 : 4;
}

/* Scores how plausible the code point `point` is between its neighbours, in the language of
 * `alphabet`. The weights are heuristic: 4 is the best score, and a negative score is evidence
 * against the alphabet. */
static int score_character(const struct alphabet *alphabet, uint16_t before, uint16_t point,
                           uint16_t after)
{
    if (!is_letter(point))
        return score_symbol(before, point, after);
    uint16_t lower_case = to_lower(point);
    bool is_latin = alphabet->page != CYRILLIC && alphabet->page != GREEK;
    int score = -2;
    if (contains(alphabet->common, lower_case))
        score = 4;
    else if (contains(alphabet->rare, lower_case))
        score = 3;

    if (lower_case != point && is_letter(before) && to_lower(before) == before)
        score -= 6; /* a capital after a small letter */
    if (!is_latin && (fc_ascii_letter(before) || fc_ascii_letter(after)))
        score -= 8; /* two scripts in one word */
    if (!is_latin && !is_letter(before) && !is_letter(after))
        score -= 1; /* a lone letter */
    if (is_latin && before >= 0x80 && after >= 0x80)
        score -= 4; /* three non-ASCII characters in a row */
    if (point == u'ς' && is_letter(after))
        score -= 8; /* a final sigma inside a word */
    /* Czech text that is misread as windows-1252 resembles Italian or French, because č turns into
     * è and ě into ì. Two rules tell them apart: an Italian accent comes at the end of a word, and
     * a French è is not followed by a vowel or by k. */
    if (alphabet->language[0] == 'i' && alphabet->language[1] == 't' && is_letter(after))
        score -= 4;
    if (lower_case == u'è' && contains(u"aeiouk", to_lower(after)))
        score -= 4;
    return score;
}

/* Whether two encodings give the same text. False if iconv does not know one of them. */
static bool decode_alike(const char *encoding, const char *other, struct fc_span bytes)
{
    struct fc_buf text = {}, other_text = {};
    const bool alike = fc_decode_as(encoding, bytes, &text) == FC_OK &&
                       fc_decode_as(other, bytes, &other_text) == FC_OK &&
                       fc_span_eq(fc_buf_span(&text), fc_buf_span(&other_text));
    fc_buf_finish(&text);
    fc_buf_finish(&other_text);
    return alike;
}

/* Whether uchardet reads the sample as the code page does. */
static bool uchardet_agrees(const char *page, struct fc_span sample)
{
    uchardet_t detector = uchardet_new();
    (void)uchardet_handle_data(detector, (const char *)sample.data, sample.len);
    uchardet_data_end(detector);
    const char *detected = uchardet_get_charset(detector);
    const bool agrees = detected[0] && decode_alike(page, detected, sample);
    uchardet_delete(detector);
    return agrees;
}

/* Returns the part of the text that starts with its first word that is not ASCII. */
static struct fc_span sample_of(struct fc_span text)
{
    enum { SAMPLE_BYTES = 64 * 1024 };
    size_t start = 0;
    for (size_t at = 0; at < text.len && text.data[at] < 0x80; at++)
        if (!fc_ascii_letter(text.data[at]))
            start = at;
    return fc_span_head(fc_span_from(text, start), SAMPLE_BYTES);
}

/* Returns a code page that scored as well as alphabet `best`, gives another text, and is uchardet's
 * choice. Returns NULL if there is none. */
static const char *find_rival(struct fc_span text, const long totals[ALPHABETS], size_t best)
{
    const struct fc_span sample = sample_of(text);
    bool is_tied[PAGES] = {};
    for (size_t i = 0; i < ALPHABETS; i++)
        if (totals[i] == totals[best])
            is_tied[alphabets[i].page] = true;
    is_tied[alphabets[best].page] = false;
    for (size_t page = 0; page < PAGES; page++)
        if (is_tied[page] && !decode_alike(pages[page], pages[alphabets[best].page], sample) &&
            uchardet_agrees(pages[page], sample))
            return pages[page];
    return nullptr;
}

enum fc_err fc_code_page_detect(struct fc_span text, const char *language,
                                struct fc_code_page_guess *guess)
{
    enum { SAMPLE_CHARACTERS = 20000 };
    struct byte_table tables[PAGES];
    for (size_t page = 0; page < PAGES; page++) {
        const enum fc_err err = fill_byte_table(pages[page], &tables[page]);
        if (err != FC_OK)
            return err;
    }

    long totals[ALPHABETS] = {};
    size_t best = 0;
    for (size_t at = 0, seen = 0; at < text.len && seen < SAMPLE_CHARACTERS; at++) {
        if (text.data[at] < 0x80)
            continue;
        seen++;
        uint8_t before = at > 0 ? text.data[at - 1] : ' ';
        uint8_t after = at + 1 < text.len ? text.data[at + 1] : ' ';
        for (size_t i = 0; i < ALPHABETS; i++) {
            const uint16_t *points = tables[alphabets[i].page].points;
            totals[i] += score_character(&alphabets[i], points[before], points[text.data[at]],
                                         points[after]);
            if (language && strncmp(language, alphabets[i].language, 2) == 0)
                totals[i]++;
        }
    }

    for (size_t i = 1; i < ALPHABETS; i++)
        best = totals[i] > totals[best] ? i : best;
    *guess = (struct fc_code_page_guess){.name = pages[alphabets[best].page],
                                         .rival = find_rival(text, totals, best)};
    return FC_OK;
}
