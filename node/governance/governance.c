#include "node/governance/governance.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/governance/ledger_load.h"
#include "node/governance/records_age.h"
#include "node/governance/takedowns.h"
#include "node/control/cli/client.h"
#include "node/control/cli/passphrase.h"
#include "store/core/ledger/cut_off.h"
#include "store/util/config/quantity.h"
#include "store/util/pack.h"

static enum fc_err open_file(struct fc_cli *cli, const char *path, struct fc_ledger **ledger)
{
    struct fc_record_file file;
    enum fc_err err = fc_record_file_read(path, &file);
    if (err != FC_OK)
        return err;
    err = fc_governance_load(&file, ledger);
    if (err == FC_OK)
        fc_records_warn_age(cli, path, *ledger);
    fc_record_file_finish(&file);
    return err;
}

static enum fc_exit check_rule(struct fc_cli *cli, struct fc_client *client,
                               const struct fc_record *record)
{
    struct fc_ledger *ledger = NULL;
    enum fc_exit status = fc_ledger_load_from(cli, client, FC_LEDGER_DECISIONS, &ledger);
    if (status == FC_EXIT_OK)
        status = fc_takedowns_check_in_force(cli, ledger, record);
    fc_ledger_destroy(ledger);
    return status;
}

/* `is_last`: no later record can have replaced it, as happens in a file of all records. */
/* A machine that is restored without current records bases its recovery on the certificate in its
 * backup, which then displaces all later ones (protocol.md, 11.5.5). Returns what that would undo,
 * or NULL. */
static const char *undone_by_recovery(const struct fc_ledger *ledger,
                                      const struct fc_certificate *recovery)
{
    struct fc_participant member;
    if (fc_ledger_participant(ledger, &recovery->participant, &member) != FC_OK ||
        member.certificate->certificate.g <= recovery->g)
        return NULL;
    bool has_older_key = false;
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (held->record.type == FC_RECORD_REVOCATION && held->revocation.g >= recovery->g &&
            fc_hash_eq(&held->revocation.participant, &member.id))
            return "the member's readmission";
        has_older_key |= held->record.type == FC_RECORD_CERTIFICATE &&
                         held->certificate.g <= recovery->g &&
                         fc_key_eq(&held->certificate.feed_key,
                                   &member.certificate->certificate.feed_key);
    }
    return has_older_key ? NULL : "a later change of the feed key, and every node would drop the feed";
}

static enum fc_exit check_recovery(struct fc_cli *cli, struct fc_client *client,
                                   const struct fc_record *record, const char *line)
{
    struct fc_certificate recovery;
    struct fc_ledger *ledger = NULL;
    if (record->type != FC_RECORD_CERTIFICATE || fc_certificate_parse(record, &recovery) != FC_OK ||
        recovery.floor != FC_PROVISIONAL_FLOOR)
        return FC_EXIT_OK;
    const enum fc_exit status = fc_ledger_load_from(cli, client, FC_LEDGER_DECISIONS, &ledger);
    if (status != FC_EXIT_OK)
        return status;
    const char *undone =
        fc_ledger_find(ledger, &record->hash) ? NULL : undone_by_recovery(ledger, &recovery);
    fc_ledger_destroy(ledger);
    if (!undone)
        return FC_EXIT_OK;
    fc_cli_warn(cli,
                "%s: refused, because it was made from an old backup. It would undo %s. The member "
                "must restore into an empty home, with --via URL",
                line, undone);
    return FC_EXIT_REFUSED;
}

static enum fc_exit submit_one(struct fc_cli *cli, struct fc_client *client, struct fc_span bytes,
                               bool is_last, enum fc_submitted *became)
{
    struct fc_hash hash;
    struct fc_record record;
    char line[FC_RECORD_LINE_BYTES] = "record";
    enum fc_err err = fc_record_parse(bytes, &record);
    if (err == FC_OK) {
        fc_record_line(&record, line);
        const enum fc_exit status = check_recovery(cli, client, &record, line);
        if (status != FC_EXIT_OK)
            return status;
        err = fc_client_submit_record(client, bytes, &hash);
    }
    *became = err == FC_OK        ? FC_SUBMITTED_NEW
              : err == FC_E_KNOWN ? FC_SUBMITTED_KNOWN
                                  : FC_SUBMITTED_NOT;
    if (err == FC_E_KNOWN)
        fc_cli_note(cli, "%s: already stored", line);
    /* Nodes renew their descriptors by themselves, so any file of records may have an old one. */
    if (err == FC_E_STALE && record.type == FC_RECORD_DESCRIPTOR) {
        fc_cli_note(cli, "%s: skipped, a newer one is stored", line);
        return FC_EXIT_OK;
    }
    if (err == FC_OK && is_last && fc_takedowns_is_rule(&record)) {
        enum fc_exit status = check_rule(cli, client, &record);
        *became = status == FC_EXIT_REFUSED ? FC_SUBMITTED_VOID : *became;
        return status;
    }
    return err == FC_OK || err == FC_E_KNOWN ? FC_EXIT_OK : fc_client_fail(cli, client, err, line);
}

