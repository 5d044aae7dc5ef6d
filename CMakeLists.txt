cmake_minimum_required(VERSION 4.4)
project(fedcat VERSION 0.7.0 LANGUAGES C
        DESCRIPTION "A peer of a federated catalogue without an operator in the middle")

if(NOT (CMAKE_C_COMPILER_ID STREQUAL GNU AND CMAKE_C_COMPILER_VERSION VERSION_GREATER_EQUAL 16) AND
   NOT (CMAKE_C_COMPILER_ID STREQUAL Clang AND CMAKE_C_COMPILER_VERSION VERSION_GREATER_EQUAL 22))
    message(FATAL_ERROR "fedcat needs GCC 16 or Clang 22, but ${CMAKE_C_COMPILER} is "
                        "${CMAKE_C_COMPILER_ID} ${CMAKE_C_COMPILER_VERSION}")
endif()
set(CMAKE_C_STANDARD 23)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
if(NOT CMAKE_BUILD_TYPE AND PROJECT_IS_TOP_LEVEL)
    set(CMAKE_BUILD_TYPE Release)
endif()

option(FEDCAT_WERROR "Treat warnings as errors (for continuous integration)" OFF)
option(FEDCAT_SANITIZE "Build with AddressSanitizer and UndefinedBehaviorSanitizer" OFF)
option(FEDCAT_TSAN "Build with ThreadSanitizer" OFF)
option(FEDCAT_FUZZ "Build the fuzz targets with libFuzzer (clang only)" OFF)
option(FEDCAT_TESTS "Build the tests" OFF)
option(FEDCAT_BENCH "Build the benchmarks" OFF)

if(CMAKE_SIZEOF_VOID_P LESS 8)
    message(FATAL_ERROR "fedcat needs a 64-bit system: it maps its whole store into memory")
endif()

include(GNUInstallDirs)
find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium>=1.0.18)
# Not through pkg-config: the name differs between versions, and Debian 13's .pc file is wrong.
find_path(MSGPACK_INCLUDE_DIR msgpack/pack.h REQUIRED)
find_library(MSGPACK_LIBRARY NAMES msgpack-c msgpackc REQUIRED)
add_library(fc_msgpack INTERFACE)
target_include_directories(fc_msgpack SYSTEM INTERFACE ${MSGPACK_INCLUDE_DIR})
target_link_libraries(fc_msgpack INTERFACE ${MSGPACK_LIBRARY})
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)
pkg_check_modules(JANSSON REQUIRED IMPORTED_TARGET jansson>=2.14)
pkg_check_modules(CRYPTO REQUIRED IMPORTED_TARGET libcrypto>=3.0)
pkg_check_modules(EXPAT REQUIRED IMPORTED_TARGET expat>=2.4)
pkg_check_modules(UTF8PROC REQUIRED IMPORTED_TARGET libutf8proc)
pkg_check_modules(UCHARDET REQUIRED IMPORTED_TARGET uchardet)
pkg_check_modules(ICU REQUIRED IMPORTED_TARGET icu-i18n icu-uc)
find_package(roaring REQUIRED)
find_library(STEMMER stemmer REQUIRED)
pkg_check_modules(LMDB REQUIRED IMPORTED_TARGET lmdb)
pkg_check_modules(ZMQ REQUIRED IMPORTED_TARGET libzmq>=4.3.4)
pkg_check_modules(CZMQ REQUIRED IMPORTED_TARGET libczmq>=4.2)
pkg_check_modules(YAML REQUIRED IMPORTED_TARGET yaml-0.1)
pkg_check_modules(MICROHTTPD REQUIRED IMPORTED_TARGET libmicrohttpd>=0.9.75 gnutls)
pkg_check_modules(ZLIB REQUIRED IMPORTED_TARGET zlib)
pkg_check_modules(ARCHIVE REQUIRED IMPORTED_TARGET libarchive>=3.4)
pkg_check_modules(CURL REQUIRED IMPORTED_TARGET libcurl>=7.85)
pkg_check_modules(SYSTEMD REQUIRED IMPORTED_TARGET libsystemd)
pkg_check_modules(IGRAPH REQUIRED IMPORTED_TARGET igraph>=0.10) # fedcat-sim alone links it
pkg_check_modules(JEMALLOC REQUIRED IMPORTED_TARGET jemalloc) # and this

