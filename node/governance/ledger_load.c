/* Builds a command's own ledger, from a file of records or from this node.
 *
 * A ledger refuses a record until it has those that the record depends on, and keeps only a limited
 * number of records that have no effect. Refused records are therefore tried again. If two rival
 * charters have the same predecessor, records alone do not decide between them: the node's operator
 * pins one, and the command's ledger must be given the same pin. */
#include "node/governance/ledger_load.h"

#include <stdlib.h>

#include "node/control/cli/client.h"
#include "store/core/ledger/signatures.h"
#include "store/util/pack.h"

enum { PAGE_RECORDS = 1000 };

/* Adds a file's records in repeated passes until no more are accepted, because they may be in any
 * order. */
static enum fc_err add_file_records(struct fc_ledger *ledger, const struct fc_record_file *file)
{
    bool *accepted = calloc(file->count + 1, 1);
    if (!accepted)
        return FC_E_NOMEM;

    bool made_progress = true;
    enum fc_err err = FC_OK;
    while (made_progress) {
        made_progress = false;
        for (size_t i = 0; i < file->count; i++) {
            struct fc_ledger_change change = {};
            const struct fc_record *record = &file->records[i];
            if (accepted[i] || record->type == FC_RECORD_HEAD ||
                record->type == FC_RECORD_APPLICATION)
                continue;
            enum fc_err add_err = fc_ledger_add(ledger, record, &change);
            fc_buf_finish(&change.evidence);
            accepted[i] = add_err == FC_OK;
            made_progress = made_progress || accepted[i];
            if (add_err == FC_E_NOMEM)
                err = add_err;
        }
    }
    free(accepted);
    return err;
}

/* Creates a ledger from a file. The federation's id is the hash of the first charter, without which
 * this returns FC_E_UNKNOWN. */
enum fc_err fc_governance_load(const struct fc_record_file *file, struct fc_ledger **ledger)
{
    struct fc_hash federation = {{0}};
    for (size_t i = 0; i < file->count; i++) {
        struct fc_charter charter;
        if (file->records[i].type == FC_RECORD_CHARTER &&
            fc_charter_parse(&file->records[i], &charter) == FC_OK && charter.version == 1)
            federation = file->records[i].hash;
    }
    if (fc_hash_is_zero(&federation))
        return FC_E_UNKNOWN;
    enum fc_err err = fc_ledger_create(&federation, fc_verifier_plain(), ledger);
    if (err != FC_OK)
        return err;
    return add_file_records(*ledger, file);
}

/* Adds the node's chain of charters, from version 1 until one is missing. They are added before any
 * other record, because the ledger keeps only a limited number of rival charters, and these must be
 * among them. */
static enum fc_err add_chain(struct fc_client *client, struct fc_ledger *ledger)
{
    struct fc_buf charter = {};
    enum fc_err err = FC_OK;
    for (uint64_t version = 1; err == FC_OK; version++) {
        struct fc_record record;
        struct fc_ledger_change change = {};
        fc_buf_clear(&charter);
        err = fc_client_charter(client, version, &charter, nullptr);
        if (err == FC_OK)
            err = fc_record_parse(fc_buf_span(&charter), &record);
        if (err == FC_OK)
            err = fc_ledger_add(ledger, &record, &change);
        fc_buf_finish(&change.evidence);
    }
    fc_buf_finish(&charter);
    return err == FC_E_NOMEM ? err : FC_OK;
}

/* Makes the ledger follow `charter` rather than any rival, by pinning that charter and each of its
 * ancestors. `file` has the records from which the ledger was loaded, and may be empty. */
