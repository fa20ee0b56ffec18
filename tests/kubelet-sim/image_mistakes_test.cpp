// Tests which images can be pulled, and that a refusal names its rule.
#include "libs/os/images/mistakes.hpp"

#include "libs/base/text.hpp"
#include "libs/os/images/reference.hpp"
#include "tests/kubelet-sim/kubelet_world.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::kubelet_sim {
namespace {

TEST_CASE("image names are checked and completed as in Kubernetes") {
  const std::string table = tests::read_text(source_folder() + "/tests/golden/image_references.tsv");
  REQUIRE(table.size() > 5000);
  for (const auto row : split(trim(table), '\n')) {
    if (row.starts_with('#')) continue;
    const std::string image(row.substr(0, row.find('\t'))), error = image_name_error(image);
    const std::string result = error.empty() ? normalized_image(image) : error;
    CHECK(fmt::format("{}\t{}\t{}", image, is_image_reference(image), result) == row);
  }
}

TEST_CASE("the official images and those of Kubernetes' documentation can be pulled") {
  const std::string table = tests::read_text(source_folder() + "/tests/golden/public_images.txt");
  REQUIRE(table.size() > 5000);
  for (const auto row : split(trim(table), '\n')) {
    if (row.starts_with('#')) continue;
    auto words = split(row, ' ');
    if (words.size() == 1) words.emplace_back("latest");
    for (const auto tag : std::span(words).subspan(1)) {
      const std::string image = fmt::format("{}:{}", words[0], tag);
      CHECK_MESSAGE(find_image_mistake(image).rule == "", image);
    }
  }
}

TEST_CASE("a tag that nobody has listed is pulled unless it has a sign of a mistake") {
  for (const char* image : {"ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel3", "kong:3.9",
                            "python:3.14.0rc1-slim", "postgres:19beta1", "grafana/grafana:12.1.1-security-01",
                            "quay.io/argoproj/argocd:sha-3f2a1bc", "traefik:ramequin", "mongo:2.2",
                            "mailhog/mailhog:v1.1", "fluent/fluent-bit:2026.01", "shop/web:broken", "ubuntu:21.10"}) {
    CHECK_MESSAGE(find_image_mistake(image).rule == "", std::string(image));
  }
  const std::pair<const char*, const char*> mistakes[] = {
      {"ngnix", "must be that of an official image"},
      {"nginx:1.91", "1.91 is far from all its releases"},
      {"nginx:1.161", "far from"},
      {"nginx:1.27.999", "far from"},
      {"nginx:nope", "\"nope\" marks a tag"},
      {"kong:nope", "\"nope\" marks a tag"},
      {"nginx:purple", "none of its tags has the word \"purple\""},
      {"python:3.12-slin", "misspelt \"slim\""},
      {"traefik:lastest", "misspelt \"latest\""},
      {"registry.k8s.io/kube-apiserver:1.35.0", "written with a v"},
      {"registry.k8s.io/etcd", "no tag \"latest\""},
      {"gcr.io/google-samples/kubernetes-bootcamp:v10", "all its versions are known"},
      {"shop/web:missing", "\"missing\" marks an image"},
      {"non-existing-repo/non-existing-image:example", "\"non-exist\" marks an image"}};
  for (const auto& [image, rule] : mistakes) {
    const ImageMistake found = find_image_mistake(image);
    CHECK_MESSAGE((found.error != PullError::kNone && found.rule.contains(rule)), std::string(image), ": ", found.rule);
  }
}

TEST_CASE("an event names the rule by which a pull has failed") {
  KubeletWorld world;
  world.run_for(1s);
  world.give_network();
  world.create_pod(world.pod_body("slip", "nginx:1.91", "node-1"));
  world.run_for(5s);
  CHECK(std::ranges::any_of(world.events_about("Pod", "slip"), [](const std::string& event) {
    return event.starts_with("UnknownImage: ") && event.contains("1.91 is far from all its releases");
  }));
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
