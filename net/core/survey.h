/* The survey asks other nodes whether they hold anything newer. It precedes actions that are unsafe
 * on outdated data, such as serving a backup's entries or replacing a feed key (protocol.md,
 * "Surveys"). It uses ordinary dials and comparisons, so nodes of every release answer. */
#ifndef FC_NET_CORE_SURVEY_H
#define FC_NET_CORE_SURVEY_H

#include "net/core/core.h"

enum { FC_SURVEY_NODES_MAX = 32 };

/* The numbers are sent over the control socket. */
enum fc_survey_state {
    FC_SURVEY_SILENT,  /* it could not be reached */
    FC_SURVEY_ASKED,   /* it is connected, or has had no time to be */
    FC_SURVEY_AHEAD,   /* it announced newer heads, which have not arrived */
    FC_SURVEY_BEHIND,  /* it has nothing newer, but lacks a head that this node began with */
    FC_SURVEY_CURRENT, /* it has nothing newer, and has shown all of those heads or later ones */
};

struct fc_survey_node {
    struct fc_key key;
    struct fc_hash participant;
    enum fc_survey_state state;
    /* It has this node's operator. It may be the machine that is being replaced, so its silence
     * does not count. */
    bool own;
};

/* Begins a survey unless one is running, or in any case if `restart`. It ends a few seconds after
 * the last call. Call it between steps. Copies the nodes that are asked, and returns their
 * count. */
uint32_t fc_core_survey(struct fc_core *core, bool restart,
                        struct fc_survey_node out[FC_SURVEY_NODES_MAX]);

enum fc_survey_result {
    FC_SURVEY_NOTHING,  /* no node is current */
    FC_SURVEY_TOO_FEW,  /* at most half are, or one is ahead */
    FC_SURVEY_MAJORITY, /* more than half are */
    FC_SURVEY_COMPLETE, /* one is, and all have answered */
};

enum fc_survey_result fc_survey_result(const struct fc_survey_node *nodes, uint32_t count);

/* For core.c. */
void fc_survey_run(struct fc_core *core);
uint64_t fc_survey_deadline_us(const struct fc_core *core);

#endif
