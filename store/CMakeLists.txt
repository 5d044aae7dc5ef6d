# The libraries of store/, each usable without those listed after it. fc_store links no database.
function(add_folders library)
    list(TRANSFORM ARGN APPEND /*.c OUTPUT_VARIABLE patterns)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${patterns})
    list(FILTER sources EXCLUDE REGEX "/(text|thesaurus|codes|vocabulary)/compile\\.c$")
    add_library(${library} STATIC ${sources})
endfunction()

file(GLOB sources CONFIGURE_DEPENDS util/*.c util/os/*.c)
add_library(fc_util STATIC ${sources})
target_link_libraries(fc_util PUBLIC fc_options Threads::Threads
                      PRIVATE PkgConfig::SODIUM PkgConfig::CRYPTO fc_msgpack PkgConfig::ZSTD
                              ${CMAKE_DL_LIBS})

# The store's part of the core (net/CMakeLists.txt). It parses no document.
add_folders(fc_replica kv/core core)
target_link_libraries(fc_replica PUBLIC fc_util)

add_folders(fc_lmdb kv/journal kv/lmdb)
target_link_libraries(fc_lmdb PUBLIC fc_replica PRIVATE PkgConfig::LMDB)

add_folders(fc_config util/config)
target_link_libraries(fc_config PUBLIC fc_util PRIVATE PkgConfig::YAML)

add_folders(fc_json util/json)
target_link_libraries(fc_json PUBLIC fc_util PRIVATE PkgConfig::SODIUM m)

add_folders(fc_rdf rdf)
target_link_libraries(fc_rdf PUBLIC fc_json PRIVATE PkgConfig::EXPAT PkgConfig::CRYPTO
                      fc_libicui18n fc_libicuuc m)

# Every document goes through these.
file(GLOB readers CONFIGURE_DEPENDS util/json/*.c rdf/graph/*.c rdf/jsonld/*.c rdf/parse/*.c)
set_source_files_properties(${readers} PROPERTIES COMPILE_OPTIONS $<$<CONFIG:Release>:-O3>)

add_folders(fc_store util/text model index derived)
target_link_libraries(fc_store PUBLIC fc_replica fc_rdf
                      PRIVATE PkgConfig::UTF8PROC fc_libicui18n fc_libicuuc roaring::roaring ${STEMMER})

# Compiles data tables (util/text/README.md) for the C file that includes them. Each NAME.txt is in
# the folder of that file.
add_executable(fc-table util/text/compile.c util/text/name_list.c util/text/words.c)
target_link_libraries(fc-table PRIVATE fc_util PkgConfig::UTF8PROC)
function(fc_compile_tables source)
    cmake_path(GET source PARENT_PATH folder)
    set(tables ${CMAKE_CURRENT_BINARY_DIR}/tables)
    file(MAKE_DIRECTORY ${tables})
    set_property(SOURCE ${source} APPEND PROPERTY INCLUDE_DIRECTORIES ${tables})
    foreach(name ${ARGN})
        set(table ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/${name}.txt)
        add_custom_command(OUTPUT ${tables}/${name}.inc DEPENDS fc-table ${table}
                           COMMAND fc-table ${table} ${tables}/${name}.inc VERBATIM)
        set_property(SOURCE ${source} APPEND PROPERTY OBJECT_DEPENDS ${tables}/${name}.inc)
    endforeach()
endfunction()

# Writes a row {"NAME", "text"} for each file that matches PATTERN. SOURCE includes the rows under
# its own name: x.c includes "x.inc".
function(fc_embed_texts source pattern)
    file(GLOB paths CONFIGURE_DEPENDS ${pattern})
    set(rows "")
    foreach(path ${paths})
        cmake_path(GET path STEM name)
        string(APPEND rows "{\"${name}\", (const char *)(const unsigned char[]){\n"
                           "#embed \"${path}\"\n, 0}},\n")
    endforeach()
    cmake_path(GET source STEM stem)
    file(CONFIGURE OUTPUT texts/${stem}.inc CONTENT "${rows}" @ONLY)
    set_property(SOURCE ${source} APPEND PROPERTY INCLUDE_DIRECTORIES ${CMAKE_CURRENT_BINARY_DIR}/texts)
endfunction()

fc_compile_tables(util/text/audience_words.c audience_words secrecy_marks)
fc_compile_tables(util/text/iso639.c iso639)
fc_compile_tables(util/text/theme.c themes)
fc_compile_tables(util/text/value_name.c language_names kind_names)
fc_compile_tables(model/document/country.c countries country_numbers)
fc_compile_tables(model/codes/gazetteer.c places place_ranges regions)
fc_compile_tables(model/codes/towns.c towns)
fc_compile_tables(search/parse/field_names.c field_names state_names)
fc_compile_tables(model/price/currency_words.c currency_words)

# The tables of model/vocabulary/ are compiled into one hash table.
file(GLOB vocabularies CONFIGURE_DEPENDS model/vocabulary/*.c)
list(FILTER vocabularies EXCLUDE REGEX "/lookup\\.c$")
add_executable(fc-vocabularies ${vocabularies})
target_link_libraries(fc-vocabularies PRIVATE fc_util)
add_custom_command(OUTPUT vocabularies.c COMMAND fc-vocabularies vocabularies.c
                   DEPENDS fc-vocabularies COMMENT "Compiling the vocabularies")
target_sources(fc_store PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/vocabularies.c)

# The files of index/thesaurus/words/ are compiled into one table, which the program contains.
file(GLOB_RECURSE words CONFIGURE_DEPENDS index/thesaurus/words/*.yaml)
set(stop_words ${CMAKE_CURRENT_SOURCE_DIR}/index/thesaurus/words/small.yaml) # must come first
list(REMOVE_ITEM words ${stop_words})
list(PREPEND words ${stop_words})
add_executable(fc-concepts index/thesaurus/compile.c index/thesaurus/phrase.c model/document/stem.c
               util/text/iso639.c model/document/country.c model/document/text.c util/text/words.c
               util/text/theme.c util/text/name_list.c util/text/value_name.c)
target_link_libraries(fc-concepts PRIVATE fc_util PkgConfig::UTF8PROC ${STEMMER})
set(concepts ${CMAKE_CURRENT_BINARY_DIR}/concepts.table)
add_custom_command(OUTPUT ${concepts} ${concepts}.h COMMAND fc-concepts ${concepts} ${words}
                   DEPENDS fc-concepts ${words} COMMENT "Compiling the thesaurus")
set_source_files_properties(index/thesaurus/concepts.c PROPERTIES OBJECT_DEPENDS ${concepts}
    COMPILE_DEFINITIONS "FC_CONCEPTS_TABLE=\"${concepts}\";FC_CONCEPTS_HEADER=\"${concepts}.h\"")

# So are the code lists.
file(GLOB code_lists CONFIGURE_DEPENDS model/codes/lists/*.txt)
add_executable(fc-codes model/codes/compile.c model/codes/lookup_key.c util/text/iso639.c util/text/words.c util/text/name_list.c
               util/text/value_name.c)
target_link_libraries(fc-codes PRIVATE fc_util PkgConfig::UTF8PROC)
add_dependencies(fc-concepts fc-codes) # or parallel make would write their shared tables twice
set(codes ${CMAKE_CURRENT_BINARY_DIR}/codes.table.h)
add_custom_command(OUTPUT ${codes} COMMAND fc-codes ${codes} ${CMAKE_CURRENT_SOURCE_DIR}/model/codes/lists
                   DEPENDS fc-codes ${code_lists} COMMENT "Compiling the code lists")
set_source_files_properties(model/codes/phrases.c PROPERTIES OBJECT_DEPENDS ${codes}
                            COMPILE_DEFINITIONS "FC_CODES_TABLE=\"${codes}\"")

add_folders(fc_search search)
target_link_libraries(fc_search PUBLIC fc_store)

# The core's tests check their stores with fc_verify, so it links no more than the core.
file(GLOB sources CONFIGURE_DEPENDS maintenance/*.c)
list(FILTER sources EXCLUDE REGEX "/scrub\\.c$")
add_library(fc_verify STATIC ${sources})
target_link_libraries(fc_verify PUBLIC fc_replica)
add_library(fc_scrub STATIC maintenance/scrub.c)
target_link_libraries(fc_scrub PUBLIC fc_verify fc_store fc_lmdb)
