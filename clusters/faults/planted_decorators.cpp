// Implements the decorators that make planted mistakes: wrong watch revisions, repeated creates, early answers.
#include "clusters/faults/planted_decorators.hpp"

#include <charconv>
#include <functional>
#include <optional>
#include <string>

#include "libs/base/planted.hpp"

namespace kubeloop::simulator {
namespace {

using Revision = std::uint64_t;
using Link = std::unique_ptr<http::CuttableTransport>;

// Replaces the number that follows `name` in `text` by what `change` makes of it; nothing = the number is left out.
void change_number(std::string& text, std::string_view name,
                   const std::function<std::optional<Revision>(Revision)>& change) {
  auto begin = text.find(name);
  if (begin == std::string::npos) return;
  begin += name.size();
  Revision number = 0;
  auto end = std::from_chars(text.data() + begin, text.data() + text.size(), number).ptr;
  auto length = static_cast<std::size_t>(end - text.data()) - begin;
  if (length == 0 || number == 0) return;
  auto changed = change(number);
  text.replace(begin, length, changed ? std::to_string(*changed) : "");
}

// Changes the resourceVersion with which a client asks for a watch.
class ShiftedWatches final : public http::CuttableTransport {
 public:
  ShiftedWatches(Link inner, std::function<std::optional<Revision>(Revision)> shift)
      : inner_(std::move(inner)), shift_(std::move(shift)) {}

  awaitable<Result<http::Response>> send(http::Request request) override {
    bool is_watch = request.target.find("watch=") != std::string::npos;
    if (is_watch) change_number(request.target, "resourceVersion=", shift_);
    return inner_->send(std::move(request));
  }
  void cut() override { inner_->cut(); }
  void restore() override { inner_->restore(); }

 private:
  Link inner_;
  std::function<std::optional<Revision>(Revision)> shift_;
};

// Sends a create request again when its response is lost.
class RepeatedCreates final : public http::CuttableTransport {
 public:
  explicit RepeatedCreates(Link inner) : inner_(std::move(inner)) {}

  awaitable<Result<http::Response>> send(http::Request request) override {
    http::Request again = request;
    auto response = co_await inner_->send(std::move(request));
    if (!response && again.method == "POST") response = co_await inner_->send(std::move(again));
    co_return response;
  }
  void cut() override { inner_->cut(); }
  void restore() override { inner_->restore(); }

 private:
  Link inner_;
};

// Reports a write as done before it has been written to the disk.
class HastyRunner final : public apiserver::DiskRunner {
 public:
  explicit HastyRunner(std::unique_ptr<apiserver::DiskRunner> inner) : inner_(std::move(inner)) {}

  void run(Work kind, Task work, Task done) override {
    if (kind == Work::kAppend) {
      done();
      done = [] {};
    }
    inner_->run(kind, std::move(work), std::move(done));
  }

 private:
  std::unique_ptr<apiserver::DiskRunner> inner_;
};

}  // namespace

Link with_client_mistakes(Link link) {
  if (is_planted("client-repeats-lost-create")) return std::make_unique<RepeatedCreates>(std::move(link));
  if (is_planted("informer-resumes-from-now")) {
    return std::make_unique<ShiftedWatches>(std::move(link), [](Revision) { return std::nullopt; });
  }
  return link;
}

Link with_watch_mistakes(Link link) {
  if (is_planted("watch-resumes-too-late")) {
    return std::make_unique<ShiftedWatches>(std::move(link), [](Revision asked) { return asked + 1; });
  }
  if (is_planted("watch-resumes-too-early")) {
    return std::make_unique<ShiftedWatches>(std::move(link), [](Revision asked) { return asked - 1; });
  }
  return link;
}

std::unique_ptr<apiserver::DiskRunner> with_disk_mistakes(std::unique_ptr<apiserver::DiskRunner> runner) {
  if (is_planted("store-answers-before-durable")) return std::make_unique<HastyRunner>(std::move(runner));
  return runner;
}

}  // namespace kubeloop::simulator
