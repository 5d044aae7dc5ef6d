#include "node/control/rows/gpu_name.h"

#include <ctype.h>

#include "store/util/append.h"
#include "store/util/ascii.h"

static const uint8_t makers[] = {
#embed "gpu_makers.txt"
};

static bool is_model(struct fc_span word, struct fc_span model)
{
    if (model.len > 0 && model.data[model.len - 1] == '*')
        return fc_span_begins(word, fc_span_head(model, model.len - 1));
    return fc_span_eq(word, model);
}

/* Returns the maker of the model with this first word; empty if it is not known. */
static struct fc_span maker_of(struct fc_span word)
{
    for (struct fc_span lines = fc_span(makers, sizeof makers); lines.len > 0;) {
        struct fc_span models = fc_span_take(&lines, '\n');
        if (fc_span_has_at(models, 0, "#"))
            continue;
        const struct fc_span maker = fc_ascii_trim(fc_span_take(&models, '='));
        while (models.len > 0)
            if (is_model(word, fc_span_take(&models, ' ')))
                return maker;
    }
    return fc_span(nullptr, 0);
}

/* A longer word without a digit is a name, such as "Ada", and any other is an abbreviation. */
static void put_word(struct fc_span word, struct fc_buf *out)
{
    bool is_name = word.len > strlen("NVL") || fc_ascii_eq(word, "ada") || fc_ascii_eq(word, "pro");
    for (size_t i = 0; i < word.len; i++)
        is_name = is_name && !fc_ascii_digit(word.data[i]);
    for (size_t i = 0; i < word.len; i++) {
        const char letter = (char)(i > 0 && is_name ? word.data[i] : toupper(word.data[i]));
        fc_buf_append(out, &letter, 1);
    }
}

void fc_gpu_name_append(struct fc_span code, struct fc_buf *out)
{
    const struct fc_span first = fc_span_take(&code, '-');
    if (first.len > 0 && maker_of(first).len > 0)
        fc_buf_format(out, "%.*s ", FC_SPAN_ARGS(maker_of(first)));
    put_word(first, out);
    while (code.len > 0) {
        fc_buf_text(out, " ");
        put_word(fc_span_take(&code, '-'), out);
    }
}
