/* What has become of the service that an offer is a size of. */
#ifndef FC_STORE_MODEL_DESCRIPTION_SERVICE_STATUS_H
#define FC_STORE_MODEL_DESCRIPTION_SERVICE_STATUS_H

#include <stddef.h>

/* The values are stored in the search index, and sent over the control socket. */
enum fc_service_status {
    FC_SERVICE_ACTIVE,
    FC_SERVICE_DEPRECATED,
    FC_SERVICE_ENDED,
    FC_SERVICE_REVOKED,
    FC_SERVICE_TAKEN_DOWN,
    FC_SERVICE_MISSING, /* deleted, restricted, mistyped, or not here yet */
    FC_SERVICE_STATUSES
};

/* Whether its sizes can no longer be bought. Those of a deprecated service still can. */
static inline bool fc_service_is_gone(enum fc_service_status status)
{
    return status != FC_SERVICE_ACTIVE && status != FC_SERVICE_DEPRECATED;
}

/* Whether readers are told that the service is not in the catalogue. They are not told why. */
static inline bool fc_service_is_absent(enum fc_service_status status)
{
    return status == FC_SERVICE_TAKEN_DOWN || status == FC_SERVICE_MISSING;
}

/* Returns the name of the warning that its sizes get, or NULL. A size is not itself taken down. */
static inline const char *fc_service_status_warning(enum fc_service_status status)
{
    static const char *const names[FC_SERVICE_STATUSES] = {[FC_SERVICE_DEPRECATED] = "deprecated",
                                                           [FC_SERVICE_ENDED] = "ended",
                                                           [FC_SERVICE_REVOKED] = "revoked"};
    return fc_service_is_absent(status) ? "unavailable" : names[status];
}

#endif
