/* Create Term Definition (API, 4.2). */
#include <string.h>

#include "store/rdf/jsonld/reader.h"

/* The members of a definition, by keyword. */
struct fc_ld_parts {
    const struct fc_json_view *is[FC_LD_KEYWORDS];
    const struct fc_json_view *other; /* a key that is not allowed in a definition */
    bool simple;                      /* a string, not an object */
};

/* A definition under construction. `dropped`: it has no mapping and is ignored. */
struct defining {
    struct fc_ld *ld;
    const struct fc_ld_local *local;
    struct fc_ld_word *word;
    struct fc_ld_term *term;
    const struct fc_ld_parts *parts;
    bool dropped;
};

static enum fc_err drop(struct defining *d, enum fc_ld_code code, const char *text)
{
    d->dropped = true;
    return fc_ld_odd(d->ld, code, d->word->name, d->word->entry->at, text);
}

/* Reports and ignores an invalid entry; the term is defined without it. */
static enum fc_err pass_over(const struct defining *d, enum fc_ld_code code, const char *text)
{
    return fc_ld_odd(d->ld, code, d->word->name, d->word->entry->at, text);
}

static bool ends_with_delimiter(struct fc_span iri)
{
    return iri.len > 0 && iri.data[iri.len - 1] && strchr(":/?#[]@", iri.data[iri.len - 1]);
}

/* A term with an inner colon or any slash must expand to itself. */
static bool looks_like_iri(struct fc_span name)
{
    const uint8_t *colon = name.len > 2 ? memchr(name.data + 1, ':', name.len - 2) : NULL;
    return colon || memchr(name.data, '/', name.len);
}

/* -- dependencies ------------------------------------------------------------------------------ */

static enum fc_err need(const struct defining *d, struct fc_span name)
{
    struct fc_ld_word *word = fc_ld_word_here(d->local->context, name, fc_json_view_hash(name));
    if (!word || word->state == FC_LD_KNOWN)
        return FC_OK;
    if (d->ld->defining == FC_LD_DEPTH_MAX) /* each takes room on the stack */
        return fc_ld_refuse(d->ld, FC_LD_NO_FAULT, word->name, word->entry->at,
                            "more than 128 terms are defined by one another in a chain");
    d->ld->defining++;
    enum fc_err err = fc_ld_define(d->ld, d->local, word);
    d->ld->defining--;
    return err;
}

static enum fc_err need_all(const struct defining *d, struct fc_span text)
{
    size_t len = fc_ld_prefix_len(text);
    bool whole = len > 0 && text.len >= len + 3 && memcmp(text.data + len + 1, "//", 2) == 0;
    enum fc_err err = fc_ld_keyword(text) ? FC_OK : need(d, text);
    if (err == FC_OK && len > 0 && !whole && !fc_ld_is_blank(text))
        err = need(d, fc_span(text.data, len));
    return err;
}

/* `*iri` is undefined if the value is relative. */
static enum fc_err expand(const struct defining *d, struct fc_span text, struct fc_ld_iri *iri)
{
    bool relative = false;
    enum fc_err err = need_all(d, text);
    if (err == FC_OK)
        err = fc_ld_expand_name(d->ld, d->local->context, text, fc_json_view_hash(text), iri,
                                &relative);
    if (relative)
        *iri = (struct fc_ld_iri){0};
    return err;
}

/* -- IRI mapping ------------------------------------------------------------------------------- */

static enum fc_err set_type(struct defining *d)
{
    const struct fc_json_view *type = d->parts->is[FC_LD_AT_TYPE];
    struct fc_ld_iri *iri = &d->term->type;
    if (!type)
        return FC_OK;
    if (type->kind != FC_JSON_TEXT)
        return pass_over(d, FC_LD_TYPE_MAPPING,
                         "the @type of a term must be a string: read without it");
    enum fc_err err = expand(d, type->text, iri);
    if (err != FC_OK)
        return err;
    bool modern = iri->keyword == FC_LD_AT_JSON || iri->keyword == FC_LD_AT_NONE;
    bool keyword = modern || iri->keyword == FC_LD_AT_ID || iri->keyword == FC_LD_AT_VOCAB;
    if ((keyword && !(modern && d->ld->options.mode_1_0)) ||
        (iri->text.data && fc_ld_is_iri(iri->text)))
        return FC_OK;
    *iri = (struct fc_ld_iri){0};
    return pass_over(d, FC_LD_TYPE_MAPPING,
                     "its @type is neither an IRI nor a type keyword: read without it");
}

