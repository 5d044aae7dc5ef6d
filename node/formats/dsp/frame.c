/* Turns a document's graph, which may have cycles and shared nodes, into a tree that can be written
 * as nested JSON. To "embed" a node is to copy it into the tree with its properties. A "reference"
 * has only its identifier.
 *
 * The tree is built depth first. A "part" of a node, such as a distribution or a rule, is always
 * embedded. A "related" node is any other named one, such as the publisher. It is embedded only
 * within tighter limits, and is otherwise left as a reference.
 *
 * Framing does not fail on bad input. A value that cannot be represented faithfully, because a term
 * is undefined or a limit was reached, gets a message in `unknown`. That message is passed up to
 * its ancestors, so that a writer can leave out a whole policy or property and say why.
 *
 * Policies are often published without ODRL's JSON-LD context. Inside one, this file does that
 * context's work: it expands ODRL's words to IRIs, and reads strings as links where ODRL expects a
 * node. */
#include "node/formats/dsp/frame.h"

#include <string.h>

#include "node/formats/dsp/upstream_ids.h"
#include "node/formats/dsp/vocabulary.h"

/* Related nodes are embedded only down to this depth, because the JSON output is limited to 16
 * levels and each node may take two. */
enum { RELATED_DEPTH_MAX = 5 };
enum { SORTED_MAX = 64 };        /* a policy with a longer list is not offered */
enum { OPEN = 1, EMBEDDED = 2 }; /* a node is being embedded, or has been */

const char fc_dsp_too_large[] = "it has more than 16,384 values";

struct framer {
    struct fc_dsp_scratch *scratch;
    const struct fc_statements *statements;
    uint8_t *marks; /* OPEN and EMBEDDED, by node number */
    enum fc_dsp_framing framing;
    bool in_policy;  /* inside a policy */
    bool in_related; /* inside a related node, which may use only half of the values */
    uint32_t values; /* created so far */
    unsigned depth;
};

/* What the values of a property are to its node. */
struct role {
    bool is_part;         /* they belong to it, so they are always embedded */
    bool strings_are_ids; /* a plain string is a node's identifier */
    bool is_odrl_term;    /* an action, operand, operator or profile */
    bool id_only;         /* only the identifier matters */
};

/* Returns the URL of the document's first context that could not be resolved, or NULL. */
static const char *unknown_context(const struct framer *framer)
{
    if (framer->statements->unknown_context_count > 0)
        return framer->statements->unknown_contexts[0];
    return nullptr;
}

/* Returns the message for a term that no known context defines. */
static const char *undefined_term(struct framer *framer, const char *word)
{
    const char *context = unknown_context(framer);
    if (context)
        return FC_DSP_SAY(framer->scratch, "\"", word, "\" is a term from ", context,
                          ", which this node does not know: use the term's full IRI");
    return FC_DSP_SAY(framer->scratch, "\"", word,
                      "\" is not defined by any context: use the term's full IRI");
}

/* Expands a conventional prefix that the document does not declare. */
static const char *expand_prefix(struct framer *framer, const char *text)
{
    const char *colon = text ? strchr(text, ':') : nullptr;
    if (!colon || colon[1] == '/')
        return text;
    const char *ns = fc_dsp_vocabulary_prefix(text, (size_t)(colon - text));
    if (!ns)
        return text;
    const char *full = fc_dsp_scratch_join(framer->scratch, ns, colon + 1);
    return full ? full : text;
}

/* Expands a prefix that is defined by a well-known remote context, which fc_statements_iri does not
 * know. The document must name a context whose URL contains `context`. For Gaia-X, that URL is
 * itself the namespace, provided that it ends with "#". Returns NULL if no entry applies. */
static const char *expand_remote_prefix(struct framer *framer, const char *text)
{
    static const struct {
        const char *prefix, *context, *ns; /* if `ns` is NULL, it is the context's URL */
    } known[] = {
        {"gx:", "://w3id.org/gaia-x/", nullptr},
        {"cx-policy:", "://w3id.org/catenax/2025/9/policy/context",
         "https://w3id.org/catenax/2025/9/policy/"},
        {"cx-policy:", "://w3id.org/tractusx/policy/v1", "https://w3id.org/catenax/policy/"},
    };
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        size_t len = strlen(known[i].prefix);
        bool has_prefix = strncmp(text, known[i].prefix, len) == 0;
        for (uint32_t k = 0; has_prefix && k < framer->statements->context_url_count; k++) {
            const char *url = framer->statements->context_urls[k];
            if (strstr(url, known[i].context) && (known[i].ns || url[strlen(url) - 1] == '#'))
                return fc_dsp_scratch_join(framer->scratch, known[i].ns ? known[i].ns : url,
                                           text + len);
        }
    }
    return nullptr;
}

