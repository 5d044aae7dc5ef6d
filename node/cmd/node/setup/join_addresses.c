#include "node/cmd/node/setup/join_addresses.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/cmd/node/setup/bind_federation.h"
#include "node/cmd/node/setup/newcomer_charters.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"
#include "node/state/config/seed_record.h"
#include "node/state/home/keyfile.h"
#include "node/state/home/restored.h"
#include "store/util/append.h"
#include "store/util/os/file.h"

enum fc_join_kind fc_join_kind_of(const char *text)
{
    if (fc_member_is_url(text))
        return FC_JOIN_URL;
    if (strncmp(text, "tcp://", 6) == 0)
        return FC_JOIN_ENDPOINT;
    return strncmp(text, "dns:", 4) == 0 ? FC_JOIN_SEED : FC_JOIN_FILE;
}

/* Returns FC_EXIT_OK if at least one address has not failed, and otherwise the first one's
 * status. */
static enum fc_exit overall_status(const struct fc_join_request *join)
{
    for (size_t i = 0; i < join->count; i++)
        if (join->addresses[i].status == FC_EXIT_OK)
            return FC_EXIT_OK;
    return join->addresses[0].status;
}

/* Gets the id of the federation that this home has already joined. Returns false if there is
 * none. */
static bool home_federation(const struct fc_cli *cli, struct fc_hash *out)
{
    struct fc_bootfile stored;
    bool joined = fc_bootfile_load(&cli->home, &stored) == FC_OK;
    *out = stored.federation;
    fc_bootfile_finish(&stored);
    return joined;
}

/* Whether the text looks like an IPv4 address or HOST:PORT, with or without a path. */
static bool looks_like_host(const char *text)
{
    size_t len = strcspn(text, "/");
    const char *colon = memrchr(text, ':', len);
    if (colon)
        return colon[1] >= '0' && colon[1] <= '9';
    return text[0] != '.' && memchr(text, '.', len) && strspn(text, "0123456789.") == len;
}

static enum fc_exit read_file(struct fc_cli *cli, const char *path, struct fc_bootfile *out)
{
    struct fc_buf bytes = {};
    struct fc_seed_address name;
    struct fc_error error = {};
    enum fc_err err = fc_file_read(path, FC_BOOTFILE_BYTES_MAX, &bytes);
    if (err == FC_OK)
        err = fc_bootfile_parse(fc_buf_span(&bytes), out, &error);
    else if (err == FC_E_MISSING && looks_like_host(path))
        (void)fc_error_set(
            &error, err,
            "no such file; for a member's page, put http:// or https:// before the address");
    else if (err == FC_E_MISSING && fc_seed_address_parse(path, &name))
        (void)fc_error_set(&error, err,
                           "no such file; a URL starts with https://, a seed with dns:");
    fc_buf_finish(&bytes);
    if (!error.text[0])
        return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s", path);
    fc_cli_warn(cli, "%s: %s", path, error.text);
    return fc_cli_exit(err);
}

/* Fills `address->boot` from a file, a member's page or an endpoint. A DNS seed is only parsed
 * here. It is looked up later, once the other addresses have had a chance to name the
 * federation. */
static enum fc_exit read_address(struct fc_cli *cli, struct fc_join_address *address)
{
    const char *text = address->text;
    enum fc_exit status;
    switch (address->kind) {
    case FC_JOIN_FILE:
        return read_file(cli, text, &address->boot);
    case FC_JOIN_URL:
        status = fc_member_open(cli, text, &address->member);
        if (status != FC_EXIT_OK)
            return status;
        return fc_member_fetch_federation(address->member, &address->boot);
    case FC_JOIN_ENDPOINT:
        if (fc_bootfile_from_endpoint(text, &address->boot) == FC_OK)
            return FC_EXIT_OK;
        fc_cli_warn(
            cli, "%.300s: invalid endpoint: expected tcp://HOST:PORT#NODE-KEY@FEDERATION-ID", text);
        break;
    case FC_JOIN_SEED:
        if (fc_bootfile_add_seed(&address->boot, text) == FC_OK)
            return FC_EXIT_OK;
        fc_cli_warn(cli, "%.300s: invalid DNS seed: expected dns:NAME or dns://SERVER-IP:PORT/NAME",
                    text);
        break;
    }
    return FC_EXIT_USAGE;
}

