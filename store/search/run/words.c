/* Documents that hold words: in any form, written otherwise, begun or mistyped. */
#include <string.h>

#include "store/index/postings/word_prefixes.h"
#include "store/search/read/members.h"
#include "store/search/read/places.h"
#include "store/search/run/priv.h"

void fc_run_mark(struct fc_search_run *run, struct fc_span form, bool prefix)
{
    if (run->form_count == FC_WORDS_MAX || form.len == 0 || form.len > FC_WORD_BYTES_MAX)
        return;
    run->origins[run->form_count] = run->origin;
    struct fc_form *made = &run->forms[run->form_count++];
    made->len = (uint8_t)form.len;
    made->prefix = prefix;
    fc_firsts_add(&run->firsts, form.data[0]);
    memcpy(made->text, form.data, form.len);
}

static unsigned tiers_of(enum fc_query_field field)
{
    switch ((int)field) {
    case FC_QUERY_NAME:
        return 1u << FC_TIER_NAME;
    case FC_QUERY_KEYWORD:
        return 1u << FC_TIER_KEYWORD;
    case FC_QUERY_PROVIDER:
        return 1u << FC_TIER_PROVIDER;
    case FC_QUERY_DESCRIPTION:
        return 1u << FC_TIER_TEXT | 1u << FC_TIER_DETAIL;
    default:
        return (1u << FC_TIERS) - 1;
    }
}

/* -- forms of a word --------------------------------------------------------------------------- */

struct forms {
    struct fc_form list[FC_FORMS_AT_ONCE];
    uint32_t languages[FC_FORMS_AT_ONCE]; /* whose stem it is: counts in their texts; 0: in all */
    struct fc_word_places places[FC_FORMS_AT_ONCE]; /* of those that were looked up */
    bool looked_up[FC_FORMS_AT_ONCE];
    uint32_t count;
    bool prefix;
};

static bool has_form(const struct fc_form *list, uint32_t count, struct fc_span text)
{
    for (uint32_t i = 0; i < count; i++)
        if (fc_span_eq(fc_span(list[i].text, list[i].len), text))
            return true;
    return false;
}

static void add_form(struct fc_search_run *run, struct forms *forms, struct fc_span text)
{
    if (has_form(forms->list, forms->count, text))
        return;
    if (forms->count == FC_FORMS_AT_ONCE || text.len == 0 || text.len > FC_WORD_BYTES_MAX)
        return;
    struct fc_form *form = &forms->list[forms->count++];
    form->len = (uint8_t)text.len;
    memcpy(form->text, text.data, text.len);
    fc_run_mark(run, text, forms->prefix);
}

static struct fc_span form_text(const struct forms *forms, uint32_t i)
{
    return fc_span(forms->list[i].text, forms->list[i].len);
}

