/* `fedcat source`: manages the external catalogues that this node harvests.
 *
 * A source may have a credential (a token or password) that shows more than the public sees. Its
 * access mode says who gets what:
 * - ANONYMOUS: there is no credential, and everything is public.
 * - FILTERED: what only the credential sees goes to the source's group, or else is held back.
 * - PUBLIC: everything that the credential sees is public (--public).
 * - RESTRICTED: everything goes to the group (--for, without a credential).
 *
 * In struct fc_source, `url` is the address that the user gave, and `catalogue` is the address of
 * the catalogue found there. `as` names the feed key to publish with, and `text` is the last
 * harvest's error message.
 *
 * A source that was restored from a backup may be paused automatically, because its settings may be
 * out of date. It then has a `restored.pause_reason`. If `restored.resumes_itself` is set, a
 * harvest that finds no risk resumes it. Otherwise it waits for the operator. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "node/cmd/catalogue/ingest/list_options.h"
#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/cmd/catalogue/ingest/review_options.h"
#include "node/cmd/catalogue/ingest/source_report.h"
#include "node/cmd/catalogue/token_options.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/client_signing.h"
#include "node/ingest/crawl/credential.h"
#include "node/ingest/harvest/discover.h"
#include "node/state/config/outbound.h"
#include "node/state/sources/feed_sources.h"
#include "node/state/sources/list_settings.h"
#include "node/state/sources/missing_entries.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"
#include "store/util/config/option.h"
#include "store/util/config/quantity.h"
#include "store/util/date.h"

static constexpr uint64_t EVERY_NOT_GIVEN = UINT64_MAX;

struct input {
    const char *verb, *target, *as, *name, *max_delete, *group;
    struct fc_token_options token;
    struct fc_list_options list;
    const char *base;
    struct fc_force force;
    /* What the options say of a price list. */
    struct fc_list_settings settings;
    struct fc_list_mapping_file mapping_file;
    uint64_t every_ms;
    bool any_address, anew, scheduled, unattended, dry_run, public, not_public, take_over;
    char trimmed[FC_FETCH_URL_BYTES]; /* `target` without surrounding blanks */
};

static const struct fc_option options[] = {
    {"as", 0, "NAME", "Publish for this participant or feed key (default: the operator)",
     FC_TEXT(as)},
    {"every", 'e', "TIME", "Harvest interval (default: 1h)", FC_DURATION(every_ms)},
    {"name", 'n', "NAME", "Name of the source (default: derived from its URL)", FC_TEXT(name)},
    {"any-address", 'a', nullptr, "Allow the source to be on this machine or in a private network",
     FC_FLAG(any_address)},
    FC_TOKEN_OPTIONS,
    FC_LIST_OPTIONS,
    {"base", 0, "IRI",
     "With add: prefix of a price list's keys (default: made from its mapping's name)",
     FC_TEXT(base)},
    {"for", 0, "GROUP",
     "With add: the group for entries that are visible only with the token or password. If the "
     "source has no token or password, all entries go to this group",
     FC_TEXT_ONCE(group)},
    {"public", 0, nullptr,
     "With add: publish all entries to everyone, even those visible only with the token or "
     "password",
     FC_FLAG(public)},
    {"no-public", 0, nullptr,
     "With add: publish only what is visible without the token or password, and nothing to a group",
     FC_FLAG(not_public)},
    {"max-delete", 0, "N|N%",
     "With run: allow deleting this many entries that the source no longer has (default: 10 "
     "entries or 10%, whichever is more, but at most half of them)",
     FC_TEXT(max_delete)},
    {"anew", 0, nullptr, "With run: fetch everything, even if it has not changed", FC_FLAG(anew)},
    {"take-over", 0, nullptr,
     "With run: replace entries that were published by hand under the source's keys, and bring "
     "back those that were deleted by hand",
     FC_FLAG(take_over)},
    FC_FORCE_OPTION("With run: accept these hazards. Without names: price and loses"),
    {"scheduled", 0, nullptr, "With run: do not repeat the warnings of an unchanged source",
     FC_FLAG(scheduled)},
    {"unattended", 0, nullptr,
     "With run: like --scheduled, but sign nothing while the node's automatic signing is paused",
     FC_FLAG(unattended)},
    {"dry-run", 0, nullptr, "With run: only show what would be done", FC_FLAG(dry_run)},
    FC_ARGUMENT(verb, nullptr),
    FC_ARGUMENT(target, nullptr),
    {0}};

/* -- subcommands ------------------------------------------------------------------------------- */

static enum fc_exit find_source(struct fc_cli *cli, const char *text, struct fc_source *source)
{
    char shown[FC_SOURCE_URL_BYTES_MAX + 1];
    enum fc_err err = fc_source_find(&cli->home, text, source);
    text = fc_source_display_url(text, shown);
    if (err == FC_E_MISSING) {
        fc_cli_warn(cli, "there is no source \"%s\"; see fedcat source list", text);
        return FC_EXIT_MISSING;
    }
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "%s", text);
}

static const char *source_state_name(const struct fc_source *source)
{
    if (source->is_harvesting)
        return "reading";
    return source->paused ? "paused" : fc_source_outcome_name(source->outcome);
}

