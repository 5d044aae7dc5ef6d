#include "node/cmd/node/status/governance.h"

#include <inttypes.h>

#include "node/control/cli/answer.h"
#include "node/os/terminal.h"
#include "store/util/json/members.h"

/* Prints the latest settled charter, unless it is the first, which nobody can dispute. If the
 * charter in force (`version`) is later, also says when the next one settles. */
static void print_settlement(const struct fc_json_value *report, uint64_t version)
{
    const uint64_t settled = fc_json_uint_of(report, "settled_version");
    const char *due = fc_json_get_text(report, "next_settles_at");
    const bool automatic = fc_json_as_bool(fc_json_get(report, "settled_automatically"));
    if (settled > 1)
        printf("settled     charter %" PRIu64 ", pinned by %s: %s\n", settled,
               automatic ? "this node" : "the operator",
               fc_json_get_text(report, "settled_charter"));
    if (settled >= version)
        return;
    printf("%-12scharter %" PRIu64 " is not settled, so retired keys can still dispute it; ",
           settled > 1 ? "" : "settled", settled + 1);
    if (due)
        printf("this node pins it at %s\n", due);
    else
        puts("see governance.settle_after and fedcat charter pin");
}

void fc_status_governance_print(struct fc_client *client, uint64_t version)
{
    struct fc_json_value *answer = fc_client_report(client, FC_VERB_GOVERNANCE);
    const struct fc_json_value *report = fc_json_get(answer, "governance");
    if (!answer)
        return;
    print_settlement(report, version);
    const struct fc_json_value *warnings = fc_json_get(report, "warnings");
    for (size_t i = 0; i < fc_json_count(warnings); i++) {
        const struct fc_json_value *warning = fc_json_at(warnings, i);
        const char *kind = fc_json_get_text(warning, "kind");
        const char *text = fc_json_get_text(warning, "text");
        printf("%-12s", kind && strcmp(kind, "split") == 0 ? "split" : "warning");
        fc_terminal_put_unwrapped(stdout, fc_span_str(text ? text : ""));
        (void)putchar('\n');
    }
    fc_json_free(answer);
}
