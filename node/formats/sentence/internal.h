/* The state of the interpreter while it reads one sentence. */
#ifndef FC_NODE_FORMATS_SENTENCE_INTERNAL_H
#define FC_NODE_FORMATS_SENTENCE_INTERNAL_H

#include "node/formats/sentence/lexicon.h"
#include "node/formats/sentence/sentence.h"
#include "store/model/codes/towns.h"

enum { FC_NAME_BYTES = 64 };

/* One or more tokens with a meaning. A phrase without roles is an unknown word. */
struct fc_phrase {
    uint16_t at, end; /* in the sentence */
    size_t token;     /* its first */
    uint64_t roles;
    const char *values[FC_ROLES]; /* for the roles that have one; static */
    double number;
    struct fc_town town;
    char name[FC_NAME_BYTES]; /* of a GPU model, a machine or a provider, as a filter has it */
    struct fc_sentence_hit machine; /* one that has this name */
    bool is_spelled;                /* a number in words */
    bool is_name;                   /* letters and digits, such as "H100" or "m5.xlarge" */
    bool is_locative;               /* its ending means "in" */
    bool starts_clause;             /* it is the first, or follows a comma or the like */
    bool is_used;                   /* a requirement has taken it */
    bool is_negated;                /* and that requirement is negated */
};

/* What a requirement counts for when the interpreter decides whether to read the sentence. */
enum fc_weight {
    FC_WEIGHT_NONE,     /* implied by another */
    FC_WEIGHT_PLACE,    /* counts only beside certain machine words */
    FC_WEIGHT_OTHER,    /* counts */
    FC_WEIGHT_DECISIVE, /* a budget or a wish about law: one machine word beside it is enough */
    FC_WEIGHT_EVERYDAY, /* a machine word that also has other meanings, such as "storage" */
    FC_WEIGHT_MACHINE,  /* a machine word */
    FC_WEIGHT_CERTAIN,  /* an unmistakable size, such as "4 vCPU" */
};

enum { FC_REQUIREMENT_BYTES = 200 };

struct fc_requirement {
    enum fc_sentence_part_kind kind; /* FC_PART_DEFAULT: it counts, but adds no part */
    size_t first, last;              /* its phrases */
    const char *field;               /* the name of its filter or option; empty for a word */
    char value[FC_REQUIREMENT_BYTES];
    char other[FC_REQUIREMENT_BYTES]; /* a whole query */
    bool is_negated;
    bool is_alternative; /* it is joined to the requirement before it by OR */
    enum fc_weight weight;
    bool admits_place; /* beside it, a place counts as a requirement */
    bool is_overseas;  /* it asks for a place outside Europe */
};

struct fc_reading {
    const struct fc_sentence_request *request;
    struct fc_tokens tokens;
    int language;
    bool prefers_english; /* for a word that both languages have */
    struct fc_phrase phrases[FC_SENTENCE_TOKENS_MAX];
    size_t phrase_count;
    /* The last element absorbs whatever exceeds the limit. */
    struct fc_requirement requirements[FC_SENTENCE_PARTS_MAX + 1];
    size_t requirement_count;
    bool has_size_filter, has_category_filter; /* typed as such, or beside the text */
    bool is_too_long;
    unsigned lookup_count;
    enum fc_err err; /* of the first lookup that failed */
};

#define FC_ROLES_COMPARISON                                                                        \
    (FC_ROLE(AT_LEAST) | FC_ROLE(AT_MOST) | FC_ROLE(MORE_THAN) | FC_ROLE(LESS_THAN) |              \
     FC_ROLE(EXACTLY))
#define FC_ROLES_NEGATION (FC_ROLE(NOT) | FC_ROLE(OUTSIDE) | FC_ROLE(NOT_AFTER))
#define FC_ROLES_PLACE    (FC_ROLE(COUNTRY) | FC_ROLE(TOWN))
/* Articles, prepositions and the like, which may stand between the words of a requirement. */
#define FC_ROLES_SMALL (FC_ROLE(FILLER) | FC_ROLE(FOR) | FC_ROLE(PER) | FC_ROLE(TO) | FC_ROLE(IN))

/* -- phrases.c --------------------------------------------------------------------------------- */

/* Chooses the language, and groups the tokens into phrases. */
void fc_phrases_read(struct fc_reading *reading);

/* Makes one phrase of those from `first` to `last`, with only this role. */
void fc_phrases_join(struct fc_reading *reading, size_t first, size_t last, enum fc_role role,
                     const char *value);

/* -- neighbours.c ------------------------------------------------------------------------------ */

/* The index of no phrase. The functions that take an index accept it. */
static constexpr size_t FC_NO_PHRASE = SIZE_MAX;

