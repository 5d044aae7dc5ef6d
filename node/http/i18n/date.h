/* Dates as HTTP has them (RFC 9110, 5.6.7): "Sun, 06 Nov 1994 08:49:37 GMT". */
#ifndef FC_NODE_HTTP_I18N_DATE_H
#define FC_NODE_HTTP_I18N_DATE_H

#include <stdbool.h>
#include <stdint.h>

enum { FC_HTTP_DATE_BYTES = 32 };
char *fc_http_date(uint64_t time_ms, char out[FC_HTTP_DATE_BYTES]); /* returns `out` */
/* False: it is none. The two forms that are obsolete are not read. */
bool fc_http_date_read(const char *text, uint64_t *time_ms);

#endif
