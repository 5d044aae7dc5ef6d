/* Parses sizes, prices and currencies as people write them, such as "1,5 MB" or "€ 1.200,-". */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/formats/sheet/words/local.h"
#include "store/util/ascii.h"
#include "store/util/text/words.h"

/* These phrases stand between bars, without case and accents, as fc_fold writes them. */
static const char free_of_charge[] =
    "|free|free of charge|no charge|gratis|kostenlos|kostenfrei|gebuhrenfrei|unentgeltlich|"
    "gratuit|gratuite|gratuito|gratuita|sin coste|kosteloos|bezpłatnie|bezpłatny|bezpłatne|"
    "bezplatnie|bezplatny|bezplatne|za darmo|zdarma|zadarmo|besplatno|brezplacno|ingyenes|"
    "maksuton|ilmainen|tasuta|nemokamai|bez maksas|bezmaksas|kostnadsfri|avgiftsfri|δωρεαν|"
    "безплатно|saor in aisce|b'xejn|";
static const char no_value[] =
    "|-|--|---|–|—|/|?|n/a|n.a.|n. a.|n/d|n.d.|n.c.|k.a.|k. a.|keine angabe|entfallt|n.v.t.|"
    "b/d|b.d.|brak|brak danych|neant|sans objet|no aplica|";
static const char euro[] = "|€|e|eur.|euro|euros|euroa|eurot|eura|euru|ευρω|евро|";

/* ISO 4217. */
static const char currencies[] =
    " AED AFN ALL AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BGN BHD BIF BMD BND BOB BRL BSD BTN "
    "BWP BYN BZD CAD CDF CHF CLP CNY COP CRC CUP CVE CZK DJF DKK DOP DZD EGP ERN ETB EUR FJD "
    "FKP GBP GEL GHS GIP GMD GNF GTQ GYD HKD HNL HRK HTG HUF IDR ILS INR IQD IRR ISK JMD JOD "
    "JPY KES KGS KHR KMF KPW KRW KWD KYD KZT LAK LBP LKR LRD LSL LYD MAD MDL MGA MKD MMK MNT "
    "MOP MRU MUR MVR MWK MXN MYR MZN NAD NGN NIO NOK NPR NZD OMR PAB PEN PGK PHP PKR PLN PYG "
    "QAR RON RSD RUB RWF SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SVC SYP SZL THB TJS "
    "TMT TND TOP TRY TTD TWD TZS UAH UGX USD UYU UZS VED VES VND VUV WST XAF XCD XCG XOF XPF "
    "YER ZAR ZMW ZWG ";

/* Whether the folded text is one of the phrases. It is searched for as "|text|", which takes 3 more
 * bytes with the NUL. */
static bool is_one_of(const char *phrases, struct fc_span text)
{
    char phrase[FC_LOCAL_BYTES] = "|";
    size_t len = 0;
    if (text.len < sizeof phrase - 3)
        len = fc_fold(text, phrase + 1, sizeof phrase - 3);
    memcpy(phrase + 1 + len, "|", 2);
    return !memchr(phrase + 1, '|', len) && strstr(phrases, phrase);
}

bool fc_local_is_placeholder(const char *text)
{
    return is_one_of(no_value, fc_span_str(text));
}

size_t fc_local_space_length(struct fc_span text)
{
    static const char *const spaces[] = {" ", "\u00a0", "\u202f", "\u2009"};
    if (text.len > 0 && text.data[0] < 0x80)
        return text.data[0] == ' ';
    for (size_t i = 0; i < sizeof spaces / sizeof spaces[0]; i++)
        if (fc_span_begins(text, fc_span_str(spaces[i])))
            return strlen(spaces[i]);
    return 0;
}

struct number {
    char folded[FC_LOCAL_BYTES]; /* the text without case and accents */
    char digits[FC_LOCAL_BYTES]; /* with a decimal point */
    struct fc_span unit;         /* the part of `folded` before or after the digits */
};

/* Copies the integer part to `out` without its grouping marks, and returns the text after it. In a
 * grouped number such as 1.234.567, the first group has up to three digits and no leading zero, and
 * the others have exactly three. All marks are the same, and differ from `decimal`. */
static const char *read_integer(const char *at, char decimal, char *out)
{
    size_t len = strspn(at, "0123456789");
    bool may_group = len <= 3 && at[0] != '0';
    memcpy(out, at, len);
    at += len;
    const char mark = *at;
    while (may_group && mark && *at == mark && mark != decimal && strchr(".,' ", mark) &&
           strspn(at + 1, "0123456789") == 3) {
        memcpy(out + len, at + 1, 3);
        len += 3;
        at += 4;
    }
    out[len] = '\0';
    return at;
}

