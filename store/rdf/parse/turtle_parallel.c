#include "store/rdf/parse/turtle_parallel.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "store/util/thread_pool.h"

enum {
    TEXT_BYTES_MIN = 32 * 1024 * 1024,
    BLOCK_BYTES = 128 * 1024,
    SEARCH_BYTES = 64 * 1024,        /* to search for a block start */
    WAITING_BYTES = 8 * 1024 * 1024, /* of text parsed ahead and not yet adopted */
    FAILED_MAX = 16,                 /* stop once discarded blocks exceed adopted ones by this */
};

struct block {
    const uint8_t *start, *limit; /* it ends with the last statement that starts before its limit */
    const uint8_t *end;           /* where it ended */
    struct fc_rdf *rdf;
    struct fc_rdf_lines lines; /* counted from its start */
    uint64_t text_bytes;
    uint32_t nameless;
    bool fine;
};
struct fc_turtle_parallel {
    enum fc_err (*read)(struct fc_turtle *r);
    struct fc_rdf_reader reader; /* a snapshot from the start, */
    struct fc_turtle as;
    struct fc_thread_pool *crew;
    struct block *blocks;
    size_t count, next, failed, taken;
};

/* -- reading ahead ----------------------------------------------------------------------------- */

static bool is_directive(const struct fc_turtle_text *text)
{
    const char *at = (const char *)text->at;
    return *at == '@' || (text->end - text->at > 6 &&
                          (strncasecmp(at, "prefix", 6) == 0 || strncasecmp(at, "base", 4) == 0));
}

static enum fc_err read_statements(const struct fc_turtle_parallel *ahead, struct block *block,
                                   struct fc_turtle *r)
{
    enum fc_err err = FC_OK;
    while (err == FC_OK && fc_turtle_next(&r->text) && r->text.at < block->limit &&
           !is_directive(&r->text))
        err = ahead->read(r);
    block->end = r->text.at;
    block->nameless = r->nameless;
    return err;
}

static size_t read_block(void *ctx, void *tools, void *job)
{
    const struct fc_turtle_parallel *ahead = ctx;
    struct block *block = job;
    struct fc_rdf_diagnostics odds = {0};
    struct fc_error fault = {0};
    struct fc_rdf_reader reader = ahead->reader;
    struct fc_turtle r;
    size_t named = 0;
    (void)tools;
    if (fc_rdf_create_part(ahead->reader.rdf, &block->rdf) != FC_OK)
        return 0;
    reader.rdf = block->rdf;
    reader.lines = reader.lines ? &block->lines : NULL;
    reader.odds = &odds;
    reader.fault = &fault;
    fc_rdf_trust_text(block->rdf,
                      fc_span(block->start, (size_t)(ahead->as.text.end - block->start)));
    enum fc_err err =
        fc_turtle_create(&r, &reader, ahead->as.syntax,
                         fc_span(block->start, (size_t)(ahead->as.text.end - block->start)));
    const uint64_t text_left = fc_rdf_text_left(block->rdf);
    reader.document = ahead->reader.document;
    if (err == FC_OK)
        err = fc_turtle_inherit(&r, &ahead->as);
    if (err == FC_OK)
        err = read_statements(ahead, block, &r);
    (void)fc_rdf_named(block->rdf, &named);
    block->fine = err == FC_OK && !block->lines.failed && !reader.nameless && named == 0 &&
                  !fc_rdf_diagnostics_any(&odds);
    block->text_bytes = text_left - fc_rdf_text_left(block->rdf);
    fc_turtle_finish(&r);
    fc_rdf_diagnostics_finish(&odds);
    return (size_t)(block->limit - block->start);
}

/* -- blocks ------------------------------------------------------------------------------------ */

/* Finds a line that starts with an IRI after a full stop; NULL: none nearby. */
static const uint8_t *find_start(const uint8_t *from, const uint8_t *end)
{
    const uint8_t *limit = end - from > SEARCH_BYTES ? from + SEARCH_BYTES : end, *at = from;
    while ((at = memmem(at, (size_t)(limit - at), "\n<", 2))) {
        const uint8_t *before = at;
        while (before > from && strchr(" \t\r\n", *before))
            before--;
        at++;
        if (*before == '.')
            return at;
    }
    return NULL;
}

/* The main parser keeps one block for itself in each round of one block per core. */
static void put_blocks(struct fc_turtle_parallel *ahead, size_t cores)
{
    const uint8_t *at = ahead->as.text.at, *end = ahead->as.text.end;
    size_t bytes = (size_t)(end - at) / (FC_THREAD_POOL_JOBS - 1) + 1;
    bytes = bytes > BLOCK_BYTES ? bytes : BLOCK_BYTES;
    for (size_t i = 1; (size_t)(end - at) > 2 * bytes; i++) {
        const uint8_t *start = find_start(at + bytes, end);
        at += bytes;
        if (!start)
            continue;
        if (ahead->count > 0 && !ahead->blocks[ahead->count - 1].limit)
            ahead->blocks[ahead->count - 1].limit = start;
        if (i % cores > 0)
            ahead->blocks[ahead->count++] = (struct block){.start = start};
    }
    for (size_t i = 0; i < ahead->count; i++) {
        struct block *block = &ahead->blocks[i];
        block->limit = block->limit ? block->limit : end;
        fc_thread_pool_put(ahead->crew, block);
    }
}

