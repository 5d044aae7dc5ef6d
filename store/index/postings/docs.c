#include "store/index/postings/docs.h"

#include <assert.h>
#include <endian.h>
#include <roaring/roaring.h>
#include <string.h>

enum {
    WORDS = FC_DOCS_CHUNK / 64,
    HEAD_BYTES = 16, /* of Roaring's portable format around one container without runs */
    COOKIE = 12346,
    LIST_MAX = 4096, /* numbers that Roaring keeps as a list */
};
enum form { FORM_LIST = 'A', FORM_BITS = 'B', FORM_RUNS = 'R' }; /* a value's first byte */

/* A struct fc_docs is a roaring_bitmap_t; the library's readers do not change what they get. */
static roaring_bitmap_t *bitmap(const struct fc_docs *docs)
{
    return (roaring_bitmap_t *)(uintptr_t)docs;
}

struct fc_docs *fc_docs_create(void)
{
    return (struct fc_docs *)roaring_bitmap_create();
}

struct fc_docs *fc_docs_copy(const struct fc_docs *docs)
{
    return docs ? (struct fc_docs *)roaring_bitmap_copy(bitmap(docs)) : fc_docs_create();
}

void fc_docs_destroy(struct fc_docs *docs)
{
    if (docs)
        roaring_bitmap_free(bitmap(docs));
}

void fc_docs_add(struct fc_docs *docs, uint32_t doc)
{
    roaring_bitmap_add(bitmap(docs), doc);
}

void fc_docs_add_many(struct fc_docs *docs, const uint32_t *list, size_t count)
{
    roaring_bitmap_add_many(bitmap(docs), count, list);
}

void fc_docs_remove(struct fc_docs *docs, uint32_t doc)
{
    roaring_bitmap_remove(bitmap(docs), doc);
}

bool fc_docs_has(const struct fc_docs *docs, uint32_t doc)
{
    return docs && roaring_bitmap_contains(bitmap(docs), doc);
}

uint64_t fc_docs_count(const struct fc_docs *docs)
{
    return docs ? roaring_bitmap_get_cardinality(bitmap(docs)) : 0;
}

size_t fc_docs_bytes(const struct fc_docs *docs)
{
    return docs ? sizeof(roaring_bitmap_t) + roaring_bitmap_portable_size_in_bytes(bitmap(docs))
                : 0;
}

uint64_t fc_docs_count_chunk(const struct fc_docs *docs, uint32_t chunk)
{
    uint64_t from = (uint64_t)chunk << FC_DOCS_CHUNK_BITS;
    return docs ? roaring_bitmap_range_cardinality(bitmap(docs), from, from + FC_DOCS_CHUNK) : 0;
}

uint64_t fc_docs_count_and(const struct fc_docs *a, const struct fc_docs *b)
{
    return a && b ? roaring_bitmap_and_cardinality(bitmap(a), bitmap(b)) : 0;
}

void fc_docs_or(struct fc_docs *docs, const struct fc_docs *other)
{
    if (other)
        roaring_bitmap_or_inplace(bitmap(docs), bitmap(other));
}

/* Merging long lists mispredicts a branch at most steps; setting bits has no such branch. */
struct fc_docs *fc_docs_or_of(struct fc_docs *const *sets, size_t count)
{
    enum { DENSE = 1536 }; /* numbers in a chunk, on average */
    struct fc_docs *all = fc_docs_create();
    uint64_t numbers = 0, chunks = 1;
    for (size_t i = 0; i < count; i++) {
        uint32_t last = sets[i] ? roaring_bitmap_maximum(bitmap(sets[i])) >> FC_DOCS_CHUNK_BITS : 0;
        chunks = last < chunks ? chunks : last + 1;
        numbers += fc_docs_count(sets[i]);
    }
    bool dense = all && numbers >= DENSE * chunks;
    for (size_t i = 0; all && i < count; i++) {
        if (dense && sets[i])
            roaring_bitmap_lazy_or_inplace(bitmap(all), bitmap(sets[i]), true);
        else
            fc_docs_or(all, sets[i]);
    }
    if (dense)
        roaring_bitmap_repair_after_lazy(bitmap(all));
    return all;
}

