#include "store/derived/rules/verdict_sets.h"

#include "store/derived/rules/cache.h"
#include "store/derived/rules/document_validator.h"
#include "store/index/postings/observer.h"

/* The stamp includes the index's epoch, because a rebuilt index numbers its documents
 * differently. */
static struct fc_hash stamp_of(const struct fc_hash *rules, const struct fc_index *index)
{
    struct fc_hasher hasher;
    uint8_t numbers[12];
    fc_put_be64(numbers, index->epoch);
    fc_put_be32(numbers + 8, FC_DOCUMENT_VALIDATOR_VERSION);
    fc_hasher_init(&hasher, "fedcat.verdict.1");
    fc_hasher_add(&hasher, fc_span(rules->b, sizeof rules->b));
    fc_hasher_add(&hasher, fc_span(numbers, sizeof numbers));
    fc_hasher_add(&hasher, fc_span_str(FEDCAT_VERSION));
    return fc_hasher_end(&hasher);
}

/* Sets `has_rules`, `rules` and `stamp`, and zeroes the rest. Returns false if there are no rules,
 * or the index is not ready. */
static bool init_sets(struct fc_verdict_sets *sets, const struct fc_replica *replica)
{
    struct fc_ruleset_ruling ruling;
    *sets = (struct fc_verdict_sets){.has_rules = fc_ruleset_ruling(replica->ledger, &ruling)};
    if (!sets->has_rules)
        return false;
    sets->rules = ruling.hash;
    if (fc_replica_index_state(replica) != FC_INDEX_READY)
        return false;
    sets->stamp = stamp_of(&ruling.hash, replica->index);
    return true;
}

bool fc_verdict_stamp(const struct fc_replica *replica, struct fc_hash *stamp)
{
    struct fc_verdict_sets sets;
    bool usable = init_sets(&sets, replica);
    *stamp = sets.stamp;
    return usable;
}

static enum fc_err read_stamp(struct fc_verdict_sets *sets, struct fc_txn *txn)
{
    struct fc_index_key key = fc_verdict_key_stamp();
    struct fc_span row;
    enum fc_err err = fc_index_row_get(txn, &key, &row);
    sets->txn = txn;
    sets->current = err == FC_OK && fc_span_eq(row, fc_span(sets->stamp.b, sizeof sets->stamp.b));
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_verdict_sets_open_in_txn(struct fc_verdict_sets *sets, struct fc_replica *replica,
                                        struct fc_txn *txn)
{
    bool usable = init_sets(sets, replica);
    sets->replica = replica;
    if (!usable)
        return FC_OK;
    return read_stamp(sets, txn);
}

enum fc_err fc_verdict_sets_begin(struct fc_verdict_sets *sets, struct fc_replica *replica)
{
    bool usable = init_sets(sets, replica);
    sets->replica = replica;
    enum fc_err err = usable ? fc_replica_read_begin(replica, &sets->read) : FC_OK;
    if (!usable || err != FC_OK)
        return err;
    return read_stamp(sets, fc_index_view(replica->index, sets->read.txn, &sets->side));
}

void fc_verdict_sets_end(struct fc_verdict_sets *sets)
{
    if (sets->txn)
        fc_replica_read_end(&sets->read);
    sets->txn = nullptr;
}

enum fc_err fc_verdict_sets_get(const struct fc_verdict_sets *sets, uint32_t doc,
                                enum fc_verdict *out)
{
    *out = sets->has_rules ? FC_VERDICT_PENDING : FC_VERDICT_NONE;
    if (!sets->current)
        return FC_OK;

    /* A row holds a set's members among 65,536 document numbers, by their low 16 bits. Intersecting
     * it with a one-document bitmap tests it without unpacking it. That bitmap needs the number
     * both in its short list (`few`) and as a bit. */
    uint16_t low = (uint16_t)doc;
    struct fc_docs_bits only_doc = {.count = 1, .few = {low}};
    only_doc.words[low / 64] = 1ull << low % 64;

