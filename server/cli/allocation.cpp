// The standard behaviour of `new` on top of mimalloc's malloc. mimalloc's own operators, as distributions build them,
// abort silently when memory runs out: they neither call the new-handler nor throw std::bad_alloc.
#include <cstdlib>
#include <new>

void* operator new(std::size_t bytes) {
    for (;;) {
        if (void* memory = std::malloc(bytes == 0 ? 1 : bytes)) return memory;
        const std::new_handler handler = std::get_new_handler();
        if (handler == nullptr) throw std::bad_alloc();
        handler();
    }
}

void* operator new[](std::size_t bytes) { return operator new(bytes); }

void operator delete(void* memory) noexcept { std::free(memory); }
void operator delete(void* memory, std::size_t) noexcept { std::free(memory); }
void operator delete[](void* memory) noexcept { std::free(memory); }
void operator delete[](void* memory, std::size_t) noexcept { std::free(memory); }
