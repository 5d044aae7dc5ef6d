#include "store/util/sorted_set.h"

#include <string.h>

#include "store/util/sorted.h"

/* Sets `*offset` to where the item is, or would be. */
static bool find_item(const struct fc_buf *set, const void *item, size_t size, size_t *offset)
{
    const size_t count = set->len / size;
    *offset = size * fc_lower_bound(i, count, memcmp(set->data + (i * size), item, size) < 0);
    return *offset < set->len && memcmp(set->data + *offset, item, size) == 0;
}

bool fc_sorted_set_has(const struct fc_buf *set, const void *item, size_t size)
{
    size_t offset;
    return find_item(set, item, size, &offset);
}

bool fc_sorted_set_add(struct fc_buf *set, const void *item, size_t size)
{
    size_t offset;
    if (find_item(set, item, size, &offset))
        return false;
    if (fc_buf_extend(set, size)) {
        memmove(set->data + offset + size, set->data + offset, set->len - size - offset);
        memcpy(set->data + offset, item, size);
    }
    return true;
}

void fc_sorted_set_remove(struct fc_buf *set, const void *item, size_t size)
{
    size_t offset;
    if (!find_item(set, item, size, &offset))
        return;
    set->len -= size;
    memmove(set->data + offset, set->data + offset + size, set->len - offset);
}
