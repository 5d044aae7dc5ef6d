/* A recursive descent parser, with one read_* function for each rule of this grammar:
 *
 * list = alternatives { ["AND"] alternatives }
 * alternatives = clause { "OR" clause }
 * clause = ["+" | "-" | "NOT"] [field ":"] (value | "(" list ")")
 * value = word ["*"] | quoted | range
 *
 * The functions return NULL after recording an error. Their parameter `field` is the field for
 * terms that name none. Tests such as strchr(set, *parser->at) also match the end of the text, on
 * purpose. */
#include "node/http/ckan/solr.h"

#include <stdio.h>
#include <stdlib.h>

#include "store/util/ascii.h"
#include "store/util/pack.h"

#define BLANKS " \t\r\n"

struct parser {
    struct fc_solr *solr;
    const char *text, *at;
    /* The free part of solr->texts. It cannot overflow: even with its NUL, a copied token takes at
     * most twice the bytes that it has in the query. */
    char *out;
    unsigned nodes, depth; /* the number of nodes in use, and of open parentheses */
};

/* Records the first error, and returns NULL. */
static void *fail(struct parser *parser, const char *problem)
{
    if (!parser->solr->error[0]) {
        (void)snprintf(parser->solr->error, sizeof parser->solr->error, "%s (at byte %zu).",
                       problem, (size_t)(parser->at - parser->text) + 1);
    }
    return nullptr;
}

static struct fc_solr_node *new_node(struct parser *parser, enum fc_solr_kind kind)
{
    bool is_term = kind != FC_SOLR_AND && kind != FC_SOLR_OR;
    bool is_full = parser->nodes == FC_SOLR_NODES;
    if (is_term && !is_full) {
        parser->solr->term_count++;
        is_full = parser->solr->term_count > FC_SOLR_TERMS_MAX;
    }
    if (is_full)
        return fail(parser, "The query is too complex; use at most 64 terms");

    struct fc_solr_node *node = &parser->solr->nodes[parser->nodes++];
    *node = (struct fc_solr_node){.kind = kind};
    return node;
}

/* Skips blanks, and consumes `token` if it comes next. A token of letters must be a whole word. */
static bool accept_token(struct parser *parser, const char *token)
{
    size_t len = strlen(token);
    parser->at += strspn(parser->at, BLANKS);
    if (strncmp(parser->at, token, len) != 0 ||
        (fc_ascii_letter((uint8_t)token[0]) && !strchr(BLANKS "()\"", parser->at[len]))) {
        return false;
    }
    parser->at += len;
    return true;
}

/* Copies text up to the first unescaped character of `ends`. */
static const char *copy_until(struct parser *parser, const char *ends)
{
    const char *start = parser->out;
    while (!strchr(ends, *parser->at)) {
        if (*parser->at == '\\' && parser->at[1])
            parser->at++;
        *parser->out++ = *parser->at++;
    }
    *parser->out++ = '\0';
    return start;
}

static const char *read_quoted(struct parser *parser)
{
    const char *value = copy_until(parser, "\"");
    if (!accept_token(parser, "\""))
        return fail(parser, "A closing quotation mark is missing");
    return value;
}

/* Reads one end of a range. For "*", an open end, bound->value stays NULL. Returns false if the
 * bound is missing or invalid. */
static bool read_bound(struct parser *parser, struct fc_solr_bound *bound)
{
    if (accept_token(parser, "*"))
        return true;
    if (accept_token(parser, "\""))
        bound->value = read_quoted(parser);
    else if (!strchr("]}", *parser->at))
        bound->value = copy_until(parser, BLANKS "]}");
    return bound->value != nullptr;
}

static struct fc_solr_node *read_range(struct parser *parser, struct fc_solr_node *node)
{
    node->kind = FC_SOLR_RANGE;
    node->low.included = *parser->at == '[';
    parser->at++;
    if (read_bound(parser, &node->low) && accept_token(parser, "TO") &&
        read_bound(parser, &node->high)) {
        node->high.included = accept_token(parser, "]");
        if (node->high.included || accept_token(parser, "}"))
            return node;
    }
    return fail(parser, "A range must have the form [A TO B] or {A TO B}");
}

static struct fc_solr_node *read_value(struct parser *parser, const char *field)
{
    struct fc_solr_node *node = new_node(parser, FC_SOLR_WORD);
    if (!node)
        return nullptr;
    node->field = field;
    if (accept_token(parser, "{!"))
        return fail(parser, "Local parameters are not supported");
    if (accept_token(parser, "AND") || accept_token(parser, "OR") || accept_token(parser, "NOT") ||
        strchr(")+-!&|", *parser->at)) {
        return fail(parser, "A value is missing");
    }

