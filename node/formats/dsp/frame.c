#include "node/formats/dsp/frame.h"

#include <string.h>

#include "node/formats/dsp/vocabulary.h"

enum { ASIDE_DEPTH_MAX = 5 }; /* for other named nodes; the output is limited to 16 levels */
enum { OPEN = 1, EMBEDDED = 2 };

const char fc_dsp_too_large[] = "it has more than 16,384 values";

struct framer {
    struct fc_dsp_scratch *scratch;
    const struct fc_statements *statements;
    uint8_t *marks; /* OPEN and EMBEDDED, by node number */
    enum fc_dsp_framing framing;
    bool policy; /* inside a policy */
    bool aside;  /* inside another named node, which may use half of the values */
    uint32_t values;
    unsigned depth;
};

/* What the values of a property are to its node. */
struct role {
    bool part; /* they belong to it, so they are always embedded */
    bool link; /* a plain string is a node's identifier */
    bool term; /* an action, operand, operator or profile */
    bool bare; /* only the identifier matters */
};

/* -- names ------------------------------------------------------------------------------------- */

static const char *unknown_context(const struct framer *f)
{
    return f->statements->unknown_context_count > 0 ? f->statements->unknown_contexts[0] : NULL;
}

static const char *undefined_term(struct framer *f, const char *word)
{
    const char *context = unknown_context(f);
    return context ? FC_DSP_SAY(f->scratch, "\"", word, "\" is a term from ", context,
                                ", which this node does not know: use the term's full IRI")
                   : FC_DSP_SAY(f->scratch, "\"", word,
                                "\" is not defined by any context: use the term's full IRI");
}

/* Expands a conventional prefix that the document does not declare. */
static const char *expand_prefix(struct framer *f, const char *text)
{
    const char *colon = text ? strchr(text, ':') : NULL;
    const char *ns =
        colon && colon[1] != '/' ? fc_dsp_vocabulary_prefix(text, (size_t)(colon - text)) : NULL;
    const char *full = ns ? fc_dsp_scratch_join(f->scratch, ns, colon + 1) : NULL;
    return full ? full : text;
}

/* Expands the prefix of a remote policy context, which fc_statements_iri does not know. */
static const char *expand_remote_prefix(struct framer *f, const char *text)
{
    static const struct {
        const char *prefix, *context, *ns; /* no `ns`: the context's own URL */
    } known[] = {
        {"gx:", "://w3id.org/gaia-x/", NULL},
        {"cx-policy:", "://w3id.org/catenax/2025/9/policy/context",
         "https://w3id.org/catenax/2025/9/policy/"},
        {"cx-policy:", "://w3id.org/tractusx/policy/v1", "https://w3id.org/catenax/policy/"},
    };
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        size_t len = strlen(known[i].prefix);
        bool same = strncmp(text, known[i].prefix, len) == 0;
        for (uint32_t k = 0; same && k < f->statements->context_url_count; k++) {
            const char *url = f->statements->context_urls[k];
            if (strstr(url, known[i].context) && (known[i].ns || url[strlen(url) - 1] == '#'))
                return fc_dsp_scratch_join(f->scratch, known[i].ns ? known[i].ns : url, text + len);
        }
    }
    return NULL;
}

/* Expands a string that stands for a node. */
static const char *expand_string(struct framer *f, const char *text)
{
    if (!strchr(text, ':') || fc_dsp_vocabulary_is_iri(text))
        return text;
    const char *full = fc_statements_iri(f->statements, &f->scratch->arena, text);
    if (!full || strcmp(full, text) == 0)
        full = expand_remote_prefix(f, text);
    return expand_prefix(f, full ? full : text);
}

/* The IRI of a word in a policy that no context defines; NULL if it is not ODRL's. */
static const char *odrl_iri(struct framer *f, const char *word)
{
    return fc_dsp_vocabulary_is_odrl(word) ? fc_dsp_scratch_join(f->scratch, FC_ODRL, word) : NULL;
}

/* The IRI of a property or class, or NULL. Gaia-X's default vocabulary captures every term of a
 * policy that lacks ODRL's context, even those that an unknown context may define. */
