// Reads the objects of a dump one by one: a List or single objects, as YAML documents or as JSON. Keeps only what
// kept_fields.cpp lists. Declared in import.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <spanstream>

#include "apiserver/strategies/strategy.hpp"
#include "libs/api/codec/format_mark.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/names.hpp"
#include "libs/base/invisible_characters.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "simulator/import/import.hpp"
#include "simulator/import/kept_fields.hpp"
#include "simulator/scenario/object_reference.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::member;
using apiserver::text_at;
using nlohmann::json;

constexpr std::size_t kMaxDumpLines = 40'000'000;

// Ends the reading; caught in parse_dump().
struct BrokenDump {
  std::string message;
  std::ptrdiff_t line = 0;  // 0: unknown
};

// The lines of the member `key` of a mapping; empty when it has none.
BlockLines find_block_member(BlockLines lines, std::string_view key) {
  while (!lines.empty()) {
    const BlockLines found = take_block_member(lines);
    if (found[0].text.starts_with(key) && found[0].text.substr(key.size()).starts_with(':')) return found;
  }
  return {};
}

// "" when the member is missing, or only parse_yaml() can read it.
std::string text_in_block(BlockLines lines, const char* key) {
  const BlockLines found = find_block_member(lines, key);
  return found.size() == 1 ? text_at(read_block(found, KeptFields()).value_or(json()), key) : "";
}

// The kind of a custom object may end in "List", too.
bool is_named_custom_object(const json& object) {
  return is_custom_object(object) && member(object, "metadata").contains("name");
}

// Only the lists that `kubeloop import` writes have this mark.
void check_state_format(const json& mark) {
  const auto known = api::check_format_mark({{"format", mark}}, "the imported state", kStateFormat);
  if (!known) throw BrokenDump{known.error().message};
}

class DumpReader {
 public:
  DumpReader(std::string_view text, Dump& dump) : text_(text), dump_(dump) {}

  void read_yaml() {
    std::vector<BlockLine> lines;
    for (std::string_view rest = text_; !rest.empty();) {
      std::string_view line = rest.substr(0, rest.find('\n'));
      rest.remove_prefix(std::min(line.size() + 1, rest.size()));
      while (!line.empty() && is_space(line.back())) line.remove_suffix(1);
      if (line == "---" || line == "..." || line.starts_with("--- ")) {
        read_document(lines);
        lines.clear();
        line.remove_prefix(3);
      }
      const std::size_t indent = line.find_first_not_of(' ');
      if (!line.empty() && line[indent] != '#') lines.push_back({indent, line.substr(indent)});
      if (lines.size() > kMaxDumpLines) throw BrokenDump{fmt::format("more than {} lines", kMaxDumpLines)};
    }
    read_document(lines);
  }

  // Takes each item as soon as it is complete, so that the whole list is never in memory.
  void read_json() {
    using Event = json::parse_event_t;
    bool is_in_items = false;
    bool is_at_format = false;
    std::ispanstream input(text_);
    auto on_event = [&](int depth, Event event, json& value) {
      if (depth > api::kMaxJsonDepth) throw BrokenDump{"it is nested too deeply"};
      if (depth == 1 && event == Event::key) {
        is_in_items = value == "items";
        is_at_format = value == "format";
      }
      // Before the items, which may mean something else in a newer format.
      if (depth == 1 && event == Event::value && is_at_format) check_state_format(value);
      if (depth != 2 || event != Event::object_end || !is_in_items || !value.contains("kind")) return true;
      report_position(static_cast<std::size_t>(input.tellg()));
      take(std::move(value));
      return false;
    };
    try {
      take(json::parse(input, on_event));
    } catch (const json::parse_error& error) {
      // Not the parser's message, which quotes the text.
      at_ = text_.data() + std::min(error.byte, text_.size());
      if (error.byte > text_.size()) throw broken("the JSON ends too early; is the file cut off?");
      if (!check_utf8(text_, "")) throw broken("bytes that are not UTF-8; save the file as UTF-8");
      const auto* invisible = find_invisible_character(text_.substr(error.byte - 1, 3));
      throw broken(invisible ? fmt::format("invalid JSON: {} stands for a space", invisible->name) : "invalid JSON");
    } catch (const json::out_of_range&) {
      throw broken("a number is too large");
    }
  }

 private:
  void report_position(std::size_t bytes) const {
    if (dump_.goes_on && !dump_.goes_on(bytes, text_.size())) throw BrokenDump{"interrupted"};
  }

  BrokenDump broken(std::string message) const {
    return {std::move(message), at_ ? 1 + std::count(text_.data(), at_, '\n') : 0};
  }

  void read_document(BlockLines lines) {
    if (lines.empty()) return;
    BlockLines items = find_block_member(lines, "items");
    if (!items.empty() && find_block_member(lines, "kind").empty()) {
      // kubectl prints the kind of a list after its items.
      throw BrokenDump{"the list does not end with \"kind: List\"; is the file cut off?"};
    }
    const bool is_block_list =
        items.size() > 1 && items[1].text.starts_with("- ") && text_in_block(lines, "kind") == "List";
    if (!is_block_list || (text_.size() <= api::kMaxYamlBytes && has_anchor(items))) return read_object(lines);
    // Whatever else stands at the top must be valid too: a stray line would end the items early.
    for (BlockLines rest = lines; !rest.empty();) {
      const BlockLines other = take_block_member(rest);
      if (other.data() == items.data()) continue;
      const json value = parse(other.front(), other.back());
      if (!value.is_object() || value.contains("items") || (other.size() > 1 && value.front().is_array())) {
        throw broken("this line does not belong to the list; separate several dumps with ---");
      }
    }
    for (items = items.subspan(1); !items.empty();) {
      at_ = items[0].text.data();
      const BlockLines item = take_block_entry(items);
      if (item.empty()) throw broken("expected an item of the list");
      read_object(item);
    }
  }

