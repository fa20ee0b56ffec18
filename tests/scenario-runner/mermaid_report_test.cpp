// Tests the report as a Mermaid sequence diagram: special characters are escaped, and long runs are cut.
#include <doctest/doctest.h>

#include "scenario-runner/views/report/formats.hpp"
#include "scenario-runner/views/report/lanes.hpp"
#include "tests/scenario-runner/sample_report.hpp"

namespace kubeloop::simulator {
namespace {

using tests::kHostile;
using tests::occurrences;
using tests::sample_report;

TEST_CASE("a run is drawn with one participant for each actor") {
  CHECK(to_mermaid({sample_report()}) == R"(sequenceDiagram
  participant p0 as user
  participant p1 as apiserver
  participant p2 as scheduler
  participant p3 as controller-manager<br/>job
  Note over p0,p3: sample-web (virtual time, seed 7)#58; passed, 1 step
  p0->>p1: 1.0s creates the pod web
  p1-->>p2: 2.0s sees web
  Note over p2: 2.0s filters the nodes
  p2->>p1: 3.0s binds web
  p3-xp1: 4.0s is refused
)");
  std::string page = to_mermaid_page({sample_report()});
  CHECK(page.starts_with("```mermaid\nsequenceDiagram\n"));
  CHECK(page.ends_with("\n```\n"));
}

TEST_CASE("characters that have a meaning in Mermaid are written as character codes") {
  CHECK(mermaid_label("a; b # c % d", 100) == "a#59; b #35; c #37; d");
  CHECK(mermaid_label("<b>\"x\"</b>: {y}", 100) == "#60;b#62;#34;x#34;#60;/b#62;#58; #123;y#125;");
  CHECK(mermaid_label("two\nlines\x01", 100) == "two lines ");
  CHECK(mermaid_label("größe", 100) == "gr#246;#223;e");
  CHECK(mermaid_label("\xff", 100) == "#65533;");
  CHECK(mermaid_label("abcdef", 3) == "abc...");
}

TEST_CASE("malicious names add no line and no markup") {
  RunReport report = sample_report(kHostile);
  report.plain_story.sentences[0].actor = kHostile;
  report.plain_story.given = report.question = kHostile;
  std::string text = to_mermaid({report});
  CHECK(occurrences(text, "\n") == 1 + 4 + 3 + 5);
  CHECK(text.find("script>") == std::string::npos);
  CHECK(text.find("%") == std::string::npos);
  CHECK(text.find("```") == std::string::npos);
  CHECK(text.find('\x1b') == std::string::npos);
}

TEST_CASE("messages beyond the limit are counted") {
  RunReport report = sample_report();
  auto& sentences = report.plain_story.sentences;
  sentences.resize(500, tests::story_sentence(5, "scheduler", "changes web", Arrow::kToServer));
  MermaidLimits limits;
  limits.messages = 20;
  std::string text = to_mermaid({report}, limits);
  CHECK(occurrences(text, "p1: ") == 20 - 2);  // one message is sent by the API server, and one is a note
  CHECK(text.find("480 more messages are left out") != std::string::npos);
  // GitHub draws no text beyond 50,000 characters.
  for (auto& sentence : sentences) sentence.predicate = std::string(300, ';');
  limits.messages = 100'000;
  CHECK(to_mermaid({report}, limits).size() < 50'000);
}

TEST_CASE("kubelets and controllers share a lane when there are too many of them") {
  RunReport report;
  const auto add = [&report](const std::string& actor) {
    report.plain_story.sentences.push_back(tests::story_sentence(1, actor, "writes", Arrow::kToServer));
  };
  for (int i = 1; i <= 12; ++i) add("kubelet-sim/node-" + std::to_string(i));
  for (int i = 0; i < 10; ++i) {
    for (int n = 0; n <= i; ++n) add("controller-manager/c" + std::to_string(i));
  }
  SequenceLayout layout = lay_out_sequence({&report, 1});
  CHECK(layout.lanes.size() == 1 + 7 + 1);
  CHECK(layout.lanes[0].name == "apiserver");
  CHECK(layout.lanes[layout.rows[6].marks[0].from].name == "all nodes");
  CHECK(layout.lanes[layout.rows.back().marks[0].from].name == "c9");
  CHECK(layout.lanes[layout.rows[12].marks[0].from].name == "others");
  layout = lay_out_sequence({&report, 1}, {.kubelets = 12});
  CHECK(layout.rows[1].marks[0].from < layout.rows[9].marks[0].from);  // node-2 before node-10
}

TEST_CASE("a write goes to the lane of the API server that has served it, and from there to etcd") {
  RunReport report = sample_report();
  report.story[0].reaches_etcd = true;
  auto& sentences = report.plain_story.sentences;
  sentences[0].server = "apiserver-1";
  sentences[3].server = "apiserver-2";
  sentences[3].revision = 47;
  const std::string text = to_mermaid({report});
  CHECK(text.contains("p1 as apiserver-1\n  participant p2 as apiserver-2\n  participant p3 as etcd\n"));
  CHECK(text.contains("  p4->>p2: 3.0s binds web\n  p2->>p3: rev 47\n  p5-xp1: "));
}

}  // namespace
}  // namespace kubeloop::simulator
