// kubectl logs: of a pod, of the pods that a selector chooses, or of one pod of a workload.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/toolbox/kubectl/verbs.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/object_parts.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

void print_container_log(Invocation& run, const Target& pod, const std::string& container) {
  std::string path = pod.path() + "/log?container=" + http::url_encode(container);
  for (const std::string flag : {"previous", "timestamps"}) path += run.flags.is_on(flag) ? "&" + flag + "=true" : "";
  const auto tail = run.flags.number("tail", run.flags.has("selector") ? 10 : -1);
  std::string limits = tail >= 0 ? fmt::format("&tailLines={}", tail) : "";
  if (run.flags.has("since")) limits += fmt::format("&sinceSeconds={}", run.flags.duration("since", 0s) / 1s);
  if (run.flags.has("since-time")) limits += "&sinceTime=" + http::url_encode(run.flags.value("since-time"));
  if (run.flags.has("limit-bytes")) limits += fmt::format("&limitBytes={}", run.flags.number("limit-bytes", 0));
  const std::string prefix = run.flags.is_on("prefix") ? fmt::format("[pod/{}/{}] ", pod.name, container) : "";
  const auto print = [&](std::string_view text) {
    for (std::size_t end = 0; !prefix.empty() && !text.empty(); text.remove_prefix(end)) {
      end = std::min(text.find('\n'), text.size() - 1) + 1;
      run.shell.print(prefix + std::string(text.substr(0, end)));
    }
    run.shell.print(text);
  };
  if (!run.flags.is_on("follow")) return print(run.api.send("GET", path + limits));
  if (run.flags.has("limit-bytes"))
    give_up("kubeloop: --limit-bytes with --follow is not simulated; use `| head -c BYTES`");
  // A container gets no stream, so it asks again and prints what is new.
  std::size_t shown = limits.empty() ? 0 : run.api.send("GET", path).size();
  if (!limits.empty()) print(run.api.send("GET", path + limits));
  for (;; run.shell.process().sleep(1s)) {
    run.shell.set_memory(0);
    const bool goes_on = is_container_running(run.api.get(pod.path()), container);
    const std::string log = run.api.send("GET", path);
    if (log.size() < shown) return;  // it is that of the next container
    print(std::string_view(log).substr(std::exchange(shown, log.size())));
    if (!goes_on) return;
  }
}

// The greatest is the best one to connect to.
std::tuple<bool, bool, bool> fitness_of_pod(const Json& pod) {
  const bool is_ready = api::has_true_condition(pod, "Ready");
  return {text_at(pod, "status.phase") == "Running", is_ready, json_at(pod, "metadata.deletionTimestamp").is_null()};
}

}  // namespace

bool is_container_running(const Json& pod, const std::string& name) {
  for (const char* list : {"containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses"}) {
    for (const Json& status : json_at(json_at(pod, "status"), list)) {
      if (text_at(status, "name") == name) return json_at(status, "state").contains("running");
    }
  }
  return false;
}

Target pod_of(Invocation& run, const Target& owner, bool says_which) {
  if (owner.kind.name == "Pod") return owner;
  const Json& labels =
      json_at(owner.manifest, owner.kind.name == "Service" ? "spec.selector" : "spec.selector.matchLabels");
  if (labels.empty()) give_up(fmt::format("cannot find a pod of {}: it has no selector", owner.label()));
  Words terms;
  for (const auto& [key, value] : labels.items()) terms.push_back(key + "=" + value.get<std::string>());
  Target pod{run.kinds_named("pods").at(0), owner.namespace_};
  const std::string query = "?labelSelector=" + http::url_encode(fmt::format("{}", fmt::join(terms, ",")));
  Process& process = run.shell.process();
  const Instant deadline = process.own_time() + run.flags.duration("pod-running-timeout", 0s);
  Json items;
  while ((items = json_at(run.api.get(pod.collection_path() + query), "items")).empty()) {
    if (process.own_time() >= deadline) give_up("timed out waiting for the condition");
    run.shell.set_memory(0);
    process.sleep(1s);
  }
  pod.manifest = *std::max_element(items.begin(), items.end(), [](const Json& left, const Json& right) {
    return fitness_of_pod(left) < fitness_of_pod(right);
  });
  pod.name = text_at(pod.manifest, "metadata.name");
  if (says_which && items.size() > 1)
    run.shell.fail(fmt::format("Found {} pods, using pod/{}", items.size(), pod.name));
  return pod;
}

Words containers_of(Invocation& run, const Json& pod, const std::string& named) {
  if (!named.empty()) return {named};
  Words names;
  for (const char* list : {"spec.containers", "spec.initContainers"}) {
    for (const Json& container : json_at(pod, list)) names.push_back(text_at(container, "name"));
  }
  if (run.flags.is_on("all-containers") || names.size() < 2) return names;
  const Json& wish = api::member_of(json_at(pod, "metadata.annotations"), "kubectl.kubernetes.io/default-container");
  if (wish.is_string()) return {wish.get<std::string>()};
  if (!run.flags.is_on("quiet"))
    run.shell.fail(fmt::format("Defaulted container \"{}\" out of: {}", names[0], fmt::join(names, ", ")));
  return {names[0]};
}

void show_logs(Invocation& run, const Words& words) {
  if (words.empty() != run.flags.has("selector") || words.size() > 2)
    give_up("expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.");
  const std::string named = words.size() > 1 ? words[1] : run.flags.value("container");
  const std::string what = words.empty() ? "pods" : words[0].contains('/') ? words[0] : "pods/" + words[0];
  const auto count = run.for_each_object({what}, [&](const Target& owner) {
    const Target pod = pod_of(run, owner, /*says_which=*/true);
    for (const auto& container : containers_of(run, pod.manifest, named)) print_container_log(run, pod, container);
  });
  if (count == 0 && run.exit_code == 0)
    run.shell.fail(fmt::format("No resources found in {} namespace.", run.namespace_()));
}

}  // namespace kubeloop::kubelet_sim::kubectl
