// With MinGW's GCC, a thread's storage is freed before the destructors of its thread_local objects run (GCC bug 80816).
// The linker sends their registration here instead (--wrap, see CMakeLists.txt), so they never run. Sawt's thread_local
// objects are small caches, and its threads live long.
extern "C" int skip_destructor(void (*destructor)(void*), void* object, void* module) asm("__wrap___cxa_thread_atexit");

int skip_destructor(void (* /*destructor*/)(void*), void* /*object*/, void* /*module*/) { return 0; }