static enum fc_err set_reverse(struct defining *d)
{
    const struct fc_json_view *reverse = d->parts->is[FC_LD_AT_REVERSE];
    struct fc_ld_iri *iri = &d->term->iri;
    if (d->parts->is[FC_LD_AT_ID] || d->parts->is[FC_LD_AT_NEST])
        return drop(d, FC_LD_REVERSE_PROPERTY, "@reverse cannot be combined with @id or @nest");
    if (reverse->kind != FC_JSON_TEXT)
        return drop(d, FC_LD_IRI_MAPPING, "the @reverse of a term must be a string");
    if (fc_ld_like_keyword(reverse->text)) {
        d->dropped = true;
        return FC_OK;
    }
    d->term->reverse = true;
    enum fc_err err = expand(d, reverse->text, iri);
    if (err == FC_OK &&
        (!iri->text.data || !(fc_ld_is_iri(iri->text) || fc_ld_is_blank(iri->text))))
        err = drop(d, FC_LD_IRI_MAPPING, "its @reverse is not an IRI");
    return err;
}

/* A term that looks like an IRI must not map to a different one. */
static enum fc_err check_means_itself(struct defining *d)
{
    struct fc_ld_iri itself;
    if (d->ld->options.mode_1_0 || !looks_like_iri(d->word->name))
        return FC_OK;
    d->word->state = FC_LD_KNOWN; /* that is, not by this definition */
    enum fc_err err = expand(d, d->word->name, &itself);
    d->word->state = FC_LD_AT_WORK;
    if (err == FC_OK &&
        (itself.keyword != d->term->iri.keyword || !fc_span_eq(itself.text, d->term->iri.text)))
        err = drop(d, FC_LD_IRI_MAPPING, "the term looks like an IRI but maps to a different one");
    return err;
}

static enum fc_err set_id(struct defining *d)
{
    const struct fc_json_view *id = d->parts->is[FC_LD_AT_ID];
    struct fc_ld_iri *iri = &d->term->iri;
    struct fc_span name = d->word->name;
    if (id->kind == FC_JSON_NULL) /* mapped to null, which also hides outer definitions */
        return FC_OK;
    if (id->kind != FC_JSON_TEXT)
        return drop(d, FC_LD_IRI_MAPPING, "the @id of a term must be a string");
    if (!fc_ld_keyword(id->text) && fc_ld_like_keyword(id->text)) {
        d->dropped = true;
        return FC_OK;
    }
    enum fc_err err = expand(d, id->text, iri);
    if (err != FC_OK)
        return err;
    if (!iri->keyword &&
        !(iri->text.data && (fc_ld_is_iri(iri->text) || fc_ld_is_blank(iri->text))))
        return drop(d, FC_LD_IRI_MAPPING, "the term maps to a value that is not an IRI");
    if (iri->keyword == FC_LD_AT_CONTEXT)
        return drop(d, FC_LD_KEYWORD_ALIAS, "@context cannot be aliased");
    bool plain = !memchr(name.data, ':', name.len) && !memchr(name.data, '/', name.len);
    d->term->prefix =
        plain && (d->ld->options.mode_1_0 || (d->parts->simple && (ends_with_delimiter(iri->text) ||
                                                                   fc_ld_is_blank(iri->text))));
    d->term->namespace = plain && !d->term->prefix && !d->parts->is[FC_LD_AT_PREFIX] &&
                         ends_with_delimiter(iri->text);
    return check_means_itself(d);
}

