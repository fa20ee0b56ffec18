// Lists what the gates have noted about a request, and names it.
#include "features/web/stage/request_facts.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/web/stage/printed_row.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {

std::vector<std::string> admission_facts(const ToldRequest& request) {
  std::vector<std::string> facts;
  for (const auto& note : request.notes) {
    std::string fact = fmt::format("{}", fmt::join(admission_details(note), "\n"));
    if (note.kind == AdmissionNote::Kind::kRefused) fact = "rejected " + fact;
    if (std::ranges::count(facts, fact) == 0) facts.push_back(std::move(fact));  // an update may take several attempts
  }
  return facts;
}

std::vector<std::string> request_facts(const ToldRequest& request) {
  auto facts = admission_facts(request);
  if (!request.user.empty()) facts.insert(facts.begin(), {"sent by " + request.user, "authorization: " + request.rule});
  return facts;
}

std::string short_kind(const ObjectParts& name) {
  const auto* kind = served_kind(name.resource);
  if (kind) return kind->singular;
  return name.custom_kind.empty() ? name.resource.substr(0, name.resource.find('.')) : to_lower(name.custom_kind);
}

std::string request_label(const std::string& verb, const ObjectParts& name) {
  if (name.subresource == "binding") return "bind pod";
  if (name.subresource == "eviction") return "evict pod";
  if (!name.subresource.empty()) return verb + " " + name.subresource;
  const bool is_for_many = verb == "list" || verb == "watch";
  return verb + " " + (is_for_many ? name.resource.substr(0, name.resource.find('.')) : short_kind(name));
}

}  // namespace kubeloop::simulator
