// Parses YAML with yaml-cpp, and then refuses some malformed documents that yaml-cpp accepts or misreads. The types of
// plain scalars are in yaml_scalar.cpp, the writer is in yaml_writer.cpp.
#include "libs/api/codec/yaml.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <sstream>
#include <utility>

#include <fmt/format.h>
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/parser.h>

#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_tree.hpp"
#include "libs/api/codec/yaml_text.hpp"
#include "libs/api/field_error.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;

constexpr std::string_view kYamlTag = "tag:yaml.org,2002:";

// Thrown by the builder to stop yaml-cpp's parser; caught in parse_yaml().
struct Refusal {
  Position position;
  std::string message;
};

Refusal too_deep(const Position& at) {
  return Refusal{at, fmt::format("nested deeper than {} levels", kMaxYamlDepth)};
}

Position position_of(const YAML::Mark& mark) {
  return {mark.line + 1, mark.column + 1};
}

void append_step(std::string& pointer, std::string_view step) {
  pointer += '/';
  for (char c : step) {
    if (c == '~') {
      pointer += "~0";
    } else if (c == '/') {
      pointer += "~1";
    } else {
      pointer += c;
    }
  }
}

// yaml-cpp reads the escapes \N and \_ as single bytes (0x85 and 0xa0). This makes them UTF-8.
std::string with_escapes_as_utf8(const std::string& text) {
  std::string out;
  int rest = 0;  // how many bytes of a character are still to come
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (rest == 0 && (byte == 0x85 || byte == 0xa0)) out += '\xc2';
    rest = rest > 0 ? rest - 1 : byte >= 0xf0 ? 3 : byte >= 0xe0 ? 2 : byte >= 0xc0 ? 1 : 0;
    out += c;
  }
  return out;
}

// The value of a scalar with a tag. yaml-cpp uses "?" for plain scalars and "!" for quoted ones.
json scalar_value(const Position& at, const std::string& tag, const std::string& text) {
  if (tag == "!" || tag == std::string(kYamlTag) + "str") return text;
  auto value = resolve_plain_scalar(text);
  if (!value) throw Refusal{at, fmt::format("{} cannot be written as a JSON number", text)};
  if (tag == "?" || tag.empty()) return std::move(*value);
  if (!tag.starts_with(kYamlTag)) throw Refusal{at, fmt::format("tag {} is not supported", tag)};
  std::string name = tag.substr(kYamlTag.size());
  bool is_right = (name == "int" && value->is_number_integer()) || (name == "float" && value->is_number()) ||
                  (name == "bool" && value->is_boolean()) || (name == "null" && value->is_null());
  if (!is_right) throw Refusal{at, fmt::format("cannot read {} as !!{}", go_quoted(text), name)};
  return std::move(*value);
}

// A key as a string: booleans and numbers are allowed too.
std::string key_text(const Position& at, const json& key) {
  if (key.is_string()) return key.get<std::string>();
  if (key.is_boolean() || key.is_number()) return key.dump();
  throw Refusal{at, "a key must be a scalar"};
}

// The size of a value for the limit: the number of its values, plus one for every 64 bytes of text.
std::size_t count_values(const json& value) {
  std::size_t count = 1;
  if (value.is_string()) return count + value.get_ref<const std::string&>().size() / 64;
  if (value.is_structured()) {
    for (const auto& inner : value) count += count_values(inner);
  }
  return count;
}

int depth_of(const json& value) {
  int depth = 0;
  if (value.is_structured()) {
    for (const auto& inner : value) depth = std::max(depth, 1 + depth_of(inner));
  }
  return depth;
}

// Builds one document from the parser's events.
class Builder : public YAML::EventHandler {
 public:
  Builder(std::string_view text, std::size_t& values_left, RepeatedKeys repeated)
      : text_(text), values_left_(values_left), repeated_(repeated) {}

  std::optional<YamlDocument> take() {
    if (document_.value.is_null()) return std::nullopt;
    return std::move(document_);
  }

  // Where the document begins, and where its last scalar does.
  const YAML::Mark& start() const { return start_; }
  const YAML::Mark& last_scalar() const { return last_scalar_; }

