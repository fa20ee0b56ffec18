// Tests the parser of Corefiles, the images of the add-ons, and that the Gateway API costs nothing until it is used.
// tests/simulation/containers/kubeadm-*.yaml test what they do in a cluster.
#include "kubelet-sim/traffic/corefile.hpp"

#include "features/toolbox/kubeadm/addons.hpp"
#include "libs/os/images/mistakes.hpp"
#include "tests/kubelet-sim/kubelet_world.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::kubelet_sim::traffic {
namespace {

std::expected<Corefile, std::string> corefile_from(const std::string& text) {
  return parse_corefile(text, "Corefile", [](const std::string& path) {
    return path == "/etc/resolv.conf" ? std::optional<std::string>("nameserver 192.0.2.1\n") : std::nullopt;
  });
}

TEST_CASE("a wrong Corefile is refused in the words of CoreDNS") {
  const std::pair<std::string, std::string> rows[] = {
      {". {\n errors\n forwad . 1.1.1.1\n}", "Corefile:3 - Error during parsing: Unknown directive 'forwad'"},
      {". {\n errors\n", "expecting '}'"},
      {". {\n}\n}", "Corefile:3 - Error during parsing: Unexpected '}'"},
      {"{\n}", "Unexpected token '{'"},
      {". { a { b { c { d { e { } } } } } }", "Unexpected token '{'"},
      {". {\n forward .\n}", "plugin/forward: Corefile:2 - Error during parsing: Wrong argument count"},
      {". {\n forward . /etc/resolve.conf\n}", "plugin/forward: not an IP address or file: \"/etc/resolve.conf\""},
      {". {\n kubernetes {\n pod insecure\n }\n}", "unknown property 'pod'"},
      {". {\n kubernetes a\n kubernetes b\n}", "can only be used once per Server Block"},
      {". {\n kubernetes in-addr.arpa\n}", "non-reverse zone name must be used"},
      {". {\n rewrite name a\n}", "too few arguments"},
      {". {\n rewrite name regex ( b\n}", "invalid regex"},
      {". {\n}\n.:53 {\n}", "cannot serve dns://.:53 - it is already defined"},
      {".:x {\n}", "invalid port"},
      {std::string(kMaxCorefileBytes + 1, ' '), "larger than 256 KiB"}};
  for (const auto& row : rows) {
    const auto parsed = corefile_from(row.first);
    REQUIRE_MESSAGE(!parsed, row.first);
    CHECK_MESSAGE(parsed.error().contains(row.second), parsed.error());
  }
}

TEST_CASE("the server block with the longest zone answers, and snippets are imported") {
  const auto file = corefile_from(
      "(up) {\n forward . /etc/resolv.conf # as usual\n}\n. {\n import up\n}\n"
      "dns://Corp.Test.:53, 10.0.0.0/16 {\n log\n template ANY AAAA\n}\ncorp.test:1053 {\n}");
  REQUIRE(file);
  CHECK(file->block_for("notcorp.test", 53)->forwards.at(0).servers == std::vector<std::string>{"192.0.2.1:53"});
  CHECK(file->block_for("db.corp.test", 53)->logs_queries);
  CHECK(file->block_for("4.3.0.10.in-addr.arpa", 53)->logs_queries);
  CHECK(!file->block_for("db.corp.test", 1053)->logs_queries);
  CHECK(!file->block_for("example.com", 1053));
  CHECK(file->idle_plugins == std::vector<std::string>{"template"});
  CHECK(corefile_from(". {\n kubernetes cluster.local {\n noendpoints\n }\n}").value().idle_plugins ==
        std::vector<std::string>{"kubernetes noendpoints"});
}

TEST_CASE("each kind of rule rewrites the names that fit it") {
  auto rewritten = [](const std::string& rule, const std::string& name) {
    const auto file = corefile_from(". {\n rewrite " + rule + "\n}");
    REQUIRE(file);
    return file->blocks.at(0).rewrites.at(0).apply(name).value_or("-");
  };
  CHECK(rewritten("name A.test. b.test", "a.test") == "b.test");
  CHECK(rewritten("name a.test b.test", "x.a.test") == "-");
  CHECK(rewritten("name prefix old- new-", "old-db.test") == "new-db.test");
  CHECK(rewritten("name suffix .a.test. .b.test.", "x.a.test") == "x.b.test");
  CHECK(rewritten("continue name substring a.test b.test", "x.a.test.y") == "x.b.test.y");
  CHECK(rewritten("stop {\n name regex (.*)-(\\d+)\\.test\\.$ {2}.{1}.local\n answer auto\n }", "db-7.test") ==
        "7.db.local");
}

TEST_CASE("the images of the add-ons are known, and kube-proxy has the version of the cluster") {
  const auto images = kubeadm::addon_images("1.35.1");
  REQUIRE(images.size() == 3);
  CHECK(images[0] == "registry.k8s.io/kube-proxy:v1.35.1");
  for (const auto& image : images) {
    CHECK_MESSAGE((find_known_image(image) && find_image_mistake(image).rule.empty()), image);
  }
}

TEST_CASE("the kubelets do not ask for the Gateway API while no Gateway has a Service") {
  KubeletWorld world;
  world.run_for(10min);
  CHECK(world.count_sent("GET", "/ingresses") > 0);
  CHECK(world.count_sent("GET", "gateway.networking.k8s.io") == 0);
}

TEST_CASE("all labs bring the same definitions of the Gateway API") {
  auto definitions = [](const std::string& lab) {
    return tests::read_text(source_folder() + "/labs/" + lab + "/files/gateway-api.yaml");
  };
  const auto first = definitions("route-with-a-gateway");
  CHECK(first == addon_manifest("gateway-api"));
  CHECK(first.contains("httproutes.gateway.networking.k8s.io"));
  CHECK(definitions("replace-an-ingress") == first);
  CHECK(definitions("send-a-share-elsewhere") == first);
}

}  // namespace
}  // namespace kubeloop::kubelet_sim::traffic
