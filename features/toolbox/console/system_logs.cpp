// Copies new entries of the journal and of the kernel's log into /var/log/syslog.
#include "features/toolbox/console/system_logs.hpp"

#include <fmt/format.h>

#include "features/toolbox/console/programs.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxSystemLogBytes = 4 << 20;  // then it begins anew

class SystemLogCopier final : public Waiter, public std::enable_shared_from_this<SystemLogCopier> {
 public:
  SystemLogCopier(File& file, Machine& machine, WallTime booted_at)
      : file_(file), machine_(machine.weak_from_this()), booted_at_(booted_at) {}

  void wake() override {
    const auto machine = machine_.lock();
    if (!machine) return;
    std::multimap<WallTime, std::string> lines = new_kernel_lines(*machine);
    for (const JournalEntry& entry : machine->journal) {
      if (entry.number <= last_entry_) continue;
      lines.emplace(entry.at, entry.writer + ": " + entry.text);
      last_entry_ = entry.number;
    }
    for (const auto& [at, text] : lines) {
      if (file_.text().size() > kMaxSystemLogBytes) file_.set_text("", at);
      file_.append(fmt::format("{} {} {}\n", node_time_text(at, "%b %d %T"), machine->node.name, text), at);
    }
    machine->journal_changed.add(shared_from_this());
  }

 private:
  // Each line begins with "[UNIX TIME]".
  std::multimap<WallTime, std::string> new_kernel_lines(Machine& machine) {
    std::multimap<WallTime, std::string> lines;
    const auto log = machine.system->files->find("/var/log/kern.log");
    if (!log || log.get() == &file_) return lines;
    log->changed.add(shared_from_this());
    const std::string_view text = log->text();
    const std::size_t copied = std::exchange(kernel_bytes_, text.size());
    for (const auto line : split(text.substr(copied > text.size() ? 0 : copied).substr(0, kMaxSystemLogBytes), '\n')) {
      if (line.empty()) continue;
      const WallTime at(std::chrono::seconds(leading_number<std::uint32_t>(line.substr(1))));
      lines.emplace(std::max(at, booted_at_), concatenated({"kernel: ", line}));
    }
    return lines;
  }

  File& file_;  // owns this
  std::weak_ptr<Machine> machine_;
  WallTime booted_at_;
  std::uint64_t last_entry_ = 0;
  std::size_t kernel_bytes_ = 0;
};

}  // namespace

void add_system_log(File& root, Machine& machine, WallTime booted_at) {
  const auto file = root.add("/var/log/syslog", File::Kind::kRegular);
  file->load = [copier = std::make_shared<SystemLogCopier>(*file, machine, booted_at)](File&, Process&) {
    copier->wake();
  };
}

}  // namespace kubeloop::kubelet_sim
