#include "node/state/erasure/erasure.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/os/metrics.h"
#include "node/os/terminal.h"
#include "node/state/config/config.h"
#include "node/state/home/state_file.h"
#include "store/util/append.h"
#include "store/util/date.h"
#include "store/util/json/members.h"

enum { STATE_BYTES = 16 * 1024 };
static const char state_file[] = "erasure.json";

enum fc_err fc_erasure_read(const struct fc_home *home, struct fc_erasure *erasure)
{
    struct fc_json_value *value;
    *erasure = (struct fc_erasure){};
    const enum fc_err err = fc_state_file_load(fc_home_path(home, state_file), STATE_BYTES, &value);
    if (err == FC_OK) {
        const char *problem = fc_json_get_text(value, "problem");
        erasure->since_ms = fc_json_uint_of(value, "since_ms");
        erasure->last_pass_ms = fc_json_uint_of(value, "last_pass_ms");
        erasure->attempt_ms = fc_json_uint_of(value, "attempt_ms");
        erasure->failures = fc_json_uint_of(value, "failures");
        snprintf(erasure->problem, sizeof erasure->problem, "%s", problem ? problem : "");
    }
    fc_json_free(value);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_erasure_write(const struct fc_home *home, const struct fc_erasure *erasure)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_uint(json, "since_ms", erasure->since_ms);
    fc_json_uint(json, "last_pass_ms", erasure->last_pass_ms);
    fc_json_uint(json, "attempt_ms", erasure->attempt_ms);
    fc_json_uint(json, "failures", erasure->failures);
    fc_json_text(json, "problem", erasure->problem);
    fc_json_end(json);
    return fc_state_file_save(fc_home_path(home, state_file), json, 0600);
}

uint64_t fc_erasure_within_ms(const struct fc_home *home)
{
    struct fc_config *config = nullptr;
    bool loaded = fc_config_load(home, &config, nullptr) == FC_OK;
    uint64_t seconds = loaded ? config->erase_within_seconds : FC_CONFIG_ERASE_WITHIN_SECONDS;
    fc_config_free(config);
    return seconds * 1000;
}

/* Text deleted after this time may still be on the disk. */
static uint64_t erased_until_ms(const struct fc_erasure *erasure)
{
    return erasure->last_pass_ms ? erasure->last_pass_ms : erasure->since_ms;
}

/* A time in the future was written while the clock was ahead, and must not delay the pass. */
bool fc_erasure_is_due(const struct fc_erasure *erasure, uint64_t within_ms, uint64_t now_ms)
{
    uint64_t from_ms = erased_until_ms(erasure);
    return erasure->problem[0] || from_ms > now_ms || now_ms - from_ms >= within_ms / 2;
}

bool fc_erasure_is_overdue(const struct fc_erasure *erasure, uint64_t within_ms, uint64_t now_ms)
{
    uint64_t from_ms = erased_until_ms(erasure);
    return from_ms > 0 && from_ms < now_ms && now_ms - from_ms > within_ms;
}

void fc_erasure_print(const struct fc_home *home, uint64_t now_ms)
{
    struct fc_erasure erasure;
    char date[FC_DATE_TEXT_BYTES];
    (void)fc_erasure_read(home, &erasure);
    bool overdue = fc_erasure_is_overdue(&erasure, fc_erasure_within_ms(home), now_ms);
    printf("erasure     %s", overdue ? "OVERDUE (run fedcat repair); " : "");
    if (erasure.last_pass_ms)
        printf("last complete pass %s\n", fc_date_text(erasure.last_pass_ms, date));
    else
        puts("no complete pass yet");
    if (erasure.problem[0]) {
        printf("            not erased: ");
        fc_terminal_put(stdout, fc_span_str(erasure.problem), sizeof erasure.problem, false);
        puts("");
    }
}

void fc_erasure_json(struct fc_json *json, const struct fc_home *home, uint64_t now_ms)
{
    struct fc_erasure erasure;
    uint64_t within_ms = fc_erasure_within_ms(home);
    (void)fc_erasure_read(home, &erasure);
    fc_json_object(json, "erasure");
    if (erasure.last_pass_ms)
        fc_json_time(json, "last_pass", erasure.last_pass_ms);
    else
        fc_json_null(json, "last_pass");
    fc_json_uint(json, "within_seconds", within_ms / 1000);
    fc_json_bool(json, "overdue", fc_erasure_is_overdue(&erasure, within_ms, now_ms));
    fc_json_text(json, "problem", erasure.problem[0] ? erasure.problem : nullptr);
    fc_json_end(json);
}

void fc_erasure_metrics(const struct fc_home *home, uint64_t now_ms, struct fc_buf *out)
{
    struct fc_erasure erasure;
    (void)fc_erasure_read(home, &erasure);
    fc_metric(out, "fedcat_erasure_last_success_timestamp_seconds", "gauge",
              "When the last complete erasure pass began; 0 if never.",
              erasure.last_pass_ms / 1000);
    fc_metric(out, "fedcat_erasure_overdue", "gauge",
              "1 if no erasure pass was completed within erase_within.",
              fc_erasure_is_overdue(&erasure, fc_erasure_within_ms(home), now_ms));
    fc_metric(out, "fedcat_erasure_failures_total", "counter",
              "Erasure passes that left something unerased.", erasure.failures);
}

const char fc_erasure_old_store_warning[] =
    "It holds deleted text, so fedcat erase deletes it, and so does the running node after half "
    "of erase_within (12 hours by default). If it may be the only copy of something, move it out "
    "of the node's home to keep it.";

/* Exactly 13 digits: an operator's own "store.1" or "store.20260131" must not match. */
uint64_t fc_erasure_old_store_time_ms(const char *name)
{
    enum { DIGITS = 13 };
    static const char prefix[] = "store.";
    if (strncmp(name, prefix, sizeof prefix - 1) != 0)
        return 0;
    const char *digits = name + sizeof prefix - 1;
    bool matches = strspn(digits, "0123456789") == DIGITS && digits[DIGITS] == 0;
    return matches ? strtoull(digits, nullptr, 10) : 0;
}