  // With anchors, one item can refer to another, so they cannot be read one by one.
  static bool has_anchor(BlockLines lines) {
    return std::ranges::any_of(
        lines, [](const BlockLine& line) { return line.text.contains(": &") || line.text.starts_with("- &"); });
  }

  void read_object(BlockLines lines) {
    const BlockLine first = lines.front(), last = lines.back();
    at_ = first.text.data();
    report_position(static_cast<std::size_t>(at_ - text_.data()));
    const std::string kind = text_in_block(lines, "kind");
    std::optional<json> object;
    if (is_custom_object({{"apiVersion", text_in_block(lines, "apiVersion")}})) {
      object = read_block(lines, KeptFields());
    } else if (const KeptFields* wanted = kept_fields_of(kind)) {
      object = read_block(lines, *wanted);
    } else if (!kind.empty() && !kind.ends_with("List")) {
      object = json{{"kind", kind}};  // a Secret is not even parsed
    }
    take(object ? std::move(*object) : parse(first, last));
  }

  json parse(BlockLine first, BlockLine last) {
    at_ = first.text.data();
    const std::string text = std::string(first.indent, ' ') + std::string(at_, last.text.data() + last.text.size());
    auto documents = api::parse_yaml(text, "");
    if (documents) return documents->empty() ? json() : std::move(documents->front().value);
    const std::string& message = documents.error().message;  // ":LINE:COLUMN: MESSAGE"
    BrokenDump error = broken("invalid YAML" + message.substr(message.find(": ")));
    error.line += std::max(std::atoi(message.c_str() + 1) - 1, 0);
    throw error;
  }

  void take(json object) {
    const std::string kind = text_at(object, "kind");
    if (kind.empty()) throw broken("expected an object with a kind, as `kubectl get -o yaml` prints it");
    if (kind == "List" || (kind.ends_with("List") && object.contains("items") && !is_named_custom_object(object)))
      return take_items(object, kind);
    if (is_custom_object(object)) return take_custom(std::move(object), kind);
    const KeptFields* wanted = kept_fields_of(kind);
    const api::KindInfo* info = wanted ? find_served_kind(kind) : nullptr;
    const std::string version = text_at(object, "apiVersion");
    if (!info || (!version.empty() && version != info->api_version())) {
      ++dump_.left_out[info ? kind + " of " + version : kind];
      return;
    }
    const std::string name = text_at(member(object, "metadata"), "name");
    if (name.empty()) throw broken("a " + kind + " has no name");
    if (dump_.objects.size() >= kMaxDumpObjects) throw broken(fmt::format("more than {} objects", kMaxDumpObjects));
    wanted->prune(object);
    auto decoded = api::decode_document(api::Schema::builtin(), *info, std::move(object));
    if (!decoded) throw broken(fmt::format("{} {}: {}", kind, json(name).dump(), decoded.error().message));
    json& metadata = decoded->object["metadata"];
    info->is_namespaced ? void(metadata.emplace("namespace", "default")) : void(metadata.erase("namespace"));
    dump_.objects.push_back(std::move(decoded->object));
  }

  // Whether the dump has its definition is known only at the end.
  void take_custom(json object, const std::string& kind) {
    const std::string name = text_at(member(object, "metadata"), "name");
    if (!api::check_dns1123_subdomain(name).empty()) {
      ++dump_.left_out[kind];
      return;
    }
    if (dump_.objects.size() >= kMaxDumpObjects) throw broken(fmt::format("more than {} objects", kMaxDumpObjects));
    // Its metadata is that of any object.
    json plain = {{"apiVersion", "v1"}, {"kind", "Namespace"}, {"metadata", std::move(object["metadata"])}};
    kept_fields_of("Namespace")->prune(plain);
    auto decoded = api::decode_document(api::Schema::builtin(), *find_served_kind("Namespace"), std::move(plain));
    if (!decoded) throw broken(fmt::format("{} {}: {}", kind, json(name).dump(), decoded.error().message));
    object["metadata"] = std::move(decoded->object["metadata"]);
    dump_.objects.push_back(std::move(object));
  }

  void take_items(json& list, const std::string& kind) {
    if (!list["items"].is_array()) throw broken("\"items\" is not a list");
    for (json& item : list["items"]) {
      if (item.is_object()) item.emplace("kind", kind.substr(0, kind.rfind("List")));  // those of a PodList have none
      take(std::move(item));
    }
  }

  std::string_view text_;
  Dump& dump_;
  const char* at_ = nullptr;  // where the current object begins, if that is known
};

}  // namespace

Result<void> parse_dump(std::string_view text, const std::string& path, Dump& dump) {
  if (text.starts_with("\xef\xbb\xbf")) text.remove_prefix(3);
  std::string start(text.substr(0, 100));
  std::erase_if(start, is_space);
  try {
    DumpReader reader(text, dump);
    start.starts_with("{\"") && !text.contains("\n---") ? reader.read_json() : reader.read_yaml();
  } catch (const BrokenDump& error) {
    const std::string line = error.line > 0 ? fmt::format(":{}", error.line) : "";
    return failure(400, "BadRequest", path + line + ": " + error.message);
  }
  return {};
}

Result<void> read_dump(const std::string& path, Dump& dump) {
  const auto text = read_user_file(path, {.max_bytes = kMaxDumpBytes, .pipes = Pipes::kReadOnce});
  if (!text) return failure(text.error());
  if (std::ranges::all_of(*text, is_space)) ++dump.left_out["empty file " + path];  // as a failed kubectl leaves it
  return parse_dump(*text, path, dump);
}

}  // namespace kubeloop::simulator
