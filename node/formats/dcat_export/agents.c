#include "node/formats/dcat_export/agents.h"

#include <stdio.h>

#include "node/formats/dcat_export/entry.h"
#include "store/rdf/graph/names.h"

static bool names_agent(const struct fc_rdf *rdf, fc_rdf_id property)
{
    static const char *const links[] = {FC_DCT "publisher",
                                        FC_DCT "creator",
                                        FC_DCT "contributor",
                                        FC_DCT "rightsHolder",
                                        FC_DCAT "contactPoint",
                                        FC_PROV "agent",
                                        NULL};
    return fc_span_is_one_of(fc_rdf_term(rdf, property).text, links);
}

struct adding {
    struct fc_rdf *rdf;
    struct fc_dcat_described *described;
    const struct fc_dcat_others *others;
    const struct fc_contexts *contexts;
    unsigned count;
};

/* Copies a node and the blank nodes reachable from it, which get new labels. */
struct copying {
    const struct fc_rdf *from;
    struct fc_rdf *to;
    unsigned number;
};

static struct fc_rdf_term renamed(const struct copying *copying, fc_rdf_id id, char label[96])
{
    struct fc_rdf_term term = fc_rdf_term(copying->from, id);
    if (term.kind != FC_RDF_BLANK)
        return term;
    snprintf(label, 96, "agent%u-%u", copying->number, (unsigned)id);
    return fc_rdf_blank(label);
}

static enum fc_err copy(const struct copying *copying, fc_rdf_id id, unsigned depth)
{
    size_t count;
    const struct fc_rdf_triple *of = fc_rdf_of(copying->from, id, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        char subject[96], object[96];
        struct fc_rdf_term s = renamed(copying, id, subject);
        struct fc_rdf_term p = fc_rdf_term(copying->from, of[i].p);
        struct fc_rdf_term o = renamed(copying, of[i].o, object);
        err = fc_rdf_add(copying->to, &s, &p, &o);
        if (err == FC_OK && o.kind == FC_RDF_BLANK && depth > 0)
            err = copy(copying, of[i].o, depth - 1);
    }
    return err;
}

static enum fc_err copy_agent(struct adding *adding, const struct fc_rdf *from, const char *iri,
                              struct fc_rdf *to)
{
    enum { DEPTH = 8 };
    bool record;
    fc_rdf_id id = fc_rdf_find_iri(from, iri);
    struct copying copying = {from, to, adding->count++};
    /* A resource listed in a catalogue is never an agent, even if it is used as one. */
    return id == FC_RDF_NONE || fc_dcat_entry_listed(from, id, &record) ? FC_OK
                                                                        : copy(&copying, id, DEPTH);
}

/* Adds to `agent` what an entry says about it. */
static enum fc_err read_from(struct adding *adding, const struct fc_hash *participant,
                             struct fc_span key, const char *iri, struct fc_rdf *agent)
{
    struct fc_buf content = {0};
    struct fc_rdf *whole = NULL;
    struct fc_contexts contexts = *adding->contexts;
    enum fc_err err = contexts.entry(contexts.ctx, participant, key, &content);
    if (err == FC_OK)
        err = fc_rdf_create(&whole);
    if (err == FC_OK) {
        const struct fc_dcat_entry entry = {.key = key, .content = fc_buf_span(&content)};
        contexts.publisher = *participant;
        err = fc_dcat_entry_describe(whole, &entry, &contexts);
    }
    if (err == FC_OK) {
        fc_rdf_sort(whole);
        err = copy_agent(adding, whole, iri, agent);
    }
    fc_rdf_destroy(whole);
    fc_buf_finish(&content);
    return err == FC_E_MISSING || err == FC_E_WITHHELD ? FC_OK : err;
}

struct choosing {
    struct adding *adding;
    const char *iri;
    struct fc_rdf **best;
    struct fc_hash *participant;
    bool any;
};

/* The participant that has this IRI comes first, then the one that refers to it. */
static bool is_better(const struct choosing *choosing, const struct fc_hash *participant)
{
    struct fc_dcat_members *members = choosing->adding->others->members;
    const struct fc_dcat_member *owner =
        members ? fc_dcat_members_named(members, choosing->iri) : NULL;
    const struct fc_hash *referrer = &choosing->adding->contexts->publisher;
    if (owner && !fc_hash_eq(&owner->id, participant))
        return false;
    if (!choosing->any)
        return true;
    if (fc_hash_eq(choosing->participant, participant) ||
        fc_hash_eq(choosing->participant, referrer))
        return false;
    return fc_hash_eq(participant, referrer) ||
           (members &&
            fc_dcat_members_before(members, choosing->iri, participant, choosing->participant));
}

