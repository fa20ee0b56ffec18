// Puts the files of node.files on a node, and shows the logs of its containers as files.
#include "features/toolbox/console/node_files.hpp"

#include <fmt/format.h>

#include "libs/api/quantity.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::string_view kPodLogs = "/var/log/pods", kFileMark = "\n==> ", kLinkMark = " -> ";

void add_listed_files(File& root, std::string_view list) {
  for (auto at = list.find(kFileMark); at != std::string_view::npos;) {
    const auto begin = at + kFileMark.size(), end_of_path = list.find('\n', begin);
    const auto path = list.substr(begin, end_of_path - begin);
    at = list.find(kFileMark, end_of_path);
    if (const auto arrow = path.find(kLinkMark); arrow != std::string_view::npos) {
      root.add(path.substr(0, arrow), File::Kind::kLink, std::string(path.substr(arrow + kLinkMark.size())));
    } else {
      const auto file = root.add(path, path.ends_with('/') ? File::Kind::kFolder : File::Kind::kRegular,
                                 std::string(list.substr(end_of_path + 1, at - end_of_path)));
      if (file && path.ends_with(".pem")) file->mode = 0600;
    }
  }
}

// Copies a container's log into a file, in the format of the CRI, from the moment at which somebody opens that file.
class LogCopier final : public Waiter, public std::enable_shared_from_this<LogCopier> {
 public:
  LogCopier(File& file, const std::shared_ptr<Container>& container) : file_(file), container_(container) {}

  void wake() override {
    const auto container = container_.lock();
    if (!container) return;
    while (const auto piece = container->log.next(position_)) {
      if (file_.text().size() > kMaxLogBytes) file_.set_text("", piece->at);
      const auto head = api::format_micro_time(piece->at) + (piece->is_error ? " stderr" : " stdout");
      const auto lines = split(piece->text, '\n');
      for (const auto& line : lines) {
        const bool is_partial = &line == &lines.back();
        if (is_partial && line.empty()) break;
        file_.append(fmt::format("{} {} {}\n", head, is_partial ? 'P' : 'F', line), piece->at);
      }
    }
    container->log.changed.add(shared_from_this());
  }

 private:
  File& file_;  // owns this
  std::weak_ptr<Container> container_;
  std::size_t position_ = 0;
};

// Builds the tree anew. The files of containers that are still there stay the same, because processes may follow them.
void show_pod_logs(File& folder, const std::vector<NodeContainer>& containers) {
  const auto old_tree = std::make_shared<File>(File::Kind::kFolder, nullptr, folder.modified);
  old_tree->entries().swap(folder.entries());
  FileSystem before(old_tree);
  for (const auto& container : containers) {
    const std::string path = container.log_path().substr(kPodLogs.size());
    if (auto known = before.find(path)) {
      folder.add(path.substr(0, path.rfind('/')), File::Kind::kFolder)->entries().emplace(base_name(path), known);
      continue;
    }
    const auto file = folder.add(path, File::Kind::kRegular);
    file->load = [copier = std::make_shared<LogCopier>(*file, container.record.inside)](File&, Process&) {
      copier->wake();
    };
  }
}

void show_log_links(File& folder, const std::vector<NodeContainer>& containers) {
  folder.entries().clear();
  for (const auto& one : containers) {
    folder.add(fmt::format("{}_{}_{}-{}.log", one.pod, one.namespace_, one.name, one.id()), File::Kind::kLink,
               one.log_path());
  }
}

// A pod has a limit if it has one of its own, or if each of its running containers has.
void add_pod_cgroup(File& folder, const PodRuntime& pod) {
  CpuShare cpu;
  std::int64_t memory = 0;
  bool has_cpu_limit = true, has_memory_limit = true;
  for (const auto& [name, records] : pod.containers) {
    if (records.empty() || records.back().inside->has_ended()) continue;
    const Container& inside = *records.back().inside;
    cpu = {cpu.least + inside.cpu.least, cpu.most + inside.cpu.most};
    memory += inside.memory_limit;
    has_cpu_limit &= inside.cpu.most > 0;
    has_memory_limit &= inside.memory_limit > 0;
  }
  const auto own = pod.spec->spec.resources.value_or(api::ResourceRequirements());
  if (own.requests.contains("cpu")) cpu.least = api::quantity_milli(own.requests.at("cpu"));
  if (own.limits.contains("cpu")) cpu.most = api::quantity_milli(own.limits.at("cpu"));
  if (own.limits.contains("memory")) memory = api::quantity_value(own.limits.at("memory"));
  File& group = *folder.add("pod" + pod.uid, File::Kind::kFolder);
  group.add("cpu.weight", File::Kind::kRegular, cpu_weight_text(cpu.least));
  group.add("cpu.max", File::Kind::kRegular, cpu_limit_text(has_cpu_limit ? cpu.most : 0));
  group.add("memory.max", File::Kind::kRegular, memory_limit_text(has_memory_limit ? memory : 0));
}

}  // namespace

std::string NodeContainer::log_path() const {
  return fmt::format("{}/{}_{}_{}/{}/{}.log", kPodLogs, namespace_, pod, pod_identity, name, record.attempt);
}

std::vector<NodeContainer> containers_on(const Runtime& runtime, const std::string& node) {
  std::vector<NodeContainer> all;
  for (const auto& identity : runtime.pods_on(node)) {
    const PodRuntime& pod = *runtime.find(node, identity);
    for (const auto& [name, records] : pod.containers) {
      for (const auto& record : records) {
        if (record.inside->is_removed) continue;
        all.push_back({pod.namespace_, pod.name, identity, runtime.sandbox_id(pod), name, record});
      }
    }
  }
  std::ranges::stable_sort(all, std::greater(), [](const NodeContainer& one) { return one.record.started_at; });
  return all;
}

void add_security_files(File& root) {
  add_listed_files(root, embedded_node_files()[1].text);
  root.add("/dev/mem", File::Kind::kDevice, "null")->mode = 0640;
  root.add("/etc/shadow", File::Kind::kRegular, "root:*:20000:0:99999:7:::\n")->mode = 0640;
}

void add_node_files(File& root, const NodeProfile& node, const Runtime& runtime) {
  std::string text = replace_all(std::string(embedded_node_files()[0].text), "{name}", node.name);
  text = replace_all(std::move(text), "{address}", node.address);
  add_listed_files(root, replace_all(std::move(text), "{machine-id}", machine_id(node)));
  root.add("/root", File::Kind::kFolder)->mode = 0700;
  root.add("/sys/fs/cgroup/kubepods", File::Kind::kFolder)->refresh = [&runtime, name = node.name](File& folder) {
    folder.entries().clear();
    for (const auto& identity : runtime.pods_on(name)) {
      if (const PodRuntime& pod = *runtime.find(name, identity); pod.network) add_pod_cgroup(folder, pod);
    }
  };
  for (auto [path, show] : {std::pair(kPodLogs, &show_pod_logs), {"/var/log/containers", &show_log_links}}) {
    root.add(path, File::Kind::kFolder)->refresh = [&runtime, name = node.name, show = show](File& folder) {
      show(folder, containers_on(runtime, name));
    };
  }
}

}  // namespace kubeloop::kubelet_sim
