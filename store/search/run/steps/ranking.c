#include <stdlib.h>
#include <string.h>

#include "store/search/read/sort_by_name.h"
#include "store/search/run/steps/checked_page.h"
#include "store/search/run/steps/size_order.h"
#include "store/search/run/steps/tiers.h"
#include "store/search/run/phrases.h"
#include "store/search/run/priv.h"
#include "store/search/views/joint_page.h"

/* How much a word counts by where it stands: that a document has it at all counts most, so that
 * those with more of the words come first; then the place, then whether it is the word itself. */
static const uint32_t place_weights[FC_PLACES] = {
    [FC_TIER_NAME] = 24,
    [FC_TIER_KEYWORD] = 17,
    [FC_TIER_PROVIDER] = 14,
    [FC_TIER_TEXT] = 13,
    [FC_TIER_DETAIL] = 11,
    [FC_TIERS + FC_TIER_NAME] = 20,
    [FC_TIERS + FC_TIER_KEYWORD] = 16,
    [FC_TIERS + FC_TIER_PROVIDER] = 11,
    [FC_TIERS + FC_TIER_TEXT] = 12,
    [FC_TIERS + FC_TIER_DETAIL] = 10,
    [FC_PLACE_NEAR] = 12,
    [FC_PLACE_FAR] = 7,
};

/* A cursor has the position where a page starts. The words' weights travel along, so that what has
 * not changed keeps its score, and its place, while the catalogue changes. */
enum { CURSOR_HEAD = 26, CURSOR_TIE_BYTES = 4, CURSOR_BYTES_MAX = CURSOR_HEAD + FC_CURSOR_NAME_BYTES };
_Static_assert(CURSOR_HEAD + 2 * FC_UNITS_MAX + CURSOR_TIE_BYTES <= CURSOR_BYTES_MAX, "weights fit");
_Static_assert(2 * CURSOR_BYTES_MAX <= FC_QUERY_CURSOR_BYTES_MAX, "a cursor fits");

/* What a cursor belongs to: the same question in the same order, at the same exchange rates. */
static uint64_t identify(const struct fc_search_run *run)
{
    const struct fc_query *query = run->query;
    const struct fc_conversion *conversion = &run->result->conversion;
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.query.1");
    if (conversion->target != 0)
        fc_hasher_add(&hasher, fc_span(conversion->factors, sizeof conversion->factors));
    if (query->unstated != FC_QUERY_ANY)
        fc_hasher_add(&hasher, fc_span_str(fc_query_field_name(query->unstated)));
    fc_hasher_add(&hasher, fc_span(query->text, query->text_len));
    for (uint16_t i = 0; i < query->clause_count; i++) {
        const struct fc_query_clause *clause = &query->clauses[i];
        const uint8_t bytes[3] = {
            (uint8_t)clause->count,
            (uint8_t)(clause->negated | clause->chosen << 1 | clause->instead << 2 |
                      query->collapse << 3),
            (uint8_t)query->sort};
        fc_hasher_add(&hasher, fc_span(bytes, sizeof bytes));
    }
    for (uint16_t i = 0; i < query->term_count; i++) {
        const struct fc_query_term *term = &query->terms[i];
        uint8_t bytes[14] = {(uint8_t)term->field, (uint8_t)term->match, (uint8_t)(term->len >> 8),
                             (uint8_t)term->len};
        fc_put_be32(bytes + 4, (uint32_t)term->low);
        fc_put_be32(bytes + 8, (uint32_t)term->high);
        fc_hasher_add(&hasher, fc_span(bytes, sizeof bytes));
    }
    struct fc_hash hash = fc_hasher_end(&hasher);
    return fc_get_be64(hash.b);
}

static bool by_name(enum fc_query_sort sort)
{
    return sort == FC_QUERY_NAME_UP || sort == FC_QUERY_NAME_DOWN;
}

