#include <stdlib.h>
#include <string.h>

#include "store/index/analyser/access_marks.h"
#include "store/index/analyser/analyser.h"
#include "store/index/analyser/hyphenated.h"
#include "store/index/analyser/identifier_terms.h"
#include "store/index/analyser/quantity_terms.h"
#include "store/index/thesaurus/concepts.h"
#include "store/model/description/document.h"
#include "store/util/ascii.h"
#include "store/util/text.h"

enum { MORE_MAX = 512 };    /* items beside terms of text: the provider and the key's words */
enum { SLOTS_KEPT = 2048 }; /* a larger table is freed, not cleared, for the next document */

enum fc_err fc_analyser_create(struct fc_analyser **out)
{
    struct fc_analyser *analyser = calloc(1, sizeof *analyser);
    *out = analyser;
    if (!analyser)
        return FC_E_NOMEM;
    enum fc_err err = fc_stemmer_create(&analyser->stemmer);
    if (err == FC_OK)
        err = fc_codec_create(&analyser->codec);
    if (err != FC_OK) {
        fc_analyser_destroy(analyser);
        *out = NULL;
    }
    return err;
}

void fc_analyser_destroy(struct fc_analyser *analyser)
{
    if (!analyser)
        return;
    fc_stemmer_destroy(analyser->stemmer);
    fc_codec_destroy(analyser->codec);
    fc_hash_table_finish(&analyser->table);
    fc_buf_finish(&analyser->terms);
    fc_buf_finish(&analyser->words);
    fc_buf_finish(&analyser->plain);
    fc_buf_finish(&analyser->unsaid);
    free(analyser);
}

/* -- terms of one document --------------------------------------------------------------------- */

/* Of a word or another term: tier, language, length, bytes. */
static void hand_on(struct fc_analyser *analyser, enum fc_document_tier tier, int language,
                    struct fc_span word)
{
    const uint8_t head[3] = {(uint8_t)tier, (uint8_t)language, (uint8_t)word.len};
    if (word.len == 0)
        return;
    uint8_t *to = fc_buf_extend(&analyser->words, sizeof head + word.len);
    if (!to)
        return;
    memcpy(to, head, sizeof head);
    memcpy(to + sizeof head, word.data, word.len);
    analyser->word_count++;
}

/* The same of a word that was just read; as much is copied as it might have. */
__attribute__((always_inline)) static inline void hand_on_word(struct fc_analyser *analyser,
                                                               enum fc_document_tier tier,
                                                               int language,
                                                               const struct fc_word *word)
{
    enum { HEAD = 3, MOST = HEAD + FC_WORD_BYTES_MAX };
    struct fc_buf *words = &analyser->words;
    if (words->cap - words->len < MOST) {
        if (!fc_buf_extend(words, MOST))
            return;
        words->len -= MOST;
    }
    uint8_t *to = words->data + words->len;
    to[0] = (uint8_t)tier;
    to[1] = (uint8_t)language;
    to[2] = (uint8_t)word->len;
    memcpy(to + HEAD, word->text, FC_WORD_BYTES_MAX);
    words->len += HEAD + word->len;
    analyser->word_count++;
}

/* A word that was handed on may bring others. */
static bool are_too_many(const struct fc_analyser *analyser)
{
    return analyser->term_count + (1 + FC_WORD_TERMS_MAX) * analyser->word_count >=
           FC_INDEX_TERMS_MAX;
}

/* Adds a term that counts towards the document's limit. */
static void add_item(struct fc_analyser *analyser, uint8_t tag, struct fc_span bytes)
{
    if (tag < FC_TIERS && analyser->apart)
        hand_on(analyser, (enum fc_document_tier)tag, -1, bytes);
    else if (analyser->term_count < FC_INDEX_TERMS_MAX + MORE_MAX)
        analyser->term_count += fc_analyser_add_once(analyser, tag, bytes);
}

/* A word that is too long to be known. */
static void add_long_word(struct fc_analyser *analyser, enum fc_document_tier tier, int language,
                          struct fc_span word)
{
    struct fc_word_terms more;
    add_item(analyser, (uint8_t)tier, word);
    size_t count = fc_word_terms(analyser->stemmer, language, word, &more);
    for (size_t i = 0; i < count; i++)
        add_item(analyser, (uint8_t)tier, fc_span(more.text[i], more.len[i]));
}

