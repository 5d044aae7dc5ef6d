#include "node/cmd/node/status_signing.h"

#include "node/cmd/node/clock_dissenters.h"
#include "node/control/cli/client_signing.h"

static const struct {
    const char *name, *text;
} reachability[] = {
    [FC_REACHABLE_UNKNOWN] = {"unknown", "unknown: no peer has dialled this node lately"},
    [FC_REACHABLE_YES] = {"yes", nullptr},
    [FC_REACHABLE_NO] = {"no", "no: other nodes run, but none has connected for an hour"},
    [FC_REACHABLE_NO_ADDRESS] = {"no address", nullptr},
};

static bool fetch_report(struct fc_client *client, struct fc_signing_report *report)
{
    return fc_client_running(client) && fc_client_signing(client, false, report) == FC_OK;
}

void fc_status_signing_json(struct fc_client *client, struct fc_json *json)
{
    struct fc_signing_report report;
    fc_clock_dissenters_report(client, json, "clocks_differing");
    if (!fetch_report(client, &report)) {
        fc_json_null(json, "signing");
        fc_json_null(json, "reachable");
        return;
    }
    fc_json_text(json, "signing", fc_signing_state_name(report.state));
    fc_json_text(json, "reachable", reachability[report.reachable].name);
}

void fc_status_signing_print(struct fc_client *client)
{
    struct fc_signing_report report;
    if (!fetch_report(client, &report))
        return;
    if (report.state != FC_GATE_OPEN)
        printf("signing     only on request: %s\n", report.reason);
    fc_clock_dissenters_report(client, nullptr, nullptr);
    if (reachability[report.reachable].text)
        printf("reachable   %s\n", reachability[report.reachable].text);
}
