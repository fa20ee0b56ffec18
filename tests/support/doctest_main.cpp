// The main function of every test program. It tells by its exit code whether a test was skipped (skip.hpp).
#define DOCTEST_CONFIG_IMPLEMENT
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <set>
#include <string>

#include "tests/support/skip.hpp"

namespace {

std::set<std::string>& skipped_tests() {
  static std::set<std::string> lines;
  return lines;
}

}  // namespace

void kubeloop::tests::skip_test(std::string_view reason) {
  const std::string_view first_line = reason.substr(0, reason.find('\n'));
  skipped_tests().insert(fmt::format("{}: {}", doctest::getContextOptions()->currentTest->m_name, first_line));
}

int main(int argc, char** argv) {
  const int code = doctest::Context(argc, argv).run();
  for (const auto& line : skipped_tests()) fmt::print("skipped: {}\n", line);
  if (code == 0 && !skipped_tests().empty()) return kubeloop::tests::kSkippedExitCode;
  return code;
}
