#include "store/rdf/shacl/literal/regex.h"

#include "store/rdf/shacl/literal/regex_syntax.h"
#include "store/util/list.h"
#include "store/util/os/libicu.h"

enum {
    CALLBACK_STEPS = 10000, /* backtracking points between two callbacks */
    START_STEPS = 16,       /* the fixed cost of a search */
    STEP_BYTES = 16,        /* bytes of text that are scanned or compared in one step */
};

struct fc_regex {
    URegularExpression *icu;
    size_t pattern_bytes;
    bool has_back_reference;
    UChar *text; /* a buffer for the UTF-16 that ICU reads */
    size_t text_cap;
    /* the current search's budget, and the cost of each callback */
    uint64_t steps_left, callback_steps;
};

/* Converts into `regex->text`, and returns the length, or -1 if memory runs out. */
static int32_t convert_to_utf16(struct fc_regex *regex, struct fc_span text)
{
    UErrorCode status = U_ZERO_ERROR;
    int32_t len = 0;
    if (!fc_reserve(regex->text, regex->text_cap, text.len + 1, 128))
        return -1;
    u_strFromUTF8WithSub(regex->text, (int32_t)text.len + 1, &len, (const char *)text.data,
                         (int32_t)text.len, 0xfffd, nullptr, &status);
    return U_FAILURE(status) ? -1 : len;
}

static const char *describe_status(UErrorCode status)
{
    static const struct {
        UErrorCode status;
        const char *text;
    } problems[] = {
        {U_REGEX_MISMATCHED_PAREN, "its parentheses do not match"},
        {U_REGEX_BAD_INTERVAL, "a {min,max} quantifier is malformed"},
        {U_REGEX_MAX_LT_MIN, "a {min,max} quantifier has its bounds reversed"},
        {U_REGEX_INVALID_RANGE, "a character range is reversed"},
        {U_REGEX_INVALID_BACK_REF, "a back-reference has no group"},
        {U_REGEX_PROPERTY_SYNTAX, "it names an unknown category or block"},
    };
    for (size_t i = 0; i < sizeof problems / sizeof *problems; i++)
        if (problems[i].status == status)
            return problems[i].text;
    return "it has a syntax error";
}

static bool has_back_reference(const char *pattern)
{
    for (const char *at = strchr(pattern, '\\'); at && at[1]; at = strchr(at + 2, '\\'))
        if (at[1] >= '1' && at[1] <= '9')
            return true;
    return false;
}

static enum fc_err open_translated(struct fc_regex *regex, struct fc_span source,
                                   const char **problem)
{
    UErrorCode status = U_ZERO_ERROR;
    int32_t len = convert_to_utf16(regex, source);
    if (len < 0)
        return FC_E_NOMEM;
    regex->icu = uregex_open(regex->text, len, 0, nullptr, &status);
    if (U_SUCCESS(status))
        return FC_OK;
    *problem = describe_status(status);
    return status == U_MEMORY_ALLOCATION_ERROR ? FC_E_NOMEM : FC_E_FORMAT;
}

enum fc_err fc_regex_create(const char *pattern, const char *flags, struct fc_regex **out,
                            const char **problem)
{
    struct fc_buf source = {};
    struct fc_regex *regex = calloc(1, sizeof *regex);
    static_assert(FC_REGEX_PATTERN_BYTES_MAX == 16 * 1024, "the message states the limit");
    if (strlen(pattern) > FC_REGEX_PATTERN_BYTES_MAX)
        *problem = "it is longer than 16 KiB";
    else
        *problem = fc_regex_translate(pattern, flags, &source);

    enum fc_err err = *problem ? FC_E_FORMAT : fc_buf_check(&source);
    if (!regex) {
        err = FC_E_NOMEM;
    } else if (err == FC_OK) {
        regex->pattern_bytes = strlen(pattern);
        regex->has_back_reference = has_back_reference(pattern);
        err = open_translated(regex, fc_buf_span(&source), problem);
    }
    fc_buf_finish(&source);
    if (err != FC_OK)
        fc_regex_destroy(regex);
    *out = err == FC_OK ? regex : nullptr;
    return err;
}

enum fc_err fc_regex_copy(const struct fc_regex *regex, struct fc_regex **out)
{
    UErrorCode status = U_ZERO_ERROR;
    struct fc_regex *copy = calloc(1, sizeof *copy);
    *out = nullptr;
    if (!copy)
        return FC_E_NOMEM;
    copy->pattern_bytes = regex->pattern_bytes;
    copy->has_back_reference = regex->has_back_reference;
    copy->icu = uregex_clone(regex->icu, &status);
    if (U_FAILURE(status)) {
        fc_regex_destroy(copy);
        return FC_E_NOMEM;
    }
    *out = copy;
    return FC_OK;
}

void fc_regex_destroy(struct fc_regex *regex)
{
    if (regex) {
        uregex_close(regex->icu);
        free(regex->text);
        free(regex);
    }
}

/* Subtracts `steps` from the budget. If too few are left, empties the budget and returns false. */
static bool spend_steps(struct fc_regex *regex, uint64_t steps)
{
    bool enough = steps <= regex->steps_left;
    regex->steps_left = enough ? regex->steps_left - steps : 0;
    return enough;
}

/* ICU's match callback. Returning 0 stops the search. ICU passes the context as const, so the
 * context is the address of a pointer to the expression, whose budget must change. */
static UBool on_progress(const void *context, int32_t units)
{
    struct fc_regex *regex = *(struct fc_regex *const *)context;
    (void)units;
    return spend_steps(regex, regex->callback_steps) ? 1 : 0;
}

/* ICU reports only its backtracking, through a callback. It does not report the work of comparing
 * text, so that work is estimated. The budget is charged in two ways:
 * - Once, before the search, for comparing the pattern at each position of the text.
 * - At each callback: CALLBACK_STEPS, plus as much again for each KiB that one comparison can cover
 *   (`compared_bytes`). A literal covers at most the pattern's length, but a back-reference can
 *   cover the whole text. */
enum fc_err fc_regex_find(struct fc_regex *regex, struct fc_span text, uint64_t *steps_left,
                          bool *found)
{
    UErrorCode status = U_ZERO_ERROR;
    uint64_t scan_steps = text.len / STEP_BYTES;
    uint64_t compared_bytes = regex->has_back_reference ? text.len : regex->pattern_bytes;
    regex->steps_left = *steps_left;
    regex->callback_steps = CALLBACK_STEPS * (1 + compared_bytes / 1024);
    *found = false;
    if (!spend_steps(regex, START_STEPS + scan_steps * (1 + regex->pattern_bytes / STEP_BYTES))) {
        *steps_left = 0;
        return FC_E_BOUND;
    }

    int32_t len = convert_to_utf16(regex, text);
    if (len < 0)
        return FC_E_NOMEM;
    if (uregex_getStackLimit(regex->icu, &status) != FC_REGEX_STACK_BYTES_MAX)
        uregex_setStackLimit(regex->icu, FC_REGEX_STACK_BYTES_MAX, &status);
    uregex_setMatchCallback(regex->icu, on_progress, (const void *)&regex, &status);
    uregex_setText(regex->icu, regex->text, len, &status);
    *found = uregex_find(regex->icu, 0, &status) != 0;

    *steps_left = regex->steps_left;
    if (status == U_MEMORY_ALLOCATION_ERROR)
        return FC_E_NOMEM;
    return U_FAILURE(status) ? FC_E_BOUND : FC_OK;
}