static enum fc_err places_in(struct fc_search_run *run, struct fc_span word,
                             struct fc_word_places *places)
{
    struct fc_index_key key = fc_index_key_word(word);
    struct fc_span row;
    *places = (struct fc_word_places){0};
    enum fc_err err = fc_run_get(run, &key, &row);
    if (err == FC_OK)
        err = fc_word_places_parse(row, places);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* One index would have had the rows that several parts have in the same tier only once. */
static void join_places(struct fc_word_places *places, const struct fc_word_places *more)
{
    struct fc_word_places most = more->rows > places->rows ? *more : *places;
    places->tiers |= more->tiers;
    places->chunks |= more->chunks;
    places->rows =
        most.rows + (uint32_t)__builtin_popcount((unsigned)(places->tiers & ~most.tiers));
}

/* But for rows that wait. */
enum fc_err fc_run_word_places(struct fc_search_run *run, struct fc_span word,
                               struct fc_word_places *places)
{
    enum fc_err err = places_in(run->parts[0], word, places);
    for (uint32_t i = 1; i < run->part_count && err == FC_OK; i++) {
        struct fc_word_places more;
        err = places_in(run->parts[i], word, &more);
        join_places(places, &more);
    }
    return err;
}

/* "uebertragung" for "Übertragung", by those whose keyboard has no such key. Words in which two
 * vowels meet for other reasons are found as they are, and then this is not asked. */
static struct fc_span with_umlauts(struct fc_span word, char out[FC_WORD_BYTES_MAX])
{
    enum { SHORTEST = 4 };
    size_t len = 0;
    for (size_t i = 0; i < word.len && len < FC_WORD_BYTES_MAX; i++) {
        uint8_t c = word.data[i];
        out[len++] = (char)c;
        i += (c == 'a' || c == 'o' || c == 'u') && i + 1 < word.len && word.data[i + 1] == 'e';
    }
    return fc_span(out, len < word.len && len >= SHORTEST ? len : 0);
}

/* Another language with the same stem. */
static void widen_form(struct forms *forms, struct fc_span text, int language)
{
    for (uint32_t i = 0; i < forms->count; i++)
        if (forms->languages[i] && fc_span_eq(form_text(forms, i), text))
            forms->languages[i] |= 1u << language;
}

/* In the languages that there are documents in. Most agree on most stems: each is looked up once.
 */
static enum fc_err stem_forms(struct fc_search_run *run, struct forms *forms, struct fc_span word,
                              uint32_t languages)
{
    enum fc_err err = FC_OK;
    struct fc_form tried[FC_STEM_LANGUAGES];
    uint32_t count = 0;
    for (int language = 0; language < FC_STEM_LANGUAGES && err == FC_OK; language++) {
        if (!(run->languages & languages & 1u << language))
            continue;
        struct fc_span stem = fc_stem(run->index->analyser->stemmer, language, word);
        widen_form(forms, stem, language);
        if (!fc_span_eq(stem, word) && fc_small_word(stem) & 1u << language)
            continue; /* "Paris" is no French "par" */
        if (stem.len > sizeof tried[0].text || has_form(tried, count, stem) ||
            has_form(forms->list, forms->count, stem))
            continue;
        struct fc_form *form = &tried[count++];
        form->len = (uint8_t)stem.len;
        memcpy(form->text, stem.data, stem.len);
        struct fc_word_places places;
        err = fc_run_word_places(run, fc_span(form->text, form->len), &places);
        if (err != FC_OK || (places.rows == 0 && !fc_run_has_pending(run)))
            continue;
        uint32_t place = forms->count;
        add_form(run, forms, fc_span(form->text, form->len));
        if (forms->count > place) {
            forms->places[place] = places;
            forms->looked_up[place] = true;
            forms->languages[place] = 1u << language;
        }
    }
    return err;
}

/* Where no document has the word in any form, it may be one with umlauts. */
static enum fc_err word_forms(struct fc_search_run *run, struct forms *forms, struct fc_span word)
{
    char plain[FC_WORD_BYTES_MAX];
    uint32_t rows = 0;
    enum fc_err err =
        stem_forms(run, forms, word, run->word_languages ? run->word_languages : UINT32_MAX);
    for (uint32_t i = 0; i < forms->count && err == FC_OK; i++) {
        if (!forms->looked_up[i])
            err = fc_run_word_places(run, form_text(forms, i), &forms->places[i]);
        forms->looked_up[i] = err == FC_OK;
        rows += forms->places[i].rows;
    }
    struct fc_span other = with_umlauts(word, plain);
    if (err != FC_OK || rows > 0 || other.len == 0 || fc_known_word(word).languages)
        return err;
    add_form(run, forms, other);
    return stem_forms(run, forms, other, 1u << fc_stem_language("de")); /* "puentes" is no "punt" */
}

static void add_close(struct fc_buf *close, struct fc_span word)
{
    fc_buf_append(close, &(uint8_t){(uint8_t)word.len}, 1);
    fc_buf_append(close, word.data, word.len);
}

static void pending_typos(const struct fc_search_run *part, struct fc_buf *close,
                          struct fc_span word, unsigned max)
{
    for (uint32_t i = 0; i < part->pending_count; i++) {
        struct fc_span items = part->pending[i].terms.items, bytes;
        uint8_t tag;
        while (fc_terms_next(&items, &tag, &bytes))
            if (tag < FC_TIERS && bytes.len > 0 && bytes.len <= FC_WORD_BYTES_MAX &&
                bytes.data[0] == word.data[0] && fc_word_edits(word, bytes, max) <= max)
                add_close(close, bytes);
    }
}

/* Of names in certificates, which need not stand in any document. */
static enum fc_err member_typos(struct fc_search_run *run, struct fc_buf *close,
                                struct fc_span word, unsigned max)
{
    const struct fc_member_word *words;
    uint32_t count;
    enum fc_err err = fc_run_member_words(run, fc_span(word.data, 1), &words, &count);
    for (uint32_t i = 0; i < count; i++)
        if (fc_word_edits(word, words[i].text, max) <= max)
            add_close(close, words[i].text);
    return err;
}

/* Words of the dictionary that are close; the first letter is taken to be right. */
static enum fc_err typo_forms(struct fc_search_run *run, struct fc_buf *close, struct fc_span word)
{
    unsigned max = word.len >= 8 ? 2 : word.len >= 4 ? 1 : 0;
    const uint8_t from[2] = {FC_INDEX_WORDS, word.data[0]};
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < run->part_count && err == FC_OK; i++) {
        const struct fc_search_run *part = run->parts[i];
        struct fc_kv_scan scan = fc_kv_scan(part->txn, FC_TABLE_INDEX, fc_span(from, sizeof from));
        while (fc_kv_scan_next(&scan)) {
            struct fc_span known = fc_span(scan.key.data + 1, scan.key.len - 1);
            if (known.len <= FC_WORD_BYTES_MAX && fc_word_edits(word, known, max) <= max)
                add_close(close, known);
        }
        err = fc_kv_scan_end(&scan);
        pending_typos(part, close, word, max);
    }
    return err == FC_OK ? member_typos(run, close, word, max) : err;
}

