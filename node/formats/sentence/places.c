/* Reads places: where the data is stored, how near to a town, and whose law applies. A country
 * beside a word such as "provider" or "law" is about law, and any other about the data. */
#include <math.h>
#include <stdio.h>

#include "node/formats/sentence/internal.h"
#include "store/model/document/country.h"
#include "store/model/document/country_set.h"
#include "store/util/ascii.h"
#include "store/util/pack.h"

/* `codes` may be a list, such as "BE,LU,NL". */
static bool is_european(const char *codes)
{
    static const char others[] = "AD AL BA BY CH GB MC MD ME MK RS SM UA VA XK";
    char first[4];
    (void)snprintf(first, sizeof first, "%.*s", (int)strcspn(codes, ","), codes);
    return fc_country_is_in(first, "EEA") || (strlen(first) == 2 && strstr(others, first));
}

/* -- places that the tables do not list -------------------------------------------------------- */

static bool is_distance(const struct fc_reading *reading, size_t unit)
{
    return fc_phrase_has(reading, unit, FC_ROLE_UNIT, "km") ||
           fc_phrase_has(reading, unit, FC_ROLE_UNIT, "mile");
}

static bool follows_preposition(const struct fc_reading *reading, size_t index)
{
    const uint64_t cues = FC_ROLE(IN) | FC_ROLE(NEAR) | FC_ROLE(OUTSIDE);
    const uint64_t skipped = FC_ROLES_SMALL | FC_ROLE(AT_LEAST);
    const size_t joint = fc_phrase_before(reading, index, FC_ROLE(OR) | FC_ROLE(AND), skipped);
    const size_t unit = fc_phrase_before(reading, index, FC_ROLE(UNIT), skipped);
    return fc_phrase_before(reading, index, cues, skipped) != FC_NO_PHRASE ||
           is_distance(reading, unit) ||
           fc_phrase_before(reading, joint, FC_ROLES_PLACE, 0) != FC_NO_PHRASE;
}

static bool has_lower_case(struct fc_span text)
{
    for (size_t i = 0; i < text.len; i++)
        if (fc_ascii_letter(text.data[i]) && !fc_ascii_upper(text.data[i]))
            return true;
    return false;
}

/* Most country codes are also words, so one needs capitals, or a preposition before it. */
static void find_country_code(struct fc_reading *reading, size_t index)
{
    const struct fc_span text = fc_phrases_text(reading, index, index);
    if (text.len != 2 || fc_phrase_is(reading, index, ~(FC_ROLES_SMALL | FC_ROLE(NUMBER))))
        return;
    const char *code = fc_country_find(text);
    const bool has_capitals = !has_lower_case(text) && has_lower_case(reading->request->text);
    const bool has_cue = follows_preposition(reading, index);
    bool is_code = has_cue && fc_phrase_is_unknown(reading, index);
    if (has_capitals)
        is_code = has_cue || !fc_ascii_eq(text, "it");
    if (code && is_code && is_european(code))
        fc_phrases_join(reading, index, index, FC_ROLE_COUNTRY, code);
}

/* Finds "Ostrava" for "Ostravě", and "Leipzig" for "Leipzigu". */
static struct fc_town find_inflected_town(const char *word)
{
    enum { ENDING_MAX = 3, SHORTEST = 4, PEOPLE_MIN = 50000 };
    static const char *const endings[] = {"", "a", "e", "o"};
    const int len = (int)strlen(word);
    for (int cut = 1; cut <= ENDING_MAX && len - cut >= SHORTEST; cut++) {
        for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
            char name[FC_WORD_BYTES_MAX + 2];
            (void)snprintf(name, sizeof name, "%.*s%s", len - cut, word, endings[i]);
            if (!fc_utf8_valid(fc_span_str(name)))
                continue;
            const struct fc_town town = fc_town_find(fc_span_str(name), nullptr);
            if (town.country && town.people >= PEOPLE_MIN && is_european(town.country))
                return town;
        }
    }
    return (struct fc_town){};
}

/* Thousands of towns are named like ordinary words, so without a preposition only a large European
 * one counts. */
static bool is_likely_town(struct fc_town town, struct fc_span name, bool has_cue)
{
    enum { SHORTEST = 3, SHORTEST_ALONE = 5, PEOPLE_MIN = 100000 };
    if (!town.country || name.len < SHORTEST)
        return false;
    return has_cue ||
           (name.len >= SHORTEST_ALONE && town.people >= PEOPLE_MIN && is_european(town.country));
}

