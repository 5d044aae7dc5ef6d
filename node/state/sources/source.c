#include "node/state/sources/source.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/state/home/state_file.h"
#include "store/util/json/members.h"
#include "store/util/list.h"
#include "store/util/os/file.h"
#include "store/util/url.h"

enum {
    FILE_BYTES_MAX = 64 * 1024,
    RETRY_MS = 5 * 60 * 1000, /* after the first failure; doubles with each further one */
    BACKOFF_DOUBLINGS = 20,
    LONGEST_RETRY_MS = 24 * 60 * 60 * 1000,
};

static const char *const outcome_names[] = {
#define END_NAME(id, name) name,
    FC_SOURCE_OUTCOME_TABLE(END_NAME)
#undef END_NAME
};

const char *fc_source_outcome_name(enum fc_source_outcome end)
{
    return outcome_names[end];
}

static enum fc_source_outcome parse_outcome(const char *name)
{
    for (size_t i = 0; name && i < sizeof outcome_names / sizeof outcome_names[0]; i++)
        if (strcmp(name, outcome_names[i]) == 0)
            return (enum fc_source_outcome)i;
    return FC_SOURCE_NEVER;
}

bool fc_source_has_credential(const struct fc_source *source)
{
    return source->token_file[0] || source->login[0] || source->url_key[0] ||
           fc_token_supply_is_set(&source->token);
}

bool fc_source_url_has_credential(const char *url)
{
    return fc_url_credentials_find(url).data || fc_url_has_key(url);
}

enum fc_err fc_source_extract_credential(struct fc_source *source, char *url)
{
    fc_url_key_extract(url, source->url_key);
    return fc_url_credentials_extract(url, source->login);
}

const char *fc_source_exposed_key(const struct fc_source *source, char out[FC_URL_BYTES])
{
    char url[sizeof source->exposure.url];
    memcpy(url, source->exposure.url, sizeof url);
    out[0] = '\0';
    fc_url_key_extract(url, out);
    return out;
}

const char *fc_source_group(const struct fc_source *source)
{
    bool uses_group =
        source->access == FC_SOURCE_FILTERED || source->access == FC_SOURCE_RESTRICTED;
    return uses_group && source->group[0] ? source->group : nullptr;
}

bool fc_source_publishes_all(const struct fc_source *source)
{
    return source->access == FC_SOURCE_PUBLIC || source->access == FC_SOURCE_UNCONFIRMED;
}

bool fc_source_is_listed(const struct fc_source *source)
{
    return !source->provider_added && source->access != FC_SOURCE_RESTRICTED;
}

void fc_source_pause(struct fc_source *source)
{
    /* The operator's pause replaces one by a restore that would have ended by itself. */
    if (source->restored.resumes_itself)
        source->restored.pause_reason[0] = '\0';
    source->restored.resumes_itself = false;
    source->paused = true;
}

static void end_restore_pause(struct fc_source *source)
{
    source->paused = source->restored.resumes_itself = false;
    source->restored.pause_reason[0] = '\0';
}

void fc_source_resume(struct fc_source *source)
{
    if (source->restored.pause_reason[0])
        source->restored.accepted_risks |= source->restored.named_risks;
    end_restore_pause(source);
}

void fc_source_confirm_audience(struct fc_source *source, bool is_public)
{
    if (!source->restored.needs_check)
        return;
    /* The operator's statement replaces any earlier one about who may read the source. So of the
     * accepted risks, keep only FC_RISK_DELETED, which is about something else. */
    source->restored.accepted_risks &= FC_RISK_DELETED;
    source->restored.accepted_risks |= is_public ? FC_RISK_DISCLOSURE : FC_RISK_OTHER_GROUP;
    if (source->restored.pause_reason[0])
        end_restore_pause(source);
}

char *fc_source_path(const struct fc_home *home, const char *name, const char *file)
{
    char *path;
    return asprintf(&path, "%s/sources/%s/%s", home->path, name, file) < 0 ? nullptr : path;
}

