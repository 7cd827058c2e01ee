find_package(SQLite3 REQUIRED)
find_package(fmt REQUIRED)
find_package(spdlog REQUIRED)

# A layer: the static library sawt_NAME, built from the sources of the current folder and any that are listed.
function(sawt_layer name)
  file(GLOB sources CONFIGURE_DEPENDS *.cpp)
  add_library(sawt_${name} STATIC ${sources} ${ARGN})
  target_include_directories(sawt_${name} PUBLIC ${PROJECT_SOURCE_DIR})
  target_link_libraries(sawt_${name} PRIVATE sawt_options)
  if(SAWT_STATIC AND NOT WIN32 AND name MATCHES "^(export|formats|zip|xlsx|downloads|transfer|workspaces|desktop|online|plain)$")
    # A single file has a size limit, and only ballots from the basic page wait for these layers. The Windows preset already uses -Os.
    target_compile_options(sawt_${name} PRIVATE -Os)
  elseif(NOT name MATCHES "^(platform|zip|log)$")  # the others all use JSON and large numbers
    sawt_precompile(sawt_${name} REUSE_FROM sawt_record)
  endif()
endfunction()

# Lowest first. tests/lint/layers.mjs checks that includes follow this order.
foreach(layer disclosure core export formats platform assets zip export/xlsx auth log downloads transfer workspaces desktop room net online plain hall api cli)
  add_subdirectory(${layer})
endforeach()
