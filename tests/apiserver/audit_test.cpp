// Tests the audit log in virtual time: the policy, the events of each kind of request, and both backends when they work
// and when they do not.
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <set>

#include "apiserver/admission/plugins.hpp"
#include "apiserver/audit/auditor.hpp"
#include "apiserver/request/outside_server.hpp"
#include "libs/base/text.hpp"
#include "tests/apiserver/hub_fixture.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::apiserver {
namespace {

Result<AuditPolicy> audit_policy_with(const std::string& rules) {
  return parse_audit_policy("apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: " + rules, "p.yaml");
}

struct KeptEvents final : AuditBackend {
  std::string_view name() const override { return "test"; }
  bool add(std::string_view event, bool) override {
    CHECK(!event.contains('\n'));
    events.push_back(Json::parse(event));
    return !accepts || is_slow;
  }
  awaitable<bool> written() override {
    if (is_slow) co_await wrote.wait();
    co_return accepts;
  }
  awaitable<void> stop() override { co_return; }

  Json events = Json::array();
  bool accepts = true, is_slow = false;
  Signal wrote;
};

struct ThrowsOrHangs final : WaitingAdmission {
  awaitable<Result<void>> validate(const AdmissionAttributes* attributes) override {
    if (attributes->name == "throws") throw std::runtime_error("a mistake");
    if (attributes->name == "hangs") co_await never.wait();
    co_return Result<void>();
  }
  Signal never;
};

struct AuditedHub : HubFixture {
  explicit AuditedHub(const std::string& rules) {
    stop();
    auto options = default_options();
    options.auditor = std::make_shared<Auditor>(loop, audit_policy_with(rules).value());
    auto backend = std::make_unique<KeptEvents>();
    kept = backend.get();
    options.auditor->backends.push_back(std::move(backend));
    options.waiting_admission.push_back(std::make_shared<ThrowsOrHangs>());
    hub = std::make_unique<Hub>(env.child("audited"), store, options);
    TaskGroup tasks(env);
    std::optional<Result<void>> started;
    tasks.spawn("start", keep(hub->start(), started));
    run_for(10s);
    REQUIRE(hub->is_serving());
  }
  Json take() { return std::exchange(kept->events, Json::array()); }
  std::string take_stages() {
    std::string text;
    for (auto& event : take()) text += event.value("stage", "") + " " + event["responseStatus"]["code"].dump() + ", ";
    return text;
  }
  KeptEvents* kept = nullptr;
};

struct AuditBackendWorld {
  void run_for(Duration time) { loop.run_until(loop.now() + time); }
  void stop(AuditBackend& backend) {
    TaskGroup tasks(env);
    tasks.spawn("stop", backend.stop());
    run_for(2001ms);
    CHECK(tasks.live() == 0);
  }
  // A log whose disk takes `disk_time` for each batch.
  std::unique_ptr<AuditBackend> log(const AuditLogOptions& options) {
    auto thread = [this](Task work, Task done) {
      Task both = [work = std::move(work), done = std::move(done)]() mutable { work(), done(); };
      if (disk_time == 0s) return both();
      loop.arm(loop.now() + disk_time, std::move(both));
    };
    return open_audit_log(env.child("log"), options, thread).value();
  }
  // "RESULT after N ms"
  std::string wait_for_written(AuditBackend& backend) {
    std::string outcome = "never";
    TaskGroup tasks(env);
    tasks.spawn("written", note_written(&backend, &outcome));
    run_for(5s);
    return outcome;
  }
  awaitable<void> note_written(AuditBackend* backend, std::string* outcome) {
    const Instant began = loop.now();
    const bool is_written = co_await backend->written();
    *outcome = fmt::format("{} after {} ms", is_written, (loop.now() - began) / 1ms);
  }
  // A webhook that answers with `code`; never if that is 0.
  std::unique_ptr<AuditBackend> webhook(AuditWebhookOptions options) {
    auto server =
        std::make_shared<OutsideServer>(env.child("server"), [this](auto request) { return answer(request); });
    return make_audit_webhook(env.child("webhook"), server, options);
  }
  awaitable<http::Response> answer(http::Request request) {
    batches += Json::parse(request.body)["items"].dump();
    if (code == 0) co_await sleep_for(env, 1h);
    co_return http::Response(code, "text/plain", "");
  }

