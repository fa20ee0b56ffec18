// Reads the objects of a dump one by one: lists, arrays, single objects or watch events, as YAML documents or as JSON
// values in a row. Keeps only what kept_fields.cpp lists. Declared in import.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <boost/interprocess/streams/bufferstream.hpp>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "clusters/flow/confidential_inputs.hpp"
#include "clusters/spec/object_reference.hpp"
#include "features/scheduling/import/dump_text.hpp"
#include "features/scheduling/import/immutable_fields.hpp"
#include "features/scheduling/import/import.hpp"
#include "features/scheduling/import/kept_fields.hpp"
#include "features/scheduling/import/newer_parts.hpp"
#include "features/scheduling/import/start_times.hpp"
#include "features/scheduling/import/watch_history.hpp"
#include "libs/api/codec/format_mark.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/yaml_reader.hpp"
#include "libs/api/names.hpp"
#include "libs/base/invisible_characters.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"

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

// Only the lists that `kubeloop import` writes have these members.
void read_header_member(const std::string& name, const json& value, StateHeader& header) {
  const auto known = take_header_member(name, value, header);
  if (!known) throw BrokenDump{known.error().message()};
}

class DumpReader {
 public:
  DumpReader(std::string_view text, Dump& dump)
      : text_(text), dump_(dump), kept_(kept_fields_with(dump.header.kept_annotations)), newer_(dump.newer) {}

  void read_parsed(json objects) { take(std::move(objects)); }

