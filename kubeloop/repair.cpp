// `kubeloop repair`: rebuilds the damaged database of a stopped cluster from what can still be read.
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "apiserver/storage/sqlite_repair.hpp"
#include "clusters/launcher/cluster_up.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"

namespace kubeloop::cli {

int run_repair(const RepairCommand& command) {
  Terminal terminal;
  std::string data = command.data_dir;
  if (data.empty()) {
    auto record = simulator::read_cluster(command.name);
    if (!record) return terminal.fail(record.error());
    if (record->plane.has_etcd) {
      terminal.error("cluster \"" + command.name +
                     "\" has --store etcd, and `repair` is for SQLite; see docs/high-availability.md");
      return 1;
    }
    data = record->data_dir;
  }
  terminal.begin("Reading " + data);
  auto report = apiserver::repair_database(data);
  if (!report) {
    terminal.failed();
    return terminal.fail(report.error());
  }
  terminal.done();
  if (command.output == "json") {
    print_json({{"damaged", report->was_damaged},
                {"objects", report->objects},
                {"losses", report->losses},
                {"originals", report->originals}});
    return 0;
  }
  if (!report->was_damaged) {
    fmt::print("nothing is damaged: {} objects\n", report->objects);
    return 0;
  }
  for (const auto& loss : report->losses) print_text(loss + "\n");
  fmt::print("{} objects are kept; the damaged files are in {}\n", report->objects, report->originals);
  if (command.data_dir.empty()) terminal.line("kubeloop up --name " + command.name + " starts the cluster again");
  return 0;
}

}  // namespace kubeloop::cli
