#include "node/formats/dcat_ap/described.h"

#include <stdlib.h>

#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/strict.h"
#include "store/util/hash_map.h"
#include "store/util/quick_hash.h"

/* IRIs are stored as 128-bit digests to save memory, since a national portal has a million of
 * them. */
struct iri_digest {
    uint64_t parts[2];
};

/* Who described a node, and with what. The checksum shows when a feed merely repeats itself, as
 * with the same publisher in every entry. */
struct source {
    uint64_t feed;     /* the start of the describing participant's id, or RESERVED */
    uint64_t checksum; /* checksum of its latest description */
};

/* Stands in for the feed of a node that nobody may describe. */
#define RESERVED UINT64_MAX

struct fc_dcat_described {
    const struct fc_dcat_others *others;
    bool once;                /* only one entry may describe each node, even within a feed */
    struct fc_hash_map nodes; /* struct iri_digest -> struct source */
};

static struct source *find_source(const struct fc_dcat_described *described,
                                  struct iri_digest digest)
{
    return fc_hash_map_get(&described->nodes, fc_span(&digest, sizeof digest));
}

enum fc_err fc_dcat_described_create(const struct fc_dcat_others *others, bool once,
                                     struct fc_dcat_described **described)
{
    *described = calloc(1, sizeof **described);
    if (!*described)
        return FC_E_NOMEM;
    (*described)->others = others;
    (*described)->once = once;
    return FC_OK;
}

void fc_dcat_described_destroy(struct fc_dcat_described *described)
{
    if (described)
        fc_hash_map_finish(&described->nodes);
    free(described);
}

/* The described nodes and the sets of fc_dcat_described_first share one map. They are kept apart by
 * hashing the set's name, `list`, which is "" for the described nodes. */
static struct iri_digest digest_iri(const char *list, struct fc_span iri)
{
    struct fc_buf scratch = {0};
    struct fc_hash hash =
        fc_hash2("fedcat.dcat.iri", fc_span_str(list), fc_iri_strict(iri, &scratch));
    fc_buf_finish(&scratch);
    return (struct iri_digest){{fc_get_be64(hash.b), fc_get_be64(hash.b + 8)}};
}

static enum fc_err record_source(struct fc_dcat_described *described, struct iri_digest digest,
                                 struct source source)
{
    struct source *known = find_source(described, digest);
    if (!known)
        return fc_hash_map_add(&described->nodes, fc_span(&digest, sizeof digest), &source,
                               sizeof source);
    *known = source;
    return FC_OK;
}

enum fc_err fc_dcat_described_reserve(struct fc_dcat_described *described, const char *iri)
{
    return record_source(described, digest_iri("", fc_span_str(iri)),
                         (struct source){.feed = RESERVED});
}

enum fc_err fc_dcat_described_first(struct fc_dcat_described *described, const char *list,
                                    const char *iri, bool *first)
{
    struct iri_digest digest = digest_iri(list, fc_span_str(iri));
    *first = !find_source(described, digest);
    if (!*first)
        return FC_OK;
    return record_source(described, digest, (struct source){0});
}

bool fc_dcat_described_has(const struct fc_dcat_described *described, const char *iri)
{
    return find_source(described, digest_iri("", fc_span_str(iri))) != NULL;
}

/* Sets `*best` to the participant whose entry has precedence for an IRI. Returns FC_E_MISSING if no
 * participant has an entry with that key.
 *
 * Keys such as "a[1]" and "a%5B1%5D" are exported as the same node. So the IRI is looked up as
 * given, percent-encoded and decoded, and the holders that are found compete. `lookup_err` is the
 * result for one spelling. `err` is the overall result, which stays FC_E_MISSING until a holder is
 * found. */