/* -- files ------------------------------------------------------------------------------------- */

/* Returns FC_OK with `*value` NULL if the file does not exist. */
static enum fc_err read_json(const struct fc_home *home, const char *name, const char *file,
                             struct fc_json_value **value)
{
    enum fc_err err = fc_state_file_load(fc_source_path(home, name, file), FILE_BYTES_MAX, value);
    if (err == FC_E_JSON || err == FC_E_BOUND)
        return FC_E_FORMAT;
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Copies a string member. If it is missing or too long, makes `out` empty and returns false. */
static bool get_text(const struct fc_json_value *value, const char *key, char *out, size_t size)
{
    const char *text = fc_json_get_text(value, key);
    bool fits = text && strlen(text) < size;
    snprintf(out, size, "%s", fits ? text : "");
    return fits;
}

static enum fc_err make_folder(const struct fc_home *home, const char *name, bool is_new)
{
    char *parent = fc_home_path(home, "sources"), *folder = fc_source_path(home, name, "");
    enum fc_err err = parent && folder ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK && mkdir(parent, 0700) != 0 && errno != EEXIST)
        err = fc_file_error(errno);
    if (err == FC_OK && mkdir(folder, 0700) != 0 && (is_new || errno != EEXIST))
        err = fc_file_error(errno);
    free(parent);
    free(folder);
    return err;
}

static enum fc_err count_sources(const struct fc_home *home, size_t *count)
{
    struct fc_source *list;
    enum fc_err err = fc_source_list(home, &list, count);
    free(list);
    return err;
}

/* A source with a group is stored with this kind, and its real kind in the member "restricted". */
static const char restricted_kind[] = "restricted";

static void write_kind(struct fc_json *json, const struct fc_source *source)
{
    fc_json_text(json, "kind", source->group[0] ? restricted_kind : source->kind);
    if (!source->group[0])
        return;
    fc_json_object(json, "restricted");
    fc_json_text(json, "kind", source->kind);
    fc_json_text(json, "group", source->group);
    fc_json_bool(json, "only_private", source->access != FC_SOURCE_RESTRICTED);
    fc_json_end(json);
}

/* Reads the member "restricted" that write_kind wrote. "only_private" means that only the
 * non-public records go to the group. If the group's name is unreadable, the kind stays
 * "restricted", which no harvester has, so the source is not harvested. */
static void read_group(const struct fc_json_value *value, struct fc_source *source)
{
    const struct fc_json_value *restricted = fc_json_get(value, "restricted");
    if (strcmp(source->kind, restricted_kind) != 0)
        return;
    if (!fc_json_as_bool(fc_json_get(restricted, "only_private")))
        source->access = FC_SOURCE_RESTRICTED;
    if (get_text(restricted, "group", source->group, sizeof source->group) && source->group[0])
        (void)get_text(restricted, "kind", source->kind, sizeof source->kind);
}

static void write_restored(struct fc_json *json, const struct fc_source_restored *restored)
{
    if (!restored->needs_check)
        return;
    fc_json_object(json, "restored");
    fc_json_bool(json, "resumes_itself", restored->resumes_itself);
    fc_json_uint(json, "named", restored->named_risks);
    fc_json_uint(json, "accepted", restored->accepted_risks);
    fc_json_uint(json, "version", restored->version);
    fc_json_text(json, "pause_reason", restored->pause_reason);
    fc_json_end(json);
}

static void read_restored(const struct fc_json_value *value, struct fc_source_restored *restored)
{
    restored->needs_check = value != nullptr;
    restored->resumes_itself = fc_json_as_bool(fc_json_get(value, "resumes_itself"));
    restored->named_risks = (unsigned)(fc_json_uint_of(value, "named") & FC_RISKS_ALL);
    restored->accepted_risks = (unsigned)(fc_json_uint_of(value, "accepted") & FC_RISKS_ALL);
    restored->version = fc_json_uint_of(value, "version");
    (void)get_text(value, "pause_reason", restored->pause_reason, sizeof restored->pause_reason);
}

