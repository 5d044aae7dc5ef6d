/* Create Term Definition (JSON-LD 1.1 API, 4.2): compiles one member of a context, such as "title":
 * {"@id": "dct:title", "@language": "en"}, to a struct fc_ld_term. The member's name and JSON value
 * are in its "symbol", as `name` and `entry`.
 *
 * fc_ld_define_term, at the end, runs one set_* step for each part of a definition. Terms that a
 * definition refers to ("dct" above) are defined first, recursively. A symbol goes from pending
 * through in progress to defined, so meeting one in progress means a cycle.
 *
 * drop_term and ignore_entry recover only in lenient mode; in strict mode they fail. */
#include <string.h>

#include "store/rdf/jsonld/reader.h"

enum { DEFINITION_STEPS = 8 }; /* what one definition takes from the work budget */

/* The members of a definition, by keyword. */
struct entries {
    const struct fc_json_view *by_keyword[FC_LD_KEYWORDS];
    const struct fc_json_view *unknown; /* a key that is not allowed in a definition */
    bool simple;                        /* a string, not an object */
};

/* A definition under construction. */
struct definition {
    struct fc_ld *ld;
    const struct fc_ld_local *local; /* the context that is being built */
    struct fc_ld_symbol *symbol;     /* the name that is being defined */
    struct fc_ld_term *term;         /* the result */
    const struct entries *entries;
    bool dropped; /* it has no IRI mapping and is ignored */
};

/* Reports a problem that leaves the term undefined. */
static enum fc_err drop_term(struct definition *def, enum fc_ld_code code, const char *message)
{
    def->dropped = true;
    return fc_ld_warn(def->ld, code, def->symbol->name, def->symbol->entry->at, message);
}

/* Reports and ignores an invalid entry; the term is defined without it. */
static enum fc_err ignore_entry(const struct definition *def, enum fc_ld_code code,
                                const char *message)
{
    return fc_ld_warn(def->ld, code, def->symbol->name, def->symbol->entry->at, message);
}

/* Whether the IRI ends in one of RFC 3986's "gen-delims". NUL is excluded first, because strchr
 * would find it. */
static bool ends_with_delimiter(struct fc_span iri)
{
    return iri.len > 0 && iri.data[iri.len - 1] && strchr(":/?#[]@", iri.data[iri.len - 1]);
}

/* Whether the name has a slash, or a colon that is neither its first nor its last character. */
static bool looks_like_iri(struct fc_span name)
{
    const uint8_t *colon = name.len > 2 ? memchr(name.data + 1, ':', name.len - 2) : nullptr;
    return colon || memchr(name.data, '/', name.len);
}

static bool is_iri_or_blank(struct fc_span text)
{
    return text.data && (fc_ld_is_iri(text) || fc_ld_is_blank(text));
}

/* Defines `name` now, if it is still pending in the same local context. */
static enum fc_err define_dependency(const struct definition *def, struct fc_span name)
{
    struct fc_ld_symbol *symbol =
        fc_ld_find_own_symbol(def->local->context, name, fc_json_view_hash(name));
    if (!symbol || symbol->state == FC_LD_DEFINED)
        return FC_OK;
    if (def->ld->definition_depth == FC_LD_DEPTH_MAX) /* each level uses stack space */
        return fc_ld_fail(def->ld, FC_LD_NO_CODE, symbol->name, symbol->entry->at,
                          "more than 128 terms are defined by one another in a chain");
    def->ld->definition_depth++;
    enum fc_err err = fc_ld_define_term(def->ld, def->local, symbol);
    def->ld->definition_depth--;
    return err;
}

/* Defines the terms that expanding `text` may need: the text itself and its prefix. */
static enum fc_err define_dependencies(const struct definition *def, struct fc_span text)
{
    size_t len = fc_ld_prefix_len(text);
    bool has_authority =
        len > 0 && text.len >= len + 3 && memcmp(text.data + len + 1, "//", 2) == 0;
    enum fc_err err = fc_ld_keyword(text) ? FC_OK : define_dependency(def, text);
    /* In "http://..." and "_:b", the text before the colon is never a prefix. */
    if (err == FC_OK && len > 0 && !has_authority && !fc_ld_is_blank(text))
        err = define_dependency(def, fc_span(text.data, len));
    return err;
}