# Adds the target fc_libNAME for a library that is loaded at its first use (store/util/os/library.h).
# It gives the headers of pkg-config's MODULE, and the soname in the macro FC_LIBNAME.
function(fc_add_lazy_library name module)
    set(file ${pkgcfg_lib_${module}_${name}})
    execute_process(COMMAND ${CMAKE_OBJDUMP} --private-headers ${file} OUTPUT_VARIABLE headers)
    if(NOT headers MATCHES "SONAME +([^\n]+)")
        message(FATAL_ERROR "fedcat needs lib${name} as a shared library, but found '${file}'")
    endif()
    set(soname ${CMAKE_MATCH_1})
    string(TOUPPER FC_LIB${name} macro)
    add_library(fc_lib${name} INTERFACE)
    target_include_directories(fc_lib${name} SYSTEM INTERFACE ${${module}_INCLUDE_DIRS})
    target_compile_definitions(fc_lib${name} INTERFACE ${macro}="${soname}")
    set(lazy_libraries ${lazy_libraries} ${soname} PARENT_SCOPE)
    # An upgrade of the library may change the soname.
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
endfunction()
set(lazy_libraries "")
fc_add_lazy_library(archive ARCHIVE)
fc_add_lazy_library(curl CURL)
fc_add_lazy_library(czmq CZMQ)
fc_add_lazy_library(gnutls MICROHTTPD)
fc_add_lazy_library(icui18n ICU)
fc_add_lazy_library(icuuc ICU)
fc_add_lazy_library(microhttpd MICROHTTPD)
fc_add_lazy_library(systemd SYSTEMD)
fc_add_lazy_library(uchardet UCHARDET)
fc_add_lazy_library(zmq ZMQ)

# Assertions of our own invariants stay on in release builds.
string(REPLACE "-DNDEBUG" "" CMAKE_C_FLAGS_RELEASE "${CMAKE_C_FLAGS_RELEASE}")
string(REPLACE "-DNDEBUG" "" CMAKE_C_FLAGS_RELWITHDEBINFO "${CMAKE_C_FLAGS_RELWITHDEBINFO}")
string(REPLACE "-O3" "-O2" CMAKE_C_FLAGS_RELEASE "${CMAKE_C_FLAGS_RELEASE}")

add_library(fc_options INTERFACE)
target_include_directories(fc_options INTERFACE ${PROJECT_SOURCE_DIR})
target_compile_definitions(fc_options INTERFACE _GNU_SOURCE FEDCAT_VERSION="${PROJECT_VERSION}")
target_compile_options(fc_options INTERFACE
    -Wall -Wextra -Wshadow -Wstrict-prototypes -Wmissing-prototypes -Wpointer-arith -Wwrite-strings
    -Wundef -Wvla -Wcast-qual -Wformat=2 -Wswitch-enum -Wno-missing-field-initializers
    -fno-common -fstack-protector-strong
    $<$<BOOL:${FEDCAT_WERROR}>:-Werror>
    # Otherwise "= {0}" clears only the first member of a union (test_initialisers).
    $<$<C_COMPILER_ID:GNU>:-fzero-init-padding-bits=unions>)
if(FEDCAT_SANITIZE)
    target_compile_options(fc_options INTERFACE -fsanitize=address,undefined
                           -fno-sanitize-recover=all -fno-omit-frame-pointer -gline-tables-only)
    # Without PIE, a program need not relocate the sanitizers' large tables at each start.
    target_link_options(fc_options INTERFACE -fsanitize=address,undefined
                        $<$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>:-no-pie>)
elseif(FEDCAT_TSAN)
    target_compile_options(fc_options INTERFACE -fsanitize=thread -gline-tables-only)
    target_link_options(fc_options INTERFACE -fsanitize=thread)
endif()
if(FEDCAT_SANITIZE OR FEDCAT_TSAN)
    # Not among fc_options, where it would override the -O0 of a target.
    add_compile_options(-O1)
endif()

if(FEDCAT_FUZZ)
    target_compile_options(fc_options INTERFACE -fsanitize=fuzzer-no-link) # coverage to steer by
endif()

add_subdirectory(store)
add_subdirectory(net)
add_subdirectory(node)
add_subdirectory(sim)
if(PROJECT_IS_TOP_LEVEL)
    add_subdirectory(node/packaging)
endif()
if(FEDCAT_TESTS OR FEDCAT_BENCH)
    enable_testing()
    add_subdirectory(tests)
endif()
