/* Others' catalogues that this node keeps in step, each in a folder of its own in the node's home:
 *
 *     sources/NAME/source.json   what was asked for (fedcat source add)
 *     sources/NAME/state.json    where it stands, written by each harvest
 *     sources/NAME/report.json   what the last harvests brought and what was wrong, newest first
 *
 * Whoever lists them reads files alone, so that a running node, its interface and commands see the
 * same. */
#ifndef FC_NODE_STATE_SOURCES_SOURCE_H
#define FC_NODE_STATE_SOURCES_SOURCE_H

#include "node/state/home/home.h"
#include "node/state/sources/login.h"
#include "store/json/json.h"

enum {
    FC_SOURCES_MAX = 10000,
    FC_SOURCE_URL_BYTES_MAX = 2000,
    FC_SOURCE_TEXT_BYTES = 400,
    FC_SOURCE_EVERY_MS_MIN = 60 * 1000,
    FC_SOURCE_EVERY_MS = 60 * 60 * 1000, /* unless another time is given */
    FC_SOURCE_REPORTS = 30,              /* harvests that the report has */
};

/* How a harvest ended, and what it is called. */
#define FC_SOURCE_END_TABLE(X)                                                                     \
    X(NEVER, "never")         /* there was none yet */                                             \
    X(GOOD, "good")           /* all of it is in */                                                \
    X(UNCHANGED, "unchanged") /* the server says that it is as before */                           \
    X(PARTLY, "partly")       /* some values or entries were left out */                           \
    X(FAILED, "failed")       /* nothing was taken or deleted */
enum fc_source_end {
#define FC_SOURCE_END_ENUM(id, name) FC_SOURCE_##id,
    FC_SOURCE_END_TABLE(FC_SOURCE_END_ENUM)
#undef FC_SOURCE_END_ENUM
};
const char *fc_source_end_name(enum fc_source_end end);

/* What a harvest counts, and what it is called. */
#define FC_SOURCE_COUNT_TABLE(X)                                                                   \
    X(entries, "entries") /* that are in the catalogue */                                          \
    X(fresh, "new")                                                                                \
    X(changed, "changed")                                                                          \
    X(unchanged, "unchanged")                                                                      \
    X(deleted, "deleted")     /* no longer in the catalogue */                                     \
    X(kept, "kept")           /* the same, but so many that the catalogue may be at fault */       \
    X(elsewhere, "elsewhere") /* brought by another source into the same feed */                   \
    X(failed, "failed")       /* entries that could not be taken */                                \
    X(values, "values")       /* that were left out or mended */                                   \
    X(held_back, "held_back") /* entries that only the credential sees: not published */           \
    X(reduced, "reduced")     /* entries published without what only the credential sees */
struct fc_source_counts {
#define FC_SOURCE_COUNT_MEMBER(id, name) uint64_t id;
    FC_SOURCE_COUNT_TABLE(FC_SOURCE_COUNT_MEMBER)
#undef FC_SOURCE_COUNT_MEMBER
};

/* What is published of a source, and what that is called. */
#define FC_SOURCE_ACCESS_TABLE(X)                                                                  \
    X(ANONYMOUS, "anonymous")     /* it has no credential */                                       \
    X(FILTERED, "filtered")       /* only what it also shows without its credential */             \
    X(PUBLIC, "public")           /* all that its credential sees, by --public */                  \
    X(UNCONFIRMED, "unconfirmed") /* the same, as it was added before that option existed */
enum fc_source_access {
#define FC_SOURCE_ACCESS_ENUM(id, name) FC_SOURCE_##id,
    FC_SOURCE_ACCESS_TABLE(FC_SOURCE_ACCESS_ENUM)
#undef FC_SOURCE_ACCESS_ENUM
};