/* Expands a string that stands for a node, such as "odrl:use". It tries the document's own
 * prefixes, then those of remote contexts, and then the conventional ones. */
static const char *expand_string(struct framer *framer, const char *text)
{
    if (!strchr(text, ':') || fc_dsp_vocabulary_is_iri(text))
        return text;
    const char *full = fc_statements_iri(framer->statements, &framer->scratch->arena, text);
    if (!full || strcmp(full, text) == 0)
        full = expand_remote_prefix(framer, text);
    return expand_prefix(framer, full ? full : text);
}

/* The IRI of a word in a policy that no context defines; NULL if it is not ODRL's. */
static const char *odrl_iri(struct framer *framer, const char *word)
{
    if (!fc_dsp_vocabulary_is_odrl(word))
        return nullptr;
    return fc_dsp_scratch_join(framer->scratch, FC_ODRL, word);
}

/* Returns the IRI of a property or class, or NULL if it is undefined. Normally that is what the
 * document's context made of it. But in a policy, an undefined name is looked up in ODRL. So is a
 * name in Gaia-X's namespace, because Gaia-X's context puts every undefined term there:
 * "permission" becomes gx:permission. If ODRL has no such term, the Gaia-X IRI stands, unless an
 * unknown context might have defined the term differently. */
static const char *iri_of(struct framer *framer, const struct fc_stmt_name *name)
{
    static const char gaia_x[] = "https://w3id.org/gaia-x/";
    if (!framer->in_policy || (name->iri && strncmp(name->iri, gaia_x, sizeof gaia_x - 1) != 0))
        return name->iri;
    const char *iri = odrl_iri(framer, name->local);
    if (iri)
        return iri;
    return unknown_context(framer) ? nullptr : name->iri;
}

/* Replaces the identifier of an action, operand or operator with its full IRI. ODRL's published
 * context misspells two IRIs, which are corrected. A word that is not ODRL's stays as it is, but is
 * marked as not understood if an unknown context might define it. */
static void resolve_term(struct framer *framer, struct fc_dsp_value *term)
{
    const char *iri = term->id;
    if (strcmp(iri, FC_ODRL "neg") == 0)
        iri = FC_ODRL "neq";
    else if (strcmp(iri, FC_ODRL "industry:") == 0)
        iri = FC_ODRL "industry";
    else if (!fc_dsp_vocabulary_is_iri(iri))
        iri = odrl_iri(framer, iri);

    if (iri)
        term->id = iri;
    else if (unknown_context(framer))
        term->unknown = undefined_term(framer, term->id);
}

static bool is_part(const char *local)
{
    static const char *const names[] = {
        "distribution", "accessService", "permission",  "prohibition", "obligation",
        "duty",         "remedy",        "consequence", "constraint",  "refinement",
        "and",          "andSequence",   "or",          "xone",        nullptr};
    return fc_dsp_is_policy(local) || fc_dsp_is_any(local, names);
}

/* Whether the writers use this name even if no context defines it. */
static bool is_protocol_term(const char *local)
{
    static const char *const names[] = {
        "distribution", "accessService", "endpointURL", "endpointUrl",    "accessURL",
        "downloadURL",  "format",        "mediaType",   "encodingFormat", nullptr};
    return fc_dsp_is_policy(local) || fc_dsp_is_any(local, names);
}

/* Whether an undefined property may be dropped silently, as JSON-LD would do. It may not if an
 * unknown context could define it. In a policy it could be meant as a rule, so only mere
 * annotations are dropped there. */
static bool is_ignorable(const struct framer *framer, const char *local)
{
    static const char *const notes[] = {"comment", "description", "label",
                                        "name",    "title",       nullptr};
    return !unknown_context(framer) && (!framer->in_policy || fc_dsp_is_any(local, notes));
}

/* Decides how a property's values are framed. `defined` means that the document's context defines
 * the property.
 *
 * The value of an action, operand or other property in `terms` is a word of a vocabulary, so a
 * string there is always an identifier. For ODRL's other links, such as "assigner", a string is an
 * identifier only if the property is not `defined`. Otherwise the context has already turned the
 * strings that are links into nodes. */