enum fc_err fc_source_write(const struct fc_home *home, const struct fc_source *source, bool is_new)
{
    size_t count = 0;
    if (!fc_home_name_fits(source->name) || !source->url[0])
        return FC_E_ARG;
    enum fc_err err = FC_OK;
    if (is_new)
        err = count_sources(home, &count);
    if (err == FC_OK && count >= FC_SOURCES_MAX)
        err = FC_E_BOUND;
    if (err == FC_OK)
        err = make_folder(home, source->name, is_new);
    if (err != FC_OK)
        return err;

    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "url", source->url);
    fc_json_text(json, "catalogue", source->catalogue);
    write_kind(json, source);
    fc_json_text(json, "as", source->as);
    fc_json_uint(json, "every_ms", source->every_ms);
    fc_json_bool(json, "paused", source->paused);
    fc_json_bool(json, "any_address", source->any_address);
    fc_json_bool(json, "provider_added", source->provider_added);
    fc_json_bool(json, "publishes_marked_rows", source->publishes_marked_rows);
    fc_json_text(json, "private_token_file", source->token_file);
    fc_json_text(json, "login", source->login);
    fc_json_text(json, "url_key", source->url_key);
    fc_json_text(json, "exposed_url", source->exposure.url);
    fc_json_bool(json, "exposed_in_entries", source->exposure.is_in_entries);
    fc_token_supply_write(json, &source->token);
    fc_json_bool(json, "public", source->access == FC_SOURCE_PUBLIC);
    fc_json_bool(json, "unconfirmed", source->access == FC_SOURCE_UNCONFIRMED);
    write_restored(json, &source->restored);
    fc_json_end(json);
    return fc_state_file_save(fc_source_path(home, source->name, "source.json"), json, 0600);
}

/* Settings without "url_key" are from release 0.7 or earlier, and have the key in their URLs.
 * Returns whether such a release has harvested with a key. */
static bool read_url_key(const struct fc_json_value *value, struct fc_source *source)
{
    struct fc_source_exposure *exposure = &source->exposure;
    (void)get_text(value, "exposed_url", exposure->url, sizeof exposure->url);
    exposure->is_in_entries = fc_json_as_bool(fc_json_get(value, "exposed_in_entries"));
    if (get_text(value, "url_key", source->url_key, sizeof source->url_key) ||
        !fc_url_has_key(source->url))
        return false;

    /* The search for the catalogue may have led to a URL without the key. */
    const bool was_used = fc_url_has_key(source->catalogue);
    memcpy(exposure->url, was_used ? source->catalogue : source->url, sizeof exposure->url);
    fc_url_credentials_remove(exposure->url);
    exposure->is_in_entries = true;
    fc_url_key_extract(source->url, source->url_key);
    fc_url_key_extract(source->catalogue, source->url_key);
    return was_used;
}

/* Reads the credential, and derives the access mode from it. */
static void read_credential(const struct fc_json_value *value, struct fc_source *source)
{
    (void)get_text(value, "login", source->login, sizeof source->login);
    (void)get_text(value, "token_file", source->token_file, sizeof source->token_file);
    /* Releases without --public stored credentials in these two places, and published all that they
     * gave access to. */
    bool has_legacy_credential =
        source->token_file[0] || fc_url_credentials_find(source->catalogue).data;
    if (!source->token_file[0])
        (void)get_text(value, "private_token_file", source->token_file, sizeof source->token_file);
    fc_token_supply_read(value, &source->token);
    const bool has_other_credential = fc_source_has_credential(source);
    has_legacy_credential |= read_url_key(value, source) && !has_other_credential;
    has_legacy_credential |= fc_json_as_bool(fc_json_get(value, "unconfirmed"));

    if (!has_legacy_credential && !fc_source_has_credential(source))
        source->access = FC_SOURCE_ANONYMOUS;
    else if (fc_json_as_bool(fc_json_get(value, "public")))
        source->access = FC_SOURCE_PUBLIC;
    else
        source->access = has_legacy_credential ? FC_SOURCE_UNCONFIRMED : FC_SOURCE_FILTERED;
}

