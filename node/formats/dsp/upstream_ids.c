#include "node/formats/dsp/upstream_ids.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/dsp/vocabulary.h"
#include "store/model/document/text.h"

bool fc_dsp_upstream_is_key(const char *id)
{
    return fc_iri_ok(id) && fc_dsp_vocabulary_is_iri(id);
}

void fc_dsp_upstream_part(const char *id, struct fc_buf *out)
{
    for (const char *at = id; *at; at++) {
        char code[4];
        bool as_is = (unsigned char)*at > ' ' && *at != 0x7f && !strchr("<>\"{}|\\^`%#", *at);
        if (as_is) {
            fc_buf_append(out, at, 1);
        } else {
            snprintf(code, sizeof code, "%%%02X", (unsigned char)*at);
            fc_buf_append(out, code, 3);
        }
    }
}

const char *fc_dsp_upstream_id(const struct fc_stmt_node *subject, struct fc_span key)
{
    const struct fc_stmt_value *uid = fc_stmt_values(subject, FC_ODRL "uid");
    bool has_one_uid = uid && !uid->next && uid->kind == FC_STMT_STRING && uid->text[0];
    if (has_one_uid && subject->id && fc_span_eq(fc_span_str(subject->id), key))
        return uid->text;
    return nullptr;
}

bool fc_dsp_upstream_is_ordered(const char *property)
{
    static const char *const words[] = {"permission", "prohibition", "obligation", "duty",
                                        "remedy",     "consequence", "constraint", "and",
                                        "or",         "xone",        nullptr};
    return strncmp(property, FC_ODRL, sizeof FC_ODRL - 1) == 0 &&
           fc_is_one_of(property + sizeof FC_ODRL - 1, words);
}

size_t fc_dsp_upstream_position(const struct fc_stmt_node *node)
{
    const struct fc_stmt_value *position = fc_stmt_values(node, FC_DSP_UPSTREAM_POSITION);
    return position && position->text ? strtoul(position->text, nullptr, 10) : SIZE_MAX;
}