void fc_docs_and(struct fc_docs *docs, const struct fc_docs *other)
{
    if (other)
        roaring_bitmap_and_inplace(bitmap(docs), bitmap(other));
    else
        roaring_bitmap_clear(bitmap(docs));
}

/* Roaring skips through a much longer list when it intersects, but not when it subtracts. */
void fc_docs_minus(struct fc_docs *docs, const struct fc_docs *other)
{
    enum { MUCH_LONGER = 64 };
    struct fc_docs *both = MUCH_LONGER * fc_docs_count(docs) < fc_docs_count(other)
                               ? fc_docs_and_of(docs, other)
                               : NULL;
    if (other)
        roaring_bitmap_andnot_inplace(bitmap(docs), bitmap(both ? both : other));
    fc_docs_destroy(both);
}

struct fc_docs *fc_docs_and_of(const struct fc_docs *a, const struct fc_docs *b)
{
    return a && b ? (struct fc_docs *)roaring_bitmap_and(bitmap(a), bitmap(b)) : fc_docs_create();
}

size_t fc_docs_down(const struct fc_docs *docs, uint32_t below, uint32_t *out, size_t max)
{
    roaring_uint32_iterator_t at;
    size_t count = 0;
    if (!docs || below == 0 || roaring_bitmap_is_empty(bitmap(docs)))
        return 0;
    roaring_init_iterator(bitmap(docs), &at);
    if (!roaring_move_uint32_iterator_equalorlarger(&at, below))
        roaring_init_iterator_last(bitmap(docs), &at);
    else
        roaring_previous_uint32_iterator(&at);
    while (at.has_value && count < max) {
        out[count++] = at.current_value;
        roaring_previous_uint32_iterator(&at);
    }
    return count;
}

size_t fc_docs_up(const struct fc_docs *docs, uint32_t from, uint32_t *out, size_t max)
{
    roaring_uint32_iterator_t at;
    if (!docs)
        return 0;
    roaring_init_iterator(bitmap(docs), &at);
    if (from > 0 && !roaring_move_uint32_iterator_equalorlarger(&at, from))
        return 0;
    return roaring_read_uint32_iterator(&at, out, (uint32_t)max);
}

void fc_docs_list_all(const struct fc_docs *docs, uint32_t *out)
{
    roaring_bitmap_to_uint32_array(bitmap(docs), out);
}

uint32_t fc_docs_chunk(const struct fc_docs *docs, uint32_t from)
{
    uint32_t doc;
    if (from > UINT16_MAX || fc_docs_up(docs, from << FC_DOCS_CHUNK_BITS, &doc, 1) == 0)
        return UINT32_MAX;
    return doc >> FC_DOCS_CHUNK_BITS;
}

/* -- values ------------------------------------------------------------------------------------ */

/* The instruction for it is not in every processor of the kind, and the compiler's stand-in is a
 * call for each word. */
static uint32_t bits_set(uint64_t word)
{
    word -= word >> 1 & 0x5555555555555555u;
    word = (word & 0x3333333333333333u) + (word >> 2 & 0x3333333333333333u);
    return (uint32_t)(((word + (word >> 4)) & 0x0f0f0f0f0f0f0f0fu) * 0x0101010101010101u >> 56);
}

static uint16_t get16(const uint8_t *from)
{
    return (uint16_t)(from[0] | from[1] << 8);
}

static void append16(struct fc_buf *out, uint32_t value)
{
    const uint8_t bytes[2] = {(uint8_t)value, (uint8_t)(value >> 8)};
    fc_buf_append(out, bytes, sizeof bytes);
}

struct run {
    uint32_t first, last;
};

/* Runs of a list, or of bits, up to `max` of them; more: max + 1. */
static size_t list_runs(const uint8_t *list, size_t count, struct run *runs, size_t max)
{
    size_t found = 0;
    for (size_t i = 0; i < count; i++) {
        uint32_t value = get16(list + 2 * i);
        if (found > 0 && runs[found - 1].last + 1 == value) {
            runs[found - 1].last = value;
            continue;
        }
        if (found == max)
            return max + 1;
        runs[found++] = (struct run){value, value};
    }
    return found;
}

