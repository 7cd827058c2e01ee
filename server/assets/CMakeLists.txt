# The pages, packed into the program. Node only packs them; the program needs none.
sawt_require_npm_packages()
file(GLOB_RECURSE web_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/web/shared/* ${PROJECT_SOURCE_DIR}/web/phone/* ${PROJECT_SOURCE_DIR}/web/stage/*
  ${PROJECT_SOURCE_DIR}/web/desk/* ${PROJECT_SOURCE_DIR}/web/records/* ${PROJECT_SOURCE_DIR}/web/check/* ${PROJECT_SOURCE_DIR}/web/words/*
  ${PROJECT_SOURCE_DIR}/web/build/* ${PROJECT_SOURCE_DIR}/web/pack.mjs ${PROJECT_SOURCE_DIR}/web/help/* ${PROJECT_SOURCE_DIR}/web/samples/*
  ${PROJECT_SOURCE_DIR}/docs/*.md ${PROJECT_SOURCE_DIR}/docs/images/* ${PROJECT_SOURCE_DIR}/server/agendas/* ${CMAKE_CURRENT_SOURCE_DIR}/*.jsonl)
set(packed ${PROJECT_BINARY_DIR}/pages)
add_custom_command(
  OUTPUT ${packed}/pages.cpp ${packed}/pages.S
  COMMAND ${NODE} ${PROJECT_SOURCE_DIR}/web/pack.mjs ${packed}
  COMMAND ${CMAKE_COMMAND} -E touch ${packed}/pages.cpp ${packed}/pages.S
  DEPENDS ${web_sources} ${PROJECT_SOURCE_DIR}/web/package-lock.json ${PROJECT_SOURCE_DIR}/server/record/counting-rules.txt
  JOB_POOL ${CMAKE_JOB_POOL_COMPILE}
  COMMENT "Packing the pages"
  VERBATIM)
find_package(ZLIB REQUIRED)
add_library(sawt_pages OBJECT find_page.cpp ${packed}/pages.cpp ${packed}/pages.S)
set_target_properties(sawt_pages PROPERTIES UNITY_BUILD OFF)
target_link_libraries(sawt_pages PUBLIC ZLIB::ZLIB PRIVATE sawt_options)
target_include_directories(sawt_pages PRIVATE ${PROJECT_SOURCE_DIR})
