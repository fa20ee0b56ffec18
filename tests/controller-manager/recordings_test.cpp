// Repeats what was done to the real controllers (tests/golden/controllers), and compares the outcomes. accepted.txt
// there lists the recordings that differ, with reasons. To repeat only some, and see the accepted differences too:
// KUBELOOP_SHOW='^(job|cronjob)-' test_controller_manager -tc='*real controllers*'
#include <doctest/doctest.h>
#include <fmt/ranges.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>

#include "libs/api/codec/json_text.hpp"
#include "tests/controller-manager/recorded_run.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::controller_manager {

TEST_CASE("the recordings of the real controllers are repeated") {
  const std::string folder = source_folder() + "/tests/golden/controllers";
  const std::string accepted = tests::read_text(folder + "/accepted.txt");
  const char* shown = std::getenv("KUBELOOP_SHOW");
  int all = 0, same = 0;
  for (const auto& path : std::set<std::filesystem::path>(std::filesystem::directory_iterator(folder), {})) {
    if (path.extension() != ".jsonl") continue;
    std::ifstream file(path);
    for (std::string line; std::getline(file, line);) {
      const auto recording = api::parse_document(line);
      const std::string name = recording["name"];
      if (shown && !tests::contains(name, shown)) continue;
      auto found = differences(recording, repeat_recording(recording));
      bool may_differ = !shown && accepted.contains("\n" + name + "\n");
      CHECK_MESSAGE((found.empty() || may_differ), fmt::format("{}\n    {}", name, fmt::join(found, "\n    ")));
      ++all;
      same += found.empty();
    }
  }
  CHECK(all > 0);
  MESSAGE(same, " of ", all, " as recorded");
}

}  // namespace kubeloop::controller_manager
