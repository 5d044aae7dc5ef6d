/* `fedcat register list`: prints the rows that a participant has published in its register, as text
 * or JSON, or writes them to a spreadsheet. Each row says that another participant (the holder) is
 * certified under a scheme. */
#include "node/cmd/catalogue/export/export_sheet.h"
#include "node/cmd/catalogue/register/internal.h"
#include "node/control/cli/output_files.h"
#include "node/ingest/register/holders.h"
#include "node/ingest/register/offer_edits.h"
#include "node/os/clock.h"

enum { SHOWN_BYTES = 200, SHEET_MODE = 0644 };

static void print_field(const char *prefix, const char *text)
{
    char shown[SHOWN_BYTES];
    if (!text)
        return;
    (void)snprintf(shown, sizeof shown, "%s", text);
    printf("%s%s", prefix, fc_sheet_printable(shown));
}

void fc_register_print_row(const char *label, const struct fc_register_row *row)
{
    printf("%-13s", label);
    print_field(" ", row->key);
    print_field("  ", row->scheme ? row->scheme->name : nullptr);
    print_field("  ", row->holder_name);
    print_field(": ", row->service);
    print_field("  no. ", row->number);
    print_field("  until ", row->valid_until);
    if (row->offer_count > 0)
        printf("  %u offer%s", row->offer_count, row->offer_count == 1 ? "" : "s");
    (void)putchar('\n');
}

static void put_edited_offers(struct fc_json *json, const struct fc_own_row *own)
{
    fc_json_array(json, "edited_offers");
    for (uint32_t i = 0; i < own->row.offer_count; i++)
        if (fc_own_row_offer_was_edited(own, i))
            fc_json_text(json, nullptr, own->row.offers[i].key);
    fc_json_end(json);
}

static void put_fields(struct fc_json *json, const struct fc_own_row *own)
{
    const struct fc_register_row *row = &own->row;
    fc_json_text(json, "scheme", row->scheme->code);
    fc_json_text(json, "holder", fc_hash_is_zero(&own->member) ? nullptr : fc_hex_of(&own->member));
    fc_json_text(json, "holder_name", row->holder_name);
    fc_json_text(json, "service", row->service);
    fc_json_array(json, "offers");
    for (uint32_t i = 0; i < row->offer_count; i++)
        fc_json_text(json, nullptr, row->offers[i].key);
    fc_json_end(json);
    fc_json_text(json, "valid_from", row->valid_from);
    fc_json_text(json, "valid_until", row->valid_until);
    fc_json_text(json, "scope", row->scope);
    fc_json_text(json, "number", row->number);
    fc_json_text(json, "url", row->url);
    fc_json_array(json, "company_numbers");
    for (uint32_t i = 0; i < row->company_numbers.count; i++)
        fc_json_text(json, nullptr, row->company_numbers.items[i]);
    fc_json_end(json);
    fc_json_text(json, "website", row->website);
    fc_json_text(json, "list", row->list);
    put_edited_offers(json, own);
}

static enum fc_exit print_json(struct fc_cli *cli, const struct fc_hash *participant,
                               const struct fc_own_rows *rows)
{
    const uint64_t now_ms = fc_clock_wall_ms();
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_hash(json, "participant", participant);
    fc_json_array(json, "rows");
    for (size_t i = 0; i < rows->count; i++) {
        const struct fc_own_row *own = &rows->items[i];
        fc_json_object(json, nullptr);
        fc_json_text(json, "key", own->row.key);
        fc_json_text(json, "state", fc_own_row_state_name(fc_own_row_state(own, now_ms)));
        if (own->readable)
            put_fields(json, own);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);
    return fc_cli_print_json(cli, json);
}

