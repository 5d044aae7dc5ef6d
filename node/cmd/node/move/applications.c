/* Applies for the movers. Their pairs (node/state/pending/pairs.h) are kept in
 * HOME/application.fcr, which is also how a later run knows who is moving. */
#include "node/cmd/node/move/internal.h"

#include <stdlib.h>

#include "node/cmd/node/descriptor.h"
#include "node/governance/governance.h"
#include "node/governance/identity.h"
#include "node/os/clock.h"
#include "node/state/config/config.h"
#include "node/state/home/certificate_expiry.h"
#include "node/state/pending/outbox.h"
#include "node/state/pending/pairs.h"
#include "store/core/ledger/cut_off.h"
#include "store/util/append.h"

enum { KEY_NAME_ID_BYTES = 8 }; /* of a participant's id, when its key is named after that */

static const char application_file[] = "application.fcr";

/* The state of one call of fc_move_apply. */
struct applying {
    struct fc_move *move;
    struct fc_cli *cli;
    const struct fc_operator *details;
    struct fc_config *config;
    struct fc_ledger *ledger;    /* the new federation's; NULL while the home has none */
    struct fc_record_file saved; /* the file as this run found it */
    struct fc_buf new_contents;  /* what this run will write to it */
    /* The owner who is to run the new node, or NULL if somebody does so already. */
    const struct fc_owner *new_operator;
};

/* A pair in a file. Its spans are borrowed from that file. */
struct pair {
    const struct fc_record *record; /* the certificate */
    struct fc_certificate certificate, recovery;
    struct fc_span continuation;
};

static bool parse_pair_at(const struct fc_record_file *file, size_t index, struct pair *pair)
{
    pair->record = &file->records[index];
    pair->continuation = fc_pair_continuation_in(file, index);
    return pair->continuation.len > 0 &&
           fc_certificate_parse(pair->record, &pair->certificate) == FC_OK &&
           fc_certificate_parse(&file->records[index + 1], &pair->recovery) == FC_OK;
}

static bool find_pair(const struct fc_record_file *file, const struct fc_hash *participant,
                      struct pair *pair)
{
    for (size_t i = 0; i < file->count; i++)
        if (parse_pair_at(file, i, pair) && fc_hash_eq(&pair->certificate.participant, participant))
            return true;
    return false;
}

static bool is_member(const struct fc_ledger *ledger, const struct fc_hash *participant)
{
    struct fc_participant member;
    return ledger && fc_ledger_participant(ledger, participant, &member) == FC_OK;
}

/* -- the new home ------------------------------------------------------------------------------ */

static enum fc_exit read_saved_pairs(struct applying *applying)
{
    struct fc_record_file *saved = &applying->saved;
    enum fc_err err = fc_home_read(&applying->cli->home, application_file, FC_RECORD_FILE_BYTES_MAX,
                                   &saved->bytes);
    if (err == FC_OK)
        err = fc_record_file_split(saved);
    if (err == FC_OK || err == FC_E_MISSING)
        return FC_EXIT_OK;
    return fc_cli_fail(applying->cli, err, "%s/%s", applying->cli->home.path, application_file);
}

static bool home_is_member_node(const struct applying *applying)
{
    const struct fc_home *home = &applying->cli->home;
    const struct fc_key node_key = fc_identity_key(home, "node", "");
    struct fc_participant member;
    return fc_identity_by_node(applying->ledger, home, &node_key, &member);
}

/* `key export` also saves the keys of a hub's hosted providers, who have not asked to move. */
static bool is_unnamed_guest(void *ctx, const struct fc_owner *owner)
{
    const struct applying *applying = ctx;
    const struct fc_origin *origin = &applying->move->origin;
    const struct fc_hash *old_operator = fc_origin_key_holder(origin, origin->operator_name);
    struct fc_participant member;
    struct pair pair;
    if (owner->is_named || (old_operator && fc_hash_eq(old_operator, &owner->id)) ||
        find_pair(&applying->saved, &owner->id, &pair) || is_member(applying->ledger, &owner->id) ||
        fc_ledger_participant(origin->ledger, &owner->id, &member) != FC_OK)
        return false;
    const struct fc_certificate *certificate = &member.certificate->certificate;
    if (!fc_key_is_zero(&certificate->node_key))
        return false;
    fc_cli_note(applying->cli, "%.*s is hosted, and stays. To move it too, add --recovery %s",
                (int)certificate->name.len, (const char *)certificate->name.data, owner->path);
    return true;
}

