# Data and its truth. The core links no database; the LMDB backend is a target of its own, and so are
# the credentials of others, which take OpenSSL.
file(GLOB sources CONFIGURE_DEPENDS */*.c)
list(FILTER sources EXCLUDE REGEX "/lmdb/|/journal/")
list(FILTER sources EXCLUDE REGEX "/credential/|/concepts/compile\\.c$")
add_library(fc_store STATIC ${sources})
set(dictionary ${CMAKE_CURRENT_SOURCE_DIR}/base/dictionary_1.zdict)
set_source_files_properties(base/dictionary.c PROPERTIES OBJECT_DEPENDS ${dictionary}
                            COMPILE_DEFINITIONS FC_DICTIONARY_1="${dictionary}")

# What people write in concepts/words/ becomes one table, which the program holds.
file(GLOB words CONFIGURE_DEPENDS concepts/words/*.yaml)
set(small ${CMAKE_CURRENT_SOURCE_DIR}/concepts/words/small.yaml) # what the others do not count
list(REMOVE_ITEM words ${small})
list(PREPEND words ${small})
add_executable(fc-concepts concepts/compile.c concepts/phrase.c document/stem.c document/endings.c text/words.c
                           document/rules.c document/country.c text/theme.c text/name_list.c text/value_name.c document/text.c
                           base/bytes.c base/err.c)
target_link_libraries(fc-concepts PRIVATE fc_options PkgConfig::UTF8PROC ${STEMMER})
set(concepts ${CMAKE_CURRENT_BINARY_DIR}/concepts.table)
add_custom_command(OUTPUT ${concepts} ${concepts}.h COMMAND fc-concepts ${concepts} ${words}
                   DEPENDS fc-concepts ${words} COMMENT "Gathering the words of concepts")
set_source_files_properties(concepts/concepts.c PROPERTIES OBJECT_DEPENDS ${concepts}
                            COMPILE_DEFINITIONS "FC_CONCEPTS_TABLE=\"${concepts}\";FC_CONCEPTS_HEADER=\"${concepts}.h\"")
target_link_libraries(fc_store PUBLIC fc_options Threads::Threads # readers are on others
                      PRIVATE PkgConfig::SODIUM fc_msgpack PkgConfig::ZSTD PkgConfig::JANSSON
                              PkgConfig::YAJL PkgConfig::UTF8PROC PkgConfig::ICU roaring::roaring
                              ${STEMMER})

file(GLOB lmdb_sources CONFIGURE_DEPENDS lmdb/*.c journal/*.c)
add_library(fc_lmdb STATIC ${lmdb_sources})
target_link_libraries(fc_lmdb PUBLIC fc_store PRIVATE PkgConfig::LMDB)

file(GLOB credential_sources CONFIGURE_DEPENDS credential/*.c)
add_library(fc_credential STATIC ${credential_sources})
target_link_libraries(fc_credential PUBLIC fc_store PRIVATE PkgConfig::CRYPTO)
