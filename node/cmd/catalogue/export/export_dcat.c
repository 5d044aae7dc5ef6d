#include "node/cmd/catalogue/export/export_dcat.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "node/cmd/catalogue/export/export_pipeline.h"
#include "node/cmd/catalogue/ingest/unknown_contexts.h"
#include "node/control/cli/client.h"
#include "node/control/cli/client_status.h"
#include "node/control/render/show.h"
#include "node/control/rpc/feed_times.h"
#include "node/formats/dcat_ap/described.h"
#include "node/formats/dcat_import/origins.h"
#include "store/core/record/part.h"
#include "store/core/record/restricted.h"
#include "store/model/document/text.h"
#include "store/util/list.h"

bool fc_export_is_absent(struct fc_export_absent *absent, enum fc_err err)
{
    absent->missing += err == FC_E_MISSING;
    absent->withheld += err == FC_E_WITHHELD;
    return err == FC_E_MISSING || err == FC_E_WITHHELD;
}

void fc_export_note(const struct fc_cli *cli, const char *what, uint64_t written,
                    const struct fc_export_absent *absent)
{
    char missing[64] = "", withheld[64] = "";
    if (absent->missing > 0)
        snprintf(missing, sizeof missing, ", %" PRIu64 " %s not been received yet", absent->missing,
                 absent->missing == 1 ? "has" : "have");
    if (absent->withheld > 0)
        snprintf(withheld, sizeof withheld, ", %" PRIu64 " %s taken down", absent->withheld,
                 absent->withheld == 1 ? "was" : "were");
    fc_cli_note(cli, "%" PRIu64 " %s exported%s%s", written, what, missing, withheld);
}

/* Key-to-feed index: finds the feed that has an entry with a given key. After many lookups it loads
 * all entries from the node at once, instead of making one request per key. */

struct fc_holders { /* set the first two fields and zero the rest */
    struct fc_client *client;
    bool (*counts)(const struct fc_message_entry *entry); /* false: ignore the entry */
    uint64_t asked;
    struct fc_hash *feeds;
    size_t feed_count;
    struct holder_list *list; /* sorted, each key once */
    size_t count, cap;
};

enum { ASKED_ALONE = 200 }; /* individual lookups before all keys are loaded */

#define SEVERAL UINT32_MAX
struct holder_list {
    uint8_t key[16]; /* hash prefix, long enough to be unique */
    uint32_t feed;   /* or SEVERAL */
};

static int by_key(const void *a, const void *b)
{
    const struct holder_list *x = a, *y = b;
    return memcmp(x->key, y->key, sizeof x->key);
}

static enum fc_err add_entry(void *ctx, const struct fc_message_entry *entry)
{
    struct fc_holders *holders = ctx;
    if (!holders->counts(entry))
        return FC_OK;
    if (!fc_list_room(holders->list, holders->count, holders->cap))
        return FC_E_NOMEM;
    struct holder_list *holding = &holders->list[holders->count++];
    memcpy(holding->key, entry->entry.key_hash.b, sizeof holding->key);
    holding->feed = (uint32_t)holders->feed_count - 1;
    return FC_OK;
}

static enum fc_err add_feed(void *ctx, const struct fc_message_participant *participant)
{
    struct fc_holders *holders = ctx;
    struct fc_hash id = participant->id;
    if (participant->feed.version == 0)
        return FC_OK;
    if (!fc_list_room_of(holders->feeds, holders->feed_count))
        return FC_E_NOMEM;
    holders->feeds[holders->feed_count++] = id;
    return fc_client_entries(holders->client, &id, add_entry, holders);
}

static enum fc_err learn(struct fc_holders *holders)
{
    size_t kept = 0;
    enum fc_err err = fc_client_participants(holders->client, add_feed, holders);
    if (holders->count > 1)
        qsort(holders->list, holders->count, sizeof *holders->list, by_key);
    for (size_t i = 0; i < holders->count; i++)
        if (kept > 0 && by_key(&holders->list[kept - 1], &holders->list[i]) == 0)
            holders->list[kept - 1].feed = SEVERAL;
        else
            holders->list[kept++] = holders->list[i];
    holders->count = kept;
    return err;
}