  void read_yaml() {
    std::vector<BlockLine> lines;
    for (std::string_view rest = text_; !rest.empty();) {
      if (skip_log_section(rest)) {
        read_document(lines);
        lines.clear();
        continue;
      }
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

  void read_json() {
    for (std::string_view rest = text_; !rest.empty();) {
      if (is_space(rest.front())) {
        rest.remove_prefix(1);
      } else if (!skip_log_section(rest)) {
        read_json_value(take_json_value(rest));
      }
    }
  }

 private:
  // Takes each item as soon as it is complete, so that the whole list is never in memory.
  void read_json_value(std::string_view value_text) {
    using Event = json::parse_event_t;
    const auto offset = static_cast<std::size_t>(value_text.data() - text_.data());
    const bool is_array = value_text.starts_with('[');
    std::string key;  // at the top
    boost::interprocess::ibufferstream input(value_text.data(), value_text.size());
    auto on_event = [&](int depth, Event event, json& value) {
      if (depth > api::kMaxJsonDepth) throw BrokenDump{"it is nested too deeply"};
      if (depth == 1 && event == Event::key) key = value;
      // Before the items, which may mean something else in a newer format.
      if (depth == 1 && (event == Event::value || event == Event::array_end)) {
        read_header_member(key, value, dump_.header);
        if (key == "keptAnnotations") kept_ = kept_fields_with(dump_.header.kept_annotations);
      }
      const bool is_item = is_array ? depth == 1 : depth == 2 && key == "items";
      if (!is_item || event != Event::object_end || !value.contains("kind")) return true;
      report_position(offset + static_cast<std::size_t>(input.tellg()));
      take(std::move(value));
      return false;
    };
    at_ = value_text.size() + 1 < text_.size() ? value_text.data() : nullptr;
    report_position(offset);
    try {
      take(json::parse(input, on_event));
    } catch (const json::parse_error& error) {
      // Not the parser's message, which quotes the text.
      at_ = value_text.data() + std::min(error.byte, value_text.size());
      if (error.byte > value_text.size()) throw broken("the JSON ends too early; is the file cut off?");
      if (!check_utf8(value_text, "")) throw broken("bytes that are not UTF-8; save the file as UTF-8");
      const auto* invisible = find_invisible_character(text_.substr(offset + error.byte - 1, 3));
      throw broken(invisible ? fmt::format("invalid JSON: {} stands for a space", invisible->name) : "invalid JSON");
    } catch (const json::out_of_range&) {
      throw broken("a number is too large");
    }
  }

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
    const std::string kind = text_in_block(lines, "kind");
    const bool is_list =
        kind == "List" || (kind.ends_with("List") && !text_in_block(lines, "apiVersion").contains('.'));
    const bool is_block_list = items.size() > 1 && items[1].text.starts_with("- ") && is_list;
    if (!is_block_list || (text_.size() <= api::kMaxYamlBytes && has_anchor(items))) return read_object(lines);
    // Whatever else stands at the top must be valid too: a stray line would end the items early.
    for (BlockLines rest = lines; !rest.empty();) {
      const BlockLines other = take_block_member(rest);
      if (other.data() == items.data()) continue;
      const json value = parse(other.front(), other.back());
      if (!value.is_object() || value.contains("items") || (other.size() > 1 && value.front().is_array())) {
        throw broken("this line does not belong to the list; separate several dumps with ---");
      }
      for (const auto& [name, member] : value.items()) read_header_member(name, member, dump_.header);
      if (value.contains("keptAnnotations")) kept_ = kept_fields_with(dump_.header.kept_annotations);
    }
    for (items = items.subspan(1); !items.empty();) {
      at_ = items[0].text.data();
      const BlockLines item = take_block_entry(items);
      if (item.empty()) throw broken("expected an item of the list");
      read_object(item, kind.substr(0, kind.rfind("List")));
    }
  }

  // With anchors, one item can refer to another, so they cannot be read one by one.
  static bool has_anchor(BlockLines lines) {
    return std::ranges::any_of(
        lines, [](const BlockLine& line) { return line.text.contains(": &") || line.text.starts_with("- &"); });
  }

  // The items of a PodList have no kind of their own.
  void read_object(BlockLines lines, const std::string& kind_of_list = "") {
    const BlockLine first = lines.front(), last = lines.back();
    at_ = first.text.data();
    report_position(static_cast<std::size_t>(at_ - text_.data()));
    const std::string kind = kind_of_list.empty() ? text_in_block(lines, "kind") : kind_of_list;
    const std::string version = text_in_block(lines, "apiVersion");
    std::optional<json> object;
    if (has_rollouts(kind) || has_immutable_digests(kind) || is_custom_object({{"apiVersion", version}})) {
      object = read_block(lines, KeptFields());
    } else if (const KeptFields* wanted = looked_at_.find(kind)) {
      if (newer_.look_at_lines(lines, version, kind)) object = read_block(lines, *wanted);
    } else if (!kind.empty() && !kind.ends_with("List")) {
      object = json{{"kind", kind}};  // a Secret is not even parsed
    }
    if (!object) object = parse(first, last);
    if (!kind_of_list.empty() && object->is_object()) object->emplace("kind", kind_of_list);
    take(std::move(*object));
  }

  json parse(BlockLine first, BlockLine last) {
    at_ = first.text.data();
    const std::string text = std::string(first.indent, ' ') + std::string(at_, last.text.data() + last.text.size());
    api::YamlReading yaml = api::read_documents(text, api::YamlDialect::kOwn);
    // A key that is repeated at the top belongs to the next object, which would be lost.
    std::erase_if(yaml.warnings, [&](const api::YamlProblem& one) {
      using enum api::YamlProblem::Kind;
      return one.kind == kUnknownTag ||
             (one.kind == kRepeatedKey && std::cmp_greater(one.position.column, first.indent + 1));
    });
    const api::YamlProblem* problem = yaml.first_problem();
    if (!problem) return yaml.documents.empty() ? json() : std::move(yaml.documents.front().value);
    note_documents(text, yaml);
    BrokenDump error =
        broken("invalid YAML: " + problem->message + (problem->advice.empty() ? "" : "; " + problem->advice));
    error.line += problem->position.line - 1;
    throw error;
  }

  void take(json object) {
    if (object.is_array()) {
      for (json& item : object) take(std::move(item));
      return;
    }
    const std::string kind = text_at(object, "kind");
    if (kind.empty() && object.contains("type") && object.contains("object")) return take_event(object);
    if (kind.empty()) throw broken("expected an object with a kind, as `kubectl get -o yaml` prints it");
    if (kind == "List" || (kind.ends_with("List") && object.contains("items") && !is_named_custom_object(object)))
      return take_items(object, kind);
    if (is_custom_object(object)) return take_custom(std::move(object), kind);
    const KeptFields* wanted = kept_.find(kind);
    const api::KindInfo* info = wanted ? kind_in_release(kind, kNewestRelease) : nullptr;
    if (wanted == nullptr) newer_.look_at_kind(kind);
    if (wanted != nullptr) newer_.look_at(object);
    if (kind == "HorizontalPodAutoscaler") object.erase("apiVersion");  // its versions agree in what is kept
    const std::string version = text_at(object, "apiVersion");
    if (!info || (!version.empty() && version != info->api_version())) {
      ++dump_.left_out[info ? kind + " of " + version : kind];
      return;
    }
    const std::string name = text_at(member(object, "metadata"), "name");
    if (name.empty()) throw broken("a " + kind + " has no name");
    if (dump_.objects.size() >= kMaxDumpObjects) throw broken(fmt::format("more than {} objects", kMaxDumpObjects));
    if (has_rollouts(kind) && dump_.header.format == 0) note_applied_version(object, *wanted);
    if (has_immutable_digests(kind) && dump_.header.format == 0) note_immutable_fields(object);
    if (dump_.header.format == 0) note_start_times(object);
    wanted->prune(object);
    auto decoded = api::decode_document(api::Schema::newest(), *info, std::move(object));
    if (!decoded) throw broken(fmt::format("{} {}: {}", kind, json(name).dump(), decoded.error().message()));
    json& metadata = decoded->object["metadata"];
    info->is_namespaced ? void(metadata.emplace("namespace", "default")) : void(metadata.erase("namespace"));
    dump_.objects.push_back(std::move(decoded->object));
  }

  void take_event(json& event) {
    if (!dump_.history) throw broken("this is an event of a watch; import it with --watch-events");
    const DumpEvent read = read_dump_event(text_at(event, "type"), event["object"]);
    if (read.type == "BOOKMARK" || read.type == "ERROR") return;
    const std::size_t known = dump_.objects.size();
    take(std::move(event["object"]));
    for (std::size_t i = known; i < dump_.objects.size(); ++i) dump_.history->add(read, std::move(dump_.objects[i]));
    dump_.objects.resize(known);
    if (dump_.history->size() > kMaxDumpObjects) throw broken(fmt::format("more than {} objects", kMaxDumpObjects));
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
    kept_.find("Namespace")->prune(plain);
    auto decoded = api::decode_document(api::Schema::builtin(), *find_served_kind("Namespace"), std::move(plain));
    if (!decoded) throw broken(fmt::format("{} {}: {}", kind, json(name).dump(), decoded.error().message()));
    object["metadata"] = std::move(decoded->object["metadata"]);
    dump_.objects.push_back(std::move(object));
  }

  void take_items(json& list, const std::string& kind) {
    if (!list.contains("items") || !(list["items"].is_array() || list["items"].is_null()))
      throw broken("\"items\" is not a list");
    for (json& item : list["items"]) {
      if (item.is_object()) item.emplace("kind", kind.substr(0, kind.rfind("List")));  // those of a PodList have none
      take(std::move(item));
    }
  }

  std::string_view text_;
  Dump& dump_;
  KeptFields kept_;
  KeptFields looked_at_ = with_start_fields(kept_);
  NewerParts newer_;
  const char* at_ = nullptr;  // where the current object begins, if that is known
};

// A state has lost the versions of its nodes, but names its release.
void raise_release(Dump& dump) {
  dump.newer.minor = std::max(dump.newer.minor, dump.header.release.minor);
  dump.header.release = nearest_release(KubernetesRelease{dump.newer.minor}.text());
}

}  // namespace

Result<void> take_objects(json objects, Dump& dump) {
  try {
    DumpReader("", dump).read_parsed(std::move(objects));
  } catch (const BrokenDump& error) {
    return failure(400, "BadRequest", error.message);
  }
  raise_release(dump);
  return {};
}

Result<void> parse_dump(std::string_view text, const std::string& path, Dump& dump) {
  if (text.starts_with("\xef\xbb\xbf")) text.remove_prefix(3);
  try {
    DumpReader reader(text, dump);
    is_json_dump(text) ? reader.read_json() : reader.read_yaml();
    raise_release(dump);
  } catch (const BrokenDump& error) {
    const std::string line = error.line > 0 ? fmt::format(":{}", error.line) : "";
    return failure(400, "BadRequest", path + line + ": " + error.message);
  }
  return {};
}

}  // namespace kubeloop::simulator