/* Reads a number such as 1.50025E+03, with either decimal separator. */
static bool read_scientific(const char *text, struct number *number)
{
    const char *mark = strpbrk(text, "eE");
    double value;
    if (!mark || !fc_local_parse_number(text, &value, nullptr) || value >= 1e18 ||
        (value > 0 && value < 1e-18))
        return false;
    /* Write it out in full, with as many decimals as give FC_LOCAL_PRECISION significant digits. */
    const int decimals = value > 0 ? FC_LOCAL_PRECISION - 1 - (int)floor(log10(value)) : 0;
    (void)snprintf(number->digits, FC_LOCAL_BYTES, "%.*f", value == floor(value) ? 0 : decimals,
                   value);
    number->unit = fc_span_str("");
    return true;
}

/* Returns the length of the exponent that the folded text starts with, or 0. Beside a currency, an
 * "e" may be the euro, as in the range "5e-10e". So only "e+1" and "e-05" count, which programs
 * write and no range resembles. */
static size_t exponent_length(const char *text)
{
    const bool is_positive = strncmp(text, "e+", 2) == 0 && fc_ascii_digit((uint8_t)text[2]);
    const bool is_negative = strncmp(text, "e-0", 3) == 0 && fc_ascii_digit((uint8_t)text[3]);
    if (!is_positive && !is_negative)
        return 0;
    return 2 + strspn(text + 2, "0123456789");
}

/* Reads a number with an exponent that a unit precedes or follows, as in "2e-05 eur". `start` is
 * the first digit in `number->folded`. Returns the text after the exponent, or NULL. */
static const char *read_scientific_part(const char *start, struct number *number)
{
    char text[FC_LOCAL_BYTES];
    const size_t mantissa_len = strspn(start, "0123456789.,");
    const size_t exponent_len = exponent_length(start + mantissa_len);
    if (exponent_len == 0)
        return nullptr;
    (void)snprintf(text, sizeof text, "%.*s", (int)(mantissa_len + exponent_len), start);
    if (!read_scientific(text, number))
        return nullptr;
    return start + mantissa_len + exponent_len;
}

/* Reads a number without an exponent into `number->digits`, and returns the text after it. */
static const char *read_decimal(const char *start, char decimal, struct number *number)
{
    const char *at = read_integer(start, decimal, number->digits);
    size_t fraction = *at == decimal ? strspn(at + 1, "0123456789") : 0;
    size_t len = strlen(number->digits);
    if (fraction > 0) {
        /* It fits, because `digits` is as large as the text that they come from. */
        *(char *)mempcpy(number->digits + len, at, 1 + fraction) = '\0';
        number->digits[len] = '.';
        at += 1 + fraction;
    } else if ((*at == ',' || *at == '.') && at[1] == '-') { /* "12,-" is a round amount */
        at += 2;
    }
    return at;
}

/* Reads a number with an optional unit, which may come before or after it, but not both. */
static bool read_number(const char *text, bool decimal_comma, struct number *number)
{
    const char decimal = decimal_comma ? ',' : '.';
    char *folded = number->folded;
    if (strlen(text) >= FC_LOCAL_BYTES - 1)
        return false;
    if (read_scientific(text, number))
        return true;
    folded[fc_fold(fc_span_str(text), folded, FC_LOCAL_BYTES - 1)] = '\0';
    /* The Swiss group digits with apostrophes, which may be typographic ones. */
    for (char *quote = strstr(folded, "’"); quote; quote = strstr(folded, "’")) {
        *quote = '\'';
        memmove(quote + 1, quote + strlen("’"), strlen(quote + strlen("’")) + 1);
    }

    size_t prefix_len = strcspn(folded, "0123456789");
    if (!folded[prefix_len])
        return false;
    const char *at = read_scientific_part(folded + prefix_len, number);
    if (!at)
        at = read_decimal(folded + prefix_len, decimal, number);
    number->unit = fc_ascii_trim(prefix_len > 0 ? fc_span(folded, prefix_len) : fc_span_str(at));
    return prefix_len == 0 || !*at;
}

/* Returns 0 if the text is not a unit of size. */
static double bytes_per_unit(struct fc_span unit)
{
    enum { LAST_DECIMAL = 4 }; /* powers of 1000 come first, then those of 1024 */
    static const char *const names[] = {" b byte bytes o octets ",
                                        " kb ko kt kbyte кб ",
                                        " mb mo mt mbyte мб ",
                                        " gb go gt gbyte гб ",
                                        " tb to tt tbyte тб ",
                                        " kib ",
                                        " mib ",
                                        " gib ",
                                        " tib "};
    char word[16];
    (void)snprintf(word, sizeof word, " %.*s ", (int)unit.len, unit.data);
    for (int i = 0; i < (int)(sizeof names / sizeof names[0]); i++)
        if (strcasestr(names[i], word))
            return i <= LAST_DECIMAL ? pow(1000, i) : pow(1024, i - LAST_DECIMAL);
    return 0;
}

