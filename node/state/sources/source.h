/* Harvest sources: external catalogues that this node mirrors. Each has a folder,
 * HOME/sources/NAME, with three main files. source.json has the configuration (fedcat source add).
 * state.json has the state that each harvest writes. report.json has the results and errors of
 * recent harvests, newest first. All state is in files, so the running node, its API and commands
 * see the same.
 *
 * A source may have a credential, a token or password, with which its server shows more than it
 * shows to the public. The source's access mode says what becomes of those non-public records. They
 * may be held back, published to everyone, or published as restricted offers to one group, "the
 * source's group". */
#ifndef FC_NODE_STATE_SOURCES_SOURCE_H
#define FC_NODE_STATE_SOURCES_SOURCE_H

#include "node/formats/restricted/restricted.h"
#include "node/state/home/home.h"
#include "node/state/sources/token_supply.h"
#include "node/state/sources/url_credentials.h"
#include "node/state/sources/url_key.h"
#include "store/util/json/json.h"

enum {
    FC_SOURCES_MAX = 10000,
    FC_SOURCE_URL_BYTES_MAX = 2000,
    FC_SOURCE_TEXT_BYTES = 400,
    FC_SOURCE_EVERY_MS_MIN = 60 * 1000,
    FC_SOURCE_EVERY_MS = 60 * 60 * 1000, /* default interval */
    FC_SOURCE_REPORTS = 30,              /* harvests kept in the report */
};

/* Harvest outcomes and their names. */
#define FC_SOURCE_OUTCOME_TABLE(X)                                                                 \
    X(NEVER, "never")         /* not harvested yet */                                              \
    X(GOOD, "good")           /* everything was imported */                                        \
    X(UNCHANGED, "unchanged") /* the server reported no change */                                  \
    X(PARTLY, "partly")       /* some values or entries were skipped */                            \
    X(FAILED, "failed")       /* nothing was imported or deleted */

enum fc_source_outcome {
#define FC_SOURCE_OUTCOME_ENUM(id, name) FC_SOURCE_##id,
    FC_SOURCE_OUTCOME_TABLE(FC_SOURCE_OUTCOME_ENUM)
#undef FC_SOURCE_OUTCOME_ENUM
};

const char *fc_source_outcome_name(enum fc_source_outcome end);

/* Harvest counters and their names. */
#define FC_SOURCE_COUNT_TABLE(X)                                                                   \
    X(entries, "entries") /* delivered or kept */                                                  \
    X(fresh, "new")                                                                                \
    X(changed, "changed")                                                                          \
    X(unchanged, "unchanged")                                                                      \
    X(deleted, "deleted")       /* no longer in the catalogue */                                   \
    X(kept, "kept")             /* the same, but suspiciously many, so not deleted */              \
    X(elsewhere, "elsewhere")   /* published to the same feed by another source */                 \
    X(failed, "failed")         /* entries that could not be imported */                           \
    X(values, "values")         /* values skipped or repaired */                                   \
    X(held_back, "held_back")   /* entries that only the credential sees: not published */         \
    X(held, "held")             /* changes that the review has held */                             \
    X(reduced, "reduced")       /* entries published without what only the credential sees */      \
    X(missing, "missing")       /* not in the catalogue but not deleted, for any reason */         \
    X(excluded, "excluded")     /* deleted by hand, and so not harvested again */                  \
    X(restricted, "restricted") /* of the entries, those in its group */

struct fc_source_counts {
#define FC_SOURCE_COUNT_MEMBER(id, name) uint64_t id;
    FC_SOURCE_COUNT_TABLE(FC_SOURCE_COUNT_MEMBER)
#undef FC_SOURCE_COUNT_MEMBER
};

/* Access modes (how much of a source is published) and their names. */
#define FC_SOURCE_ACCESS_TABLE(X)                                                                  \
    X(ANONYMOUS, "anonymous")     /* it has no credential */                                       \
    X(FILTERED, "filtered")       /* only what it also shows without its credential */             \
    X(PUBLIC, "public")           /* all that its credential sees, by --public */                  \
    X(UNCONFIRMED, "unconfirmed") /* nobody has chosen: what is public stays so, and no more */    \
    X(RESTRICTED, "restricted")   /* nothing is public: all goes to its group */

enum fc_source_access {
#define FC_SOURCE_ACCESS_ENUM(id, name) FC_SOURCE_##id,
    FC_SOURCE_ACCESS_TABLE(FC_SOURCE_ACCESS_ENUM)
#undef FC_SOURCE_ACCESS_ENUM
};

/* A source that was restored from a backup has the settings of that time, which its operator may
 * have changed since. These flags name the harm that harvesting with the old settings may do. */
enum fc_restore_risk {
    FC_RISK_DISCLOSURE = 1,  /* publish to everyone entries that have since been restricted */
    FC_RISK_OTHER_GROUP = 2, /* publish to the old group entries that now have another group */
    FC_RISK_DELETED = 4,     /* bring back deleted entries */
    FC_RISKS_ALL = 7,
};