/* Derives the IRI mapping from the term itself. */
static enum fc_err set_by_name(struct defining *d)
{
    struct fc_span name = d->word->name;
    struct fc_ld_iri *iri = &d->term->iri;
    struct fc_ld_context *context = d->local->context;
    size_t len = fc_ld_prefix_len(name);
    if (len > 0) {
        struct fc_span prefix = fc_span(name.data, len);
        enum fc_err err = need(d, prefix);
        const struct fc_ld_term *term =
            fc_ld_term_find(d->ld, context, prefix, fc_json_view_hash(prefix));
        iri->text = name;
        if (err != FC_OK || !term || !term->iri.text.data)
            return err;
        return fc_ld_join(d->ld, term->iri.text, fc_span(name.data + len + 1, name.len - len - 1),
                          &iri->text);
    }
    if (fc_ld_keyword(name) == FC_LD_AT_TYPE) {
        iri->keyword = FC_LD_AT_TYPE;
        return FC_OK;
    }
    if (context->vocab.data)
        return fc_ld_join(d->ld, context->vocab, name, &iri->text);
    return drop(d, FC_LD_IRI_MAPPING, "the term has no IRI mapping: give it an @id");
}

static enum fc_err set_iri(struct defining *d)
{
    const struct fc_json_view *id = d->parts->is[FC_LD_AT_ID];
    if (d->parts->is[FC_LD_AT_REVERSE])
        return set_reverse(d);
    if (id && !(id->kind == FC_JSON_TEXT && fc_span_eq(id->text, d->word->name)))
        return set_id(d);
    return set_by_name(d);
}

/* -- value coercion and containers ------------------------------------------------------------- */

/* Helpers that inspect term definitions, in source and in processed form. */

static void ld_read_parts(const struct fc_json_view *value, struct fc_ld_parts *parts)
{
    static const unsigned known =
        FC_LD_BIT(FC_LD_AT_ID) | FC_LD_BIT(FC_LD_AT_REVERSE) | FC_LD_BIT(FC_LD_AT_CONTAINER) |
        FC_LD_BIT(FC_LD_AT_CONTEXT) | FC_LD_BIT(FC_LD_AT_DIRECTION) | FC_LD_BIT(FC_LD_AT_INDEX) |
        FC_LD_BIT(FC_LD_AT_LANGUAGE) | FC_LD_BIT(FC_LD_AT_NEST) | FC_LD_BIT(FC_LD_AT_PREFIX) |
        FC_LD_BIT(FC_LD_AT_PROTECTED) | FC_LD_BIT(FC_LD_AT_TYPE);
    *parts = (struct fc_ld_parts){.simple = value->kind == FC_JSON_TEXT};
    if (value->kind != FC_JSON_OBJECT) {
        parts->is[FC_LD_AT_ID] = value;
        return;
    }
    for (const struct fc_json_view *member = value->first; member; member = member->next) {
        enum fc_ld_keyword keyword = fc_ld_keyword(member->name);
        parts->is[keyword] = member;
        if (!(known & FC_LD_BIT(keyword)))
            parts->other = member;
    }
}

/* whether the keywords form a valid @container */
static bool ld_is_container(unsigned bits)
{
    unsigned others = bits & ~FC_LD_BIT(FC_LD_AT_SET) & ~FC_LD_BIT(FC_LD_AT_GRAPH);
    if (others & FC_LD_BIT(FC_LD_AT_LIST))
        return bits == FC_LD_BIT(FC_LD_AT_LIST);
    if (bits & FC_LD_BIT(FC_LD_AT_GRAPH))
        return others == 0 || others == FC_LD_BIT(FC_LD_AT_ID) ||
               others == FC_LD_BIT(FC_LD_AT_INDEX);
    return bits != 0 && (others & (others - 1)) == 0;
}

static bool same_view(const struct fc_json_view *a, const struct fc_json_view *b)
{
    if (a == b || !a || !b || a->kind != b->kind)
        return a == b;
    if (a->kind == FC_JSON_BOOL)
        return a->truth == b->truth;
    if (a->kind != FC_JSON_ARRAY && a->kind != FC_JSON_OBJECT)
        return a->kind == FC_JSON_NULL || fc_span_eq(a->text, b->text);
    const struct fc_json_view *x = a->first, *y = b->first;
    for (; x && y && fc_span_eq(x->name, y->name) && same_view(x, y); x = x->next)
        y = y->next;
    return !x && !y;
}