/* Errors: FC_E_MISSING if no feed has the key; FC_E_AGAIN if several do or the index is not loaded
 * yet, so that the caller must query the node; the node's errors; FC_E_NOMEM. */
static enum fc_err holders_find(struct fc_holders *holders, struct fc_span key,
                                struct fc_hash *participant)
{
    struct holder_list sought;
    struct fc_hash key_hash = fc_key_hash(key);
    if (holders->asked < ASKED_ALONE) {
        holders->asked++;
        return FC_E_AGAIN;
    }
    enum fc_err err = holders->asked == ASKED_ALONE ? learn(holders) : FC_OK;
    if (err != FC_OK)
        return err;
    holders->asked = ASKED_ALONE + 1;
    memcpy(sought.key, key_hash.b, sizeof sought.key);
    const struct holder_list *found =
        holders->count > 0
            ? bsearch(&sought, holders->list, holders->count, sizeof *holders->list, by_key)
            : NULL;
    if (!found)
        return FC_E_MISSING;
    if (found->feed == SEVERAL)
        return FC_E_AGAIN;
    *participant = holders->feeds[found->feed];
    return FC_OK;
}

/* Lookups of participants and other entries for `fedcat export`. */

struct fc_export_others {
    struct fc_client *client;
    const struct fc_hash *participant; /* the only feed to export; NULL: all */
    struct fc_dcat_members members;
    struct fc_holders holders;
};

static enum fc_err add_member(void *ctx, const struct fc_message_participant *message)
{
    struct fc_export_others *others = ctx;
    struct fc_show_participant participant;
    fc_show_participant_read(message, &participant);
    return message->revoked ? FC_OK
                            : fc_dcat_members_add(&others->members, &participant.certificate);
}

/* Whether the export includes the entry, provided that its content is available. */
static bool export_shows(const struct fc_message_entry *entry)
{
    return !entry->hidden && !fc_part_is(entry->entry.key) && !fc_restricted_is(entry->entry.key) &&
           (entry->entry.status == FC_STATUS_ACTIVE || entry->entry.status == FC_STATUS_DEPRECATED);
}

static bool is_shown(const struct fc_message_entry *entry)
{
    return export_shows(entry) && entry->entry.state == FC_CONTENT_PRESENT;
}

/* Loads all participants. Errors: those of fc_client_participants, FC_E_NOMEM. Call finish even
 * after a failure. */
static enum fc_err export_others_init(struct fc_export_others *others, struct fc_client *client,
                                      const struct fc_hash *participant)
{
    *others = (struct fc_export_others){.client = client, .participant = participant};
    others->holders = (struct fc_holders){.client = client, .counts = is_shown};
    return fc_client_participants(client, add_member, others);
}

static void export_others_finish(struct fc_export_others *others)
{
    fc_dcat_members_finish(&others->members);
    free(others->holders.feeds);
    free(others->holders.list);
}

struct choosing {
    const struct fc_export_others *others;
    const char *key;
    struct fc_hash *best;
    bool any;
};

static bool is_better(const struct choosing *choosing, const struct fc_hash *participant)
{
    const struct fc_hash *only = choosing->others->participant;
    if (only && (fc_hash_eq(only, participant) || fc_hash_eq(only, choosing->best)))
        return fc_hash_eq(only, participant);
    return fc_dcat_members_before(&choosing->others->members, choosing->key, participant,
                                  choosing->best);
}

static enum fc_err choose(void *ctx, const struct fc_message_entry *entry)
{
    struct choosing *choosing = ctx;
    if (!is_shown(entry) || (choosing->any && !is_better(choosing, &entry->participant)))
        return FC_OK;
    *choosing->best = entry->participant;
    choosing->any = true;
    return FC_OK;
}

static enum fc_err find_holder(void *ctx, const char *key, struct fc_hash *participant)
{
    struct fc_export_others *others = ctx;
    enum fc_err known = holders_find(&others->holders, fc_span_str(key), participant);
    if (known != FC_E_AGAIN)
        return known;
    struct choosing choosing = {.others = others, .key = key, .best = participant};
    enum fc_err err = fc_client_find(others->client, NULL, fc_span_str(key), choose, &choosing);
    return err == FC_OK && !choosing.any ? FC_E_MISSING : err;
}

