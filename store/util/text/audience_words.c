#include "store/util/text/audience_words.h"

#include <stdio.h>
#include <string.h>

#include "store/util/text.h"
#include "store/util/text/name_list.h"

/* The classes of words in audience_words.txt, in the order of class_names. A text has the union of
 * its words' classes. */
enum {
    AUDIENCE = 1 << 0, /* asks who may read: "Audience", "For" */
    PUBLIC = 1 << 1,   /* asks or says that everyone may read: "Public" */
    SECRET = 1 << 2,   /* asks or says that not everyone may read: "Confidential" */
    EVERYONE = 1 << 3, /* says that everyone may read, but is no heading by itself: "all" */
    FEW = 1 << 4,      /* says that only some may read, but is no heading by itself: "partners" */
    YES = 1 << 5,
    NO = 1 << 6,
    VAGUE = 1 << 7,  /* may ask who may read, or something else: "Status" */
    FILLER = 1 << 8, /* is ignored next to the others: the "is" of "is_public" */
};

static const char *const class_names[] = {"audience", "public", "secret", "everyone", "few",
                                          "yes",      "no",     "vague",  "filler"};

static const struct {
    /* For example "en secret" and "|confidential|restricted|". */
    const char *language_and_class, *names;
} rows[] =
    {
#include "audience_words.inc"
},
  marks[] = {
#include "secrecy_marks.inc"
};

/* Returns the class of a name in list form ("|partners only|", see name_list.h), or 0 if it is not
 * in the table. */
static unsigned class_of_name(const char *name)
{
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        if (!strstr(rows[i].names, name))
            continue;
        for (size_t bit = 0; bit < sizeof class_names / sizeof class_names[0]; bit++)
            if (strcmp(strchr(rows[i].language_and_class, ' ') + 1, class_names[bit]) == 0)
                return 1U << bit;
    }
    return 0;
}

/* Converts text to list form, splitting camel case such as "isPublic" into words. Returns false if
 * it has no words, or is too long. */
static bool fold_text(struct fc_span text, char out[FC_LISTED_NAME_BYTES])
{
    char spaced[FC_LISTED_NAME_BYTES];
    size_t len = 0;
    for (size_t i = 0; i < text.len; i++) {
        if (len + 2 > sizeof spaced)
            return false;
        const bool follows_lower = i > 0 && text.data[i - 1] >= 'a' && text.data[i - 1] <= 'z';
        if (follows_lower && text.data[i] >= 'A' && text.data[i] <= 'Z')
            spaced[len++] = ' ';
        spaced[len++] = (char)text.data[i];
    }
    return fc_listed_name(fc_span(spaced, len), out);
}

/* Returns the class of the whole text if the table has it, and otherwise the union of its words'
 * classes. Returns 0 if any word is unknown, so that "Public transport" and "Age group" mean
 * nothing here. */
static unsigned classes_of(struct fc_span text)
{
    char phrase[FC_LISTED_NAME_BYTES], word[FC_LISTED_NAME_BYTES];
    if (!fold_text(text, phrase))
        return 0;
    unsigned classes = class_of_name(phrase);
    if (classes != 0 || !strchr(phrase, ' '))
        return classes;
    /* Look up each word in list form: "|for all|" gives "|for|" and then "|all|". */
    for (const char *at = phrase + 1; *at; at += strcspn(at, " |") + 1) {
        (void)snprintf(word, sizeof word, "|%.*s|", (int)strcspn(at, " |"), at);
        const unsigned found = class_of_name(word);
        if (found == 0)
            return 0;
        classes |= found;
    }
    return classes;
}

/* Whether a text says "secret" or "not public". A negation never cancels SECRET, because "no,
 * internal" also means secret. */
static bool means_secret(unsigned classes)
{
    const bool negated = (classes & NO) && !(classes & YES);
    return (classes & SECRET) || (negated && (classes & PUBLIC));
}

/* Removes a note in brackets, as in "Restricted (yes/no)". */
static struct fc_span without_note(struct fc_span name)
{
    for (size_t i = 1; i < name.len; i++)
        if (name.data[i] == '(' || name.data[i] == '[')
            return fc_span(name.data, i);
    return name;
}

