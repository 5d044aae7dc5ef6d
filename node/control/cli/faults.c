#include "node/control/cli/faults.h"

#include <stdlib.h>
#include <string.h>

#include "store/util/list.h"

bool fc_faults_add(struct fc_faults *faults, const char *place, const char *text)
{
    struct fc_fault fault = {strdup(place), strdup(text)};
    if (fault.place && fault.text && fc_list_room(faults->list, faults->count, faults->cap)) {
        faults->list[faults->count++] = fault;
        return true;
    }
    free(fault.place);
    free(fault.text);
    return false;
}

void fc_faults_keep(struct fc_faults *faults, const struct fc_cli *cli, const char *place,
                    const char *text)
{
    if (!fc_faults_add(faults, place, text)) {
        fc_cli_warn(cli, "%s: %s", place, text);
    }
}

void fc_faults_finish(struct fc_faults *faults)
{
    for (size_t i = 0; i < faults->count; i++) {
        free(faults->list[i].place);
        free(faults->list[i].text);
    }
    free(faults->list);
    *faults = (struct fc_faults){0};
}

bool fc_fault_text_is_not_stored(const char *text)
{
    return strncmp(text, FC_FAULT_NOT_STORED, strlen(FC_FAULT_NOT_STORED)) == 0;
}

bool fc_fault_is(const struct fc_fault *fault, const char *shared)
{
    return shared && strcmp(fault->text, shared) == 0;
}

void fc_faults_print_shared(const struct fc_faults *faults, const char *shared)
{
    size_t count = 0;
    for (size_t i = 0; i < faults->count; i++) {
        count += fc_fault_is(&faults->list[i], shared);
    }
    if (count > 0) {
        fprintf(stderr, "%zu skipped: %s\n", count, shared);
    }
}

void fc_faults_print(const struct fc_faults *faults, const char *shared)
{
    for (size_t i = 0; i < faults->count; i++) {
        if (!fc_fault_is(&faults->list[i], shared) &&
            !fc_fault_text_is_not_stored(faults->list[i].text)) {
            fprintf(stderr, "%s: %s\n", faults->list[i].place, faults->list[i].text);
        }
    }
    fc_faults_print_shared(faults, shared);
}

void fc_faults_json(struct fc_json *json, const struct fc_faults *faults, const char *place)
{
    fc_json_array(json, "failed");
    for (size_t i = 0; i < faults->count; i++) {
        fc_json_object(json, NULL);
        fc_json_text(json, place, faults->list[i].place);
        fc_json_text(json, "error", faults->list[i].text);
        fc_json_end(json);
    }
    fc_json_end(json);
}
