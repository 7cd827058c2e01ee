# What every target needs on Windows, and the resources of the executable.
add_compile_definitions(_WIN32_WINNT=0x0A00 WIN32_LEAN_AND_MEAN NOMINMAX NOGDI)
add_compile_options($<$<COMPILE_LANGUAGE:CXX>:-Wa,-mbig-obj>)
add_link_options(LINKER:--stack,8388608)  # as on Linux; threads get the same
string(PREPEND CMAKE_CXX_STANDARD_LIBRARIES "${sawt_dependencies}/lib/libz.a -lws2_32 -lmswsock -liphlpapi -lbcrypt -lcrypt32 -lpowrprof ")
enable_language(RC)

# Adds the icon, the version information and the manifest.
function(sawt_add_windows_resources target)
  find_program(RSVG_CONVERT rsvg-convert REQUIRED)
  find_program(ICOTOOL icotool REQUIRED)
  set(drawing ${PROJECT_SOURCE_DIR}/web/shared/icon.svg)
  set(manifest ${PROJECT_SOURCE_DIR}/packaging/windows/sawt.manifest)
  set(folder ${CMAKE_CURRENT_BINARY_DIR}/${target}-resources)
  set(icon ${folder}/sawt.ico)
  foreach(pixels 16 24 32 48 256)
    list(APPEND render COMMAND ${RSVG_CONVERT} --width ${pixels} --height ${pixels} --output icon-${pixels}.png ${drawing})
  endforeach()
  add_custom_command(OUTPUT ${icon} ${render}
    COMMAND ${ICOTOOL} --create --output ${icon} icon-16.png icon-24.png icon-32.png icon-48.png --raw icon-256.png
    DEPENDS ${drawing}
    WORKING_DIRECTORY ${folder}
    COMMENT "Drawing the icon"
    VERBATIM)
  configure_file(${PROJECT_SOURCE_DIR}/packaging/windows/sawt.rc.in ${folder}/sawt.rc @ONLY)
  target_sources(${target} PRIVATE ${folder}/sawt.rc)
  set_source_files_properties(${folder}/sawt.rc PROPERTIES OBJECT_DEPENDS "${icon};${manifest}")
endfunction()
