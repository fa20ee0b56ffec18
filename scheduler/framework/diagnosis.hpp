// PluginStatus is the result of calling a scheduler plugin for a pod or node. Diagnosis collects the results for all
// filtered nodes, and fit_error_text() builds the message "0/N nodes are available: ..." from it. Plain data that
// points into the snapshot.
#pragma once
#include <algorithm>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scheduler/framework/node_info.hpp"

namespace kubeloop::scheduler {

// The texts that explain a status. Copies share them, so a plugin that returns a prepared status for thousands of nodes
// allocates nothing.
class Reasons {
 public:
  Reasons() = default;
  Reasons(std::vector<std::string> texts)
      : texts_(std::make_shared<const std::vector<std::string>>(std::move(texts))) {}

  const std::string* begin() const { return texts_ ? texts_->data() : nullptr; }
  const std::string* end() const { return begin() + size(); }
  const std::string& front() const { return *begin(); }
  std::size_t size() const { return texts_ ? texts_->size() : 0; }
  bool empty() const { return size() == 0; }
  void push_back(std::string text) {
    std::vector<std::string> texts(begin(), end());
    texts.push_back(std::move(text));
    *this = std::move(texts);
  }

 private:
  std::shared_ptr<const std::vector<std::string>> texts_;
};

// A plugin's answer about a pod, or about a pod on a node.
struct PluginStatus {
  enum class Code {
    kSuccess,
    kError,                         // the plugin itself failed; the attempt ends with the reason SchedulerError
    kUnschedulable,                 // rejected, but evicting other pods might help
    kUnschedulableAndUnresolvable,  // rejected, and evicting other pods would not help
    kSkip,                          // the plugin does not apply to this decision
    kPending,                       // rejected until something that the plugin is waiting for has happened
  };

  Code code = Code::kSuccess;
  std::string_view plugin;  // the plugin that returned the status; its name is in static storage
  Reasons reasons;

  bool is_success() const { return code == Code::kSuccess; }
  bool is_skip() const { return code == Code::kSkip; }
  // Whether the pod was rejected, as opposed to an error.
  bool is_rejected() const {
    return code == Code::kUnschedulable || code == Code::kUnschedulableAndUnresolvable || code == Code::kPending;
  }
  // Compares no texts, so it is fast, but false for equal statuses that were made separately.
  bool is_copy_of(const PluginStatus& other) const {
    return reasons.begin() == other.reasons.begin() && code == other.code && plugin.data() == other.plugin.data();
  }
  // The reasons joined with ", ".
  std::string message() const {
    std::string text;
    for (const auto& reason : reasons) {
      if (&reason != &reasons.front()) text += ", ";
      text += reason;
    }
    return text;
  }

  static PluginStatus success() { return {}; }
  static PluginStatus skip() { return of(Code::kSkip); }
  static PluginStatus error(std::string reason) { return of(Code::kError, std::move(reason)); }
  static PluginStatus unschedulable(std::string reason) { return of(Code::kUnschedulable, std::move(reason)); }
  static PluginStatus unresolvable(std::string reason) {
    return of(Code::kUnschedulableAndUnresolvable, std::move(reason));
  }
  static PluginStatus of(Code code) {
    PluginStatus status;
    status.code = code;
    return status;
  }
  static PluginStatus of(Code code, std::string reason) {
    PluginStatus status = of(code);
    status.reasons.push_back(std::move(reason));
    return status;
  }
};

// Stands for all extenders among the plugins that rejected a pod.
inline constexpr std::string_view kExtenderName = "Extender";

struct NodeVerdict {
  const NodeInfo* node;
  PluginStatus status;
};

struct Diagnosis {
  std::vector<NodeVerdict> nodes;  // in search order; each node at most once
  PluginStatus absent_nodes;       // the status of all nodes that are not in `nodes`
  std::string pre_filter_message;  // set if a PreFilter plugin rejected the pod for all nodes
  std::string post_filter_message;
  std::set<std::string> unschedulable_plugins;  // their RequeuePlugins decide when the pod is retried
  std::set<std::string> pending_plugins;

  void add_rejector(const PluginStatus& status) {
    if (status.plugin.empty() || !status.is_rejected()) return;
    auto& plugins = status.code == PluginStatus::Code::kPending ? pending_plugins : unschedulable_plugins;
    // Thousands of nodes name the same few plugins, so look before making a string.
    if (std::ranges::find(plugins, status.plugin) == plugins.end()) plugins.emplace(status.plugin);
  }
};

// The message that users see: "0/3 nodes are available: 1 Insufficient cpu, 2 node(s) were unschedulable. <post filter
// message>". Reasons are counted over all nodes and sorted as text. Source: FitError in the scheduling framework.
std::string fit_error_text(const Diagnosis& diagnosis, std::size_t node_count);

}  // namespace kubeloop::scheduler
