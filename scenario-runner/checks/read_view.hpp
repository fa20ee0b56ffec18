// Reads from the hub exactly the objects that one check needs now: an object, a list by selector, the events about an
// object. If this takes several requests, their answers may be of different revisions. Used by CheckRunner.
#pragma once
#include <string>
#include <unordered_map>
#include <vector>

#include "clusters/spec/cluster_view.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/language/check.hpp"

namespace kubeloop::simulator {

// Some objects of one kind: the one with `name`, or without a name those that `options` select.
struct Read {
  api::Resource resource;
  std::string name;
  client::ListOptions options;

  Read(const api::Resource& kind, const std::string& namespace_, const std::string& selector);
};

// Empty for a check that the present objects do not answer. 400 when it names an unknown kind.
Result<std::vector<Read>> reads_of(const Check& check);
// A document takes some 25 KB. If the check only counts objects, this keeps the parts that give it the same result.
nlohmann::json reduced_for(const Check& check, nlohmann::json object);

// Can be read repeatedly; objects whose text has not changed are not parsed again.
class ReadView {
 public:
  // Replaces the contents. Errors: the hub's status, or 400 when the check names an unknown kind; the view is then
  // empty.
  awaitable<Result<void>> read(client::ApiClient& client, const Check& check);

  const ClusterView& view() const { return view_; }
  // The number of objects in the last read.
  std::size_t objects() const { return texts_.size(); }

 private:
  struct ObjectKey {
    std::string plural, key;
  };
  using Texts = std::unordered_map<std::size_t, ObjectKey>;

  awaitable<Result<void>> read_all(client::ApiClient& client, const Check& check, Texts& before);
  awaitable<Result<void>> read_list(client::ApiClient& client, const Check& check, api::Resource resource,
                                    client::ListOptions options, Texts& before);
  // False when `text` is not valid JSON. `before` has the texts of the previous read.
  bool add(const Check& check, const api::Resource& resource, std::string_view text, Texts& before);
  void drop_missing(const Texts& before);

  ClusterView view_;
  Texts texts_;  // by the hash of the object's JSON text
};

}  // namespace kubeloop::simulator
