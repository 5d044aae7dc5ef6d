/* The calls that several commands make. */
#include <ctype.h>
#include <string.h>

#include "node/control/cli/answer.h"
#include "node/control/cli/client.h"
#include "node/control/rpc/entry_filter.h"
#include "store/core/record/restricted.h"

enum { PAGE_ITEMS = 1000 };

enum fc_err fc_client_submit_record(struct fc_client *client, struct fc_span record,
                                    struct fc_hash *hash)
{
    struct fc_buf arguments = {0};
    struct fc_unpack in;
    fc_pack_array(&arguments, 1);
    fc_pack_bin(&arguments, record);
    enum fc_err err = fc_client_call(client, FC_VERB_SUBMIT_RECORD, &arguments, &in);
    if (err == FC_OK) {
        fc_unpack_array(&in, 2, 2);
        struct fc_hash got = fc_message_get_hash(&in);
        fc_unpack_uint(&in, UINT16_MAX);
        err = fc_unpack_end(&in);
        if (hash) {
            *hash = got;
        }
    }
    return err;
}

enum fc_err fc_client_charter(struct fc_client *client, uint64_t version, struct fc_buf *record,
                              bool *disputed)
{
    struct fc_buf arguments = {0};
    struct fc_unpack in;
    fc_pack_array(&arguments, 1);
    fc_pack_uint(&arguments, version);
    enum fc_err err = fc_client_call(client, FC_VERB_CHARTER, &arguments, &in);
    if (err == FC_OK) {
        fc_unpack_array(&in, 2, 2);
        struct fc_span bytes = fc_unpack_bin(&in, FC_RECORD_BYTES_MAX);
        bool halted = fc_unpack_uint(&in, 1) == 1;
        err = fc_unpack_end(&in);
        fc_buf_append(record, bytes.data, bytes.len);
        if (disputed) {
            *disputed = halted;
        }
    }
    return err == FC_OK ? fc_buf_check(record) : err;
}

static enum fc_err get_participant(struct fc_client *client, enum fc_verb verb,
                                   const uint8_t by[32], struct fc_message_participant *out)
{
    struct fc_buf arguments = {0};
    struct fc_unpack in;
    fc_pack_array(&arguments, 1);
    fc_pack_bin(&arguments, fc_span(by, 32));
    enum fc_err err = fc_client_call(client, verb, &arguments, &in);
    if (err == FC_OK) {
        fc_message_get_participant(&in, out);
        err = fc_unpack_end(&in);
    }
    return err;
}

enum fc_err fc_client_participant(struct fc_client *client, const struct fc_hash *id,
                                  struct fc_message_participant *out)
{
    return get_participant(client, FC_VERB_PARTICIPANT, id->b, out);
}

struct fc_name_suffix fc_client_name(struct fc_client *client, const struct fc_hash *id)
{
    struct fc_message_participant participant;
    struct fc_certificate certificate;
    if (!client)
        return (struct fc_name_suffix){""};
    struct fc_buf answer = fc_client_swap_answer(client, (struct fc_buf){0});
    bool known = fc_client_participant(client, id, &participant) == FC_OK &&
                 fc_message_certificate(&participant, &certificate) == FC_OK;
    struct fc_name_suffix suffix = fc_name_suffix(known ? certificate.name : fc_span_str(""));
    answer = fc_client_swap_answer(client, answer);
    fc_buf_finish(&answer);
    return suffix;
}

enum fc_err fc_client_by_feed_key(struct fc_client *client, const struct fc_key *key,
                                  struct fc_message_participant *out)
{
    return get_participant(client, FC_VERB_BY_FEED_KEY, key->b, out);
}

enum fc_err fc_client_history(struct fc_client *client, const struct fc_hash *participant,
                              fc_version below, uint64_t count, struct fc_unpack *answer)
{
    struct fc_buf arguments = {0};
    fc_pack_array(&arguments, 3);
    fc_message_put_hash(&arguments, participant);
    fc_pack_uint(&arguments, below);
    fc_pack_uint(&arguments, count);
    enum fc_err err = fc_client_call(client, FC_VERB_HISTORY, &arguments, answer);
    fc_unpack_array(answer, 2, 2);
    return err;
}

static void show_progress(void *ctx, uint64_t done, uint64_t total)
{
    fc_progress_show(ctx, done, total);
}