/* -- text -------------------------------------------------------------------------------------- */

static enum fc_err need_tier(struct fc_unit *unit, unsigned tier)
{
    if (!unit->tiers[tier])
        unit->tiers[tier] = fc_docs_create();
    return unit->tiers[tier] ? FC_OK : FC_E_NOMEM;
}

static enum fc_err need_tiers(struct fc_unit *unit, unsigned tiers)
{
    enum fc_err err = FC_OK;
    for (unsigned tier = 0; tier < FC_TIERS && err == FC_OK; tier++)
        if (tiers & 1u << tier)
            err = need_tier(unit, tier);
    return err;
}

static void prefetch_forms(struct fc_search_run *run, const struct forms *forms, unsigned tiers)
{
    for (uint32_t i = 0; i < forms->count; i++)
        for (uint8_t tier = 0; tier < FC_TIERS; tier++)
            if (tiers & forms->places[i].tiers & 1u << tier)
                fc_run_prefetch_item(run, tier, form_text(forms, i), forms->places[i].chunks);
}

/* A stem counts in texts of the languages that have it: "par" of a Hungarian word is no French
 * "par". */
static enum fc_err form_chunk(struct fc_search_run *run, const struct forms *forms, uint32_t i,
                              uint8_t tier, uint32_t chunk, struct fc_unit *unit)
{
    struct fc_span text = form_text(forms, i);
    enum fc_err err = need_tier(unit, tier);
    if (err != FC_OK)
        return err;
    return forms->languages[i]
               ? fc_run_spoken_chunk(run, tier, chunk, text, forms->languages[i], unit->tiers[tier])
               : fc_run_item_chunk(run, tier, chunk, text, unit->tiers[tier]);
}