/* Expands an IRI in a definition. A relative reference gives a null `*iri`. */
static enum fc_err expand_iri(const struct definition *def, struct fc_span text,
                              struct fc_ld_iri *iri)
{
    bool relative = false;
    enum fc_err err = define_dependencies(def, text);
    if (err == FC_OK)
        err = fc_ld_expand_name(def->ld, def->local->context, text, fc_json_view_hash(text), iri,
                                &relative);
    if (relative)
        *iri = (struct fc_ld_iri){};
    return err;
}

static enum fc_err set_type(struct definition *def)
{
    const struct fc_json_view *type = def->entries->by_keyword[FC_LD_AT_TYPE];
    struct fc_ld_iri *iri = &def->term->type;
    if (!type)
        return FC_OK;
    if (type->kind != FC_JSON_TEXT)
        return ignore_entry(def, FC_LD_TYPE_MAPPING,
                            "the @type of a term must be a string: read without it");
    enum fc_err err = expand_iri(def, type->text, iri);
    if (err != FC_OK)
        return err;

    /* The type must be @id, @vocab or an absolute IRI. JSON-LD 1.1 also allows @json and @none. */
    bool needs_1_1 = iri->keyword == FC_LD_AT_JSON || iri->keyword == FC_LD_AT_NONE;
    bool is_type_keyword =
        needs_1_1 || iri->keyword == FC_LD_AT_ID || iri->keyword == FC_LD_AT_VOCAB;
    if (is_type_keyword && !(needs_1_1 && def->ld->options.mode_1_0))
        return FC_OK;
    if (iri->text.data && fc_ld_is_iri(iri->text))
        return FC_OK;
    *iri = (struct fc_ld_iri){};
    return ignore_entry(def, FC_LD_TYPE_MAPPING,
                        "its @type is neither an IRI nor a type keyword: read without it");
}

static enum fc_err set_reverse(struct definition *def)
{
    const struct fc_json_view *reverse = def->entries->by_keyword[FC_LD_AT_REVERSE];
    struct fc_ld_iri *iri = &def->term->iri;
    if (def->entries->by_keyword[FC_LD_AT_ID] || def->entries->by_keyword[FC_LD_AT_NEST])
        return drop_term(def, FC_LD_REVERSE_PROPERTY,
                         "@reverse cannot be combined with @id or @nest");
    if (reverse->kind != FC_JSON_TEXT)
        return drop_term(def, FC_LD_IRI_MAPPING, "the @reverse of a term must be a string");
    /* The specification silently ignores a term that maps to a reserved "@word". */
    if (fc_ld_has_keyword_form(reverse->text)) {
        def->dropped = true;
        return FC_OK;
    }

    def->term->reverse = true;
    enum fc_err err = expand_iri(def, reverse->text, iri);
    if (err == FC_OK && !is_iri_or_blank(iri->text))
        err = drop_term(def, FC_LD_IRI_MAPPING, "its @reverse is not an IRI");
    return err;
}

/* A term that looks like an IRI must not map to a different one. */
static enum fc_err check_maps_to_itself(struct definition *def)
{
    struct fc_ld_iri itself;
    if (def->ld->options.mode_1_0 || !looks_like_iri(def->symbol->name))
        return FC_OK;

    /* Expand the name as if it had no definition, without that counting as a cycle. */
    def->symbol->state = FC_LD_DEFINED;
    enum fc_err err = expand_iri(def, def->symbol->name, &itself);
    def->symbol->state = FC_LD_IN_PROGRESS;
    if (err == FC_OK &&
        (itself.keyword != def->term->iri.keyword || !fc_span_eq(itself.text, def->term->iri.text)))
        err = drop_term(def, FC_LD_IRI_MAPPING,
                        "the term looks like an IRI but maps to a different one");
    return err;
}

/* Sets the term's IRI from its "@id", and decides whether the term can serve as a prefix. In
 * JSON-LD 1.1, "ex": "http://example.org/" defines a prefix, but "ex": {"@id":
 * "http://example.org/"} does not. */
