#include "node/state/conditions/conditions.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "node/os/metrics.h"

enum { RUNBOOK_BYTES = 128 };

/* The values of has_status_lines in table.h. */
enum { DETAILS_HERE = false, DETAILS_ABOVE = true };

static const struct fc_condition_info table[FC_CONDITION_COUNT] = {
#define FC_CONDITION_ROW(id, name, severity, seconds, details, step, runbook, sentence, remedy)    \
    {name, runbook, sentence, remedy, FC_SEVERITY_##severity, seconds, details, FC_REPAIR_##step},
    FC_CONDITION_TABLE(FC_CONDITION_ROW)
#undef FC_CONDITION_ROW
};

const char *fc_severity_name(enum fc_severity severity)
{
    static const char *const names[] = {"critical", "warning", "info"};
    return names[severity];
}

const struct fc_condition_info *fc_condition_info(enum fc_condition condition)
{
    return &table[condition];
}

const struct fc_condition_info *fc_condition_find_by_name(const char *name)
{
    for (size_t i = 0; name && i < FC_CONDITION_COUNT; i++)
        if (strcmp(table[i].name, name) == 0)
            return &table[i];
    return nullptr;
}

void fc_conditions_finish(struct fc_conditions *conditions)
{
    for (size_t i = 0; i < FC_CONDITION_COUNT; i++)
        fc_buf_finish(&conditions->of[i].details);
    *conditions = (struct fc_conditions){};
}

/* Returns the length of a truncated UTF-8 text without its last character, if that has several
 * bytes and so may be incomplete. */
static size_t without_partial_character(const char *text, size_t len)
{
    while (len > 0 && ((unsigned char)text[len - 1] & 0xc0) == 0x80)
        len--;
    return len > 0 && (unsigned char)text[len - 1] >= 0xc0 ? len - 1 : len;
}

void fc_conditions_add(struct fc_conditions *conditions, enum fc_condition condition,
                       const char *format, ...)
{
    struct fc_condition_cases *cases = &conditions->of[condition];
    cases->count++;
    if (cases->detail_count == FC_CONDITION_DETAILS_MAX)
        return;

    char text[FC_CONDITION_DETAIL_BYTES] = "";
    va_list arguments;
    va_start(arguments, format);
    const int full_len = vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    if (full_len >= (int)sizeof text)
        text[without_partial_character(text, sizeof text - 1)] = '\0';

    fc_buf_append(&cases->details, text, strlen(text) + 1);
    if (!cases->details.failed)
        cases->detail_count++;
}

void fc_conditions_add_count(struct fc_conditions *conditions, enum fc_condition condition,
                             uint64_t count)
{
    conditions->of[condition].count += count;
}

static void write_runbook_link(struct fc_json *json, const char *heading)
{
    char link[RUNBOOK_BYTES];
    (void)snprintf(link, sizeof link, FC_RUNBOOK_PAGE "#%s", heading);
    for (char *c = link; *c; c++)
        *c = (char)tolower((unsigned char)*c);
    fc_json_text(json, "runbook", link);
}

void fc_condition_json(struct fc_json *json, const struct fc_conditions *conditions,
                       enum fc_condition condition)
{
    const struct fc_condition_info *info = &table[condition];
    const struct fc_condition_cases *cases = &conditions->of[condition];
    fc_json_object(json, nullptr);
    fc_json_text(json, "name", info->name);
    fc_json_text(json, "severity", fc_severity_name(info->severity));
    fc_json_text(json, "text", info->problem);
    fc_json_text(json, "remedy", info->remedy);
    write_runbook_link(json, info->runbook);
    fc_json_uint(json, "count", cases->count);

    fc_json_array(json, "details");
    const char *detail = (const char *)cases->details.data;
    for (uint32_t i = 0; i < cases->detail_count; i++, detail += strlen(detail) + 1)
        fc_json_text(json, nullptr, detail);
    fc_json_end(json);
    fc_json_end(json);
}

void fc_conditions_json(struct fc_json *json, const char *key,
                        const struct fc_conditions *conditions)
{
    fc_json_array(json, key);
    for (enum fc_condition i = 0; i < FC_CONDITION_COUNT; i++)
        if (conditions->of[i].count > 0)
            fc_condition_json(json, conditions, i);
    fc_json_end(json);
}

void fc_conditions_metrics(const struct fc_conditions *conditions, struct fc_buf *out)
{
    fc_metric_family(out, "fedcat_condition", "gauge",
                     "Cases of each condition that needs the operator; 0 if it does not hold.");
    for (size_t i = 0; i < FC_CONDITION_COUNT; i++)
        fc_buf_format(out, "fedcat_condition{name=\"%s\",severity=\"%s\"} %" PRIu64 "\n",
                      table[i].name, fc_severity_name(table[i].severity), conditions->of[i].count);
}
