/* Validation of the addresses that an operator publishes for other nodes to dial. Stricter than
 * fc_endpoint_valid, which is part of the record format and cannot change. */
#ifndef FC_NODE_STATE_CONFIG_PUBLIC_ADDRESS_H
#define FC_NODE_STATE_CONFIG_PUBLIC_ADDRESS_H

#include "store/util/bytes.h"

/* Whether the text means "no address": empty, "none", "no", "off", "-" and the like, in any case.
 */
bool fc_address_is_none(const char *text);

/* Whether the host of tcp://HOST:PORT is a word that fc_address_is_none accepts, or an answer to a
 * prompt, such as "yes". */
bool fc_public_address_is_placeholder(struct fc_span endpoint);

/* Whether tcp://HOST:PORT names one machine: a well-formed host name that is not a placeholder, or
 * an IP address that is not a wildcard, multicast or broadcast address. */
bool fc_public_address_is_valid(struct fc_span endpoint);

#endif
