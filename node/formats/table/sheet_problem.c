#include "node/formats/table/sheet_problem.h"

#include "store/util/json/json.h"

void fc_sheet_problem_json(struct fc_json *json, const struct fc_sheet_problem *problem)
{
    fc_json_text(json, "code", problem->code);
    fc_json_bool(json, "warning", problem->warning);
    fc_json_text(json, "worksheet", problem->worksheet);
    fc_json_uint(json, "row", problem->row);
    fc_json_text(json, "column", problem->column);
    fc_json_text(json, "heading", problem->heading);
    fc_json_text(json, "value", problem->value);
    fc_json_text(json, "published", problem->published);
    fc_json_text(json, "message", problem->message);
    fc_json_uint(json, "more_rows", problem->more_rows);
    if (problem->property)
        fc_json_text(json, "property", problem->property);
    if (problem->hazard)
        fc_json_text(json, "hazard", problem->hazard);
}
