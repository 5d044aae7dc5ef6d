/* The interpreter, on the sentences in sentences.txt and with a fake catalogue. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <glob.h>
#include <stdlib.h>

#include "node/formats/sheet/headings.h"
#include "store/util/append.h"
#include "store/util/json/json.h"
#include "tests/unit/node/formats/sentence/fake_catalogue.h"

enum { CASES_MAX = 400, LINE_BYTES = 600 };

static struct {
    char language[3];
    char text[LINE_BYTES];
    char reading[LINE_BYTES];
} cases[CASES_MAX];
static size_t case_count;

static int load_cases(void **state)
{
    char line[LINE_BYTES];
    FILE *file = fopen(FEDCAT_SOURCE_DIR "/tests/unit/node/formats/sentence/sentences.txt", "r");
    (void)state;
    assert_non_null(file);
    while (fgets(line, sizeof line, file)) {
        if (line[0] == ' ')
            assert_int_equal(sscanf(line, " %599[^\n]", cases[case_count++].reading), 1);
        else if (line[0] != '#' && line[0] != '\n')
            assert_int_equal(
                sscanf(line, "%2s %599[^\n]", cases[case_count].language, cases[case_count].text),
                2);
        assert_true(case_count < CASES_MAX);
    }
    return fclose(file);
}

/* Writes a reading as sentences.txt has it. */
static void describe(const char *text, const struct fc_sentence *sentence, struct fc_buf *out)
{
    static const char defaults[] = " sort:monthly currency:EUR";
    fc_buf_text(out, sentence->is_read ? sentence->query : "words");
    if (fc_span_ends(fc_buf_span(out), defaults))
        out->len -= strlen(defaults);
    for (size_t i = 0; i < sentence->part_count; i++)
        if (sentence->parts[i].kind == FC_PART_NOT_APPLIED)
            fc_buf_format(out, " | %.*s", sentence->parts[i].len, text + sentence->parts[i].at);
    fc_buf_append(out, "", 1);
}

static void each_sentence_has_its_reading(void **state)
{
    unsigned wrong = 0;
    uint32_t languages = 0;
    (void)state;
    for (size_t i = 0; i < case_count; i++) {
        struct fc_sentence sentence;
        struct fc_buf reading = {};
        assert_int_equal(fake_interpret(&(struct fake_catalogue){}, cases[i].language,
                                        fc_span_str(cases[i].text), &sentence),
                         FC_OK);
        describe(cases[i].text, &sentence, &reading);
        if (strcmp((const char *)reading.data, cases[i].reading) != 0) {
            print_error("%s %s\n    %s\n", cases[i].language, cases[i].text, reading.data);
            wrong++;
        }
        languages |= 1U << fc_heading_language(cases[i].language);
        fc_buf_finish(&reading);
        fc_sentence_finish(&sentence);
    }
    assert_int_equal(wrong, 0);
    assert_int_equal(languages, (1U << FC_HEADING_LANGUAGES) - 1);
}

static const struct fc_sentence_part *part_with(const struct fc_sentence *sentence,
                                                const char *query)
{
    for (size_t i = 0; i < sentence->part_count; i++)
        if (strcmp(sentence->parts[i].query, query) == 0)
            return &sentence->parts[i];
    fail_msg("no part \"%s\" in: %s", query, sentence->query);
    return nullptr;
}

static void parts_name_their_words_and_a_second_reading(void **state)
{
    static const char text[] = "16 GB server in Germany, ISO 27001, US provider";
    struct fc_sentence sentence;
    (void)state;
    assert_int_equal(fake_interpret(&(struct fake_catalogue){}, "en", fc_span_str(text), &sentence),
                     FC_OK);
    const struct fc_sentence_part *place = part_with(&sentence, "hosting-only:DE");
    assert_int_equal(place->at, strlen("16 GB server "));
    assert_int_equal(place->len, strlen("in Germany"));
    assert_string_equal(place->other, "hosting:DE");
    assert_string_equal(part_with(&sentence, "ram:>=16GB")->other, "disk:>=16GB");
    assert_string_equal(part_with(&sentence, "certified:iso-27001")->other, "attested:iso-27001");
    assert_string_equal(part_with(&sentence, "")->other, "jurisdiction-only:US");
    assert_int_equal(part_with(&sentence, "sort:monthly")->kind, FC_PART_DEFAULT);
    fc_sentence_finish(&sentence);
}

static void filters_beside_the_text_count_like_typed_ones(void **state)
{
    struct fc_sentence sentence;
    struct fc_sentence_request request = {.text = fc_span_str("GDPR"),
                                          .language = "",
                                          .filters = fc_span_str("vcpu:>=4 sort:-ram currency:CHF"),
                                          .lookup = fake_lookup,
                                          .ctx = &(struct fake_catalogue){}};
    (void)state;
    assert_int_equal(fc_interpret(&request, &sentence), FC_OK);
    assert_string_equal(sentence.query, "");
    assert_true(fc_sentence_has(&sentence, FC_PART_NOT_APPLIED));
    fc_sentence_finish(&sentence);
}