/* A list waits for its charter only in the node's memory, where strangers' lists can displace it. */
static void repeat_carry_list(struct fc_client *client, struct fc_span previous)
{
    struct fc_record record;
    struct fc_hash hash;
    if (fc_record_parse(previous, &record) == FC_OK && record.type == FC_RECORD_CARRY)
        (void)!fc_client_submit_record(client, previous, &hash);
}

enum fc_exit fc_governance_submit(struct fc_cli *cli, struct fc_span records,
                                  enum fc_submitted *became)
{
    struct fc_client *client = NULL;
    enum fc_exit status = FC_EXIT_OK, last = FC_EXIT_OK;
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    struct fc_unpack in;
    struct fc_span previous = {0};
    fc_unpack_init(&in, records);
    /* One that is refused says nothing about the next; a node that went away does. */
    for (size_t i = 0; in.pos < in.len && last != FC_EXIT_FAILED && last != FC_EXIT_BUSY; i++) {
        enum fc_submitted one = FC_SUBMITTED_NOT;
        struct fc_span bytes = fc_unpack_any(&in);
        last = in.err != FC_OK ? fc_cli_fail(cli, in.err, "records")
                               : submit_one(cli, client, bytes, in.pos == in.len, &one);
        if (last == FC_EXIT_OK)
            repeat_carry_list(client, previous);
        previous = bytes;
        status = status == FC_EXIT_OK ? last : status;
        if (became)
            became[i] = one;
        if (in.err != FC_OK)
            break;
    }
    fc_client_close(client);
    return status;
}

enum fc_exit fc_governance_open(struct fc_cli *cli, const char *records, struct fc_ledger **ledger)
{
    *ledger = NULL;
    if (!records)
        return fc_governance_of_node(cli, false, ledger);
    enum fc_err err = open_file(cli, records, ledger);
    if (err == FC_OK)
        return FC_EXIT_OK;
    fc_ledger_destroy(*ledger);
    *ledger = NULL;
    if (err != FC_E_UNKNOWN)
        return fc_governance_unread(cli, err, records);
    fc_cli_warn(cli,
                "%s has no charter of version 1; the federation's first charter must come first",
                records);
    return FC_EXIT_USAGE;
}

const struct fc_held *fc_governance_charter(struct fc_cli *cli, const struct fc_ledger *ledger,
                                            enum fc_exit *status)
{
    bool disputed = false;
    const struct fc_held *held = fc_ledger_charter(ledger, &disputed);
    if (!held && disputed)
        *status = fc_cli_fail(cli, FC_E_DISPUTED, "no charter is in force");
    else if (!held) {
        fc_cli_warn(
            cli,
            "no charter is in force: it needs more governor signatures (fedcat review FILE)");
        *status = FC_EXIT_REFUSED;
    } else if (disputed)
        fc_cli_warn(cli, "governance is halted by two rival charters: anything signed now is valid "
                         "only until the dispute is resolved (see fedcat charter show)");
    return held;
}

enum fc_exit fc_governance_unread(struct fc_cli *cli, enum fc_err err, const char *path)
{
    if (err != FC_E_FORMAT)
        return fc_cli_fail(cli, err, "%s", path);
    fc_cli_warn(cli, "%s: not a fedcat record file: it is empty, damaged or truncated", path);
    return FC_EXIT_USAGE;
}

void fc_governance_try(struct fc_cli *cli, const char *records, struct fc_ledger **ledger)
{
    *ledger = NULL;
    if (!records) {
        if (fc_home_has(&cli->home, "store/data.mdb") &&
            fc_governance_of_node(cli, true, ledger) != FC_EXIT_OK)
            fc_cli_note(cli, "continuing without this node's records");
        return;
    }
    if (open_file(cli, records, ledger) != FC_OK) {
        fc_ledger_destroy(*ledger);
        *ledger = NULL;
    }
}

bool fc_governance_is_file(const char *name)
{
    struct stat about;
    /* A directory that happens to be called "operator" is no key. */
    return strchr(name, '/') || (stat(name, &about) == 0 && !S_ISDIR(about.st_mode));
}

enum fc_exit fc_governance_key(struct fc_cli *cli, const char *kind, const char *name,
                               struct fc_keyfile *key)
{
    char *in_home = NULL;
    enum fc_exit status = FC_EXIT_OK;
    bool is_file = fc_governance_is_file(name);
    if (!is_file)
        status = fc_cli_key_path(cli, kind, name, &in_home);
    if (status != FC_EXIT_OK)
        return status;
    /* A name such as "alice.key" that keys/ lacks was meant as a file, so report that as missing. */
    const char *extension = strrchr(name, '.');
    if (in_home && extension && strcmp(extension, ".key") == 0 && access(in_home, F_OK) != 0)
        is_file = true;
    const char *path = is_file ? name : in_home;
    if (fc_passphrase_open_key(cli, path, key, &status) == FC_OK &&
        strcmp(fc_key_kind_name(key->kind), kind) != 0) {
        fc_cli_warn(cli, "%s is a %s key; a %s key is required", path, fc_key_kind_name(key->kind),
                    kind);
        fc_keyfile_wipe(key);
        status = FC_EXIT_USAGE;
    }
    free(in_home);
    return status;
}