struct work {
    struct fc_cli *cli;
    struct fc_client *client;
    const struct fc_export_dcat *options;
    struct fc_dcat_export *dcat;
    struct fc_export_line *line;
    struct fc_export_others others;
    struct fc_progress progress;
    struct fc_feed_times times; /* of the feed that is gone through */
    struct fc_buf name, url;    /* of its participant */
    uint64_t feed_ms;
    uint64_t written;
    struct fc_export_absent absent;
};

/* A page of heads: [[[head record, ops]...], more]. */
static enum fc_err read_heads(struct work *work, struct fc_unpack *in, fc_version *below,
                              bool *more)
{
    uint32_t count = fc_unpack_array(in, 0, UINT16_MAX);
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_record record;
        struct fc_head head;
        fc_unpack_array(in, 2, 2);
        struct fc_span bytes = fc_unpack_bin(in, FC_RECORD_BYTES_MAX);
        fc_unpack_bin(in, FC_OPS_BYTES_MAX);
        err = in->err == FC_OK ? fc_record_parse(bytes, &record) : in->err;
        if (err == FC_OK)
            err = fc_head_parse(&record, &head);
        if (err == FC_OK) {
            fc_feed_times_add(&work->times, head.version, head.time_ms);
            *below = head.version;
        }
    }
    *more = fc_unpack_uint(in, 1) == 1 && count > 0;
    return err == FC_OK ? fc_unpack_end(in) : err;
}

static enum fc_err read_times(struct work *work, const struct fc_hash *participant)
{
    fc_version below = 0;
    bool more = true;
    enum fc_err err = FC_OK;
    work->times.count = 0;
    while (more && err == FC_OK && work->times.count < FC_HEADS_KEPT) {
        struct fc_unpack in;
        err = fc_client_history(work->client, participant, below, FC_HEADS_KEPT, &in);
        if (err == FC_OK)
            err = read_heads(work, &in, &below, &more);
    }
    return err;
}

static struct fc_dcat_entry entry_of(const struct work *work,
                                     const struct fc_export_document *document)
{
    const struct fc_entry *held = &document->entry.entry;
    uint64_t signed_ms = fc_feed_times_of(&work->times, held->version);
    return (struct fc_dcat_entry){
        .key = held->key,
        .content = document->content,
        .key_hash = held->key_hash,
        .participant = document->entry.participant,
        .participant_name = fc_buf_span(&work->name),
        .participant_url = fc_buf_span(&work->url),
        .version = held->version,
        .signed_ms = signed_ms ? signed_ms : work->feed_ms,
    };
}

/* An entry on its way out. */
struct passing {
    struct fc_dcat_piece piece;
    enum fc_err err; /* of what another thread did */
    bool asked;      /* it hangs on another entry, which only the command's own thread can get */
};

static enum fc_err note_asked(void *ctx, const struct fc_hash *publisher, struct fc_span key,
                              struct fc_buf *content)
{
    struct passing *passing = ctx;
    (void)publisher;
    (void)key;
    (void)content;
    passing->asked = true;
    return FC_E_MISSING;
}

static void *read_entry(void *ctx, const struct fc_export_document *document)
{
    const struct work *work = ctx;
    const struct fc_dcat_entry entry = entry_of(work, document);
    struct passing *passing = calloc(1, sizeof *passing);
    const struct fc_contexts contexts = {work->options->contexts, note_asked, passing, {{0}}};
    if (passing)
        passing->err = fc_dcat_export_read(work->dcat, &entry, &contexts, &passing->piece);
    return passing;
}

static void forget_entry(void *made)
{
    struct passing *passing = made;
    fc_dcat_piece_finish(&passing->piece);
    free(passing);
}

static enum fc_err settle_entry(void *ctx, const struct fc_export_document *document, void *made)
{
    struct work *work = ctx;
    struct passing *passing = made;
    const struct fc_dcat_entry entry = entry_of(work, document);
    if (passing->asked) {
        const struct fc_contexts contexts = {
            work->options->contexts, fc_context_entry, work->client, {{0}}};
        fc_dcat_piece_finish(&passing->piece);
        passing->err = fc_dcat_export_read(work->dcat, &entry, &contexts, &passing->piece);
    }
    return passing->err == FC_OK ? fc_dcat_export_settle(work->dcat, &entry, &passing->piece)
                                 : passing->err;
}

