// Reads and writes the entries of a list `accept`.
#include "scenario-runner/language/accepted_entries.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/utf8.hpp"
#include "scenario-runner/language/fields.hpp"

namespace kubeloop::simulator {

std::vector<AcceptedEntry> parse_accepted_entries(Source& source, Fields& mapping) {
  std::vector<AcceptedEntry> accepted;
  for (const auto& [value, pointer] : mapping.list("accept", kMaxAcceptedEntries)) {
    Fields entry(source, *value, pointer, "an accepted entry");
    accepted.push_back(
        {entry.required_text("subject"), entry.required_text("cause"), entry.text("in"), entry.text("reason")});
    entry.finish();
  }
  return accepted;
}

std::string accepted_entry_yaml(const AcceptedEntry& entry) {
  return fmt::format("{{subject: {}, cause: {}{}, reason: {}}}", quoted_for_yaml(entry.subject),
                     quoted_for_yaml(entry.cause), entry.scope.empty() ? "" : ", in: " + quoted_for_yaml(entry.scope),
                     quoted_for_yaml(entry.reason));
}

std::string quoted_for_yaml(std::string_view text) {
  std::string quoted = "\"";
  while (!text.empty()) {
    const auto [code, length] = decode_utf8(text);
    const bool is_control = code < 0x20 || (code >= 0x7F && code <= 0xA0);
    const bool is_special = code == 0x2028 || code == 0x2029 || code == 0xFEFF || code == 0xFFFE || code == 0xFFFF;
    if (length == 0) {
      quoted += "\uFFFD";
    } else if (is_control || is_special) {
      quoted += fmt::format("\\u{:04X}", static_cast<unsigned>(code));
    } else {
      if (code == '"' || code == '\\') quoted += '\\';
      quoted += text.substr(0, length);
    }
    text.remove_prefix(std::max<std::size_t>(length, 1));
  }
  return quoted + "\"";
}

}  // namespace kubeloop::simulator
