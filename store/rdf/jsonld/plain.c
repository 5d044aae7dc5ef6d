#include "store/rdf/jsonld/plain.h"

#include "store/rdf/jsonld/object.h"

struct keywords { /* the members of an object that are keywords; NULL: it has no such member */
    const struct fc_json_view *id, *type, *graph;
    bool guessed_id;
};

struct fc_ld_member fc_ld_plain_top(const struct fc_ld *ld)
{
    return (struct fc_ld_member){.context = ld->nothing};
}

/* False if a plain object cannot have this keyword. */
static bool note_keyword(struct keywords *found, enum fc_ld_keyword keyword,
                         const struct fc_json_view *member)
{
    const struct fc_json_view **place = keyword == FC_LD_AT_ID      ? &found->id
                                        : keyword == FC_LD_AT_TYPE  ? &found->type
                                        : keyword == FC_LD_AT_GRAPH ? &found->graph
                                                                    : NULL;
    if (!place || *place)
        return keyword == FC_LD_AT_CONTEXT;
    *place = member;
    return true;
}

/* False if it is a reverse property, or may be one that the node has. `*seen`: a bit for each hash.
 */
static bool add_member(struct fc_ld_plain *node, const struct fc_json_view *json,
                       struct fc_ld_word *word, uint64_t *seen)
{
    const struct fc_ld_term *term = word->property ? word->term : NULL;
    const uint32_t hash = word->property ? word->iri_hash : json->hash;
    for (uint32_t i = 0; (*seen >> hash % 64 & 1) && i < node->member_count; i++)
        if (node->members[i].hash == hash)
            return false;
    *seen |= (uint64_t)1 << hash % 64;
    node->members[node->member_count++] =
        (struct fc_ld_member){.context = node->context,
                              .json = json,
                              .term = term,
                              .iri = word->property ? word->iri.text : json->name,
                              .memo = word->property || word->relative ? &word->memo : NULL,
                              .hash = hash,
                              .whole = term && ((term->container & ~FC_LD_BIT(FC_LD_AT_SET)) ||
                                                term->type.keyword == FC_LD_AT_JSON)};
    return !(term && term->reverse);
}

static enum fc_err read_keys(const struct fc_ld_object *o, struct fc_ld_plain *node,
                             struct keywords *found, bool *plain)
{
    uint64_t seen = 0;
    *found = (struct keywords){0};
    *plain = o->element->count <= FC_LD_PLAIN_MEMBERS;
    node->context = o->context;
    node->member_count = 0;
    for (const struct fc_json_view *m = o->element->first; m && *plain; m = m->next) {
        struct fc_ld_word *word;
        enum fc_err err = fc_ld_expand_key(o->ld, o->context, m->name, m->hash, &word);
        if (err != FC_OK)
            return err;
        const enum fc_ld_keyword keyword =
            word->iri.keyword || word->likely ? fc_ld_guess_keyword(o, m, word) : FC_LD_NO_KEYWORD;
        if (keyword || word->iri.keyword) {
            *plain = note_keyword(found, keyword, m);
            found->guessed_id |= word->likely == FC_LD_AT_ID;
        } else {
            *plain = add_member(node, m, word, &seen);
        }
    }
    return FC_OK;
}

/* `*scoped`: one of the types has a context. */
static enum fc_err read_types(const struct fc_ld_object *o, const struct fc_json_view *member,
                              struct fc_ld_plain *node, bool *plain, bool *scoped)
{
    const bool array = member && member->kind == FC_JSON_ARRAY;
    node->type_count = 0;
    for (const struct fc_json_view *v = array ? member->first : member; v && *plain;
         v = array ? v->next : NULL) {
        struct fc_ld_word *word;
        enum fc_err err =
            fc_ld_expand_key(o->ld, o->type_context, v->text, fc_json_view_hash(v->text), &word);
        if (err != FC_OK)
            return err;
        *scoped |= word->term && word->term->context;
        *plain = node->type_count < FC_LD_PLAIN_TYPES && word->iri.text.data &&
                 !word->iri.keyword &&
                 !(word->relative && (o->type_context->base.len > 0 || o->ld->options.resolve));
        if (*plain) {
            node->type_memos[node->type_count] = &word->memo;
            node->types[node->type_count++] = word->iri.text;
        }
    }
    return FC_OK;
}

