// Reads discovery again whenever a CustomResourceDefinition has changed, so that a controller learns of new kinds at
// once and without polling. Many changes in a row cause few requests. Owned by the controller that it informs.
#pragma once
#include <functional>
#include <memory>

#include "controller-manager/framework/controller.hpp"
#include "controller-manager/framework/discovery.hpp"
#include "controller-manager/framework/kind_watch.hpp"
#include "libs/base/signal.hpp"

namespace kubeloop::controller_manager {

inline constexpr api::Resource kDefinitions{"apiextensions.k8s.io", "v1", "customresourcedefinitions",
                                            "CustomResourceDefinition", false};

class KindFollower {
 public:
  // `context` must outlive it. `on_discovery` is called whenever kinds() has been replaced, also by the same kinds.
  KindFollower(const ControllerContext& context, std::function<void()> on_discovery)
      : context_(context), on_discovery_(std::move(on_discovery)) {}

  // Watches the definitions from now on, and reads discovery soon. Does nothing the second time.
  void watch_definitions();
  // For a controller that watches the definitions itself: reads discovery soon.
  void note_change();
  // Reads discovery now. False, after a line in the log, if that fails.
  awaitable<bool> refresh(client::Cause cause);

  // Empty before the first discovery.
  const ServedKinds& kinds() const { return kinds_; }
  // Whether a definition has changed since kinds() was read.
  bool is_outdated() const { return read_at_change_ < changes_; }

 private:
  awaitable<void> follow();

  const ControllerContext& context_;
  std::function<void()> on_discovery_;
  std::shared_ptr<KindWatch> definitions_;
  ServedKinds kinds_;
  std::uint64_t changes_ = 0;         // counts the calls of note_change()
  std::uint64_t read_at_change_ = 0;  // `changes_` when the reading of `kinds_` began
  std::uint64_t reads_ = 0;           // counts the readings that have begun
  std::uint64_t last_read_ = 0;       // the number of the one that `kinds_` is from
  Signal changed_;
};

}  // namespace kubeloop::controller_manager
