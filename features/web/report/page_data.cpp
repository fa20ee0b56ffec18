// Writes the data of the HTML page as compact JSON: repeated names are replaced by numbers, and long runs are cut to
// the page's limits.
#include "features/web/report/page_data.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/os/images/failure_line.hpp"
#include "scenario-runner/views/moments/moment.hpp"
#include "scenario-runner/views/questions/problems.hpp"
#include "scenario-runner/views/report/lanes.hpp"
#include "scenario-runner/views/story/ascii_json.hpp"

namespace kubeloop::simulator {
namespace {

using ordered = nlohmann::ordered_json;

// Gives each distinct string a number, so that strings that are repeated often take little space.
class NumberedNames {
 public:
  std::size_t number_of(const std::string& name) {
    auto [it, is_new] = numbers_.emplace(name, names_.size());
    if (is_new) names_.push_back(name);
    return it->second;
  }
  const std::vector<std::string>& all() const { return names_; }

 private:
  std::map<std::string, std::size_t> numbers_;
  std::vector<std::string> names_;
};

class RunPage {
 public:
  RunPage(const RunReport& report, PageLimits limits, std::string& out) : report_(report), limits_(limits), out_(out) {}

  // The large parts are written piece by piece: as one document they would take ten times the memory.
  void write() {
    put("{");
    put_members(facts());
    put(R"(,"story":{)");
    put_story();
    put(R"(},"log":{)");
    PageLimits of_log = limits_;
    if (!report_.stage.cut.empty()) of_log.line_bytes = limits_.line_bytes_if_cut;
    put_lines(report_.story.size(), of_log, [this](std::size_t index) { return line_json(report_.story[index]); });
    put(R"(},"pods":[)");
    put_pods();
    put(R"(,"stage":{)");
    put_members(stage());
    put(R"(,"steps":)");
    put(report_.stage.steps);
    ordered actors = ordered::array();
    for (const auto& actor : actors_.all()) actors.push_back(ordered::array({actor, lane_family_of(actor)}));
    put("},");
    put_members({{"actors", std::move(actors)}, {"accesses", accesses_.all()}, {"keys", keys_.all()}});
    put("}");
  }

 private:
  // Escapes '<', '>' and '&', which JSON has only inside strings.
  void put(std::string_view text) {
    const auto is_markup = [](char c) { return c == '<' || c == '>' || c == '&'; };
    for (;;) {
      const auto plain = static_cast<std::size_t>(std::ranges::find_if(text, is_markup) - text.begin());
      out_ += text.substr(0, plain);
      if (plain == text.size()) return;
      out_ += fmt::format("\\u{:04x}", static_cast<unsigned>(text[plain]));
      text.remove_prefix(plain + 1);
    }
  }

  // Without the braces.
  void put_members(const ordered& object) {
    const std::string text = ascii_json(object);
    put(std::string_view(text).substr(1, text.size() - 2));
  }

  std::int64_t at(WallTime time) const { return (time - report_.began).count() / 1000; }
  ordered at(const std::optional<WallTime>& time) const { return time ? ordered(at(*time)) : ordered(nullptr); }

  ordered facts() const {
    ordered out = {{"scenario", report_.scenario},
                   {"verdict", verdict_name(report_.verdict)},
                   {"duration", report_.duration().count() / 1000},
                   {"flowEvents", report_.flow_events},
                   {"isTruncated", report_.is_truncated},
                   {"steps", steps()}};
    return out;
  }

  ordered steps() const {
    ordered list = ordered::array();
    for (const auto& step : report_.steps) {
      list.push_back({{"text", step.text},
                      {"verdict", verdict_name(step.verdict)},
                      {"from", at(step.started)},
                      {"to", at(step.ended)}});
      if (const Diagnosis* found = step.findings()) list.back()["findings"] = ordered(keyed_diagnosis(*found));
    }
    return list;
  }

  ordered stage() const {
    ordered logs = ordered::object();
    for (const auto& log : report_.stage.logs) {
      if (!log.text.empty())
        logs[fmt::format("pods/{}/{}", log.namespace_, log.pod)][log.container] = kubelet_sim::without_tokens(log.text);
    }
    return {{"began", report_.began.time_since_epoch() / 1us},
            {"store", report_.stage.store},
            {"daemons", report_.stage.daemons},
            {"isCut", !report_.stage.cut.empty()},
            {"logs", std::move(logs)}};
  }

  // Keeps the first details and the last one, which says how it ended.
  ordered details_json(const std::vector<std::string>& details) const {
    ordered out = ordered::array();
    std::size_t kept =
        details.size() > limits_.details ? std::max<std::size_t>(limits_.details, 2) - 2 : details.size();
    for (std::size_t i = 0; i < kept; ++i) out.push_back(details[i]);
    if (kept == details.size()) return out;
    out.push_back(fmt::format("and {} more of this kind", details.size() - kept - 1));
    out.push_back(details.back());
    return out;
  }

