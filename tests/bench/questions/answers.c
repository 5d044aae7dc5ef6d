/* How good answers are: the questions of a collection asked of the index, and of SQLite FTS5 with
 * any word counting, in the same run. Recall and nDCG of the first ten, for each language. */
#include <jansson.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "store/search/run/query.h"
#include "store/util/text/words.h"
#include "tests/bench/bench.h"
#include "tests/bench/fixture.h"
#include "tests/bench/fts.h"

enum { TOP = 10, OFFERS_MAX = 10000, LANGUAGES_MAX = 40 };

static json_t *offers; /* a fixture's functions take a number alone */
static bool untagged;

struct side {
    double recall, ndcg;
    unsigned asked, none;
};
struct row { /* a language, or all of them */
    char name[8];
    struct side own[2], across[2]; /* fedcat, FTS5 */
};
struct answers {
    struct fixture fixture;
    struct fc_replica *replica;
    struct fts *fts;
    struct row rows[LANGUAGES_MAX];
    unsigned row_count;
    bool worst; /* tells of each question that misses something */
};

/* -- the collection ---------------------------------------------------------------------------- */

static json_t *read_lines(const char *folder, const char *name)
{
    char path[512], line[64 * 1024];
    snprintf(path, sizeof path, "%s/%s", folder, name);
    FILE *in = fopen(path, "r");
    json_t *list = json_array();
    if (!in)
        bench_die("%s cannot be read", path);
    while (fgets(line, sizeof line, in)) {
        json_t *object = json_loads(line, 0, nullptr);
        if (!object)
            bench_die("%s: this is no JSON: %s", path, line);
        json_array_append_new(list, object);
    }
    fclose(in);
    return list;
}

static const char *text_of(const json_t *object, const char *name)
{
    const char *text = json_string_value(json_object_get(object, name));
    return text ? text : "";
}

static void write_key(uint64_t number, struct fc_buf *out)
{
    const char *id = text_of(json_array_get(offers, (size_t)number), "id");
    fc_buf_append(out, id, strlen(id));
}

static void write_offer(uint64_t number, uint32_t revision, struct fc_buf *out)
{
    (void)revision;
    const json_t *offer = json_array_get(offers, (size_t)number);
    json_t *document = json_deep_copy(offer);
    json_object_set_new(document, "type", json_string("ServiceOffering"));
    json_object_del(document, "provider");
    json_object_set_new(document, "providedBy",
                        json_pack("{s:s}", "name", text_of(offer, "provider")));
    if (untagged)
        json_object_del(document, "language");
    char *text = json_dumps(document, JSON_COMPACT);
    fc_buf_append(out, text, strlen(text));
    free(text);
    json_decref(document);
}

static void insert(struct fts *fts, size_t number)
{
    const json_t *offer = json_array_get(offers, number), *keyword;
    char keywords[4096] = "";
    size_t i;
    json_array_foreach(json_object_get(offer, "keywords"), i, keyword)
    {
        size_t len = strlen(keywords);
        snprintf(keywords + len, sizeof keywords - len, "%s ", json_string_value(keyword));
    }
    const struct fts_document row = {.name = text_of(offer, "name"),
                                     .keyword = keywords,
                                     .provider = text_of(offer, "provider"),
                                     .text = text_of(offer, "description"),
                                     .key = text_of(offer, "id")};
    fts_insert(fts, (int64_t)number, &row);
}

/* -- asking ------------------------------------------------------------------------------------ */

struct found {
    char keys[TOP][64];
    unsigned count;
};

static void keep(struct found *found, struct fc_span key)
{
    if (found->count < TOP)
        snprintf(found->keys[found->count++], sizeof found->keys[0], "%.*s", (int)key.len,
                 (const char *)key.data);
}

static void ask_index(const struct answers *answers, const json_t *question, struct found *found)
{
    struct fc_query query;
    struct fc_query_result *result;
    fc_query_init(&query);
    query.limit = TOP;
    snprintf(query.language, sizeof query.language, "%s", text_of(question, "language"));
    bench_check(fc_query_parse(&query, fc_span_str(text_of(question, "text")), nullptr),
                "question");
    bench_check(fc_query_run(answers->replica, &query, &result), "search");
    for (uint32_t i = 0; i < result->hit_count; i++)
        keep(found, result->hits[i].key);
    fc_query_result_destroy(result);
}

static void take_key(void *ctx, const char *key)
{
    keep(ctx, fc_span_str(key));
}

static void ask_fts(const struct answers *answers, const json_t *question, struct found *found)
{
    struct fc_word_reader reader = fc_word_reader(fc_span_str(text_of(question, "text")));
    struct fc_word word;
    char match[4096] = "";
    while (fc_word_next(&reader, &word)) {
        size_t len = strlen(match);
        snprintf(match + len, sizeof match - len, "%s\"%.*s\"", len > 0 ? " OR " : "",
                 (int)word.len, word.text);
    }
    if (match[0])
        fts_each(answers->fts, match, take_key, found);
}

/* -- judging ----------------------------------------------------------------------------------- */

static double gain(json_int_t grade, unsigned place)
{
    return (pow(2, (double)grade) - 1) / log2(place + 2);
}

