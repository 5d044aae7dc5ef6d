#include "node/cmd/catalogue/ingest/unknown_contexts.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "store/rdf/contexts/contexts.h"
#include "store/util/json/view.h"

static void count_context(struct fc_named_contexts *contexts, const struct fc_json_view *address)
{
    if (address->kind != FC_JSON_TEXT)
        return;
    for (size_t i = 0; i < contexts->count; i++)
        if (fc_span_eq(address->text, fc_span_str(contexts->named[i].address))) {
            contexts->named[i].documents++;
            return;
        }
    char *copy =
        contexts->count < FC_NAMED_CONTEXTS_MAX ? (char *)fc_span_dup(address->text) : nullptr;
    if (copy) {
        contexts->named[contexts->count].address = copy;
        contexts->named[contexts->count++].documents = 1;
    }
}

void fc_named_contexts_note(struct fc_named_contexts *contexts, struct fc_span document)
{
    const struct fc_json_view *root, *context = nullptr;
    struct fc_arena arena = {};
    if (fc_span_begins(document, fc_span_str("{\"@context\":{")))
        return; /* an inline context, as in every imported document */
    if (fc_json_view_read(&arena, document, nullptr, &root, nullptr) == FC_OK)
        context = fc_json_view_get(root, "@context");
    if (context && context->kind == FC_JSON_ARRAY)
        for (const struct fc_json_view *item = context->first; item; item = item->next)
            count_context(contexts, item);
    else if (context)
        count_context(contexts, context);
    fc_arena_finish(&arena);
}

void fc_named_contexts_tell(const struct fc_named_contexts *contexts, struct fc_cli *cli,
                            struct fc_client *client, const struct fc_hash *participant)
{
    char *folder = nullptr;
    if (contexts->count == 0 || fc_context_folder(cli, &folder) != FC_OK)
        return;
    const struct fc_contexts known = {folder, fc_context_entry, client, *participant};
    for (size_t i = 0; i < contexts->count; i++) {
        const char *address = contexts->named[i].address;
        uint64_t count = contexts->named[i].documents;
        struct fc_buf text = {};
        if (fc_contexts_find(&known, fc_span_str(address), &text) == FC_E_MISSING)
            fc_cli_note(
                cli,
                "the context %s is unknown: properties that only it defines in %" PRIu64
                " %s are left out of exports. To fix this, publish the context with that URL "
                "as its @id, or add it to the node's contexts folder, which search uses too",
                address, count, count == 1 ? "document" : "documents");
        fc_buf_finish(&text);
    }
    free(folder);
}

void fc_named_contexts_finish(struct fc_named_contexts *contexts)
{
    while (contexts->count > 0)
        free(contexts->named[--contexts->count].address);
}

enum fc_err fc_context_entry(void *client, const struct fc_hash *publisher, struct fc_span key,
                             struct fc_buf *content)
{
    struct fc_hash key_hash = fc_key_hash(key);
    return fc_client_content(client, publisher, &key_hash, content);
}
