/* Finds the words that only the catalogue knows: GPU models, machine names and providers. */
#include <stdarg.h>
#include <stdio.h>

#include "node/formats/sentence/internal.h"
#include "store/util/ascii.h"
#include "store/util/json/json.h"
#include "store/util/text.h"

/* -- lookups ----------------------------------------------------------------------------------- */

void fc_sentence_found_add(struct fc_sentence_found *found, const struct fc_query_hit *hit)
{
    struct fc_json_value *machine = nullptr;
    if (hit->partial || found->hit_count == FC_SENTENCE_LOOKUP_HITS)
        return;
    struct fc_sentence_hit *added = &found->hits[found->hit_count++];
    (void)snprintf(added->provider, sizeof added->provider, "%.*s",
                   (int)fc_utf8_fit(hit->provider, sizeof added->provider - 1),
                   (const char *)hit->provider.data);
    if (hit->machine.len == 0 || fc_json_parse(hit->machine, &machine, nullptr) != FC_OK)
        return;
    const struct fc_json_value *attributes = fc_json_get(machine, "attributes");
    added->vcpu = fc_json_as_real(fc_json_get(attributes, "vcpu"));
    added->ram = fc_json_as_real(fc_json_get(attributes, "ram"));
    added->gpus = fc_json_as_real(fc_json_get(attributes, "gpus"));
    fc_json_free(machine);
}

struct fc_sentence_found fc_look_up(struct fc_reading *reading, uint32_t limit, const char *format,
                                    ...)
{
    struct fc_sentence_found found = {};
    char query[FC_QUERY_TYPED_BYTES_MAX];
    va_list arguments;
    va_start(arguments, format);
    const int len = vsnprintf(query, sizeof query, format, arguments);
    va_end(arguments);
    if (reading->err != FC_OK || reading->lookup_count == FC_SENTENCE_LOOKUPS_MAX || len < 0 ||
        (size_t)len >= sizeof query)
        return found;
    reading->lookup_count++;
    reading->err = reading->request->lookup(reading->request->ctx, query, limit, &found);
    return found;
}

/* -- finding ----------------------------------------------------------------------------------- */

enum { NAME_LOOKUPS_MAX = 10 }; /* the others are left for the words that remain */

/* Writes the words of some phrases in lower case, with `separator` between them. A name keeps its
 * punctuation, but not its ending. Returns false if they are too long. */
static bool write_words(const struct fc_reading *reading, size_t first, size_t last,
                        const char *separator, char out[FC_NAME_BYTES])
{
    size_t len = 0;
    for (size_t i = reading->phrases[first].token;
         i < reading->tokens.count && reading->tokens.items[i].at < reading->phrases[last].end;
         i++) {
        const struct fc_token *token = &reading->tokens.items[i];
        char joint[2] = "";
        if (len > 0 && token->is_joined && token->mark && !strchr("-._", token->mark))
            break;
        if (len > 0 && token->is_joined)
            joint[0] = token->mark;
        else if (len > 0)
            joint[0] = separator[0];
        const int added = snprintf(out + len, FC_NAME_BYTES - len, "%s%s", joint, token->text);
        if (added < 0 || len + (size_t)added >= FC_NAME_BYTES)
            return false;
        len += (size_t)added;
    }
    return len > 0;
}

static bool is_gpu_model(struct fc_reading *reading, char model[FC_NAME_BYTES])
{
    if (!fc_span_is_made_of(fc_span_str(model), FC_ASCII_ALNUM "-") ||
        strlen(model) >= FC_ATTRIBUTE_CODE_BYTES)
        return false;
    if (fc_look_up(reading, 0, "gpu:%s", model).has_match)
        return true;
    /* "two H100s", but "L40S" */
    if (!fc_span_ends(fc_span_str(model), "s"))
        return false;
    model[strlen(model) - 1] = '\0';
    return fc_look_up(reading, 0, "gpu:%s", model).has_match;
}