/* The old operator runs the new node too. If it does not move, the first owner does. Movers who
 * come to a home that has an operator are hosted there. */
static enum fc_exit choose_operator(struct applying *applying, const struct fc_owners *owners)
{
    const struct fc_origin *origin = &applying->move->origin;
    const struct fc_home *home = &applying->cli->home;
    if (applying->saved.count > 0 || home_is_member_node(applying))
        return FC_EXIT_OK;
    if (owners->count == 0) {
        fc_cli_warn(applying->cli, "give the recovery keys of those who move with --recovery");
        return FC_EXIT_USAGE;
    }
    if (fc_identity_has_key(home, "recovery", applying->config->operator_name)) {
        fc_cli_warn(applying->cli,
                    "%s has the keys of an operator who has not applied. Choose a --home that does "
                    "not exist yet",
                    home->path);
        return FC_EXIT_USAGE;
    }
    const struct fc_hash *old_operator = fc_origin_key_holder(origin, origin->operator_name);
    if (old_operator)
        applying->new_operator = fc_owners_find(owners, old_operator);
    if (!applying->new_operator)
        applying->new_operator = &owners->list[0];
    return FC_EXIT_OK;
}

/* Returns the participant's certificate in the old federation, or NULL if it has none there. */
static const struct fc_certificate *old_certificate(const struct applying *applying,
                                                    const struct fc_hash *participant)
{
    struct fc_participant member;
    if (fc_ledger_participant(applying->move->origin.ledger, participant, &member) != FC_OK)
        return nullptr;
    return &member.certificate->certificate;
}

/* Returns `given`. If that is NULL, returns `old` as a string, which is stored in `copy`. */
static const char *given_or_old(const char *given, struct fc_span old,
                                char copy[FC_TEXT_BYTES_MAX + 1])
{
    (void)snprintf(copy, FC_TEXT_BYTES_MAX + 1, "%.*s", (int)old.len, (const char *)old.data);
    return given ? given : copy;
}

/* Asks only for the address, because the other details are those of the old certificate. */
static enum fc_exit make_node(struct applying *applying, struct fc_ask *ask)
{
    const struct fc_certificate *old = old_certificate(applying, &applying->new_operator->id);
    char name[FC_TEXT_BYTES_MAX + 1], country[FC_TEXT_BYTES_MAX + 1], url[FC_TEXT_BYTES_MAX + 1];
    struct fc_operator details = *applying->details;
    details.name = given_or_old(details.name, old->name, name);
    details.country = given_or_old(details.country, old->country, country);
    details.url = given_or_old(details.url, old->url, url);
    details.recovery = applying->new_operator->path;
    fc_operator_ask(ask, &details, false);
    const enum fc_exit status = fc_ask_end(ask);
    if (status != FC_EXIT_OK)
        return status;
    return fc_operator_make(applying->cli, &details);
}

/* Reads the configuration and the ledger afresh. A home has no ledger until its store is complete.
 * The files named here are written after that, so an interrupted first run has left none. */
static enum fc_exit load_new_home(struct applying *applying)
{
    fc_config_free(applying->config);
    fc_ledger_destroy(applying->ledger);
    applying->config = nullptr;
    applying->ledger = nullptr;
    if (fc_cli_config(applying->cli, &applying->config) != FC_OK)
        return applying->cli->status;
    const struct fc_home *home = &applying->cli->home;
    if (!fc_home_has(home, "store/data.mdb") ||
        !(fc_home_has(home, "bootstrap.json") || fc_home_has(home, "fedcat.sock") ||
          fc_home_has(home, "feed-keys.json") || fc_home_has(home, application_file)))
        return FC_EXIT_OK;
    return fc_governance_of_node(applying->cli, true, &applying->ledger);
}

/* -- signing ----------------------------------------------------------------------------------- */

/* A newcomer gets the later charters without their carry lists, so they are not in force here until
 * it is admitted. Its pair must name the newest all the same. */
static const struct fc_held *newest_charter(const struct fc_ledger *ledger)
{
    const struct fc_held *newest = fc_ledger_charter(ledger, nullptr);
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (held->record.type == FC_RECORD_CHARTER &&
            held->charter.version > newest->charter.version)
            newest = held;
    }
    return newest;
}

/* The charter under which the governors sign now. `applying->ledger` has a charter in force. */
static const struct fc_held *current_charter(const struct applying *applying)
{
    if (home_is_member_node(applying))
        return fc_ledger_charter(applying->ledger, nullptr);
    return newest_charter(applying->ledger);
}