static void add_word(struct fc_analyser *analyser, enum fc_document_tier tier, int language,
                     struct fc_span word)
{
    struct fc_word_known *known =
        fc_word_know(&analyser->words_known, analyser->stemmer, language, word);
    const char *text = known ? known->text : NULL;
    if (!known) {
        add_long_word(analyser, tier, language, word);
        return;
    }
    if (known->stamp != analyser->stamp)
        known->tiers = 0;
    if (known->tiers & 1u << tier)
        return; /* the document has all of it */
    known->stamp = analyser->stamp;
    known->tiers |= (uint8_t)(1u << tier);
    for (size_t i = 0; i <= known->count; text += known->len[i++])
        add_item(analyser, (uint8_t)tier, fc_span(text, known->len[i]));
}

static void add_pair(struct fc_analyser *analyser, enum fc_document_tier tier, uint64_t pair)
{
    uint8_t term[FC_PAIR_TERM_BYTES];
    if (!fc_pair_is_indexed(pair))
        return;
    fc_index_pair_term(pair, term);
    add_item(analyser, (uint8_t)tier, fc_span(term, sizeof term));
}

struct neighbours { /* as fc_pair_half; 0: there is none */
    uint32_t last;
    uint32_t content; /* the last word that is not a stop word */
};

/* Pairs a word with the one before it, and with the last one before any stop words. */
static void add_pairs(struct fc_analyser *analyser, enum fc_document_tier tier, int language,
                      const struct fc_word *word, struct neighbours *before)
{
    uint32_t half = fc_pair_half(word);
    if (before->last)
        add_pair(analyser, tier, fc_pair(language, before->last, half));
    if (!fc_pair_is_indexed(fc_pair_of_stop_word(language, word)) ||
        !(fc_small_word(fc_span(word->text, word->len)) & 1u << language)) {
        if (before->content && before->content != before->last)
            add_pair(analyser, tier, fc_pair(language, before->content, half));
        before->content = half;
    }
    before->last = half;
}

enum { WORD_BATCH = 32 };

/* Prefetches the pairs that add_pairs will most likely look up: each is a cache miss otherwise. */
static void prefetch_pairs(int language, const struct fc_word *words, size_t count, uint32_t last)
{
    uint32_t before_last = last;
    for (size_t i = 0; i < count; i++) {
        uint32_t half = fc_pair_half(&words[i]);
        fc_pair_prefetch(fc_pair(language, last, half));
        fc_pair_prefetch(fc_pair_of_stop_word(language, &words[i]));
        fc_pair_prefetch(fc_pair(language, before_last, half));
        before_last = last;
        last = half;
    }
}

static inline void take_word(struct fc_analyser *analyser, enum fc_document_tier tier, int language,
                             const struct fc_word *word)
{
    if (analyser->apart)
        hand_on_word(analyser, tier, language, word);
    else
        add_word(analyser, tier, language, fc_span(word->text, word->len));
}

struct hyphenated {           /* positions in a text */
    size_t first_at;          /* of the first word that is hyphenated to the last one */
    size_t last_at, last_end; /* of the last word; both 0 before the first */
};

/* Joins a word to the one before its hyphen, and to all that are hyphenated before that. */
static void add_joined(struct fc_analyser *analyser, enum fc_document_tier tier, int language,
                       struct fc_span text, const struct fc_word *word, struct hyphenated *chain)
{
    struct fc_word joined;
    if (chain->last_end == 0 || !fc_is_hyphen_between(text, chain->last_end, word->at)) {
        chain->first_at = word->at;
    } else {
        if (!are_too_many(analyser) &&
            fc_words_join(fc_span(text.data + chain->last_at, word->end - chain->last_at), &joined))
            take_word(analyser, tier, language, &joined);
        const size_t len = word->end - chain->first_at;
        if (chain->first_at < chain->last_at && len <= 2 * FC_WORD_BYTES_MAX &&
            !are_too_many(analyser) &&
            fc_words_join(fc_span(text.data + chain->first_at, len), &joined))
            take_word(analyser, tier, language, &joined);
    }
    chain->last_at = word->at;
    chain->last_end = word->end;
}

