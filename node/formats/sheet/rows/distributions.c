/* Matches an offer's rows to its files (distributions) and applies them, with the licence, which
 * may belong to a file or to the whole offer.
 *
 * A row does not say which file it stands for, yet an edited file must keep the properties that no
 * column shows. So rows and existing files are paired by fingerprints of their cells. If equally
 * many are left on both sides, they are paired in order. After that, a file without a row is
 * removed, and a row without a file creates one.
 *
 * A slot is a field in one language. `has_column[slot]` says whether the sheet has a column for it,
 * and `reading->merged` combines all rows of the offer. */
#include "node/formats/sheet/reading.h"
#include "store/util/quick_hash.h"

/* The fingerprints that identify a file, the most reliable first: a hash of all its cells, of its
 * download URL, and of its access URL. */
enum { BY_ALL, BY_DOWNLOAD, BY_ACCESS, FINGERPRINT_KINDS };

/* Either a distribution that the entry already has, or a row that describes one. */
struct file {
    uint64_t fingerprints[FINGERPRINT_KINDS]; /* 0 if absent */
    /* for an existing file: the statement that links the offer to it */
    struct fc_sheet_statement *link;
    const struct fc_sheet_row *row; /* NULL for an existing file */
    /* for a row: the distribution that it was matched to, or a new one */
    struct fc_sheet_node *node;
    bool matched, is_new;
};

/* The two sides of the matching: the entry's existing files, and the sheet's rows. */
struct files {
    struct file *old, *rows;
    size_t old_count, row_count;
};

/* Mixes one cell's text into the file's fingerprints. Their lowest bit is set, because 0 means
 * absent. The licence must be added last. It is ignored if nothing came before it, because a row
 * with only a licence does not describe a file. */
static void add_to_fingerprints(struct file *file, const struct fc_sheet_slot *slot, size_t seed,
                                const char *text)
{
    bool is_licence = slot->field == FC_COL_LICENCE;
    if (!text[0] || (is_licence && !file->fingerprints[BY_ALL]))
        return;
    uint64_t hash = fc_quick_hash(seed, fc_span_str(text)) | 1;
    file->fingerprints[BY_ALL] = (file->fingerprints[BY_ALL] * 31 + hash) | 1;
    if (slot->field == FC_COL_DOWNLOAD_URL || slot->field == FC_COL_ACCESS_URL)
        file->fingerprints[slot->field == FC_COL_ACCESS_URL ? BY_ACCESS : BY_DOWNLOAD] = hash;
}

static const char *licence_text(struct fc_sheet_model *model, const struct fc_sheet_node *node)
{
    return fc_sheet_render_cell(model, node, FC_COL_LICENCE, "");
}

/* Computes the fingerprints of a row from its cells, or those of an existing file from the cells
 * that an export would give it. Only the sheet's own columns count. Returns false if they show
 * nothing of the file. */
static bool compute_fingerprints(struct fc_sheet_reading *reading, struct file *file)
{
    struct fc_sheet_model *model = &reading->model;
    int licence_slot = fc_sheet_slot_of(reading, FC_COL_LICENCE);
    for (size_t i = 0; i < reading->slot_count; i++) {
        const struct fc_sheet_slot *slot = &reading->slots[i];
        if (!fc_sheet_is_file_field(slot->field) || !reading->merged.has_column[i])
            continue;
        if (file->row)
            add_to_fingerprints(file, slot, i,
                                file->row->cells[i] ? file->row->cells[i]->text : "");
        else
            add_to_fingerprints(
                file, slot, i,
                fc_sheet_render_cell(model, file->node, slot->field,
                                     fc_sheet_slot_language(reading, file->node, slot, true)));
    }

    /* An export shows the offer's licence for a file that has none of its own. */
    if (licence_slot >= 0 && file->row && file->row->cells[licence_slot]) {
        add_to_fingerprints(file, &reading->slots[licence_slot], 0,
                            file->row->cells[licence_slot]->text);
    } else if (licence_slot >= 0 && !file->row) {
        const char *file_licence = licence_text(model, file->node);
        add_to_fingerprints(file, &reading->slots[licence_slot], 0,
                            file_licence[0] ? file_licence : licence_text(model, model->subject));
    }
    return file->fingerprints[BY_ALL] != 0;
}

/* Lists the existing files and the rows, except those without a fingerprint. Returns false if
 * memory ran out. */
