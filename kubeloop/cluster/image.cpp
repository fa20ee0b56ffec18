// `kubeloop image load`: declares images on the nodes of a running cluster, by an annotation that their kubelets read.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "clusters/launcher/credentials.hpp"
#include "kubelet-sim/runtime/runtime.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/base/text.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::cli {

struct NodeWithImages {
  api::ObjectMeta metadata;
};
BOOST_DESCRIBE_STRUCT(NodeWithImages, (), (metadata))
struct NodesWithImages {
  std::vector<NodeWithImages> items;
};
BOOST_DESCRIBE_STRUCT(NodesWithImages, (), (items))

namespace {

std::string patch_with_images(const api::ObjectMeta& node, const std::vector<std::string>& images) {
  std::set<std::string> all(images.begin(), images.end());
  if (const auto loaded = node.annotations.find(kubelet_sim::kLoadedImagesAnnotation);
      loaded != node.annotations.end()) {
    for (const auto name : split(loaded->second, ',')) all.emplace(name);
  }
  all.erase("");
  nlohmann::json patch;
  patch["metadata"]["annotations"][kubelet_sim::kLoadedImagesAnnotation] = fmt::format("{}", fmt::join(all, ","));
  return patch.dump();
}

Result<void> check_image_names(const std::vector<std::string>& images) {
  for (const auto& image : images) {
    const std::string error = kubelet_sim::image_name_error(image);
    if (!error.empty())
      return failure(400, "BadRequest", fmt::format("\"{}\" is not a valid image name: {}", image, error));
  }
  return {};
}

awaitable<int> load_images(const Env& env, asio::io_context& context, ImageCommand command, Terminal& terminal) {
  if (const auto valid = check_image_names(command.images); !valid) co_return terminal.fail(valid.error());
  auto hub = simulator::connect_to_cluster(env, context, command.name);
  if (!hub) co_return terminal.fail(hub.error());
  client::ApiClient client(**hub, {.actor = "kubeloop"});
  const auto text = co_await client.list(api::kNodes, client::ListOptions());
  auto nodes = text ? api::decode_view<NodesWithImages>(*text) : failure(text.error());
  if (!nodes) co_return terminal.fail(nodes.error());
  std::set<std::string> unknown(command.nodes.begin(), command.nodes.end());
  if (!unknown.empty())
    std::erase_if(nodes->items, [&](const auto& one) { return unknown.erase(one.metadata.name) == 0; });
  if (!unknown.empty())
    co_return terminal.fail(Status(404, "NotFound", fmt::format("there is no node \"{}\"", *unknown.begin())));
  for (const auto& node : nodes->items) {
    const auto patched = co_await client.patch(api::kNodes, "", node.metadata.name, client::PatchType::kMerge,
                                               patch_with_images(node.metadata, command.images), client::Cause());
    if (!patched) co_return terminal.fail(patched.error());
  }
  const std::size_t count = nodes->items.size();
  for (const auto& image : command.images)
    print_text(fmt::format("{} is on {} node{}\n", image, count, count == 1 ? "" : "s"));
  co_return 0;
}

}  // namespace

int run_image_load(const ImageCommand& command) {
  Terminal terminal;
  return run_real(
      [&](const Env& env, asio::io_context& context) { return load_images(env, context, command, terminal); });
}

}  // namespace kubeloop::cli
