/* Creates and frees search results. All that a result points to is allocated from its arena. The
 * fc_run_* functions are declared in search_run.h. */
#include <stdlib.h>
#include <string.h>

#include "store/search/read/search_run.h"
#include "store/util/arena.h"

struct result_storage { /* the actual allocation behind a result */
    struct fc_query_result result;
    struct fc_arena arena;
};

/* Creates an empty result. Returns NULL if out of memory. */
struct fc_query_result *fc_run_result(void)
{
    struct result_storage *storage = calloc(1, sizeof *storage);
    if (!storage)
        return nullptr;
    storage->result.next_change_ms = UINT64_MAX;
    return &storage->result;
}

/* Allocates memory that the result owns. On failure it returns NULL and sets run->err. */
void *fc_run_take(struct fc_search_run *run, size_t size)
{
    void *memory = fc_arena_alloc(&((struct result_storage *)run->result)->arena, size);
    if (!memory)
        run->err = FC_E_NOMEM;
    return memory;
}

/* Copies bytes into the result's memory. */
struct fc_span fc_run_keep(struct fc_search_run *run, struct fc_span bytes)
{
    uint8_t *copy = bytes.len ? fc_run_take(run, bytes.len) : nullptr;
    if (!copy)
        return (struct fc_span){};
    memcpy(copy, bytes.data, bytes.len);
    return fc_span(copy, bytes.len);
}

static bool are_equal_folded(struct fc_span a, struct fc_span b)
{
    char folded_a[UINT8_MAX], folded_b[UINT8_MAX];
    return fc_span_eq(fc_span(folded_a, fc_fold(a, folded_a, sizeof folded_a)),
                      fc_span(folded_b, fc_fold(b, folded_b, sizeof folded_b)));
}

/* Reports that `word` was also searched for, as an expansion of the query word `typed`. */
void fc_run_also(struct fc_search_run *run, struct fc_span typed, struct fc_span word,
                 const char *language)
{
    struct fc_query_result *result = run->result;
    if (!result->also)
        result->also = fc_run_take(run, FC_QUERY_ALSO_MAX * sizeof *result->also);
    if (!result->also || result->also_count == FC_QUERY_ALSO_MAX || are_equal_folded(typed, word))
        return;
    for (uint32_t i = 0; i < result->also_count; i++)
        if (fc_span_eq(result->also[i].typed, typed) && fc_span_eq(result->also[i].word, word))
            return; /* already listed, for another language */
    result->also[result->also_count++] =
        (struct fc_query_also){fc_run_keep(run, typed), fc_run_keep(run, word), language};
}

void fc_query_result_destroy(struct fc_query_result *result)
{
    struct result_storage *storage = (struct result_storage *)result;
    if (!storage)
        return;
    fc_arena_finish(&storage->arena);
    free(storage);
}

const char *fc_query_source_name(enum fc_query_source source)
{
    static const char *const names[] = {[FC_SAID_NOWHERE] = nullptr,
                                        [FC_SAID_DOCUMENT] = "document",
                                        [FC_SAID_PROVIDER] = "provider",
                                        [FC_SAID_MEMBER] = "certificate"};
    return names[source];
}

const char *fc_query_via_name(enum fc_query_via via)
{
    static const char *const names[] = {"word",    "part",     "spelling", "synonym",
                                        "related", "property", "narrower"};
    return names[via];
}
