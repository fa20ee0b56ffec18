// Tests that addresses and networks are read as Go's net.ParseIP and net.ParseCIDR read them.
#include "libs/api/ip_address.hpp"

#include <doctest/doctest.h>

namespace kubeloop::api {
namespace {

TEST_CASE("a network is an address and a prefix length without a sign") {
  const IpNetwork network = parse_network("10.96.0.1/012").value();
  CHECK(network.ip.v4_number() == 0x0a600001);
  CHECK(network.bits == 12);
  CHECK(parse_network("fd00::/128"));
  for (const char* text : {"0.0.0.0/-0", "10.0.0.0/+8", "10.0.0.0/33", "fd00::/264", "10.0.0.0", "10.0.0.0/"})
    CHECK_MESSAGE(!parse_network(text), text);
  CHECK_FALSE(parse_ip(std::string("10.0.0.1") + '\0' + "x"));
}

}  // namespace
}  // namespace kubeloop::api