  void OnDocumentStart(const YAML::Mark& mark) override { start_ = mark; }
  void OnDocumentEnd() override {}

  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    if (is_value_without_colon(mark)) throw Refusal{position_of(mark), "could not find expected ':'"};
    value(position_of(mark), anchor, json(), false);
  }

  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                const std::string& text) override {
    Position at = position_of(mark);
    last_scalar_ = mark;
    if (is_key_next()) frames_.back().key_offset = mark.pos;
    std::string whole = with_escapes_as_utf8(text);
    if (tag == "?" && repeated_ == RepeatedKeys::kRefuse) {
      const std::string problem = find_invisible_syntax(whole, is_key_next() || begins_line(text_, offset_of(mark)));
      if (!problem.empty()) throw Refusal{at, problem};
    }
    if (tag != "?") whole = reread_block_scalar(text_, offset_of(mark), std::move(whole));
    value(at, anchor, scalar_value(at, tag, whole), tag == "?" && text == "<<");
  }

  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    Position at = position_of(mark);
    auto found = anchors_.find(anchor);
    if (found == anchors_.end()) throw Refusal{at, "an alias cannot be inside the value that it refers to"};
    spend(at, count_values(found->second));
    if (static_cast<int>(frames_.size()) + depth_of(found->second) > kMaxYamlDepth) throw too_deep(at);
    value(at, 0, found->second, false);
  }

  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value) override {
    open(position_of(mark), tag, anchor, json::array());
  }
  void OnSequenceEnd() override { close(); }

  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value style) override {
    open(position_of(mark), tag, anchor, json::object());
    frames_.back().is_block_map = style == YAML::EmitterStyle::Block;
  }
  void OnMapEnd() override { close(); }

 private:
  // A list or map that is still open.
  struct Frame {
    json value;
    YAML::anchor_t anchor = 0;
    std::size_t pointer_size = 0;  // of the path to it
    bool is_key_next = false;
    bool is_merge = false;  // the next value belongs to "<<"
    std::string key;
    int key_offset = -1;  // in the text
    bool is_block_map = false;
    std::set<std::string> merged_keys;  // those that only "<<" has set so far
  };

  std::size_t offset_of(const YAML::Mark& mark) const {
    return std::min(static_cast<std::size_t>(std::max(mark.pos, 0)), text_.size());
  }

  // yaml-cpp takes a last line without a colon for a key, and gives it a null at the place of the key.
  bool is_value_without_colon(const YAML::Mark& mark) const {
    if (frames_.empty() || !frames_.back().is_block_map || is_key_next()) return false;
    return mark.pos <= frames_.back().key_offset && !text_.substr(offset_of(mark)).starts_with('?');
  }

  // As in kubectl, and unlike the specification, "<<" replaces the keys before it.
  static void merge(const Position& at, Frame& frame, json map) {
    if (!map.is_object()) throw Refusal{at, "map merge requires map or sequence of maps as the value"};
    for (const auto& entry : map.items()) {
      if (!frame.value.contains(entry.key())) frame.merged_keys.insert(entry.key());
      frame.value[entry.key()] = std::move(entry.value());
    }
  }

  void spend(const Position& at, std::size_t values) {
    if (values > values_left_) throw Refusal{at, fmt::format("more than {} values", kMaxYamlValues)};
    values_left_ -= values;
  }

  // Each position is stored with its whole path, so a long path counts towards the limit.
  void record_position(std::map<std::string, Position>& positions, const Position& at) {
    constexpr std::size_t kPathBytesPerValue = 1024;
    const std::size_t values = pointer_.size() / kPathBytesPerValue;
    if (values > values_left_)
      throw Refusal{at, fmt::format("too many values below a path of {} bytes", pointer_.size())};
    values_left_ -= values;
    positions[pointer_] = at;
  }

  // Stores a copy of an anchored value for its aliases. The copy counts towards the limit.
  void keep(const Position& at, YAML::anchor_t anchor, const json& value) {
    if (anchor == 0) return;
    spend(at, count_values(value));
    anchors_[anchor] = value;
  }

  bool is_key_next() const { return !frames_.empty() && frames_.back().is_key_next; }

  // Sets the path to the next value and records its position.
  void enter(const Position& at) {
    if (!frames_.empty()) {
      const Frame& frame = frames_.back();
      pointer_.resize(frame.pointer_size);
      append_step(pointer_, frame.value.is_array() ? std::to_string(frame.value.size()) : frame.key);
      if (frame.is_merge) return;
    }
    record_position(document_.positions, at);
  }

  void open(const Position& at, const std::string& tag, YAML::anchor_t anchor, json empty) {
    spend(at, 1);
    if (is_key_next()) throw Refusal{at, "a key must be a scalar"};
    if (frames_.size() >= static_cast<std::size_t>(kMaxYamlDepth)) throw too_deep(at);
    bool is_plain =
        tag.empty() || tag == "?" || tag == "!" || tag == std::string(kYamlTag) + (empty.is_array() ? "seq" : "map");
    if (!is_plain) throw Refusal{at, fmt::format("tag {} is not supported", tag)};
    enter(at);
    Frame frame;
    frame.is_key_next = empty.is_object();
    frame.value = std::move(empty);
    frame.anchor = anchor;
    frame.pointer_size = pointer_.size();
    positions_of_open_.push_back(at);
    frames_.push_back(std::move(frame));
  }

  void close() {
    Frame frame = std::move(frames_.back());
    Position at = positions_of_open_.back();
    frames_.pop_back();
    positions_of_open_.pop_back();
    keep(at, frame.anchor, frame.value);
    place(at, std::move(frame.value));
  }

  void value(const Position& at, YAML::anchor_t anchor, json read, bool is_merge_mark) {
    spend(at, 1);
    keep(at, anchor, read);
    if (!is_key_next()) {
      enter(at);
      place(at, std::move(read));
      return;
    }
    Frame& frame = frames_.back();
    frame.is_key_next = false;
    frame.is_merge = is_merge_mark;
    frame.key = key_text(at, read);
    if (is_merge_mark) return;
    if (frame.merged_keys.erase(frame.key) == 0 && frame.value.contains(frame.key)) {
      auto message = fmt::format("key {} already set in map", go_quoted(frame.key));
      if (repeated_ == RepeatedKeys::kRefuse) throw Refusal{at, std::move(message)};
      document_.repeated_keys.push_back(fmt::format("line {}: {}", at.line, message));
    }
    pointer_.resize(frame.pointer_size);
    append_step(pointer_, frame.key);
    record_position(document_.key_positions, at);
  }

  // Adds a complete value to its list or map, or makes it the document.
  void place(const Position& at, json read) {
    if (frames_.empty()) {
      document_.value = std::move(read);
      return;
    }
    Frame& frame = frames_.back();
    if (frame.value.is_array()) {
      frame.value.push_back(std::move(read));
      return;
    }
    frame.is_key_next = true;
    if (!std::exchange(frame.is_merge, false)) {
      frame.value[frame.key] = std::move(read);
    } else if (read.is_array()) {
      for (auto map = read.rbegin(); map != read.rend(); ++map)
        merge(at, frame, std::move(*map));  // the first one wins
    } else {
      merge(at, frame, std::move(read));
    }
  }

  std::string_view text_;
  std::size_t& values_left_;
  RepeatedKeys repeated_;
  YAML::Mark start_ = YAML::Mark::null_mark();
  YAML::Mark last_scalar_ = YAML::Mark::null_mark();
  YamlDocument document_;
  std::vector<Frame> frames_;
  std::vector<Position> positions_of_open_;
  std::map<YAML::anchor_t, json> anchors_;
  std::string pointer_;
};

