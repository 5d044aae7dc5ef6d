/* Helpers for the small nodes that stand for the items in a service's cells. */
#include "node/formats/sheet/service.h"
#include "store/model/document/text.h"
#include "store/util/append.h"

bool fc_sheet_has_predicate(const struct fc_sheet_statement *statement, const char *names)
{
    const char *local = statement->local_name;
    /* `names` is a list such as " name title ", and only a whole word may match. An empty local
     * name, or one that starts with a space, could match at the very start, where at[-1] is out of
     * bounds. */
    if (local[0] <= ' ')
        return false;
    for (const char *at = strstr(names, local); at; at = strstr(at + 1, local))
        if (at[-1] == ' ' && at[strlen(local)] == ' ')
            return true;
    return false;
}

const char *fc_sheet_text_of(const struct fc_sheet_statement *value)
{
    if (!value->node)
        return value->text;
    const struct fc_sheet_statement *label = fc_sheet_label(value->node);
    if (label)
        return label->text;
    return value->node->iri ? value->node->iri : "";
}

const char *fc_sheet_property_text(const struct fc_sheet_node *node, const char *names)
{
    if (!node || !fc_sheet_may_have(node, names))
        return "";
    const struct fc_sheet_statement *each = node->first;
    while (each && !fc_sheet_has_predicate(each, names))
        each = each->next;
    return each ? fc_sheet_text_of(each) : "";
}

const char *fc_sheet_plain_spaces(struct fc_sheet_model *model, const char *text)
{
    struct fc_buf plain = {};
    for (struct fc_span rest = fc_span_str(text); rest.len > 0;) {
        const size_t len = fc_local_space_length(rest);
        fc_buf_append(&plain, len > 0 ? " " : (const char *)rest.data, 1);
        rest = fc_span_from(rest, len > 0 ? len : 1);
    }
    return fc_sheet_adopt_buf(model, &plain);
}

void fc_sheet_add_text(struct fc_sheet_model *model, struct fc_sheet_node *node,
                       const char *predicate, const char *text)
{
    if (text && text[0])
        fc_sheet_add_statement(model, node, predicate, fc_sheet_literal(text, "", ""));
}

const char *fc_sheet_mark_unclear(struct fc_sheet_model *model, const char *text)
{
    struct fc_buf marked = {};
    fc_buf_format(&marked, "%s (unclear)", text);
    return fc_sheet_adopt_buf(model, &marked);
}
