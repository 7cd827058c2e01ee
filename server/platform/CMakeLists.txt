# Every call to the operating system. Not compiled in batches, because some system headers conflict with each other.
file(GLOB implementations CONFIGURE_DEPENDS posix/*.cpp linux/*.cpp)
sawt_layer(platform ${implementations})
set_target_properties(sawt_platform PROPERTIES UNITY_BUILD OFF)
pkg_check_modules(URING REQUIRED IMPORTED_TARGET liburing)
target_link_libraries(sawt_platform PUBLIC Boost::headers Threads::Threads PRIVATE PkgConfig::URING)