static enum fc_err write_cursor(const struct fc_search_run *run, const struct fc_page_start *cursor,
                                struct fc_buf *out)
{
    uint8_t bytes[CURSOR_BYTES_MAX];
    char text[2 * CURSOR_BYTES_MAX + 1];
    size_t len = CURSOR_HEAD;
    bytes[0] = 1 + cursor->tier;
    bytes[1] = (uint8_t)(by_name(run->query->sort) ? cursor->name.len : run->unit_count);
    fc_put_be64(bytes + 2, run->epoch);
    fc_put_be64(bytes + 10, identify(run));
    fc_put_be32(bytes + 18, cursor->score);
    fc_put_be32(bytes + 22, cursor->doc);
    if (by_name(run->query->sort)) {
        memcpy(bytes + len, cursor->name.name, cursor->name.len);
        len += cursor->name.len;
    }
    for (uint32_t i = 0; !by_name(run->query->sort) && i < run->unit_count; i++) {
        bytes[len++] = (uint8_t)(run->units[i].weight >> 8);
        bytes[len++] = (uint8_t)run->units[i].weight;
    }
    if (fc_sort_is_by_size(run->query->sort)) {
        fc_put_be32(bytes + len, cursor->tie);
        len += CURSOR_TIE_BYTES;
    }
    fc_hex(bytes, len, text);
    fc_buf_append(out, text, 2 * len);
    return fc_buf_check(out);
}

static enum fc_err read_cursor(struct fc_search_run *run, struct fc_page_start *cursor)
{
    uint8_t bytes[CURSOR_BYTES_MAX];
    char text[2 * CURSOR_BYTES_MAX + 1];
    size_t len = run->query->cursor.len / 2;
    *cursor = (struct fc_page_start){.score = UINT32_MAX, .doc = UINT32_MAX};
    if (run->query->cursor.len == 0)
        return FC_OK;
    if (len > sizeof bytes || len < CURSOR_HEAD || run->query->cursor.len % 2 != 0)
        return FC_E_FORMAT;
    memcpy(text, run->query->cursor.data, 2 * len);
    text[2 * len] = '\0';
    size_t tail = len - CURSOR_HEAD;
    const size_t tie_bytes = fc_sort_is_by_size(run->query->sort) ? CURSOR_TIE_BYTES : 0;
    if (fc_unhex(text, bytes, len) != FC_OK || bytes[0] < 1 || bytes[0] > FC_RESULT_TIERS)
        return FC_E_FORMAT;
    if (fc_get_be64(bytes + 2) != run->epoch || fc_get_be64(bytes + 10) != identify(run) ||
        tail != (by_name(run->query->sort) ? bytes[1] : 2u * run->unit_count + tie_bytes))
        return FC_E_STALE;
    cursor->given = true;
    cursor->tier = bytes[0] - 1;
    cursor->score = fc_get_be32(bytes + 18);
    cursor->doc = fc_get_be32(bytes + 22);
    if (tie_bytes > 0)
        cursor->tie = fc_get_be32(bytes + len - tie_bytes);
    if (fc_run_part_of(run, cursor->doc) >= run->part_count)
        return FC_E_FORMAT;
    if (by_name(run->query->sort)) {
        cursor->name = (struct fc_name_cursor){.given = true, .doc = cursor->doc, .len = tail};
        memcpy(cursor->name.name, bytes + CURSOR_HEAD, tail);
        return FC_OK;
    }
    for (uint32_t i = 0; i < run->unit_count; i++)
        run->units[i].weight =
            (uint32_t)bytes[CURSOR_HEAD + 2 * i] << 8 | bytes[CURSOR_HEAD + 2 * i + 1];
    return FC_OK;
}

/* -- by score ---------------------------------------------------------------------------------- */

struct ranking {
    struct fc_search_run *run;
    const struct fc_page_start *cursor;
    struct fc_ranked *list; /* the best so far, and up to as many again */
    uint32_t count, wanted;
    uint32_t least;                  /* what a document must have to come in */
    uint32_t best[FC_UNITS_MAX + 1]; /* that units from here on can add */
    uint32_t *docs;                  /* scratch, `wanted` of them */
};

static int compare_ranked(const void *a, const void *b)
{
    const struct fc_ranked *left = a, *right = b;
    if (left->score != right->score)
        return left->score > right->score ? -1 : 1;
    return left->doc > right->doc ? -1 : left->doc < right->doc;
}