static void add_words(struct fc_analyser *analyser, enum fc_document_tier tier, int language,
                      struct fc_span text)
{
    struct fc_word_reader reader = fc_word_reader(text);
    struct fc_word words[WORD_BATCH];
    struct neighbours before = {0};
    struct hyphenated chain = {0};
    const bool is_tagged = language >= FC_LANGUAGE_TAGGED;
    bool paired = language >= 0 && !is_tagged && tier != FC_TIER_DETAIL;
    /* A publisher's name in French does not make the entry French. */
    if (paired && tier != FC_TIER_PROVIDER)
        analyser->languages |= 1u << language;
    for (size_t count = WORD_BATCH; count == WORD_BATCH && !are_too_many(analyser);) {
        for (count = 0; count < WORD_BATCH && fc_word_next(&reader, &words[count]);)
            count++;
        if (paired)
            prefetch_pairs(language, words, count, before.last);
        for (size_t i = 0; i < count && !are_too_many(analyser); i++) {
            take_word(analyser, tier, language, &words[i]);
            if (language >= 0)
                add_joined(analyser, tier, language, text, &words[i], &chain);
            if (paired)
                add_pairs(analyser, tier, language, &words[i], &before);
        }
    }
}

/* Where a word begins within a run of letters: "participantOVH", "OVHCloud"; with
 * `numbers` also "census2020". */
static bool begins_word(struct fc_span text, size_t at, bool numbers)
{
    uint8_t before = text.data[at - 1], c = text.data[at];
    if ((uint8_t)(c - '0') > 'Z' - '0') /* one test for small letters and blanks */
        return false;
    uint8_t next = at + 1 < text.len ? text.data[at + 1] : '\0';
    if (!fc_ascii_upper(c))
        return numbers && c <= '9' && before >= 'a' && before <= 'z';
    return (before >= 'a' && before <= 'z') ||
           (fc_ascii_upper(before) && next >= 'a' && next <= 'z');
}

/* The words of a text in which they are run together. */
static void add_parts(struct fc_analyser *analyser, enum fc_document_tier tier, int language,
                      struct fc_span text)
{
    size_t start = 0;
    for (size_t at = 1; at < text.len; at++)
        if (begins_word(text, at, tier == FC_TIER_NAME)) {
            add_words(analyser, tier, language, fc_span(text.data + start, at - start));
            start = at;
        }
    if (start > 0)
        add_words(analyser, tier, language, fc_span(text.data + start, text.len - start));
}

/* The length of the part of a description that counts fully: all of a short one, and the first
 * sentences of a long one. */
static size_t lead_length(struct fc_span text)
{
    enum { SHORT_BYTES = 500, LEAD_BYTES = 250 };
    const uint8_t *blank =
        text.len > SHORT_BYTES ? memchr(text.data + LEAD_BYTES, ' ', text.len - LEAD_BYTES) : NULL;
    return blank ? (size_t)(blank - text.data) : text.len;
}

static void add_in_language(struct fc_analyser *analyser, enum fc_document_tier tier, int language,
                            struct fc_span text)
{
    size_t lead = tier == FC_TIER_TEXT ? lead_length(text) : text.len;
    add_words(analyser, tier, language, fc_span(text.data, lead));
    if (lead < text.len && language < FC_LANGUAGE_TAGGED)
        add_words(analyser, FC_TIER_DETAIL, language, fc_span(text.data + lead, text.len - lead));
    if (tier == FC_TIER_NAME)
        add_parts(analyser, tier, language, text);
}

/* -- texts whose language is not said ---------------------------------------------------------- */

enum {
    UNSAID = -2,
    OTHER_LANGUAGES = 31
}; /* no language tag; the bit of those without a stemmer */

struct unsaid {
    enum fc_document_tier tier;
    int language;
    size_t len;
};

static void put_off(struct fc_analyser *analyser, const struct fc_document_text *text, int language)
{
    const struct unsaid unsaid = {text->tier, language, text->text.len};
    uint8_t *to = fc_buf_extend(&analyser->unsaid, sizeof unsaid + unsaid.len);
    if (!to)
        return;
    memcpy(to, &unsaid, sizeof unsaid);
    if (unsaid.len > 0)
        memcpy(to + sizeof unsaid, text->text.data, unsaid.len);
}

