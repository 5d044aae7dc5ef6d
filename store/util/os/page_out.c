#include "store/util/os/page_out.h"

#include <sys/mman.h>
#include <unistd.h>

enum { STEP_BYTES = 8 * 1024 * 1024 };

void fc_page_out(const uint8_t **from, const uint8_t *to)
{
    if (to - *from < STEP_BYTES)
        return;
    const uintptr_t page = (uintptr_t)sysconf(_SC_PAGESIZE);
    const uintptr_t first = ((uintptr_t)*from + page - 1) / page * page;
    (void)madvise((void *)first, ((uintptr_t)to - first) / page * page, MADV_PAGEOUT);
    *from = to;
}