static bool list_files(struct fc_sheet_reading *reading, struct files *files)
{
    struct fc_sheet_statement *first =
        fc_sheet_first_link(reading->model.subject, &fc_sheet_distribution);
    size_t count = 0;
    for (struct fc_sheet_statement *each = first; each;
         each = fc_sheet_find_link(each->next, each->predicate))
        count++;
    files->old = fc_sheet_alloc(&reading->model, count * sizeof *files->old);
    files->rows = fc_sheet_alloc(&reading->model, reading->row_count * sizeof *files->rows);
    if (!files->old || !files->rows)
        return false;

    for (struct fc_sheet_statement *each = first; each;
         each = fc_sheet_find_link(each->next, each->predicate)) {
        files->old[files->old_count] = (struct file){.link = each, .node = each->node};
        if (compute_fingerprints(reading, &files->old[files->old_count]))
            files->old_count++;
    }
    for (size_t i = 0; i < reading->row_count; i++) {
        files->rows[files->row_count] = (struct file){.row = &reading->rows[i]};
        if (compute_fingerprints(reading, &files->rows[files->row_count]))
            files->row_count++;
    }
    return true;
}

enum { BY_ORDER = FINGERPRINT_KINDS }; /* any two files match, so they are paired in order */

static bool is_match(const struct file *row, const struct file *old, size_t kind)
{
    if (kind == BY_ORDER)
        return true;
    return row->fingerprints[kind] && row->fingerprints[kind] == old->fingerprints[kind];
}

/* Pairs unmatched rows with unmatched existing files. Returns the number of new pairs. */
static size_t match_files(const struct files *files, size_t kind)
{
    size_t pairs = 0;
    for (struct file *row = files->rows; row < files->rows + files->row_count; row++) {
        for (size_t i = 0; i < files->old_count && !row->matched; i++) {
            struct file *old = &files->old[i];
            if (old->matched || !is_match(row, old, kind))
                continue;
            row->node = old->node;
            row->matched = old->matched = true;
            pairs++;
        }
    }
    return pairs;
}

/* DCAT-AP requires an access URL. If the sheet gives none, it is the download URL. */
static void mirror_download_url(struct fc_sheet_model *model, struct fc_sheet_node *node)
{
    const char *access = fc_sheet_fields[FC_COL_ACCESS_URL].property.iri;
    const char *download = fc_sheet_fields[FC_COL_DOWNLOAD_URL].property.iri;
    struct fc_sheet_statement *each;
    for (each = fc_sheet_find_statement(node->first, access); each;
         each = fc_sheet_find_statement(node->first, access))
        fc_sheet_remove_statement(node, each);
    for (each = fc_sheet_find_statement(node->first, download); each;
         each = fc_sheet_find_statement(each->next, download))
        fc_sheet_add_statement(model, node, access, *each);
}

/* Applies a row's cells, except the licence, to its distribution. Warns if a new one has no URL. */
static void patch_file(struct fc_sheet_reading *reading, const struct file *file)
{
    struct fc_sheet_model *model = &reading->model;
    const char *access = fc_sheet_render_cell(model, file->node, FC_COL_ACCESS_URL, "");
    /* If the row gives no access URL, and the file's access URL has so far equalled its download
     * URL, the two are kept equal. */
    bool mirrors =
        !fc_sheet_cells_of(reading, file->row, FC_COL_ACCESS_URL) &&
        strcmp(access, fc_sheet_render_cell(model, file->node, FC_COL_DOWNLOAD_URL, "")) == 0;
    for (size_t i = 0; i < reading->slot_count; i++) {
        const struct fc_sheet_slot *slot = &reading->slots[i];
        if (!fc_sheet_is_file_field(slot->field) || !file->row->has_column[i] ||
            (mirrors && slot->field == FC_COL_ACCESS_URL))
            continue;
        const bool changed = fc_sheet_apply_cells(reading, file->node, slot, file->row->cells[i]);
        if (changed && mirrors && slot->field == FC_COL_DOWNLOAD_URL)
            mirror_download_url(model, file->node);
    }

    if (!file->is_new || fc_sheet_cells_of(reading, file->row, FC_COL_ACCESS_URL) ||
        fc_sheet_cells_of(reading, file->row, FC_COL_DOWNLOAD_URL))
        return;
    fc_sheet_report(reading,
                    &(struct fc_sheet_cell){.row = file->row->index, .field = FC_COL_ACCESS_URL},
                    "missing_value", true,
                    "the file has no download or access URL, which DCAT-AP requires: add one");
}

static bool has_licence(struct fc_sheet_model *model, const struct fc_sheet_node *node)
{
    return licence_text(model, node)[0] != '\0';
}

/* Applies an edit of the licence that files inherit from their offer. An export shows the offer's
 * licence in the row of each file that has none of its own. If the non-empty cells of those rows
 * agree, their value becomes the offer's licence, and if all are empty, it is removed.
 *
 * Returns false, and changes nothing, if the rows disagree or no file inherits a licence. */
static bool patch_shared_licence(struct fc_sheet_reading *reading, const struct files *files,
                                 int slot)
{
    struct fc_sheet_model *model = &reading->model;
    const struct fc_sheet_cell *agreed = nullptr;
    bool has_inheriting_row = false;
    if (!has_licence(model, model->subject))
        return false;
    for (const struct file *file = files->rows; file < files->rows + files->row_count; file++) {
        const struct fc_sheet_cell *cell = file->row->cells[slot];
        if (file->is_new || !file->row->has_column[slot] || has_licence(model, file->node))
            continue;
        if (agreed && cell && strcmp(agreed->text, cell->text) != 0)
            return false;
        if (!agreed)
            agreed = cell;
        has_inheriting_row = true;
    }
    if (has_inheriting_row)
        fc_sheet_apply_cells(reading, model->subject, &reading->slots[slot], agreed);
    return has_inheriting_row;
}