static const char *iri_of(struct framer *f, const struct fc_stmt_name *name)
{
    static const char gaia_x[] = "https://w3id.org/gaia-x/";
    if (!f->policy || (name->iri && strncmp(name->iri, gaia_x, sizeof gaia_x - 1) != 0))
        return name->iri;
    const char *iri = odrl_iri(f, name->local);
    return iri || unknown_context(f) ? iri : name->iri;
}

/* Resolves an action, operand or operator. ODRL's published context misspells two of them. */
static void resolve_term(struct framer *f, struct fc_dsp_value *term)
{
    const char *iri = strcmp(term->id, FC_ODRL "neg") == 0         ? FC_ODRL "neq"
                      : strcmp(term->id, FC_ODRL "industry:") == 0 ? FC_ODRL "industry"
                      : fc_dsp_vocabulary_is_iri(term->id)         ? term->id
                                                                   : odrl_iri(f, term->id);
    if (iri)
        term->id = iri;
    else if (unknown_context(f))
        term->unknown = undefined_term(f, term->id);
}

static bool is_part(const char *local)
{
    static const char *const names[] = {
        "distribution", "accessService", "permission",  "prohibition", "obligation",
        "duty",         "remedy",        "consequence", "constraint",  "refinement",
        "and",          "andSequence",   "or",          "xone",        NULL};
    return fc_dsp_is_policy(local) || fc_dsp_is_any(local, names);
}

/* Whether the writers use this name even if no context defines it. */
static bool is_protocols(const char *local)
{
    static const char *const names[] = {
        "distribution", "accessService", "endpointURL", "endpointUrl",    "accessURL",
        "downloadURL",  "format",        "mediaType",   "encodingFormat", NULL};
    return fc_dsp_is_policy(local) || fc_dsp_is_any(local, names);
}

/* Whether an undefined member may be skipped: it states nothing, and cannot be meant as a rule. */
static bool is_ignorable(const struct framer *f, const char *local)
{
    static const char *const notes[] = {"comment", "description", "label", "name", "title", NULL};
    return !unknown_context(f) && (!f->policy || fc_dsp_is_any(local, notes));
}

/* `defined`: a context defines the property, and so has decided whether strings are links. */
static struct role role_of(const struct framer *f, const struct fc_dsp_property *property,
                           bool defined)
{
    static const char *const terms[] = {"action",   "conflict", "function", "leftOperand",
                                        "operator", "profile",  NULL};
    const char *local = property->local;
    struct role role = {.part = is_part(local)};
    if (property->name && strncmp(property->name, FC_ODRL, sizeof FC_ODRL - 1) == 0) {
        role.term = fc_dsp_is_any(local, terms);
        role.bare = role.term || strcmp(local, "target") == 0;
        role.link = role.term || (!defined && fc_dsp_vocabulary_is_link(local));
    }
    role.link = role.link || (role.part && !f->policy && !fc_dsp_is_policy(local));
    return role;
}

/* -- values ------------------------------------------------------------------------------------ */

static bool is_full(const struct framer *f)
{
    return f->values >= (uint32_t)(f->aside ? FC_DSP_VALUES_MAX / 2 : FC_DSP_VALUES_MAX);
}

static struct fc_dsp_value *make(struct framer *f, enum fc_dsp_kind kind)
{
    struct fc_dsp_value *made = !is_full(f) ? fc_dsp_scratch_take(f->scratch, sizeof *made) : NULL;
    if (made) {
        made->kind = kind;
        f->values++;
    }
    return made;
}

static struct fc_dsp_value *embed(struct framer *f, const struct fc_stmt_node *node);

/* Embeds a named node that is not a part; NULL if a reference has to do. */
static struct fc_dsp_value *embed_aside(struct framer *f, const struct fc_stmt_node *node)
{
    bool repeated = f->framing != FC_DSP_FRAME_ALWAYS && (f->marks[node->number] & EMBEDDED);
    if (repeated || f->framing == FC_DSP_FRAME_PART || f->depth > ASIDE_DEPTH_MAX)
        return NULL;
    bool aside = f->aside, policy = f->policy;
    f->aside = true;
    f->policy = false;
    struct fc_dsp_value *made = embed(f, node);
    f->aside = aside;
    f->policy = policy;
    return made && !made->unknown ? made : NULL;
}