/* All documents of a set have this score. */
static void rank_set(struct ranking *ranking, const struct fc_docs *docs, uint32_t score)
{
    uint32_t below = score < ranking->cursor->score ? UINT32_MAX : ranking->cursor->doc;
    if (score > ranking->cursor->score)
        return;
    size_t count = fc_docs_down(docs, below, ranking->docs, ranking->wanted);
    for (size_t i = 0; i < count; i++)
        ranking->list[ranking->count++] = (struct fc_ranked){score, ranking->docs[i]};
    if (ranking->count < ranking->wanted || count == 0)
        return;
    qsort(ranking->list, ranking->count, sizeof *ranking->list, compare_ranked);
    ranking->count = ranking->wanted;
    ranking->least = ranking->list[ranking->wanted - 1].score;
}

/* Whether all that is found, and has a word in no better place, has it in this one. */
static bool is_last_place(const struct fc_search_run *run, const struct fc_unit *unit,
                          unsigned order)
{
    while (++order < FC_PLACES)
        if (fc_docs_count(unit->tiers[fc_places_by_weight[order]]) > 0)
            return false;
    return unit->needed && !run->widened;
}

/* Divides a set by where the next word stands in its documents, the best places first. */
static enum fc_err rank(struct ranking *ranking, struct fc_docs *docs, uint32_t unit,
                        uint32_t score)
{
    struct fc_search_run *run = ranking->run;
    enum fc_err err = FC_OK;
    if (score + ranking->best[unit] < ranking->least || fc_docs_count(docs) == 0)
        return FC_OK;
    if (unit == run->unit_count) {
        rank_set(ranking, docs, score);
        return FC_OK;
    }
    for (unsigned order = 0; order < FC_PLACES && err == FC_OK; order++) {
        unsigned tier = fc_places_by_weight[order];
        const struct fc_docs *having = run->units[unit].tiers[tier];
        if (!having)
            continue;
        uint32_t more = run->units[unit].weight * place_weights[tier];
        if (score + more + ranking->best[unit + 1] < ranking->least)
            return FC_OK; /* nor can the places that follow reach the page */
        if (is_last_place(run, &run->units[unit], order))
            return rank(ranking, docs, unit + 1, score + more);
        struct fc_docs *part = fc_docs_and_of(docs, having);
        if (!part)
            return FC_E_NOMEM;
        bool all = fc_docs_count(part) == fc_docs_count(docs);
        if (!all)
            fc_docs_minus(docs, part);
        err = rank(ranking, part, unit + 1, score + more);
        fc_docs_destroy(part);
        if (all)
            return err;
    }
    /* Found by another word of the same clause, which does not rank. */
    return err == FC_OK ? rank(ranking, docs, unit + 1, score) : err;
}

/* Of few documents each is given its score. */
enum { SCORED_MAX = 2048 };
struct scoring {
    uint32_t docs[SCORED_MAX], scores[SCORED_MAX], having[SCORED_MAX];
    uint8_t units[SCORED_MAX]; /* that a document has its weight of */
    size_t count;
};

static enum fc_err score_tier(struct scoring *scoring, const struct fc_search_run *run,
                              uint32_t unit, unsigned order)
{
    unsigned tier = fc_places_by_weight[order];
    uint32_t weight = run->units[unit].weight * place_weights[tier];
    if (fc_docs_count(run->units[unit].tiers[tier]) == 0)
        return FC_OK;
    if (is_last_place(run, &run->units[unit], order)) { /* usually the largest */
        for (size_t i = 0; i < scoring->count; i++)
            scoring->scores[i] += scoring->units[i] <= unit ? weight : 0;
        return FC_OK;
    }
    struct fc_docs *both = fc_docs_and_of(run->found, run->units[unit].tiers[tier]);
    if (!both)
        return FC_E_NOMEM;
    size_t having = fc_docs_up(both, 0, scoring->having, SCORED_MAX);
    for (size_t i = 0, at = 0; i < having; i++) {
        while (scoring->docs[at] < scoring->having[i])
            at++;
        if (scoring->units[at] <= unit) {
            scoring->units[at] = (uint8_t)(unit + 1);
            scoring->scores[at] += weight;
        }
    }
    fc_docs_destroy(both);
    return FC_OK;
}

