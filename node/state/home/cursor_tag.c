#include "node/state/home/cursor_tag.h"

#include "store/core/replica/arrival_tags.h"
#include "store/util/os/entropy.h"

enum fc_err fc_cursor_tag_draw(struct fc_replica *replica)
{
    uint8_t random[8];
    const enum fc_err err = fc_entropy_fill(random, sizeof random);
    if (err == FC_OK)
        fc_arrival_tag_renew(replica, fc_get_be64(random));
    return err;
}
