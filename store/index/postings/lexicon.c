#include "store/index/postings/lexicon.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "store/index/analyser/analyser.h"
#include "store/index/postings/docs.h"
#include "store/util/hash_table.h"
#include "store/util/quick_hash.h"
#include "store/util/list.h"
#include "store/util/thread_pool.h"
#include "store/util/wide.h"

enum {
    WAITING_MAX = 64,
    START_BYTES = 16,        /* of a word, which are hashed and compared as numbers */
    MERGED_LISTS = 8,        /* more lists than this are united in a bitmap */
    GRAIN = 4,               /* words begin at multiples of so many bytes */
    BLOCK_BYTES = 64 * 1024, /* of stems that are no beginnings of their words */
};

struct word {
    uint32_t number;
    uint32_t stamp; /* of the document that has it */
    int8_t language;
    uint8_t tier, len;
    char text[]; /* padded with zeros to START_BYTES, then up to the next grain */
};
enum { WORD_HEAD = offsetof(struct word, text) };

struct waiting {                     /* a word that memory is being fetched for */
    uint64_t start[START_BYTES / 8]; /* padded with zeros */
    const uint8_t *text;
    uint32_t hash;
    int8_t language;
    uint8_t tier, len;
};
_Static_assert(FC_WORD_BYTES_MAX <= UINT8_MAX, "a word holds its length");

struct block {
    struct block *next;
    size_t used;
    uint8_t bytes[BLOCK_BYTES];
};

struct said {     /* of one document */
    uint32_t end; /* of its words, in `items` */
    uint16_t low;
};

struct term { /* a word or stem, of one word of the table */
    uint64_t head;
    const uint8_t *text;
    uint32_t number; /* of the word */
    uint8_t len;
};

struct row { /* terms that are equal */
    uint32_t first, count;
};

struct fc_lexicon {
    struct fc_hash_table table; /* hash of a word -> its offset in `spelt`, in grains */
    uint32_t words;
    struct fc_buf spelt; /* struct word, one after another */
    uint32_t *items;     /* words, document by document */
    uint32_t item_count, item_cap;
    struct fc_buf said; /* struct said */
    uint32_t stamp;
    struct block *blocks;
    /* once closed */
    uint32_t *starts; /* of a word's documents, in `list` */
    uint16_t *list;
    struct term *terms;
    struct row *rows;
    uint32_t tiers[FC_TIERS + 1]; /* the first row of each */
    uint16_t merged[2][FC_DOCS_CHUNK];
};

/* -- memory ------------------------------------------------------------------------------------ */

struct fc_lexicon *fc_lexicon_create(void)
{
    return calloc(1, sizeof(struct fc_lexicon));
}

static void open_again(struct fc_lexicon *lexicon)
{
    free(lexicon->starts);
    free(lexicon->list);
    free(lexicon->terms);
    free(lexicon->rows);
    lexicon->starts = NULL;
    lexicon->list = NULL;
    lexicon->terms = NULL;
    lexicon->rows = NULL;
    for (struct block *block = lexicon->blocks, *next; block; block = next) {
        next = block->next;
        free(block);
    }
    lexicon->blocks = NULL;
}

void fc_lexicon_forget(struct fc_lexicon *lexicon)
{
    open_again(lexicon);
    fc_hash_table_clear(&lexicon->table);
    fc_buf_clear(&lexicon->spelt);
    lexicon->words = lexicon->item_count = 0;
    lexicon->stamp = 0;
    fc_buf_clear(&lexicon->said);
}

void fc_lexicon_destroy(struct fc_lexicon *lexicon)
{
    if (!lexicon)
        return;
    open_again(lexicon);
    fc_hash_table_finish(&lexicon->table);
    fc_buf_finish(&lexicon->spelt);
    free(lexicon->items);
    fc_buf_finish(&lexicon->said);
    free(lexicon);
}

bool fc_lexicon_full(const struct fc_lexicon *lexicon)
{
    return lexicon->item_count >= FC_LEXICON_ITEMS_MAX;
}

