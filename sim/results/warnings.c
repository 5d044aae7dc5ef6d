#include "sim/results/warnings.h"

#include <inttypes.h>
#include <stdarg.h>
#include <string.h>

#include "sim/scenario/text.h"

static const char overflow_code[] = "more-warnings";

/* Returns the index of the code's entry, or `count` if it has none. */
static uint32_t index_of(const struct fc_warnings *warnings, const char *code)
{
    uint32_t at = 0;
    while (at < warnings->count &&
           strncmp(warnings->list[at].code, code, FC_WARNING_CODE_SIZE - 1) != 0)
        at++;
    return at;
}

void fc_warn(struct fc_warnings *warnings, const char *code, uint64_t count, const char *format,
             ...)
{
    if (!warnings || count == 0)
        return;

    uint32_t at = index_of(warnings, code);
    /* The last entry is reserved for counting the codes that do not fit. */
    bool overflows = at == warnings->count && at >= FC_WARNINGS_MAX - 1;
    if (overflows)
        at = FC_WARNINGS_MAX - 1;
    struct fc_warning *warning = &warnings->list[at];
    if (at < warnings->count) {
        warning->count += count;
        return;
    }

    char text[2 * FC_WARNING_TEXT_SIZE];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    snprintf(warning->code, sizeof warning->code, "%s", overflows ? overflow_code : code);
    fc_text_fit(overflows ? "there are more kinds of warnings than a summary can hold" : text,
                warning->text, sizeof warning->text);
    warning->count = count;
    warnings->count++;
}

void fc_warnings_merge(struct fc_warnings *warnings, const struct fc_warnings *other)
{
    for (uint32_t i = 0; i < other->count; i++)
        fc_warn(warnings, other->list[i].code, other->list[i].count, "%s", other->list[i].text);
}

const struct fc_warning *fc_warnings_find(const struct fc_warnings *warnings, const char *code)
{
    uint32_t at = index_of(warnings, code);
    return at < warnings->count ? &warnings->list[at] : nullptr;
}

void fc_warnings_print(const struct fc_warnings *warnings, FILE *out)
{
    for (uint32_t i = 0; i < warnings->count; i++) {
        const struct fc_warning *warning = &warnings->list[i];
        fprintf(out, "fedcat-sim: warning: %s [%s", warning->text, warning->code);
        if (warning->count > 1)
            fprintf(out, ", %" PRIu64 " times", warning->count);
        fputs("]\n", out);
    }
}
