// The settings of jemalloc. docs/decisions/0005-jemalloc.md has the measurements.
const char* malloc_conf =
    // One arena is enough, because one thread does nearly all the work.
    "narenas:1,"
#ifdef KUBELOOP_VIRTUAL_TIME
    // Pages of 2 MB, where Linux offers them, save page faults and address translations.
    "thp:always,"
    // Enlarges each thread's cache of freed blocks, because freeing one JSON document returns hundreds at once.
    "tcache_nslots_small_max:2048,lg_tcache_nslots_mul:3,tcache_gc_incr_bytes:16777216";
#else
    // A daemon runs for long, mostly idle, so it keeps less of what it has freed.
    "tcache_nslots_small_max:512,tcache_max:4096,dirty_decay_ms:500";
#endif