/* A copy that stays where it is; NULL without memory. */
static const uint8_t *keep(struct fc_lexicon *lexicon, const void *text, size_t len)
{
    struct block *block = lexicon->blocks;
    if (!block || BLOCK_BYTES - block->used < len) {
        block = malloc(sizeof *block);
        if (!block)
            return NULL;
        block->next = lexicon->blocks;
        block->used = 0;
        lexicon->blocks = block;
    }
    uint8_t *to = block->bytes + block->used;
    memcpy(to, text, len);
    block->used += len;
    return to;
}

/* -- words ------------------------------------------------------------------------------------- */

static struct word *word_at(const struct fc_lexicon *lexicon, uint32_t place)
{
    return (struct word *)(void *)(lexicon->spelt.data + (size_t)GRAIN * place);
}

static size_t word_bytes(const struct word *word)
{
    size_t len = word->len > START_BYTES ? word->len : START_BYTES;
    return (WORD_HEAD + len + GRAIN - 1) / GRAIN * GRAIN;
}

/* Masks a fixed number of bytes, because a branch on a word's length is often mispredicted. The
 * bytes up to `end` may be read. */
static void prepare(const struct fc_analysed_word *word, const uint8_t *end, struct waiting *out)
{
    static const uint64_t masks[] = {UINT64_MAX, UINT64_MAX, 0, 0};
    const uint8_t *text = word->text.data;
    size_t len = word->text.len < START_BYTES ? word->text.len : START_BYTES;
    const uint8_t *mask = (const uint8_t *)masks + START_BYTES - len;
    uint8_t last[START_BYTES] = {0};
    if (end - text < START_BYTES)
        text = memcpy(last, text, len);
    const uint64_t start[] = {fc_quick_hash_load(text) & fc_quick_hash_load(mask),
                              fc_quick_hash_load(text + 8) & fc_quick_hash_load(mask + 8)};
    uint64_t seed = (uint64_t)word->tier << 8 | (uint8_t)word->language;
    out->start[0] = start[0];
    out->start[1] = start[1];
    out->text = word->text.data;
    out->language = (int8_t)word->language;
    out->tier = (uint8_t)word->tier;
    out->len = (uint8_t)word->text.len;
    out->hash = (uint32_t)(word->text.len > START_BYTES
                               ? fc_quick_hash(seed, word->text)
                               : fc_quick_hash(seed, fc_span(start, sizeof start)));
}

static bool is_word(const struct word *word, const struct waiting *waiting)
{
    return word->len == waiting->len && word->tier == waiting->tier &&
           word->language == waiting->language &&
           memcmp(word->text, waiting->start, START_BYTES) == 0 &&
           (word->len <= START_BYTES || memcmp(word->text, waiting->text, word->len) == 0);
}

/* There is room for it. */
static struct word *add_word(struct fc_lexicon *lexicon, const struct waiting *waiting)
{
    const struct word head = {.number = lexicon->words++,
                              .language = waiting->language,
                              .tier = waiting->tier,
                              .len = waiting->len};
    fc_hash_table_add(&lexicon->table, waiting->hash, (uint32_t)(lexicon->spelt.len / GRAIN));
    struct word *word = (struct word *)(void *)fc_buf_extend(&lexicon->spelt, word_bytes(&head));
    memcpy(word, &head, WORD_HEAD);
    memcpy(word->text, waiting->start, START_BYTES);
    memcpy(word->text, waiting->text, waiting->len);
    return word;
}

/* The items of a chunk take up to 64 MB, in which each small page would cost a fault. */
static bool grow_items(struct fc_lexicon *lexicon)
{
    const size_t cap = lexicon->item_cap > 0 ? 4 * (size_t)lexicon->item_cap : 4096;
    uint32_t *items = cap <= UINT32_MAX ? fc_wide_alloc(cap * sizeof *items) : NULL;
    if (!items)
        return false;
    if (lexicon->item_count > 0)
        memcpy(items, lexicon->items, lexicon->item_count * sizeof *items);
    free(lexicon->items);
    lexicon->items = items;
    lexicon->item_cap = (uint32_t)cap;
    return true;
}

