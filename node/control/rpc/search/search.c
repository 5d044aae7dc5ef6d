/* The handler for SEARCH. */
#include <inttypes.h>
#include <string.h>

#include "node/control/render/entry_paths.h"
#include "node/control/rpc/call.h"
#include "node/control/rpc/offers.h"
#include "node/control/rpc/search/arguments.h"
#include "node/control/rpc/verdicts.h"
#include "node/control/search/answer.h"
#include "node/control/search/csv.h"
#include "node/control/search/page_defaults.h"
#include "store/index/postings/rebuild.h"
#include "store/util/append.h"
#include "store/util/ascii.h"

/* A running node makes it by itself. */
static enum fc_err explain_index(struct fc_call *call)
{
    struct fc_index_progress at;
    enum fc_err err = fc_replica_index_progress(call->replica, &at);
    if (err != FC_OK || !call->service->core)
        return err == FC_OK ? FC_E_MISSING : err;
    fc_call_say(call,
                "the search index is being rebuilt, %" PRIu64 " of %" PRIu64
                " entries so far: try again in %" PRIu64 " s",
                at.done, at.total, at.seconds_left);
    return FC_E_AGAIN;
}

static void explain(struct fc_call *call, enum fc_err err)
{
    if (err == FC_E_MISSING)
        fc_call_say(
            call,
            "the search index is incomplete or in another format: rebuild it with fedcat reindex");
    else if (err == FC_E_STALE)
        fc_call_say(call,
                    "the cursor belongs to another search, or the index was rebuilt: start over");
    else if (err == FC_E_FORMAT)
        fc_call_say(call, "invalid search cursor");
}

struct search {
    struct fc_call *call;
    struct fc_search_arguments arguments;
    struct fc_readable readable;
    char language[FC_SEARCH_LANGUAGE_LETTERS + 1], languages[FC_LANGUAGE_LIST_BYTES];
    struct fc_search_reading *reading; /* NULL unless the text is read as a sentence */
    bool has_unread_sentence;
    struct fc_query query;
    struct fc_query_fault note;
};

/* Whether the text has a number or three words, besides filters. Reading a sentence first loads the
 * words of all languages, which would double the cost of a script's plain search. */
static bool looks_like_sentence(struct fc_span text)
{
    enum { SENTENCE_WORDS_MIN = 3 };
    unsigned words = 0;
    for (size_t start = 0, end = 0; start < text.len; start = ++end) {
        while (end < text.len && !fc_ascii_space(text.data[end]))
            end++;
        if (end == start || memchr(text.data + start, ':', end - start))
            continue;
        if (fc_ascii_digit(text.data[start]) || ++words == SENTENCE_WORDS_MIN)
            return true;
    }
    return false;
}

static enum fc_err read_sentence(struct search *search)
{
    const struct fc_search_request request = {.readable = &search->readable,
                                              .text = search->arguments.text,
                                              .language = search->language,
                                              .now_ms = search->call->now_ms,
                                              .interprets = true};
    const enum fc_err err = fc_search_reading_create(&request, &search->reading);
    if (err == FC_OK && search->arguments.sentence == FC_SENTENCE_NOTED) {
        const struct fc_sentence *sentence = &search->reading->sentence;
        search->has_unread_sentence =
            sentence->is_read && fc_sentence_has(sentence, FC_PART_REQUIREMENT);
        fc_search_reading_destroy(search->reading);
        search->reading = nullptr;
    }
    return err;
}

static enum fc_err build_query(struct search *search)
{
    const struct fc_search_arguments *arguments = &search->arguments;
    const struct fc_span text = search->reading ? search->reading->query : arguments->text;
    struct fc_query *query = &search->query;
    enum fc_err err = FC_OK;
    fc_query_init(query);
    query->now_ms = search->call->now_ms;
    query->limit = arguments->limit;
    query->facets = arguments->facets;
    query->attributes = arguments->attributes;
    query->cursor = arguments->cursor;
    query->together = arguments->together;
    query->hide_supporting = arguments->hide_supporting;
    query->collapse = arguments->collapse;
    for (uint32_t i = 0; i < arguments->declined_count && err == FC_OK; i++)
        err = fc_query_decline(query, arguments->declined[i]);
    if (err != FC_OK)
        return err;
    if (fc_query_parse(query, text, &search->note) != FC_OK) {
        fc_call_say(search->call, "%s", search->note.text);
        return FC_E_ARG;
    }
    memcpy(query->language, search->language, sizeof search->language);
    if (arguments->demands_all_words)
        fc_query_demand(query);
    if (search->has_unread_sentence)
        search->note = (struct fc_query_fault){
            .len = (uint16_t)text.len,
            .note = FC_QUERY_NOTE_SENTENCE,
            .text = "this sentence was searched as words; --interpret reads it as filters"};
    return FC_OK;
}