static void print_source(struct fc_cli *cli, const struct fc_source *source)
{
    char last[FC_DATE_TEXT_BYTES], next[FC_DATE_TEXT_BYTES];
    char url[FC_SOURCE_URL_BYTES_MAX + 1], text[FC_SOURCE_TEXT_BYTES];
    char paused[FC_SOURCE_PAUSE_TEXT_BYTES];
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_source_json_own(json, nullptr, source);
        if (fc_cli_print_json_line(json) != FC_OK)
            fc_cli_warn(cli, "cannot write the output");
        return;
    }
    printf("%-24s  %-9s  %6" PRIu64 " entries  %s  %s\n", source->name, source_state_name(source),
           source->counts.entries,
           source->ended_ms ? fc_date_text(source->ended_ms, last) : "not yet harvested   ",
           fc_source_display_url(source->catalogue, url));

    if (strcmp(source->url, source->catalogue) != 0)
        printf("  found from %s\n", fc_source_display_url(source->url, url));
    if (source->is_harvesting)
        printf("  being read since %s\n", fc_date_text(source->started_ms, last));
    if (fc_source_exposure_text(source, text))
        printf("  %swarning: %s%s\n", fc_cli_red(cli), text, fc_cli_plain(cli));
    if (fc_source_warning(source, text))
        printf("  %swarning: %s%s\n", fc_cli_red(cli), text, fc_cli_plain(cli));
    if (fc_source_pause_text(source, paused))
        printf("  %s%s%s\n", fc_cli_red(cli), paused, fc_cli_plain(cli));
    if (source->access == FC_SOURCE_PUBLIC)
        printf("  --public: everything that its credential can see is published\n");
    if (fc_source_group(source))
        printf("  %" PRIu64 " restricted to the group %s\n", source->counts.restricted,
               source->group);
    if (fc_source_held_back_text(source, text))
        printf("  %s\n", text);
    if (fc_source_excluded_text(source, text))
        printf("  %s\n", text);
    /* Print the last error, unless a restore has paused the source until the operator acts. The
     * reason for that has just been printed. */
    if (source->text[0] && (!source->restored.pause_reason[0] || source->restored.resumes_itself))
        printf("  %s%s%s\n", fc_cli_red(cli), source->text, fc_cli_plain(cli));
    fc_source_missing_print(&cli->home, source, "  ", stdout);

    if (source->paused || source->is_harvesting || source->failures == 0 || source->next_ms == 0)
        return;
    if (source->started_ms > source->ended_ms)
        printf("  the harvest of %s was interrupted, next attempt %s\n",
               fc_date_text(source->started_ms, last), fc_date_text(source->next_ms, next));
    else
        printf("  failed %" PRIu64 " %s, next attempt %s\n", source->failures,
               source->failures == 1 ? "time" : "times", fc_date_text(source->next_ms, next));
}

/* A running node starts no harvest while its signing gate is closed. */
static void warn_if_harvests_wait(struct fc_cli *cli)
{
    struct fc_client *client = nullptr;
    struct fc_signing_report report;
    if (!fc_client_node_runs(cli) || fc_client_open(cli, &client) != FC_OK)
        return;
    if (fc_client_signing(client, false, &report) == FC_OK && !report.allows_local) {
        if (cli->json)
            fc_cli_warn(cli, "harvests wait: %s. See fedcat repair", report.reason);
        else
            printf("harvests wait: %s. See fedcat repair\n", report.reason);
    }
    fc_client_close(client);
}

static enum fc_exit run_list(struct fc_cli *cli)
{
    struct fc_source *list;
    size_t count;
    enum fc_err err = fc_source_list(&cli->home, &list, &count);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "sources");
    for (size_t i = 0; i < count; i++)
        print_source(cli, &list[i]);
    if (count == 0)
        fc_cli_note(cli, "no sources yet; add one with fedcat source add URL");
    else
        warn_if_harvests_wait(cli);
    free(list);
    return FC_EXIT_OK;
}

/* Checks that --as, or its default, selects a feed key. */
static enum fc_exit check_key(struct fc_cli *cli, const struct input *input)
{
    struct fc_publisher_options key = {.as = input->as};
    char *path = nullptr;
    enum fc_err err = fc_publisher_key_path(cli, &key, &path);
    free(path);
    return err == FC_OK ? FC_EXIT_OK : cli->status;
}

/* Checks that the group given with --for exists, so that a typing error is reported now and not by
 * the first harvest. `as` names the feed key of the group's owner. The built-in group `members`
 * always exists. */
static enum fc_exit check_group(struct fc_cli *cli, const struct input *input, const char *as)
{
    const struct fc_publisher_options key = {.as = as && as[0] ? as : nullptr,
                                             .signs_nothing = true};
    struct fc_publisher publisher;
    if (!input->group || strcmp(input->group, FC_GROUP_OF_MEMBERS) == 0)
        return FC_EXIT_OK;
    if (fc_publisher_connect(cli, &key, &publisher) != FC_OK)
        return cli->status;
    enum fc_exit status =
        fc_audience_apply(cli, &publisher, &(struct fc_audience){.group = input->group});
    fc_publisher_disconnect(&publisher);
    return status;
}

