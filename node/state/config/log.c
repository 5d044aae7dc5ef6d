#include "node/state/config/log.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "store/util/date.h"
#include "store/util/json/json.h"

/* sd-daemon(3)'s priorities. */
static const char *const level_prefix[] = {[FC_LOG_ERROR] = "<3>",
                                           [FC_LOG_WARNING] = "<4>",
                                           [FC_LOG_INFO] = "<6>",
                                           [FC_LOG_DEBUG] = "<7>"};

void fc_log_init(struct fc_log *log, const struct fc_config_log *config)
{
    log->journal = getenv("JOURNAL_STREAM") != NULL;
    log->board = NULL;
    fc_log_change(log, config);
}

void fc_log_change(struct fc_log *log, const struct fc_config_log *config)
{
    __atomic_store_n(&log->format, config->format, __ATOMIC_RELAXED);
    __atomic_store_n(&log->level, config->level, __ATOMIC_RELAXED);
}

static void say_json(enum fc_log_level level, const char *text)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_time(json, "time", fc_clock_wall_ms());
    fc_json_text(json, "level", fc_config_levels[level]);
    fc_json_text(json, "text", text);
    fc_json_end(json);
    if (fc_json_print(json, stderr, false) != FC_OK) {
        fprintf(stderr, "%s\n", text);
    }
    fc_json_destroy(json);
}

void fc_log_say(const struct fc_log *log, enum fc_log_level level, const char *format, ...)
{
    char text[1024], time[FC_DATE_TEXT_BYTES];
    va_list args;
    if (level > __atomic_load_n(&log->level, __ATOMIC_RELAXED)) {
        return;
    }
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    flockfile(stderr); /* several threads log, and a line takes several calls */
    if (__atomic_load_n(&log->format, __ATOMIC_RELAXED) == FC_LOG_JSON) {
        say_json(level, text);
        funlockfile(stderr);
        return;
    }
    if (log->journal) {
        fputs(level_prefix[level], stderr);
    } else {
        fprintf(stderr, "%s %-7s ", fc_date_text(fc_clock_wall_ms(), time),
                fc_config_levels[level]);
    }
    /* Texts hold names from records: nothing in them may move the cursor. */
    fc_terminal_put(stderr, fc_span_str(text), sizeof text, false);
    fputc('\n', stderr);
    funlockfile(stderr);
}

void fc_log_condition(const struct fc_log *log, enum fc_log_level level,
                      enum fc_condition condition, const char *subject, const char *format, ...)
{
    char text[FC_CONDITION_DETAIL_BYTES];
    va_list args;
    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    fc_board_post(log->board, condition, subject, text);
    fc_log_say(log, level, "%s", text);
}
