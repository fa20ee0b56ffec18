// kubectl port-forward. As for exec (running.cpp), the API server only decides whether the request may be made. Each
// connection to a local port is then joined with one to the pod's loopback address, so no NetworkPolicy applies.
#include <fmt/format.h>

#include <algorithm>
#include <list>

#include "features/toolbox/console/tools.hpp"
#include "features/toolbox/kubectl/writing.hpp"
#include "kubelet-sim/kubelet/requests/forward_stream.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

constexpr std::size_t kMaxForwardedConnections = 256;
constexpr std::int64_t kFirstRandomPort = 32768;
constexpr std::uint64_t kRandomPorts = 28000;

struct PortPair {
  std::int64_t local = 0;  // 0: any
  std::int64_t remote = 0;
};

struct ForwardedConnection {
  PortPair ports;
  Connection client;
  std::optional<Connection> server;
};

std::int64_t named_container_port(const Target& pod, const std::string& name) {
  for (const Json& port : declared_port_list(pod.manifest)) {
    if (text_at(port, "name") == name) return integer_at(port, "containerPort");
  }
  give_up(fmt::format("Pod '{}' does not have a named port '{}'", pod.name, name));
}

// The port that `word` names, as the default of the local one, and the pod's port to which it leads.
PortPair resolve_remote_port(const Target& owner, const Target& pod, const std::string& word) {
  const auto number = parse_number<std::int64_t>(word);
  const bool is_service = owner.kind.name == "Service";
  const Json ports = declared_port_list(is_service ? owner.manifest : pod.manifest);
  const Json* found = nullptr;
  for (const Json& port : ports) {
    const bool is_meant =
        number ? integer_at(port, is_service ? "port" : "containerPort") == number : text_at(port, "name") == word;
    if (is_meant && (!found || text_at(port, "protocol") == "TCP")) found = &port;
  }
  if (found && text_at(*found, "protocol") == "UDP") give_up("UDP protocol is not supported for " + word);
  if (!is_service) {
    const std::int64_t port = number ? *number : named_container_port(pod, word);
    return {port, port};
  }
  if (!found && number) give_up(fmt::format("Service {} does not have a service port {}", owner.name, word));
  if (!found) give_up(fmt::format("Service '{}' does not have a named port '{}'", owner.name, word));
  const std::int64_t port = integer_at(*found, "port");
  if (text_at(owner.manifest, "spec.clusterIP") == "None") return {port, port};
  const std::string name = text_at(*found, "targetPort");
  return {port, name.empty() ? integer_at(*found, "targetPort") : named_container_port(pod, name)};
}

// `word` is "REMOTE", "LOCAL:REMOTE" or ":REMOTE".
PortPair read_port_pair(const Target& owner, const Target& pod, const std::string& word) {
  const auto parts = split(word, ':');
  if (parts.size() > 2) give_up(fmt::format("invalid port format '{}'", word));
  PortPair pair = resolve_remote_port(owner, pod, std::string(parts.back()));
  if (parts[0] != parts.back()) pair.local = parts[0].empty() ? 0 : parse_number<std::int64_t>(parts[0]).value_or(-1);
  const auto is_port = [](std::int64_t number) { return number >= 0 && number <= UINT16_MAX; };
  if (!is_port(pair.local)) give_up(fmt::format("error parsing local port '{}'", parts[0]));
  if (!is_port(pair.remote)) give_up(fmt::format("error parsing remote port '{}'", parts.back()));
  if (pair.remote == 0) give_up("remote port must be > 0");
  return pair;
}

Words listening_addresses(Invocation& run) {
  Words addresses;
  for (const auto& list : run.flags.has("address") ? run.flags.all("address") : Words{"localhost"}) {
    for (const auto address : split(list, ',')) {
      const bool is_own = address == "0.0.0.0" || address == run.shell.container().network->address;
      if (address == "localhost") {
        addresses.insert(addresses.end(), {"127.0.0.1", "[::1]"});
      } else if (address == "::1" || address == "::") {
        addresses.push_back(concatenated({"[", address, "]"}));
      } else if (is_own || address == "127.0.0.1") {
        addresses.emplace_back(address);
      } else {
        give_up(fmt::format("{} is not a valid IP of this machine; use localhost or 0.0.0.0", address));
      }
    }
  }
  return addresses;
}

// Moves what has arrived, without waiting, and returns whether it has changed anything. `to` is null after the end.
bool pass_bytes_on(Process& process, Stream& from, StreamPointer& to) {
  if (!to) return false;
  const auto piece = to->is_full() ? std::nullopt : from.take();
  if (!piece) {
    (to->is_full() ? *to : from).watch(process.shared_from_this());
    return false;
  }
  if (piece->empty() || to->put(*piece, process.wall()) != Stream::Written::kOk) to = nullptr;
  return true;
}

class PortForwarder {
 public:
  PortForwarder(Invocation& run, const Target& pod) : run_(run), pod_(pod), process_(run.shell.process()) {}

