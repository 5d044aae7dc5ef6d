/* Parses dates such as "1. März 2026" or "03/01/26 2:30 pm". Text that is not ISO 8601 is split
 * into numbers, a month's name and a time, which are then arranged as an ISO date and validated. */
#include <stdio.h>
#include <stdlib.h>

#include "node/formats/sheet/words/local.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/date.h"
#include "store/util/text/words.h"

enum { MONTHS = 12 };

/* The months' names and abbreviations from the Unicode CLDR, without case and accents. */
static const char *const months[MONTHS] = {
    " ean eanair ene enero gen gennaio ian ianuarie jaan jaanuar jan janeiro jannar janner januar "
    "januara januari january janv janvaris janvier led leden ledna sausio sausis sty styczen "
    "stycznia tammi tammikuu tammikuuta ιαν ιανουαριου януари ",
    " feabh feabhra feb febbraio febr febrero februar februara februari februarie februaris "
    "february fev fevereiro fevr fevrier fra frar helmi helmikuu helmikuuta lut lutego luty uno "
    "unor unora vasario vasaris veebr veebruar φεβ φεβρουαριου февруари ",
    " bre brezen brezna kovas kovo maalis maaliskuu maaliskuuta maart mar marc marca march marcius "
    "marco marec mars marta martie marts marz marzec marzo marzu mrt mrz μαρ μαρτιου март ",
    " abr abril aib aibrean apr april aprila aprile aprilie aprilis aprill avr avril balandis "
    "balandzio dub duben dubna huhti huhtikuu huhtikuuta kwi kwiecien kwietnia απρ απριλιου април ",
    " beal bealtaine geguze geguzes kve kveten kvetna mag maggio mai maijs maio maj maja majus may "
    "mayo mei mej mejju touko toukokuu toukokuuta μαι μαιου маи ",
    " birzelio birzelis cerven cervna cvn cze czerwca czerwiec giu giugno gun gunju iun iunie juin "
    "jun juna june junho juni junij junijs junio junius juuni kesa kesakuu kesakuuta meith "
    "meitheamh ιουν ιουνιου юни ",
    " cervence cervenec cvc heina heinakuu heinakuuta iuil iul iulie juil juillet jul jula julho "
    "juli julij julijs julio julius july juuli liepa liepos lip lipca lipiec lug luglio lul lulju "
    "ιουλ ιουλιου юли ",
    " ago agosto aout aug august augusta augusti augusts augustus augusztus avg avgust aww awwissu "
    "elo elokuu elokuuta lun lunasa rugpjucio rugpjutis sie sierpien sierpnia srp srpen srpna αυγ "
    "αυγουστου август ",
    " mfomh rugsejis rugsejo sep sept september septembra septembre septembrie septembris "
    "septiembre set setembro settembre settembru syys syyskuu syyskuuta szept szeptember wrz "
    "wrzesien wrzesnia zar zari σεπ σεπτεμβριου септември ",
    " dfomh loka lokakuu lokakuuta oct october octobre octombrie octubre okt oktober oktobra "
    "oktobris oktoober ott ottobre ottubru out outubro paz pazdziernik pazdziernika rij rijen "
    "rijna spalio spalis οκτ οκτωβριου октомври ",
    " lapkricio lapkritis lis listopad listopada listopadu marras marraskuu marraskuuta noiembrie "
    "nov november novembra novembre novembris novembro novembru noviembre samh samhain νοε "
    "νοεμβριου ноември ",
    " dec december decembra decembre decembrie decembris dets detsember dez dezember dezembro dic "
    "dicembre dicembru diciembre gru grudnia grudzien gruodis gruodzio joulu joulukuu joulukuuta "
    "noll nollaig pro prosince prosinec δεκ δεκεμβριου декември "};

/* Some of these are other months in Polish and Czech. */
static const char *const croatian_months[MONTHS] = {
    " sij sijecanj sijecnja ",  " velj veljaca veljace ",  " ozu ozujak ozujka ",
    " tra travanj travnja ",    " svi svibanj svibnja ",   " lip lipanj lipnja ",
    " srp srpanj srpnja ",      " kol kolovoz kolovoza ",  " ruj rujan rujna ",
    " lis listopad listopada ", " stu studeni studenoga ", " pro prosinac prosinca "};

