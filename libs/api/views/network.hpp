// Typed views of the objects that direct traffic: NetworkPolicy, Ingress, and a Service as kube-proxy reads it.
#pragma once
#include "libs/api/views/service.hpp"

namespace kubeloop::api {

// Where the built-in Ingress controller listens.
inline constexpr const char* kIngressAddress = "172.18.255.200";

struct ClientIpConfig {
  std::int64_t timeoutSeconds = 10800;
};
BOOST_DESCRIBE_STRUCT(ClientIpConfig, (), (timeoutSeconds))
struct SessionAffinityConfig {
  ClientIpConfig clientIP;
};
BOOST_DESCRIBE_STRUCT(SessionAffinityConfig, (), (clientIP))
struct ProxiedServiceSpec {
  std::string clusterIP, externalName, type, sessionAffinity, internalTrafficPolicy, externalTrafficPolicy;
  std::string loadBalancerIP;
  SessionAffinityConfig sessionAffinityConfig;
  std::vector<std::string> externalIPs;
  std::vector<ServicePort> ports;
  StringMap selector;
};
BOOST_DESCRIBE_STRUCT(ProxiedServiceSpec, (),
                      (clusterIP, externalName, type, sessionAffinity, internalTrafficPolicy, externalTrafficPolicy,
                       loadBalancerIP, sessionAffinityConfig, externalIPs, ports, selector))
struct LoadBalancerAddress {
  std::string ip;
};
BOOST_DESCRIBE_STRUCT(LoadBalancerAddress, (), (ip))
struct LoadBalancerStatus {
  std::vector<LoadBalancerAddress> ingress;
};
BOOST_DESCRIBE_STRUCT(LoadBalancerStatus, (), (ingress))
struct ProxiedServiceStatus {
  LoadBalancerStatus loadBalancer;
};
BOOST_DESCRIBE_STRUCT(ProxiedServiceStatus, (), (loadBalancer))
struct ProxiedService {
  ObjectMeta metadata;
  ProxiedServiceSpec spec;
  ProxiedServiceStatus status;

  bool has_cluster_ip() const { return !spec.clusterIP.empty() && spec.clusterIP != "None"; }
};
BOOST_DESCRIBE_STRUCT(ProxiedService, (), (metadata, spec, status))

struct IpBlock {
  std::string cidr;
  std::vector<std::string> except;
};
BOOST_DESCRIBE_STRUCT(IpBlock, (), (cidr, except))
struct NetworkPolicyPeer {
  std::optional<SelectorSpec> podSelector, namespaceSelector;
  std::optional<IpBlock> ipBlock;
};
BOOST_DESCRIBE_STRUCT(NetworkPolicyPeer, (), (podSelector, namespaceSelector, ipBlock))
struct NetworkPolicyPort {
  std::string protocol;
  std::string port;  // a number or a name; "" = all
  std::int64_t endPort = 0;
};
BOOST_DESCRIBE_STRUCT(NetworkPolicyPort, (), (protocol, port, endPort))
struct NetworkPolicyRule {
  std::vector<NetworkPolicyPeer> from, to;  // an ingress rule has `from`, an egress rule `to`
  std::vector<NetworkPolicyPort> ports;

  const std::vector<NetworkPolicyPeer>& peers() const { return from.empty() ? to : from; }
};
BOOST_DESCRIBE_STRUCT(NetworkPolicyRule, (), (from, to, ports))
struct NetworkPolicySpec {
  SelectorSpec podSelector;
  std::vector<std::string> policyTypes;
  std::vector<NetworkPolicyRule> ingress, egress;
};
BOOST_DESCRIBE_STRUCT(NetworkPolicySpec, (), (podSelector, policyTypes, ingress, egress))
struct NetworkPolicy {
  ObjectMeta metadata;
  NetworkPolicySpec spec;
};
BOOST_DESCRIBE_STRUCT(NetworkPolicy, (), (metadata, spec))

struct IngressServicePort {
  std::string name;
  std::int64_t number = 0;
};
BOOST_DESCRIBE_STRUCT(IngressServicePort, (), (name, number))
struct IngressService {
  std::string name;
  IngressServicePort port;
};
BOOST_DESCRIBE_STRUCT(IngressService, (), (name, port))
struct IngressBackend {
  IngressService service;
};
BOOST_DESCRIBE_STRUCT(IngressBackend, (), (service))
struct IngressPath {
  std::string path, pathType;
  IngressBackend backend;
};
BOOST_DESCRIBE_STRUCT(IngressPath, (), (path, pathType, backend))
struct IngressPaths {
  std::vector<IngressPath> paths;
};
BOOST_DESCRIBE_STRUCT(IngressPaths, (), (paths))
struct IngressRule {
  std::string host;
  IngressPaths http;
};
BOOST_DESCRIBE_STRUCT(IngressRule, (), (host, http))
struct IngressTls {
  std::vector<std::string> hosts;
  std::string secretName;
};
BOOST_DESCRIBE_STRUCT(IngressTls, (), (hosts, secretName))
struct IngressSpec {
  std::string ingressClassName;
  std::vector<IngressTls> tls;
  std::optional<IngressBackend> defaultBackend;
  std::vector<IngressRule> rules;
};
BOOST_DESCRIBE_STRUCT(IngressSpec, (), (ingressClassName, tls, defaultBackend, rules))
struct Ingress {
  ObjectMeta metadata;
  IngressSpec spec;
};
BOOST_DESCRIBE_STRUCT(Ingress, (), (metadata, spec))

struct IngressClassSpec {
  std::string controller;
};
BOOST_DESCRIBE_STRUCT(IngressClassSpec, (), (controller))
struct IngressClass {
  ObjectMeta metadata;
  IngressClassSpec spec;
};
BOOST_DESCRIBE_STRUCT(IngressClass, (), (metadata, spec))

}  // namespace kubeloop::api