/* Two accounts at one portal have URLs that differ only in their API keys. */
static enum fc_exit refuse_duplicate(struct fc_cli *cli, const char *url, const char *url_key)
{
    struct fc_source known;
    if (fc_source_find(&cli->home, url, &known) != FC_OK ||
        (url_key[0] && strcmp(url_key, known.url_key) != 0))
        return FC_EXIT_OK;
    fc_cli_warn(cli, "%s: already added as source \"%s\"", url, known.name);
    return FC_EXIT_USAGE;
}

static enum fc_exit refuse_too_many(struct fc_cli *cli)
{
    fc_cli_warn(
        cli, "this node has reached the limit of %d sources; remove one with fedcat source remove",
        FC_SOURCES_MAX);
    return fc_cli_exit(FC_E_BOUND);
}

static enum fc_exit refuse_too_long(struct fc_cli *cli, const char *url)
{
    char shown[FC_SOURCE_URL_BYTES_MAX + 1];
    fc_cli_warn(cli, "%.100s: the URL is longer than the limit of %d bytes",
                fc_source_display_url(url, shown), FC_SOURCE_URL_BYTES_MAX);
    return fc_cli_exit(FC_E_ARG);
}

static void print_access_note(struct fc_cli *cli, const struct fc_source *source)
{
    if (source->access == FC_SOURCE_PUBLIC)
        fc_cli_note(
            cli, "everything that the token or password gives access to is published to everyone");
    else if (source->access == FC_SOURCE_FILTERED && fc_source_group(source))
        fc_cli_note(cli,
                    "what is visible without the token or password is public; the other records go "
                    "to the group \"%s\"",
                    source->group);
    else if (source->access == FC_SOURCE_FILTERED)
        fc_cli_note(cli,
                    "entries are public, so anything visible only with the token or password is "
                    "held back; each harvest reports how much. Use --public to publish that too");
    if (fc_source_group(source))
        fc_audience_print_limits(cli, source->group);
}

static enum fc_exit save_new_source(struct fc_cli *cli, const struct input *input,
                                    const struct fc_source *source, const char *mapping)
{
    struct fc_list_settings settings = input->settings;
    settings.mapping = mapping;
    /* An existing name gives FC_E_KNOWN. */
    enum fc_err err = fc_source_is_list(source)
                          ? fc_list_source_create(&cli->home, source, &settings)
                          : fc_source_write(&cli->home, source, true);
    if (err == FC_E_KNOWN)
        fc_cli_warn(cli, "a source named \"%s\" already exists: choose another --name",
                    source->name);
    else if (err == FC_E_ARG)
        fc_cli_warn(cli, "invalid source name \"%s\": use letters, digits, '-', '_' and '.'",
                    input->name);
    else if (err == FC_E_BOUND)
        return refuse_too_many(cli);
    else if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", source->name);
    if (err != FC_OK)
        return FC_EXIT_USAGE;

    print_source(cli, source);
    print_access_note(cli, source);
    settings.url = source->catalogue;
    fc_list_print_law(cli, source->name, &settings);
    fc_cli_note(cli,
                "a running node will harvest it shortly and then at every interval; otherwise use "
                "fedcat source run %s",
                source->name);
    return FC_EXIT_OK;
}

/* Sets the group and the access mode of a new or existing source, from the options and from whether
 * it has a credential. The first of these rules that applies gives the mode:
 * 1. With --public, it is PUBLIC, or ANONYMOUS if there is no credential.
 * 2. A RESTRICTED source stays so, and --for without a credential makes a source so.
 * 3. Any other source is FILTERED if it has a credential, and ANONYMOUS if not.
 *
 * On entry, `source->access` is the previous mode. */
static void choose_access(const struct input *input, struct fc_source *source)
{
    const bool credential = fc_source_has_credential(source);
    const bool fully_restricted =
        source->access == FC_SOURCE_RESTRICTED || (input->group && !credential);
    /* --for sets the group. --public clears it, as does --no-public unless the source is fully
     * restricted. */
    if (input->group)
        snprintf(source->group, sizeof source->group, "%s", input->group);
    else if (input->public || (input->not_public && !fully_restricted))
        source->group[0] = 0;

    /* --public also covers the rows of a spreadsheet that are marked as restricted. */
    source->publishes_marked_rows = input->public;
    if (fully_restricted && !input->public)
        source->access = FC_SOURCE_RESTRICTED;
    else if (!credential)
        source->access = FC_SOURCE_ANONYMOUS;
    else
        source->access = input->public ? FC_SOURCE_PUBLIC : FC_SOURCE_FILTERED;
}

/* What a credential shows cannot be recalled once it is published, so it has no default audience. A
 * new credential may show more than the old one, and keeps the audience unless that is everyone. */
static bool lacks_audience(const struct input *input, const struct fc_source *source)
{
    const bool has_audience =
        source->access == FC_SOURCE_FILTERED || source->access == FC_SOURCE_RESTRICTED;
    return fc_source_has_credential(source) && !has_audience && !input->group && !input->public &&
           !input->not_public;
}

/* Sets the source's credential, group and access mode. A password or an API key is moved out of its
 * URLs. */
