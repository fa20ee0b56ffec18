// Tests the sequence diagram in SVG. tests/web/sharing_test.py opens it, and measures its text in a browser.
#include <doctest/doctest.h>

#include <string>

#include "scenario-runner/views/report/formats.hpp"
#include "tests/scenario-runner/sample_report.hpp"

namespace kubeloop::simulator {
namespace {

TEST_CASE("the SVG diagram has the question, a lane for each actor, each sentence with its arrow, and the answer") {
  RunReport report = tests::sample_report();
  report.question = "Who binds a pod?";
  report.answer = "The scheduler does.";
  const std::string svg = to_sequence_svg({report});
  CHECK(svg.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\""));
  std::size_t at = 0;
  for (const char* text : {">Who binds a pod?<", ">user<", ">apiserver<", ">scheduler<", ">job<", ">3.0s<",
                           ">The scheduler binds web.<", ">The scheduler does.<"}) {
    at = svg.find(text, at);
    REQUIRE_MESSAGE(at != std::string::npos, text);
  }
  CHECK(tests::occurrences(svg, "<circle") == 4);
  CHECK(tests::occurrences(svg, "stroke-dasharray") == 1);
  report.verdict = Verdict::kError;
  report.message = "line 3: no such file";
  const std::string failed = to_sequence_svg({report});
  CHECK(!failed.contains("The scheduler does."));
  CHECK(failed.contains(">line 3: no such file<"));
}

TEST_CASE("the SVG diagram has a word on each arrow, and what a command has printed") {
  RunReport report = tests::sample_report();
  report.plain_story.sentences[0].quoted = "first line\nsecond line";
  const std::string svg = to_sequence_svg({report});
  CHECK(tests::occurrences(svg, ">watch<") == 1);
  CHECK(tests::occurrences(svg, ">request<") == 3);
  CHECK(svg.contains(">second line<"));
}

TEST_CASE("names in the SVG diagram never become markup") {
  RunReport report = tests::sample_report(tests::kHostile);
  report.plain_story.sentences[0].actor = tests::kHostile;
  const std::string svg = to_sequence_svg({report});
  CHECK(svg.contains("&lt;/script&gt;&lt;img"));
  for (const char* text : {"<img", "</script", "]]>", "\x01", "\x1b", "\xff"}) CHECK_MESSAGE(!svg.contains(text), text);
}

TEST_CASE("the filter of the SVG diagram gets a text before it is broken into lines") {
  RunReport report = tests::sample_report();
  const std::string secret(200, 's');
  report.plain_story.sentences[0].predicate = "sets " + secret;
  CHECK(!to_sequence_svg({report}).contains(secret));
  const auto hide = [&](const std::string& text) { return text.contains(secret) ? std::string("(hidden)") : text; };
  CHECK(!to_sequence_svg({report}, hide).contains("ssss"));
}

TEST_CASE("the SVG diagram of a long story says what it leaves out") {
  RunReport report = tests::sample_report();
  const Sentence last = report.plain_story.sentences.back();
  report.plain_story.sentences.resize(130, last);
  report.plain_story.sentences[0].predicate = std::string(100'000, 'x');
  const std::string svg = to_sequence_svg({report, report, report});
  CHECK(svg.contains(">10 more messages are left out"));
  CHECK(svg.contains(">2 more runs are left out"));
  CHECK(svg.size() < 60'000);
}

}  // namespace
}  // namespace kubeloop::simulator
