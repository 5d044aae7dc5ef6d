/* Finds the meaning of a property or class, in the hash table that compile.c makes of the
 * vocabularies.
 *
 * The table is keyed by the name without its namespace, ignoring case and separators. A search for
 * dct:title therefore meets the "title" of every vocabulary, and picks the best of them (enum
 * match). The name's "own" vocabulary, which is the one with its namespace, is preferred. Next
 * comes the fallback table, which gives meanings to names in any namespace or none. */
#include "store/model/vocabulary/compiled.h"
#include "store/model/vocabulary/tables.h"
#include "store/util/ascii.h"

#define ADDRESS(name) &fc_vocabulary_##name,
static const struct fc_vocabulary *const vocabularies[] = {FC_VOCABULARIES(ADDRESS)};
#undef ADDRESS

/* The fallback table is the last in the list. */
enum { VOCABULARIES = sizeof vocabularies / sizeof vocabularies[0], FALLBACK = VOCABULARIES - 1 };

const struct fc_vocabulary *fc_vocabulary_at(size_t number)
{
    return number < VOCABULARIES ? vocabularies[number] : nullptr;
}

/* Whether the names are equal, ignoring case, "_" and "-". */
static bool is_similar(const struct fc_vocabulary_slot *slot, const char *name)
{
    const char *stored = slot->name;
    const char *end = stored + slot->len;
    for (;; stored++, name++) {
        while (stored < end && fc_vocabulary_is_separator(*stored))
            stored++;
        while (fc_vocabulary_is_separator(*name))
            name++;
        if (stored == end || *name == '\0' || (*stored | 0x20) != (*name | 0x20))
            return stored == end && *name == '\0';
    }
}

/* Returns the index of the vocabulary that has the name's namespace, or FALLBACK. */
static unsigned vocabulary_of(const struct fc_stmt_name *name, size_t local_len)
{
    const char *iri = name->iri;
    if (!iri || strncmp(iri, "http", 4) != 0)
        return FALLBACK;
    iri += iri[4] == 's' ? strlen("https") : strlen("http");
    size_t len = strlen(iri);
    if (iri[0] != ':' || len <= local_len)
        return FALLBACK;

    /* Leave only the namespace, as the tables write it: "//schema.org/". */
    iri++;
    len -= local_len + 1;
    for (size_t i = 0; fc_vocabulary_namespaces[i].text; i++) {
        const struct fc_vocabulary_namespace *known = &fc_vocabulary_namespaces[i];
        const bool length_fits = known->versioned ? known->len <= len : known->len == len;
        /* One character near the end rules out most namespaces quickly. */
        if (length_fits && known->text[known->len - 2] == iri[known->len - 2] &&
            memcmp(known->text, iri, known->len) == 0) {
            return known->vocabulary;
        }
    }
    return FALLBACK;
}

/* How well a row of the tables matches a name; the best comes first. */
enum match {
    OWN,             /* in the name's own vocabulary */
    OWN_SIMILAR,     /* there, but with other case or separators */
    BY_NAME,         /* in the fallback table */
    BY_SIMILAR_NAME, /* there, but with other case or separators */
    BY_PLAIN_NAME,   /* in another vocabulary that is also written as plain JSON */
    NO_MATCH,
};

/* Rates a slot as a match for a name. The second argument is the name's own vocabulary, or FALLBACK
 * if it has none. */
static enum match match_of(const struct fc_vocabulary_slot *slot, unsigned vocabulary,
                           const char *name, size_t len)
{
    bool own = slot->vocabulary == vocabulary && vocabulary != FALLBACK;
    if (!own && slot->vocabulary != FALLBACK && !vocabularies[slot->vocabulary]->plain)
        return NO_MATCH;
    bool exact = slot->len == len && memcmp(slot->name, name, len) == 0;
    if (!exact && !is_similar(slot, name))
        return NO_MATCH;
    if (own)
        return exact ? OWN : OWN_SIMILAR;
    if (slot->vocabulary == FALLBACK)
        return exact ? BY_NAME : BY_SIMILAR_NAME;
    return BY_PLAIN_NAME;
}

/* Returns the best match, or NULL. Sets `*misspelt` if the name's vocabulary lists all its names
 * (`complete`), and yet the match is not an exact one there, as for dct:licence. */
