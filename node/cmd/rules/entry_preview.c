#include "node/cmd/rules/entry_preview.h"

#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#include "node/control/cli/rules_client.h"
#include "node/os/terminal.h"
#include "store/base/text.h"
#include "store/record/rule.h"

enum { PREVIEW_BYTES = 2000 };

struct preview {
    FILE *out;
    bool found;
    struct fc_hash commitment;
};

static enum fc_err print_key(void *ctx, const struct fc_message_entry *entry)
{
    struct preview *preview = ctx;
    preview->found = true;
    preview->commitment = entry->entry.commitment;
    fputs("    entry: ", preview->out);
    fc_terminal_put(preview->out, entry->entry.key, FC_KEY_BYTES_MAX, false);
    fprintf(preview->out, " (%" PRIu64 " bytes)\n", entry->entry.size);
    return FC_OK;
}

static void print_document(struct fc_client *client, const struct fc_takedown *takedown,
                           bool section, FILE *out)
{
    struct fc_buf content = {0};
    enum fc_err err =
        section ? fc_client_section(client, &takedown->commitment, &content)
                : fc_client_content(client, &takedown->participant, &takedown->key, &content);
    fputs("    document: ", out);
    if (err == FC_OK) {
        size_t shown = fc_utf8_fit(fc_buf_span(&content), PREVIEW_BYTES);
        fc_terminal_put_unwrapped(out, fc_span(content.data, shown));
        if (shown < content.len)
            fprintf(out, " ... (%zu more bytes)", content.len - shown);
        fputc('\n', out);
    } else {
        fputs(err == FC_E_WITHHELD ? "withheld on this node\n" : "not on this node\n", out);
    }
    fc_buf_finish(&content);
}

void fc_entry_preview(struct fc_client *client, const struct fc_takedown *takedown, FILE *out)
{
    struct preview preview = {.out = out};
    struct fc_rule rule;
    fc_rule_read(takedown->reason, &rule);
    if (rule.kind == FC_RULE_SECTION && client) {
        print_document(client, takedown, true, out);
        return;
    }
    enum fc_err err = client ? fc_client_covered(client, &takedown->participant, &takedown->key,
                                                 FC_COVERED_ENTRY, print_key, &preview)
                             : FC_E_MISSING;
    if (err != FC_OK || !preview.found) {
        fputs("    entry: not available here; to see it, run fedcat show on a node that has it\n",
              out);
        return;
    }
    if (rule.kind != FC_RULE_LIFT && !fc_hash_eq(&preview.commitment, &takedown->commitment))
        fputs("    note: the record names another version than the one this node has\n", out);
    print_document(client, takedown, false, out);
}

void fc_entry_preview_record(const struct fc_cli *cli, const struct fc_record *record, FILE *out)
{
    struct fc_takedown takedown;
    struct fc_client *client = NULL;
    struct fc_cli own = *cli; /* a node that cannot be asked does not fail the command */
    if (record->type != FC_RECORD_TAKEDOWN || fc_takedown_parse(record, &takedown) != FC_OK)
        return;
    char *store = fc_home_path(&cli->home, "store/data.mdb");
    if (store && access(store, F_OK) == 0 && fc_client_open(&own, &client) != FC_OK)
        client = NULL;
    fc_entry_preview(client, &takedown, out);
    fc_client_close(client);
    free(store);
}