static void set_town(struct fc_reading *reading, size_t first, size_t last, struct fc_town town)
{
    fc_phrases_join(reading, first, last, FC_ROLE_TOWN, "");
    reading->phrases[first].town = town;
}

/* Tries the names that start at this phrase and contain an unknown word, the longest first. */
static void find_name(struct fc_reading *reading, size_t first)
{
    enum { WORDS_MAX = 4, SHORTEST_COUNTRY = 4 };
    const bool has_cue = follows_preposition(reading, first);
    size_t unknown = FC_NO_PHRASE, end = first;
    while (end < reading->phrase_count && end < first + WORDS_MAX &&
           (end == first || !reading->phrases[end].starts_clause) &&
           !fc_phrase_is(reading, end, FC_ROLE(SYNTAX))) {
        if (unknown == FC_NO_PHRASE && fc_phrase_is_unknown(reading, end))
            unknown = end;
        end++;
    }
    for (size_t last = end; unknown != FC_NO_PHRASE && last-- > unknown;) {
        const struct fc_span name = fc_phrases_text(reading, first, last);
        const char *country = fc_country_find_by_name(name);
        if (country && name.len >= SHORTEST_COUNTRY) {
            fc_phrases_join(reading, first, last, FC_ROLE_COUNTRY, country);
            return;
        }
        const struct fc_town town = fc_town_find(name, nullptr);
        if (is_likely_town(town, name, has_cue)) {
            set_town(reading, first, last, town);
            return;
        }
    }
    /* English has no endings, and "in" also leads to words that are no places. */
    if (unknown != first || !has_cue || reading->language == fc_heading_language("en"))
        return;
    const struct fc_town town =
        find_inflected_town(reading->tokens.items[reading->phrases[first].token].text);
    if (town.country)
        set_town(reading, first, first, town);
}

void fc_places_find(struct fc_reading *reading)
{
    for (size_t i = 0; i < reading->phrase_count; i++) {
        find_country_code(reading, i);
        find_name(reading, i);
    }
}

/* -- a list of places -------------------------------------------------------------------------- */

enum { LIST_BYTES = 160 };

struct place_list {
    struct fc_extent extent;
    size_t first_place, last_place;
    char countries[LIST_BYTES]; /* codes, separated by commas */
    size_t towns[8];            /* their phrases */
    size_t town_count;
    bool has_or;
    bool has_overseas; /* one of them is outside Europe */
    bool is_too_long;
};

static bool has_item(const char *list, struct fc_span item)
{
    for (struct fc_span rest = fc_span_str(list); rest.len > 0;)
        if (fc_span_eq(fc_span_take(&rest, ','), item))
            return true;
    return false;
}

/* Adds the items of one list to another. Returns false if they do not fit. */
static bool add_items(char list[LIST_BYTES], const char *items)
{
    for (struct fc_span rest = fc_span_str(items); rest.len > 0;) {
        const struct fc_span item = fc_span_take(&rest, ',');
        const size_t len = strlen(list);
        if (has_item(list, item))
            continue;
        if (len + item.len + 2 > LIST_BYTES)
            return false;
        (void)snprintf(list + len, LIST_BYTES - len, "%s%.*s", len > 0 ? "," : "", (int)item.len,
                       (const char *)item.data);
    }
    return true;
}

static void add_place(const struct fc_reading *reading, struct place_list *list, size_t index)
{
    const struct fc_phrase *phrase = &reading->phrases[index];
    const char *country = phrase->values[FC_ROLE_COUNTRY];
    if (phrase->roles & FC_ROLE(COUNTRY)) {
        list->is_too_long |= !add_items(list->countries, country);
    } else if (list->town_count < sizeof list->towns / sizeof list->towns[0]) {
        country = phrase->town.country;
        list->towns[list->town_count++] = index;
    } else {
        list->is_too_long = true;
        country = phrase->town.country;
    }
    list->has_overseas |= !is_european(country);
    list->last_place = index;
    list->extent.last = index;
}

static size_t law_word_after(const struct fc_reading *reading, size_t place)
{
    return fc_phrase_after(reading, place, FC_ROLE(LAW), FC_ROLE(FILLER) | FC_ROLE(CLOUD));
}