/* A refined action, asset or party means less than its identifier alone. */
static bool is_refined(const struct fc_stmt_node *node)
{
    return fc_stmt_values_named(node, "refinement") || fc_stmt_values_named(node, "constraint");
}

/* `node` is NULL if the document states nothing about `id`. */
static struct fc_dsp_value *frame_node(struct framer *f, const struct fc_stmt_node *node,
                                       const char *id, struct role role)
{
    struct fc_dsp_value *made = NULL;
    bool open = node && (f->marks[node->number] & OPEN);
    if (node && !open && (!id || node->properties || node->type_count > 0)) {
        if (!id || role.part || (f->policy && is_refined(node)))
            return embed(f, node);
        made = role.bare ? NULL : embed_aside(f, node);
    }
    if (!made && (made = make(f, FC_DSP_NODE))) {
        made->id = expand_prefix(f, id);
        made->unknown = !id && f->policy ? "it contains itself" : NULL;
        if (id && role.term)
            resolve_term(f, made);
    }
    return made;
}

static struct fc_dsp_value *frame_literal(struct framer *f, const struct fc_stmt_value *value,
                                          struct role role)
{
    if (role.link && value->kind == FC_STMT_STRING && !value->datatype &&
        (!value->language || role.term)) {
        const char *id = expand_string(f, value->text);
        return frame_node(f, fc_statements_find(f->statements, id), id, role);
    }
    struct fc_dsp_value *made = make(f, FC_DSP_LITERAL);
    if (made) {
        *(value->kind == FC_STMT_STRING ? &made->text : &made->raw) = value->text;
        made->type = value->kind == FC_STMT_JSON ? "@json" : expand_prefix(f, value->datatype);
        made->language = value->language;
    }
    return made;
}

static void note_unknown(struct fc_dsp_value *whole, const char *unknown)
{
    whole->unknown = whole->unknown ? whole->unknown : unknown;
}

/* Appends values to the list at `end`. `whole` is not understood if one of them is not. */
static void frame_values(struct framer *f, const struct fc_stmt_value *values, struct role role,
                         struct fc_dsp_value *whole, struct fc_dsp_value **end)
{
    while (*end)
        end = &(*end)->next;
    for (const struct fc_stmt_value *value = values; value; value = value->next) {
        struct fc_dsp_value *made = value->kind == FC_STMT_LIST ? make(f, FC_DSP_LIST)
                                    : value->kind == FC_STMT_NODE
                                        ? frame_node(f, value->node, value->node->id, role)
                                        : frame_literal(f, value, role);
        if (!made) { /* the list is incomplete, which its last value must show */
            made = fc_dsp_scratch_take(f->scratch, sizeof *made);
            if ((*end = made)) {
                made->kind = FC_DSP_NODE;
                whole->unknown = made->unknown = fc_dsp_too_large;
            }
            return;
        }
        if (value->kind == FC_STMT_LIST)
            frame_values(f, value->items, role, made, &made->items);
        note_unknown(whole, made->unknown);
        *end = made;
        end = &made->next;
    }
}

/* -- nodes ------------------------------------------------------------------------------------- */

static void frame_types(struct framer *f, struct fc_dsp_value *node)
{
    struct fc_dsp_value **end = &node->types;
    for (uint32_t i = 0; i < node->source->type_count; i++) {
        const struct fc_stmt_name *name = &node->source->types[i];
        const char *iri = iri_of(f, name);
        if (!iri && unknown_context(f))
            note_unknown(node, undefined_term(f, name->local));
        if (!(*end = make(f, FC_DSP_NODE))) {
            note_unknown(node, fc_dsp_too_large);
            return;
        }
        (*end)->id = iri ? iri : name->local;
        end = &(*end)->next;
    }
}

/* The node's property with this name, added if necessary. Terms without a context may repeat it. */
static struct fc_dsp_property *add_property(struct framer *f, struct fc_dsp_value *node,
                                            const char *iri, const char *local)
{
    struct fc_dsp_property **at = &node->properties;
    size_t count = 0;
    for (; *at; at = &(*at)->next, count++)
        if (f->policy && iri && (*at)->name && strcmp((*at)->name, iri) == 0)
            return *at;
    if (count >= FC_DSP_PROPERTIES_MAX && !is_part(local))
        node->unknown = "it has more than 512 properties";
    else if ((*at = fc_dsp_scratch_take(f->scratch, sizeof **at)))
        **at = (struct fc_dsp_property){.name = iri, .local = local};
    return *at;
}

