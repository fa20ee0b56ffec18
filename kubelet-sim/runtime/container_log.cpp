// Plays a container's command up to now, and formats the lines that it prints.
#include "kubelet-sim/runtime/container_log.hpp"

#include <algorithm>

#include "kubelet-sim/shell/timeline.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxLines = 10'000;
constexpr Duration kLongestPlay = 1h;  // of an endless loop; what it prints later is not worked out

void add_lines(std::vector<LogLine>& lines, WallTime at, std::string_view text) {
  if (text.ends_with('\n')) text.remove_suffix(1);
  for (auto part : split(text, '\n')) {
    LogLine line;
    line.at = at;
    line.text = part;
    line.number = lines.size() + 1;
    lines.push_back(std::move(line));
  }
}

// Whether an annotation or rule says how the container runs, instead of its command.
bool is_replaced(const api::Pod& pod, const api::Container& container) {
  const auto& annotations = pod.metadata.annotations;
  return annotations.contains("kubeloop.dev/run") || annotations.contains("kubeloop.dev/run." + container.name);
}

}  // namespace

std::vector<LogLine> container_log(const api::Pod& pod, const api::Container& container, const ContainerRecord& record,
                                   const Behaviour& behaviour, Instant now) {
  std::vector<LogLine> lines;
  auto answered = record.log.begin();
  auto add_answered = [&](Duration until) {
    for (; answered != record.log.end() && answered->at <= until; ++answered) {
      add_lines(lines, record.started_wall + answered->at, answered->text);
    }
  };
  if (record.reason == "StartError" || !record.has_started(now)) return lines;
  Duration ran = std::min(now, record.exits_at) - record.started_at;
  if (is_replaced(pod, container)) {
    if (!behaviour.log.empty()) add_lines(lines, record.started_wall, behaviour.log);
    add_answered(ran);
    return lines;
  }
  Surroundings around = surroundings_of(pod, container, record);
  around.play_until = std::min(ran, kLongestPlay);
  for (const auto& printed : play_container(around).printed) {
    if (printed.at > ran) break;
    add_answered(printed.at);
    add_lines(lines, record.started_wall + printed.at, printed.text);
  }
  add_answered(ran);
  if (lines.size() > kMaxLines) lines.erase(lines.begin(), lines.end() - kMaxLines);
  return lines;
}

std::string log_text(const std::vector<LogLine>& lines, const LogOptions& options) {
  std::size_t first = 0;
  if (options.since) {
    while (first < lines.size() && lines[first].at < *options.since) ++first;
  }
  if (options.tail_lines) first = std::max(first, lines.size() - std::min(*options.tail_lines, lines.size()));
  std::string text;
  for (std::size_t i = first; i < lines.size(); ++i) {
    if (options.has_timestamps) text += api::format_micro_time(lines[i].at) + " ";
    text += lines[i].text + "\n";
  }
  if (options.limit_bytes && text.size() > *options.limit_bytes) text.resize(*options.limit_bytes);
  return text;
}

}  // namespace kubeloop::kubelet_sim
