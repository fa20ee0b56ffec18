// `falco` on a node: judges the events of the node by its rules, writes alerts, and reloads when its files change.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/console/tools.hpp"
#include "features/toolbox/security/falco/setup.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "libs/os/kernel/saved_files.hpp"

namespace kubeloop::kubelet_sim::falco {
namespace {

constexpr Duration kReloadDelay = 50ms;  // so that an editor has written the whole file

std::string alert_as_json(const Setup& setup, const Rule& rule, const Event& event, const std::string& text) {
  nlohmann::json alert = {{"hostname", event.at("evt.hostname")},
                          {"priority", kPriorities[rule.priority]},
                          {"rule", rule.name},
                          {"source", "syscall"},
                          {"time", event.at("evt.time.iso8601").substr(0, event.at("evt.datetime").size()) + "Z"}};
  if (setup.setting("json_include_output_property") != false) alert["output"] = text;
  if (setup.setting("json_include_tags_property") != false) alert["tags"] = rule.tags;
  auto& fields = alert["output_fields"] = nlohmann::json::object();
  for (const auto& [literal, field] : rule.output.parts) {
    if (field.name.empty()) continue;
    const auto value = field.value_in(event);
    const auto is_its_end = [&name = field.name](std::string_view end) { return name.ends_with(end); };
    const bool is_number = std::ranges::any_of(split("pid uid gid port .num .tty .cpu .rawres", ' '), is_its_end);
    const auto number = value && is_number ? parse_number<std::int64_t>(*value) : std::nullopt;
    fields[field.name] = nullptr;
    if (value) fields[field.name] = *value;
    if (number) fields[field.name] = *number;
  }
  fields["evt.time"] = whole_number(event.at("evt.rawtime"));
  return alert.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

class Monitor {
 public:
  Monitor(Machine& machine, Shell& shell, const CommandLine& options)
      : machine_(machine), shell_(shell), self_(shell.process()), options_(options) {}

  // Keeps the present setup if the new one has an error.
  bool load() {
    paths_.clear();
    auto setup = read_setup(shell_, options_, paths_);
    loaded_version_ = watch_files();
    if (!setup) {
      log("Error: " + setup.error());
      return false;
    }
    setup_ = std::move(*setup);
    for (const auto& message : setup_.messages) log(message);
    return true;
  }

  void list_rules() {
    std::vector<Words> rows{{"Rule", "Description"}};
    for (const Rule& rule : setup_.rules) rows.push_back({rule.name, rule.description});
    shell_.print(aligned_rows(rows));
  }

  void run() {
    const auto queue = std::make_shared<EventQueue>(machine_, self_);
    shell_.container().kernel.tracers.push_back(queue);
    log("Falco (simulated by kubeloop) watches the programs, files and connections of " + machine_.node.name);
    self_.handled.set(SIGHUP).set(SIGINT).set(SIGTERM);
    const Instant end = self_.now() + options_.seconds("M", kLongestRun);
    while (self_.now() < end && !self_.pending[SIGINT] && !self_.pending[SIGTERM]) {
      const bool has_changed = setup_.setting("watch_config_files") != false && watch_files() != loaded_version_;
      if (has_changed || self_.pending[SIGHUP]) {
        self_.pending.reset(SIGHUP);
        self_.sleep(kReloadDelay);
        if (!load()) log("The earlier rules and settings stay in use");
      } else if (queue->events.empty()) {
        self_.wait(options_.has('M') ? end : Instant::max());
      } else {
        const Event event = std::move(queue->events.front());
        queue->events.pop_front();
        judge(event);
        if (queue->dropped > 0) log(fmt::format("Warning: {} events were dropped", std::exchange(queue->dropped, 0)));
      }
    }
    print_counts();
  }

 private:
  void log(const std::string& text) { shell_.fail(node_time_text(self_.wall(), "%a %b %e %T %Y: ") + text); }

  // Lets the next change of a loaded file wake the process. The result changes with those files.
  std::uint64_t watch_files() {
    std::uint64_t version = 0;
    for (const auto& path : paths_) {
      if (const auto folder = self_.files->find(absolute_path(path, "..")))
        folder->changed.add(self_.shared_from_this());
      const auto file = self_.files->find(path);
      if (!file) continue;
      file->changed.add(self_.shared_from_this());
      version = mixed_hash(version, file->is_folder() ? file->entries().size() : file->version());
    }
    return version;
  }

  void judge(const Event& event) {
    self_.work(kCommandCost);
    const Rule* winner = nullptr;
    for (const Rule& rule : setup_.rules) {
      if (!rule.condition.matches(event, self_)) continue;
      if (winner) {
        note_hidden(rule, *winner);
        continue;
      }
      ++counts_[rule.name];
      const char* time = setup_.setting("time_format_iso_8601") == true ? "evt.time.iso8601" : "evt.time";
      std::string text =
          fmt::format("{}: {} {}", event.at(time), kPriorities[rule.priority], rule.output.text_for(event));
      if (setup_.setting("json_output") == true) text = alert_as_json(setup_, rule, event, text);
      send(text);
      if (setup_.setting("rule_matching") != "all") winner = &rule;
    }
  }

  void note_hidden(const Rule& rule, const Rule& winner) {
    if (!hidden_.insert(rule.name).second) return;
    log(fmt::format("kubeloop: the rule '{}' matches too, but only the first one fires, which is '{}' (rule_matching)",
                    rule.name, winner.name));
  }

  void send(const std::string& alert) {
    const auto unit = machine_.other_services.find("falco");
    const bool is_service =
        unit != machine_.other_services.end() && unit->second.process && unit->second.process->session == self_.session;
    const bool prints = setup_.setting("stdout_output.enabled") == true;
    if (prints) shell_.print(alert + "\n");
    // What the service prints is in the journal already.
    if (setup_.setting("syslog_output.enabled") == true && !(is_service && prints))
      machine_.log(SystemService{.name = is_service ? "falco" : ""}, fmt::format("falco[{}]", self_.id()), alert);
    if (setup_.setting("file_output.enabled") == true)
      shell_.append_file(api::text_at(setup_.setting("file_output"), "filename"), alert + "\n");
  }

  void print_counts() {
    std::size_t total = 0;
    std::string lines;
    for (const auto& [rule, count] : counts_) {
      total += count;
      lines += fmt::format("   {}: {}\n", rule, count);
    }
    shell_.print(fmt::format("Events detected: {}\nTriggered rules by rule name:\n{}", total, lines));
  }

  Machine& machine_;
  Shell& shell_;
  Process& self_;
  const CommandLine& options_;
  Setup setup_;
  Words paths_;
  std::uint64_t loaded_version_ = 0;
  std::map<std::string, std::size_t> counts_;
  std::set<std::string> hidden_;  // the rules of which that has been said
};

// As in Falco, only the given files are loaded, so macros of the default file need `-V` for that file too.
int validate(Shell& shell, const Words& given) {
  Words paths;
  const auto files = read_yaml_files(shell, given, false, paths);
  if (!files) return shell.fail("Error: " + files.error());
  const auto rules = read_rules(*files);
  if (!rules) return shell.fail("Error: " + rules.error());
  for (const auto& warning : rules->warnings) shell.fail("Warning: " + warning);
  for (const RulesFile& file : *files) shell.print(file.path + ": Ok\n");
  return 0;
}

}  // namespace
}  // namespace kubeloop::kubelet_sim::falco

namespace kubeloop::kubelet_sim {

int run_falco(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  if (!options.operands.empty()) refuse_unknown(shell, "falco", "the argument " + options.operands[0]);
  if (options.has("list")) {
    for (const auto field : split(falco::kFields, ' ')) shell.print(fmt::format("{}\n", field));
    return 0;
  }
  if (options.has('V')) return falco::validate(shell, options.values('V'));
  falco::Monitor monitor(machine, shell, options);
  if (!monitor.load()) return 1;
  if (options.has('L')) monitor.list_rules();
  if (options.has('L') || options.has("dry-run")) return 0;
  if (!is_root(shell)) return shell.fail("Error: only root can watch system calls; try sudo");
  monitor.run();
  return 0;
}

}  // namespace kubeloop::kubelet_sim
