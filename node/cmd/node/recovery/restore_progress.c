/* Restore progress: HOME/restoring names the backup of an unfinished restore, so that a repeated
 * command continues only that one. */
#include "node/cmd/node/recovery/internal.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/state/home/restored.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

enum { CHUNK_BYTES = 64 * 1024, LINE_BYTES = 80 };
static const char file_name[] = FC_RESTORING_FILE;

enum fc_err fc_restoring_hash_backup(const char *backup, struct fc_hash *id)
{
    uint8_t block[sizeof id->b + CHUNK_BYTES]; /* the hash so far, then the next chunk */
    char *path = fc_path_join(backup, "store/data.mdb");
    FILE *file = path ? fopen(path, "rbe") : nullptr;
    enum fc_err err = file ? FC_OK : fc_file_error(errno);
    free(path);
    *id = (struct fc_hash){{0}};
    if (!file)
        return err;
    for (size_t bytes_read = CHUNK_BYTES; bytes_read == CHUNK_BYTES;) {
        bytes_read = fread(block + sizeof id->b, 1, CHUNK_BYTES, file);
        memcpy(block, id->b, sizeof id->b);
        *id = fc_hash("fedcat.backup.1", fc_span(block, sizeof id->b + bytes_read));
    }
    err = ferror(file) ? FC_E_IO : FC_OK;
    (void)fclose(file);
    return err;
}

/* Formats the file's only line: the backup's id, with a suffix if the restore is "guided", which
 * means that it also replaces the keys. */
static struct fc_span format_line(const struct fc_hash *id, bool guided, char line[LINE_BYTES])
{
    (void)snprintf(line, LINE_BYTES, "%s%s\n", fc_hex_of(id), guided ? FC_RESTORING_KEYS : "");
    return fc_span_str(line);
}

enum fc_err fc_restoring_begin(const struct fc_home *home, const struct fc_hash *id, bool guided)
{
    char line[LINE_BYTES];
    return fc_home_write(home, file_name, format_line(id, guided, line), 0600);
}

bool fc_restoring_is_unfinished(const struct fc_home *home, const struct fc_hash *id)
{
    struct fc_buf text = {};
    char line[LINE_BYTES];
    /* A guided restore is unfinished for as long as its line exists. Any other restore leaves its
     * line behind, and is unfinished only until the node has caught up with its peers. */
    bool unfinished = fc_home_read(home, file_name, LINE_BYTES, &text) == FC_OK &&
                      (fc_span_eq(fc_buf_span(&text), format_line(id, true, line)) ||
                       (fc_span_eq(fc_buf_span(&text), format_line(id, false, line)) &&
                        fc_restored_pending(home)));
    fc_buf_finish(&text);
    return unfinished;
}

enum fc_err fc_restoring_end(const struct fc_home *home)
{
    return fc_home_remove(home, file_name);
}
