/* Any bytes as a document: well-formed statements or an error, and the same whether or not the
 * document's contexts are already cached. */
#include <string.h>

#include "store/model/document/statements.h"
#include "store/util/json/view.h"
#include "tests/support/require.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static uint64_t mix(uint64_t sum, const char *text)
{
    return sum * 31 + (text ? fc_json_view_hash(fc_span_str(text)) : 0);
}

static void check_node(const struct fc_statements *statements, const struct fc_stmt_node *node)
{
    require(node && node->number < statements->node_count &&
            statements->nodes[node->number] == node);
}

static uint64_t mix_values(const struct fc_statements *statements, uint64_t sum,
                           const struct fc_stmt_value *value)
{
    for (; value; value = value->next) {
        require((value->text != nullptr) ==
                (value->kind != FC_STMT_NODE && value->kind != FC_STMT_LIST));
        if (value->kind == FC_STMT_NODE) {
            check_node(statements, value->node);
            sum += value->node->number;
        }
        sum = mix(mix(mix(sum, value->text), value->language), value->datatype);
        sum = mix_values(statements, sum, value->items);
    }
    return sum;
}

static uint64_t checksum(const struct fc_statements *statements)
{
    uint64_t sum = mix(statements->unknown_context_count, statements->key);
    require(statements->media_type && statements->proof);
    for (uint32_t i = 0; i < statements->node_count; i++) {
        const struct fc_stmt_node *node = statements->nodes[i];
        require(node->number == i && (!node->id || strncmp(node->id, "_:", 2) != 0));
        sum = mix(sum, node->id);
        for (uint32_t k = 0; k < node->type_count; k++)
            sum = mix(mix(sum, node->types[k].iri), node->types[k].local);
        for (const struct fc_stmt_property *p = node->properties; p; p = p->next) {
            require(p->values && p->name.local);
            sum = mix_values(statements, mix(mix(sum, p->name.iri), p->name.local), p->values);
        }
    }
    for (uint32_t i = 0; i < statements->subject_count; i++)
        check_node(statements, statements->subjects[i].node);
    for (uint32_t i = 0; i < statements->credential_count; i++)
        check_node(statements, statements->credentials[i]);
    return sum;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fc_arena arena = {};
    struct fc_statements first;
    struct fc_statements second;
    struct fc_error fault;
    struct fc_statements_options options = {.strict = true};
    enum fc_err err = fc_statements_read(fc_span(data, size), &options, &arena, &first, &fault);
    require(err == FC_OK || ((err == FC_E_JSON || err == FC_E_BOUND) && fault.text[0] != '\0'));
    options.strict = false;
    if (fc_statements_read(fc_span(data, size), &options, &arena, &second, nullptr) == FC_OK) {
        const uint64_t sum = checksum(&second);
        require(err != FC_OK || checksum(&first) == sum);
    } else {
        require(err != FC_OK);
    }
    fc_arena_finish(&arena);
    return 0;
}
