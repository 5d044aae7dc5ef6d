#include "store/derived/rules/verdict.h"

#include "store/derived/rules/verdict_sets.h"
#include "store/util/ascii.h"

const char *fc_verdict_name(enum fc_verdict verdict)
{
    static const char *const names[FC_VERDICTS] = {nullptr,   "yes",       "no",
                                                   "no_rule", "unchecked", "pending"};
    return names[verdict];
}

enum fc_verdict fc_verdict_find(struct fc_span name)
{
    for (enum fc_verdict verdict = FC_VERDICT_YES; verdict <= FC_VERDICT_PENDING; verdict++)
        if (fc_ascii_eq(name, fc_verdict_name(verdict)))
            return verdict;
    if (fc_ascii_eq(name, "true") || fc_ascii_eq(name, "1"))
        return FC_VERDICT_YES;
    if (fc_ascii_eq(name, "false") || fc_ascii_eq(name, "0"))
        return FC_VERDICT_NO;
    return fc_ascii_eq(name, "no-rule") ? FC_VERDICT_NO_RULE : FC_VERDICT_NONE;
}

static enum fc_err read_stored_verdict(struct fc_verdict_sets *sets,
                                       const struct fc_hash *participant,
                                       const struct fc_hash *key_hash, enum fc_verdict *out)
{
    struct fc_feed feed;
    uint32_t doc;
    enum fc_err err = fc_replica_feed(sets->replica, participant, &feed);
    if (err == FC_OK)
        err = fc_index_doc_find(sets->txn, feed.generation, key_hash, &doc);
    if (err == FC_OK)
        err = fc_verdict_sets_get(sets, doc, out);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_verdict_of(struct fc_replica *replica, const struct fc_hash *participant,
                          const struct fc_hash *key_hash, enum fc_verdict *out)
{
    struct fc_verdict_sets sets;
    enum fc_err err = fc_verdict_sets_begin(&sets, replica);
    *out = sets.has_rules ? FC_VERDICT_PENDING : FC_VERDICT_NONE;
    /* The stored verdicts count only if they are `current`, that is, made under the present rules,
     * release and index. */
    if (err == FC_OK && sets.current)
        err = read_stored_verdict(&sets, participant, key_hash, out);
    fc_verdict_sets_end(&sets);
    return err;
}

static enum fc_err count_visible(struct fc_verdict_sets *sets, struct fc_verdict_counts *out)
{
    struct fc_docs *visible = fc_docs_create();
    /* The 0 selects the entries of all feeds. */
    enum fc_err err = visible ? fc_verdict_sets_add_visible(sets, 0, visible) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_verdict_sets_count(sets, visible, out->entries);
    fc_docs_destroy(visible);
    return err;
}

enum fc_err fc_verdict_count(struct fc_replica *replica, struct fc_verdict_counts *out)
{
    struct fc_verdict_sets sets;
    struct fc_digest digest = {};
    enum fc_err err = fc_verdict_sets_begin(&sets, replica);
    *out = (struct fc_verdict_counts){.rules = sets.rules};
    if (err == FC_OK && sets.has_rules && sets.txn) {
        err = count_visible(&sets, out);
    } else if (err == FC_OK && sets.has_rules) {
        /* Without a usable index, every entry is pending. */
        err = fc_replica_digest(replica, &digest);
        out->entries[FC_VERDICT_PENDING] = digest.entries;
    }
    fc_verdict_sets_end(&sets);
    return err;
}

void fc_verdict_counts_json(struct fc_json *json, const struct fc_verdict_counts *counts)
{
    if (fc_hash_is_zero(&counts->rules))
        fc_json_null(json, "rules");
    else
        fc_json_hash(json, "rules", &counts->rules);
    fc_json_object(json, "entries");
    for (enum fc_verdict verdict = FC_VERDICT_YES; verdict <= FC_VERDICT_PENDING; verdict++)
        fc_json_uint(json, fc_verdict_name(verdict), counts->entries[verdict]);
    fc_json_end(json);
}
