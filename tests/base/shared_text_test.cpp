// SharedText reads like a string, and equal texts share their characters.
#include "libs/base/shared_text.hpp"

#include <doctest/doctest.h>

#include <thread>
#include <vector>

namespace kubeloop {
namespace {

TEST_CASE("shared text: it is compared, joined and formatted as a string is") {
  const SharedText none, ready = "Ready";
  CHECK(none.empty());
  CHECK(SharedText("").empty());
  CHECK(none.str() == "");
  CHECK(ready.size() == 5);
  CHECK((ready == "Ready" && std::string("Ready") == ready && ready != none && none < ready && "Z" > ready));
  CHECK("Not" + ready + "=" + none + ready == "NotReady=Ready");
  CHECK(fmt::format("[{:>6}]", ready) == "[ Ready]");
  CHECK(SharedText(std::string("a\0b", 3)).size() == 3);
}

TEST_CASE("shared text: equal short texts share their characters, and outlive the thread that made them") {
  CHECK(&SharedText("PodScheduled").str() == &SharedText("PodScheduled").str());
  std::vector<SharedText> texts;
  std::thread([&texts] {
    for (int i = 0; i < 20'000; ++i) texts.emplace_back(std::string(i % 200, 'x') + std::to_string(i));
  }).join();
  int wrong = 0;
  for (int i = 0; i < 20'000; ++i) wrong += texts[i] != std::string(i % 200, 'x') + std::to_string(i);
  CHECK(wrong == 0);
  SharedText copy = texts[1];
  texts[1] = "other";
  CHECK(copy.str() == "x1");
}

}  // namespace
}  // namespace kubeloop