/* The best `wanted` behind the cursor, in no order; as many again fit the list. */
static uint32_t choose(const struct scoring *scoring, const struct fc_page_start *cursor,
                       uint32_t wanted, struct fc_ranked *list)
{
    uint32_t count = 0, least = 0;
    for (size_t i = scoring->count; i-- > 0;) { /* the newest of a score come first */
        struct fc_ranked ranked = {scoring->scores[i], scoring->docs[i]};
        if (ranked.score > cursor->score ||
            (ranked.score == cursor->score && ranked.doc >= cursor->doc) ||
            (count >= wanted && ranked.score <= least))
            continue;
        list[count++] = ranked;
        if (count < 2 * wanted && count != wanted)
            continue;
        qsort(list, count, sizeof *list, compare_ranked);
        count = wanted;
        least = list[wanted - 1].score;
    }
    return count;
}

static enum fc_err page_scored(struct fc_search_run *run, const struct fc_page_start *cursor,
                               uint32_t wanted, struct fc_ranked *list, uint32_t *count)
{
    struct scoring scoring; /* of which the most is not used: not cleared */
    enum fc_err err = FC_OK;
    scoring.count = fc_docs_up(run->found, 0, scoring.docs, SCORED_MAX);
    memset(scoring.scores, 0, scoring.count * sizeof *scoring.scores);
    memset(scoring.units, 0, scoring.count * sizeof *scoring.units);
    for (uint32_t unit = 0; unit < run->unit_count && err == FC_OK; unit++)
        for (unsigned order = 0; order < FC_PLACES && err == FC_OK; order++)
            err = score_tier(&scoring, run, unit, order);
    if (err == FC_OK) {
        uint32_t chosen = choose(&scoring, cursor, wanted, list);
        qsort(list, chosen, sizeof *list, compare_ranked);
        *count = chosen < wanted ? chosen : wanted;
    }
    return err;
}

static enum fc_err page_best(struct fc_search_run *run, const struct fc_page_start *cursor,
                             uint32_t wanted, struct fc_ranked *list, uint32_t *count)
{
    if (fc_docs_count(run->found) <= SCORED_MAX)
        return page_scored(run, cursor, wanted, list, count);
    struct ranking ranking = {.run = run, .cursor = cursor, .list = list, .wanted = wanted};
    struct fc_docs *docs = fc_docs_copy(run->found);
    ranking.docs = malloc(wanted * sizeof *ranking.docs);
    enum fc_err err = docs && ranking.docs ? FC_OK : FC_E_NOMEM;
    for (uint32_t i = run->unit_count; i-- > 0;) {
        uint32_t most = 0;
        for (unsigned tier = 0; tier < FC_PLACES; tier++)
            if (run->units[i].tiers[tier] && place_weights[tier] > most)
                most = place_weights[tier];
        ranking.best[i] = ranking.best[i + 1] + run->units[i].weight * most;
    }
    if (err == FC_OK)
        err = rank(&ranking, docs, 0, 0);
    qsort(list, ranking.count, sizeof *list, compare_ranked);
    *count = ranking.count;
    free(ranking.docs);
    fc_docs_destroy(docs);
    return err;
}

/* -- by arrival -------------------------------------------------------------------------------- */

static enum fc_err page_arrival(struct fc_search_run *run, const struct fc_page_start *cursor,
                                uint32_t wanted, struct fc_ranked *list, uint32_t *count)
{
    uint32_t *docs = malloc(wanted * sizeof *docs);
    if (!docs)
        return FC_E_NOMEM;
    size_t found = run->query->sort == FC_QUERY_NEWEST
                       ? fc_docs_down(run->found, cursor->doc, docs, wanted)
                       : fc_docs_up(run->found, cursor->given ? cursor->doc + 1 : 0, docs, wanted);
    for (size_t i = 0; i < found; i++)
        list[i] = (struct fc_ranked){0, docs[i]};
    *count = (uint32_t)found;
    free(docs);
    return FC_OK;
}

/* -- the page ---------------------------------------------------------------------------------- */