/* Takes "uid" as the node's identifier; as odrl:uid it is the one that its connector uses. */
static bool take_uid(struct framer *f, struct fc_dsp_value *node, const struct fc_stmt_property *p)
{
    const struct fc_stmt_value *value = p->values;
    if (strcmp(p->name.local, "uid") != 0 || value->next || value->kind != FC_STMT_STRING ||
        !value->text[0] || value->datatype || value->language) {
        return false;
    }
    if (p->name.iri && strcmp(p->name.iri, FC_ODRL "uid") == 0) {
        node->id = node->uid = value->text;
        return true;
    }
    if (!p->name.iri && f->policy) {
        node->id = node->id ? node->id : expand_string(f, value->text);
        return true;
    }
    return false;
}

static void frame_property(struct framer *f, struct fc_dsp_value *node,
                           const struct fc_stmt_property *p)
{
    const char *local = p->name.local;
    const char *iri = iri_of(f, &p->name);
    if (take_uid(f, node, p))
        return;
    if (!iri && (f->policy || !is_protocols(local))) {
        if (!node->unknown && !is_ignorable(f, local))
            node->unknown = undefined_term(f, local);
        return;
    }
    struct fc_dsp_property *property = add_property(f, node, iri, local);
    if (property) {
        struct role role = role_of(f, property, iri && iri == p->name.iri);
        bool policy = f->policy;
        f->policy = policy || fc_dsp_is_policy(local);
        frame_values(f, p->values, role, node, &property->values);
        f->policy = policy;
    }
}

/* The order for the subject's properties, which decides where a shared node is described. */
enum pass { PUBLISHER, OTHERS, POLICIES };

static enum pass pass_of(const struct fc_stmt_name *name)
{
    return fc_dsp_is_policy(name->local)           ? POLICIES
           : strcmp(name->local, "publisher") == 0 ? PUBLISHER
                                                   : OTHERS;
}

static void frame_subject(struct framer *f, struct fc_dsp_value *node)
{
    for (int pass = PUBLISHER; pass <= POLICIES; pass++) {
        f->values = pass == POLICIES ? 0 : f->values;
        for (const struct fc_stmt_property *p = node->source->properties; p; p = p->next)
            if ((int)pass_of(&p->name) == pass)
                frame_property(f, node, p);
    }
}

static struct fc_dsp_value *embed(struct framer *f, const struct fc_stmt_node *node)
{
    struct fc_dsp_value *made = make(f, FC_DSP_NODE);
    if (!made)
        return NULL;
    made->id = node->id;
    made->source = node;
    if (f->depth == FC_DSP_NESTING_MAX) {
        made->unknown = "it is nested more than 24 levels deep";
        return made;
    }
    f->marks[node->number] = OPEN;
    f->depth++;
    frame_types(f, made);
    if (f->depth == 1 && !f->policy) {
        frame_subject(f, made);
    } else {
        for (const struct fc_stmt_property *p = node->properties; p; p = p->next) {
            if (is_full(f)) {
                made->unknown = fc_dsp_too_large;
                break;
            }
            frame_property(f, made, p);
        }
    }
    f->depth--;
    f->marks[node->number] = EMBEDDED;
    return made;
}

struct fc_dsp_value *fc_dsp_frame(struct fc_dsp_scratch *scratch,
                                  const struct fc_statements *statements,
                                  const struct fc_stmt_node *node, enum fc_dsp_framing framing)
{
    struct framer f = {.scratch = scratch,
                       .statements = statements,
                       .marks = node ? fc_dsp_scratch_take(scratch, statements->node_count) : NULL,
                       .framing = framing,
                       .policy = framing == FC_DSP_FRAME_POLICY};
    struct fc_dsp_value *tree = f.marks ? embed(&f, node) : NULL;
    return scratch->failed ? NULL : tree;
}