  simulator::SimLoop loop;
  NoFaults faults;
  Env env{loop.executor(), loop, Rng(1), Log(), faults};
  tests::TemporaryFolder folder;
  std::string batches;
  int code = 200;
  Duration disk_time = 0s;
};

TEST_CASE("audit: a rule selects requests as in Kubernetes") {
  const std::string pod = kPods + "/web";
  const std::array<std::string, 3> rows[] = {
      // the rule, a path that it selects, and one that it does not
      {"resources: [{resources: [pods]}]", pod, pod + "/log"},
      {"resources: [{resources: [pods/log]}]", pod + "/log", pod},
      {"resources: [{resources: [pods/*]}]", pod, kMaps},
      {"resources: [{resources: ['*/status']}]", pod + "/status", pod + "/log"},
      {"resources: [{resources: ['*']}]", pod + "/log", kBudgets},
      {"resources: [{group: policy}]", kBudgets, pod},
      {"resources: [{group: '*'}]", kBudgets, "/apis"},
      {"resources: [{resources: [pods], resourceNames: [web]}]", pod, kPods},
      {"namespaces: ['']", "/api/v1/nodes", pod},
      {"namespaces: ['', default]", pod, "/version"},
      {"nonResourceURLs: [/healthz*, /api]", "/healthz/ping", "/api/v1"},
      {"nonResourceURLs: ['*']", "/version", pod},
      {"verbs: [watch], users: [jane], userGroups: [ops, dev]", kPods + "?watch=1", kPods},
      {"users: [joe]}, {level: Request, userGroups: [ops]}, {level: None, verbs: [get]}, {level: Request", kPods, pod}};
  for (const auto& [rule, selected, other] : rows) {
    const auto policy = audit_policy_with("[{level: Metadata, " + rule + "}]").value();
    for (const auto& path : {selected, other}) {
      const RequestContext ctx(http::Request("GET", path));
      const bool is_selected = policy.rule_for({"jane", {"dev"}}, read_request_info(ctx.request, ctx.url));
      CHECK_MESSAGE(is_selected == (path == selected), rule, " ", path);
    }
  }
}

TEST_CASE("audit: a mistake in the policy is reported with its line") {
  const std::pair<const char*, const char*> rows[] = {
      {"", "3: the policy has no rules"},
      {"\n- level: None\n- level: All", "5: level must be one of"},
      {"\n- level: None\n  user: [a]", "5: unknown field \"user\""},
      {"[{level: None, users: a}]", "3: expected array, found string"},
      {"[null]", "3: expected object, found null"},
      {"[{level: None, omitStages: [Done]}]", "3: the stages are"},
      {"[{level: None, resources: [{group: apps/v1}]}]", "3: group must be"},
      {"[{level: None, resources: [{resourceNames: [a]}]}]", "3: resourceNames need"},
      {"[{level: None, nonResourceURLs: [/a*b]}]", "3: a URL must"},
      {"[{level: None, nonResourceURLs: [/a], namespaces: [b]}]", "3: a rule cannot apply to both"}};
  for (const auto& [rules, error] : rows) {
    const auto policy = audit_policy_with(rules);
    REQUIRE_MESSAGE(!policy, rules);
    CHECK_MESSAGE(policy.error().message().starts_with(std::string("p.yaml:") + error), policy.error().message());
  }
}

TEST_CASE("audit: an event names the sender, whom they acted as, the object and the decision") {
  AuditedHub f("[{level: Metadata, users: [admin]}]");
  const auto answer =
      f.get(kPods + "/web/status",
            {{"Impersonate-User", "jane"}, {"User-Agent", "a\"\xff"}, {"X-Forwarded-For", "10.0.0.1, nonsense"}});
  auto events = f.take();
  REQUIRE(events.size() == 2);
  CHECK(events[0]["stage"] == "RequestReceived");
  CHECK(events[1]["auditID"] == answer.header("Audit-Id"));
  CHECK(events[1]["user"]["username"] == "admin");
  CHECK(events[1]["impersonatedUser"]["username"] == "jane");
  CHECK(events[1]["sourceIPs"].dump() == R"(["10.0.0.1","127.0.0.1"])");
  CHECK(events[1]["objectRef"].dump() ==
        R"({"apiVersion":"v1","name":"web","namespace":"default","resource":"pods","subresource":"status"})");
  CHECK(events[1]["responseStatus"]["message"] == message_of(answer));
  CHECK(events[1]["annotations"]["authorization.k8s.io/decision"] == "forbid");
}

TEST_CASE("audit: bodies are recorded as JSON, at the levels that ask for them") {
  AuditedHub f(
      "[{level: Request, verbs: [patch]}, {level: RequestResponse, verbs: [get], omitManagedFields: false}, "
      "{level: RequestResponse}]\nomitManagedFields: true\nomitStages: [RequestReceived]");
  f.request("POST", kMaps, "metadata: {name: a}\ndata: {managedFields: '\"managedFields\":[ ]'}",
            {{"Content-Type", "application/yaml"}, {"Accept", "application/vnd.kubernetes.protobuf"}});
  f.patch(kMaps + "/a", Json::parse(R"({"data":{"b":"2"}})"));
  auto object = f.get(kMaps + "/a?pretty=true").json();
  f.get(kMaps + "?pretty=true");
  auto events = f.take();
  REQUIRE(events.size() == 4);
  CHECK(events[0]["objectRef"]["name"] == "a");
  CHECK(events[0]["requestObject"]["data"]["managedFields"] == "\"managedFields\":[ ]");
  CHECK(events[0]["responseObject"]["data"] == events[0]["requestObject"]["data"]);
  CHECK(events[1]["requestObject"].dump() == R"({"data":{"b":"2"}})");
  CHECK(!events[1].contains("responseObject"));
  CHECK(events[2]["responseObject"] == object);
  CHECK(object["metadata"].erase("managedFields") == 1);
  CHECK(events[3]["responseObject"]["items"][0]["metadata"] == object["metadata"]);
}

TEST_CASE("audit: Metadata shows neither tokens nor the values of a Secret, not even in an error") {
  AuditedHub f("[{level: Metadata}]");
  const std::string secrets = "/api/v1/namespaces/default/secrets";
  f.post(secrets, Json::parse(R"({"metadata":{"name":"a"},"data":{"k":"c2VzYW1l"}})"));
  CHECK(f.patch(secrets + "/a", Json::parse(R"({"type":1})"), "merge-patch").body.contains("c2VzYW1l"));
  f.peer = {};
  f.get(secrets, {{"Authorization", "Bearer c2VzYW1l"}});
  auto events = f.take();
  CHECK(!events.dump().contains("c2VzYW1l"));
  REQUIRE(events.size() == 5);
  CHECK(events[4]["user"] == Json::object());
  CHECK(events[4]["responseStatus"]["message"] == "Authentication failed, attempted: bearer");
}

TEST_CASE("audit: each request has one last event, however it ends") {
  AuditedHub f("[{level: RequestResponse}]");
  auto watch = f.watch(kMaps + "?watch=1");
  CHECK(f.take_stages() == "RequestReceived null, ResponseStarted 200, ");
  watch.reader.reset();
  CHECK(f.take_stages() == "ResponseComplete 200, ");
  f.post(kMaps, f.config_map("throws"));
  CHECK(f.take_stages() == "RequestReceived null, Panic 500, ");

  TaskGroup client(f.env);
  std::optional<http::Response> never;
  client.spawn("post", f.keep(f.hub->handle(f.make_request("POST", kMaps, f.config_map("hangs").dump(), {})), never));
  f.run_for(1s);
  client.stop();
  f.run_for(1s);
  CHECK(f.take_stages() == "RequestReceived null, ResponseComplete 504, ");

  f.peer = f.make_peer("jane", {});
  CHECK(f.hub->refuse(f.make_request("POST", kMaps, "", {})));
  CHECK(f.take_stages() == "RequestReceived null, ResponseComplete 403, ");
  f.kept->accepts = false;
  CHECK(f.get("/version").code == 500);
}

TEST_CASE("audit: the log is rotated between lines, and old files are removed") {
  AuditBackendWorld world;
  const std::string path = world.folder.path() + "/audit.log", other = world.folder.path() + "/audit-notes.log";
  const AuditLogOptions options{.path = path, .max_megabytes = 1, .max_backups = 2, .max_days = 1};
  tests::write_text(path, "torn");
  tests::write_text(other, "mine\n");
  auto log = world.log(options);
  log->add("urgent", true);
  CHECK(tests::read_text(path) == "torn\nurgent\n");
  for (char letter = 'a'; letter <= 'g'; ++letter) log->add(std::string(400'000, letter), false);
  world.run_for(1ms);
  auto first_letters = [&] {
    std::string letters;
    for (const auto& file :
         std::set<std::filesystem::path>(std::filesystem::directory_iterator(world.folder.path()), {})) {
      const std::string text = tests::read_text(file);
      for (auto line : split(text, '\n')) letters += line.empty() ? ' ' : line[0];
    }
    return letters;
  };
  CHECK(first_letters() == "cd ef m g ");
  world.run_for(25h);
  log = world.log(options);
  CHECK(first_letters() == "m g ");
}

TEST_CASE("audit: a log that takes nothing holds a limited number of events, and continues with whole lines") {
  AuditBackendWorld world;
  const std::string path = world.folder.path() + "/pipe", event(99'999, 'x');
  REQUIRE(mkfifo(path.c_str(), 0600) == 0);
  auto log = world.log({.path = path});
  for (int i = 0; i < 200; ++i) log->add(event, true);
  CHECK(!log->add(event, true));
  CHECK(log->lost_events > 20);
  const int pipe = ::open(path.c_str(), O_RDONLY | O_NONBLOCK);
  std::string buffer(1 << 20, '\0');
  std::size_t total = 0;
  for (ssize_t n; (n = ::read(pipe, buffer.data(), buffer.size())) > 0; world.run_for(1s)) total += n;
  ::close(pipe);
  CHECK(total == (201 - log->lost_events) * 100'000);
  log = world.log({"/dev/full", "blocking-strict"});
  CHECK(log->add("{}", false));
  CHECK(world.wait_for_written(*log) == "false after 0 ms");
}

TEST_CASE("audit: a slow disk holds up only the events that are urgent, and one that hangs for two seconds") {
  AuditBackendWorld world;
  const std::string path = world.folder.path() + "/audit.log";
  auto log = world.log({.path = path});
  world.disk_time = 300ms;
  CHECK(!log->add("read", false));
  world.run_for(100ms);
  CHECK(log->add("write", true));
  CHECK(log->add("another", true));
  CHECK(tests::read_text(path) == "");
  CHECK(world.wait_for_written(*log) == "true after 501 ms");
  CHECK(tests::read_text(path) == "read\nwrite\nanother\n");

  world.disk_time = 1h;
  CHECK(log->add("late", true));
  CHECK(world.wait_for_written(*log) == "true after 2000 ms");
  CHECK(log->add("later", true));
  CHECK(world.wait_for_written(*log) == "true after 0 ms");
  world.run_for(2h);
  CHECK(tests::read_text(path).ends_with("late\nlater\n"));

  log = world.log({.path = path, .mode = "blocking-strict"});
  CHECK(log->add("read", false));
  CHECK(world.wait_for_written(*log) == "false after 2000 ms");
  log.reset();  // its batch is still under way
  world.run_for(1h);
}

TEST_CASE("audit: a request is not served or answered before its backend has the event, while others are") {
  AuditedHub f("[{level: Metadata, verbs: [create]}]");
  f.kept->is_slow = true;
  TaskGroup client(f.env);
  std::optional<http::Response> answer;
  client.spawn("post", f.keep(f.hub->handle(f.make_request("POST", kMaps, f.config_map("a").dump(), {})), answer));
  f.run_for(1s);
  CHECK(f.get(kMaps + "/a").code == 404);
  f.kept->wrote.notify();
  f.run_for(1s);
  CHECK(f.get(kMaps + "/a").code == 200);
  CHECK(!answer);
  f.kept->wrote.notify();
  f.run_for(1s);
  REQUIRE(answer);
  CHECK(answer->code == 201);
}

TEST_CASE("audit: the webhook gets full batches at its rate, and the rest later or at the end") {
  AuditBackendWorld world;
  auto webhook = world.webhook({.batch_size = 2, .batches_per_second = 1, .burst = 1});
  for (const char* event : {"1", "2", "3", "4", "5"}) webhook->add(event, false);
  world.run_for(900ms);
  CHECK(world.batches == "[1,2]");
  world.run_for(29s);
  CHECK(world.batches == "[1,2][3,4]");
  world.code = 503;
  world.run_for(2s);
  world.code = 200;
  world.run_for(10s);
  webhook->add("6", false);
  world.stop(*webhook);
  CHECK(world.batches == "[1,2][3,4][5][5][6]");
  CHECK(webhook->lost_events == 0);
}

TEST_CASE("audit: a webhook that hangs loses events, and does not hold up the end") {
  AuditBackendWorld world;
  world.code = 0;
  auto webhook = world.webhook({.buffer_size = 10, .batch_size = 2});
  for (int i = 0; i < 100; ++i) CHECK(!webhook->add("0", true));
  CHECK(webhook->lost_events == 90);
  world.run_for(4min);
  CHECK(webhook->lost_events == 92);
  world.stop(*webhook);
}

}  // namespace
}  // namespace kubeloop::apiserver
