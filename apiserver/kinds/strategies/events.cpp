// The strategy of Events. They are stored as core/v1, whichever API version a client uses, and they expire. An event
// with an eventTime must name its reporter. Through events.k8s.io/v1, only the series of an event can be changed.
// Source: ValidateEventCreate and ValidateEventUpdate of Kubernetes.
#include <array>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/validation.hpp"
#include "libs/api/rules/internal_form.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;

void validate_involved_namespace(const Json& event, bool has_time, FieldErrors& errors) {
  auto own = text_at(member(event, "metadata"), "namespace");
  auto about = text_at(member(event, "involvedObject"), "namespace");
  // Events about cluster-scoped objects are in `default`; those with an eventTime may also be in `kube-system`.
  bool is_of_cluster = about.empty() && (own == "default" || (has_time && own == "kube-system"));
  if (about == own || is_of_cluster || (has_time && !about.empty())) return;
  errors.push_back(field::invalid("involvedObject.namespace", about, "does not match event.namespace"));
}

void validate_event_text(const Json& event, const char* name, std::size_t limit, FieldErrors& errors) {
  auto text = text_at(event, name);
  if (text.empty() && std::string_view(name) != "message") errors.push_back(field::required(name));
  if (text.size() <= limit) return;
  errors.push_back(field::invalid(name, "", "can have at most " + std::to_string(limit) + " characters"));
}

void validate_reporter(const Json& event, const char* shown_name, FieldErrors& errors) {
  constexpr std::size_t kMaxWord = 128, kMaxNote = 1024;
  auto reporter = text_at(event, "reportingComponent");
  if (reporter.empty()) errors.push_back(field::required(shown_name));
  add_errors(errors, shown_name, reporter, api::check_qualified_name(reporter));
  for (const char* name : {"reportingInstance", "action", "reason"}) {
    validate_event_text(event, name, kMaxWord, errors);
  }
  validate_event_text(event, "message", kMaxNote, errors);
}

void validate_series(const Json& series, FieldErrors& errors) {
  if (series.is_null()) return;
  if (number_at(series, "count") < 2) errors.push_back(field::invalid("series.count", "", "should be at least 2"));
  if (text_at(series, "lastObservedTime").empty()) errors.push_back(field::required("series.lastObservedTime"));
}

void validate_newer_event(const Json& event, FieldErrors& errors) {
  const auto& metadata = member(event, "metadata");
  auto name = text_at(metadata, "name");
  if (!name.empty()) add_errors(errors, "metadata.name", name, api::check_dns1123_subdomain(name));
  check_plain_finalizers(metadata, errors);
  validate_series(member(event, "series"), errors);
  if (text_at(event, "eventTime").empty()) errors.push_back(field::required("eventTime"));
  auto type = text_at(event, "type");
  if (type != "Normal" && type != "Warning") errors.push_back(field::invalid("type", "", "has invalid value: " + type));
  for (const char* older : {"firstTimestamp", "lastTimestamp", "count", "source"}) {
    const auto& value = member(event, older);
    if (!value.empty() && value != 0) errors.push_back(field::invalid(older, "", "needs to be unset"));
  }
}

void validate_newer_event_update(const Json& event, const Json& old, FieldErrors& errors) {
  check_metadata_change(event, old, errors);
  check_plain_finalizers(member(event, "metadata"), errors);
  if (member(event, "series") != member(old, "series")) validate_series(member(event, "series"), errors);
  // In Kubernetes' order, which has the reason twice.
  for (const char* name : {"involvedObject", "reason", "message", "source", "firstTimestamp", "lastTimestamp", "count",
                           "reason", "type", "eventTime", "action", "related", "reportingComponent",
                           "reportingInstance"}) {
    const auto& now = member(event, name);
    if (now == member(old, name)) continue;
    const std::string_view shown = name == std::string_view("reportingComponent") ? "reportingController" : name;
    const auto* known = api::Schema::builtin().find_type("core/v1.Event")->find(name);
    errors.push_back(field::invalid_text(std::string(shown), api::shown_value(known, now), "field is immutable"));
  }
}

void validate_event(bool is_newer, const Json& event, const Json* old, FieldErrors& errors) {
  bool has_time = !text_at(event, "eventTime").empty();
  validate_involved_namespace(event, has_time, errors);
  if (has_time) validate_reporter(event, is_newer ? "reportingController" : "reportingComponent", errors);
  if (!is_newer) return;
  if (old == nullptr) {
    validate_newer_event(event, errors);
  } else {
    validate_newer_event_update(event, *old, errors);
  }
}

}  // namespace

const Strategy& event_strategy() {
  static const Strategy kStrategy{
      .resource = "events",
      .check_name = nullptr,
      .rechecks_metadata_change = false,
      .validate_version = validate_event,
      .creates_on_update = true,
      .expires = true,
      .has_managers = false,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
