/* Result memory: an arena that is freed with the result. */
#include <stdlib.h>
#include <string.h>

#include "store/search/read/search_run.h"
#include "store/util/arena.h"

struct result_storage { /* the actual allocation behind a result */
    struct fc_query_result result;
    struct fc_arena arena;
};

struct fc_query_result *fc_run_result(void)
{
    struct result_storage *storage = calloc(1, sizeof *storage);
    if (!storage)
        return NULL;
    storage->result.next_change_ms = UINT64_MAX;
    return &storage->result;
}

void *fc_run_take(struct fc_search_run *run, size_t size)
{
    void *memory = fc_arena_take(&((struct result_storage *)run->result)->arena, size);
    if (!memory)
        run->err = FC_E_NOMEM;
    return memory;
}

struct fc_span fc_run_keep(struct fc_search_run *run, struct fc_span bytes)
{
    uint8_t *copy = bytes.len ? fc_run_take(run, bytes.len) : NULL;
    if (!copy)
        return (struct fc_span){0};
    memcpy(copy, bytes.data, bytes.len);
    return fc_span(copy, bytes.len);
}

static bool are_equal_folded(struct fc_span a, struct fc_span b)
{
    char folded_a[UINT8_MAX], folded_b[UINT8_MAX];
    return fc_span_eq(fc_span(folded_a, fc_fold(a, folded_a, sizeof folded_a)),
                      fc_span(folded_b, fc_fold(b, folded_b, sizeof folded_b)));
}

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
    static const char *const names[] = {[FC_SAID_NOWHERE] = NULL,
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

/* A value is its field's byte and a NUL-terminated string. Returns the position after it. */
static size_t pack_value(uint8_t *out, size_t at, enum fc_card_field field, const char *text)
{
    if (!text)
        return at;
    size_t bytes = strlen(text) + 1;
    if (out) {
        out[at] = (uint8_t)field;
        memcpy(out + at + 1, text, bytes);
    }
    return at + 1 + bytes;
}

size_t fc_card_pack(const struct fc_document *document, uint8_t *out)
{
    const struct fc_description *about = &document->about;
    const bool is_signed = document->proof && strcmp(document->proof, "none") != 0;
    size_t at = pack_value(out, 0, FC_CARD_MODIFIED, about->modified);
    at = pack_value(out, at, FC_CARD_VALID_FROM, about->valid_from);
    at = pack_value(out, at, FC_CARD_VALID_UNTIL, about->valid_until);
    at = pack_value(out, at, FC_CARD_LIFECYCLE, about->lifecycle ? about->lifecycle->code : NULL);
    at = pack_value(out, at, FC_CARD_PROOF, is_signed ? document->proof : NULL);
    for (unsigned role = 0; role < FC_JURISDICTION_ROLES; role++)
        if (about->jurisdictions.unstated >> role & 1)
            at = pack_value(out, at, FC_CARD_UNSTATED,
                            fc_jurisdiction_role_name((enum fc_jurisdiction_role)role));
    for (uint32_t i = 0; i < about->licenses.count; i++)
        at = pack_value(out, at, FC_CARD_LICENSE,
                        fc_desc_value_name(&about->licenses.items[i], NULL, about->language));
    for (uint32_t i = 0; i < about->formats.count; i++)
        at = pack_value(out, at, FC_CARD_FORMAT,
                        fc_desc_value_name(&about->formats.items[i], NULL, about->language));
    return at;
}

/* The size of a card's first value, including its field byte, or 0 if it has no complete value. */
static size_t first_value_bytes(struct fc_span card)
{
    const uint8_t *end = card.len > 1 ? memchr(card.data + 1, '\0', card.len - 1) : NULL;
    return end ? (size_t)(end - card.data) + 1 : 0;
}

size_t fc_card_copy(struct fc_span card, uint8_t *out, size_t capacity)
{
    size_t len = 0;
    for (size_t bytes = first_value_bytes(card); bytes > 0; bytes = first_value_bytes(card)) {
        if (bytes <= capacity - len) {
            memcpy(out + len, card.data, bytes);
            len += bytes;
        }
        card = fc_span(card.data + bytes, card.len - bytes);
    }
    return len;
}

const char *fc_card_first(struct fc_span card, enum fc_card_field field)
{
    return fc_card_next(&card, field);
}

const char *fc_card_next(struct fc_span *rest, enum fc_card_field field)
{
    for (size_t bytes = first_value_bytes(*rest); bytes > 0; bytes = first_value_bytes(*rest)) {
        const char *text = (const char *)rest->data + 1;
        bool wanted = rest->data[0] == field;
        *rest = fc_span(rest->data + bytes, rest->len - bytes);
        if (wanted)
            return text;
    }
    return NULL;
}