static void write_entry(void *ctx, const struct fc_export_document *document, void *made)
{
    const struct work *work = ctx;
    struct passing *passing = made;
    const struct fc_dcat_entry entry = entry_of(work, document);
    passing->err = fc_dcat_export_write(work->dcat, &entry, &passing->piece);
}

static enum fc_err put_entry(void *ctx, const struct fc_export_document *document, void *made)
{
    struct work *work = ctx;
    const struct passing *passing = made;
    (void)document;
    return passing->err == FC_OK ? fc_dcat_export_put(work->dcat, &passing->piece) : passing->err;
}

static enum fc_err export_entry(void *ctx, const struct fc_message_entry *entry, enum fc_err held,
                                struct fc_span content)
{
    struct work *work = ctx;
    fc_progress_show(&work->progress, work->written, 0);
    if (fc_export_is_absent(&work->absent, held))
        return FC_OK;
    work->written += held == FC_OK;
    return held == FC_OK ? fc_export_line_add(work->line, entry, content) : held;
}

static enum fc_err export_feed(void *ctx, const struct fc_message_participant *message)
{
    struct work *work = ctx;
    struct fc_show_participant participant;
    struct fc_hash id = message->id;
    if (message->feed.version == 0)
        return FC_OK;
    fc_show_participant_read(message, &participant);
    fc_buf_clear(&work->name);
    fc_buf_clear(&work->url);
    fc_buf_append(&work->name, participant.certificate.name.data, participant.certificate.name.len);
    fc_buf_append(&work->url, participant.certificate.url.data, participant.certificate.url.len);
    work->feed_ms = message->feed.time_ms;
    enum fc_err err = read_times(work, &id);
    const struct fc_client_documents wanted = {&id, export_shows, work, export_entry};
    if (err == FC_OK)
        err = fc_client_documents(work->client, &wanted);
    return err == FC_OK ? fc_export_line_flush(work->line) : err;
}

static enum fc_err export_all(struct work *work)
{
    const struct fc_hash *one = work->options->participant;
    struct fc_message_participant message;
    if (!one)
        return fc_client_participants(work->client, export_feed, work);
    enum fc_err err = fc_client_participant(work->client, one, &message);
    if (err != FC_OK)
        return err;
    /* What it points into is gone with the next call. */
    struct fc_buf certificate = {0};
    fc_buf_append(&certificate, message.certificate.data, message.certificate.len);
    message.certificate = fc_buf_span(&certificate);
    err = fc_buf_check(&certificate);
    if (err == FC_OK)
        err = export_feed(work, &message);
    fc_buf_finish(&certificate);
    return err;
}

/* The catalogue's own head: the federation's, as this node holds it. */

struct head {
    char *iri, *title, *description, *publisher, *publisher_name, *records;
    char federation[FC_DCAT_ORIGIN_BYTES];
};

static void free_head(struct head *head)
{
    free(head->iri);
    free(head->title);
    free(head->description);
    free(head->publisher);
    free(head->publisher_name);
    free(head->records);
}

static enum fc_err name_operator(struct fc_client *client, const struct fc_hash *id,
                                 struct head *head)
{
    struct fc_message_participant message;
    struct fc_show_participant participant = {0};
    enum fc_err err =
        fc_hash_is_zero(id) ? FC_E_MISSING : fc_client_participant(client, id, &message);
    if (err == FC_OK)
        fc_show_participant_read(&message, &participant);
    else if (err != FC_E_MISSING)
        return err;
    struct fc_span name = participant.certificate.name, url = participant.certificate.url;
    head->publisher_name =
        name.len ? (char *)fc_span_dup(name) : strdup("a node that is no participant's");
    head->publisher = (char *)fc_span_dup(url);
    return head->publisher_name && head->publisher ? FC_OK : FC_E_NOMEM;
}