static enum fc_exit set_access(struct fc_cli *cli, const struct input *input,
                               struct fc_source *source)
{
    enum fc_err err = fc_url_credentials_extract(source->catalogue, source->login);
    if (err == FC_OK)
        err = fc_source_extract_credential(source, source->url);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot store the password");
    enum fc_exit status = fc_token_options_apply(cli, &input->token, source);
    if (status != FC_EXIT_OK)
        return status;
    if (lacks_audience(input, source)) {
        fc_cli_warn(cli,
                    "%s: say who may read the records that only its token, password or API key "
                    "shows: --for GROUP (all members: --for members), --public (everyone) or "
                    "--no-public (nobody)",
                    source->url);
        return FC_EXIT_USAGE;
    }
    choose_access(input, source);
    /* A new source has no name yet, and its `as` is not set either. */
    return check_group(cli, input, source->name[0] ? source->as : input->as);
}

/* Changes an existing source's credential or audience, and makes its next harvest due now. */
static enum fc_exit change_access(struct fc_cli *cli, const struct input *input,
                                  struct fc_source *source)
{
    /* A password in the URL replaces the token that the source had. A token replaces an API key
     * that was published, and that the URL does not repeat. */
    char advice[FC_SOURCE_TEXT_BYTES];
    if (fc_token_options_given(&input->token) && fc_source_exposure_text(source, advice))
        source->url_key[0] = 0;
    if (fc_source_url_has_credential(input->target))
        snprintf(source->url, sizeof source->url, "%s", input->target);
    if (fc_url_credentials_find(input->target).data) {
        source->token_file[0] = 0;
        source->token = (struct fc_token_supply){.command = ""};
    }

    struct fc_crawl_credential *credential = nullptr;
    enum fc_exit status = set_access(cli, input, source);
    /* The credential is opened only to check that its file is readable. */
    if (status == FC_EXIT_OK && fc_token_options_given(&input->token))
        status = fc_token_options_open(cli, source, &credential);
    fc_credential_destroy(credential);
    if (status != FC_EXIT_OK)
        return status;

    /* If the source was restored from a backup, these options confirm who may read it. */
    if (input->public || input->not_public || input->group)
        fc_source_confirm_audience(source, input->public);
    source->next_ms = 0;
    source->text[0] = 0; /* it described a harvest with the previous access */
    enum fc_err err = fc_source_write(&cli->home, source, false);
    if (err == FC_OK)
        err = fc_source_write_state(&cli->home, source);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", source->name);

    print_source(cli, source);
    print_access_note(cli, source);
    fc_cli_note(cli, "its entries keep their audience until the next harvest: fedcat source run %s",
                source->name);
    return FC_EXIT_OK;
}

static bool any_source_uses_key_name(const struct fc_home *home, const char *as)
{
    struct fc_source *list = nullptr;
    size_t count = 0;
    bool found = false;
    if (fc_source_list(home, &list, &count) != FC_OK)
        return false;
    for (size_t i = 0; i < count && !found; i++)
        found = strcmp(list[i].as, as) == 0;
    free(list);
    return found;
}

/* Finds the name of the feed key of a participant, which is given by its id or name. */
static bool find_key_name(struct fc_cli *cli, const char *id_or_name,
                          char key_name[FC_HOME_NAME_BYTES_MAX + 1])
{
    struct fc_client *client = nullptr;
    struct fc_hash id;
    struct fc_message_participant participant;
    struct fc_certificate certificate;
    struct fc_feed_sources feed = {.count = 0};
    enum fc_err err = fc_client_open(cli, &client);
    if (err == FC_OK)
        err = fc_client_find_participant(cli, client, id_or_name, &id);
    if (err == FC_OK)
        err = fc_client_participant(client, &id, &participant);
    if (err == FC_OK)
        err = fc_message_certificate(&participant, &certificate);
    if (err == FC_OK)
        err = fc_feed_sources_read(&cli->home, &certificate.feed_key, false, &feed);
    const bool found = err == FC_OK && feed.key_name[0];
    if (found)
        memcpy(key_name, feed.key_name, FC_HOME_NAME_BYTES_MAX + 1);
    fc_feed_sources_finish(&feed);
    fc_client_close(client);
    cli->status = FC_EXIT_OK;
    return found;
}

/* --as may give a participant's id or name instead of a key's name. This returns the key's name,
 * which may be in `buffer`, because the sources of a feed are looked up by that.
 *
 * `as` is kept if another source already uses it. Two sources of one feed respect each other's
 * entries only if their `as` is spelt the same. It is also kept if it names nothing, since the key
 * may be created later. */
static const char *resolve_key_name(struct fc_cli *cli, const char *as,
                                    char buffer[FC_HOME_NAME_BYTES_MAX + 1])
{
    if (!as || fc_publisher_has_key(&cli->home, as) || any_source_uses_key_name(&cli->home, as))
        return as;
    if (find_key_name(cli, as, buffer))
        return buffer;
    if (fc_home_name_fits(as))
        fc_cli_warn(cli,
                    "the source's harvests will fail until keys/feed-%s.key exists; if that name "
                    "is a mistake, remove the source and add it again",
                    as);
    return as;
}

