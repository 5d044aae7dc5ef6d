/* Local numbers, sizes and prices. */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/formats/sheet/local.h"
#include "store/base/ascii.h"
#include "store/text/words.h"

/* Folded phrases, each between bars. */
static const char free_of_charge[] =
    "|free|free of charge|no charge|gratis|kostenlos|kostenfrei|gebuhrenfrei|unentgeltlich|"
    "gratuit|gratuite|gratuito|gratuita|sin coste|kosteloos|bezpłatnie|bezpłatny|bezpłatne|"
    "bezplatnie|bezplatny|bezplatne|za darmo|zdarma|zadarmo|besplatno|brezplacno|ingyenes|"
    "maksuton|ilmainen|tasuta|nemokamai|bez maksas|bezmaksas|kostnadsfri|avgiftsfri|δωρεαν|"
    "безплатно|saor in aisce|b'xejn|";
static const char nothing[] =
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

static bool is_one_of(const char *phrases, struct fc_span text)
{
    char phrase[FC_LOCAL_BYTES] = "|";
    size_t len = text.len < sizeof phrase - 3 ? fc_fold(text, phrase + 1, sizeof phrase - 3) : 0;
    memcpy(phrase + 1 + len, "|", 2);
    return !memchr(phrase + 1, '|', len) && strstr(phrases, phrase);
}

bool fc_local_is_nothing(const char *text)
{
    return is_one_of(nothing, fc_span_str(text));
}

struct number {
    char folded[FC_LOCAL_BYTES];
    char digits[FC_LOCAL_BYTES]; /* with a decimal point */
    struct fc_span unit;         /* what comes before or after it */
};

/* Copies digits that are either not grouped, or grouped in threes. Returns what follows. */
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

static bool read_number(const char *text, bool decimal_comma, struct number *number)
{
    const char decimal = decimal_comma ? ',' : '.';
    char *folded = number->folded;
    if (strlen(text) >= FC_LOCAL_BYTES - 1)
        return false;
    folded[fc_fold(fc_span_str(text), folded, FC_LOCAL_BYTES - 1)] = '\0';
    for (char *quote; (quote = strstr(folded, "’"));) { /* Swiss grouping */
        *quote = '\'';
        memmove(quote + 1, quote + strlen("’"), strlen(quote + strlen("’")) + 1);
    }
    size_t before = strcspn(folded, "0123456789");
    if (!folded[before])
        return false;
    const char *at = read_integer(folded + before, decimal, number->digits);
    size_t fraction = *at == decimal ? strspn(at + 1, "0123456789") : 0;
    size_t len = strlen(number->digits);
    if (fraction > 0) {
        (void)snprintf(number->digits + len, FC_LOCAL_BYTES - len, ".%.*s", (int)fraction, at + 1);
        at += 1 + fraction;
    } else if ((*at == ',' || *at == '.') && at[1] == '-') {
        at += 2;
    }
    number->unit = fc_ascii_trim(before > 0 ? fc_span(folded, before) : fc_span_str(at));
    return before == 0 || !*at;
}

/* 0: it is no unit of size. */
static double factor_of(struct fc_span unit)
{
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
            return i <= 4 ? pow(1000, i) : pow(1024, i - 4);
    return 0;
}

bool fc_local_is_size_unit(const char *text)
{
    return factor_of(fc_span_str(text)) > 0;
}

bool fc_local_bytes(const char *text, bool decimal_comma, const char *unit,
                    char out[FC_LOCAL_BYTES])
{
    struct number number;
    if (!read_number(text, decimal_comma, &number))
        return false;
    double factor =
        number.unit.len > 0 ? factor_of(number.unit) : fmax(factor_of(fc_span_str(unit)), 1);
    const char *point = strchr(number.digits, '.');
    double bytes = round(strtod(number.digits, NULL) * factor);
    bool whole = !point || strcmp(point, ".0") == 0 || strcmp(point, ".00") == 0;
    if (factor < 1 || (factor < 2 && !whole) || bytes > 9e15)
        return false;
    (void)snprintf(out, FC_LOCAL_BYTES, "%.0f", bytes);
    return true;
}

bool fc_local_currency(struct fc_span text, char out[4])
{
    static const char *const symbols[][2] = {{"$", "USD"},   {"£", "GBP"},  {"zl", "PLN"},
                                             {"zł", "PLN"},  {"kc", "CZK"}, {"ft", "HUF"},
                                             {"lei", "RON"}, {"лв", "BGN"}, {"лв.", "BGN"}};
    char folded[16] = "";
    size_t len = fc_fold(text, folded, sizeof folded - 1);
    folded[len] = '\0';
    if (is_one_of(euro, text)) {
        memcpy(out, "EUR", 4);
        return true;
    }
    for (size_t i = 0; i < sizeof symbols / sizeof symbols[0]; i++) {
        if (strcmp(folded, symbols[i][0]) == 0) {
            memcpy(out, symbols[i][1], 4);
            return true;
        }
    }
    if (len != 3 || strspn(folded, "abcdefghijklmnopqrstuvwxyz") != 3 ||
        !strcasestr(currencies, folded))
        return false;
    for (size_t i = 0; i < 4; i++)
        out[i] = (char)(folded[i] & ~0x20);
    return true;
}

bool fc_local_price(const char *text, bool decimal_comma, char out[FC_LOCAL_BYTES],
                    char currency[4])
{
    struct number number;
    currency[0] = '\0';
    if (is_one_of(free_of_charge, fc_span_str(text)))
        text = "0";
    if (!read_number(text, decimal_comma, &number) ||
        (number.unit.len > 0 && !fc_local_currency(number.unit, currency)))
        return false;
    size_t len = strlen(number.digits);
    while (memchr(number.digits, '.', len) && strchr("0.", number.digits[len - 1]))
        len--;
    (void)snprintf(out, FC_LOCAL_BYTES, "%.*s", (int)len, number.digits);
    return true;
}
