// Tests commands in running containers: what `kubectl exec` and `attach` show and change, line editing at a terminal,
// and exec over a WebSocket.
#include <doctest/doctest.h>

#include "kubelet-sim/kubelet/requests/session.hpp"
#include "libs/os/terminal/terminal.hpp"
#include "tests/kubelet-sim/kubelet_world.hpp"
#include "tests/kubelet-sim/pod_bench.hpp"

namespace kubeloop::kubelet_sim {
namespace {

void start_pod(KubeletWorld& world, const std::string& name, Json container) {
  auto pod = world.pod_body(name, "busybox:1.36", "node-1");
  pod["spec"]["containers"][0].update(container);
  world.create_pod(pod);
  REQUIRE(world.run_until(30s, [&] { return world.has_phase(name, "Running"); }));
}

// A world with one running pod, in whose container commands can be run.
struct Inside {
  explicit Inside(Json container = {{"command", {"sleep", "100000"}}}) {
    world.run_for(1s);
    world.give_network();
    start_pod(world, "box", std::move(container));
  }
  std::shared_ptr<Container> container() const {
    return world.sim->runtime().find("node-1", identity_of(*world.sim->find_pod("default/box")))->latest("c")->inside;
  }
  KubeletWorld world;
};

}  // namespace

TEST_CASE("exec: a command prints as time passes, and ends with its exit code") {
  PodBench bench(pod_with_script("sleep 1000"));
  auto session = bench.session({"sh", "-c", "echo one; sleep 5; echo two >&2; exit 3"});
  CHECK(bench.output_of(*session, 4s) == "one\n");
  CHECK_FALSE(session->final_status());
  bench.run_for(2s);
  CHECK(session->take_output().errors == "two\n");
  REQUIRE(session->final_status());
  CHECK(Json::parse(*session->final_status())["details"]["causes"][0]["message"] == "3");
  CHECK(bench.session({"nosuch"})
            ->final_status()
            .value()
            .contains("exec: \\\"nosuch\\\": executable file not found in $PATH"));
}

TEST_CASE("exec: a command ends with its container, and with a client that vanishes") {
  PodBench bench(pod_with_script("sleep 10"));
  auto lasting = bench.session({"sleep", "99"}), vanishing = bench.session({"sh", "-c", "sleep 99 & yes"});
  CHECK(bench.run_for(1s).record().inside->processes->by_id.size() == 4);
  vanishing = nullptr;
  CHECK(bench.run_for(1s).record().inside->processes->by_id.size() == 2);
  bench.run_for(10s);
  CHECK(lasting->final_status().value().contains("exit status 137"));
}

TEST_CASE("exec: a shell at a terminal remembers what somebody has typed, and survives errors and Ctrl-C") {
  PodBench bench(pod_with_script("sleep 1000"));
  auto session = bench.session({"sh"}, true, true);
  auto type = [&](std::string_view keys) { return session->receive(keys), bench.output_of(*session); };
  CHECK(type("") == "/work # ");
  CHECK(type("X=5; cd /\r") == "X=5; cd /\r\n/ # ");
  CHECK(type("for i in $X; do\r") == "for i in $X; do\r\n> ");
  CHECK(type("echo $i; done\r") == "echo $i; done\r\n5\r\n/ # ");
  CHECK(type("echo ${no:?is missing}\r").ends_with("sh: no: is missing\r\n/ # "));
  type("while true; do sleep 100; done\r");
  CHECK(type("\x03") == "^C\r\n/ # ");
  CHECK(type("half\x03") == "half^C\r\n/ # ");
  type("cat > f\rtext\r\x04");
  CHECK(type("cat f\r") == "cat f\r\ntext\r\n/ # ");
  CHECK(type("cat <<END\r$X\rEND\r").ends_with("> > 5\r\n/ # "));
  CHECK(type("echo 'a\rb'\r").ends_with("> a\r\nb\r\n/ # "));
  type("exit 4\r");
  CHECK(session->final_status().value().contains("exit status 4"));
}

TEST_CASE("exec: cat copies its input only as fast as the client reads, and a script may come from the input") {
  PodBench bench(pod_with_script("sleep 1000"));
  auto copy = bench.session({"cat"}, true);
  std::size_t sent = 0, received = 0;
  for (; !copy->is_full() && sent < 100 * kPipeBytes; sent += 1000, bench.run_for(10ms))
    copy->receive(std::string(1000, 'x'));
  CHECK(sent < 4 * kPipeBytes);
  copy->end_input();
  while (const auto size = bench.output_of(*copy).size()) received += size;
  CHECK(received == sent);
  CHECK(copy->final_status());
  auto script = bench.session({"sh"}, true);
  script->receive("echo a\necho");
  CHECK(bench.output_of(*script) == "a\n");
  script->receive(" b");
  script->end_input();
  CHECK(bench.output_of(*script) == "b\n");
  CHECK(script->final_status());
}

TEST_CASE("exec: a file that a command removes makes the liveness probe fail") {
  Json probe = {{"exec", {{"command", {"cat", "/tmp/healthy"}}}}, {"periodSeconds", 1}, {"failureThreshold", 1}};
  Inside inside({{"command", {"sh", "-c", "touch /tmp/healthy; sleep 100000"}}, {"livenessProbe", probe}});
  auto restarts = [&] {
    return inside.world.pod("box").value("/status/containerStatuses/0/restartCount"_json_pointer, 0);
  };
  inside.world.run_for(60s);
  CHECK(restarts() == 0);
  const auto session = UserSession::exec(inside.container(), {"rm", "/tmp/healthy"}, {});
  inside.world.run_for(60s);
  CHECK(restarts() == 1);
}

TEST_CASE("attach: leaving the shell that a container runs ends the container") {
  Inside inside({{"command", {"sh"}}, {"stdin", true}, {"tty", true}});
  auto session = UserSession::attach(inside.container(), {true, true, false, true}, false);
  CHECK(session->take_output().printed == "/ # ");
  session->receive("exit 2\r");
  inside.world.run_for(3s);
  auto ended = inside.world.pod("box").at("/status/containerStatuses/0/lastState/terminated"_json_pointer);
  CHECK(ended["exitCode"] == 2);
}

TEST_CASE("attach: the end of the user's input ends the session, and a container without stdinOnce goes on") {
  Inside inside({{"command", {"cat"}}, {"stdin", true}});
  auto session = UserSession::attach(inside.container(), {true, true, true, false}, false);
  session->receive("hello\n");
  inside.world.run_for(1s);
  CHECK_FALSE(session->final_status());
  session->end_input();
  CHECK(session->take_output().printed == "hello\n");
  CHECK(session->final_status());
  inside.world.run_for(3s);
  CHECK_FALSE(inside.container()->has_ended());
}

TEST_CASE("a terminal corrects lines, and finds earlier ones") {
  Terminal terminal;
  std::string shown;
  auto entries = terminal.type("lsx\x7f -l\r\n", shown);
  REQUIRE(entries.size() == 1);
  CHECK(entries[0].line == "ls -l");
  CHECK(shown == "lsx\b \b -l\r\n");
  entries = terminal.type("\x1b[A\r", shown);
  REQUIRE(entries.size() == 1);
  CHECK(entries[0].line == "ls -l");
  CHECK(terminal.type("\x1b[200~\x1b[D", shown).empty());
  entries = terminal.type("\x04", shown);
  REQUIRE(entries.size() == 1);
  CHECK(entries[0].key == Terminal::Key::kEnd);
}

TEST_CASE("exec over a WebSocket: output, errors and status have channels of their own") {
  Inside inside;
  http::Request request("GET",
                        "/exec/default/box/c?command=sh&command=-c&command=echo+a;echo+b+>%262&output=1&error=1");
  for (const auto& [name, value] : {std::pair("Connection", "Upgrade"), std::pair("Upgrade", "websocket"),
                                    std::pair("Sec-WebSocket-Protocol", "v5.channel.k8s.io")}) {
    request.headers.add(name, value);
  }
  auto response = serve_command(*inside.world.sim, request);
  REQUIRE(response.code == 101);
  CHECK(response.headers.get("Sec-WebSocket-Protocol") == "v5.channel.k8s.io");
  std::string received;
  auto read_all = [](http::Duplex& stream, std::string& text) -> awaitable<void> {
    for (;;) {
      auto piece = co_await stream.read();
      if (!piece || piece->empty()) co_return;
      text += *piece;
    }
  };
  TaskGroup tasks(inside.world.hub.env);
  tasks.spawn("client", read_all(*std::get<std::unique_ptr<http::Duplex>>(response.body), received));
  inside.world.run_for(1s);
  CHECK(
      received.starts_with("\x82\x01\x01\x82\x03\x01"
                           "a\n\x82\x03\x02"
                           "b\n\x82"));
  CHECK(received.contains("\x03{\"metadata\":{},\"status\":\"Success\"}"));
  CHECK(received.ends_with("\x88\x02\x03\xe8"));
  CHECK(tasks.live() == 0);
}

}  // namespace kubeloop::kubelet_sim
