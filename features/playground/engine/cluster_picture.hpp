// What the web UI shows of a virtual cluster, and what its buttons do: the counterpart of LiveCluster for daemons.
#pragma once
#include <string>

#include "features/labs/virtual-time/virtual_lab.hpp"
#include "features/web/ui/feed.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::playground {

class ClusterPicture {
 public:
  // `may_break`: the page may stop and start things, and delete pods. Otherwise, as in a lab, it does not even learn
  // which kubelets run. `lab` must outlive this.
  ClusterPicture(lab::VirtualLab& lab, bool may_break) : lab_(lab), may_break_(may_break) {}

  void start(TaskGroup& tasks);
  const simulator::Feed& feed() const { return feed_; }
  // The routes of docs/guides/ui.md that answer with a text.
  awaitable<Result<std::string>> serve(http::Url url);

 private:
  awaitable<void> watch_switches();
  void look_at_switches();
  awaitable<Result<void>> turn(std::string name, bool is_on);

  lab::VirtualLab& lab_;
  bool may_break_, is_turning_ = false;
  simulator::Feed feed_;
};

}  // namespace kubeloop::playground