static enum fc_err set_id(struct definition *def)
{
    const struct fc_json_view *id = def->entries->by_keyword[FC_LD_AT_ID];
    struct fc_ld_iri *iri = &def->term->iri;
    struct fc_span name = def->symbol->name;
    if (id->kind == FC_JSON_NULL) /* mapped to null, which also hides outer definitions */
        return FC_OK;
    if (id->kind != FC_JSON_TEXT)
        return drop_term(def, FC_LD_IRI_MAPPING, "the @id of a term must be a string");
    /* The specification silently ignores a term that maps to a reserved "@word". */
    if (!fc_ld_keyword(id->text) && fc_ld_has_keyword_form(id->text)) {
        def->dropped = true;
        return FC_OK;
    }

    enum fc_err err = expand_iri(def, id->text, iri);
    if (err != FC_OK)
        return err;
    if (!iri->keyword && !is_iri_or_blank(iri->text))
        return drop_term(def, FC_LD_IRI_MAPPING, "the term maps to a value that is not an IRI");
    if (iri->keyword == FC_LD_AT_CONTEXT)
        return drop_term(def, FC_LD_KEYWORD_ALIAS, "@context cannot be aliased");

    /* Only a name without a colon or slash can be a prefix. In JSON-LD 1.0 every such term is one.
     * In 1.1 its definition must be a string that ends in a delimiter or is a blank node id.
     * `namespace` marks a term that fails only because its definition is an object; lenient mode
     * accepts it as a prefix. */
    bool may_be_prefix = !memchr(name.data, ':', name.len) && !memchr(name.data, '/', name.len);
    bool implies_prefix =
        def->entries->simple && (ends_with_delimiter(iri->text) || fc_ld_is_blank(iri->text));
    def->term->prefix = may_be_prefix && (def->ld->options.mode_1_0 || implies_prefix);
    def->term->namespace = may_be_prefix && !def->term->prefix &&
                           !def->entries->by_keyword[FC_LD_AT_PREFIX] &&
                           ends_with_delimiter(iri->text);
    return check_maps_to_itself(def);
}

/* Derives the IRI from the term's name, for a definition without @id. A name with a colon is a
 * compact IRI if its prefix is defined, and otherwise an absolute IRI. Any other name is appended
 * to @vocab. */
static enum fc_err set_iri_from_name(struct definition *def)
{
    struct fc_span name = def->symbol->name;
    struct fc_ld_iri *iri = &def->term->iri;
    struct fc_ld_context *context = def->local->context;
    size_t len = fc_ld_prefix_len(name);
    if (len > 0) {
        struct fc_span prefix = fc_span(name.data, len);
        enum fc_err err = define_dependency(def, prefix);
        const struct fc_ld_term *term =
            fc_ld_term_find(def->ld, context, prefix, fc_json_view_hash(prefix));
        iri->text = name;
        if (err != FC_OK || !term || !term->iri.text.data)
            return err;
        return fc_ld_concat(def->ld, term->iri.text,
                            fc_span(name.data + len + 1, name.len - len - 1), &iri->text);
    }
    if (fc_ld_keyword(name) == FC_LD_AT_TYPE) {
        iri->keyword = FC_LD_AT_TYPE;
        return FC_OK;
    }
    if (context->vocab.data)
        return fc_ld_concat(def->ld, context->vocab, name, &iri->text);
    return drop_term(def, FC_LD_IRI_MAPPING, "the term has no IRI mapping: give it an @id");
}

static enum fc_err set_iri(struct definition *def)
{
    const struct fc_json_view *id = def->entries->by_keyword[FC_LD_AT_ID];
    if (def->entries->by_keyword[FC_LD_AT_REVERSE])
        return set_reverse(def);
    /* An @id that just repeats the term counts as absent. */
    if (id && !(id->kind == FC_JSON_TEXT && fc_span_eq(id->text, def->symbol->name)))
        return set_id(def);
    return set_iri_from_name(def);
}

/* Whether a set of keywords is a valid @container. @list must be alone. @graph may be combined with
 * either @id or @index. Any other keyword excludes the rest. @set may be added to all but @list. */
static bool is_valid_container(unsigned bits)
{
    unsigned others = bits & ~FC_LD_BIT(FC_LD_AT_SET) & ~FC_LD_BIT(FC_LD_AT_GRAPH);
    if (others & FC_LD_BIT(FC_LD_AT_LIST))
        return bits == FC_LD_BIT(FC_LD_AT_LIST);
    if (bits & FC_LD_BIT(FC_LD_AT_GRAPH))
        return others == 0 || others == FC_LD_BIT(FC_LD_AT_ID) ||
               others == FC_LD_BIT(FC_LD_AT_INDEX);
    return bits != 0 && (others & (others - 1)) == 0; /* at most one besides @set */
}