static bool follows_in(const struct fc_reading *reading, size_t place)
{
    return reading->phrases[place].is_locative ||
           fc_phrase_before(reading, place, FC_ROLE(IN), FC_ROLE(FILLER)) != FC_NO_PHRASE;
}

/* Returns the next place of the list. "in Germany, European provider" is no list. */
static size_t next_place(const struct fc_reading *reading, struct place_list *list)
{
    const uint64_t joints = FC_ROLE(OR) | FC_ROLE(AND);
    bool has_or = false;
    size_t at = list->last_place + 1;
    for (; fc_phrase_is(reading, at, joints | FC_ROLE(FILLER) | FC_ROLE(IN)) &&
           !fc_phrase_is(reading, at, FC_ROLES_PLACE);
         at++)
        has_or |= fc_phrase_is(reading, at, FC_ROLE(OR));
    if (!fc_phrase_is(reading, at, FC_ROLES_PLACE))
        return FC_NO_PHRASE;
    const bool is_group = fc_phrase_has(reading, at, FC_ROLE_COUNTRY, "EU") ||
                          has_item(list->countries, fc_span_str("EU"));
    const bool has_and = fc_phrase_is(reading, list->last_place + 1, FC_ROLE(AND));
    if (!has_or && (law_word_after(reading, at) != FC_NO_PHRASE || (is_group && !has_and)))
        return FC_NO_PHRASE;
    list->has_or |= has_or;
    return at;
}

/* Widens the list to the word that makes it about law, and returns whether there is one. */
static bool read_law_word(const struct fc_reading *reading, struct place_list *list)
{
    const uint64_t skipped =
        FC_ROLES_SMALL | FC_ROLE(AT_LEAST) | FC_ROLES_NEGATION | FC_ROLE(CLOUD);
    if (list->town_count > 0)
        return false;
    size_t after = law_word_after(reading, list->last_place);
    /* "en France fournisseur européen" */
    if (follows_in(reading, list->first_place) &&
        fc_phrase_after(reading, after, FC_ROLES_PLACE, FC_ROLE(FILLER)) != FC_NO_PHRASE)
        after = FC_NO_PHRASE;
    if (after == FC_NO_PHRASE)
        return fc_phrase_before(reading, list->first_place, FC_ROLE(LAW), skipped) != FC_NO_PHRASE;
    /* "EU-owned company" */
    while (fc_extent_add(&list->extent, after))
        after = fc_phrase_after(reading, after, FC_ROLE(LAW), 0);
    return true;
}

/* Widens the list to words such as "hosted in", which are typed as a part of it. */
static void read_lead(const struct fc_reading *reading, struct place_list *list, bool is_law)
{
    uint64_t wanted = FC_ROLE(IN) | FC_ROLE(NEAR) | FC_ROLE(HOSTED);
    if (is_law)
        wanted = FC_ROLE(LAW);
    const uint64_t skipped = FC_ROLES_SMALL | FC_ROLE(AT_LEAST);
    while (fc_extent_add(&list->extent,
                         fc_phrase_before(reading, list->extent.first, wanted, skipped)))
        continue;
}

/* -- requirements ------------------------------------------------------------------------------ */

/* Returns the radius in the sentence, or 0, and widens the list to it. */
static double read_radius(struct fc_reading *reading, struct place_list *list)
{
    const uint64_t skipped = FC_ROLES_SMALL | FC_ROLES_COMPARISON | FC_ROLE(NEAR);
    for (size_t number = 0; number < reading->phrase_count; number++) {
        const size_t unit = fc_phrase_after(reading, number, FC_ROLE(UNIT), FC_ROLE(FILLER));
        const bool is_miles = fc_phrase_has(reading, unit, FC_ROLE_UNIT, "mile");
        if (!fc_phrase_is(reading, number, FC_ROLE(NUMBER)) || !is_distance(reading, unit))
            continue;
        if (fc_phrase_after(reading, unit, FC_ROLES_PLACE, skipped) == list->first_place)
            fc_extent_add(&list->extent, number);
        else if (fc_phrase_before(reading, number, FC_ROLES_PLACE, skipped) == list->last_place)
            fc_extent_add(&list->extent, unit);
        reading->phrases[number].roles = reading->phrases[unit].roles = FC_ROLE(FILLER);
        /* "not more than 100 km from" is no negation, but "more than 100 km from" is. */
        const size_t more = fc_phrase_before(reading, number, FC_ROLE(MORE_THAN), 0);
        if (more != FC_NO_PHRASE)
            reading->phrases[more].roles = FC_ROLE(OUTSIDE);
        fc_extent_add(&list->extent, fc_phrase_before(reading, number, FC_ROLES_COMPARISON, 0));
        return fmin(round(reading->phrases[number].number * (is_miles ? 1.609 : 1)), 20000);
    }
    return 0;
}