static size_t bits_runs(const uint8_t *bytes, struct run *runs, size_t max)
{
    size_t found = 0;
    for (uint32_t i = 0; i < WORDS; i++) {
        uint64_t word;
        memcpy(&word, bytes + i * sizeof word, sizeof word);
        while (word) {
            uint32_t first = (uint32_t)__builtin_ctzll(word);
            uint64_t rest = ~(word >> first);
            uint32_t len = rest ? (uint32_t)__builtin_ctzll(rest) : 64 - first;
            uint32_t value = i * 64 + first;
            if (found > 0 && runs[found - 1].last + 1 == value) {
                runs[found - 1].last = value + len - 1;
            } else if (found == max) {
                return max + 1;
            } else {
                runs[found++] = (struct run){value, value + len - 1};
            }
            word = first + len >= 64 ? 0 : word & ~(((1ull << len) - 1) << first);
        }
    }
    return found;
}

enum { RUNS_MAX = 256 };

/* Numbers or bits, or their runs where those are shorter. */
static enum fc_err pack_body(enum form form, const uint8_t *body, size_t len, struct fc_buf *out)
{
    struct run runs[RUNS_MAX];
    size_t count = form == FORM_LIST ? list_runs(body, len / 2, runs, RUNS_MAX)
                                     : bits_runs(body, runs, RUNS_MAX);
    if (count > RUNS_MAX || 4 * count >= len) {
        fc_buf_append(out, &(uint8_t){(uint8_t)form}, 1);
        fc_buf_append(out, body, len);
        return fc_buf_check(out);
    }
    fc_buf_append(out, &(uint8_t){FORM_RUNS}, 1);
    for (size_t i = 0; i < count; i++) {
        append16(out, runs[i].first);
        append16(out, runs[i].last);
    }
    return fc_buf_check(out);
}

/* Nothing where no bit is set. */
static enum fc_err pack_words(const uint64_t words[WORDS], struct fc_buf *out)
{
    enum { STEP = 8 }; /* words that are skipped together: most rows are sparse */
    uint16_t list[LIST_MAX + STEP * 64];
    size_t count = 0;
    for (uint32_t from = 0; from < WORDS && count <= LIST_MAX; from += STEP) {
        uint64_t any = 0;
        for (uint32_t i = 0; i < STEP; i++)
            any |= words[from + i];
        for (uint32_t i = from; any && i < from + STEP; i++)
            for (uint64_t word = words[i]; word; word &= word - 1)
                list[count++] = htole16((uint16_t)(i * 64 + (uint32_t)__builtin_ctzll(word)));
    }
    if (count > LIST_MAX)
        return pack_body(FORM_BITS, (const uint8_t *)words, FC_DOCS_CHUNK / 8, out);
    return count > 0 ? pack_body(FORM_LIST, (const uint8_t *)list, 2 * count, out) : FC_OK;
}

enum fc_err fc_docs_pack(const struct fc_docs *docs, uint32_t chunk, struct fc_buf *out)
{
    struct fc_docs_bits bits;
    fc_docs_open(docs, chunk, &bits);
    assert(bits.count > 0 && bits.count == fc_docs_count(docs));
    return pack_words(bits.words, out);
}

enum fc_err fc_docs_pack_list(const uint16_t *list, size_t count, struct fc_buf *out)
{
    if (count <= LIST_MAX) {
        uint8_t *to = fc_buf_extend(out, 1 + 2 * count);
        if (!to)
            return FC_E_NOMEM;
        *to++ = FORM_LIST;
        for (size_t i = 0; i < count; i++) {
            *to++ = (uint8_t)list[i];
            *to++ = (uint8_t)(list[i] >> 8);
        }
        return FC_OK;
    }
    uint64_t words[WORDS] = {0};
    for (size_t i = 0; i < count; i++)
        words[list[i] / 64] |= 1ull << list[i] % 64;
    return pack_words(words, out);
}

enum fc_err fc_docs_pack_bits(const struct fc_docs_bits *bits, struct fc_buf *out)
{
    return pack_words(bits->words, out);
}