static enum fc_err set_container(struct definition *def)
{
    static constexpr unsigned known = FC_LD_BIT(FC_LD_AT_GRAPH) | FC_LD_BIT(FC_LD_AT_ID) |
                                      FC_LD_BIT(FC_LD_AT_INDEX) | FC_LD_BIT(FC_LD_AT_LANGUAGE) |
                                      FC_LD_BIT(FC_LD_AT_LIST) | FC_LD_BIT(FC_LD_AT_SET) |
                                      FC_LD_BIT(FC_LD_AT_TYPE);
    static constexpr unsigned since_1_1 =
        FC_LD_BIT(FC_LD_AT_GRAPH) | FC_LD_BIT(FC_LD_AT_ID) | FC_LD_BIT(FC_LD_AT_TYPE);
    static constexpr unsigned reversible = FC_LD_BIT(FC_LD_AT_SET) | FC_LD_BIT(FC_LD_AT_INDEX);
    const struct fc_json_view *container = def->entries->by_keyword[FC_LD_AT_CONTAINER];
    struct fc_json_view single;
    unsigned bits = 0;
    if (!container || container->kind == FC_JSON_NULL)
        return FC_OK;

    for (const struct fc_json_view *item = fc_ld_as_list(container, &single); item;
         item = item->next) {
        enum fc_ld_keyword keyword =
            item->kind == FC_JSON_TEXT ? fc_ld_keyword(item->text) : FC_LD_NO_KEYWORD;
        bits |= FC_LD_BIT(keyword); /* a non-keyword sets a bit that is in no valid container */
    }

    if (def->term->reverse && (bits & ~reversible))
        return ignore_entry(def, FC_LD_REVERSE_PROPERTY,
                            "the @container of a reverse term must be @set or @index");
    const bool needs_1_1 = (bits & since_1_1) || container->kind != FC_JSON_TEXT;
    if ((bits & ~known) || !is_valid_container(bits) || (needs_1_1 && def->ld->options.mode_1_0))
        return ignore_entry(def, FC_LD_CONTAINER_MAPPING, "its @container is invalid");
    def->term->container = bits;

    /* Strings in a type map are node references, so the term's @type defaults to @id. */
    if (!(bits & FC_LD_BIT(FC_LD_AT_TYPE)))
        return FC_OK;
    if (!def->entries->by_keyword[FC_LD_AT_TYPE])
        def->term->type.keyword = FC_LD_AT_ID;
    if (def->term->type.keyword != FC_LD_AT_ID && def->term->type.keyword != FC_LD_AT_VOCAB)
        return ignore_entry(def, FC_LD_TYPE_MAPPING,
                            "with @container @type, its @type must be @id or @vocab");
    return FC_OK;
}

/* Handles "@index", which names the property that receives the keys of an index map. */
static enum fc_err set_index(struct definition *def)
{
    const struct fc_json_view *index = def->entries->by_keyword[FC_LD_AT_INDEX];
    struct fc_ld_iri iri = {};
    if (!index)
        return FC_OK;
    bool allowed = !def->ld->options.mode_1_0 &&
                   (def->term->container & FC_LD_BIT(FC_LD_AT_INDEX)) &&
                   index->kind == FC_JSON_TEXT;
    enum fc_err err = FC_OK;
    if (allowed)
        err = expand_iri(def, index->text, &iri);
    /* If @index is not allowed here, `iri` is still null. */
    if (err == FC_OK && (!iri.text.data || !fc_ld_is_iri(iri.text)))
        return ignore_entry(def, FC_LD_TERM_DEFINITION,
                            "its @index is not a property, or its @container lacks @index");
    if (allowed)
        def->term->index = index->text;
    return err;
}

