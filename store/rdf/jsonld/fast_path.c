/* Fast path: emits statements directly from the JSON, without building the expanded form, for plain
 * nodes (most are). Unusual values in them, and all other objects, are expanded normally. Both
 * paths give the same statements in the same order. */
#include "store/rdf/jsonld/object.h"
#include "store/rdf/jsonld/reader.h"

enum { MEMBERS_MAX = 64 }; /* of a plain node */

/* The subject and property that lead to a value; `p` NULL: a top-level value. */
struct link {
    const struct fc_ld_part *s, *p;
};

static enum fc_err say_value(const struct fc_ld_handing *h, const struct link *from,
                             const struct fc_ld_place *place, const struct fc_json_view *value);

static enum fc_err say_items(const struct fc_ld_handing *h, const struct link *from,
                             const struct fc_ld_items *items)
{
    return from->p ? fc_ld_hand_values(h, from->s, from->p, items) : fc_ld_hand_nodes(h, items);
}

/* -- names ------------------------------------------------------------------------------------- */

struct names { /* the meanings of an object's keys, in order */
    struct fc_ld_word *words[MEMBERS_MAX];
    bool plain; /* a node: an id, types, each once, and properties */
};

/* Values of one property under two keys must be emitted together. `*seen`: a bit filter of key
 * hashes. */
static bool is_repeated(const struct names *names, size_t count, uint64_t *seen)
{
    uint32_t hash = names->words[count]->iri_hash;
    bool may = *seen >> hash % 64 & 1;
    *seen |= 1ull << hash % 64;
    while (may && count > 0 && names->words[count - 1]->iri_hash != hash)
        count--;
    return may && count > 0;
}

static enum fc_err look_through(const struct fc_ld_object *o, struct names *names)
{
    unsigned fitting =
        FC_LD_BIT(FC_LD_AT_CONTEXT) | FC_LD_BIT(FC_LD_AT_ID) | FC_LD_BIT(FC_LD_AT_TYPE);
    const struct fc_json_view *m = o->element->first;
    enum fc_err err = FC_OK;
    uint64_t seen = 0;
    names->plain = o->element->count <= MEMBERS_MAX;
    for (size_t i = 0; m && err == FC_OK && names->plain; m = m->next, i++) {
        err = fc_ld_expand_key(o->ld, o->context, m->name, m->hash, &names->words[i]);
        if (err != FC_OK)
            return err;
        const struct fc_ld_word *word = names->words[i];
        if (word->iri.keyword)
            names->plain = fitting & FC_LD_BIT(word->iri.keyword);
        else if (word->property)
            names->plain = !is_repeated(names, i, &seen) && !(word->term && word->term->reverse);
        fitting &= ~FC_LD_BIT(word->iri.keyword);
    }
    return err;
}

/* -- plain nodes ------------------------------------------------------------------------------- */

/* Whether a member's values can be emitted one by one: not a list, a graph or a map. */
static bool is_simple(const struct fc_json_view *member, const struct fc_ld_term *term)
{
    static const unsigned whole = FC_LD_BIT(FC_LD_AT_LIST) | FC_LD_BIT(FC_LD_AT_GRAPH);
    unsigned container = term ? term->container & ~FC_LD_BIT(FC_LD_AT_SET) : 0;
    return !(container & whole) && !(container && member->kind == FC_JSON_OBJECT) &&
           !(term && term->type.keyword == FC_LD_AT_JSON);
}

static enum fc_err say_property(const struct fc_ld_handing *h, const struct fc_ld_part *subject,
                                struct fc_ld_object *o, const struct fc_json_view *member,
                                struct fc_ld_word *word)
{
    struct fc_ld_part by;
    const struct link from = {subject, &by};
    struct fc_ld_result result;
    fc_ld_resource(&by, word->iri.text, member->at, &word->note);
    if (is_simple(member, word->term)) {
        const struct fc_ld_place place = {
            .under = FC_LD_UNDER_KEY, .context = o->context, .key = member, .term = word->term};
        return say_value(h, &from, &place, member);
    }
    enum fc_err err = fc_ld_object_member(o, member, word->term, &result);
    return err == FC_OK ? say_items(h, &from, &result.items) : err;
}