/* For all that waits. */
static enum fc_err make_room(struct fc_lexicon *lexicon)
{
    enum { MOST = WAITING_MAX * (WORD_HEAD + FC_WORD_BYTES_MAX + GRAIN) };
    if (fc_hash_table_reserve(&lexicon->table, WAITING_MAX) != FC_OK ||
        !fc_buf_extend(&lexicon->spelt, MOST))
        return FC_E_NOMEM;
    lexicon->spelt.len -= MOST;
    if ((size_t)lexicon->item_count + WAITING_MAX > lexicon->item_cap && !grow_items(lexicon))
        return FC_E_NOMEM;
    return FC_OK;
}

static struct word *find_or_add(struct fc_lexicon *lexicon, const struct waiting *waiting)
{
    struct fc_hash_probe probe = fc_hash_table_probe(&lexicon->table, waiting->hash);
    while (fc_hash_probe_next(&probe)) {
        struct word *word = word_at(lexicon, probe.value);
        if (is_word(word, waiting))
            return word;
    }
    return add_word(lexicon, waiting);
}

/* Takes a batch from the front of `words`. There is room for it. */
static void take_batch(struct fc_lexicon *lexicon, struct fc_span *words)
{
    struct waiting waiting[WAITING_MAX];
    struct fc_analysed_word next;
    struct fc_span rest = *words;
    const uint8_t *end = rest.data + rest.len;
    uint32_t count = 0;
    for (; count < WAITING_MAX && fc_analysed_word_next(&rest, &next); count++) {
        assert(next.text.len > 0 && next.text.len <= FC_WORD_BYTES_MAX);
        prepare(&next, end, &waiting[count]);
        fc_hash_table_prefetch(&lexicon->table, waiting[count].hash);
    }
    assert(count > 0);
    *words = rest;
    for (uint32_t i = 0; i < count; i++) {
        struct fc_hash_probe probe = fc_hash_table_probe(&lexicon->table, waiting[i].hash);
        if (fc_hash_probe_next(&probe))
            __builtin_prefetch(word_at(lexicon, probe.value), 1);
    }
    for (uint32_t i = 0; i < count; i++) {
        struct word *word = find_or_add(lexicon, &waiting[i]);
        lexicon->items[lexicon->item_count] = word->number;
        lexicon->item_count += word->stamp != lexicon->stamp;
        word->stamp = lexicon->stamp;
    }
}

enum fc_err fc_lexicon_add(struct fc_lexicon *lexicon, uint16_t low, struct fc_span words)
{
    lexicon->stamp++;
    while (words.len > 0) {
        if (make_room(lexicon) != FC_OK)
            return FC_E_NOMEM;
        take_batch(lexicon, &words);
    }
    const struct said said = {.end = lexicon->item_count, .low = low};
    fc_buf_append(&lexicon->said, &said, sizeof said);
    return fc_buf_check(&lexicon->said);
}

/* -- rows -------------------------------------------------------------------------------------- */

static int compare_whole(const void *a, const void *b)
{
    const struct term *left = a, *right = b;
    return fc_span_cmp(fc_span(left->text, left->len), fc_span(right->text, right->len));
}

static uint64_t head_of(const struct term *term, size_t depth)
{
    uint8_t head[8] = {0};
    if (term->len > depth)
        memcpy(head, term->text + depth, term->len - depth < 8 ? term->len - depth : 8);
    return fc_get_be64(head);
}

static bool comes_before(const struct term *a, const struct term *b)
{
    return a->head != b->head ? a->head < b->head : compare_whole(a, b) < 0;
}

static void sort_few(struct term *terms, uint32_t count, size_t depth)
{
    for (uint32_t i = 0; i < count; i++) {
        struct term term = terms[i];
        uint32_t at = i;
        term.head = head_of(&term, depth);
        for (; at > 0 && comes_before(&term, &terms[at - 1]); at--)
            terms[at] = terms[at - 1];
        terms[at] = term;
    }
}

