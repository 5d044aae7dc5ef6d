#include "store/util/text/html.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "store/util/ascii.h"
#include "store/util/text/words.h"

/* -- character references ---------------------------------------------------------------------- */

enum { NAME_MAX_LEN = 8 }; /* of a character reference */

struct reference {
    char name[NAME_MAX_LEN + 1];
    uint16_t code_point;
};

static const struct reference references[] = {
    /* in byte order */
    {"AElig", 0xc6},     {"Aacute", 0xc1},   {"Acirc", 0xc2},     {"Agrave", 0xc0},
    {"Alpha", 0x391},    {"Aring", 0xc5},    {"Atilde", 0xc3},    {"Auml", 0xc4},
    {"Beta", 0x392},     {"Ccedil", 0xc7},   {"Chi", 0x3a7},      {"Dagger", 0x2021},
    {"Delta", 0x394},    {"ETH", 0xd0},      {"Eacute", 0xc9},    {"Ecirc", 0xca},
    {"Egrave", 0xc8},    {"Epsilon", 0x395}, {"Eta", 0x397},      {"Euml", 0xcb},
    {"Gamma", 0x393},    {"Iacute", 0xcd},   {"Icirc", 0xce},     {"Igrave", 0xcc},
    {"Iota", 0x399},     {"Iuml", 0xcf},     {"Kappa", 0x39a},    {"Lambda", 0x39b},
    {"Mu", 0x39c},       {"Ntilde", 0xd1},   {"Nu", 0x39d},       {"OElig", 0x152},
    {"Oacute", 0xd3},    {"Ocirc", 0xd4},    {"Ograve", 0xd2},    {"Omega", 0x3a9},
    {"Omicron", 0x39f},  {"Oslash", 0xd8},   {"Otilde", 0xd5},    {"Ouml", 0xd6},
    {"Phi", 0x3a6},      {"Pi", 0x3a0},      {"Prime", 0x2033},   {"Psi", 0x3a8},
    {"Rho", 0x3a1},      {"Scaron", 0x160},  {"Sigma", 0x3a3},    {"THORN", 0xde},
    {"Tau", 0x3a4},      {"Theta", 0x398},   {"Uacute", 0xda},    {"Ucirc", 0xdb},
    {"Ugrave", 0xd9},    {"Upsilon", 0x3a5}, {"Uuml", 0xdc},      {"Xi", 0x39e},
    {"Yacute", 0xdd},    {"Yuml", 0x178},    {"Zeta", 0x396},     {"aacute", 0xe1},
    {"acirc", 0xe2},     {"acute", 0xb4},    {"aelig", 0xe6},     {"agrave", 0xe0},
    {"alefsym", 0x2135}, {"alpha", 0x3b1},   {"amp", 0x26},       {"and", 0x2227},
    {"ang", 0x2220},     {"apos", 0x27},     {"aring", 0xe5},     {"asymp", 0x2248},
    {"atilde", 0xe3},    {"auml", 0xe4},     {"bdquo", 0x201e},   {"beta", 0x3b2},
    {"brvbar", 0xa6},    {"bull", 0x2022},   {"cap", 0x2229},     {"ccedil", 0xe7},
    {"cedil", 0xb8},     {"cent", 0xa2},     {"chi", 0x3c7},      {"circ", 0x2c6},
    {"clubs", 0x2663},   {"cong", 0x2245},   {"copy", 0xa9},      {"crarr", 0x21b5},
    {"cup", 0x222a},     {"curren", 0xa4},   {"dArr", 0x21d3},    {"dagger", 0x2020},
    {"darr", 0x2193},    {"deg", 0xb0},      {"delta", 0x3b4},    {"diams", 0x2666},
    {"divide", 0xf7},    {"eacute", 0xe9},   {"ecirc", 0xea},     {"egrave", 0xe8},
    {"empty", 0x2205},   {"emsp", 0x2003},   {"ensp", 0x2002},    {"epsilon", 0x3b5},
    {"equiv", 0x2261},   {"eta", 0x3b7},     {"eth", 0xf0},       {"euml", 0xeb},
    {"euro", 0x20ac},    {"exist", 0x2203},  {"fnof", 0x192},     {"forall", 0x2200},
    {"frac12", 0xbd},    {"frac14", 0xbc},   {"frac34", 0xbe},    {"frasl", 0x2044},
    {"gamma", 0x3b3},    {"ge", 0x2265},     {"gt", 0x3e},        {"hArr", 0x21d4},
    {"harr", 0x2194},    {"hearts", 0x2665}, {"hellip", 0x2026},  {"iacute", 0xed},
    {"icirc", 0xee},     {"iexcl", 0xa1},    {"igrave", 0xec},    {"image", 0x2111},
    {"infin", 0x221e},   {"int", 0x222b},    {"iota", 0x3b9},     {"iquest", 0xbf},
    {"isin", 0x2208},    {"iuml", 0xef},     {"kappa", 0x3ba},    {"lArr", 0x21d0},
    {"lambda", 0x3bb},   {"lang", 0x2329},   {"laquo", 0xab},     {"larr", 0x2190},
    {"lceil", 0x2308},   {"ldquo", 0x201c},  {"le", 0x2264},      {"lfloor", 0x230a},
    {"lowast", 0x2217},  {"loz", 0x25ca},    {"lrm", 0x200e},     {"lsaquo", 0x2039},
    {"lsquo", 0x2018},   {"lt", 0x3c},       {"macr", 0xaf},      {"mdash", 0x2014},
    {"micro", 0xb5},     {"middot", 0xb7},   {"minus", 0x2212},   {"mu", 0x3bc},
    {"nabla", 0x2207},   {"nbsp", 0xa0},     {"ndash", 0x2013},   {"ne", 0x2260},
    {"ni", 0x220b},      {"not", 0xac},      {"notin", 0x2209},   {"nsub", 0x2284},
    {"ntilde", 0xf1},    {"nu", 0x3bd},      {"oacute", 0xf3},    {"ocirc", 0xf4},
    {"oelig", 0x153},    {"ograve", 0xf2},   {"oline", 0x203e},   {"omega", 0x3c9},
    {"omicron", 0x3bf},  {"oplus", 0x2295},  {"or", 0x2228},      {"ordf", 0xaa},
    {"ordm", 0xba},      {"oslash", 0xf8},   {"otilde", 0xf5},    {"otimes", 0x2297},
    {"ouml", 0xf6},      {"para", 0xb6},     {"part", 0x2202},    {"permil", 0x2030},
    {"perp", 0x22a5},    {"phi", 0x3c6},     {"pi", 0x3c0},       {"piv", 0x3d6},
    {"plusmn", 0xb1},    {"pound", 0xa3},    {"prime", 0x2032},   {"prod", 0x220f},
    {"prop", 0x221d},    {"psi", 0x3c8},     {"quot", 0x22},      {"rArr", 0x21d2},
    {"radic", 0x221a},   {"rang", 0x232a},   {"raquo", 0xbb},     {"rarr", 0x2192},
    {"rceil", 0x2309},   {"rdquo", 0x201d},  {"real", 0x211c},    {"reg", 0xae},
    {"rfloor", 0x230b},  {"rho", 0x3c1},     {"rlm", 0x200f},     {"rsaquo", 0x203a},
    {"rsquo", 0x2019},   {"sbquo", 0x201a},  {"scaron", 0x161},   {"sdot", 0x22c5},
    {"sect", 0xa7},      {"shy", 0xad},      {"sigma", 0x3c3},    {"sigmaf", 0x3c2},
    {"sim", 0x223c},     {"spades", 0x2660}, {"sub", 0x2282},     {"sube", 0x2286},
    {"sum", 0x2211},     {"sup", 0x2283},    {"sup1", 0xb9},      {"sup2", 0xb2},
    {"sup3", 0xb3},      {"supe", 0x2287},   {"szlig", 0xdf},     {"tau", 0x3c4},
    {"there4", 0x2234},  {"theta", 0x3b8},   {"thetasym", 0x3d1}, {"thinsp", 0x2009},
    {"thorn", 0xfe},     {"tilde", 0x2dc},   {"times", 0xd7},     {"trade", 0x2122},
    {"uArr", 0x21d1},    {"uacute", 0xfa},   {"uarr", 0x2191},    {"ucirc", 0xfb},
    {"ugrave", 0xf9},    {"uml", 0xa8},      {"upsih", 0x3d2},    {"upsilon", 0x3c5},
    {"uuml", 0xfc},      {"weierp", 0x2118}, {"xi", 0x3be},       {"yacute", 0xfd},
    {"yen", 0xa5},       {"yuml", 0xff},     {"zeta", 0x3b6},     {"zwj", 0x200d},
    {"zwnj", 0x200c},
};

