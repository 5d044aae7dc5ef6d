/* What the query's sources share: each step of a search. */
#ifndef FC_STORE_SEARCH_RUN_PRIV_H
#define FC_STORE_SEARCH_RUN_PRIV_H

#include "store/search/parse/fields.h"
#include "store/search/read/facet_tally.h"
#include "store/search/read/joint_search.h"
#include "store/search/read/search_run.h"
#include "store/search/run/query.h"
#include "store/search/thesaurus/label_match.h"

/* The documents that hold a term. With `unit`, of a term of text, also where, to rank by. */
enum fc_err fc_run_term(struct fc_search_run *run, const struct fc_query_term *term,
                        struct fc_unit *unit, struct fc_docs **docs);
/* The same of a term of text. After an error `*docs` is still the caller's. */
enum fc_err fc_run_words(struct fc_search_run *run, const struct fc_query_term *term,
                         struct fc_unit *unit, struct fc_docs **docs);
/* Where one word stands, in any field, added to the first places of `unit`; `typed` is how it was
 * written. WORD or PREFIX. */
enum fc_err fc_run_word(struct fc_search_run *run, enum fc_query_match match,
                        const struct fc_word *word, struct fc_span typed,
                        struct fc_unit *unit);
/* The same of those that a name which was typed puts them under: a country, a theme. */
enum fc_err fc_run_named(struct fc_search_run *run, struct fc_span typed,
                         uint16_t concept, struct fc_unit *unit);
/* As fc_tally_text, for a text that does not outlast the next row. */
enum fc_err fc_run_tally(struct fc_search_run *run, struct fc_tally *tally,
                         struct fc_span text, uint64_t count);
/* Documents with a value of a field that is a facet. */
enum fc_err fc_run_facet(struct fc_search_run *run, enum fc_query_field field,
                         struct fc_span value, struct fc_docs *docs);
/* Words of a search box: narrows run->found to what has them all, or what means the same. */
enum fc_err fc_run_typed(struct fc_search_run *run);
/* Adds to the places of `unit` behind the first FC_TIERS what says a concept in any language; with
 * `typed`, what was typed for it, the answer names the words. */
enum fc_err fc_run_concept(struct fc_search_run *run, uint16_t concept,
                           struct fc_span typed, struct fc_unit *unit);
/* Adds to `unit->alike` the documents with the concept's true synonyms: its words in the languages
 * in which the query word has that meaning. */
enum fc_err fc_run_true_synonyms(struct fc_search_run *run, uint16_t concept,
                                 uint32_t languages, struct fc_unit *unit);
/* The same for one synonym, unless the query excludes it. */
enum fc_err fc_run_synonym(struct fc_search_run *run,
                           const struct fc_concept_word *word, struct fc_span typed,
                           struct fc_unit *unit);
/* The same for the labels of run->thesaurus. Call it for each word in order, then finish `found`.
 */
struct fc_run_labels { /* all zero: no word has a label */
    struct fc_label_match matches[FC_EXPANSION_WORDS_MAX];
    struct fc_unit found; /* the documents of the last label, */
    size_t end;           /* which covers the words before this one */
};
/* The same for the words of `broader` in the languages that a specific concept lacks. */
enum fc_err fc_run_broader(struct fc_search_run *run, uint16_t concept,
                           uint16_t broader, struct fc_span typed,
                           struct fc_unit *unit);
/* One synonym's documents, and its index terms, which mean nothing without documents. */
enum fc_err fc_run_synonym_docs(struct fc_search_run *run,
                                const struct fc_concept_word *word,
                                struct fc_phrase_stems *terms,
                                struct fc_docs *tiers[FC_TIERS]);
/* Adds the documents with compounds that contain a folded word to the unit's synonyms. */
enum fc_err fc_run_compounds(struct fc_search_run *run, struct fc_span word,
                             struct fc_unit *unit);
/* Sets of documents by tier, any of which may be NULL. Merging empties `from`; demoting counts
 * titles as keywords and keywords as text. */
void fc_tiers_finish(struct fc_docs *tiers[FC_TIERS]);
void fc_tiers_merge(struct fc_docs *to[FC_TIERS], struct fc_docs *from[FC_TIERS]);
void fc_tiers_demote(struct fc_docs *tiers[FC_TIERS]);
bool fc_tiers_empty(struct fc_docs *const tiers[FC_TIERS]);
/* Sets the hit's reasons; its name and provider must be set. */
void fc_run_reasons(struct fc_search_run *run, const struct fc_cached_hit *cached, uint32_t doc,
                    struct fc_query_hit *hit);
