/* The mapper's paths and rules. */
#include "node/formats/convert/json_map/json_map.h"

#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"

/* A walk over the values at a path. It applies `rule` to each, adding statements about `subject`.
 * If `rule` is NULL, it only looks for the first value. */
struct walk {
    struct fc_json_map *map;
    const struct fc_json_rule *rule;
    fc_rdf_id subject;
    const struct fc_json_view *first; /* the first value reached, or NULL */
};

/* Whether a value counts as absent: it is missing, null, white space, or a container of only such
 * values. */
static bool is_empty(const struct fc_json_view *value)
{
    if (!value)
        return true;
    const char *text = fc_json_view_text(value);
    if (fc_json_view_is_array(value) || fc_json_view_is_object(value)) {
        const struct fc_json_view *item = value->first;
        while (item && is_empty(item))
            item = item->next;
        return !item;
    }
    return value->kind == FC_JSON_NULL || (text && !text[strspn(text, " \t\r\n")]);
}

static const char *scalar_text(struct fc_json_map *map, const struct fc_json_view *value)
{
    if (value && (value->kind == FC_JSON_INT || value->kind == FC_JSON_REAL)) {
        return fc_json_map_sprintf(map, "%.*s", (int)value->text.len,
                                   (const char *)value->text.data);
    }
    return fc_json_view_text(value);
}

static const struct fc_json_view *find_member(const struct fc_json_view *object,
                                              struct fc_span name)
{
    const struct fc_json_view *item = fc_json_view_is_object(object) ? object->first : nullptr;
    while (item && !fc_span_eq(item->name, name))
        item = item->next;
    return item;
}

/* `filter` is "name=text", or empty. */
static bool passes_filter(const struct fc_json_view *value, struct fc_span filter)
{
    const uint8_t *equals = filter.len ? memchr(filter.data, '=', filter.len) : nullptr;
    if (!equals)
        return true;
    size_t len = (size_t)(equals - filter.data);
    value = find_member(value, fc_span(filter.data, len));
    return fc_json_view_text(value) &&
           fc_span_eq(value->text, fc_span(equals + 1, filter.len - len - 1));
}

/* Describes a value as a blank node. The node gets its class and the link from its parent last, and
 * only if its rules added something, so that no empty nodes are left. */
static void add_node(const struct walk *walk, const struct fc_json_view *value)
{
    struct fc_json_map *map = walk->map;
    const struct fc_json_shape *shape = walk->rule->shape;
    for (const struct fc_json_rule *rule = shape->rules; rule->path; rule++)
        if (rule->flags & FC_JSON_RULE_REQUIRED && !fc_json_map_find(map, value, rule->path))
            return;
    const struct fc_json_shape untyped = {.rules = shape->rules};
    fc_rdf_id node = fc_json_map_node(map, nullptr);
    uint64_t before = map->statements;
    fc_json_map_describe(map, node, &untyped, value);
    if (map->statements > before) {
        fc_json_map_add(map, node, FC_RDF_TYPE, FC_JSON_AS_IRI, shape->type);
        fc_json_map_link(map, walk->subject, walk->rule->property, node);
    }
}

static void add_text(const struct walk *walk, const char *text)
{
    const struct fc_json_rule *rule = walk->rule;
    while ((rule->flags & FC_JSON_RULE_COMMAS) && strchr(text, ',')) {
        size_t len = strcspn(text, ",");
        fc_json_map_add(walk->map, walk->subject, rule->property, rule->form,
                        fc_json_map_sprintf(walk->map, "%.*s", (int)len, text));
        text += len + 1;
    }
    fc_json_map_add(walk->map, walk->subject, rule->property, rule->form, text);
}

/* Returns a member's name as a language tag, with "-" in place of "_", or NULL if it is not one. It
 * accepts "de", "pt_BR" and "sr-Latn", but not "name" or "url". */
static const char *language_tag(struct fc_json_map *map, struct fc_span name)
{
    const char *text = (const char *)name.data;
    size_t len = strcspn(text, "_-");
    if (len < 2 || len > 3 || fc_ascii_eq(name, "url") || fc_ascii_eq(name, "uri"))
        return nullptr;
    if (text[len])
        text = fc_json_map_sprintf(map, "%.*s-%s", (int)len, text, text + len + 1);
    return fc_rdf_language_ok(fc_span_str(text)) ? text : nullptr;
}

/* Adds the texts of {"de": ..., "fr": ...}. Returns false if the object is not such a map. */
static bool add_language_map(const struct walk *walk, const struct fc_json_view *object)
{
    struct fc_json_map *map = walk->map;
    const char *saved_language = map->language;
    for (const struct fc_json_view *member = object->first; member; member = member->next)
        if (!language_tag(map, member->name))
            return false;
    for (const struct fc_json_view *member = object->first; member; member = member->next) {
        map->language = language_tag(map, member->name);
        for (const struct fc_json_view *item = fc_json_view_first(member); item;
             item = fc_json_view_after(member, item)) {
            const char *text = scalar_text(map, item);
            add_text(walk, text ? text : "");
        }
    }
    map->language = saved_language;
    return true;
}

