#include "node/ingest/import/waiting_parts.h"

#include "node/ingest/publish/existing_entries.h"
#include "store/core/record/part.h"
#include "store/model/description/document.h"

/* In `parts`, this is followed by the key, a NUL and the document. */
struct header {
    size_t document_len;
    enum fc_err lookup_err;
};

static enum fc_err look_up_dataset(struct fc_waiting_parts *waiting,
                                   const struct fc_publisher *publisher)
{
    struct fc_buf published = {};
    struct fc_document document;
    enum fc_err err = fc_held_content(publisher, &waiting->dataset, &published);
    waiting->may_be_held = false;
    if (err == FC_OK && fc_document_index_cached(nullptr, fc_buf_span(&published), nullptr,
                                                 &document, nullptr, nullptr) == FC_OK) {
        waiting->may_be_held = document.about.has_cost;
        fc_document_finish(&document);
    }
    fc_buf_finish(&published);
    return err == FC_E_MISSING || err == FC_E_WITHHELD ? FC_OK : err;
}

enum fc_err fc_waiting_parts_add(struct fc_waiting_parts *waiting,
                                 const struct fc_publisher *publisher,
                                 const struct fc_compared *part, bool *waits)
{
    const struct fc_hash dataset = fc_key_hash(fc_part_whole(fc_span_str(part->key)));
    enum fc_err err = FC_OK;
    if (!fc_hash_eq(&dataset, &waiting->dataset)) {
        waiting->dataset = dataset;
        err = look_up_dataset(waiting, publisher);
    }
    *waits = waiting->may_be_held;
    if (err != FC_OK || !*waits)
        return err;

    const struct header header = {part->document.len, part->lookup_err};
    fc_buf_append(&waiting->parts, &header, sizeof header);
    fc_buf_append(&waiting->parts, part->key, strlen(part->key) + 1);
    fc_buf_append(&waiting->parts, part->document.data, part->document.len);
    return fc_buf_check(&waiting->parts);
}

enum fc_err fc_waiting_parts_release(struct fc_waiting_parts *waiting, void *ctx,
                                     enum fc_err (*each)(void *ctx, const struct fc_compared *part))
{
    enum fc_err err = FC_OK;
    for (size_t at = 0; at < waiting->parts.len && err == FC_OK;) {
        struct header header;
        memcpy(&header, waiting->parts.data + at, sizeof header);
        const char *key = (const char *)waiting->parts.data + at + sizeof header;
        const size_t key_bytes = strlen(key) + 1;
        const struct fc_compared part = {.key = key,
                                         .document = fc_span(key + key_bytes, header.document_len),
                                         .lookup_err = header.lookup_err};
        err = each(ctx, &part);
        at += sizeof header + key_bytes + header.document_len;
    }
    fc_waiting_parts_drop(waiting);
    return err;
}

void fc_waiting_parts_drop(struct fc_waiting_parts *waiting)
{
    fc_buf_finish(&waiting->parts);
    waiting->parts = (struct fc_buf){};
}
