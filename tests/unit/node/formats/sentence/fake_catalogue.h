/* A catalogue for the interpreter's lookups, and the properties that every reading has. */
#ifndef FC_TESTS_UNIT_NODE_FORMATS_SENTENCE_FAKE_CATALOGUE_H
#define FC_TESTS_UNIT_NODE_FORMATS_SENTENCE_FAKE_CATALOGUE_H

#include <stdio.h>

#include "node/formats/sentence/sentence.h"

struct fake_catalogue {
    bool is_empty;
    unsigned lookups;
    unsigned failing_lookup; /* its number, from 1; 0: none fails */
};

static inline void fake_provider(const char *query, struct fc_sentence_found *found)
{
    /* Each pair is a word that finds a provider, and the provider's name. */
    static const char *const providers[][2] = {
        {"hetzner", "Hetzner Online GmbH"},  {"scaleway", "Scaleway SAS"},
        {"aws", "Amazon Web Services"},      {"amazon", "Amazon Web Services"},
        {"blue", "Blue Heron Hosting Ltd"},  {"heron", "Blue Heron Hosting Ltd"},
        {"minecraft", "Minecraft Hosts Ltd"}};
    for (size_t i = 0; i < sizeof providers / sizeof providers[0]; i++) {
        char wanted[64];
        (void)snprintf(wanted, sizeof wanted, "provider:\"%s\"", providers[i][0]);
        if (strncmp(query, wanted, strlen(wanted)) == 0)
            (void)snprintf(found->hits[found->hit_count++].provider, sizeof found->hits[0].provider,
                           "%s", providers[i][1]);
    }
}

static inline enum fc_err fake_lookup(void *ctx, const char *query, uint32_t limit,
                                      struct fc_sentence_found *found)
{
    static const char *const matches[] = {"gpu:h100", "gpu:a100",     "gpu:l4",
                                          "gpu:l40s", "gpu:rtx-4090", nullptr};
    static const char *const machines[] = {"name:\"m5.xlarge\" vcpu:stated",
                                           "name:\"a2\" vcpu:stated", nullptr};
    struct fake_catalogue *catalogue = ctx;
    const struct fc_span text = fc_span_str(query);
    if (++catalogue->lookups == catalogue->failing_lookup)
        return FC_E_IO;
    if (catalogue->is_empty)
        return FC_OK;
    if (limit > 0)
        fake_provider(query, found);
    if (fc_is_one_of(query, machines))
        found->hits[found->hit_count++] = (struct fc_sentence_hit){.vcpu = 4, .ram = 16};
    found->has_match = found->hit_count > 0 || fc_is_one_of(query, matches) ||
                       fc_span_has_at(text, 0, "vcpu:stated OR") ||
                       fc_span_ends(text, "\"wordpress\"");
    return FC_OK;
}

static inline enum fc_err fake_interpret(struct fake_catalogue *catalogue, const char *language,
                                         struct fc_span text, struct fc_sentence *out)
{
    const struct fc_sentence_request request = {
        .text = text, .language = language, .lookup = fake_lookup, .ctx = catalogue};
    return fc_interpret(&request, out);
}

/* No table has a word with "zq", so such a word must be in a part. */
static inline bool loses_unknown_word(struct fc_span text, const struct fc_sentence *sentence)
{
    for (size_t at = 0; at < text.len; at++) {
        bool is_in_part = !fc_span_has_at(text, at, " zqzq ");
        for (size_t i = 0; i < sentence->part_count; i++)
            is_in_part |= sentence->parts[i].at <= at + 1 &&
                          sentence->parts[i].at + sentence->parts[i].len > at + 1;
        if (!is_in_part)
            return true;
    }
    return false;
}

static inline bool changes_when_read_again(const char *language, const char *query)
{
    struct fc_sentence again;
    const bool changes =
        fake_interpret(&(struct fake_catalogue){}, language, fc_span_str(query), &again) != FC_OK ||
        (again.is_read && strcmp(again.query, query) != 0);
    fc_sentence_finish(&again);
    return changes;
}

static inline const char *fault_of_reading(const char *language, struct fc_span text,
                                           const struct fc_sentence *sentence)
{
    struct fc_query query;
    struct fc_query_fault note;
    fc_query_init(&query);
    if (loses_unknown_word(text, sentence))
        return "an unknown word is in no part";
    if (fc_query_parse(&query, fc_span_str(sentence->query), &note) != FC_OK)
        return "its query cannot be parsed";
    if (fc_sentence_has(sentence, FC_PART_VERBATIM))
        return nullptr;
    if (note.text[0])
        return "its query has a note";
    if (changes_when_read_again(language, sentence->query))
        return "its query changes when it is read again";
    return nullptr;
}

/* Returns the property that a reading breaks, or NULL. What was typed as syntax may have a note. */
static inline const char *broken_property(const char *language, struct fc_span text)
{
    struct fake_catalogue catalogue = {};
    struct fc_sentence sentence;
    const char *broken = nullptr;
    if (fake_interpret(&catalogue, language, text, &sentence) != FC_OK)
        broken = "it fails";
    else if (catalogue.lookups > FC_SENTENCE_LOOKUPS_MAX)
        broken = "it makes too many lookups";
    else if (sentence.is_read)
        broken = fault_of_reading(language, text, &sentence);
    fc_sentence_finish(&sentence);
    return broken;
}

#endif
