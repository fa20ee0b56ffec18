// Draws the story of a run as a sequence diagram in SVG: a lane for each actor, and beside the lanes the sentences.
// It uses only plain shapes and text with attributes, which slide programs can open too. Declared in formats.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <ranges>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "libs/base/utf8.hpp"
#include "scenario-runner/views/moments/moment.hpp"
#include "scenario-runner/views/report/formats.hpp"
#include "scenario-runner/views/report/lanes.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kMaxSvgMessages = 120;    // of all runs together
constexpr std::size_t kMaxSvgCharacters = 600;  // of one text

// In pixels.
constexpr int kSvgMargin = 24;
constexpr int kSvgClockWidth = 64;
constexpr int kSvgLaneWidth = 96;
constexpr int kSvgSentenceWidth = 560;
constexpr int kSvgRowGap = 12;
constexpr std::size_t kMaxSvgQuotedLines = 12;

// The light colours of the HTML report.
constexpr std::string_view kSvgInk = "#1b2130";
constexpr std::string_view kSvgSoft = "#535c6c";
constexpr std::string_view kSvgBad = "#ab221b";

std::string_view colour_of_lane(const Lane& lane) {
  constexpr std::pair<std::string_view, std::string_view> kColours[] = {
      {"user", "#3546a6"}, {"scheduler", "#86298f"}, {"controller", "#0a665f"}, {"kubelet", "#91480a"}};
  for (const auto& [family, colour] : kColours) {
    if (family == lane.family) return colour;
  }
  return kSvgSoft;
}

struct SvgFont {
  int size = 14;
  std::string_view colour = kSvgInk;
  bool is_bold = false;
  bool is_centred = false;

  [[nodiscard]] int line_height() const { return size * 4 / 3; }
};

// In hundredths of the font's size. The viewer chooses the font, so these are the widths of a wide one.
int estimated_width(char32_t point) {
  if (std::u32string_view(U" .,:;'/-()fijlrtI").contains(point)) return 36;
  if (std::u32string_view(U"mwMW@%&<>=+#~").contains(point) || point > 0x24f) return 100;
  return point >= 'A' && point <= 'Z' ? 76 : 63;
}

// Breaks after a space or, in a word that fits no line, after a hyphen or anywhere.
std::vector<std::string> lines_within(std::u32string_view text, int width, const SvgFont& font) {
  std::vector<std::string> lines;
  const int room = width * (font.is_bold ? 89 : 100) / font.size;
  while (!text.empty()) {
    std::size_t length = 1;
    for (int used = estimated_width(text[0]); length < text.size(); ++length) {
      used += estimated_width(text[length]);
      if (used > room) break;
    }
    if (length < text.size()) {
      std::size_t last = text.rfind(' ', length);
      if (last == std::u32string_view::npos) last = text.rfind('-', length - 1);
      if (last != std::u32string_view::npos) length = last + 1;
    }
    std::string& line = lines.emplace_back();
    for (const char32_t point : text.substr(0, length)) append_utf8(line, point);
    text.remove_prefix(length);
  }
  return lines;
}

// The word on an arrow. The sentence beside it has the object.
std::string word_on_arrow(const LaneMark& mark, const Moment* moment) {
  if (mark.kind == LaneMark::Kind::kEvent) return "watch";
  if (moment == nullptr) return "request";
  if (moment->is<fact::Bound>()) return "bind";
  if (moment->object.subresource == "eviction") return "evict";
  if (moment->is<fact::Created>()) return "create";
  if (moment->is<fact::Terminating, fact::Removed>()) return "delete";
  if (moment->is<fact::Scaled>()) return "scale";
  if (moment->is_write_of_object() || moment->is<fact::Endpoints>()) return "update";
  if (moment->is_write()) return "status";
  return moment->is<fact::Event>() ? "Event" : "request";
}

class SequenceSvg {
 public:
  SequenceSvg(const std::vector<RunReport>& reports, const TextFilter& filter) : reports_(reports), filter_(filter) {}

  std::string draw() {
    for (const RunReport& report : reports_) {
      if (&report != reports_.data()) y_ += 2 * kSvgMargin;
      draw_run(report);
      if (drawn_ < kMaxSvgMessages || &report == &reports_.back()) continue;
      draw_paragraph(fmt::format("{} more runs are left out.", &reports_.back() - &report), {.colour = kSvgSoft});
      break;
    }
    return fmt::format(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{0}\" height=\"{1}\" viewBox=\"0 0 {0} {1}\" "
        "font-family=\"Arial, Helvetica, sans-serif\">\n<rect width=\"{0}\" height=\"{1}\" fill=\"#ffffff\"/>\n"
        "{2}</svg>\n",
        width_, y_ + kSvgMargin, out_);
  }

