#include "node/formats/hazards/findings.h"

#include <string.h>

enum { TEXT_COUNT = 7 };

struct fc_stored_finding {
    enum fc_hazard hazard;
    uint32_t row;
    const char *code, *property;
    size_t texts; /* the offset of its TEXT_COUNT strings */
};

static void list_texts(struct fc_hazard_finding *finding, const char **out[TEXT_COUNT])
{
    struct fc_sheet_problem *problem = &finding->problem;
    const char **texts[TEXT_COUNT] = {&finding->key,      &problem->worksheet, &problem->column,
                                      &problem->heading,  &problem->value,     &problem->message,
                                      &problem->published};
    memcpy((void *)out, (const void *)texts, sizeof texts);
}

enum fc_err fc_hazard_findings_add(struct fc_hazard_findings *findings,
                                   const struct fc_hazard_finding *finding)
{
    const struct fc_stored_finding stored = {.hazard = finding->hazard,
                                             .row = finding->problem.row,
                                             .code = finding->problem.code,
                                             .property = finding->problem.property,
                                             .texts = findings->texts.len};
    struct fc_hazard_finding copy = *finding;
    const char **texts[TEXT_COUNT];
    if (!fc_spill_room(findings->list, findings->count, findings->cap))
        return FC_E_NOMEM;
    list_texts(&copy, texts);
    for (size_t i = 0; i < TEXT_COUNT; i++) {
        const char *text = *texts[i] ? *texts[i] : "";
        if (fc_spill_text_add(&findings->texts, fc_span(text, strlen(text) + 1)) != FC_OK)
            return FC_E_NOMEM;
    }
    findings->list[findings->count++] = stored;
    return FC_OK;
}

struct fc_hazard_finding fc_hazard_findings_at(const struct fc_hazard_findings *findings,
                                               size_t index)
{
    const struct fc_stored_finding *stored = &findings->list[index];
    struct fc_hazard_finding finding = {
        .hazard = stored->hazard,
        .problem = {.code = stored->code, .row = stored->row, .property = stored->property}};
    const char *at = (const char *)findings->texts.bytes + stored->texts;
    const char **texts[TEXT_COUNT];
    list_texts(&finding, texts);
    for (size_t i = 0; i < TEXT_COUNT; i++) {
        *texts[i] = at;
        at += strlen(at) + 1;
    }
    finding.problem.hazard = fc_hazard_name(stored->hazard);
    return finding;
}

void fc_hazard_findings_truncate(struct fc_hazard_findings *findings, size_t count)
{
    if (count >= findings->count)
        return;
    findings->texts.len = findings->list[count].texts;
    findings->count = count;
}

void fc_hazard_findings_finish(struct fc_hazard_findings *findings)
{
    fc_spill_free(findings->list, findings->cap * sizeof *findings->list);
    fc_spill_text_finish(&findings->texts);
    *findings = (struct fc_hazard_findings){};
}