enum fc_err fc_client_call_long(struct fc_cli *cli, struct fc_client *client, const char *what,
                                enum fc_verb verb, struct fc_buf *arguments,
                                struct fc_unpack *answer)
{
    struct fc_progress progress;
    struct fc_service *service = fc_client_service(client);
    fc_progress_start(&progress, cli, what);
    if (service) {
        service->progress = show_progress;
        service->progress_ctx = &progress;
    }
    enum fc_err err = fc_client_call(client, verb, arguments, answer);
    if (service) {
        service->progress = NULL;
    }
    fc_progress_end(&progress);
    return err;
}

/* A callback may make calls of its own, so a page is copied before it is gone through. */
static enum fc_err copy_page(struct fc_unpack *in, struct fc_buf *page)
{
    fc_buf_clear(page);
    fc_buf_append(page, in->data, in->len);
    fc_unpack_init(in, fc_buf_span(page));
    fc_unpack_array(in, 2, 2);
    return fc_buf_check(page);
}

/* A list that is asked for page by page: what was had last, and who gets the items. */
struct list {
    enum fc_verb verb;
    const struct fc_hash *participant; /* of entries */
    const struct fc_entry_filter *filter; /* of entries; may be NULL */
    struct fc_hash last;
    struct fc_span cursor;   /* of strays; packed, and borrowed from the last page */
    uint64_t after;          /* of records */
    bool begun;
    enum fc_err (*take)(struct list *list, struct fc_unpack *in);
    union {
        enum fc_err (*participant)(void *ctx, const struct fc_message_participant *participant);
        enum fc_err (*entry)(void *ctx, const struct fc_message_entry *entry);
        enum fc_err (*record)(void *ctx, uint64_t index, const struct fc_record *record);
    } each;
    void *ctx;
};

static void put_place(const struct list *list, struct fc_buf *arguments)
{
    const uint32_t count = list->verb == FC_VERB_PARTICIPANTS ? 2 : 3;
    fc_pack_array(arguments, list->filter ? count + 1 : count);
    if (list->participant) {
        fc_message_put_hash(arguments, list->participant);
    }
    if (list->verb == FC_VERB_RECORDS) {
        fc_pack_uint(arguments, list->after);
    } else if (list->verb == FC_VERB_STRAYS && list->begun) {
        fc_buf_append(arguments, list->cursor.data, list->cursor.len);
    } else {
        fc_message_put_hash_or_nil(arguments, list->begun ? &list->last : NULL);
    }
    fc_pack_uint(arguments, PAGE_ITEMS);
    if (list->verb == FC_VERB_RECORDS) {
        fc_pack_uint(arguments, UINT32_MAX); /* of every type */
    }
    if (list->filter)
        fc_entry_filter_pack(list->filter, arguments);
}

/* A page of strays may be empty although more follow, so the node says where it stopped. */
static void take_cursor(struct list *list, struct fc_unpack *in)
{
    list->cursor = fc_unpack_any(in);
    list->begun = true;
}

static enum fc_err take_page(struct fc_client *client, struct list *list, struct fc_buf *page,
                             bool *more)
{
    struct fc_buf arguments = {0};
    struct fc_unpack in;
    put_place(list, &arguments);
    enum fc_err err = fc_client_call(client, list->verb, &arguments, &in);
    if (err == FC_OK) {
        err = copy_page(&in, page);
    }
    if (err == FC_OK && list->verb == FC_VERB_STRAYS) {
        fc_unpack_array(&in, 2, 2); /* the page comes in a pair with the cursor */
    }
    uint32_t count = err == FC_OK ? fc_unpack_array(&in, 0, PAGE_ITEMS) : 0;
    for (uint32_t i = 0; i < count && err == FC_OK; i++) {
        err = list->take(list, &in);
        list->begun = true;
    }
    if (err == FC_OK) {
        *more = fc_unpack_uint(&in, 1) == 1;
        if (list->verb == FC_VERB_STRAYS) {
            take_cursor(list, &in);
        }
        err = fc_unpack_end(&in);
    }
    return err;
}

static enum fc_err take_all(struct fc_client *client, struct list *list)
{
    struct fc_buf page = {0};
    bool more = true;
    enum fc_err err = FC_OK;
    while (more && err == FC_OK) {
        err = take_page(client, list, &page, &more);
    }
    fc_buf_finish(&page);
    return err;
}

static enum fc_err take_participant(struct list *list, struct fc_unpack *in)
{
    struct fc_message_participant participant;
    fc_message_get_participant(in, &participant);
    list->last = participant.id;
    return in->err == FC_OK ? list->each.participant(list->ctx, &participant) : in->err;
}

