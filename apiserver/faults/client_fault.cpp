// Reads and writes the fault of a client as JSON.
#include "apiserver/faults/client_fault.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

Duration fault_duration_of(const json& value) {
  return value.is_string() ? parse_go_duration(value.get<std::string>()).value_or(Duration()) : Duration();
}

struct FaultKeyRule {
  bool (*is_valid)(const json&);
  const char* expected;
};

Result<void> check_fault_keys(const json& fault) {
  constexpr FaultKeyRule kName{[](const json& v) { return v.is_string() && v.get<std::string>().size() <= 400; },
                               "a string of at most 400 bytes"};
  constexpr FaultKeyRule kChange{[](const json& v) { return v.is_string() && v.get<std::string>().size() <= 1000; },
                                 "a string of at most 1000 bytes"};
  constexpr FaultKeyRule kTime{[](const json& v) { return fault_duration_of(v) > 0s && fault_duration_of(v) <= 24h; },
                               "a duration such as 2s, up to 24h"};
  constexpr FaultKeyRule kCount{[](const json& v) { return v.is_number_integer() && v >= 1 && v <= kMaxFaultWrite; },
                                "an integer from 1 to 1000000000"};
  constexpr FaultKeyRule kRate{[](const json& v) { return v.is_number() && v > 0 && v <= 1; },
                               "more than 0 and at most 1"};
  constexpr FaultKeyRule kSwitch{[](const json& v) { return v.is_boolean(); }, "true or false"};
  const std::map<std::string, FaultKeyRule> rules = {
      {"client", kName},  {"kind", kName},     {"resource", kName}, {"for", kTime}, {"by", kTime},
      {"events", kCount}, {"atWrite", kCount}, {"change", kChange}, {"rate", kRate}, {"arrives", kSwitch}};
  if (api::text_at(fault, "client").empty()) return failure(api::bad_request("a fault needs a \"client\""));
  for (const auto& [key, value] : fault.items()) {
    const auto rule = rules.find(key);
    if (rule == rules.end()) return failure(api::bad_request("a fault has no key " + api::go_quoted(key)));
    if (!rule->second.is_valid(value))
      return failure(api::bad_request(fmt::format("\"{}\" must be {}", key, rule->second.expected)));
  }
  return {};
}

}  // namespace

std::string client_fault_name(FaultKind kind) {
  const FaultKindInfo& info = info_of(kind);
  if (info.area == FaultArea::kWatch) return fmt::format("watch-{}", info.name);
  return std::string(info.area == FaultArea::kApi || kind == FaultKind::kKill ? info.name : "");
}

std::vector<std::string> client_fault_names() {
  std::vector<std::string> names;
  for (const auto& info : fault_kinds()) {
    if (std::string name = client_fault_name(info.kind); !name.empty()) names.push_back(std::move(name));
  }
  return names;
}

json client_fault_json(const Fault& fault) {
  json out = {{"client", fault.target}, {"kind", client_fault_name(fault.kind)}, {"rate", fault.permille / 1000.0}};
  if (fault.duration > 0s) out["for"] = format_go_duration(fault.duration);
  if (fault.amount > 0s) out["by"] = format_go_duration(fault.amount);
  if (!fault.resource.empty()) out["resource"] = fault.resource;
  if (fault.kind == FaultKind::kWatchStale) out["events"] = fault.count;
  if (fault.at_write > 0) out["atWrite"] = fault.at_write;
  if (!fault.change.empty()) out["change"] = fault.change;
  if (fault.is_committed) out["arrives"] = true;
  return out;
}

Result<Fault> parse_client_fault(const json& value) {
  if (const auto checked = check_fault_keys(value); !checked) return failure(checked.error());
  const std::string& name = api::text_at(value, "kind");
  const auto info = std::ranges::find(fault_kinds(), name, [](const auto& row) { return client_fault_name(row.kind); });
  if (name.empty() || info == fault_kinds().end())
    return failure(api::bad_request(fmt::format("\"kind\" must be one of {}", fmt::join(client_fault_names(), ", "))));
  Fault fault;
  fault.kind = info->kind;
  fault.is_of_client = true;
  fault.target = api::text_at(value, "client");
  fault.resource = api::text_at(value, "resource");
  fault.duration = fault_duration_of(api::member_of(value, "for"));
  fault.amount = value.contains("by") ? fault_duration_of(value["by"]) : kUsualFaultDelay;
  fault.permille = static_cast<std::uint32_t>(std::max(1L, std::lround(value.value("rate", 1.0) * 1000)));
  if (fault.kind == FaultKind::kWatchStale) fault.count = value.value("events", kUsualStaleEvents);
  fault.at_write = api::number_at(value, "atWrite");
  fault.change = api::text_at(value, "change");
  if (!fault.change.empty() && (fault.at_write == 0 || fault.kind == FaultKind::kDelay))
    return failure(api::bad_request(R"("change" needs "atWrite", and another kind than delay)"));
  fault.is_committed = value.value("arrives", false);
  if (fault.kind == FaultKind::kKill && fault.at_write == 0) return failure(api::bad_request("kill needs \"atWrite\""));
  return fault;
}

}  // namespace kubeloop::simulator
