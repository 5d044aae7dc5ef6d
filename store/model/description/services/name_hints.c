#include "store/model/description/services/name_hints.h"

#include "store/util/ascii.h"

/* Removes the first word from the text, and returns it. */
static struct fc_span take_word(const char **text)
{
    const char *start = *text;
    while (*start && !fc_ascii_letter(*start))
        start++;
    const char *end = start;
    while (fc_ascii_letter(*end) &&
           (end == start || !fc_ascii_upper(*end) || fc_ascii_upper(end[-1])))
        end++;
    *text = end;
    return fc_span(start, (size_t)(end - start));
}

static bool is_one_of(struct fc_span word, const char *const *words)
{
    for (; *words; words++)
        if ((word.data[0] | 0x20) == (*words)[0] && fc_ascii_eq(word, *words))
            return true;
    return false;
}

enum fc_place_hint fc_place_hint(const char *name)
{
    static const char *const places[] = {
        "country",    "countries",   "jurisdiction", "jurisdictions", "law",       "location",
        "locations",  "region",      "regions",      "site",          "sites",     "residency",
        "datacenter", "datacenters", "datacentre",   "datacentres",   "territory", nullptr};
    static const char *const hints[] = {"backup",    "backups", "hosted",   "hosting",  "stored",
                                        "processed", "located", "replica",  "mirror",   "center",
                                        "centre",    "place",   "transfer", "recovery", nullptr};
    enum fc_place_hint hint = FC_HINT_NONE;
    for (struct fc_span word = take_word(&name); word.len > 0; word = take_word(&name))
        if (is_one_of(word, places))
            hint = FC_HINT_PLACE;
        else if (hint != FC_HINT_NONE || is_one_of(word, hints))
            hint = FC_HINT_MAYBE; /* only the last word says what the value is */
    return hint;
}

bool fc_name_hints_at_validity(const char *name)
{
    static const char *const words[] = {"status",  "state",     "valid",   "validity",   "until",
                                        "expires", "expired",   "expiry",  "expiration", "end",
                                        "revoked", "suspended", "planned", "pending",    nullptr};
    for (struct fc_span word = take_word(&name); word.len > 0; word = take_word(&name))
        if (is_one_of(word, words))
            return true;
    return false;
}
