/* `fedcat records`: writes the federation's records for governors who have no node. */
#include <stdlib.h>
#include <string.h>

#include "node/control/cli/output_files.h"
#include "node/governance/governance.h"
#include "node/governance/member_client.h"
#include "node/governance/records_age.h"

struct input {
    const char *url, *out, *federation, *token_file;
};

static const struct fc_option options[] = {
    {"out", 'o', "FILE", "Output file (default: records.fcr)", FC_TEXT(out)},
    {"federation", 'f', "ID", "The expected federation id, obtained through another channel",
     FC_TEXT(federation)},
    {"token-file", 0, "FILE", "Read a private node with the token in this file",
     FC_TEXT(token_file)},
    FC_ARGUMENT(url, nullptr),
    {0}};

/* Two charters with the same predecessor are rivals, and a ledger that holds both is disputed. This
 * resolves such a dispute in favour of `charter`, which the member's node follows. It does nothing
 * if there is no dispute. */
static enum fc_err follow_members_charter(const struct fc_cli *cli,
                                          const struct fc_record_file *file,
                                          const struct fc_hash *charter, struct fc_ledger *ledger)
{
    bool disputed = false;
    fc_ledger_charter(ledger, &disputed);
    if (!disputed)
        return FC_OK;
    const enum fc_err err = fc_governance_follow(ledger, file, charter);
    fc_ledger_charter(ledger, &disputed);
    if (err == FC_OK && !disputed)
        fc_cli_warn(cli, "there are rival charters, and the records follow that node's choice: %s",
                    fc_hex_of(charter));
    return err;
}

/* Builds a ledger from the records of the member's node at the given URL. The ledger verifies every
 * record, so the member can withhold records but cannot forge them. Following its choice between
 * rival charters adds no trust, since it could simply have withheld the other charter. */
static enum fc_exit download(struct fc_cli *cli, const struct input *input,
                             struct fc_ledger **ledger)
{
    const char *url = input->url;
    struct fc_member_client *member = nullptr;
    struct fc_record_file file = {};
    struct fc_hash charter = {{0}};
    enum fc_exit status = fc_member_open(cli, url, &member);
    if (status == FC_EXIT_OK)
        status = fc_member_fetch_records(member, input->token_file, &file.bytes, &charter);
    if (status == FC_EXIT_OK) {
        enum fc_err err = fc_record_file_split(&file);
        if (err == FC_OK)
            err = fc_governance_load(&file, ledger);
        if (err == FC_OK)
            err = follow_members_charter(cli, &file, &charter, *ledger);
        if (err != FC_OK)
            status = fc_cli_fail(cli, err, "%s: invalid records", url);
    }
    fc_record_file_finish(&file);
    fc_member_close(member);
    return status;
}

static enum fc_exit check_federation(struct fc_cli *cli, const char *expected,
                                     const struct fc_hash *federation)
{
    struct fc_hash id;
    if (!expected || (fc_cli_hash(expected, &id) == FC_OK && fc_hash_eq(&id, federation)))
        return FC_EXIT_OK;
    fc_cli_warn(cli, "the records are not those of the federation %.64s; nothing was written",
                expected);
    return FC_EXIT_REFUSED;
}

/* Refuses to overwrite a records file that belongs to another federation, or that has newer records
 * than `ledger`. The hash of charter 1 is the federation's id. */
