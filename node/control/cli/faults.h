/* What went wrong with single documents, kept for the end, where a person looks. */
#ifndef FC_NODE_CONTROL_CLI_FAULTS_H
#define FC_NODE_CONTROL_CLI_FAULTS_H

#include "node/control/cli/cli.h"

/* Begins the text of a document that an error kept from being stored. Such faults are not printed,
 * because the command ends with that error. */
#define FC_FAULT_NOT_STORED "not stored: "
bool fc_fault_text_is_not_stored(const char *text);

struct fc_fault {
    char *place, *text;
};
struct fc_faults { /* all zero is empty */
    struct fc_fault *list;
    size_t count, cap;
};
/* Copies both strings. False when out of memory. */
bool fc_faults_add(struct fc_faults *faults, const char *place, const char *text);
/* The same, but prints the error at once when out of memory. */
void fc_faults_keep(struct fc_faults *faults, const struct fc_cli *cli, const char *place,
                    const char *text);
void fc_faults_finish(struct fc_faults *faults);
/* A line each on standard error, but for those whose text is `shared`, which may be NULL: it is no
 * fault of theirs and is told in one line with how many there are. */
void fc_faults_print(const struct fc_faults *faults, const char *shared);
/* That line alone. */
void fc_faults_print_shared(const struct fc_faults *faults, const char *shared);
bool fc_fault_is(const struct fc_fault *fault, const char *shared);
/* "failed": a list of objects that call the place `place`. */
void fc_faults_json(struct fc_json *json, const struct fc_faults *faults, const char *place);

#endif
