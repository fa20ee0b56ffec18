// Sends calls to extenders, in the JSON of k8s.io/kube-scheduler/extender/v1, and checks their answers. Every call ends
// within the extender's timeout, and whatever an extender does wrong becomes an error of one line.
#pragma once
#include <boost/asio/io_context.hpp>
#include <functional>
#include <set>

#include "libs/api/views/pod.hpp"
#include "libs/client/api_client.hpp"
#include "scheduler/extenders/extender_spec.hpp"

namespace kubeloop::scheduler {

inline constexpr std::size_t kMaxExtenderAnswerBytes = 64 * 1024 * 1024;
// The protocol wants 0 to 10, but kube-scheduler accepts more. With this limit no total overflows.
inline constexpr std::int64_t kMaxExtenderScore = 1'000'000;

struct ExtenderCall {
  enum class Verb { kFilter, kPrioritize, kPreempt, kBind };
  struct Victims {
    std::vector<std::shared_ptr<const api::Pod>> pods;
    std::int64_t budget_violations = 0;
  };

  ExtenderCall(const ExtenderSpec& e, Verb v, std::shared_ptr<const api::Pod> p)
      : extender(&e), verb(v), pod(std::move(p)) {}

  const ExtenderSpec* extender;
  Verb verb;
  std::shared_ptr<const api::Pod> pod;
  std::vector<std::string> nodes;          // to filter or score; the one to bind to
  std::map<std::string, Victims> victims;  // kPreempt: by node
};

// Only the members of the call's verb are set. All keys are names of nodes.
struct ExtenderAnswer {
  struct Victims {
    std::vector<std::string> uids;
    std::int64_t budget_violations = 0;
  };

  std::set<std::string> passed;
  api::StringMap refused, unresolvable;  // with the reason
  std::map<std::string, std::int64_t> scores;
  std::map<std::string, Victims> victims;
};

using ConnectExtender = std::function<Result<std::unique_ptr<http::Transport>>(const Env&, const ExtenderSpec&)>;
// A ConnectExtender that uses the network. `env` must run on an io_context.
Result<std::unique_ptr<http::Transport>> connect_extender(const Env& env, const ExtenderSpec& extender);

class ExtenderClient {
 public:
  // Extenders get whole objects, of which the scheduler keeps only parts, so it reads them from `hub`.
  ExtenderClient(const Env& env, client::ApiClient hub, ConnectExtender connect)
      : env_(env), hub_(std::move(hub)), connect_(std::move(connect)) {}

  // Also logs the error.
  awaitable<Result<ExtenderAnswer>> send(ExtenderCall call);

 private:
  awaitable<Result<std::string>> post(const ExtenderSpec& extender, std::string verb, std::string body);

  const Env& env_;
  client::ApiClient hub_;
  ConnectExtender connect_;
  std::map<const ExtenderSpec*, std::unique_ptr<http::Transport>> transports_;
};

// Reads the body of a response with status 200. Pure.
Result<ExtenderAnswer> parse_extender_answer(const ExtenderCall& call, std::string_view text);

}  // namespace kubeloop::scheduler
