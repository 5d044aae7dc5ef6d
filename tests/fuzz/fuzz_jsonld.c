/* Any bytes as JSON-LD (the first byte says how it is read): statements or a fault with its reason;
 * where there is no fault nothing odd is told, but within what has no meaning and is read all the
 * same; and it says it twice, the second time part by part. */
#include <stdlib.h>
#include <string.h>

#include "store/rdf/jsonld/jsonld.h"
#include "tests/support/require.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

enum { NAMES_MAX = 64 };
struct sum {
    uint64_t value;
    size_t count, odd;
    bool beyond; /* a key that means nothing was told: strictly nothing under it is read */
    uint64_t names[NAMES_MAX]; /* of nodes without one, in the order in which they come up */
    size_t name_count;
};

static uint64_t hash(uint64_t before, struct fc_span bytes)
{
    for (size_t i = 0; i < bytes.len; i++)
        before = (before ^ bytes.data[i]) * 0x100000001b3u;
    return (before ^ bytes.len) * 0x100000001b3u;
}

/* Which of the nodes that the reader named it is: numbers may be left out between them. */
static uint64_t place_of(struct sum *sum, struct fc_span label)
{
    uint64_t name = hash(1, label);
    size_t i = 0;
    while (i < sum->name_count && sum->names[i] != name)
        i++;
    if (i == sum->name_count && i < NAMES_MAX)
        sum->names[sum->name_count++] = name;
    return i;
}

static enum fc_err take(void *ctx, const struct fc_ld_statement *statement)
{
    struct sum *sum = ctx;
    for (size_t i = 0; i < FC_LD_TERMS; i++) {
        const struct fc_rdf_term *term = &statement->parts[i]->term;
        require(term->text.data != nullptr);
        bool own = term->kind == FC_RDF_BLANK && term->text.data[0] != ':';
        sum->value = own ? (sum->value ^ place_of(sum, term->text)) * 0x100000001b3u
                         : hash(sum->value ^ term->kind, term->text);
        sum->value = hash(hash(sum->value, term->datatype), term->language);
    }
    sum->count++;
    return FC_OK;
}

static enum fc_err tell(void *ctx, const struct fc_ld_odd *odd)
{
    struct sum *sum = ctx;
    sum->odd += odd->code < FC_LD_PREFIX; /* the others are notes */
    sum->beyond = sum->beyond || odd->code == FC_LD_KEY;
    require(odd->text[0] != '\0');
    return FC_OK;
}

static enum fc_err load(void *ctx, struct fc_span address, struct fc_buf *text)
{
    static const char *const texts[] = {
        "{\"@context\":[\"1\",{\"a\":{\"@id\":\"u:a\",\"@protected\":true}}]}",
        "{\"@context\":{\"@vocab\":\"u:\",\"T\":{\"@context\":\"0\"}}}",
        "{\"@context\":\"2\"}",
    };
    (void)ctx;
    uint8_t last = address.len ? address.data[address.len - 1] : 0;
    if (last < '0' || last > '2')
        return FC_E_MISSING;
    fc_buf_append(text, texts[last - '0'], strlen(texts[last - '0']));
    return fc_buf_check(text);
}

static bool read_all(const struct fc_ld_options *options, struct fc_span text, struct sum *sum)
{
    struct fc_ld *ld;
    const struct fc_ld_items *items;
    struct sum again = {};
    struct fc_ld_options in_parts = *options;
    bool more = true;
    require(fc_ld_create(options, &ld) == FC_OK);
    enum fc_err err = fc_ld_expand(ld, text, nullptr, &items);
    if (err == FC_OK)
        err = fc_ld_to_rdf(ld, items, take, sum);
    require(err == FC_OK ||
            ((err == FC_E_FORMAT || err == FC_E_BOUND) && fc_ld_fault(ld)->text[0]));
    fc_ld_destroy(ld);
    in_parts.ctx = &again;
    require(fc_ld_create(&in_parts, &ld) == FC_OK);
    for (fc_ld_open(ld, text, nullptr); err == FC_OK && more;)
        require(fc_ld_next(ld, take, &again, &more) == FC_OK);
    if (err == FC_OK)
        require(again.value == sum->value && again.count == sum->count && again.odd == sum->odd);
    fc_ld_destroy(ld);
    return err == FC_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sum strict = {}, told = {};
    if (size == 0)
        return 0;
    struct fc_ld_options options = {
        .base = fc_span_str(data[0] & 1 ? "https://b.example/a/b" : ""),
        .mode_1_0 = data[0] & 2,
        .direction = (enum fc_ld_direction_mode)((data[0] >> 2) % 3),
        .ctx = &told,
        .load = load,
    };
    bool fine = read_all(&options, fc_span(data + 1, size - 1), &strict);
    options.odd = tell;
    if (read_all(&options, fc_span(data + 1, size - 1), &told) && fine)
        require(told.odd == 0 || told.beyond);
    return 0;
}
