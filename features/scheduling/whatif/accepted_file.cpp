// Reads, updates and writes the file of accepted weaknesses.
#include "features/scheduling/whatif/accepted_file.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <set>
#include <tuple>
#include <utility>

#include "features/scheduling/whatif/limits.hpp"
#include "libs/base/text.hpp"
#include "libs/base/time.hpp"
#include "scenario-runner/language/fields.hpp"

namespace kubeloop::simulator {
namespace {

constexpr const char* kAcceptedFileHead =
    "# Weaknesses on which `kubeloop whatif --accepted` does not fail, up to their worst value.\n"
    "# --update-accepted rewrites this file. It keeps each reason, but no comment.\n"
    "format: 1\n";

bool has_worst_value(const std::string& metric) {
  return metric != kDrainMetric && metric != kSpreadMetric && metric != kReferenceMetric;
}

double read_worst_value(Source& source, Fields& fields, const std::string& metric) {
  const nlohmann::json* worst = fields.get("worst");
  if (!has_worst_value(metric)) return 1;
  fields.require("worst");
  if (worst == nullptr) return 0;
  const std::string text = worst->is_string() ? worst->get<std::string>() : worst->dump();
  if (is_time_metric(metric)) {
    if (text == "forever") return HUGE_VAL;
    if (const auto time = parse_go_duration(text)) return std::chrono::duration<double>(*time).count();
  } else if (const auto number = parse_number<double>(text); number && *number >= 0 && std::isfinite(*number)) {
    return *number;
  }
  source.fail(fields.pointer("worst"),
              fmt::format("\"worst\" of {} is {}, not {}", metric,
                          is_time_metric(metric) ? "a duration like 5m48s, or forever" : "a number", text));
  return 0;
}

AcceptedWeakness read_accepted_entry(Source& source, const nlohmann::json& value, const std::string& pointer) {
  std::vector<std::string> whens = {"change"};
  for (const char* kind : {"node", "zone"}) {
    for (const char* removal : kRemovalNames) whens.push_back(fmt::format("{} {}", kind, removal));
  }
  auto metrics = what_if_metrics();
  metrics.insert(metrics.end(), {kDrainMetric, kSpreadMetric, kReferenceMetric});
  Fields fields(source, value, pointer, "an accepted weakness");
  AcceptedWeakness entry;
  entry.object = fields.required_text("object");
  const bool is_whole_name = entry.object.contains(' ') && entry.object.contains('/');
  if (!entry.object.empty() && entry.object != kWholeCluster && !is_whole_name)
    source.fail(fields.pointer("object"), R"(write the object like "Deployment shop/web")");
  if (entry.object.contains('*')) source.fail(fields.pointer("object"), "an entry names one object, without *");
  fields.require("when");
  entry.when = fields.one_of("when", whens);
  fields.require("metric");
  entry.metric = fields.one_of("metric", metrics);
  entry.worst = read_worst_value(source, fields, entry.metric.empty() ? kDrainMetric : entry.metric);
  entry.reason = fields.text("reason");
  fields.finish();
  return entry;
}

// JSON strings are YAML too.
std::string quoted_for_yaml(const std::string& text) {
  return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

}  // namespace

Result<std::vector<AcceptedWeakness>> parse_accepted_file(std::string_view text, const std::string& path) {
  const auto documents = api::parse_yaml(text, path);
  if (!documents) return failure(documents.error());
  if (documents->empty()) return {};
  if (documents->size() > 1) return failure(400, "BadRequest", path + ": must be a single YAML document");
  Source source(path, documents->front());
  Fields fields(source, documents->front().value, "", "a file of accepted weaknesses");
  fields.require("format");
  if (fields.integer("format").value_or(1) != 1)
    return failure(400, "BadRequest", path + ": this version of kubeloop reads only format 1");
  std::vector<AcceptedWeakness> entries;
  std::set<std::tuple<std::string, std::string, std::string>> seen;
  for (const auto& [value, pointer] : fields.list("accepted", kMaxAcceptedWeaknesses)) {
    const AcceptedWeakness& entry = entries.emplace_back(read_accepted_entry(source, *value, pointer));
    if (!seen.emplace(entry.object, entry.when, entry.metric).second)
      source.fail(pointer, "an earlier entry has the same object, when and metric");
  }
  fields.finish();
  if (auto error = source.first_error()) return failure(*error);
  return entries;
}

std::string accepted_file_text(const std::vector<AcceptedWeakness>& entries) {
  std::string text = concatenated({kAcceptedFileHead, entries.empty() ? "accepted: []\n" : "accepted:\n"});
  for (const auto& entry : entries) {
    text += fmt::format("- object: {}\n  when: {}\n  metric: {}\n", quoted_for_yaml(entry.object), entry.when,
                        entry.metric);
    if (has_worst_value(entry.metric)) text += "  worst: " + metric_value_text(entry.metric, entry.worst) + "\n";
    text += "  reason: " + quoted_for_yaml(entry.reason) + "\n";
  }
  return text;
}

std::vector<AcceptedWeakness> updated_entries(std::vector<AcceptedWeakness> entries, const WhatIfAnswer& answer) {
  std::erase_if(entries, [&](const auto& entry) { return std::ranges::count(answer.obsolete_entries, entry) > 0; });
  for (const auto& needed : answer.needed_entries) {
    const auto old = std::ranges::find_if(entries, [&](const auto& entry) { return entry.is_about_same(needed); });
    if (old == entries.end()) {
      entries.push_back(needed);
    } else {
      old->worst = needed.worst;
    }
  }
  return entries;
}

}  // namespace kubeloop::simulator
