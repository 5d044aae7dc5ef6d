#include "node/formats/dcat_import/part_words.h"

#include <stdlib.h>

#include "node/formats/dcat_export/statements.h"
#include "store/core/record/part.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/rdf.h"
#include "store/util/crypto.h"
#include "store/util/hash_map.h"
#include "store/util/list.h"
#include "store/util/text/words.h"

/* Records a word, and sets `*is_new` if it was not known before. */
static enum fc_err remember_word(struct fc_part_words *words, const struct fc_part_word *word,
                                 bool *is_new)
{
    struct fc_hash hash = fc_hash2("fedcat.dcat.word", word->language, word->text);
    struct fc_span key = fc_span(hash.b, 8);
    *is_new = !fc_hash_map_get(&words->known, key);
    if (!*is_new)
        return FC_OK;
    return fc_hash_map_add(&words->known, key, nullptr, 0);
}

static bool is_text(const struct fc_rdf *rdf, fc_rdf_id property)
{
    static const char *const properties[] = {FC_DCT "title", FC_DCT "description",
                                             FC_DCAT "keyword", nullptr};
    return fc_span_is_one_of(fc_rdf_term(rdf, property).text, properties);
}

static enum fc_err list_words(struct fc_part_words *words, const struct fc_rdf *rdf)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    words->count = 0;
    for (size_t i = 0; i < count; i++) {
        struct fc_rdf_term literal = fc_rdf_term(rdf, triples[i].o);
        struct fc_word_reader reader = fc_word_reader(literal.text);
        struct fc_word word;
        /* Skip the title of a part itself, which fedcat generated. */
        if (literal.kind != FC_RDF_LITERAL || !is_text(rdf, triples[i].p) ||
            fc_part_is(fc_rdf_term(rdf, triples[i].s).text))
            continue;
        while (fc_word_next(&reader, &word)) {
            /* Anything this long is a number or a hash, not a word. */
            if (word.end - word.at > FC_WORD_BYTES_MAX)
                continue;
            if (!fc_list_room(words->list, words->count, words->cap))
                return FC_E_NOMEM;
            words->list[words->count++] = (struct fc_part_word){
                literal.language, fc_span(literal.text.data + word.at, word.end - word.at)};
        }
    }
    return FC_OK;
}

static int compare_words(const void *a, const void *b)
{
    const struct fc_part_word *left = a, *right = b;
    int order = fc_span_cmp(left->language, right->language);
    return order ? order : fc_span_cmp(left->text, right->text);
}

static enum fc_err add_description(struct fc_rdf *to, const char *node, struct fc_span language,
                                   const struct fc_buf *text)
{
    char *tag = (char *)fc_span_dup(language);
    enum fc_err err = tag ? fc_buf_check(text) : FC_E_NOMEM;
    if (err == FC_OK && text->len > 0)
        err = fc_dcat_say_text(to, node, FC_DCT "description", fc_buf_span(text), nullptr,
                               language.len > 0 ? tag : nullptr);
    free(tag);
    return err;
}

enum fc_err fc_part_words_collect(struct fc_part_words *words, const struct fc_rdf *rdf,
                                  struct fc_rdf *to, const char *node)
{
    struct fc_buf text = {}; /* in one language */
    enum fc_err err = list_words(words, rdf);
    if (err == FC_OK && words->count > 1)
        qsort(words->list, words->count, sizeof *words->list, compare_words);
    for (size_t i = 0; i < words->count && err == FC_OK; i++) {
        const struct fc_part_word *word = &words->list[i];
        const bool ends_language =
            i + 1 == words->count || !fc_span_eq(word->language, word[1].language);
        bool is_new;
        err = remember_word(words, word, &is_new);
        if (err == FC_OK && is_new && to && word->text.len < words->bytes_left) {
            if (text.len > 0)
                fc_buf_append(&text, " ", 1);
            fc_buf_append(&text, word->text.data, word->text.len);
            words->bytes_left -= word->text.len + 1;
        }
        if (err == FC_OK && ends_language && to) {
            err = add_description(to, node, word->language, &text);
            fc_buf_clear(&text);
        }
    }
    fc_buf_finish(&text);
    return err;
}

void fc_part_words_finish(struct fc_part_words *words)
{
    free(words->list);
    fc_hash_map_finish(&words->known);
}