static void write_towns(const struct fc_reading *reading, const struct place_list *list,
                        double radius_km, struct fc_buf *out)
{
    for (size_t i = 0; i < list->town_count; i++) {
        const struct fc_town *town = &reading->phrases[list->towns[i]].town;
        const struct fc_town largest = fc_town_find(town->name, nullptr);
        /* The country keeps the parser from choosing another town of that name, and from asking. */
        const bool needs_country = largest.is_ambiguous;
        const bool needs_quotes = needs_country || !fc_span_is_made_of(town->name, FC_ASCII_ALNUM);
        fc_buf_format(out, "%s%s%.*s", i > 0 ? "," : "", needs_quotes ? "\"" : "",
                      (int)town->name.len, (const char *)town->name.data);
        if (needs_country)
            fc_buf_format(out, " (%s)", town->country);
        if (radius_km > 0)
            fc_buf_format(out, "+%.0fkm", radius_km);
        fc_buf_format(out, "%s", needs_quotes ? "\"" : "");
    }
}

static void require_towns(struct fc_reading *reading, const struct place_list *list,
                          double radius_km)
{
    struct fc_buf towns = {};
    write_towns(reading, list, radius_km, &towns);
    if (towns.failed)
        reading->err = FC_E_NOMEM;
    else
        fc_require(reading, list->extent, FC_WEIGHT_PLACE, "near", "%.*s", (int)towns.len,
                   (const char *)towns.data);
    fc_buf_finish(&towns);
}

static void set_other(struct fc_requirement *requirement, const char *field, const char *value)
{
    (void)snprintf(requirement->other, sizeof requirement->other, "%s:%s", field, value);
}

/* "no US providers" asks for more than `-jurisdiction:US`, which passes offers that state nothing.
 * So it is read as "sovereign", which fc_places_settle completes. */
static void require_negated(struct fc_reading *reading, struct place_list *list, bool is_law)
{
    bool is_about_data = follows_in(reading, list->first_place);
    for (size_t i = list->extent.first; i <= list->extent.last; i++)
        is_about_data |=
            fc_phrase_is(reading, i, FC_ROLE(OUTSIDE) | FC_ROLE(NOT_AFTER) | FC_ROLE(HOSTED));
    if (has_item(list->countries, fc_span_str("US")) && (is_law || !is_about_data)) {
        /* What is left of "no US or German providers" cannot be applied. */
        struct fc_country_set countries = {{0}};
        (void)fc_country_set_read(&countries, fc_span_str(list->countries));
        bool has_member = false;
        for (size_t i = 1; fc_country_part("EU", i); i++)
            has_member |= fc_country_set_has(&countries, fc_country_part("EU", i));
        fc_require(reading, list->extent, FC_WEIGHT_DECISIVE, "sovereign", "%s", "")->is_negated =
            false;
        if (has_member)
            fc_decline(reading, list->extent, FC_WEIGHT_NONE);
    } else if (is_law) {
        fc_decline(reading, list->extent, FC_WEIGHT_DECISIVE);
    } else {
        fc_require(reading, list->extent, FC_WEIGHT_PLACE, "hosting", "%s", list->countries);
    }
}

/* No list of negations is complete. Without this rule, "anywhere but the USA" could become a wish
 * for the USA. */
static bool is_plainly_wanted(const struct fc_reading *reading, const struct place_list *list,
                              bool is_law)
{
    for (size_t i = 0; i < reading->phrase_count; i++)
        if (reading->phrases[i].roles & FC_ROLES_NEGATION)
            return false;
    return !is_law && follows_in(reading, list->first_place);
}

