// The flags --audit-* of the program apiserver, and the Auditor that they describe.
#pragma once
#include <limits>

#include "apiserver/audit/auditor.hpp"
#include "apiserver/audit/memory_log.hpp"
#include "apiserver/request/outside_server.hpp"
#include "libs/api/flags/feature_gates.hpp"
#include "libs/base/command_line.hpp"
#include "libs/base/user_file.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {

class AuditFlags {
 public:
  void add_to(CommandLine& line) {
    auto ignore = [](const std::string&) {};
    line.add("--audit-policy-file", policy_file_, "an audit.k8s.io/v1 Policy: which requests are recorded");
    line.add("--audit-log-path", log_.path, "the file for audit events; - is standard output");
    line.add("--audit-log-maxsize", log_.max_megabytes, "megabytes at which it is rotated").at_least(0).shows_default();
    line.add("--audit-log-maxbackup", log_.max_backups, "how many rotated files are kept (1.35: all, 1.36: 100)")
        .at_least(0);
    line.add("--audit-log-maxage", log_.max_days, "for how many days they are kept (1.35: for ever, 1.36: 366)")
        .at_least(0);
    line.add("--audit-log-mode", log_.mode, "blocking-strict refuses requests that cannot be recorded")
        .one_of({"batch", "blocking", "blocking-strict"})
        .shows_default();
    line.add_reader("--audit-log-format", ignore, "the only format").one_of({"json"});
    line.add("--audit-webhook-config-file", webhook_file_, "a kubeconfig with the URL that receives audit events");
    line.add("--audit-webhook-mode", webhook_mode_, "blocking sends at once, but no request waits for it")
        .one_of({"batch", "blocking"})
        .shows_default();
    line.add("--audit-webhook-initial-backoff", webhook_.initial_backoff, "the pause before the first retry (10s)");
    const std::string batch = "--audit-webhook-batch-";
    line.add(batch + "buffer-size", webhook_.buffer_size, "how many events may wait").at_least(1).shows_default();
    line.add(batch + "max-size", webhook_.batch_size, "how many events make a batch").at_least(1).shows_default();
    line.add(batch + "max-wait", webhook_.max_wait, "how long they wait for a full batch (30s)");
    line.add(batch + "throttle-enable", webhook_.is_throttled, "limit the rate of batches (true)");
    line.add(batch + "throttle-qps", webhook_.batches_per_second, "per second").in_range(0.001, 1e6).shows_default();
    line.add(batch + "throttle-burst", webhook_.burst, "at once").in_range(1, 1e6).shows_default();
    for (const char* flag : {"--audit-log-version", "--audit-webhook-version"}) {
      line.add_reader(flag, ignore, "the only version").one_of({"audit.k8s.io/v1"});
    }
  }

  // Null when nothing is recorded.
  Result<std::shared_ptr<Auditor>> open(const Env& env) const {
    const bool has_backend = !log_.path.empty() || !webhook_file_.empty();
    if (policy_file_.empty() == has_backend) {
      env.log.warning("nothing is audited without both --audit-policy-file and a log or webhook");
    }
    if (policy_file_.empty()) return nullptr;
    const auto text = read_user_file(policy_file_);
    if (!text) return failure(text.error());
    auto policy = parse_audit_policy(*text, policy_file_);
    if (!policy) return failure(policy.error());
    if (!has_backend) return nullptr;
    auto auditor = std::make_shared<Auditor>(env.clock, std::move(*policy));
    if (!log_.path.empty() && node_memory()) {
      auditor->backends.push_back(std::make_unique<MemoryAuditLog>(*node_memory(), log_.path));
    } else if (!log_.path.empty()) {
      const auto thread = std::make_shared<WorkerThread>(env.executor);
      auto log = open_audit_log(env.child("log"), log_options(api::FeatureGates(env.release)),
                                [thread](Task work, Task done) { thread->run(std::move(work), std::move(done)); });
      if (!log) return failure(log.error());
      auditor->backends.push_back(std::move(*log));
    }
    if (!webhook_file_.empty()) {
      auto server = OutsideServer::open(env.child("server"), webhook_file_);
      if (!server) return failure(server.error());
      AuditWebhookOptions options = webhook_;
      if (webhook_mode_ == "blocking") {
        options.max_wait = 0s;
        options.is_throttled = false;
      }
      auditor->backends.push_back(make_audit_webhook(env.child("webhook"), std::move(*server), options));
    }
    return auditor;
  }

 private:
  static constexpr int kNotGiven = -1;

  AuditLogOptions log_options(const api::FeatureGates& gates) const {
    constexpr int kUsualBackups = 100, kUsualDays = 366;
    const bool has_limits = gates.is_on("AuditLogRetentionDefaults");
    AuditLogOptions options = log_;
    if (options.max_backups == kNotGiven) options.max_backups = has_limits ? kUsualBackups : 0;
    if (options.max_days == kNotGiven) options.max_days = has_limits ? kUsualDays : 0;
    if (has_limits && options.max_megabytes == 0) options.max_megabytes = std::numeric_limits<int>::max();
    return options;
  }

  std::string policy_file_, webhook_file_, webhook_mode_ = "batch";
  AuditLogOptions log_{.path = "", .max_backups = kNotGiven, .max_days = kNotGiven};
  AuditWebhookOptions webhook_;
};

}  // namespace kubeloop::apiserver