std::unexpected<Status> refused(std::string_view name, const Position& at, std::string_view message) {
  return failure(400, "BadRequest", fmt::format("{}:{}:{}: {}", name, at.line, at.column, message));
}

// The length of the UTF-8 sequence at the start of `text`; 0 when it is invalid or YAML does not allow the character.
std::size_t character_length(std::string_view text) {
  const auto first = static_cast<unsigned char>(text.front());
  if (first < 0x80) return first >= 0x20 ? first != 0x7f : first == '\t' || first == '\n' || first == '\r';
  return decode_utf8(text).length;
}

// The position of the first invalid character, if any.
std::optional<Position> find_bad_character(std::string_view text) {
  Position at{1, 1};
  while (!text.empty()) {
    std::size_t length = character_length(text);
    if (length == 0) return at;
    at = text.front() == '\n' ? Position{at.line + 1, 1} : Position{at.line, at.column + static_cast<int>(length)};
    text.remove_prefix(length);
  }
  return std::nullopt;
}

// Whether the text ends inside the quoted scalar that begins here, after any tag and anchor. yaml-cpp accepts that.
bool is_cut_off(std::string_view text) {
  constexpr std::string_view kSpaces = " \t\r\n";
  while (!text.empty() && (text.front() == '&' || text.front() == '!')) {
    text.remove_prefix(std::min(text.find_first_of(kSpaces), text.size()));
    text.remove_prefix(std::min(text.find_first_not_of(kSpaces), text.size()));
  }
  if (text.empty() || (text.front() != '"' && text.front() != '\'')) return false;
  char quote = text.front();
  for (std::size_t i = 1; i < text.size(); ++i) {
    if (quote == '"' && text[i] == '\\') {
      ++i;
    } else if (text[i] == quote) {
      bool is_doubled = quote == '\'' && i + 1 < text.size() && text[i + 1] == quote;
      if (!is_doubled) return false;
      ++i;
    }
  }
  return true;
}