static enum fc_err read_configuration(const struct fc_home *home, struct fc_source *source)
{
    struct fc_json_value *value;
    enum fc_err err = read_json(home, source->name, "source.json", &value);
    if (err == FC_OK && !value)
        err = FC_E_MISSING;
    if (err == FC_OK && !get_text(value, "url", source->url, sizeof source->url))
        err = FC_E_FORMAT;
    if (!get_text(value, "catalogue", source->catalogue, sizeof source->catalogue))
        memcpy(source->catalogue, source->url, sizeof source->catalogue);
    (void)get_text(value, "kind", source->kind, sizeof source->kind);
    read_credential(value, source);
    read_group(value, source);
    read_restored(fc_json_get(value, "restored"), &source->restored);
    (void)get_text(value, "as", source->as, sizeof source->as);
    source->every_ms = fc_json_uint_of(value, "every_ms");
    source->paused = fc_json_as_bool(fc_json_get(value, "paused"));
    source->any_address = fc_json_as_bool(fc_json_get(value, "any_address"));
    source->publishes_marked_rows = fc_json_as_bool(fc_json_get(value, "publishes_marked_rows"));
    source->provider_added = fc_json_as_bool(fc_json_get(value, "provider_added"));
    if (source->every_ms < FC_SOURCE_EVERY_MS_MIN)
        source->every_ms = FC_SOURCE_EVERY_MS;
    fc_json_free(value);
    return err;
}

enum fc_err fc_source_write_state(const struct fc_home *home, const struct fc_source *source)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_uint(json, "started_ms", source->started_ms);
    fc_json_uint(json, "ended_ms", source->ended_ms);
    fc_json_uint(json, "good_ms", source->last_good_ms);
    fc_json_uint(json, "next_ms", source->next_ms);
    fc_json_uint(json, "feed_version", source->feed_version);
    fc_json_uint(json, "failures", source->failures);
    fc_json_text(json, "end", fc_source_outcome_name(source->outcome));
    fc_json_text(json, "text", source->text);
#define PUT_COUNT(id, name) fc_json_uint(json, name, source->counts.id);
    FC_SOURCE_COUNT_TABLE(PUT_COUNT)
#undef PUT_COUNT
    fc_json_end(json);
    return fc_state_file_save(fc_source_path(home, source->name, "state.json"), json, 0600);
}

static enum fc_err read_state(const struct fc_home *home, struct fc_source *source)
{
    struct fc_json_value *value;
    enum fc_err err = read_json(home, source->name, "state.json", &value);
    source->started_ms = fc_json_uint_of(value, "started_ms");
    source->ended_ms = fc_json_uint_of(value, "ended_ms");
    source->last_good_ms = fc_json_uint_of(value, "good_ms");
    source->next_ms = fc_json_uint_of(value, "next_ms");
    source->feed_version = fc_json_uint_of(value, "feed_version");
    source->failures = fc_json_uint_of(value, "failures");
    char exposed_key[FC_URL_BYTES];
    (void)get_text(value, "text", source->text, sizeof source->text);
    fc_url_key_scrub_text(fc_source_exposed_key(source, exposed_key), source->text);
    source->outcome = parse_outcome(fc_json_get_text(value, "end"));
#define GET_COUNT(id, name) source->counts.id = fc_json_uint_of(value, name);
    FC_SOURCE_COUNT_TABLE(GET_COUNT)
#undef GET_COUNT
    fc_json_free(value);
    return err == FC_E_FORMAT ? FC_OK : err; /* a damaged state only causes a full harvest */
}

/* A harvest holds flock() on its lock file, but others cannot test that lock without taking it. So
 * the harvest also takes an open file description lock, which they can test. */
