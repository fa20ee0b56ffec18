// Turns a traced call into the fields of Falco.
#include "features/toolbox/security/falco/events.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <span>

#include "features/toolbox/console/tools.hpp"
#include "kubelet-sim/runtime/image_store.hpp"

namespace kubeloop::kubelet_sim::falco {

const std::string_view kFields =
    "container.full_id container.id container.image container.image.repository container.image.tag container.name "
    "container.privileged evt.arg.flags evt.cpu evt.datetime evt.datetime.s evt.dir evt.failed evt.hostname "
    "evt.is_open_read evt.is_open_write evt.num evt.rawres evt.rawtime evt.res evt.source evt.time evt.time.iso8601 "
    "evt.time.s evt.type fd.directory fd.filename fd.l4proto fd.name fd.num fd.rip fd.rport fd.sip fd.sport fd.type "
    "fd.typechar fs.path.name group.gid k8s.ns.name k8s.pod.label[] k8s.pod.name k8s.pod.uid proc.aname proc.aname[] "
    "proc.args proc.cmdline proc.exe proc.exepath proc.name proc.pcmdline proc.pid proc.pname proc.ppid proc.tty "
    "proc.vpid syscall.type user.loginname user.loginuid user.name user.uid";

namespace {

constexpr std::size_t kShortContainerId = 12;
constexpr std::size_t kMaxAncestors = 8;

struct CallError {
  std::string_view text;
  std::string_view name;
  int number;
};
constexpr CallError kCallErrors[] = {{"", "SUCCESS", 0},        {kNoSuchFile, "ENOENT", 2}, {kNotFolder, "ENOTDIR", 20},
                                     {kIsFolder, "EISDIR", 21}, {kNoSpace, "ENOSPC", 28},   {kReadOnly, "EROFS", 30},
                                     {kDenied, "EACCES", 13}};

Event container_fields(const std::string& id, const std::string& name, const std::string& image,
                       const Container& inside) {
  return {{"container.id", id.substr(0, kShortContainerId)},
          {"container.full_id", id},
          {"container.name", name},
          {"container.image", normalized_image(image)},
          {"container.image.repository", image_repository(normalized_image(image))},
          {"container.image.tag", image_tag(image)},
          {"container.privileged", inside.is_privileged ? "true" : "false"}};
}

// Linux keeps 15 characters of it.
std::string name_of_process(const Process& process) {
  constexpr std::size_t kMaxName = 15;
  return process.line.empty() ? "" : std::string(base_name(process.line[0]).substr(0, kMaxName));
}

std::string arguments_of(const Process& process) {
  return process.line.empty() ? "" : fmt::to_string(fmt::join(std::span(process.line).subspan(1), " "));
}

std::string command_line_of(const Process& process) {
  return name_of_process(process) + (process.line.size() > 1 ? " " : "") + arguments_of(process);
}

void add_ancestors(Event& event, const Process& process) {
  const Container& container = process.container();
  const auto& all = container.processes->by_id;
  Words names{name_of_process(process)};
  for (auto at = all.find(process.parent); at != all.end() && names.size() < kMaxAncestors;
       at = all.find(at->second->parent)) {
    if (at->second->line.empty()) continue;
    if (names.size() == 1) event["proc.pcmdline"] = command_line_of(*at->second);
    names.push_back(name_of_process(*at->second));
  }
  if (!container.is_machine) names.emplace_back("containerd-shim");
  if (names.back() != "init") names.emplace_back("systemd");
  for (std::size_t i = 0; i < names.size(); ++i) event[fmt::format("proc.aname[{}]", i)] = names[i];
  if (names.size() > 1) event["proc.pname"] = event["proc.aname"] = names[1];
}

void add_process_fields(Event& event, Process& process, int first_id) {
  constexpr const char* kFirstTerminal = "34816";
  const Credentials& who = process.container().credentials;
  event.insert({{"proc.name", name_of_process(process)},
                {"proc.exe", process.line[0]},
                {"proc.args", arguments_of(process)},
                {"proc.cmdline", command_line_of(process)},
                {"proc.pid", std::to_string(first_id + process.id())},
                {"proc.vpid", std::to_string(process.id())},
                {"proc.ppid", std::to_string(process.parent == 0 ? 1 : first_id + process.parent)},
                {"proc.tty", process.streams[0] && process.streams[0]->is_terminal ? kFirstTerminal : "0"},
                {"user.uid", std::to_string(who.user)},
                {"user.loginuid", "-1"},
                {"group.gid", std::to_string(who.group)}});
  event["proc.exepath"] = process.line[0].starts_with('/') ? process.line[0] : "/usr/bin/" + process.line[0];
  if (who.user == 0) {
    event["user.name"] = "root";
  } else if (const auto account = find_account(*process.files, event["user.uid"])) {
    event["user.name"] = account->name;
  }
  add_ancestors(event, process);
}

void add_time_fields(Event& event, WallTime now) {
  const std::string fraction = fmt::format(".{:09}", (now.time_since_epoch() % 1s) / 1ns);
  event.insert({{"evt.time", node_time_text(now, "%T") + fraction},
                {"evt.time.s", node_time_text(now, "%T")},
                {"evt.time.iso8601", node_time_text(now, "%FT%T") + fraction + "+0000"},
                {"evt.datetime", node_time_text(now, "%F %T") + fraction},
                {"evt.datetime.s", node_time_text(now, "%F %T")},
                {"evt.rawtime", std::to_string(now.time_since_epoch() / 1ns)}});
}

void add_open_fields(Event& event, const TracedCall& call, const Container& container) {
  const bool has_musl = container.image && container.image->programs.contains("apk");
  const bool is_read = call.kind == TracedCall::Kind::kRead;
  const char* write_flags =
      call.kind == TracedCall::Kind::kAppend ? "O_APPEND|O_CREAT|O_WRONLY" : "O_TRUNC|O_CREAT|O_WRONLY";
  event.insert({{"evt.type", has_musl ? "open" : "openat"},
                {"evt.arg.flags", is_read ? "O_RDONLY" : write_flags},
                {"evt.is_open_read", is_read ? "true" : "false"},
                {"evt.is_open_write", is_read ? "false" : "true"},
                {"fd.name", std::string(call.target)},
                {"fs.path.name", std::string(call.target)},
                {"fd.directory", absolute_path(call.target, "..")},
                {"fd.filename", std::string(base_name(call.target))},
                {"fd.type", "file"},
                {"fd.typechar", "f"}});
}

void add_call_fields(Event& event, const TracedCall& call, const Container& container) {
  constexpr int kDescriptor = 3;
  const auto* error = std::ranges::find(kCallErrors, call.error, &CallError::text);
  if (error == std::end(kCallErrors)) --error;
  const bool has_failed = error->number != 0;
  event.insert({{"evt.res", std::string(error->name)},
                {"evt.rawres", std::to_string(-error->number)},
                {"evt.failed", has_failed ? "true" : "false"}});
  if (call.kind != TracedCall::Kind::kStart)
    event["fd.num"] = std::to_string(has_failed ? -error->number : kDescriptor);
  if (call.kind == TracedCall::Kind::kStart) {
    event["evt.type"] = "execve";
    event["proc.exepath"] = call.target;
  } else if (call.kind == TracedCall::Kind::kConnect) {
    event.insert({{"evt.type", "connect"}, {"fd.type", "ipv4"}, {"fd.typechar", "4"}, {"fd.l4proto", "tcp"}});
    event["fd.sip"] = event["fd.rip"] = call.target;
    event["fd.sport"] = event["fd.rport"] = std::to_string(call.port);
    event["fd.name"] = fmt::format("{}:49152->{}:{}", container.network->address, call.target, call.port);
  } else {
    add_open_fields(event, call, container);
    event["evt.rawres"] = event["fd.num"];
  }
  event["syscall.type"] = event["evt.type"];
}

}  // namespace

const EventQueue::Origin* EventQueue::origin_of(const Container& container) {
  static const Origin kHost{.fields = {{"container.id", "host"}, {"container.name", "host"}}};
  if (!container.network || container.network->node != machine_.node.name) return nullptr;
  if (container.is_machine) return &kHost;
  const auto known = origins_.find(&container);
  if (known != origins_.end() && !known->second.container.expired()) return &known->second;
  std::erase_if(origins_, [](const auto& one) { return one.second.container.expired(); });
  for (const auto& local : machine_.local_containers()) {
    if (local->inside.get() == &container)
      return &(
          origins_[&container] = {local->inside, container_fields(local->id, local->name, local->image, container)});
  }
  for (const NodeContainer& one : containers_on(machine_.runtime, machine_.node.name)) {
    if (one.record.inside.get() != &container) continue;
    Origin origin{one.record.inside, container_fields(one.id(), one.name, one.record.spec_image, container)};
    origin.fields.insert(
        {{"k8s.ns.name", one.namespace_}, {"k8s.pod.name", one.pod}, {"k8s.pod.uid", one.pod_identity}});
    for (const auto& [key, value] : machine_.runtime.find(machine_.node.name, one.pod_identity)->spec->metadata.labels)
      origin.fields[fmt::format("k8s.pod.label[{}]", key)] = value;
    for (const auto& [id, parent, process] : node_processes(machine_)) {
      if (&process->container() == &container) origin.first_id = id - process->id();
    }
    return &(origins_[&container] = std::move(origin));
  }
  return nullptr;
}

void EventQueue::see(Process& process, const TracedCall& call) {
  const Origin* origin = &process == &reader_ || process.line.empty() ? nullptr : origin_of(process.container());
  if (origin == nullptr) return;
  reader_.wake();
  if (events.size() == kMaxEvents) {
    ++dropped;
    return;
  }
  Event event = origin->fields;
  event.insert({{"evt.num", std::to_string(++count_)},
                {"evt.dir", "<"},
                {"evt.cpu", "0"},
                {"evt.source", "syscall"},
                {"evt.hostname", machine_.node.name}});
  add_time_fields(event, process.wall());
  add_process_fields(event, process, origin->first_id);
  add_call_fields(event, call, process.container());
  events.push_back(std::move(event));
}

}  // namespace kubeloop::kubelet_sim::falco
