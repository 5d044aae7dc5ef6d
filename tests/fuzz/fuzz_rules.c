/* A rule's tag is written back byte for byte; a manifest never names more than it holds. */
#include <assert.h>
#include <stdlib.h>

#include "store/core/record/rule.h"
#include "store/core/rules/section.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static enum fc_err fetch_input(void *ctx, const struct fc_hash *hash, struct fc_buf *out)
{
    const struct fc_span *input = ctx;
    (void)hash;
    fc_buf_append(out, input->data, input->len);
    return fc_buf_check(out);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fc_span input = fc_span(data, size);
    struct fc_buf out = {};
    struct fc_rule rule;
    struct fc_manifest manifest;
    if (fc_rule_read(input, &rule) && rule.kind != FC_RULE_UNKNOWN && size <= FC_TEXT_BYTES_MAX &&
        (fc_rule_write(&rule, &out) != FC_OK || !fc_span_eq(fc_buf_span(&out), input)))
        abort();
    bool valid = fc_manifest_parse(input, &manifest) == FC_OK;
    for (uint32_t i = 0; valid && i < manifest.count; i++)
        (void)fc_manifest_piece(&manifest, i);
    /* The input stands in for every piece, and cannot contain its own hash. */
    struct fc_hash hash = fc_piece_hash(input);
    enum fc_err err = fc_section_join(&hash, fetch_input, &input, &out);
    assert((err == FC_OK) == (valid && manifest.count == 0));
    fc_buf_finish(&out);
    return 0;
}
