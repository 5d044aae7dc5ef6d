/* The survey asks other nodes whether they hold anything newer. It precedes actions that are unsafe
 * on outdated data, such as serving a backup's entries or replacing a feed key (protocol.md,
 * "Surveys"). It uses ordinary dials and comparisons, so nodes of every release answer. */
#ifndef FC_NET_CORE_SURVEY_H
#define FC_NET_CORE_SURVEY_H

#include "net/core/core.h"

enum { FC_SURVEY_NODES_MAX = 32 };

/* What is known about one surveyed node. The numeric values are sent over the control socket. */
enum fc_survey_state {
    FC_SURVEY_SILENT, /* it could not be reached */
    FC_SURVEY_ASKED,  /* no answer yet: it is connected, or the survey has only just begun */
    FC_SURVEY_AHEAD,  /* it announced newer heads, which have not arrived */
    FC_SURVEY_BEHIND, /* it has nothing newer, but lacks a head that was held here at the start */
    /* it has nothing newer, and has every head held here at the start, or a later one */
    FC_SURVEY_CURRENT,
};

struct fc_survey_node {
    struct fc_key key;
    struct fc_hash participant;
    enum fc_survey_state state;
    /* Whether the surveyed node has the same operator as this node. It may then be the machine that
     * is being replaced, so its silence is ignored. */
    bool same_operator;
};

bool fc_survey_has_answered(const struct fc_survey_node *node);

/* Starts or polls a survey. If none is running, or `restart` is set, starts a new one and returns
 * 0. Otherwise copies the surveyed nodes to `out` and returns their number. The survey ends a few
 * seconds after the last call. Call it between the core's steps. */
uint32_t fc_core_survey(struct fc_core *core, bool restart,
                        struct fc_survey_node out[FC_SURVEY_NODES_MAX]);

enum fc_survey_result {
    FC_SURVEY_NOTHING,  /* no node is current */
    FC_SURVEY_TOO_FEW,  /* at most half of the nodes are current, or a node is ahead */
    FC_SURVEY_MAJORITY, /* more than half are current, and none is ahead */
    FC_SURVEY_COMPLETE, /* at least one is current, and all the others are current or behind */
};

enum fc_survey_result fc_survey_result(const struct fc_survey_node *nodes, uint32_t count);

/* core.c calls these to advance a running survey, and to learn when that is next due. */
void fc_survey_run(struct fc_core *core);
uint64_t fc_survey_deadline_us(const struct fc_core *core);

#endif