static enum fc_err set_language_and_direction(struct definition *def)
{
    const struct fc_json_view *language = def->entries->by_keyword[FC_LD_AT_LANGUAGE];
    const struct fc_json_view *direction = def->entries->by_keyword[FC_LD_AT_DIRECTION];
    /* A term with a type has no language or direction. */
    if (def->entries->by_keyword[FC_LD_AT_TYPE])
        return FC_OK;
    if (language && language->kind != FC_JSON_NULL && language->kind != FC_JSON_TEXT)
        return ignore_entry(def, FC_LD_LANGUAGE_MAPPING, "its @language must be a string or null");
    def->term->has_language = language != nullptr;
    if (language && language->kind == FC_JSON_TEXT)
        def->term->language = language->text;

    def->term->has_direction = direction != nullptr;
    if (fc_json_view_is(direction, "ltr"))
        def->term->direction = FC_LD_LTR;
    else if (fc_json_view_is(direction, "rtl"))
        def->term->direction = FC_LD_RTL;
    else if (direction && direction->kind != FC_JSON_NULL)
        return ignore_entry(def, FC_LD_BASE_DIRECTION, "its @direction must be \"ltr\" or \"rtl\"");
    return FC_OK;
}

static enum fc_err set_nest(struct definition *def)
{
    const struct fc_json_view *nest = def->entries->by_keyword[FC_LD_AT_NEST];
    if (!nest)
        return FC_OK;
    const bool is_string = nest->kind == FC_JSON_TEXT;
    enum fc_ld_keyword keyword = is_string ? fc_ld_keyword(nest->text) : FC_LD_NO_KEYWORD;
    if (!is_string || (keyword && keyword != FC_LD_AT_NEST))
        return ignore_entry(def, FC_LD_NEST_VALUE, "its @nest is not a term");
    def->term->nest = nest->text;
    return FC_OK;
}

static enum fc_err set_prefix(struct definition *def)
{
    const struct fc_json_view *prefix = def->entries->by_keyword[FC_LD_AT_PREFIX];
    struct fc_span name = def->symbol->name;
    if (!prefix)
        return FC_OK;
    if (memchr(name.data, ':', name.len) || memchr(name.data, '/', name.len))
        return ignore_entry(def, FC_LD_TERM_DEFINITION,
                            "a term with a colon or slash cannot be a prefix");
    if (prefix->kind != FC_JSON_BOOL)
        return ignore_entry(def, FC_LD_PREFIX_VALUE, "its @prefix must be true or false");
    def->term->prefix = prefix->truth;
    if (prefix->truth && def->term->iri.keyword)
        return ignore_entry(def, FC_LD_TERM_DEFINITION, "a keyword alias cannot be a prefix");
    return FC_OK;
}

/* Reports entries that are not allowed, and otherwise sets whether the term is protected. */
static enum fc_err check_entries(struct definition *def)
{
    static const enum fc_ld_keyword since_1_1[] = {FC_LD_AT_PROTECTED, FC_LD_AT_CONTEXT,
                                                   FC_LD_AT_NEST, FC_LD_AT_PREFIX, FC_LD_AT_INDEX};
    const struct fc_json_view *protect = def->entries->by_keyword[FC_LD_AT_PROTECTED];
    for (size_t i = 0; def->ld->options.mode_1_0 && i < sizeof since_1_1 / sizeof since_1_1[0]; i++)
        if (def->entries->by_keyword[since_1_1[i]])
            return ignore_entry(def, FC_LD_TERM_DEFINITION, "its definition requires JSON-LD 1.1");
    if (def->entries->unknown)
        return ignore_entry(def, FC_LD_TERM_DEFINITION, "its definition has an unknown key");
    if (protect && protect->kind != FC_JSON_BOOL)
        return ignore_entry(def, FC_LD_PROTECTED_VALUE, "its @protected must be true or false");
    def->term->protect = protect ? protect->truth : def->local->protect;
    return FC_OK;
}

static enum fc_err build_term(struct definition *def)
{
    static enum fc_err (*const steps[])(struct definition *) = {
        check_entries, set_type,  set_iri, set_container, set_index, set_language_and_direction,
        set_nest,      set_prefix};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < sizeof steps / sizeof steps[0] && err == FC_OK && !def->dropped; i++)
        err = steps[i](def);
    def->term->context = def->entries->by_keyword[FC_LD_AT_CONTEXT];
    def->term->base_url = def->local->base_url;
    if (err == FC_OK && def->term->iri.text.len > FC_LD_TERM_BYTES_MAX)
        return fc_ld_fail(def->ld, FC_LD_NO_CODE, def->symbol->name, def->symbol->entry->at,
                          "expands to more than 4,096 bytes");
    return err;
}

