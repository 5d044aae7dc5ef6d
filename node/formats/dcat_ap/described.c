#include "node/formats/dcat_ap/described.h"

#include <stdlib.h>

#include "node/formats/dcat_ap/details.h"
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
    uint64_t checksum; /* of its latest description; 0 if it has only linked the node */
};

/* Stands in for the feed of a node that nobody may describe. */
static constexpr uint64_t RESERVED = UINT64_MAX;

struct fc_dcat_described {
    const struct fc_dcat_others *others;
    bool once;                /* only one entry may describe each node, even within a feed */
    struct fc_hash_map nodes; /* struct iri_digest -> struct source */
    uint64_t blanks;          /* how many details have become blank nodes */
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
    struct fc_buf scratch = {};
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
    return record_source(described, digest, (struct source){});
}

bool fc_dcat_described_has(const struct fc_dcat_described *described, const char *iri)
{
    return find_source(described, digest_iri("", fc_span_str(iri))) != nullptr;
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

/* Who may describe a node, as one participant sees it. */
enum authority {
    OWN,
    FOREIGN,        /* another participant's entry or URL, or a node that another described first */
    FOREIGN_DOMAIN, /* in another participant's domain, which need not describe it anywhere */
};

/* Applies the rules of described.h, except the last one. */
static enum fc_err find_authority(const struct fc_dcat_others *others, const char *iri,
                                  const struct fc_hash *participant, enum authority *authority)
{
    struct fc_hash holder = {{0}};
    const enum fc_err err = find_holder(others, iri, &holder);
    *authority = err == FC_OK && !fc_hash_eq(&holder, participant) ? FOREIGN : OWN;
    if (err != FC_E_MISSING)
        return err;
    if (!others->members)
        return FC_OK;
    const struct fc_dcat_member *member = fc_dcat_members_find_by_url(others->members, iri);
    if (member && !fc_hash_eq(&member->id, participant))
        *authority = FOREIGN;
    else if (fc_dcat_members_is_foreign(others->members, iri, participant))
        *authority = FOREIGN_DOMAIN;
    return FC_OK;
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

/* The decisions about one graph. The arrays have an item for each term. */
struct decisions {
    struct fc_dcat_described *described;
    struct fc_rdf *rdf;
    const struct fc_hash *participant;
    struct checksums checksums;
    uint8_t *details;  /* enum fc_dcat_detail */
    bool *is_dropped;  /* its statements are left out */
    bool *turns_blank; /* it is replaced by a blank node */
    bool any_dropped, any_blank;
};

/* Decides what becomes of a node that has an IRI, and records it if it is exported under that. */
static enum fc_err decide_node(struct decisions *decisions, fc_rdf_id id, enum authority *authority)
{
    enum { DEPTH = 4 };
    struct fc_dcat_described *described = decisions->described;
    const struct fc_span iri = fc_rdf_term(decisions->rdf, id).text;
    const struct iri_digest digest = digest_iri("", iri);
    const struct source source = {
        .feed = fc_get_be64(decisions->participant->b),
        .checksum = checksum_node(&decisions->checksums, decisions->rdf, id, DEPTH)};
    const struct source *earlier = find_source(described, digest);
    enum fc_err err = decisions->checksums.err;
    *authority = OWN;
    if (err != FC_OK)
        return err;

    if (earlier && earlier->feed == source.feed) {
        /* A feed may add to its description, but only with different statements. */
        const bool repeats = source.checksum == 0 || source.checksum == earlier->checksum ||
                             (described->once && earlier->checksum != 0);
        if (!repeats)
            return record_source(described, digest, source);
        decisions->is_dropped[id] = decisions->any_dropped = true;
        return FC_OK;
    }
    /* Looking up the holder is slow. Of a node that is taken, it matters only for a shared detail.
     */
    const enum fc_dcat_detail detail = decisions->details[id];
    const struct fc_dcat_members *members = described->others->members;
    const char *text = (const char *)iri.data;
    if (!earlier || (detail == FC_DCAT_SHARED_DETAIL && members &&
                     fc_dcat_members_is_foreign(members, text, decisions->participant)))
        err = find_authority(described->others, text, decisions->participant, authority);
    if (err != FC_OK)
        return err;
    if (*authority == OWN && !earlier)
        return record_source(described, digest, source);

    if (*authority == OWN)
        *authority = FOREIGN;
    if (detail == FC_DCAT_FILE || detail == FC_DCAT_FILE_DETAIL ||
        (detail == FC_DCAT_SHARED_DETAIL && *authority == FOREIGN_DOMAIN))
        decisions->turns_blank[id] = decisions->any_blank = true;
    else
        decisions->is_dropped[id] = decisions->any_dropped = true;
    return FC_OK;
}

/* Decides on each IRI that is a subject or a file. The main node comes first: if it is another
 * participant's, `*is_copy` is set, and the entry must not claim any of that one's nodes. */
static enum fc_err decide_nodes(struct decisions *decisions, struct fc_span key, bool *is_copy)
{
    const struct fc_rdf *rdf = decisions->rdf;
    const fc_rdf_id main = fc_rdf_find(rdf, &(struct fc_rdf_term){.kind = FC_RDF_IRI, .text = key});
    enum authority authority = OWN;
    enum fc_err err = main == FC_RDF_NONE ? FC_OK : decide_node(decisions, main, &authority);
    *is_copy = authority != OWN;
    for (fc_rdf_id id = 0; id < fc_rdf_term_count(rdf) && err == FC_OK && !*is_copy; id++) {
        size_t count;
        if (id == main || fc_rdf_kind(rdf, id) != FC_RDF_IRI)
            continue;
        fc_rdf_of(rdf, id, &count);
        if (count > 0 || decisions->details[id] == FC_DCAT_FILE)
            err = decide_node(decisions, id, &authority);
    }
    return err;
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

/* Removes the statements of the dropped nodes, together with the blank nodes that only they refer
 * to. `is_dropped` covers the first `decided` terms. */
static enum fc_err drop_nodes(struct fc_rdf *rdf, const bool *is_dropped, fc_rdf_id decided)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    struct filter filter = {rdf, malloc(fc_rdf_term_count(rdf) + 1)};
    if (!filter.is_kept)
        return FC_E_NOMEM;
    for (fc_rdf_id i = 0; i < fc_rdf_term_count(rdf); i++)
        filter.is_kept[i] = i >= decided || !is_dropped[i];

    /* A blank node that is referred to is kept only if one of its referrers is. */
    for (size_t i = 0; i < count; i++)
        if (fc_rdf_term(rdf, triples[i].o).kind == FC_RDF_BLANK)
            filter.is_kept[triples[i].o] = 0;
    keep_referenced_blanks(&filter, triples, count);
    fc_rdf_filter(rdf, is_kept, &filter);
    free(filter.is_kept);
    return FC_OK;
}

static bool keep_nothing(void *ctx, const struct fc_rdf_triple *triple)
{
    (void)ctx;
    (void)triple;
    return false;
}

enum fc_err fc_dcat_described_take(struct fc_dcat_described *described, struct fc_rdf *rdf,
                                   struct fc_span key, const struct fc_hash *participant)
{
    const fc_rdf_id terms = fc_rdf_term_count(rdf);
    struct decisions decisions = {.described = described,
                                  .rdf = rdf,
                                  .participant = participant,
                                  .details = calloc((size_t)terms + 1, sizeof(uint8_t)),
                                  .is_dropped = calloc((size_t)terms + 1, sizeof(bool)),
                                  .turns_blank = calloc((size_t)terms + 1, sizeof(bool))};
    bool is_copy = false;
    enum fc_err err = FC_E_NOMEM;
    if (decisions.details && decisions.is_dropped && decisions.turns_blank) {
        fc_dcat_details_find(rdf, decisions.details);
        err = decide_nodes(&decisions, key, &is_copy);
    }
    if (err == FC_OK && is_copy)
        fc_rdf_filter(rdf, keep_nothing, nullptr);
    if (err == FC_OK && !is_copy && decisions.any_blank)
        err = fc_dcat_details_make_blank(rdf, decisions.turns_blank, &described->blanks);
    if (err == FC_OK && !is_copy && decisions.any_dropped)
        err = drop_nodes(rdf, decisions.is_dropped, terms);

    fc_hash_map_finish(&decisions.checksums.known);
    free(decisions.turns_blank);
    free(decisions.is_dropped);
    free(decisions.details);
    return err;
}