/* A hosted mover's key is named after its URL, as by `fedcat host`, or else after its id. A key
 * under the id's name can only be from an interrupted run for the same mover. */
static void choose_key_name(const struct applying *applying, const struct fc_certificate *first,
                            struct fc_mover *mover)
{
    char url[FC_TEXT_BYTES_MAX + 1];
    if (!fc_key_is_zero(&first->node_key)) {
        (void)snprintf(mover->key_name, sizeof mover->key_name, "%s",
                       applying->config->operator_name);
        return;
    }
    fc_hosted_key(given_or_old(nullptr, first->url, url), mover->key_name);
    if (!fc_home_name_fits(mover->key_name) ||
        fc_identity_has_key(&applying->cli->home, "feed", mover->key_name))
        fc_hex(mover->id.b, KEY_NAME_ID_BYTES, mover->key_name);
}

/* The id is the hash of the first feed key and the recovery key, so both come from the mover's
 * first certificate. Its name, country and URL come from its current one. */
static struct fc_certificate draft_certificate(const struct applying *applying,
                                               const struct fc_mover *mover, bool runs_node)
{
    const struct fc_certificate *old = old_certificate(applying, &mover->id);
    const struct fc_certificate *first =
        fc_origin_first_certificate(&applying->move->origin, &mover->id);
    struct fc_certificate certificate = {
        .federation = fc_ledger_charter_version(applying->ledger, 1)->record.hash,
        .participant = mover->id,
        .name = old->name,
        .country = old->country,
        .url = old->url,
        .feed_key = first->feed_key,
        .recovery_key = first->recovery_key};
    fc_pair_set_terms(current_charter(applying), fc_clock_wall_ms(), &certificate);
    if (!runs_node)
        return certificate;

    const struct fc_operator *details = applying->details;
    const struct fc_config *config = applying->config;
    if (details->name)
        certificate.name = fc_span_str(details->name);
    if (details->country)
        certificate.country = fc_span_str(details->country);
    if (details->url)
        certificate.url = fc_span_str(details->url);
    certificate.node_key = fc_identity_key(&applying->cli->home, "node", "");
    for (uint32_t i = 0; i < config->announce_count && i < FC_ENDPOINTS_MAX; i++)
        certificate.endpoints[certificate.endpoint_count++] = fc_span_str(config->announce[i]);
    return certificate;
}

/* Appends the certificate, signed with `key` unless that is NULL. */
static enum fc_err append_certificate(const struct fc_certificate *certificate,
                                      const struct fc_sign_key *key, struct fc_buf *out)
{
    struct fc_buf body = {};
    enum fc_err err = fc_certificate_body(certificate, &body);
    if (err == FC_OK && key)
        err = fc_record_sign(FC_RECORD_CERTIFICATE, fc_buf_span(&body), key, out);
    else if (err == FC_OK)
        err = fc_record_write(FC_RECORD_CERTIFICATE, fc_buf_span(&body), nullptr, 0, out);
    fc_buf_finish(&body);
    return err;
}

/* Appends the descriptor of the mover's node, if it runs one, and a cut-off that waits for that
 * descriptor. Without the cut-off, a thief who has the first feed key could still add a node. */
static enum fc_err append_descriptors(struct applying *applying,
                                      const struct fc_certificate *recovery,
                                      const struct fc_sign_key *feed_key)
{
    char region[FC_TEXT_BYTES_MAX];
    const bool runs_node = !fc_key_is_zero(&recovery->node_key);
    struct fc_descriptor node = {.node_key = recovery->node_key,
                                 .endpoint_count = recovery->endpoint_count,
                                 .region = fc_span_str(applying->config->region)};
    memcpy(node.endpoints, recovery->endpoints, sizeof node.endpoints);
    const struct fc_descriptor cut_off =
        fc_cut_off_make(&recovery->feed_key, runs_node ? 1 : 0, region);
    enum fc_err err = FC_OK;
    if (runs_node)
        err = fc_descriptor_sign(applying->ledger, recovery, &node, feed_key,
                                 &applying->new_contents);
    if (err != FC_OK)
        return err;
    return fc_descriptor_sign(applying->ledger, recovery, &cut_off, feed_key,
                              &applying->new_contents);
}

