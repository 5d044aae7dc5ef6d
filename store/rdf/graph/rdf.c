#include "store/rdf/graph/rdf.h"

#include <stdlib.h>

#include "store/rdf/graph/internal.h"
#include "store/util/os/spill.h"

struct fc_rdf_term fc_rdf_iri(const char *iri)
{
    return (struct fc_rdf_term){.kind = FC_RDF_IRI, .text = fc_span_str(iri)};
}

struct fc_rdf_term fc_rdf_blank(const char *label)
{
    return (struct fc_rdf_term){.kind = FC_RDF_BLANK, .text = fc_span_str(label)};
}

enum fc_err fc_rdf_create_part(const struct fc_rdf *whole, struct fc_rdf **part)
{
    *part = calloc(1, sizeof **part);
    enum fc_err err =
        *part ? fc_rdf_terms_init(&(*part)->terms, whole ? &whole->terms : NULL) : FC_E_NOMEM;
    if (err != FC_OK) {
        fc_rdf_destroy(*part);
        *part = NULL;
    }
    return err;
}

enum fc_err fc_rdf_create(struct fc_rdf **out)
{
    return fc_rdf_create_part(NULL, out);
}

void fc_rdf_destroy(struct fc_rdf *rdf)
{
    if (!rdf)
        return;
    fc_rdf_terms_finish(&rdf->terms);
    fc_spill_free(rdf->triples, rdf->triple_cap * sizeof *rdf->triples);
    fc_spill_free(rdf->named, rdf->named_cap * sizeof *rdf->named);
    fc_spill_free(rdf->starts, rdf->start_count * sizeof *rdf->starts);
    free(rdf);
}

enum fc_err fc_rdf_empty(struct fc_rdf *part)
{
    part->triple_count = part->named_count = part->placed = 0;
    return fc_rdf_terms_empty(&part->terms);
}

enum fc_err fc_rdf_borrow(struct fc_rdf *part, const struct fc_rdf *whole,
                          const struct fc_rdf_triple *triple)
{
    fc_rdf_id s, p, o;
    enum fc_err err = fc_rdf_terms_borrow(&part->terms, whole->terms.list[triple->s], &s);
    if (err == FC_OK)
        err = fc_rdf_terms_borrow(&part->terms, whole->terms.list[triple->p], &p);
    if (err == FC_OK)
        err = fc_rdf_terms_borrow(&part->terms, whole->terms.list[triple->o], &o);
    return err == FC_OK ? fc_rdf_add_ids(part, s, p, o) : err;
}

/* Terms. */

int fc_rdf_term_cmp(const struct fc_rdf_term *a, const struct fc_rdf_term *b)
{
    int order = (a->kind > b->kind) - (a->kind < b->kind);
    if (order == 0)
        order = fc_span_cmp(a->text, b->text);
    if (order == 0)
        order = fc_span_cmp(a->datatype, b->datatype);
    return order ? order : fc_span_cmp(a->language, b->language);
}

void fc_rdf_bound_text(struct fc_rdf *rdf, uint64_t bytes)
{
    rdf->terms.text_left = bytes;
}

void fc_rdf_expect(struct fc_rdf *rdf, size_t text_bytes)
{
    enum { BYTES_EACH = 40 }; /* of a statement, in the shortest of usual texts */
    text_bytes = text_bytes < FC_SPILL_BYTES ? text_bytes : FC_SPILL_BYTES;
    fc_spill_expect(rdf->triples, rdf->triple_count + text_bytes / BYTES_EACH, rdf->triple_cap);
    fc_rdf_terms_expect(&rdf->terms, text_bytes);
}

void fc_rdf_trust_text(struct fc_rdf *rdf, struct fc_span bytes)
{
    rdf->terms.trusted = bytes;
}

uint32_t fc_rdf_next_document(struct fc_rdf *rdf)
{
    return rdf->documents++;
}

enum fc_err fc_rdf_intern_iri(struct fc_rdf *rdf, const char *iri, fc_rdf_id *id)
{
    struct fc_rdf_term term = fc_rdf_iri(iri);
    return fc_rdf_recall(rdf, term.text, id) ? FC_OK : fc_rdf_intern(rdf, &term, id);
}

fc_rdf_id fc_rdf_find_iri(const struct fc_rdf *rdf, const char *iri)
{
    struct fc_rdf_term term = fc_rdf_iri(iri);
    return fc_rdf_find(rdf, &term);
}

struct fc_rdf_term fc_rdf_term(const struct fc_rdf *rdf, fc_rdf_id id)
{
    return fc_rdf_held_view(rdf->terms.list[id]);
}

enum fc_rdf_kind fc_rdf_kind(const struct fc_rdf *rdf, fc_rdf_id id)
{
    return rdf->terms.list[id]->kind;
}

uint32_t fc_rdf_term_count(const struct fc_rdf *rdf)
{
    return rdf->terms.count;
}

bool fc_rdf_is(const struct fc_rdf *rdf, fc_rdf_id id, const char *iri)
{
    if (id == FC_RDF_NONE)
        return false;
    struct fc_rdf_term term = fc_rdf_held_view(rdf->terms.list[id]);
    return term.kind == FC_RDF_IRI && fc_span_eq(term.text, fc_span_str(iri));
}

/* Statements. */