/* Starts the group of forms (struct fc_origin) of the next query word. */
static inline void fc_run_next_group(struct fc_search_run *run)
{
    run->origin = (struct fc_origin){.group = (uint16_t)(run->origin.group + 1), .language = -1};
}
/* Fills in the result's suggested filters; before the facets are counted. */
enum fc_err fc_run_suggest(struct fc_search_run *run);
/* Puts what is close to the units' concepts into their last places; with `narrower`, also the
 * specific concepts below them. */
enum fc_err fc_run_near(struct fc_search_run *run, bool narrower);
/* A word that no document has: the nearest that some have, folded. 0: there is none. `languages`:
 * those that it may be in, where anything tells. */
enum fc_err fc_run_respelled(struct fc_search_run *run, struct fc_span word,
                             uint32_t languages, char out[FC_WORD_BYTES_MAX],
                             size_t *len);
/* A word that is perhaps two, "iso27001": where the second begins. 0: it is not. */
enum fc_err fc_run_cut(struct fc_search_run *run, struct fc_span word, size_t *at);
/* Where a word is: FC_OK with no rows where it is nowhere. */
enum fc_err fc_run_word_places(struct fc_search_run *run, struct fc_span word,
                               struct fc_word_places *places);
/* A word that may stand in a hit's text, to be marked there. */
void fc_run_mark(struct fc_search_run *run, struct fc_span form, bool prefix);
/* The places by falling weight (ranking.c): a word counts only in the best place that has it. */
extern const uint8_t fc_places_by_weight[FC_PLACES];
/* The best place in which a document has the word; FC_PLACES: none. */
unsigned fc_unit_place(const struct fc_unit *unit, uint32_t doc);
/* Whether the word only qualifies a subject: "monthly", "map". */
static inline bool fc_unit_is_general(const struct fc_unit *unit)
{
    return unit->concept != FC_CONCEPT_NONE && fc_concept(unit->concept).general;
}
/* The documents that have the word or a synonym. A translation in the detail tier, deep in a long
 * text, is too weak to count. The caller destroys them. NULL: out of memory. */
struct fc_docs *fc_unit_matches(const struct fc_unit *unit);
void fc_unit_finish(struct fc_unit *unit);
/* Adds what `more` has, which is empty then. */
void fc_unit_merge(struct fc_unit *unit, struct fc_unit *more);
/* Lets a word rank; the unit's documents are taken over, or freed. */
void fc_run_take_unit(struct fc_search_run *run, struct fc_unit *unit);
uint32_t fc_run_rarity(const struct fc_search_run *run, const struct fc_docs *docs);
/* The documents that have a word which names no filter: "storage", but not "certified" or "EU". The
 * caller destroys them. NULL: out of memory. */
struct fc_docs *fc_run_subject_docs(const struct fc_search_run *run);
/* The page: documents in order, with scores, and the cursor of the next. */
enum fc_err fc_run_page(struct fc_search_run *run, struct fc_ranked **page,
                        uint32_t *count, struct fc_buf *next);
enum fc_err fc_run_facets(struct fc_search_run *run);
enum fc_err fc_run_hits(struct fc_search_run *run, struct fc_ranked *page,
                        uint32_t count);

/* -- attestations.c ---------------------------------------------------------------------------- */

/* Notes in the result what is pending, and whether there are issuers. */
enum fc_err fc_run_offers_open(struct fc_search_run *run);
/* Adds the documents that are attested now for the scheme that `text` names, if it names one.
 * `facet` is one for which fc_facet_is_attested holds. */
enum fc_err fc_run_attested(struct fc_search_run *run, enum fc_facet facet,
                            struct fc_span text, struct fc_docs *docs);
/* Prepares a query of the periods for a facet. It borrows `doubtful`, which the caller finishes. */
struct fc_periods_query;
enum fc_err fc_run_periods_query(struct fc_search_run *run, enum fc_facet facet,
                                 struct fc_buf *doubtful, struct fc_periods_query *out);

/* -- attested_counts.c ------------------------------------------------------------------------- */

/* Counts a part's share of what is found by those facets. For CERTIFIED, it adds the documents that
 * are not counted for a claim. */
enum fc_err fc_run_count_attested(struct fc_search_run *run, enum fc_facet facet,
                                  struct fc_tally *tally);