  // Returns false, and says why, if the port cannot be opened.
  bool listen(PortPair ports, const Words& addresses) {
    Container& own = run_.shell.container();
    if (ports.local == 0) ports.local = kFirstRandomPort + static_cast<std::int64_t>(own.rng.below(kRandomPorts));
    const auto is_loopback = [](const std::string& address) { return address == "127.0.0.1" || address == "[::1]"; };
    Listener listener{
        .port = ports.local, .is_loopback_only = std::ranges::all_of(addresses, is_loopback), .owner = &process_};
    listener.accept = [all = connections_, &process = process_, ports](Connection client) {
      if (all->size() < kMaxForwardedConnections) all->push_back({ports, std::move(client)});
      process.wake();
    };
    const auto network = pod_network();
    const Listener* server = network ? network->listener_for(ports.remote, "127.0.0.1", Instant::max()) : nullptr;
    if (server) listener.tls = server->tls;
    const bool is_denied = ports.local < 1024 && !is_root(run_.shell);
    if (is_denied || !own.network->listen(std::move(listener))) {
      run_.shell.fail(
          fmt::format("Unable to listen on port {0}: Listeners failed to create with the following errors: [unable to "
                      "create listener: Error listen tcp4 {1}:{0}: bind: {2}]",
                      ports.local, addresses[0], is_denied ? "permission denied" : "address already in use"));
      return false;
    }
    for (const auto& address : addresses)
      run_.shell.print(fmt::format("Forwarding from {}:{} -> {}\n", address, ports.local, ports.remote));
    return true;
  }

  // Until a signal ends the process, or a connection to the pod fails.
  [[noreturn]] void forward() {
    for (;;) {
      run_.shell.take_step();
      bool has_changed = false;
      for (auto& connection : *connections_) {
        if (!connection.server) {
          connect(connection);
          has_changed = true;
        }
        has_changed |= pass_bytes_on(process_, *connection.client.in, connection.server->out);
        has_changed |= pass_bytes_on(process_, *connection.server->in, connection.client.out);
      }
      connections_->remove_if([](const auto& connection) { return !connection.client.out; });
      if (!has_changed) process_.wait();
    }
  }

 private:
  // Null if the pod is gone.
  std::shared_ptr<NetworkNamespace> pod_network() const {
    const std::string node = text_at(pod_.manifest, "spec.nodeName");
    const Machine* machine = run_.machine->find_machine(node);
    if (!machine || !machine->does_kubelet_work()) return nullptr;
    for (const auto& container : containers_on(machine->runtime, node)) {
      const bool is_mirror = json_at(pod_.manifest, "metadata.annotations").contains("kubernetes.io/config.mirror");
      const bool is_same = is_mirror || container.pod_identity == text_at(pod_.manifest, "metadata.uid");
      if (is_same && container.namespace_ == pod_.namespace_ && container.pod == pod_.name)
        return container.record.inside->network;
    }
    return nullptr;
  }

  void connect(ForwardedConnection& connection) {
    const auto [local, remote] = connection.ports;
    run_.shell.print(fmt::format("Handling connection for {}\n", local));
    if (const auto& distant = run_.machine->distant_pods) connection.server = distant->connect(pod_.path(), remote);
    const auto network = pod_network();
    if (network) connection.server = network->connect(remote, "127.0.0.1", process_.now());
    if (connection.server) return;
    run_.shell.fail(fmt::format("an error occurred forwarding {0} -> {1}: error forwarding port {1} to pod {2}: {3}",
                                local, remote, pod_.name,
                                network ? port_refusal(static_cast<int>(remote)) : "failed to find sandbox"));
    give_up("lost connection to pod");
  }

  Invocation& run_;
  const Target& pod_;
  Process& process_;
  // The listeners share it, since they stay until the process has ended.
  std::shared_ptr<std::list<ForwardedConnection>> connections_ = std::make_shared<std::list<ForwardedConnection>>();
};

}  // namespace

Json declared_port_list(const Json& object) {
  Json ports = json_at(object, "spec.ports");
  const Json& pod = json_at(object, "spec").contains("template") ? json_at(object, "spec.template") : object;
  for (const Json& container : json_at(pod, "spec.containers")) {
    for (const Json& port : json_at(container, "ports")) ports.push_back(port);
  }
  return ports;
}

void forward_ports(Invocation& run, const Words& words) {
  if (!run.machine)
    give_up(
        "kubeloop: port-forward from a container is not simulated; connect to the Service or the pod's IP directly");
  if (words.size() < 2) {
    give_up(
        "TYPE/NAME and list of ports are required for port-forward\nSee 'kubectl port-forward -h' for help and "
        "examples");
  }
  const Target owner = run.fetch(run.targets({words[0].contains('/') ? words[0] : "pods/" + words[0]}).at(0)).at(0);
  const Target pod = pod_of(run, owner);
  std::vector<PortPair> pairs;
  for (std::size_t i = 1; i < words.size(); ++i) pairs.push_back(read_port_pair(owner, pod, words[i]));
  if (const std::string phase = text_at(pod.manifest, "status.phase"); phase != "Running")
    give_up("unable to forward port because pod is not running. Current status=" + phase);
  const Words addresses = listening_addresses(run);
  const auto refusal = refusal_of([&] {
    if (run.machine->distant_pods) return ask_for_stream(run, pod, "portforward");
    node_for_stream(run, pod, "portforward");
  });
  if (refusal) give_up("error upgrading connection: " + refusal->message);
  PortForwarder forwarder(run, pod);
  std::string failed;
  bool listens = false;
  for (const PortPair& pair : pairs) {
    listens |= forwarder.listen(pair, addresses);
    failed += fmt::format(" {{{} {}}}", pair.local, pair.remote);
  }
  if (!listens) give_up(fmt::format("unable to listen on any of the requested ports: [{}]", trim(failed)));
  if (run.shell.input()->is_terminal)
    run.shell.fail("kubeloop: to use the port from this terminal, press Ctrl-C, and type `!! &`");
  forwarder.forward();
}

}  // namespace kubeloop::kubelet_sim::kubectl
