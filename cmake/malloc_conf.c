// The settings of jemalloc. docs/decisions/0005-jemalloc.md has the measurements.
const char* malloc_conf =
#ifdef KUBELOOP_LARGE_PAGES
    // Pages of 2 MB, where Linux offers them, save page faults and address translations.
    "thp:always,"
#endif
    // One thread does nearly all the work.
    "narenas:1,"
    // A thread keeps more of the blocks that it has freed: one document has hundreds.
    "tcache_nslots_small_max:2048,lg_tcache_nslots_mul:3,tcache_gc_incr_bytes:16777216";