/* Words that may appear in a date, and are ignored. */
static const char fillers[] =
    " de del of the st nd rd th er r roku g gada m d г година godine ta t den uhr kl ";

struct date_parts {
    unsigned numbers[3], digits[3], count; /* the numbers in order, and the length of each */
    unsigned month;                        /* from 1 if the text names a month, else 0 */
    char separator;                        /* after the first number */
    bool has_time;
    unsigned hour, minute, second;
};

/* Returns the month, from 1, that has `word` as a name, or 0. The word must be between spaces. */
static unsigned month_in(const char *const names[MONTHS], const char *word)
{
    for (unsigned i = 0; i < MONTHS; i++)
        if (strstr(names[i], word))
            return i + 1;
    return 0;
}

/* Reads a month's name, "am", "pm" or a filler, and advances `*at`. Returns false for any other
 * word, an ambiguous month or a second one. */
static bool read_word(const char **at, const char *language, struct date_parts *parts)
{
    char word[FC_LOCAL_BYTES + 3];
    int len = 0;
    while (fc_ascii_letter((uint8_t)(*at)[len]) || (uint8_t)(*at)[len] >= 0x80)
        len++;
    (void)snprintf(word, sizeof word, " %.*s ", len, *at);
    *at += len;

    if (parts->has_time && (strcmp(word, " am ") == 0 || strcmp(word, " pm ") == 0)) {
        bool valid = parts->hour <= 12;
        parts->hour = parts->hour % 12 + (word[1] == 'p' ? 12 : 0);
        return valid;
    }

    unsigned month = month_in(months, word), croatian = month_in(croatian_months, word);
    if (!month && !croatian)
        return len > 0 && strstr(fillers, word);
    if (parts->month)
        return false;
    /* A name that is in both tables, such as "listopad" (October in Croatian, November in Polish
     * and Czech), is accepted only if the sheet is in one of these languages. */
    if (croatian && (!month || strcmp(language, "hr") == 0))
        parts->month = croatian;
    else if (!croatian || strcmp(language, "pl") == 0 || strcmp(language, "cs") == 0)
        parts->month = month;
    return parts->month != 0;
}

/* Reads a time of day, or a number of one, two or four digits, and advances `*at`. */
static bool read_number(const char **at, struct date_parts *parts)
{
    char *end;
    unsigned long number = strtoul(*at, &end, 10);
    size_t digits = (size_t)(end - *at);
    if (*end == ':' && !parts->has_time && digits <= 2 && strspn(end + 1, "0123456789") == 2) {
        parts->has_time = true;
        parts->hour = (unsigned)number;
        parts->minute = (unsigned)strtoul(end + 1, &end, 10);
        if (*end == ':' && strspn(end + 1, "0123456789") == 2)
            parts->second = (unsigned)strtoul(end + 1, &end, 10);
        *at = end;
        return true;
    }

    if (parts->count == 3 || digits > 4 || digits == 3)
        return false;
    if (parts->count == 0)
        parts->separator = *end;
    parts->numbers[parts->count] = (unsigned)number;
    parts->digits[parts->count++] = (unsigned)digits;
    *at = end;
    return true;
}

static bool read_parts(const char *text, const char *language, struct date_parts *parts)
{
    char folded[FC_LOCAL_BYTES];
    folded[fc_fold(fc_span_str(text), folded, sizeof folded - 1)] = '\0';
    bool valid = true;
    for (const char *at = folded; valid && *at;)
        if (strchr(" ./-,'", *at))
            at++;
        else if (fc_ascii_digit((uint8_t)*at))
            valid = read_number(&at, parts);
        else
            valid = read_word(&at, language, parts);
    return valid;
}

enum { YEAR, MONTH, DAY };

/* Orders the parts as year, month and day. Returns 3 for a full date, 2 for one without a day, and
 * 0 if the parts are not a date. */