/* By `head`, a byte at a time from the last; bytes that are the same in all are passed over. */
static void sort_heads(struct term *terms, struct term *other, uint32_t count)
{
    struct term *from = terms, *to = other;
    for (unsigned shift = 0; shift < 64; shift += 8) {
        uint32_t places[256] = {0}, at = 0;
        for (uint32_t i = 0; i < count; i++)
            places[from[i].head >> shift & 255]++;
        if (places[from[0].head >> shift & 255] == count)
            continue;
        for (unsigned i = 0; i < 256; i++) {
            uint32_t here = places[i];
            places[i] = at;
            at += here;
        }
        for (uint32_t i = 0; i < count; i++)
            to[places[from[i].head >> shift & 255]++] = from[i];
        struct term *swap = from;
        from = to;
        to = swap;
    }
    if (from != terms)
        memcpy(terms, from, count * sizeof *terms);
}

/* Terms that have the first `depth` bytes in common. */
static void sort_terms(struct term *terms, struct term *other, uint32_t count, size_t depth)
{
    enum { FEW = 24 };
    if (count <= FEW) {
        sort_few(terms, count, depth);
        return;
    }
    if (depth >= FC_WORD_BYTES_MAX) { /* equal, but perhaps for zeros at their ends */
        qsort(terms, count, sizeof *terms, compare_whole);
        return;
    }
    for (uint32_t i = 0; i < count; i++)
        terms[i].head = head_of(&terms[i], depth);
    sort_heads(terms, other, count);
    for (uint32_t i = 0, end; i < count; i = end) {
        for (end = i + 1; end < count && terms[end].head == terms[i].head;)
            end++;
        if (end - i > 1)
            sort_terms(terms + i, other, end - i, depth + 8);
    }
}

/* Lays the documents out by word. */
static enum fc_err scatter(struct fc_lexicon *lexicon)
{
    const struct said *said = (const struct said *)(const void *)lexicon->said.data;
    size_t documents = lexicon->said.len / sizeof *said;
    size_t words = lexicon->words;
    uint32_t *starts = lexicon->starts = calloc(words + 2, sizeof *starts);
    lexicon->list = fc_wide_alloc((lexicon->item_count + (size_t)1) * sizeof *lexicon->list);
    if (!starts || !lexicon->list)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < lexicon->item_count; i++)
        starts[lexicon->items[i] + 2]++;
    for (size_t i = 2; i < words + 2; i++)
        starts[i] += starts[i - 1];
    for (size_t i = 0, k = 0; i < documents; i++)
        for (; k < said[i].end; k++)
            lexicon->list[starts[lexicon->items[k] + 1]++] = said[i].low;
    return FC_OK;
}

static const struct word *next_word(const struct fc_lexicon *lexicon, size_t *at)
{
    if (*at >= lexicon->spelt.len)
        return NULL;
    const struct word *word = (const struct word *)(const void *)(lexicon->spelt.data + *at);
    *at += word_bytes(word);
    return word;
}

static bool same_term(const struct term *a, const struct term *b)
{
    return a->len == b->len && memcmp(a->text, b->text, a->len) == 0;
}

/* Appends the stem and the parts of the word that `terms[*end - 1]` is. */
static enum fc_err derive_terms(struct fc_lexicon *lexicon, struct fc_stemmer *stemmer,
                                int language, uint32_t *end)
{
    struct term term = lexicon->terms[*end - 1];
    const struct fc_span text = fc_span(term.text, term.len);
    struct fc_word_terms more;
    size_t count = fc_word_terms(stemmer, language, text, &more);
    for (size_t i = 0; i < count; i++) {
        term.len = more.len[i];
        term.text = text.data;
        if (term.len > text.len || memcmp(more.text[i], text.data, term.len) != 0)
            term.text = keep(lexicon, more.text[i], term.len);
        if (!term.text)
            return FC_E_NOMEM;
        lexicon->terms[(*end)++] = term;
    }
    return FC_OK;
}

/* A word that occurs in several tiers is stemmed and split once. `known` maps words to their first
 * term, whose `head` holds the language and the number of further terms until they are sorted. */