/* Whether the phrase exists, is not used yet, and has one of the roles. */
bool fc_phrase_is(const struct fc_reading *reading, size_t index, uint64_t roles);
bool fc_phrase_is_unknown(const struct fc_reading *reading, size_t index);

/* Whether an unused phrase has this role with this value. */
bool fc_phrase_has(const struct fc_reading *reading, size_t index, enum fc_role role,
                   const char *value);

/* The text from one phrase to another, as it was typed. */
struct fc_span fc_phrases_text(const struct fc_reading *reading, size_t first, size_t last);

/* Return the nearest phrase of the same clause that has one of the `wanted` roles, if only phrases
 * with `skipped` roles stand between. All of them must be unused. */
size_t fc_phrase_after(const struct fc_reading *reading, size_t index, uint64_t wanted,
                       uint64_t skipped);
size_t fc_phrase_before(const struct fc_reading *reading, size_t index, uint64_t wanted,
                        uint64_t skipped);

/* Returns the first unused phrase of the sentence with one of the roles. */
size_t fc_phrase_find(const struct fc_reading *reading, uint64_t roles);

/* The phrases that a requirement consists of. */
struct fc_extent {
    size_t first, last;
    bool is_negated;
};

/* Widens the extent to a phrase, unless that is FC_NO_PHRASE. Returns whether it is a phrase. */
bool fc_extent_add(struct fc_extent *extent, size_t index);

/* Widens the extent to the words that negate it, and sets `is_negated`. */
void fc_extent_add_negation(const struct fc_reading *reading, struct fc_extent *extent);

/* -- requirements.c ---------------------------------------------------------------------------- */

/* Adds a requirement, and marks its phrases as used. The result is never NULL. */
struct fc_requirement *fc_require(struct fc_reading *reading, struct fc_extent extent,
                                  enum fc_weight weight, const char *field, const char *format, ...)
    __attribute__((format(printf, 5, 6)));

/* The same for something that is understood, but cannot be applied. */
struct fc_requirement *fc_decline(struct fc_reading *reading, struct fc_extent extent,
                                  enum fc_weight weight);

/* Returns the first requirement on this field that is applied and not negated, or NULL. */
struct fc_requirement *fc_requirement_on(struct fc_reading *reading, const char *field);

/* Takes a requirement back, and offers its filter as the other reading. */
void fc_requirement_offer(struct fc_requirement *requirement);

/* Whether it asks for vCPUs, memory or GPUs, which only machines have. */
bool fc_requirement_is_size(const struct fc_requirement *requirement);

/* Puts the requirements in the order of the text. Alternatives stay together. */
void fc_requirements_sort(struct fc_reading *reading);

/* Sorts the requirements, and resolves "or" between them. */
void fc_requirements_combine(struct fc_reading *reading);

/* Appends the query of the requirement at `index` and its alternatives, and returns their number.
 */
size_t fc_requirements_write(const struct fc_reading *reading, size_t index, struct fc_buf *out);

/* -- the readers, in the order in which they run ----------------------------------------------- */

/* places.c: Gives a role to the unknown words that are countries or towns. */
void fc_places_find(struct fc_reading *reading);

/* names.c: Does the same for the catalogue's GPU models, machine names and providers. */
void fc_names_find(struct fc_reading *reading);

/* names.c: Whether a name such as "H100" may be a GPU's or a machine's. It makes one lookup. */
bool fc_name_is_of_machine(struct fc_reading *reading, size_t index);

/* mobile_networks.c: Makes unknown words of "5G" and "4G/5G", unless they are sizes. */
void fc_mobile_networks_find(struct fc_reading *reading);

/* amounts.c: Reads the numbers, with their units and comparisons. */
void fc_amounts_read(struct fc_reading *reading);

/* concessions.c: Takes the phrases that are merely accepted, so that they require nothing. */
void fc_concessions_read(struct fc_reading *reading);

/* wishes.c: Reads all other phrases from left to right, some with the next two functions. */
void fc_wishes_read(struct fc_reading *reading);
void fc_places_read(struct fc_reading *reading, size_t index);
void fc_names_read(struct fc_reading *reading, size_t index);

/* places.c: Applies what depends on the whole sentence: sovereignty, and places outside Europe. */
void fc_places_settle(struct fc_reading *reading, size_t unknown_count);

/* names.c: Runs a search. It finds nothing once the lookups are used up, or one has failed. */
struct fc_sentence_found fc_look_up(struct fc_reading *reading, uint32_t limit, const char *format,
                                    ...) __attribute__((format(printf, 3, 4)));

#endif
