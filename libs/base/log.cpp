// Names the logs of subcomponents, and creates the sink that writes to stderr or to a file.
#include "libs/base/log.hpp"

#include <spdlog/sinks/basic_file_sink.h>
#include <spdlog/sinks/stdout_sinks.h>
#include <spdlog/spdlog.h>

#include "libs/base/node_mode.hpp"
#include "libs/base/printable.hpp"

namespace kubeloop {

Log Log::child(std::string_view part) const {
  Log copy = *this;
  copy.component_ = component_.empty() ? std::string(part) : component_ + "/" + std::string(part);
  return copy;
}

std::shared_ptr<const LogSink> make_spdlog_sink(const std::string& path) {
  std::shared_ptr<spdlog::sinks::sink> sink;
  if (path.empty()) {
    sink = std::make_shared<spdlog::sinks::stderr_sink_mt>();
  } else {
    sink = std::make_shared<spdlog::sinks::basic_file_sink_mt>(path_on_host(path));
  }
  auto logger = std::make_shared<spdlog::logger>("kubeloop", std::move(sink));
  logger->set_level(spdlog::level::debug);
  logger->flush_on(spdlog::level::info);
  logger->set_pattern("%Y-%m-%dT%H:%M:%S.%eZ %L %v", spdlog::pattern_time_type::utc);
  return std::make_shared<const LogSink>([logger](LogLevel level, std::string_view component, std::string_view line) {
    static constexpr spdlog::level::level_enum kLevels[] = {spdlog::level::debug, spdlog::level::info,
                                                            spdlog::level::warn, spdlog::level::err};
    logger->log(kLevels[static_cast<int>(level)], "{}: {}", component, printable_line(line));
  });
}

}  // namespace kubeloop