/* The state of a source that was restored from a backup. Such a source is checked for the risks
 * above, and may be paused because of them. An operator who then resumes the source accepts the
 * risks that were given as the reason for the pause. Both sets of risks are masks of enum
 * fc_restore_risk.
 *
 * The struct is all zero if the settings are not from a backup, or have been checked. */
struct fc_source_restored {
    bool needs_check;
    bool resumes_itself;     /* it is paused only until a harvest has found no risk */
    unsigned named_risks;    /* the risks that `pause_reason` names */
    unsigned accepted_risks; /* the risks that the operator has accepted */
    uint64_t version;        /* its feed's version in the backup */
    char pause_reason[FC_SOURCE_TEXT_BYTES]; /* empty unless the restore has paused it */
};

/* Release 0.7 and earlier took an API key for a part of the URL, and published it. */
struct fc_source_exposure {
    char url[FC_SOURCE_URL_BYTES_MAX + 1]; /* as it was published; empty if no key was */
    bool is_in_entries;                    /* until a complete harvest has replaced them */
};

struct fc_source {
    char name[FC_HOME_NAME_BYTES_MAX + 1];

    /* Configuration. */
    char url[FC_SOURCE_URL_BYTES_MAX + 1];       /* as entered by the operator */
    char catalogue[FC_SOURCE_URL_BYTES_MAX + 1]; /* the catalogue's URL, discovered from `url` */
    /* The name of its harvester (harvester.h); empty for DCAT. */
    char kind[16];
    /* The name of the feed key that it publishes with; empty for the operator's. */
    char as[FC_HOME_NAME_BYTES_MAX + 1];
    uint64_t every_ms; /* the harvest interval */
    bool paused;
    bool any_address; /* it may be on this machine or in a private network */
    /* Set if a participant added the source in the browser (node/ingest/harvest/provider_source.c).
     * For such a source, an empty `kind` means that its catalogue has not been found yet. */
    bool provider_added;
    /* The path of a file with the access token, or empty. */
    char token_file[FC_SOURCE_URL_BYTES_MAX + 1];
    /* The Authorization header for the user and password in its URL. A token file takes
     * precedence. */
    char login[FC_LOGIN_BYTES];
    char url_key[FC_URL_BYTES]; /* from the query of `url`; sent with any other credential */
    struct fc_source_exposure exposure;
    /* a command or service that issues tokens; takes precedence over a token file and a login */
    struct fc_token_supply token;
    enum fc_source_access access;
    /* --public: also publish the spreadsheet rows that are marked as restricted */
    bool publishes_marked_rows;
    char group[FC_RESTRICTED_NAME_BYTES_MAX + 1]; /* see fc_source_group */
    struct fc_source_restored restored;

    /* Harvest state. */
    uint64_t started_ms, ended_ms; /* of the last harvest, or 0 */
    uint64_t last_good_ms;         /* the last complete harvest */
    uint64_t next_ms;              /* when the next is due; 0 for at once */
    uint64_t feed_version;         /* after the last harvest that could publish, or 0 */
    uint64_t failures;             /* consecutive failed harvests */
    bool is_harvesting;            /* a harvest has been running since `started_ms` */
    enum fc_source_outcome outcome;
    char text[FC_SOURCE_TEXT_BYTES]; /* the last error and its remedy, or empty */
    struct fc_source_counts counts;
};

/* Pauses the source until it is resumed. This and the next two functions change only the struct,
 * not the files. */
void fc_source_pause(struct fc_source *source);

/* Resumes the source. If a restore had paused it, the risks in the pause's reason count as
 * accepted. */
void fc_source_resume(struct fc_source *source);

/* Records that the operator has stated again who may read a restored source: everyone if
 * `is_public`, and otherwise a group. This accepts the corresponding risk, and ends a pause that
 * the restore caused. */
void fc_source_confirm_audience(struct fc_source *source, bool is_public);

bool fc_source_has_credential(const struct fc_source *source);

/* Whether `url` has a password or an API key in it. */
bool fc_source_url_has_credential(const char *url);

/* Moves a password and an API key from `url` to the source's credential. Returns the errors of
 * fc_url_credentials_extract. The URL must be shorter than FC_URL_BYTES. */
enum fc_err fc_source_extract_credential(struct fc_source *source, char *url);

/* Writes the API key that was published, which is empty if none was. Returns `out`. */
const char *fc_source_exposed_key(const struct fc_source *source, char out[FC_URL_BYTES]);

/* Whether what a credential sees is published to everyone. */
bool fc_source_publishes_all(const struct fc_source *source);

/* Returns the group that receives the source's non-public records, or NULL if there are no such
 * records or they are withheld. */
const char *fc_source_group(const struct fc_source *source);

/* Whether the source may be shown to anyone. It may not if a provider added it, or if it is
 * restricted as a whole. */