static bool same_iri(const struct fc_ld_iri *a, const struct fc_ld_iri *b)
{
    return a->keyword == b->keyword && fc_span_eq(a->text, b->text);
}

/* Whether two definitions are equal apart from @protected. */
static bool ld_same_term(const struct fc_ld_term *a, const struct fc_ld_term *b)
{
    return same_iri(&a->iri, &b->iri) && same_iri(&a->type, &b->type) &&
           fc_span_eq(a->language, b->language) && fc_span_eq(a->index, b->index) &&
           fc_span_eq(a->nest, b->nest) && a->direction == b->direction &&
           a->has_language == b->has_language && a->has_direction == b->has_direction &&
           a->prefix == b->prefix && a->reverse == b->reverse && a->container == b->container &&
           same_view(a->context, b->context);
}

/* "@type" may only be defined as a set or as protected. */
static bool ld_is_type_definition(const struct fc_ld_parts *parts, const struct fc_json_view *value)
{
    const struct fc_json_view *container = parts->is[FC_LD_AT_CONTAINER];
    uint32_t known = (container != NULL) + (parts->is[FC_LD_AT_PROTECTED] != NULL);
    return value->kind == FC_JSON_OBJECT && value->count > 0 && value->count == known &&
           (!container || fc_json_view_is(container, "@set"));
}

static enum fc_err set_container(struct defining *d)
{
    static const unsigned known = FC_LD_BIT(FC_LD_AT_GRAPH) | FC_LD_BIT(FC_LD_AT_ID) |
                                  FC_LD_BIT(FC_LD_AT_INDEX) | FC_LD_BIT(FC_LD_AT_LANGUAGE) |
                                  FC_LD_BIT(FC_LD_AT_LIST) | FC_LD_BIT(FC_LD_AT_SET) |
                                  FC_LD_BIT(FC_LD_AT_TYPE);
    static const unsigned modern =
        FC_LD_BIT(FC_LD_AT_GRAPH) | FC_LD_BIT(FC_LD_AT_ID) | FC_LD_BIT(FC_LD_AT_TYPE);
    static const unsigned reversible = FC_LD_BIT(FC_LD_AT_SET) | FC_LD_BIT(FC_LD_AT_INDEX);
    const struct fc_json_view *container = d->parts->is[FC_LD_AT_CONTAINER];
    struct fc_json_view one;
    unsigned bits = 0;
    if (!container || container->kind == FC_JSON_NULL)
        return FC_OK;
    for (const struct fc_json_view *v = fc_ld_listed(container, &one); v; v = v->next) {
        enum fc_ld_keyword keyword =
            v->kind == FC_JSON_TEXT ? fc_ld_keyword(v->text) : FC_LD_NO_KEYWORD;
        bits |= FC_LD_BIT(keyword); /* a non-keyword sets a bit that is in no valid container */
    }
    if (d->term->reverse && (bits & ~reversible))
        return pass_over(d, FC_LD_REVERSE_PROPERTY,
                         "the @container of a reverse term must be @set or @index");
    if ((bits & ~known) || !ld_is_container(bits) ||
        (d->ld->options.mode_1_0 && ((bits & modern) || container->kind != FC_JSON_TEXT)))
        return pass_over(d, FC_LD_CONTAINER_MAPPING, "its @container is invalid");
    d->term->container = bits;
    if (!(bits & FC_LD_BIT(FC_LD_AT_TYPE)))
        return FC_OK;
    if (!d->parts->is[FC_LD_AT_TYPE])
        d->term->type.keyword = FC_LD_AT_ID;
    if (d->term->type.keyword != FC_LD_AT_ID && d->term->type.keyword != FC_LD_AT_VOCAB)
        return pass_over(d, FC_LD_TYPE_MAPPING,
                         "with @container @type, its @type must be @id or @vocab");
    return FC_OK;
}