/* A step has no way out in its middle, so that compilers compare several at once. */
static bool rises(const uint8_t *body, size_t count)
{
    enum { STEP = 32 };
    uint16_t values[STEP + 1];
    size_t at = 0;
    for (; at + STEP < count; at += STEP) {
        uint16_t falls = 0;
        memcpy(values, body + 2 * at, sizeof values);
        for (size_t i = 0; i < STEP; i++)
            falls |= le16toh(values[i]) >= le16toh(values[i + 1]) ? UINT16_MAX : 0;
        if (falls)
            return false;
    }
    for (; at + 1 < count; at++)
        if (get16(body + 2 * at) >= get16(body + 2 * at + 2))
            return false;
    return true;
}

/* Whether a value is what fc_docs_pack writes: the library trusts its input. */
static bool sound(struct fc_span value, uint32_t *count)
{
    *count = 0;
    if (value.len < 2)
        return false;
    const uint8_t *body = value.data + 1;
    size_t len = value.len - 1;
    if (value.data[0] == FORM_BITS) {
        for (size_t i = 0; len == FC_DOCS_CHUNK / 8 && i < WORDS; i++) {
            uint64_t word;
            memcpy(&word, body + i * sizeof word, sizeof word);
            *count += bits_set(word);
        }
        return *count > LIST_MAX;
    }
    if (value.data[0] == FORM_LIST) {
        *count = (uint32_t)(len / 2);
        return len % 2 == 0 && *count <= LIST_MAX && rises(body, *count);
    }
    for (size_t i = 0; i + 4 <= len; i += 4) {
        uint32_t first = get16(body + i), last = get16(body + i + 2);
        if (last < first || (i > 0 && first <= get16(body + i - 2)))
            return false;
        *count += last - first + 1;
    }
    return value.data[0] == FORM_RUNS && len % 4 == 0;
}

/* A container's body, sound, through the library's own format. */
static enum fc_err read_body(struct fc_docs *docs, uint32_t chunk, uint32_t count, const void *body,
                             size_t len)
{
    uint8_t whole[HEAD_BYTES + FC_DOCS_CHUNK / 8];
    const uint32_t cookie = COOKIE, one = 1, offset = HEAD_BYTES;
    const uint16_t key = (uint16_t)chunk, less = (uint16_t)(count - 1);
    memcpy(whole, &cookie, 4);
    memcpy(whole + 4, &one, 4);
    memcpy(whole + 8, &key, 2);
    memcpy(whole + 10, &less, 2);
    memcpy(whole + 12, &offset, 4);
    memcpy(whole + HEAD_BYTES, body, len);
    roaring_bitmap_t *read =
        roaring_bitmap_portable_deserialize_safe((char *)whole, HEAD_BYTES + len);
    if (!read)
        return FC_E_NOMEM;
    if (roaring_bitmap_is_empty(bitmap(docs))) {
        roaring_bitmap_t empty = *bitmap(docs);
        *bitmap(docs) = *read;
        *read = empty;
    } else {
        roaring_bitmap_or_inplace(bitmap(docs), read);
    }
    roaring_bitmap_free(read);
    return FC_OK;
}

enum fc_err fc_docs_unpack(struct fc_docs *docs, uint32_t chunk, struct fc_span value)
{
    uint32_t count, base = chunk << FC_DOCS_CHUNK_BITS;
    if (chunk > UINT16_MAX || !sound(value, &count))
        return FC_E_CORRUPT;
    const uint8_t *body = value.data + 1;
    if (value.data[0] == FORM_RUNS) {
        for (size_t i = 0; i < value.len - 1; i += 4)
            roaring_bitmap_add_range_closed(bitmap(docs), base + get16(body + i),
                                            base + get16(body + i + 2));
        return FC_OK;
    }
    if (count <= 4) {
        for (uint32_t i = 0; i < count; i++)
            fc_docs_add(docs, base + get16(body + 2 * i));
        return FC_OK;
    }
    return read_body(docs, chunk, count, body, value.len - 1);
}

