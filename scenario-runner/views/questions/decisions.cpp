// Asks for the decisions about an object and for the Leases of their authors, and puts them into words.
#include "scenario-runner/views/questions/decisions.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "clusters/flow/reason_words.hpp"
#include "clusters/flow/stated_decisions.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/decision.hpp"
#include "libs/api/time.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/word_wrap.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"

namespace kubeloop::simulator {
namespace {

// In the columns of a diagnosis.
std::string decision_row(std::string_view label, const std::string& text) {
  constexpr std::size_t kIndent = 13, kWidth = 100;
  return wrap_words(fmt::format("{:>11}  ", label), printable_line(text), kIndent, kWidth);
}

// "2026-01-01T00:00:05Z (12s ago)"
std::string decision_time(const nlohmann::json& decision, const char* member, WallTime now) {
  const WallTime time = api::parse_time(api::text_at(decision, member)).value_or(now);
  if (time > now + 1s) return fmt::format("{} (in {})", api::format_time(time), api::human_duration(time - now));
  return fmt::format("{} ({} ago)", api::format_time(time), api::human_duration(std::max(now, time) - time));
}

std::string decision_rows(const nlohmann::json& decision, WallTime now) {
  const bool is_current = api::member_of(decision, "current") == true;
  const std::string& text = api::text_at(decision, "text");
  std::string rows = decision_row(api::text_at(decision, "outcome") + ":", text);
  if (!is_current) {
    rows = decision_row("OUTDATED", fmt::format("{} seems to have stopped: its last heartbeat was at {}",
                                                actor_in_words(api::text_at(decision, "actor")),
                                                decision_time(decision, "lastHeartbeat", now)));
    rows += decision_row("it said:", text);
  }
  rows += decision_row("since:", decision_time(decision, "since", now));
  if (is_current && decision.contains("until")) rows += decision_row("until:", decision_time(decision, "until", now));
  for (const nlohmann::json& field : api::member_of(decision, "fields")) {
    const nlohmann::json& value = api::member_of(field, "value");
    const std::string shown = value.is_string() ? value.get<std::string>() : api::json_text(value);
    rows += decision_row("field:", fmt::format("{} of {} {} {}", api::text_at(field, "path"),
                                               object_in_words(object_parts(api::text_at(field, "object"))),
                                               is_current ? "is" : "was",
                                               value.is_null() ? "not set" : shown));
  }
  return rows;
}

}  // namespace

std::string decision_predicate(const nlohmann::json& decision) {
  const ObjectParts subject = object_parts(api::text_at(decision, "subject"));
  const std::string& outcome = api::text_at(decision, "outcome");
  const nlohmann::json& reason = api::member_of(decision, "reason");
  if (outcome == api::kDecisionIsOver)
    return fmt::format("ends its decision {} about {}", api::text_at(reason, "rule"), object_in_words(subject));
  const DecisionWords words = decision_in_words(outcome, reason, object_in_words(subject), short_name(subject));
  return words.because.empty() ? words.predicate : words.predicate + ", because " + words.because;
}

awaitable<Result<nlohmann::json>> ask_for_decisions(client::ApiClient& client, std::string key, WallTime now) {
  const auto lines = co_await client.raw("GET", decisions_target(key), "", "", client::Cause());
  if (!lines) co_return failure(lines.error());
  std::map<std::string, std::string> answers;
  answers[decisions_target(key)] = *lines;
  const AnswerOfHub answer = [&answers](const std::string& target) -> const std::string& { return answers[target]; };
  stated_decisions(key, now, answer);  // shows which Leases are needed
  for (auto& entry : answers) {
    if (entry.first == decisions_target(key)) continue;
    const auto lease = co_await client.raw("GET", entry.first, "", "", client::Cause());
    entry.second = lease.value_or("");
  }
  nlohmann::json decisions = stated_decisions(key, now, answer);
  // The scheduler explains its attempts itself, node by node.
  std::erase_if(decisions.get_ref<nlohmann::json::array_t&>(), [](const nlohmann::json& one) {
    return api::text_at(api::member_of(one, "reason"), "rule") == "failed-attempt";
  });
  for (nlohmann::json& one : decisions) {
    one["text"] = printable_line(actor_in_words(api::text_at(one, "actor")) + " " + decision_predicate(one));
    one["fields"] = fields_of_reason(api::member_of(one, "reason"), key);
  }
  co_return Result<nlohmann::json>(std::in_place, std::move(decisions));
}

std::string decisions_text(const nlohmann::json& decisions, const std::string& object, WallTime now) {
  if (decisions.empty()) return printable_line("No component has recorded a decision about " + object + ".") + "\n";
  std::string text = "Decisions:\n";
  for (const bool is_settled : {false, true}) {
    for (const nlohmann::json& one : decisions) {
      if ((api::text_at(one, "outcome") == "settled") == is_settled) text += decision_rows(one, now);
    }
  }
  return text;
}

}  // namespace kubeloop::simulator