 private:
  static int middle_of(std::size_t lane) {
    return kSvgMargin + kSvgClockWidth + static_cast<int>(lane) * kSvgLaneWidth + kSvgLaneWidth / 2;
  }
  [[nodiscard]] int end_of_lanes() const { return middle_of(layout_.lanes.size()) - kSvgLaneWidth / 2; }

  // Draws the text below `top`, and returns its height.
  int draw_text(const std::string& text, int x, int top, int width, const SvgFont& font) {
    std::u32string points = code_points(printable_line(filter_ ? filter_(text) : text));
    if (points.size() > kMaxSvgCharacters) points.replace(kMaxSvgCharacters, std::u32string::npos, U"...");
    int height = 0;
    for (const std::string& line : lines_within(points, width, font)) {
      out_ += fmt::format("<text x=\"{}\" y=\"{}\" font-size=\"{}\" fill=\"{}\"{}{}>{}</text>\n", x,
                          top + height + font.size, font.size, font.colour, font.is_bold ? " font-weight=\"bold\"" : "",
                          font.is_centred ? " text-anchor=\"middle\"" : "", escape_markup(line));
      height += font.line_height();
    }
    return height;
  }

  void draw_paragraph(const std::string& text, const SvgFont& font) {
    if (text.empty()) return;
    y_ += draw_text(text, kSvgMargin, y_, end_of_lanes() + kSvgSentenceWidth - kSvgMargin, font) + kSvgRowGap;
  }

  void draw_run(const RunReport& report) {
    const PlainStory& story = report.plain_story;
    layout_ = lay_out_sequence({&report, 1}, {.rows = kMaxSvgMessages - drawn_});
    drawn_ += std::max<std::size_t>(layout_.rows.size(), 1);
    width_ = std::max(width_, end_of_lanes() + kSvgSentenceWidth + kSvgMargin);
    draw_paragraph(report.question.empty() ? report.scenario : report.question, {.size = 20, .is_bold = true});
    draw_paragraph(story.given, {.colour = kSvgSoft});
    if (!layout_.rows.empty()) draw_diagram(story);
    if (const std::size_t rest = story.sentences.size() - layout_.rows.size(); rest > 0)
      draw_paragraph(fmt::format("{} more messages are left out; --report html=FILE shows them all.", rest), {});
    draw_paragraph(story.ending, {.colour = kSvgSoft});
    // The answer is the author's claim, which only a run that has passed supports.
    if (report.verdict == Verdict::kPassed) return draw_paragraph(report.answer, {.size = 16, .is_bold = true});
    draw_paragraph(verdict_line(report), {.colour = kSvgBad, .is_bold = true});
    draw_paragraph(report.message, {.colour = kSvgBad});
  }

  void draw_diagram(const PlainStory& story) {
    draw_heads();
    const int top = y_;
    const std::size_t below_rows = out_.size();
    std::string last_clock;
    for (const SequenceRow& row : layout_.rows) {
      const Sentence& sentence = *row.sentence;
      y_ += kSvgRowGap;
      const std::string clock = story_clock(sentence.time - story.origin);
      if (std::exchange(last_clock, clock) != clock)
        draw_text(clock, kSvgMargin, y_ + 1, kSvgClockWidth, {.size = 13, .colour = kSvgSoft});
      for (const LaneMark& mark : row.marks | std::views::reverse) draw_mark(mark, sentence, y_ + 9);
      y_ += draw_text(drawn_text(sentence), end_of_lanes(), y_, kSvgSentenceWidth,
                      {.colour = sentence.tone == Tone::kTrouble ? kSvgBad : kSvgInk});
      draw_quoted(sentence.quoted);
    }
    y_ += kSvgRowGap;
    std::string lifelines;
    for (std::size_t lane = 0; lane < layout_.lanes.size(); ++lane)
      lifelines += fmt::format("<path d=\"M{} {}V{}\" stroke=\"#d3cdbf\"/>\n", middle_of(lane), top, y_);
    out_.insert(below_rows, lifelines);
    y_ += kSvgRowGap;
  }