/* Says so if the options for price lists do not suit the source. */
static bool suit_list_options(struct fc_cli *cli, const struct input *input,
                              const struct fc_source *source, const char *mapping)
{
    const char *problem = nullptr;
    if (!fc_source_is_list(source) && (input->base || fc_list_options_given(&input->list)))
        problem = "--map, --base, --service and --max-age are only for price lists";
    else if (strcmp(source->kind, FC_SOURCE_KIND_MAPPED) == 0 && !mapping)
        problem = "its mapping is lost: name it with --map";
    else if (strcmp(source->kind, FC_SOURCE_KIND_OFFERS) == 0 && (mapping || input->list.service))
        problem = "its items are whole offers, so --map and --service do not apply";
    else if (strcmp(source->kind, FC_SOURCE_KIND_RATES) == 0 &&
             (mapping || input->list.service || input->base))
        problem = "it holds exchange rates, so --map, --base and --service do not apply";
    if (problem)
        fc_cli_warn(cli, "%s: %s", source->catalogue, problem);
    return !problem;
}

/* Changes the settings that the options give, and keeps the others. */
static enum fc_exit change_list(struct fc_cli *cli, const struct input *input,
                                struct fc_source *source)
{
    struct fc_stored_list_settings stored;
    enum fc_err err = fc_list_settings_read(&cli->home, source->name, &stored);
    struct fc_list_settings settings = err == FC_OK ? stored.settings : input->settings;
    if (input->list.map) {
        settings.mapping = input->settings.mapping;
        settings.program = input->settings.program;
    }
    settings.base = input->base ? input->base : settings.base;
    settings.service = input->list.service ? input->list.service : settings.service;
    if (input->list.max_age_ms > 0)
        settings.max_age_days = input->settings.max_age_days;
    const bool suits = suit_list_options(cli, input, source, settings.mapping);
    source->next_ms = 0;
    err = suits ? fc_list_settings_write(&cli->home, source->name, &settings) : FC_OK;
    if (err == FC_OK && suits)
        err = fc_source_write_state(&cli->home, source);
    settings.url = source->catalogue;
    if (err == FC_OK && suits && input->list.map)
        fc_list_print_law(cli, source->name, &settings);
    fc_list_settings_finish(&stored);
    if (err != FC_OK || !suits)
        return suits ? fc_cli_fail(cli, err, "%s", source->name) : FC_EXIT_USAGE;
    fc_cli_note(cli, "the new settings apply from the next harvest: fedcat source run %s",
                source->name);
    return FC_EXIT_OK;
}

/* The next harvest becomes due now, because it was scheduled with the previous interval. */
static enum fc_exit change_interval(struct fc_cli *cli, uint64_t every_ms, struct fc_source *source)
{
    source->every_ms = every_ms;
    source->next_ms = 0;
    enum fc_err err = fc_source_write(&cli->home, source, false);
    if (err == FC_OK)
        err = fc_source_write_state(&cli->home, source);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", source->name);
    if (source->paused)
        fc_cli_note(cli, "%s stays paused; the new interval applies once it is resumed",
                    source->name);
    else
        fc_cli_note(cli, "a running node will harvest %s shortly, and then at the new interval",
                    source->name);
    return FC_EXIT_OK;
}

static void warn_of_fixed_option(struct fc_cli *cli, const char *option)
{
    fc_cli_warn(cli, "%s does not change an existing source; remove the source and add it again",
                option);
}

/* Warns about the options that only a new source takes, unless they repeat what it has. */
static void warn_of_fixed_options(struct fc_cli *cli, const struct input *input,
                                  const struct fc_source *source)
{
    if (input->name && strcmp(input->name, source->name) != 0)
        warn_of_fixed_option(cli, "--name");
    if (input->as && strcmp(input->as, source->as) != 0)
        warn_of_fixed_option(cli, "--as");
    if (input->any_address && !source->any_address)
        warn_of_fixed_option(cli, "--any-address");
}

/* Finds the catalogue behind the URL, which may be a portal's front page, and saves a new source
 * for it. */
static enum fc_exit add_new(struct fc_cli *cli, const struct input *input)
{
    const uint64_t every_ms =
        input->every_ms == EVERY_NOT_GIVEN ? FC_SOURCE_EVERY_MS : input->every_ms;
    struct fc_source source = {.every_ms = every_ms, .any_address = input->any_address};
    struct fc_discovery discovery = {
        .url = source.url, .any_address = input->any_address, .mapping = input->settings.mapping};
    if (strlen(input->target) >= sizeof source.url)
        return refuse_too_long(cli, input->target);
    if ((input->name && strlen(input->name) >= sizeof source.name) ||
        (input->as && strlen(input->as) >= sizeof source.as)) {
        fc_cli_warn(cli, "--name or --as is longer than the limit of %zu bytes",
                    sizeof source.name - 1);
        return FC_EXIT_USAGE;
    }

    snprintf(source.url, sizeof source.url, "%s", input->target);
    enum fc_exit status = set_access(cli, input, &source);
    if (status == FC_EXIT_OK)
        status = refuse_duplicate(cli, source.url, source.url_key);
    if (status == FC_EXIT_OK)
        status = fc_token_options_open(cli, &source, &discovery.credential);
    if (status != FC_EXIT_OK)
        return status;