static enum fc_err set_index(struct defining *d)
{
    const struct fc_json_view *index = d->parts->is[FC_LD_AT_INDEX];
    struct fc_ld_iri iri = {0};
    if (!index)
        return FC_OK;
    bool may = !d->ld->options.mode_1_0 && (d->term->container & FC_LD_BIT(FC_LD_AT_INDEX)) &&
               index->kind == FC_JSON_TEXT;
    enum fc_err err = may ? expand(d, index->text, &iri) : FC_OK;
    if (err == FC_OK && (!iri.text.data || !fc_ld_is_iri(iri.text)))
        return pass_over(d, FC_LD_TERM_DEFINITION,
                         "its @index is not a property, or its @container lacks @index");
    if (may)
        d->term->index = index->text;
    return err;
}

static enum fc_err set_language(struct defining *d)
{
    const struct fc_json_view *language = d->parts->is[FC_LD_AT_LANGUAGE];
    const struct fc_json_view *direction = d->parts->is[FC_LD_AT_DIRECTION];
    if (d->parts->is[FC_LD_AT_TYPE])
        return FC_OK;
    if (language && language->kind != FC_JSON_NULL && language->kind != FC_JSON_TEXT)
        return pass_over(d, FC_LD_LANGUAGE_MAPPING, "its @language must be a string or null");
    d->term->has_language = language != NULL;
    if (language && language->kind == FC_JSON_TEXT)
        d->term->language = language->text;
    d->term->has_direction = direction != NULL;
    if (fc_json_view_is(direction, "ltr"))
        d->term->direction = FC_LD_LTR;
    else if (fc_json_view_is(direction, "rtl"))
        d->term->direction = FC_LD_RTL;
    else if (direction && direction->kind != FC_JSON_NULL)
        return pass_over(d, FC_LD_BASE_DIRECTION, "its @direction must be \"ltr\" or \"rtl\"");
    return FC_OK;
}

static enum fc_err set_nest(struct defining *d)
{
    const struct fc_json_view *nest = d->parts->is[FC_LD_AT_NEST];
    if (!nest)
        return FC_OK;
    enum fc_ld_keyword keyword =
        nest->kind == FC_JSON_TEXT ? fc_ld_keyword(nest->text) : FC_LD_AT_ID;
    if (keyword && keyword != FC_LD_AT_NEST)
        return pass_over(d, FC_LD_NEST_VALUE, "its @nest is not a term");
    d->term->nest = nest->text;
    return FC_OK;
}

static enum fc_err set_prefix(struct defining *d)
{
    const struct fc_json_view *prefix = d->parts->is[FC_LD_AT_PREFIX];
    struct fc_span name = d->word->name;
    if (!prefix)
        return FC_OK;
    if (memchr(name.data, ':', name.len) || memchr(name.data, '/', name.len))
        return pass_over(d, FC_LD_TERM_DEFINITION,
                         "a term with a colon or slash cannot be a prefix");
    if (prefix->kind != FC_JSON_BOOL)
        return pass_over(d, FC_LD_PREFIX_VALUE, "its @prefix must be true or false");
    d->term->prefix = prefix->truth;
    return prefix->truth && d->term->iri.keyword
               ? pass_over(d, FC_LD_TERM_DEFINITION, "a keyword alias cannot be a prefix")
               : FC_OK;
}

/* -- entry points ------------------------------------------------------------------------------ */

static enum fc_err check_parts(struct defining *d)
{
    static const enum fc_ld_keyword modern[] = {FC_LD_AT_PROTECTED, FC_LD_AT_CONTEXT, FC_LD_AT_NEST,
                                                FC_LD_AT_PREFIX, FC_LD_AT_INDEX};
    const struct fc_json_view *protect = d->parts->is[FC_LD_AT_PROTECTED];
    for (size_t i = 0; d->ld->options.mode_1_0 && i < sizeof modern / sizeof modern[0]; i++)
        if (d->parts->is[modern[i]])
            return pass_over(d, FC_LD_TERM_DEFINITION, "its definition requires JSON-LD 1.1");
    if (d->parts->other)
        return pass_over(d, FC_LD_TERM_DEFINITION, "its definition has an unknown key");
    if (protect && protect->kind != FC_JSON_BOOL)
        return pass_over(d, FC_LD_PROTECTED_VALUE, "its @protected must be true or false");
    d->term->protect = protect ? protect->truth : d->local->protect;
    return FC_OK;
}

