// Implements the stages of the contract tests.
#include "tests/contract/store_stages.hpp"

#include <unistd.h>

#include <boost/asio/io_context.hpp>
#include <filesystem>

#include "apiserver/storage/disk_runners.hpp"
#include "apiserver/storage/etcd/etcd_store.hpp"
#include "apiserver/storage/memory_store.hpp"
#include "apiserver/storage/sqlite_store.hpp"
#include "clusters/faults/sqlite_power_loss_vfs.hpp"
#include "libs/base/real_clock.hpp"
#include "tests/storage/sim_world.hpp"
#include "tests/support/etcd_process.hpp"

namespace kubeloop::apiserver {
namespace {

class MemoryStage final : public StoreStage {
 public:
  MemoryStage() : store_(world_.env) {}
  Store& store() override { return store_; }
  const Env& env() override { return world_.env; }
  void restart() override {}
  void spawn(awaitable<void> task) override { world_.spawn(std::move(task)); }
  void finish() override {
    world_.loop.run_until(world_.loop.now() + 1h, [&] { return world_.group.live() == 0; });
    REQUIRE(world_.group.live() == 0);
  }

 private:
  SimWorld world_;
  MemoryStore store_;
};

class VirtualSqliteStage final : public StoreStage {
 public:
  VirtualSqliteStage() : vfs_("contract") { open(); }
  Store& store() override { return *store_; }
  const Env& env() override { return world_.env; }
  void restart() override {
    store_.reset();
    open();
  }
  void spawn(awaitable<void> task) override { world_.spawn(std::move(task)); }
  void finish() override {
    world_.loop.run_until(world_.loop.now() + 1h, [&] { return world_.group.live() == 0; });
    REQUIRE(world_.group.live() == 0);
  }

 private:
  void open() {
    SqliteDiskOptions options;
    options.vfs = vfs_.name();
    options.checkpoint_pages = 20;
    DiskContents contents;
    auto disk = SqliteDisk::open("/data", options, contents);
    REQUIRE_MESSAGE(disk, disk.error().message());
    DiskTimes times;
    times.append = 200us;
    LogStoreLimits limits;
    limits.recent_changes = 5;  // so that reads go to the disk, too
    limits.compaction_rows = 4;
    auto runner = std::make_unique<TimedRunner>(world_.loop, times);
    store_ = std::make_unique<LogStore>(world_.env.executor, std::move(*disk), std::move(runner), contents, limits);
  }
  SimWorld world_;
  simulator::PowerLossVfs vfs_;
  std::unique_ptr<LogStore> store_;
};

class SqliteStage final : public StoreStage {
 public:
  SqliteStage() : clock_(context_), env_(context_.get_executor(), clock_, Rng(1), Log(), faults_), group_(env_) {
    char path[] = "/tmp/kubeloop-store-XXXXXX";
    directory_ = mkdtemp(path);
    open();
  }
  ~SqliteStage() override {
    store_.reset();
    context_.restart();
    context_.run();
    std::filesystem::remove_all(directory_);
  }
  Store& store() override { return *store_; }
  const Env& env() override { return env_; }
  void restart() override {
    store_.reset();
    open();
  }
  void spawn(awaitable<void> task) override { group_.spawn("test", std::move(task)); }
  void finish() override {
    context_.restart();
    context_.run();
    REQUIRE(group_.live() == 0);
  }

 private:
  void open() {
    SqliteStoreOptions options;
    options.directory = directory_;
    options.limits.recent_changes = 5;
    auto store = SqliteStore::open(context_.get_executor(), options);
    REQUIRE_MESSAGE(store, store.error().message());
    store_ = std::move(*store);
  }
  boost::asio::io_context context_;
  RealClock clock_;
  NoFaults faults_;
  Env env_;
  TaskGroup group_;
  std::string directory_;
  std::unique_ptr<SqliteStore> store_;
};

class EtcdStage final : public StoreStage {
 public:
  explicit EtcdStage(std::unique_ptr<tests::EtcdProcess> process)
      : process_(std::move(process)),
        clock_(context_),
        env_(context_.get_executor(), clock_, Rng(1), Log(), faults_),
        group_(env_) {
    open();
  }
  ~EtcdStage() override { close(); }
  Store& store() override { return *store_; }
  const Env& env() override { return env_; }
  void restart() override {
    close();
    open();
  }
  void spawn(awaitable<void> task) override { group_.spawn("test", std::move(task)); }
  void finish() override {
    context_.restart();
    while (group_.live() > 0 && context_.run_one() > 0) continue;
  }

 private:
  void open() {
    auto client = etcd::connect(env_, process_->connect_options());
    REQUIRE_MESSAGE(client, client.error().message());
    store_ = make_etcd_store(env_.child("store"), std::move(*client), EtcdStoreOptions());
    REQUIRE(get(store_->base()));
  }
  void close() {
    spawn(store_->stop());
    finish();
    store_.reset();
    context_.poll();
  }
  std::unique_ptr<tests::EtcdProcess> process_;
  boost::asio::io_context context_;
  RealClock clock_;
  NoFaults faults_;
  Env env_;
  TaskGroup group_;
  std::unique_ptr<SharedStore> store_;
};

}  // namespace

std::string map_key(const std::string& name) {
  return "/registry/configmaps/default/" + name;
}

Write put_map(const std::string& name, Revision expected, const std::string& text, std::int64_t expires_at_ms) {
  nlohmann::json object = {{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"data", {{"text", text}}}};
  object["metadata"] = {{"name", name}, {"namespace", "default"}, {"uid", "uid-" + name}, {"labels", {{"app", name}}}};
  Write write;
  write.key = map_key(name);
  write.expected = expected;
  write.header = make_header(*api::Schema::builtin().find_kind("", "v1", "ConfigMap"), object);
  write.object = std::make_shared<api::Object>(std::move(object));
  write.expires_at_ms = expires_at_ms;
  return write;
}

Write delete_map(const std::string& name, Revision expected) {
  Write write = put_map(name, expected);
  write.kind = Change::Kind::kDelete;
  return write;
}

std::unique_ptr<StoreStage> make_etcd_stage() {
  auto process = tests::EtcdProcess::start();
  return process ? std::make_unique<EtcdStage>(std::move(process)) : nullptr;
}

std::unique_ptr<StoreStage> make_sqlite_stage() {
  return std::make_unique<SqliteStage>();
}

void with_each_store(const std::function<void(StoreStage&)>& test) {
  SUBCASE("memory") {
    MemoryStage stage;
    test(stage);
  }
  SUBCASE("SQLite in virtual time") {
    VirtualSqliteStage stage;
    test(stage);
  }
  SUBCASE("SQLite on disk") {
    SqliteStage stage;
    test(stage);
  }
  SUBCASE("etcd") {
    if (const auto stage = make_etcd_stage()) test(*stage);
  }
}

}  // namespace kubeloop::apiserver
