// An informer for the metadata of a kind that discovery has named. Unlike the shared informers it can be started at any
// time, and stopped when the kind goes away. Its task keeps it alive until it has stopped.
#pragma once
#include <memory>
#include <string>

#include "controller-manager/framework/controller.hpp"
#include "controller-manager/framework/discovery.hpp"

namespace kubeloop {
class CancelGate;
}

namespace kubeloop::controller_manager {

class KindWatch {
 public:
  using Objects = client::Informer<api::AnyObject>;

  // Spawns the informer in the tasks of `context`, under the name `task`.
  static std::shared_ptr<KindWatch> start(const ControllerContext& context, const std::string& task, ServedKind kind,
                                          Objects::Handler handler, std::string field_selector = "");
  KindWatch(const ControllerContext& context, ServedKind kind, std::string field_selector);

  // The handler is not called again. objects() keeps what it has.
  void stop();

  const ServedKind& kind() const { return kind_; }
  const Objects& objects() const { return objects_; }

 private:
  static awaitable<bool> run_informer(std::shared_ptr<KindWatch> self);
  static awaitable<void> run(std::shared_ptr<KindWatch> self, asio::any_io_executor executor);

  ServedKind kind_;  // the informer's resource points into it
  Objects objects_;
  std::shared_ptr<CancelGate> gate_;
};

}  // namespace kubeloop::controller_manager