    if (strchr("[{", *parser->at)) {
        node = read_range(parser, node);
    } else if (accept_token(parser, "\"")) {
        node->kind = FC_SOLR_QUOTED;
        node->value = read_quoted(parser);
        if (!node->value)
            return nullptr;
    } else {
        node->value = copy_until(parser, BLANKS "()[]{}\":^~*?/");
        if (*parser->at == '*') {
            node->kind = FC_SOLR_PREFIX;
            parser->at++;
        }
    }

    if (node && !strchr(BLANKS ")", *parser->at)) {
        return fail(parser, "Boosts, fuzzy matches, regular expressions and wildcards other than a "
                            "final * are not supported; quote a value with special characters");
    }
    return node;
}

static struct fc_solr_node *read_list(struct parser *parser, const char *field);

/* Sets `*has_sign` if the clause has a sign or NOT, and otherwise leaves it unchanged. */
static struct fc_solr_node *read_clause(struct parser *parser, const char *field, bool *has_sign)
{
    struct fc_solr_node *node;
    bool negated =
        accept_token(parser, "-") || accept_token(parser, "!") || accept_token(parser, "NOT");
    if (negated || accept_token(parser, "+"))
        *has_sign = true;

    parser->at += strspn(parser->at, BLANKS);
    size_t name_len = strcspn(parser->at, BLANKS "()[]{}\":\\");
    if (name_len > 0 && parser->at[name_len] == ':') {
        field = copy_until(parser, ":");
        parser->at++;
    }

    if (!accept_token(parser, "(")) {
        node = read_value(parser, field);
    } else if (++parser->depth > FC_SOLR_DEPTH_MAX) {
        return fail(parser, "Parentheses are nested more than 16 deep");
    } else {
        node = read_list(parser, field);
        parser->depth--;
        if (node && (!node->first || !accept_token(parser, ")")))
            return fail(parser, "Parentheses must be closed and must not be empty");
    }
    if (node)
        node->negated = negated;
    return node;
}

/* Reads one clause, or several joined by OR. "a OR -b" is refused, because Solr does not give it
 * its logical meaning. */
static struct fc_solr_node *read_alternatives(struct parser *parser, const char *field)
{
    bool has_sign = false;
    struct fc_solr_node *first = read_clause(parser, field, &has_sign);
    struct fc_solr_node *last = first;
    while (last && (accept_token(parser, "OR") || accept_token(parser, "||"))) {
        struct fc_solr_node *next = read_clause(parser, field, &has_sign);
        last->next = next;
        last = next;
    }
    /* A NULL `last` means an error, and a single clause needs no OR node. */
    if (!last || last == first)
        return last;
    if (has_sign)
        return fail(parser, "An operand of OR with +, - or NOT is ambiguous; write (*:* -x)");
    struct fc_solr_node *node = new_node(parser, FC_SOLR_OR);
    if (node)
        node->first = first;
    return node;
}

/* Clauses that must all match, as CKAN's default operator is AND. */
static struct fc_solr_node *read_list(struct parser *parser, const char *field)
{
    struct fc_solr_node *list = new_node(parser, FC_SOLR_AND), *last = nullptr;
    while (list) {
        bool has_explicit_and = last && (accept_token(parser, "AND") || accept_token(parser, "&&"));
        parser->at += strspn(parser->at, BLANKS);
        /* The list ends at a closing parenthesis or at the end of the text, but not straight after
         * AND. */
        if (!has_explicit_and && strchr(")", *parser->at))
            break;
        struct fc_solr_node *next = read_alternatives(parser, field);
        if (!next)
            return nullptr;
        if (has_explicit_and && (last->kind == FC_SOLR_OR || next->kind == FC_SOLR_OR))
            return fail(parser, "AND next to OR is ambiguous; add parentheses");
        if (last)
            last->next = next;
        else
            list->first = next;
        last = next;
    }
    return list;
}

bool fc_solr_parse(struct fc_solr *solr, const char *text)
{
    struct parser parser = {.solr = solr, .text = text, .at = text, .out = solr->texts};
    solr->error[0] = '\0';
    solr->term_count = 0;
    if (strlen(text) > FC_SOLR_BYTES_MAX || !fc_utf8_valid(fc_span_str(text))) {
        solr->root = fail(&parser, "The query must be UTF-8 text of at most 8,192 bytes");
        return false;
    }
    solr->root = read_list(&parser, "text");
    if (solr->root && *parser.at)
        solr->root = fail(&parser, "A closing parenthesis has no opening one");
    return solr->root != nullptr;
}
