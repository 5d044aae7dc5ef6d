/* libarchive, loaded at its first use (store/util/os/library.h). */
#ifndef FC_NODE_OS_LIBARCHIVE_H
#define FC_NODE_OS_LIBARCHIVE_H

#include <archive.h>
#include <archive_entry.h>

#include "store/util/os/library.h"

#define archive_entry_filetype      FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_entry_filetype)
#define archive_entry_free          FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_entry_free)
#define archive_entry_hardlink      FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_entry_hardlink)
#define archive_entry_new           FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_entry_new)
#define archive_entry_pathname      FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_entry_pathname)
#define archive_entry_pathname_utf8 FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_entry_pathname_utf8)
#define archive_entry_set_mode      FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_entry_set_mode)
#define archive_entry_set_pathname  FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_entry_set_pathname)
#define archive_entry_set_size      FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_entry_set_size)
#define archive_entry_size          FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_entry_size)
#define archive_error_string        FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_error_string)
#define archive_format              FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_format)
#define archive_read_data           FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_read_data)
#define archive_read_free           FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_read_free)
#define archive_read_has_encrypted_entries                                                         \
    FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_read_has_encrypted_entries)
#define archive_read_new         FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_read_new)
#define archive_read_next_header FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_read_next_header)
#define archive_read_open_memory FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_read_open_memory)
#define archive_read_support_format_tar                                                            \
    FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_read_support_format_tar)
#define archive_read_support_format_zip_seekable                                                   \
    FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_read_support_format_zip_seekable)
#define archive_write_close  FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_write_close)
#define archive_write_data   FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_write_data)
#define archive_write_free   FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_write_free)
#define archive_write_header FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_write_header)
#define archive_write_new    FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_write_new)
#define archive_write_open   FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_write_open)
#define archive_write_set_bytes_per_block                                                          \
    FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_write_set_bytes_per_block)
#define archive_write_set_format_zip                                                               \
    FC_LIBRARY_FUNCTION(FC_LIBARCHIVE, archive_write_set_format_zip)

#endif