static enum fc_err add_terms(struct fc_lexicon *lexicon, struct fc_stemmer *stemmer,
                             const struct word *word, struct fc_hash_table *known, uint32_t *end)
{
    struct term *terms = lexicon->terms;
    const uint8_t language = (uint8_t)word->language;
    const uint32_t first = (*end)++;
    terms[first] = (struct term){
        .text = (const uint8_t *)word->text, .number = word->number, .len = word->len};
    if (word->language < 0)
        return derive_terms(lexicon, stemmer, word->language, end);
    uint32_t hash = (uint32_t)fc_quick_hash(language, fc_span(word->text, word->len));
    struct fc_hash_probe probe = fc_hash_table_probe(known, hash);
    while (fc_hash_probe_next(&probe)) {
        const struct term *same = &terms[probe.value];
        if ((uint8_t)same->head != language || !same_term(same, &terms[first]))
            continue;
        for (uint64_t i = 1; i <= same->head >> 8; i++) {
            terms[*end] = same[i];
            terms[(*end)++].number = word->number;
        }
        return FC_OK;
    }
    enum fc_err err = derive_terms(lexicon, stemmer, word->language, end);
    terms[first].head = (uint64_t)(*end - first - 1) << 8 | language;
    fc_hash_table_add(known, hash, first);
    return err;
}

/* Words and what else they are found by, tier by tier; `ends` become where each tier's end. */
static enum fc_err spell(struct fc_lexicon *lexicon, struct fc_stemmer *stemmer,
                         uint32_t ends[FC_TIERS])
{
    struct fc_hash_table known = {0};
    const struct word *word;
    enum fc_err err = fc_hash_table_reserve(&known, lexicon->words);
    for (size_t at = 0; err == FC_OK && (word = next_word(lexicon, &at));)
        err = add_terms(lexicon, stemmer, word, &known, &ends[word->tier]);
    fc_hash_table_finish(&known);
    return err;
}

static enum fc_err order_terms(struct fc_lexicon *lexicon, struct fc_stemmer *stemmer,
                               struct term *other)
{
    uint32_t begins[FC_TIERS] = {0}, ends[FC_TIERS], at = 0, row = 0;
    const struct word *word;
    for (size_t place = 0; (word = next_word(lexicon, &place));)
        begins[word->tier] += 1 + fc_word_terms_max(word->language, word->len);
    for (unsigned i = 0; i < FC_TIERS; i++) {
        uint32_t room = begins[i];
        begins[i] = ends[i] = at;
        at += room;
    }
    enum fc_err err = spell(lexicon, stemmer, ends);
    for (unsigned tier = 0; tier < FC_TIERS && err == FC_OK; tier++) {
        struct term *terms = lexicon->terms;
        lexicon->tiers[tier] = row;
        if (ends[tier] > begins[tier])
            sort_terms(terms + begins[tier], other, ends[tier] - begins[tier], 0);
        for (uint32_t i = begins[tier]; i < ends[tier]; i++) {
            if (i == begins[tier] || !same_term(&terms[i], &terms[i - 1]))
                lexicon->rows[row++] = (struct row){.first = i};
            lexicon->rows[row - 1].count++;
        }
    }
    lexicon->tiers[FC_TIERS] = row;
    return err;
}

/* Documents are laid out beside the words' being ordered: neither needs the other. */
enum { MANY_ITEMS = 256 * 1024 };
struct scattering {
    struct fc_lexicon *lexicon;
    enum fc_err err;
};

static size_t scatter_main(void *ctx, void *tools, void *arg)
{
    (void)ctx;
    (void)tools;
    struct scattering *scattering = arg;
    scattering->err = scatter(scattering->lexicon);
    return 0;
}