/* A list that only grows at its end is copied. */
static bool extend(struct fc_span value, const uint32_t *in, size_t in_count, struct fc_buf *out)
{
    size_t held = value.len > 0 ? (value.len - 1) / 2 : 0;
    if (in_count == 0 || held + in_count > LIST_MAX ||
        (value.len > 0 && (value.data[0] != FORM_LIST || value.len < 3)))
        return false;
    if (held > 0 && get16(value.data + value.len - 2) >= (in[0] & (FC_DOCS_CHUNK - 1)))
        return false;
    for (size_t i = 1; i < in_count; i++)
        if (in[i] <= in[i - 1])
            return false;
    if (value.len == 0)
        fc_buf_append(out, &(uint8_t){FORM_LIST}, 1);
    else
        fc_buf_append(out, value.data, value.len);
    uint8_t *to = fc_buf_extend(out, 2 * in_count);
    for (size_t i = 0; to && i < in_count; i++) {
        *to++ = (uint8_t)in[i];
        *to++ = (uint8_t)(in[i] >> 8);
    }
    return true;
}

static bool in_order(const uint32_t *docs, size_t count)
{
    for (size_t i = 1; i < count; i++)
        if (docs[i] <= docs[i - 1])
            return false;
    return true;
}

/* A list that loses numbers, and may get others at its end, is copied without the first. */
static bool shorten(struct fc_span value, const uint32_t *out, size_t out_count, const uint32_t *in,
                    size_t in_count, struct fc_buf *patched)
{
    uint32_t count;
    uint16_t list[LIST_MAX];
    size_t kept = 0, next = 0;
    if (value.len == 0 || value.data[0] != FORM_LIST || !sound(value, &count) ||
        count + in_count > LIST_MAX || !in_order(out, out_count) || !in_order(in, in_count) ||
        (in_count > 0 && (uint16_t)in[0] <= get16(value.data + value.len - 2)))
        return false;
    for (size_t i = 0; i < count; i++) {
        uint16_t number = get16(value.data + 1 + 2 * i);
        while (next < out_count && (uint16_t)out[next] < number)
            next++;
        list[kept] = htole16(number);
        kept += next == out_count || (uint16_t)out[next] != number;
    }
    for (size_t i = 0; i < in_count; i++)
        list[kept++] = htole16((uint16_t)in[i]);
    if (kept > 0)
        (void)pack_body(FORM_LIST, (const uint8_t *)list, 2 * kept, patched);
    return true;
}

enum fc_err fc_docs_patch(uint32_t chunk, struct fc_span value, const uint32_t *out,
                          size_t out_count, const uint32_t *in, size_t in_count,
                          struct fc_buf *patched)
{
    if ((out_count == 0 && extend(value, in, in_count, patched)) ||
        shorten(value, out, out_count, in, in_count, patched))
        return fc_buf_check(patched);
    struct fc_docs_bits bits = {.count = 0};
    if (chunk > UINT16_MAX || (value.len > 0 && fc_docs_bits_add(&bits, value) != FC_OK))
        return FC_E_CORRUPT;
    for (size_t i = 0; i < out_count; i++)
        bits.words[out[i] % FC_DOCS_CHUNK / 64] &= ~(1ull << out[i] % 64);
    for (size_t i = 0; i < in_count; i++)
        bits.words[in[i] % FC_DOCS_CHUNK / 64] |= 1ull << in[i] % 64;
    return pack_words(bits.words, patched);
}

/* -- counting ---------------------------------------------------------------------------------- */

/* Copies the words of a chunk with many numbers out of Roaring's portable format, which is much
 * faster than to iterate. Returns false if it has few, or memory is short. */
static bool open_many(const struct fc_docs *docs, uint32_t chunk, struct fc_docs_bits *bits)
{
    const uint64_t first = (uint64_t)chunk << FC_DOCS_CHUNK_BITS, end = first + FC_DOCS_CHUNK;
    const uint64_t count = roaring_bitmap_range_cardinality(bitmap(docs), first, end);
    roaring_bitmap_t *part = count > LIST_MAX ? roaring_bitmap_from_range(first, end, 1) : NULL;
    char bytes[HEAD_BYTES + sizeof bits->words];
    uint32_t few[FC_DOCS_FEW];
    if (!part)
        return false;
    roaring_bitmap_and_inplace(part, bitmap(docs));
    (void)roaring_bitmap_remove_run_compression(part);
    const bool is_copied = roaring_bitmap_portable_size_in_bytes(part) == sizeof bytes &&
                           roaring_bitmap_portable_serialize(part, bytes) == sizeof bytes;
    roaring_bitmap_free(part);
    if (!is_copied)
        return false;
    memcpy(bits->words, bytes + HEAD_BYTES, sizeof bits->words);
    bits->count = (uint32_t)count;
    for (size_t i = fc_docs_up(docs, (uint32_t)first, few, FC_DOCS_FEW); i-- > 0;)
        bits->few[i] = (uint16_t)few[i];
    return true;
}

