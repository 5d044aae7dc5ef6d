/* Who controls the federation, as `status` and `join` report it. */
#ifndef FC_NODE_CMD_NODE_CONTROL_REPORT_H
#define FC_NODE_CMD_NODE_CONTROL_REPORT_H

#include "node/control/cli/client.h"
#include "node/control/i18n/control_sentence.h"

struct fc_control_report {
    char sentence[FC_CONTROL_SENTENCE_BYTES]; /* empty if the node has no charter yet */
    uint64_t charter_version;                 /* may be later than the one in force */
    uint32_t keys_here;                       /* the governors whose secret keys are in keys/ */
    bool can_decide, can_replace;             /* with those keys alone */
};

/* Describes the latest undisputed charter that the node holds. */
void fc_control_report_fetch(struct fc_client *client, const struct fc_home *home,
                             struct fc_control_report *out);

/* Prints the lines "governors" of `status`, or nothing if there is no charter. */
void fc_control_report_print(const struct fc_control_report *report, uint64_t version_in_force);

/* Adds the member "control" to an open object. */
void fc_control_report_json(struct fc_json *json, const struct fc_control_report *report);

#endif
