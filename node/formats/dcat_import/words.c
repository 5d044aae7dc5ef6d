#include "node/formats/dcat_import/words.h"

#include <stdlib.h>

#include "node/formats/dcat_export/entry.h"
#include "store/core/record/part.h"
#include "store/rdf/graph/names.h"
#include "store/util/crypto.h"
#include "store/util/hash_map.h"
#include "store/util/list.h"
#include "store/util/text/words.h"

struct word {
    struct fc_span language, text; /* original spelling */
};
struct fc_dcat_words {
    struct word *list; /* words of the current graph */
    size_t count, cap;
    struct fc_hash_map known; /* set of 8-byte digests of words */
    size_t left;
};

struct fc_dcat_words *fc_dcat_words_create(size_t bytes_max)
{
    struct fc_dcat_words *words = calloc(1, sizeof *words);
    if (words)
        words->left = bytes_max;
    return words;
}

void fc_dcat_words_destroy(struct fc_dcat_words *words)
{
    if (!words)
        return;
    free(words->list);
    fc_hash_map_finish(&words->known);
    free(words);
}

/* -- known words ------------------------------------------------------------------------------- */

/* Records a word; `*first`: it was new. */
static enum fc_err learn(struct fc_dcat_words *words, const struct word *word, bool *first)
{
    struct fc_hash hash = fc_hash2("fedcat.dcat.word", word->language, word->text);
    struct fc_span key = fc_span(hash.b, 8);
    *first = !fc_hash_map_get(&words->known, key);
    return *first ? fc_hash_map_add(&words->known, key, NULL, 0) : FC_OK;
}

/* -- the words of a graph ---------------------------------------------------------------------- */

static bool is_text(const struct fc_rdf *rdf, fc_rdf_id property)
{
    static const char *const properties[] = {FC_DCT "title", FC_DCT "description",
                                             FC_DCAT "keyword"};
    for (size_t i = 0; i < sizeof properties / sizeof properties[0]; i++)
        if (fc_rdf_is(rdf, property, properties[i]))
            return true;
    return false;
}

static enum fc_err list_words(struct fc_dcat_words *words, const struct fc_rdf *rdf)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    words->count = 0;
    for (size_t i = 0; i < count; i++) {
        struct fc_rdf_term said = fc_rdf_term(rdf, all[i].o);
        struct fc_word_reader reader = fc_word_reader(said.text);
        struct fc_word word;
        if (said.kind != FC_RDF_LITERAL || !is_text(rdf, all[i].p) ||
            fc_part_is(fc_rdf_term(rdf, all[i].s).text)) /* generated text */
            continue;
        while (fc_word_next(&reader, &word)) {
            if (word.end - word.at > FC_WORD_BYTES_MAX) /* a number or hash */
                continue;
            if (!fc_list_room(words->list, words->count, words->cap))
                return FC_E_NOMEM;
            words->list[words->count++] =
                (struct word){said.language, fc_span(said.text.data + word.at, word.end - word.at)};
        }
    }
    return FC_OK;
}

static int compare(const void *a, const void *b)
{
    const struct word *left = a, *right = b;
    int order = fc_span_cmp(left->language, right->language);
    return order ? order : fc_span_cmp(left->text, right->text);
}

static enum fc_err say(struct fc_rdf *to, const char *node, struct fc_span language,
                       const struct fc_buf *text)
{
    char *tag = (char *)fc_span_dup(language);
    enum fc_err err = tag ? fc_buf_check(text) : FC_E_NOMEM;
    if (err == FC_OK && text->len > 0)
        err = fc_dcat_say_text(to, node, FC_DCT "description", fc_buf_span(text), NULL,
                               language.len > 0 ? tag : NULL);
    free(tag);
    return err;
}

enum fc_err fc_dcat_words_gather(struct fc_dcat_words *words, const struct fc_rdf *rdf,
                                 struct fc_rdf *to, const char *node)
{
    struct fc_buf text = {0}; /* in one language */
    enum fc_err err = list_words(words, rdf);
    if (err == FC_OK && words->count > 1)
        qsort(words->list, words->count, sizeof *words->list, compare);
    for (size_t i = 0; i < words->count && err == FC_OK; i++) {
        const struct word *word = &words->list[i];
        bool first, last = i + 1 == words->count || !fc_span_eq(word->language, word[1].language);
        err = learn(words, word, &first);
        if (err == FC_OK && first && to && word->text.len < words->left) {
            fc_buf_append(&text, " ", text.len > 0);
            fc_buf_append(&text, word->text.data, word->text.len);
            words->left -= word->text.len + 1;
        }
        if (err == FC_OK && last && to) {
            err = say(to, node, word->language, &text);
            fc_buf_clear(&text);
        }
    }
    fc_buf_finish(&text);
    return err;
}
