#include "tests/bench/catalogue.h"

#include <math.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "tests/support/rng.h"

enum { LANGUAGES = 6, RANKS = 60000, PROVIDERS = 2000 };

static const char *const codes[LANGUAGES] = {"en", "de", "fr", "it", "es", "nl"};
static const char *const syllables[LANGUAGES][20] = {
    {"sto",  "ra", "ge",   "clo", "ud", "ser", "ver", "da",  "ta", "net",
     "work", "li", "ness", "com", "pu", "ter", "sys", "tem", "fa", "st"},
    {"spei", "cher", "ge",   "sund", "heit", "da", "ten",  "dienst", "über", "tra",
     "gung", "netz", "werk", "wol",  "ke",   "si", "cher", "prü",    "fung", "ein"},
    {"san", "té",   "don", "née", "ser", "vice", "ré",   "seau", "hé",  "ber",
     "ge",  "ment", "nua", "ge",  "cal", "cul",  "stoc", "ka",   "ger", "ou"},
    {"ser", "vi", "zio", "da",  "ti", "re", "te", "sa", "lu",  "te",
     "nu",  "vo", "la",  "cal", "co", "lo", "me", "mo", "ria", "si"},
    {"ser", "vi", "cio", "da",   "tos", "red", "sa",  "lud", "nu", "be",
     "al",  "ma", "cén", "ción", "re",  "gis", "tro", "mo",  "ne", "da"},
    {"dienst", "ge",   "zond", "heid", "ge",     "ge", "vens", "op", "slag", "net",
     "werk",   "wolk", "re",   "ken",  "kracht", "be", "vei",  "li", "ging", "uit"},
};
static const char *const countries[] = {"FR", "DE", "IT", "ES", "NL", "BE", "PL",
                                        "FI", "PT", "AT", "IE", "SE", "DK", "GR"};
static const char *const labels[] = {"SC",       "L1", "L2",          "L3",
                                     "ISO27001", "C5", "SecNumCloud", "EUCS"};

/* 0..count-1, n times as often as n times as far down. */
static uint32_t zipf(uint64_t *state, uint32_t count)
{
    double u = (double)(test_rng(state) >> 11) / 9007199254740992.0;
    uint32_t rank = (uint32_t)(exp(u * log((double)count + 1)) - 1);
    return rank < count ? rank : count - 1;
}

__attribute__((format(printf, 2, 3))) static void say(struct fc_buf *out, const char *format, ...)
{
    char text[512];
    va_list list;
    va_start(list, format);
    int len = vsnprintf(text, sizeof text, format, list);
    va_end(list);
    fc_buf_append(out, text, (size_t)len);
}

void catalogue_word(unsigned language, uint32_t rank, char out[32])
{
    const char *const *list = syllables[language % LANGUAGES];
    char *to = out;
    rank += 20;
    for (; rank > 0 && to - out < 24; rank /= 20)
        to = stpcpy(to, list[rank % 20]);
}

void catalogue_key(uint64_t number, struct fc_buf *out)
{
    say(out, "https://p%u.example/o/%07x", (unsigned)(number * 2654435761u % PROVIDERS),
        (unsigned)number);
}

static void prose(struct fc_buf *out, uint64_t *state, unsigned language, unsigned count,
                  const char *between)
{
    char word[32];
    for (unsigned i = 0; i < count; i++) {
        catalogue_word(language, zipf(state, RANKS), word);
        say(out, "%s%s", i ? between : "", word);
    }
}

