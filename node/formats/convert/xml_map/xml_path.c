/* Path queries on record trees; xml_tree.h has the syntax. */
#include "node/formats/convert/xml_map/xml_tree.h"
#include "store/util/ascii.h"

struct visitor {
    bool (*visit)(void *ctx, const struct fc_xml_node *match);
    void *ctx;
};

/* The first of the marks outside brackets, or the end of the text. `marks` includes "[". */
static const char *skip_to(const char *text, const char *marks)
{
    while (*(text += strcspn(text, marks)) == '[')
        text = strchr(text, ']') + 1;
    return text;
}

/* Compares a name with those at the start of a path. Returns their end, or NULL if it is none. */
static const char *match(const char *name, const char *names)
{
    static const bool ends[256] = {[0] = true,   ['|'] = true, ['/'] = true, [','] = true,
                                   ['['] = true, [']'] = true, ['='] = true};
    for (bool found = false;; names++) {
        const char *rest = name;
        for (; *rest && *rest == *names; rest++)
            names++;
        found = found || (!*rest && ends[(uint8_t)*names]);
        while (!ends[(uint8_t)*names])
            names++;
        if (*names != '|')
            return found ? names : NULL;
    }
}

static bool walk(const struct fc_xml_node *node, const char *path, const struct visitor *to);

static bool differs(void *ctx, const struct fc_xml_node *node)
{
    struct fc_span values = *(const struct fc_span *)ctx;
    bool same = values.len == 0;
    while (!same && values.len > 0)
        same = fc_ascii_eq(fc_span_take(&values, '|'), node->text);
    return !same;
}

static bool holds(const struct fc_xml_node *node, const char *condition)
{
    const bool negated = *condition == '!';
    condition += negated;
    struct fc_span values = fc_span(condition, strcspn(condition, "]"));
    const struct fc_span operand = fc_span_take(&values, '=');
    bool found = memchr(operand.data, '/', operand.len) &&
                 !walk(node, condition, &(struct visitor){differs, &values});
    for (const struct fc_xml_node *at = node->attributes; at && !found; at = at->next)
        found = match(at->name, condition) && !differs(&values, at);
    return found != negated;
}

/* Goes on from a node whose name fits a step; `rest` is the path after the step's names. */
static bool follow(const struct fc_xml_node *node, const char *rest, const struct visitor *to)
{
    for (; *rest == '['; rest = strchr(rest, ']') + 1)
        if (!holds(node, rest + 1))
            return true;
    return *rest == '/' ? walk(node, rest + 1, to) : to->visit(to->ctx, node);
}

static bool walk(const struct fc_xml_node *node, const char *path, const struct visitor *to)
{
    if (path[0] == '.')
        return follow(node, path + 1, to);
    const bool any = path[0] == '*', deep = any && path[1] == '*', attribute = path[0] == '@';
    bool going = !deep || follow(node, path + 2, to);
    for (const struct fc_xml_node *at = attribute ? node->attributes : node->children; at && going;
         at = at->next) {
        const char *rest = any ? path + 1 : match(at->name, path + attribute);
        going = deep ? walk(at, path, to) : !rest || follow(at, rest, to);
    }
    return going;
}

bool fc_xml_each(const struct fc_xml_node *node, const char *path,
                 bool (*visit)(void *ctx, const struct fc_xml_node *match), void *ctx)
{
    const struct visitor to = {visit, ctx};
    for (; node && *path; path += *path == ',') {
        if (!walk(node, path, &to))
            return false;
        path = skip_to(path, ",[");
    }
    return true;
}

static bool keep_node(void *ctx, const struct fc_xml_node *node)
{
    *(const struct fc_xml_node **)ctx = node;
    return false;
}

const struct fc_xml_node *fc_xml_first(const struct fc_xml_node *node, const char *path)
{
    const struct fc_xml_node *first = NULL;
    (void)fc_xml_each(node, path, keep_node, (void *)&first);
    return first;
}

static bool keep_text(void *ctx, const struct fc_xml_node *node)
{
    *(const char **)ctx = node->text;
    return !node->text[0];
}

const char *fc_xml_text(const struct fc_xml_node *node, const char *path)
{
    const char *text = "";
    (void)fc_xml_each(node, path, keep_text, (void *)&text);
    return text;
}
