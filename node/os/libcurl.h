/* libcurl, loaded at its first use (store/util/os/library.h). */
#ifndef FC_NODE_OS_LIBCURL_H
#define FC_NODE_OS_LIBCURL_H

#include <curl/curl.h>

#include "store/util/os/library.h"

/* curl defines these as macros that check the type of their last argument. That check is lost, so
 * take care to pass a long, and not an int, for a numeric option. */
#undef curl_easy_getinfo
#undef curl_easy_setopt

#define curl_easy_cleanup   FC_LIBRARY_FUNCTION(FC_LIBCURL, curl_easy_cleanup)
#define curl_easy_getinfo   FC_LIBRARY_FUNCTION(FC_LIBCURL, curl_easy_getinfo)
#define curl_easy_header    FC_LIBRARY_FUNCTION(FC_LIBCURL, curl_easy_header)
#define curl_easy_init      FC_LIBRARY_FUNCTION(FC_LIBCURL, curl_easy_init)
#define curl_easy_perform   FC_LIBRARY_FUNCTION(FC_LIBCURL, curl_easy_perform)
#define curl_easy_setopt    FC_LIBRARY_FUNCTION(FC_LIBCURL, curl_easy_setopt)
#define curl_easy_strerror  FC_LIBRARY_FUNCTION(FC_LIBCURL, curl_easy_strerror)
#define curl_free           FC_LIBRARY_FUNCTION(FC_LIBCURL, curl_free)
#define curl_getdate        FC_LIBRARY_FUNCTION(FC_LIBCURL, curl_getdate)
#define curl_global_cleanup FC_LIBRARY_FUNCTION(FC_LIBCURL, curl_global_cleanup)
#define curl_global_init    FC_LIBRARY_FUNCTION(FC_LIBCURL, curl_global_init)
#define curl_url            FC_LIBRARY_FUNCTION(FC_LIBCURL, curl_url)
#define curl_url_cleanup    FC_LIBRARY_FUNCTION(FC_LIBCURL, curl_url_cleanup)
#define curl_url_get        FC_LIBRARY_FUNCTION(FC_LIBCURL, curl_url_get)
#define curl_url_set        FC_LIBRARY_FUNCTION(FC_LIBCURL, curl_url_set)

#endif
