// Tests the HTML page that `kubeloop run` writes, in a headless Chromium without a network (tests/e2e/html_page.py
// drives it), and the other report files: the same run must write the same bytes.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>

#include "tests/e2e/cluster_fixture.hpp"
#include "tests/simulation/tested_scenarios.hpp"
#include "tests/support/command.hpp"
#include "tests/support/effort.hpp"
#include "tests/support/skip.hpp"

namespace kubeloop::tests {
namespace {

constexpr int kNoBrowser = 77;

TEST_CASE("the page works in a browser, offline") {
  Home home;
  std::string page = home.file("run.html");
  auto run = home.kubeloop({"run", scenario_path("pod-creation"), "--time", "virtual", "--report", "html=" + page});
  REQUIRE_MESSAGE(run.code == 0, run.all());
  std::string screenshots = program_folder() + "/../screenshots";
  auto used = run_command({"python3", source_folder() + "/tests/e2e/html_page.py", page, screenshots},
                          {{"PYTHONDONTWRITEBYTECODE", "1"}}, "", 900);
  if (used.code == kNoBrowser) {
    skip_test(used.out);
    return;
  }
  CHECK_MESSAGE(used.code == 0, used.all());
  for (const char* name : {"wide-light", "wide-dark", "phone-light", "phone-dark"}) {
    CHECK(std::filesystem::file_size(screenshots + "/" + name + ".png") > 10'000);
  }
}

TEST_CASE("the pages of all scenarios open without an error and fit into the window") {
  Home home;
  std::string page = home.file("all.html");
  std::vector<std::string> arguments = {"run"};
  std::vector<std::string> files;
  for (const auto& entry : std::filesystem::directory_iterator(source_folder() + "/scenarios")) {
    if (!entry.is_regular_file()) continue;
    std::string text = read_text(entry.path());
    bool is_virtual = text.find("exec:") == std::string::npos;
    // A long form fills the page more.
    if (text.find("kind: Scenario") != std::string::npos && is_virtual)
      files.push_back(simulator::longest_form_of(entry.path().filename()));
  }
  std::ranges::sort(files);
  REQUIRE(files.size() >= 12);
  files = sample_of(files, 7);
  arguments.insert(arguments.end(), files.begin(), files.end());
  arguments.insert(arguments.end(), {"--time", "virtual", "--seed", "1", "--report", "html=" + page});
  auto run = home.kubeloop(arguments, 1800);
  REQUIRE_MESSAGE(run.code == 0, run.all());
  auto opened = run_command({"python3", source_folder() + "/tests/e2e/html_page.py", page},
                            {{"PYTHONDONTWRITEBYTECODE", "1"}}, "", 1800);
  if (opened.code == kNoBrowser) {
    skip_test(opened.out);
    return;
  }
  CHECK_MESSAGE(opened.code == 0, opened.all());
}

TEST_CASE("one run can write all report formats, and a repeated run writes identical files") {
  Home home;
  auto run = [&](const std::string& prefix) {
    std::vector<std::string> arguments = {"run", scenario_path("pod-pending"), "--time", "virtual", "--seed", "3"};
    for (const char* format : {"json", "html", "mermaid", "svg", "junit"}) {
      arguments.push_back("--report");
      arguments.push_back(std::string(format) + "=" + home.file(prefix + format));
    }
    return home.kubeloop(arguments);
  };
  CHECK(run("a.").code == 0);
  CHECK(run("b.").code == 0);
  for (const char* format : {"json", "html", "mermaid", "svg", "junit"}) {
    std::string text = read_text(home.file("a." + std::string(format)));
    CHECK_MESSAGE(text.size() > 500, format);
    CHECK_MESSAGE(text == read_text(home.file("b." + std::string(format))), format);
  }
  CHECK(read_text(home.file("a.mermaid")).starts_with("sequenceDiagram\n"));
  CHECK(contains(read_text(home.file("a.junit")), "tests=\"11\" failures=\"0\""));
  // The other reports do not change the JSON report.
  auto alone = home.kubeloop({"run", scenario_path("pod-pending"), "--time", "virtual", "--seed", "3", "--report",
                              "json=" + home.file("c.json")});
  CHECK(alone.code == 0);
  CHECK(read_text(home.file("a.json")) == read_text(home.file("c.json")));
}

TEST_CASE("a report file that cannot be written is an error before anything runs") {
  Home home;
  for (const char* format : {"json", "html", "mermaid", "svg", "junit"}) {
    std::string path = home.file("nowhere/report");
    auto run = home.kubeloop(
        {"run", scenario_path("pod-creation"), "--time", "virtual", "--report", std::string(format) + "=" + path});
    CHECK(run.code == 1);
    CHECK(run.out.empty());
    CHECK(run.err ==
          "kubeloop: --report " + std::string(format) + "=" + path + " cannot be written: No such file or directory\n");
  }
  auto folder = home.kubeloop({"run", scenario_path("pod-creation"), "--report", "html=" + home.path()});
  CHECK(folder.err.ends_with("cannot be written: Is a directory\n"));
  auto twice = home.kubeloop({"run", scenario_path("pod-creation"), "--report", "html=x", "--report", "json=x"});
  CHECK(twice.code == 2);
  // A run that cannot begin replaces the report of an earlier one.
  write_text(home.file("kept.xml"), R"(<?xml version="1.0"?><testsuites/>)");
  auto wrong = home.kubeloop({"run", scenario_path("no-such"), "--report", "junit=" + home.file("kept.xml")});
  CHECK(wrong.code == 1);
  CHECK(contains(read_text(home.file("kept.xml")), "<error "));
  CHECK(!std::filesystem::exists(home.file("kept.xml.new")));
}

}  // namespace
}  // namespace kubeloop::tests
