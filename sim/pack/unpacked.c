#include "sim/pack/unpacked.h"

#include <sys/stat.h>

#include "sim/pack/archive.h"
#include "sim/sweep/checksum.h"
#include "sim/sweep/errors.h"
#include "sim/sweep/inputs.h"
#include "sim/sweep/rows.h"
#include "store/util/list.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

enum { NAME_OFFSET = 66 }; /* in a line of SHA256SUMS: after 64 digits and two spaces */

/* Resolves a path, and returns it relative to the folder, for the caller to free. Returns NULL
 * unless it leads to a regular file inside the folder. */
static char *name_inside(const struct fc_unpacked_results *unpacked, const char *path)
{
    struct stat info;
    size_t len = strlen(unpacked->real_folder);
    char *real = path ? realpath(path, nullptr) : nullptr;
    if (real && strncmp(real, unpacked->real_folder, len) == 0 && real[len] == '/' &&
        stat(real, &info) == 0 && S_ISREG(info.st_mode))
        return memmove(real, real + len + 1, strlen(real + len + 1) + 1); /* strips the folder */
    free(real);
    return nullptr;
}

/* Checks that SHA256SUMS lists the file that the path leads to. */
static bool check_covered(const struct fc_unpacked_results *unpacked, const char *path)
{
    char *name = name_inside(unpacked, path), *line = nullptr;
    if (name && asprintf(&line, "  %s\n", name) < 0)
        line = nullptr;
    bool covered = line && strstr((const char *)unpacked->sums.data, line);
    free(line);
    free(name);
    return covered || fc_fail("refused: %s is not a file of the archive", path ? path : "a file");
}

static bool verify_line(const struct fc_unpacked_results *unpacked, const char *line, size_t len)
{
    char *name = len > NAME_OFFSET ? strndup(line + NAME_OFFSET, len - NAME_OFFSET) : nullptr;
    char *path = name ? fc_path_join(unpacked->folder, name) : nullptr;
    char *inside = name_inside(unpacked, path);
    struct fc_checksum sum;
    bool ok = false;
    if (!name || !fc_archive_path_is_safe(name))
        (void)fc_fail("the archive is damaged: SHA256SUMS has an invalid line");
    else if (!inside || fc_checksum_file(path, &sum) != FC_OK)
        (void)fc_fail("the archive is damaged: %s is missing or cannot be read", name);
    else if (strncmp(line, sum.hex, strlen(sum.hex)) != 0)
        (void)fc_fail("the archive is damaged: %s does not match its checksum", name);
    else
        ok = true;
    free(inside);
    free(path);
    free(name);
    return ok;
}

static bool verify_checksums(struct fc_unpacked_results *unpacked)
{
    char *path = fc_path_join(unpacked->folder, "SHA256SUMS");
    enum fc_err err = FC_E_NOMEM;
    if (path)
        err = fc_file_read(path, FC_STUDY_FILE_BYTES_MAX, &unpacked->sums);
    free(path);
    if (err == FC_E_MISSING)
        return fc_fail("not an archive of `fedcat-sim pack`: SHA256SUMS is missing");
    fc_buf_append(&unpacked->sums, "", 1);
    if (err != FC_OK || unpacked->sums.failed)
        return fc_fail_file("SHA256SUMS", err != FC_OK ? err : FC_E_NOMEM);

    for (const char *line = (const char *)unpacked->sums.data; *line;) {
        size_t len = strcspn(line, "\n");
        if (!verify_line(unpacked, line, len))
            return false;
        line += len;
        if (*line == '\n')
            line++;
    }
    return true;
}

bool fc_unpacked_read(const struct fc_unpacked_results *unpacked, const char *name,
                      struct fc_buf *out)
{
    char *path = fc_path_join(unpacked->folder, name);
    bool ok = check_covered(unpacked, path);
    if (ok) {
        enum fc_err err = fc_file_read(path, FC_STUDY_FILE_BYTES_MAX, out);
        if (err != FC_OK)
            ok = fc_fail_file(path, err);
    }
    free(path);
    return ok;
}

static bool read_manifest(struct fc_unpacked_results *unpacked)
{
    struct fc_buf text = {};
    uint64_t format = 0;
    bool ok = fc_unpacked_read(unpacked, "manifest.json", &text);
    if (ok && (fc_json_parse(fc_buf_span(&text), &unpacked->manifest, nullptr) != FC_OK ||
               fc_json_get_uint(unpacked->manifest, "format", &format) != FC_OK))
        ok = fc_fail("the archive is damaged: manifest.json is invalid");
    fc_buf_finish(&text);
    if (ok && format != FC_ARCHIVE_FORMAT)
        return fc_fail("the archive has a newer format; use the release named in its README");
    return ok;
}

const char *fc_unpacked_scenario_name(const struct fc_unpacked_results *unpacked, uint32_t row)
{
    return fc_json_as_text(fc_json_at(fc_json_get(unpacked->manifest, "scenarios"), row));
}

static bool store_row(void *ctx, const struct fc_run_row *row)
{
    struct fc_unpacked_results *unpacked = ctx;
    if (!fc_unpacked_scenario_name(unpacked, unpacked->row_count))
        return fc_fail("the archive is damaged: manifest.json lacks a run's scenario");
    if (!fc_list_room_of(unpacked->rows, unpacked->row_count))
        return fc_fail_memory();
    char *text = strndup((const char *)row->text.data, row->text.len);
    unpacked->rows[unpacked->row_count++] = text;
    return text || fc_fail_memory();
}

bool fc_unpacked_open(const char *folder, struct fc_unpacked_results *out)
{
    *out = (struct fc_unpacked_results){.folder = folder, .real_folder = realpath(folder, nullptr)};
    if (!out->real_folder)
        return fc_fail_file(folder, FC_E_IO);
    char *path = fc_path_join(folder, "runs.jsonl");
    bool ok = verify_checksums(out) && read_manifest(out) && check_covered(out, path) &&
              fc_rows_read(path, false, store_row, out);
    free(path);
    if (!ok)
        return false;
    if (out->row_count == 0 ||
        out->row_count != fc_json_count(fc_json_get(out->manifest, "scenarios")))
        return fc_fail("the archive is damaged: runs.jsonl lacks runs");
    return true;
}

static bool check_input(void *ctx, struct fc_input *input)
{
    return check_covered(ctx, input->path);
}

bool fc_unpacked_scenario(const struct fc_unpacked_results *unpacked, uint32_t row,
                          struct fc_scenario *out)
{
    struct fc_error error = {.text = "out of memory"};
    struct fc_unpacked_results borrowed = *unpacked; /* the callback's context is not const */
    char *path = fc_path_join(unpacked->folder, fc_unpacked_scenario_name(unpacked, row));
    *out = (struct fc_scenario){};
    bool ok = check_covered(unpacked, path);
    if (ok && fc_scenario_load(path, out, &error) != FC_OK)
        ok = fc_fail("%s", error.text);
    if (ok)
        ok = fc_inputs_each(out, check_input, &borrowed);
    if (!ok)
        fc_scenario_finish(out);
    free(path);
    return ok;
}

void fc_unpacked_finish(struct fc_unpacked_results *unpacked)
{
    for (uint32_t i = 0; i < unpacked->row_count; i++)
        free(unpacked->rows[i]);
    free(unpacked->rows);
    free(unpacked->real_folder);
    fc_json_free(unpacked->manifest);
    fc_buf_finish(&unpacked->sums);
}
