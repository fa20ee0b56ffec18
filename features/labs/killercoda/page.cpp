// Goes through a page line by line, and knows fences, code spans, comments and <details>.
#include "features/labs/killercoda/page.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>

#include "libs/base/text.hpp"

namespace kubeloop::lab::killercoda {
namespace {

constexpr std::size_t kNone = std::string_view::npos;
constexpr std::size_t kMaxMarkBytes = 300;  // of a tag, an action or a code span; what is longer is text

// Any other word in angle brackets, such as <pod-name>, is text.
constexpr std::array<std::string_view, 15> kLayoutTags = {"b",  "br", "center", "code", "div", "em",   "h1",    "h2",
                                                          "h3", "h4", "hr",     "i",    "p",   "span", "strong"};
constexpr std::array<std::string_view, 5> kTipWords = {"tip", "hint", "info", "note", "explanation"};

bool is_ascii_letter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

bool names_solution(std::string_view text) {
  return to_lower(text).contains("solution") && !to_lower(text).contains("resolution");
}

bool names_tip(std::string_view summary) {
  std::string words = to_lower(summary);
  std::ranges::replace_if(words, [](char c) { return !is_ascii_letter(c); }, ' ');
  return std::ranges::any_of(split(words, ' '), [](std::string_view word) {
    return std::ranges::count(kTipWords, word.ends_with('s') ? word.substr(0, word.size() - 1) : word) > 0;
  });
}

// Removes {{exec}}, {{copy}} or {{}} from the beginning of the text. Returns whether a click runs the code before it.
bool take_action(std::string_view& text) {
  const std::size_t end = text.substr(0, kMaxMarkBytes).find("}}");
  if (!text.starts_with("{{") || end == kNone) return false;
  const std::string_view action = trim(text.substr(2, end - 2));
  const bool runs = action.starts_with("exec");
  if (runs || action.empty() || action == "copy") text.remove_prefix(end + 2);
  return runs;
}

// Without spaces at the ends of the text, and with at most one empty line in a row outside code.
void add_line_break(std::string& text) {
  const std::size_t begin = text.rfind('\n') + 1;
  const bool is_blank = trim(std::string_view(text).substr(begin)).empty();
  if (is_blank) text.resize(begin);
  if (!is_blank || (!text.empty() && !text.ends_with("\n\n"))) text += '\n';
}

class PageReader {
 public:
  Page read(std::string_view markdown) {
    for (const auto line : split(markdown, '\n')) {
      ++number_;
      if (fence_) {
        read_code(line);
      } else if (is_in_comment_ || !open_fence(line)) {
        read_prose(line);
      }
    }
    if (fence_) page_.blocks.push_back(fence_->block);
    if (depth_ > 0) end_details();
    return std::move(page_);
  }

 private:
  struct Fence {
    std::string mark;
    std::size_t indent = 0;
    CodeBlock block;
  };

  std::string& out() {
    if (is_in_summary_) return summary_;
    return depth_ > 0 ? folded_ : page_.shown;
  }
  bool is_in_solution() const { return depth_ > 0 ? is_solution_ || !names_tip(title_) : is_below_solution_heading_; }

  bool open_fence(std::string_view line) {
    const std::size_t indent = std::min(line.find_first_not_of(" \t>"), line.size());
    line.remove_prefix(indent);
    if (!line.starts_with("```") && !line.starts_with("~~~")) return false;
    const std::size_t length = std::min(line.find_first_not_of(line[0]), line.size());
    const std::string_view info = trim(line.substr(length));
    if (info.contains('`')) return false;
    const std::string language = to_lower(info.substr(0, info.find_first_of(" {")));
    fence_ = Fence{std::string(line.substr(0, length)), indent, {.line = number_ + 1, .language = language}};
    fence_->block.is_solution = is_in_solution();
    out() += fence_->mark + language + "\n";
    return true;
  }

  // Code is not indented, so that a here-document can be pasted.
  void read_code(std::string_view line) {
    line.remove_prefix(std::min({line.find_first_not_of(" \t>"), line.size(), fence_->indent}));
    const std::size_t at = line.find(fence_->mark);
    std::string_view rest = at == kNone ? "" : trim(line.substr(at + fence_->mark.size()), "`~ \t");
    const bool is_first = at != kNone && trim(line.substr(0, at)).empty();
    const bool closes = is_first ? rest.empty() || !is_ascii_letter(rest[0]) : rest.starts_with("{{");
    if (!closes || !is_first) {
      const std::string code = std::string(closes ? line.substr(0, at) : line) + "\n";
      fence_->block.code += code;
      out() += code;
    }
    if (!closes) return;
    fence_->block.is_clickable = take_action(rest);
    out() += fence_->mark + "\n";
    page_.blocks.push_back(std::move(fence_->block));
    fence_.reset();
    if (!rest.empty()) read_prose(rest);
  }

