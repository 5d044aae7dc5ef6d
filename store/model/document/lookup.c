/* Lookups in a document's statements. */
#include <string.h>

#include "store/model/document/stmt_builder.h"
#include "store/model/document/text.h"

const struct fc_stmt_node *fc_statements_find(const struct fc_statements *statements,
                                              const char *id)
{
    if (!id || !statements->tables)
        return nullptr;
    /* The table's keys are divided into scopes. Scope 0 has the ids that are valid in the whole
     * document. A blank node label ("_:b0") is valid only in one JSON text, such as a JWT's
     * payload, and each text has its own scope. Labels are looked up in the outermost text, which
     * is scope 1. */
    const bool is_label = id[0] == '_' && id[1] == ':';
    const uint32_t scope = is_label ? 1 : 0;
    const struct fc_stmt_node *node =
        fc_stmt_table_get(&statements->tables->nodes, scope, fc_span_str(id));
    return node && (node->properties || node->type_count > 0) ? node : nullptr;
}

/* Returns the IRI that the document defines for a prefix, or NULL. The first prefixes are kept in
 * an array, and any further ones in a hash table. */
static const char *namespace_of(const struct fc_stmt_tables *tables, struct fc_span prefix)
{
    for (uint32_t i = 0; i < tables->first_prefix_count; i++)
        if (fc_span_eq(tables->first_prefixes[i]->name, prefix))
            return fc_json_view_text(tables->first_prefixes[i]);
    return fc_stmt_table_get(&tables->prefixes, 0, prefix);
}

const char *fc_statements_iri(const struct fc_statements *statements, struct fc_arena *arena,
                              const char *text)
{
    const char *colon = text && fc_iri_ok(text) ? strchr(text, ':') : nullptr;
    if (!colon)
        return nullptr;
    const char *base = nullptr;
    if (statements->tables && strncmp(colon, "://", 3) != 0)
        base = namespace_of(statements->tables, fc_span(text, (size_t)(colon - text)));
    if (!base || !fc_iri_ok(base))
        return text;
    /* strlen(colon) is the length of the text after the colon, plus one for the NUL. */
    char *iri = fc_arena_alloc(arena, strlen(base) + strlen(colon));
    if (iri)
        memcpy(stpcpy(iri, base), colon + 1, strlen(colon));
    return iri;
}

const struct fc_stmt_value *fc_stmt_values(const struct fc_stmt_node *node, const char *iri)
{
    for (const struct fc_stmt_property *p = node ? node->properties : nullptr; p; p = p->next)
        if (p->name.iri && strcmp(p->name.iri, iri) == 0)
            return p->values;
    return nullptr;
}

const struct fc_stmt_value *fc_stmt_values_named(const struct fc_stmt_node *node, const char *local)
{
    for (const struct fc_stmt_property *p = node ? node->properties : nullptr; p; p = p->next)
        if (p->name.local[0] == local[0] && strcmp(p->name.local, local) == 0)
            return p->values;
    return nullptr;
}

bool fc_stmt_has_type_named(const struct fc_stmt_node *node, const char *local)
{
    for (uint32_t i = 0; node && i < node->type_count; i++)
        if (strcmp(node->types[i].local, local) == 0)
            return true;
    return false;
}

const char *fc_stmt_text(const struct fc_stmt_value *value)
{
    if (!value)
        return nullptr;
    return value->node ? value->node->id : value->text;
}
