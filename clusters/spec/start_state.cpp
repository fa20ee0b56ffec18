// Holds the reader of imported clusters, and writes a start state into a database.
#include "clusters/spec/start_state.hpp"

#include "apiserver/storage/sqlite_disk.hpp"
#include "libs/base/missing_feature.hpp"

namespace kubeloop::simulator {

StateReader& state_reader() {
  static StateReader reader{
      .load = [](const StateFile& /*file*/, const StateOptions& /*options*/) -> Result<StartState> {
        return missing_feature("an imported cluster", "scheduling");
      },
      .peek_header = [](const StateFile& /*file*/) { return StateHeader(); }};
  return reader;
}

KubernetesRelease release_of(const ClusterSpec& spec) {
  if (spec.release) return *spec.release;
  return spec.state.path.empty() ? KubernetesRelease() : state_reader().peek_header(spec.state).release;
}

Result<void> write_database(const std::vector<apiserver::Change>& objects, const std::string& folder) {
  apiserver::DiskContents contents;
  const auto disk = apiserver::SqliteDisk::open(folder, apiserver::SqliteDiskOptions(), contents);
  if (!disk) return failure(disk.error());
  if (contents.current > 0) return failure(409, "Conflict", folder + " has the data of another cluster");
  if (auto written = (*disk)->append(objects); !written) return failure(written.error());
  return {};
}

}  // namespace kubeloop::simulator
