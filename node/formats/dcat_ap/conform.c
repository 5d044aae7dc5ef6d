#include "node/formats/dcat_ap/conform.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/formats/dcat_ap/values.h"
#include "store/rdf/graph/names.h"
#include "store/util/list.h"

/* A property or a class as the rules write it, "dct:title", and of which statements it is. */
struct name {
    const struct fc_rdf_prefix *prefix; /* NULL: it is in no namespace of theirs */
    const char *local;
    size_t prefix_len, len; /* len: of all, with the colon */
    size_t from, to;
};

struct conforming {
    struct fc_rdf *rdf;
    fc_rdf_id type; /* rdf:type */
    bool strict;    /* what does not fit goes */
    struct fc_dcat_conformed *done;
    uint8_t *gone;      /* of each statement there was at the start of a pass */
    struct name *names; /* the properties of the node at hand, and behind them its classes */
    size_t name_cap, property_count, class_count;
    struct fc_rdf_triple *added; /* once the pass is over: lookups need a sorted graph */
    size_t added_count;
    enum fc_err err;
};

static bool is_resource(const struct fc_rdf *rdf, fc_rdf_id id)
{
    return fc_rdf_has_type(rdf, id, FC_DCAT "Catalog") ||
           fc_rdf_has_type(rdf, id, FC_DCAT "Dataset") ||
           fc_rdf_has_type(rdf, id, FC_DCAT "DataService") ||
           fc_rdf_has_type(rdf, id, FC_DCAT "DatasetSeries");
}

/* Whether a value fits; or what takes its place. */
static enum fc_dcat_verdict judge(const struct conforming *c, const struct fc_dcat_rule *rule,
                                  fc_rdf_id object, struct fc_rdf_term *instead,
                                  char room[FC_DCAT_ROOM_BYTES])
{
    struct fc_rdf_term term = fc_rdf_term(c->rdf, object);
    if (rule->value == FC_DCAT_RESOURCE)
        return is_resource(c->rdf, object) ? FC_DCAT_FITS : FC_DCAT_UNFIT;
    return fc_dcat_value_fit(rule->value, &term, instead, room);
}

/* Names. */

static struct name name_of(const struct fc_rdf *rdf, fc_rdf_id id, size_t from, size_t to)
{
    size_t local;
    struct fc_span iri = fc_rdf_term(rdf, id).text;
    const struct fc_rdf_prefix *prefix = fc_rdf_prefix_of(iri, &local);
    if (!prefix)
        return (struct name){.prefix = NULL};
    size_t prefix_len = strlen(prefix->prefix);
    return (struct name){prefix,     (const char *)iri.data + local,
                         prefix_len, prefix_len + 1 + iri.len - local,
                         from,       to};
}

static bool is_called(const struct name *name, const struct fc_dcat_name *as, bool any_case)
{
    return name->len == as->len && as->text[name->prefix_len] == ':' &&
           (any_case ? strncasecmp : strncmp)(name->local, as->text + name->prefix_len + 1,
                                              as->len - name->prefix_len - 1) == 0 &&
           memcmp(name->prefix->prefix, as->text, name->prefix_len) == 0;
}

/* Of a node's statements [from, to). */
static bool name_all(struct conforming *c, size_t from, size_t to)
{
    size_t count, end;
    const struct fc_rdf_triple *all = fc_rdf_all(c->rdf, &count);
    if (!fc_reserve(c->names, c->name_cap, 2 * (to - from), 2))
        return false;
    c->property_count = c->class_count = 0;
    for (size_t i = from; i < to; i = end) {
        for (end = i + 1; end < to && all[end].p == all[i].p;)
            end++;
        struct name name = name_of(c->rdf, all[i].p, i, end);
        if (name.prefix)
            c->names[c->property_count++] = name;
    }
    for (size_t i = from; i < to; i++)
        if (all[i].p == c->type && fc_rdf_kind(c->rdf, all[i].o) == FC_RDF_IRI)
            c->names[c->property_count + c->class_count++] = name_of(c->rdf, all[i].o, i, i + 1);
    return true;
}

/* Whether the node is of a class. */
static bool has_class(const struct conforming *c, const struct fc_dcat_name *type)
{
    const struct name *classes = c->names + c->property_count;
    size_t i = 0;
    while (i < c->class_count && !(classes[i].prefix && is_called(&classes[i], type, false)))
        i++;
    return i < c->class_count;
}

/* The node's statements with a property: none if it has none. They may spell it in another case,
 * as in dcat:accessUrl. */
static struct name find_property(const struct conforming *c, const struct fc_dcat_name *property)
{
    struct name found = {.from = 0};
    for (size_t i = 0; i < c->property_count; i++)
        if (is_called(&c->names[i], property, found.to == 0))
            found = c->names[i];
    return found;
}

/* A pass over one node. */