static enum fc_err find_page(struct fc_search_run *run, const struct fc_page_start *cursor,
                             uint32_t wanted, struct fc_ranked *list, uint32_t *count)
{
    switch (run->query->sort < FC_QUERY_BY_ATTRIBUTE ? run->query->sort : FC_QUERY_BY_ATTRIBUTE) {
    case FC_QUERY_SORTS:
        break;
    case FC_QUERY_BEST:
        return page_best(run, cursor, wanted, list, count);
    case FC_QUERY_NEWEST:
    case FC_QUERY_OLDEST:
        return page_arrival(run, cursor, wanted, list, count);
    case FC_QUERY_MODIFIED_DOWN:
    case FC_QUERY_MODIFIED_UP:
    case FC_QUERY_PRICE_UP:
    case FC_QUERY_PRICE_DOWN:
    case FC_QUERY_MONTHLY_UP:
    case FC_QUERY_MONTHLY_DOWN:
        return fc_run_by_column(run, (struct fc_ranked){cursor->score, cursor->doc}, wanted, list,
                                count);
    case FC_QUERY_PER_VCPU_UP:
    case FC_QUERY_PER_VCPU_DOWN:
    case FC_QUERY_PER_GB_UP:
    case FC_QUERY_PER_GB_DOWN:
    case FC_QUERY_BY_ATTRIBUTE:
        return fc_run_by_size(run, cursor, wanted, list, count);
    case FC_QUERY_NAME_UP:
    case FC_QUERY_NAME_DOWN:
        return fc_run_by_name(run, &cursor->name, wanted, list, count);
    }
    return FC_E_ARG;
}

static enum fc_err next_cursor(struct fc_search_run *run, struct fc_ranked last,
                               struct fc_buf *next)
{
    struct fc_page_start cursor;
    const enum fc_err err = fc_page_start_after(run, last, &cursor);
    return err == FC_OK ? write_cursor(run, &cursor, next) : err;
}

/* Appends the best of the documents that are in all three sets, and removes them all from `left`.
 */
static enum fc_err take_best(struct fc_search_run *run, const struct fc_docs *level,
                             const struct fc_docs *among, struct fc_docs *left, uint32_t wanted,
                             struct fc_ranked *list, uint32_t *count)
{
    const struct fc_page_start first = {.score = UINT32_MAX, .doc = UINT32_MAX};
    uint32_t more = 0;
    if (*count == wanted)
        return FC_OK;
    if (!(run->found = fc_docs_and_of(level, among)))
        return FC_E_NOMEM;
    fc_docs_and(run->found, left);
    enum fc_err err =
        fc_run_joint_page(run, page_best, &first, wanted - *count, list + *count, &more);
    *count += more;
    fc_docs_minus(left, run->found);
    fc_docs_destroy(run->found);
    return err;
}

/* Partial hits, which follow the last complete one: documents that have only some of the typed
 * words, or related ones. The shorter the query, the less likely they are to be relevant. */

/* A word that most entries have, such as "service", says nothing about them. */
static bool is_selective(const struct fc_search_run *run, const struct fc_docs *docs)
{
    return 2 * fc_docs_count_and(docs, run->seen) <= fc_docs_count(run->seen);
}

/* Whether its name has every word, or a synonym. */
static bool is_named_so(const struct fc_search_run *run, uint32_t doc)
{
    for (uint32_t i = 0; i < run->unit_count; i++) {
        struct fc_docs *const *tiers = run->units[i].tiers;
        if (!fc_docs_has(tiers[FC_TIER_NAME], doc) &&
            !fc_docs_has(tiers[FC_TIERS + FC_TIER_NAME], doc)) {
            return false;
        }
    }
    return true;
}

/* What a partial hit has of the query's subject. */
struct evidence {
    uint32_t words;      /* that it has itself or as synonyms; a phrase counts once */
    uint64_t fewest;     /* entries that have one of its words in the same place */
    bool described;      /* its keywords or description have a related word */
    bool lacks_specific; /* it lacks a specific concept: it has "parking" for "parking ban" */
};

static bool has_subject(const struct fc_search_run *run)
{
    for (uint32_t i = 0; i < run->unit_count; i++)
        if (!fc_unit_is_general(&run->units[i]))
            return true;
    return false;
}

