#include <stdlib.h>
#include <string.h>

#include "sim/report/join.h"
#include "sim/results/csv.h"
#include "store/util/csv.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* What is read is written, read again and written the same. */
static void summary(struct fc_span text)
{
    struct fc_summary first, again;
    struct fc_buf once = {0}, twice = {0};
    if (fc_summary_parse(text, &first) == FC_OK) {
        fc_summary_write_json(&first, &once);
        if (fc_buf_check(&once) != FC_OK)
            abort();
        enum fc_err err = fc_summary_parse(fc_buf_span(&once), &again);
        if (err == FC_E_BOUND) /* escapes have made it longer */
            goto out;
        if (err != FC_OK)
            abort();
        fc_summary_write_json(&again, &twice);
        if (!fc_span_eq(fc_buf_span(&once), fc_buf_span(&twice)))
            abort();
    }
out:
    fc_buf_finish(&once);
    fc_buf_finish(&twice);
}

/* Any text is written as one field, which is read back whole. */
static void field(struct fc_span text)
{
    struct fc_buf out = {0};
    fc_csv_span(&out, text);
    struct fc_span rest = fc_buf_span(&out);
    const struct fc_csv_field read = fc_csv_take_field(&rest, ",");
    const size_t len = read.is_quoted ? fc_csv_unquote(out.data + 1, read.text.len) : read.text.len;
    if (read.is_unclosed || rest.len > 0 || len != text.len)
        abort();
    fc_buf_finish(&out);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fc_join join = {0};
    struct fc_buf out = {0};
    uint32_t line;
    summary(fc_span(data, size));
    field(fc_span(data, size));
    if (fc_join_add(&join, fc_span(data, size), &line) == FC_OK &&
        fc_join_finish_groups(&join) == FC_OK)
        fc_join_write_csv(&join, &out);
    fc_join_finish(&join);
    fc_buf_finish(&out);
    return 0;
}