static int compare_reference(const void *name, const void *reference)
{
    return strcmp(name, ((const struct reference *)reference)->name);
}

/* Returns the character that a numeric reference stands for, or 0 for surrogates and unwanted
 * control characters. As in browsers, 0x80 to 0x9f are read as windows-1252. */
static int32_t repair_code_point(int32_t code_point)
{
    static const uint16_t windows_1252[32] = {
        0x20ac, 0,      0x201a, 0x192,  0x201e, 0x2026, 0x2020, 0x2021, 0x2c6,  0x2030, 0x160,
        0x2039, 0x152,  0,      0x17d,  0,      0,      0x2018, 0x2019, 0x201c, 0x201d, 0x2022,
        0x2013, 0x2014, 0x2dc,  0x2122, 0x161,  0x203a, 0x153,  0,      0x17e,  0x178};
    if (code_point >= 0x80 && code_point < 0xa0)
        return windows_1252[code_point - 0x80];
    if (code_point >= 0xd800 && code_point < 0xe000)
        return 0;
    return code_point < ' ' && code_point != '\n' && code_point != '\t' ? 0 : code_point;
}

/* Parses the "233" or "xe9" of a numeric reference. Returns 0 if it is invalid. */
static int32_t parse_numeric_reference(const char *digits, size_t len)
{
    char text[NAME_MAX_LEN + 1], *end;
    if (len == 0 || len > NAME_MAX_LEN || digits[0] == '-' || digits[0] == '+')
        return 0;
    memcpy(text, digits, len);
    text[len] = '\0';
    bool hex = text[0] == 'x' || text[0] == 'X';
    const char *start = hex ? text + 1 : text;
    long code_point = strtol(start, &end, hex ? 16 : 10);
    if (*end != '\0' || end == start || code_point > 0x10ffff)
        return 0;
    return repair_code_point((int32_t)code_point);
}

