// Writes and reads state.json: a List with a header in its first line, and one object on each further line. Declared in
// import.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <fstream>
#include <set>
#include <utility>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "features/scheduling/import/dump_text.hpp"
#include "features/scheduling/import/kept_fields.hpp"
#include "features/scheduling/import/state_maker.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::string_view kStateBegins = R"({"apiVersion":"v1","kind":"List","format":)";
constexpr std::size_t kMaxHeaderBytes = 1U << 20U;

StateHeader header_in_line(std::string_view line) {
  if (!line.starts_with(kStateBegins) || !line.ends_with(R"("items":[)")) return {};
  const auto members = api::parse_json(std::string(line) + "]}").value_or(json::object());
  StateHeader header;
  for (const auto& [name, value] : members.items()) {
    if (!take_header_member(name, value, header)) return {};
  }
  return header;
}

// Reads the lines of objects, as long as they are like those that were written.
class WrittenLines {
 public:
  explicit WrittenLines(KubernetesRelease release) : release_(release) {}

  // Nothing if the line is not so.
  std::optional<json> read(std::string_view line) {
    auto object = api::parse_json(line.ends_with(',') ? line.substr(0, line.size() - 1) : line);
    if (!object || apiserver::text_at(apiserver::member(*object, "metadata"), "name").empty()) return std::nullopt;
    // Metadata that nothing has checked could be of any type.
    const api::KindInfo* kind = kind_named(is_custom_object(*object) ? "Namespace" : (*object)["kind"]);
    if (kind == nullptr) return std::nullopt;
    json only_metadata = is_custom_object(*object) ? json{{"metadata", (*object)["metadata"]}} : json();
    if (!api::decode_clean(*kind->type, only_metadata.is_null() ? *object : only_metadata)) return std::nullopt;
    if (only_metadata.is_null() && kind->is_namespaced != (*object)["metadata"].contains("namespace"))
      return std::nullopt;
    return std::move(*object);
  }

 private:
  const api::KindInfo* kind_named(const json& name) {
    if (name != last_name_) {
      last_name_ = name;
      const bool is_kept = name.is_string() && kept_.find(name.get<std::string>()) != nullptr;
      last_kind_ = is_kept ? kind_in_release(name.get<std::string>(), release_) : nullptr;
    }
    return last_kind_;
  }

  KubernetesRelease release_;
  KeptFields kept_ = kept_fields_with({});
  json last_name_;
  const api::KindInfo* last_kind_ = nullptr;
};

Result<Dump> read_state_file(const StateFile& file) {
  Dump dump;
  const auto read = file.text ? parse_dump(*file.text, file.path, dump) : read_dump(file.path, dump);
  if (!read) return failure(read.error());
  return dump;
}

Result<void> lower_without_loss(Dump& dump, KubernetesRelease release) {
  const KubernetesRelease own = std::exchange(dump.header.release, release);
  const auto lost = fit_to_release(dump);
  if (lost.empty()) return {};
  return failure(400, "BadRequest",
                 fmt::format("it is of Kubernetes {0}, and {1} would lose {2}; to accept that, import it again with "
                             "--kubernetes-version {1}",
                             own.text(), release.text(), fmt::join(lost, ", ")));
}

}  // namespace

std::string state_text(const Dump& dump) {
  const StateHeader& header = dump.header;
  const bool names_release = header.release != KubernetesRelease();
  std::string text = fmt::format("{}{},", kStateBegins, kStateFormat);
  if (names_release) text += fmt::format(R"("kubernetesVersion":"{}",)", header.release.text());
  text += R"("oneByOne":true,)";  // the only order that the format has
  if (header.is_redacted) text += R"("redacted":true,)";
  if (!header.kept_annotations.empty()) {
    text += fmt::format(R"("keptAnnotations":{},)", api::json_text(json(header.kept_annotations)));
  }
  if (!header.gaps.empty()) text += fmt::format(R"("gaps":{},)", api::json_text(json(header.gaps)));
  text += R"("items":[)";
  for (const json& object : dump.objects) {
    text += &object == dump.objects.data() ? "\n" : ",\n";
    api::append_document(text, object);
  }
  return text + "\n]}\n";
}

StateHeader peek_state_header(const StateFile& file) {
  std::string start = file.text ? file.text->substr(0, kMaxHeaderBytes) : std::string(kMaxHeaderBytes, '\n');
  if (!file.text) std::ifstream(file.path).read(start.data(), std::ssize(start));
  if (auto header = header_in_line(start.substr(0, start.find('\n'))); header.format > 0) return header;
  // An editor or a formatter has had it.
  Dump dump;
  if (file.text || !read_dump(file.path, dump)) return {};
  fit_to_release(dump);
  return dump.header;
}

Result<StateFile> lowered_state(StateFile file, KubernetesRelease release) {
  auto dump = read_state_file(file);
  if (!dump) return failure(dump.error());
  dump->header.release = release;
  if (auto settled = settle_dump(*dump); !settled) return failure(settled.error());
  file.text = std::make_shared<const std::string>(state_text(*dump));
  return file;
}

Result<StartState> load_start_state(const StateFile& file, const StateOptions& options) {
  auto dump = read_state_file(file);
  if (!dump) return failure(dump.error());
  auto settled = options.release < dump->header.release ? lower_without_loss(*dump, options.release) : Result<void>();
  if (settled) settled = settle_dump(*dump);
  auto state = settled ? make_start_state(std::move(*dump), options) : failure(settled.error());
  if (!state) state.error().message().insert(0, file.path + ": ");
  return state;
}

std::optional<StartState> load_written_state(const StateFile& file, const StateOptions& options) {
  const std::string read = file.text ? "" : read_dump_text(file.path).value_or("");
  const auto lines = split(file.text ? *file.text : read, '\n');
  StateHeader header = header_in_line(lines.front());
  if (header.format == 0 || lines.size() < 4 || lines[lines.size() - 2] != "]}" || !lines.back().empty()) return {};
  if (options.release < header.release) return {};
  const auto objects = std::span(lines).subspan(1, lines.size() - 3);
  StateMaker maker(options, header.release, false);
  WrittenLines reader(header.release);
  for (const auto line : objects) {
    if (!line.starts_with(R"({"apiVersion":"apiextensions.k8s.io/v1")")) continue;
    if (const auto definition = reader.read(line)) maker.learn_kinds(*definition);
  }
  std::string last;
  std::set<std::string> nodes;
  for (const auto& line : objects) {
    auto object = reader.read(line);
    if (!object || line.ends_with(',') == (&line == &objects.back())) return {};
    const std::string& arrives = annotation_of(*object, kArrivesAnnotation);
    std::string key = dump_key(*object) + (arrives.empty() ? "" : "@" + arrives);
    const bool is_node = key.starts_with("Node/");
    if (is_node && !nodes.insert(key).second) return {};
    // Among themselves, the nodes stand in the order in which they joined.
    const bool is_in_order = key > last || (is_node && last.starts_with("Node/"));
    const std::string& phase = apiserver::text_at(apiserver::member(*object, "status"), "phase");
    const bool is_settled = is_in_order && (!key.starts_with("Pod/") || (phase != "Succeeded" && phase != "Failed"));
    if (!is_settled || !maker.add(std::move(*object))) return {};
    last = std::move(key);
  }
  return nodes.empty() ? std::nullopt : std::optional(maker.finish(std::move(header)));
}

}  // namespace kubeloop::simulator