/* Not every credential about an agent names it. */
static enum fc_err consider(void *ctx, const struct fc_hash *participant, struct fc_span key)
{
    struct choosing *choosing = ctx;
    struct fc_rdf *agent = NULL;
    size_t count = 0;
    if (!is_better(choosing, participant))
        return FC_OK;
    enum fc_err err = fc_rdf_create(&agent);
    if (err == FC_OK)
        err = read_from(choosing->adding, participant, key, choosing->iri, agent);
    if (err == FC_OK)
        fc_rdf_all(agent, &count);
    fc_rdf_destroy(count > 0 ? *choosing->best : agent);
    if (count > 0) {
        *choosing->best = agent;
        *choosing->participant = *participant;
        choosing->any = true;
    }
    return err;
}

/* Reads the agent's own entry, or else a credential about it, if there is one. */
static enum fc_err read_entry(struct adding *adding, const char *iri, struct fc_rdf **agent,
                              struct fc_hash *participant)
{
    const struct fc_dcat_others *others = adding->others;
    struct choosing choosing = {adding, iri, agent, participant, false};
    if (!others->holder || !adding->contexts->entry)
        return FC_OK;
    enum fc_err err = others->holder(others->ctx, iri, participant);
    if (err == FC_OK)
        return read_from(adding, participant, fc_span_str(iri), iri, *agent);
    if (err == FC_E_MISSING && others->about)
        err = others->about(others->ctx, iri, consider, &choosing);
    return err == FC_E_MISSING || err == FC_E_WITHHELD ? FC_OK : err;
}

static enum fc_err read_certificate(const struct adding *adding, const char *iri,
                                    struct fc_rdf *agent, struct fc_hash *participant)
{
    const struct fc_dcat_member *member =
        adding->others->members ? fc_dcat_members_named(adding->others->members, iri) : NULL;
    if (!member)
        return FC_OK;
    *participant = member->id;
    enum fc_err err = fc_dcat_say_iri(agent, iri, FC_RDF_TYPE, FC_FOAF "Agent");
    return err == FC_OK
               ? fc_dcat_say_text(agent, iri, FC_FOAF "name", fc_span_str(member->name), NULL, NULL)
               : err;
}

static enum fc_err add_agent(struct adding *adding, const char *iri)
{
    struct fc_rdf *agent = NULL;
    struct fc_hash participant = {{0}};
    size_t count = 0;
    enum fc_err err = fc_rdf_create(&agent);
    if (err == FC_OK)
        err = read_entry(adding, iri, &agent, &participant);
    if (err == FC_OK)
        fc_rdf_all(agent, &count);
    if (err == FC_OK && count == 0)
        err = read_certificate(adding, iri, agent, &participant);
    if (err == FC_OK) {
        fc_rdf_sort(agent);
        err = fc_dcat_described_take(adding->described, agent, &participant);
    }
    const struct fc_rdf_triple *all = err == FC_OK ? fc_rdf_all(agent, &count) : NULL;
    for (size_t i = 0; all && i < count && err == FC_OK; i++) {
        struct fc_rdf_term s = fc_rdf_term(agent, all[i].s), p = fc_rdf_term(agent, all[i].p);
        struct fc_rdf_term o = fc_rdf_term(agent, all[i].o);
        err = fc_rdf_add(adding->rdf, &s, &p, &o);
    }
    fc_rdf_destroy(agent);
    return err;
}

enum fc_err fc_dcat_agents_add(struct fc_rdf *rdf, struct fc_dcat_described *described,
                               const struct fc_dcat_others *others,
                               const struct fc_contexts *contexts)
{
    struct adding adding = {rdf, described, others, contexts, 0};
    size_t count;
    fc_rdf_all(rdf, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        size_t now;
        struct fc_rdf_triple triple = fc_rdf_all(rdf, &now)[i];
        struct fc_rdf_term agent = fc_rdf_term(rdf, triple.o);
        const char *iri = (const char *)agent.text.data;
        bool first = false;
        if (agent.kind == FC_RDF_IRI && names_agent(rdf, triple.p) &&
            !fc_dcat_described_has(described, iri))
            err = fc_dcat_described_first(described, "agent ", iri, &first);
        if (err == FC_OK && first)
            err = add_agent(&adding, iri);
    }
    fc_rdf_sort(rdf);
    return err;
}
