// What the other applications of a repository provide to one: namespaces, CRDs, classes, shared Secrets, Services.
// Pure.
#pragma once
#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "features/manifests/check/application_search.hpp"

namespace kubeloop::simulator {

struct BorrowedObject {
  nlohmann::json object;
  std::string description;  // "Secret shop/login from apps/secrets"
};

class Neighbours {
 public:
  // `applications` must outlive this.
  explicit Neighbours(const std::vector<FoundApplication>& applications);

  // The objects that `own`, the manifests of the application with this index, name but neither have nor find among
  // `declared`. Nothing comes from another cluster, or from another variant of the application, such as the overlay for
  // another environment. `space` is the namespace for objects without one.
  [[nodiscard]] std::vector<BorrowedObject> objects_for(std::size_t index, const std::vector<nlohmann::json>& own,
                                                        const std::vector<nlohmann::json>& declared,
                                                        const std::string& space) const;

 private:
  struct Offer {
    std::size_t application;
    const SharedObject* object;
  };

  [[nodiscard]] bool may_lend(std::size_t lender, std::size_t borrower) const;

  const std::vector<FoundApplication>& applications_;
  std::multimap<std::string, Offer> by_name_;
};

}  // namespace kubeloop::simulator
