// Validates a dump in rounds: without a refused object, others may have to go too, such as the pods of a node.
#include "features/scheduling/import/refused_objects.hpp"

#include <fmt/format.h>

#include "features/scheduling/import/state_maker.hpp"
#include "libs/api/codec/json_member.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;
using RefusalsByPosition = std::map<std::size_t, Status>;

constexpr int kInvalidObject = 422;

Result<RefusalsByPosition> find_refusals(const Dump& dump) {
  const StateOptions options;
  StateMaker maker(options, dump.header.release, true);
  for (const json& object : dump.objects) maker.learn_kinds(object);
  RefusalsByPosition refusals;
  for (std::size_t i = 0; i < dump.objects.size(); ++i) {
    if (dump.goes_on && !dump.goes_on(i, dump.objects.size())) return failure(500, "InternalError", "interrupted");
    const auto added = maker.add(dump.objects[i]);
    if (added) continue;
    if (added.error().code() == kInvalidObject) refusals.emplace(i, added.error());
    // Otherwise it may follow from a refusal, and the next round tells.
    if (refusals.empty()) return failure(added.error());
  }
  return refusals;
}

// The field ends before the first bracket, which may hold a name that redaction would replace.
std::string gap_of_refusal(const std::string& kind, const Status& refusal) {
  const std::string field = refusal.causes().empty() ? "content" : refusal.causes().front().field;
  return fmt::format("{} objects that are left out because kubeloop rejects their {}", kind,
                     field.substr(0, field.find('[')));
}

std::string line_of_refusal(const json& object, const Status& refusal) {
  const std::string& namespace_ = api::text_at(object["metadata"], "namespace");
  return namespace_.empty() ? refusal.message() : fmt::format("in the namespace {}, {}", namespace_, refusal.message());
}

}  // namespace

Result<void> leave_out_refused_objects(Dump& dump, std::vector<std::string>& refusals) {
  std::set<std::string> gone;
  std::map<std::string, std::size_t> gaps;
  for (;;) {
    const auto found = find_refusals(dump);
    if (!found) return failure(found.error());
    if (found->empty()) break;
    for (const auto& [position, refusal] : *found) {
      json& object = dump.objects[position];
      // Then settle_dump() has added it again.
      if (!gone.insert(dump_key(object) + annotation_of(object, kArrivesAnnotation)).second) return failure(refusal);
      refusals.push_back(line_of_refusal(object, refusal));
      ++gaps[gap_of_refusal(dump_kind(object), refusal)];
      ++dump.left_out[dump_kind(object) + " (refused)"];
      object = nullptr;
    }
    std::erase(dump.objects, nullptr);
    if (auto settled = settle_dump(dump); !settled) return settled;
  }
  for (const auto& [gap, count] : gaps) dump.header.gaps.push_back(fmt::format("{} ({})", gap, count));
  return {};
}

}  // namespace kubeloop::simulator