static enum fc_err make_head(struct work *work, struct head *head)
{
    struct fc_client_status status;
    char federation[65], node[65];
    enum fc_err err = fc_client_status(work->client, &status);
    if (err != FC_OK)
        return err;
    const char *base = work->options->base;
    int len = (int)strlen(status.charter_name);
    const char *name = status.charter_name;
    struct fc_hash operator_id = status.operator_id;
    fc_hex(status.federation.b, 32, federation);
    fc_dcat_origin(&status.federation, head->federation);
    fc_hex(status.node_key.b, 32, node);
    if (asprintf(&head->title, "%.*s", len ? len : 9, len ? name : "Catalogue") < 0 ||
        asprintf(&head->description, "The catalogue of the federation %.*s", len, name) < 0 ||
        (base ? asprintf(&head->iri, "%s/dcat/catalog", base)
              : asprintf(&head->iri, "urn:fedcat:federation:%s", federation)) < 0 ||
        (base ? asprintf(&head->records, "%s/v1/participants/", base)
              : asprintf(&head->records, "urn:fedcat:record:")) < 0)
        return FC_E_NOMEM;
    err = name_operator(work->client, &operator_id, head);
    if (err == FC_OK && !fc_iri_ok(head->publisher)) {
        free(head->publisher);
        err = asprintf(&head->publisher, "urn:fedcat:node:%s", node) < 0 ? FC_E_NOMEM : FC_OK;
    }
    return err;
}

static enum fc_err write_all(struct work *work, const struct head *head)
{
    const struct fc_dcat_catalog catalog = {
        .iri = head->iri,
        .title = head->title,
        .description = head->description,
        .publisher_iri = head->publisher,
        .publisher_name = head->publisher_name,
        .record_base = head->records,
        .separator = work->options->base ? "/entries/" : ":",
        .record_suffix = work->options->base ? "/meta" : NULL,
        .proof_suffix = work->options->base ? "/proof" : NULL,
        .federation = head->federation,
        .contexts = {work->options->contexts, fc_context_entry, work->client, {{0}}},
        .others = {&work->others.members, find_holder, &work->others},
        .strict = work->options->profile,
    };
    const struct fc_export_line_plan plan = {work,         read_entry,   put_entry,
                                             forget_entry, settle_entry, write_entry};
    enum fc_err err = fc_dcat_export_create(work->options->syntax, work->options->out, &catalog,
                                            NULL, &work->dcat);
    if (err == FC_OK)
        err = fc_export_line_create(&plan, &work->line);
    if (err == FC_OK)
        err = export_all(work);
    if (err == FC_OK)
        err = fc_dcat_export_end(work->dcat);
    return err;
}

enum fc_exit fc_export_dcat_run(struct fc_cli *cli, struct fc_client *client,
                                const struct fc_export_dcat *options)
{
    struct work work = {.cli = cli, .client = client, .options = options};
    struct head head = {0};
    if (options->base && !fc_iri_ok(options->base)) {
        fc_cli_warn(cli, "invalid --base %s: expected a URL such as https://catalogue.example",
                    options->base);
        return FC_EXIT_USAGE;
    }
    fc_progress_start(&work.progress, cli, "entries:");
    enum fc_err err = make_head(&work, &head);
    if (err == FC_OK)
        err = export_others_init(&work.others, client, options->participant);
    if (err == FC_OK)
        err = write_all(&work, &head);
    fc_progress_end(&work.progress);
    if (err == FC_OK) {
        struct fc_dcat_conformed fit = fc_dcat_export_conformed(work.dcat);
        fc_export_note(cli, fc_cli_entries(work.written), work.written, &work.absent);
        if (fit.dropped + fit.demoted > 0)
            fc_cli_note(cli,
                        "to conform to DCAT-AP: %" PRIu64 " values retyped, %" PRIu64
                        " statements omitted, %" PRIu64 " nodes stripped of their class, %" PRIu64
                        " missing properties filled in",
                        fit.retyped, fit.dropped, fit.demoted, fit.stood_in);
    }
    fc_export_line_destroy(work.line);
    fc_dcat_export_destroy(work.dcat);
    export_others_finish(&work.others);
    fc_buf_finish(&work.name);
    fc_buf_finish(&work.url);
    free_head(&head);
    return err == FC_OK ? FC_EXIT_OK : fc_client_fail(cli, client, err, "export");
}