static void require_wanted(struct fc_reading *reading, const struct place_list *list, bool is_law,
                           double radius_km)
{
    const bool is_doubtful = list->has_overseas && !is_plainly_wanted(reading, list, is_law);
    const size_t first = reading->requirement_count;
    if (list->town_count > 0)
        require_towns(reading, list, radius_km);
    if (list->countries[0] && is_law)
        set_other(fc_require(reading, list->extent, FC_WEIGHT_DECISIVE, "jurisdiction-only", "%s",
                             list->countries),
                  "country", list->countries);
    else if (list->countries[0])
        set_other(fc_require(reading, list->extent, FC_WEIGHT_PLACE, "hosting-only", "%s",
                             list->countries),
                  "hosting", list->countries);
    for (size_t i = first; i < reading->requirement_count; i++) {
        struct fc_requirement *requirement = &reading->requirements[i];
        requirement->is_overseas = list->has_overseas;
        if (is_doubtful)
            fc_requirement_offer(requirement);
    }
}

void fc_places_read(struct fc_reading *reading, size_t index)
{
    struct place_list list = {.extent = {index, index}, .first_place = index};
    for (size_t at = index; at != FC_NO_PHRASE; at = next_place(reading, &list))
        add_place(reading, &list, at);
    const bool is_law = read_law_word(reading, &list);
    const bool is_near =
        fc_phrase_before(reading, index, FC_ROLE(NEAR), FC_ROLES_SMALL) != FC_NO_PHRASE &&
        !fc_phrase_is(reading, index - 1, FC_ROLE(FILLER));
    double radius_km = 0;
    if (list.town_count > 0)
        radius_km = read_radius(reading, &list);
    fc_extent_add_negation(reading, &list.extent);
    read_lead(reading, &list, is_law);
    fc_extent_add(&list.extent, fc_phrase_after(reading, list.extent.last, FC_ROLE(HOSTED), 0));

    const bool is_mixed = list.town_count > 0 && list.countries[0];
    if (list.is_too_long || (is_mixed && list.has_or) || (is_near && list.town_count == 0) ||
        (list.extent.is_negated && list.town_count > 0))
        fc_decline(reading, list.extent, FC_WEIGHT_PLACE);
    else if (list.extent.is_negated)
        require_negated(reading, &list, is_law);
    else
        require_wanted(reading, &list, is_law, radius_km);
}

/* -- the whole sentence ------------------------------------------------------------------------ */

/* Adds the countries outside the EU in which the buyer wants the data. Their law applies to it. */
static void add_wanted_countries(const struct fc_reading *reading, char countries[LIST_BYTES])
{
    for (size_t i = 0; i < reading->requirement_count; i++) {
        const struct fc_requirement *requirement = &reading->requirements[i];
        if (requirement->kind != FC_PART_REQUIREMENT || requirement->is_negated ||
            requirement->weight != FC_WEIGHT_PLACE || requirement->is_overseas)
            continue;
        for (size_t k = requirement->first; k <= requirement->last; k++) {
            const struct fc_phrase *phrase = &reading->phrases[k];
            const char *country = phrase->values[FC_ROLE_COUNTRY];
            if (phrase->roles & FC_ROLE(TOWN))
                country = phrase->town.country;
            if ((phrase->roles & FC_ROLES_PLACE) && !fc_country_is_in(country, "EU"))
                (void)add_items(countries, country);
        }
    }
}

/* A country or a law that the sentence names is stricter, and so takes the place of the EU. */
static void settle_sovereignty(struct fc_reading *reading, struct fc_requirement *wish)
{
    const struct fc_extent extent = {wish->first, wish->last, false};
    char countries[LIST_BYTES] = "EU";
    add_wanted_countries(reading, countries);
    wish->field = "jurisdiction-only";
    (void)snprintf(wish->value, sizeof wish->value, "%s", countries);
    for (size_t i = 0; i < reading->requirement_count; i++) {
        const struct fc_requirement *law = &reading->requirements[i];
        if (law != wish && law->kind == FC_PART_REQUIREMENT && strcmp(law->field, wish->field) == 0)
            memcpy(wish->value, law->value, sizeof wish->value);
    }
    if (!fc_requirement_on(reading, "hosting-only"))
        fc_require(reading, extent, FC_WEIGHT_NONE, "hosting-only", "%s", wish->value);
}

void fc_places_settle(struct fc_reading *reading, size_t unknown_count)
{
    struct fc_requirement *wish;
    for (size_t i = 0; i < reading->requirement_count && unknown_count > 0; i++)
        if (reading->requirements[i].is_overseas &&
            reading->requirements[i].kind == FC_PART_REQUIREMENT)
            fc_requirement_offer(&reading->requirements[i]);
    while ((wish = fc_requirement_on(reading, "sovereign")))
        settle_sovereignty(reading, wish);
}
