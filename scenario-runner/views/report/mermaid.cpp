// Writes the story of a run as a Mermaid sequence diagram. Declared in formats.hpp.
#include "libs/base/utf8.hpp"
#include "scenario-runner/views/report/formats.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenario-runner/views/moments/plain_words.hpp"
#include "scenario-runner/views/report/lanes.hpp"

namespace kubeloop::simulator {
namespace {

class Drawing {
 public:
  Drawing(const std::vector<RunReport>& reports, MermaidLimits limits) : reports_(reports), limits_(limits) {}

  std::string draw() {
    layout_ = lay_out_sequence(reports_);
    out_ = "sequenceDiagram\n";
    for (std::size_t i = 0; i < layout_.lanes.size(); ++i) {
      const auto& lane = layout_.lanes[i];
      std::string label = mermaid_label(lane.name, limits_.label);
      if (!lane.group.empty()) label = mermaid_label(lane.group, limits_.label) + "<br/>" + label;
      out_ += fmt::format("  participant p{} as {}\n", i, label);
    }
    for (const auto& report : reports_) draw_run(report);
    if (left_out_ != 0) {
      note(fmt::format("{} more messages are left out; --report html=FILE shows them all", left_out_));
    }
    return out_;
  }

 private:
  void note(const std::string& text) {
    std::string last = layout_.lanes.size() > 1 ? fmt::format(",p{}", layout_.lanes.size() - 1) : "";
    out_ += fmt::format("  Note over p0{}: {}\n", last, mermaid_label(text, 2 * limits_.label));
  }

  void draw_run(const RunReport& report) {
    note(verdict_line(report));
    if (!report.question.empty()) note(report.question);
    if (!report.plain_story.given.empty()) note(report.plain_story.given);
    for (const SequenceRow& row : layout_.rows) {
      if (row.run != &report) continue;
      if (drawn_ >= limits_.messages || out_.size() >= limits_.characters) {
        ++left_out_;
        continue;
      }
      ++drawn_;
      draw_row(row);
    }
  }

  void draw_row(const SequenceRow& row) {
    const Sentence& sentence = *row.sentence;
    const double at = static_cast<double>((sentence.time - row.run->plain_story.origin).count()) / 1e9;
    // The lane already names the actor.
    const bool is_actors =
        sentence.subject == actor_in_words(sentence.actor) || sentence.subject.starts_with("the kubelets");
    const auto text = fmt::format("{:.1f}s {}{}", at, is_actors ? "" : sentence.subject + " ", sentence.predicate);
    for (const auto& [kind, from, to] : row.marks) {
      using enum LaneMark::Kind;
      const char* arrow = kind == kEvent ? "-->>" : kind == kRejected ? "-x" : "->>";
      out_ += kind == kWork ? fmt::format("  Note over p{}: ", from) : fmt::format("  p{}{}p{}: ", from, arrow, to);
      out_ += kind == kStore ? fmt::format("rev {}\n", sentence.revision) : mermaid_label(text, limits_.label) + "\n";
    }
  }

  const std::vector<RunReport>& reports_;
  MermaidLimits limits_;
  SequenceLayout layout_;
  std::string out_;
  std::size_t drawn_ = 0, left_out_ = 0;
};

bool is_harmless(char32_t point) {
  if ((point >= 'a' && point <= 'z') || (point >= 'A' && point <= 'Z') || (point >= '0' && point <= '9')) return true;
  static constexpr std::u32string_view kMarks = U" .,/-_=()+'";
  return kMarks.find(point) != std::u32string_view::npos;
}

}  // namespace

std::string mermaid_label(std::string_view text, std::size_t limit) {
  auto points = code_points(text);
  bool is_cut = points.size() > limit;
  if (is_cut) points.resize(limit);
  std::string out;
  for (char32_t point : points) {
    if (is_harmless(point)) {
      append_utf8(out, point);
    } else if (point < 0x20 || (point >= 0x7f && point < 0xa0)) {
      out += ' ';
    } else {
      out += fmt::format("#{};", static_cast<unsigned>(point));
    }
  }
  return is_cut ? out + "..." : out;
}

std::string to_mermaid(const std::vector<RunReport>& reports, MermaidLimits limits) {
  return Drawing(reports, limits).draw();
}

std::string to_mermaid_page(const std::vector<RunReport>& reports, MermaidLimits limits) {
  return "```mermaid\n" + to_mermaid(reports, limits) + "```\n";
}

}  // namespace kubeloop::simulator