static void lookups_are_few_and_their_errors_count(void **state)
{
    static const char *const plain[] = {"hospital beds", "population of Berlin in 2020", "Hetzner",
                                        ""};
    struct fc_sentence sentence;
    struct fake_catalogue catalogue = {};
    (void)state;
    for (size_t i = 0; i < sizeof plain / sizeof plain[0]; i++) {
        assert_int_equal(fake_interpret(&catalogue, "en", fc_span_str(plain[i]), &sentence), FC_OK);
        assert_false(sentence.is_read);
    }
    assert_int_equal(catalogue.lookups, 0);

    catalogue.is_empty = true;
    assert_int_equal(fake_interpret(&catalogue, "en", fc_span_str("4 vCPU"), &sentence), FC_OK);
    assert_false(sentence.is_read);

    catalogue = (struct fake_catalogue){.failing_lookup = 2};
    assert_int_equal(fake_interpret(&catalogue, "en", fc_span_str("4 vCPU Hetzner"), &sentence),
                     FC_E_IO);
    assert_false(sentence.is_read);
}

static void too_long_a_text_is_searched_as_words(void **state)
{
    struct fc_buf text = {};
    struct fc_sentence sentence;
    (void)state;
    for (int i = 1; i <= FC_SENTENCE_PARTS_MAX + 1; i++)
        fc_buf_format(&text, "%d vCPU ", i);
    assert_int_equal(
        fake_interpret(&(struct fake_catalogue){}, "en", fc_buf_span(&text), &sentence), FC_OK);
    assert_false(sentence.is_read);
    fc_buf_finish(&text);
}

/* Returns how many of the queries in a file of tests/bench are read as sentences. It does not print
 * them, because some of the sets are held out. */
static unsigned count_read_queries(const char *path, unsigned *total)
{
    char *line = nullptr;
    size_t capacity = 0;
    unsigned count = 0;
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    while (getline(&line, &capacity, file) > 0) {
        struct fc_json_value *query = nullptr;
        struct fc_sentence sentence;
        assert_int_equal(fc_json_parse(fc_span_str(line), &query, nullptr), FC_OK);
        assert_int_equal(fake_interpret(&(struct fake_catalogue){},
                                        fc_json_get_text(query, "language"),
                                        fc_span_str(fc_json_get_text(query, "text")), &sentence),
                         FC_OK);
        count += sentence.is_read;
        (*total)++;
        fc_sentence_finish(&sentence);
        fc_json_free(query);
    }
    free(line);
    assert_int_equal(fclose(file), 0);
    return count;
}

static void no_search_for_datasets_is_read(void **state)
{
    glob_t files;
    unsigned total = 0;
    (void)state;
    assert_int_equal(glob(FEDCAT_SOURCE_DIR "/tests/bench/catalogues/*.jsonl", 0, nullptr, &files),
                     0);
    for (size_t i = 0; i < files.gl_pathc; i++)
        assert_int_equal(count_read_queries(files.gl_pathv[i], &total), 0);
    assert_true(total > 400);
    globfree(&files);
}

static size_t draw(uint64_t *seed, size_t bound)
{
    *seed = (*seed * 6364136223846793005U) + 1442695040888963407U;
    return (size_t)(*seed >> 33) % bound;
}

/* Appends a few words in a row from one of the sentences. */
static void append_words(uint64_t *seed, struct fc_buf *text)
{
    struct fc_span rest = fc_span_str(cases[draw(seed, case_count)].text);
    for (size_t skipped = draw(seed, 6); skipped > 0; skipped--)
        (void)fc_span_take(&rest, ' ');
    for (size_t count = 1 + draw(seed, 5); count > 0; count--) {
        fc_buf_put(text, fc_span_take(&rest, ' '));
        fc_buf_text(text, draw(seed, 12) == 0 ? " zqzq " : " ");
    }
}

static void mixed_sentences_keep_the_properties(void **state)
{
    uint64_t seed = 1;
    unsigned wrong = 0;
    (void)state;
    for (int round = 0; round < 4000; round++) {
        struct fc_buf text = {};
        for (size_t pieces = 1 + draw(&seed, 5); pieces > 0; pieces--)
            append_words(&seed, &text);
        const char *broken =
            broken_property(cases[draw(&seed, case_count)].language, fc_buf_span(&text));
        if (broken && wrong++ < 20)
            print_error("%s: %.*s\n", broken, FC_SPAN_ARGS(text));
        fc_buf_finish(&text);
    }
    assert_int_equal(wrong, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_sentence_has_its_reading),
        cmocka_unit_test(parts_name_their_words_and_a_second_reading),
        cmocka_unit_test(filters_beside_the_text_count_like_typed_ones),
        cmocka_unit_test(lookups_are_few_and_their_errors_count),
        cmocka_unit_test(too_long_a_text_is_searched_as_words),
        cmocka_unit_test(no_search_for_datasets_is_read),
        cmocka_unit_test(mixed_sentences_keep_the_properties),
    };
    return cmocka_run_group_tests(tests, load_cases, nullptr);
}