struct fc_source {
    char name[FC_HOME_NAME_BYTES_MAX + 1];
    /* What was asked for. */
    char url[FC_SOURCE_URL_BYTES_MAX + 1];       /* as the operator gave it */
    char catalogue[FC_SOURCE_URL_BYTES_MAX + 1]; /* where the catalogue was found from there */
    char kind[16];                               /* node/state/sources/harvester.h; empty: DCAT */
    char as[FC_HOME_NAME_BYTES_MAX + 1];         /* the feed's key; empty: the operator's */
    uint64_t every_ms;
    bool paused;
    bool any_address; /* it may be on this machine or in a private network */
    char
        token_file[FC_SOURCE_URL_BYTES_MAX + 1]; /* what it wants to see is there; empty: nothing */
    char login[FC_LOGIN_BYTES]; /* from its URL, as a header; used without a token file */
    enum fc_source_access access;
    /* Where it stands. */
    uint64_t started_ms, ended_ms; /* the last harvest; 0: none */
    uint64_t good_ms;              /* the last that brought all there was */
    uint64_t next_ms;              /* when the next is due; 0: now */
    uint64_t failures;             /* in a row */
    enum fc_source_end end;
    char text[FC_SOURCE_TEXT_BYTES]; /* what is wrong and what to do; empty: nothing */
    struct fc_source_counts counts;
};

/* Writes what was asked for. With `fresh`, FC_E_KNOWN: there is one of that name; FC_E_BOUND: there
 * are too many. FC_E_ARG: it is no name, or a text is too long; FC_E_IO, FC_E_FULL, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_source_write(const struct fc_home *home, const struct fc_source *source,
                                        bool fresh);
/* Writes where it stands. */
FC_MUST_USE enum fc_err fc_source_write_state(const struct fc_home *home,
                                              const struct fc_source *source);
/* By its name, or its address. FC_E_MISSING; FC_E_FORMAT: its file is damaged. */
FC_MUST_USE enum fc_err fc_source_find(const struct fc_home *home, const char *text,
                                       struct fc_source *source);
/* All there are, by name; free them. Those whose file is damaged are left out. */
FC_MUST_USE enum fc_err fc_source_list(const struct fc_home *home, struct fc_source **sources,
                                       size_t *count);
/* Forgets it. Its entries stay. */
FC_MUST_USE enum fc_err fc_source_remove(const struct fc_home *home, const char *name);
/* A file of a source's, on the heap; NULL without memory. */
char *fc_source_path(const struct fc_home *home, const char *name, const char *file);

/* A name made of an address that no source has yet: "data.example", "data.example-2". */
FC_MUST_USE enum fc_err fc_source_name(const struct fc_home *home, const char *url,
                                       char name[FC_HOME_NAME_BYTES_MAX + 1]);
/* "data.example" of https://data.example:443/catalog: whom a harvest asks. */
struct fc_span fc_source_host(const char *url);

/* When to ask again after a harvest that ended at `now_ms`: after failures sooner than usual, then
 * ever more rarely, and not before `retry_ms` have passed, if the server said so. */
uint64_t fc_source_next_ms(const struct fc_source *source, uint64_t now_ms, uint64_t retry_ms);

/* A source's URL as it may be shown: without a user name and password. */
const char *fc_source_url(const char *url, char out[FC_SOURCE_URL_BYTES_MAX + 1]);
/* The warning for the operator of an FC_SOURCE_UNCONFIRMED source; NULL for others. */
const char *fc_source_warning(const struct fc_source *source, char out[FC_SOURCE_TEXT_BYTES]);
/* A sentence about what its last harvest held back; NULL if nothing. */
const char *fc_source_held_back(const struct fc_source *source, char out[FC_SOURCE_TEXT_BYTES]);

/* One source as JSON: without what is nobody else's business. */
void fc_source_json(struct fc_json *json, const char *key, const struct fc_source *source);
/* Puts a harvest, one JSON object, before those that the report has. */
FC_MUST_USE enum fc_err fc_source_add_report(const struct fc_home *home, const char *name,
                                             struct fc_span harvest);
/* Appends the report: {"harvests": [...]}. FC_E_MISSING: there was none yet. */
FC_MUST_USE enum fc_err fc_source_report(const struct fc_home *home, const char *name,
                                         struct fc_buf *out);

#endif
