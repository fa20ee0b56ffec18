// Reads the actions of a Go template.
#include "features/manifests/render/origins/template_actions.hpp"

#include <algorithm>
#include <map>
#include <optional>

#include "libs/base/text.hpp"

namespace kubeloop::simulator::origins {
namespace {

constexpr std::size_t kMaxValuePathBytes = 500;

// Strings keep their quotes. Parentheses, pipes and commas are dropped.
std::vector<std::string_view> action_words(std::string_view code) {
  constexpr std::string_view kBetween = " \t\r\n()|,";
  std::vector<std::string_view> words;
  for (std::size_t at = code.find_first_not_of(kBetween); at < code.size(); at = code.find_first_not_of(kBetween, at)) {
    std::size_t end = code.find_first_of(kBetween, at);
    if (const char quote = code[at]; quote == '"' || quote == '`') {
      end = at + 1;
      while (end < code.size() && code[end] != quote) end += quote == '"' && code[end] == '\\' ? 2U : 1U;
      ++end;
    }
    end = std::min(end, code.size());
    words.push_back(code.substr(at, end - at));
    at = end;
  }
  return words;
}

// The pieces of a string around the verbs of printf.
void add_format_pieces(std::string_view format, const SourceLine& place, Ingredients& out) {
  const auto pieces = split(format, '%');
  for (std::size_t i = 0; i < pieces.size(); ++i) {
    const std::string_view piece = trim(i == 0 || pieces[i].empty() ? pieces[i] : pieces[i].substr(1), " -_.:/@");
    if (!piece.empty()) out.literals.push_back({std::string(piece), place});
  }
}

class ActionReader {
 public:
  // Returns what the action prints; nothing if it is a silent one.
  std::optional<Ingredients> read(std::string_view code, const SourceLine& place) {
    code = trim(code, "- \t\r\n");
    if (code.starts_with("/*")) return std::nullopt;
    auto words = action_words(code);
    if (words.empty()) return std::nullopt;
    const std::string_view keyword = words.front();
    if (keyword == "end" && blocks_.size() > 1) blocks_.pop_back();
    if (keyword == "else" && blocks_.size() > 1) blocks_.back() = blocks_[blocks_.size() - 2];
    if (keyword == "end" || keyword == "else") return std::nullopt;
    if (keyword == "define" && words.size() > 1) {
      blocks_.push_back({std::string(trim(words[1], "\"`")), {}});
      return std::nullopt;
    }
    const auto is_assignment = [](std::string_view word) { return word == ":=" || word == "="; };
    const auto assignment = std::ranges::find_if(words, is_assignment);
    const bool assigns = assignment != words.end() && assignment != words.begin();
    Ingredients result = ingredients_of({assigns ? assignment + 1 : words.begin(), words.end()}, place);
    if (keyword == "range") result.values = with_suffix(result.values, std::string(1, kComputed));  // any key of a map
    if (assigns) {
      Ingredients& variable = variables_[std::string(*(assignment - 1))];
      if (*assignment == ":=") variable = {};
      variable.add(result);
    }
    const bool moves_dot = keyword == "with" || keyword == "range";
    const bool opens_block = moves_dot || keyword == "if" || keyword == "block";
    if (opens_block) blocks_.push_back({definition(), moves_dot ? result : blocks_.back().dot});
    if (opens_block || assigns) return std::nullopt;
    return result;
  }

  [[nodiscard]] const std::string& definition() const { return blocks_.back().definition; }

 private:
  struct Block {
    std::string definition;
    Ingredients dot;
  };

  static std::set<std::string> with_suffix(const std::set<std::string>& paths, const std::string& suffix) {
    std::set<std::string> longer;
    for (const auto& path : paths) {
      if (path.size() < kMaxValuePathBytes) longer.insert(path + suffix);
    }
    return longer;
  }

  [[nodiscard]] Ingredients ingredients_of(const std::vector<std::string_view>& words, const SourceLine& place) const {
    const auto takes_keys = [](std::string_view word) {
      return word == "dict" || word == "index" || word == "get" || word == "dig" || word == "hasKey";
    };
    const bool has_keys = std::ranges::any_of(words, takes_keys);
    Ingredients found;
    std::string_view previous;
    for (const std::string_view word : words) {
      if (word.starts_with('.') || word.starts_with('$')) {
        found.add(ingredients_of_chain(word));
      } else if (word.starts_with('"') || word.starts_with('`')) {
        const std::string_view text = trim(word, "\"`");
        if (previous == "include" || previous == "template") {
          found.templates.emplace(text);
        } else if (!has_keys || text.contains('%')) {
          add_format_pieces(text, place, found);
        }
      }
      previous = word;
    }
    return found;
  }

  // For ".Values.a.b", "$name.a", ".a" and ".".
  [[nodiscard]] Ingredients ingredients_of_chain(std::string_view word) const {
    const std::size_t dot = std::min(word.find('.'), word.size());
    const std::string_view fields = trim(word.substr(dot), ".");
    const std::string path = concatenated({".", fields, before_any(".", fields)});
    constexpr std::string_view kValues = ".Values";
    if (const std::size_t at = path.find(".Values."); at != std::string::npos)
      return {.values = {"^" + path.substr(at + kValues.size())}};
    for (const std::string_view built_in : {".Release.", ".Chart.", ".Capabilities.", ".Template.", ".Files."}) {
      if (path.contains(built_in)) return {};
    }
    Ingredients base = blocks_.back().dot;
    if (dot > 0) {
      const auto variable = variables_.find(std::string(word.substr(0, dot)));
      base = variable == variables_.end() ? Ingredients() : variable->second;
    }
    if (fields.empty()) return base;
    // A named template gets its argument from its caller, so that may be anywhere in the values.
    if (base.values.empty()) return {.values = {kComputed + path}};
    return {.values = with_suffix(base.values, path.substr(1))};
  }

  std::vector<Block> blocks_ = {{}};
  std::map<std::string, Ingredients> variables_;
};

}  // namespace

std::vector<TemplateLine> template_lines(std::string_view text, const std::string& file) {
  ActionReader reader;
  std::vector<TemplateLine> lines = {{}};
  int number = 1;
  for (std::size_t at = 0; at < text.size();) {
    if (text.substr(at).starts_with("{{")) {
      const bool is_comment = trim(text.substr(at + 2, 4), "- ").starts_with("/*");
      const std::size_t end = std::min(text.find("}}", is_comment ? text.find("*/", at) : at), text.size());
      const std::string_view code = text.substr(at + 2, end - at - 2);
      const auto printed = reader.read(code, {file, number});
      if (printed) lines.back().ingredients.add(*printed);
      lines.back().text += printed ? kComputed : kSilentAction;
      number += static_cast<int>(std::ranges::count(code, '\n'));
      if (reader.definition() != lines.back().definition) lines.push_back({number, reader.definition()});
      at = end + 2;
    } else if (const char c = text[at++]; c == '\n') {
      lines.push_back({++number, reader.definition()});
    } else {
      lines.back().text += c;
    }
  }
  return lines;
}

}  // namespace kubeloop::simulator::origins
