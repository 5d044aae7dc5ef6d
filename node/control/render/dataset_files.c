#include "node/control/render/dataset_files.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "store/core/record/part.h"
#include "store/util/sorted.h"

enum { PARTS_PER_PAGE = 4 }; /* limits the work of one request */

char *fc_files_cursor(struct fc_files_position position, char out[FC_FILES_CURSOR_BYTES])
{
    snprintf(out, FC_FILES_CURSOR_BYTES, "%" PRIu32 ".%" PRIu32, position.part, position.index);
    return out;
}

static bool read_number(struct fc_span digits, uint32_t *out)
{
    uint64_t value = 0;
    bool valid = digits.len <= 9 && fc_span_uint(digits, UINT32_MAX, &value);
    *out = (uint32_t)value;
    return valid;
}

bool fc_files_cursor_parse(struct fc_span text, struct fc_files_position *out)
{
    return read_number(fc_span_take(&text, '.'), &out->part) && read_number(text, &out->index);
}

bool fc_files_is_link(const char *url)
{
    static const char *const schemes[] = {"https://", "http://", "ftp://"};
    for (const char *at = url; at && *at; at++)
        if ((unsigned char)*at < ' ' || *at == 0x7f)
            return false;
    for (size_t i = 0; url && i < sizeof schemes / sizeof schemes[0]; i++)
        if (strncasecmp(url, schemes[i], strlen(schemes[i])) == 0)
            return url[strlen(schemes[i])] != '\0';
    return false;
}

static const char *first_link(struct fc_desc_strings urls)
{
    for (uint32_t i = 0; i < urls.count; i++)
        if (fc_files_is_link(urls.items[i]))
            return urls.items[i];
    return nullptr;
}

const char *fc_files_url(const struct fc_desc_distribution *file, bool *is_download)
{
    const char *url = first_link(file->download_urls);
    *is_download = url != nullptr;
    if (!url)
        url = first_link(file->access_urls);
    if (url || !fc_files_is_link(file->iri))
        return url;
    *is_download = !file->service;
    return file->iri;
}

enum fc_err fc_files_read_stored(void *ctx, const struct fc_hash *key_hash, struct fc_buf *out)
{
    const struct fc_files_feed *feed = ctx;
    return fc_replica_content(feed->replica, feed->participant, key_hash, out);
}

/* -- listing ----------------------------------------------------------------------------------- */

struct listing {
    struct fc_files *files;
    void (*each)(void *ctx, const struct fc_desc_distribution *file);
    void *ctx;
    size_t listed;
};

/* Lists the files of the current part, and moves on to the next part unless the limit is
 * reached. */
static void list_distributions(struct listing *listing, const struct fc_description *about)
{
    struct fc_files *files = listing->files;
    for (; files->at.index < about->distribution_count; files->at.index++) {
        struct fc_desc_distribution file = about->distributions[files->at.index];
        if (files->limit > 0 && listing->listed == files->limit) {
            files->more = true;
            return;
        }
        if (file.licenses.count == 0)
            file.licenses = files->about->own_licenses;
        listing->each(listing->ctx, &file);
        listing->listed++;
    }
    files->at = (struct fc_files_position){.part = files->at.part + 1};
}

static enum fc_err list_part(struct listing *listing, struct fc_span key)
{
    struct fc_files *files = listing->files;
    const struct fc_hash key_hash = fc_key_hash(key);
    struct fc_buf content = {};
    struct fc_document part = {};
    /* Describe the part with the main entry's supplement: the statements of the entries that it
     * links to. */
    const struct fc_document_extras links = {.supplement = files->extras.supplement};
    enum fc_err err = files->read(files->ctx, &key_hash, &content);
    if (err == FC_OK)
        err = fc_document_describe_with(fc_buf_span(&content), &links, &part);
    if (err == FC_OK) {
        list_distributions(listing, &part.about);
        fc_document_finish(&part);
    } else if (err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_JSON ||
               err == FC_E_SUBJECT || err == FC_E_BOUND) {
        /* Skip a part that is absent, taken down or not a readable description. */
        files->missing++;
        files->at = (struct fc_files_position){.part = files->at.part + 1};
        err = FC_OK;
    }
    fc_buf_finish(&content);
    return err;
}

/* Appends the span itself, not its bytes: the buffer serves as an array of struct fc_span. */
static enum fc_err add_key(void *ctx, struct fc_span key)
{
    fc_buf_append(ctx, &key, sizeof key);
    return fc_buf_check(ctx);
}

enum fc_err fc_files_list(struct fc_files *files,
                          void (*each)(void *ctx, const struct fc_desc_distribution *file),
                          void *ctx)
{
    struct listing listing = {files, each, ctx, 0};
    struct fc_buf part_keys = {};
    files->more = false;
    files->missing = 0;
    if (files->at.part == 0)
        list_distributions(&listing, files->about);

    /* Parts are numbered from 1, in the sorted order of their keys. */
    enum fc_err err = fc_part_each_reference(files->key, files->content, add_key, &part_keys);
    struct fc_span *keys = (struct fc_span *)(void *)part_keys.data;
    size_t count = fc_sort_unique(keys, part_keys.len / sizeof *keys, sizeof(struct fc_span),
                                  fc_compare_spans);

    /* List one part after another; list_part advances `files->at`. Stop early, with `more` set, if
     * there is no way to read parts or this page has read enough of them. */
    for (unsigned parts = 0; err == FC_OK && !files->more && files->at.part <= count; parts++) {
        files->more = !files->read || (files->limit > 0 && parts == PARTS_PER_PAGE);
        if (!files->more)
            err = list_part(&listing, keys[files->at.part - 1]);
    }
    fc_buf_finish(&part_keys);
    return err;
}
