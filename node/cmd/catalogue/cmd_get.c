#include <string.h>

#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/control/cli/client_offers.h"
#include "node/control/cli/output_files.h"
#include "node/control/cli/rules/rules_client.h"
#include "node/control/cli/rules/signature.h"
#include "node/control/cli/verdict_text.h"
#include "node/control/render/description.h"
#include "node/control/render/show.h"
#include "node/control/rows/fact_rows.h"
#include "node/os/clock.h"
#include "store/core/record/restricted.h"
#include "store/util/config/option.h"

struct input {
    const char *key, *participant, *out, *reader;
    bool about, urls;
};

static const struct fc_option options[] = {
    {"participant", 'p', "WHO", "Look in this feed (participant id, id prefix or name)",
     FC_TEXT(participant)},
    {"out", 'o', "FILE", "Write the document to this file", FC_TEXT(out)},
    {"about", 'a', NULL,
     "Show its description, files and licences, whether its signature is valid, and which of the "
     "federation's rules it breaks",
     FC_FLAG(about)},
    {"urls", 0, NULL, "Print the URLs of a dataset's files, one per line", FC_FLAG(urls)},
    {"reader", 0, "WHO", "Include the restricted offers that this participant's reading key opens",
     FC_TEXT_ONCE(reader)},
    FC_ARGUMENT(key, "missing argument: the entry's key"),
    {0}};

struct found {
    struct fc_offer_extras extras;
    struct fc_cli *cli;
    struct fc_client *client;
    struct fc_message_entry entry; /* the last; its spans are not used after the search */
    unsigned count;
    char media_type[FC_MEDIA_TYPE_BYTES_MAX + 1];
};

static enum fc_err keep(void *ctx, const struct fc_message_entry *entry)
{
    struct found *found = ctx;
    found->entry = *entry;
    found->count++;
    snprintf(found->media_type, sizeof found->media_type, "%.*s", (int)entry->entry.media_type.len,
             (const char *)entry->entry.media_type.data);
    return FC_OK;
}

static enum fc_err name_feed(void *ctx, const struct fc_message_entry *entry)
{
    const struct found *found = ctx;
    fc_cli_warn(found->cli, "  --participant %s%s", fc_hex_of(&entry->participant),
                fc_client_name(found->client, &entry->participant).text);
    return FC_OK;
}

static enum fc_err read_part(void *ctx, const struct fc_hash *key_hash, struct fc_buf *out)
{
    const struct found *found = ctx;
    return fc_client_content(found->client, &found->entry.participant, key_hash, out);
}

static struct fc_files files_of(struct found *found, const char *key, struct fc_span content)
{
    return (struct fc_files){.key = fc_span_str(key),
                             .content = content,
                             .status = found->entry.entry.status,
                             .extras = fc_offer_extras_view(&found->extras),
                             .read = read_part,
                             .ctx = found,
                             .now_ms = fc_clock_wall_ms()};
}

static enum fc_err print_urls(struct fc_files *files, struct fc_url_counts *counts)
{
    struct fc_document document = {0};
    enum fc_err err = fc_document_describe_with(files->content, &files->extras, &document);
    if (err != FC_OK)
        return err;
    files->about = &document.about;
    err = fc_description_print_urls(files, stdout, counts);
    files->about = NULL;
    fc_document_finish(&document);
    return err;
}

static enum fc_err print_document(struct fc_files *files)
{
    const struct fc_row_reader reader = {fc_words_choose("en"), "", files->now_ms};
    struct fc_document document;
    struct fc_fact_rows rows;
    if (!fc_show_describe(files, &document)) {
        if (fc_restricted_is(files->key))
            printf("%-14s%s\n", "restricted", fc_show_restricted_label(files->key));
        else
            puts("the document has no recognised metadata");
        return FC_OK;
    }
    fc_show_summary(&document, files->now_ms, stdout);
    enum fc_err err = fc_fact_rows_of_entry(&document.about, &reader, FC_ROWS_ALL, &rows);
    fc_fact_rows_print(&rows, stdout);
    files->about = &document.about;
    if (err == FC_OK)
        err = fc_description_print(files, stdout);
    files->about = NULL;
    printf("%-14s%s\n", "signed as", document.proof ? document.proof : "not signed");
    fc_fact_rows_finish(&rows);
    fc_document_finish(&document);
    return err;
}