/* Adopts the federation of the first address, and refuses any other. */
static enum fc_exit check_same_federation(struct fc_join_request *join, const char *text,
                                          const struct fc_hash *federation)
{
    if (!join->source) {
        join->source = text;
        join->boot.federation = *federation;
    }
    if (fc_hash_eq(&join->boot.federation, federation))
        return FC_EXIT_OK;
    fc_cli_warn(join->cli,
                "refused: the addresses belong to different federations: %s to %s, and %s to %s",
                join->source, fc_hex_of(&join->boot.federation), text, fc_hex_of(federation));
    return FC_EXIT_REFUSED;
}

/* Looks up a DNS seed, and fills `out` with the peers that it lists. The federation may already be
 * known from another address, --federation or the home, and only its peers are then taken.
 * Otherwise a seed that lists several federations gives no peers. Prints a warning if there are no
 * peers. */
static void look_up_seed(const struct fc_join_request *join, const struct fc_seed_address *seed,
                         struct fc_seed_listing *out)
{
    struct fc_hash federation = join->boot.federation;
    bool knows_federation;
    if (join->source)
        knows_federation = true;
    else if (join->expected)
        knows_federation = fc_cli_hash(join->expected, &federation) == FC_OK;
    else
        knows_federation = home_federation(join->cli, &federation);

    uint64_t deadline_us = fc_clock_mono_us() + FC_SEED_TIMEOUT_MS * 1000ull;
    struct fc_dns_lookup *lookup = fc_dns_start(&seed->query);
    while (lookup && !fc_dns_poll(lookup) && fc_clock_mono_us() < deadline_us)
        usleep(2000);
    fc_seed_listing_read(lookup ? fc_dns_poll(lookup) : nullptr,
                         knows_federation ? &federation : nullptr, out);
    fc_dns_release(lookup);

    /* `foreign` counts the records of other federations than the known one or, if none is known,
     * than that of the first record. */
    if (!knows_federation && out->foreign > 0) {
        fc_bootfile_finish(&out->peers);
        snprintf(out->summary, sizeof out->summary,
                 "lists several federations; choose one with --federation");
    } else if (out->peers.node_count > 0 && out->malformed + out->excess > 0) {
        /* The seed is usable, but some of its records were malformed or over the limit. */
        fc_cli_note(join->cli, "%s: %s", seed->text, out->summary);
    }
    if (out->peers.node_count == 0)
        fc_cli_warn(join->cli, "%s: %s", seed->text, out->summary);
}

/* Looks up the DNS seeds of one address and adds their peers to it. An address that is itself a
 * seed fails if it gives no peers, whereas a file stays valid even if its seeds are gone. Such a
 * failure goes into `address->status`. The return value is an error only if the whole join must be
 * refused. */
static enum fc_exit resolve_seeds(struct fc_join_request *join, struct fc_join_address *address)
{
    enum fc_exit status = FC_EXIT_OK;
    for (uint32_t i = 0; i < address->boot.seed_count; i++) {
        struct fc_seed_listing listing;
        look_up_seed(join, &address->boot.seeds[i], &listing);
        if (listing.peers.node_count > 0) {
            status = check_same_federation(join, address->text, &listing.peers.federation);
            fc_bootfile_merge(&address->boot, &listing.peers);
            if (!join->url[0])
                memcpy(join->url, listing.url, sizeof join->url);
        } else if (address->kind == FC_JOIN_SEED) {
            /* The seed gave no peers, so this address has failed. If it lists only another
             * federation, the whole join is refused too. */
            address->status = listing.foreign > 0 ? FC_EXIT_REFUSED : FC_EXIT_MISSING;
            if (listing.foreign > 0 && join->source)
                status = check_same_federation(join, address->text, &listing.foreign_federation);
            else if (listing.foreign > 0)
                status = FC_EXIT_REFUSED;
        }
        fc_bootfile_finish(&listing.peers);
    }
    return status;
}

