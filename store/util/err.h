/* Every outcome a fedcat function can report, with the words a person reads.
 * 0 is success; errors are negative. One table, so that code and text cannot drift apart.
 * struct fc_error carries the details of one error. */
#ifndef FC_STORE_UTIL_ERR_H
#define FC_STORE_UTIL_ERR_H

#include <stdarg.h>
#include <stddef.h>

#define FC_ERR_TABLE(X)                                                                            \
    X(NOMEM, 1, "out of memory")                                                                   \
    X(ARG, 2, "invalid argument")                                                                  \
    X(BOUND, 3, "limit exceeded")                                                                  \
    X(FORMAT, 4, "malformed or not in canonical form")                                             \
    X(FEDERATION, 5, "belongs to another federation")                                              \
    X(SIGNATURE, 6, "signature does not verify")                                                   \
    X(QUORUM, 7, "not enough valid signatures from governors")                                     \
    X(UNKNOWN, 8, "refers to a record that this node does not have")                               \
    X(KNOWN, 9, "already exists")                                                                  \
    X(STALE, 10, "older than the stored version")                                                  \
    X(GAP, 11, "does not follow the stored head")                                                  \
    X(FUTURE, 12, "dated in the future")                                                           \
    X(QUOTA, 13, "exceeds the participant's quota")                                                \
    X(CONTESTED, 14, "the feed is contested")                                                      \
    X(REVOKED, 15, "the participant's certificate is revoked or frozen")                           \
    X(DENIED, 16, "not permitted by the certificate")                                              \
    X(DISPUTED, 17, "governance is halted by two rival charters")                                  \
    X(ROOT, 18, "entries do not hash to the signed state root")                                    \
    X(MISSING, 19, "not found")                                                                    \
    X(WITHHELD, 20, "content was taken down")                                                      \
    X(FULL, 21, "no space left on the disk")                                                       \
    X(IO, 22, "input or output failed")                                                            \
    X(CORRUPT, 23, "stored data is damaged")                                                       \
    X(LOCKED, 24, "in use by another process")                                                     \
    X(COUNTER, 25, "the key's signing counter is missing or behind")                               \
    X(VERSION, 26, "written in a format this program does not read")                               \
    X(AGAIN, 27, "busy, try again later")                                                          \
    X(MAP_FULL, 28, "the store's memory map is full")                                              \
    X(CLOSED, 29, "closed")                                                                        \
    X(JSON, 30, "not valid JSON")                                                                  \
    X(SUBJECT, 31, "has no subject identifier")                                                    \
    X(PASSPHRASE, 32, "wrong or missing passphrase")                                               \
    X(PERMISSION, 33, "file permissions are too open")                                             \
    X(NO_KEY, 34, "this node does not hold the participant's feed key")                            \
    X(FROZEN, 35, "beyond the last valid version of a frozen feed")                                \
    X(PROTECTED, 36, "the entry holds a group's keys or a reading key")                            \
    X(EXCLUDED, 37, "belongs to a rival of the charter that this node has pinned")

enum [[nodiscard]] fc_err {
    FC_OK = 0,
#define FC_ERR_ENUM(name, number, text) FC_E_##name = -(number),
    FC_ERR_TABLE(FC_ERR_ENUM)
#undef FC_ERR_ENUM
};

/* The text for a code; never NULL, also for a code that is not in the table. */
const char *fc_err_text(enum fc_err err);
/* The code's name ("QUORUM"), for logs and JSON. */
const char *fc_err_name(enum fc_err err);

#define FC_ERROR_TEXT_BYTES 1024 /* with the NUL; enough for a path, a problem and a remedy */

/* The details of an error, for a person. It is large: keep it out of recursive functions, and on a
 * hot path use fc_error_clear rather than an initialiser. */
struct fc_error {
    unsigned line, column;          /* from 1; 0: unknown */
    char text[FC_ERROR_TEXT_BYTES]; /* what is wrong and what to do; "": no details */
};

/* Sets the text, unless `error` is NULL, and returns `err`. The position is kept. An argument may
 * be the previous text. A text that is too long is cut between characters. */
enum fc_err fc_error_set(struct fc_error *error, enum fc_err err, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
enum fc_err fc_error_vset(struct fc_error *error, enum fc_err err, const char *format, va_list args)
    __attribute__((format(printf, 3, 0)));
/* Copies the text to a field with a limit of its own, cut between characters. `size` > 0. */
void fc_error_copy_text(const struct fc_error *error, char *out, size_t size);

static inline void fc_error_clear(struct fc_error *error) /* accepts NULL */
{
    if (error) {
        error->line = error->column = 0;
        error->text[0] = '\0';
    }
}

#endif