/* Gives a hit its packed attestations. Sets run->err. */
void fc_run_take_attestations(struct fc_search_run *run, struct fc_span packed,
                              struct fc_query_hit *hit);

/* -- columns.c --------------------------------------------------------------------------------- */

/* Keeps those of `docs` whose value is in low..high. Only their pages are read. */
enum fc_err fc_run_narrow(struct fc_search_run *run, enum fc_column column,
                          uint32_t low, uint32_t high, struct fc_docs *docs);

/* -- column_order.c ---------------------------------------------------------------------------- */

/* The first `wanted` documents of run->found that come after `after`, in the query's order by
 * modification date or cost; those without one come last. `list` has room for twice as many. */
enum fc_err fc_run_by_column(struct fc_search_run *run, struct fc_ranked after,
                             uint32_t wanted, struct fc_ranked *list, uint32_t *count);

/* -- filters.c --------------------------------------------------------------------------------- */

/* Adds the documents that match a term of such a field, or of valid-from or valid-until. FC_E_ARG:
 * its value is not valid (fc_query_value). */
enum fc_err fc_run_filter(struct fc_search_run *run, const struct fc_query_term *term,
                          struct fc_docs *docs);
/* Adds the documents with a whole value of a facet that is counted as it is named. */
enum fc_err fc_run_filter_value(struct fc_search_run *run, enum fc_facet facet,
                                struct fc_span value, struct fc_docs *docs);
/* Adds those with a label of the scheme that `text` names. */
enum fc_err fc_run_label_scheme(struct fc_search_run *run, struct fc_span text,
                                struct fc_docs *docs);

/* -- filter_lookups.c -------------------------------------------------------------------------- */

/* Adds the documents with a value of the facet `state`, which is given in lower case. */
enum fc_err fc_run_state(struct fc_search_run *run, struct fc_span state,
                         struct fc_docs *docs);
/* Adds the documents that have this value, or have it as another name, and no others. */
enum fc_err fc_run_named_value(struct fc_search_run *run, enum fc_facet facet,
                               struct fc_span text, struct fc_docs *docs);
/* Adds those with a filter term (store/index/analyser/filter_values.h), or with one of this kind
 * whose value passes the test. */
enum fc_err fc_run_filter_term(struct fc_search_run *run, unsigned kind,
                               struct fc_span value, struct fc_docs *docs);
enum fc_err fc_run_tested_terms(struct fc_search_run *run, uint8_t kind,
                                bool (*test)(struct fc_span value, const void *ctx),
                                const void *ctx, struct fc_docs *docs);
/* Adds what `find` adds, which is cached for the commit. `key` must have all else that it depends
 * on, and start with a value of enum fc_query_field. */
enum fc_err fc_run_cached_filter(struct fc_search_run *part, struct fc_span key,
                                 fc_part_finder *find, const void *ctx,
                                 struct fc_docs *docs);

/* -- place_filters.c --------------------------------------------------------------------------- */

/* Adds the documents that have the place, or a member of the group, among the facet's values. */
enum fc_err fc_run_any_place(struct fc_search_run *run, enum fc_facet facet,
                             struct fc_span text, struct fc_docs *docs);
/* Adds those whose countries all lie in the set that the terms, all of one field, make together. */
enum fc_err fc_run_only_places(struct fc_search_run *run,
                               const struct fc_query_term *terms, size_t count,
                               struct fc_docs *docs);

/* -- machine_filters.c, attribute_counts.c ----------------------------------------------------- */

/* Adds the documents that match a term of a field for which fc_query_is_machine is true. */
enum fc_err fc_run_machine_filter(struct fc_search_run *part, const struct fc_query_term *term, struct fc_docs *docs);
/* Corrects a clause's matches, so that one flavour of an offer must pass all filters by size. */
enum fc_err fc_run_judge_flavours(struct fc_search_run *run, const struct fc_query_clause *clause, struct fc_docs *docs);
/* Lowers the hit's distance to that between the site and the nearest centre of a `near:`. */
void fc_run_measure_distance(const struct fc_search_run *run, struct fc_point site, struct fc_query_hit *hit);
enum fc_err fc_run_count_attributes(struct fc_search_run *run);

/* -- on_sale.c --------------------------------------------------------------------------------- */

/* Sets `docs`, which must be empty, to those of `among` that cannot be bought today. */
enum fc_err fc_run_off_sale(struct fc_search_run *part, const struct fc_docs *among,
                            struct fc_docs *docs);

/* The same, and also those that a buyer should not rely on: the deprecated, the contested, and those
 * from a stale price list. */