enum fc_err fc_governance_follow(struct fc_ledger *ledger, const struct fc_record_file *file,
                                 const struct fc_hash *charter)
{
    struct fc_hash current = *charter;
    enum fc_err err = FC_OK;
    while (err == FC_OK) {
        const struct fc_held *held = fc_ledger_find(ledger, &current);
        if (!held || held->record.type != FC_RECORD_CHARTER || held->charter.version == 1)
            break;
        struct fc_hash previous = held->charter.previous;
        err = fc_ledger_pin(ledger, &current);
        current = previous;
    }
    /* Add the records again. Those that have an effect only with the pins may have been refused the
     * first time. */
    if (err == FC_OK || err == FC_E_MISSING)
        err = add_file_records(ledger, file);
    return err;
}

/* Resolves a dispute between rival charters as the node has: by pinning the charter in force there,
 * and its ancestors. */
static enum fc_err follow_pins(struct fc_client *client, struct fc_ledger *ledger)
{
    struct fc_buf charter = {};
    struct fc_record record;
    /* Version 0 asks for the charter in force. */
    enum fc_err err = fc_client_charter(client, 0, &charter, nullptr);
    if (err == FC_OK)
        err = fc_record_parse(fc_buf_span(&charter), &record);
    if (err == FC_OK)
        err = fc_governance_follow(ledger, &(struct fc_record_file){}, &record.hash);
    fc_buf_finish(&charter);
    return err == FC_E_MISSING ? FC_OK : err;
}

struct download {
    struct fc_ledger *ledger;
    struct fc_record_file refused; /* they may be accepted after later records */
    /* the node's index of the last record received; the next page starts after it */
    uint64_t last_index;
};

static enum fc_err add_record(void *ctx, uint64_t index, const struct fc_record *record)
{
    struct download *download = ctx;
    struct fc_ledger_change change = {};
    download->last_index = index;
    if (record->type == FC_RECORD_HEAD)
        return FC_OK;
    const enum fc_err err = fc_ledger_add(download->ledger, record, &change);
    fc_buf_finish(&change.evidence);
    if (err == FC_OK || err == FC_E_NOMEM)
        return err;
    fc_buf_append(&download->refused.bytes, record->bytes.data, record->bytes.len);
    return fc_buf_check(&download->refused.bytes);
}

/* Adds the records of one response. It consists of an array of [index, type, record], and a flag
 * that says whether `more` pages follow. */
static enum fc_err add_page(struct download *download, struct fc_unpack *in, bool *more)
{
    enum fc_err err = FC_OK;
    for (uint32_t left = fc_unpack_array(in, 0, PAGE_RECORDS); left > 0 && err == FC_OK; left--) {
        struct fc_record record;
        fc_unpack_array(in, 3, 3);
        const uint64_t index = fc_unpack_uint(in, UINT64_MAX);
        fc_unpack_uint(in, FC_RECORD_TYPES);
        err = fc_record_parse(fc_unpack_bin(in, FC_CARRY_BYTES_MAX), &record);
        if (err == FC_OK)
            err = add_record(download, index, &record);
    }
    *more = fc_unpack_uint(in, 1) == 1;
    if (err != FC_OK)
        return err;
    return fc_unpack_end(in);
}

static uint32_t record_type_mask(enum fc_ledger_scope scope)
{
    uint32_t excluded = 1U << FC_RECORD_HEAD;
    if (scope < FC_LEDGER_ALL)
        excluded |= 1U << FC_RECORD_CHECKPOINT;
    if (scope < FC_LEDGER_NODES)
        excluded |= 1U << FC_RECORD_DESCRIPTOR;
    return ~excluded;
}

/* Requests the node's records page by page, and adds them to the ledger. Each request is [last
 * index received, page size, mask of record types]. */
static enum fc_err add_records(struct fc_client *client, enum fc_ledger_scope scope,
                               struct download *download)
{
    enum fc_err err = FC_OK;
    for (bool more = true; more && err == FC_OK;) {
        struct fc_buf arguments = {};
        struct fc_unpack in;
        fc_pack_array(&arguments, 3);
        fc_pack_uint(&arguments, download->last_index);
        fc_pack_uint(&arguments, PAGE_RECORDS);
        fc_pack_uint(&arguments, record_type_mask(scope));
        err = fc_client_call(client, FC_VERB_RECORDS, &arguments, &in);
        if (err == FC_OK) {
            fc_unpack_array(&in, 2, 2);
            err = add_page(download, &in, &more);
        }
    }
    return err;
}

