#include "node/control/render/facts.h"

#include <string.h>

#include "node/os/terminal.h"
#include "store/model/description/document.h"

/* The output name and the form of each field. The form is TEXT (a string), FLAG (a boolean), LIST
 * (an array), or SAID (a text in several languages, written as an object keyed by language). Fields
 * without a name are not shown. */
static const struct {
    const char *name;
    enum fc_fact_form form;
} fields[FC_FIELD_COUNT] = {
#define ROW(id, name, form, ...) [FC_FACT_##id] = {name, FC_FACT_##form},
    FC_FACT_TABLE(ROW)
#undef ROW
        [FC_FIELD_LICENSE] = {"license", FC_FACT_TEXT},
    [FC_FIELD_ENDPOINT] = {"endpoint", FC_FACT_TEXT},
    [FC_FIELD_THEMES] = {"themes", FC_FACT_LIST},
};

void fc_facts_json(struct fc_json *json, const struct fc_document_fact *facts, uint32_t count,
                   uint64_t now_ms)
{
    /* Each round writes one field, from the run of facts that belong to it. */
    for (uint32_t i = 0; i < count;) {
        int field = facts[i].field;
        enum fc_fact_form form = fields[field].form;
        /* A field without a name is for internal use. */
        if (!fields[field].name || !fc_days_have(facts[i].days, fc_day_of(now_ms))) {
            i++;
            continue;
        }

        if (form == FC_FACT_LIST)
            fc_json_array(json, fields[field].name);
        else if (form == FC_FACT_SAID)
            fc_json_object(json, fields[field].name);

        for (;
             i < count && facts[i].field == field && fc_days_have(facts[i].days, fc_day_of(now_ms));
             i++)
            if (form == FC_FACT_FLAG)
                fc_json_bool(json, fields[field].name, strcmp(facts[i].text, "true") == 0);
            else if (form == FC_FACT_TEXT)
                fc_json_text(json, fields[field].name, facts[i].text);
            else
                fc_json_text(json, form == FC_FACT_SAID ? facts[i].language : nullptr,
                             facts[i].text);

        if (form == FC_FACT_LIST || form == FC_FACT_SAID)
            fc_json_end(json);
    }
}

/* Whether the detail rows (node/control/rows) already show this field in full. */
static bool is_in_rows(int field)
{
    return field == FC_FACT_CONDITIONS || field == FC_FACT_CATEGORIES ||
           field == FC_FACT_JURISDICTIONS || field == FC_FACT_EXIT;
}

void fc_facts_print(const struct fc_document_fact *facts, uint32_t count, uint64_t now_ms,
                    FILE *out)
{
    for (uint32_t i = 0; i < count; i++) {
        const bool first = i == 0 || facts[i - 1].field != facts[i].field ||
                           facts[i - 1].days.first != facts[i].days.first;
        if (fields[facts[i].field].name && fields[facts[i].field].form != FC_FACT_SAID &&
            !is_in_rows(facts[i].field) && fc_days_have(facts[i].days, fc_day_of(now_ms))) {
            fprintf(out, "%-13s ", first ? fields[facts[i].field].name : "");
            fc_terminal_put_unwrapped(out, fc_span_str(facts[i].text));
            fputs(facts[i].field == FC_FACT_CERTIFIED ? " (claimed)\n" : "\n", out);
        }
    }
}
