// Tests the pure parts of node mode: paths that try to leave the root, and the list of routes.
#include "libs/base/node_mode.hpp"

#include <doctest/doctest.h>

namespace kubeloop {

TEST_CASE("no spelling of a path leads above the root of a node") {
  CHECK(path_on_node("/etc/kubernetes/../passwd") == "/etc/passwd");
  CHECK(path_on_node("../../..//etc/./passwd") == "/etc/passwd");
  CHECK(path_on_node("/a/b/../../../..") == "/");
  CHECK(path_on_node("") == "/");
  CHECK(path_on_node("-") == "/-");
  CHECK(path_on_node("/a/.../..b") == "/a/.../..b");
  CHECK(path_on_node(std::string_view("/..\0x", 5)) == "/..?x");
}

TEST_CASE("outside node mode a path stays as it is") {
  CHECK(path_on_host("../a") == "../a");
}

TEST_CASE("the routes of a node are addresses with local ports") {
  const NodeRoutes expected{{"172.18.0.1:6443", 41234}, {"127.0.0.1:40001", 40001}};
  CHECK(parse_node_routes("172.18.0.1:6443=41234,127.0.0.1:40001=40001").value() == expected);
  CHECK(parse_node_routes("").value().empty());
  for (const char* wrong : {"a:1", "a=1", "a:1=", "a:1=0", "a:1=65536", "a:1=2x", "a:1=2=3"})
    CHECK_MESSAGE(!parse_node_routes(wrong), wrong);
}

}  // namespace kubeloop