static struct role role_of(const struct framer *framer, const struct fc_dsp_property *property,
                           bool defined)
{
    static const char *const terms[] = {"action",   "conflict", "function", "leftOperand",
                                        "operator", "profile",  nullptr};
    const char *local = property->local;
    struct role role = {.is_part = is_part(local)};
    if (property->name && strncmp(property->name, FC_ODRL, sizeof FC_ODRL - 1) == 0) {
        role.is_odrl_term = fc_dsp_is_any(local, terms);
        role.id_only = role.is_odrl_term || strcmp(local, "target") == 0;
        role.strings_are_ids = role.is_odrl_term || (!defined && fc_dsp_vocabulary_is_link(local));
    }
    /* Outside policies, a string in place of a part, such as a distribution, is its identifier too.
     * A string in place of a policy stays a literal. */
    role.strings_are_ids =
        role.strings_are_ids || (role.is_part && !framer->in_policy && !fc_dsp_is_policy(local));
    return role;
}

static bool is_full(const struct framer *framer)
{
    return framer->values >=
           (uint32_t)(framer->in_related ? FC_DSP_VALUES_MAX / 2 : FC_DSP_VALUES_MAX);
}

/* Returns NULL if the limit on values is reached or memory ran out. */
static struct fc_dsp_value *new_value(struct framer *framer, enum fc_dsp_kind kind)
{
    if (is_full(framer))
        return nullptr;
    struct fc_dsp_value *framed = fc_dsp_scratch_take(framer->scratch, sizeof *framed);
    if (framed) {
        framed->kind = kind;
        framer->values++;
    }
    return framed;
}

static struct fc_dsp_value *embed(struct framer *framer, const struct fc_stmt_node *node);

/* Embeds a related node. Returns NULL if it must be left as a reference: it is embedded elsewhere,
 * the framing or the depth forbids it, or some of it was not understood. A related node is never
 * part of a policy, even if a policy refers to it. */
static struct fc_dsp_value *embed_related(struct framer *framer, const struct fc_stmt_node *node)
{
    bool repeated =
        framer->framing != FC_DSP_FRAME_ALWAYS && (framer->marks[node->number] & EMBEDDED);
    if (repeated || framer->framing == FC_DSP_FRAME_PART || framer->depth > RELATED_DEPTH_MAX)
        return nullptr;
    bool was_in_related = framer->in_related, was_in_policy = framer->in_policy;
    framer->in_related = true;
    framer->in_policy = false;
    struct fc_dsp_value *framed = embed(framer, node);
    framer->in_related = was_in_related;
    framer->in_policy = was_in_policy;
    return framed && !framed->unknown ? framed : nullptr;
}

/* Whether an action, asset or party is narrowed by a refinement, as in "print, at most 300 dpi". It
 * must then be embedded, because its identifier alone would mean more than was intended. */
static bool is_refined(const struct fc_stmt_node *node)
{
    return fc_stmt_values_named(node, "refinement") || fc_stmt_values_named(node, "constraint");
}

/* Embeds a node or makes a reference to it. `node` is NULL if the document states nothing about
 * `id`, and `id` is NULL for a blank node. */
static struct fc_dsp_value *frame_node(struct framer *framer, const struct fc_stmt_node *node,
                                       const char *id, struct role role)
{
    struct fc_dsp_value *framed = nullptr;
    bool is_ancestor = node && (framer->marks[node->number] & OPEN);
    /* An ancestor is never embedded, which would be a cycle, and nor is a named node without
     * statements. */
    if (node && !is_ancestor && (!id || node->properties || node->type_count > 0)) {
        /* Blank nodes, parts and refined nodes must be embedded. Any other is a related node, which
         * falls back to the reference below. */
        if (!id || role.is_part || (framer->in_policy && is_refined(node)))
            return embed(framer, node);
        if (!role.id_only)
            framed = embed_related(framer, node);
        if (framed)
            return framed;
    }

    framed = new_value(framer, FC_DSP_NODE);
    if (!framed)
        return nullptr;
    framed->id = expand_prefix(framer, id);
    /* A blank node gets here only as its own descendant, and there is no way to refer to it. */
    if (!id && framer->in_policy)
        framed->unknown = "it contains itself";
    if (id && role.is_odrl_term)
        resolve_term(framer, framed);
    return framed;
}

static struct fc_dsp_value *frame_literal(struct framer *framer, const struct fc_stmt_value *value,
                                          struct role role)
{
    /* Read a plain string as an identifier where the role asks for that. For an ODRL term, a
     * language tag is ignored. */
    if (role.strings_are_ids && value->kind == FC_STMT_STRING && !value->datatype &&
        (!value->language || role.is_odrl_term)) {
        const char *id = expand_string(framer, value->text);
        return frame_node(framer, fc_statements_find(framer->statements, id), id, role);
    }
    struct fc_dsp_value *framed = new_value(framer, FC_DSP_LITERAL);
    if (framed) {
        if (value->kind == FC_STMT_STRING)
            framed->text = value->text;
        else
            framed->raw = value->text;
        framed->type =
            value->kind == FC_STMT_JSON ? "@json" : expand_prefix(framer, value->datatype);
        framed->language = value->language;
    }
    return framed;
}

