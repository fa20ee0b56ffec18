// Reads the annotations of hooks, and orders hooks by weight and name.
#include "features/toolbox/helm/hooks.hpp"

#include <algorithm>

#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

// Its words between commas.
std::vector<std::string> annotation_words(const nlohmann::json& object, std::string_view name) {
  const auto& value = api::member_of(api::member_of(api::member_of(object, "metadata"), "annotations"), name);
  if (value.is_null()) return {};
  const std::string text = value.is_string() ? value.get<std::string>() : value.dump();
  std::vector<std::string> words;
  for (const auto word : split(text, ',')) {
    if (!trim(word).empty()) words.push_back(to_lower(trim(word)));
  }
  return words;
}

}  // namespace

Hook Hook::of(const nlohmann::json& manifest) {
  const auto weight = annotation_words(manifest, "helm.sh/hook-weight");
  return {api::text_at(api::member_of(manifest, "metadata"), "name"), api::text_at(manifest, "kind"),
          annotation_words(manifest, "helm.sh/hook"), weight.size() == 1 ? parse_go_integer(weight[0]).value_or(0) : 0,
          annotation_words(manifest, "helm.sh/hook-delete-policy")};
}

bool Hook::is_deleted_at(std::string_view moment) const {
  if (kind == "CustomResourceDefinition") return false;
  return delete_policies.empty() ? moment == "before-hook-creation" : std::ranges::count(delete_policies, moment) > 0;
}

std::vector<HookStep> plan_hooks(const std::vector<Hook>& hooks, std::string_view event) {
  using enum HookStep::Kind;
  std::vector<std::size_t> order;
  for (std::size_t i = 0; i < hooks.size(); ++i) {
    if (std::ranges::count(hooks[i].events, event) > 0) order.push_back(i);
  }
  std::ranges::stable_sort(order, {}, [&](std::size_t i) { return std::tie(hooks[i].weight, hooks[i].name); });
  std::vector<HookStep> steps;
  for (const std::size_t i : order) {
    if (hooks[i].is_deleted_at("before-hook-creation")) steps.push_back({kDelete, i});
    steps.push_back({kCreate, i});
    if (hooks[i].kind == "Job" || hooks[i].kind == "Pod") steps.push_back({kAwait, i});
  }
  for (const std::size_t i : order) {
    if (hooks[i].is_deleted_at("hook-succeeded")) steps.push_back({kDelete, i});
  }
  return steps;
}

bool is_kept(const nlohmann::json& object) {
  return annotation_words(object, "helm.sh/resource-policy") == std::vector<std::string>{"keep"};
}

}  // namespace kubeloop::kubelet_sim::helm
