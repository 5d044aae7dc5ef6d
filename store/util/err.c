#include "store/util/err.h"

#include "store/util/text.h"

#include <stdio.h>
#include <string.h>

struct row {
    enum fc_err code;
    const char *name;
    const char *text;
};

static const struct row rows[] = {{FC_OK, "OK", "success"},
#define FC_ERR_ROW(name, number, text) {FC_E_##name, #name, text},
                                  FC_ERR_TABLE(FC_ERR_ROW)
#undef FC_ERR_ROW
};

static const struct row *find(enum fc_err err)
{
    for (unsigned i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (rows[i].code == err)
            return &rows[i];
    return 0;
}

const char *fc_err_text(enum fc_err err)
{
    const struct row *row = find(err);
    return row ? row->text : "unknown error";
}

const char *fc_err_name(enum fc_err err)
{
    const struct row *row = find(err);
    return row ? row->name : "UNKNOWN_ERROR";
}

static void copy_text(const char *text, char *out, size_t size)
{
    size_t len = fc_utf8_fit(fc_span_str(text), size - 1);
    memcpy(out, text, len);
    out[len] = '\0';
}

enum fc_err fc_error_vset(struct fc_error *error, enum fc_err err, const char *format, va_list args)
{
    char text[sizeof error->text + 1]; /* the extra byte shows whether a character is split */
    if (!error) {
        return err;
    }
    if (vsnprintf(text, sizeof text, format, args) < 0) {
        text[0] = '\0';
    }
    copy_text(text, error->text, sizeof error->text);
    return err;
}

enum fc_err fc_error_set(struct fc_error *error, enum fc_err err, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    err = fc_error_vset(error, err, format, args);
    va_end(args);
    return err;
}

void fc_error_copy_text(const struct fc_error *error, char *out, size_t size)
{
    copy_text(error->text, out, size);
}
