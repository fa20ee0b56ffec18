// Splits the text of a dump into JSON values and logs.
#include "features/scheduling/import/dump_text.hpp"

#include <algorithm>
#include <utility>

#include "libs/api/codec/format_mark.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::string_view kLogBegins = "==== START logs for ", kLogEnds = "==== END logs for ";

}  // namespace

bool is_json_dump(std::string_view text) {
  constexpr std::size_t kLookedAt = 100;
  std::string start(text.substr(0, kLookedAt));
  std::erase_if(start, is_space);
  const bool begins_so = start.starts_with("{\"") || start.starts_with("[{\"") || start.starts_with("[]");
  return begins_so && !text.substr(0, text.find(kLogBegins)).contains("\n---");
}

bool skip_log_section(std::string_view& rest) {
  if (!rest.starts_with(kLogBegins)) return false;
  const auto last_line = rest.find(kLogEnds);
  const auto end = last_line == std::string_view::npos ? last_line : rest.find('\n', last_line);
  rest.remove_prefix(end == std::string_view::npos ? rest.size() : end + 1);
  return true;
}

std::optional<std::size_t> find_zero_outside_logs(std::string_view text) {
  if (!text.contains('\0')) return std::nullopt;
  for (std::string_view rest = text; !rest.empty();) {
    if (skip_log_section(rest)) continue;
    const std::string_view line = rest.substr(0, rest.find('\n'));
    if (line.contains('\0')) return text.size() - rest.size() + line.find('\0');
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
  }
  return std::nullopt;
}

std::string_view take_json_value(std::string_view& rest) {
  const bool is_structured = rest.starts_with('{') || rest.starts_with('[');
  bool is_in_string = false;
  std::size_t depth = 0;
  for (std::size_t i = 0; is_structured && i < rest.size(); ++i) {
    const char c = rest[i];
    if (is_in_string) {
      if (c == '\\') ++i;
      is_in_string = c != '"';
    } else if (c == '"') {
      is_in_string = true;
    } else if (c == '{' || c == '[') {
      ++depth;
    } else if ((c == '}' || c == ']') && --depth == 0) {
      return std::exchange(rest, rest.substr(i + 1)).substr(0, i + 1);
    }
  }
  return std::exchange(rest, rest.substr(rest.size()));
}

Result<void> take_header_member(const std::string& name, const nlohmann::json& value, StateHeader& header) {
  const bool has_texts = value.is_array() && std::ranges::all_of(value, &nlohmann::json::is_string);
  if (name == "format") {
    if (auto known = api::check_format_mark({{"format", value}}, "the imported state", kStateFormat); !known) {
      return known;
    }
    header.format = value.get<int>();
  } else if (name == "kubernetesVersion" && header.format > 0) {
    const auto release = parse_release(value.is_string() ? value.get<std::string>() : value.dump());
    if (!release) return failure(400, "BadRequest", "the imported state: " + release.error().message());
    header.release = std::max(header.release, *release);
  } else if (name == "redacted") {
    header.is_redacted = value == true;
  } else if (name == "keptAnnotations" && has_texts) {
    header.kept_annotations.merge(value.get<std::set<std::string>>());
  } else if (name == "gaps" && has_texts) {
    for (const std::string& gap : value.get<std::vector<std::string>>()) {
      if (std::ranges::count(header.gaps, gap) == 0) header.gaps.push_back(gap);
    }
  }
  return {};
}

}  // namespace kubeloop::simulator
