# Figures beside their limits: ./tests/bench/run builds and runs this.
pkg_check_modules(SQLITE REQUIRED IMPORTED_TARGET sqlite3) # FTS5, to hold the search against
pkg_check_modules(SERD REQUIRED IMPORTED_TARGET serd-0>=0.30) # which reads as it does
pkg_check_modules(YAJL REQUIRED IMPORTED_TARGET yajl>=2.1) # the peer for reading JSON
file(GLOB sources CONFIGURE_DEPENDS *.c)
add_executable(fedcat-bench ${sources})
target_link_libraries(fedcat-bench PRIVATE fc_test_support PkgConfig::ZMQ PkgConfig::LMDB
                      PkgConfig::SODIUM PkgConfig::SQLITE PkgConfig::SERD PkgConfig::YAJL m)

# Tables of papers made again: ./tests/bench/published/run.
file(GLOB published CONFIGURE_DEPENDS published/*.c)
add_executable(fedcat-published ${published})
target_link_libraries(fedcat-published PRIVATE fc_sim)

# How good answers are: fedcat-answers tests/bench/questions.
add_executable(fedcat-answers questions/answers.c bench.c fts.c fixture.c offers.c)
target_link_libraries(fedcat-answers PRIVATE fc_test_support PkgConfig::JANSSON PkgConfig::SQLITE m)

# fedcat beside other programs: tests/bench/peers.
add_executable(fedcat-pair beside/pair.c bench.c daemons.c offers.c)
target_link_libraries(fedcat-pair PRIVATE fc_test_support)
add_executable(fedcat-floor beside/floor.c bench.c)
target_link_libraries(fedcat-floor PRIVATE fc_test_support PkgConfig::ZMQ PkgConfig::SODIUM)

# Feeds of many sizes, and the bytes that it takes to fetch them: tests/bench/joining.
add_executable(fedcat-feeds beside/feeds.c offers.c)
target_link_libraries(fedcat-feeds PRIVATE fc_test_support)
