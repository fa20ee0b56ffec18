// Turns parsed YAML into trees of written nodes, and compares their texts.
#include "features/manifests/render/origins/written.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "libs/base/text.hpp"
#include "scenario-runner/language/source.hpp"

namespace kubeloop::simulator::origins {
namespace {

constexpr api::YamlLimits kSourceLimits{kMaxUserFileBytes, 1'000'000};

class WrittenBuilder {
 public:
  WrittenBuilder(const api::YamlDocument& document, const std::vector<std::string_view>& lines, const SourceLine& start)
      : document_(document), lines_(lines), start_(start) {}

  // Values inside an alias have no position, and get `line`, which is that of the node around them.
  [[nodiscard]] Written build(std::string key, const nlohmann::json& value, const std::string& pointer,
                              int line) const {
    const auto key_position = document_.key_positions.find(pointer);
    const auto position = document_.positions.find(pointer);
    if (position != document_.positions.end()) line = position->second.line;
    if (key_position != document_.key_positions.end()) line = key_position->second.line;
    Written node{std::move(key), {start_.file, start_.line + line - 1}};
    if (!value.is_structured()) {
      node.value = scalar_text(value);
      if (position != document_.positions.end() && is_literal_block(position->second))
        node.lines = written_lines(node.value, {start_.file, start_.line + position->second.line});
      return node;
    }
    for (const auto& item : value.items()) {
      const std::string child_key = value.is_array() ? std::string(kListItem) : item.key();
      node.children.push_back(build(child_key, item.value(), pointer + "/" + escape_pointer(item.key()), line));
    }
    return node;
  }

 private:
  [[nodiscard]] bool is_literal_block(api::Position position) const {
    if (position.line < 1 || position.line > std::ssize(lines_) || position.column < 1) return false;
    const std::string_view line = lines_[static_cast<std::size_t>(position.line - 1)];
    return position.column <= std::ssize(line) && line[static_cast<std::size_t>(position.column - 1)] == '|';
  }

  const api::YamlDocument& document_;
  const std::vector<std::string_view>& lines_;
  const SourceLine& start_;
};

bool is_word_character(char c) {
  return is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

}  // namespace

void Ingredients::add(const Ingredients& other) {
  for (const auto& path : other.values) {
    if (values.size() < kMaxIngredients) values.insert(path);
  }
  for (const auto& name : other.templates) {
    if (templates.size() < kMaxIngredients) templates.insert(name);
  }
  for (const auto& literal : other.literals) {
    if (literals.size() < kMaxIngredients) literals.push_back(literal);
  }
}

const Written& Written::operator[](std::string_view child_key) const {
  static const Written kMissing;
  const auto found = std::ranges::find(children, child_key, &Written::key);
  return found == children.end() ? kMissing : *found;
}

bool fits_pattern(std::string_view pattern, std::string_view text) {
  if (!pattern.contains(kComputed)) return pattern == text;
  const auto pieces = split(pattern, kComputed);
  if (!text.starts_with(pieces.front())) return false;
  text.remove_prefix(pieces.front().size());
  for (std::size_t i = 1; i + 1 < pieces.size(); ++i) {
    const std::size_t at = text.find(pieces[i]);
    if (at == std::string_view::npos) return false;
    text.remove_prefix(at + pieces[i].size());
  }
  return text.ends_with(pieces.back());
}

bool contains_word(std::string_view text, std::string_view word) {
  if (word.empty()) return false;
  for (std::size_t at = text.find(word); at != std::string_view::npos; at = text.find(word, at + 1)) {
    const std::size_t end = at + word.size();
    const bool continues_before = at > 0 && is_word_character(text[at - 1]) && is_word_character(word.front());
    const bool continues_after = end < text.size() && is_word_character(text[end]) && is_word_character(word.back());
    if (!continues_before && !continues_after) return true;
  }
  return false;
}

std::string scalar_text(const nlohmann::json& value) {
  if (value.is_string()) return value.get<std::string>();
  return value.is_null() ? "" : value.dump();
}

WrittenFile parse_written(const std::string& text, const SourceLine& start) {
  const api::YamlReading reading = api::read_documents(text, api::YamlDialect::kGo, kSourceLimits);
  const auto lines = split(text, '\n');
  WrittenFile file;
  for (const auto& document : reading.documents)
    file.documents.push_back(WrittenBuilder(document, lines, start).build("", document.value, "", 1));
  if (reading.error && reading.error->kind != api::YamlProblem::Kind::kLimit)
    file.error_line = start.line + std::max(reading.error->position.line, 1) - 1;
  return file;
}

WrittenFile parse_written(const Written& scalar) {
  return parse_written(scalar.value, scalar.lines.empty() ? scalar.place : scalar.lines.front().place);
}

std::string read_source_text(const std::string& path) {
  if (path.starts_with("/dev/") || path.starts_with("/proc/")) return "";
  return read_user_file(path, {.pipes = Pipes::kRefuse}).value_or("");
}

WrittenFile read_written(const std::string& path) {
  return parse_written(read_source_text(path), {path, 1});
}

std::vector<Written> written_lines(std::string_view text, const SourceLine& start) {
  std::vector<Written> lines;
  for (const std::string_view line : split(text, '\n'))
    lines.push_back({"", {start.file, start.line + static_cast<int>(lines.size())}, std::string(trim(line))});
  return lines;
}

Written read_written_key(const std::string& path, std::string_view key) {
  const WrittenFile file = read_written(path);
  return file.documents.empty() ? Written() : file.documents.front()[key];
}

std::string source_path(const std::string& directory, const std::string& name) {
  return (std::filesystem::path(directory) / name).lexically_normal().string();
}

}  // namespace kubeloop::simulator::origins
