#include "node/formats/dsp/meaning.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dsp/scope.h"
#include "node/formats/dsp/vocabulary.h"
#include "store/base/list.h"
#include "store/document/text.h"

enum {
    PLACES_MAX = 16384,
    WALK_DEPTH_MAX = 64,
    ASIDE_DEPTH_MAX = 5, /* reference depth; the output is limited to 16 levels */
};

/* A node that is described somewhere in the document. */
struct place {
    const struct fc_json_value *object;
    const struct fc_dsp_scope *scope; /* the enclosing scope */
    const char *id;
    size_t at;
    bool told; /* its description is already in the tree */
};
struct reading {
    struct fc_dsp_scratch *scratch;
    struct place *places; /* sorted by id, then document order */
    size_t count, cap;
    const struct fc_json_value *main;
    const struct fc_dsp_scope *main_scope;
    bool policy; /* inside a policy */
    bool aside;  /* inside another node's description, which may use half of the tree */
    uint32_t values;
    unsigned depth;
    const struct fc_json_value *path[FC_DSP_NESTING_MAX]; /* nodes that are being read */
};

/* -- finding nodes ----------------------------------------------------------------------------- */

static void note_place(struct reading *r, const struct fc_json_value *object,
                       const struct fc_dsp_scope *scope, const char *id)
{
    if (r->count == PLACES_MAX) {
        return;
    }
    if (!fc_list_room(r->places, r->count, r->cap)) {
        r->scratch->failed = true;
        return;
    }
    if (id) {
        r->places[r->count] = (struct place){object, scope, id, r->count};
        r->count++;
    }
}

/* Collects every node that has an identifier, with its scope. */
static void walk(struct reading *r, const struct fc_json_value *value,
                 const struct fc_dsp_scope *scope, unsigned depth)
{
    const struct fc_json_value *member;
    void *cursor = NULL;
    size_t members = 0;
    if (depth > WALK_DEPTH_MAX || r->scratch->failed) {
        return;
    }
    for (size_t i = 0; i < fc_json_count(value); i++) {
        walk(r, fc_json_at(value, i), scope, depth + 1);
    }
    if (fc_json_kind(value) != FC_JSON_OBJECT) {
        return;
    }
    if (value == r->main) {
        r->main_scope = scope;
    }
    const struct fc_json_value *context = fc_json_get(value, "@context");
    const struct fc_dsp_scope *inner =
        context ? fc_dsp_scope_add(r->scratch, scope, context) : scope;
    while (fc_json_next(value, &cursor, &member)) {
        members++;
        if (member != context) {
            walk(r, member, inner, depth + 1);
        }
    }
    const char *id = fc_json_get_text(value, "@id");
    id = id ? id : fc_json_get_text(value, "id");
    id = id ? id : fc_json_get_text(value, "uid");
    if (id && members > 1 + (context != NULL)) {
        const char *strange;
        id = fc_dsp_scope_expand(r->scratch, inner, id, FC_DSP_USE_NAME, &strange);
        note_place(r, value, scope, id);
    }
}

static int by_id(const void *a, const void *b)
{
    const struct place *left = a, *right = b;
    int order = strcmp(left->id, right->id);
    return order != 0 ? order : (left->at > right->at) - (left->at < right->at);
}