static enum fc_err find_holder(const struct fc_dcat_others *others, const char *iri,
                               struct fc_hash *best)
{
    struct fc_buf scratch[2] = {{0}};
    const struct fc_span encoded = fc_iri_strict(fc_span_str(iri), &scratch[0]);
    /* Each conversion has its own scratch buffer. A conversion that changes nothing returns its
     * input, so comparing pointers finds a repeated spelling. */
    const char *const spellings[] = {iri, (const char *)encoded.data,
                                     (const char *)fc_iri_original(encoded, &scratch[1]).data};
    enum fc_err err = scratch[0].failed || scratch[1].failed ? FC_E_NOMEM : FC_E_MISSING;
    for (size_t i = 0; i < 3 && others->holder && (err == FC_OK || err == FC_E_MISSING); i++) {
        struct fc_hash holder;
        if (i > 0 && spellings[i] == iri)
            continue; /* the same spelling */
        const enum fc_err lookup_err = others->holder(others->ctx, spellings[i], &holder);
        if (lookup_err == FC_E_MISSING)
            continue;
        const bool is_first = err == FC_E_MISSING;
        err = lookup_err;
        if (err != FC_OK)
            break;
        if (is_first ||
            (others->members && fc_dcat_members_before(others->members, iri, &holder, best)))
            *best = holder;
    }
    fc_buf_finish(&scratch[0]);
    fc_buf_finish(&scratch[1]);
    return err;
}

/* Sets `*is_foreign` if only another participant may describe the node: the holder of the entry
 * with this key, or, if there is none, the participant whose certificate has this URL. */