static void drop(struct conforming *c, size_t index)
{
    if (!c->strict)
        return;
    if (!c->gone[index])
        c->done->dropped++;
    c->gone[index] = 1;
}

static enum fc_err add(struct conforming *c, fc_rdf_id s, fc_rdf_id p,
                       const struct fc_rdf_term *term)
{
    fc_rdf_id object;
    enum fc_err err = fc_rdf_intern(c->rdf, term, &object);
    if (err == FC_OK && !fc_list_room_of(c->added, c->added_count))
        return FC_E_NOMEM;
    if (err == FC_OK)
        c->added[c->added_count++] = (struct fc_rdf_triple){s, p, object};
    return err;
}

static void replace(struct conforming *c, size_t index, const struct fc_rdf_triple *triple,
                    const struct fc_rdf_term *instead)
{
    enum fc_err err = add(c, triple->s, triple->p, instead);
    if (err == FC_OK) {
        c->gone[index] = 1;
        c->done->retyped++;
    } else if (err == FC_E_FORMAT) {
        drop(c, index);
    } else {
        c->err = err;
    }
}

/* One rule over the node at hand; how many values fit. */
static unsigned apply(struct conforming *c, const struct fc_dcat_rule *rule)
{
    const struct name name = find_property(c, &rule->property);
    const bool misspelt = name.to > 0 && !is_called(&name, &rule->property, false);
    unsigned fit = 0;
    for (size_t i = name.from; i < name.to && c->err == FC_OK; i++) {
        size_t count;
        char room[FC_DCAT_ROOM_BYTES];
        struct fc_rdf_triple triple = fc_rdf_all(c->rdf, &count)[i];
        struct fc_rdf_term instead;
        if (c->gone[i])
            continue;
        enum fc_dcat_verdict verdict = judge(c, rule, triple.o, &instead, room);
        if (verdict == FC_DCAT_UNFIT || (c->strict && rule->max && fit == rule->max)) {
            drop(c, i);
            continue;
        }
        fit++;
        if (misspelt) {
            char full[FC_RDF_NAME_BYTES];
            const struct fc_rdf_term property =
                fc_rdf_iri(fc_rdf_full_name(rule->property.text, full, sizeof full));
            instead = verdict == FC_DCAT_REPLACED ? instead : fc_rdf_term(c->rdf, triple.o);
            c->err = fc_rdf_intern(c->rdf, &property, &triple.p);
        }
        if ((misspelt && c->err == FC_OK) || verdict == FC_DCAT_REPLACED ||
            (c->strict && verdict == FC_DCAT_SHORTENED))
            replace(c, i, &triple, &instead);
    }
    return fit;
}

/* What may stand in for a property that a class must have, the best first. */
static const struct {
    const char *property, *others[6];
} stand_ins[] = {
    {"dct:description",
     {"dct:abstract", "rdfs:comment", "skos:definition", "dct:title", "rdfs:label", "foaf:name"}},
    {"dct:title", {"rdfs:label", "skos:prefLabel", "foaf:name", "schema:name"}},
    {"dcat:accessURL", {"dcat:downloadURL", "dcat:landingPage"}},
};

/* Says all values of another property with this one; false: there are none that fit. */
static bool say_again(struct conforming *c, const struct fc_dcat_rule *rule, fc_rdf_id property,
                      const char *other, size_t from, size_t to)
{
    char name[FC_RDF_NAME_BYTES], room[FC_DCAT_ROOM_BYTES];
    const char *full = fc_rdf_full_name(other, name, sizeof name);
    bool any = false;
    for (size_t i = from; i < to && full && c->err == FC_OK; i++) {
        size_t count;
        struct fc_rdf_triple triple = fc_rdf_all(c->rdf, &count)[i];
        struct fc_rdf_term term = fc_rdf_term(c->rdf, triple.o), instead = term;
        if (!fc_rdf_is(c->rdf, triple.p, full) || term.text.len == 0 ||
            judge(c, rule, triple.o, &instead, room) == FC_DCAT_UNFIT)
            continue;
        enum fc_err err = add(c, triple.s, property, &instead);
        any = any || err == FC_OK;
        c->err = err == FC_E_FORMAT ? FC_OK : err;
    }
    return any;
}