enum fc_err fc_lexicon_close(struct fc_lexicon *lexicon, struct fc_stemmer *stemmer, uint32_t *rows)
{
    *rows = 0;
    const struct word *word;
    size_t most = FC_TIERS + 1;
    for (size_t at = 0; (word = next_word(lexicon, &at));)
        most += 1 + fc_word_terms_max(word->language, word->len);
    struct scattering scattering = {.lexicon = lexicon};
    struct fc_thread_pool *beside =
        lexicon->item_count > MANY_ITEMS ? fc_thread_pool_run_one(scatter_main, &scattering) : NULL;
    struct term *other = fc_wide_alloc(most * sizeof *other);
    lexicon->terms = fc_wide_alloc(most * sizeof *lexicon->terms);
    lexicon->rows = fc_wide_alloc(most * sizeof *lexicon->rows);
    enum fc_err err = other && lexicon->terms && lexicon->rows
                          ? order_terms(lexicon, stemmer, other)
                          : FC_E_NOMEM;
    free(other);
    if (beside)
        fc_thread_pool_take(beside);
    else
        scatter_main(NULL, NULL, &scattering);
    fc_thread_pool_destroy(beside);
    *rows = lexicon->tiers[FC_TIERS];
    return err == FC_OK ? scattering.err : err;
}

/* Two lists into one, each number once; returns how many. */
static uint32_t unite(const uint16_t *a, uint32_t a_count, const uint16_t *b, uint32_t b_count,
                      uint16_t *out)
{
    uint32_t i = 0, k = 0, count = 0;
    while (i < a_count && k < b_count) {
        uint16_t left = a[i], right = b[k];
        out[count++] = left < right ? left : right;
        i += left <= right;
        k += right <= left;
    }
    for (; i < a_count; i++)
        out[count++] = a[i];
    for (; k < b_count; k++)
        out[count++] = b[k];
    return count;
}

/* The union of many lists, as for a common part of compounds. Merging them one by one would take
 * quadratic time. */
static uint32_t unite_many(const struct fc_lexicon *lexicon, const struct row *row, uint16_t *out)
{
    uint64_t bits[FC_DOCS_CHUNK / 64] = {0};
    uint32_t count = 0;
    for (uint32_t i = 0; i < row->count; i++) {
        uint32_t word = lexicon->terms[row->first + i].number;
        for (uint32_t k = lexicon->starts[word]; k < lexicon->starts[word + 1]; k++)
            bits[lexicon->list[k] / 64] |= (uint64_t)1 << lexicon->list[k] % 64;
    }
    for (uint32_t i = 0; i < FC_DOCS_CHUNK / 64; i++)
        for (uint64_t left = bits[i]; left; left &= left - 1)
            out[count++] = (uint16_t)(64 * i + (uint32_t)__builtin_ctzll(left));
    return count;
}

void fc_lexicon_row(struct fc_lexicon *lexicon, uint32_t number, struct fc_lexicon_row *row)
{
    const struct row *at = &lexicon->rows[number];
    fc_lexicon_term(lexicon, number, row);
    row->count = 0;
    if (at->count > MERGED_LISTS) {
        row->count = unite_many(lexicon, at, lexicon->merged[0]);
        row->docs = lexicon->merged[0];
        return;
    }
    for (uint32_t i = 0; i < at->count; i++) {
        uint32_t word = lexicon->terms[at->first + i].number;
        const uint16_t *docs = lexicon->list + lexicon->starts[word];
        uint32_t count = lexicon->starts[word + 1] - lexicon->starts[word];
        if (row->count == 0) {
            row->docs = docs;
            row->count = count;
        } else if (count > 0) {
            uint16_t *out = lexicon->merged[row->docs == lexicon->merged[0]];
            row->count = unite(row->docs, row->count, docs, count, out);
            row->docs = out;
        }
    }
}

void fc_lexicon_term(const struct fc_lexicon *lexicon, uint32_t number, struct fc_lexicon_row *row)
{
    const struct term *term = &lexicon->terms[lexicon->rows[number].first];
    unsigned tier = 0;
    while (number >= lexicon->tiers[tier + 1])
        tier++;
    *row = (struct fc_lexicon_row){.tier = (enum fc_document_tier)tier,
                                   .term = fc_span(term->text, term->len)};
}

uint32_t fc_lexicon_tier(const struct fc_lexicon *lexicon, unsigned tier)
{
    return lexicon->tiers[tier];
}