bool fc_local_is_size_unit(const char *text)
{
    return bytes_per_unit(fc_span_str(text)) > 0;
}

bool fc_local_parse_size(const char *text, bool decimal_comma, const char *unit,
                         char out[FC_LOCAL_BYTES])
{
    struct number number;
    if (!read_number(text, decimal_comma, &number))
        return false;
    /* Without a unit in the text, use `unit`, or bytes if that is not a unit of size. */
    double factor = number.unit.len > 0 ? bytes_per_unit(number.unit)
                                        : fmax(bytes_per_unit(fc_span_str(unit)), 1);
    const char *point = strchr(number.digits, '.');
    double bytes = round(strtod(number.digits, nullptr) * factor);
    bool is_integer = !point || strcmp(point, ".0") == 0 || strcmp(point, ".00") == 0;
    /* Refuse an unknown unit (factor 0), a fraction of a single byte (factor 1), and more than a
     * double holds exactly. */
    if (factor < 1 || (factor < 2 && !is_integer) || bytes > 9e15)
        return false;
    (void)snprintf(out, FC_LOCAL_BYTES, "%.0f", bytes);
    return true;
}

bool fc_local_parse_leading_number(const char *text, bool decimal_comma, char out[FC_LOCAL_BYTES])
{
    const char decimal = decimal_comma ? ',' : '.';
    if (!fc_ascii_digit((uint8_t)text[0]) || strlen(text) >= FC_LOCAL_BYTES)
        return false;
    const char *at = read_integer(text, decimal, out);
    const size_t len = strlen(out);
    const size_t fraction = *at == decimal ? strspn(at + 1, "0123456789") : 0;
    const char *rest = fraction > 0 ? at + 1 + fraction : at;
    memcpy(out + len, at, strlen(at) + 1);
    if (fraction > 0)
        out[len] = '.';
    return *rest != '.' && *rest != ',';
}

/* Reads a code of ISO 4217 from three bytes of folded text. */
static bool read_currency_code(const char *folded, char out[4])
{
    char code[4];
    if (strspn(folded, "abcdefghijklmnopqrstuvwxyz") != 3)
        return false;
    for (size_t i = 0; i < sizeof code; i++)
        code[i] = (char)(folded[i] & ~0x20); /* to upper case */
    if (!strstr(currencies, code))
        return false;
    memcpy(out, code, sizeof code);
    return true;
}

bool fc_local_parse_currency(struct fc_span text, char out[4])
{
    static const char *const symbols[][2] = {
        {"$", "USD"},   {"£", "GBP"},   {"zl", "PLN"},  {"zł", "PLN"},
        {"kc", "CZK"},  {"ft", "HUF"},  {"lei", "RON"}, {"лв", "BGN"},
        {"лв.", "BGN"}, {"us$", "USD"}, {"ca$", "CAD"}, {"a$", "AUD"},
        {"au$", "AUD"}, {"nz$", "NZD"}, {"hk$", "HKD"}, {"r$", "BRL"}};
    char folded[16] = "";
    size_t len = fc_fold(text, folded, sizeof folded - 1);
    folded[len] = '\0';
    if (len == 3 && read_currency_code(folded, out))
        return true;
    if (is_one_of(euro, text)) {
        memcpy(out, "EUR", 4);
        return true;
    }
    for (size_t i = 0; i < sizeof symbols / sizeof symbols[0]; i++) {
        if (folded[0] == symbols[i][0][0] && strcmp(folded, symbols[i][0]) == 0) {
            memcpy(out, symbols[i][1], 4);
            return true;
        }
    }
    return false;
}

bool fc_local_parse_price(const char *text, bool decimal_comma, char out[FC_LOCAL_BYTES],
                          char currency[4])
{
    struct number number;
    const char *dash = strchr(text, '-');
    const bool has_digits = strpbrk(text, "0123456789") != nullptr;
    currency[0] = '\0';
    if (!has_digits && is_one_of(free_of_charge, fc_span_str(text))) {
        text = "0";
    } else if (dash && !has_digits && !fc_local_is_placeholder(text)) {
        /* Excel's accounting format writes zero as "-   €". */
        (void)snprintf(out, FC_LOCAL_BYTES, "%.*s0%s", (int)(dash - text), text, dash + 1);
        text = out;
    }
    if (!read_number(text, decimal_comma, &number) ||
        (number.unit.len > 0 && !fc_local_parse_currency(number.unit, currency)))
        return false;

    /* Drop the fraction's trailing zeros, and then a trailing point. */
    size_t len = strlen(number.digits);
    while (memchr(number.digits, '.', len) && strchr("0.", number.digits[len - 1]))
        len--;
    *(char *)mempcpy(out, number.digits, len) = '\0';
    return true;
}