enum fc_err fc_client_participants(
    struct fc_client *client,
    enum fc_err (*each)(void *ctx, const struct fc_message_participant *participant), void *ctx)
{
    struct list list = {.verb = FC_VERB_PARTICIPANTS,
                        .take = take_participant,
                        .each.participant = each,
                        .ctx = ctx};
    return take_all(client, &list);
}

static enum fc_err take_entry(struct list *list, struct fc_unpack *in)
{
    struct fc_message_entry entry;
    fc_message_get_entry(in, &entry);
    list->last = entry.entry.key_hash;
    return in->err == FC_OK ? list->each.entry(list->ctx, &entry) : in->err;
}

static enum fc_err take_public_entry(struct list *list, struct fc_unpack *in)
{
    struct fc_message_entry entry;
    fc_message_get_entry(in, &entry);
    list->last = entry.entry.key_hash;
    return in->err != FC_OK || fc_restricted_is(entry.entry.key)
               ? in->err
               : list->each.entry(list->ctx, &entry);
}

enum fc_err fc_client_entries(struct fc_client *client, const struct fc_hash *participant,
                              enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry),
                              void *ctx)
{
    struct list list = {.verb = FC_VERB_LIST,
                        .participant = participant,
                        .take = take_public_entry,
                        .each.entry = each,
                        .ctx = ctx};
    return take_all(client, &list);
}

enum fc_err fc_client_entries_all(struct fc_client *client, const struct fc_hash *participant,
                                  enum fc_err (*each)(void *ctx,
                                                      const struct fc_message_entry *entry),
                                  void *ctx)
{
    return fc_client_entries_filtered(client, participant, nullptr, each, ctx);
}

enum fc_err fc_client_entries_filtered(
    struct fc_client *client, const struct fc_hash *participant,
    const struct fc_entry_filter *filter,
    enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry), void *ctx)
{
    struct list list = {.verb = FC_VERB_LIST,
                        .participant = participant,
                        .filter = filter,
                        .take = take_entry,
                        .each.entry = each,
                        .ctx = ctx};
    return take_all(client, &list);
}

enum fc_err fc_client_strays(struct fc_client *client, const struct fc_hash *participant,
                             enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry),
                             void *ctx)
{
    struct list list = {.verb = FC_VERB_STRAYS,
                        .participant = participant,
                        .take = take_entry,
                        .each.entry = each,
                        .ctx = ctx};
    return take_all(client, &list);
}

enum fc_err fc_client_stray_count(struct fc_client *client, const struct fc_hash *participant,
                                  uint64_t *count)
{
    struct fc_buf arguments = {0};
    struct fc_json_value *answer;
    fc_pack_array(&arguments, 1);
    fc_message_put_hash(&arguments, participant);
    const enum fc_err err = fc_client_answer(client, FC_VERB_STRAY_COUNT, &arguments, &answer);
    const bool is_counted = fc_json_has(answer, "count");
    *count = fc_json_uint_of(answer, "count");
    fc_json_free(answer);
    return err == FC_OK && !is_counted ? FC_E_AGAIN : err;
}

enum fc_err fc_client_read_as(struct fc_cli *cli, struct fc_client *client, const char *who)
{
    struct fc_hash reader;
    enum fc_err err = who ? fc_client_find_participant(cli, client, who, &reader) : FC_OK;
    if (who && err == FC_OK) {
        fc_client_set_reader(client, &reader);
    }
    return err;
}

enum fc_err fc_client_find(struct fc_client *client, const struct fc_hash *participant,
                           struct fc_span key,
                           enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry),
                           void *ctx)
{
    struct fc_buf arguments = {0}, page = {0};
    struct fc_unpack in;
    fc_pack_array(&arguments, 2);
    fc_message_put_hash_or_nil(&arguments, participant);
    fc_pack_str(&arguments, key);
    enum fc_err err = fc_client_call(client, FC_VERB_FIND, &arguments, &in);
    if (err == FC_OK) {
        fc_buf_append(&page, in.data, in.len);
        err = fc_buf_check(&page);
    }
    fc_unpack_init(&in, fc_buf_span(&page));
    uint32_t count = err == FC_OK ? fc_unpack_array(&in, 1, UINT32_MAX) : 0;
    for (uint32_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_message_entry entry;
        fc_message_get_entry(&in, &entry);
        err = in.err == FC_OK ? each(ctx, &entry) : in.err;
    }
    fc_buf_finish(&page);
    return err == FC_OK ? in.err : err;
}