static enum fc_exit sign_pair(struct applying *applying, const struct fc_owner *owner,
                              struct fc_mover *mover, bool runs_node)
{
    struct fc_cli *cli = applying->cli;
    struct fc_keyfile feed_key = {};
    struct fc_key public_key;
    const struct fc_certificate first = draft_certificate(applying, mover, runs_node);
    if (!mover->key_name[0])
        choose_key_name(applying, &first, mover);
    enum fc_exit status =
        fc_new_node_ensure_key(cli, FC_KEY_FEED, mover->key_name, false, &public_key);
    if (status == FC_EXIT_OK)
        status = fc_governance_key(cli, "feed", mover->key_name, &feed_key);
    if (status != FC_EXIT_OK)
        return status;

    const struct fc_certificate recovery = fc_pair_recovery(&first, &public_key);
    enum fc_err err = append_certificate(&first, nullptr, &applying->new_contents);
    if (err == FC_OK)
        err = append_certificate(&recovery, &owner->recovery.sign, &applying->new_contents);
    if (err == FC_OK)
        err = append_descriptors(applying, &recovery, &feed_key.sign);
    fc_keyfile_wipe(&feed_key);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot write the application of %s", mover->name);
    return FC_EXIT_OK;
}

static bool matches_if_given(const char *given, struct fc_span applied)
{
    return !given || fc_span_eq(fc_span_str(given), applied);
}

/* A saved pair must name the current charter and have a plausible start. The operator's must also
 * agree with any name, country or URL that was given for this run. */
static bool is_pair_usable(const struct applying *applying, const struct pair *pair)
{
    const struct fc_operator *details = applying->details;
    const struct fc_certificate *applied = &pair->certificate;
    if (!fc_hash_eq(&applied->charter, &current_charter(applying)->record.hash) ||
        !fc_certificate_start_is_plausible(applied->not_before_ms, fc_clock_wall_ms()))
        return false;
    return fc_key_is_zero(&applied->node_key) ||
           (matches_if_given(details->name, applied->name) &&
            matches_if_given(details->country, applied->country) &&
            matches_if_given(details->url, applied->url));
}

/* Keeps an earlier pair, or signs it again with the same feed key if it can no longer be used. */
static enum fc_exit renew_pair(struct applying *applying, const struct pair *pair,
                               const struct fc_owners *owners)
{
    const struct fc_hash *id = &pair->certificate.participant;
    const struct fc_owner *owner = fc_owners_find(owners, id);
    /* A participant that the origin does not know has come from a third federation. */
    if (old_certificate(applying, id)) {
        struct fc_mover *mover = fc_mover_add(applying->move, id);
        if (!mover)
            return fc_cli_fail(applying->cli, FC_E_NOMEM, "cannot apply");
        (void)fc_mover_find_key(&applying->cli->home, &pair->recovery.feed_key, mover->key_name);
        const bool is_outdated =
            !is_member(applying->ledger, id) && !is_pair_usable(applying, pair);
        if (is_outdated && owner)
            return sign_pair(applying, owner, mover, !fc_key_is_zero(&pair->certificate.node_key));
        if (is_outdated) {
            mover->state = FC_MOVER_BLOCKED;
            mover->problem = "its application is out of date; give its key with --recovery";
        }
    }
    fc_buf_put(&applying->new_contents, pair->record->bytes);
    fc_buf_put(&applying->new_contents, pair->continuation);
    return FC_EXIT_OK;
}

/* `setup` and `join` give an operator a new id. Its old self would be a second member.
 * Returns true if it has warned. */
static bool warn_if_joined_anew(const struct applying *applying, const struct fc_mover *mover)
{
    struct fc_participant operator;
    if (!fc_identity_by_name(applying->ledger, &applying->cli->home,
                             applying->config->operator_name, &operator) ||
        !fc_span_eq(operator.certificate->certificate.name, fc_span_str(mover->name)))
        return false;
    fc_cli_warn(
        applying->cli,
        "%s is this node's operator already, under a new id. To copy its entries to that id, use "
        "--participant instead of the address. To keep its old id, move into a home that does not "
        "exist yet; a founder writes the charter with fedcat federation new",
        mover->name);
    return true;
}

static enum fc_exit add_owner(struct applying *applying, const struct fc_owner *owner)
{
    const size_t count_before = applying->move->mover_count;
    struct fc_mover *mover = fc_mover_add(applying->move, &owner->id);
    if (!mover)
        return fc_cli_fail(applying->cli, FC_E_NOMEM, "cannot apply");
    /* The list does not grow for an owner who is in it already. */
    const bool has_applied = applying->move->mover_count == count_before;
    if (has_applied || is_member(applying->ledger, &owner->id))
        return FC_EXIT_OK;
    if (warn_if_joined_anew(applying, mover))
        return FC_EXIT_REFUSED;
    return sign_pair(applying, owner, mover, owner == applying->new_operator);
}

