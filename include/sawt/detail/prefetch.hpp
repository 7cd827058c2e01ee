// Asks the processor for memory that will be read in a moment.
#pragma once

namespace sawt {

inline void prefetch(const void* soon) {
    __builtin_prefetch(soon);
    __asm__ __volatile__(
        "");  // else gcc 12 finds that a function which only prefetches does nothing, and drops its calls
}

}  // namespace sawt
