#include <string.h>

#include "node/formats/vc_proofs/internal.h"

const char *fc_proofs_text(struct fc_proofs *of, const struct fc_json_view *value)
{
    if (!value || value->kind != FC_JSON_TEXT || value->text.len == 0 ||
        memchr(value->text.data, 0, value->text.len))
        return NULL;
    char *text = fc_arena_take(&of->arena, value->text.len + 1);
    of->starved = of->starved || !text;
    if (text) {
        memcpy(text, value->text.data, value->text.len);
        text[value->text.len] = '\0';
    }
    return text;
}
