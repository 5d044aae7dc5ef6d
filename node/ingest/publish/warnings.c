#include "node/ingest/publish/warnings.h"

#include <inttypes.h>

#include "store/util/text.h"

static void copy(char out[FC_WARNING_BYTES], const char *text)
{
    size_t len = fc_utf8_fit(fc_span_str(text), FC_WARNING_BYTES - 1);
    for (size_t i = 0; i < len; i++)
        out[i] = (char)((uint8_t)text[i] < ' ' ? ' ' : text[i]);
    out[len] = '\0';
}

static bool same_kind(const char *a, const char *b)
{
    size_t len = strcspn(a, "\"");
    return strcspn(b, "\"") == len && memcmp(a, b, len) == 0;
}

void fc_warnings_add(struct fc_warnings *warnings, const char *place, struct fc_desc_strings texts)
{
    warnings->documents++;
    for (uint32_t i = 0; i < texts.count; i++) {
        char text[FC_WARNING_BYTES];
        size_t kind = 0;
        copy(text, texts.items[i]);
        while (kind < warnings->kind_count && !same_kind(warnings->kinds[kind].text, text))
            kind++;
        if (kind == FC_WARNING_KINDS) {
            warnings->others++;
            continue;
        }
        if (kind == warnings->kind_count) {
            copy(warnings->kinds[kind].text, text);
            copy(warnings->kinds[kind].place, place);
            warnings->kind_count++;
        }
        warnings->kinds[kind].documents +=
            warnings->kinds[kind].last_document != warnings->documents;
        warnings->kinds[kind].last_document = warnings->documents;
    }
}

void fc_publish_warnings_print(struct fc_warnings *warnings, const struct fc_cli *cli)
{
    for (size_t i = 0; i < warnings->kind_count; i++) {
        const char *place = warnings->kinds[i].place;
        const char *text = warnings->kinds[i].text;
        uint64_t more = warnings->kinds[i].documents - 1;
        if (more > 0)
            fc_cli_note(cli, "warning: %s and %" PRIu64 " more: %s", place, more, text);
        else
            fc_cli_note(cli, "warning: %s: %s", place, text);
    }
    if (warnings->others > 0)
        fc_cli_note(cli, "warning: %" PRIu64 " more of other kinds", warnings->others);
    memset(warnings, 0, sizeof *warnings);
}
