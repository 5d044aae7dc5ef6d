#include "node/cmd/node/status/sources.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/state/sources/source.h"

void fc_status_sources_report(const struct fc_home *home, struct fc_json *json)
{
    struct fc_source *sources = nullptr;
    size_t count = 0;
    if (fc_source_list(home, &sources, &count) != FC_OK)
        count = 0;
    /* The fc_json calls do nothing if `json` is NULL. */
    fc_json_array(json, "paused_sources");
    for (size_t i = 0; i < count; i++) {
        char text[FC_SOURCE_PAUSE_TEXT_BYTES];
        if (!fc_source_pause_text(&sources[i], text))
            continue;
        if (!json)
            printf("%-12s%s is %s\n", "source", sources[i].name, text);
        fc_json_object(json, nullptr);
        fc_json_text(json, "name", sources[i].name);
        fc_json_text(json, "reason", sources[i].restored.pause_reason);
        fc_json_end(json);
    }
    fc_json_end(json);
    free(sources);
}