/* Parses a reference such as "&eacute;" at the start of `text`. Returns its code point and sets
 * `*consumed` to its length, or returns 0 if there is no valid reference. */
static int32_t parse_reference(const char *text, size_t len, size_t *consumed)
{
    char name[NAME_MAX_LEN + 1];
    /* The longest form has "&#x" and ";" around its name or digits. The shortest, such as "&lt;",
     * has its semicolon at offset 3. */
    size_t search_len = len < NAME_MAX_LEN + 4 ? len : NAME_MAX_LEN + 4;
    const char *end = memchr(text, ';', search_len);
    if (!end || end < text + 3)
        return 0;

    size_t name_len = (size_t)(end - text) - 1;
    *consumed = name_len + 2;
    if (text[1] == '#')
        return parse_numeric_reference(text + 2, name_len - 1);

    if (name_len > NAME_MAX_LEN)
        return 0;
    memcpy(name, text + 1, name_len);
    name[name_len] = '\0';
    const struct reference *found =
        bsearch(name, references, sizeof references / sizeof references[0], sizeof references[0],
                compare_reference);
    return found ? found->code_point : 0;
}

/* -- tags -------------------------------------------------------------------------------------- */

/* What a tag does to the plain text. */
enum effect {
    NONE,   /* not a known tag: it is kept as text */
    INLINE, /* disappears */
    CELL,   /* becomes a space */
    BREAK,  /* ends the line */
    BLOCK,  /* ends the paragraph */
    ITEM,   /* starts a line with "- " */
    HIDDEN, /* disappears with its content */
};

struct source {
    const char *text;
    size_t len;
    /* How many more bytes may be searched for terminators, so that missing ones cannot make the
     * time quadratic. */
    size_t scan_budget;
};

enum { SCAN_BUDGET_PER_BYTE = 16 };

/* Whether the list `names` contains `word`, which has a space at each end and is `len` bytes long
 * with them. This equals strstr, but searching for the first letter is faster than for the
 * space. */