static enum fc_err description_json(struct fc_json *json, struct fc_files files)
{
    struct fc_document document;
    const bool readable = fc_show_describe(&files, &document);
    const enum fc_err err = fc_show_description_json(json, readable ? &document : NULL, files);
    fc_document_finish(&document);
    return err;
}

static enum fc_err print_about(const struct found *found, struct fc_files *files)
{
    struct fc_credential credential;
    struct fc_roots *roots = fc_signature_roots(found->cli);
    if (found->entry.opened)
        printf("%-14s%s\n", "restricted", "only the members of a group can read this offer");
    enum fc_err err = print_document(files);
    if (err == FC_OK)
        err = fc_signature_check(found->client, files->content, roots, &credential);
    fc_roots_destroy(roots);
    if (err == FC_OK) {
        fc_signature_print(&credential, stdout);
        err = fc_verdict_print_entry(found->client, &found->entry);
    }
    return err;
}

static enum fc_exit print_text(struct found *found, const struct input *input,
                               struct fc_span content)
{
    struct fc_files files = files_of(found, input->key, content);
    struct fc_url_counts counts = {0};
    enum fc_err err = input->urls ? print_urls(&files, &counts) : print_about(found, &files);
    if (err != FC_OK)
        return fc_client_fail(found->cli, found->client, err, input->key);
    if (files.missing > 0) {
        fc_cli_warn(
            found->cli,
            "%s: the list of files is incomplete: %u of the dataset's parts are not on this node",
            input->key, files.missing);
    }
    if (counts.withdrawn > 0) {
        fc_cli_warn(found->cli, "%s: withdrawn files are left out: %u; --about lists them",
                    input->key, counts.withdrawn);
    }
    if (counts.without_url > 0) {
        fc_cli_warn(found->cli,
                    "%s: files without a full http, https or ftp URL are left out: %u of %u",
                    input->key, counts.without_url, counts.without_url + counts.printed);
    } else if (input->urls && counts.printed + counts.withdrawn == 0 && files.missing == 0) {
        fc_cli_warn(found->cli, "%s: the entry lists no files", input->key);
    }
    bool none_usable = counts.without_url > 0 && counts.printed == 0;
    return (files.missing > 0 && input->urls) || none_usable ? FC_EXIT_MISSING : FC_EXIT_OK;
}