static enum fc_err check_foreign(const struct fc_dcat_described *described, const char *iri,
                                 const struct fc_hash *participant, bool *is_foreign)
{
    const struct fc_dcat_others *others = described->others;
    const struct fc_dcat_member *member =
        others->members ? fc_dcat_members_find_by_url(others->members, iri) : NULL;
    struct fc_hash holder = {{0}};
    *is_foreign = false;
    enum fc_err err = find_holder(others, iri, &holder);
    if (err == FC_OK)
        *is_foreign = !fc_hash_eq(&holder, participant);
    else if (err == FC_E_MISSING)
        *is_foreign = member && !fc_hash_eq(&member->id, participant);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Memoises the checksums of a graph's nodes, since many paths may lead to one blank node. */
struct checksums {
    struct fc_hash_map known; /* node and depth -> uint64_t */
    enum fc_err err;
};

/* Returns a checksum of a node's statements that does not depend on their order. Blank nodes are
 * hashed by their content, down to `depth` levels. */
static uint64_t checksum_node(struct checksums *checksums, const struct fc_rdf *rdf, fc_rdf_id id,
                              unsigned depth)
{
    /* A fixed key is safe: a forced collision only drops the publisher's own statements. */
    static const uint64_t key[2] = {0x9e3779b97f4a7c15u, 0xd1b54a32d192ed03u};
    const uint32_t visit[2] = {id, depth};
    const uint64_t *known = fc_hash_map_get(&checksums->known, fc_span(visit, sizeof visit));
    if (known)
        return *known;

    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_of(rdf, id, &count);
    uint64_t total = count;
    for (size_t i = 0; i < count && checksums->err == FC_OK; i++) {
        struct fc_rdf_term object = fc_rdf_term(rdf, triples[i].o);
        bool blank = object.kind == FC_RDF_BLANK;
        uint64_t hash =
            blank && depth > 0 ? checksum_node(checksums, rdf, triples[i].o, depth - 1) : 0;
        hash = fc_quick_hash_keyed(key, fc_rdf_term(rdf, triples[i].p).text, hash + object.kind);
        hash = fc_quick_hash_keyed(key, blank ? fc_span("", 0) : object.text, hash);
        hash = fc_quick_hash_keyed(key, object.datatype, hash);
        total += fc_quick_hash_keyed(key, object.language, hash);
    }
    if (checksums->err == FC_OK && fc_rdf_kind(rdf, id) == FC_RDF_BLANK)
        checksums->err =
            fc_hash_map_add(&checksums->known, fc_span(visit, sizeof visit), &total, sizeof total);
    return total;
}

/* Decides whether the graph's description of a node is exported, and records it if so. */
static enum fc_err accept_description(struct fc_dcat_described *described, const struct fc_rdf *rdf,
                                      fc_rdf_id id, const struct fc_hash *participant,
                                      struct checksums *checksums, bool *accepted)
{
    enum { DEPTH = 4 };
    struct fc_span iri = fc_rdf_term(rdf, id).text;
    struct iri_digest digest = digest_iri("", iri);
    struct source source = {.feed = fc_get_be64(participant->b),
                            .checksum = checksum_node(checksums, rdf, id, DEPTH)};
    const struct source *earlier = find_source(described, digest);
    bool is_foreign = false;
    *accepted = false;
    if (checksums->err != FC_OK)
        return checksums->err;
    /* Only the same feed may add to a description, and only with different statements. */
    if (earlier &&
        (described->once || earlier->checksum == source.checksum || earlier->feed != source.feed))
        return FC_OK;
    enum fc_err err = check_foreign(described, (const char *)iri.data, participant, &is_foreign);
    if (err != FC_OK || is_foreign)
        return err;
    *accepted = true;
    return record_source(described, digest, source);
}

struct filter {
    const struct fc_rdf *rdf;
    uint8_t *is_kept; /* per term: whether its statements are kept */
};

static bool is_kept(void *ctx, const struct fc_rdf_triple *triple)
{
    const struct filter *filter = ctx;
    return filter->is_kept[triple->s];
}

/* Marks the blank nodes that can be reached from a kept node as kept too. */
static void keep_referenced_blanks(const struct filter *filter, const struct fc_rdf_triple *triples,
                                   size_t count)
{
    for (bool changed = true; changed;) {
        changed = false;
        for (size_t i = 0; i < count; i++) {
            if (!filter->is_kept[triples[i].s] || filter->is_kept[triples[i].o] ||
                fc_rdf_term(filter->rdf, triples[i].o).kind != FC_RDF_BLANK)
                continue;
            filter->is_kept[triples[i].o] = 1;
            changed = true;
        }
    }
}

/* Removes from `rdf` the descriptions that must not be exported, together with the blank nodes that
 * only those descriptions refer to. The remaining nodes are recorded as described. */
enum fc_err fc_dcat_described_take(struct fc_dcat_described *described, struct fc_rdf *rdf,
                                   const struct fc_hash *participant)
{
    size_t count, rejected = 0;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    struct filter filter = {rdf, malloc(fc_rdf_term_count(rdf) + 1)};
    if (!filter.is_kept)
        return FC_E_NOMEM;

    /* A blank node that is referred to is kept only if one of its referrers is. */
    for (fc_rdf_id i = 0; i < fc_rdf_term_count(rdf); i++)
        filter.is_kept[i] = 1;
    for (size_t i = 0; i < count; i++)
        if (fc_rdf_term(rdf, triples[i].o).kind == FC_RDF_BLANK)
            filter.is_kept[triples[i].o] = 0;

    /* Decide once for each subject that is an IRI. */
    struct checksums checksums = {0};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        bool accepted;
        if ((i > 0 && triples[i].s == triples[i - 1].s) ||
            fc_rdf_term(rdf, triples[i].s).kind != FC_RDF_IRI)
            continue;
        err = accept_description(described, rdf, triples[i].s, participant, &checksums, &accepted);
        filter.is_kept[triples[i].s] = accepted;
        if (!accepted)
            rejected++;
    }
    fc_hash_map_finish(&checksums.known);

    if (err == FC_OK && rejected > 0) {
        keep_referenced_blanks(&filter, triples, count);
        fc_rdf_filter(rdf, is_kept, &filter);
    }
    free(filter.is_kept);
    return err;
}