static void find_machine(struct fc_reading *reading, size_t index)
{
    struct fc_phrase *phrase = &reading->phrases[index];
    if (write_words(reading, index, index, "-", phrase->name) &&
        is_gpu_model(reading, phrase->name)) {
        phrase->roles = FC_ROLE(GPU_MODEL);
        return;
    }
    if (!write_words(reading, index, index, "-", phrase->name))
        return;
    const struct fc_sentence_found found =
        fc_look_up(reading, 1, "name:\"%s\" vcpu:stated", phrase->name);
    if (found.hit_count > 0) {
        phrase->roles = FC_ROLE(MACHINE_NAME);
        phrase->machine = found.hits[0];
    }
}

bool fc_name_is_of_machine(struct fc_reading *reading, size_t index)
{
    char name[FC_NAME_BYTES];
    return write_words(reading, index, index, "-", name) &&
           fc_look_up(reading, 0, "gpu:%s OR name:%s vcpu:stated", name, name).has_match;
}

/* Whether the tokens are only legal forms and the like, as the "Europe Ltd" of a provider. */
static bool is_company_suffix(const struct fc_token *tokens, size_t count)
{
    while (count > 0) {
        struct fc_lexicon_matches matches;
        size_t longest = 0;
        fc_lexicon_find(tokens, count, &matches);
        for (size_t i = 0; i < matches.count; i++) {
            const struct fc_lexicon_match *match = &matches.items[i];
            if ((match->role == FC_ROLE_COMPANY || match->role == FC_ROLE_COUNTRY) &&
                match->tokens > longest)
                longest = match->tokens;
        }
        if (longest == 0)
            return false;
        tokens += longest;
        count -= longest;
    }
    return true;
}

/* Returns how many of the sentence's tokens from `first` on name this provider, or 0. A search has
 * found the provider by the first of them. */
static size_t provider_length(const struct fc_reading *reading, size_t first, const char *provider)
{
    const struct fc_token *typed = &reading->tokens.items[first];
    struct fc_tokens name;
    size_t same = 0;
    if (!fc_tokens_read(fc_span_str(provider), &name))
        return 0;
    while (same < name.count && first + same < reading->tokens.count &&
           strcmp(name.items[same].text, typed[same].text) == 0)
        same++;
    if (same > 0)
        return is_company_suffix(name.items + same, name.count - same) ? same : 0;
    /* One word of a longer name does not name its bearer. A word that is not in it is an alias. */
    for (size_t i = 0; i < name.count; i++)
        if (strcmp(name.items[i].text, typed->text) == 0)
            return 0;
    return 1;
}

static void find_provider(struct fc_reading *reading, size_t index)
{
    enum { SHORTEST = 3 };
    struct fc_phrase *phrase = &reading->phrases[index];
    const struct fc_token *token = &reading->tokens.items[phrase->token];
    if (token->kind != FC_TOKEN_WORD || phrase->end - phrase->at < SHORTEST ||
        !write_words(reading, index, index, " ", phrase->name))
        return;
    const struct fc_sentence_found found =
        fc_look_up(reading, FC_SENTENCE_LOOKUP_HITS, "provider:\"%s\" kind:service", phrase->name);
    size_t tokens = 0, last = index;
    for (size_t i = 0; i < found.hit_count && tokens == 0; i++)
        tokens = provider_length(reading, phrase->token, found.hits[i].provider);
    if (tokens == 0)
        return;
    while (last + 1 < reading->phrase_count &&
           reading->phrases[last + 1].token < phrase->token + tokens)
        last++;
    if (write_words(reading, index, last, " ", phrase->name))
        fc_phrases_join(reading, index, last, FC_ROLE_PROVIDER, "");
}

void fc_names_find(struct fc_reading *reading)
{
    for (size_t i = 0; i < reading->phrase_count && reading->lookup_count < NAME_LOOKUPS_MAX; i++)
        if (reading->phrases[i].is_name)
            find_machine(reading, i);
    for (size_t i = 0; i < reading->phrase_count && reading->lookup_count < NAME_LOOKUPS_MAX; i++)
        if (fc_phrase_is_unknown(reading, i))
            find_provider(reading, i);
}

/* -- requirements ------------------------------------------------------------------------------ */

