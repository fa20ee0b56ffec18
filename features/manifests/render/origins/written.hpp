// What the user has written in a YAML file or a template, as a tree in which each node knows its line. The parts of a
// key or a value that a template computes are replaced by kComputed. Pure, except for read_written().
#pragma once
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenario-runner/language/manifest_file.hpp"

namespace kubeloop::simulator::origins {

inline constexpr char kComputed = '\1';  // stands for any text
inline constexpr std::string_view kListItem = "\3";

struct WrittenText {
  std::string text;
  SourceLine place;
};

// What a computed value is made of.
struct Ingredients {
  std::set<std::string> values;     // patterns for paths in a chart's values, of the form "^.image.tag."
  std::set<std::string> templates;  // the names of included templates
  std::vector<WrittenText> literals;

  // Keeps at most kMaxIngredients of each kind.
  void add(const Ingredients& other);
};
inline constexpr std::size_t kMaxIngredients = 2000;

struct Written {
  std::string key;  // kListItem in a list; "" for a document
  SourceLine place{};
  std::string value{};  // of a scalar, without quotes
  std::vector<Written> children{};
  std::vector<Written> lines{};  // of a text of several lines, without their indentation
  Ingredients ingredients{};

  // The first child with that key; an empty node without a file if there is none.
  const Written& operator[](std::string_view child_key) const;
  explicit operator bool() const { return !place.file.empty(); }
};

// Whether the pattern, in which kComputed stands for any text, gives `text`.
bool fits_pattern(std::string_view pattern, std::string_view text);
// Whether `text` has `word`, and no letter or digit continues it on either side.
bool contains_word(std::string_view text, std::string_view word);
// A scalar as it would be written without quotes; "" for null.
std::string scalar_text(const nlohmann::json& value);

struct WrittenFile {
  std::vector<Written> documents;
  int error_line = 0;  // of a syntax error; 0 if there is none
};
// `start` is where the text begins.
WrittenFile parse_written(const std::string& text, const SourceLine& start);
// The same for a scalar that holds YAML, such as an inline patch.
WrittenFile parse_written(const Written& scalar);
// A file that cannot be read has no documents, and neither has a pipe.
WrittenFile read_written(const std::string& path);
// The text of such a file, or "".
std::string read_source_text(const std::string& path);
// A file with one node for each line.
std::vector<Written> written_lines(std::string_view text, const SourceLine& start);

// A key at the top of a file's first document.
Written read_written_key(const std::string& path, std::string_view key);

// The file `name` in `directory`, without "." and "..".
std::string source_path(const std::string& directory, const std::string& name);

}  // namespace kubeloop::simulator::origins
