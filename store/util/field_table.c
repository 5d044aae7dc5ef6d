#include "store/util/field_table.h"

#include <assert.h>
#include <string.h>

uint64_t fc_member_number(const void *at, size_t size)
{
    bool flag;
    uint16_t u16;
    uint32_t u32;
    uint64_t u64;
    switch (size) {
    case sizeof flag:
        memcpy(&flag, at, sizeof flag);
        return flag;
    case sizeof u16:
        memcpy(&u16, at, sizeof u16);
        return u16;
    case sizeof u32:
        memcpy(&u32, at, sizeof u32);
        return u32;
    }
    assert(size == sizeof u64);
    memcpy(&u64, at, sizeof u64);
    return u64;
}

void fc_member_set_number(void *at, size_t size, uint64_t value)
{
    bool flag = value != 0;
    uint16_t u16 = (uint16_t)value;
    uint32_t u32 = (uint32_t)value;
    switch (size) {
    case sizeof flag:
        memcpy(at, &flag, sizeof flag);
        return;
    case sizeof u16:
        memcpy(at, &u16, sizeof u16);
        return;
    case sizeof u32:
        memcpy(at, &u32, sizeof u32);
        return;
    }
    assert(size == sizeof value);
    memcpy(at, &value, sizeof value);
}

uint32_t fc_fields_count(const struct fc_member *members)
{
    uint32_t count = 0;
    for (; members->kind != FC_MEMBER_END; members++)
        count += members->kind == FC_MEMBER_OWN ? (uint32_t)members->size : 1;
    return count;
}

void fc_fields_put(struct fc_buf *out, const struct fc_member *members, const void *object)
{
    for (const struct fc_member *member = members; member->kind != FC_MEMBER_END; member++) {
        const void *at = (const uint8_t *)object + member->offset;
        const struct fc_span *span = at;
        switch (member->kind) {
        case FC_MEMBER_END:
            break;
        case FC_MEMBER_UINT:
            fc_pack_uint(out, fc_member_number(at, member->size));
            break;
        case FC_MEMBER_FIXED:
            fc_pack_bin(out, fc_span(at, member->size));
            break;
        case FC_MEMBER_OPTIONAL:
            if (span->len == 0) {
                fc_pack_nil(out);
                break;
            }
            fc_pack_bin(out, *span);
            break;
        case FC_MEMBER_BIN:
            fc_pack_bin(out, *span);
            break;
        case FC_MEMBER_STR:
            fc_pack_str(out, *span);
            break;
        case FC_MEMBER_OWN:
            member->put(out, at);
            break;
        }
    }
}

/* Reads nil or at least one item. An empty value is refused, as it would be a second encoding of
 * nil. */
static struct fc_span get_optional(struct fc_unpack *in, size_t item_bytes, uint64_t max)
{
    if (fc_unpack_nil(in))
        return (struct fc_span){};
    struct fc_span bytes = fc_unpack_bin(in, max);
    if (bytes.len == 0 || bytes.len % item_bytes != 0)
        fc_unpack_fail(in, FC_E_FORMAT);
    return bytes;
}

void fc_fields_get(struct fc_unpack *in, const struct fc_member *members, void *object)
{
    for (const struct fc_member *member = members; member->kind != FC_MEMBER_END; member++) {
        void *at = (uint8_t *)object + member->offset;
        struct fc_span *span = at;
        switch (member->kind) {
        case FC_MEMBER_END:
            break;
        case FC_MEMBER_UINT:
            fc_member_set_number(at, member->size, fc_unpack_uint(in, member->max));
            break;
        case FC_MEMBER_FIXED:
            fc_unpack_fixed(in, at, member->size);
            break;
        case FC_MEMBER_OPTIONAL:
            *span = get_optional(in, member->size, member->max);
            break;
        case FC_MEMBER_BIN:
            *span = fc_unpack_bin(in, member->max);
            break;
        case FC_MEMBER_STR:
            *span = fc_unpack_str(in, member->max);
            break;
        case FC_MEMBER_OWN:
            member->get(in, at);
            break;
        }
    }
}

void fc_fields_pack(struct fc_buf *out, const struct fc_member *members, const void *object)
{
    fc_pack_array(out, fc_fields_count(members));
    fc_fields_put(out, members, object);
}

void fc_fields_unpack(struct fc_unpack *in, const struct fc_member *members, void *object)
{
    uint32_t count = fc_fields_count(members);
    fc_unpack_array(in, count, count);
    fc_fields_get(in, members, object);
}