static enum fc_exit print_text(const struct fc_cli *cli, const struct fc_own_rows *rows)
{
    const uint64_t now_ms = fc_clock_wall_ms();
    bool has_edits = false;
    for (size_t i = 0; i < rows->count; i++) {
        const struct fc_own_row *own = &rows->items[i];
        const enum fc_own_row_state state = fc_own_row_state(own, now_ms);
        const bool is_waiting = state == FC_ROW_VALID && fc_hash_is_zero(&own->member);
        fc_register_print_row(is_waiting ? "waiting" : fc_own_row_state_name(state), &own->row);
        for (uint32_t k = 0; fc_own_row_can_attest(own, now_ms) && k < own->row.offer_count; k++) {
            if (!fc_own_row_offer_was_edited(own, k))
                continue;
            print_field("              edited since it was listed: ", own->row.offers[k].key);
            (void)putchar('\n');
            has_edits = true;
        }
    }
    if (has_edits)
        fc_cli_note(cli, "if a certificate still applies to its edited offer, run: fedcat register "
                         "accept KEY");
    if (rows->count == 0)
        fc_cli_note(cli, "your register has no rows; add some with fedcat register import SHEET");
    return FC_EXIT_OK;
}

/* Whether an import would find the same participant by the row's holder name. */
static bool has_unambiguous_name(const struct fc_register_holders *holders,
                                 const struct fc_register_row *row)
{
    const struct fc_holder *found[2];
    return row->holder_name && fc_holders_find(holders, row->holder_name, found) == 1 &&
           fc_hash_eq(&found[0]->id, &row->holder);
}

/* Writes the rows so that they can be imported again. A holder is written by name if that is
 * unambiguous, and otherwise by id. */
static enum fc_err write_rows(const struct fc_cli *cli, struct fc_client *client,
                              const struct fc_own_rows *rows, struct fc_table_writer *writer)
{
    struct fc_register_holders holders;
    enum fc_err err = fc_holders_load(&holders, client);
    fc_register_sheet_write_headings(writer);
    for (size_t i = 0; i < rows->count && err == FC_OK; i++) {
        const struct fc_register_row *row = &rows->items[i].row;
        if (!rows->items[i].readable)
            fc_cli_warn(cli, "%s cannot be read, and is left out", row->key);
        else if (row->list)
            continue; /* a mirror's rows come from its source */
        else if (fc_hash_is_zero(&row->holder) || has_unambiguous_name(&holders, row))
            err = fc_register_sheet_write_row(writer, row, row->holder_name);
        else
            err = fc_register_sheet_write_row(writer, row, fc_hex_of(&row->holder));
    }
    fc_holders_finish(&holders);
    return err;
}

static enum fc_exit write_sheet(struct fc_cli *cli, struct fc_client *client,
                                const struct fc_own_rows *rows, const char *path)
{
    enum fc_sheet_format format = FC_SHEET_CSV;
    (void)fc_export_sheet_format(path, &format);
    /* Without a separator, the writer produces XLSX. */
    struct fc_table_writer writer = {.separator = format == FC_SHEET_CSV ? ',' : 0};
    struct fc_buf file = {};
    enum fc_err err = write_rows(cli, client, rows, &writer);
    const enum fc_err end_err = fc_table_writer_end(&writer, FC_REGISTER_COLUMNS, &file);
    if (err == FC_OK)
        err = end_err;
    if (err == FC_OK)
        err = fc_output_write(cli, nullptr, path, fc_buf_span(&file), SHEET_MODE);
    fc_buf_finish(&file);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "%s", path);
}

enum fc_exit fc_register_run_list(struct fc_cli *cli, struct fc_client *client,
                                  const struct fc_hash *participant, const char *out)
{
    struct fc_own_rows rows;
    enum fc_exit status;
    enum fc_err err = fc_own_rows_load(&rows, client, participant);
    if (err == FC_OK && !out)
        err = fc_own_rows_look_up_offers(&rows, client);
    if (err != FC_OK)
        status = fc_client_fail(cli, client, err, "the register");
    else if (out)
        status = write_sheet(cli, client, &rows, out);
    else if (cli->json)
        status = print_json(cli, participant, &rows);
    else
        status = print_text(cli, &rows);
    fc_own_rows_finish(&rows);
    return status;
}
