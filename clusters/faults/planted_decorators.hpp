// Planted mistakes (libs/base/planted.hpp) in the traffic between a component, the hub and its disk. Each function
// wraps its argument in a decorator that makes the mistake, if one of its mistakes is active, and else returns it
// unchanged. In the released programs no mistake is ever active.
#pragma once
#include <memory>

#include "apiserver/storage/disk.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::simulator {

// Mistakes of the client library. Apply it last, so that the requests pass the injected faults after the mistake.
std::unique_ptr<http::CuttableTransport> with_client_mistakes(std::unique_ptr<http::CuttableTransport> link);
// Mistakes of the hub's watches. Apply it before the observers, so that they take the mistake for the hub's.
std::unique_ptr<http::CuttableTransport> with_watch_mistakes(std::unique_ptr<http::CuttableTransport> link);
// Mistakes of the store in using its disk.
std::unique_ptr<apiserver::DiskRunner> with_disk_mistakes(std::unique_ptr<apiserver::DiskRunner> runner);

}  // namespace kubeloop::simulator