enum fc_exit fc_join_open(struct fc_join_request *join, struct fc_cli *cli, char *const *texts,
                          size_t count, const char *expected, const char *charter)
{
    enum fc_exit status = FC_EXIT_OK;
    *join = (struct fc_join_request){.cli = cli, .expected = expected};
    if (charter && fc_cli_hash(charter, &join->charter) != FC_OK) {
        fc_cli_warn(cli,
                    "--charter: \"%.80s\" is not a charter hash: expected 64 hexadecimal digits",
                    charter);
        return FC_EXIT_USAGE;
    }

    join->addresses = calloc(count, sizeof *join->addresses);
    if (!join->addresses)
        return fc_cli_fail(cli, FC_E_NOMEM, "cannot start");
    join->count = count;
    for (size_t i = 0; i < count && status == FC_EXIT_OK; i++) {
        struct fc_join_address *address = &join->addresses[i];
        address->text = texts[i];
        address->kind = fc_join_kind_of(texts[i]);
        address->status = read_address(cli, address);
        if (address->status != FC_EXIT_OK)
            fc_bootfile_finish(&address->boot);
        else if (address->kind != FC_JOIN_SEED)
            status = check_same_federation(join, address->text, &address->boot.federation);
        /* Keep the federation's first charter from the first address that supplies it. */
        if (join->boot.charter.len == 0)
            fc_buf_put(&join->boot.charter, fc_buf_span(&address->boot.charter));
    }

    for (size_t i = 0; i < count && status == FC_EXIT_OK; i++)
        status = resolve_seeds(join, &join->addresses[i]);
    if (status != FC_EXIT_OK)
        return status;
    return overall_status(join);
}

/* The name is as trustworthy as the id, because the charter hashes to the id. */
void fc_join_show_federation(const struct fc_join_request *join)
{
    const struct fc_bootfile *boot = &join->boot;
    struct fc_record record;
    struct fc_charter *charter = calloc(1, sizeof *charter);
    fprintf(stderr, "%s belongs to this federation:\n  ", join->source);
    if (charter && fc_record_parse(fc_buf_span(&boot->charter), &record) == FC_OK &&
        fc_charter_parse(&record, charter) == FC_OK) {
        fc_terminal_put(stderr, charter->name, FC_TEXT_BYTES_MAX, false);
        fputs("\n  ", stderr);
    }
    fprintf(stderr, "%s\n", fc_hex_of(&boot->federation));
    free(charter);
}

static bool has_address_of(const struct fc_join_request *join, enum fc_join_kind kind)
{
    for (size_t i = 0; i < join->count; i++)
        if (join->addresses[i].status == FC_EXIT_OK && join->addresses[i].kind == kind)
            return true;
    return false;
}

/* Whether the user typed the id, as part of an endpoint, or has joined with it before. */
static bool is_federation_id_trusted(const struct fc_join_request *join)
{
    struct fc_hash joined;
    return has_address_of(join, FC_JOIN_ENDPOINT) ||
           (home_federation(join->cli, &joined) && fc_hash_eq(&joined, &join->boot.federation));
}

