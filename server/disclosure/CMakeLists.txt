# The disclosure policy: what each audience may know of a workshop. Pure.
sawt_layer(disclosure)
target_link_libraries(sawt_disclosure PUBLIC sawt::sawt)