/* A dataset that nothing names has its IRI for a name. */
static bool stand_in(struct conforming *c, const struct fc_dcat_rule *rule, fc_rdf_id subject,
                     size_t from, size_t to)
{
    char name[FC_RDF_NAME_BYTES];
    const char *full = fc_rdf_full_name(rule->property.text, name, sizeof name);
    struct fc_rdf_term term = fc_rdf_iri(full ? full : ""), iri = fc_rdf_term(c->rdf, subject);
    fc_rdf_id property;
    size_t row = 0;
    bool stands = false;
    while (row < sizeof stand_ins / sizeof stand_ins[0] &&
           strcmp(stand_ins[row].property, rule->property.text) != 0)
        row++;
    if (row == sizeof stand_ins / sizeof stand_ins[0])
        return false;
    c->err = fc_rdf_intern(c->rdf, &term, &property);
    for (size_t i = 0; i < 6 && stand_ins[row].others[i] && !stands && c->err == FC_OK; i++)
        stands = say_again(c, rule, property, stand_ins[row].others[i], from, to);
    if (!stands && c->err == FC_OK && rule->value == FC_DCAT_LITERAL && iri.kind == FC_RDF_IRI &&
        is_resource(c->rdf, subject)) {
        iri.kind = FC_RDF_LITERAL;
        c->err = add(c, subject, property, &iri);
        stands = true;
    }
    c->done->stood_in += stands;
    return stands;
}

static void demote(struct conforming *c, size_t from, size_t to, const char *type)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(c->rdf, &count);
    if (!c->strict)
        return;
    for (size_t i = from; i < to; i++)
        if (fc_rdf_is(c->rdf, all[i].p, FC_RDF_TYPE) && fc_rdf_is(c->rdf, all[i].o, type))
            c->gone[i] = 1;
    c->done->demoted++;
}

static bool is_same(const struct fc_dcat_name *a, const struct fc_dcat_name *b)
{
    return a->len == b->len && (a->text == b->text || memcmp(a->text, b->text, a->len) == 0);
}

static void conform_node(struct conforming *c, size_t from, size_t to)
{
    const struct fc_dcat_rule *rule;
    size_t count;
    fc_rdf_id subject = fc_rdf_all(c->rdf, &count)[from].s;
    if (!name_all(c, from, to)) {
        c->err = FC_E_NOMEM;
        return;
    }
    for (size_t i = 0; (rule = fc_dcat_rule_at(i)) && c->err == FC_OK;) {
        const struct fc_dcat_name *type = &rule->type;
        bool is = has_class(c, type), lacks = false;
        for (; (rule = fc_dcat_rule_at(i)) && is_same(&rule->type, type); i++)
            if (is && apply(c, rule) < rule->min && !stand_in(c, rule, subject, from, to))
                lacks = true;
        char name[FC_RDF_NAME_BYTES];
        const char *full = lacks ? fc_rdf_full_name(type->text, name, sizeof name) : NULL;
        if (full)
            demote(c, from, to, full);
    }
}

struct keeping {
    const uint8_t *gone;
    size_t count, at;
};
static bool keep(void *ctx, const struct fc_rdf_triple *triple)
{
    struct keeping *keeping = ctx;
    (void)triple;
    size_t at = keeping->at++;
    return at >= keeping->count || !keeping->gone[at];
}

/* Over all nodes once. What a node is may change through it, and with that what its neighbours
 * are taken for. */
static enum fc_err pass(struct conforming *c)
{
    size_t count, grown, to;
    fc_rdf_all(c->rdf, &count);
    c->type = fc_rdf_find_iri(c->rdf, FC_RDF_TYPE);
    c->gone = calloc(count + 1, 1);
    if (!c->gone)
        return FC_E_NOMEM;
    for (size_t from = 0; from < count && c->err == FC_OK; from = to) {
        fc_rdf_id subject = fc_rdf_all(c->rdf, &grown)[from].s;
        for (to = from; to < count && fc_rdf_all(c->rdf, &grown)[to].s == subject;)
            to++;
        conform_node(c, from, to);
    }
    struct keeping keeping = {c->gone, count, 0};
    fc_rdf_filter(c->rdf, keep, &keeping);
    for (size_t i = 0; i < c->added_count && c->err == FC_OK; i++)
        c->err = fc_rdf_add_ids(c->rdf, c->added[i].s, c->added[i].p, c->added[i].o);
    fc_rdf_sort(c->rdf);
    free(c->added);
    free(c->names);
    free(c->gone);
    return c->err;
}

static enum fc_err go_over(struct fc_rdf *rdf, bool strict, struct fc_dcat_conformed *done)
{
    enum { PASSES_MAX = 8 };
    enum fc_err err = FC_OK;
    uint64_t before = UINT64_MAX;
    for (int i = 0; i < PASSES_MAX && err == FC_OK; i++) {
        if (done->retyped + done->dropped + done->demoted + done->stood_in == before)
            break;
        before = done->retyped + done->dropped + done->demoted + done->stood_in;
        struct conforming c = {.rdf = rdf, .strict = strict, .done = done};
        err = pass(&c);
    }
    return err;
}

enum fc_err fc_dcat_tidy(struct fc_rdf *rdf, struct fc_dcat_conformed *done)
{
    return go_over(rdf, false, done);
}

enum fc_err fc_dcat_conform(struct fc_rdf *rdf, struct fc_dcat_conformed *done)
{
    return go_over(rdf, true, done);
}