static bool next_unsaid(struct fc_span *rest, struct unsaid *unsaid, struct fc_span *text)
{
    if (rest->len < sizeof *unsaid)
        return false;
    memcpy(unsaid, rest->data, sizeof *unsaid);
    *text = fc_span(rest->data + sizeof *unsaid, unsaid->len);
    *rest = fc_span(text->data + text->len, rest->len - sizeof *unsaid - text->len);
    return true;
}

/* Once all of them are known: a name alone says little. Returns their language. */
static int add_unsaid(struct fc_analyser *analyser)
{
    struct fc_language_guess guess = {0};
    struct fc_span rest = fc_buf_span(&analyser->unsaid), text;
    struct unsaid unsaid;
    while (next_unsaid(&rest, &unsaid, &text))
        if (unsaid.language == UNSAID && unsaid.tier != FC_TIER_PROVIDER)
            fc_language_guess_add(&guess, text);
    int language = fc_language_guess_end(&guess);
    rest = fc_buf_span(&analyser->unsaid);
    while (next_unsaid(&rest, &unsaid, &text))
        if (unsaid.language == UNSAID)
            add_in_language(analyser, unsaid.tier, language, text);
    return language;
}

static bool is_multilingual(const struct fc_analyser *analyser)
{
    return __builtin_popcount(analyser->declared) > 1;
}

/* A guess is unreliable among several languages, so an untagged text also counts as being in the
 * language of the first tagged one. The detail tier gets no tagged terms. */
static void add_tagged(struct fc_analyser *analyser, int guessed)
{
    struct fc_span rest = fc_buf_span(&analyser->unsaid), text;
    struct unsaid unsaid;
    int first = -1;
    while (first < 0 && next_unsaid(&rest, &unsaid, &text))
        first = unsaid.language;
    for (rest = fc_buf_span(&analyser->unsaid); next_unsaid(&rest, &unsaid, &text);) {
        const int language = unsaid.language == UNSAID ? guessed : unsaid.language;
        if (unsaid.tier == FC_TIER_DETAIL || language < 0)
            continue;
        add_in_language(analyser, unsaid.tier, FC_LANGUAGE_TAGGED + language, text);
        if (unsaid.language == UNSAID && first >= 0 && first != guessed)
            add_in_language(analyser, unsaid.tier, FC_LANGUAGE_TAGGED + first, text);
    }
}

static void add_languages(struct fc_analyser *analyser)
{
    for (uint32_t left = analyser->languages; left; left &= left - 1) {
        const uint8_t term[2] = {FC_TERM_LANGUAGE, (uint8_t)(1 + __builtin_ctz(left))};
        add_item(analyser, FC_TIER_TEXT, fc_span(term, sizeof term));
    }
    if (is_multilingual(analyser))
        add_item(analyser, FC_TIER_TEXT,
                 fc_span((const uint8_t[]){FC_TERM_LANGUAGE, FC_TERM_MULTILINGUAL}, 2));
}

/* -- texts ------------------------------------------------------------------------------------- */

struct context {
    struct fc_analyser *analyser;
    const struct fc_document *document;
};

static void add_prose(const struct context *context, const struct fc_document_text *text)
{
    const char *tag = text->language ? text->language : context->document->language;
    const int language = tag ? fc_stem_language(tag) : UNSAID;
    if (tag)
        add_in_language(context->analyser, text->tier, language, text->text);
    if (tag && text->tier != FC_TIER_DETAIL)
        context->analyser->declared |= 1u << (language < 0 ? OTHER_LANGUAGES : language);
    if (!tag || text->tier != FC_TIER_DETAIL)
        put_off(context->analyser, text, language);
    if (text->tier == FC_TIER_PROVIDER && memchr(text->text.data, ':', text->text.len))
        add_parts(context->analyser, text->tier, -1, text->text);
}

/* The first web URL in a text, up to the next blank; empty: it has none. */
static struct fc_span first_url(struct fc_span text)
{
    const uint8_t *end = text.data + text.len;
    const uint8_t *at = text.len > 0 ? memchr(text.data, ':', text.len) : NULL;
    while (at && (end - at < 3 || memcmp(at, "://", 3) != 0)) /* memmem is slow to start */
        at = memchr(at + 1, ':', (size_t)(end - at - 1));
    const uint8_t *start = at;
    if (!at)
        return fc_span(NULL, 0);
    while (start > text.data && start[-1] >= 'a' && start[-1] <= 'z')
        start--;
    while (at < end && *at > ' ')
        at++;
    return fc_span(start, (size_t)(at - start));
}

