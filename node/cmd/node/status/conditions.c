#include "node/cmd/node/status/conditions.h"

#include <inttypes.h>

#include "node/control/cli/answer.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "node/state/conditions/conditions.h"
#include "node/state/conditions/last_backup.h"
#include "store/util/json/members.h"

enum { INDENT = 14 };

/* Prints the cases that the condition applies to, such as keys or sources. "count" is their total,
 * and "details" may describe only some of them. */
static void print_details(const struct fc_json_value *condition)
{
    const struct fc_json_value *details = fc_json_get(condition, "details");
    const uint64_t count = fc_json_uint_of(condition, "count");
    for (size_t i = 0; i < fc_json_count(details); i++) {
        const char *detail = fc_json_as_text(fc_json_at(details, i));
        printf("%*s", INDENT, "");
        fc_terminal_put_unwrapped(stdout, fc_span_str(detail ? detail : ""));
        (void)putchar('\n');
    }
    if (count > fc_json_count(details))
        printf("%*sand %" PRIu64 " more\n", INDENT, "", count - fc_json_count(details));
}

static void print_condition(const struct fc_cli *cli, const struct fc_json_value *condition)
{
    const struct fc_condition_info *info =
        fc_condition_find_by_name(fc_json_get_text(condition, "name"));
    if (!info)
        return;
    const bool is_critical = info->severity == FC_SEVERITY_CRITICAL;
    printf("to do       %s[%s]%s %s\n", is_critical ? fc_cli_red(cli) : "",
           fc_severity_name(info->severity), is_critical ? fc_cli_plain(cli) : "", info->problem);
    /* Skip the details if other lines of `fedcat status` already show them. */
    if (!info->has_status_lines)
        print_details(condition);
    printf("%*s%s (runbook %s)\n", INDENT, "", info->remedy, info->runbook);
}

void fc_status_conditions_print(const struct fc_cli *cli, struct fc_client *client)
{
    const uint64_t backup_ms = fc_last_backup_ms(&cli->home), now_ms = fc_clock_wall_ms();
    char age[FC_CLOCK_TEXT_BYTES];
    if (backup_ms > 0)
        printf("backup      %s ago\n",
               fc_clock_age(now_ms > backup_ms ? now_ms - backup_ms : 0, age));
    struct fc_json_value *answer = fc_client_report(client, FC_VERB_CONDITIONS);
    const struct fc_json_value *list = fc_json_get(answer, "conditions");
    if (!answer)
        return;
    for (size_t i = 0; i < fc_json_count(list); i++)
        print_condition(cli, fc_json_at(list, i));
    if (fc_json_count(list) == 0)
        puts(fc_client_running(client) ? "to do       nothing" : "to do       start the node");
    else
        puts("runbooks    see operate/troubleshooting.md in the manual");
    fc_json_free(answer);
}