static unsigned order_date_parts(const struct date_parts *parts, bool month_first, unsigned date[3])
{
    const unsigned count = parts->month ? parts->count + 1 : parts->count;
    if (parts->count == 0 || count < 2 || count > 3)
        return 0;

    /* The year is first if that number has four digits, and otherwise last. A two-digit year is
     * accepted only in a full date, and not in one like 24-02-01, where it could be at either
     * end. */
    const bool year_first = parts->digits[0] == 4;
    const unsigned year_index = year_first ? 0 : parts->count - 1;
    const unsigned year_digits = parts->digits[year_index];
    const bool may_start_with_year = !parts->month && parts->separator == '-';
    date[YEAR] = parts->numbers[year_index];
    if (year_digits == 2 && count == 3 && !may_start_with_year)
        date[YEAR] += date[YEAR] < 69 ? 2000 : 1900; /* as POSIX does */
    else if (year_digits != 4)
        return 0;

    /* `rest` has the numbers other than the year. With dots, as in 01.02.2024, the month is never
     * first. */
    const unsigned *rest = year_first ? parts->numbers + 1 : parts->numbers;
    if (count == 2) {
        date[MONTH] = parts->month ? parts->month : rest[0];
        date[DAY] = 1;
    } else if (parts->month) {
        date[MONTH] = parts->month;
        date[DAY] = rest[0];
    } else {
        const bool day_first = !year_first && (!month_first || parts->separator == '.');
        date[MONTH] = day_first ? rest[1] : rest[0];
        date[DAY] = day_first ? rest[0] : rest[1];
    }
    return count;
}

/* Writes an ISO 8601 date in XML Schema's form. Returns false if it is invalid. */
static bool normalise_iso(const char *text, char out[FC_LOCAL_BYTES])
{
    struct fc_date date;
    if (!fc_date_parse(fc_span_str(text), FC_DATE_ISO8601, &date) || date.fraction.len > 10)
        return false;
    int len =
        snprintf(out, FC_LOCAL_BYTES, "%04u-%02u-%02uT%02u:%02u:%02u%.*s", date.year, date.month,
                 date.day, date.hour, date.minute, date.second, (int)date.fraction.len,
                 date.fraction.len ? (const char *)date.fraction.data : "");
    /* The precision is 0 for a year, 1 for a month and 2 for a day, and each step adds "-NN" to the
     * year's four digits. */
    if (date.precision != FC_DATE_TIME)
        out[4 + 3 * date.precision] = '\0'; /* cut after the year, month or day */
    else if (date.zone == 'Z')
        (void)snprintf(out + len, FC_LOCAL_BYTES - (size_t)len, "Z");
    else if (date.zone)
        (void)snprintf(out + len, FC_LOCAL_BYTES - (size_t)len, "%c%02u:%02u", date.zone,
                       date.zone_hours, date.zone_minutes);
    else if (strcmp(out + strlen("2026-03-01"), "T00:00:00") == 0)
        out[strlen("2026-03-01")] = '\0'; /* a date cell cannot tell midnight from no time */
    return true;
}

bool fc_local_parse_date(const char *text, bool month_first, const char *language,
                         char out[FC_LOCAL_BYTES])
{
    struct date_parts parts = {};
    unsigned date[3];
    char iso[2 * FC_LOCAL_BYTES];
    if (strlen(text) >= FC_LOCAL_BYTES - 1)
        return false;
    memcpy(iso, text, strlen(text) + 1);
    char *comma = strchr(iso, ',');
    if (comma == iso + strlen("2026-03-01T12:00:00")) /* before the fraction of a second */
        *comma = '.';
    if (normalise_iso(iso, out))
        return true;

    if (!read_parts(text, language, &parts))
        return false;
    unsigned count = order_date_parts(&parts, month_first, date);
    if (count == 0 || (count == 2 && parts.has_time) || date[MONTH] > MONTHS)
        return false;
    (void)snprintf(iso, sizeof iso, "%04u-%02u-%02uT%02u:%02u:%02u", date[YEAR], date[MONTH],
                   date[DAY], parts.hour, parts.minute, parts.second);
    if (count == 2)
        iso[strlen("2026-03")] = '\0';
    return normalise_iso(iso, out);
}

const char *fc_local_date_type(const char *date)
{
    size_t len = strlen(date);
    if (len == strlen("2026"))
        return FC_XSD "gYear";
    if (len == strlen("2026-03"))
        return FC_XSD "gYearMonth";
    if (len == strlen("2026-03-01"))
        return FC_XSD "date";
    return FC_XSD "dateTime";
}