    enum fc_err err = fc_discover_catalogue(&discovery);
    fc_credential_destroy(discovery.credential);
    if (err != FC_OK)
        return fc_source_refuse(cli, source.url, err, discovery.error.text);
    if (strlen(discovery.found_url) >= sizeof source.catalogue)
        return refuse_too_long(cli, discovery.found_url);
    status = refuse_duplicate(cli, discovery.found_url, source.url_key);
    if (status != FC_EXIT_OK)
        return status;

    memcpy(source.catalogue, discovery.found_url, sizeof source.catalogue);
    fc_url_credentials_remove(source.catalogue);
    snprintf(source.kind, sizeof source.kind, "%s", discovery.harvester->name);
    if (!suit_list_options(cli, input, &source, discovery.mapping))
        return FC_EXIT_USAGE;
    snprintf(source.as, sizeof source.as, "%s", input->as ? input->as : "");
    if (input->name) {
        snprintf(source.name, sizeof source.name, "%s", input->name);
    } else {
        /* Names appear in logs and metrics, so a restricted source is not named after its URL. */
        const char *basis =
            source.access == FC_SOURCE_RESTRICTED ? FC_SOURCE_UNNAMED : discovery.found_url;
        err = fc_source_choose_name(&cli->home, basis, source.name);
        if (err == FC_E_BOUND)
            return refuse_too_many(cli);
        if (err != FC_OK)
            return fc_cli_fail(cli, err, "sources");
    }
    return save_new_source(cli, input, &source, discovery.mapping);
}

/* Finds the source that `add` would change. The API key does not identify a source, so that it can
 * be replaced. With a key, --name and --as tell one account's source from another's. */
static bool find_known(struct fc_cli *cli, const struct input *input, struct fc_source *known)
{
    char typed[FC_SOURCE_URL_BYTES_MAX + 1];
    if (!fc_url_has_key(input->target))
        return fc_source_find(&cli->home, input->target, known) == FC_OK;
    if (fc_source_find(&cli->home, input->name ? input->name : input->target, known) != FC_OK)
        return false;
    (void)fc_source_display_url(input->target, typed);
    return (strcmp(typed, known->url) == 0 || strcmp(typed, known->catalogue) == 0) &&
           ((input->name && !input->as) || strcmp(input->as ? input->as : "", known->as) == 0);
}

/* Adds a source. If it exists already and a credential, an audience, a price list's settings or
 * another interval are given, changes those instead. */
static enum fc_exit run_add(struct fc_cli *cli, const struct input *typed)
{
    char key_name[FC_HOME_NAME_BYTES_MAX + 1];
    struct input resolved = *typed;
    resolved.as = resolve_key_name(cli, typed->as, key_name);
    const struct input *input = &resolved;
    struct fc_source known;
    enum fc_exit status = check_key(cli, input);
    if (status != FC_EXIT_OK)
        return status;
    bool changes_access = fc_token_options_given(&input->token) || input->public ||
                          input->not_public || input->group ||
                          fc_source_url_has_credential(input->target);
    const bool changes_list = input->base || fc_list_options_given(&input->list);
    if (!find_known(cli, input, &known))
        return add_new(cli, input);
    const bool changes_interval =
        input->every_ms != EVERY_NOT_GIVEN && input->every_ms != known.every_ms;
    if (!changes_access && !changes_list && !changes_interval)
        return add_new(cli, input); /* which refuses it as a duplicate */

    warn_of_fixed_options(cli, input, &known);
    if (changes_list)
        status = change_list(cli, input, &known);
    if (status == FC_EXIT_OK && changes_access)
        status = change_access(cli, input, &known);
    if (status == FC_EXIT_OK && changes_interval)
        status = change_interval(cli, input->every_ms, &known);
    /* change_access has printed the source. */
    return changes_access ? status : fc_cli_done(cli, status, "changed", known.name);
}

static enum fc_exit run_check(struct fc_cli *cli, const struct input *input)
{
    struct fc_source source = {.paused = false};
    struct fc_crawl_credential *credential = nullptr;
    if (strlen(input->target) >= sizeof source.url)
        return refuse_too_long(cli, input->target);
    snprintf(source.url, sizeof source.url, "%s", input->target);
    enum fc_err err = fc_source_extract_credential(&source, source.url);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "cannot use the URL's password");

    enum fc_exit status = fc_token_options_apply(cli, &input->token, &source);
    if (status == FC_EXIT_OK)
        status = fc_token_options_open(cli, &source, &credential);
    if (status == FC_EXIT_OK)
        status = fc_source_check(cli, source.url, input->any_address, credential, &input->settings);
    fc_credential_destroy(credential);
    return status;
}

static enum fc_exit harvest_one(struct fc_cli *cli, const struct input *input,
                                struct fc_source *source)
{
    struct fc_harvest_options harvest_options = {
        .dry_run = input->dry_run,
        .ignore_cache =
            input->anew || input->max_delete || (input->force.named & FC_HAZARD_DELETES),
        .scheduled = input->scheduled || input->unattended,
        .is_unattended = input->unattended,
        .takes_over = input->take_over,
        .accepted = fc_force_accepted(&input->force, FC_HAZARD_PRICE | FC_HAZARD_LOSES),
        .limit.is_given = input->max_delete != nullptr};
    if (input->max_delete && fc_number_share(input->max_delete, &harvest_options.limit.max,
                                             &harvest_options.limit.is_percent) != FC_OK) {
        fc_cli_warn(cli, "--max-delete must be a number of entries or a percentage such as 20%%");
        return FC_EXIT_USAGE;
    }
    cli->accepts_unconfirmed = fc_force_has_unconfirmed(&input->force);
    return fc_source_harvest(cli, source, harvest_options);
}

