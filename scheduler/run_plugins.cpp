// Calls the plugins in their order, and stops at the first rejection or error where Kubernetes does.
#include "scheduler/run_plugins.hpp"

#include <fmt/core.h>

namespace kubeloop::scheduler {
namespace {

// Adds the plugin's name to a status; the text of an error also gets the extension point.
PluginStatus with_plugin_name(PluginStatus status, std::string_view point, std::string_view plugin) {
  if (!status.is_rejected()) {
    status = PluginStatus::error(fmt::format("running {} plugin \"{}\": {}", point, plugin, status.message()));
  }
  status.plugin = plugin;
  return status;
}

}  // namespace

std::string bracketed(const std::set<std::string>& names) {
  std::string text = "[";
  for (const auto& name : names) text += (text.size() > 1 ? " " : "") + name;
  return text + "]";
}

FilterRun::FilterRun(const Profile& profile, const Snapshot& snapshot, const PodInfo& pod, CycleState& state)
    : profile_(profile),
      snapshot_(snapshot),
      pod_(pod),
      state_(state),
      filters_(profile.filter),
      open_node_filters_(profile.filter) {
  std::erase_if(open_node_filters_, [&](const auto& entry) { return entry.point->passes_open_nodes(pod); });
}

PluginStatus FilterRun::pre_filter() {
  PluginStatus rejection;
  for (const auto& entry : profile_.pre_filter) {
    const auto name = entry.plugin->name();
    auto result = entry.point->pre_filter(state_, pod_, snapshot_);
    auto& status = result.status;
    status.plugin = name;
    if (status.is_skip()) {
      auto is_own = [&](const auto& filter) { return filter.index == entry.index; };
      std::erase_if(filters_, is_own);
      std::erase_if(open_node_filters_, is_own);
      continue;
    }
    if (status.code == PluginStatus::Code::kUnschedulableAndUnresolvable) return status;
    if (status.is_rejected()) {
      rejection = std::move(status);  // run the others too: one of them may reject it as unresolvable
      continue;
    }
    if (!status.is_success()) {
      auto text = fmt::format("running PreFilter plugin \"{}\": {}", name, status.message());
      return PluginStatus::error(std::move(text));
    }
    if (!result.nodes) continue;
    narrowing_plugins_.emplace(name);
    if (nodes_) std::erase_if(*nodes_, [&](const std::string& node) { return !result.nodes->contains(node); });
    if (!nodes_) nodes_ = std::move(result.nodes);
    if (!nodes_->empty()) continue;
    const bool is_one = narrowing_plugins_.size() == 1;
    auto text = is_one
                    ? fmt::format("node(s) didn't satisfy plugin {}", name)
                    : fmt::format("node(s) didn't satisfy plugin(s) {} simultaneously", bracketed(narrowing_plugins_));
    auto empty = PluginStatus::unresolvable(std::move(text));
    empty.plugin = name;
    return empty;
  }
  return rejection;
}

PluginStatus FilterRun::run_filters(const NodeInfo& node) const {
  const bool is_open = !node.is_cordoned && node.taints.empty();
  for (const auto& entry : is_open ? open_node_filters_ : filters_) {
    auto status = entry.point->filter(state_, pod_, node);
    if (status.is_success()) continue;
    const auto name = entry.plugin->name();
    if (!status.is_rejected()) {
      auto text = fmt::format("running \"{}\" filter plugin: {}", name, status.message());
      return PluginStatus::error(std::move(text));
    }
    status.plugin = name;
    return status;
  }
  return PluginStatus::success();
}

PluginStatus FilterRun::filter(const NodeInfo& node) const {
  const auto* nominated = snapshot_.nominator == nullptr ? nullptr : snapshot_.nominator->pods_of(node.name);
  if (nominated != nullptr) {
    NodeInfo with_nominated = node;
    bool has_nominated = false;
    for (const auto& other : *nominated) {
      if (other->priority < pod_.priority || other->uid() == pod_.uid()) continue;
      with_nominated.suppose(other, 1);
      has_nominated = true;
    }
    if (has_nominated) {
      auto status = run_filters(with_nominated);
      if (!status.is_success()) return status;
    }
  }
  return run_filters(node);
}

std::vector<PluginStatus> FilterRun::all_rejections(const NodeInfo& node) const {
  std::vector<PluginStatus> rejections;
  for (const auto& entry : filters_) {
    auto status = entry.point->filter(state_, pod_, node);
    status.plugin = entry.plugin->name();
    if (status.is_rejected()) rejections.push_back(std::move(status));
  }
  return rejections;
}

PluginStatus run_reserve_and_permit(const Profile& profile, CycleState& state, const PodInfo& pod,
                                    const std::string& node) {
  for (const auto& entry : profile.reserve) {
    auto status = entry.point->reserve(state, pod, node);
    if (!status.is_success()) return with_plugin_name(std::move(status), "Reserve", entry.plugin->name());
  }
  for (const auto& entry : profile.permit) {
    auto status = entry.point->permit(state, pod, node);
    if (!status.is_success()) return with_plugin_name(std::move(status), "Permit", entry.plugin->name());
  }
  return PluginStatus::success();
}

void run_unreserve(const Profile& profile, CycleState& state, const PodInfo& pod, const std::string& node) {
  for (auto entry = profile.reserve.rbegin(); entry != profile.reserve.rend(); ++entry) {
    entry->point->unreserve(state, pod, node);
  }
}

std::string late_rejection_message(const PluginStatus& status) {
  Diagnosis diagnosis;
  diagnosis.absent_nodes = status;
  return fit_error_text(diagnosis, 1);
}

}  // namespace kubeloop::scheduler
