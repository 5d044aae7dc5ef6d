/* An entry often gives only its publisher's IRI, but DCAT-AP requires a name. For each such agent,
 * a small separate graph is built from the first source that exists: the entry with the agent's IRI
 * as its key, the best credential about that IRI, or the certificate of the participant with that
 * URL. The graph passes the usual check of who may describe a node (described.h), and is then
 * merged into the entry's. */
#include "node/formats/dcat_export/agents.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/formats/dcat_export/entry.h"
#include "store/rdf/graph/names.h"

enum { LABEL_BYTES = 96 };

static bool is_agent_property(const struct fc_rdf *rdf, fc_rdf_id property)
{
    static const char *const links[] = {FC_DCT "publisher",
                                        FC_DCT "creator",
                                        FC_DCT "contributor",
                                        FC_DCT "rightsHolder",
                                        FC_DCAT "contactPoint",
                                        FC_PROV "agent",
                                        nullptr};
    return fc_span_is_one_of(fc_rdf_term(rdf, property).text, links);
}

struct agent_adder {
    struct fc_rdf *rdf;                  /* the graph of the entry that is being exported */
    struct fc_dcat_described *described; /* the nodes that the export has described so far */
    const struct fc_dcat_others *others; /* finds participants and other entries */
    /* Its callback `entry` loads another entry's content. Its `publisher` is the participant whose
     * entry is being exported. */
    const struct fc_contexts *contexts;
    unsigned count; /* copies made so far */
};

/* Copies a node and the blank nodes reachable from it, which get new labels. */
struct copier {
    const struct fc_rdf *from;
    struct fc_rdf *to;
    unsigned number; /* makes this copy's labels unique */
    uint8_t *levels; /* per term: 1 + the greatest `depth` that it was copied with, or 0 */
};

static struct fc_rdf_term relabel_term(const struct copier *copier, fc_rdf_id id,
                                       char label[LABEL_BYTES])
{
    struct fc_rdf_term term = fc_rdf_term(copier->from, id);
    if (term.kind != FC_RDF_BLANK)
        return term;
    snprintf(label, LABEL_BYTES, "agent%u-%u", copier->number, (unsigned)id);
    return fc_rdf_blank(label);
}

/* Copies a node's statements, and those of the blank nodes up to `depth` links below it. */
static enum fc_err copy_node(const struct copier *copier, fc_rdf_id id, unsigned depth)
{
    /* Copy a node again only if more levels remain than last time. This also ends cycles. */
    if (copier->levels[id] > depth)
        return FC_OK;
    copier->levels[id] = (uint8_t)(depth + 1);

    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_of(copier->from, id, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        char subject_label[LABEL_BYTES], object_label[LABEL_BYTES];
        struct fc_rdf_term s = relabel_term(copier, id, subject_label);
        struct fc_rdf_term p = fc_rdf_term(copier->from, triples[i].p);
        struct fc_rdf_term o = relabel_term(copier, triples[i].o, object_label);
        err = fc_rdf_add(copier->to, &s, &p, &o);
        if (err == FC_OK && o.kind == FC_RDF_BLANK && depth > 0)
            err = copy_node(copier, triples[i].o, depth - 1);
    }
    return err;
}

static enum fc_err copy_agent(struct agent_adder *adder, const struct fc_rdf *from, const char *iri,
                              struct fc_rdf *to)
{
    enum { DEPTH = 8 };
    bool record;
    fc_rdf_id id = fc_rdf_find_iri(from, iri);
    struct copier copier = {from, to, adder->count++, nullptr};
    /* A dataset, service or other resource that a catalogue would list is never an agent, even if
     * it is used as one. `record` is not needed. */
    if (id == FC_RDF_NONE || fc_dcat_entry_listed(from, id, &record))
        return FC_OK;
    copier.levels = calloc(fc_rdf_term_count(from), sizeof *copier.levels);
    if (!copier.levels)
        return FC_E_NOMEM;
    const enum fc_err err = copy_node(&copier, id, DEPTH);
    free(copier.levels);
    return err;
}

/* Adds an entry's statements about `iri` to the graph `agent`. An unavailable entry adds
 * nothing. */
static enum fc_err read_agent_from(struct agent_adder *adder, const struct fc_hash *participant,
                                   struct fc_span key, const char *iri, struct fc_rdf *agent)
{
    struct fc_buf content = {};
    struct fc_rdf *entry_graph = nullptr;
    struct fc_contexts contexts = *adder->contexts;
    enum fc_err err = contexts.entry(contexts.ctx, participant, key, &content);
    if (err == FC_OK)
        err = fc_rdf_create(&entry_graph);
    if (err == FC_OK) {
        const struct fc_dcat_entry entry = {.key = key, .content = fc_buf_span(&content)};
        contexts.publisher = *participant;
        err = fc_dcat_entry_describe(entry_graph, &entry, &contexts);
    }
    if (err == FC_OK) {
        fc_rdf_sort(entry_graph);
        err = copy_agent(adder, entry_graph, iri, agent);
    }
    fc_rdf_destroy(entry_graph);
    fc_buf_finish(&content);
    return err == FC_E_MISSING || err == FC_E_WITHHELD ? FC_OK : err;
}

/* The search for the best credential about an agent. */
struct credential_search {
    struct agent_adder *adder;
    const char *iri;
    struct fc_rdf **best;        /* the best description so far */
    struct fc_hash *participant; /* who published it */
    bool found;
};

/* Whether a participant's credential beats the best so far. If a certificate has the agent's IRI,
 * only that participant counts. Otherwise the participant that refers to the agent comes first, and
 * then the usual precedence applies. */
