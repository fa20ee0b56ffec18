// Linked into every program that uses mimalloc: lets a heap that grows large use pages of 2 MB, where the kernel offers
// them. See docs/decisions/0005-mimalloc-for-virtual-time.md.
#include <mimalloc.h>

namespace {

// Only a default: MIMALLOC_LARGE_OS_PAGES=0 in the environment turns it off.
[[gnu::constructor]] void prefer_huge_pages() {
  mi_option_set_enabled_default(mi_option_large_os_pages, true);
}

}  // namespace