enum fc_exit fc_join_confirm(const struct fc_join_request *join, struct fc_ask *ask)
{
    struct fc_hash expected;
    struct fc_cli *cli = join->cli;
    if (join->expected && fc_cli_hash(join->expected, &expected) != FC_OK) {
        fc_cli_warn(
            cli, "--federation: \"%.80s\" is not a federation id: expected 64 hexadecimal digits",
            join->expected);
        return FC_EXIT_USAGE;
    }
    /* No confirmation is needed if the id matches --federation or, without that option, is already
     * trusted. */
    if (join->expected ? fc_hash_eq(&expected, &join->boot.federation)
                       : is_federation_id_trusted(join))
        return FC_EXIT_OK;

    /* A file may have come by any route, but a script that names one has chosen it. */
    if (!join->expected && !ask->terminal && has_address_of(join, FC_JOIN_FILE))
        return FC_EXIT_OK;

    fc_join_show_federation(join);
    if (join->expected) {
        fc_cli_warn(cli, "refused: this federation does not match --federation");
        return FC_EXIT_REFUSED;
    }
    if (!ask->terminal) {
        fc_cli_warn(cli, "compare this id with one obtained through another channel, then pass it "
                         "with --federation");
        return FC_EXIT_USAGE;
    }
    fputs("Compare this id with one obtained through another channel, such as by phone.\n", stderr);
    if (fc_ask_yes(ask, "Do they match?", false))
        return FC_EXIT_OK;
    if (ask->status == FC_EXIT_OK)
        fc_cli_warn(cli, "cancelled: nothing was created");
    return FC_EXIT_REFUSED;
}

/* Asks the member at a URL for the peers that this node should dial. */
static enum fc_exit fetch_peers(struct fc_cli *cli, struct fc_join_address *address)
{
    struct fc_keyfile key;
    char *path = fc_home_path(&cli->home, "keys/node.key");
    enum fc_err err = path ? fc_keyfile_read(path, &key) : FC_E_NOMEM;
    enum fc_exit status;
    if (err == FC_OK)
        status = fc_member_fetch_nodes(address->member, &key.public_key, &address->boot);
    else
        status = fc_cli_fail(cli, err, "%s", path);
    fc_keyfile_wipe(&key);
    free(path);
    return status;
}

/* Merges the addresses' peers and seeds into `join->boot`. Takes one from each address in turn, so
 * that none can crowd out the others. A seed that is down now is kept, because the node retries
 * it. */
static void merge_peers(struct fc_join_request *join)
{
    uint32_t dropped = 0;
    for (uint32_t rank = 0; rank < FC_BOOTFILE_NODES_MAX; rank++) {
        for (size_t i = 0; i < join->count; i++) {
            const struct fc_bootfile *from = &join->addresses[i].boot;
            if (rank < from->node_count &&
                fc_bootfile_add(&join->boot, &from->nodes[rank].key,
                                fc_span_str(from->nodes[rank].endpoint)) != FC_OK)
                dropped++;
            if (rank < from->seed_count &&
                fc_bootfile_add_seed(&join->boot, from->seeds[rank].text) != FC_OK)
                dropped++;
        }
    }

    for (size_t i = 0; i < join->count; i++) {
        const struct fc_join_address *address = &join->addresses[i];
        if (address->status != FC_EXIT_OK && address->boot.seed_count > 0)
            fc_cli_note(join->cli, "%s stays in bootstrap.json, and the node will retry it",
                        address->text);
    }
    if (dropped > 0)
        fc_cli_warn(join->cli, "left out %u entries: a node stores %d peers and %d seeds", dropped,
                    FC_BOOTFILE_NODES_MAX, FC_BOOTFILE_SEEDS_MAX);
}

/* Fetches the list of charters from each URL, and checks that some address has the charter given
 * with --charter, if any. A missing charter is an error only if every address is a URL that
 * returned its whole list. Otherwise it is a warning, because a file, for example, may just be
 * old. */
