#include "node/state/home/lapsed_decisions.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/home/record_file.h"
#include "store/util/os/file.h"
#include "store/util/sorted.h"

enum { HASH_BYTES = sizeof(struct fc_hash), HASH_DIGITS = 2 * HASH_BYTES };

static enum fc_err read_text(const char *path, struct fc_buf *text)
{
    enum fc_err err = path ? fc_file_read(path, FC_RECORD_FILE_BYTES_MAX, text) : FC_E_NOMEM;
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_lapsed_read_dismissed(const struct fc_home *home, struct fc_buf *hashes)
{
    struct fc_buf text = {};
    char *path = fc_home_path(home, "dismissed");
    enum fc_err err = read_text(path, &text);

    /* Anything between the hashes is skipped. */
    for (size_t offset = 0; err == FC_OK && offset + HASH_DIGITS <= text.len;) {
        struct fc_hash hash;
        if (fc_span_unhex(fc_span(text.data + offset, HASH_DIGITS), hash.b, sizeof hash.b)) {
            fc_buf_append(hashes, hash.b, sizeof hash.b);
            offset += HASH_DIGITS;
        } else {
            offset++;
        }
    }
    if (err == FC_OK)
        err = fc_buf_check(hashes);
    if (err == FC_OK && hashes->len > 0)
        qsort(hashes->data, hashes->len / HASH_BYTES, HASH_BYTES, fc_compare_hashes);
    fc_buf_finish(&text);
    free(path);
    return err;
}

enum fc_err fc_lapsed_dismiss(const struct fc_home *home, struct fc_span hashes)
{
    struct fc_buf text = {};
    char *path = fc_home_path(home, "dismissed");
    enum fc_err err = read_text(path, &text);
    for (size_t offset = 0; offset < hashes.len; offset += HASH_BYTES) {
        char line[HASH_DIGITS + 1];
        fc_hex(hashes.data + offset, HASH_BYTES, line);
        line[HASH_DIGITS] = '\n';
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
    struct fc_buf dismissed = {};
    if (fc_ledger_lapsed(ledger, &lapsed) != FC_OK)
        return 0;
    uint64_t count = lapsed.count;
    /* fc_carry_contains serves here as a search in a sorted list of hashes. */
    if (count > 0 && fc_lapsed_read_dismissed(home, &dismissed) == FC_OK)
        for (size_t i = 0; i < lapsed.count; i++)
            if (fc_carry_contains(fc_buf_span(&dismissed), &lapsed.list[i]->record.hash))
                count--;
    fc_buf_finish(&dismissed);
    free(lapsed.list);
    return count;
}