static const struct fc_vocabulary_slot *find_best_match(const struct fc_stmt_name *name,
                                                        bool is_class, bool *misspelt)
{
    size_t len = strlen(name->local);
    uint32_t hash = fc_vocabulary_hash(name->local, len, is_class);
    unsigned vocabulary = VOCABULARIES; /* not known yet; looked up at the first candidate */
    const struct fc_vocabulary_slot *found = nullptr;
    enum match best = NO_MATCH;
    for (size_t at = fc_vocabulary_first_slot(hash); fc_vocabulary_slots[at].name && best != OWN;
         at = (at + 1) % FC_VOCABULARY_SLOTS) {
        const struct fc_vocabulary_slot *slot = &fc_vocabulary_slots[at];
        if (slot->hash != hash)
            continue;
        if (vocabulary == VOCABULARIES)
            vocabulary = vocabulary_of(name, len);
        enum match match = match_of(slot, vocabulary, name->local, len);
        if (match < best) {
            best = match;
            found = slot;
        }
    }
    *misspelt = found && best != OWN && vocabularies[vocabulary]->complete;
    return found;
}

struct fc_property_meaning fc_vocabulary_property(const struct fc_stmt_name *name)
{
    bool misspelt;
    const struct fc_vocabulary_slot *slot = find_best_match(name, false, &misspelt);
    if (!slot)
        return (struct fc_property_meaning){.property = FC_PROP_OTHER};
    /* If a node has several properties with the same meaning, the one with the lowest rank is
     * preferred. A rank has two parts. The major one, `group`, is the vocabulary's position in the
     * list. The minor one is the name's position among its synonyms.
     *
     * A name without an IRI that was found in a specific vocabulary is only a guess. It goes into
     * an extra group after all others, even the fallback table. */
    unsigned group = !name->iri && slot->vocabulary != FALLBACK ? VOCABULARIES : slot->vocabulary;
    const bool is_shown = slot->meaning > FC_PROP_IGNORED; /* neither ignored nor FC_PROP_OTHER */
    return (struct fc_property_meaning){
        .property = (enum fc_property)slot->meaning,
        .rank = (uint16_t)(group * FC_VOCABULARY_RANKS + slot->position),
        .misspelt = misspelt && is_shown};
}

struct fc_property_meaning fc_vocabulary_dialect_property(const struct fc_vocabulary *dialect,
                                                          const struct fc_stmt_name *name)
{
    const size_t len = strlen(name->local);
    for (size_t at = fc_vocabulary_first_slot(fc_vocabulary_hash(name->local, len, false));
         fc_vocabulary_slots[at].name; at = (at + 1) % FC_VOCABULARY_SLOTS) {
        const struct fc_vocabulary_slot *slot = &fc_vocabulary_slots[at];
        if (vocabularies[slot->vocabulary] == dialect && is_similar(slot, name->local))
            return (struct fc_property_meaning){
                .property = (enum fc_property)slot->meaning,
                .rank = (uint16_t)(slot->vocabulary * FC_VOCABULARY_RANKS + slot->position)};
    }
    return fc_vocabulary_property(name);
}

enum fc_term_class fc_vocabulary_class(const struct fc_stmt_name *name)
{
    /* Gaia-X has hundreds of subclasses that are named after their parents. */
    static const struct fc_vocabulary_row endings[] = {
        {FC_CLASS_SERVICE, "ServiceOffering"},  {FC_CLASS_RESOURCE, "Resource"},
        {FC_CLASS_RESOURCE, "Image"},           {FC_CLASS_CLAIM, "RegistrationNumber"},
        {FC_CLASS_CLAIM, "TermsAndConditions"},
    };
    bool misspelt;
    const struct fc_vocabulary_slot *slot = find_best_match(name, true, &misspelt);
    if (slot)
        return (enum fc_term_class)slot->meaning;
    size_t len = strlen(name->local);
    for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
        size_t ending_len = strlen(endings[i].names);
        if (len >= ending_len &&
            fc_ascii_eq(fc_span(name->local + len - ending_len, ending_len), endings[i].names)) {
            return (enum fc_term_class)endings[i].meaning;
        }
    }
    return FC_CLASS_UNKNOWN;
}