/* In the order of the rows: forms of one word lie side by side. */
static enum fc_err merged_forms(struct fc_search_run *run, struct forms *forms, unsigned tiers,
                                struct fc_unit *unit)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < forms->count && err == FC_OK; i++)
        if (!forms->looked_up[i])
            err = fc_run_word_places(run, form_text(forms, i), &forms->places[i]);
    if (err == FC_OK)
        prefetch_forms(run, forms, tiers);
    for (size_t at = 0; at < run->merged_count && err == FC_OK; at++) {
        const uint32_t chunk = run->merged_chunks[at];
        for (uint8_t tier = 0; tier < FC_TIERS && err == FC_OK; tier++)
            for (uint32_t i = 0; i < forms->count && err == FC_OK; i++)
                if (tiers & forms->places[i].tiers & 1u << tier &&
                    forms->places[i].chunks & fc_word_chunk(chunk))
                    err = form_chunk(run, forms, i, tier, chunk, unit);
    }
    return err;
}

static enum fc_err pending_form(struct fc_search_run *run, const struct forms *forms, uint32_t i,
                                uint8_t tier, struct fc_docs *docs)
{
    if (forms->languages[i])
        return fc_run_spoken_pending(run, tier, form_text(forms, i), forms->languages[i], docs);
    fc_run_pending(run, tier, form_text(forms, i), false, docs);
    return FC_OK;
}

static enum fc_err all_forms(struct fc_search_run *run, struct forms *forms, unsigned tiers,
                             struct fc_unit *unit)
{
    enum fc_err err = merged_forms(run, forms, tiers, unit);
    if (err != FC_OK || run->pending_count == 0)
        return err;
    err = need_tiers(unit, tiers);
    for (uint32_t i = 0; i < forms->count && err == FC_OK; i++)
        for (uint8_t tier = 0; tier < FC_TIERS && err == FC_OK; tier++)
            if (tiers & 1u << tier)
                err = pending_form(run, forms, i, tier, unit->tiers[tier]);
    return err;
}

/* In an entry with several languages, a stem must also stand in the right text. */
static enum fc_err spoken_forms(struct fc_search_run *run, struct forms *forms, unsigned tiers,
                                struct fc_unit *unit)
{
    struct fc_spoken_term terms[FC_FORMS_AT_ONCE];
    struct fc_unit own = {0};
    uint32_t languages = 0;
    for (uint32_t i = 0; i < forms->count; i++) {
        terms[i] = (struct fc_spoken_term){form_text(forms, i), forms->languages[i]};
        languages |= forms->languages[i];
    }
    enum fc_err err = all_forms(run, forms, tiers, &own);
    if (err == FC_OK && languages != 0)
        err = fc_run_keep_spoken(run, terms, forms->count, own.tiers);
    fc_unit_merge(unit, &own);
    return err;
}

/* Of a short one a chunk's prefixes are enough, where it has them. */
static enum fc_err prefix_form_chunk(struct fc_search_run *run, struct fc_span form, unsigned tiers,
                                     uint32_t chunk, struct fc_unit *unit)
{
    struct fc_index_key state = fc_word_prefixes_key(chunk);
    struct fc_span row;
    bool known = false;
    enum fc_err err = FC_OK;
    if (form.len <= FC_WORD_PREFIX_BYTES) {
        err = fc_run_get(run, &state, &row);
        known = err == FC_OK && fc_word_prefixes_whole(row);
    }
    if (err == FC_E_MISSING)
        err = FC_OK;
    for (uint8_t tier = 0; tier < FC_TIERS && err == FC_OK; tier++)
        if (tiers & 1u << tier)
            err = fc_run_prefix_chunk(run, chunk,
                                      known ? fc_word_prefixes_key_from(chunk, tier, form)
                                            : fc_index_key_item(tier, chunk, form),
                                      unit->tiers[tier]);
    return err;
}

