/* Pull parser for JSON (RFC 8259). It checks the syntax and decodes strings; the caller builds
 * what it needs, and checks the encoding, the depth and duplicate names. After a syntax error, it
 * has the cause and the position, which syntax_error.c turns into a message. */
#ifndef FC_STORE_UTIL_JSON_PARSER_H
#define FC_STORE_UTIL_JSON_PARSER_H

#include "store/util/arena.h"
#include "store/util/json/json.h"
#include "store/util/json/scan.h"

/* Features that the parser has met in the input. They tell a caller whether the text can be copied
 * as it is, or needs a stricter check. */
enum fc_json_seen {
    FC_JSON_SEEN_SPACE = 1,     /* white space between tokens */
    FC_JSON_SEEN_NUMBER = 2,    /* any number */
    FC_JSON_SEEN_ESCAPE = 4,    /* \/ or \uXXXX: the character can be written in another way */
    FC_JSON_SEEN_IRREGULAR = 8, /* \u0000, or something that only `lenient` allows */
};

/* The cause of a syntax error. */
enum fc_json_cause {
    FC_JSON_EXPECTED_CONTAINER, /* an object or array, at the top level */
    FC_JSON_EXPECTED_VALUE,
    FC_JSON_EXPECTED_NAME,
    FC_JSON_EXPECTED_COLON,
    FC_JSON_EXPECTED_OBJECT_END, /* or a comma */
    FC_JSON_EXPECTED_ARRAY_END,  /* or a comma */
    FC_JSON_EXPECTED_DIGIT,
    FC_JSON_EXPECTED_QUOTE,
    FC_JSON_EXPECTED_END,
    FC_JSON_CONTROL_CHARACTER,
    FC_JSON_INVALID_ESCAPE,
    FC_JSON_UNPAIRED_SURROGATE,
    FC_JSON_ESCAPED_NUL,
    FC_JSON_DUPLICATE_NAME,
};

struct fc_json_parser {
    const uint8_t *at, *end;
    struct fc_arena *arena;   /* for strings that contain escapes */
    bool lenient;             /* accept unpaired surrogates, and \v and \f as white space */
    bool refuses_nul;         /* \u0000 is an error */
    unsigned seen;            /* enum fc_json_seen: what the input has contained so far */
    enum fc_err err;          /* FC_E_JSON with `at` on the error, or the arena's error */
    enum fc_json_cause cause; /* of FC_E_JSON */
    struct fc_span duplicate; /* the name, for FC_JSON_DUPLICATE_NAME */
};

/* The less common cases of the inline functions below. */
uint8_t fc_json_parser_skip_space(struct fc_json_parser *parser);
bool fc_json_parser_unescape(struct fc_json_parser *parser, struct fc_span *text);
enum fc_json_kind fc_json_parser_scalar(struct fc_json_parser *parser, struct fc_span *text);

/* Records a syntax error and returns false. */
static inline bool fc_json_parser_fail(struct fc_json_parser *parser, enum fc_json_cause cause)
{
    parser->err = FC_E_JSON;
    parser->cause = cause;
    return false;
}

/* Skips white space and returns the next byte without consuming it; 0 at the end. */
static inline uint8_t fc_json_parser_peek(struct fc_json_parser *parser)
{
    if (parser->at < parser->end && *parser->at > ' ')
        return *parser->at;
    return fc_json_parser_skip_space(parser);
}

/* Consumes the next byte if it is this punctuation mark. */
static inline bool fc_json_parser_accept(struct fc_json_parser *parser, uint8_t mark)
{
    if (fc_json_parser_peek(parser) != mark)
        return false;
    parser->at++;
    return true;
}

/* Reads a string. `*text` points into the input, or into the arena if there were escapes. In both
 * cases the parser does not need the byte after it again, so a caller that owns the input may put a
 * NUL there. */
static inline bool fc_json_parser_string(struct fc_json_parser *parser, struct fc_span *text)
{
    if (fc_json_parser_peek(parser) != '"')
        return fc_json_parser_fail(parser, FC_JSON_EXPECTED_NAME);
    const uint8_t *start = parser->at + 1, *mark = fc_json_find_special(start, parser->end);
    if (mark == parser->end || *mark != '"')
        return fc_json_parser_unescape(parser, text);
    *text = fc_span(start, (size_t)(mark - start));
    parser->at = mark + 1;
    return true;
}

/* Reads a member's name and the colon after it. */
static inline bool fc_json_parser_name(struct fc_json_parser *parser, struct fc_span *name)
{
    if (!fc_json_parser_string(parser, name))
        return false;
    if (!fc_json_parser_accept(parser, ':'))
        return fc_json_parser_fail(parser, FC_JSON_EXPECTED_COLON);
    return true;
}

/* Reads a string, number or literal into `*text` (the latter two as written), or the opening
 * bracket of an array or object. Returns FC_JSON_NONE on error. */
static inline enum fc_json_kind fc_json_parser_value(struct fc_json_parser *parser,
                                                     struct fc_span *text)
{
    uint8_t first = fc_json_parser_peek(parser);
    if (first == '"')
        return fc_json_parser_string(parser, text) ? FC_JSON_TEXT : FC_JSON_NONE;
    if (first != '{' && first != '[')
        return fc_json_parser_scalar(parser, text);
    parser->at++;
    return first == '{' ? FC_JSON_OBJECT : FC_JSON_ARRAY;
}

/* Whether an array or object has another element, given that `count` have been read. Consumes the
 * comma. Returns false after consuming the closing bracket, and on error. */
static inline bool fc_json_parser_more(struct fc_json_parser *parser, bool object, size_t count)
{
    if (count > 0 && fc_json_parser_accept(parser, ','))
        return true;
    if (fc_json_parser_accept(parser, object ? '}' : ']'))
        return false;
    if (count > 0)
        return fc_json_parser_fail(parser, object ? FC_JSON_EXPECTED_OBJECT_END
                                                  : FC_JSON_EXPECTED_ARRAY_END);
    return true;
}

#endif