void fc_docs_open(const struct fc_docs *docs, uint32_t chunk, struct fc_docs_bits *bits)
{
    if (open_many(docs, chunk, bits))
        return;
    uint32_t list[512], from = chunk << FC_DOCS_CHUNK_BITS;
    size_t count;
    memset(bits, 0, sizeof *bits);
    for (;;) {
        count = fc_docs_up(docs, from, list, sizeof list / sizeof list[0]);
        for (size_t i = 0; i < count; i++) {
            if (list[i] >> FC_DOCS_CHUNK_BITS != chunk)
                return;
            uint32_t low = list[i] & (FC_DOCS_CHUNK - 1);
            bits->words[low / 64] |= 1ull << low % 64;
            if (bits->count < FC_DOCS_FEW)
                bits->few[bits->count] = (uint16_t)low;
            bits->count++;
        }
        if (count < sizeof list / sizeof list[0] || list[count - 1] == UINT32_MAX)
            return;
        from = list[count - 1] + 1;
    }
}

static uint32_t common_run(const struct fc_docs_bits *bits, uint32_t first, uint32_t last)
{
    uint32_t count = 0;
    for (uint32_t i = first / 64; i <= last / 64; i++) {
        uint64_t word = bits->words[i];
        if (i == first / 64)
            word &= ~0ull << first % 64;
        if (i == last / 64)
            word &= ~0ull >> (63 - last % 64);
        count += bits_set(word);
    }
    return count;
}

/* Of few numbers each is looked for, which costs less than to read the whole value. */
static uint32_t few_in_bits(const struct fc_docs_bits *bits, const uint8_t *body)
{
    uint32_t found = 0;
    for (uint32_t i = 0; i < bits->count; i++)
        found += body[bits->few[i] / 8] >> bits->few[i] % 8 & 1;
    return found;
}

static uint32_t few_in_runs(const struct fc_docs_bits *bits, const uint8_t *body, size_t len)
{
    uint32_t found = 0;
    size_t at = 0;
    for (uint32_t i = 0; i < bits->count; i++) {
        while (at + 4 <= len && get16(body + at + 2) < bits->few[i])
            at += 4;
        if (at + 4 > len)
            break;
        found += get16(body + at) <= bits->few[i];
    }
    return found;
}

enum fc_err fc_docs_common(const struct fc_docs_bits *bits, struct fc_span value, uint32_t *count)
{
    *count = 0;
    if (value.len < 2)
        return FC_E_CORRUPT;
    const uint8_t *body = value.data + 1;
    size_t len = value.len - 1;
    uint32_t found = 0;
    bool few = bits->count > 0 && bits->count <= FC_DOCS_FEW;
    if (few && value.data[0] == FORM_BITS && len == FC_DOCS_CHUNK / 8) {
        found = few_in_bits(bits, body);
    } else if (few && value.data[0] == FORM_RUNS) {
        found = few_in_runs(bits, body, len);
    } else if (value.data[0] == FORM_BITS && len == FC_DOCS_CHUNK / 8) {
        for (size_t i = 0; i < WORDS; i++) {
            uint64_t word;
            memcpy(&word, body + i * sizeof word, sizeof word);
            found += bits_set(word & bits->words[i]);
        }
    } else if (value.data[0] == FORM_LIST) {
        for (size_t i = 0; i + 2 <= len; i += 2) {
            uint32_t low = get16(body + i);
            found += bits->words[low / 64] >> low % 64 & 1;
        }
    } else if (value.data[0] == FORM_RUNS) {
        for (size_t i = 0; i + 4 <= len; i += 4) {
            uint32_t first = get16(body + i), last = get16(body + i + 2);
            if (last < first)
                return FC_E_CORRUPT;
            found += common_run(bits, first, last);
        }
    } else {
        return FC_E_CORRUPT;
    }
    *count = found;
    return FC_OK;
}

