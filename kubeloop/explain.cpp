// `kubeloop explain` and `kubeloop capacity`: ask the scheduler of a running cluster, and print its answer. For a pod
// that runs, `explain` adds what its kubelet guesses.
#include <fmt/format.h>

#include "clusters/launcher/credentials.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/views/ui/answers.hpp"

namespace kubeloop::cli {
namespace {

// A new pod like the one that a manifest describes: a Pod, or a workload with a pod template. Null for other objects.
nlohmann::json pod_like(const nlohmann::json& manifest) {
  using api::member_of;
  const auto& job = member_of(member_of(manifest, "spec"), "jobTemplate");
  const bool is_pod = member_of(manifest, "kind") == "Pod";
  const auto& given = is_pod ? manifest : member_of(member_of(job.is_null() ? manifest : job, "spec"), "template");
  if (!member_of(given, "spec").is_object()) return nullptr;
  nlohmann::json pod = {{"apiVersion", "v1"}, {"kind", "Pod"}, {"spec", given["spec"]}};
  pod["metadata"] = {{"generateName", "capacity-"}, {"labels", member_of(member_of(given, "metadata"), "labels")}};
  // A pod that `kubectl get` has printed names the node that it got, not one that it demands.
  if (member_of(member_of(given, "metadata"), "uid").is_string()) pod["spec"].erase("nodeName");
  return pod;
}

// The first pod in the file, after a dry run at the API server, which adds defaults, its priority and default requests.
awaitable<Result<std::string>> admitted_pod(const Env& env, asio::io_context& context, const ExplainCommand& command) {
  auto text = simulator::read_input_file(command.file);
  auto documents = text ? simulator::parse_manifests(*text, command.file) : failure(text.error());
  if (!documents) co_return failure(documents.error());
  auto found = std::ranges::find_if(*documents, [](const auto& one) { return pod_like(one.value).is_object(); });
  if (found == documents->end()) co_return failure(400, "", command.file + ": has neither a Pod nor a pod template");
  auto hub = simulator::connect_to_cluster(env, context, command.name);
  if (!hub) co_return failure(hub.error());
  const auto& own = api::member_of(api::member_of(found->value, "metadata"), "namespace");
  const auto namespace_ = http::url_encode(own.is_string() ? own.get<std::string>() : command.question.namespace_);
  client::ApiClient client(**hub, {.actor = "kubeloop"});
  co_return co_await client.raw("POST", api::kPods.path(namespace_, "") + "?dryRun=All&fieldValidation=Strict",
                                "application/json", api::json_text(pod_like(found->value)), client::Cause());
}

void add_guesses(std::string& answer, const nlohmann::json& guesses, const std::string& output) {
  if (guesses.empty()) return;
  if (output == "json") {
    auto document = nlohmann::json::parse(answer, nullptr, false);
    if (!document.is_object()) return;
    document["guesses"] = guesses;
    answer = document.dump(2) + "\n";
  } else {
    answer += output == "yaml" ? api::to_yaml({{"guesses", guesses}}) : simulator::guesses_text(guesses);
  }
}

awaitable<int> print_answer(const Env& env, asio::io_context& context, ExplainCommand command, Terminal& terminal) {
  auto directory = simulator::ClusterDirectory::of(command.name);
  if (!directory) co_return terminal.fail(directory.error());
  if (command.question.pod.starts_with("pod/")) command.question.pod.erase(0, 4);  // as `kubectl get -o name` prints it
  http::Request request("GET", command.question.target(scheduler::kExplainPath));
  if (!command.file.empty()) {
    auto pod = co_await admitted_pod(env, context, command);
    if (!pod) co_return terminal.fail(pod.error());
    request = http::Request("POST", command.question.target(scheduler::kCapacityPath));
    request.body = std::move(*pod);
  }
  auto answer = co_await simulator::ask_scheduler_of(env, context, *directory, std::move(request));
  if (!answer) co_return terminal.fail(answer.error());
  if (command.file.empty()) {
    const auto hub = simulator::connect_to_cluster(env, context, command.name);
    if (!hub) co_return terminal.fail(hub.error());
    const auto guesses =
        co_await simulator::ask_kubelet_for_guesses(**hub, command.question.namespace_, command.question.pod);
    add_guesses(*answer, guesses, command.question.output);
  }
  print_text(*answer);
  co_return 0;
}

}  // namespace

int run_explain(const ExplainCommand& command) {
  Terminal terminal;
  return run_real(
      [&](const Env& env, asio::io_context& context) { return print_answer(env, context, command, terminal); });
}

}  // namespace kubeloop::cli
