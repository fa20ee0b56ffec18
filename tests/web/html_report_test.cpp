// Tests the HTML report of a run: it is complete, loads nothing from outside, and escapes all names.
// tests/e2e/html_page_test.cpp tests it in a browser.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "features/web/report/html.hpp"
#include "features/web/report/page_data.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "tests/scenario-runner/sample_report.hpp"

namespace kubeloop::simulator {
namespace {

using tests::kHostile;
using tests::occurrences;
using tests::sample_report;

std::string between(const std::string& text, const std::string& open, const std::string& close) {
  auto from = text.find(open);
  REQUIRE(from != std::string::npos);
  from += open.size();
  return text.substr(from, text.find(close, from) - from);
}

nlohmann::json data_of(const std::string& page) {
  return nlohmann::json::parse(between(page, R"(<script type="application/json" id="data">)", "</script>"));
}

std::string hash_of(const std::string& text) {
  return "'sha256-" + crypto::base64_encode(crypto::sha256(text)) + "'";
}

TEST_CASE("the page shows the run: its name, command, steps, story and raw log") {
  std::string page = to_html({sample_report()});
  CHECK(page.starts_with("<!doctype html>"));
  CHECK(page.find("<title>sample-web · kubeloop</title>") != std::string::npos);
  CHECK(page.find("<h1>sample-web</h1>") != std::string::npos);
  CHECK(page.find("<code>kubeloop run web</code>") != std::string::npos);
  CHECK(page.find("1 step, all passed") != std::string::npos);
  auto run = data_of(page)["runs"][0];
  CHECK(run["log"]["lines"].size() == 4);
  CHECK(run["log"]["lines"][2]["rev"] == 47);
  CHECK(run["log"]["lines"][2]["cause"] == "46");
  CHECK(run["log"]["lines"][3]["code"] == 409);
  CHECK(run["story"]["lanes"][1]["name"] == "apiserver");
  CHECK(run["story"]["lanes"].size() == 4);
  CHECK(run["story"]["lines"][1]["marks"].dump() == R"([["event",1,2]])");
  CHECK(run["story"]["lines"][4]["marks"].dump() == R"([["rejected",3,1]])");
  CHECK(run["story"]["lines"].size() == 5);
  CHECK(run["story"]["lines"][3]["object"] == "The scheduler binds web.");
  CHECK(run["story"]["lines"][3]["clock"] == "3.0s");
  CHECK(page.find("{{") == std::string::npos);
}

TEST_CASE("the page allows only its own style and script, and loads nothing") {
  std::string page = to_html({sample_report()});
  std::string policy = between(page, R"(http-equiv="Content-Security-Policy" content=")", "\">");
  CHECK(policy.starts_with("default-src 'none'; "));
  CHECK(policy.find("style-src " + hash_of(between(page, "<style>", "</style>")) + ";") != std::string::npos);
  CHECK(policy.find("script-src " + hash_of(between(page, "<script>", "</script>")) + ";") != std::string::npos);
  CHECK(policy.find("unsafe") == std::string::npos);
  for (const char* address : {"https://", "src=", "@import", "url(", "<link"}) {
    CHECK_MESSAGE(page.find(address) == std::string::npos, address);
  }
  // The script cannot insert markup or load anything either: it builds all elements from text.
  std::string script = between(page, "<script>", "</script>");
  for (const char* way : {"innerHTML", "outerHTML", "insertAdjacentHTML", "document.write", "eval(", "fetch("}) {
    CHECK_MESSAGE(script.find(way) == std::string::npos, way);
  }
}

TEST_CASE("malicious names are shown as text and never become markup") {
  RunReport report = sample_report(kHostile);
  report.message = kHostile;
  report.story[0].details = {kHostile};
  report.story[0].actor = kHostile;
  std::string page = to_html({report, report});
  CHECK(occurrences(page, "<script") == 2);  // the data and the script
  CHECK(occurrences(page, "</script>") == 2);
  CHECK(page.find("<img") == std::string::npos);
  CHECK(page.find('\x01') == std::string::npos);
  CHECK(page.find('\xff') == std::string::npos);
  auto run = data_of(page)["runs"][1];
  const std::string detail = run["log"]["lines"][0]["details"][0];
  CHECK(detail.starts_with("</script><img src=x onerror=alert(1)>\"'&"));
  CHECK(run["keys"][0].get<std::string>().starts_with("pods/default/</script>"));
  std::string data = page_data({report});
  for (char c : data) REQUIRE((c >= 0x20 && c < 0x7f && c != '<' && c != '>' && c != '&'));
}

TEST_CASE("the page of a large run is shortened and says how much it leaves out") {
  RunReport report = sample_report();
  for (int i = 0; i < 50; ++i) report.pods.push_back(report.pods[0]);
  PageLimits limits;
  limits.lines = 3;
  limits.pods = 10;
  auto run = nlohmann::json::parse(page_data({report}, limits))["runs"][0];
  CHECK(run["log"]["lines"].size() == 3);
  CHECK(run["log"]["linesLeftOut"] == 1);
  CHECK(run["pods"].size() == 10);
  CHECK(run["podsLeftOut"] == 41);
  limits = PageLimits();
  limits.line_bytes = 1;
  CHECK(nlohmann::json::parse(page_data({report}, limits))["runs"][0]["log"]["linesLeftOut"] == 3);
}

TEST_CASE("a long list of details keeps its first entries and the last one") {
  RunReport report = sample_report();
  report.story[0].details.clear();
  for (int i = 0; i < 40; ++i) report.story[0].details.push_back("node-" + std::to_string(i) + " 100 points");
  report.story[0].details.push_back("selected node-7");
  auto details = nlohmann::json::parse(page_data({report}))["runs"][0]["log"]["lines"][0]["details"];
  REQUIRE(details.size() == 12);
  CHECK(details[9] == "node-9 100 points");
  CHECK(details[10] == "and 30 more of this kind");
  CHECK(details[11] == "selected node-7");
}

}  // namespace
}  // namespace kubeloop::simulator
