// More kinds that kubectl makes from flags: CronJobs, quotas, priority classes, PDBs, tokens and HPAs.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

// `text` is "70%", a quantity, or a number of `unit`.
Json autoscaler_metric(const std::string& resource, const std::string& text, const std::string& unit) {
  Json target;
  if (text.ends_with('%')) {
    const auto percent = parse_number<std::int32_t>(std::string_view(text).substr(0, text.size() - 1));
    if (!percent) give_up("invalid percentage value: " + text);
    target = {{"type", "Utilization"}, {"averageUtilization", *percent}};
  } else {
    const auto quantity = api::parse_quantity(parse_number<double>(text) ? text + unit : text);
    if (!quantity) give_up(fmt::format("invalid resource {} value: {}", resource, text));
    target = {{"type", "AverageValue"}, {"averageValue", quantity->text()}};
  }
  return {{"type", "Resource"}, {"resource", {{"name", resource}, {"target", target}}}};
}

Json autoscaler_spec(const Flags& flags) {
  const auto most = flags.number("max", -1), least = flags.number("min", -1);
  if (most < 1) give_up(fmt::format("--max=MAXPODS is required and must be at least 1, max: {}", most));
  if (most < least)
    give_up(fmt::format("--max=MAXPODS must be larger or equal to --min=MINPODS, max: {}, min: {}", most, least));
  Json spec{{"maxReplicas", most}};
  if (least > 0) spec["minReplicas"] = least;
  if (const auto percent = flags.number("cpu-percent", -1); percent > 0) {
    if (flags.has("cpu")) give_up("--cpu-percent and --cpu are mutually exclusive");
    spec["metrics"].push_back(autoscaler_metric("cpu", fmt::format("{}%", percent), ""));
  }
  if (flags.has("cpu")) spec["metrics"].push_back(autoscaler_metric("cpu", flags.value("cpu"), "m"));
  if (flags.has("memory")) spec["metrics"].push_back(autoscaler_metric("memory", flags.value("memory"), "Mi"));
  return spec;
}

Json object_to_bind_token(const Flags& flags) {
  const std::string kind = flags.value("bound-object-kind");
  if (kind.empty()) {
    for (const char* flag : {"bound-object-name", "bound-object-uid"}) {
      if (flags.has(flag)) give_up(fmt::format("--{} can only be set if --bound-object-kind is provided", flag));
    }
    return {};
  }
  if (kind != "Node" && kind != "Pod" && kind != "Secret")
    give_up("supported --bound-object-kind values are Node, Pod, Secret");
  if (!flags.has("bound-object-name")) give_up("--bound-object-name is required if --bound-object-kind is provided");
  return {{"apiVersion", "v1"},
          {"kind", kind},
          {"name", flags.value("bound-object-name")},
          {"uid", flags.value("bound-object-uid")}};
}

}  // namespace

void create_cron_job(Invocation& run, const Words& words) {
  Target made = new_object(run, words, "batch", "CronJob");
  Json& spec = made.manifest["spec"];
  spec["jobTemplate"]["metadata"]["name"] = made.name;
  Json& pod = spec["jobTemplate"]["spec"]["template"]["spec"];
  pod["containers"].push_back(new_container(run, made.name, run.flags.required("image")));
  pod["restartPolicy"] = run.flags.value("restart", "OnFailure");
  spec["schedule"] = run.flags.required("schedule");
  create_from_flags(run, made, "cronjob:");
}

void create_quota(Invocation& run, const Words& words) {
  Target made = new_object(run, words, "", "ResourceQuota");
  made.manifest["spec"]["hard"] = quantities_in_flag(run.flags, "hard");
  made.manifest["spec"]["scopes"] = list_in_flag(run.flags, "scopes");
  create_from_flags(run, made, "quota:");
}

void create_priority_class(Invocation& run, const Words& words) {
  Target made = new_object(run, words, "scheduling.k8s.io", "PriorityClass");
  made.manifest["value"] = run.flags.number("value", 0);
  made.manifest["preemptionPolicy"] = run.flags.value("preemption-policy", "PreemptLowerPriority");
  made.manifest["globalDefault"] = run.flags.is_on("global-default");
  made.manifest["description"] = run.flags.value("description");
  create_from_flags(run, made, "priorityclass:");
}

void create_budget(Invocation& run, const Words& words) {
  Target made = new_object(run, words, "policy", "PodDisruptionBudget");
  if (run.flags.value("selector").empty()) give_up("a selector must be specified");
  const bool has_least = run.flags.has("min-available"), has_most = run.flags.has("max-unavailable");
  if (!has_least && !has_most) give_up("one of min-available or max-unavailable must be specified");
  if (has_least && has_most) give_up("min-available and max-unavailable cannot be both specified");
  const std::string flag = has_least ? "min-available" : "max-unavailable", amount = run.flags.value(flag);
  if (!parse_number<std::uint32_t>(std::string_view(amount).substr(0, amount.size() - (amount.ends_with('%') ? 1 : 0))))
    give_up("invalid format specified for " + flag);
  made.manifest["spec"]["selector"] = selector_from_text(run.flags.value("selector"));
  made.manifest["spec"][has_least ? "minAvailable" : "maxUnavailable"] = number_or_name(amount);
  create_from_flags(run, made, "poddisruptionbudgets:");
}

void create_token(Invocation& run, const Words& words) {
  const Target account = new_object(run, words, "", "ServiceAccount");
  Json spec{{"audiences", run.flags.all("audience")}, {"boundObjectRef", object_to_bind_token(run.flags)}};
  const Duration lifetime = run.flags.duration("duration", 0s);
  if (lifetime < 0s) give_up("--duration must be greater than or equal to 0");
  if (lifetime > 0s) spec["expirationSeconds"] = lifetime / 1s;
  Json response;
  const auto refusal =
      refusal_of([&] { response = run.api.write("POST", account.path() + "/token", {{"spec", spec}}); });
  if (refusal) give_up("failed to create token: " + refusal->message);
  if (run.flags.has("output")) return run.print_object(response);
  const auto& output = run.shell.process().streams[1];
  run.shell.print(text_at(response, "status.token") + (output && output->is_terminal ? "\n" : ""));
}

void autoscale_objects(Invocation& run, const Words& words) {
  run.flags.required("max");
  if (run.flags.has("cpu-percent"))
    run.shell.fail("Flag --cpu-percent has been deprecated, use --cpu, such as --cpu=70%");
  const Json spec = autoscaler_spec(run.flags);
  for (const auto& source : run.targets(words)) {
    run.attempt([&] {
      if (source.file.empty()) run.api.get(source.path());
      if (!source.kind.is_scalable) give_up(fmt::format("cannot autoscale a {}: it has no scale", source.kind.name));
      Target made = new_object(run, {run.flags.value("name", source.name)}, "autoscaling", "HorizontalPodAutoscaler");
      made.kind.version = "v2";
      made.manifest["apiVersion"] = made.kind.api_version();
      made.manifest["spec"] = spec;
      made.manifest["spec"]["scaleTargetRef"] = {
          {"apiVersion", source.kind.api_version()}, {"kind", source.kind.name}, {"name", source.name}};
      create_object(run, made, "kubectl-autoscale", run.is_dry_run("client") ? "created" : "autoscaled");
    });
  }
}

}  // namespace kubeloop::kubelet_sim::kubectl
