/* What `fedcat move` prints: where each mover stands, and everything that is not copied. */
#include "node/cmd/node/move/internal.h"

#include <inttypes.h>
#include <stdarg.h>

#include "node/cmd/node/recovery/backup_sources.h"
#include "node/cmd/node/setup/next_steps.h"
#include "node/control/cli/rules/issuers_client.h"
#include "node/governance/governance.h"
#include "node/os/terminal.h"
#include "node/state/home/keyfile.h"

enum {
    TEXT_BYTES = FC_KEY_BYTES_MAX + 1024, /* an entry's key and a reason */
    LABEL_COLUMNS = 10,
};

static const char *const state_names[] = {[FC_MOVER_APPLIED] = "applied",
                                          [FC_MOVER_BLOCKED] = "blocked",
                                          [FC_MOVER_ADMITTED] = "admitted",
                                          [FC_MOVER_MOVED] = "moved"};
static const char admitted_elsewhere[] = "is admitted, but this home lacks its certificate";

/* Prints a line about something that is not copied, or adds it to the array "left" of --json.
 * `participant` is NULL if it belongs to no participant. */
static void report_leftover(struct fc_move *move, const struct fc_hash *participant,
                            enum fc_move_fate fate, const char *text)
{
    const char *fate_name = fate == FC_MOVE_WAITS ? "waits" : "stays";
    if (!move->cli->json) {
        printf("  %-*s", LABEL_COLUMNS, fate_name);
        fc_terminal_put_unwrapped(stdout, fc_span_str(text));
        putchar('\n');
        return;
    }
    fc_json_object(move->left, nullptr);
    if (participant)
        fc_json_hash(move->left, "participant", participant);
    fc_json_text(move->left, "fate", fate_name);
    fc_json_text(move->left, "text", text);
    fc_json_end(move->left);
}