void fc_source_mark_harvesting(int fd)
{
    struct flock mark = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    /* if this fails, the harvest merely shows as interrupted */
    (void)fcntl(fd, F_OFD_SETLK, &mark);
}

/* Takes no lock, so it never keeps a harvest from starting. */
static bool is_being_harvested(const char *path)
{
    struct flock mark = {.l_type = F_RDLCK, .l_whence = SEEK_SET};
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return false;
    bool marked = fcntl(fd, F_OFD_GETLK, &mark) == 0 && mark.l_type != F_UNLCK;
    close(fd);
    return marked;
}

/* Reads state.json, and finds out whether a harvest is running. A harvest counts itself as a
 * failure when it starts, so that a crash is on record. If the file shows a start without an end,
 * the harvest has either crashed or is still running, and its lock file tells which. For a running
 * harvest, the provisional failure is subtracted again. */
static enum fc_err read_current_state(const struct fc_home *home, struct fc_source *source)
{
    enum fc_err err = read_state(home, source);
    if (err != FC_OK || source->started_ms <= source->ended_ms)
        return err;

    char *path = fc_source_path(home, source->name, "lock");
    if (!path)
        return FC_E_NOMEM;
    source->is_harvesting = is_being_harvested(path);
    free(path);
    if (!source->is_harvesting)
        return read_state(home, source); /* it may have ended a moment ago */
    if (source->failures > 0)
        source->failures--;
    return FC_OK;
}

/* -- lists ------------------------------------------------------------------------------------- */

static enum fc_err load_source(const struct fc_home *home, const char *name,
                               struct fc_source *source)
{
    *source = (struct fc_source){.paused = false};
    if (!fc_home_name_fits(name))
        return FC_E_MISSING;
    snprintf(source->name, sizeof source->name, "%s", name);
    enum fc_err err = read_configuration(home, source);
    if (err != FC_OK)
        return err;
    return read_current_state(home, source);
}

enum fc_err fc_source_list(const struct fc_home *home, struct fc_source **sources, size_t *count)
{
    struct fc_directory folders;
    struct fc_source *list = nullptr;
    enum fc_err err = fc_home_list(home, "sources", "*", &folders);
    *count = 0;
    for (size_t i = 0, cap = 0; i < folders.count && err == FC_OK; i++) {
        if (!fc_list_room(list, *count, cap)) {
            err = FC_E_NOMEM;
            break;
        }
        const enum fc_err load_err = load_source(home, folders.entries[i].name, &list[*count]);
        if (load_err == FC_OK)
            (*count)++;
        else if (load_err == FC_E_NOMEM)
            err = load_err;
    }
    fc_directory_finish(&folders);
    if (err != FC_OK) {
        free(list);
        list = nullptr;
        *count = 0;
    }
    *sources = list;
    return err;
}

const char *fc_source_display_url(const char *url, char out[FC_SOURCE_URL_BYTES_MAX + 1])
{
    char key[FC_URL_BYTES];
    snprintf(out, FC_SOURCE_URL_BYTES_MAX + 1, "%s", url);
    fc_url_credentials_remove(out);
    fc_url_key_extract(out, key);
    return out;
}

static bool is_same_url(const char *a, const char *b)
{
    char left[FC_SOURCE_URL_BYTES_MAX + 1], right[FC_SOURCE_URL_BYTES_MAX + 1];
    return strlen(b) < sizeof right &&
           strcmp(fc_source_display_url(a, left), fc_source_display_url(b, right)) == 0;
}

enum fc_err fc_source_find(const struct fc_home *home, const char *text, struct fc_source *source)
{
    struct fc_source *list;
    size_t count;
    enum fc_err err = load_source(home, text, source);
    if (err != FC_E_MISSING)
        return err;

    err = fc_source_list(home, &list, &count);
    if (err != FC_OK)
        return err;
    err = FC_E_MISSING;
    for (size_t i = 0; i < count && err != FC_OK; i++)
        if (is_same_url(list[i].url, text) || is_same_url(list[i].catalogue, text)) {
            *source = list[i];
            err = FC_OK;
        }
    free(list);
    return err;
}