enum fc_audience_label fc_audience_label_of(struct fc_span name)
{
    /* Words combine: "For partners" (AUDIENCE and FEW) is like "Restricted", and "For all" is like
     * "Public". */
    const unsigned classes = classes_of(without_note(name));
    if (means_secret(classes) || ((classes & FEW) && (classes & AUDIENCE)))
        return FC_LABEL_IS_SECRET;
    if ((classes & PUBLIC) || ((classes & EVERYONE) && (classes & AUDIENCE)))
        return FC_LABEL_IS_PUBLIC;
    if (classes & AUDIENCE)
        return FC_LABEL_AUDIENCE;
    return classes & VAGUE ? FC_LABEL_VAGUE : FC_LABEL_UNRELATED;
}

bool fc_audience_asks_secrecy(enum fc_audience_label label, struct fc_span value)
{
    if (label == FC_LABEL_UNRELATED)
        return false;
    const unsigned classes = classes_of(value);
    if (label == FC_LABEL_VAGUE)
        return means_secret(classes) || (classes & FEW);

    /* Under any other label, only two kinds of value are safe. One says "public" or "everyone", and
     * nothing against it. */
    const unsigned harmless = PUBLIC | EVERYONE | AUDIENCE | FILLER;
    if ((classes & (PUBLIC | EVERYONE)) && !(classes & ~harmless))
        return false;

    /* The other is a bare answer: "yes" under a label such as "Public", and otherwise "no". */
    const unsigned public_answer = label == FC_LABEL_IS_PUBLIC ? YES : NO;
    return classes != public_answer;
}

/* Whether a phrase in list form contains a name of this class in secrecy_marks.txt. */
static bool has_mark(const char *phrase, const char *class)
{
    char name[FC_LISTED_NAME_BYTES];
    for (const char *first = phrase + 1; *first; first += strcspn(first, " |") + 1) {
        for (const char *end = strpbrk(first, " |"); end; end = strpbrk(end + 1, " |")) {
            (void)snprintf(name, sizeof name, "|%.*s|", (int)(end - first), first);
            for (size_t i = 0; i < sizeof marks / sizeof marks[0]; i++)
                if (strstr(marks[i].language_and_class, class) && strstr(marks[i].names, name))
                    return true;
        }
    }
    return false;
}

static bool clause_marks_secrecy(struct fc_span clause)
{
    char phrase[FC_LISTED_NAME_BYTES];
    const unsigned classes = classes_of(clause);
    if (classes != 0)
        return means_secret(classes) || ((classes & FEW) && (classes & AUDIENCE));
    clause.len = fc_utf8_fit(clause, FC_LISTED_NAME_BYTES / 2);
    return fold_text(clause, phrase) && has_mark(phrase, "mark") && !has_mark(phrase, "technology");
}

/* Returns the length of the punctuation that ends a clause at the start of `text`, or 0. */
static size_t clause_end(struct fc_span text)
{
    static const char *const dashes[] = {" - ", "–", "—"};
    for (size_t i = 0; i < sizeof dashes / sizeof dashes[0]; i++)
        if (fc_span_begins(text, fc_span_str(dashes[i])))
            return strlen(dashes[i]);
    return text.data[0] != 0 && strchr("()[],.:;!/|_\n", text.data[0]);
}

bool fc_audience_marks_secrecy(struct fc_span title)
{
    size_t start = 0;
    for (size_t at = 0; at < title.len;) {
        const size_t end_bytes = clause_end(fc_span_from(title, at));
        if (end_bytes > 0 && clause_marks_secrecy(fc_span(title.data + start, at - start)))
            return true;
        at += end_bytes > 0 ? end_bytes : 1;
        if (end_bytes > 0)
            start = at;
    }
    return clause_marks_secrecy(fc_span_from(title, start));
}

bool fc_audience_is_mentioned(struct fc_span text)
{
    return classes_of(text) & (AUDIENCE | PUBLIC | SECRET | FEW);
}
