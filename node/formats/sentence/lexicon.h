/* The lexicon: all phrases that a sentence may contain, from the tables of this folder, the
 * attributes' headings and codes, and the names of categories. */
#ifndef FC_NODE_FORMATS_SENTENCE_LEXICON_H
#define FC_NODE_FORMATS_SENTENCE_LEXICON_H

#include "node/formats/sentence/tokens.h"
#include "node/formats/sheet/headings.h"

/* The roles that a phrase can have: X(id, its name in the tables). README.md explains them. The
 * roles without a name are found in other ways. */
/* clang-format off */
#define FC_ROLE_TABLE(X)                                                                           \
    X(FILLER, "filler") X(FOR, "for") X(PER, "per") X(AND, "and") X(OR, "or") X(TO, "to")          \
    X(NOT, "not") X(OUTSIDE, "outside") X(NOT_AFTER, "not-after")                                  \
    X(IN, "in") X(NEAR, "near") X(HOSTED, "hosted")                                                \
    X(AT_LEAST, "at-least") X(AT_MOST, "at-most") X(MORE_THAN, "more-than")                        \
    X(LESS_THAN, "less-than") X(EXACTLY, "exactly") X(BETWEEN, "between") X(PLUS, "plus")          \
    X(AT_LEAST_AFTER, "at-least-after") X(AT_MOST_AFTER, "at-most-after") X(TIMES, "times")        \
    X(CHEAPEST, "cheapest") X(MOST, "most") X(PRICE, "price") X(FREE, "free")                      \
    X(PERIOD, "period") X(UNIT, "unit") X(LETTER, "letter") X(CURRENCY, "currency")                \
    X(ATTRIBUTE, "attribute") X(MEMORY, "memory") X(STORAGE, "storage") X(GPU, "gpu")              \
    X(GPU_SERIES, "gpu-series") X(ALWAYS, "always") X(DEDICATED, "dedicated") X(SHARED, "shared")  \
    X(SERVER, "server") X(VIRTUAL_MACHINE, "virtual-machine") X(CLOUD, "cloud")                    \
    X(CATEGORY, "category") X(ENGINE, "engine") X(LAW, "law") X(SOVEREIGN, "sovereign")            \
    X(COMMITMENT, "commitment") X(NO_COMMITMENT, "no-commitment") X(ATTESTED, "attested")          \
    X(EXIT, "exit") X(VERSUS, "versus") X(LIKE, "like") X(USER, "user")                            \
    X(UNFILTERED, "unfiltered") X(COUNTRY, "country") X(TOWN, "town") X(ENDING, "ending")          \
    X(COMPANY, "company")                                                                          \
    X(NUMBER, "") X(CODE, "") X(SCHEME, "") X(GPU_MODEL, "") X(MACHINE_NAME, "") X(PROVIDER, "")   \
    X(SYNTAX, "")
/* clang-format on */

enum fc_role {
#define FC_ROLE_ENUM(id, name) FC_ROLE_##id,
    FC_ROLE_TABLE(FC_ROLE_ENUM)
#undef FC_ROLE_ENUM
        FC_ROLES
};

/* A set of roles has a bit for each. */
#define FC_ROLE(id) (UINT64_C(1) << FC_ROLE_##id)
static_assert(FC_ROLES <= 64, "a set of roles is a uint64_t");

enum { FC_LANGUAGE_COMMON = FC_HEADING_LANGUAGES }; /* other languages have their sheet's index */

struct fc_lexicon_match {
    enum fc_role role;
    /* What follows the role in its table, such as "vcpu" in "attribute vcpu"; static. A number's
     * starts with its digits, and a code's is the name of its attribute. */
    const char *value;
    int language;
    size_t tokens;
    size_t ending; /* the letters that a "*" stands for */
    size_t
        closeness; /* of two matches of equal length, the one with the higher value fits better */
};

enum { FC_LEXICON_MATCHES_MAX = 96 };

struct fc_lexicon_matches {
    struct fc_lexicon_match items[FC_LEXICON_MATCHES_MAX];
    size_t count;
};

/* Builds the lexicon on the first call. The other functions find nothing if it returns
 * FC_E_NOMEM. */
enum fc_err fc_lexicon_load(void);

/* Finds the phrases of all languages that `tokens` start with. */
void fc_lexicon_find(const struct fc_token *tokens, size_t count, struct fc_lexicon_matches *out);

/* Finds the long words that differ from the token by one letter. */
void fc_lexicon_find_misspelt(const struct fc_token *token, struct fc_lexicon_matches *out);

/* Whether the text is a case ending, perhaps followed by punctuation. */
bool fc_lexicon_is_ending(struct fc_span text);

#endif