static void add_url(struct fc_analyser *analyser, struct fc_span url)
{
    struct fc_word_reader reader = fc_word_reader(url);
    struct fc_word word;
    char term[sizeof word.text + 1];
    while (fc_word_next(&reader, &word)) {
        memcpy(term, word.text, word.len);
        term[word.len] = FC_TERM_IN_URL;
        add_item(analyser, FC_TIER_DETAIL, fc_span(term, word.len));
        if (word.len < FC_WORD_BYTES_MAX)
            add_item(analyser, FC_TIER_DETAIL, fc_span(term, word.len + 1u));
    }
}

struct tier_context {
    struct fc_analyser *analyser;
    enum fc_document_tier tier;
};

static void add_quantity(void *ctx, struct fc_span term)
{
    const struct tier_context *to = ctx;
    if (!are_too_many(to->analyser))
        add_item(to->analyser, (uint8_t)to->tier, term);
}

/* URLs in descriptions and details are no words of the text's language. */
static void add_text(void *ctx, const struct fc_document_text *text)
{
    const struct context *context = ctx;
    struct fc_document_text part = *text;
    struct fc_span rest = text->text, url;
    bool prose = text->tier == FC_TIER_TEXT || text->tier == FC_TIER_DETAIL;
    fc_quantity_terms_each(text->text, add_quantity,
                           &(struct tier_context){context->analyser, text->tier});
    while (prose && (url = first_url(rest)).len > 0) {
        part.text = fc_span(rest.data, (size_t)(url.data - rest.data));
        add_prose(context, &part);
        add_url(context->analyser, url);
        if (part.tier == FC_TIER_TEXT &&
            (size_t)(url.data + url.len - text->text.data) >= lead_length(text->text))
            part.tier = FC_TIER_DETAIL;
        rest = fc_span(url.data + url.len, rest.len - part.text.len - url.len);
    }
    part.text = rest;
    add_prose(context, &part);
}

static void add_equal(struct fc_analyser *analyser, struct fc_span value)
{
    uint8_t term[FC_INDEX_EQUAL_BYTES];
    fc_equal_terms_get(&analyser->providers, value, term);
    add_item(analyser, FC_TIER_PROVIDER, fc_span(term, sizeof term));
}

static void add_provider(struct fc_analyser *analyser, const struct fc_document *document)
{
    static const uint8_t nobody = FC_TERM_NOBODY;
    const char *both[] = {document->provider, document->provider_name};
    bool counted = false;
    for (size_t i = 0; i < 2; i++) {
        if (!both[i] || both[i][0] == '\0')
            continue;
        struct fc_span value = fc_span_str(both[i]);
        value.len = fc_utf8_fit(value, FC_INDEX_PROVIDER_BYTES);
        add_equal(analyser, fc_span_str(both[i]));
        if (value.len < strlen(both[i]))
            add_equal(analyser, value); /* what the facet offers to filter by */
        if (!counted)
            fc_terms_add_item(&analyser->terms, FC_TAG_PROVIDER, value.data, value.len);
        counted = true;
    }
    const struct fc_desc_texts aliases = document->about.provider.aliases;
    for (uint32_t i = 0; i < aliases.count; i++)
        add_equal(analyser, fc_span_str(aliases.items[i].text));
    if (!counted && fc_document_is_offer(fc_span_str(document->kind)))
        add_item(analyser, FC_TIER_PROVIDER, fc_span(&nobody, 1));
}

static void add_place(struct fc_analyser *analyser, struct fc_span iri, const char *country)
{
    uint8_t term[FC_INDEX_PLACE_BYTES];
    char value[FC_INDEX_VALUE_BYTES];
    size_t len = 0;
    fc_index_equal_term(iri, term);
    term[0] = FC_TERM_PLACE;
    if (country)
        len = fc_index_facet_value(FC_FACET_COUNTRY, fc_span_str(country), value);
    if (len > sizeof term - FC_INDEX_EQUAL_BYTES)
        len = 0;
    memcpy(term + FC_INDEX_EQUAL_BYTES, value, len);
    add_item(analyser, FC_TIER_TEXT, fc_span(term, FC_INDEX_EQUAL_BYTES + len));
}