enum fc_err fc_client_content(struct fc_client *client, const struct fc_hash *participant,
                              const struct fc_hash *key_hash, struct fc_buf *out)
{
    struct fc_buf arguments = {0};
    struct fc_unpack in;
    fc_pack_array(&arguments, 2);
    fc_message_put_hash(&arguments, participant);
    fc_message_put_hash(&arguments, key_hash);
    enum fc_err err = fc_client_call(client, FC_VERB_CONTENT, &arguments, &in);
    if (err == FC_OK) {
        fc_unpack_array(&in, 1, 1);
        struct fc_span bytes = fc_unpack_bin(&in, FC_CONTENT_BYTES_MAX);
        err = fc_unpack_end(&in);
        fc_buf_append(out, bytes.data, bytes.len);
    }
    return err == FC_OK ? fc_buf_check(out) : err;
}

static void ask_content(void *ctx, size_t index, struct fc_buf *arguments)
{
    const struct fc_client_wanted *wanted = ctx;
    fc_pack_array(arguments, 2);
    fc_message_put_hash(arguments, wanted->participant);
    fc_message_put_hash(arguments, &wanted->key_hashes[index]);
}

static enum fc_err take_content(void *ctx, size_t index, enum fc_err code, struct fc_unpack *in)
{
    const struct fc_client_wanted *wanted = ctx;
    struct fc_span content = {0};
    if (code == FC_OK) {
        fc_unpack_array(in, 1, 1);
        content = fc_unpack_bin(in, FC_CONTENT_BYTES_MAX);
        code = fc_unpack_end(in);
    }
    return wanted->each(wanted->ctx, index, code, content);
}

enum fc_err fc_client_contents(struct fc_client *client, const struct fc_client_wanted *wanted)
{
    struct fc_client_wanted copy = *wanted;
    const struct fc_client_questions questions = {FC_VERB_CONTENT, wanted->count, &copy,
                                                  ask_content, take_content};
    return fc_client_ask(client, &questions);
}

static enum fc_err take_record(struct list *list, struct fc_unpack *in)
{
    struct fc_record record;
    fc_unpack_array(in, 3, 3);
    list->after = fc_unpack_uint(in, UINT64_MAX);
    fc_unpack_uint(in, UINT16_MAX);
    struct fc_span bytes = fc_unpack_bin(in, FC_CARRY_BYTES_MAX);
    if (in->err != FC_OK) {
        return in->err;
    }
    enum fc_err err = fc_record_parse(bytes, &record);
    return err == FC_OK ? list->each.record(list->ctx, list->after, &record) : err;
}

enum fc_err fc_client_records(struct fc_client *client,
                              enum fc_err (*each)(void *ctx, uint64_t index,
                                                  const struct fc_record *record),
                              void *ctx)
{
    struct list list = {
        .verb = FC_VERB_RECORDS, .take = take_record, .each.record = each, .ctx = ctx};
    return take_all(client, &list);
}

struct search {
    const char *text;
    size_t len;
    bool hex;
    struct fc_hash id;
    unsigned found;
};

static enum fc_err compare(void *ctx, const struct fc_message_participant *participant)
{
    struct search *search = ctx;
    struct fc_certificate certificate;
    const char *hex = fc_hex_of(&participant->id);
    bool fits = search->hex && strncasecmp(hex, search->text, search->len) == 0;
    if (!fits && fc_message_certificate(participant, &certificate) == FC_OK) {
        fits = certificate.name.len == search->len &&
               memcmp(certificate.name.data, search->text, search->len) == 0;
    }
    if (fits) {
        search->id = participant->id;
        search->found++;
    }
    return FC_OK;
}

enum fc_err fc_client_find_participant(struct fc_cli *cli, struct fc_client *client,
                                       const char *text, struct fc_hash *id)
{
    struct search search = {.text = text, .len = strlen(text)};
    search.hex = search.len >= 8 && search.len <= 64;
    for (size_t i = 0; i < search.len; i++) {
        search.hex = search.hex && isxdigit((unsigned char)text[i]);
    }
    enum fc_err err = fc_client_participants(client, compare, &search);
    if (err != FC_OK) {
        fc_client_fail(cli, client, err, "participants");
        return err;
    }
    if (search.found == 1) {
        *id = search.id;
        return FC_OK;
    }
    fc_cli_warn(cli,
                search.found ? "\"%s\" matches several participants: specify more of the id"
                             : "no participant is named \"%s\"; see fedcat participants",
                text);
    cli->status = search.found ? FC_EXIT_USAGE : FC_EXIT_MISSING;
    return search.found ? FC_E_ARG : FC_E_MISSING;
}
