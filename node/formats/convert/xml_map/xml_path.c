/* Path queries on record trees; xml_tree.h has the syntax. For example,
 * "contact|author[role=owner]/name,title" matches the names of the contacts and authors with that
 * attribute, and then the titles.
 *
 * Paths are interpreted directly from their text. They are constants in the source, so they are
 * assumed to be well-formed. walk_step finds the nodes whose names fit one step. continue_path
 * checks that step's conditions, and then takes the next step or calls the visitor. Like the
 * visitor, both return false to stop the whole query. */
#include "node/formats/convert/xml_map/xml_tree.h"
#include "store/util/ascii.h"

struct visitor {
    bool (*visit)(void *ctx, const struct fc_xml_node *match);
    void *ctx;
};

/* Returns the first character that is one of `marks` and outside square brackets, or the end of the
 * text. `marks` must include "[". */
static const char *skip_to(const char *text, const char *marks)
{
    text += strcspn(text, marks);
    while (*text == '[') {
        text = strchr(text, ']') + 1;
        text += strcspn(text, marks);
    }
    return text;
}

/* Compares a name with the alternatives, "a|b", at the start of a path. Returns the end of the
 * alternatives if one matches, and otherwise NULL. */
static const char *match_name(const char *name, const char *names)
{
    static const bool ends_name[256] = {[0] = true,   ['|'] = true, ['/'] = true, [','] = true,
                                        ['['] = true, [']'] = true, ['='] = true};
    bool found = false;
    for (;;) {
        const char *rest = name;
        while (*rest && *rest == *names) { /* skip the common prefix */
            rest++;
            names++;
        }
        if (!*rest && ends_name[(uint8_t)*names])
            found = true;

        while (!ends_name[(uint8_t)*names]) /* skip the rest of this alternative */
            names++;
        if (*names != '|')
            return found ? names : nullptr;
        names++;
    }
}

static bool walk_step(const struct fc_xml_node *node, const char *path,
                      const struct visitor *visitor);

/* A visitor that returns false, to stop, at a node whose text is one of the values "v|w" in `ctx`,
 * or at any node if there are no values. */
static bool stop_at_value(void *ctx, const struct fc_xml_node *node)
{
    struct fc_span values = *(const struct fc_span *)ctx;
    bool same = values.len == 0;
    while (!same && values.len > 0)
        same = fc_ascii_eq(fc_span_take(&values, '|'), node->text);
    return !same;
}

/* Evaluates the condition that starts after a "[". For example, "role=owner|user]" holds if the
 * node has that attribute with either value, and "./name]" holds if it has that child. A leading
 * "!" negates the result. */
static bool condition_holds(const struct fc_xml_node *node, const char *condition)
{
    const bool negated = *condition == '!';
    if (negated)
        condition++;
    struct fc_span values = fc_span(condition, strcspn(condition, "]"));
    /* Split "operand=values" at the "=". Afterwards, `values` holds only what follows it. */
    const struct fc_span operand = fc_span_take(&values, '=');
    /* An operand with a "/" is a path. The walk stops at the first node with a matching value and
     * then returns false, so false means "found". The same goes for stop_at_value below. */
    bool found = memchr(operand.data, '/', operand.len) &&
                 !walk_step(node, condition, &(struct visitor){stop_at_value, &values});
    /* Otherwise, look for an attribute with that name and one of the values. */
    for (const struct fc_xml_node *at = node->attributes; at && !found; at = at->next)
        found = match_name(at->name, condition) && !stop_at_value(&values, at);
    return found != negated;
}

/* Continues from a node whose name fits a step; `rest` is the path after the step's names. */
static bool continue_path(const struct fc_xml_node *node, const char *rest,
                          const struct visitor *visitor)
{
    for (; *rest == '['; rest = strchr(rest, ']') + 1)
        if (!condition_holds(node, rest + 1))
            return true; /* no match here, but the query goes on */
    if (*rest == '/')
        return walk_step(node, rest + 1, visitor);
    return visitor->visit(visitor->ctx, node);
}

/* Applies the path's first step to a node, and the rest to each match. */
static bool walk_step(const struct fc_xml_node *node, const char *path,
                      const struct visitor *visitor)
{
    if (path[0] == '.')
        return continue_path(node, path + 1, visitor);

    if (path[0] == '*' && path[1] == '*') { /* the node itself, then its descendants */
        if (!continue_path(node, path + 2, visitor))
            return false;
        for (const struct fc_xml_node *child = node->children; child; child = child->next)
            if (!walk_step(child, path, visitor))
                return false;
        return true;
    }

    const bool is_wildcard = path[0] == '*';
    const struct fc_xml_node *candidate = node->children;
    if (path[0] == '@') {
        candidate = node->attributes;
        path++;
    }
    for (; candidate; candidate = candidate->next) {
        const char *rest = is_wildcard ? path + 1 : match_name(candidate->name, path);
        if (rest && !continue_path(candidate, rest, visitor))
            return false;
    }
    return true;
}

bool fc_xml_each(const struct fc_xml_node *node, const char *path,
                 bool (*visit)(void *ctx, const struct fc_xml_node *match), void *ctx)
{
    const struct visitor visitor = {visit, ctx};
    while (node && *path) {
        if (!walk_step(node, path, &visitor))
            return false;
        path = skip_to(path, ",[");
        if (*path == ',')
            path++;
    }
    return true;
}

static bool stop_at_node(void *ctx, const struct fc_xml_node *node)
{
    *(const struct fc_xml_node **)ctx = node;
    return false;
}

const struct fc_xml_node *fc_xml_first(const struct fc_xml_node *node, const char *path)
{
    const struct fc_xml_node *first = nullptr;
    (void)fc_xml_each(node, path, stop_at_node, (void *)&first);
    return first;
}

static bool stop_at_text(void *ctx, const struct fc_xml_node *node)
{
    *(const char **)ctx = node->text;
    return !node->text[0];
}

const char *fc_xml_text(const struct fc_xml_node *node, const char *path)
{
    const char *text = "";
    (void)fc_xml_each(node, path, stop_at_text, (void *)&text);
    return text;
}