enum fc_err fc_run_outdated(struct fc_search_run *part, const struct fc_docs *among,
                            struct fc_docs *docs);

/* Adds the sizes whose service has ended, or is revoked or taken down. */
enum fc_err fc_run_sizes_of_gone_services(struct fc_search_run *part,
                                          struct fc_docs *docs);

/* Adds the documents that have this value of the facet `lifecycle` today, and corrects its counts. */
enum fc_err fc_run_lifecycle(struct fc_search_run *part, struct fc_span value,
                             struct fc_docs *docs);
enum fc_err fc_run_recount_lifecycle(struct fc_search_run *part,
                                     struct fc_tally *tally);

/* -- price_filters.c --------------------------------------------------------------------------- */

/* Adds the documents that match a term of `price`, `monthly` or `min-term` today. An invalid value
 * matches none. */
enum fc_err fc_run_price_filter(struct fc_search_run *run,
                                const struct fc_query_term *term, struct fc_docs *docs);
enum fc_err fc_run_price_class(struct fc_search_run *run, struct fc_span name,
                               struct fc_docs *docs);
/* Corrects the counts of run->found by price class for the prices that are different today. */
enum fc_err fc_run_recount_prices(struct fc_search_run *run, struct fc_tally *tally);
/* Each adds the offers whose monthly cost today is in one of the currencies that have a bit in the
 * uint32_t `ranks`; or that have one and no price in the enum fc_price_unit `unit`. */
fc_part_finder fc_run_with_monthly_in, fc_run_priced_in_other_unit;
/* Returns a bit for the rank of each currency that a term of `monthly` can judge, including that of
 * free offers; or 0 if the term is invalid. */
uint32_t fc_run_judged_currencies(const struct fc_search_run *run, const struct fc_query_term *term);

/* -- lapses.c ---------------------------------------------------------------------------------- */

/* Removes the documents that have no certificate of this name that is valid now. */
enum fc_err fc_run_drop_lapsed(struct fc_search_run *run, struct fc_span name,
                               struct fc_docs *docs);
/* The same for the counts of run->found by certificate. */
enum fc_err fc_run_uncount_lapsed(struct fc_search_run *run, struct fc_tally *tally);

/* -- loose_matches.c --------------------------------------------------------------------------- */

/* Call it when all clauses have been applied. An entry that has a typed word always stays. */
enum fc_err fc_run_drop_loose(struct fc_search_run *run);

/* -- word_coverage.c --------------------------------------------------------------------------- */

/* Sets `levels[n]`, for n up to the number of units, to those of `docs` that have at least n words.
 * A phrase counts once; general words and related concepts do not count. Finish `levels`
 * afterwards, also after an error. */
enum fc_err fc_run_by_word_count(const struct fc_search_run *run,
                                 const struct fc_docs *docs,
                                 struct fc_docs *levels[FC_UNITS_MAX + 1]);
void fc_word_levels_finish(struct fc_docs *levels[FC_UNITS_MAX + 1]);

/* -- verdicts.c -------------------------------------------------------------------------------- */

/* Opens run->verdicts and, if the query filters by them, notes in the result what is pending. */
enum fc_err fc_run_verdicts_open(struct fc_search_run *run);
/* Adds the documents with the named verdict. FC_E_ARG: there is no such verdict. */
enum fc_err fc_run_verdict_docs(struct fc_search_run *run, struct fc_span name,
                                struct fc_docs *docs);
enum fc_err fc_run_verdict_of(const struct fc_search_run *run, uint32_t doc,
                              enum fc_verdict *verdict);
/* Counts run->found by verdict. */
enum fc_err fc_run_verdict_counts(const struct fc_search_run *run,
                                  uint64_t counts[FC_VERDICTS]);

/* origin_filters.c. The first two add their matches to `docs`. */
enum fc_err fc_run_origin_filter(struct fc_search_run *part,
                                 const struct fc_query_term *term, struct fc_docs *docs);
enum fc_err fc_run_list_filter(struct fc_search_run *part,
                               const struct fc_query_term *term, struct fc_docs *docs);
enum fc_err fc_run_stale_lists(struct fc_search_run *part, struct fc_docs *docs);
/* Sets a hit's `origin` and `list`. */
enum fc_err fc_run_hit_origin(struct fc_search_run *part,
                              const struct fc_cached_hit *cached,
                              const struct fc_origin_marks *signer,
                              struct fc_query_hit *hit);

#endif
