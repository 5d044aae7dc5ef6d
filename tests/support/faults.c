#include "tests/support/faults.h"

#include <stdio.h>
#include <string.h>

#include "sim/scenario/fields.h"

void faults_needs(enum fc_fault_kind kind, char out[200])
{
    const struct fc_section *section = &fc_sections[FC_SECTION_FAULTS];
    size_t used = 0;
    out[0] = 0;
    if (kind == FC_FAULT_CHURN) /* needs one of two keys, which the table cannot express */
        used = (size_t)snprintf(out, 200, ", rate: 1 %%/h");
    for (uint32_t i = 1; i < section->field_count; i++) {
        const struct fc_field *field = &section->fields[i];
        char value[FC_QUANTITY_TEXT_MAX] = "1";
        if (!(field->needed_by >> kind & 1))
            continue;
        if (field->kind == FC_FIELD_QUANTITY)
            fc_quantity_write(field->quantity, 1, value);
        else if (field->kind == FC_FIELD_TEXT)
            snprintf(value, sizeof value, "/dev/null");
        used += (size_t)snprintf(out + used, 200 - used, ", %s: %s", field->name, value);
    }
}
