// Tells what the scenario has done from what our components have done. A violation must be a fault of ours, so the
// checkers of components do not judge a user's own write, nor a cluster whose rules keep a component from its work.
#pragma once
#include <map>
#include <string>
#include <string_view>

#include "apiserver/request/request_context.hpp"
#include "clusters/observe/ledger.hpp"
#include "clusters/observe/observer.hpp"

namespace kubeloop::simulator {

// Whether the actor is the scheduler, a controller or a kubelet.
bool is_component_actor(std::string_view actor);

class Interference {
 public:
  void asked(std::string_view actor, const http::Request& request);
  void answered(const Answered& answer, Instant at);
  void committed(const Commit& commit);

  // Whether somebody other than a component is waiting for the response to a write of this object.
  [[nodiscard]] bool is_users_write(const Commit& commit) const;
  // Whether a component keeps repeating a request that RBAC, a quota, a policy or a webhook rejects.
  [[nodiscard]] bool is_component_blocked(Instant now) const;

 private:
  // The responses to one request, if all of them since `first` were rejections.
  struct Rejections {
    Instant first, last;
  };

  std::multimap<std::string, apiserver::RequestInfo, std::less<>> open_user_writes_;  // by the request's target
  std::map<std::string, Rejections> rejections_;                                      // by actor, method and path
  bool has_admission_rules_ = false;                                                  // webhooks or policies
};

}  // namespace kubeloop::simulator
