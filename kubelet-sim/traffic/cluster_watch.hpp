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
        cluster_{pods.objects(),    nodes.objects(),     namespaces_.objects(), services_.objects(),
                 slices_.objects(), policies_.objects(), ingresses_.objects()} {
    keep_index(pods, cluster_.pods);
    keep_index(nodes, cluster_.nodes);
    keep_index(services_, cluster_.services);
    keep_index(slices_, cluster_.slices);
    services_.add_handler([this](const auto&, const auto&, std::uint64_t) { services_changed.notify(); });
  }
  ClusterWatch(const ClusterWatch&) = delete;

  void start(TaskGroup& tasks) {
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
  Cluster cluster_;
};

}  // namespace kubeloop::kubelet_sim::traffic
