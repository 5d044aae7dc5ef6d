/* Each entry is reduced to a hash per trait, such as its title or its files. A rule names a set of
 * traits, and pairs an old and a new entry that agree in all of them. The rules run from the most
 * to the least convincing, and a pair is never undone. For example, a dataset whose description was
 * edited no longer matches by content, but still does by title and files. */
#include "node/formats/dcat_import/record_linkage.h"

#include <stdlib.h>

#include "node/formats/dcat_import/generated_iris.h"
#include "store/rdf/graph/names.h"

/* Never returns 0, which marks an absent trait. */
static uint64_t hash_of(struct fc_span text)
{
    static const uint8_t zeros[8];
    return fc_get_be64(fc_hash2("fedcat.traits.1", fc_span(zeros, sizeof zeros), text).b) | 1;
}

/* Adds a value to the order-independent hash of a set. A blank node is represented by its
 * foaf:name. */
static void add_value(const struct fc_rdf *rdf, fc_rdf_id value, uint64_t *sum)
{
    if (fc_rdf_kind(rdf, value) == FC_RDF_BLANK)
        value = fc_rdf_object(rdf, value, FC_FOAF "name");
    if (value == FC_RDF_NONE || fc_rdf_kind(rdf, value) == FC_RDF_BLANK)
        return;
    struct fc_span text = fc_rdf_term(rdf, value).text;
    *sum += text.len > 0 ? hash_of(text) : 0;
}

static void add_files(const struct fc_rdf *rdf, fc_rdf_id node, uint64_t *traits)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_of(rdf, node, &count);
    for (size_t i = 0; i < count; i++) {
        uint64_t file = 0;
        if (fc_rdf_is(rdf, triples[i].p, FC_DCAT "downloadURL") ||
            fc_rdf_is(rdf, triples[i].p, FC_DCAT "accessURL") ||
            fc_rdf_is(rdf, triples[i].p, FC_DCAT "endpointURL"))
            add_value(rdf, triples[i].o, &file);
        traits[FC_TRAIT_FILES] += file;
        if (file && (!traits[FC_TRAIT_FIRST_FILE] || file < traits[FC_TRAIT_FIRST_FILE]))
            traits[FC_TRAIT_FIRST_FILE] = file;
        if (file > traits[FC_TRAIT_LAST_FILE])
            traits[FC_TRAIT_LAST_FILE] = file;
    }
}

struct fc_dcat_traits fc_dcat_traits_of(const struct fc_rdf *rdf, fc_rdf_id entry)
{
    static const char *const properties[FC_TRAITS] = {[FC_TRAIT_IDENTIFIER] = FC_DCT "identifier",
                                                      [FC_TRAIT_TITLE] = FC_DCT "title",
                                                      [FC_TRAIT_DESCRIPTION] = FC_DCT "description",
                                                      [FC_TRAIT_PUBLISHER] = FC_DCT "publisher",
                                                      [FC_TRAIT_PAGE] = FC_DCAT "landingPage"};
    struct fc_dcat_traits traits = {.partner = FC_TRAITS_UNPAIRED};
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_of(rdf, entry, &count);
    traits.hashes[FC_TRAIT_KEY] = hash_of(fc_rdf_term(rdf, entry).text);
    traits.hashes[FC_TRAIT_CONTENT] = fc_get_be64(fc_dcat_content_hash(rdf, entry).b) | 1;
    add_files(rdf, entry, traits.hashes);
    for (size_t i = 0; i < count; i++) {
        if (fc_rdf_is(rdf, triples[i].p, FC_DCAT "distribution"))
            add_files(rdf, triples[i].o, traits.hashes);
        for (size_t trait = 0; trait < FC_TRAITS; trait++)
            if (properties[trait] && fc_rdf_is(rdf, triples[i].p, properties[trait]))
                add_value(rdf, triples[i].o, &traits.hashes[trait]);
    }
    return traits;
}

#define HAS(trait) (1u << FC_TRAIT_##trait)

/* How convincing it is that two entries agree in a rule's traits, and so what else a pair must
 * satisfy. Later values are weaker: `>= FAIR` means fair or worse. */
enum evidence {
    IDENTICAL, /* any two will do */
    STRONG,    /* no other unpaired entry may have these traits */
    FAIR,      /* no other entry may have them, and the identifiers must not differ */
    /* As FAIR; the files must not differ either, and only the newer entry has an identifier. */
    GAINED_IDENTIFIER,
    /* As FAIR; the publishers must not differ either, and the catalogue must be complete. */
    WEAK,
};

/* The best evidence first. */
static const struct rule {
    unsigned traits;
    enum evidence evidence;
} rules[] = {
    {HAS(KEY) | HAS(CONTENT), IDENTICAL},
    {HAS(CONTENT), IDENTICAL},
    {HAS(KEY) | HAS(TITLE) | HAS(FILES), STRONG},
    {HAS(KEY) | HAS(IDENTIFIER) | HAS(TITLE), STRONG},
    {HAS(IDENTIFIER) | HAS(TITLE) | HAS(FILES), STRONG},
    {HAS(IDENTIFIER) | HAS(TITLE) | HAS(PUBLISHER), STRONG},
    {HAS(IDENTIFIER) | HAS(FILES), STRONG},
    {HAS(TITLE) | HAS(FILES) | HAS(DESCRIPTION), STRONG},
    {HAS(TITLE) | HAS(FILES), STRONG},
    {HAS(TITLE) | HAS(PAGE), FAIR},
    {HAS(TITLE) | HAS(FIRST_FILE), FAIR},
    {HAS(TITLE) | HAS(LAST_FILE), FAIR},
    {HAS(DESCRIPTION) | HAS(FILES), FAIR},
    {HAS(IDENTIFIER) | HAS(TITLE), WEAK},
    {HAS(KEY), STRONG},
    {HAS(TITLE) | HAS(DESCRIPTION) | HAS(PUBLISHER), GAINED_IDENTIFIER},
    {HAS(FILES), WEAK},
    {HAS(TITLE) | HAS(DESCRIPTION), WEAK},
    {HAS(TITLE) | HAS(PUBLISHER), WEAK},
    {HAS(TITLE), WEAK},
    {HAS(PAGE), WEAK},
    {HAS(FIRST_FILE), WEAK},
    {HAS(LAST_FILE), WEAK},
};

