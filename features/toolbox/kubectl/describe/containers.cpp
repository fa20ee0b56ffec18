// Describes the containers of a pod or a pod template.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cctype>

#include "features/toolbox/kubectl/describe/describers.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl::describe {
namespace {

void add_container_ports(Page& page, std::string_view title, std::string_view layout, const Json& ports) {
  Words texts;
  for (const Json& port : ports) texts.push_back(page.filled(layout, port) + page.filled("? ({name})", port));
  page.add_text(fmt::format("    {}{}:\t{}\n", title, texts.size() > 1 ? "s" : "",
                            texts.empty() ? "<none>" : joined(texts, ", ")));
}

void add_command_words(Page& page, std::string_view title, const Json& words) {
  if (!words.empty()) page.add_text(title);
  for (const auto& word : element_texts(words)) {
    for (const auto line : split(word, '\n')) page.add_text(fmt::format("      {}\n", line));
  }
}

void add_container_state(Page& page, std::string_view title, const Json& state) {
  page.add_text(title);
  if (state.contains("running")) return page.add("\tRunning\n      Started:\t{running.startedAt:date}\n", state);
  if (!state.contains("terminated")) return page.add("\tWaiting\n?      Reason:\t{waiting.reason}\n", state);
  page.add(
      "\tTerminated\n"
      "?      Reason:\t{reason}\n"
      "?      Message:\t{message}\n"
      "      Exit Code:\t{exitCode|0}\n"
      "?      Signal:\t{signal}\n"
      "      Started:\t{startedAt:date}\n"
      "      Finished:\t{finishedAt:date}\n",
      state["terminated"]);
}

std::string probe_url(const Page& page, const Json& request) {
  const std::string path = text_at(request, "path");
  std::string url = page.filled("{scheme:lower}://", request) +
                    host_and_port(text_at(request, "host"), page.filled("{port}", request));
  if (!path.empty() && !path.starts_with('/')) url += '/';
  for (const unsigned char c : path) {
    const bool is_plain = std::isalnum(c) || std::string_view("-_.~$&+,/:;=@").contains(static_cast<char>(c));
    url += is_plain ? std::string(1, static_cast<char>(c)) : fmt::format("%{:02X}", c);
  }
  return url;
}

std::string probe_action(const Page& page, const Json& probe) {
  if (probe.contains("exec")) return page.filled("exec {exec.command|[]}", probe);
  if (probe.contains("httpGet")) return "http-get " + probe_url(page, probe["httpGet"]);
  if (probe.contains("tcpSocket")) return page.filled("tcp-socket {tcpSocket.host}:{tcpSocket.port}", probe);
  return probe.contains("grpc") ? page.filled("grpc <pod>:{grpc.port} {grpc.service}", probe) : "unknown";
}

void add_probe(Page& page, std::string_view title, const Json& probe) {
  if (probe.is_null()) return;
  page.add_text(fmt::format("    {}:\t{} ", title, probe_action(page, probe)));
  page.add(
      "delay={initialDelaySeconds|0}s timeout={timeoutSeconds|0}s period={periodSeconds|0}s "
      "#success={successThreshold|0} #failure={failureThreshold|0}\n",
      probe);
}

void add_variable_sources(Page& page, const Json& sources) {
  if (!sources.empty()) page.add_text("    Environment Variables from:\n");
  for (const Json& source : sources) {
    const bool is_secret = source.contains("secretRef");
    const Json& reference = json_at(source, is_secret ? "secretRef" : "configMapRef");
    page.add(is_secret ? "      {name}\tSecret" : "      {name}\tConfigMap", reference);
    page.add("? with prefix '{prefix}'", source);
    page.add("\tOptional: {optional|false}\n", reference);
  }
}

// The value of a fieldRef, as `kubectl describe` shows it: it resolves only the pod's name and namespace.
std::string pod_field_value(const Json& pod, const std::string& path) {
  return path == "metadata.name" || path == "metadata.namespace" ? text_at(pod, path) : "";
}

std::string resource_field_value(const Json& container, const Json& selector) {
  const std::string resource = text_at(selector, "resource");
  const auto units = [&](const std::string& amount) {
    return resource.ends_with(".cpu") ? api::quantity_milli(amount) : api::quantity_value(amount);
  };
  const auto amount = units(text_at(container, "resources." + resource));
  auto divisor = units(text_at(selector, "divisor"));
  if (divisor <= 0) divisor = units("1");
  if (amount == 0 && (resource == "limits.cpu" || resource == "limits.memory")) return "node allocatable";
  return std::to_string(amount / divisor + (amount % divisor > 0 ? 1 : 0));
}

void add_variable(Page& page, const Json& variable, const Json& container, const Json& pod) {
  const Json& source = json_at(variable, "valueFrom");
  std::string value;
  if (source.is_null()) {
    const std::string text = text_at(variable, "value");
    value = fmt::format("{}", fmt::join(split(text, '\n'), "\n      \t"));
  } else if (source.contains("fieldRef")) {
    value = pod_field_value(pod, text_at(source, "fieldRef.fieldPath")) +
            page.filled(" ({apiVersion}:{fieldPath})", source["fieldRef"]);
  } else if (source.contains("resourceFieldRef")) {
    value = resource_field_value(container, source["resourceFieldRef"]) +
            page.filled(" ({resourceFieldRef.resource})", source);
  } else if (source.contains("secretKeyRef")) {
    value =
        page.filled("<set to the key '{key}' in secret '{name}'>\tOptional: {optional|false}", source["secretKeyRef"]);
  } else if (source.contains("configMapKeyRef")) {
    value = page.filled("<set to the key '{key}' of config map '{name}'>\tOptional: {optional|false}",
                        source["configMapKeyRef"]);
  } else {
    return;
  }
  page.add_text(fmt::format("      {}:\t{}\n", text_at(variable, "name"), value));
}

void add_mounts(Page& page, const Json& container) {
  const Json& mounts = json_at(container, "volumeMounts");
  const std::string_view none = mounts.empty() ? "\t<none>" : "";
  page.add_text(fmt::format("    Mounts:{}\n", none));
  for (const Json& mount : sorted_by(page, "{mountPath}", mounts)) {
    page.add("      {mountPath} from {name} ", mount);
    page.add_text(fmt::format("({}{})\n", json_at(mount, "readOnly") == true ? "ro" : "rw",
                              page.filled("?,path={subPath:quoted}", mount)));
  }
  page.add_table(fmt::format("    Devices:{}\n", none), "      {devicePath} from {name}\n",
                 sorted_by(page, "{devicePath}", json_at(container, "volumeDevices")));
}

void add_container(Page& page, const Json& container, const Json& status, const Json& pod) {
  const bool has_status = !status.is_null();
  page.add(pod.is_null() ? "   {name}:\n" : "  {name}:\n", container);
  if (has_status) page.add("    Container ID:\t{containerID}\n", status);
  page.add("    Image:\t{image}\n", container);
  if (has_status) page.add("    Image ID:\t{imageID}\n", status);
  add_container_ports(page, "Port", "{containerPort|0}/{protocol}", json_at(container, "ports"));
  add_container_ports(page, "Host Port", "{hostPort|0}/{protocol}", json_at(container, "ports"));
  page.add("?    SeccompProfile:\t{type}\n?      LocalhostProfile:\t{localhostProfile}\n",
           json_at(container, "securityContext.seccompProfile"));
  add_command_words(page, "    Command:\n", json_at(container, "command"));
  add_command_words(page, "    Args:\n", json_at(container, "args"));
  if (has_status) {
    add_container_state(page, "    State:", json_at(status, "state"));
    if (json_at(status, "lastState").contains("terminated"))
      add_container_state(page, "    Last State:", status["lastState"]);
    page.add("    Ready:\t{ready:Bool|False}\n    Restart Count:\t{restartCount|0}\n", status);
  }
  page.add_map("    Limits:\n", "      ", json_at(container, "resources.limits"));
  page.add_map("    Requests:\n", "      ", json_at(container, "resources.requests"));
  add_probe(page, "Liveness", json_at(container, "livenessProbe"));
  add_probe(page, "Readiness", json_at(container, "readinessProbe"));
  add_probe(page, "Startup", json_at(container, "startupProbe"));
  add_variable_sources(page, json_at(container, "envFrom"));
  page.add_text(json_at(container, "env").empty() ? "    Environment:\t<none>\n" : "    Environment:\n");
  for (const Json& variable : json_at(container, "env")) add_variable(page, variable, container, pod);
  add_mounts(page, container);
}

}  // namespace

void add_containers(Page& page, std::string_view title, const Json& containers, const Json& statuses, const Json& pod) {
  if (!containers.empty()) page.add_text(fmt::format("{}:\n", title));
  for (const Json& container : containers)
    add_container(page, container, element_with(statuses, "name", text_at(container, "name")), pod);
}

}  // namespace kubeloop::kubelet_sim::kubectl::describe
