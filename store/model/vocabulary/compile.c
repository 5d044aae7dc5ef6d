/* A build tool that turns the vocabularies' tables into a C file. That file defines the two arrays
 * of compiled.h: a hash table of all property and class names, and the list of namespaces. */
#include <stdio.h>

#include "store/model/vocabulary/compiled.h"
#include "store/model/vocabulary/tables.h"

#define ADDRESS(name) &fc_vocabulary_##name,
static const struct fc_vocabulary *const vocabularies[] = {FC_VOCABULARIES(ADDRESS) nullptr};
#undef ADDRESS

struct table {
    FILE *out;
    bool taken[FC_VOCABULARY_SLOTS];
    size_t count;
};

/* Writes the initialiser of a struct fc_vocabulary_slot for each name in the rows. A row has one
 * meaning and a list of synonyms, separated by spaces. Returns false if the hash table gets more
 * than two thirds full. */
static bool write_rows(struct table *table, const struct fc_vocabulary_row *row, size_t vocabulary,
                       bool is_class)
{
    for (; row && row->names; row++) {
        unsigned position = 0;
        for (const char *name = row->names; *name; name += strspn(name, " ")) {
            size_t len = strcspn(name, " ");
            uint32_t hash = fc_vocabulary_hash(name, len, is_class);
            size_t at = fc_vocabulary_first_slot(hash);
            if (++table->count > FC_VOCABULARY_SLOTS * 2 / 3)
                return false;
            while (table->taken[at])
                at = (at + 1) % FC_VOCABULARY_SLOTS;
            table->taken[at] = true;
            fprintf(table->out, "    [%zu] = {\"%.*s\", %uU, %zu, %zu, %d, %u},\n", at, (int)len,
                    name, hash, len, vocabulary, row->meaning, position);
            /* An earlier synonym is preferred to a later one. Those beyond the limit share the last
             * position. */
            if (position + 1 < FC_VOCABULARY_RANKS)
                position++;
            name += len;
        }
    }
    return true;
}

/* Writes the initialiser of a struct fc_vocabulary_namespace for each of a vocabulary's namespaces,
 * which are separated by spaces. A final "*" means that anything may follow, such as a version. */
static void write_namespaces(FILE *out, size_t vocabulary)
{
    for (const char *text = vocabularies[vocabulary]->namespaces; *text;
         text += strspn(text, " ")) {
        size_t len = strcspn(text, " ");
        bool versioned = text[len - 1] == '*';
        int prefix_len = (int)(versioned ? len - 1 : len);
        fprintf(out, "    {\"%.*s\", %d, %zu, %d},\n", prefix_len, text, prefix_len, vocabulary,
                versioned);
        text += len;
    }
}

int main(int argc, char **argv)
{
    struct table table = {.out = argc == 2 ? fopen(argv[1], "w") : nullptr};
    if (!table.out) {
        fputs("usage: fc-vocabularies OUTPUT.c\n", stderr);
        return 1;
    }
    bool fits = true;
    fputs("#include \"store/model/vocabulary/compiled.h\"\n"
          "const struct fc_vocabulary_slot fc_vocabulary_slots[FC_VOCABULARY_SLOTS] = {\n",
          table.out);
    for (size_t i = 0; fits && vocabularies[i]; i++) {
        fits = write_rows(&table, vocabularies[i]->properties, i, false) &&
               write_rows(&table, vocabularies[i]->classes, i, true);
    }
    fputs("};\nconst struct fc_vocabulary_namespace fc_vocabulary_namespaces[] = {\n", table.out);
    for (size_t i = 0; vocabularies[i]; i++)
        write_namespaces(table.out, i);
    fputs("    {0},\n};\n", table.out);
    if (!fits)
        fputs("fc-vocabularies: too many names; double FC_VOCABULARY_SLOTS\n", stderr);
    return fclose(table.out) == 0 && fits ? 0 : 1;
}