// Whether another document may begin at `at`: with "---", or after a line "...".
bool is_separated(std::string_view text, std::size_t at) {
  if (text.substr(at).starts_with("---")) return true;
  text = text.substr(0, at);
  for (;;) {
    auto line = text.substr(text.rfind('\n') + 1);
    auto first = line.find_first_not_of(" \t\r");
    bool is_blank = first == std::string_view::npos || line[first] == '#';
    if (!is_blank || line.size() == text.size()) return line.starts_with("...");
    text.remove_suffix(line.size() + 1);
  }
}

// An error that yaml-cpp does not report although it has misread the document; nothing when there is none.
std::optional<Refusal> find_misread_document(std::string_view text, const Builder& builder, bool is_first) {
  auto offset = [&](const YAML::Mark& mark) {
    return mark.pos < 0 ? text.size() : std::min(static_cast<std::size_t>(mark.pos), text.size());
  };
  const YAML::Mark& start = builder.start();
  if (!is_first && !is_separated(text, offset(start))) {
    return Refusal{position_of(start), "expected the end of the document"};
  }
  // yaml-cpp reads a comma at the start as an empty document, forever.
  if (text.substr(offset(start)).starts_with(',')) return Refusal{position_of(start), "unexpected comma"};
  const YAML::Mark& last = builder.last_scalar();
  if (is_cut_off(text.substr(offset(last)))) {
    return Refusal{position_of(last), "the text ends inside a quoted scalar"};
  }
  return std::nullopt;
}

// yaml-cpp scans a whole JSON document before the builder can apply a limit, and needs 200 bytes for each bracket.
std::optional<Refusal> find_json_beyond_limits(std::string_view text) {
  static_assert(kMaxJsonDepth == kMaxYamlDepth && kMaxJsonValues == kMaxYamlValues);
  if (text.size() <= kMaxYamlValues) return std::nullopt;
  const auto tree = parse_json_tree(text.substr(0, kMaxJsonBytes));
  if (tree) return std::nullopt;
  const std::string& message = tree.error().message();
  if (message.ends_with("exceeded max depth")) return too_deep({1, 1});
  if (message.starts_with("more than")) return Refusal{{1, 1}, message};
  return std::nullopt;
}

}  // namespace

Result<std::vector<YamlDocument>> parse_yaml(std::string_view text, std::string_view name, RepeatedKeys repeated) {
  if (text.size() > kMaxYamlBytes) return refused(name, {1, 1}, fmt::format("larger than {} bytes", kMaxYamlBytes));
  if (auto bad = find_bad_character(text)) return refused(name, *bad, "control characters or bytes that are not UTF-8");
  if (text.starts_with("\xef\xbb\xbf")) text.remove_prefix(3);
  if (auto excess = find_json_beyond_limits(text)) return refused(name, excess->position, excess->message);
  // kubectl ends the last line of a file, which shows in a block scalar. The API server takes a body as it is.
  std::string ended;
  if (repeated == RepeatedKeys::kRefuse && !text.ends_with('\n')) ended = std::string(text) + '\n';
  std::vector<YamlDocument> documents;
  std::size_t values_left = kMaxYamlValues;
  bool is_first = true;
  try {
    std::istringstream stream{std::string(text)};
    YAML::Parser parser(stream);
    for (;;) {
      Builder builder(ended.empty() ? text : ended, values_left, repeated);
      if (!parser.HandleNextDocument(builder)) return documents;
      auto misread = find_misread_document(text, builder, is_first);
      if (misread) throw *misread;
      is_first = false;
      if (auto document = builder.take()) documents.push_back(std::move(*document));
    }
  } catch (const Refusal& refusal) {
    return refused(name, refusal.position, with_probable_cause(text, refusal.position.line, refusal.message));
  } catch (const YAML::Exception& error) {
    return refused(name, position_of(error.mark), with_probable_cause(text, error.mark.line + 1, error.msg));
  }
}

}  // namespace kubeloop::api