/* Applies the licence column, whose slot is `slot`. DCAT-AP puts the licence on each file, but an
 * existing entry may have it on the offer (`model->subject`) instead. */
static void patch_licences(struct fc_sheet_reading *reading, const struct files *files, int slot)
{
    struct fc_sheet_model *model = &reading->model;
    /* The first licence in any of the offer's rows is the default for rows that have none. */
    struct fc_sheet_cell *licence_cells = reading->merged.cells[slot];
    struct fc_sheet_cell default_cell = licence_cells ? *licence_cells : (struct fc_sheet_cell){};
    default_cell.next = nullptr;

    /* If no row describes a file, the licence is the offer's. But an empty cell does not remove it
     * when the files have just been removed. */
    if (files->row_count == 0) {
        if (files->old_count == 0 || licence_cells)
            fc_sheet_apply_cells(reading, model->subject, &reading->slots[slot], licence_cells);
        return;
    }

    bool applied_to_offer = patch_shared_licence(reading, files, slot);
    const char *inherited = licence_text(model, model->subject);
    for (const struct file *file = files->rows; file < files->rows + files->row_count; file++) {
        const struct fc_sheet_cell *cell = file->row->cells[slot];
        bool has_own = has_licence(model, file->node);
        /* The default applies to a new file. It also applies to a file with its own licence if a
         * sheet created the offer, so that importing the same sheet again does not remove that
         * licence. */
        const bool takes_default = file->is_new || (has_own && model->origin == FC_ORIGIN_SHEET);
        if (!cell && licence_cells && takes_default)
            cell = &default_cell;

        /* A file that inherits the offer's licence gets its own only if its row differs, and that
         * difference was not applied to the offer above. */
        const bool overrides_offer =
            !applied_to_offer && cell && strcmp(cell->text, inherited) != 0;
        if (has_own || file->is_new || overrides_offer)
            fc_sheet_apply_cells(reading, file->node, &reading->slots[slot], cell);
    }
}

/* Pairs the rows with the existing files, removes the files that have no row, and applies each row
 * to its file or to a new one. */
static void patch_listed_files(struct fc_sheet_reading *reading, struct files files)
{
    struct fc_sheet_model *model = &reading->model;
    size_t pairs = 0;
    for (size_t kind = 0; kind < FINGERPRINT_KINDS; kind++)
        pairs += match_files(&files, kind);
    if (files.old_count == files.row_count && pairs < files.row_count)
        match_files(&files, BY_ORDER); /* their URLs were edited */

    const char *predicate = fc_sheet_predicate(model->subject, &fc_sheet_distribution);
    for (size_t i = 0; i < files.old_count; i++) {
        if (!files.old[i].matched) {
            fc_sheet_remove_statement(model->subject, files.old[i].link);
            fc_sheet_record_change(reading, "files");
        }
    }

    for (struct file *file = files.rows; file < files.rows + files.row_count; file++) {
        file->is_new = !file->matched;
        if (file->is_new) {
            file->node = fc_sheet_node(model, nullptr, fc_sheet_distribution.range);
            fc_sheet_add_statement(model, model->subject, predicate, fc_sheet_link_to(file->node));
        }
        patch_file(reading, file);
    }

    int licence = fc_sheet_slot_of(reading, FC_COL_LICENCE);
    if (licence >= 0 && reading->merged.has_column[licence])
        patch_licences(reading, &files, licence);
}

/* A very large dataset keeps its files in further entries, called parts. A sheet never has all of
 * those files, so it may not change any. But exports of earlier releases list some of them, and
 * must still be accepted. So the rows are applied as usual, and an error is reported if that
 * changed anything. */
static void patch_dataset_with_parts(struct fc_sheet_reading *reading, struct files files)
{
    const size_t changes = reading->change_count;
    /* Here, having no rows for files does not mean that the files are to be removed. */
    if (files.row_count == 0)
        files.old_count = 0;
    patch_listed_files(reading, files);
    if (files.row_count == 0 || reading->change_count == changes)
        return;
    fc_sheet_report(reading, &(struct fc_sheet_cell){.row = files.rows->row->index}, "not_editable",
                    false,
                    "the dataset has too many files to edit them in a sheet: leave the files' "
                    "cells empty, or import its catalogue again");
}

void fc_sheet_patch_files(struct fc_sheet_reading *reading)
{
    struct files files = {};
    if (!list_files(reading, &files))
        return;
    if (reading->model.has_parts)
        patch_dataset_with_parts(reading, files);
    else
        patch_listed_files(reading, files);
}