static enum fc_err prefix_form_docs(struct fc_search_run *run, struct fc_span form, unsigned tiers,
                                    struct fc_unit *unit)
{
    enum fc_err err = FC_OK;
    for (uint8_t tier = 0; tier < FC_TIERS && form.len > FC_WORD_PREFIX_BYTES; tier++)
        if (tiers & 1u << tier)
            fc_run_prefetch_item(run, tier, form, UINT64_MAX);
    for (size_t at = 0; at < run->merged_count && err == FC_OK; at++)
        err = prefix_form_chunk(run, form, tiers, run->merged_chunks[at], unit);
    for (uint8_t tier = 0; tier < FC_TIERS && err == FC_OK; tier++)
        if (tiers & 1u << tier)
            fc_run_pending(run, tier, form, true, unit->tiers[tier]);
    return err;
}

static enum fc_err forms_docs_in(struct fc_search_run *run, struct forms *forms, unsigned tiers,
                                 struct fc_unit *unit)
{
    /* One there is always, so that a cursor finds as many words that rank as its page had. */
    enum fc_err err = need_tiers(unit, forms->prefix ? tiers : tiers & -tiers);
    if (err == FC_OK && !forms->prefix)
        return spoken_forms(run, forms, tiers, unit);
    for (uint32_t i = 0; i < forms->count && err == FC_OK; i++)
        err = prefix_form_docs(run, form_text(forms, i), tiers, unit);
    return err;
}

enum { KEY_BYTES = 512 };

/* All that decides which documents forms_docs_in finds in a commit. Empty: it is too long. */
static struct fc_span cache_key(const struct forms *forms, unsigned tiers, uint8_t key[KEY_BYTES])
{
    size_t len = 0;
    key[len++] = forms->prefix;
    key[len++] = (uint8_t)tiers;
    for (uint32_t i = 0; i < forms->count; i++) {
        const struct fc_form *form = &forms->list[i];
        if (len + 5 + form->len > KEY_BYTES)
            return (struct fc_span){0};
        fc_put_be32(key + len, forms->languages[i]);
        key[len + 4] = form->len;
        memcpy(key + len + 5, form->text, form->len);
        len += 5u + form->len;
    }
    return fc_span(key, len);
}

static enum fc_err cached_forms_docs(struct fc_search_run *run, struct forms *forms, unsigned tiers,
                                     struct fc_unit *unit)
{
    uint8_t room[KEY_BYTES];
    struct fc_span key = cache_key(forms, tiers, room);
    struct fc_cache *cache = &run->memory->words;
    if (key.len == 0)
        return forms_docs_in(run, forms, tiers, unit);
    fc_cache_enter(cache, run->number);
    const struct fc_cached_postings *kept = fc_cache_find(cache, key);
    struct fc_unit own = {0};
    enum fc_err err = kept ? FC_OK : forms_docs_in(run, forms, tiers, &own);
    if (!kept && err == FC_OK && run->err == FC_OK)
        fc_postings_cache_copy(cache, key, own.tiers);
    for (unsigned tier = 0; kept && tier < FC_TIERS; tier++)
        if (kept->tiers[tier] && !(own.tiers[tier] = fc_docs_copy(kept->tiers[tier])))
            err = FC_E_NOMEM;
    fc_unit_merge(unit, &own);
    return err;
}

static enum fc_err forms_docs(struct fc_search_run *run, struct forms *forms, unsigned tiers,
                              struct fc_unit *unit)
{
    /* The forms of a joint run may come from restricted text, which no public cache may hold. */
    if (run->number != 0 && run->joint == run && !fc_run_is_joint(run))
        return cached_forms_docs(run, forms, tiers, unit);
    enum fc_err err = forms_docs_in(run->parts[0], forms, tiers, unit);
    for (uint32_t i = 1; i < run->part_count && err == FC_OK; i++) {
        struct fc_unit own = {0};
        err = forms_docs_in(run->parts[i], forms, tiers, &own);
        if (err == FC_OK)
            err = fc_part_lift_all(run->parts[i], own.tiers, unit->tiers, FC_TIERS);
        fc_unit_finish(&own);
    }
    return err;
}