/* Indexes the members of a definition by keyword. A definition that is not an object is short for
 * {"@id": value}. */
static void read_entries(const struct fc_json_view *value, struct entries *entries)
{
    static constexpr unsigned known =
        FC_LD_BIT(FC_LD_AT_ID) | FC_LD_BIT(FC_LD_AT_REVERSE) | FC_LD_BIT(FC_LD_AT_CONTAINER) |
        FC_LD_BIT(FC_LD_AT_CONTEXT) | FC_LD_BIT(FC_LD_AT_DIRECTION) | FC_LD_BIT(FC_LD_AT_INDEX) |
        FC_LD_BIT(FC_LD_AT_LANGUAGE) | FC_LD_BIT(FC_LD_AT_NEST) | FC_LD_BIT(FC_LD_AT_PREFIX) |
        FC_LD_BIT(FC_LD_AT_PROTECTED) | FC_LD_BIT(FC_LD_AT_TYPE);
    *entries = (struct entries){.simple = value->kind == FC_JSON_TEXT};
    if (value->kind != FC_JSON_OBJECT) {
        entries->by_keyword[FC_LD_AT_ID] = value;
        return;
    }
    for (const struct fc_json_view *member = value->first; member; member = member->next) {
        enum fc_ld_keyword keyword = fc_ld_keyword(member->name);
        entries->by_keyword[keyword] = member;
        if (!(known & FC_LD_BIT(keyword)))
            entries->unknown = member;
    }
}

/* Whether this is an allowed definition of the keyword "@type" itself: an object with "@container":
 * "@set", "@protected", or both, and nothing else. */
static bool is_type_definition(const struct entries *entries, const struct fc_json_view *value)
{
    const struct fc_json_view *container = entries->by_keyword[FC_LD_AT_CONTAINER];
    uint32_t allowed_count = container ? 1 : 0;
    if (entries->by_keyword[FC_LD_AT_PROTECTED])
        allowed_count++;
    return value->kind == FC_JSON_OBJECT && value->count > 0 && value->count == allowed_count &&
           (!container || fc_json_view_is(container, "@set"));
}

/* Whether a name can be defined. If not, `*code` is the error, or FC_LD_NO_CODE if the name is to
 * be ignored silently. */
static bool may_define(const struct fc_ld *ld, const struct fc_ld_symbol *symbol,
                       const struct entries *entries, enum fc_ld_code *code)
{
    enum fc_ld_keyword keyword = fc_ld_keyword(symbol->name);
    const struct fc_json_view *value = symbol->entry;
    bool is_definition =
        value->kind == FC_JSON_NULL || value->kind == FC_JSON_TEXT || value->kind == FC_JSON_OBJECT;
    *code = FC_LD_NO_CODE;
    if (keyword == FC_LD_AT_TYPE && !ld->options.mode_1_0 && is_type_definition(entries, value))
        return true;
    if (keyword)
        *code = FC_LD_KEYWORD_REDEFINITION;
    else if (symbol->name.len == 0 || !is_definition)
        *code = FC_LD_TERM_DEFINITION;
    return !*code && !fc_ld_has_keyword_form(symbol->name);
}

/* Returns the member with this name, or NULL if there is none or the work budget has run out. The
 * search is charged to that budget, because looking up every member of an object takes quadratic
 * time. */
static const struct fc_json_view *find_member(struct fc_ld *ld, const struct fc_json_view *object,
                                              struct fc_span name)
{
    for (const struct fc_json_view *at = object->first; at && ld->steps_left > 0; at = at->next) {
        if (fc_span_eq(at->name, name))
            return at;
        fc_ld_spend_unchecked(ld, 1);
    }
    return nullptr;
}