    for (enum fc_verdict verdict = FC_VERDICT_YES; verdict < FC_VERDICT_PENDING; verdict++) {
        struct fc_index_key key =
            fc_verdict_key_chunk(fc_verdict_key_set(verdict), doc >> FC_DOCS_CHUNK_BITS);
        struct fc_span row;
        uint32_t count = 0;
        enum fc_err err = fc_index_row_get(sets->txn, &key, &row);
        if (err == FC_OK)
            err = fc_docs_common(&only_doc, row, &count);
        if (err != FC_OK && err != FC_E_MISSING)
            return err;
        if (count > 0) {
            *out = verdict;
            break;
        }
    }
    return FC_OK;
}

/* Adds the visible documents that the index has not yet merged into its bitmaps. Each has an
 * FC_INDEX_PENDING row, which has nothing to do with the verdict "pending". */
static enum fc_err add_unmerged(struct fc_txn *txn, uint32_t generation, struct fc_docs *docs)
{
    static constexpr uint8_t kind = FC_INDEX_PENDING;
    struct fc_kv_scan scan = fc_kv_scan(txn, FC_TABLE_INDEX, fc_span(&kind, 1));
    while (fc_kv_scan_next(&scan) && scan.key.len == 1 + sizeof(uint32_t)) {
        struct fc_index_generation row;
        struct fc_terms terms;
        scan.err = fc_terms_parse(scan.value, &terms);
        if (scan.err != FC_OK || (generation != 0 && terms.generation != generation))
            continue;
        scan.err = fc_index_generation_get(txn, terms.generation, &row);
        if (scan.err == FC_OK && fc_index_seen(&row, terms.version))
            fc_docs_add(docs, fc_get_be32(scan.key.data + 1));
    }
    enum fc_err err = fc_kv_scan_end(&scan);
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

enum fc_err fc_verdict_sets_add_visible(const struct fc_verdict_sets *sets, uint32_t generation,
                                        struct fc_docs *docs)
{
    /* FC_SET_SEEN holds the visible merged documents, and FC_INDEX_MERGED those of one
     * generation. */
    static const uint8_t seen[2] = {FC_INDEX_SET, FC_SET_SEEN};
    enum fc_err err = fc_index_docs_all(sets->txn, fc_span(seen, sizeof seen), docs);
    if (err == FC_OK && generation != 0) {
        struct fc_index_key prefix = fc_index_key_doc(FC_INDEX_MERGED, generation);
        struct fc_docs *feed_docs = fc_docs_create();
        if (feed_docs)
            err = fc_index_docs_all(sets->txn, fc_index_span(&prefix), feed_docs);
        else
            err = FC_E_NOMEM;
        fc_docs_and(docs, feed_docs);
        fc_docs_destroy(feed_docs);
    }
    if (err != FC_OK)
        return err;
    return add_unmerged(sets->txn, generation, docs);
}

static enum fc_err read_set(const struct fc_verdict_sets *sets, enum fc_verdict verdict,
                            struct fc_docs **docs)
{
    struct fc_index_key prefix = fc_verdict_key_set(verdict);
    *docs = fc_docs_create();
    if (!*docs)
        return FC_E_NOMEM;
    if (!sets->current)
        return FC_OK;
    return fc_index_docs_all(sets->txn, fc_index_span(&prefix), *docs);
}

/* Removes the documents of all sets up to and including `last`. */
static enum fc_err subtract_sets(const struct fc_verdict_sets *sets, enum fc_verdict last,
                                 struct fc_docs *docs)
{
    enum fc_err err = FC_OK;
    for (enum fc_verdict verdict = FC_VERDICT_YES; verdict <= last && err == FC_OK; verdict++) {
        struct fc_docs *set;
        err = read_set(sets, verdict, &set);
        fc_docs_minus(docs, set);
        fc_docs_destroy(set);
    }
    return err;
}

enum fc_err fc_verdict_sets_keep(const struct fc_verdict_sets *sets, enum fc_verdict verdict,
                                 struct fc_docs *docs)
{
    struct fc_docs *set = nullptr;
    /* Without rules, every document counts as "no_rule". Intersecting with NULL empties the set. */
    if (!sets->has_rules) {
        if (verdict != FC_VERDICT_NO_RULE)
            fc_docs_and(docs, nullptr);
        return FC_OK;
    }
    /* A document is pending if it has none of the other verdicts. */
    if (verdict == FC_VERDICT_PENDING)
        return subtract_sets(sets, FC_VERDICT_UNCHECKED, docs);
    enum fc_err err = read_set(sets, verdict, &set);
    fc_docs_and(docs, set);
    fc_docs_destroy(set);
    return err;
}

/* The stored set FC_VERDICT_PENDING holds only the documents that wait for their content. */
enum fc_err fc_verdict_sets_keep_due(const struct fc_verdict_sets *sets, struct fc_docs *docs)
{
    return subtract_sets(sets, FC_VERDICT_PENDING, docs);
}

enum fc_err fc_verdict_sets_count(const struct fc_verdict_sets *sets, const struct fc_docs *docs,
                                  uint64_t counts[FC_VERDICTS])
{
    enum fc_err err = FC_OK;
    uint64_t left = fc_docs_count(docs);
    counts[FC_VERDICT_NONE] = 0;
    for (enum fc_verdict verdict = FC_VERDICT_YES; verdict < FC_VERDICT_PENDING; verdict++) {
        struct fc_docs *set = nullptr;
        if (err == FC_OK)
            err = read_set(sets, verdict, &set);
        counts[verdict] = fc_docs_count_and(docs, set);
        left -= counts[verdict] < left ? counts[verdict] : left;
        fc_docs_destroy(set);
    }
    counts[FC_VERDICT_PENDING] = left;
    return err;
}