static enum fc_exit check_charters(struct fc_join_request *join)
{
    const char *source = nullptr;
    bool is_found = fc_hash_is_zero(&join->charter), all_lists_current = true;
    struct fc_hash last = {{0}};
    for (size_t i = 0; i < join->count; i++) {
        struct fc_join_address *address = &join->addresses[i];
        if (address->status != FC_EXIT_OK)
            continue;
        if (address->kind != FC_JOIN_URL ||
            !fc_member_fetch_charters(address->member, &address->boot))
            all_lists_current = false;
        is_found = is_found || fc_newcomer_charters_contain(&address->boot, &join->charter, &last);
        source = address->text;
    }

    if (is_found)
        return FC_EXIT_OK;
    if (!all_lists_current) {
        fc_cli_warn(join->cli,
                    "%s does not show the charter given with --charter; the node will not be ready "
                    "until a peer sends it",
                    source);
        return FC_EXIT_OK;
    }
    fc_cli_warn(join->cli,
                "refused: %s follows the charter %s, not the one given with --charter. Check the "
                "hash. If it is right, use another member, and tell the governors",
                source, fc_hex_of(&last));
    return FC_EXIT_REFUSED;
}

static enum fc_exit store_charters(struct fc_join_request *join)
{
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < join->count && status == FC_EXIT_OK; i++) {
        struct fc_join_address *address = &join->addresses[i];
        if (address->status == FC_EXIT_OK)
            status = fc_newcomer_charters_store(join->cli, address->text, &address->boot,
                                                !fc_hash_is_zero(&join->charter));
    }
    return status;
}

enum fc_exit fc_join_enter(struct fc_join_request *join)
{
    for (size_t i = 0; i < join->count; i++) {
        struct fc_join_address *address = &join->addresses[i];
        if (address->kind == FC_JOIN_URL && address->status == FC_EXIT_OK)
            address->status = fetch_peers(join->cli, address);
    }
    if (overall_status(join) != FC_EXIT_OK)
        return overall_status(join);

    /* A store that was restored and has not caught up counts as new: it may lack later charters. */
    const bool is_new_store = join->updates_charters ||
                              !fc_home_has(&join->cli->home, "store/data.mdb") ||
                              fc_restored_pending(&join->cli->home);
    enum fc_exit status = FC_EXIT_OK;
    if (is_new_store || !fc_hash_is_zero(&join->charter))
        status = check_charters(join);
    if (status != FC_EXIT_OK)
        return status;

    merge_peers(join);
    status = fc_federation_bind_or_update(join->cli, join->source, &join->boot);
    if (status == FC_EXIT_OK && is_new_store)
        status = store_charters(join);
    if (status == FC_EXIT_OK && !fc_hash_is_zero(&join->charter))
        status = fc_newcomer_charters_pin(join->cli, &join->charter);
    return status;
}

enum fc_exit fc_join_submit(struct fc_join_request *join, struct fc_span application)
{
    for (size_t i = 0; i < join->count; i++) {
        struct fc_join_address *address = &join->addresses[i];
        if (address->kind == FC_JOIN_URL && address->status == FC_EXIT_OK)
            address->status = fc_member_submit_for_review(address->member, application);
    }
    return overall_status(join);
}

void fc_join_json(const struct fc_join_request *join, struct fc_json *json)
{
    fc_json_hash(json, "federation", &join->boot.federation);
    fc_json_uint(json, "nodes", join->boot.node_count);
    fc_json_bool(json, "charter", join->boot.charter.len > 0);
    fc_json_uint(json, "seeds", join->boot.seed_count);
    fc_json_array(json, "failed");
    for (size_t i = 0; i < join->count; i++)
        if (join->addresses[i].status != FC_EXIT_OK)
            fc_json_text(json, nullptr, join->addresses[i].text);
    fc_json_end(json);
}

void fc_join_close(struct fc_join_request *join)
{
    for (size_t i = 0; i < join->count; i++) {
        fc_member_close(join->addresses[i].member);
        fc_bootfile_finish(&join->addresses[i].boot);
    }
    free(join->addresses);
    fc_bootfile_finish(&join->boot);
}
