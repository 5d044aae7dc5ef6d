/* Snowball stems of folded words: what inflections have in common. Taken of the folded word, so
 * that a document and who looks for it agree however accents were typed. The
 * languages of the EU that have no algorithm lose their commonest endings
 * (store/model/document/stem.h), others keep the word itself; text whose language is not said is
 * read as English, in which most documents that do not say are written. */
#ifndef FC_STORE_MODEL_DOCUMENT_STEM_H
#define FC_STORE_MODEL_DOCUMENT_STEM_H

#include "store/util/bytes.h"

enum { FC_STEM_LANGUAGES = 28 };

struct fc_stemmer; /* not for two threads at once */
enum fc_err fc_stemmer_create(struct fc_stemmer **stemmer);
void fc_stemmer_destroy(struct fc_stemmer *stemmer); /* NULL is fine */

/* By a language tag ("de", "pt-BR", "deu"); NULL: not said. -1: no algorithm, words stay. */
int fc_stem_language(const char *tag);
const char *fc_stem_language_code(int language);         /* ISO 639-1 */
const char *fc_stem_language_known(struct fc_span code); /* the same of such a code; NULL: none */
/* The stem, valid until the next call; the word itself where it is one. `language` from above. */
struct fc_span fc_stem(struct fc_stemmer *stemmer, int language, struct fc_span word);

/* Identifies the behaviour of the library that is loaded: its list of algorithms, which grows with
 * its releases, and the stems of probe words in every language. */
uint32_t fc_stemmer_fingerprint(struct fc_stemmer *stemmer);

/* Whether stems of folded words begin with the letter that the word begins with. */
bool fc_stem_keeps_first(int language);

/* Light stemmer for languages without a Snowball algorithm: strips the most common inflectional
 * suffixes from a folded word, as long as a stem remains. */

/* ISO 639-1, in the order in which struct fc_stemmer numbers them after Snowball's. */
#define FC_ENDINGS_TABLE(X) X("pl") X("cs") X("sk") X("sl") X("hr") X("bg") X("et") X("lv") X("mt")
enum { FC_ENDINGS_LANGUAGES = 9 };

/* The word without its suffix, as a subspan; `language` is an index into the table. */
struct fc_span fc_without_ending(int language, struct fc_span word);

#endif
