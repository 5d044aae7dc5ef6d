/* The daemon's log: lines of text, or JSON objects one a line, on standard error. */
#ifndef FC_NODE_STATE_CONFIG_LOG_H
#define FC_NODE_STATE_CONFIG_LOG_H

#include "node/state/config/config.h"
#include "node/state/conditions/board.h"

struct fc_log {
    enum fc_log_format format;
    enum fc_log_level level; /* what is less urgent is left out */
    bool journal;            /* standard error goes to journald: priorities, no time of our own */
    struct fc_board *board;  /* borrowed; or NULL */
};
void fc_log_init(struct fc_log *log, const struct fc_config_log *config);
/* While other threads log. */
void fc_log_change(struct fc_log *log, const struct fc_config_log *config);
void fc_log_say(const struct fc_log *log, enum fc_log_level level, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Logs a problem that lasts, and posts the same text on the board as a case of the condition. End
 * it with fc_board_withdraw. */
void fc_log_condition(const struct fc_log *log, enum fc_log_level level,
                      enum fc_condition condition, const char *subject, const char *format, ...)
    __attribute__((format(printf, 5, 6)));

#endif