enum fc_exit fc_governance_participant(struct fc_cli *cli, const struct fc_ledger *ledger,
                                       const char *name, struct fc_participant *out)
{
    size_t found = 0;
    size_t len = strlen(name);
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant participant;
        fc_ledger_participant_at(ledger, i, &participant);
        bool by_id = len >= 4 && len <= 64 && strncmp(fc_hex_of(&participant.id), name, len) == 0;
        bool by_name = participant.certificate &&
                       fc_span_eq(participant.certificate->certificate.name, fc_span_str(name));
        if (by_id || by_name) {
            *out = participant;
            found++;
        }
    }
    if (found == 1)
        return FC_EXIT_OK;
    fc_cli_warn(cli,
                found == 0 ? "no participant is named \"%s\"; see fedcat participants"
                           : "more than one participant is named \"%s\"; specify the full id",
                name);
    return found == 0 ? FC_EXIT_MISSING : FC_EXIT_USAGE;
}

enum fc_exit fc_governance_governor(struct fc_cli *cli, char *text, struct fc_governor *out)
{
    char *last = strrchr(text, ',');
    char *middle = NULL;
    if (last) {
        *last = 0;
        middle = strrchr(text, ',');
    }
    if (!middle || middle == text) {
        if (last)
            *last = ',';
        fc_cli_warn(cli, "invalid governor \"%s\": expected NAME,COUNTRY,KEY", text);
        return FC_EXIT_USAGE;
    }
    *middle = 0;
    out->name = fc_span_str(text);
    const char *country = middle + 1 + strspn(middle + 1, " ");
    const char *given = last + 1 + strspn(last + 1, " ");
    out->country = fc_span_str(country);
    enum fc_exit status = fc_governance_text(cli, "a governor's name", text);
    if (status == FC_EXIT_OK)
        status = fc_governance_country(cli, country);
    if (status != FC_EXIT_OK || fc_cli_key(given, &out->key) == FC_OK)
        return status;
    struct fc_keyfile key;
    enum fc_err err = fc_keyfile_read(given, &key);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "governor %s: key %s", text, given);
    if (key.kind != FC_KEY_GOVERNOR) {
        fc_cli_warn(cli, "governor %s: %s is a %s key, not a governor key", text, given,
                    fc_key_kind_name(key.kind));
        return FC_EXIT_USAGE;
    }
    out->key = key.public_key;
    return FC_EXIT_OK;
}

enum fc_exit fc_governance_text(struct fc_cli *cli, const char *what, const char *text)
{
    if (fc_text_valid(fc_span_str(text), 1, FC_TEXT_BYTES_MAX))
        return FC_EXIT_OK;
    fc_cli_warn(cli, "%s must be 1 to %d bytes of text without control characters", what,
                FC_TEXT_BYTES_MAX);
    return FC_EXIT_USAGE;
}

enum fc_exit fc_governance_country(struct fc_cli *cli, const char *text)
{
    if (text[0] >= 'A' && text[0] <= 'Z' && text[1] >= 'A' && text[1] <= 'Z' && !text[2])
        return FC_EXIT_OK;
    fc_cli_warn(cli, "invalid country \"%.40s\": expected two capital letters, such as DE", text);
    return FC_EXIT_USAGE;
}

enum fc_exit fc_governance_terms(struct fc_cli *cli, const struct fc_charter *charter)
{
    for (uint32_t i = 0; i + 1 < charter->governor_count; i++) {
        const struct fc_governor *one = &charter->governors[i], *other = one + 1;
        if (fc_key_eq(&one->key, &other->key)) {
            fc_cli_warn(cli, "%.*s and %.*s have the same key: each governor needs their own",
                        (int)one->name.len, (const char *)one->name.data, (int)other->name.len,
                        (const char *)other->name.data);
            return FC_EXIT_USAGE;
        }
    }
    if (charter->governor_count == 0) {
        fc_cli_warn(cli, "a charter needs at least one governor");
    } else if (2 * charter->quorum <= charter->governor_count ||
               charter->quorum > charter->governor_count) {
        fc_cli_warn(
            cli, "invalid quorum of %u of %u governors: it must be more than half and at most all",
            charter->quorum, charter->governor_count);
    } else if (charter->admit == 0 || charter->admit > charter->governor_count) {
        fc_cli_warn(cli, "cannot require %u of %u governors to admit: it must be from 1 to all",
                    charter->admit, charter->governor_count);
    } else {
        return FC_EXIT_OK;
    }
    return FC_EXIT_USAGE;
}

enum fc_err fc_governance_version(const char *text, fc_version *out)
{
    char *end = NULL;
    unsigned long incarnation = strtoul(text, &end, 10);
    uint64_t seq = 0;
    if (*text < '0' || *text > '9' || *end != '.' || incarnation > UINT16_MAX)
        return FC_E_FORMAT;
    enum fc_err err = fc_number_read(end + 1, FC_SEQ_MAX, &seq);
    *out = fc_version_make((uint16_t)incarnation, seq);
    return err;
}
