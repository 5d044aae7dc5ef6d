#include "node/control/rows/machine_columns.h"

#include <string.h>

#define COLUMN(id, name, label, sort, is_optional) {name, label, sort, is_optional},
static const struct {
    const char *name, *label, *sort;
    bool is_optional;
} columns[] = {FC_MACHINE_COLUMN_TABLE(COLUMN)};

const char *fc_machine_column_name(unsigned column)
{
    if (column < FC_MACHINE_COLUMNS)
        return columns[column].name;
    return fc_attributes[column - FC_MACHINE_COLUMNS].name;
}

const char *fc_machine_column_label(unsigned column, const struct fc_words *words)
{
    char key[64];
    if (column < FC_MACHINE_COLUMNS)
        return fc_word(words, columns[column].label);
    (void)snprintf(key, sizeof key, "field.%s", fc_machine_column_name(column));
    return fc_word(words, key);
}

const char *fc_machine_column_sort(unsigned column)
{
    if (column < FC_MACHINE_COLUMNS)
        return columns[column].sort;
    if (fc_machine_column_is_number(column))
        return fc_machine_column_name(column);
    return "";
}

bool fc_machine_column_is_optional(unsigned column)
{
    return column >= FC_MACHINE_COLUMNS || columns[column].is_optional;
}

bool fc_machine_column_is_number(unsigned column)
{
    if (column < FC_MACHINE_COLUMNS)
        return column != FC_MACHINE_GPU && column != FC_MACHINE_SITE && column != FC_MACHINE_LAW;
    return fc_attributes[column - FC_MACHINE_COLUMNS].type == FC_ATTRIBUTE_QUANTITY;
}

bool fc_machine_has_column(enum fc_attribute attribute)
{
    for (unsigned i = 0; i < FC_MACHINE_COLUMNS; i++)
        if (strcmp(columns[i].name, fc_attributes[attribute].name) == 0)
            return true;
    return false;
}
