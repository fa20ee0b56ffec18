// Kustomize tries each resource as a file and then as a directory, and reports both attempts at every level, as
// "accumulation err='AS A FILE': AS A DIRECTORY".
#include "features/manifests/render/origins/kustomize_errors.hpp"

#include <filesystem>

#include "libs/base/text.hpp"

namespace kubeloop::simulator::origins {
namespace {

// kubectl may log an error as a quoted string.
std::string unquoted_kubectl_error(std::string_view line) {
  constexpr std::string_view kLead = "\"command failed\" err=\"";
  const auto start = line.find(kLead);
  if (start == std::string_view::npos || !line.ends_with('"')) return std::string(line);
  std::string text;
  for (std::size_t i = start + kLead.size(); i + 1 < line.size(); ++i) {
    const bool is_escape = line[i] == '\\';
    i += is_escape ? 1 : 0;
    text += is_escape && line[i] == 'n' ? '\n' : line[i];
  }
  return text;
}

std::string innermost_kustomize_attempt(const std::string& error) {
  constexpr std::string_view kAsFile = "accumulation err='";
  constexpr std::string_view kWasDirectory = "is a directory': ";
  const auto start = error.rfind(kAsFile);
  if (start == std::string::npos) return error;
  const std::string attempts = error.substr(start + kAsFile.size());
  if (const auto end = attempts.find(kWasDirectory); end != std::string::npos)
    return attempts.substr(end + kWasDirectory.size());
  return attempts.substr(0, attempts.find("': must build at directory"));
}

}  // namespace

std::string cause_of_kustomize_error(std::string_view printed) {
  std::string text;
  for (const auto line : split(printed, '\n')) {
    if (!trim(line).starts_with("# Warning:")) text += unquoted_kubectl_error(line) + "\n";
  }
  text = innermost_kustomize_attempt(text);
  std::error_code ignored;
  const std::string prefix = std::filesystem::current_path(ignored).string() + "/";
  for (auto at = text.find(prefix); at != std::string::npos; at = text.find(prefix, at + 1)) {
    if (at > 0 && (text[at - 1] == ' ' || text[at - 1] == '\'')) text.erase(at, prefix.size());
  }
  return std::string(trim(text));
}

}  // namespace kubeloop::simulator::origins