/* Writes the file anew. An ordinary application in it, from `fedcat join`, stays. */
static enum fc_exit write_pairs(struct applying *applying, const struct fc_owners *owners)
{
    const struct fc_record_file *saved = &applying->saved;
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < saved->count && status == FC_EXIT_OK; i++) {
        struct pair pair;
        if (parse_pair_at(saved, i, &pair))
            status = renew_pair(applying, &pair, owners);
        else if (saved->records[i].type == FC_RECORD_APPLICATION)
            fc_buf_put(&applying->new_contents, saved->records[i].bytes);
    }
    if (status == FC_EXIT_OK && applying->new_operator)
        status = add_owner(applying, applying->new_operator);
    for (size_t i = 0; i < owners->count && status == FC_EXIT_OK; i++)
        status = add_owner(applying, &owners->list[i]);
    if (status != FC_EXIT_OK ||
        fc_span_eq(fc_buf_span(&applying->new_contents), fc_buf_span(&saved->bytes)))
        return status;

    enum fc_err err = fc_buf_check(&applying->new_contents);
    if (err == FC_OK)
        err = fc_home_write(&applying->cli->home, application_file,
                            fc_buf_span(&applying->new_contents), 0644);
    if (err != FC_OK)
        return fc_cli_fail(applying->cli, err, "%s/%s", applying->cli->home.path, application_file);
    fc_record_file_finish(&applying->saved);
    applying->saved = (struct fc_record_file){};
    return read_saved_pairs(applying);
}

/* -- submitting -------------------------------------------------------------------------------- */

/* The running node may have got there first, or have signed a newer descriptor of its own. */
static enum fc_exit submit_to_own_node(struct fc_cli *cli, struct fc_span records)
{
    struct fc_client *client = nullptr;
    struct fc_unpack in;
    struct fc_hash hash;
    enum fc_exit status = FC_EXIT_OK;
    if (fc_client_open(cli, &client) != FC_OK)
        return cli->status;
    fc_unpack_init(&in, records);
    while (status == FC_EXIT_OK && in.err == FC_OK && in.pos < in.len) {
        const enum fc_err err = fc_client_submit_record(client, fc_unpack_any(&in), &hash);
        if (err != FC_OK && err != FC_E_KNOWN && err != FC_E_STALE)
            status = fc_client_fail(cli, client, err, "cannot replace the first feed key");
    }
    fc_client_close(client);
    return status;
}

/* With the continuation stored, the running node submits it if the certificate arrives alone. */
static enum fc_exit submit_continuations(struct applying *applying)
{
    struct fc_cli *cli = applying->cli;
    struct fc_buf due = {};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < applying->saved.count && err == FC_OK; i++) {
        struct pair pair;
        if (parse_pair_at(&applying->saved, i, &pair) &&
            !fc_ledger_find(applying->ledger, &applying->saved.records[i + 1].hash))
            err = fc_pair_keep(&cli->home, &pair.record->hash, pair.continuation);
    }
    if (err == FC_OK)
        err = fc_pairs_collect_due(&cli->home, applying->ledger, &due);
    enum fc_exit status = FC_EXIT_OK;
    if (err != FC_OK)
        status = fc_cli_fail(cli, err, "%s/forwarding", cli->home.path);
    else if (due.len > 0)
        status = submit_to_own_node(cli, fc_buf_span(&due));
    if (status == FC_EXIT_OK && due.len > 0)
        status = load_new_home(applying);
    fc_buf_finish(&due);
    return status;
}

/* The first URL that has accepted everything so far; NULL if there is none. */
static const char *accepting_url(const struct fc_join_request *join)
{
    for (size_t i = 0; i < join->count; i++)
        if (join->addresses[i].kind == FC_JOIN_URL && join->addresses[i].status == FC_EXIT_OK)
            return join->addresses[i].text;
    return nullptr;
}

/* Without a running node, a home does not learn that the governors have signed. */
static void ask_if_admitted(struct fc_move *move, const struct fc_join_request *join,
                            struct fc_mover *mover)
{
    for (size_t i = 0; i < join->count && !mover->is_admitted_elsewhere; i++) {
        const struct fc_join_address *address = &join->addresses[i];
        mover->is_admitted_elsewhere = address->kind == FC_JOIN_URL &&
                                       address->status == FC_EXIT_OK &&
                                       fc_member_shows_participant(address->member, &mover->id);
        if (mover->is_admitted_elsewhere)
            (void)snprintf(move->hub_url, sizeof move->hub_url, "%s", address->text);
    }
}