static bool contains_word(const char *names, const char *word, size_t len)
{
    for (const char *at = strchr(names + 1, word[1]); at; at = strchr(at + 1, word[1]))
        if (at[-1] == ' ' && strncmp(at - 1, word, len) == 0)
            return true;
    return false;
}

static enum effect effect_of(const char *name, size_t len)
{
    static const struct {
        const char *names; /* each between two spaces */
        enum effect effect;
    } elements[] = {
        {" a abbr acronym b bdi bdo big button cite code del dfn em font i img input ins kbd label "
         "link mark meta q s samp small span strike strong sub sup time tt u var wbr ",
         INLINE},
        {" td th ", CELL},
        {" br ", BREAK},
        {" address article aside blockquote body caption center dd details div dl dt fieldset "
         "figcaption figure footer form h1 h2 h3 h4 h5 h6 header hr html iframe legend main nav "
         "ol p pre section summary table tbody tfoot thead tr ul ",
         BLOCK},
        {" li ", ITEM},
        {" head noscript script style template title ", HIDDEN},
    };
    /* The name in lower case, between two spaces. */
    char wanted[16] = " ";
    if (len == 0 || len > sizeof wanted - 3)
        return NONE;
    for (size_t i = 0; i < len; i++)
        wanted[i + 1] = (char)(name[i] | 0x20);
    wanted[len + 1] = ' ';

    for (size_t i = 0; i < sizeof elements / sizeof elements[0]; i++)
        if (contains_word(elements[i].names, wanted, len + 2))
            return elements[i].effect;
    return NONE;
}

struct tag {
    enum effect effect;
    bool closes; /* it is an end tag, such as </p> */
    size_t len;  /* the bytes of input to skip */
};

static size_t skip_blanks(const struct source *in, size_t at)
{
    while (at < in->len && (uint8_t)in->text[at] <= ' ')
        at++;
    return at;
}

/* Whether an element's name is followed by its tag's end or an attribute, unlike "a<b and c>d". */
static bool continues_as_tag(const struct source *in, size_t at)
{
    size_t next = skip_blanks(in, at);
    if (next < in->len && (in->text[next] == '>' || in->text[next] == '/'))
        return true;
    if (next == at)
        return false;
    while (next < in->len &&
           (fc_ascii_alnum((uint8_t)in->text[next]) || strchr("-_:", in->text[next])))
        next++;
    next = skip_blanks(in, next);
    return next < in->len && (in->text[next] == '=' || in->text[next] == '>');
}

/* Returns the position after the '>' that ends a tag, ignoring any in quoted values, or 0 if there
 * is none. */
static size_t end_of_tag(struct source *in, size_t at)
{
    char quote = '\0';
    for (; at < in->len && in->scan_budget > 0; at++, in->scan_budget--) {
        const char c = in->text[at];
        if (quote != '\0') {
            if (c == quote)
                quote = '\0';
        } else if (c == '>') {
            return at + 1;
        } else if ((c == '"' || c == '\'') && in->text[at - 1] == '=') {
            quote = c;
        }
    }
    return 0;
}

/* Returns the position of `needle`, searching from `at`, or 0 if it is not found. */
static size_t find_ignoring_case(struct source *in, size_t at, const char *needle, size_t len)
{
    for (; at + len <= in->len && in->scan_budget > 0; at++, in->scan_budget--)
        if (strncasecmp(in->text + at, needle, len) == 0)
            return at;
    return 0;
}

/* Parses the tag or comment whose '<' is at `start`. The length of a HIDDEN opening tag includes
 * the element's content. */
static struct tag parse_tag(struct source *in, size_t start)
{
    struct tag tag = {.effect = NONE, .closes = start + 1 < in->len && in->text[start + 1] == '/'};
    char closing_tag[16] = "</";
    if (start + 4 < in->len && memcmp(in->text + start, "<!--", 4) == 0) {
        size_t at = find_ignoring_case(in, start + 4, "-->", 3);
        if (at == 0)
            return (struct tag){.effect = NONE};
        return (struct tag){.effect = INLINE, .len = at + 3 - start};
    }

    size_t name = start + (tag.closes ? 2 : 1), at = name;
    while (at < in->len && fc_ascii_alnum((uint8_t)in->text[at]))
        at++;
    if (continues_as_tag(in, at))
        tag.effect = effect_of(in->text + name, at - name);
    if (tag.effect == NONE)
        return (struct tag){.effect = NONE};
    size_t tag_end = end_of_tag(in, at);
    if (tag_end == 0)
        return (struct tag){.effect = NONE};

