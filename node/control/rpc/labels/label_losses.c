#include "node/control/rpc/labels/label_losses.h"

#include <stdio.h>

#include "node/control/rpc/message.h"
#include "node/control/rpc/service.h"
#include "store/util/sorted.h"

/* The most losses that are counted. Every offer of a feed may link to one changed entry, such as an
 * address, and reading them all would block the event loop. */
enum { COUNTED_MAX = FC_OPS_MAX };
enum { LOSS_FIELDS = 5, CHANGE_FIELDS = 3 };

void fc_label_losses_finish(struct fc_label_losses *losses)
{
    fc_buf_finish(&losses->offers);
    fc_buf_finish(&losses->causes);
}

size_t fc_label_losses_count(struct fc_label_losses *losses)
{
    const size_t size = sizeof(struct fc_hash);
    const size_t count =
        fc_sort_unique(losses->offers.data, losses->offers.len / size, size, fc_compare_hashes);
    losses->offers.len = count * size;
    return count;
}

static void copy_text(char *out, size_t size, struct fc_span text)
{
    (void)snprintf(out, size, "%.*s", (int)text.len, text.len > 0 ? (const char *)text.data : "");
}

/* Adds a loss to the detailed list, unless it is there already or the list is full. */
static void add_named(struct fc_label_losses *losses, const struct fc_label_loss *loss)
{
    for (uint32_t i = 0; i < losses->named_count; i++) {
        const struct fc_label_loss *other = &losses->named[i];
        if (strcmp(other->offer, loss->offer) == 0 && strcmp(other->scheme, loss->scheme) == 0 &&
            strcmp(other->issuer, loss->issuer) == 0)
            return;
    }
    if (losses->named_count < FC_LABEL_LOSSES_NAMED)
        losses->named[losses->named_count++] = *loss;
}

/* Records one loss that the forecast found. Returns FC_E_AGAIN to stop it at COUNTED_MAX. */
static enum fc_err add_loss(void *ctx, const struct fc_forecast_loss *found)
{
    struct fc_label_losses *losses = ctx;
    const struct fc_attestation *label = found->label;
    if (losses->offers.len / sizeof(struct fc_hash) >= COUNTED_MAX) {
        losses->is_truncated = true;
        return FC_E_AGAIN;
    }
    fc_buf_append(&losses->offers, &found->offer->key_hash, sizeof found->offer->key_hash);
    const struct fc_hash cause = fc_key_hash(found->entry);
    fc_buf_append(&losses->causes, &cause, sizeof cause);
    if (losses->named_count < FC_LABEL_LOSSES_NAMED) {
        struct fc_label_loss loss = {.cause = found->cause};
        copy_text(loss.offer, sizeof loss.offer, fc_span_str(found->offer->key));
        copy_text(loss.entry, sizeof loss.entry, found->entry);
        copy_text(loss.scheme, sizeof loss.scheme, fc_span_str(label->scheme->name));
        copy_text(loss.issuer, sizeof loss.issuer,
                  fc_span_str(label->issuer_name ? label->issuer_name : label->issuer));
        add_named(losses, &loss);
    }
    return losses->causes.failed ? FC_E_NOMEM : fc_buf_check(&losses->offers);
}

enum fc_err fc_label_losses_find(struct fc_label_losses *losses, struct fc_label_forecast forecast,
                                 struct fc_replica *replica)
{
    forecast.each = add_loss;
    forecast.ctx = losses;
    const enum fc_err err = fc_label_forecast_run(&forecast, replica);
    return err == FC_E_AGAIN ? FC_OK : err;
}

/* -- on the control socket --------------------------------------------------------------------- */

void fc_label_losses_pack(const struct fc_label_losses *losses, struct fc_buf *out)
{
    fc_pack_array(out, 4);
    fc_pack_bin(out, fc_buf_span(&losses->offers));
    fc_pack_bin(out, fc_buf_span(&losses->causes));
    fc_pack_uint(out, losses->is_truncated);
    fc_pack_array(out, losses->named_count);
    for (uint32_t i = 0; i < losses->named_count; i++) {
        const struct fc_label_loss *loss = &losses->named[i];
        fc_pack_array(out, LOSS_FIELDS);
        fc_pack_uint(out, loss->cause);
        fc_pack_bin(out, fc_span_str(loss->offer));
        fc_pack_bin(out, fc_span_str(loss->entry));
        fc_pack_bin(out, fc_span_str(loss->scheme));
        fc_pack_bin(out, fc_span_str(loss->issuer));
    }
}

void fc_label_losses_unpack(struct fc_label_losses *losses, struct fc_unpack *in)
{
    fc_unpack_array(in, 4, 4);
    const struct fc_span offers = fc_unpack_bin(in, FC_RESPONSE_BYTES_MAX);
    fc_buf_append(&losses->offers, offers.data, offers.len);
    const struct fc_span causes = fc_unpack_bin(in, FC_RESPONSE_BYTES_MAX);
    fc_buf_append(&losses->causes, causes.data, causes.len);
    losses->is_truncated |= fc_unpack_uint(in, 1) == 1;
    const uint32_t count = fc_unpack_array(in, 0, UINT16_MAX);
    for (uint32_t i = 0; i < count && in->err == FC_OK; i++) {
        fc_unpack_array(in, LOSS_FIELDS, LOSS_FIELDS);
        struct fc_label_loss loss = {.cause =
                                         (enum fc_loss_cause)fc_unpack_uint(in, FC_LOSS_CARRIER)};
        copy_text(loss.offer, sizeof loss.offer, fc_unpack_bin(in, FC_KEY_BYTES_MAX));
        copy_text(loss.entry, sizeof loss.entry, fc_unpack_bin(in, FC_KEY_BYTES_MAX));
        copy_text(loss.scheme, sizeof loss.scheme, fc_unpack_bin(in, FC_TEXT_BYTES_MAX));
        copy_text(loss.issuer, sizeof loss.issuer, fc_unpack_bin(in, FC_TEXT_BYTES_MAX));
        if (in->err == FC_OK)
            add_named(losses, &loss);
    }
}

void fc_planned_change_pack(const struct fc_planned_change *change, struct fc_buf *out)
{
    fc_pack_array(out, CHANGE_FIELDS);
    fc_pack_uint(out, change->kind);
    fc_message_put_hash(out, &change->key_hash);
    fc_pack_bin(out, change->document);
}

struct fc_planned_change fc_planned_change_unpack(struct fc_unpack *in)
{
    struct fc_planned_change change;
    fc_unpack_array(in, CHANGE_FIELDS, CHANGE_FIELDS);
    change.kind = (enum fc_op_kind)fc_unpack_uint(in, FC_OP_DELETE);
    change.key_hash = fc_message_get_hash(in);
    change.document = fc_unpack_bin(in, FC_REQUEST_BYTES_MAX);
    return change;
}
