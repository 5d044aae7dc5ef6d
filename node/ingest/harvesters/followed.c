#include "node/ingest/harvesters/followed.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/ingest/import/harvest_keys.h"
#include "node/ingest/publish/existing_entries.h"
#include "store/model/description/document.h"
#include "store/util/date.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

static const char claimed_domain[] = "fedcat.event.1", inherited_domain[] = "fedcat.inherit.1";

/* Whether a saved position (follow_position.h) in the folder names the feed. */
static bool has_position(const char *folder, const char *feed_digits)
{
    DIR *directory = opendir(folder);
    bool found = false;
    for (const struct dirent *file; directory && !found && (file = readdir(directory));) {
        struct fc_buf text = {};
        char *path = fc_path_join(folder, file->d_name);
        found = path && fc_span_ends(fc_span_str(path), ".json") &&
                fc_file_read(path, SIZE_MAX / 2, &text) == FC_OK &&
                fc_span_contains(fc_buf_span(&text), feed_digits);
        fc_buf_finish(&text);
        free(path);
    }
    if (directory)
        closedir(directory);
    return found;
}

static enum fc_err collect_key(void *keys, const struct fc_message_entry *message)
{
    return fc_harvest_keys_add(keys, &message->entry.key_hash);
}

static enum fc_err list_inherited(const struct fc_publisher *publisher, struct fc_buf *hashes)
{
    struct fc_harvest_keys keys = {};
    struct fc_buf content = {};
    enum fc_err err = fc_held_entries(publisher, collect_key, &keys);
    if (err == FC_E_MISSING) /* nothing was published yet */
        err = FC_OK;
    for (size_t i = 0; i < keys.count && err == FC_OK; i++) {
        fc_buf_clear(&content);
        err = fc_held_content(publisher, &keys.list[i], &content);
        if (err == FC_OK) {
            const struct fc_hash hash = fc_hash(inherited_domain, fc_buf_span(&content));
            fc_buf_append(hashes, hash.b, sizeof hash.b);
        } else if (err == FC_E_MISSING || err == FC_E_WITHHELD) {
            err = FC_OK;
        }
    }
    fc_buf_finish(&content);
    free(keys.list);
    return err == FC_OK ? fc_buf_check(hashes) : err;
}

static enum fc_err create_file(const struct fc_publisher *publisher, const char *folder,
                               const char *feed_digits, const char *path)
{
    struct fc_buf hashes = {};
    enum fc_err err = FC_OK;
    if (mkdir(folder, 0700) != 0 && errno != EEXIST)
        return fc_file_error(errno);
    if (has_position(folder, feed_digits))
        err = list_inherited(publisher, &hashes);
    if (err == FC_OK)
        err = fc_file_write(path, fc_buf_span(&hashes), 0600, true);
    fc_buf_finish(&hashes);
    return err == FC_E_KNOWN ? FC_OK : err; /* another follower has just created it */
}

enum fc_err fc_followed_init(struct fc_followed *followed, const struct fc_publisher *publisher)
{
    char digits[2 * sizeof publisher->participant.b + 1], name[sizeof digits + 16];
    fc_hex(publisher->participant.b, sizeof publisher->participant.b, digits);
    (void)snprintf(name, sizeof name, "%s.documents", digits);
    char *folder = fc_home_path(publisher->home, "follow");
    char *path = folder ? fc_path_join(folder, name) : nullptr;
    enum fc_err err = path ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK && access(path, F_OK) != 0)
        err = create_file(publisher, folder, digits, path);
    if (err == FC_OK && (followed->fd = open(path, O_WRONLY | O_APPEND | O_CLOEXEC)) < 0)
        err = fc_file_error(errno);
    free(folder);
    if (err == FC_OK)
        followed->path = path;
    else
        free(path);
    return err;
}

void fc_followed_finish(struct fc_followed *followed)
{
    if (followed->path)
        close(followed->fd);
    free(followed->path);
    followed->path = nullptr;
}

/* An append that failed halfway shifts the later hashes, so every offset is tried. */
static bool is_listed(const struct fc_buf *hashes, const char *domain, struct fc_span document)
{
    const struct fc_hash hash = fc_hash(domain, document);
    return hashes->len > 0 && memmem(hashes->data, hashes->len, hash.b, sizeof hash.b);
}

/* Returns the latest of the times at which a document says that it was issued, modified or became
 * valid, or 0. */
static int64_t dated_ms(struct fc_span bytes)
{
    struct fc_document document = {};
    int64_t latest_ms = 0;
    if (fc_document_read(bytes, &document, nullptr) == FC_OK) {
        const char *const texts[] = {document.about.issued, document.about.modified,
                                     document.about.valid_from};
        for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
            struct fc_date date;
            if (texts[i] && fc_date_parse(fc_span_str(texts[i]), FC_DATE_ISO8601, &date) &&
                fc_date_ms(&date) > latest_ms)
                latest_ms = fc_date_ms(&date);
        }
    }
    fc_document_finish(&document);
    return latest_ms;
}

static enum fc_err check_replacement(const struct fc_followed *followed, struct fc_span existing,
                                     struct fc_span document, bool *is_allowed)
{
    struct fc_buf hashes = {};
    const enum fc_err err = fc_file_read(followed->path, SIZE_MAX / 2, &hashes);
    *is_allowed = is_listed(&hashes, claimed_domain, existing) ||
                  (is_listed(&hashes, inherited_domain, existing) &&
                   dated_ms(document) >= dated_ms(existing));
    fc_buf_finish(&hashes);
    return err;
}

enum fc_err fc_followed_claim(struct fc_followed *followed, const struct fc_publisher *publisher,
                              const struct fc_hash *key_hash, struct fc_span document,
                              bool *is_claimed)
{
    struct fc_buf existing = {};
    enum fc_err err = fc_held_content(publisher, key_hash, &existing);
    /* Claiming an equal entry lets a follower go on after its files were lost, as in a restore. */
    *is_claimed =
        err == FC_E_MISSING || (err == FC_OK && fc_span_eq(fc_buf_span(&existing), document));
    if (err == FC_OK && !*is_claimed)
        err = check_replacement(followed, fc_buf_span(&existing), document, is_claimed);
    else if (err == FC_E_MISSING || err == FC_E_WITHHELD)
        err = FC_OK;
    fc_buf_finish(&existing);
    if (err != FC_OK || !*is_claimed)
        return err;
    const struct fc_hash hash = fc_hash(claimed_domain, document);
    return fc_file_write_all(followed->fd, fc_span(hash.b, sizeof hash.b));
}

enum fc_err fc_followed_sync(const struct fc_followed *followed)
{
    return fdatasync(followed->fd) == 0 ? FC_OK : fc_file_error(errno);
}
