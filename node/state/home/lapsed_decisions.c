#include "node/state/home/lapsed_decisions.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/home/record_file.h"
#include "store/util/os/file.h"
#include "store/util/sorted.h"

static enum fc_err read_text(const char *path, struct fc_buf *text)
{
    enum fc_err err = path ? fc_file_read(path, FC_RECORD_FILE_BYTES_MAX, text) : FC_E_NOMEM;
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_dismissed_read(const struct fc_home *home, struct fc_buf *hashes)
{
    struct fc_buf text = {0};
    char *path = fc_home_path(home, "dismissed");
    enum fc_err err = read_text(path, &text);
    for (size_t offset = 0; err == FC_OK && offset + 64 <= text.len;) {
        struct fc_hash hash;
        bool found = fc_span_unhex(fc_span(text.data + offset, 64), hash.b, sizeof hash.b);
        if (found)
            fc_buf_append(hashes, hash.b, sizeof hash.b);
        offset += found ? 64 : 1;
    }
    if (err == FC_OK)
        err = fc_buf_check(hashes);
    if (err == FC_OK && hashes->len > 0)
        qsort(hashes->data, hashes->len / 32, 32, fc_compare_hashes);
    fc_buf_finish(&text);
    free(path);
    return err;
}

enum fc_err fc_dismissed_add(const struct fc_home *home, struct fc_span hashes)
{
    struct fc_buf text = {0};
    char *path = fc_home_path(home, "dismissed");
    enum fc_err err = read_text(path, &text);
    for (size_t offset = 0; offset < hashes.len; offset += 32) {
        char line[65];
        fc_hex(hashes.data + offset, 32, line);
        line[64] = '\n';
        fc_buf_append(&text, line, sizeof line);
    }
    if (err == FC_OK)
        err = fc_buf_check(&text);
    if (err == FC_OK)
        err = fc_file_write(path, fc_buf_span(&text), 0644, false);
    fc_buf_finish(&text);
    free(path);
    return err;
}

uint64_t fc_lapsed_count(const struct fc_home *home, const struct fc_ledger *ledger)
{
    struct fc_decisions lapsed;
    struct fc_buf dismissed = {0};
    if (fc_ledger_lapsed(ledger, &lapsed) != FC_OK)
        return 0;
    uint64_t count = lapsed.count;
    if (count > 0 && fc_dismissed_read(home, &dismissed) == FC_OK)
        for (size_t i = 0; i < lapsed.count; i++)
            count -= fc_carry_lists(fc_buf_span(&dismissed), &lapsed.list[i]->record.hash);
    fc_buf_finish(&dismissed);
    free(lapsed.list);
    return count;
}