static void add_geojson(const struct walk *walk, const struct fc_json_view *object)
{
    struct fc_buf text = {};
    fc_json_view_write(object, &text);
    fc_buf_append(&text, "", 1);
    if (text.failed)
        walk->map->err = FC_E_NOMEM;
    fc_json_map_add(walk->map, walk->subject, walk->rule->property, FC_JSON_AS_GEOMETRY,
                    (const char *)text.data);
    fc_buf_finish(&text);
}

/* Converts one value as the walk's rule says. For an ordinary rule, the value must be a string, a
 * number, a GeoJSON object (for a geometry) or a map from languages to texts. Anything else is
 * reported. */
static void add_value(const struct walk *walk, const struct fc_json_view *value)
{
    const struct fc_json_rule *rule = walk->rule;
    const char *text = scalar_text(walk->map, value);
    bool object = fc_json_view_is_object(value);
    if (rule->form == FC_JSON_AS_CUSTOM) {
        rule->convert(walk->map, walk->subject, rule->property, value);
    } else if (rule->form == FC_JSON_AS_NODE) {
        add_node(walk, value);
    } else if (text) {
        add_text(walk, text);
    } else if (object && rule->form == FC_JSON_AS_GEOMETRY) {
        add_geojson(walk, value);
    } else if (!object || !add_language_map(walk, value)) {
        fc_json_map_report(walk->map,
                           fc_json_map_sprintf(walk->map, "\"%.*s\" is not text: skipped",
                                               (int)strcspn(rule->path, "|"), rule->path));
    }
}

/* The array or object that a string holds, or else the value itself. */
static const struct fc_json_view *decode_embedded_json(struct fc_json_map *map,
                                                       const struct fc_json_view *value)
{
    const char *text = fc_json_view_text(value);
    const struct fc_json_view *inner = nullptr;
    if (!text || (text[0] != '[' && text[0] != '{'))
        return value;
    enum fc_err err = fc_json_view_load(&map->arena, value->text, false, &inner, nullptr);
    if (err == FC_E_NOMEM)
        map->err = err;
    return err == FC_OK ? inner : value;
}

/* Follows `path` from `value`, one step per call, up to its end or the next "|", and applies the
 * rule to each value reached. `filter` is the previous step's "name=text" condition, which `value`,
 * or each of its items, must pass. */
static void follow_path(struct walk *walk, const struct fc_json_view *value, struct fc_span filter,
                        const char *path)
{
    const struct fc_json_rule *rule = walk->rule;
    const bool wants_one = !rule || (rule->flags & FC_JSON_RULE_ONE);
    if (walk->map->err != FC_OK || (walk->first && wants_one))
        return;
    if (rule && rule->flags & FC_JSON_RULE_ENCODED)
        value = decode_embedded_json(walk->map, value);
    if (value && fc_json_view_is_array(value)) {
        for (const struct fc_json_view *item = value->first; item; item = item->next)
            follow_path(walk, item, filter, path);
    } else if (is_empty(value) || !passes_filter(value, filter)) {
        return;
    } else if (!*path || *path == '|') { /* the end of this alternative */
        if (!walk->first)
            walk->first = value;
        if (rule)
            add_value(walk, value);
    } else {
        /* Take one step, "name" or "name[filter]", off the path and descend into that member. */
        const struct fc_span name = fc_span(path, strcspn(path, ".[|"));
        const struct fc_json_view *next = find_member(value, name);
        if (is_empty(next) && walk->map->fallback && fc_json_view_is_object(value))
            next = walk->map->fallback(value, name);
        path += name.len;
        filter = fc_span(nullptr, 0);
        if (*path == '[') {
            filter = fc_span(path + 1, strcspn(path + 1, "]"));
            path += filter.len + strlen("[]");
        }
        if (*path == '.')
            path++;
        follow_path(walk, next, filter, path);
    }
}

static void follow_alternatives(struct walk *walk, const struct fc_json_view *from,
                                const char *path)
{
    while (path && !walk->first) {
        follow_path(walk, from, fc_span(nullptr, 0), path);
        path = strchr(path, '|');
        path = path ? path + 1 : nullptr;
    }
}

const struct fc_json_view *fc_json_map_find(struct fc_json_map *map,
                                            const struct fc_json_view *from, const char *path)
{
    struct walk walk = {.map = map};
    follow_alternatives(&walk, from, path);
    return walk.first;
}

const char *fc_json_map_text(struct fc_json_map *map, const struct fc_json_view *from,
                             const char *path)
{
    return scalar_text(map, fc_json_map_find(map, from, path));
}

void fc_json_map_describe(struct fc_json_map *map, fc_rdf_id subject,
                          const struct fc_json_shape *shape, const struct fc_json_view *value)
{
    fc_json_map_add(map, subject, FC_RDF_TYPE, FC_JSON_AS_IRI, shape->type);
    for (const struct fc_json_rule *rule = shape->rules; rule->path; rule++) {
        struct walk walk = {.map = map, .rule = rule, .subject = subject};
        follow_alternatives(&walk, value, rule->path);
    }
}

void fc_json_map_nest(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                      const struct fc_json_shape *shape, const struct fc_json_view *value)
{
    const struct fc_json_rule rule =
        FC_JSON_NODE("", property, shape, FC_JSON_RULE_ONE | FC_JSON_RULE_ENCODED);
    struct walk walk = {.map = map, .rule = &rule, .subject = subject};
    follow_alternatives(&walk, value, rule.path);
}