/* Widens the extent to "like", which stands before a name or, in Finnish, after it. */
static bool read_like(const struct fc_reading *reading, struct fc_extent *extent)
{
    const uint64_t skipped = FC_ROLES_SMALL | FC_ROLE(PROVIDER) | FC_ROLE(SERVER);
    return fc_extent_add(extent,
                         fc_phrase_before(reading, extent->first, FC_ROLE(LIKE), skipped)) ||
           fc_extent_add(extent, fc_phrase_after(reading, extent->last, FC_ROLE(LIKE), 0));
}

/* Many lists state no architecture, so only the size counts. */
static void require_size_of(struct fc_reading *reading, struct fc_extent extent,
                            struct fc_sentence_hit machine)
{
    fc_require(reading, extent, FC_WEIGHT_CERTAIN, "vcpu", ">=%.10g", machine.vcpu);
    if (machine.ram > 0)
        fc_require(reading, extent, FC_WEIGHT_NONE, "ram", ">=%.10gGB", machine.ram);
    if (machine.gpus > 0)
        fc_require(reading, extent, FC_WEIGHT_NONE, "gpus", ">=%.10g", machine.gpus);
}

static void read_machine_name(struct fc_reading *reading, size_t index)
{
    enum { ROAD_NAME_BYTES = 3 }; /* "A2 Utrecht" is a motorway */
    const struct fc_phrase *phrase = &reading->phrases[index];
    struct fc_extent extent = {index, index, false};
    const bool is_like = read_like(reading, &extent);
    fc_extent_add_negation(reading, &extent);
    if (extent.is_negated)
        fc_decline(reading, extent, FC_WEIGHT_MACHINE);
    else if (is_like)
        require_size_of(reading, extent, phrase->machine);
    else
        fc_require(reading, extent, FC_WEIGHT_MACHINE, "name", "%s", phrase->name)->admits_place =
            strlen(phrase->name) > ROAD_NAME_BYTES;
}

/* A negation reaches across a list, as in "except AWS, Azure and Google". */
static bool continues_negated_list(const struct fc_reading *reading, size_t index)
{
    while (index > 0 && fc_phrase_is(reading, index - 1, FC_ROLE(AND) | FC_ROLE(OR)))
        index--;
    return index > 0 && reading->phrases[index - 1].is_negated &&
           (reading->phrases[index - 1].roles & FC_ROLE(PROVIDER));
}

static void read_provider(struct fc_reading *reading, size_t index)
{
    const char *name = reading->phrases[index].name;
    const char *quote = fc_span_is_made_of(fc_span_str(name), FC_ASCII_ALNUM) ? "" : "\"";
    struct fc_extent extent = {index, index, false};
    const bool is_like = read_like(reading, &extent);
    /* In "like AWS m5.xlarge", the provider only says which machine is meant. */
    if (is_like &&
        fc_phrase_after(reading, index, FC_ROLE(MACHINE_NAME), FC_ROLES_SMALL) != FC_NO_PHRASE)
        return;
    fc_extent_add_negation(reading, &extent);
    extent.is_negated |= continues_negated_list(reading, index);
    if (is_like)
        fc_decline(reading, extent, FC_WEIGHT_MACHINE);
    else
        fc_require(reading, extent, FC_WEIGHT_MACHINE, "provider", "%s%s%s", quote, name, quote);
}

void fc_names_read(struct fc_reading *reading, size_t index)
{
    struct fc_extent extent = {index, index, false};
    if (fc_phrase_is(reading, index, FC_ROLE(PROVIDER))) {
        read_provider(reading, index);
    } else if (fc_phrase_is(reading, index, FC_ROLE(MACHINE_NAME))) {
        read_machine_name(reading, index);
    } else {
        /* "an NVIDIA H100 GPU" */
        fc_extent_add(&extent, fc_phrase_before(reading, index, FC_ROLE(GPU), FC_ROLES_SMALL));
        fc_extent_add(&extent, fc_phrase_after(reading, index, FC_ROLE(GPU), 0));
        fc_extent_add_negation(reading, &extent);
        fc_require(reading, extent, FC_WEIGHT_MACHINE, "gpu", "%s", reading->phrases[index].name)
            ->admits_place = true;
    }
}
