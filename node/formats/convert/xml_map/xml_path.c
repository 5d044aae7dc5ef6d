/* Path queries on record trees; xml_tree.h has the syntax. */
#include "node/formats/convert/xml_map/xml_tree.h"
#include "store/util/ascii.h"

struct visitor {
    bool (*visit)(void *ctx, const struct fc_xml_node *match);
    void *ctx;
};

/* Removes the text up to the first `mark` outside brackets, and the mark. Returns that text. */
static struct fc_span cut(struct fc_span *text, uint8_t mark)
{
    size_t len = 0;
    for (int open = 0; len < text->len && (open > 0 || text->data[len] != mark); len++)
        open += (text->data[len] == '[') - (text->data[len] == ']');
    struct fc_span head = fc_span(text->data, len);
    len += len < text->len;
    *text = fc_span(text->data + len, text->len - len);
    return head;
}

static bool is_among(const char *word, struct fc_span words, bool any_case)
{
    while (words.len > 0) {
        struct fc_span one = cut(&words, '|');
        if (any_case ? fc_ascii_eq(one, word) : fc_span_eq(one, fc_span_str(word)))
            return true;
    }
    return false;
}

static bool walk(const struct fc_xml_node *node, struct fc_span path, const struct visitor *to);

static bool differs(void *ctx, const struct fc_xml_node *node)
{
    const struct fc_span *values = ctx;
    return values->len > 0 && !is_among(node->text, *values, true);
}

static bool holds(const struct fc_xml_node *node, struct fc_span condition)
{
    bool negated = condition.len > 0 && condition.data[0] == '!';
    struct fc_span values = fc_span(condition.data + negated, condition.len - negated);
    struct fc_span operand = cut(&values, '=');
    bool found = false;
    if (memchr(operand.data, '/', operand.len))
        found = !walk(node, operand, &(struct visitor){differs, &values});
    for (const struct fc_xml_node *at = node->attributes; at && !found; at = at->next)
        found = is_among(at->name, operand, false) && !differs(&values, at);
    return found != negated;
}

/* `conditions` starts after the first "[". */
static bool all_hold(const struct fc_xml_node *node, struct fc_span conditions)
{
    while (conditions.len > 0) {
        if (!holds(node, cut(&conditions, ']')))
            return false;
        (void)cut(&conditions, '[');
    }
    return true;
}

static bool walk(const struct fc_xml_node *node, struct fc_span path, const struct visitor *to)
{
    if (path.len == 0)
        return to->visit(to->ctx, node);
    struct fc_span rest = path, conditions = cut(&rest, '/'), names = cut(&conditions, '[');
    bool deep = fc_ascii_eq(names, "**"), any = fc_ascii_eq(names, "*");
    if (deep || fc_ascii_eq(names, ".")) {
        bool going = !all_hold(node, conditions) || walk(node, rest, to);
        for (const struct fc_xml_node *at = node->children; deep && going && at; at = at->next)
            going = walk(at, path, to);
        return going;
    }
    bool attribute = names.len > 0 && names.data[0] == '@';
    names = fc_span(names.data + attribute, names.len - attribute);
    const struct fc_xml_node *at = attribute ? node->attributes : node->children;
    for (; at; at = at->next) {
        if ((any || is_among(at->name, names, false)) && all_hold(at, conditions) &&
            !walk(at, rest, to)) {
            return false;
        }
    }
    return true;
}

bool fc_xml_each(const struct fc_xml_node *node, const char *path,
                 bool (*visit)(void *ctx, const struct fc_xml_node *match), void *ctx)
{
    const struct visitor to = {visit, ctx};
    bool going = true;
    for (struct fc_span paths = fc_span_str(path); node && going && paths.len > 0;)
        going = walk(node, cut(&paths, ','), &to);
    return going;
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