    /* Skip a hidden element's content, up to its end tag. The end tag is parsed by the next
     * call. */
    if (tag.effect == HIDDEN && !tag.closes) {
        memcpy(closing_tag + 2, in->text + name, at - name);
        size_t closing = find_ignoring_case(in, tag_end, closing_tag, at - name + 2);
        if (closing)
            tag_end = closing;
    }
    tag.len = tag_end - start;
    return tag;
}

/* -- text -------------------------------------------------------------------------------------- */

/* The plain text. It overwrites the input, and never overtakes the reading position. */
struct output {
    char *text;
    size_t len;
};

/* Replaces the trailing white space with `lines` line breaks, or with as many as it had, but at
 * most two. Adds none at the start of the text. */
static void end_line(struct output *out, unsigned lines)
{
    unsigned existing = 0;
    while (out->len > 0 && (out->text[out->len - 1] == ' ' || out->text[out->len - 1] == '\n')) {
        if (out->text[out->len - 1] == '\n')
            existing++;
        out->len--;
    }
    if (out->len == 0)
        return;
    if (existing > lines)
        lines = existing;
    for (unsigned i = 0; i < lines && i < 2; i++)
        out->text[out->len++] = '\n';
}

/* HTML white space collapses to one space. */
static void put_blank(struct output *out)
{
    if (out->len > 0 && out->text[out->len - 1] != ' ' && out->text[out->len - 1] != '\n')
        out->text[out->len++] = ' ';
}

static void put_tag(struct output *out, const struct tag *tag)
{
    if (tag->effect == CELL)
        put_blank(out);
    else if (tag->effect == BREAK || (tag->effect == ITEM && tag->closes))
        end_line(out, 1);
    else if (tag->effect == BLOCK)
        end_line(out, 2);
    if (tag->effect == ITEM && !tag->closes) {
        end_line(out, 1);
        out->text[out->len++] = '-';
        out->text[out->len++] = ' ';
    }
}

static void put_code_point(struct output *out, int32_t code_point)
{
    enum { NO_BREAK_SPACE = 0xa0, SOFT_HYPHEN = 0xad };
    if (code_point == NO_BREAK_SPACE || code_point == '\n' || code_point == '\t')
        put_blank(out);
    else if (code_point != SOFT_HYPHEN)
        out->len += fc_character_write(code_point, out->text + out->len);
}

bool fc_html_may_have_markup(struct fc_span text)
{
    return text.len > 0 && (memchr(text.data, '<', text.len) || memchr(text.data, '&', text.len));
}

static bool has_tags(struct source *in)
{
    for (size_t i = 0; i < in->len; i++)
        if (in->text[i] == '<' && parse_tag(in, i).effect != NONE)
            return true;
    return false;
}

/* Converts the tag, reference or plain byte at `at`, and returns its length. */
static size_t convert_token(struct source *in, size_t at, bool is_html, struct output *out)
{
    const char c = in->text[at];
    if (c == '&') {
        size_t consumed = 0;
        int32_t code_point = parse_reference(in->text + at, in->len - at, &consumed);
        if (code_point != 0) {
            put_code_point(out, code_point);
            return consumed;
        }
    } else if (is_html && c == '<') {
        struct tag tag = parse_tag(in, at);
        if (tag.effect != NONE) {
            put_tag(out, &tag);
            return tag.len;
        }
    }

    if (is_html && (uint8_t)c <= ' ')
        put_blank(out);
    else
        out->text[out->len++] = c;
    return 1;
}

size_t fc_html_to_text(char *text, size_t len)
{
    struct output out = {text, 0};
    struct source in = {text, len, SCAN_BUDGET_PER_BYTE * len};
    if (!fc_html_may_have_markup(fc_span(text, len)))
        return len;

    bool is_html = has_tags(&in); /* otherwise the author's line breaks are kept */
    for (size_t at = 0; at < len;)
        at += convert_token(&in, at, is_html, &out);

    while (is_html && out.len > 0 && (text[out.len - 1] == ' ' || text[out.len - 1] == '\n'))
        out.len--;
    return out.len;
}
