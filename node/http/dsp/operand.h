/* What a criterion asks about, EDC's operandLeft: a word of this node's ("name"), a property by its
 * IRI or with a prefix that everybody knows, or a way through several of them, as EDC writes it:
 * 'http://purl.org/dc/terms/type'.'@id'. */
#ifndef FC_NODE_HTTP_DSP_OPERAND_H
#define FC_NODE_HTTP_DSP_OPERAND_H

#include "store/base/bytes.h"

/* What the node's index knows of every entry, whatever its vocabulary. */
enum fc_dsp_field {
    FC_DSP_NO_FIELD, /* nothing: only documents have it */
    FC_DSP_ID,
    FC_DSP_NAME,
    FC_DSP_DESCRIPTION,
    FC_DSP_KEYWORD,
    FC_DSP_THEME,
    FC_DSP_PROVIDER,
    FC_DSP_PARTICIPANT, /* whose feed it is in: 64 digits */
    FC_DSP_KIND,
    FC_DSP_TYPE, /* its kind as well */
    FC_DSP_CONTENT_TYPE,
    FC_DSP_COUNTRY,
    FC_DSP_LICENSE,
    FC_DSP_LANGUAGE,
    FC_DSP_ENDPOINT,
    FC_DSP_ISSUER,
    FC_DSP_VALID_UNTIL,
};
enum { FC_DSP_WAY_MAX = 4 };

/* NULL, or what is wrong with it, as the end of a sentence. Appends to `way` how documents say it,
 * one step a line: IRIs of properties, at the end perhaps "@id", "@type" or "@value". Nothing: it
 * is no matter of documents. */
const char *fc_dsp_operand_read(const char *text, enum fc_dsp_field *field, struct fc_buf *way);

#endif
