#include "node/formats/dcat_ap/described.h"

#include <stdlib.h>

#include "store/rdf/graph/iri.h"
#include "store/util/hash_map.h"
#include "store/util/quick_hash.h"

/* 128 bits of the digest of an IRI: a national portal has a million IRIs. */
struct name {
    uint64_t parts[2];
};
struct source {
    uint64_t feed; /* that described the node, or RESERVED */
    uint64_t said; /* checksum of its latest description */
};
#define RESERVED UINT64_MAX
struct fc_dcat_described {
    const struct fc_dcat_others *others;
    bool once;
    struct fc_hash_map nodes; /* struct name -> struct source */
};

static struct source *find(const struct fc_dcat_described *described, struct name name)
{
    return fc_hash_map_get(&described->nodes, fc_span(&name, sizeof name));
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

static struct name name_of(const char *list, struct fc_span iri)
{
    struct fc_buf hold = {0};
    struct fc_hash hash = fc_hash2("fedcat.dcat.iri", fc_span_str(list), fc_iri_strict(iri, &hold));
    fc_buf_finish(&hold);
    return (struct name){{fc_get_be64(hash.b), fc_get_be64(hash.b + 8)}};
}

static enum fc_err note(struct fc_dcat_described *described, struct name name, struct source source)
{
    struct source *known = find(described, name);
    if (!known)
        return fc_hash_map_add(&described->nodes, fc_span(&name, sizeof name), &source,
                               sizeof source);
    *known = source;
    return FC_OK;
}

enum fc_err fc_dcat_described_reserve(struct fc_dcat_described *described, const char *iri)
{
    return note(described, name_of("", fc_span_str(iri)), (struct source){.feed = RESERVED});
}

enum fc_err fc_dcat_described_first(struct fc_dcat_described *described, const char *list,
                                    const char *iri, bool *first)
{
    struct name name = name_of(list, fc_span_str(iri));
    *first = !find(described, name);
    return *first ? note(described, name, (struct source){0}) : FC_OK;
}

bool fc_dcat_described_has(const struct fc_dcat_described *described, const char *iri)
{
    return find(described, name_of("", fc_span_str(iri))) != NULL;
}

/* -- who may describe a node ------------------------------------------------------------------- */

/* "a[1]" and "a%5B1%5D" are exported as one node, so the holders of both keys compete for it. */
static enum fc_err find_holder(const struct fc_dcat_others *known, const char *iri,
                               struct fc_hash *best)
{
    struct fc_buf holds[2] = {{0}};
    const struct fc_span strict = fc_iri_strict(fc_span_str(iri), &holds[0]);
    const char *const keys[] = {iri, (const char *)strict.data,
                                (const char *)fc_iri_original(strict, &holds[1]).data};
    enum fc_err err = holds[0].failed || holds[1].failed ? FC_E_NOMEM : FC_E_MISSING;
    for (size_t i = 0; i < 3 && known->holder && (err == FC_OK || err == FC_E_MISSING); i++) {
        struct fc_hash holder;
        const enum fc_err found =
            i > 0 && keys[i] == iri ? FC_E_MISSING : known->holder(known->ctx, keys[i], &holder);
        if (found == FC_OK &&
            (err != FC_OK ||
             (known->members && fc_dcat_members_before(known->members, iri, &holder, best))))
            *best = holder;
        err = found == FC_E_MISSING ? err : found;
    }
    fc_buf_finish(&holds[0]);
    fc_buf_finish(&holds[1]);
    return err;
}

/* Whether only another participant may describe the node. */
static enum fc_err is_others(const struct fc_dcat_described *described, const char *iri,
                             const struct fc_hash *participant, bool *others)
{
    const struct fc_dcat_others *known = described->others;
    const struct fc_dcat_member *member =
        known->members ? fc_dcat_members_named(known->members, iri) : NULL;
    struct fc_hash holder = {{0}};
    *others = false;
    enum fc_err err = find_holder(known, iri, &holder);
    if (err == FC_OK)
        *others = !fc_hash_eq(&holder, participant);
    else if (err == FC_E_MISSING)
        *others = member && !fc_hash_eq(&member->id, participant);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Checksum of a node's statements, with blank nodes hashed by content: equal sums mean equal
 * statements. */
static uint64_t sum(const struct fc_rdf *rdf, fc_rdf_id id, unsigned depth)
{
    /* A fixed key is safe: a forced collision only drops the publisher's own statements. */
    static const uint64_t key[2] = {0x9e3779b97f4a7c15u, 0xd1b54a32d192ed03u};
    size_t count;
    const struct fc_rdf_triple *of = fc_rdf_of(rdf, id, &count);
    uint64_t all = count;
    for (size_t i = 0; i < count; i++) {
        struct fc_rdf_term o = fc_rdf_term(rdf, of[i].o);
        bool blank = o.kind == FC_RDF_BLANK;
        uint64_t said = blank && depth > 0 ? sum(rdf, of[i].o, depth - 1) : 0;
        said = fc_quick_hash_keyed(key, fc_rdf_term(rdf, of[i].p).text, said + o.kind);
        said = fc_quick_hash_keyed(key, blank ? fc_span("", 0) : o.text, said);
        said = fc_quick_hash_keyed(key, o.datatype, said);
        all += fc_quick_hash_keyed(key, o.language, said);
    }
    return all;
}

/* Decides whether the graph's description of a node is exported, and records it if so. */
static enum fc_err judge(struct fc_dcat_described *described, const struct fc_rdf *rdf,
                         fc_rdf_id id, const struct fc_hash *participant, bool *goes)
{
    enum { DEPTH = 4 };
    struct fc_span iri = fc_rdf_term(rdf, id).text;
    struct name name = name_of("", iri);
    struct source node = {.feed = fc_get_be64(participant->b), .said = sum(rdf, id, DEPTH)};
    const struct source *at = find(described, name);
    bool others = false;
    *goes = false;
    if (at && (described->once || at->said == node.said || at->feed != node.feed))
        return FC_OK;
    enum fc_err err = is_others(described, (const char *)iri.data, participant, &others);
    *goes = err == FC_OK && !others;
    return *goes ? note(described, name, node) : err;
}

/* -- filtering the graph ----------------------------------------------------------------------- */

struct leaving {
    const struct fc_rdf *rdf;
    uint8_t *stays; /* per term: whether its statements are kept */
};

static bool stays(void *ctx, const struct fc_rdf_triple *triple)
{
    const struct leaving *leaving = ctx;
    return leaving->stays[triple->s];
}

/* A blank node is removed with the last node that refers to it. */
static void follow(const struct leaving *leaving, const struct fc_rdf_triple *all, size_t count)
{
    for (bool more = true; more;) {
        more = false;
        for (size_t i = 0; i < count; i++) {
            if (!leaving->stays[all[i].s] || leaving->stays[all[i].o] ||
                fc_rdf_term(leaving->rdf, all[i].o).kind != FC_RDF_BLANK)
                continue;
            leaving->stays[all[i].o] = 1;
            more = true;
        }
    }
}

enum fc_err fc_dcat_described_take(struct fc_dcat_described *described, struct fc_rdf *rdf,
                                   const struct fc_hash *participant)
{
    size_t count, gone = 0;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    struct leaving leaving = {rdf, malloc(fc_rdf_term_count(rdf) + 1)};
    enum fc_err err = leaving.stays ? FC_OK : FC_E_NOMEM;
    for (fc_rdf_id i = 0; i < fc_rdf_term_count(rdf) && err == FC_OK; i++)
        leaving.stays[i] = 1;
    for (size_t i = 0; i < count && err == FC_OK; i++) /* except unreferenced ones */
        if (fc_rdf_term(rdf, all[i].o).kind == FC_RDF_BLANK)
            leaving.stays[all[i].o] = 0;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        bool goes;
        if ((i > 0 && all[i].s == all[i - 1].s) || fc_rdf_term(rdf, all[i].s).kind != FC_RDF_IRI)
            continue;
        err = judge(described, rdf, all[i].s, participant, &goes);
        leaving.stays[all[i].s] = goes;
        gone += !goes;
    }
    if (err == FC_OK && gone > 0) {
        follow(&leaving, all, count);
        fc_rdf_filter(rdf, stays, &leaving);
    }
    free(leaving.stays);
    return err;
}
