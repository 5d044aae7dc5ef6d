/* Recognises text by which someone tries to say who may read an offer, such as a spreadsheet column
 * "Restricted" with the value "yes", in the EU's 24 languages. fedcat does not act on such text,
 * and the offer would become public. So callers refuse to publish it. */
#ifndef FC_STORE_UTIL_TEXT_AUDIENCE_WORDS_H
#define FC_STORE_UTIL_TEXT_AUDIENCE_WORDS_H

#include "store/util/bytes.h"

/* What a column's heading or a parameter's name says about the meaning of its values. */
enum fc_audience_label {
    FC_LABEL_UNRELATED,
    FC_LABEL_VAGUE,     /* "Status": only a value such as "confidential" is about the audience */
    FC_LABEL_AUDIENCE,  /* "Audience": the value names the readers */
    FC_LABEL_IS_PUBLIC, /* "Public": "no" asks for secrecy */
    FC_LABEL_IS_SECRET, /* "Restricted": "yes" asks for secrecy */
};

enum fc_audience_label fc_audience_label_of(struct fc_span name);

/* Whether a value under this label may be asking for secrecy. Under an unrelated label, none does.
 * Under a vague label, only a value such as "confidential" does. Under any other label, every value
 * does, even an empty one, unless it is known to mean "public". */
bool fc_audience_asks_secrecy(enum fc_audience_label label, struct fc_span value);

/* Whether the title of a worksheet or a table marks it as not public, as "Prices (internal)" does.
 * The names of products, such as "Private cloud" and "Confidential computing", do not. */
bool fc_audience_marks_secrecy(struct fc_span title);

/* Whether a text on its own is about the audience: "for", "public", "partners only". */
bool fc_audience_is_mentioned(struct fc_span text);

#endif
