/* A statement that a document makes twice counts once. Lists are never equal, as in RDF. */
#include <string.h>

#include "store/model/document/nodes.h"

enum { FEW = 16 }; /* this many values of a property are compared one by one */

static bool same_text(const char *a, const char *b)
{
    return a == b || (a && b && a[0] == b[0] && strcmp(a, b) == 0);
}

static bool are_equal(const struct fc_stmt_value *a, const struct fc_stmt_value *b)
{
    return a->kind == b->kind && a->kind != FC_STMT_LIST && a->node == b->node &&
           same_text(a->text, b->text) && same_text(a->language, b->language) &&
           same_text(a->datatype, b->datatype);
}

/* Notes a value in the table; false: an equal one is there. */
static bool is_new(struct fc_stmt_builder *b, struct fc_stmt_table *seen,
                   const struct fc_stmt_value *value)
{
    struct fc_span key = {0};
    if (value->node) {
        key = fc_span(&value->node->number, sizeof value->node->number);
    } else if (value->text) {
        const char *language = value->language ? value->language : "";
        const char *datatype = value->datatype ? value->datatype : "";
        key.len = strlen(value->text) + strlen(language) + strlen(datatype) + 3;
        char *joined = fc_stmt_take(b, key.len);
        if (joined)
            (void)stpcpy(stpcpy(stpcpy(joined, value->text) + 1, language) + 1, datatype);
        key.data = (const uint8_t *)joined;
    }
    struct fc_stmt_slot *slot = key.data ? fc_stmt_put(b, seen, value->kind, key) : NULL;
    if (!slot)
        return true;
    const bool fresh = !slot->value;
    slot->value = b;
    return fresh;
}

static void merge(struct fc_stmt_builder *b, const struct fc_stmt_value *first)
{
    struct fc_stmt_table seen = {0};
    struct fc_stmt_value *last = (struct fc_stmt_value *)(uintptr_t)first;
    for (size_t count = 1; last->next;) {
        const struct fc_stmt_value *value = last->next;
        const struct fc_stmt_value *other = first;
        for (size_t i = 0; i < count && i < FEW && other; i++)
            other = are_equal(other, value) ? NULL : other->next;
        if (other && (count < FEW || is_new(b, &seen, value))) {
            last = (struct fc_stmt_value *)(uintptr_t)value;
            count++;
        } else {
            last->next = value->next;
        }
    }
}

void fc_stmt_merge_values(struct fc_stmt_builder *b)
{
    for (uint32_t i = 0; i < b->nodes.count; i++) {
        const struct fc_stmt_node *node = b->nodes.items[i];
        for (const struct fc_stmt_property *p = node->properties; p; p = p->next)
            if (p->values->next)
                merge(b, p->values);
    }
}
