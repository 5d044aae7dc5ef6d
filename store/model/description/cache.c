#include "store/model/description/cache.h"

#include <string.h>

#include "store/util/quick_hash.h"

/* A slot's kind says which lookup it answers, because one text can have several answers:
 * - 1 and 2: a property, by its IRI and by its bare name;
 * - 3 and 4: a class, by its IRI and by its bare name;
 * - CODE + n: a code in the list whose enum fc_code_list is n. */
enum { PROPERTY = 1, CLASS = 3, CODE = 5 };

/* Returns the slot for a text, or NULL if it cannot be cached. On a miss, the caller must store the
 * result in the slot. */
static inline struct fc_desc_cache_slot *find_slot(struct fc_desc_cache *cache, unsigned kind,
                                                   struct fc_span text, bool *is_hit)
{
    *is_hit = false;
    if (!cache || text.len == 0 || text.len > FC_DESC_CACHE_TEXT_BYTES)
        return nullptr;
    /* IRIs differ most at their ends, so only the end is hashed. A hash selects a pair of slots. */
    const size_t tail = text.len < 16 ? text.len : 16;
    const uint64_t hash =
        fc_quick_hash(kind + (text.len << 8), fc_span(text.data + text.len - tail, tail));
    struct fc_desc_cache_slot *slot = &cache->slots[hash % (FC_DESC_CACHE_SLOTS / 2) * 2];
    for (size_t i = 0; i < 2; i++) {
        if (slot[i].kind == kind && fc_span_eq(fc_span(slot[i].text, slot[i].len), text)) {
            *is_hit = true;
            return &slot[i];
        }
    }

    slot[1] = slot[0]; /* evicts the older of the pair */
    slot->kind = (uint8_t)kind;
    slot->len = (uint8_t)text.len;
    memcpy(slot->text, text.data, text.len);
    return slot;
}

static struct fc_desc_cache_slot *find_name(struct fc_desc_cache *cache, unsigned kind,
                                            const struct fc_stmt_name *name, bool *is_hit)
{
    return find_slot(cache, name->iri ? kind : kind + 1,
                     fc_span_str(name->iri ? name->iri : name->local), is_hit);
}

struct fc_property_meaning fc_desc_cache_property(struct fc_desc_cache *cache,
                                                  const struct fc_stmt_name *name)
{
    bool is_hit;
    struct fc_desc_cache_slot *slot = find_name(cache, PROPERTY, name, &is_hit);
    if (slot && !is_hit)
        slot->property = fc_vocabulary_property(name);
    return slot ? slot->property : fc_vocabulary_property(name);
}

enum fc_term_class fc_desc_cache_class(struct fc_desc_cache *cache, const struct fc_stmt_name *name)
{
    bool is_hit;
    struct fc_desc_cache_slot *slot = find_name(cache, CLASS, name, &is_hit);
    if (slot && !is_hit)
        slot->class = fc_vocabulary_class(name);
    return slot ? slot->class : fc_vocabulary_class(name);
}

const struct fc_code *fc_desc_cache_code(struct fc_desc_cache *cache, enum fc_code_list list,
                                         struct fc_span text)
{
    bool is_hit;
    struct fc_desc_cache_slot *slot = find_slot(cache, CODE + (unsigned)list, text, &is_hit);
    if (slot && !is_hit)
        slot->code = fc_code_find(list, text);
    return slot ? slot->code : fc_code_find(list, text);
}
