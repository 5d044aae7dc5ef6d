#include "store/model/description/inheritance.h"

#include "store/model/document/graft.h"
#include "store/model/vocabulary/vocabulary.h"

/* A service that is itself a variant has statements that would be missed. Sections may hold
 * prices. */
static bool can_give(const struct fc_document *service)
{
    const struct fc_stmt_node *node = service->about.node;
    if (!node || strcmp(service->kind, "service") != 0)
        return false;
    for (const struct fc_stmt_property *each = node->properties; each; each = each->next) {
        const enum fc_property property = fc_vocabulary_property(&each->name).property;
        if (property == FC_PROP_VARIANT_OF || property == FC_PROP_SECTION)
            return false;
    }
    return true;
}

/* Unknown properties are passed on, because they may have leftover countries. */
static bool passes_on(const struct fc_stmt_name *property)
{
    static const bool is_own[FC_PROP_COUNT] = {
        [FC_PROP_TITLE] = true,
        [FC_PROP_ALTERNATIVE_TITLE] = true,
        [FC_PROP_LEGAL_NAME] = true,
        [FC_PROP_LABEL] = true,
        [FC_PROP_DESCRIPTION] = true,
        [FC_PROP_KEYWORD] = true,
        [FC_PROP_KEYWORD_LIST] = true,
        [FC_PROP_IDENTIFIER] = true,
        [FC_PROP_VERSION] = true,
        [FC_PROP_ISSUED] = true,
        [FC_PROP_MODIFIED] = true,
        [FC_PROP_DISTRIBUTION] = true,
        [FC_PROP_FLAVOUR] = true,
        [FC_PROP_POLICY] = true,
        [FC_PROP_PLAN] = true,
        [FC_PROP_OFFER] = true,
        [FC_PROP_PRICE] = true,
        [FC_PROP_MAX_PRICE] = true,
        [FC_PROP_PRICE_COMPONENT] = true,
        [FC_PROP_PRICING] = true,
        [FC_PROP_FREE] = true,
        [FC_PROP_CURRENCY] = true,
        [FC_PROP_PRICE_UNIT] = true,
        [FC_PROP_PRICE_PERIOD] = true,
        [FC_PROP_PRICE_TYPE] = true,
        [FC_PROP_PRICE_QUANTITY] = true,
        [FC_PROP_ADD_ON] = true,
        [FC_PROP_DISCOUNT] = true,
        [FC_PROP_TAX_INCLUDED] = true,
    };
    return !is_own[fc_vocabulary_property(property).property] &&
           strcmp(property->local, "hasVariant") != 0;
}

static bool is_validity(const struct fc_stmt_name *property)
{
    const enum fc_property meaning = fc_vocabulary_property(property).property;
    return meaning == FC_PROP_VALID_FROM || meaning == FC_PROP_VALID_UNTIL;
}

/* In Gaia-X, the credential has the service's class and its dates. */
static bool add_credential(struct fc_arena *arena, const struct fc_stmt_node *credential,
                           struct fc_stmt_node *root)
{
    struct fc_stmt_name *types =
        fc_arena_alloc(arena, (root->type_count + credential->type_count + 1) * sizeof *types);
    if (!types)
        return false;
    for (uint32_t i = 0; i < root->type_count; i++)
        types[i] = root->types[i];
    for (uint32_t i = 0; i < credential->type_count; i++)
        if (!strstr(credential->types[i].local, "Credential"))
            types[root->type_count++] = credential->types[i];
    root->types = types;
    for (const struct fc_stmt_property *each = credential->properties; each; each = each->next) {
        if (!is_validity(&each->name))
            continue;
        struct fc_stmt_property *copy = fc_arena_alloc(arena, sizeof *copy);
        if (!copy)
            return false;
        *copy = (struct fc_stmt_property){root->properties, each->name, each->values};
        root->properties = copy;
    }
    return true;
}

enum fc_err fc_inheritance_pack(const struct fc_document *service, struct fc_buf *out)
{
    if (!can_give(service))
        return FC_E_MISSING;
    const struct fc_stmt_node *credential = service->about.credential;
    struct fc_stmt_node root = *service->about.node;
    struct fc_arena arena = {};
    enum fc_err err = FC_E_NOMEM;
    if (!credential || add_credential(&arena, credential, &root))
        err = fc_graft_pack(&service->statements, &root, passes_on, out);
    fc_arena_finish(&arena);
    return err;
}

bool fc_inheritance_adds_up(const struct fc_stmt_name *property)
{
    return strcmp(property->local, "hostedOn") != 0 && !is_validity(property);
}

enum fc_err fc_inheritance_link(const struct fc_document *service, struct fc_buf *packed,
                                struct fc_linked_entry *out)
{
    const enum fc_err err = fc_inheritance_pack(service, packed);
    out->statements = fc_buf_span(packed);
    out->issuer = fc_span_str(service->issuer ? service->issuer : "");
    out->name = fc_span_str(service->name ? service->name : "");
    return err;
}