void catalogue_write(uint64_t number, uint32_t revision, struct fc_buf *out)
{
    uint64_t state = number * 1000003 + revision * 77;
    unsigned language = zipf(&state, LANGUAGES), provider = zipf(&state, PROVIDERS);
    say(out, "{\"@context\":[\"https://www.w3.org/ns/credentials/v2\","
             "\"https://w3id.org/gaia-x/2511#\"],\"id\":\"");
    catalogue_key(number, out);
    say(out,
        "\",\"type\":[\"VerifiableCredential\",\"gx:ServiceOffering\"],\"issuer\":"
        "\"did:web:p%u.example\",\"validFrom\":\"20%02u-%02u-%02uT10:00:00Z\",\"validUntil\":"
        "\"20%02u-%02u-28T23:59:59Z\",\"credentialSubject\":{\"id\":\"",
        provider, 24 + (unsigned)(test_rng(&state) % 3), 1 + (unsigned)(test_rng(&state) % 12),
        1 + (unsigned)(test_rng(&state) % 28), 27 + (unsigned)(test_rng(&state) % 3),
        1 + (unsigned)(test_rng(&state) % 12));
    catalogue_key(number, out);
    say(out,
        "#cs\",\"type\":\"gx:ServiceOffering\",\"gx:providedBy\":{\"id\":"
        "\"https://p%u.example/participant.json#cs\"},\"gx:name\":\"",
        provider);
    prose(out, &state, language, 2 + (unsigned)(test_rng(&state) % 3), " ");
    say(out, "\",\"gx:keyword\":[\"");
    prose(out, &state, language, 2 + (unsigned)(test_rng(&state) % 4), "\",\"");
    say(out, "\"],\"dcat:theme\":\"theme-%u\",\"gx:labelLevel\":\"%s\",\"dct:language\":\"%s\",",
        zipf(&state, 40), labels[zipf(&state, 8)], codes[language]);
    say(out,
        "\"gx:serviceOfferingTermsAndConditions\":{\"type\":\"gx:TermsAndConditions\",\"gx:url\":"
        "\"https://legal.p%u.example/%u\",\"gx:hash\":\"%016llx%016llx\"},"
        "\"gx:legalAddress\":{\"type\":\"gx:Address\",\"gx:countryCode\":\"%s\"},"
        "\"gx:description\":{\"@language\":\"%s\",\"@value\":\"",
        provider, (unsigned)(test_rng(&state) % 9), (unsigned long long)test_rng(&state),
        (unsigned long long)test_rng(&state), countries[zipf(&state, 14)], codes[language]);
    if (test_rng(&state) % 10 != 0)
        say(out, "%s ", CATALOGUE_COMMON);
    prose(out, &state, language, 40 + (unsigned)(test_rng(&state) % 100), " ");
    say(out, ".\"}}}");
}

void catalogue_write_dataset(uint64_t number, uint32_t revision, struct fc_buf *out)
{
    static const char *const licenses[] = {"by/4.0", "by/3.0", "by-sa/4.0", "by-nc/4.0"};
    static const char *const formats[] = {"CSV", "JSON", "PDF", "XLSX", "XML", "WMS"};
    uint64_t state = number * 1000003 + revision * 77;
    unsigned r[8];
    for (size_t i = 0; i < sizeof r / sizeof r[0]; i++)
        r[i] = (unsigned)(test_rng(&state) % 1000000);
    unsigned license = zipf(&state, 4), format = zipf(&state, 6);
    say(out, "{\"@context\":{\"@vocab\":\"https://schema.org/\"},\"@type\":\"Dataset\",\"@id\":\"");
    catalogue_key(number, out);
    say(out,
        "\",\"name\":\"Table\",\"license\":\"https://creativecommons.org/licenses/%s/"
        "\",\"encodingFormat\":\"%s\",",
        licenses[license], formats[format]);
    say(out, "\"dateModified\":\"%u-%02u-%02uT%02u:00:00Z\",\"temporalCoverage\":\"%u/%u\",",
        2010 + r[0] % 16, 1 + r[1] % 12, 1 + r[2] % 28, r[2] % 23, 1990 + r[3] % 30,
        1990 + r[3] % 30 + r[4] % 5);
    say(out, "\"spatialCoverage\":{\"name\":\"Town %u\",\"geo\":{\"box\":\"%u %u %u %u\"}},",
        r[5] % 2000, 36 + r[5] % 30, r[6] % 30, 37 + r[5] % 30, 1 + r[6] % 30);
    say(out, "\"offers\":{\"price\":\"%u\",\"priceCurrency\":\"EUR\"}}", r[7] % 500);
}
