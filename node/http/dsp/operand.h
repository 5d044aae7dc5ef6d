/* Parser for a criterion's operandLeft (EDC): one of this node's field names ("name"), a property
 * as an IRI or with a well-known prefix, or a property path in EDC's syntax:
 * 'http://purl.org/dc/terms/type'.'@id'. */
#ifndef FC_NODE_HTTP_DSP_OPERAND_H
#define FC_NODE_HTTP_DSP_OPERAND_H

#include "store/util/bytes.h"

/* Fields that the index has for every entry, whatever its vocabulary. */
enum fc_dsp_field {
    FC_DSP_NO_FIELD, /* not indexed: only in the document */
    FC_DSP_ID,
    FC_DSP_NAME,
    FC_DSP_DESCRIPTION,
    FC_DSP_KEYWORD,
    FC_DSP_THEME,
    FC_DSP_PROVIDER,
    FC_DSP_PARTICIPANT, /* the feed's owner: 64 hex digits */
    FC_DSP_KIND,
    FC_DSP_TYPE, /* also matches the kind */
    FC_DSP_CONTENT_TYPE,
    FC_DSP_COUNTRY,
    FC_DSP_LICENSE,
    FC_DSP_LANGUAGE,
    FC_DSP_ENDPOINT,
    FC_DSP_ISSUER,
    FC_DSP_VALID_UNTIL,
};
enum { FC_DSP_WAY_MAX = 4 };

/* Returns NULL, or an error message that continues a sentence about the operand. Appends to `way`
 * the path in the document, one step per line: property IRIs, optionally ending in "@id", "@type"
 * or "@value". Appends nothing if the document need not be checked. */
const char *fc_dsp_operand_read(const char *text, enum fc_dsp_field *field, struct fc_buf *way);

#endif
