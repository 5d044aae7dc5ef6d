# What an installation has beside the programs, and the Debian packages: fedcat, and fedcat-sim, which
# brings libraries along that no node needs.
set(made ${CMAKE_CURRENT_BINARY_DIR})
set(FEDCAT_CONTACT "" CACHE STRING
    "Who maintains these packages and takes security reports: Name <address>. Empty: nobody")
set(security_page ${PROJECT_SOURCE_DIR}/docs/develop/contributing.md)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${security_page})
include(${CMAKE_CURRENT_SOURCE_DIR}/contact.cmake)
install(FILES fedcat.service fedcat-backup.service fedcat-backup.timer
        DESTINATION lib/systemd/system COMPONENT node)
install(FILES fedcat.sysusers DESTINATION lib/sysusers.d RENAME fedcat.conf COMPONENT node)
install(FILES fedcat.tmpfiles DESTINATION lib/tmpfiles.d RENAME fedcat.conf COMPONENT node)
install(CODE "set(configured \"${CMAKE_INSTALL_PREFIX}\")" COMPONENT node)
install(SCRIPT service_user.cmake COMPONENT node)

# The manual page and the completion come from the program's own table of commands.
# No pipe: gzip would make an empty page of a program that failed, and the build would go on.
add_custom_command(OUTPUT ${made}/fedcat.1.gz DEPENDS fedcat
                   COMMAND fedcat manual > ${made}/fedcat.1
                   COMMAND gzip -9nf ${made}/fedcat.1 VERBATIM)
foreach(shell bash zsh fish)
    add_custom_command(OUTPUT ${made}/fedcat.${shell} DEPENDS fedcat
                       COMMAND fedcat completion ${shell} > ${made}/fedcat.${shell} VERBATIM)
endforeach()
foreach(page fedcat.yaml.5 fedcat-sim.1)
    add_custom_command(OUTPUT ${made}/${page}.gz DEPENDS ${page} VERBATIM
                       COMMAND gzip -9nc ${CMAKE_CURRENT_SOURCE_DIR}/${page} > ${made}/${page}.gz)
endforeach()
# What the page checks with, for other websites.
set(npm ${CMAKE_CURRENT_SOURCE_DIR}/npm)
file(GLOB npm_files CONFIGURE_DEPENDS ${npm}/* ${PROJECT_SOURCE_DIR}/node/web/js/proof/*
     ${PROJECT_SOURCE_DIR}/node/web/vendor/*/*)
add_custom_command(OUTPUT ${made}/fedcat-verify.tgz DEPENDS ${npm_files}
                   COMMAND ${npm}/pack ${PROJECT_VERSION} ${made}/fedcat-verify.tgz VERBATIM)
add_custom_target(fedcat-manuals ALL DEPENDS ${made}/fedcat.1.gz ${made}/fedcat.bash
                  ${made}/fedcat.zsh ${made}/fedcat.fish
                  ${made}/fedcat.yaml.5.gz ${made}/fedcat-sim.1.gz ${made}/fedcat-verify.tgz)
install(FILES ${made}/fedcat-verify.tgz DESTINATION share/fedcat COMPONENT node)
install(FILES ${made}/fedcat.1.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 COMPONENT node)
install(FILES ${made}/fedcat.yaml.5.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man5 COMPONENT node)
install(FILES ${made}/fedcat.bash DESTINATION share/bash-completion/completions RENAME fedcat
        COMPONENT node)
install(FILES ${made}/fedcat.fish DESTINATION share/fish/vendor_completions.d COMPONENT node)
# Debian's zsh reads another folder in /usr than in /usr/local. The prefix is known only on installing.
install(CODE [[
    set(zsh_folder site-functions)
    if(CMAKE_INSTALL_PREFIX MATCHES "/usr/?$")
        set(zsh_folder vendor-completions)
    endif()]] COMPONENT node)
install(FILES ${made}/fedcat.zsh DESTINATION "share/zsh/\${zsh_folder}" RENAME _fedcat COMPONENT node)
install(FILES ${made}/fedcat-sim.1.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 COMPONENT sim)

# Both packages install into one manual, so that its links work.
set(manual ${PROJECT_SOURCE_DIR}/docs)
install(DIRECTORY ${manual}/ DESTINATION share/doc/fedcat COMPONENT node
        PATTERN simulate EXCLUDE PATTERN images EXCLUDE PATTERN site EXCLUDE
        PATTERN contributing.md EXCLUDE)
install(DIRECTORY ${manual}/simulate DESTINATION share/doc/fedcat COMPONENT sim)
install(FILES ${made}/contributing.md DESTINATION share/doc/fedcat/develop COMPONENT node)
install(FILES copyright DESTINATION share/doc/fedcat COMPONENT node)
install(DIRECTORY monitoring container notifications DESTINATION share/doc/fedcat/examples
        USE_SOURCE_PERMISSIONS COMPONENT node)
install(FILES copyright DESTINATION share/doc/fedcat-sim COMPONENT sim)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME fedcat)
set(CPACK_PACKAGE_VENDOR "the fedcat authors")
set(CPACK_PACKAGE_CONTACT "${maintainer}")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "") # each package has its own
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_PROJECT_CONFIG_FILE ${CMAKE_CURRENT_SOURCE_DIR}/release.cmake)
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_SOURCE_DIR}/staged.cmake)
set(CPACK_FEDCAT_SOURCE_DIR ${PROJECT_SOURCE_DIR})
set(CPACK_FEDCAT_NODE_LAZY_LIBRARIES ${lazy_libraries})
set(CPACK_COMPONENTS_ALL node sim)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_NODE_PACKAGE_NAME fedcat)
set(CPACK_DEBIAN_NODE_PACKAGE_SECTION net)
set(CPACK_DEBIAN_NODE_PACKAGE_DEPENDS adduser) # release.cmake adds to these
set(CPACK_DEBIAN_NODE_PACKAGE_SUGGESTS fedcat-sim)
set(CPACK_DEBIAN_NODE_DESCRIPTION "peer of a federated catalogue without an operator in the middle
Each node keeps a complete replica of the catalogue, publishes the entries of
its own participants as signed changes and gossips them to its peers. Answers
come from the node's own disk, online or not, with proofs that can be checked
offline.")
set(CPACK_DEBIAN_NODE_PACKAGE_CONTROL_EXTRA preinst postinst prerm postrm)
list(TRANSFORM CPACK_DEBIAN_NODE_PACKAGE_CONTROL_EXTRA PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
set(CPACK_DEBIAN_SIM_PACKAGE_NAME fedcat-sim)
set(CPACK_DEBIAN_SIM_PACKAGE_SECTION science)
set(CPACK_DEBIAN_SIM_DESCRIPTION "simulator of federated catalogues
Runs hundreds or thousands of nodes of a federated catalogue in one process,
with the protocol's own code under a virtual clock and network, for research
on topologies, failures and growth.")
# Until 0.1 one package held both.
set(CPACK_DEBIAN_SIM_PACKAGE_REPLACES "fedcat (<< 0.2)")
set(CPACK_DEBIAN_SIM_PACKAGE_BREAKS "fedcat (<< 0.2)")
include(CPack)