enum fc_err fc_rdf_add_in(struct fc_rdf *rdf, fc_rdf_id graph, fc_rdf_id s, fc_rdf_id p,
                          fc_rdf_id o)
{
    const struct fc_rdf_triple triple = {s, p, o};
    if (rdf->terms.list[s]->kind == FC_RDF_LITERAL || rdf->terms.list[p]->kind != FC_RDF_IRI ||
        (graph != FC_RDF_NONE && rdf->terms.list[graph]->kind == FC_RDF_LITERAL))
        return FC_E_FORMAT;
    if (graph == FC_RDF_NONE) {
        if (!fc_spill_room(rdf->triples, rdf->triple_count, rdf->triple_cap))
            return FC_E_NOMEM;
        rdf->triples[rdf->triple_count++] = triple;
    } else {
        if (!fc_spill_room(rdf->named, rdf->named_count, rdf->named_cap))
            return FC_E_NOMEM;
        rdf->named[rdf->named_count++] = (struct fc_rdf_quad){triple, graph};
    }
    return FC_OK;
}

enum fc_err fc_rdf_add_ids(struct fc_rdf *rdf, fc_rdf_id s, fc_rdf_id p, fc_rdf_id o)
{
    return fc_rdf_add_in(rdf, FC_RDF_NONE, s, p, o);
}

enum fc_err fc_rdf_add(struct fc_rdf *rdf, const struct fc_rdf_term *s, const struct fc_rdf_term *p,
                       const struct fc_rdf_term *o)
{
    fc_rdf_id ids[3];
    enum fc_err err = fc_rdf_intern(rdf, s, &ids[0]);
    if (err == FC_OK)
        err = fc_rdf_intern(rdf, p, &ids[1]);
    if (err == FC_OK)
        err = fc_rdf_intern(rdf, o, &ids[2]);
    return err == FC_OK ? fc_rdf_add_ids(rdf, ids[0], ids[1], ids[2]) : err;
}

const struct fc_rdf_triple *fc_rdf_all(const struct fc_rdf *rdf, size_t *count)
{
    *count = rdf->triple_count;
    return rdf->triples;
}

const struct fc_rdf_quad *fc_rdf_named(const struct fc_rdf *rdf, size_t *count)
{
    *count = rdf->named_count;
    return rdf->named;
}

enum fc_err fc_rdf_join_graphs(struct fc_rdf *rdf)
{
    for (; rdf->named_count > 0; rdf->named_count--) {
        if (!fc_spill_room(rdf->triples, rdf->triple_count, rdf->triple_cap))
            return FC_E_NOMEM;
        rdf->triples[rdf->triple_count++] = rdf->named[rdf->named_count - 1].triple;
    }
    return FC_OK;
}

static void rename_one(const fc_rdf_id *names, fc_rdf_id *id)
{
    *id = names[*id] == FC_RDF_NONE ? *id : names[*id];
}

void fc_rdf_rename(struct fc_rdf *rdf, const fc_rdf_id *names)
{
    for (size_t i = 0; i < rdf->triple_count; i++) {
        rename_one(names, &rdf->triples[i].s);
        rename_one(names, &rdf->triples[i].o);
    }
    for (size_t i = 0; i < rdf->named_count; i++) {
        rename_one(names, &rdf->named[i].triple.s);
        rename_one(names, &rdf->named[i].triple.o);
        rename_one(names, &rdf->named[i].graph);
    }
}

enum fc_err fc_rdf_renumber(struct fc_rdf *rdf)
{
    size_t chosen_bytes = (rdf->terms.count + 1) * sizeof(struct fc_rdf_held *);
    size_t number_bytes = (rdf->terms.count + 1) * sizeof(fc_rdf_id);
    struct fc_rdf_held **chosen = fc_spill_alloc(chosen_bytes);
    fc_rdf_id *numbers = fc_spill_alloc(number_bytes), count = 0; /* and 1; 0: none yet */
    for (size_t i = 0; i < rdf->triple_count && chosen && numbers; i++) {
        fc_rdf_id *ids[] = {&rdf->triples[i].s, &rdf->triples[i].p, &rdf->triples[i].o};
        for (size_t k = 0; k < 3; k++) {
            fc_rdf_id *number = &numbers[*ids[k]];
            if (*number == 0) {
                chosen[count] = rdf->terms.list[*ids[k]];
                *number = ++count;
            }
            *ids[k] = *number - 1;
        }
    }
    if (chosen && numbers)
        fc_rdf_terms_choose(&rdf->terms, chosen, count);
    fc_spill_free(chosen, chosen_bytes);
    fc_spill_free(numbers, number_bytes);
    return chosen && numbers ? FC_OK : FC_E_NOMEM;
}

/* A stored term is contiguous from its kind to the end of its strings. That excludes its hash,
 * which is keyed differently in each table. */
static struct fc_span held_bytes(const struct fc_rdf_held *held)
{
    const uint8_t *begin = (const uint8_t *)&held->kind;
    if (held->kind == FC_RDF_BLANK)
        return fc_span(begin, sizeof held->kind);
    const char *end = held->texts + held->text_len + 1 + held->extra_len + 1;
    return fc_span(begin, (size_t)((const uint8_t *)end - begin));
}

struct fc_hash fc_rdf_fingerprint(const struct fc_rdf *rdf)
{
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.rdf.1");
    fc_hasher_add(&hasher, fc_span(&rdf->triple_count, sizeof rdf->triple_count));
    fc_hasher_add(&hasher, fc_span(rdf->triples, rdf->triple_count * sizeof *rdf->triples));
    for (size_t i = 0; i < rdf->terms.count; i++)
        fc_hasher_add(&hasher, held_bytes(rdf->terms.list[i]));
    return fc_hasher_end(&hasher);
}
