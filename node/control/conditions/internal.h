/* The checks that collect.c runs. Each adds what it finds to `out`. */
#ifndef FC_NODE_CONTROL_CONDITIONS_INTERNAL_H
#define FC_NODE_CONTROL_CONDITIONS_INTERNAL_H

#include "node/control/conditions/collect.h"
#include "node/state/config/config.h"

/* What every check is given. All pointers are borrowed. */
struct fc_condition_check {
    const struct fc_home *home;
    struct fc_replica *replica;
    struct fc_board *board; /* NULL if the node is stopped */
    const struct fc_node_status *status;
    const struct fc_config *config; /* as it is in the file, or the defaults if that is invalid */
    uint64_t now_ms;
    struct fc_conditions *out;
};

/* node_checks.c */
enum fc_err fc_conditions_check_network(const struct fc_condition_check *check);
enum fc_err fc_conditions_check_mirror(const struct fc_condition_check *check);
enum fc_err fc_conditions_check_storage(const struct fc_condition_check *check);
enum fc_err fc_conditions_check_waiting_feeds(const struct fc_condition_check *check);

/* governance_checks.c */
enum fc_err fc_conditions_check_membership(const struct fc_condition_check *check);
enum fc_err fc_conditions_check_findings(const struct fc_condition_check *check);
enum fc_err fc_conditions_check_decisions(const struct fc_condition_check *check);

/* publishing_checks.c */
enum fc_err fc_conditions_check_keys(const struct fc_condition_check *check);
enum fc_err fc_conditions_check_groups(const struct fc_condition_check *check);
enum fc_err fc_conditions_check_sources(const struct fc_condition_check *check);

#endif
