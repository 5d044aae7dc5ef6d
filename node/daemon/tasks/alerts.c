#include "node/daemon/tasks/alerts.h"

#include <stdlib.h>

#include "store/os/file.h"

enum { RUN_US = 1000 * 1000, ROOM_BYTES = 1024 * 1024 };

/* What the node may use on its disk; 0: it cannot be told. */
static uint64_t free_bytes(const struct fc_alerts *troubles)
{
    char *path = fc_home_path(troubles->service->home, "store");
    uint64_t bytes = path ? fc_file_free_bytes(path) : 0;
    free(path);
    return bytes;
}

void fc_alerts_store(struct fc_alerts *troubles, enum fc_err err)
{
    if (troubles->service->store_fault == FC_OK) {
        fc_log_say(troubles->log, FC_LOG_ERROR, "cannot write to the store: %s%s", fc_err_text(err),
                   err == FC_E_FULL ? "; reads go on, writing is tried again" : "");
    }
    troubles->service->store_fault = err;
    troubles->free_bytes = free_bytes(troubles);
}

void fc_alerts_store_over(struct fc_alerts *troubles)
{
    if (troubles->service->store_fault != FC_OK) {
        fc_log_say(troubles->log, FC_LOG_INFO, "the store takes writes again");
    }
    troubles->service->store_fault = FC_OK;
}

static void look_at_names(struct fc_alerts *troubles)
{
    char host[FC_TRANSPORT_HOST_BYTES] = "";
    uint32_t count = fc_transport_unanswered(troubles->service->transport, host);
    if (count > 0 && !troubles->nameless) {
        fc_log_say(troubles->log, FC_LOG_WARNING,
                   "no name server tells the address of %s%s: peers cannot be dialled by name; "
                   "/etc/resolv.conf names the servers",
                   host, count > 1 ? " and others" : "");
    } else if (count == 0 && troubles->nameless) {
        fc_log_say(troubles->log, FC_LOG_INFO, "name servers answer again");
    }
    troubles->nameless = count > 0;
}

bool fc_alerts_run(struct fc_alerts *troubles, uint64_t now_us)
{
    if (now_us < troubles->next_us) {
        return false;
    }
    troubles->next_us = now_us + RUN_US;
    look_at_names(troubles);
    return troubles->service->store_fault == FC_E_FULL &&
           free_bytes(troubles) >= troubles->free_bytes + ROOM_BYTES;
}
