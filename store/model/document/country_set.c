#include "store/model/document/country_set.h"

#include <string.h>

#include "store/model/document/country.h"
#include "store/util/ascii.h"

enum { EU_MEMBERS = 27, EEA_MEMBERS = 30 };

/* The members of the Union, then the other members of the European Economic Area. */
static const char members[EEA_MEMBERS][3] = {
    "AT", "BE", "BG", "CY", "CZ", "DE", "DK", "EE", "ES", "FI", "FR", "GR", "HR", "HU", "IE",
    "IT", "LT", "LU", "LV", "MT", "NL", "PL", "PT", "RO", "SE", "SI", "SK", "IS", "LI", "NO"};

/* Parts of member states that have country codes of their own: Åland, and the outermost regions. */
static const char regions[][2][3] = {{"AX", "FI"}, {"GF", "FR"}, {"GP", "FR"}, {"MF", "FR"},
                                     {"MQ", "FR"}, {"RE", "FR"}, {"YT", "FR"}};

enum { REGIONS = sizeof regions / sizeof regions[0] };

/* Returns the member state that a region belongs to, or else the code itself. */
static const char *state_of(const char *code)
{
    for (size_t i = 0; i < REGIONS; i++)
        if (strcmp(regions[i][0], code) == 0)
            return regions[i][1];
    return code;
}

/* Returns 0 if the code is not that of a group. */
static size_t member_count(const char *code)
{
    if (strcmp(code, "EU") == 0)
        return EU_MEMBERS;
    return strcmp(code, "EEA") == 0 ? EEA_MEMBERS : 0;
}

static bool is_alpha2(const char *code)
{
    return fc_ascii_upper(code[0]) && fc_ascii_upper(code[1]) && code[2] == '\0';
}

static void add_country(struct fc_country_set *set, const char *code)
{
    if (is_alpha2(code))
        set->second_letters[code[0] - 'A'] |= 1U << (code[1] - 'A');
}

static bool has_country(const struct fc_country_set *set, const char *code)
{
    return is_alpha2(code) && (set->second_letters[code[0] - 'A'] >> (code[1] - 'A') & 1);
}

void fc_country_set_add(struct fc_country_set *set, const char *code)
{
    const size_t count = member_count(code);
    if (count == 0)
        add_country(set, code);
    for (size_t i = 0; i < count; i++)
        add_country(set, members[i]);
}

bool fc_country_set_read(struct fc_country_set *set, struct fc_span list)
{
    bool all_known = list.len > 0;
    while (list.len > 0) {
        const struct fc_span name = fc_span_take(&list, ',');
        /* fc_country_of_site knows "EEA", but refuses three-letter codes such as "DEU". */
        const char *code = name.len == 3 ? fc_country_find(name) : nullptr;
        if (!code)
            code = fc_country_of_site(name);
        if (code)
            fc_country_set_add(set, code);
        else
            all_known = false;
    }
    return all_known;
}

bool fc_country_set_has(const struct fc_country_set *set, const char *code)
{
    const size_t count = member_count(code);
    for (size_t i = 0; i < count; i++)
        if (!has_country(set, members[i]))
            return false;
    return count > 0 || has_country(set, code) || has_country(set, state_of(code));
}

const char *fc_country_part(const char *code, size_t index)
{
    if (index == 0)
        return code;
    const size_t count = member_count(code);
    if (index <= count)
        return members[index - 1];
    size_t rest = index - count;
    for (size_t i = 0; i < REGIONS; i++)
        if ((count > 0 || strcmp(regions[i][1], code) == 0) && --rest == 0)
            return regions[i][0];
    /* The EEA also contains the EU as a whole. */
    return count == EEA_MEMBERS && rest == 1 ? "EU" : nullptr;
}

bool fc_country_is_in(const char *code, const char *group)
{
    const size_t count = member_count(group);
    if (strcmp(code, group) == 0)
        return true;
    code = state_of(code);
    if (strcmp(code, group) == 0 || (count == EEA_MEMBERS && strcmp(code, "EU") == 0))
        return true;
    for (size_t i = 0; i < count && is_alpha2(code); i++)
        if (members[i][0] == code[0] && members[i][1] == code[1])
            return true;
    return false;
}

bool fc_countries_are_in(const char *const *codes, size_t count, const char *group)
{
    for (size_t i = 0; i < count; i++)
        if (!fc_country_is_in(codes[i], group))
            return false;
    return true;
}
