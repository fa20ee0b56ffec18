// Keeps the texts in the order in which they were noted, so that a reader can ask for the new ones.
#include "libs/base/noted_texts.hpp"

#include <atomic>
#include <deque>
#include <map>
#include <mutex>
#include <unordered_set>

namespace kubeloop {
namespace {

struct NotedTexts {
  std::atomic<bool> is_on = false;
  std::mutex mutex;
  std::deque<NotedText> all;
  std::map<NotedAs, std::unordered_set<std::string_view>> by_kind;  // they point into `all`

  void add(NotedAs kind, std::string_view text) {
    if (!is_on || text.size() < kShortestMaskedValue) return;
    const std::scoped_lock lock(mutex);
    auto& known = by_kind[kind];
    if (known.contains(text)) return;
    all.push_back({kind, std::string(text)});
    known.insert(all.back().text);
  }
};

// Never destroyed, because output is masked until the process has ended.
NotedTexts& noted_texts() {
  static auto* const texts = new NotedTexts();
  return *texts;
}

}  // namespace

void set_noting_texts(bool is_on) {
  noted_texts().is_on = is_on;
}

bool is_noting_texts() {
  return noted_texts().is_on;
}

void note_text(NotedAs kind, std::string_view text) {
  noted_texts().add(kind, text);
}

std::size_t noted_text_count() {
  const std::scoped_lock lock(noted_texts().mutex);
  return noted_texts().all.size();
}

std::vector<NotedText> noted_texts_from(std::size_t first) {
  NotedTexts& texts = noted_texts();
  const std::scoped_lock lock(texts.mutex);
  return {texts.all.begin() + static_cast<std::ptrdiff_t>(first), texts.all.end()};
}

}  // namespace kubeloop