static enum fc_err define_parts(struct defining *d)
{
    static enum fc_err (*const steps[])(struct defining *) = {
        check_parts, set_type,     set_iri,  set_container,
        set_index,   set_language, set_nest, set_prefix};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < sizeof steps / sizeof steps[0] && err == FC_OK && !d->dropped; i++)
        err = steps[i](d);
    d->term->context = d->parts->is[FC_LD_AT_CONTEXT];
    d->term->base_url = d->local->base_url;
    if (err == FC_OK && d->term->iri.text.len > FC_LD_TERM_BYTES_MAX)
        return fc_ld_refuse(d->ld, FC_LD_NO_FAULT, d->word->name, d->word->entry->at,
                            "expands to more than 4,096 bytes");
    return err;
}

/* Whether a name can be defined; if not, `*odd` is the reason. */
static bool may_define(const struct fc_ld *ld, const struct fc_ld_word *word,
                       const struct fc_ld_parts *parts, enum fc_ld_code *odd)
{
    enum fc_ld_keyword keyword = fc_ld_keyword(word->name);
    const struct fc_json_view *value = word->entry;
    bool definition =
        value->kind == FC_JSON_NULL || value->kind == FC_JSON_TEXT || value->kind == FC_JSON_OBJECT;
    *odd = FC_LD_NO_FAULT;
    if (keyword == FC_LD_AT_TYPE && !ld->options.mode_1_0 && ld_is_type_definition(parts, value))
        return true;
    if (keyword)
        *odd = FC_LD_KEYWORD_REDEFINITION;
    else if (word->name.len == 0 || !definition)
        *odd = FC_LD_TERM_DEFINITION;
    return !*odd && !fc_ld_like_keyword(word->name);
}

static void enter(struct fc_ld_context *context, struct fc_ld_word *word,
                  const struct fc_ld_term *term, const struct fc_ld_term *previous)
{
    word->term = term;
    context->protected_count += term && term->protect;
    context->protected_count -= previous && previous->protect;
    context->scoped = context->scoped || (term && term->context);
    if (term && term->iri.keyword && word->name.len > context->aliases)
        context->aliases = word->name.len;
}

enum fc_err fc_ld_define(struct fc_ld *ld, const struct fc_ld_local *local, struct fc_ld_word *word)
{
    struct fc_ld_parts parts;
    struct defining d = {.ld = ld, .local = local, .word = word, .parts = &parts};
    const struct fc_ld_term *previous = word->term;
    enum fc_ld_code odd;
    if (word->state == FC_LD_KNOWN)
        return FC_OK;
    if (word->state == FC_LD_AT_WORK)
        return fc_ld_odd(ld, FC_LD_CYCLIC_IRI_MAPPING, word->name, word->entry->at,
                         "its definition is circular: ignored");
    ld_read_parts(word->entry, &parts);
    if (!may_define(ld, word, &parts, &odd)) {
        word->state = FC_LD_KNOWN;
        return odd ? fc_ld_odd(ld, odd, word->name, word->entry->at,
                               odd == FC_LD_KEYWORD_REDEFINITION ? "keywords cannot be redefined"
                                                                 : "not a valid term definition")
                   : FC_OK;
    }
    word->state = FC_LD_AT_WORK;
    word->term = NULL;
    d.term = fc_ld_new(ld, sizeof *d.term);
    enum fc_err err = d.term ? fc_ld_spend(ld, 8) : fc_ld_no_memory(ld);
    if (err == FC_OK)
        err = define_parts(&d);
    word->state = FC_LD_KNOWN;
    if (err != FC_OK)
        return err;
    const struct fc_ld_term *term = d.dropped ? NULL : d.term;
    if (!local->override && previous && previous->protect) {
        if (!term || !ld_same_term(term, previous))
            err = fc_ld_odd(ld, FC_LD_PROTECTED_REDEFINITION, word->name, word->entry->at,
                            "an earlier context protects this term: that definition is kept");
        term = previous;
    }
    enter(local->context, word, term, previous);
    return err;
}