  void draw_quoted(const std::string& quoted) {
    std::size_t count = 0;
    for (const std::string_view line : split(quoted, '\n')) {
      if (line.empty() || ++count > kMaxSvgQuotedLines + 1) continue;
      y_ += draw_text(count > kMaxSvgQuotedLines ? "..." : std::string(line), end_of_lanes() + kSvgRowGap, y_,
                      kSvgSentenceWidth - kSvgRowGap, {.size = 12, .colour = kSvgSoft});
    }
  }

  void draw_heads() {
    int height = 0;
    for (std::size_t i = 0; i < layout_.lanes.size(); ++i) {
      const Lane& lane = layout_.lanes[i];
      const bool is_part = lane.family == "kubelet" || lane.family == "controller";
      const SvgFont font{.size = 11, .colour = colour_of_lane(lane), .is_bold = true, .is_centred = true};
      const int name = draw_text(lane.name, middle_of(i), y_ + font.line_height(), kSvgLaneWidth, font);
      if (is_part) draw_text(lane.family, middle_of(i), y_, kSvgLaneWidth, {11, kSvgSoft, false, true});
      height = std::max(height, font.line_height() + name);
    }
    y_ += height + 6;
    for (std::size_t i = 0; i < layout_.lanes.size(); ++i) {
      out_ += fmt::format("<path d=\"M{} {}h{}\" stroke=\"{}\" stroke-width=\"3\"/>\n",
                          middle_of(i) - kSvgLaneWidth / 2 + 4, y_, kSvgLaneWidth - 8,
                          colour_of_lane(layout_.lanes[i]));
    }
  }

  // A request is a solid arrow, a watch event a dashed one, and an actor's own work a diamond.
  void draw_mark(const LaneMark& mark, const Sentence& sentence, int y) {
    using enum LaneMark::Kind;
    if (mark.kind == kStore) return draw_arrow(mark.from, mark.to, y + 5, kSvgSoft, "");
    const Lane& own = layout_.lanes[mark.kind == kEvent ? mark.to : mark.from];
    const std::string_view colour = sentence.arrow == Arrow::kRefused ? kSvgBad : colour_of_lane(own);
    if (mark.kind != kWork) {
      const int beside = middle_of(mark.from) + (mark.to > mark.from ? 1 : -1) * kSvgLaneWidth / 2;
      draw_text(word_on_arrow(mark, sentence.moment.get()), beside, y - 16, kSvgLaneWidth, {11, colour, false, true});
    }
    if (mark.kind == kEvent) return draw_arrow(mark.from, mark.to, y, colour, " stroke-dasharray=\"5 4\"");
    if (mark.kind != kWork) return draw_arrow(mark.from, mark.to, y, colour, "", mark.kind == kRejected);
    out_ += fmt::format("<path d=\"M{} {}l7 7l-7 7l-7 -7z\" fill=\"#ffffff\" stroke=\"{}\" stroke-width=\"2\"/>\n",
                        middle_of(mark.from), y - 7, colour);
  }

  void draw_arrow(std::size_t from, std::size_t to, int y, std::string_view colour, std::string_view dashes,
                  bool is_rejected = false) {
    const int back = to > from ? -10 : 10;
    const int tip = middle_of(to);
    out_ += fmt::format("<circle cx=\"{}\" cy=\"{}\" r=\"3.5\" fill=\"{}\"/>\n", middle_of(from), y, colour);
    out_ += fmt::format("<path d=\"M{} {}H{}\" stroke=\"{}\" stroke-width=\"2\"{}/>\n", middle_of(from), y, tip + back,
                        colour, dashes);
    if (is_rejected) {
      out_ += fmt::format("<path d=\"M{0} {1}l{2} 10m0 -10l{3} 10\" stroke=\"{4}\" stroke-width=\"2.5\"/>\n", tip,
                          y - 5, back, -back, colour);
    } else {
      out_ += fmt::format("<path d=\"M{} {}l{} -5v10z\" fill=\"{}\"/>\n", tip, y, back, colour);
    }
  }

  const std::vector<RunReport>& reports_;
  const TextFilter& filter_;
  SequenceLayout layout_;  // of the run that is being drawn
  std::string out_;
  int width_ = kSvgSentenceWidth;
  int y_ = kSvgMargin;
  std::size_t drawn_ = 0;
};

}  // namespace

std::string to_sequence_svg(const std::vector<RunReport>& reports, const TextFilter& filter) {
  return SequenceSvg(reports, filter).draw();
}

}  // namespace kubeloop::simulator