static enum fc_exit check_may_overwrite(struct fc_cli *cli, const char *path,
                                        const struct fc_ledger *ledger)
{
    struct fc_record_file file;
    struct fc_ledger *old_ledger = nullptr;
    const char *problem = nullptr;
    if (strcmp(path, "-") == 0 || !fc_governance_is_file(path) || strncmp(path, "/dev/", 5) == 0 ||
        fc_record_file_read(path, &file) != FC_OK)
        return FC_EXIT_OK;

    const struct fc_held *old_charter = fc_governance_load(&file, &old_ledger) == FC_OK
                                            ? fc_ledger_charter(old_ledger, nullptr)
                                            : nullptr;
    if (old_charter &&
        !fc_ledger_find(ledger, &fc_ledger_charter_version(old_ledger, 1)->record.hash))
        problem = "is of another federation";
    else if (old_charter && !fc_ledger_find(ledger, &old_charter->record.hash))
        problem = "has a charter that this node lacks";

    /* Under the same charter, every certificate and revocation in the file must still be known, or
     * have been superseded. */
    for (size_t i = 0; old_charter && !problem && i < fc_ledger_participant_count(old_ledger);
         i++) {
        struct fc_participant old_member, new_member;
        fc_ledger_participant_at(old_ledger, i, &old_member);
        if (!fc_hash_eq(&old_charter->record.hash,
                        &fc_ledger_charter(ledger, nullptr)->record.hash))
            break; /* a new charter may have dropped records */
        /* `g` rises with each certificate that the governors issue to a participant. The new ledger
         * is behind if it lacks the participant, has an older certificate, or has the same one
         * without its revocation. */
        uint64_t g = old_member.certificate->certificate.g;
        if (fc_ledger_participant(ledger, &old_member.id, &new_member) != FC_OK ||
            new_member.certificate->certificate.g < g ||
            (new_member.certificate->certificate.g == g && old_member.revocation &&
             !new_member.revocation))
            problem = "has decisions that this node lacks";
    }

    fc_ledger_destroy(old_ledger);
    fc_record_file_finish(&file);
    if (problem)
        fc_cli_warn(cli, "%s %s and was not replaced: use another node or another --out", path,
                    problem);
    return problem ? FC_EXIT_REFUSED : FC_EXIT_OK;
}

/* Orders records so that each comes after those that it depends on, and the file can also be
 * submitted. Record types are numbered in that order. */
static int compare_by_dependency(const void *a, const void *b)
{
    const struct fc_held *left = *(const struct fc_held *const *)a;
    const struct fc_held *right = *(const struct fc_held *const *)b;
    if (left->record.type != right->record.type)
        return left->record.type < right->record.type ? -1 : 1;
    if (left->record.type == FC_RECORD_CHARTER && left->charter.version != right->charter.version)
        return left->charter.version < right->charter.version ? -1 : 1;
    /* `r` counts a participant's recoveries, and `g` the governors' decisions about it. */
    if (left->record.type == FC_RECORD_CERTIFICATE && left->certificate.r != right->certificate.r)
        return left->certificate.r < right->certificate.r ? -1 : 1;
    if (left->record.type == FC_RECORD_CERTIFICATE && left->certificate.g != right->certificate.g)
        return left->certificate.g < right->certificate.g ? -1 : 1;
    return fc_hash_cmp(&left->record.hash, &right->record.hash);
}

/* An evidence record contains two records that contradict each other. This tests whether they are
 * charters. */
static bool proves_rival_charters(const struct fc_held *held)
{
    struct fc_record first;
    return held->record.type == FC_RECORD_EVIDENCE &&
           fc_record_parse(held->evidence.first, &first) == FC_OK &&
           first.type == FC_RECORD_CHARTER;
}

/* Whether the record belongs in the file. A file cannot say which charter the node has pinned, so
 * once a dispute is settled, the losing charter and the evidence are left out. */
static bool is_needed(const struct fc_ledger *ledger, const struct fc_held *held, bool disputed)
{
    if (held->record.type == FC_RECORD_CHARTER)
        return disputed || fc_ledger_charter_version(ledger, held->charter.version) == held;
    if (proves_rival_charters(held))
        return disputed;
    return held->record.type != FC_RECORD_CHECKPOINT;
}