/* Those whose provider's own entry has such a word in its name. */
static enum fc_err entry_docs(struct fc_search_run *run, struct forms *forms, struct fc_unit *unit)
{
    struct fc_unit names = {0};
    bool any;
    enum fc_err err = fc_run_has_places(run, &any);
    if (err != FC_OK || !any)
        return err;
    if (!unit->tiers[FC_TIER_NAME])
        err = forms_docs(run, forms, 1u << FC_TIER_NAME, &names);
    const struct fc_docs *named =
        unit->tiers[FC_TIER_NAME] ? unit->tiers[FC_TIER_NAME] : names.tiers[FC_TIER_NAME];
    if (err == FC_OK && fc_docs_count(named) > 0)
        err = need_tier(unit, FC_TIER_PROVIDER);
    if (err == FC_OK && fc_docs_count(named) > 0)
        err = fc_run_places_named(run, named, unit->tiers[FC_TIER_PROVIDER]);
    fc_unit_finish(&names);
    return err;
}

static enum fc_err add_members(struct fc_search_run *run, struct fc_span form, bool prefix,
                               struct fc_docs *members)
{
    const struct fc_member_word *words;
    uint32_t count;
    enum fc_err err = fc_run_member_words(run, form, &words, &count);
    for (uint32_t i = 0; i < count && (prefix || words[i].text.len == form.len); i++)
        fc_docs_add(members, words[i].participant);
    return err;
}

/* Participants that have such a word in the name of their certificate, by place in the ledger. The
 * forms are what documents have, so that a stem may not be among them. */
static enum fc_err named_members(struct fc_search_run *run, const struct forms *forms,
                                 bool inflected, struct fc_docs *members)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < forms->count && err == FC_OK; i++) {
        struct fc_span form = form_text(forms, i);
        err = add_members(run, form, forms->prefix, members);
        if (err == FC_OK && inflected)
            err = add_members(run,
                              fc_stem(run->index->analyser->stemmer, fc_stem_language(NULL), form),
                              false, members);
    }
    return err;
}

/* Those that mean such a participant as their provider, or name none and were published by it. */
static enum fc_err member_docs(struct fc_search_run *run, const struct forms *forms, bool inflected,
                               struct fc_unit *unit)
{
    struct fc_docs *members = fc_docs_create();
    uint32_t list[64], from = 0;
    enum fc_err err = members ? named_members(run, forms, inflected, members) : FC_E_NOMEM;
    if (err == FC_OK && fc_docs_count(members) > 0)
        err = need_tier(unit, FC_TIER_PROVIDER);
    if (err == FC_OK && fc_docs_count(members) > 0)
        err = fc_run_places_certified(run, members, unit->tiers[FC_TIER_PROVIDER]);
    for (size_t count = 1; count > 0 && err == FC_OK;) {
        count = fc_docs_up(members, from, list, sizeof list / sizeof list[0]);
        for (size_t i = 0; i < count && err == FC_OK; i++)
            err = fc_run_member_docs(run, list[i], unit->tiers[FC_TIER_PROVIDER]);
        if (count > 0)
            from = list[count - 1] + 1;
    }
    fc_docs_destroy(members);
    return err;
}

/* Documents may have it as those write it who have no key for an umlaut. */
static enum fc_err written_out_forms(struct fc_search_run *run, struct forms *forms,
                                     struct fc_span word)
{
    char text[FC_WORD_BYTES_MAX];
    struct fc_span other = fc_span(text, fc_word_written_out(word, text));
    if (other.len == 0)
        return FC_OK;
    add_form(run, forms, other);
    return forms->prefix ? FC_OK : stem_forms(run, forms, other, UINT32_MAX);
}