enum fc_err fc_turtle_parallel_create(const struct fc_turtle *r,
                                      enum fc_err (*read)(struct fc_turtle *),
                                      struct fc_turtle_parallel **out)
{
    const long cores = sysconf(_SC_NPROCESSORS_ONLN);
    *out = NULL;
    if (cores < 2 || r->text.end - r->text.at < TEXT_BYTES_MIN || !r->reader->odds)
        return FC_OK;
    struct fc_turtle_parallel *ahead = calloc(1, sizeof *ahead);
    if (!ahead)
        return FC_E_NOMEM;
    const struct fc_thread_pool_plan plan = {
        .ctx = ahead, .bytes_max = WAITING_BYTES, .work = read_block};
    ahead->read = read;
    ahead->reader = *r->reader;
    ahead->as = (struct fc_turtle){.reader = &ahead->reader,
                                   .text = r->text,
                                   .syntax = r->syntax,
                                   .directives = r->directives};
    ahead->blocks = calloc(FC_THREAD_POOL_JOBS, sizeof *ahead->blocks);
    enum fc_err err = ahead->blocks ? fc_turtle_inherit(&ahead->as, r) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_thread_pool_create(&plan, &ahead->crew);
    if (err == FC_OK) {
        put_blocks(ahead, (size_t)cores);
        *out = ahead;
    } else {
        fc_turtle_parallel_destroy(ahead);
    }
    return err;
}

static void free_block(struct block *block)
{
    fc_rdf_destroy(block->rdf);
    fc_rdf_lines_finish(&block->lines);
}

void fc_turtle_parallel_destroy(struct fc_turtle_parallel *ahead)
{
    if (!ahead)
        return;
    fc_thread_pool_destroy(ahead->crew);
    for (size_t i = ahead->next; i < ahead->count; i++)
        free_block(&ahead->blocks[i]);
    free(ahead->blocks);
    fc_turtle_finish(&ahead->as);
    free(ahead);
}

/* -- adopting blocks --------------------------------------------------------------------------- */

/* Unlabelled blank nodes continue the main parser's numbering. */
static enum fc_err take_term(struct fc_turtle *r, const struct fc_rdf *from, fc_rdf_id id,
                             fc_rdf_id *own)
{
    struct fc_rdf_term term = fc_rdf_term(from, id);
    const uint8_t *colon =
        term.kind == FC_RDF_BLANK ? memchr(term.text.data, ':', term.text.len) : NULL;
    char label[24];
    if (!colon)
        return fc_rdf_adopt(r->reader->rdf, from, id, own);
    fc_rdf_format(label, sizeof label, ":%u",
                  r->nameless + (unsigned)strtoul((const char *)colon + 1, NULL, 10));
    return fc_rdf_take_blank(r->reader, fc_span_str(label), own);
}

static void take_lines(struct fc_turtle *r, const struct block *block, const fc_rdf_id *own)
{
    const unsigned before = fc_turtle_line(&r->text, block->start) - 1;
    for (size_t i = 0; i < block->lines.count; i++) {
        struct fc_rdf_triple triple = block->lines.items[i].triple;
        triple.s = own[triple.s];
        if (triple.p != FC_RDF_NONE)
            triple = (struct fc_rdf_triple){triple.s, own[triple.p], own[triple.o]};
        fc_rdf_lines_add(r->reader->lines, triple, before + block->lines.items[i].line);
    }
}

static enum fc_err take_over(struct fc_turtle *r, const struct block *block)
{
    size_t count;
    uint64_t left = fc_rdf_text_left(r->reader->rdf);
    const struct fc_rdf_triple *all = fc_rdf_all(block->rdf, &count);
    uint32_t terms = fc_rdf_term_count(block->rdf);
    fc_rdf_id *own = malloc(((size_t)terms + 1) * sizeof *own);
    enum fc_err err = own ? FC_OK : FC_E_NOMEM;
    for (fc_rdf_id id = 0; id < terms && err == FC_OK; id++)
        err = take_term(r, block->rdf, id, &own[id]);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = fc_rdf_add_ids(r->reader->rdf, own[all[i].s], own[all[i].p], own[all[i].o]);
    if (err == FC_OK && r->reader->lines)
        take_lines(r, block, own);
    free(own);
    fc_rdf_bound_text(r->reader->rdf, left - block->text_bytes);
    r->nameless += block->nameless;
    r->text.at = block->end;
    r->any = true;
    return err;
}

static struct block *next_block(struct fc_turtle_parallel *ahead)
{
    return ahead->next < ahead->count ? &ahead->blocks[ahead->next] : NULL;
}

/* The main parser has passed this block, or will parse it itself. */
static void drop_block(struct fc_turtle_parallel *ahead)
{
    free_block(fc_thread_pool_take(ahead->crew));
    ahead->next++;
}

enum fc_err fc_turtle_parallel_take(struct fc_turtle_parallel *ahead, struct fc_turtle *r,
                                    bool *taken)
{
    enum fc_err err = FC_OK;
    *taken = false;
    if (r->directives != ahead->as.directives || ahead->failed > ahead->taken + FAILED_MAX)
        return FC_OK;
    for (; next_block(ahead) && next_block(ahead)->start < r->text.at; ahead->failed++)
        drop_block(ahead);
    struct block *block = next_block(ahead);
    if (!block || block->start != r->text.at)
        return FC_OK;
    (void)fc_thread_pool_take(ahead->crew);
    *taken = block->fine && block->text_bytes <= fc_rdf_text_left(r->reader->rdf);
    if (*taken)
        err = take_over(r, block);
    ahead->taken += *taken;
    ahead->failed += !*taken;
    free_block(block);
    ahead->next++;
    return err;
}
