#include "store/search/read/joint_search.h"

/* Renumbers one view's documents. Takes those of `docs` in the range of numbers that starts at
 * `from`, shifts them so that the range starts at `to`, and adds them to `out`. It works on one
 * chunk of 65,536 numbers at a time. */
static enum fc_err add_shifted(const struct fc_docs *docs, uint32_t from, uint32_t to,
                               struct fc_docs *out)
{
    enum { FEW = 512, CHUNKS = FC_PART_VIEW_DOCS >> FC_DOCS_CHUNK_BITS };
    const uint32_t first = from >> FC_DOCS_CHUNK_BITS;
    enum fc_err err = FC_OK;
    /* fc_docs_chunk skips to the next chunk that has any documents. */
    for (uint32_t chunk = fc_docs_chunk(docs, first); chunk < first + CHUNKS && err == FC_OK;
         chunk = fc_docs_chunk(docs, chunk + 1)) {
        size_t count = (size_t)fc_docs_count_chunk(docs, chunk);
        if (count > FEW) {
            /* Expand a dense chunk into a plain bitmap, and add that to `out` as another chunk. */
            struct fc_docs_bits bits;
            fc_docs_open(docs, chunk, &bits);
            err = fc_docs_take(out, chunk - first + (to >> FC_DOCS_CHUNK_BITS), &bits);
            continue;
        }
        /* For a sparse chunk, list the numbers and shift each. */
        uint32_t list[FEW];
        count = fc_docs_up(docs, chunk << FC_DOCS_CHUNK_BITS, list, count);
        for (size_t i = 0; i < count; i++)
            list[i] = list[i] - from + to;
        fc_docs_add_many(out, list, count);
    }
    return err;
}

enum fc_err fc_part_lift(const struct fc_search_run *part, const struct fc_docs *part_docs,
                         struct fc_docs **joint)
{
    if (!part_docs)
        return FC_OK;
    if (!*joint && part->view == 0) {
        *joint = fc_docs_copy(part_docs);
        return *joint ? FC_OK : FC_E_NOMEM;
    }
    if (!*joint)
        *joint = fc_docs_create();
    if (!*joint)
        return FC_E_NOMEM;

    /* `copies` are the documents that an earlier view has too. */
    if (part->copies) {
        struct fc_docs *rest = fc_docs_copy(part_docs);
        if (!rest)
            return FC_E_NOMEM;
        fc_docs_minus(rest, part->copies);
        enum fc_err err = add_shifted(rest, 0, fc_part_joint_doc(part, 0), *joint);
        fc_docs_destroy(rest);
        return err;
    }
    if (part->view > 0)
        return add_shifted(part_docs, 0, fc_part_joint_doc(part, 0), *joint);
    fc_docs_or(*joint, part_docs);
    return FC_OK;
}

enum fc_err fc_part_lift_all(const struct fc_search_run *part, struct fc_docs **part_docs,
                             struct fc_docs **joint, size_t count)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count; i++) {
        if (err == FC_OK)
            err = fc_part_lift(part, part_docs[i], &joint[i]);
        fc_docs_destroy(part_docs[i]);
        part_docs[i] = nullptr;
    }
    return err;
}

enum fc_err fc_part_share_found(struct fc_search_run *part)
{
    const struct fc_docs *found = part->joint->found;
    if (part == part->joint)
        return FC_OK;
    fc_docs_destroy(part->found);
    /* Public numbers need no shifting. The public part's share is the matches among its visible
     * (`seen`) documents. */
    if (part->view == 0) {
        part->found = fc_docs_and_of(found, part->seen);
        return part->found ? FC_OK : FC_E_NOMEM;
    }
    part->found = fc_docs_create();
    if (!part->found)
        return FC_E_NOMEM;
    return add_shifted(found, fc_part_joint_doc(part, 0), 0, part->found);
}

enum fc_err fc_run_gather(struct fc_search_run *run, fc_part_finder *find, const void *ctx,
                          struct fc_docs *docs)
{
    /* The first part's numbers need no shifting, so it adds to `docs` directly. */
    enum fc_err err = find(run->parts[0], ctx, docs);
    for (uint32_t i = 1; i < run->part_count && err == FC_OK; i++) {
        struct fc_docs *part_docs = fc_docs_create();
        if (!part_docs)
            return FC_E_NOMEM;
        err = find(run->parts[i], ctx, part_docs);
        if (err == FC_OK)
            err = fc_part_lift(run->parts[i], part_docs, &docs);
        fc_docs_destroy(part_docs);
    }
    return err;
}

bool fc_run_has_pending(const struct fc_search_run *run)
{
    for (uint32_t i = 0; i < run->part_count; i++)
        if (run->parts[i]->pending_count > 0)
            return true;
    return false;
}