/* Deletes a folder's files. Subfolders, for which unlink gives EISDIR or EPERM, are skipped. */
static enum fc_err empty_folder(const char *path)
{
    struct fc_directory files;
    enum fc_err err = fc_directory_list(path, "*", &files);
    if (err == FC_E_MISSING)
        err = FC_OK;
    for (size_t i = 0; i < files.count && err == FC_OK; i++)
        if (unlink(files.entries[i].path) != 0 && errno != EISDIR && errno != EPERM)
            err = fc_file_error(errno);
    fc_directory_finish(&files);
    return err;
}

enum fc_err fc_source_remove(const struct fc_home *home, const char *name)
{
    char *folder = fc_source_path(home, name, ""), *pages = fc_source_path(home, name, "pages");
    enum fc_err err = folder && pages ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK && access(folder, F_OK) != 0)
        err = FC_E_MISSING;
    if (err == FC_OK)
        err = empty_folder(pages);
    if (err == FC_OK && rmdir(pages) != 0 && errno != ENOENT)
        err = fc_file_error(errno);
    if (err == FC_OK)
        err = empty_folder(folder);
    if (err == FC_OK && rmdir(folder) != 0)
        err = fc_file_error(errno);
    free(folder);
    free(pages);
    return err;
}

/* -- names and times --------------------------------------------------------------------------- */

enum fc_err fc_source_choose_name(const struct fc_home *home, const char *url,
                                  char name[FC_HOME_NAME_BYTES_MAX + 1])
{
    enum { SUFFIX_BYTES = 6 }; /* for "-10000" */
    char base[FC_HOME_NAME_BYTES_MAX + 1 - SUFFIX_BYTES] = "";
    struct fc_span host = fc_url_split_typed(url).host;
    struct fc_source existing;
    size_t len = 0;

    /* Take those characters of the host that keep the name valid. */
    for (size_t i = 0; i < host.len && len < sizeof base - 1; i++) {
        char byte = (char)host.data[i];
        base[len] = byte;
        base[len + 1] = 0;
        if (fc_home_name_fits(base))
            len++;
        else
            base[len] = 0;
    }
    if (len == 0)
        strcpy(base, "source");

    enum fc_err err = FC_OK;
    for (unsigned i = 1; i <= FC_SOURCES_MAX && err == FC_OK; i++) {
        snprintf(name, FC_HOME_NAME_BYTES_MAX + 1, i == 1 ? "%s" : "%s-%u", base, i);
        err = load_source(home, name, &existing);
    }
    if (err == FC_OK) /* every name is taken */
        return FC_E_BOUND;
    return err == FC_E_MISSING ? FC_OK : err;
}

uint64_t fc_source_next_ms(const struct fc_source *source, uint64_t now_ms, uint64_t retry_ms)
{
    uint64_t wait_ms = source->every_ms;
    /* The first retry comes after RETRY_MS, or the usual interval if that is shorter. Later ones
     * double from RETRY_MS, up to a day or the usual interval, whichever is longer. */
    if (source->failures > 0) {
        uint64_t doublings = source->failures - 1;
        if (doublings > BACKOFF_DOUBLINGS)
            doublings = BACKOFF_DOUBLINGS;
        uint64_t longest_ms =
            source->every_ms > LONGEST_RETRY_MS ? source->every_ms : LONGEST_RETRY_MS;
        wait_ms = (uint64_t)RETRY_MS << doublings;
        if (doublings == 0 && wait_ms > source->every_ms)
            wait_ms = source->every_ms;
        if (wait_ms > longest_ms)
            wait_ms = longest_ms;
    }
    if (retry_ms > LONGEST_RETRY_MS)
        retry_ms = LONGEST_RETRY_MS;
    return now_ms + (retry_ms > wait_ms ? retry_ms : wait_ms);
}
