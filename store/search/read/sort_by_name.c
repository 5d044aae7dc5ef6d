#include "store/search/read/sort_by_name.h"

#include <stdlib.h>
#include <string.h>

#include "store/search/read/joint_search.h"
#include "store/search/read/name_order.h"
#include "store/util/text.h"

enum fc_err fc_run_name_cursor(struct fc_search_run *run, uint32_t doc,
                               struct fc_name_cursor *cursor)
{
    struct fc_span name;
    uint32_t part_doc = doc;
    run = fc_run_locate(run, &part_doc);
    enum fc_err err = fc_run_written_name(run, part_doc, &name);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_E_CORRUPT : err;
    *cursor = (struct fc_name_cursor){.given = true, .doc = doc};
    cursor->len = fc_utf8_fit(name, sizeof cursor->name);
    if (cursor->len > 0)
        memcpy(cursor->name, name.data, cursor->len);
    return FC_OK;
}

enum fc_err fc_run_cursor_name(struct fc_search_run *run, uint32_t doc,
                               const struct fc_name_cursor *cursor, struct fc_span *name)
{
    *name = cursor->whole;
    if (cursor->has_full_name)
        return FC_OK;
    enum fc_err err = fc_run_written_name(run, doc, name);
    if (err == FC_E_MISSING)
        *name = fc_span(cursor->name, cursor->len);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Sets `*before` to the index at which the cursor divides `docs`, which are in ascending order. An
 * ascending page starts at that index, and a descending page just below it. The cursor's own
 * document must be on neither, so for an ascending page it counts as lying before the index. */
static enum fc_err find_cursor_rank(struct fc_search_run *run, const struct fc_collation *collation,
                                    const struct fc_name_cursor *cursor, const uint32_t *docs,
                                    size_t count, size_t *before)
{
    struct fc_span name;
    uint32_t bound = run->query->sort == FC_QUERY_NAME_UP ? cursor->doc + 1 : cursor->doc;
    enum fc_err err = fc_run_cursor_name(run, cursor->doc, cursor, &name);
    if (err != FC_OK)
        return err;
    return fc_run_rank_by_name(run, collation, docs, count, name, bound, before);
}

/* Lists the matches among the sorted `docs`, from the cursor's rank `before` on, in the query's
 * direction. Returns their number. */
static uint32_t collect_page(const struct fc_search_run *run, const struct fc_name_cursor *cursor,
                             const uint32_t *docs, size_t count, size_t before, uint32_t wanted,
                             struct fc_ranked *list)
{
    uint32_t taken = 0;
    if (run->query->sort == FC_QUERY_NAME_DOWN) {
        for (size_t i = cursor->given ? before : count; i-- > 0 && taken < wanted;)
            if (fc_docs_has(run->found, docs[i]))
                list[taken++] = (struct fc_ranked){0, docs[i]};
        return taken;
    }
    for (size_t i = cursor->given ? before : 0; i < count && taken < wanted; i++)
        if (fc_docs_has(run->found, docs[i]))
            list[taken++] = (struct fc_ranked){0, docs[i]};
    return taken;
}

bool fc_run_sorts_folded(const struct fc_search_run *run)
{
    const struct fc_query_memory *memory = fc_run_public(run)->memory;
    /* Index order is the last resort: there are too many matches to sort directly, and too many
     * visible (`seen`) documents to cache their order. */
    return fc_docs_count(run->joint->found) > memory->names_read_max &&
           fc_docs_count(run->joint->seen) > memory->names_kept_max;
}

enum fc_err fc_run_by_name(struct fc_search_run *run, const struct fc_name_cursor *cursor,
                           uint32_t wanted, struct fc_ranked *list, uint32_t *count)
{
    bool has_few_matches = fc_docs_count(run->found) <= run->memory->names_read_max;
    if (fc_run_sorts_folded(run))
        return fc_run_by_folded_name(run, cursor, wanted, list, count);

    struct fc_collation *collation;
    uint32_t *sorted_matches = NULL;
    const uint32_t *docs = NULL;
    size_t total = 0, before = 0;
    enum fc_err err = fc_collation_create(run->query->language, &collation);
    if (err == FC_OK && has_few_matches) {
        err = fc_run_sort_names(run, collation, run->found, &sorted_matches, &total);
        docs = sorted_matches;
    } else if (err == FC_OK) {
        err = fc_name_order_get(run, collation, &docs, &total);
    }

    if (err == FC_OK && cursor->given)
        err = find_cursor_rank(run, collation, cursor, docs, total, &before);
    *count = 0;
    if (err == FC_OK)
        *count = collect_page(run, cursor, docs, total, before, wanted, list);
    free(sorted_matches);
    fc_collation_destroy(collation);
    return err;
}