/* Under which identifiers others may name a participant as their provider. */
static void add_places(struct fc_analyser *analyser, const struct fc_document *document,
                       struct fc_span key)
{
    const char *subject = document->subject;
    if (strcmp(document->kind, "participant") != 0)
        return;
    add_place(analyser, key, document->country);
    if (!subject)
        return;
    add_place(analyser, fc_span_str(subject), document->country);
    const char *fragment = strchr(subject, '#');
    if (fragment && fragment > subject)
        add_place(analyser, fc_span(subject, (size_t)(fragment - subject)), document->country);
}

static uint32_t day_of(const char *text)
{
    int32_t day;
    return text && fc_index_day(fc_span_str(text), &day) ? (uint32_t)(day + FC_DAY_ZERO) : 0;
}

/* An offer that is valid until "2027" is valid throughout that year. */
static uint32_t last_day_of(const char *text)
{
    int32_t day;
    return fc_desc_day(text, true, &day) ? (uint32_t)(day + FC_DAY_ZERO) : day_of(text);
}

/* In one line, as much as there is room for. */
static size_t copy_line(struct fc_span text, char *out, size_t max)
{
    size_t len = 0, size;
    bool gap = false;
    for (size_t pos = 0; pos < text.len; pos += size) {
        size_t blank = fc_blank_at(text, pos);
        size = blank ? blank : 1;
        while (!blank && pos + size < text.len && (text.data[pos + size] & 0xc0) == 0x80)
            size++;
        if (!blank && len + gap + size > max)
            break;
        if (!blank && gap)
            out[len++] = ' ';
        if (!blank)
            memcpy(out + len, text.data + pos, size);
        len += blank ? 0 : size;
        gap = blank ? len > 0 : false;
    }
    return len;
}

/* Folded; and as it is written, unless that says no more but for its capitals. */
static void add_name(struct fc_analyser *analyser, struct fc_span name)
{
    char text[FC_INDEX_WRITTEN_BYTES];
    bool plain = name.len <= FC_INDEX_NAME_BYTES;
    for (size_t i = 0; i < name.len && plain; i++)
        plain = name.data[i] < 0x80;
    fc_terms_add_item(&analyser->terms, FC_TAG_NAME, text,
                      fc_fold(name, text, FC_INDEX_NAME_BYTES));
    size_t len = plain ? 0 : copy_line(name, text, sizeof text);
    if (len > 0)
        fc_terms_add_item(&analyser->terms, FC_TAG_WRITTEN_NAME, text, len);
}

static void add_document(struct fc_analyser *analyser, const struct fc_document *document,
                         struct fc_terms *head)
{
    fc_filter_terms_add(analyser, document);
    add_provider(analyser, document);
    add_name(analyser, fc_span_str(document->name ? document->name : ""));
    head->from = day_of(document->valid_from);
    head->until = last_day_of(document->valid_until);
}

/* The entry's key, without its scheme. */
static void add_key(struct fc_analyser *analyser, struct fc_span key)
{
    for (size_t i = 0; i + 3 < key.len; i++)
        if (memcmp(key.data + i, "://", 3) == 0) {
            key = fc_span(key.data + i + 3, key.len - i - 3);
            break;
        }
    add_words(analyser, FC_TIER_DETAIL, -1, key);
    add_parts(analyser, FC_TIER_DETAIL, -1, key);
}

