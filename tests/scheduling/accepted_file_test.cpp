// An update of the file of accepted weaknesses changes its entries, and nothing else.
#include "features/scheduling/whatif/accepted_file.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "libs/base/rng.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::simulator {
namespace {

AcceptedWeakness downtime_of(const std::string& name, double worst = 60, const std::string& reason = "one replica") {
  return {"Deployment shop/" + name, "node outage", "downtime", worst, reason};
}

std::string entry_lines(const std::string& name, const std::string& reason, const std::string& indent = "") {
  return fmt::format(
      "{0}- object: \"Deployment shop/{1}\"\n{0}  when: node outage\n{0}  metric: downtime\n{0}  worst: 1m\n"
      "{0}  reason: {2}\n",
      indent, name, reason);
}

std::string updated_text(const std::string& text, const std::vector<AcceptedWeakness>& needed,
                         const std::vector<AcceptedWeakness>& obsolete = {}) {
  const auto update = update_accepted_file(text, "a.yaml", needed, obsolete);
  return update ? update->bytes : update.error().message();
}

}  // namespace

TEST_CASE("accepted file: comments, order and layout stay") {
  const std::string head = "# Ask Ada.\naccepted:  # by team\n";
  const std::string web = "  # web\n" + entry_lines("web", "|\n      agreed\n\n      # 4711", "  ");
  const std::string flow = "  - {object: Deployment shop/db, when: node outage, metric: downtime, worst: 60s}  # db\n";
  const std::string tail = "\n# The format.\nformat: 1\n";
  const std::string text = head + web + entry_lines("old", "fixed soon", "  ") + flow + tail;
  CHECK(updated_text(text, {downtime_of("web"), downtime_of("db")}) == text);
  CHECK(updated_text(text, {}, {downtime_of("old")}) == head + web + flow + tail);
  std::string raised = text;
  CHECK(updated_text(text, {downtime_of("db", 90)}) == raised.replace(raised.find("60s"), 3, "1m30s"));
  const std::string added = updated_text(text, {downtime_of("new")});
  CHECK(added.starts_with(text.substr(0, text.size() - tail.size()) + "  - object: \"Deployment shop/new\"\n"));
  CHECK(added.ends_with("    reason: \"one replica\"\n" + tail));
  CHECK(updated_text(text, {}, {downtime_of("db")}).contains("\n# " + flow));
}

TEST_CASE("accepted file: a reason is not lost with a misspelled object") {
  const std::string text = "format: 1\naccepted:\n" + entry_lines("serach", "until March");
  const auto update = update_accepted_file(text, "a.yaml", {downtime_of("search")}, {downtime_of("serach")}).value();
  CHECK(update.bytes.contains("\n#   reason: until March\n- object: \"Deployment shop/search\"\n"));
  REQUIRE(update.removed.size() == 1);
  CHECK(update.removed[0].entry.reason == "until March");
  CHECK(updated_text(text, {}, {downtime_of("serach")}) == "format: 1\naccepted: []\n");
}

TEST_CASE("accepted file: every form of an empty list gets an entry") {
  for (const std::string text : {"", "# mine", "format: 1  # mine\n", "accepted: []  # mine\nformat: 1",
                                 "\xEF\xBB\xBF# mine\r\nformat: 1\r\naccepted: []\r\n", R"({"format": 1})"}) {
    CAPTURE(text);
    const std::string updated = updated_text(text, {downtime_of("web")});
    CHECK(updated.contains("shop/web"));
    CHECK(updated.contains("# mine") == text.contains("# mine"));
    CHECK(updated.contains("replica\"\r\n") == text.contains('\r'));
    CHECK(updated_text(updated, {downtime_of("web")}) == updated);
  }
}

TEST_CASE("accepted file: a list in brackets is written anew only if it has no comment") {
  const std::string text =
      "format: 1\naccepted: [{object: a b/c, when: change, metric: drain, reason: \"ticket #1\"}]\n";
  CHECK(updated_text(text, {downtime_of("web")}).contains("  reason: \"ticket #1\"\n- object"));
  CHECK(updated_text("# mine\n" + text, {downtime_of("web")}).starts_with("a.yaml: cannot be updated"));
}

TEST_CASE("accepted file: any reason is read back") {
  constexpr char32_t kCodes[] = {0,    1,    '\t', '\n', '\r',   ' ',    '"',    '#',    '\\',   ':',    'a',
                                 0x7F, 0x85, 0xA0, 0xFC, 0x200B, 0x2028, 0x2029, 0xFEFF, 0xFFFE, 0xFFFF, 0x1F600};
  Rng rng(1);
  std::string text;
  std::vector<AcceptedWeakness> entries;
  for (int number = 0; number < 60; ++number) {
    std::string reason;
    for (auto left = rng.below(6); left > 0; --left) append_utf8(reason, kCodes[rng.below(std::size(kCodes))]);
    entries.push_back(downtime_of(std::to_string(number), 60, reason));
    text = updated_text(text, {entries.back()});
    CAPTURE(text);
    REQUIRE((parse_accepted_file(text, "a.yaml") == entries));
  }
}

TEST_CASE("accepted file: it may have as many entries as its limit says") {
  std::string text = "format: 1\naccepted:\n";
  for (std::size_t number = 0; number < kMaxAcceptedWeaknesses; ++number)
    text += entry_lines(std::to_string(number), "one replica");
  CHECK(updated_text(text, {downtime_of("web")}).contains("more than 20000 weaknesses"));
}

}  // namespace kubeloop::simulator