static double ideal(json_t *relevant)
{
    double sum = 0;
    unsigned place = 0;
    for (json_int_t grade = 2; grade > 0; grade--) {
        const char *id;
        json_t *value;
        json_object_foreach(relevant, id, value) if (json_integer_value(value) == grade &&
                                                     place < TOP) sum += gain(grade, place++);
    }
    return sum;
}

/* Recall is of what meets the question wholly. */
static void judge(struct side *side, const json_t *question, const struct found *found)
{
    json_t *relevant = json_object_get(question, "relevant");
    unsigned wanted = 0, got = 0;
    double sum = 0;
    const char *id;
    json_t *value;
    json_object_foreach(relevant, id, value) wanted += json_integer_value(value) == 2;
    for (unsigned i = 0; i < found->count; i++) {
        json_int_t grade = json_integer_value(json_object_get(relevant, found->keys[i]));
        got += grade == 2;
        sum += grade > 0 ? gain(grade, i) : 0;
    }
    side->asked++;
    side->none += found->count == 0;
    side->recall += wanted ? (double)got / wanted : 1;
    side->ndcg += ideal(relevant) > 0 ? sum / ideal(relevant) : 1;
}

static struct row *row_of(struct answers *answers, const char *language)
{
    for (unsigned i = 0; i < answers->row_count; i++)
        if (strcmp(answers->rows[i].name, language) == 0)
            return &answers->rows[i];
    if (answers->row_count == LANGUAGES_MAX)
        bench_die("there are more than %d languages", LANGUAGES_MAX);
    struct row *row = &answers->rows[answers->row_count++];
    snprintf(row->name, sizeof row->name, "%s", language);
    return row;
}

static void tell(const json_t *question, const struct found *found)
{
    json_t *relevant = json_object_get(question, "relevant");
    printf("%s %s: %s\n   ", text_of(question, "id"), text_of(question, "language"),
           text_of(question, "text"));
    for (unsigned i = 0; i < found->count; i++)
        printf(" %s:%d", found->keys[i],
               (int)json_integer_value(json_object_get(relevant, found->keys[i])));
    const char *id;
    json_t *value;
    printf("\n    missing:");
    json_object_foreach(relevant, id, value)
    {
        unsigned i = 0;
        while (i < found->count && strcmp(found->keys[i], id) != 0)
            i++;
        if (i == found->count && json_integer_value(value) == 2)
            printf(" %s", id);
    }
    printf("\n");
}

static void ask(struct answers *answers, const json_t *question)
{
    struct row *rows[] = {row_of(answers, "all"), row_of(answers, text_of(question, "language"))};
    struct found found[2] = {};
    bool own = strcmp(text_of(question, "kind"), "own") == 0;
    ask_index(answers, question, &found[0]);
    ask_fts(answers, question, &found[1]);
    for (int i = 0; i < 2; i++)
        for (int k = 0; k < 2; k++)
            judge(own ? &rows[i]->own[k] : &rows[i]->across[k], question, &found[k]);
    if (answers->worst)
        tell(question, &found[0]);
}

static void print_side(const struct side *side)
{
    double asked = side->asked ? side->asked : 1;
    printf("  %5.2f %5.2f %5.1f %%", side->recall / asked, side->ndcg / asked,
           100 * side->none / asked);
}

static void print(const struct answers *answers)
{
    printf("          across languages: fedcat      FTS5                   "
           "in one's own: fedcat          FTS5\n"
           "          recall  nDCG  none    recall  nDCG  none    recall  nDCG  none    "
           "recall  nDCG  none\n");
    for (unsigned i = 0; i < answers->row_count; i++) {
        const struct row *row = &answers->rows[i];
        printf("%-8s", row->name);
        print_side(&row->across[0]);
        print_side(&row->across[1]);
        print_side(&row->own[0]);
        print_side(&row->own[1]);
        printf("\n");
    }
}

static void load(struct answers *answers)
{
    char path[128];
    uint32_t count = (uint32_t)json_array_size(offers);
    fixture_init(&answers->fixture, "answers");
    answers->fixture.key = write_key;
    answers->fixture.write = write_offer;
    answers->replica = fixture_open_index(&answers->fixture, "replica");
    fixture_publish(&answers->fixture, answers->replica, 0, count, 0, nullptr);
    fixture_path(&answers->fixture, "fts.sqlite", path);
    answers->fts = fts_create(path);
    fts_begin(answers->fts);
    for (size_t i = 0; i < count; i++)
        insert(answers->fts, i);
    fts_commit(answers->fts);
}

int main(int argc, char **argv)
{
    struct answers answers = {};
    const json_t *question;
    size_t i;
    int option;
    while ((option = getopt(argc, argv, "wu")) >= 0) {
        answers.worst = answers.worst || option == 'w';
        untagged = untagged || option == 'u';
    }
    if (optind + 1 != argc)
        bench_die(
            "usage: fedcat-answers [-w] [-u] COLLECTION (-w: each question; -u: offers do not "
            "say their language)");
    offers = read_lines(argv[optind], "offers.jsonl");
    json_t *questions = read_lines(argv[optind], "questions.jsonl");
    load(&answers);
    json_array_foreach(questions, i, question) ask(&answers, question);
    print(&answers);
    fts_destroy(answers.fts);
    fc_replica_close(answers.replica);
    fixture_finish(&answers.fixture);
    json_decref(questions);
    json_decref(offers);
    return 0;
}
