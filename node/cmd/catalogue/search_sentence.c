#include "node/cmd/catalogue/search_sentence.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/http/v1/search_reading.h"
#include "node/os/terminal.h"

static void put(struct fc_span text)
{
    fc_terminal_put(stdout, text, FC_QUERY_TYPED_BYTES_MAX, false);
}

void fc_search_print_reading(const struct fc_sentence *sentence, struct fc_span text)
{
    (void)fputs("Read as: ", stdout);
    put(fc_span_str(sentence->query));
    putchar('\n');
    for (size_t i = 0; i < sentence->part_count; i++) {
        const struct fc_sentence_part *part = &sentence->parts[i];
        if (part->kind != FC_PART_NOT_APPLIED)
            continue;
        (void)fputs("Not applied: ", stdout);
        put(fc_span(text.data + part->at, part->len));
        if (part->other[0]) {
            (void)fputs(" (to ask for it, write ", stdout);
            put(fc_span_str(part->other));
            putchar(')');
        }
        putchar('\n');
    }
}

void fc_search_suggest_reading(const struct fc_cli *cli, const struct fc_sentence *sentence)
{
    if (fc_sentence_has(sentence, FC_PART_REQUIREMENT))
        fc_cli_note(cli, "this was searched as words, because the output is no terminal; "
                         "--interpret reads it as filters");
}

enum fc_err fc_search_sentence_json(struct fc_json *json, const struct fc_sentence *sentence,
                                    struct fc_span text, struct fc_span language)
{
    char languages[FC_LANGUAGE_LIST_BYTES];
    struct fc_query query;
    struct fc_search_reading *reading = calloc(1, sizeof *reading);
    if (!reading)
        return FC_E_NOMEM;
    reading->query = text;
    if (sentence->is_read)
        reading->query = fc_span_str(sentence->query);
    fc_search_parts_add_text(&reading->parts, text, sentence);
    fc_query_init(&query);
    if (fc_query_parse(&query, reading->query, nullptr) == FC_OK)
        fc_search_parts_set_order(&reading->parts, &query);

    fc_languages_read(language, nullptr, languages);
    const struct fc_search_labeller labeller = {.words = fc_words_choose(languages)};
    const enum fc_err err = fc_search_reading_json(json, reading, &labeller, "");
    fc_search_reading_destroy(reading);
    return err;
}
