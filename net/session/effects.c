#include "net/session/effects.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/list.h"

static void add(struct fc_effects *effects, struct fc_effect effect)
{
    if (fc_list_room(effects->list, effects->count, effects->cap))
        effects->list[effects->count++] = effect;
    else
        effects->failed = true;
}

/* Each run of bytes has a block of its own, so that none moves when another is added. */
static void add_with_bytes(struct fc_effects *effects, struct fc_effect effect,
                           struct fc_buf *bytes)
{
    if (bytes->failed || !fc_list_room(effects->blocks, effects->block_count, effects->block_cap)) {
        effects->failed = true;
        fc_buf_finish(bytes);
        return;
    }
    effects->blocks[effects->block_count++] = *bytes;
    effects->bytes += bytes->len;
    effect.bytes = fc_buf_span(bytes);
    *bytes = (struct fc_buf){0};
    add(effects, effect);
}

void fc_effects_send(struct fc_effects *effects, fc_link link, struct fc_buf *message)
{
    add_with_bytes(effects, (struct fc_effect){.kind = FC_EFFECT_SEND, .link = link}, message);
}

void fc_effects_dial(struct fc_effects *effects, const struct fc_key *key, struct fc_span endpoint)
{
    struct fc_buf copy = {0};
    fc_buf_append(&copy, endpoint.data, endpoint.len);
    add_with_bytes(effects, (struct fc_effect){.kind = FC_EFFECT_DIAL, .key = *key}, &copy);
}

void fc_effects_close(struct fc_effects *effects, fc_link link)
{
    add(effects, (struct fc_effect){.kind = FC_EFFECT_CLOSE, .link = link});
}

void fc_effects_log(struct fc_effects *effects, enum fc_log_level level, const char *format, ...)
{
    char text[256];
    va_list args;
    va_start(args, format);
    int len = vsnprintf(text, sizeof text, format, args);
    va_end(args);
    if (len < 0)
        return;
    /* Words of peers may be in it: they begin no lines and move no cursors. */
    for (unsigned char *at = (unsigned char *)text; *at; at++) {
        if (at[0] == 0xc2 && at[1] >= 0x80 && at[1] < 0xa0)
            at[0] = at[1] = '?';
        if (*at < 0x20 || *at == 0x7f)
            *at = '?';
    }
    struct fc_buf copy = {0};
    fc_buf_append(&copy, text, (size_t)len < sizeof text ? (size_t)len : sizeof text - 1);
    add_with_bytes(effects, (struct fc_effect){.kind = FC_EFFECT_LOG, .level = level}, &copy);
}

void fc_effects_clear(struct fc_effects *effects)
{
    for (size_t i = 0; i < effects->block_count; i++)
        fc_buf_finish(&effects->blocks[i]);
    effects->block_count = 0;
    effects->count = 0;
    effects->bytes = 0;
    effects->failed = false;
}

void fc_effects_finish(struct fc_effects *effects)
{
    fc_effects_clear(effects);
    free(effects->blocks);
    free(effects->list);
    *effects = (struct fc_effects){0};
}