  void read_prose(std::string_view rest) {
    if (depth_ == 0 && !is_in_comment_ && rest.starts_with('#')) is_below_solution_heading_ |= names_solution(rest);
    while (!rest.empty()) {
      if (is_in_comment_) {
        const std::size_t end = rest.find("-->");
        is_in_comment_ = end == kNone;
        rest.remove_prefix(is_in_comment_ ? rest.size() : end + 3);
      } else if (!take_code_span(rest) && !take_tag(rest) && !take_link_to_port(rest)) {
        out() += rest[0];
        rest.remove_prefix(1);
      }
    }
    add_line_break(out());
  }

  bool take_code_span(std::string_view& rest) {
    if (!rest.starts_with('`')) return false;
    const std::string_view mark = rest.substr(0, rest.substr(0, kMaxMarkBytes).find_first_not_of('`'));
    const std::size_t end = rest.find(mark, mark.size());
    const std::string_view span = end == kNone ? mark : rest.substr(0, end + mark.size());
    out() += span;
    rest.remove_prefix(span.size());
    if (end != kNone && take_action(rest)) {
      const std::string code = std::string(span.substr(mark.size(), end - mark.size())) + "\n";
      page_.blocks.push_back({.line = number_, .code = code, .is_clickable = true, .is_solution = is_in_solution()});
    }
    return true;
  }

  bool take_tag(std::string_view& rest) {
    if (rest.starts_with("<!--")) return is_in_comment_ = true;
    const std::size_t end = rest.starts_with('<') ? rest.substr(0, kMaxMarkBytes).find('>') : kNone;
    if (end == kNone) return false;
    const bool closes = rest.starts_with("</");
    const std::string_view inside = trim(rest.substr(1, end - 1), "/ ");
    const std::string name = to_lower(inside.substr(0, inside.find(' ')));
    if (name == "details") {
      mark_details(closes);
    } else if (name == "summary" && depth_ > 0) {
      mark_summary(closes);
    } else if (std::ranges::count(kLayoutTags, name) == 0) {
      return false;
    } else if (name == "br") {
      add_line_break(out());
    }
    rest.remove_prefix(end + 1);
    return true;
  }

  // {{TRAFFIC_HOST1_80}} is the address at which a browser reaches that port of the first node.
  bool take_link_to_port(std::string_view& rest) {
    constexpr std::string_view kFirst = "{{TRAFFIC_HOST1_", kSecond = "{{TRAFFIC_HOST2_";
    if (!rest.starts_with(kFirst) && !rest.starts_with(kSecond)) return false;
    const std::size_t end = rest.substr(0, kMaxMarkBytes).find("}}");
    if (end == kNone) return false;
    out() += fmt::format("http://{}:{}", rest.starts_with(kFirst) ? "controlplane" : "node01",
                         rest.substr(kFirst.size(), end - kFirst.size()));
    rest.remove_prefix(end + 2);
    return true;
  }

  void mark_details(bool closes) {
    if (!closes) {
      ++depth_;
    } else if (depth_ == 1) {
      end_details();
    } else if (depth_ > 1) {
      --depth_;
    }
  }

  void mark_summary(bool closes) {
    is_in_summary_ = !closes;
    if (!closes) return;
    std::ranges::replace(summary_, '\n', ' ');
    if (title_.empty()) title_ = trim(summary_);
    is_solution_ |= names_solution(summary_);
    folded_ += fmt::format("## {}\n", trim(summary_));
    summary_.clear();
  }

  void end_details() {
    if (is_in_summary_) folded_ += std::exchange(summary_, "");
    const bool is_solution = is_in_solution();
    (is_solution ? page_.solution : page_.tips) += std::exchange(folded_, "") + "\n";
    page_.shown += fmt::format("[{}: `kubeloop lab {}` shows it]", title_.empty() ? "Details" : title_,
                               is_solution ? "solution" : "hint");
    title_.clear();
    depth_ = 0;
    is_solution_ = is_in_summary_ = false;
  }

  Page page_;
  int number_ = 0;  // of the line
  std::optional<Fence> fence_;
  bool is_in_comment_ = false, is_in_summary_ = false, is_below_solution_heading_ = false;
  int depth_ = 0;  // of <details>
  // Of the outermost <details>.
  std::string title_, summary_, folded_;
  bool is_solution_ = false;  // one of its summaries says so
};

}  // namespace

Page read_page(std::string_view markdown) {
  return PageReader().read(markdown);
}

}  // namespace kubeloop::lab::killercoda
