#include "store/search/thesaurus/snapshot.h"

#include "store/search/thesaurus/internal.h"
#include "store/util/crypto.h"
#include "store/util/text/words.h"

enum { FORMAT = 1 }; /* raise it when the tables or the reading of labels change */

/* A snapshot is a checksum, this header and the tables, in the machine's byte order. */
struct header {
    /* The members of struct fc_thesaurus_counts. */
    uint32_t concepts, labels, languages, unsupported, unsearchable;
    /* The size of the labels' texts, the capacities of the two hash tables, and the number of
     * entries in the table of words. */
    uint32_t text_bytes, key_slots, word_slots, words;
};

enum { TEXTS, LABELS, CONCEPTS, KEYS, WORDS, TABLES };

static void table_sizes(const struct header *header, size_t sizes[TABLES])
{
    sizes[TEXTS] = header->text_bytes;
    sizes[LABELS] = header->labels * sizeof(struct fc_label_row);
    sizes[CONCEPTS] = header->concepts * sizeof(struct fc_concept_row);
    sizes[KEYS] = header->key_slots * sizeof(struct fc_hash_slot);
    sizes[WORDS] = header->word_slots * sizeof(struct fc_hash_slot);
}

/* The checksum also covers the source, and everything that the lookup keys depend on. */
static enum fc_err compute_checksum(struct fc_span body, struct fc_span source, struct fc_hash *sum)
{
    struct fc_stemmer *stemmer;
    enum fc_err err = fc_stemmer_create(&stemmer);
    if (err != FC_OK)
        return err;
    const uint32_t versions[] = {FORMAT, fc_concepts_sum(), fc_stemmer_fingerprint(stemmer),
                                 fc_words_fingerprint()};
    fc_stemmer_destroy(stemmer);
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.labels.1");
    fc_hasher_add(&hasher, fc_span(versions, sizeof versions));
    fc_hasher_add(&hasher, source);
    fc_hasher_add(&hasher, body);
    *sum = fc_hasher_end(&hasher);
    return FC_OK;
}

enum fc_err fc_thesaurus_encode(const struct fc_thesaurus *thesaurus, struct fc_span source,
                                struct fc_buf *out)
{
    const struct fc_thesaurus_counts *counts = &thesaurus->counts;
    const struct header header = {.concepts = counts->concepts,
                                  .labels = counts->labels,
                                  .languages = counts->languages,
                                  .unsupported = counts->unsupported,
                                  .unsearchable = counts->unsearchable,
                                  .text_bytes = (uint32_t)thesaurus->texts.len,
                                  .key_slots = thesaurus->keys.cap,
                                  .word_slots = thesaurus->words.cap,
                                  .words = thesaurus->words.count};
    const void *const tables[TABLES] = {thesaurus->texts.data, thesaurus->labels,
                                        thesaurus->concepts, thesaurus->keys.slots,
                                        thesaurus->words.slots};

    size_t sizes[TABLES];
    struct fc_hash sum = {};
    table_sizes(&header, sizes);
    fc_buf_append(out, &sum, sizeof sum); /* filled in below */
    fc_buf_append(out, &header, sizeof header);
    for (size_t i = 0; i < TABLES; i++)
        fc_buf_append(out, tables[i], sizes[i]);
    enum fc_err err = fc_buf_check(out);
    if (err == FC_OK) {
        err =
            compute_checksum(fc_span(out->data + sizeof sum, out->len - sizeof sum), source, &sum);
        memcpy(out->data, &sum, sizeof sum);
    }
    return err;
}

/* Fills an empty thesaurus with copies of the tables in `rest`, the bytes after the header. Even
 * after an error, `thesaurus` owns the tables that were copied. */
static enum fc_err copy_tables(const struct header *header, struct fc_span rest,
                               struct fc_thesaurus *thesaurus)
{
    void *tables[TABLES] = {};
    size_t sizes[TABLES];
    enum fc_err err = FC_OK;
    table_sizes(header, sizes);
    for (size_t i = 0; i < TABLES && err == FC_OK; i++) {
        if (sizes[i] > rest.len) {
            err = FC_E_STALE;
            break;
        }
        tables[i] = fc_span_dup(fc_span(rest.data, sizes[i]));
        rest = fc_span(rest.data + sizes[i], rest.len - sizes[i]);
        err = tables[i] ? FC_OK : FC_E_NOMEM;
    }

    *thesaurus = (struct fc_thesaurus){
        .texts = {.data = tables[TEXTS], .len = header->text_bytes, .cap = header->text_bytes},
        .labels = tables[LABELS],
        .label_cap = header->labels,
        .concepts = tables[CONCEPTS],
        .concept_cap = header->concepts,
        .keys = {tables[KEYS], header->labels, header->key_slots},
        .words = {tables[WORDS], header->words, header->word_slots},
        .counts = {header->concepts, header->labels, header->languages, header->unsupported,
                   header->unsearchable},
    };
    return err;
}

enum fc_err fc_thesaurus_decode(struct fc_span snapshot, struct fc_span source,
                                struct fc_thesaurus **thesaurus)
{
    struct header header;
    struct fc_hash sum;
    *thesaurus = nullptr;
    if (snapshot.len < sizeof sum + sizeof header)
        return FC_E_STALE;
    struct fc_span body = fc_span(snapshot.data + sizeof sum, snapshot.len - sizeof sum);
    enum fc_err err = compute_checksum(body, source, &sum);
    if (err != FC_OK)
        return err;
    if (memcmp(snapshot.data, &sum, sizeof sum) != 0)
        return FC_E_STALE;

    err = fc_thesaurus_create(thesaurus);
    if (err == FC_OK) {
        memcpy(&header, body.data, sizeof header);
        err = copy_tables(&header, fc_span(body.data + sizeof header, body.len - sizeof header),
                          *thesaurus);
    }
    if (err != FC_OK) {
        fc_thesaurus_destroy(*thesaurus);
        *thesaurus = nullptr;
    }
    return err;
}