void fc_copy_leave(struct fc_copy *copy, enum fc_move_fate fate, const char *format, ...)
{
    char text[TEXT_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    copy->left_count++;
    copy->move->leaves_entries = true;
    report_leftover(copy->move, &copy->mover->id, fate, text);
}

void fc_copy_leave_unknown_sources(struct fc_copy *copy)
{
    copy->has_unknown_sources = true;
    report_leftover(copy->move, &copy->mover->id, FC_MOVE_WAITS,
                    "its sources, if it has any: it did not publish from that node. Give its own "
                    "node's home or backup with --from");
}

void fc_copy_name_absent_reader(struct fc_copy *copy, const char *group,
                                const struct fc_hash *member)
{
    const struct fc_span name = fc_record_name(copy->move->origin.ledger, member);
    char text[TEXT_BYTES];
    (void)snprintf(text, sizeof text, "%.*s (%.12s) is in the group %s, and can read once it moves",
                   (int)name.len, (const char *)name.data, fc_hex_of(member), group);
    report_leftover(copy->move, &copy->mover->id, FC_MOVE_WAITS, text);
}

void fc_move_print_heading(const struct fc_move *move, const struct fc_mover *mover)
{
    static const char *const state_texts[] = {
        [FC_MOVER_APPLIED] = "has applied, and is not admitted yet",
        [FC_MOVER_BLOCKED] = "cannot move: ",
        [FC_MOVER_ADMITTED] = "is admitted",
        [FC_MOVER_MOVED] = "has moved already, and is never copied again"};
    if (move->cli->json)
        return;
    printf("%s (%.12s) %s", mover->name, fc_hex_of(&mover->id),
           mover->is_admitted_elsewhere ? admitted_elsewhere : state_texts[mover->state]);
    if (mover->state == FC_MOVER_BLOCKED)
        printf("%s", mover->problem);
    putchar('\n');
    (void)fflush(stdout);
}

static void print_count(uint64_t count, const char *noun)
{
    if (count > 0)
        printf(", %" PRIu64 " %s%s", count, noun, count == 1 ? "" : "s");
}

void fc_move_print_counts(const struct fc_move *move, const struct fc_mover *mover)
{
    const struct fc_move_counts *counts = &mover->counts;
    if (move->cli->json)
        return;
    const char *label = mover->state == FC_MOVER_APPLIED ? "will move" : "copied";
    printf("  %-*s%" PRIu64 " %s", LABEL_COLUMNS, label, counts->entries,
           fc_cli_entries(counts->entries));
    print_count(counts->restricted_offers, "restricted offer");
    print_count(counts->groups, "group");
    print_count(counts->sources, "source");
    print_count(counts->status_lists, "status list");
    putchar('\n');
    (void)fflush(stdout);
}

/* -- what belongs to no mover ------------------------------------------------------------------ */

static size_t count_in_state(const struct fc_move *move, enum fc_mover_state state)
{
    size_t count = 0;
    for (size_t i = 0; i < move->mover_count; i++)
        if (move->movers[i].state == state)
            count++;
    return count;
}

/* Whether the holder of the origin's key at `index` is a mover, or also holds an earlier key. */
static bool is_mover_or_duplicate(const struct fc_move *move, size_t index)
{
    const struct fc_hash *id = &move->origin.keys[index].participant;
    for (size_t i = 0; i < move->mover_count; i++)
        if (fc_hash_eq(&move->movers[i].old_id, id))
            return true;
    for (size_t i = 0; i < index; i++)
        if (fc_hash_eq(&move->origin.keys[i].participant, id))
            return true;
    return false;
}

/* Reports the participants whose feed keys the old node had, and who do not move. A host cannot
 * choose other people's governors for them, so each needs its own recovery key. */
static void report_other_participants(struct fc_move *move, const struct fc_ledger *new_ledger)
{
    for (size_t i = 0; i < move->origin.key_count; i++) {
        const struct fc_hash *id = &move->origin.keys[i].participant;
        struct fc_message_participant old;
        struct fc_participant new_member;
        char text[TEXT_BYTES];
        if (is_mover_or_duplicate(move, i) ||
            fc_ledger_participant(new_ledger, id, &new_member) == FC_OK ||
            fc_client_participant(move->origin.client, id, &old) != FC_OK)
            continue;
        const struct fc_span name = fc_record_name(move->origin.ledger, id);
        (void)snprintf(text, sizeof text,
                       "%.*s, with %" PRIu64 " %s: its recovery key was not given. It can follow "
                       "later",
                       (int)name.len, (const char *)name.data, old.feed.entries,
                       fc_cli_entries(old.feed.entries));
        report_leftover(move, id, FC_MOVE_STAYS, text);
        if (old.feed.entries > 0)
            move->leaves_entries = true;
    }
}

/* Returns what must happen before the new federation counts the attestations of an issuer, as a
 * clause to follow "until". Returns NULL if it counts them already. */
static const char *unmet_condition(const struct fc_issuer *issuer, const struct fc_issuers *trusted,
                                   const struct fc_ledger *new_ledger)
{
    struct fc_participant member;
    if (issuer->is_participant &&
        fc_ledger_participant(new_ledger, &issuer->participant, &member) != FC_OK)
        return "it moves too, and the new governors trust it";
    for (uint32_t i = 0; i < trusted->count; i++)
        if (strcmp(trusted->items[i].id, issuer->id) == 0)
            return nullptr;
    return "the new governors trust it: fedcat rules issuer add";
}

/* A list that cannot be read has no issuers, so nothing counts as trusted by mistake. */
static void report_untrusted_issuers(struct fc_move *move, struct fc_client *client,
                                     const struct fc_ledger *new_ledger)
{
    struct fc_issuers old = {}, trusted = {};
    struct fc_error error;
    if (fc_client_issuers_in_force(move->origin.client, move->origin.ledger, &old, &error) != FC_OK)
        report_leftover(move, nullptr, FC_MOVE_STAYS,
                        "attestations, until the new governors trust their issuers");
    if (old.count > 0 && fc_client_issuers_in_force(client, new_ledger, &trusted, &error) != FC_OK)
        trusted.count = 0;
    for (uint32_t i = 0; i < old.count; i++) {
        const char *condition = unmet_condition(&old.items[i], &trusted, new_ledger);
        char text[TEXT_BYTES];
        if (!condition)
            continue;
        (void)snprintf(text, sizeof text, "attestations by %s, until %s", old.items[i].name,
                       condition);
        report_leftover(move, nullptr, FC_MOVE_STAYS, text);
    }
    fc_issuers_finish(&old);
    fc_issuers_finish(&trusted);
}

/* -- the result -------------------------------------------------------------------------------- */

static void put_mover(struct fc_json *json, const struct fc_mover *mover)
{
    fc_json_object(json, nullptr);
    fc_json_hash(json, "participant", &mover->id);
    fc_json_text(json, "name", mover->name);
    fc_json_text(json, "state", state_names[mover->state]);
    if (mover->state == FC_MOVER_BLOCKED)
        fc_json_text(json, "problem", mover->problem);
    if (mover->is_admitted_elsewhere)
        fc_json_text(json, "problem", admitted_elsewhere);
    fc_json_uint(json, "entries", mover->counts.entries);
    fc_json_uint(json, "restricted_offers", mover->counts.restricted_offers);
    fc_json_uint(json, "groups", mover->counts.groups);
    fc_json_uint(json, "sources", mover->counts.sources);
    fc_json_uint(json, "status_lists", mover->counts.status_lists);
    fc_json_end(json);
}

static enum fc_exit print_json(struct fc_move *move)
{
    struct fc_buf left = {};
    fc_json_end(move->left);
    const enum fc_err err = fc_json_write(move->left, &left);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_array(json, "participants");
    for (size_t i = 0; i < move->mover_count; i++)
        put_mover(json, &move->movers[i]);
    fc_json_end(json);
    fc_json_made(json, "left", fc_buf_span(&left));
    fc_json_end(json);
    fc_buf_finish(&left);
    if (err == FC_OK)
        return fc_cli_print_json(move->cli, json);
    fc_json_destroy(json);
    return fc_cli_fail(move->cli, err, "cannot print the result");
}

static void warn_of_stale_backup(const struct fc_move *move)
{
    uint64_t sources = 0;
    for (size_t i = 0; i < move->mover_count; i++)
        if (move->movers[i].state != FC_MOVER_APPLIED)
            sources += move->movers[i].counts.sources;
    fc_cli_warn(move->cli, "the backup does not know what was withdrawn or changed after it was "
                           "made: check the entries in the new federation");
    if (sources > 0)
        fc_backup_sources_report(move->cli, true);
}

/* Before anybody is admitted, the run is a preview, and what it names is no partial result. */
static bool is_partial(const struct fc_move *move)
{
    const size_t waiting = count_in_state(move, FC_MOVER_APPLIED);
    if (waiting == move->mover_count)
        return false;
    return move->leaves_entries || waiting > 0 || count_in_state(move, FC_MOVER_BLOCKED) > 0;
}

static bool is_sealed(const struct fc_home *home, const char *name)
{
    struct fc_keyfile key;
    return fc_home_key_read(home, "feed", name, &key) == FC_OK && key.sealed;
}

static void report_lost_passphrases(struct fc_move *move)
{
    const struct fc_origin *origin = &move->origin;
    for (size_t i = 0; i < move->mover_count; i++) {
        const struct fc_mover *mover = &move->movers[i];
        bool was_sealed = false;
        for (size_t k = 0; k < origin->key_count; k++)
            was_sealed |= fc_hash_eq(&origin->keys[k].participant, &mover->old_id) &&
                          is_sealed(&origin->cli.home, origin->keys[k].name);
        if (was_sealed && !is_sealed(&move->cli->home, mover->key_name))
            report_leftover(move, &mover->id, FC_MOVE_STAYS,
                            "the feed key's passphrase: protect the new key with fedcat key seal");
    }
}

enum fc_exit fc_move_report(struct fc_move *move, struct fc_client *client)
{
    struct fc_cli *cli = move->cli;
    struct fc_ledger *new_ledger = nullptr;
    enum fc_exit status = fc_governance_from(cli, client, &new_ledger);
    if (status != FC_EXIT_OK)
        return status;
    if (!cli->json)
        puts("In the old federation");
    report_other_participants(move, new_ledger);
    report_untrusted_issuers(move, client, new_ledger);
    report_lost_passphrases(move);
    report_leftover(move, nullptr, FC_MOVE_STAYS,
                    "history, proofs, the governors' rules, tokens, grants and settings");
    fc_ledger_destroy(new_ledger);

    if (cli->json) {
        status = print_json(move);
    } else if (move->hub_url[0] && !fc_client_running(client)) {
        printf("\nTo fetch the certificate, start the node, or else run:\n"
               "  fedcat submit --to %s --home %s\n"
               "Then run this command again to copy.\n",
               move->hub_url, cli->home.path);
    } else if (move->hub_url[0]) {
        puts("The node is fetching the certificate. Run this command again to copy.");
    } else if (count_in_state(move, FC_MOVER_APPLIED) > 0) {
        if (!fc_client_running(client) && !move->is_first_node)
            fc_next_start(cli, false);
        puts("Once the governors have signed, run this command again to copy.");
        if (!fc_client_running(client) && !move->is_first_node)
            puts("If you run no node, it then tells you how to go on without one.");
    }
    (void)fflush(stdout);
    if (move->origin.is_backup)
        warn_of_stale_backup(move);
    if (status == FC_EXIT_OK && is_partial(move))
        return FC_EXIT_PARTLY;
    return status;
}
