// Reads and settles dumps for a command.
#include "features/scheduling/commands/dump_reading.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "clusters/launcher/user_kubeconfig.hpp"
#include "features/scheduling/import/custom_content.hpp"
#include "features/scheduling/import/refused_objects.hpp"
#include "features/scheduling/import/watch_history.hpp"
#include "kubeloop/long_work.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/noted_texts.hpp"
#include "libs/base/printable.hpp"

namespace kubeloop::cli {
namespace {

// Lets the next phase of the work show its count, in units of `unit`, and end at Ctrl-C.
void begin_dump_phase(simulator::Dump& dump, Terminal& terminal, const std::string& text, std::size_t unit,
                      const char* unit_name) {
  terminal.begin_briefly(text);
  dump.goes_on = [&terminal, unit, unit_name](std::size_t done, std::size_t all) {
    terminal.count(static_cast<std::int64_t>(done / unit), static_cast<std::int64_t>(all / unit), unit_name);
    return !Interruption::is_requested();
  };
}

Result<void> check_dumped_objects(simulator::Dump& dump, Terminal& terminal) {
  constexpr std::size_t kListedRefusals = 20;
  std::vector<std::string> refusals;
  auto checked = simulator::leave_out_refused_objects(dump, refusals);
  if (Interruption::is_requested()) return failure(interrupted_after(dump.objects.size()));
  for (const auto& refusal : std::span(refusals).first(std::min(refusals.size(), kListedRefusals))) {
    terminal.line("warning: left out: " + refusal);
  }
  if (refusals.size() > kListedRefusals) {
    terminal.line(fmt::format("warning: left out: {} more rejected objects", refusals.size() - kListedRefusals));
  }
  return checked;
}

// A value of --apply or --set must not hide them.
void note_names_of_dump(const simulator::Dump& dump) {
  for (const nlohmann::json& object : dump.objects) {
    const nlohmann::json& metadata = api::member_of(object, "metadata");
    note_public(api::text_at(metadata, "name"));
    if (api::text_at(object, "kind") != "Node") continue;
    for (const nlohmann::json& label : api::member_of(metadata, "labels")) {  // zones and pools
      if (label.is_string()) note_public(label.get_ref<const std::string&>());
    }
  }
}

}  // namespace

int refuse_missing_dump(const char* command, Terminal& terminal) {
  const auto files = simulator::kubeconfig_files("");
  const std::string current = files ? simulator::current_context_in(*files) : "";
  terminal.error(fmt::format("{} needs a dump (`kubectl get nodes,pods,... -A -o yaml`), or --context NAME{}", command,
                             current.empty() ? "" : "; your current context is " + printable_line(current)));
  return static_cast<int>(simulator::Verdict::kUsage);
}

Status interrupted_after(std::size_t objects) {
  return {500, kInterruptedReason, fmt::format("interrupted after reading {} objects; nothing was written", objects)};
}

Result<void> read_dumps(DumpSource source, bool follows_watch, std::optional<KubernetesRelease> release,
                        simulator::Dump& dump, Terminal& terminal) {
  constexpr std::size_t kMegabyte = 1'000'000;
  simulator::WatchHistory history;
  if (source.listed) dump = std::move(*source.listed);
  dump.is_imported = !source.listed;
  for (auto& path : source.paths) {
    if (std::error_code ignored; std::filesystem::exists(path + "/state.json", ignored)) path += "/state.json";
    begin_dump_phase(dump, terminal, "Reading " + path, kMegabyte, "MB");
    history.begin_watch();
    dump.history = follows_watch ? &history : nullptr;
    dump.header.format = 0;
    auto read = simulator::read_dump(path, dump);
    dump.is_imported = dump.is_imported && dump.header.format > 0;
    dump.history = nullptr;
    if (Interruption::is_requested()) return failure(interrupted_after(dump.objects.size()));
    if (!read) return read;
  }
  if (follows_watch && history.size() == 0) {
    return failure(
        400, "BadRequest",
        "--watch-events: the files contain no events; record them with: "
        "kubectl get pods -A -w --output-watch-events -o json");
  }
  history.move_into(dump);
  dump.header.format = simulator::kStateFormat;
  dump.header.release = release.value_or(dump.header.release);
  begin_dump_phase(dump, terminal, "Checking", 1, "objects");
  if (auto settled = simulator::settle_dump(dump); !settled) return settled;
  note_names_of_dump(dump);
  if (auto checked = check_dumped_objects(dump, terminal); !checked) return checked;
  // An imported state names its gaps already.
  for (auto& gap : simulator::find_gaps(dump)) {
    if (std::ranges::count(dump.header.gaps, gap) == 0) dump.header.gaps.push_back(std::move(gap));
  }
  return {};
}

Result<void> keep_listed_content(simulator::Dump& dump, const std::vector<std::string>& whole_kinds,
                                 Terminal& terminal) {
  const auto dropped = simulator::drop_unlisted_content(dump, whole_kinds);
  if (!dropped) return failure(dropped.error());
  for (const std::string& warning : dropped->warnings()) terminal.line(warning);
  return {};
}

}  // namespace kubeloop::cli
