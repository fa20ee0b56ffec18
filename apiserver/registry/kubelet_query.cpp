// Checks the options of log, exec, attach and portforward, and writes them with the kubelet's names.
#include "apiserver/registry/kubelet_query.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>

#include "libs/api/status.hpp"
#include "libs/api/time.hpp"
#include "libs/http/query_switch.hpp"

namespace kubeloop::apiserver {
namespace {

using KubeletOptions = std::vector<std::pair<std::string, std::string>>;

// 400 for a text that is no number or time.
Result<void> check_log_options(const std::string& pod, const http::Url& url) {
  std::vector<StatusCause> causes;
  auto check = [&](const char* name, std::int64_t least, const char* why) -> Result<void> {
    const auto text = url.get(name);
    if (text.empty()) return {};
    std::int64_t number = 0;
    const auto parsed = std::from_chars(text.data(), text.data() + text.size(), number);
    if (parsed.ec != std::errc() || parsed.ptr != text.data() + text.size()) {
      return failure(api::bad_request("strconv.ParseInt: parsing " + api::go_quoted(text) + ": invalid syntax"));
    }
    if (number < least) causes.push_back(api::field::invalid(name, number, why));
    return {};
  };
  if (const auto time = url.get("sinceTime"); !time.empty() && !api::parse_time(time)) {
    return failure(api::bad_request("parsing time " + api::go_quoted(time) + " as \"2006-01-02T15:04:05Z07:00\""));
  }
  if (auto ok = check("tailLines", 0, "must be greater than or equal to 0"); !ok) return ok;
  if (auto ok = check("limitBytes", 1, "must be greater than 0"); !ok) return ok;
  if (!url.get("sinceSeconds").empty() && !url.get("sinceTime").empty()) {
    causes.push_back(api::field::forbidden("[]", "at most one of `sinceTime` or `sinceSeconds` may be specified"));
  } else if (auto ok = check("sinceSeconds", 1, "must be greater than 0"); !ok) {
    return ok;
  }
  if (causes.empty()) return {};
  return failure(api::invalid("PodLogOptions", pod, std::move(causes)));
}

Result<KubeletOptions> log_options(const std::string& pod, const http::Url& url) {
  if (auto ok = check_log_options(pod, url); !ok) return failure(ok.error());
  KubeletOptions options;
  for (const char* name : {"follow", "previous", "timestamps"}) {
    if (http::is_switched_on(url, name)) options.emplace_back(name, "true");
  }
  for (const char* name : {"sinceSeconds", "sinceTime", "tailLines", "limitBytes"}) {
    if (!url.get(name).empty()) options.emplace_back(name, url.get(name));
  }
  return options;
}

KubeletOptions command_options(const http::Url& url, bool has_command) {
  constexpr std::pair<const char*, const char*> kStreams[] = {
      {"stdin", "input"}, {"stdout", "output"}, {"stderr", "error"}, {"tty", "tty"}};
  KubeletOptions options;
  for (const auto& [name, kubelet_name] : kStreams) {
    if (http::is_switched_on(url, name)) options.emplace_back(kubelet_name, "1");
  }
  for (const auto& [name, value] : url.query) {
    if (has_command && name == "command") options.emplace_back(name, value);
  }
  return options;
}

Result<KubeletOptions> port_forward_options(const http::Url& url) {
  std::vector<std::uint16_t> ports;
  for (const auto& [name, list] : url.query) {
    if (name != "ports") continue;
    for (const auto text : split(list, ',')) {
      const auto parsed = std::from_chars(text.data(), text.data() + text.size(), ports.emplace_back());
      if (parsed.ec == std::errc() && parsed.ptr == text.data() + text.size()) continue;
      const char* why = parsed.ec == std::errc::result_out_of_range ? "value out of range" : "invalid syntax";
      return failure(api::bad_request(
          fmt::format("cannot convert to []int32: strconv.ParseUint: parsing {}: {}", api::go_quoted(text), why)));
    }
  }
  KubeletOptions options;
  if (!ports.empty()) options.emplace_back("port", fmt::format("{}", fmt::join(ports, ",")));
  return options;
}

Result<KubeletOptions> kubelet_options(const RequestInfo& info, const http::Url& url) {
  if (info.subresource == "log") return log_options(info.name, url);
  if (info.subresource == "portforward") return port_forward_options(url);
  return command_options(url, /*has_command=*/info.subresource == "exec");
}

}  // namespace

Result<std::string> kubelet_query(const RequestInfo& info, const http::Url& url) {
  auto options = kubelet_options(info, url);
  if (!options) return failure(options.error());
  // Clients see this URL in errors, where Go has sorted it by name.
  std::ranges::stable_sort(*options, {}, &KubeletOptions::value_type::first);
  std::string query;
  for (const auto& [name, value] : *options) {
    query += fmt::format("{}{}={}", query.empty() ? '?' : '&', name, http::url_encode(value));
  }
  return query;
}

}  // namespace kubeloop::apiserver