struct candidate {
    uint64_t signature; /* the combined hash of the rule's traits */
    size_t index;
};

/* The old or the new entries, with those of them that are candidates under the current rule. */
struct side {
    struct fc_dcat_traits_list entries;
    struct candidate *candidates;
    size_t count;
};

static int by_signature(const void *a, const void *b)
{
    const struct candidate *x = a, *y = b;
    if (x->signature != y->signature)
        return x->signature < y->signature ? -1 : 1;
    return (x->index > y->index) - (x->index < y->index);
}

/* Lists the entries that have all of the rule's traits, sorted by signature. From FAIR on, paired
 * entries are listed too, so that they count against uniqueness. */
static void list_candidates(struct side *side, const struct rule *rule)
{
    side->count = 0;
    for (size_t i = 0; i < side->entries.count; i++) {
        const struct fc_dcat_traits *entry = &side->entries.list[i];
        bool eligible = entry->partner == FC_TRAITS_UNPAIRED || rule->evidence >= FAIR;
        uint64_t signature = 0;
        for (unsigned trait = 0; trait < FC_TRAITS; trait++) {
            if (rule->traits & (1u << trait)) {
                eligible = eligible && entry->hashes[trait] != 0;
                signature = signature * 0x9e3779b97f4a7c15u + entry->hashes[trait];
            }
        }
        if (eligible)
            side->candidates[side->count++] = (struct candidate){signature, i};
    }
    qsort(side->candidates, side->count, sizeof *side->candidates, by_signature);
}

static bool is_unique(const struct side *side, size_t at)
{
    uint64_t signature = side->candidates[at].signature;
    return (at == 0 || side->candidates[at - 1].signature != signature) &&
           (at + 1 == side->count || side->candidates[at + 1].signature != signature);
}

static bool conflict(const struct fc_dcat_traits *a, const struct fc_dcat_traits *b,
                     enum fc_dcat_trait trait)
{
    uint64_t one = a->hashes[trait], other = b->hashes[trait];
    return one != 0 && other != 0 && one != other;
}

static bool gained_identifier(const struct fc_dcat_traits *older,
                              const struct fc_dcat_traits *newer)
{
    return !older->hashes[FC_TRAIT_IDENTIFIER] && newer->hashes[FC_TRAIT_IDENTIFIER] &&
           !conflict(older, newer, FC_TRAIT_FILES);
}

static bool may_pair(enum evidence evidence, const struct fc_dcat_traits *older,
                     const struct fc_dcat_traits *newer)
{
    if (older->partner != FC_TRAITS_UNPAIRED || newer->partner != FC_TRAITS_UNPAIRED)
        return false;
    if (evidence >= FAIR && conflict(older, newer, FC_TRAIT_IDENTIFIER))
        return false;
    if (evidence == GAINED_IDENTIFIER && !gained_identifier(older, newer))
        return false;
    return evidence < WEAK || !conflict(older, newer, FC_TRAIT_PUBLISHER);
}

/* Pairs the entries that match under a rule, by merging the two sorted lists of candidates. */
static void apply_rule(const struct rule *rule, struct side *before, struct side *now)
{
    list_candidates(before, rule);
    list_candidates(now, rule);
    for (size_t i = 0, k = 0; i < before->count && k < now->count;) {
        struct candidate older = before->candidates[i], newer = now->candidates[k];
        struct fc_dcat_traits *a = &before->entries.list[older.index];
        struct fc_dcat_traits *b = &now->entries.list[newer.index];
        if (older.signature == newer.signature && may_pair(rule->evidence, a, b) &&
            (rule->evidence == IDENTICAL || (is_unique(before, i) && is_unique(now, k)))) {
            a->partner = newer.index;
            b->partner = older.index;
        }
        if (older.signature <= newer.signature)
            i++;
        if (newer.signature <= older.signature)
            k++;
    }
}

enum fc_err fc_dcat_traits_pair(struct fc_dcat_traits_list before, struct fc_dcat_traits_list now,
                                bool is_complete)
{
    struct side sides[] = {{before, calloc(before.count + 1, sizeof(struct candidate)), 0},
                           {now, calloc(now.count + 1, sizeof(struct candidate)), 0}};
    enum fc_err err = sides[0].candidates && sides[1].candidates ? FC_OK : FC_E_NOMEM;
    for (size_t i = 0; i < sizeof rules / sizeof rules[0] && err == FC_OK; i++)
        if (is_complete || rules[i].evidence != WEAK)
            apply_rule(&rules[i], &sides[0], &sides[1]);
    free(sides[0].candidates);
    free(sides[1].candidates);
    return err;
}