static enum fc_err term_forms_docs(struct fc_search_run *run, const struct fc_query_term *term,
                                   struct forms *forms, struct fc_unit *unit)
{
    enum fc_err err = forms_docs(run, forms, tiers_of(term->field), unit);
    bool provider = term->field == FC_QUERY_PROVIDER || term->field == FC_QUERY_ANY;
    if (err == FC_OK && provider)
        err = entry_docs(run, forms, unit);
    return err == FC_OK && provider ? member_docs(run, forms, term->match == FC_QUERY_WORD, unit)
                                    : err;
}

/* Adds the words that are close to `forms`, and looks those up whenever they are full. */
static enum fc_err typo_docs(struct fc_search_run *run, const struct fc_query_term *term,
                             struct fc_span word, struct forms *forms, struct fc_unit *unit)
{
    struct fc_buf close = {0};
    enum fc_err err = typo_forms(run, &close, word);
    err = err == FC_OK ? fc_buf_check(&close) : err;
    for (size_t at = 0; at < close.len && err == FC_OK; at += 1u + close.data[at]) {
        if (forms->count == FC_FORMS_AT_ONCE) {
            err = term_forms_docs(run, term, forms, unit);
            *forms = (struct forms){0};
        }
        add_form(run, forms, fc_span(close.data + at + 1, close.data[at]));
    }
    fc_buf_finish(&close);
    return err;
}

/* `typed` is the word as it stands in the query. */
static enum fc_err word_docs(struct fc_search_run *run, const struct fc_query_term *term,
                             const struct fc_word *word, struct fc_span typed, struct fc_unit *unit)
{
    struct forms forms = {.prefix = term->match == FC_QUERY_PREFIX};
    struct fc_span folded = fc_span(word->text, word->len);
    enum fc_err err = FC_OK;
    add_form(run, &forms, folded);
    if (term->match == FC_QUERY_WORD)
        err = word_forms(run, &forms, folded);
    else if (term->match == FC_QUERY_TYPO)
        err = typo_docs(run, term, folded, &forms, unit);
    if (err == FC_OK && (forms.prefix || term->match == FC_QUERY_WORD))
        err = written_out_forms(run, &forms, typed);
    return err == FC_OK ? term_forms_docs(run, term, &forms, unit) : err;
}

enum fc_err fc_run_word(struct fc_search_run *run, enum fc_query_match match,
                        const struct fc_word *word, struct fc_span typed, struct fc_unit *unit)
{
    const struct fc_query_term term = {.field = FC_QUERY_ANY, .match = match};
    return word_docs(run, &term, word, typed, unit);
}

/* Words of one value must all be there; the last of a prefix is the one that is not whole. */
enum fc_err fc_run_words(struct fc_search_run *run, const struct fc_query_term *term,
                         struct fc_unit *first, struct fc_docs **docs)
{
    struct fc_span value = fc_run_value(run, term);
    struct fc_word_reader reader = fc_word_reader(value);
    struct fc_word word, next;
    bool more = fc_word_next(&reader, &word);
    enum fc_err err = FC_OK;
    while (more && err == FC_OK) {
        struct fc_query_term each = *term;
        struct fc_unit unit = {0};
        struct fc_docs *having = NULL;
        more = fc_word_next(&reader, &next);
        if (term->match == FC_QUERY_PHRASE || (term->match == FC_QUERY_PREFIX && more))
            each.match = FC_QUERY_EXACT;
        err =
            word_docs(run, &each, &word, fc_span(value.data + word.at, word.end - word.at), &unit);
        if (err == FC_OK && !(having = fc_docs_or_of(unit.tiers, FC_TIERS)))
            err = FC_E_NOMEM;
        if (err == FC_OK && *docs)
            fc_docs_and(*docs, having);
        if (err == FC_OK && !*docs) {
            *docs = having;
            having = NULL;
            if (first) {
                *first = unit;
                unit = (struct fc_unit){0};
            }
        }
        fc_docs_destroy(having);
        fc_unit_finish(&unit);
        word = next;
    }
    if (err == FC_OK && !*docs)
        *docs = fc_docs_create();
    return err == FC_OK && !*docs ? FC_E_NOMEM : err;
}