/* Adds the node's records to the ledger, and then retries those that the ledger refused. */
static enum fc_err download_records(struct fc_client *client, enum fc_ledger_scope scope,
                                    struct fc_ledger *ledger)
{
    struct download download = {.ledger = ledger};
    enum fc_err err = add_records(client, scope, &download);
    if (err == FC_OK && download.refused.bytes.len > 0)
        err = fc_record_file_split(&download.refused);
    if (err == FC_OK)
        err = add_file_records(ledger, &download.refused);
    fc_record_file_finish(&download.refused);
    return err;
}

static enum fc_err fill_from_node(struct fc_client *client, enum fc_ledger_scope scope,
                                  struct fc_ledger *ledger)
{
    bool disputed = false;
    enum fc_err err = add_chain(client, ledger);
    if (err == FC_OK)
        err = download_records(client, scope, ledger);
    if (err != FC_OK || !fc_ledger_charter(ledger, &disputed) || !disputed)
        return err;
    /* The charters are in dispute. Copy the node's pins, and then download again, because records
     * that have an effect only with the pins may have been refused or displaced. */
    err = follow_pins(client, ledger);
    if (err != FC_OK)
        return err;
    return download_records(client, scope, ledger);
}

enum fc_exit fc_ledger_load_from(struct fc_cli *cli, struct fc_client *client,
                                 enum fc_ledger_scope scope, struct fc_ledger **ledger)
{
    struct fc_buf charter = {};
    struct fc_record first;
    *ledger = nullptr;
    enum fc_err err = fc_client_charter(client, 1, &charter, nullptr);
    if (err == FC_OK)
        err = fc_record_parse(fc_buf_span(&charter), &first);
    /* The node has verified its records, so this verifier accepts every signature. */
    if (err == FC_OK)
        err = fc_ledger_create(&first.hash, fc_ledger_trusting_verifier(), ledger);
    fc_buf_finish(&charter);
    if (err == FC_OK)
        err = fill_from_node(client, scope, *ledger);
    if (err != FC_OK) {
        fc_ledger_destroy(*ledger);
        *ledger = nullptr;
        return fc_client_fail(cli, client, err, "cannot read this node's records");
    }
    fc_ledger_verify_with(*ledger, fc_verifier_plain()); /* for what the caller adds */
    return FC_EXIT_OK;
}

/* A node that joined by an endpoint or a DNS seed has no charter until its first sync. */
enum fc_exit fc_ledger_load_of_node(struct fc_cli *cli, bool optional, enum fc_ledger_scope scope,
                                    struct fc_ledger **ledger)
{
    struct fc_client *client = nullptr;
    struct fc_buf charter = {};
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    enum fc_exit status = FC_EXIT_OK;
    if (!optional || fc_client_charter(client, 1, &charter, nullptr) != FC_E_MISSING)
        status = fc_ledger_load_from(cli, client, scope, ledger);
    fc_buf_finish(&charter);
    fc_client_close(client);
    return status;
}

/* Loads a ledger with all record types through an open client. */
enum fc_exit fc_governance_from(struct fc_cli *cli, struct fc_client *client,
                                struct fc_ledger **ledger)
{
    return fc_ledger_load_from(cli, client, FC_LEDGER_ALL, ledger);
}

/* Connects to this home's node, and loads a ledger with all record types. */
enum fc_exit fc_governance_of_node(struct fc_cli *cli, bool optional, struct fc_ledger **ledger)
{
    return fc_ledger_load_of_node(cli, optional, FC_LEDGER_ALL, ledger);
}
