#include "store/model/codes/towns.h"

#include <math.h>
#include <pthread.h>

#include "store/util/quick_hash.h"
#include "store/util/text/words.h"

enum { NAME_BYTES = 96, SLOTS = 1 << 16 };

/* The names stand between bars. The coordinates are as towns.txt describes them. */
static const struct row {
    uint32_t id;
    char country[3];
    uint32_t people, latitude, longitude;
    const char *names;
} rows[] = {
#include "towns.inc"
};

enum { ROWS = sizeof rows / sizeof rows[0] };
static_assert(ROWS < SLOTS / 4, "the hash table has room for several names of each town");

/* A hash table of all names, filled once. */
static struct slot {
    uint16_t row; /* from 1; 0 in a free slot */
    uint16_t at;  /* of the name in the row's names */
} slots[SLOTS];

static pthread_once_t once = PTHREAD_ONCE_INIT;

static struct fc_span folded(struct fc_span name, char out[NAME_BYTES])
{
    return fc_span(out, fc_fold(name, out, NAME_BYTES));
}

static struct fc_span name_at(const struct row *row, size_t at)
{
    return fc_span(row->names + at, strcspn(row->names + at, "|"));
}

static void fill_slots(void)
{
    char bytes[NAME_BYTES];
    for (size_t i = 0; i < ROWS; i++) {
        for (size_t at = 1; rows[i].names[at]; at += name_at(&rows[i], at).len + 1) {
            size_t slot = fc_quick_hash(0, folded(name_at(&rows[i], at), bytes)) % SLOTS;
            while (slots[slot].row > 0)
                slot = (slot + 1) % SLOTS;
            slots[slot] = (struct slot){(uint16_t)(i + 1), (uint16_t)at};
        }
    }
}

struct fc_town fc_town_find(struct fc_span name, const char *country)
{
    char wanted_bytes[NAME_BYTES], bytes[NAME_BYTES];
    const struct row *best = nullptr;
    unsigned count = 0;
    if (name.len == 0 || name.len >= NAME_BYTES)
        return (struct fc_town){};
    pthread_once(&once, fill_slots);
    const struct fc_span wanted = folded(name, wanted_bytes);
    for (size_t at = fc_quick_hash(0, wanted) % SLOTS; slots[at].row > 0; at = (at + 1) % SLOTS) {
        const struct row *row = &rows[slots[at].row - 1];
        if (row == best || (country && strcmp(row->country, country) != 0) ||
            !fc_span_eq(wanted, folded(name_at(row, slots[at].at), bytes)))
            continue;
        count++;
        if (!best || row->people > best->people)
            best = row;
    }
    if (!best)
        return (struct fc_town){};
    const struct fc_point point = {((double)best->latitude - 90000) / 1000,
                                   ((double)best->longitude - 180000) / 1000};
    return (struct fc_town){name_at(best, 1), best->country, point, best->people, count > 1};
}

/* The haversine formula, on a sphere with the Earth's mean radius. */
double fc_point_distance_km(struct fc_point a, struct fc_point b)
{
    const double radius_km = 6371.0088, radians = M_PI / 180;
    const double north = sin((b.latitude - a.latitude) * radians / 2);
    const double east = sin((b.longitude - a.longitude) * radians / 2);
    const double haversine =
        (north * north) + (cos(a.latitude * radians) * cos(b.latitude * radians) * east * east);
    return 2 * radius_km * asin(sqrt(fmin(haversine, 1)));
}
