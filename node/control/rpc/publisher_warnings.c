#include "node/control/rpc/publisher_warnings.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "node/control/rpc/future_heads.h"
#include "node/control/rpc/signing.h"
#include "node/state/home/certificate_expiry.h"
#include "store/util/date.h"

__attribute__((format(printf, 2, 3))) static void say_also(struct fc_call *call, const char *format,
                                                           ...)
{
    size_t used = strlen(call->text);
    va_list arguments;
    if (used > 0 && used + 2 < sizeof call->text)
        used += (size_t)snprintf(call->text + used, sizeof call->text - used, "; ");
    va_start(arguments, format);
    vsnprintf(call->text + used, sizeof call->text - used, format, arguments);
    va_end(arguments);
}

void fc_publisher_warnings_say(struct fc_call *call, const struct fc_hash *participant)
{
    char text[FC_DATE_TEXT_BYTES + FC_EXPIRY_TEXT_BYTES];
    struct fc_participant owner;
    struct fc_feed feed;
    const uint64_t others_ms = fc_signing_others_time_ms(call->service, call->now_ms);
    uint64_t held_ms = fc_replica_feed_kept(call->replica, participant, &feed) == FC_OK
                           ? fc_held_back_until(feed.time_ms, others_ms)
                           : 0;
    if (held_ms > 0) {
        say_also(call,
                 "other nodes hold this feed back until %s: a version was signed while the clock "
                 "was ahead",
                 fc_date_text(held_ms, text));
    }
    char warning[FC_SIGNING_TEXT_BYTES];
    if (fc_signing_warning(call->service, warning)[0])
        say_also(call, "%s", warning);
    if (fc_ledger_participant(fc_replica_ledger(call->replica), participant, &owner) == FC_OK &&
        fc_expiry_soon(owner.certificate->certificate.not_after_ms, call->now_ms)) {
        say_also(call, "the participant's certificate %s: ask the governors to renew it",
                 fc_expiry_text(owner.certificate->certificate.not_after_ms, call->now_ms, text));
    }
}