/* Compares two values, either of which may be NULL. Members may be in any order. */
static bool same_json(struct fc_ld *ld, const struct fc_json_view *a, const struct fc_json_view *b)
{
    if (a == b || !a || !b || a->kind != b->kind)
        return a == b;
    if (a->kind == FC_JSON_BOOL)
        return a->truth == b->truth;
    if (a->kind != FC_JSON_ARRAY && a->kind != FC_JSON_OBJECT)
        return a->kind == FC_JSON_NULL || fc_span_eq(a->text, b->text);

    /* Walk both in step. Array items have no names, so they are paired by position. An object's
     * member is searched for only if the names at this position differ. */
    const struct fc_json_view *x = a->first, *y = b->first;
    while (x && y) {
        const struct fc_json_view *match =
            fc_span_eq(x->name, y->name) ? y : find_member(ld, b, x->name);
        if (!same_json(ld, x, match))
            return false;
        x = x->next;
        y = y->next;
    }
    return !x && !y;
}

static bool same_iri(const struct fc_ld_iri *a, const struct fc_ld_iri *b)
{
    return a->keyword == b->keyword && fc_span_eq(a->text, b->text);
}

/* Whether two definitions are equal apart from @protected. */
static bool same_term(struct fc_ld *ld, const struct fc_ld_term *a, const struct fc_ld_term *b)
{
    return same_iri(&a->iri, &b->iri) && same_iri(&a->type, &b->type) &&
           fc_span_eq(a->language, b->language) && fc_span_eq(a->index, b->index) &&
           fc_span_eq(a->nest, b->nest) && a->direction == b->direction &&
           a->has_language == b->has_language && a->has_direction == b->has_direction &&
           a->prefix == b->prefix && a->reverse == b->reverse && a->container == b->container &&
           same_json(ld, a->context, b->context);
}

/* Replaces the definition `previous` with `term`, and updates the context's summary of its terms.
 * Either may be NULL. */
static void install_term(struct fc_ld_context *context, struct fc_ld_symbol *symbol,
                         const struct fc_ld_term *term, const struct fc_ld_term *previous)
{
    symbol->term = term;
    if (term && term->protect)
        context->protected_count++;
    if (previous && previous->protect)
        context->protected_count--;
    if (term && term->context)
        context->has_scoped_terms = true;
    if (term && term->iri.keyword && symbol->name.len > context->alias_len_max)
        context->alias_len_max = symbol->name.len;
}

enum fc_err fc_ld_define_term(struct fc_ld *ld, const struct fc_ld_local *local,
                              struct fc_ld_symbol *symbol)
{
    struct entries entries;
    struct definition def = {.ld = ld, .local = local, .symbol = symbol, .entries = &entries};
    const struct fc_ld_term *previous = symbol->term; /* inherited from an outer context */
    enum fc_ld_code code;
    if (symbol->state == FC_LD_DEFINED)
        return FC_OK;
    if (symbol->state == FC_LD_IN_PROGRESS)
        return fc_ld_warn(ld, FC_LD_CYCLIC_IRI_MAPPING, symbol->name, symbol->entry->at,
                          "its definition is circular: ignored");

    read_entries(symbol->entry, &entries);
    if (!may_define(ld, symbol, &entries, &code)) {
        symbol->state = FC_LD_DEFINED;
        if (code == FC_LD_NO_CODE)
            return FC_OK;
        const char *message = code == FC_LD_KEYWORD_REDEFINITION ? "keywords cannot be redefined"
                                                                 : "not a valid term definition";
        return fc_ld_warn(ld, code, symbol->name, symbol->entry->at, message);
    }

    symbol->state = FC_LD_IN_PROGRESS;
    symbol->term = nullptr;
    def.term = fc_ld_alloc(ld, sizeof *def.term);
    enum fc_err err;
    if (!def.term)
        err = fc_ld_no_memory(ld);
    else
        err = fc_ld_spend(ld, DEFINITION_STEPS);
    if (err == FC_OK)
        err = build_term(&def);
    symbol->state = FC_LD_DEFINED;
    if (err != FC_OK)
        return err;

    const struct fc_ld_term *term = def.dropped ? nullptr : def.term;
    /* A protected term keeps its definition. Repeating the same definition is not an error. */
    if (!local->override && previous && previous->protect) {
        if (!term || !same_term(ld, term, previous))
            err = fc_ld_warn(ld, FC_LD_PROTECTED_REDEFINITION, symbol->name, symbol->entry->at,
                             "an earlier context protects this term: that definition is kept");
        term = previous;
    }
    install_term(local->context, symbol, term, previous);
    return err;
}