enum fc_err fc_analyse(struct fc_analyser *analyser, uint32_t generation,
                       const struct fc_entry *entry, struct fc_span plain,
                       struct fc_span supplement)
{
    /* A size counts as lacking its service until a job finds one. A job that finds nothing then need
     * not index the size again. */
    const struct fc_document_extras extras = {.supplement = supplement, .is_assembled = true};
    struct fc_document document;
    struct fc_terms head = {
        .generation = generation, .version = entry->version, .status = entry->status};
    uint8_t bytes[FC_TERMS_HEAD] = {0};
    if (++analyser->stamp == 0) {
        memset(&analyser->words_known, 0, sizeof analyser->words_known);
        analyser->stamp = 1;
    }
    if (analyser->table.cap > SLOTS_KEPT)
        fc_hash_table_finish(&analyser->table);
    fc_hash_table_clear(&analyser->table);
    analyser->term_count = analyser->word_count = analyser->languages = analyser->declared = 0;
    fc_buf_clear(&analyser->terms);
    fc_buf_clear(&analyser->words);
    fc_buf_clear(&analyser->unsaid);
    fc_buf_append(&analyser->terms, bytes, sizeof bytes);
    struct context context = {.analyser = analyser, .document = &document};
    enum fc_err err = plain.data ? fc_document_index_cached(&analyser->names, plain, &extras,
                                                            &document, add_text, &context)
                                 : FC_E_JSON;
    fc_identifier_terms_add(&analyser->terms, entry, plain, supplement,
                            err == FC_OK ? &document : NULL);
    int guessed = -1;
    if (err == FC_OK) {
        guessed = add_unsaid(analyser);
        add_languages(analyser);
        add_document(analyser, &document, &head);
        add_places(analyser, &document, entry->key);
        fc_access_marks_add(analyser, entry, &document);
        fc_document_finish(&document);
    } else
        fc_terms_add_item(&analyser->terms, FC_TAG_NAME, NULL, 0); /* sorted by, all the same */
    if (err == FC_E_NOMEM || analyser->terms.failed || analyser->unsaid.failed)
        return FC_E_NOMEM;
    add_key(analyser, entry->key);
    if (err == FC_OK && is_multilingual(analyser))
        add_tagged(analyser, guessed);
    if (are_too_many(analyser))
        add_item(analyser, FC_TIER_TEXT,
                 fc_span((const uint8_t[]){FC_TERM_LANGUAGE, FC_TERM_TRUNCATED}, 2));
    if (analyser->terms.failed || analyser->words.failed)
        return FC_E_NOMEM;
    fc_terms_head(bytes, &head);
    memcpy(analyser->terms.data, bytes, sizeof bytes);
    return FC_OK;
}

/* NULL data: there is none, or it is damaged. */
static enum fc_err unpack(struct fc_analyser *analyser, const struct fc_entry *entry,
                          struct fc_span frame, struct fc_span *plain)
{
    *plain = (struct fc_span){0};
    if (frame.len == 0)
        return FC_OK;
    fc_buf_clear(&analyser->plain);
    enum fc_err err =
        fc_content_unpack(analyser->codec, frame, (size_t)entry->size, &analyser->plain);
    if (err == FC_OK && analyser->plain.len > 0)
        *plain = fc_buf_span(&analyser->plain);
    return err == FC_E_NOMEM ? err : FC_OK;
}

enum fc_err fc_analyse_frame(struct fc_analyser *analyser, uint32_t generation,
                             const struct fc_entry *entry, struct fc_span frame,
                             struct fc_span supplement)
{
    struct fc_span plain;
    enum fc_err err = unpack(analyser, entry, frame, &plain);
    return err == FC_OK ? fc_analyse(analyser, generation, entry, plain, supplement) : err;
}

/* Of what was said in one piece. */
static enum fc_err take_apart(struct fc_analyser *analyser)
{
    struct fc_buf *terms = &analyser->terms;
    struct fc_span items = fc_span(terms->data + FC_TERMS_HEAD, terms->len - FC_TERMS_HEAD), bytes;
    size_t len = FC_TERMS_HEAD;
    uint8_t tag;
    while (fc_terms_next(&items, &tag, &bytes)) {
        if (tag < FC_TIERS) {
            hand_on(analyser, (enum fc_document_tier)tag, -1, bytes);
            continue;
        }
        memmove(terms->data + len, bytes.data - 2, bytes.len + 2);
        len += bytes.len + 2;
    }
    terms->len = len;
    return fc_buf_check(&analyser->words);
}

enum fc_err fc_analyse_apart(struct fc_analyser *analyser, uint32_t generation,
                             const struct fc_entry *entry, struct fc_span frame,
                             struct fc_span supplement)
{
    struct fc_span plain;
    enum fc_err err = unpack(analyser, entry, frame, &plain);
    if (err != FC_OK)
        return err;
    analyser->apart = true;
    err = fc_analyse(analyser, generation, entry, plain, supplement);
    analyser->apart = false;
    if (err != FC_OK || !are_too_many(analyser))
        return err;
    /* So many that some may be one too many: which, is known when they are said one by one. */
    err = fc_analyse(analyser, generation, entry, plain, supplement);
    return err == FC_OK ? take_apart(analyser) : err;
}