/* Records why a value is not understood. The first message is kept, and NULL changes nothing. */
static void mark_unknown(struct fc_dsp_value *parent, const char *unknown)
{
    if (!parent->unknown)
        parent->unknown = unknown;
}

/* Appends values to the list at `tail`. If one of them is not understood, nor is `parent`. */
static void frame_values(struct framer *framer, const struct fc_stmt_value *values,
                         struct role role, struct fc_dsp_value *parent, struct fc_dsp_value **tail)
{
    while (*tail)
        tail = &(*tail)->next;
    for (const struct fc_stmt_value *value = values; value; value = value->next) {
        struct fc_dsp_value *framed;
        if (value->kind == FC_STMT_LIST)
            framed = new_value(framer, FC_DSP_LIST);
        else if (value->kind == FC_STMT_NODE)
            framed = frame_node(framer, value->node, value->node->id, role);
        else
            framed = frame_literal(framer, value, role);

        if (!framed) { /* end the list with a value that marks it as incomplete */
            framed = fc_dsp_scratch_take(framer->scratch, sizeof *framed);
            *tail = framed;
            if (framed) {
                framed->kind = FC_DSP_NODE;
                parent->unknown = framed->unknown = fc_dsp_too_large;
            }
            return;
        }
        if (value->kind == FC_STMT_LIST)
            frame_values(framer, value->items, role, framed, &framed->items);
        mark_unknown(parent, framed->unknown);
        *tail = framed;
        tail = &framed->next;
    }
}

static void frame_types(struct framer *framer, struct fc_dsp_value *node)
{
    struct fc_dsp_value **tail = &node->types;
    for (uint32_t i = 0; i < node->source->type_count; i++) {
        const struct fc_stmt_name *name = &node->source->types[i];
        const char *iri = iri_of(framer, name);
        if (!iri && unknown_context(framer))
            mark_unknown(node, undefined_term(framer, name->local));
        *tail = new_value(framer, FC_DSP_NODE);
        if (!*tail) {
            mark_unknown(node, fc_dsp_too_large);
            return;
        }
        (*tail)->id = iri ? iri : name->local;
        tail = &(*tail)->next;
    }
}

/* Adds a property to the node, or returns NULL if it cannot. In a policy, a term without a context
 * may repeat an existing property, which is then returned instead. */
static struct fc_dsp_property *add_property(struct framer *framer, struct fc_dsp_value *node,
                                            const char *iri, const char *local)
{
    struct fc_dsp_property **at = &node->properties;
    size_t count = 0;
    for (; *at; at = &(*at)->next, count++)
        if (framer->in_policy && iri && (*at)->name && strcmp((*at)->name, iri) == 0)
            return *at;
    /* Policies, rules and distributions are exempt from the limit. */
    if (count >= FC_DSP_PROPERTIES_MAX && !is_part(local)) {
        node->unknown = "it has more than 512 properties";
        return nullptr;
    }
    *at = fc_dsp_scratch_take(framer->scratch, sizeof **at);
    if (*at)
        **at = (struct fc_dsp_property){.name = iri, .local = local};
    return *at;
}

/* If the property is a "uid" with one plain string, uses it as the node's identifier and returns
 * true. A real odrl:uid overrides "@id", because it is the identifier that the node's connector
 * uses. */
static bool take_uid(struct framer *framer, struct fc_dsp_value *node,
                     const struct fc_stmt_property *source_property)
{
    const struct fc_stmt_value *value = source_property->values;
    if (strcmp(source_property->name.local, "uid") != 0 || value->next ||
        value->kind != FC_STMT_STRING || !value->text[0] || value->datatype || value->language) {
        return false;
    }
    if (source_property->name.iri && strcmp(source_property->name.iri, FC_ODRL "uid") == 0) {
        node->id = node->uid = value->text;
        return true;
    }
    /* In a policy without a context, "uid" is ODRL's alias for "@id". */
    if (!source_property->name.iri && framer->in_policy) {
        if (!node->id)
            node->id = expand_string(framer, value->text);
        return true;
    }
    return false;
}

/* Puts harvested rules or constraints back into their connector's order. This insertion sort is
 * stable, so values without a position stay in the document's order. */