  // Roughly the number of bytes that a line takes on the page.
  static std::size_t bytes_of(const ordered& line) {
    std::size_t bytes = 100 + line["object"].get_ref<const std::string&>().size();
    if (line.contains("details")) {
      for (const auto& detail : line["details"]) bytes += detail.get_ref<const std::string&>().size() + 3;
    }
    return line.contains("stages") ? bytes + 40 * line["stages"].size() : bytes;
  }

  // Leaves out empty members.
  ordered line_json(const StoryLine& line) {
    ordered out = {{"n", line.number}, {"t", at(line.time)}, {"actor", actors_.number_of(line.actor)}};
    if (!line.action.empty()) out["action"] = line.action;
    out["object"] = line.object;
    if (!line.about.empty()) out["about"] = keys_.number_of(line.about);
    if (line.revision != 0) out["rev"] = line.revision;
    if (!line.cause.empty()) out["cause"] = line.cause;
    if (line.is_cause_inferred) out["inferred"] = true;
    if (line.seen != 0) out["seen"] = line.seen;
    if (line.code != 0) out["code"] = line.code;
    if (!line.access.empty()) out["access"] = accesses_.number_of(line.access);
    if (!line.details.empty()) out["details"] = details_json(line.details);
    for (const auto& stage : line.stages) out["stages"].push_back({stage.name, stage.duration_us});
    return out;
  }

  // As many of `total` lines as the limits allow. `json_of` gets the index of a line.
  template <typename JsonOf>
  void put_lines(std::size_t total, const PageLimits& limits, const JsonOf& json_of) {
    put(R"("lines":[)");
    std::size_t bytes = 0, count = 0;
    for (; count < std::min(total, limits.lines) && bytes < limits.line_bytes; ++count) {
      const ordered line = json_of(count);
      put(count == 0 ? "" : ",");
      put(ascii_json(line));
      bytes += bytes_of(line);
    }
    put(fmt::format(R"(],"linesLeftOut":{})", total - count));
  }

  ordered sentence_json(const SequenceRow& row, std::size_t index) {
    constexpr const char* kMarkNames[] = {"request", "rejected", "event", "work", "store"};
    const Sentence& sentence = *row.sentence;
    StoryLine line;
    line.number = static_cast<int>(index) + 1;
    line.time = sentence.time;
    line.actor = sentence.actor;
    line.object = drawn_text(sentence);
    line.revision = sentence.revision;
    if (sentence.moment) line.about = sentence.moment->key;
    for (const auto quoted : split(sentence.quoted, '\n')) {
      if (!quoted.empty()) line.details.emplace_back(quoted);
    }
    ordered out = line_json(line);
    out["clock"] = story_clock(sentence.time - report_.plain_story.origin);
    if (sentence.tone == Tone::kTrouble) out["isTrouble"] = true;
    for (const LaneMark& mark : row.marks)
      out["marks"].push_back({kMarkNames[static_cast<std::size_t>(mark.kind)], mark.from, mark.to});
    return out;
  }

  void put_story() {
    const PlainStory& story = report_.plain_story;
    const SequenceLayout layout = lay_out_sequence({&report_, 1});
    put_lines(layout.rows.size(), {.lines = SIZE_MAX, .line_bytes = SIZE_MAX},
              [&](std::size_t i) { return sentence_json(layout.rows[i], i); });
    ordered out;
    for (const Lane& lane : layout.lanes)
      out["lanes"].push_back({{"family", lane.family}, {"group", lane.group}, {"name", lane.name}});
    out["question"] = report_.question;
    out["given"] = story.given;
    out["ending"] = story.ending;
    out["answer"] = report_.verdict == Verdict::kPassed ? report_.answer : "";
    put(",");
    put_members(out);
  }

  void put_pods() {
    std::size_t count = std::min(report_.pods.size(), limits_.pods);
    for (std::size_t i = 0; i < count; ++i) {
      const auto& pod = report_.pods[i];
      ordered out = {{"key", keys_.number_of("pods/" + pod.pod)},
                     {"node", pod.node},
                     {"created", at(pod.created)},
                     {"scheduled", at(pod.scheduled)},
                     {"pulled", at(pod.pulled)},
                     {"started", at(pod.started)},
                     {"ready", at(pod.ready)},
                     {"terminating", at(pod.terminating)},
                     {"deleted", at(pod.deleted)}};
      if (const auto known = report_.stage.stretches.find(pod.uid); known != report_.stage.stretches.end()) {
        for (const auto& stretch : known->second) out["phases"].push_back({stretch.phase, at(stretch.from)});
      }
      put(i == 0 ? "" : ",");
      put(ascii_json(out));
    }
    put(fmt::format(R"(],"podsLeftOut":{})", report_.pods.size() - count));
  }

  const RunReport& report_;
  PageLimits limits_;
  std::string& out_;
  NumberedNames actors_, accesses_, keys_;
};

}  // namespace

std::string page_data(const std::vector<RunReport>& reports, PageLimits limits) {
  std::string out = R"({"format":1,"runs":[)";
  for (const auto& report : reports) {
    if (&report != reports.data()) out += ',';
    RunPage(report, limits, out).write();
  }
  out += "]}";
  return out;
}

}  // namespace kubeloop::simulator
