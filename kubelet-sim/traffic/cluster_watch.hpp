// Keeps a Cluster up to date. It watches the objects that direct traffic, and shares the kubelets' watches of pods and
// nodes, which must outlive it.
#pragma once
#include "kubelet-sim/traffic/cluster.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/informer.hpp"

namespace kubeloop::kubelet_sim::traffic {

class ClusterWatch {
 public:
  ClusterWatch(const Env& env, const client::ApiClient& client, client::Informer<api::Pod>& pods,
               client::Informer<api::Node>& nodes)
      : namespaces_(env, client, api::kNamespaces, client::ListOptions()),
        services_(env, client, api::kServices, client::ListOptions()),
        slices_(env, client, api::kEndpointSlices, client::ListOptions()),
        policies_(env, client, api::kNetworkPolicies, client::ListOptions()),
        ingresses_(env, client, api::kIngresses, client::ListOptions()),
        classes_(env, client, api::kIngressClasses, client::ListOptions()),
        secrets_(env, client, api::kSecrets, client::ListOptions()),
        cluster_{pods.objects(),       nodes.objects(),    namespaces_.objects(),
                 services_.objects(),  slices_.objects(),  policies_.objects(),
                 ingresses_.objects(), classes_.objects(), secrets_.objects()} {
    keep_index(pods, cluster_.pods);
    keep_index(nodes, cluster_.nodes);
    keep_index(services_, cluster_.services);
    keep_index(slices_, cluster_.slices);
    services_.add_handler([this](const auto&, const auto&, std::uint64_t) { services_changed.notify(); });
  }
  ClusterWatch(const ClusterWatch&) = delete;

  void start(TaskGroup& tasks) {
    // Most clusters have no Ingress, and need not pay for these two watches.
    ingresses_.add_handler([this, &tasks](const auto&, const auto& after, std::uint64_t) {
      if (!std::exchange(watches_classes_, true)) tasks.spawn("ingressclasses", classes_.run());
      if (after && !after->spec.tls.empty() && !std::exchange(watches_secrets_, true))
        tasks.spawn("ingress secrets", secrets_.run());
    });
    tasks.spawn("namespaces", namespaces_.run());
    tasks.spawn("services", services_.run());
    tasks.spawn("endpointslices", slices_.run());
    tasks.spawn("networkpolicies", policies_.run());
    tasks.spawn("ingresses", ingresses_.run());
  }
  awaitable<void> wait_until_synced() {
    co_await namespaces_.wait_until_synced();
    co_await services_.wait_until_synced();
    co_await slices_.wait_until_synced();
    co_await policies_.wait_until_synced();
    co_await ingresses_.wait_until_synced();
    if (watches_classes_) co_await classes_.wait_until_synced();
    if (watches_secrets_) co_await secrets_.wait_until_synced();
  }
  Cluster& cluster() { return cluster_; }

  Signal services_changed;

 private:
  template <class T>
  static void keep_index(client::Informer<T>& informer, Table<T>& table) {
    informer.add_handler([&table](const auto& before, const auto& after, std::uint64_t) {
      table.note_change(before.get(), after.get());
    });
  }

  client::Informer<api::Namespace> namespaces_;
  client::Informer<Service> services_;
  client::Informer<api::EndpointSlice> slices_;
  client::Informer<api::NetworkPolicy> policies_;
  client::Informer<api::Ingress> ingresses_;
  client::Informer<api::IngressClass> classes_;
  client::Informer<api::DataObject> secrets_;
  bool watches_classes_ = false, watches_secrets_ = false;
  Cluster cluster_;
};

}  // namespace kubeloop::kubelet_sim::traffic