static enum fc_err answer_hits(struct search *search)
{
    const enum fc_search_form form = search->arguments.form;
    struct fc_row_reader row_reader = {.languages = "", .now_ms = search->call->now_ms};
    struct fc_search answer = {.readable = &search->readable,
                               .query = &search->query,
                               .note = &search->note,
                               .reading = search->reading,
                               .converts_rows = form == FC_SEARCH_TABLE,
                               .loosens = form == FC_SEARCH_HITS};
    if (form != FC_SEARCH_HITS) {
        row_reader.words = fc_words_choose("en");
        answer.row_reader = &row_reader;
    }
    if (search->reading)
        answer.words = fc_words_choose(search->languages);
    return fc_search_answer(&answer, fc_call_json(search->call), &(uint64_t){});
}

static enum fc_err answer_reading(const struct search *search)
{
    struct fc_json *json = fc_call_json(search->call);
    fc_search_note_json(json, &search->note);
    if (!search->reading)
        return FC_OK;
    const struct fc_search_labeller labeller = {.words = fc_words_choose(search->languages)};
    return fc_search_reading_json(json, search->reading, &labeller, "");
}

static enum fc_err answer_csv(struct search *search)
{
    const char *own_url = search->call->service->http_url;
    struct fc_span catalogue_url = search->arguments.catalogue_url;
    struct fc_json *json = fc_call_json(search->call);
    struct fc_buf file = {};
    char url[FC_API_ROOT_BYTES + 1];
    struct fc_search_csv_notes notes;
    if (catalogue_url.len == 0)
        catalogue_url = fc_span_str(own_url ? own_url : "");
    (void)snprintf(url, sizeof url, "%.*s", FC_SPAN_ARGS(catalogue_url));
    fc_search_page_defaults(&search->query, search->languages);
    enum fc_err err = fc_search_csv_write(&search->readable, &search->query, url, &file, &notes);
    fc_json_span(json, "csv", fc_buf_span(&file));
    fc_json_bool(json, "cut", notes.is_cut);
    fc_json_uint(json, "partial", notes.partial_rows);
    fc_buf_finish(&file);
    if (search->note.note == FC_QUERY_NOTE_CURRENCY) /* the file has converted the costs */
        search->note = (struct fc_query_fault){};
    return err == FC_OK ? answer_reading(search) : err;
}

static enum fc_err run(struct search *search)
{
    const struct fc_call *call = search->call;
    enum fc_err err = FC_OK;
    if (call->view_count == 0) /* else it was done before the views were updated */
        fc_service_refresh_offers(call->service);
    const enum fc_sentence_use use = search->arguments.sentence;
    if (use == FC_SENTENCE_READ ||
        (use == FC_SENTENCE_NOTED && looks_like_sentence(search->arguments.text)))
        err = read_sentence(search);
    if (err == FC_OK)
        err = build_query(search);
    if (err == FC_OK && search->arguments.form == FC_SEARCH_READING)
        return answer_reading(search);
    if (err == FC_OK && fc_query_has_field(&search->query, FC_QUERY_CONFORMS))
        err = fc_service_judge_pending(call->service);
    if (err != FC_OK)
        return err;
    return search->arguments.form == FC_SEARCH_CSV ? answer_csv(search) : answer_hits(search);
}

enum fc_err fc_service_search(struct fc_call *call)
{
    struct search search = {.call = call,
                            .readable = {call->replica, call->views, call->view_count}};
    fc_search_arguments_unpack(&call->in, &search.arguments);
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    (void)snprintf(search.language, sizeof search.language, "%.*s",
                   FC_SPAN_ARGS(search.arguments.language));
    fc_languages_read(search.arguments.language, nullptr, search.languages);
    err = run(&search);
    if (err == FC_E_MISSING)
        err = explain_index(call);
    explain(call, err);
    fc_search_reading_destroy(search.reading);
    return err;
}