/* General words are evidence only in a query that has no others. */
static struct evidence evidence_of(const struct fc_search_run *run, bool subject, uint32_t doc)
{
    struct evidence found = {.fewest = UINT64_MAX};
    uint32_t group = UINT32_MAX;
    for (uint32_t i = 0; i < run->unit_count; i++) {
        const struct fc_unit *unit = &run->units[i];
        if (subject && fc_unit_is_general(unit))
            continue;
        unsigned place = fc_unit_place(unit, doc);
        if (place < FC_PLACES && fc_docs_count(unit->tiers[place]) < found.fewest)
            found.fewest = fc_docs_count(unit->tiers[place]);
        found.described = found.described || fc_docs_has(unit->tiers[FC_PLACE_FAR], doc);
        if (place < FC_TIERS + FC_TIER_DETAIL) {
            found.words += unit->group != group;
            group = unit->group;
        } else if (unit->concept != FC_CONCEPT_NONE && fc_concept(unit->concept).specific) {
            found.lacks_specific = true;
        }
    }
    return found;
}

/* If many entries have the same single word, the choice among them would be arbitrary. */
static bool stands_out(const struct evidence *evidence)
{
    enum { FEW = 12 };
    return evidence->words > 1 || evidence->fewest <= FEW;
}

/* The score that a partial hit needs, in percent of the best. `words`: those of the query.
 * `titled`: a title has them all, so that the best score is far above any partial hit's. */
static uint64_t percent_needed(const struct evidence *evidence, uint32_t words, uint32_t whole,
                               bool titled)
{
    enum { RARE = 2, ONE_MENTION = 70, TOO_BROAD = 60, ONE_WORD = 55, OTHERS = 30 };
    if (!stands_out(evidence))
        return 100;
    if (evidence->words == 0 && !evidence->described && evidence->fewest > RARE)
        return ONE_MENTION;
    if (evidence->lacks_specific && words <= 2)
        return whole > 0 ? 100 : TOO_BROAD;
    return words == 1 && whole > 0 ? ONE_WORD : titled ? 0 : OTHERS;
}

/* Of the ranked partial hits that follow `whole` complete ones, keeps those worth showing. Returns
 * their number. */
static uint32_t run_keep_fillers(const struct fc_search_run *run, struct fc_ranked *page,
                                 uint32_t whole, uint32_t fillers)
{
    enum { SHORT_LIST = 4, ANSWERS = 3 };
    uint32_t words = 1, kept = 0, best = 0;
    if (run->query->loose || fillers == 0)
        return fillers;
    for (uint32_t i = 1; i < run->unit_count; i++) /* the words of a phrase count once */
        words += run->units[i].group != run->units[i - 1].group;
    if (words == 1 && whole >= ANSWERS && is_named_so(run, page[ANSWERS - 1].doc))
        return 0;
    for (uint32_t i = 0; i < whole + fillers; i++)
        best = page[i].score > best ? page[i].score : best;
    bool subject = has_subject(run), titled = whole > 0 && is_named_so(run, page[0].doc);
    for (uint32_t i = 0; i < fillers && (words > 1 || kept < SHORT_LIST); i++) {
        struct fc_ranked next = page[whole + i];
        struct evidence evidence = evidence_of(run, subject, next.doc);
        if ((uint64_t)next.score * 100 >= best * percent_needed(&evidence, words, whole, titled) &&
            (whole + kept < SHORT_LIST || stands_out(&evidence))) {
            page[whole + kept++] = next;
        }
    }
    return kept;
}

/* Adds the documents that may become partial hits. */
static enum fc_err run_filler_candidates(struct fc_search_run *run, struct fc_docs *docs)
{
    enum fc_err err = fc_run_near(run, fc_docs_count(run->found) == 0);
    for (uint32_t i = 0; i < run->need_count; i++)
        if (is_selective(run, run->needs[i]))
            fc_docs_or(docs, run->needs[i]);
    for (uint32_t i = 0; i < run->unit_count; i++) {
        fc_docs_or(docs, run->units[i].tiers[FC_TIERS + FC_TIER_DETAIL]);
        fc_docs_or(docs, run->units[i].tiers[FC_PLACE_NEAR]);
        fc_docs_or(docs, run->units[i].tiers[FC_PLACE_FAR]);
    }
    fc_docs_and(docs, run->base);
    fc_docs_minus(docs, run->found);
    fc_docs_minus(docs, run->supporting); /* they would take the few places from offers */
    return err;
}