/* A refusal is no failure, because the file serves as well. A node limits how many pairs one
 * address may send. */
static void submit_open_pairs(struct applying *applying, struct fc_join_request *join)
{
    struct fc_cli *cli = applying->cli;
    size_t open_count = 0;
    applying->move->is_first_node =
        join->boot.node_count + join->boot.seed_count == 0 && !accepting_url(join);
    for (size_t i = 0; i < applying->move->mover_count; i++) {
        struct fc_mover *mover = &applying->move->movers[i];
        struct pair pair;
        if (mover->state != FC_MOVER_APPLIED || !find_pair(&applying->saved, &mover->id, &pair))
            continue;
        ask_if_admitted(applying->move, join, mover);
        if (mover->is_admitted_elsewhere)
            continue;
        open_count++;
        /* In the file, the continuation directly follows the certificate. */
        (void)fc_join_submit(
            join, fc_span(pair.record->bytes.data, pair.record->bytes.len + pair.continuation.len));
    }
    if (open_count == 0)
        return;

    const char *url = accepting_url(join);
    if (url && fc_outbox_set_sponsor(&cli->home, url) != FC_OK)
        fc_cli_warn(cli, "cannot write to %s/forwarding", cli->home.path);
    if (url)
        fc_cli_note(cli, "Submitted to %s for its governors to sign.", url);
    else if (applying->move->is_first_node)
        fc_cli_note(cli,
                    "No other node is known, so the governors sign here:\n  fedcat review %s/%s "
                    "--home %s --key KEY",
                    cli->home.path, application_file, cli->home.path);
    else
        fc_cli_warn(cli, "send %s/%s to a governor, who runs fedcat review on it", cli->home.path,
                    application_file);
}

/* Creates the new home if necessary, and gets the charter that the pairs must name. */
static enum fc_exit enter_federation(struct applying *applying, struct fc_join_request *join,
                                     struct fc_ask *ask, struct fc_owners *owners)
{
    enum fc_exit status = load_new_home(applying);
    if (status == FC_EXIT_OK)
        status = read_saved_pairs(applying);
    /* A folder with a single key says whose it is. */
    if (status == FC_EXIT_OK && owners->count > 1)
        fc_owners_leave_out(applying->cli, owners, is_unnamed_guest, applying, nullptr);
    if (status == FC_EXIT_OK)
        status = choose_operator(applying, owners);
    if (status == FC_EXIT_OK && applying->new_operator)
        status = make_node(applying, ask);
    else if (status == FC_EXIT_OK && fc_home_exists(&applying->cli->home))
        status = fc_operator_make(applying->cli, applying->details); /* warns of ignored options */
    /* A pair must name the charter in force. Until the node is a member's, it takes later charters
     * from the addresses, even if it has a store already. */
    join->updates_charters = !home_is_member_node(applying);
    if (status == FC_EXIT_OK)
        status = fc_join_enter(join);
    if (status == FC_EXIT_OK)
        status = load_new_home(applying);
    if (status != FC_EXIT_OK || (applying->ledger && fc_ledger_charter(applying->ledger, nullptr)))
        return status;
    fc_cli_warn(applying->cli,
                "%s gives no charter, which the applications need: add a member's "
                "URL, a bootstrap file or the charter's file",
                join->source);
    return FC_EXIT_USAGE;
}

enum fc_exit fc_move_apply(struct fc_move *move, struct fc_join_request *join, struct fc_ask *ask,
                           struct fc_operator *details, struct fc_owners *owners)
{
    struct applying applying = {.move = move, .cli = move->cli, .details = details};
    enum fc_exit status = enter_federation(&applying, join, ask, owners);
    if (status == FC_EXIT_OK)
        status = write_pairs(&applying, owners);
    if (status == FC_EXIT_OK)
        status = submit_continuations(&applying);
    if (status == FC_EXIT_OK) {
        for (size_t i = 0; i < move->mover_count; i++)
            fc_mover_check_member(&move->cli->home, applying.ledger, &move->movers[i]);
        submit_open_pairs(&applying, join);
    }
    fc_buf_finish(&applying.new_contents);
    fc_record_file_finish(&applying.saved);
    fc_ledger_destroy(applying.ledger);
    fc_config_free(applying.config);
    return status;
}