static bool is_better(const struct credential_search *search, const struct fc_hash *participant)
{
    struct fc_dcat_members *members = search->adder->others->members;
    const struct fc_dcat_member *owner =
        members ? fc_dcat_members_find_by_url(members, search->iri) : nullptr;
    const struct fc_hash *referrer = &search->adder->contexts->publisher;
    if (owner && !fc_hash_eq(&owner->id, participant))
        return false;
    if (!search->found)
        return true;
    /* Keep the best so far if it is from the same participant, or from the referrer. */
    if (fc_hash_eq(search->participant, participant) || fc_hash_eq(search->participant, referrer))
        return false;
    return fc_hash_eq(participant, referrer) ||
           (members &&
            fc_dcat_members_before(members, search->iri, participant, search->participant));
}

/* Makes a credential the best one if it has precedence and yields any statements about the agent. A
 * credential that lacks the agent's name may yield none. */
static enum fc_err consider_credential(void *ctx, const struct fc_hash *participant,
                                       struct fc_span key)
{
    struct credential_search *search = ctx;
    struct fc_rdf *agent = nullptr;
    size_t count = 0;
    if (!is_better(search, participant))
        return FC_OK;
    enum fc_err err = fc_rdf_create(&agent);
    if (err == FC_OK)
        err = read_agent_from(search->adder, participant, key, search->iri, agent);
    if (err == FC_OK)
        fc_rdf_all(agent, &count);
    if (count == 0) {
        fc_rdf_destroy(agent);
        return err;
    }
    fc_rdf_destroy(*search->best);
    *search->best = agent;
    *search->participant = *participant;
    search->found = true;
    return err;
}

/* Reads the agent's own entry, or else a credential about it, if there is one. Sets `*participant`
 * to its publisher, and may replace the graph `*agent`. */
static enum fc_err read_entry(struct agent_adder *adder, const char *iri, struct fc_rdf **agent,
                              struct fc_hash *participant)
{
    const struct fc_dcat_others *others = adder->others;
    struct credential_search search = {adder, iri, agent, participant, false};
    if (!others->holder || !adder->contexts->entry)
        return FC_OK;
    /* `holder` finds the participant whose entry has this key. `about` visits the entries, such as
     * credentials, that have the IRI as their subject. */
    enum fc_err err = others->holder(others->ctx, iri, participant);
    if (err == FC_OK)
        return read_agent_from(adder, participant, fc_span_str(iri), iri, *agent);
    if (err == FC_E_MISSING && others->about)
        err = others->about(others->ctx, iri, consider_credential, &search);
    return err == FC_E_MISSING || err == FC_E_WITHHELD ? FC_OK : err;
}

/* Describes the agent by the name in its certificate, if it is a participant. */
static enum fc_err read_certificate(const struct agent_adder *adder, const char *iri,
                                    struct fc_rdf *agent, struct fc_hash *participant)
{
    const struct fc_dcat_member *member =
        adder->others->members ? fc_dcat_members_find_by_url(adder->others->members, iri) : nullptr;
    if (!member)
        return FC_OK;
    *participant = member->id;
    enum fc_err err = fc_dcat_say_iri(agent, iri, FC_RDF_TYPE, FC_FOAF "Agent");
    if (err != FC_OK)
        return err;
    return fc_dcat_say_text(agent, iri, FC_FOAF "name", fc_span_str(member->name), nullptr,
                            nullptr);
}

static enum fc_err add_agent(struct agent_adder *adder, const char *iri)
{
    struct fc_rdf *agent = nullptr;
    struct fc_hash participant = {{0}};
    size_t count = 0;
    enum fc_err err = fc_rdf_create(&agent);
    if (err == FC_OK)
        err = read_entry(adder, iri, &agent, &participant);
    if (err == FC_OK)
        fc_rdf_all(agent, &count);
    if (err == FC_OK && count == 0)
        err = read_certificate(adder, iri, agent, &participant);
    if (err == FC_OK) {
        fc_rdf_sort(agent);
        /* Drop the statements that this participant has no authority to make. */
        err = fc_dcat_described_take(adder->described, agent, fc_span_str(iri), &participant);
    }

    /* Merge what remains into the entry's graph. */
    const struct fc_rdf_triple *triples = err == FC_OK ? fc_rdf_all(agent, &count) : nullptr;
    for (size_t i = 0; triples && i < count && err == FC_OK; i++) {
        struct fc_rdf_term s = fc_rdf_term(agent, triples[i].s),
                           p = fc_rdf_term(agent, triples[i].p);
        struct fc_rdf_term o = fc_rdf_term(agent, triples[i].o);
        err = fc_rdf_add(adder->rdf, &s, &p, &o);
    }
    fc_rdf_destroy(agent);
    return err;
}

enum fc_err fc_dcat_agents_add(struct fc_rdf *rdf, struct fc_dcat_described *described,
                               const struct fc_dcat_others *others,
                               const struct fc_contexts *contexts)
{
    struct agent_adder adder = {rdf, described, others, contexts, 0};
    size_t count;
    fc_rdf_all(rdf, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        size_t current_count;
        /* Adding an agent may move the triples, so get the array each time. */
        struct fc_rdf_triple triple = fc_rdf_all(rdf, &current_count)[i];
        struct fc_rdf_term agent = fc_rdf_term(rdf, triple.o);
        const char *iri = (const char *)agent.text.data;
        bool first = false;
        /* Look each agent up only once in an export, even if nothing is found. The set "agent "
         * remembers the attempts. */
        if (agent.kind == FC_RDF_IRI && is_agent_property(rdf, triple.p) &&
            !fc_dcat_described_has(described, iri))
            err = fc_dcat_described_first(described, "agent ", iri, &first);
        if (err == FC_OK && first)
            err = add_agent(&adder, iri);
    }
    fc_rdf_sort(rdf);
    return err;
}