/* What has some of the words, where nothing has them all any more: those with more come first. */
static enum fc_err fill_up(struct fc_search_run *run, uint32_t wanted, struct fc_ranked *list,
                           uint32_t *count)
{
    struct fc_docs *found = run->found, *some = fc_docs_create();
    *count = 0;
    if (!some)
        return FC_E_NOMEM;
    enum fc_err err = run_filler_candidates(run, some);
    struct fc_docs *levels[FC_UNITS_MAX + 1] = {0};
    if (err == FC_OK)
        err = fc_run_by_word_count(run, some, levels);
    run->widened = true;
    struct fc_docs *subject = fc_run_subject_docs(run);
    err = err == FC_OK && !subject ? FC_E_NOMEM : err;
    for (uint32_t words = run->unit_count; words > 1 && err == FC_OK; words--) {
        err = take_best(run, levels[words], subject, some, wanted, list, count);
        if (err == FC_OK)
            err = take_best(run, levels[words], some, some, wanted, list, count);
    }
    if (err == FC_OK) /* one word ranks beside related concepts */
        err = take_best(run, some, some, some, wanted, list, count);
    fc_docs_destroy(subject);
    fc_word_levels_finish(levels);
    run->found = found;
    fc_docs_destroy(some);
    return err;
}

/* Partial hits satisfy the phrases too. */
static enum fc_err keep_checked(struct fc_search_run *run, struct fc_ranked *list, uint32_t *count)
{
    enum fc_err err = FC_OK;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < *count && err == FC_OK; i++) {
        bool passes = false;
        if (fc_phrases_may_read(run) || !fc_phrases_is_unchecked(run, list[i].doc))
            err = fc_phrases_check(run, list[i].doc, &passes);
        if (passes)
            list[kept++] = list[i];
    }
    *count = kept;
    return err;
}

enum fc_err fc_run_page(struct fc_search_run *run, struct fc_ranked **page, uint32_t *count,
                        struct fc_buf *next)
{
    uint32_t limit = run->query->limit, offset = run->query->offset, wanted = limit + offset + 1;
    struct fc_page_start cursor;
    *count = 0;
    *page = NULL;
    enum fc_err err = read_cursor(run, &cursor);
    if (err == FC_OK && limit > 0)
        err = fc_run_find_off_sale(run);
    if (err != FC_OK || limit == 0)
        return err;
    *page = calloc(2 * (size_t)wanted, sizeof **page);
    if (!*page)
        return FC_E_NOMEM;
    struct fc_checked_page checked = {.list = *page, .wanted = wanted};
    if (by_name(run->query->sort) && fc_run_sorts_folded(run))
        run->result->caveats |= FC_QUERY_FOLDED_ORDER;
    err = fc_checked_page_find(run, find_page, cursor, &checked);
    *count = checked.count;
    if (err == FC_OK && checked.has_more && *count < wanted - 1) {
        run->result->caveats |= FC_QUERY_SHORT_PAGE;
        err = offset > 0 ? FC_E_BOUND : FC_OK; /* such a client would skip hits */
    }
    if (err == FC_OK && checked.has_more)
        err = next_cursor(run, checked.last, next);
    uint32_t skipped = offset < *count ? offset : *count;
    bool last = !checked.has_more && *count < wanted - 1 &&
                (*count > skipped || skipped + cursor.given == 0);
    *count -= skipped;
    memmove(*page, *page + skipped, *count * sizeof **page);
    run->whole = *count;
    if (err == FC_OK && last && run->base && run->query->sort == FC_QUERY_BEST) {
        uint32_t more = 0, room = limit - *count;
        err = room > 0 ? fill_up(run, room, *page + *count, &more) : FC_OK;
        if (err == FC_OK)
            err = keep_checked(run, *page + *count, &more);
        *count += run_keep_fillers(run, *page, *count, more);
    }
    return err;
}
