#include "node/formats/sheet/words/site_text.h"

#include "node/formats/sheet/words/country_names.h"
#include "node/formats/sheet/words/partial_match.h"
#include "node/formats/sheet/words/service_words.h"
#include "store/model/codes/gazetteer.h"
#include "store/model/codes/towns.h"
#include "store/model/document/country.h"
#include "store/util/ascii.h"

enum { TOWN_BYTES = 60, TOWN_WORDS = 4 };

/* The countries' codes that are also those of a US state or a Canadian province. */
static bool is_state_code(const char *code)
{
    static const char states[] =
        "AL AR AZ CA CO DE GA ID IL IN KY LA MA MD ME MN MO MS MT NC NE NL "
        "NU PA PE SC SD SK TN VA YT";
    return strlen(code) == 2 && strstr(states, code);
}

/* Where places of one name are listed. */
struct listing {
    const char *country;
    bool is_there, is_elsewhere;
};

static void note_country(struct listing *listing, const char *country)
{
    if (country && strcmp(country, listing->country) == 0)
        listing->is_there = true;
    else if (country)
        listing->is_elsewhere = true;
}

static void note_place(void *listing, const struct fc_gazetteer_place *place)
{
    note_country(listing, place->country);
}

static struct listing find_town(struct fc_span town, const char *country)
{
    struct listing listing = {.country = country};
    if (town.len == 0 || town.len > TOWN_BYTES || memchr(town.data, ':', town.len))
        return listing;
    note_country(&listing, fc_town_find(town, country).country);
    note_country(&listing, fc_town_find(town, nullptr).country);
    fc_gazetteer_each_match(town, note_place, &listing);
    return listing;
}

/* Whether a word means another place, or joins two places. */
static bool is_other_place(struct fc_span word, const char *country)
{
    const bool may_be_country = word.len > 2 || fc_span_is_made_of(word, FC_ASCII_UPPER);
    const struct listing listing = find_town(word, country);
    return (may_be_country && fc_sheet_find_country(word)) || listing.is_there ||
           listing.is_elsewhere || fc_service_word_is_and(word);
}

/* Whether a text that is not listed can be the name of one town, and of nothing more. */
static bool looks_like_town(struct fc_span text, const char *country)
{
    size_t words = 0;
    if (text.len == 0 || text.len > TOWN_BYTES || fc_sheet_from_first_sign(text).len > 0 ||
        fc_country_find_by_name(text) || fc_sheet_find_country(text) ||
        !(fc_ascii_upper(text.data[0]) || text.data[0] >= 0x80))
        return false;
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] < 0x80 && !fc_ascii_letter(text.data[i]) && !strchr(" -'.", text.data[i]))
            return false;
    for (struct fc_span rest = text; rest.len > 0;) {
        const struct fc_span word = fc_span_take(&rest, ' ');
        const bool ends_in_lower_case =
            rest.len == 0 && word.len > 0 && word.data[0] >= 'a' && word.data[0] <= 'z';
        if (++words > TOWN_WORDS || word.len == 0 || ends_in_lower_case ||
            is_other_place(word, country))
            return false;
    }
    return true;
}

/* Returns the site if the town is listed in the country, or else may be an unlisted one. */
static struct fc_sheet_site site_in(struct fc_span town, const char *country, bool takes_unlisted)
{
    if (!country || strcmp(country, "EU") == 0 || strcmp(country, "EEA") == 0)
        return (struct fc_sheet_site){};
    const struct listing listing = find_town(town, country);
    if (listing.is_there ||
        (takes_unlisted && !listing.is_elsewhere && looks_like_town(town, country)))
        return (struct fc_sheet_site){country, town};
    return (struct fc_sheet_site){};
}

/* Reads "NAME (INSIDE)". */
static struct fc_sheet_site read_brackets(struct fc_span name, struct fc_span inside)
{
    const char *outer = fc_sheet_find_country(name), *inner = fc_sheet_find_country(inside);
    if (outer && inner && strcmp(outer, inner) == 0)
        return (struct fc_sheet_site){.country = outer};
    if (outer)
        return site_in(inside, outer, false);
    /* Three letters are usually a site's code, but they are how an export avoids a state's. */
    if (!inner && inside.len == 3 && fc_span_is_made_of(inside, FC_ASCII_UPPER)) {
        inner = fc_country_find(inside);
        return site_in(name, inner && is_state_code(inner) ? inner : nullptr, true);
    }
    return site_in(name, inner, !inner || inside.len > 2 || !is_state_code(inner));
}

static struct fc_sheet_site parse_site(struct fc_span text)
{
    const struct fc_sheet_site plain = {.country = fc_sheet_find_country(text)};
    if (plain.country || text.len == 0)
        return plain;
    const bool has_brackets = fc_span_ends(text, ")");
    const uint8_t *mark = memrchr(text.data, has_brackets ? '(' : ',', text.len);
    if (!mark)
        return plain;
    const struct fc_span before = fc_ascii_strip(fc_span(text.data, (size_t)(mark - text.data)));
    const struct fc_span after = fc_span_from(text, (size_t)(mark - text.data) + 1);
    if (has_brackets)
        return read_brackets(before, fc_ascii_strip(fc_span(after.data, after.len - 1)));
    /* Before a comma, an unlisted name may as well be another site: "Ashburn, Germany". */
    return site_in(before, fc_sheet_find_country(fc_ascii_strip(after)), false);
}

/* A sheet names a few sites in thousands of rows, and parsing one searches all lists of places. So
 * each thread remembers the last results, whose towns point into the remembered text. */
enum { RECENT_SITES = 32, RECENT_SITE_BYTES = 48 };
static thread_local struct recent_site {
    uint8_t text[RECENT_SITE_BYTES];
    size_t len; /* 0 if the slot is free */
    struct fc_sheet_site site;
} recent_sites[RECENT_SITES];
static thread_local size_t oldest_site;

static const struct recent_site *recall_or_parse(struct fc_span text)
{
    for (size_t i = 0; i < RECENT_SITES; i++)
        if (fc_span_eq(text, fc_span(recent_sites[i].text, recent_sites[i].len)))
            return &recent_sites[i];
    struct recent_site *slot = &recent_sites[oldest_site];
    oldest_site = (oldest_site + 1) % RECENT_SITES;
    memcpy(slot->text, text.data, text.len);
    slot->len = text.len;
    slot->site = parse_site(fc_span(slot->text, slot->len));
    return slot;
}

struct fc_sheet_site fc_sheet_read_site(struct fc_span text)
{
    if (text.len == 0 || text.len > RECENT_SITE_BYTES)
        return parse_site(text);
    const struct recent_site *slot = recall_or_parse(text);
    struct fc_sheet_site site = slot->site;
    if (site.town.data)
        site.town.data = text.data + (site.town.data - slot->text);
    return site;
}

bool fc_sheet_names_place(struct fc_span text)
{
    struct fc_span rest = text, inside;
    while (fc_sheet_next_brackets(&rest, &inside))
        if (fc_sheet_find_country(inside))
            return true;
    /* Short names such as "S" or "XL" are sizes, even if they are also a country's code. */
    return text.len > 3 && (fc_sheet_read_site(text).country || find_town(text, "").is_elsewhere);
}

const char *fc_sheet_code_after_town(struct fc_span town, const char *country)
{
    const bool is_ambiguous = is_state_code(country) && !find_town(town, country).is_there;
    const char *alpha3 = is_ambiguous ? fc_country_alpha3(country) : nullptr;
    return alpha3 ? alpha3 : country;
}
