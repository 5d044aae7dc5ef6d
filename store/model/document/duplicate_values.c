/* Removes repeated values from each property of a document's nodes, keeping the first. A value is
 * repeated if, for example, two credentials in the document make the same statement. */
#include <string.h>

#include "store/model/document/statements.h"
#include "store/model/document/stmt_builder.h"

/* This many values of a property are compared one by one; the rest go into a hash table. */
enum { LINEAR_SEARCH_VALUES = 16 };

static bool same_text(const char *a, const char *b)
{
    return a == b || (a && b && a[0] == b[0] && strcmp(a, b) == 0);
}

/* Two lists are never equal, as in RDF. */
static bool are_equal(const struct fc_stmt_value *a, const struct fc_stmt_value *b)
{
    return a->kind == b->kind && a->kind != FC_STMT_LIST && a->node == b->node &&
           same_text(a->text, b->text) && same_text(a->language, b->language) &&
           same_text(a->datatype, b->datatype);
}

/* Returns an equal value from the table `seen`, or else inserts this one and returns NULL. A node's
 * key is its number. A literal's key is its text, language and datatype, each with its NUL. A list
 * has no key, and is never inserted. */
static struct fc_stmt_value *find_or_insert(struct fc_stmt_builder *builder,
                                            struct fc_stmt_table *seen, struct fc_stmt_value *value)
{
    struct fc_span key = {};
    if (value->node) {
        key = fc_span(&value->node->number, sizeof value->node->number);
    } else if (value->text) {
        const char *language = value->language ? value->language : "";
        const char *datatype = value->datatype ? value->datatype : "";
        key.len = strlen(value->text) + strlen(language) + strlen(datatype) + 3;
        char *joined = fc_stmt_alloc(builder, key.len);
        if (joined) {
            char *end = stpcpy(joined, value->text);
            end = stpcpy(end + 1, language);
            (void)stpcpy(end + 1, datatype);
        }
        key.data = (const uint8_t *)joined;
    }
    struct fc_stmt_slot *slot =
        key.data ? fc_stmt_find_or_add_slot(builder, seen, value->kind, key) : nullptr;
    struct fc_stmt_value *equal = slot ? slot->value : nullptr;
    if (slot && !equal)
        slot->value = value;
    return equal;
}

/* Values are const only for the readers of the finished statements. The builder owns them. */
static struct fc_stmt_value *writable(const struct fc_stmt_value *value)
{
    return (struct fc_stmt_value *)(uintptr_t)value;
}

/* Unlinks each value that equals an earlier one in the list. A value's `issuers` is a bit mask of
 * the credential issuers that state it, so the duplicate's bits are added to the value that
 * stays. */
static void remove_duplicates(struct fc_stmt_builder *builder, const struct fc_stmt_value *first)
{
    struct fc_stmt_table seen = {};
    struct fc_stmt_value *last_kept = writable(first);
    for (size_t kept_count = 1; last_kept->next;) {
        struct fc_stmt_value *value = writable(last_kept->next), *equal = nullptr;
        const struct fc_stmt_value *other = first;
        for (size_t i = 0; i < kept_count && i < LINEAR_SEARCH_VALUES && !equal;
             i++, other = other->next)
            if (are_equal(other, value))
                equal = writable(other);
        if (!equal && kept_count >= LINEAR_SEARCH_VALUES)
            equal = find_or_insert(builder, &seen, value);
        if (equal) {
            equal->issuers |= value->issuers;
            last_kept->next = value->next;
        } else {
            last_kept = value;
            kept_count++;
        }
    }
}

void fc_stmt_merge_duplicates(struct fc_stmt_builder *builder)
{
    for (uint32_t i = 0; i < builder->nodes.count; i++) {
        const struct fc_stmt_node *node = builder->nodes.items[i];
        for (const struct fc_stmt_property *p = node->properties; p; p = p->next)
            if (p->values->next)
                remove_duplicates(builder, p->values);
    }
}