static void restore_order(struct fc_dsp_value **list)
{
    struct fc_dsp_value *rest = *list;
    if (fc_dsp_count(rest) > SORTED_MAX)
        return;
    *list = nullptr;
    while (rest) {
        struct fc_dsp_value *value = rest, **at = list;
        const size_t position = fc_dsp_upstream_position(value->source);
        rest = rest->next;
        while (*at && fc_dsp_upstream_position((*at)->source) <= position)
            at = &(*at)->next;
        value->next = *at;
        *at = value;
    }
}

static void frame_property(struct framer *framer, struct fc_dsp_value *node,
                           const struct fc_stmt_property *source_property)
{
    const char *local = source_property->name.local;
    const char *iri = iri_of(framer, &source_property->name);
    if (take_uid(framer, node, source_property))
        return;
    if (framer->in_policy && iri && strcmp(iri, FC_DSP_UPSTREAM_POSITION) == 0)
        return;
    /* Drop an undefined property, and record that unless it is harmless. Outside policies, the
     * protocol's own terms are kept without an IRI. */
    if (!iri && (framer->in_policy || !is_protocol_term(local))) {
        if (!node->unknown && !is_ignorable(framer, local))
            node->unknown = undefined_term(framer, local);
        return;
    }
    struct fc_dsp_property *property = add_property(framer, node, iri, local);
    if (property) {
        /* A context defined the property if iri_of returned the document's own IRI, the same
         * pointer. */
        struct role role = role_of(framer, property, iri && iri == source_property->name.iri);
        bool was_in_policy = framer->in_policy;
        framer->in_policy = was_in_policy || fc_dsp_is_policy(local);
        frame_values(framer, source_property->values, role, node, &property->values);
        framer->in_policy = was_in_policy;
        if (was_in_policy && iri && fc_dsp_upstream_is_ordered(iri))
            restore_order(&property->values);
    }
}

/* The order in which the subject's properties are framed. A related node is embedded where it is
 * first met, so an organisation that is both publisher and creator is described as the
 * publisher. */
enum pass { PUBLISHER, OTHERS, POLICIES };

static enum pass pass_of(const struct fc_stmt_name *name)
{
    if (fc_dsp_is_policy(name->local))
        return POLICIES;
    return strcmp(name->local, "publisher") == 0 ? PUBLISHER : OTHERS;
}

static void frame_subject(struct framer *framer, struct fc_dsp_value *node)
{
    for (int pass = PUBLISHER; pass <= POLICIES; pass++) {
        if (pass == POLICIES)
            framer->values = 0; /* policies have a limit of their own */
        for (const struct fc_stmt_property *source_property = node->source->properties;
             source_property; source_property = source_property->next)
            if ((int)pass_of(&source_property->name) == pass)
                frame_property(framer, node, source_property);
    }
}

/* Copies a node into the tree, with its types and properties. The node is marked OPEN meanwhile, so
 * that frame_node can detect a cycle. Returns NULL if new_value does. */
static struct fc_dsp_value *embed(struct framer *framer, const struct fc_stmt_node *node)
{
    struct fc_dsp_value *framed = new_value(framer, FC_DSP_NODE);
    if (!framed)
        return nullptr;
    framed->id = node->id;
    framed->source = node;
    if (framer->depth == FC_DSP_NESTING_MAX) {
        framed->unknown = "it is nested more than 24 levels deep";
        return framed;
    }

    framer->marks[node->number] = OPEN;
    framer->depth++;
    frame_types(framer, framed);
    /* Only the root of the tree has its properties framed in passes. */
    if (framer->depth == 1 && !framer->in_policy) {
        frame_subject(framer, framed);
    } else {
        for (const struct fc_stmt_property *source_property = node->properties; source_property;
             source_property = source_property->next) {
            if (is_full(framer)) {
                framed->unknown = fc_dsp_too_large;
                break;
            }
            frame_property(framer, framed, source_property);
        }
    }
    framer->depth--;
    framer->marks[node->number] = EMBEDDED;
    return framed;
}

struct fc_dsp_value *fc_dsp_frame(struct fc_dsp_scratch *scratch,
                                  const struct fc_statements *statements,
                                  const struct fc_stmt_node *node, enum fc_dsp_framing framing)
{
    if (!node)
        return nullptr;
    struct framer framer = {.scratch = scratch,
                            .statements = statements,
                            .marks = fc_dsp_scratch_take(scratch, statements->node_count),
                            .framing = framing,
                            .in_policy = framing == FC_DSP_FRAME_POLICY};
    if (!framer.marks)
        return nullptr;
    struct fc_dsp_value *tree = embed(&framer, node);
    return scratch->failed ? nullptr : tree;
}
