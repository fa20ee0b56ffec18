// Tests that a port stays free between the moment at which it is chosen and the start of its server.
#include <doctest/doctest.h>

#include <set>

#include "libs/base/processes.hpp"

namespace kubeloop {
namespace {

TEST_CASE("a free port is not handed out twice") {
  constexpr std::size_t kPorts = 400;  // among so many, the kernel's random choice repeats about ten
  std::set<int> ports;
  for (std::size_t i = 0; i < kPorts; ++i) ports.insert(find_free_port());
  CHECK(ports.size() == kPorts);
  CHECK_FALSE(ports.contains(0));
}

TEST_CASE("a port has one reservation at a time") {
  const int port = find_free_port();
  auto first = reserve_port(port);
  REQUIRE(first.has_value());
  const auto second = reserve_port(port);
  REQUIRE_FALSE(second.has_value());
  CHECK(second.error().reason() == "AddressInUse");
  CHECK(second.error().message() == "bind 127.0.0.1:" + std::to_string(port) + ": Address already in use");
  first->reset();
  CHECK(reserve_port(port).has_value());
}

}  // namespace
}  // namespace kubeloop