/* Processes the node's own keywords and the values of undefined keys. */
static enum fc_err take_others(struct fc_ld_object *o, const struct names *names)
{
    const struct fc_json_view *m = o->element->first;
    enum fc_err err = FC_OK;
    for (size_t i = 0; m && err == FC_OK; m = m->next, i++) {
        enum fc_ld_keyword keyword = names->words[i]->iri.keyword;
        bool taken;
        if (keyword == FC_LD_AT_ID || keyword == FC_LD_AT_TYPE)
            err = fc_ld_object_take(o, keyword, m, &taken);
        else if (!keyword && !names->words[i]->property)
            err = fc_ld_object_unknown(o, m);
    }
    return err;
}

static enum fc_err say_node(const struct fc_ld_handing *h, const struct link *from,
                            struct fc_ld_object *o, const struct names *names)
{
    struct fc_ld_part subject;
    uint32_t note;
    const struct fc_json_view *m = o->element->first;
    enum fc_err err = take_others(o, names);
    if (err == FC_OK)
        err = fc_ld_subject(o->ld, &o->node, &note, &subject);
    if (err == FC_OK && from->p)
        err = fc_ld_say(h, from->s, from->p, &subject);
    if (err == FC_OK)
        err = fc_ld_hand_types(h, &subject, &o->node);
    for (size_t i = 0; m && err == FC_OK; m = m->next, i++)
        if (names->words[i]->property)
            err = say_property(h, &subject, o, m, names->words[i]);
    if (err == FC_OK)
        err = fc_ld_hand_nodes(h, &o->node.included);
    return err;
}

/* -- general case ------------------------------------------------------------------------------ */

static enum fc_err say_object(const struct fc_ld_handing *h, const struct link *from,
                              const struct fc_ld_place *place, const struct fc_json_view *object)
{
    struct fc_ld_object o = {
        .ld = h->ld, .element = object, .key = place->key, .node.at = object->at};
    struct names names;
    struct fc_ld_result result;
    enum fc_err err = fc_ld_object_enter(&o, place);
    if (err == FC_OK)
        err = look_through(&o, &names);
    if (err == FC_OK && names.plain)
        return say_node(h, from, &o, &names);
    if (err == FC_OK)
        err = fc_ld_object_expand(&o, place, &result);
    if (err == FC_OK && place->under == FC_LD_UNDER_NOTHING)
        result.items = fc_ld_opened(&result);
    return err == FC_OK ? say_items(h, from, &result.items) : err;
}

static enum fc_err say_scalar(const struct fc_ld_handing *h, const struct link *from,
                              const struct fc_ld_place *place, const struct fc_json_view *value)
{
    struct fc_ld_result result;
    if (!from->p || (place->term && place->term->context)) {
        enum fc_err err = fc_ld_element(h->ld, place, value, &result);
        return err == FC_OK ? say_items(h, from, &result.items) : err;
    }
    if (fc_ld_names_node(place->term, value)) {
        struct fc_ld_part node;
        struct fc_span iri = {0};
        enum fc_err err = fc_ld_reference(h->ld, place->context, place->term, value, &iri);
        fc_ld_resource(&node, iri, value->at, NULL);
        return err == FC_OK ? fc_ld_say(h, from->s, from->p, &node) : err;
    }
    struct fc_ld_item item;
    fc_ld_literal_value(place->context, place->term, value, &item);
    return fc_ld_hand_literal(h, from->s, from->p, &item);
}

static enum fc_err say_value(const struct fc_ld_handing *h, const struct link *from,
                             const struct fc_ld_place *place, const struct fc_json_view *value)
{
    enum fc_err err = fc_ld_spend(h->ld, 1);
    if (err != FC_OK || value->kind == FC_JSON_NULL)
        return err;
    if (value->kind == FC_JSON_OBJECT)
        return say_object(h, from, place, value);
    if (value->kind != FC_JSON_ARRAY)
        return say_scalar(h, from, place, value);
    for (const struct fc_json_view *v = value->first; v && err == FC_OK; v = v->next)
        err = say_value(h, from, place, v);
    return err;
}

enum fc_err fc_ld_straight(const struct fc_ld_handing *h, const struct fc_ld_place *place,
                           const struct fc_json_view *value)
{
    static const struct link alone = {NULL, NULL};
    return say_value(h, &alone, place, value);
}