/* Harvests all sources that are not paused. Returns FC_EXIT_PARTLY if any harvest does not
 * succeed. */
static enum fc_exit harvest_all(struct fc_cli *cli, const struct input *input)
{
    struct fc_source *list;
    size_t count;
    enum fc_exit worst = FC_EXIT_OK;
    enum fc_err err = fc_source_list(&cli->home, &list, &count);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "sources");
    for (size_t i = 0; i < count; i++) {
        if (list[i].paused && !list[i].restored.resumes_itself)
            continue;
        if (harvest_one(cli, input, &list[i]) != FC_EXIT_OK)
            worst = FC_EXIT_PARTLY;
    }
    free(list);
    return worst;
}

static enum fc_exit set_paused(struct fc_cli *cli, struct fc_source *source, bool paused)
{
    const bool was_auto_paused = source->restored.pause_reason[0];
    if (paused)
        fc_source_pause(source);
    else
        fc_source_resume(source);
    enum fc_err err = fc_source_write(&cli->home, source, false);
    /* The harvest that paused the source counted as failed: clear its error, and retry now. */
    if (err == FC_OK && was_auto_paused && !paused) {
        source->next_ms = 0;
        source->text[0] = 0;
        err = fc_source_write_state(&cli->home, source);
    }
    if (err == FC_OK)
        return fc_cli_done(cli, FC_EXIT_OK, paused ? "paused" : "resumed", source->name);
    return fc_cli_fail(cli, err, "%s", source->name);
}

static enum fc_exit run_remove(struct fc_cli *cli, const struct fc_source *source)
{
    enum fc_err err = fc_source_remove(&cli->home, source->name);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", source->name);
    if (source->counts.entries > 0)
        fc_cli_note(cli, "its entries remain in the feed; remove them with fedcat delete");
    return fc_cli_done(cli, FC_EXIT_OK, "removed", source->name);
}

static enum fc_exit run_report(struct fc_cli *cli, const struct fc_source *source)
{
    struct fc_buf text = {};
    struct fc_json *json = fc_json_create();
    enum fc_err err = fc_source_read_report(&cli->home, source->name, &text);
    if (err == FC_E_MISSING)
        fc_cli_note(cli, "%s has not been harvested yet", source->name);
    else if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", source->name);

    enum fc_exit status = FC_EXIT_MISSING;
    if (err == FC_OK) {
        fc_json_made(json, nullptr, fc_buf_span(&text)); /* the stored report is JSON already */
        status = fc_cli_print_json(cli, json);
    } else {
        fc_json_destroy(json);
    }
    fc_buf_finish(&text);
    return status;
}

/* -- the command ------------------------------------------------------------------------------- */

static const char *const verbs[] = {"add",   "list",   "check",  "run",  "report",
                                    "pause", "resume", "remove", "maps", nullptr};

/* A pasted URL often has blanks around it. One that is too long is refused later. */
static void trim_argument(struct input *input)
{
    if (!input->target || strlen(input->target) >= sizeof input->trimmed)
        return;
    const struct fc_span text = fc_ascii_strip(fc_span_str(input->target));
    snprintf(input->trimmed, sizeof input->trimmed, "%.*s", (int)text.len, (const char *)text.data);
    input->target = input->trimmed;
}

static bool changes_a_source(const char *verb)
{
    return strcmp(verb, "add") == 0 || strcmp(verb, "pause") == 0 || strcmp(verb, "resume") == 0 ||
           strcmp(verb, "remove") == 0;
}

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    trim_argument(input);
    fc_cli_check_subcommand(state, input->verb, verbs);
    bool is_list = strcmp(input->verb, "list") == 0, is_run = strcmp(input->verb, "run") == 0;
    if (is_list && input->target)
        argp_error(state, "list takes no argument");
    if (!is_list && !is_run && !input->target && strcmp(input->verb, "maps") != 0)
        argp_error(state, "missing argument: %s requires a URL or a source name", input->verb);
    if (input->public && input->not_public)
        argp_error(state, "--public and --no-public are mutually exclusive");
    if ((input->public || input->not_public) && strcmp(input->verb, "add") != 0)
        argp_error(state, "--public and --no-public are options of \"source add\"");
    if (input->take_over && (!is_run || !input->target))
        argp_error(state, "--take-over is an option of \"source run SOURCE\"");
    if (input->group && strcmp(input->verb, "add") != 0)
        argp_error(state, "--for is an option of \"source add\"");
    fc_audience_check_options(
        state, &(struct fc_audience){.group = input->group, .is_public = input->public});
    fc_token_options_check(state, &input->token, input->verb);
    fc_list_options_check(state, &input->list);
    if ((input->base || fc_list_options_given(&input->list)) && strcmp(input->verb, "add") != 0 &&
        strcmp(input->verb, "check") != 0)
        argp_error(state, "--map, --base, --service and --max-age are options of \"source add\"");
    if (input->base && !fc_iri_ok(input->base))
        argp_error(state, "--base must be an IRI, such as urn:fedcat:list:my-cloud:");
    if ((input->force.is_plain || input->force.named) && (!is_run || !input->target))
        argp_error(state, "--force is an option of \"source run SOURCE\"");
    /* The subcommands that only read have always accepted --dry-run, and it is true of them. */
    if (input->dry_run && changes_a_source(input->verb))
        argp_error(state, "--dry-run is an option of \"source run\"");
    if (input->every_ms < FC_SOURCE_EVERY_MS_MIN)
        argp_error(state, "--every must be at least one minute, such as 30min, 6h or 1d");
}

