/* struct fc_spill_text (spill.h): a growable text buffer in spill memory. */
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/util/os/file.h"
#include "store/util/os/resident_budget.h"
#include "store/util/os/spill.h"

static enum fc_err reserve(struct fc_spill_text *text, size_t bytes)
{
    if (text->cap - text->len >= bytes)
        return FC_OK;
    size_t cap = text->len + bytes > 2 * text->cap ? text->len + bytes : 2 * text->cap;
    uint8_t *grown = fc_spill_grow(text->bytes, text->cap, cap);
    if (!grown)
        return FC_E_NOMEM;
    text->bytes = grown;
    text->cap = cap;
    return FC_OK;
}

enum fc_err fc_spill_text_add(struct fc_spill_text *text, struct fc_span bytes)
{
    enum fc_err err = reserve(text, bytes.len);
    if (err == FC_OK && bytes.len > 0) {
        memcpy(text->bytes + text->len, bytes.data, bytes.len);
        text->len += bytes.len;
    }
    return err;
}

/* Returns the number of bytes left in a stream, or 0 if it is not a regular file. */
static size_t remaining_bytes(FILE *in)
{
    struct stat status;
    off_t at = ftello(in);
    bool is_file = at >= 0 && fstat(fileno(in), &status) == 0 && S_ISREG(status.st_mode);
    return is_file && status.st_size > at ? (size_t)(status.st_size - at) : 0;
}

enum fc_err fc_spill_text_read(struct fc_spill_text *text, FILE *in)
{
    enum { STEP_BYTES = 256 * 1024 };
    /* the extra byte lets the first read detect the end */
    enum fc_err err = reserve(text, remaining_bytes(in) + 1);
    while (err == FC_OK && !feof(in)) {
        if (text->cap == text->len)
            err = reserve(text, STEP_BYTES);
        if (err == FC_OK)
            text->len += fread(text->bytes + text->len, 1, text->cap - text->len, in);
        if (ferror(in))
            err = FC_E_IO;
    }
    return err;
}

enum fc_err fc_spill_text_load(struct fc_spill_text *text, const char *path)
{
    bool is_stdin = strcmp(path, "-") == 0;
    FILE *in = is_stdin ? stdin : fopen(path, "re");
    if (!in)
        return fc_file_error(errno);
    enum fc_err err = fc_spill_text_read(text, in);
    int saved_errno = errno;
    if (!is_stdin)
        (void)fclose(in);
    errno = saved_errno;
    return err;
}

enum fc_err fc_spill_text_map(struct fc_spill_text *text, const char *path)
{
    struct stat status;
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return fc_file_error(errno);
    size_t size = 0;
    void *bytes = MAP_FAILED;
    if (fstat(fd, &status) == 0 && status.st_size > FC_SPILL_BYTES) {
        size = (size_t)status.st_size;
        bytes = mmap(nullptr, size, PROT_READ, MAP_SHARED, fd, 0);
    }
    close(fd);
    if (bytes == MAP_FAILED)
        return fc_spill_text_load(text, path);
    fc_resident_add(bytes, size);
    /* At this size, fc_spill_free will unmap it like one of its own allocations. */
    *text = (struct fc_spill_text){bytes, size, size};
    return FC_OK;
}

void fc_spill_text_finish(struct fc_spill_text *text)
{
    fc_spill_free(text->bytes, text->cap);
    *text = (struct fc_spill_text){};
}