static struct place *described(const struct reading *r, const char *id)
{
    size_t low = 0, high = r->count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (strcmp(r->places[middle].id, id) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < r->count && strcmp(r->places[low].id, id) == 0 ? &r->places[low] : NULL;
}

/* -- values ------------------------------------------------------------------------------------ */

static bool is_full(const struct reading *r)
{
    return r->values >= (uint32_t)(r->aside ? FC_DSP_VALUES_MAX / 2 : FC_DSP_VALUES_MAX);
}

static struct fc_dsp_value *make(struct reading *r, enum fc_dsp_kind kind)
{
    struct fc_dsp_value *made = !is_full(r) ? fc_dsp_scratch_take(r->scratch, sizeof *made) : NULL;
    r->values += made != NULL;
    if (made) {
        made->kind = kind;
    }
    return made;
}

static const char *not_known(struct reading *r, const char *word, const char *address)
{
    return FC_DSP_SAY(r->scratch, "\"", word, "\" is a term from ", address,
                      ", which this node does not know: use the term's full IRI");
}

static const char *not_read(struct reading *r, const char *what)
{
    return FC_DSP_SAY(r->scratch, "\"", what, "\" is not supported");
}

/* How the values of a property are read. */
struct slot {
    const char *type, *language;
    bool list, languages;
    bool part; /* the values are parts of the current node */
    bool term; /* ODRL expects a term here, so any string is read as one */
};
struct end { /* tail of a list under construction */
    struct fc_dsp_value **at;
};

static void put(struct end *end, struct fc_dsp_value *value)
{
    if (value) {
        *end->at = value;
        end->at = &value->next;
    }
}

static void put_unknown(struct reading *r, struct end *end, const char *what)
{
    struct fc_dsp_value *made = make(r, FC_DSP_NODE);
    if (made) {
        made->unknown = what;
        put(end, made);
    }
}

static void expand_value(struct reading *r, const struct fc_dsp_scope *scope,
                         const struct slot *slot, const struct fc_json_value *value,
                         struct end *end);
static struct fc_dsp_value *expand_node(struct reading *r, const struct fc_dsp_scope *outer,
                                        const struct fc_json_value *object);

/* Resolves a reference to a node's description. Blank nodes and parts of the current node are
 * embedded at every reference, since they appear nowhere else. Other nodes are embedded at their
 * first reference, except inside a policy, which is never extended. */
static struct fc_dsp_value *follow(struct reading *r, struct fc_dsp_value *reference, bool part)
{
    bool blank = reference->id && strncmp(reference->id, "_:", 2) == 0;
    struct place *place =
        reference->id && (blank || part || !r->policy) ? described(r, reference->id) : NULL;
    struct fc_dsp_value *found = NULL;
    bool aside = !blank && !part, around = r->aside;
    if (place && !(aside && (place->told || r->depth > ASIDE_DEPTH_MAX))) {
        place->told = true;
        r->aside = around || aside;
        const struct fc_dsp_scope *scope =
            r->policy ? fc_dsp_scope_policy(r->scratch, place->scope) : place->scope;
        found = expand_node(r, scope, place->object);
        r->aside = around;
    }
    if (aside && found && found->unknown) {
        found = NULL; /* the bare reference is valid too */
    }
    found = found ? found : reference;
    found->apart = found != reference && !blank;
    found->id = blank ? found->uid : found->id;
    return found;
}

static void expand_text(struct reading *r, const struct fc_dsp_scope *scope,
                        const struct slot *slot, const char *text, struct end *end)
{
    bool word = slot->type && strcmp(slot->type, "@vocab") == 0;
    const char *strange = NULL;
    if (!word && (!slot->type || strcmp(slot->type, "@id") != 0)) {
        struct fc_dsp_value *made = make(r, FC_DSP_LITERAL);
        if (made) {
            made->text = text;
            made->type = slot->type && slot->type[0] != '@' ? slot->type : NULL;
            made->language = slot->type ? NULL : slot->language;
            put(end, made);
        }
        return;
    }
    const char *id = fc_dsp_scope_expand(r->scratch, scope, text,
                                         word ? FC_DSP_USE_WORD : FC_DSP_USE_ID, &strange);
    struct fc_dsp_value *made = id ? make(r, FC_DSP_NODE) : NULL;
    if (made) {
        made->id = id;
        put(end, follow(r, made, slot->part));
    } else if (strange) {
        put_unknown(r, end, not_known(r, text, strange));
    }
}

static void expand_json(struct reading *r, const struct fc_json_value *value, const char *type,
                        struct end *end)
{
    struct fc_dsp_value *made = make(r, FC_DSP_LITERAL);
    struct fc_buf text = {0};
    if (made && fc_json_dump(value, &text) == FC_OK) {
        fc_buf_append(&text, "", 1);
        made->type = type;
        made->raw = text.failed ? NULL : fc_dsp_scratch_join(r->scratch, (char *)text.data, "");
        put(end, made);
    }
    r->scratch->failed = r->scratch->failed || (made && !made->raw);
    fc_buf_finish(&text);
}

/* {"@value": ...} */
static void expand_literal(struct reading *r, const struct fc_dsp_scope *scope, bool term,
                           const struct fc_json_value *object, struct end *end)
{
    const struct fc_json_value *value = fc_json_get(object, "@value");
    const char *type = fc_json_get_text(object, "@type"), *strange = NULL;
    struct slot slot = {.language = fc_json_get_text(object, "@language")};
    slot.type =
        type ? fc_dsp_scope_expand(r->scratch, scope, type, FC_DSP_USE_WORD, &strange) : NULL;
    if (term && !type && !slot.language) {
        slot.type = "@vocab";
    }
    bool any = slot.type && strcmp(slot.type, "@json") == 0;
    enum fc_json_kind kind = fc_json_kind(value);
    if (strange) {
        put_unknown(r, end, not_known(r, type, strange));
    } else if (!any && (kind == FC_JSON_OBJECT || kind == FC_JSON_ARRAY)) {
        put_unknown(r, end, "a \"@value\" is not a string, number or boolean");
    } else if (kind == FC_JSON_TEXT && !any) {
        expand_text(r, scope, &slot, fc_json_as_text(value), end);
    } else if (kind != FC_JSON_NULL || any) {
        expand_json(r, value, slot.type, end);
    }
}

static void expand_languages(struct reading *r, const struct fc_json_value *map, struct end *end)
{
    const struct fc_json_value *value;
    void *cursor = NULL;
    for (const char *tag; (tag = fc_json_next(map, &cursor, &value));) {
        struct slot slot = {.language = tag[0] == '@' ? NULL : tag};
        expand_value(r, NULL, &slot, value, end);
    }
}

static void expand_list(struct reading *r, const struct fc_dsp_scope *scope,
                        const struct slot *slot, const struct fc_json_value *items, struct end *end)
{
    struct slot each = *slot;
    struct fc_dsp_value *made = make(r, FC_DSP_LIST);
    if (made) {
        struct end within = {&made->items};
        each.list = false;
        expand_value(r, scope, &each, items, &within);
        for (const struct fc_dsp_value *item = made->items; item && !made->unknown;) {
            made->unknown = item->unknown;
            item = item->next;
        }
        put(end, made);
    }
}

/* {"@id": "odrl:use"} is a reference, not a node's own id; where a term is expected, so is {"@id":
 * "use"}. */
static const char *refer(struct reading *r, const struct fc_dsp_scope *scope,
                         const struct slot *slot, const char *id)
{
    bool word = slot->type && strcmp(slot->type, "@vocab") == 0 && !strchr(id, ':');
    const char *strange;
    const char *full = fc_dsp_scope_expand(r->scratch, scope, id,
                                           word ? FC_DSP_USE_WORD : FC_DSP_USE_ID, &strange);
    return full ? full : id;
}

static void expand_object(struct reading *r, const struct fc_dsp_scope *scope,
                          const struct slot *slot, const struct fc_json_value *object,
                          struct end *end)
{
    if (fc_json_get(object, "@value")) {
        expand_literal(r, scope, slot->term, object, end);
    } else if (fc_json_get(object, "@list")) {
        expand_list(r, scope, slot, fc_json_get(object, "@list"), end);
    } else if (fc_json_get(object, "@set")) {
        expand_value(r, scope, slot, fc_json_get(object, "@set"), end);
    } else if (slot->languages) {
        expand_languages(r, object, end);
    } else {
        struct fc_dsp_value *node = expand_node(r, scope, object);
        if (node && fc_dsp_is_reference(node)) {
            node->id = refer(r, scope, slot, node->id);
            node = follow(r, node, slot->part);
        } else if (node && node->id && strncmp(node->id, "_:", 2) == 0) {
            node->id = NULL;
        }
        put(end, node);
    }
}

static void expand_value(struct reading *r, const struct fc_dsp_scope *scope,
                         const struct slot *slot, const struct fc_json_value *value,
                         struct end *end)
{
    enum fc_json_kind kind = fc_json_kind(value);
    if (slot->type && strcmp(slot->type, "@json") == 0) {
        expand_json(r, value, slot->type, end);
    } else if (slot->list && !(kind == FC_JSON_OBJECT && fc_json_get(value, "@list"))) {
        expand_list(r, scope, slot, value, end);
    } else if (kind == FC_JSON_ARRAY) {
        for (size_t i = 0; i < fc_json_count(value) && !is_full(r); i++) {
            expand_value(r, scope, slot, fc_json_at(value, i), end);
        }
    } else if (kind == FC_JSON_OBJECT) {
        expand_object(r, scope, slot, value, end);
    } else if (kind == FC_JSON_TEXT) {
        expand_text(r, scope, slot, fc_json_as_text(value), end);
    } else if (kind != FC_JSON_NULL && kind != FC_JSON_NONE) {
        expand_json(r, value, slot->type && slot->type[0] != '@' ? slot->type : NULL, end);
    }
}

/* -- nodes ------------------------------------------------------------------------------------- */

bool fc_dsp_is_any(const char *word, const char *const *list)
{
    for (; *list; list++) {
        if (strcmp(word, *list) == 0) {
            return true;
        }
    }
    return false;
}

static bool is_policy(const char *local)
{
    static const char *const names[] = {"hasPolicy", "servicePolicy", "policy", NULL};
    return fc_dsp_is_any(local, names);
}

/* Names that are recognised in any namespace, or without one. */
static bool is_offering(const char *local)
{
    static const char *const names[] = {"distribution", "accessService",  "endpointURL",
                                        "accessURL",    "downloadURL",    "format",
                                        "mediaType",    "encodingFormat", NULL};
    return is_policy(local) || fc_dsp_is_any(local, names);
}

static bool is_part(const char *local)
{
    static const char *const names[] = {
        "distribution", "accessService", "permission",  "prohibition", "obligation",
        "duty",         "remedy",        "consequence", "constraint",  "refinement",
        "and",          "andSequence",   "or",          "xone",        NULL};
    return is_policy(local) || fc_dsp_is_any(local, names);
}

/* Returns where to append the property's values; NULL if they cannot be added. */
static struct end add_property(struct reading *r, struct fc_dsp_value *node, const char *name,
                               const char *local, bool many)
{
    struct fc_dsp_property **at = &node->properties;
    size_t count = 0;
    for (; *at; at = &(*at)->next, count++) {
        if (name && (*at)->name && strcmp((*at)->name, name) == 0) {
            struct end end = {&(*at)->values};
            (*at)->many = true;
            while (*end.at) {
                end.at = &(*end.at)->next;
            }
            return end;
        }
    }
    if (count == FC_DSP_PROPERTIES_MAX) {
        node->unknown = "it has more than 512 properties";
        return (struct end){NULL};
    }
    *at = fc_dsp_scratch_take(r->scratch, sizeof **at);
    if (!*at) {
        return (struct end){NULL};
    }
    **at = (struct fc_dsp_property){.name = name, .local = local, .many = many};
    return (struct end){&(*at)->values};
}

static void expand_types(struct reading *r, const struct fc_dsp_scope *scope,
                         const struct fc_json_value *types, struct fc_dsp_value *node)
{
    struct slot slot = {.type = "@vocab"};
    struct end end = {&node->types};
    expand_value(r, scope, &slot, types, &end);
}

/* Applies the node's type-scoped contexts. */
static const struct fc_dsp_scope *scope_of(struct reading *r, const struct fc_dsp_scope *scope,
                                           const struct fc_json_value *object)
{
    const struct fc_dsp_scope *around = scope;
    const struct fc_json_value *types = fc_json_get(object, "@type");
    types = types ? types : fc_json_get(object, "type");
    for (size_t i = 0; i < fc_statement_count(types); i++) {
        const char *type = fc_json_as_text(fc_statement_at(types, i));
        const struct fc_json_value *context =
            type ? fc_dsp_scope_term(r->scratch, around, type).context : NULL;
        scope = context ? fc_dsp_scope_typed(r->scratch, scope, context) : scope;
    }
    return scope;
}

static void expand_property(struct reading *r, const struct fc_dsp_scope *scope,
                            const struct fc_dsp_term *term, const char *key,
                            const struct fc_json_value *value, struct fc_dsp_value *node)
{
    const char *name = term->iri && strchr(term->iri, ':') ? term->iri : NULL;
    const char *local = fc_iri_local(name ? name : key);
    struct slot slot = {term->type, term->language, term->list, term->languages, is_part(local)};
    struct fc_dsp_word word;
    bool outside = !r->policy;
    if (!name && !(outside && is_offering(local))) {
        node->unknown =
            term->strange && !node->unknown ? not_known(r, key, term->strange) : node->unknown;
        return; /* undefined or unresolvable term */
    }
    if (name && strncmp(name, FC_ODRL, sizeof FC_ODRL - 1) == 0 &&
        fc_dsp_vocabulary_find(fc_dsp_vocabulary_odrl(), "", local, false, &word) && word.type) {
        slot.term = strcmp(word.type, "@vocab") == 0 || strcmp(local, "profile") == 0;
        slot.type = !slot.type && (slot.term || !term->defined) ? word.type : slot.type;
    }
    if (!slot.type && outside && slot.part && !is_policy(local)) {
        slot.type = "@id"; /* by local name: a distribution or service */
    }
    struct end end = add_property(r, node, name, local, fc_json_kind(value) == FC_JSON_ARRAY);
    if (!end.at) {
        return;
    }
    if (outside && is_policy(local)) {
        scope = fc_dsp_scope_policy(r->scratch, fc_dsp_scope_untyped(scope));
        r->policy = true;
    }
    if (term->odd) {
        put_unknown(r, &end, not_read(r, key));
    } else {
        expand_value(r, term->context ? fc_dsp_scope_add(r->scratch, scope, term->context) : scope,
                     &slot, value, &end);
    }
    r->policy = !outside;
}

static void expand_member(struct reading *r, const struct fc_dsp_scope *scope, const char *key,
                          const struct fc_json_value *value, struct fc_dsp_value *node)
{
    const char *strange;
    struct fc_dsp_term term = fc_dsp_scope_term(r->scratch, scope, key);
    if (!term.iri || term.iri[0] != '@') {
        expand_property(r, scope, &term, key, value, node);
    } else if (strcmp(term.iri, "@id") == 0) {
        const char *id = fc_json_as_text(value);
        node->id = id && id[0] && !node->id
                       ? fc_dsp_scope_expand(r->scratch, scope, id, FC_DSP_USE_NAME, &strange)
                       : node->id;
    } else if (strcmp(term.iri, "@type") == 0) {
        expand_types(r, scope, value, node);
    } else if (strcmp(term.iri, "@index") != 0 && strcmp(term.iri, "@context") != 0) {
        node->unknown = node->unknown ? node->unknown : not_read(r, key);
    }
}

/* A node is not understood if one of its parts is not. */
static void pass_on(struct fc_dsp_value *node)
{
    for (const struct fc_dsp_value *type = node->types; type && !node->unknown; type = type->next) {
        node->unknown = type->unknown;
    }
    for (const struct fc_dsp_property *p = node->properties; p; p = p->next) {
        for (const struct fc_dsp_value *v = p->values; v && !node->unknown; v = v->next) {
            node->unknown = v->unknown;
        }
    }
}

/* Takes odrl:uid as the node's upstream identifier rather than as a property. */
static void take_uid(struct fc_dsp_value *node)
{
    for (struct fc_dsp_property **at = &node->properties; *at; at = &(*at)->next) {
        const struct fc_dsp_value *value = fc_dsp_only((*at)->values);
        if ((*at)->name && strcmp((*at)->name, FC_ODRL "uid") == 0 && value && value->text &&
            value->text[0] && !value->type && !value->language) {
            node->id = node->uid = value->text;
            *at = (*at)->next;
            return;
        }
    }
}

/* NULL: the object is already being read (a cycle). */
static struct fc_dsp_value *expand_node(struct reading *r, const struct fc_dsp_scope *outer,
                                        const struct fc_json_value *object)
{
    const struct fc_json_value *context = fc_json_get(object, "@context"), *value;
    const struct fc_dsp_scope *scope = fc_dsp_scope_untyped(outer);
    scope = context ? fc_dsp_scope_add(r->scratch, scope, context) : scope;
    scope = scope_of(r, scope, object);
    for (unsigned i = 0; i < r->depth; i++) {
        if (r->path[i] == object) {
            return NULL;
        }
    }
    struct fc_dsp_value *node = make(r, FC_DSP_NODE);
    if (!node || r->depth == FC_DSP_NESTING_MAX) {
        if (node) {
            node->unknown = "it is nested more than 24 levels deep";
        }
        return node;
    }
    node->source = object;
    r->path[r->depth++] = object;
    for (int pass = 0; pass < 2; pass++) { /* policies first: the rest may hit the limit */
        void *cursor = NULL;
        for (const char *key; (key = fc_json_next(object, &cursor, &value));) {
            if (value != context && is_policy(fc_iri_local(key)) == (pass == 0)) {
                expand_member(r, scope, key, value, node);
            }
        }
    }
    r->depth--;
    take_uid(node);
    node->unknown = is_full(r) ? "it has more than 16,384 values" : node->unknown;
    pass_on(node);
    return node;
}

const struct fc_dsp_value *fc_dsp_meaning_read(struct fc_dsp_scratch *scratch,
                                               const struct fc_statement *statement,
                                               const struct fc_json_value *node)
{
    struct reading r = {.scratch = scratch, .main = node};
    for (size_t i = 0; i < statement->owned_count; i++) {
        walk(&r, statement->owned[i], NULL, 0);
    }
    if (r.count > 1) {
        qsort(r.places, r.count, sizeof *r.places, by_id);
    }
    const struct fc_dsp_value *found = expand_node(&r, r.main_scope, node);
    free(r.places);
    return scratch->failed ? NULL : found;
}

/* -- accessors --------------------------------------------------------------------------------- */

const struct fc_dsp_value *fc_dsp_values(const struct fc_dsp_value *node, const char *local)
{
    for (const struct fc_dsp_property *p = node ? node->properties : NULL; p; p = p->next) {
        if (p->values && strcmp(p->local, local) == 0) {
            return p->values;
        }
    }
    return NULL;
}

const struct fc_dsp_value *fc_dsp_only(const struct fc_dsp_value *values)
{
    return values && !values->next ? values : NULL;
}

size_t fc_dsp_count(const struct fc_dsp_value *values)
{
    size_t count = 0;
    for (; values; values = values->next) {
        count++;
    }
    return count;
}

const char *fc_dsp_name(const struct fc_dsp_value *value)
{
    return !value ? NULL : value->kind == FC_DSP_NODE ? value->id : value->text;
}

bool fc_dsp_is_reference(const struct fc_dsp_value *value)
{
    return value->kind == FC_DSP_NODE && value->id && !value->types && !value->properties &&
           !value->unknown;
}

size_t fc_dsp_weight(const struct fc_dsp_value *values)
{
    size_t weight = 0;
    for (const struct fc_dsp_value *v = values; v; v = v->next) {
        const char *text = v->id ? v->id : v->text ? v->text : v->raw ? v->raw : "";
        weight += strlen(text) + fc_dsp_weight(v->items);
        for (const struct fc_dsp_property *p = v->properties; p; p = p->next) {
            weight += strlen(p->name ? p->name : "") + fc_dsp_weight(p->values);
        }
    }
    return weight;
}

unsigned fc_dsp_levels(const struct fc_dsp_value *value)
{
    unsigned most = 0;
    for (const struct fc_dsp_value *item = value->items; item; item = item->next) {
        unsigned levels = fc_dsp_levels(item);
        most = levels > most ? levels : most;
    }
    for (const struct fc_dsp_property *p = value->properties; p; p = p->next) {
        for (const struct fc_dsp_value *v = p->values; v; v = v->next) {
            unsigned levels = fc_dsp_levels(v);
            most = levels > most ? levels : most;
        }
    }
    return 1 + (value->items || value->properties || value->types) + most;
}