static enum fc_exit run_verb(struct fc_cli *cli, const struct input *input)
{
    struct fc_source source;
    if (strcmp(input->verb, "maps") == 0)
        return fc_list_print_mappings(cli, input->target);

    /* If root has no node in its default home, use the system's node. */
    bool has_home = fc_home_exists(&cli->home) || fc_home_turn_to_system(&cli->home);
    fc_config_apply_outbound(&cli->home);
    if (strcmp(input->verb, "check") == 0)
        return run_check(cli, input);
    if (!has_home) {
        fc_cli_warn(cli, "%s: no node found; create one with fedcat setup", cli->home.path);
        return FC_EXIT_MISSING;
    }
    if (strcmp(input->verb, "list") == 0)
        return run_list(cli);
    if (strcmp(input->verb, "add") == 0)
        return run_add(cli, input);
    /* Only `run` can get here without an argument. */
    if (!input->target)
        return harvest_all(cli, input);

    const enum fc_exit status = find_source(cli, input->target, &source);
    if (status != FC_EXIT_OK)
        return status;
    if (strcmp(input->verb, "run") == 0)
        return harvest_one(cli, input, &source);
    if (strcmp(input->verb, "report") == 0)
        return run_report(cli, &source);
    if (strcmp(input->verb, "remove") == 0)
        return run_remove(cli, &source);
    return set_paused(cli, &source, strcmp(input->verb, "pause") == 0);
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.every_ms = EVERY_NOT_GIVEN};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    input.settings.base = input.base;
    if (status == FC_EXIT_OK)
        status = fc_list_options_apply(cli, &input.list, &input.mapping_file, &input.settings);
    if (status == FC_EXIT_OK)
        status = run_verb(cli, &input);
    fc_buf_finish(&input.mapping_file.program);
    return status;
}

static const struct fc_subcommand subcommands[] = {
    {"add URL", "Add a catalogue or a price list as a source, or change a source",
     "as name every any-address for public no-public map base service max-age token-file "
     "token-command token-url client-id client-secret-file scope audience bearer-access-scope"},
    {"list", "List the sources, and how their last harvests went", ""},
    {"check URL", "Report what a URL offers, and publish nothing",
     "any-address map base service max-age token-file token-command token-url client-id "
     "client-secret-file scope audience bearer-access-scope"},
    {"run [SOURCE]", "Harvest one source or all of them now",
     "anew dry-run force max-delete take-over scheduled unattended"},
    {"report SOURCE", "Print the report of a source's last harvest", ""},
    {"pause SOURCE", "Stop harvesting a source on its schedule", ""},
    {"resume SOURCE", "Harvest a paused source again", ""},
    {"remove SOURCE", "Remove a source, and keep its entries", ""},
    {"maps [NAME]", "List the built-in price lists' mappings, or print one", ""},
    {0}};

const struct fc_command fc_command_source = {
    .name = "source",
    .subcommands = subcommands,
    .summary = "Keep importing a catalogue or a price list on a schedule",
    .help = "A source is a URL that a running node harvests periodically. The URL can be that of a "
            "DCAT catalogue, a portal's front page (CKAN, udata, piveau, ArcGIS Hub), CKAN's API, "
            "a geodata catalogue (CSW with ISO 19139 or 19115-3, OGC API - Records), a repository "
            "(OAI-PMH with Dublin Core or DataCite), a Dataspace Protocol connector, an event "
            "stream (LDES), or a Credentials Events Service (Gaia-X).\n\n"
            "A source can also be a price list: a provider's price API (`maps` lists the known "
            "ones), an OfferCatalog, or TM Forum's product offerings. Any other file that fedcat "
            "import reads works too, such as data.json, a page with schema.org datasets, or an "
            "archive (gzip, zip, tar).\n\n"
            "A harvest publishes new and changed entries, and leaves entries from other sources or "
            "commands alone. An entry is deleted when the source reports it as gone, or when it is "
            "missing from two complete harvests. Nothing is deleted if the catalogue is "
            "unreachable, empty or incomplete.\n\n"
            "If a source has a token, or a password or API key in its URL, say who may read the "
            "entries that are visible only with it: --for, --public or --no-public. The others are "
            "public.\n\n"
            "`check` reports what a URL offers and any problems with it, and needs no node. To "
            "change an existing source, run `add SOURCE` with --every, --for, --public, "
            "--no-public, one of the token options, or one of the options for price lists.",
    .example = "fedcat source add https://data.example/catalog.ttl --as stadt --every 1h",
    .options = options,
    .check = check,
    .run = run,
};
