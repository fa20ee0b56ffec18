// How a container behaves, as data: the duration or error of its image pull, how long it runs and its exit code, its
// reaction to SIGTERM, and the results of its probes. Sources in increasing priority: the known images, the rules for
// images (image.hpp), and the pod's annotations. What none of them says follows from what the container's processes do.
#pragma once
#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kubelet-sim/runtime/usage_curve.hpp"
#include "libs/api/views/pod.hpp"
#include "libs/base/time.hpp"
#include "libs/os/images/catalogue.hpp"
#include "libs/os/images/image.hpp"

namespace kubeloop::kubelet_sim {

struct PullBehaviour {
  Duration latency = 1500ms;
  std::int64_t size_bytes = 50'000'000;
  PullError error = PullError::kNone;
  std::string rule;  // by which the error follows from the image's name; "" if the user has asked for it
};

struct RunBehaviour {
  std::optional<Duration> exit_after;  // nothing: runs until stopped
  int exit_code = 0;
  bool is_oom = false;  // exits with 137 and the reason OOMKilled
};

struct StopBehaviour {
  bool ignores_sigterm = false;
  Duration exit_after = 100ms;
  int exit_code = 0;
};

enum class ProbeKind { kStartup, kLiveness, kReadiness };
enum class HookKind { kPostStart, kPreStop };
const Boxed<api::Probe>& probe_of(const api::Container& container, ProbeKind kind);

// What a probe or a hook gets from the container.
struct ProbeReply {
  enum class Kind {
    kOk,
    kFails,
    kHangs,
    kRefuses,  // nobody listens on the port
    kErrors    // it cannot be tried: "probe errored and resulted in unknown state: OUTPUT"; this is no failure
  };
  Kind kind = Kind::kOk;
  int code = 503;                        // when it fails: the HTTP status, or the exit code
  std::string output = "not healthy\n";  // when it fails: what the probe's command prints; kErrors: the runtime's error
  std::string http_error;                // when it fails: why the answer is no HTTP ("EOF"); then there is no status
  std::string url{};                     // to which it was redirected last; "": it was not
  std::string warning{};                 // of a success
  bool operator==(const ProbeReply&) const = default;
};

// The replies to a probe over time. Outside all spans it succeeds.
struct ProbeScript {
  struct Span {
    Duration from{}, to{};  // since the container started: [from, to)
    ProbeReply reply;
  };
  std::vector<Span> spans;

  ProbeReply reply_at(Duration since_start) const;
  bool always_succeeds() const { return spans.empty(); }
};

struct HookBehaviour {
  std::optional<Duration> takes = Duration(0);  // nothing: never ends
  int exit_code = 0;
};

// How one container behaves. Lists have one entry for each attempt, and the last one repeats.
struct Behaviour {
  std::vector<PullBehaviour> pulls;        // at least one
  std::vector<RunBehaviour> runs;          // none: its command runs
  std::vector<std::string> create_errors;  // "": the container can be created
  std::vector<std::string> start_errors;   // "": its process can be started
  UsageBehaviour usage;
  std::optional<StopBehaviour> stop;
  std::optional<ProbeScript> startup, liveness, readiness;
  std::optional<HookBehaviour> post_start, pre_stop;
  std::string message;    // what it writes to its termination log
  std::string log;        // the last lines that it prints
  std::string webhook;    // the text of its rules as a webhook (webhooks/rules.hpp), which may be invalid
  std::int64_t user = 0;  // the user id that the image sets; 0: root

  const std::optional<ProbeScript>& probe(ProbeKind kind) const;
};

// The entry for `attempt` (0 for the first), or the last one. A default value when the list is empty.
template <class T>
T entry_for(const std::vector<T>& list, int attempt) {
  if (list.empty()) return T();
  return list[std::min(static_cast<std::size_t>(std::max(attempt, 0)), list.size() - 1)];
}

// Combines all sources. These are the annotations on a pod; append ".CONTAINER" for a single container. A list has one
// entry for each attempt, and the last one repeats: "5s exit 1 x3, forever".
//   kubeloop.dev/pull         "3s" | "not-found" | "denied" | "timeout", or a list
//   kubeloop.dev/run          "forever" | "90s" (exit 0) | "5s exit 1" | "2m oom", or a list
//   kubeloop.dev/stop         "ignore" (needs SIGKILL) | "2s" (exit 0 after it) | "2s exit 3"
//   kubeloop.dev/liveness, kubeloop.dev/readiness, kubeloop.dev/startup
//                             "ok" | "fail" | "hang" (no answer) | "closed" (nobody listens); the last three also for
//                             spans since the container started: "fail 0s-5s, 60s-"
//   kubeloop.dev/postStart, kubeloop.dev/preStop
//                             "2s" | "2s exit 1" | "forever"
//   kubeloop.dev/createError, kubeloop.dev/startError
//                             the runtime's message, or a list; "ok": no error
//   kubeloop.dev/cpu, kubeloop.dev/memory
//                             "250m" | "ramp 10Mi to 500Mi in 5m" | "wave 100m to 900m every 10m"
//   kubeloop.dev/message      what the container writes to its termination log
//   kubeloop.dev/log          the last lines that it prints
//   kubeloop.dev/webhook      what it refuses and patches as a webhook; if that is invalid, its answers say why
// Invalid annotations are ignored. If several rules match an image, later ones take precedence.
// Whoever says how a container runs replaces its program: then nothing is concluded from its image and command, and its
// probes over the network succeed unless something else is said.
Behaviour behaviour_of(const api::Pod& pod, const api::Container& container, const ImageRules& rules = {});

// Where nobody knows it, a manifest that demands another user than root is trusted.
std::int64_t image_user(const api::Pod& pod, const api::Container& container, const KnownImage* image);

// The errors of the pod's sandbox, one for each try: the annotation kubeloop.dev/sandboxError.
std::vector<std::string> sandbox_errors(const api::Pod& pod);

// Applies one setting: `name` is one of behaviour_names(), `text` uses the notation above. Returns false when it is
// invalid.
bool apply_behaviour(Behaviour& behaviour, std::string_view name, std::string_view text);

}  // namespace kubeloop::kubelet_sim