/* Applies the object's contexts and reads its keys and types. */
static enum fc_err enter(struct fc_ld_object *o, const struct fc_ld_place *place,
                         struct fc_ld_plain *node, struct keywords *found, bool *plain)
{
    bool scoped = false;
    enum fc_err err = fc_ld_object_enter_untyped(o, place);
    if (err == FC_OK && !place->key) /* top-level types, as of credentials, often have contexts */
        err = fc_ld_object_apply_types(o);
    err = err == FC_OK ? read_keys(o, node, found, plain) : err;
    err = err == FC_OK ? read_types(o, found->type, node, plain, &scoped) : err;
    if (err != FC_OK || !place->key || (*plain && !scoped))
        return err;
    err = fc_ld_object_apply_types(o);
    if (err == FC_OK && o->context != o->type_context) {
        err = read_keys(o, node, found, plain);
        err = err == FC_OK ? read_types(o, found->type, node, plain, &scoped) : err;
    }
    return err;
}

/* A top-level object that states nothing is dropped. */
static bool surely_states_something(const struct fc_ld_plain *node)
{
    bool states = node->type_count > 0;
    for (uint32_t i = 0; !states && i < node->member_count; i++)
        states = node->members[i].json->kind == FC_JSON_TEXT;
    return states;
}

static enum fc_err open_object(struct fc_ld *ld, const struct fc_ld_place *place,
                               const struct fc_json_view *object, struct fc_ld_plain *out)
{
    struct fc_ld_object o; /* applying contexts needs only these members */
    o.ld = ld;
    o.element = object;
    struct keywords found;
    bool plain;
    enum fc_err err = enter(&o, place, out, &found, &plain);
    if (err != FC_OK)
        return err;
    if (plain && found.graph && !place->key && !found.id && !found.type && out->member_count == 0) {
        out->kind = FC_LD_PLAIN_GRAPH;
        out->graph = found.graph;
    } else if (plain && !found.graph && (place->key || surely_states_something(out))) {
        struct fc_ld_iri id = {0};
        err = found.id ? fc_ld_expand_id(ld, o.context, found.id->text, found.id->at, 0, &id) : err;
        out->kind = FC_LD_PLAIN_NODE;
        out->id = id.text;
        out->has_id = found.id && !found.guessed_id;
    } else {
        struct fc_ld_object whole = {ld, object, place->key, o.context, o.type_context};
        struct fc_ld_result result = {0};
        err = fc_ld_object_expand(&whole, place, &result);
        out->items = result.items;
    }
    return err;
}

static bool may_be_node(struct fc_ld *ld, const struct fc_ld_place *place,
                        const struct fc_json_view *value)
{
    return value->kind == FC_JSON_OBJECT &&
           (!place->key || !fc_ld_guess_language_map(ld, place->context, value, false));
}

enum fc_err fc_ld_plain_open(struct fc_ld *ld, const struct fc_ld_member *member,
                             const struct fc_json_view *value, struct fc_ld_plain *out)
{
    const struct fc_ld_place place = {member->json ? FC_LD_UNDER_KEY : FC_LD_UNDER_NOTHING,
                                      member->context, member->json, member->term};
    if (place.key && value->kind == FC_JSON_OBJECT &&
        fc_ld_is_simple_reference(place.term, value)) {
        struct fc_ld_iri id = {0};
        enum fc_err err =
            fc_ld_expand_id(ld, place.context, value->first->text, value->first->at, 0, &id);
        out->kind = FC_LD_PLAIN_NODE;
        out->id = id.text;
        out->has_id = true;
        out->type_count = out->member_count = 0;
        return err;
    }
    out->kind = FC_LD_PLAIN_OTHER;
    if (may_be_node(ld, &place, value))
        return open_object(ld, &place, value, out);
    struct fc_ld_result result;
    enum fc_err err = fc_ld_element(ld, &place, value, &result);
    out->items = result.items;
    return err;
}

bool fc_ld_plain_literal(const struct fc_ld_member *member, const struct fc_json_view *value,
                         struct fc_ld_item *item)
{
    const struct fc_ld_term *term = member->term;
    if (value->kind == FC_JSON_OBJECT && fc_ld_is_simple_string(term, value)) {
        item->value = value->first;
        item->language = value->first->next->text;
        item->type = fc_span(NULL, 0);
        return true;
    }
    if (value->kind == FC_JSON_OBJECT || value->kind == FC_JSON_NULL ||
        (term && (term->context || fc_ld_names_node(term, value)))) {
        return false;
    }
    fc_ld_literal_value(member->context, term, value, item);
    return true;
}

enum fc_err fc_ld_plain_expand(struct fc_ld *ld, const struct fc_ld_member *member,
                               struct fc_ld_items *items)
{
    struct fc_ld_object o = {.ld = ld, .context = member->context};
    struct fc_ld_result result = {0};
    enum fc_err err = fc_ld_object_member(&o, member->json, member->term, &result);
    *items = result.items;
    return err;
}