bool fc_source_is_listed(const struct fc_source *source);

/* Writes the configuration. Errors: with `is_new`, FC_E_KNOWN if the name is taken and FC_E_BOUND
 * if there are too many sources; FC_E_ARG if the name is invalid or a string is too long; FC_E_IO,
 * FC_E_FULL, FC_E_NOMEM. */
enum fc_err fc_source_write(const struct fc_home *home, const struct fc_source *source,
                            bool is_new);

/* Writes the harvest state. */
enum fc_err fc_source_write_state(const struct fc_home *home, const struct fc_source *source);

/* Finds a source by name or URL. Errors: FC_E_MISSING; FC_E_FORMAT if its file is damaged. */
enum fc_err fc_source_find(const struct fc_home *home, const char *text, struct fc_source *source);

/* Lists all sources by name, skipping damaged ones. The caller frees the array. */
enum fc_err fc_source_list(const struct fc_home *home, struct fc_source **sources, size_t *count);

/* Removes the source but not its entries. */
enum fc_err fc_source_remove(const struct fc_home *home, const char *name);

/* Returns the path of a file in a source's folder, which the caller frees, or NULL if out of
 * memory. */
char *fc_source_path(const struct fc_home *home, const char *name, const char *file);

/* A source is normally named after its URL's host. Names appear in logs and metrics, so a
 * restricted source is named after this text instead. */
#define FC_SOURCE_UNNAMED "restricted"

/* Derives an unused source name from a URL, such as "data.example" or "data.example-2". */
enum fc_err fc_source_choose_name(const struct fc_home *home, const char *url,
                                  char name[FC_HOME_NAME_BYTES_MAX + 1]);

/* Returns when the next harvest is due, after one that ended at `now_ms`. Failures are retried with
 * exponential backoff. `retry_ms` is the delay that the server requested, or 0. It is honoured up
 * to a day. */
uint64_t fc_source_next_ms(const struct fc_source *source, uint64_t now_ms, uint64_t retry_ms);

/* Copies a URL without its password and API key, so that it may be shown. Returns `out`. */
const char *fc_source_display_url(const char *url, char out[FC_SOURCE_URL_BYTES_MAX + 1]);

/* Writes the warning for the operator of an FC_SOURCE_UNCONFIRMED source, and returns `out`.
 * Returns NULL for other sources. */
const char *fc_source_warning(const struct fc_source *source, char out[FC_SOURCE_TEXT_BYTES]);

/* Writes the advice to replace an API key that was published, and returns `out`. Returns NULL
 * unless the source still uses such a key. Only the source's operator may see this. */
const char *fc_source_exposure_text(const struct fc_source *source, char out[FC_SOURCE_TEXT_BYTES]);

enum { FC_SOURCE_PAUSE_TEXT_BYTES = 3 * FC_SOURCE_TEXT_BYTES };

/* Writes why a restore has paused the source, and what to do, and returns `out`. Returns NULL if no
 * restore has paused it. */
const char *fc_source_pause_text(const struct fc_source *source,
                                 char out[FC_SOURCE_PAUSE_TEXT_BYTES]);

/* Writes a sentence about what the last harvest held back, and returns `out`. Returns NULL if it
 * held nothing back. */
const char *fc_source_held_back_text(const struct fc_source *source,
                                     char out[FC_SOURCE_TEXT_BYTES]);

/* Writes how many of its entries were deleted by hand and how to get them back, and returns `out`.
 * Returns NULL if none were. */
const char *fc_source_excluded_text(const struct fc_source *source, char out[FC_SOURCE_TEXT_BYTES]);

/* Writes one source as JSON, without private fields. */
void fc_source_json(struct fc_json *json, const char *key, const struct fc_source *source);

/* Like fc_source_json, but with the group and the reason for a pause, for the source's operator or
 * provider. */
void fc_source_json_own(struct fc_json *json, const char *key, const struct fc_source *source);

/* Prepends a harvest (one JSON object) to the report. */
enum fc_err fc_source_add_report(const struct fc_home *home, const char *name,
                                 struct fc_span harvest);

/* Empties the lists in the report, which quote keys and values, and marks them with
 * "details_erased". An unreadable report is deleted. Returns FC_E_MISSING if there is no report. */
enum fc_err fc_source_erase_report(const struct fc_home *home, const char *name, bool *changed);

/* Appends the report's text, {"harvests": [...]}. Returns FC_E_MISSING before the first harvest. */
enum fc_err fc_source_read_report(const struct fc_home *home, const char *name, struct fc_buf *out);

/* Parses the report. The caller frees `*report`. Returns those errors, or FC_E_JSON. */
enum fc_err fc_source_load_report(const struct fc_home *home, const char *name,
                                  struct fc_json_value **report);

/* Marks a source as being harvested. `fd` is its lock file, open for writing. The kernel removes
 * the mark when the file is closed, however the process ends. */
void fc_source_mark_harvesting(int fd);

#endif
