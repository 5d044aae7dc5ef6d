/* Light stemmer for languages without a Snowball algorithm: strips the most common inflectional
 * suffixes from a folded word, as long as a stem remains. */
#ifndef FC_STORE_MODEL_DOCUMENT_ENDINGS_H
#define FC_STORE_MODEL_DOCUMENT_ENDINGS_H

#include "store/util/bytes.h"

/* ISO 639-1, in the order in which struct fc_stemmer numbers them after Snowball's. */
#define FC_ENDINGS_TABLE(X) X("pl") X("cs") X("sk") X("sl") X("hr") X("bg") X("et") X("lv") X("mt")
enum { FC_ENDINGS_LANGUAGES = 9 };

/* The word without its suffix, as a subspan; `language` is an index into the table. */
struct fc_span fc_without_ending(int language, struct fc_span word);

#endif