static enum fc_exit print_json(struct fc_cli *cli, struct fc_client *client, struct found *found,
                               const char *key, struct fc_span content, enum fc_err held)
{
    const bool has_content = held == FC_OK;
    struct fc_message_participant message;
    struct fc_credential credential;
    struct fc_json *json = fc_json_create();
    found->entry.entry.key = fc_span_str(key);
    found->entry.entry.media_type = fc_span_str(found->media_type);
    fc_json_object(json, NULL);
    fc_show_entry_json(json, &found->entry);
    if (held == FC_E_WITHHELD)
        fc_json_text(json, "takedown", fc_client_explain(client, held));
    if (fc_client_participant(client, &found->entry.participant, &message) == FC_OK) {
        struct fc_show_participant participant;
        fc_show_participant_read(&message, &participant);
        fc_json_object(json, "feed");
        fc_show_participant_json(json, &participant);
        fc_json_end(json);
    }
    enum fc_err err = fc_verdict_entry_json(json, client, &found->entry);
    if (err == FC_OK && has_content)
        err = description_json(json, files_of(found, key, content));
    if (err != FC_OK) {
        fc_json_destroy(json);
        return fc_client_fail(cli, client, err, key);
    }
    if (has_content) {
        struct fc_roots *roots = fc_signature_roots(cli);
        if (fc_signature_check(client, content, roots, &credential) == FC_OK)
            fc_signature_json(json, &credential);
        fc_roots_destroy(roots);
        fc_json_embed(json, "document", content);
    } else {
        fc_json_null(json, "document");
    }
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

static enum fc_exit print(struct fc_cli *cli, struct fc_client *client, struct found *found,
                          const struct input *input)
{
    struct fc_buf content = {0};
    enum fc_err err = fc_client_mark_lifted(client, &found->entry);
    if (err == FC_OK)
        err = fc_client_content(client, &found->entry.participant, &found->entry.entry.key_hash,
                                &content);
    enum fc_exit status = FC_EXIT_OK;
    if (err == FC_OK && (input->about || input->urls || (cli->json && !input->out))) {
        fc_client_await_offers(client, FC_AWAIT_READ_US);
        err = fc_client_extras(client, &found->entry.participant, &found->entry.entry.key_hash,
                               &found->extras);
    }
    if (cli->json && !input->out && (err == FC_OK || err == FC_E_MISSING || err == FC_E_WITHHELD)) {
        status = print_json(cli, client, found, input->key, fc_buf_span(&content), err);
    } else if (err == FC_E_MISSING) {
        fc_cli_warn(cli, "%s: the entry exists, but its content has not been received yet",
                    input->key);
        status = FC_EXIT_MISSING;
    } else if (err == FC_OK && !cli->json && (input->about || input->urls)) {
        status = print_text(found, input, fc_buf_span(&content));
    } else if (err == FC_OK) {
        err = fc_output_write(cli, NULL, input->out ? input->out : "-", fc_buf_span(&content),
                              found->entry.opened ? 0600 : 0644);
        status = err == FC_OK ? fc_cli_wrote(cli, FC_EXIT_OK, input->out)
                              : fc_cli_fail(cli, err, "%s", input->out);
    } else {
        status = fc_client_fail(cli, client, err, input->key);
    }
    fc_offer_extras_finish(&found->extras);
    fc_buf_finish(&content);
    return status;
}

static enum fc_exit get(struct fc_cli *cli, struct fc_client *client, void *from)
{
    const struct input *input = from;
    struct fc_hash participant;
    struct found found = {.cli = cli, .client = client};
    const struct fc_hash *in_feed = NULL;
    if (input->urls && (input->about || input->out || cli->json)) {
        fc_cli_warn(cli, "--urls cannot be combined with --about, --json or --out");
        return FC_EXIT_USAGE;
    }
    if (fc_client_read_as(cli, client, input->reader) != FC_OK)
        return cli->status;
    if (input->participant) {
        if (fc_client_find_participant(cli, client, input->participant, &participant) != FC_OK)
            return cli->status;
        in_feed = &participant;
    }
    struct fc_span key = fc_span_str(input->key);
    enum fc_err err = fc_client_find(client, in_feed, key, keep, &found);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, input->key);
    if (found.count > 1) {
        fc_cli_warn(cli, "%s: %u feeds have an entry with this key; choose one:", input->key,
                    found.count);
        err = fc_client_find(client, NULL, key, name_feed, &found);
        return err == FC_OK ? FC_EXIT_USAGE : fc_client_fail(cli, client, err, input->key);
    }
    return print(cli, client, &found, input);
}

const struct fc_command fc_command_get = {
    .name = "get",
    .args = "KEY",
    .summary = "Print an entry's document, byte for byte",
    .help = "With --json, the output also has the entry's metadata, the time when its feed was "
            "last signed, its description with all files and licences, and whether its signature "
            "is valid.\n\n"
            "Signatures (VC-JWT, Data Integrity, JsonWebSignature2020) are verified against "
            "did:key, did:jwk and the DID documents in the catalogue. Nothing is fetched from the "
            "network.\n\n"
            "At a terminal, control characters are shown as question marks.",
    .example = "fedcat get https://offers.cloud.example/compute-1",
    .options = options,
    .input = &(struct input){0},
    .work = get,
    .run = fc_client_run_command,
};