static void set_run(struct fc_docs_bits *bits, uint32_t first, uint32_t last)
{
    for (uint32_t i = first / 64; i <= last / 64; i++) {
        uint64_t from = i == first / 64 ? ~0ull << first % 64 : ~0ull;
        bits->words[i] |= i == last / 64 ? from & ~0ull >> (63 - last % 64) : from;
    }
}

enum fc_err fc_docs_bits_add(struct fc_docs_bits *bits, struct fc_span value)
{
    uint32_t count;
    if (!sound(value, &count))
        return FC_E_CORRUPT;
    const uint8_t *body = value.data + 1;
    if (value.data[0] == FORM_BITS) {
        for (size_t i = 0; i < WORDS; i++) {
            uint64_t word;
            memcpy(&word, body + i * sizeof word, sizeof word);
            bits->words[i] |= word;
        }
    } else if (value.data[0] == FORM_LIST) {
        for (size_t i = 0; i + 2 < value.len; i += 2) {
            uint32_t low = get16(body + i);
            bits->words[low / 64] |= 1ull << low % 64;
        }
    } else {
        for (size_t i = 0; i + 4 < value.len; i += 4)
            set_run(bits, get16(body + i), get16(body + i + 2));
    }
    return FC_OK;
}

enum fc_err fc_docs_take(struct fc_docs *docs, uint32_t chunk, const struct fc_docs_bits *bits)
{
    uint16_t list[LIST_MAX];
    uint32_t count = 0;
    for (size_t i = 0; i < WORDS; i++)
        count += bits_set(bits->words[i]);
    if (count > LIST_MAX)
        return read_body(docs, chunk, count, bits->words, sizeof bits->words);
    count = 0;
    for (uint32_t i = 0; i < WORDS; i++)
        for (uint64_t word = bits->words[i]; word; word &= word - 1)
            list[count++] = htole16((uint16_t)(i * 64 + (uint32_t)__builtin_ctzll(word)));
    return count > 0 ? read_body(docs, chunk, count, list, count * sizeof *list) : FC_OK;
}

static void unite(uint64_t *restrict to, const uint64_t *restrict words)
{
    for (size_t i = 0; i < WORDS; i++)
        to[i] |= words[i];
}

/* A sound list, without a branch that depends on its numbers. */
static inline enum fc_err unpack_list_within(struct fc_docs *docs, uint32_t chunk,
                                             struct fc_span value,
                                             const struct fc_docs_bits *const *sets,
                                             size_t set_count)
{
    uint16_t list[LIST_MAX];
    uint32_t count = 0;
    for (size_t at = 1; at < value.len; at += 2) {
        uint16_t low = get16(value.data + at);
        uint64_t word = 0;
        for (size_t i = 0; i < set_count; i++)
            word |= sets[i]->words[low / 64];
        list[count] = htole16(low);
        count += word >> low % 64 & 1;
    }
    return count > 0 ? read_body(docs, chunk, count, list, count * sizeof *list) : FC_OK;
}

enum fc_err fc_docs_unpack_within(struct fc_docs *docs, uint32_t chunk, struct fc_span value,
                                  const struct fc_docs_bits *const *sets, size_t set_count)
{
    enum { SHORT = 256 }; /* numbers that cost less to look up than the sets to unite */
    struct fc_docs_bits any, bits;
    uint32_t count;
    bool is_list = value.len > 0 && value.data[0] == FORM_LIST;
    if (chunk > UINT16_MAX || (is_list && !sound(value, &count)))
        return FC_E_CORRUPT;
    if (is_list && (count <= SHORT || set_count == 1))
        return unpack_list_within(docs, chunk, value, sets, set_count);
    memset(any.words, 0, sizeof any.words);
    for (size_t k = 0; k < set_count; k++)
        unite(any.words, sets[k]->words);
    if (is_list)
        return unpack_list_within(docs, chunk, value, &(const struct fc_docs_bits *){&any}, 1);
    memset(bits.words, 0, sizeof bits.words);
    enum fc_err err = fc_docs_bits_add(&bits, value);
    for (size_t i = 0; i < WORDS; i++)
        bits.words[i] &= any.words[i];
    return err == FC_OK ? fc_docs_take(docs, chunk, &bits) : err;
}