/* Writes the records that belong in the file to `path`, and adds their number to `*count`. */
static enum fc_err write_records(const struct fc_cli *cli, const struct fc_ledger *ledger,
                                 const char *path, size_t *count)
{
    const struct fc_held **list = calloc(fc_ledger_record_count(ledger) + 1, sizeof(void *));
    const struct fc_held *checkpoint = fc_records_newest_checkpoint(ledger);
    struct fc_buf bytes = {};
    bool disputed = false;
    if (!list)
        return FC_E_NOMEM;

    fc_ledger_charter(ledger, &disputed);
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++)
        if (is_needed(ledger, fc_ledger_record_at(ledger, i), disputed))
            list[(*count)++] = fc_ledger_record_at(ledger, i);
    /* The newest checkpoint is the only one kept: it dates the file. */
    if (checkpoint)
        list[(*count)++] = checkpoint;
    qsort(list, *count, sizeof(void *), compare_by_dependency);

    for (size_t i = 0; i < *count; i++)
        fc_buf_append(&bytes, list[i]->record.bytes.data, list[i]->record.bytes.len);
    enum fc_err err = fc_buf_check(&bytes);
    if (err == FC_OK)
        err = fc_output_write(cli, ledger, path, fc_buf_span(&bytes), 0644);
    fc_buf_finish(&bytes);
    free(list);
    return err;
}

static enum fc_exit report(struct fc_cli *cli, const char *path, const struct fc_ledger *ledger,
                           size_t count)
{
    const struct fc_hash *federation = &fc_ledger_charter_version(ledger, 1)->record.hash;
    uint64_t version = fc_ledger_charter(ledger, nullptr)->charter.version;
    if (strcmp(path, "-") == 0)
        return FC_EXIT_OK;
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, nullptr);
        fc_json_text(json, "file", path);
        fc_json_hash(json, "federation", federation);
        fc_json_uint(json, "charter_version", version);
        fc_json_uint(json, "participants", fc_ledger_participant_count(ledger));
        fc_json_uint(json, "records", count);
        fc_json_end(json);
        return fc_cli_print_json(cli, json);
    }
    printf("Wrote %s, for --records\n  federation    %s\n  charter       %llu\n"
           "  participants  %zu\n",
           path, fc_hex_of(federation), (unsigned long long)version,
           fc_ledger_participant_count(ledger));
    return FC_EXIT_OK;
}

static enum fc_exit save(struct fc_cli *cli, const struct input *input,
                         const struct fc_ledger *ledger)
{
    enum fc_exit status = FC_EXIT_OK;
    size_t count = 0;
    if (!fc_governance_charter(cli, ledger, &status))
        return status;
    status = check_federation(cli, input->federation,
                              &fc_ledger_charter_version(ledger, 1)->record.hash);
    if (status == FC_EXIT_OK)
        status = check_may_overwrite(cli, input->out, ledger);
    if (status != FC_EXIT_OK)
        return status;
    enum fc_err err = write_records(cli, ledger, input->out, &count);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", input->out);
    fc_records_warn_age(cli, input->out, ledger);
    return report(cli, input->out, ledger, count);
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.out = "records.fcr"};
    struct fc_ledger *ledger = nullptr;
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK)
        return status;

    if (input.url)
        status = download(cli, &input, &ledger);
    else
        status = fc_governance_open(cli, nullptr, &ledger);
    if (status == FC_EXIT_OK)
        status = save(cli, &input, ledger);
    fc_ledger_destroy(ledger);
    return status;
}

const struct fc_command fc_command_records = {
    .name = "records",
    .args = "[URL]",
    .summary = "Write the records file for governors who have no node",
    .help = "Writes a file with the charters, certificates, revocations and takedowns that this "
            "node holds. If you give a URL, they are fetched from the member's node at that URL "
            "instead. Every signature is verified.\n\n"
            "Pass the file to the --records option of review, admit, revoke, charter and cosign. "
            "Write a fresh file each time before you sign.",
    .example = "fedcat records https://catalogue.nimbus.example -o records.fcr",
    .options = options,
    .run = run,
};
