#include "node/cmd/node/clock_dissenters.h"

#include "node/os/terminal.h"
#include "store/util/json/members.h"
#include "store/util/limits.h"

void fc_clock_dissenters_print(const struct fc_json_value *signing)
{
    const struct fc_json_value *differing = fc_json_get(signing, "differing");
    for (size_t i = 0; i < fc_json_count(differing); i++) {
        const struct fc_json_value *other = fc_json_at(differing, i);
        (void)fputs("differs     ", stdout);
        fc_terminal_put(stdout, fc_json_span_of(other, "name"), FC_TEXT_BYTES_MAX, false);
        printf(" (node %.12s) has the time %s\n", fc_json_text_of(other, "node_key"),
               fc_json_text_of(other, "time"));
    }
}
