#include "node/ingest/register/holders.h"

#include <stdlib.h>

#include "store/util/list.h"
#include "store/util/sorted.h"
#include "store/util/text/words.h"
#include "store/util/url.h"

/* Folding can make a text longer. */
enum { FOLDED_BYTES = 4 * FC_TEXT_BYTES_MAX, PREFIX_DIGITS = 8 };

static struct fc_span fold(struct fc_span text, char out[FOLDED_BYTES])
{
    return fc_span(out, fc_fold(text, out, FOLDED_BYTES));
}

static struct fc_span plain_url(struct fc_span url)
{
    if (fc_url_is_web(url))
        url = fc_span_from(url, fc_url_scheme_len(url) + strlen("//"));
    return fc_span_ends(url, "/") ? fc_span_head(url, url.len - 1) : url;
}

static enum fc_err add_holder(void *ctx, const struct fc_message_participant *participant)
{
    struct fc_register_holders *holders = ctx;
    struct fc_arena *arena = &holders->arena;
    struct fc_certificate certificate;
    char name[FOLDED_BYTES], url[FOLDED_BYTES];
    if (fc_message_certificate(participant, &certificate) != FC_OK)
        return FC_OK;
    const struct fc_holder holder = {
        .id = participant->id,
        .name = fc_arena_copy(arena, certificate.name),
        .id_hex = fc_arena_copy(arena, fc_span_str(fc_hex_of(&participant->id))),
        .folded_name = fc_arena_copy(arena, fold(certificate.name, name)),
        .folded_url = fc_arena_copy(arena, plain_url(fold(certificate.url, url))),
        .entry_count = participant->feed.entries};
    if (!holder.name || !holder.id_hex || !holder.folded_name || !holder.folded_url ||
        !fc_list_room_of(holders->items, holders->count))
        return FC_E_NOMEM;
    holders->items[holders->count++] = holder;
    return FC_OK;
}

enum fc_err fc_holders_load(struct fc_register_holders *holders, struct fc_client *client)
{
    *holders = (struct fc_register_holders){};
    return fc_client_participants(client, add_holder, holders);
}

void fc_holders_finish(struct fc_register_holders *holders)
{
    free(holders->items);
    fc_arena_finish(&holders->arena);
}

static bool matches(const struct fc_holder *holder, struct fc_span folded)
{
    const struct fc_span url = plain_url(folded);
    return (folded.len >= PREFIX_DIGITS && fc_span_begins(fc_span_str(holder->id_hex), folded)) ||
           fc_span_eq(folded, fc_span_str(holder->folded_name)) ||
           (url.len > 0 && fc_span_eq(url, fc_span_str(holder->folded_url)));
}

const struct fc_holder *fc_holders_find_id(const struct fc_register_holders *holders,
                                           const struct fc_hash *id)
{
    if (holders->count == 0)
        return nullptr;
    return bsearch(id, holders->items, holders->count, sizeof *holders->items, fc_compare_hashes);
}

bool fc_holder_has_name(const struct fc_holder *holder, const char *text)
{
    char bytes[FOLDED_BYTES];
    return fc_span_eq(fold(fc_span_str(text), bytes), fc_span_str(holder->folded_name));
}

static struct fc_span first_word(struct fc_span folded)
{
    size_t len = 0;
    while (len < folded.len && !strchr(" ,.", folded.data[len]))
        len++;
    return fc_span_head(folded, len);
}

const struct fc_holder *fc_holders_find_namesake(const struct fc_register_holders *holders,
                                                 const char *name)
{
    char bytes[FOLDED_BYTES];
    const struct fc_span word = first_word(fold(fc_span_str(name), bytes));
    const struct fc_holder *found = nullptr;
    for (size_t i = 0; i < holders->count; i++) {
        if (!fc_span_eq(word, first_word(fc_span_str(holders->items[i].folded_name))))
            continue;
        if (found)
            return nullptr;
        found = &holders->items[i];
    }
    return found;
}

size_t fc_holders_find(const struct fc_register_holders *holders, const char *text,
                       const struct fc_holder *found[2])
{
    char bytes[FOLDED_BYTES];
    const struct fc_span folded = fold(fc_span_str(text), bytes);
    size_t count = 0;
    for (size_t i = 0; i < holders->count; i++) {
        const struct fc_holder *holder = &holders->items[i];
        /* A whole id is never ambiguous, whatever name another member has chosen. */
        if (fc_span_eq(folded, fc_span_str(holder->id_hex))) {
            found[0] = holder;
            return 1;
        }
        if (!matches(holder, folded))
            continue;
        if (count < 2)
            found[count] = holder;
        count++;
    }
    return count;
}
