// Declares the interface Controller, the ControllerContext that each controller receives (shared informers, a client
// with its own name, options), the list of all controllers, and the parser of the flag --controllers. The
// ControllerManager owns the controllers. To add one: a folder in controllers/ and a line in registrations.cpp.
#pragma once
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "controller-manager/framework/informers.hpp"
#include "controller-manager/framework/options.hpp"
#include "libs/base/env.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/pace.hpp"
#include "libs/client/work_queue.hpp"

namespace kubeloop::controller_manager {

struct ControllerContext {
  const Env& env;
  TaskGroup& tasks;          // an exception thrown by a task ends the process
  client::ApiClient client;  // sends the controller's actor name, such as "controller-manager/node-lifecycle"
  Informers& informers;
  const Options& options;
  client::PacedTransport& paced;  // of `client`
};

// Derive from PlanController (plan_controller.hpp), not from this.
class Controller {
 public:
  virtual ~Controller() = default;
  // Spawned once after construction; runs until cancelled. Add informer handlers in the constructor: the informers are
  // not running yet then.
  virtual awaitable<void> run() = 0;
  // The work queues to report in the metrics, with their metric names.
  virtual std::vector<std::pair<std::string, const client::WorkQueue*>> queues() const { return {}; }
};

struct Registration {
  std::string_view name;     // Kubernetes' name for the controller, as used in --controllers
  std::string_view alias;    // the shorter name that the flag takes as well; "" if there is none
  std::string_view actor;    // the part of the actor name after "controller-manager/"
  std::string_view account;  // its service account in kube-system; "" = it acts as the controller manager itself
  std::unique_ptr<Controller> (*make)(const ControllerContext& context);
  std::string_view gate{};  // it runs only while this feature gate is on; "" = always
};

std::span<const Registration> registrations();

// Splits the value of the flag --controllers at its commas and replaces aliases with the controllers' full names. Fails
// if a name is unknown.
Result<std::vector<std::string>> parse_controllers(std::string_view text);

// Whether the entries of --controllers enable the controller `name`: "name" or "-name" takes precedence over "*".
// Source: IsControllerEnabled in k8s.io/controller-manager.
bool is_enabled(std::string_view name, const std::vector<std::string>& controllers);

}  // namespace kubeloop::controller_manager
